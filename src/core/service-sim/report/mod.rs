//! What a run measured. Its size depends on the number of intervals, not the number of requests.

mod anomaly;
mod audit;
mod histogram;
mod stats;
mod topology;
mod trace;

use std::{ops::Range, sync::Arc};

use hb_theory::Micros;
use serde::{Deserialize, Serialize};

pub(crate) use self::histogram::Recorder;
pub use self::{anomaly::*, audit::*, histogram::Histogram, stats::*, topology::*, trace::*};
use crate::{BreakerState, FaultKind};

/// The results of a run so far. Clones share their intervals.
#[derive(Clone, Debug, Default, PartialEq, Serialize, Deserialize)]
pub struct Report {
    /// The components and the calls between them.
    pub topology: Arc<Topology>,
    /// The completed reporting intervals, in order.
    pub intervals: Vec<Interval>,
    /// State changes in time order, up to [`limits::EVENTS`](crate::limits::EVENTS).
    pub events: Vec<Event>,
    /// The number of state changes beyond that limit.
    pub omitted_events: u64,
    /// What the audit found. It's complete once the run has finished.
    pub anomalies: Anomalies,
    /// Why the run stopped early, if it did.
    pub halt: Option<Halt>,
}

impl Report {
    /// Returns the statistics of `scope` in each interval, or nothing if it doesn't exist.
    pub fn series(&self, scope: Scope) -> impl Iterator<Item = &Stats> + Clone {
        self.series_in(scope, 0..self.intervals.len())
    }

    /// Like [`Self::series`], for the intervals with these indexes, without visiting the others.
    /// Returns nothing if the range is out of bounds.
    pub fn series_in(
        &self,
        scope: Scope,
        indexes: Range<usize>,
    ) -> impl DoubleEndedIterator<Item = &Stats> + Clone {
        let slot = self.topology.slot(scope);
        let intervals = self.intervals.get(indexes).unwrap_or_default();
        intervals.iter().filter_map(move |interval| interval.stats.get(slot?))
    }

    /// Returns the statistics of `scope` in the interval with this index.
    pub fn stats(&self, scope: Scope, interval: usize) -> Option<&Stats> {
        self.intervals.get(interval)?.stats.get(self.topology.slot(scope)?)
    }

    /// Combines the intervals that lie entirely within `window`.
    pub fn summary(&self, scope: Scope, window: Range<Micros>) -> Stats {
        let first = self.intervals.partition_point(|interval| interval.start < window.start);
        let end = self.intervals.partition_point(|interval| interval.end <= window.end);

        let mut summary = Stats::default();
        for stats in self.series_in(scope, first..end) {
            summary.append(stats);
        }
        summary
    }

    /// Combines all intervals.
    pub fn total(&self, scope: Scope) -> Stats {
        self.summary(scope, Micros::ZERO..Micros::END)
    }

    /// Keeps only the busy workers and queues of individual instances. The rest of their statistics
    /// are most of a serialized report.
    pub fn trim_instances(&mut self) {
        for interval in &mut self.intervals {
            let stats = Arc::make_mut(&mut interval.stats);
            for info in &self.topology.components {
                for instance in &mut stats[info.instance_slot(0)..info.endpoint_slot(0)] {
                    let Stats { duration, busy, queued, .. } = *instance;
                    *instance = Stats { duration, busy, queued, ..Stats::default() };
                }
            }
        }
    }
}

/// A reporting interval. Read its statistics with [`Report::stats`].
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
pub struct Interval {
    /// The start, inclusive.
    pub start: Micros,
    /// The end, exclusive.
    pub end: Micros,
    #[serde(with = "sparse")]
    pub(crate) stats: Arc<[Stats]>,
}

/// Serializes zeroed statistics as nulls.
mod sparse {
    use serde::{Deserialize, Deserializer, Serializer};

    use super::{Arc, Stats};
    use crate::schema::is_default;

    pub(super) fn serialize<S: Serializer>(
        all: &[Stats],
        serializer: S,
    ) -> Result<S::Ok, S::Error> {
        serializer.collect_seq(all.iter().map(|stats| (!is_default(stats)).then_some(stats)))
    }

    pub(super) fn deserialize<'de, D: Deserializer<'de>>(
        deserializer: D,
    ) -> Result<Arc<[Stats]>, D::Error> {
        let all = Vec::<Option<Stats>>::deserialize(deserializer)?;
        Ok(all.into_iter().map(Option::unwrap_or_default).collect())
    }
}

/// A state change that is worth telling the reader about.
#[derive(Clone, Copy, Debug, PartialEq, Serialize, Deserialize)]
pub struct Event {
    /// When it happened.
    pub at: Micros,
    /// Where it happened.
    pub node: Node,
    /// What changed.
    pub change: Change,
}

impl Event {
    /// Describes the event in a sentence, which starts with the instance's name.
    pub fn describe(&self, topology: &Topology) -> String {
        self.describe_with(topology, |node| topology.name(node))
    }

    /// Like [`Self::describe`], but `name` supplies each instance's name.
    pub fn describe_with(&self, topology: &Topology, name: impl Fn(Node) -> String) -> String {
        let predicate = match self.change {
            Change::Fault(kind) => kind.describe(),
            Change::Breaker(edge, state) => {
                let callee = &topology.components[topology.edges[edge.0].to.0].name;
                let verb = match state {
                    BreakerState::Closed => "closes",
                    BreakerState::Open => "opens",
                    BreakerState::HalfOpen => "allows trial calls through",
                };
                format!("{verb} its circuit breaker for {callee}")
            }
            Change::Ejected { duration, .. } => format!("is ejected as an outlier for {duration}"),
            Change::Promoted => "is promoted to primary".to_owned(),
            Change::Replaced => "is replaced by a new replica".to_owned(),
            Change::Migrated(to) => format!("hands keys over to {}", name(to)),
            Change::Assigned { broker, topic, partition } => format!(
                "is assigned partition {partition} of {}",
                topology.components[broker.0].endpoints[topic]
            ),
            Change::DeadLettered(request) => {
                format!("dead-letters the message from request {}", request.0)
            }
            Change::Unhealthy => "fails its health checks and leaves the rotation".to_owned(),
            Change::Healthy => "passes its health checks and rejoins the rotation".to_owned(),
        };
        format!("{} {predicate}.", name(self.node))
    }
}

impl FaultKind {
    /// Describes the fault as a predicate, such as “crashes.”
    pub fn describe(self) -> String {
        let percent = |share: f64| (share * 1e4).round() / 100.0;

        match self {
            Self::Crash => "crashes".to_owned(),
            Self::Restart => "restarts".to_owned(),
            Self::Pause => "pauses".to_owned(),
            Self::Stall => "stalls".to_owned(),
            Self::Resume => "resumes".to_owned(),
            Self::Slow(1.0) | Self::Delay(Micros::ZERO) => "returns to normal speed".to_owned(),
            Self::Slow(factor) => format!("now takes {factor}× as long per request"),
            Self::Delay(delay) => format!("now receives requests {delay} late"),
            Self::Partition => "is cut off by a network partition".to_owned(),
            Self::Heal => "is reachable again".to_owned(),
            Self::ErrorRate(0.0) => "stops returning errors".to_owned(),
            Self::ErrorRate(rate) => format!("starts failing {}% of requests", percent(rate)),
            Self::LostResponses(0.0) | Self::LateResponses { share: 0.0, .. } => {
                "responds normally again".to_owned()
            }
            Self::LostResponses(share) => {
                format!("starts losing {}% of its responses", percent(share))
            }
            Self::LateResponses { share, delay } => {
                format!("starts sending {}% of its responses {delay} late", percent(share))
            }
            Self::Lag(Micros::ZERO) => "replicates at normal speed again".to_owned(),
            Self::Lag(lag) => format!("now replicates {lag} later than usual"),
            Self::Reorder(Micros::ZERO) => "stops reordering messages".to_owned(),
            Self::Reorder(delay) => format!("starts reordering messages by up to {delay}"),
            Self::Flush => "is flushed".to_owned(),
            Self::Split => "starts splitting its shard".to_owned(),
            Self::Move => "starts moving its shard".to_owned(),
            Self::Replay => "replays any messages that it has retained".to_owned(),
            Self::Drain => "is deregistered".to_owned(),
            Self::Register => "is registered".to_owned(),
        }
    }
}

/// What changed in an [`Event`].
#[derive(Clone, Copy, Debug, PartialEq, Serialize, Deserialize)]
pub enum Change {
    /// A fault started or ended.
    Fault(FaultKind),
    /// The instance's circuit breaker on this edge changed state.
    Breaker(EdgeId, BreakerState),
    /// A load balancer ejected the instance as an outlier.
    Ejected {
        /// How long it stays ejected.
        duration: Micros,
        /// The instance whose failed call caused it.
        caller: Node,
    },
    /// Health checks took the instance out of rotation.
    Unhealthy,
    /// Health checks put it back.
    Healthy,
    /// A failover made the replica a primary.
    Promoted,
    /// A new, up-to-date replica took the place of the crashed instance.
    Replaced,
    /// The shard finished splitting or moving to the shard with this primary.
    Migrated(Node),
    /// A rebalance gave the consumer a partition.
    Assigned {
        /// The broker whose log holds the topic.
        broker: ComponentId,
        /// The index of the topic.
        topic: usize,
        /// The partition, counting from 0.
        partition: usize,
    },
    /// The broker gave up on this request's message.
    DeadLettered(RequestId),
}

/// Why a run stopped early.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Halt {
    /// When it stopped.
    pub at: Micros,
    /// Which limit it reached, and what to do about it.
    pub reason: String,
}

impl std::fmt::Display for Halt {
    fn fmt(&self, f: &mut std::fmt::Formatter<'_>) -> std::fmt::Result {
        write!(f, "The run stopped at {}: {}", self.at.rounded(), self.reason)
    }
}
