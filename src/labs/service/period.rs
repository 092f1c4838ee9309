//! A named part of a run, and what the simulator measured in it.

use std::cmp::Reverse;
use std::fmt;
use std::ops::Range;

use hb_service_sim::{Change, Event, Failure, FaultKind, Node, Scope, Stats};
use hb_sim::{Causes, Micros};

use crate::{Recording, format};

/// Whole reporting intervals that have ended by the cursor.
///
/// It displays as a phrase, such as “since Shard B crashed,” so that a number can say which period
/// it's from.
#[derive(Clone, Debug)]
pub struct Period<'a> {
    recording: &'a Recording,
    intervals: Range<usize>,
    /// The change that it follows, if it's from [`Self::since_last_change`] and there was one.
    pub change: Option<Event>,
}

/// The requests that one instance failed for one reason.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct FailureSource {
    /// The instance.
    pub node: Node,
    /// The reason that it recorded.
    pub failure: Failure,
    /// The number of requests, counting each attempt.
    pub count: u64,
}

impl<'a> Period<'a> {
    /// Covers the run up to `at`.
    pub fn so_far(recording: &'a Recording, at: Micros) -> Self {
        Self { recording, intervals: 0..recording.completed(at), change: None }
    }

    /// Covers the last `length` before `at`, rounded up to whole intervals.
    pub fn recent(recording: &'a Recording, at: Micros, length: Micros) -> Self {
        let mut period = Self::so_far(recording, at);
        period.intervals.start = recording.completed(period.times().end.minus(length));
        period
    }

    /// Covers the time since a fault last started or ended, or since keys last moved, so that a
    /// rate isn't averaged over two different systems. It's empty until a whole interval has
    /// followed that change.
    pub fn since_last_change(recording: &'a Recording, at: Micros) -> Self {
        let is_change =
            |event: &Event| matches!(event.change, Change::Fault(_) | Change::Migrated(_));
        let change = recording.events_until(at).iter().copied().rfind(is_change);
        let since = change.map_or(Micros::ZERO, |event| event.at);

        let completed = &recording.report.intervals[..recording.completed(at)];
        let first = completed.partition_point(|interval| interval.start < since);
        Self { recording, intervals: first..completed.len(), change }
    }

    /// Returns when it starts and ends, or an empty range if it has no intervals.
    pub fn times(&self) -> Range<Micros> {
        let intervals = &self.recording.report.intervals[self.intervals.clone()];
        let ends = intervals.first().zip(intervals.last());
        ends.map(|(first, last)| first.start..last.end).unwrap_or_default()
    }

    /// Returns a scope's statistics in each interval.
    pub fn series(&self, scope: Scope) -> impl Iterator<Item = &'a Stats> + Clone + use<'a> {
        self.recording.report.series_in(scope, self.intervals.clone())
    }

    /// Returns a scope's statistics in the last interval, in constant time. An invariant is checked
    /// after every interval, so one that reads them all takes quadratic time.
    pub fn latest(&self, scope: Scope) -> Option<&'a Stats> {
        self.recording.report.series_in(scope, self.intervals.clone()).next_back()
    }

    /// Combines a scope's statistics. For one count, [`Self::sum`] is much cheaper.
    pub fn stats(&self, scope: Scope) -> Stats {
        self.recording.report.summary(scope, self.times())
    }

    /// Adds up one of a scope's counts.
    pub fn sum(&self, scope: Scope, count: impl Fn(&Stats) -> u64) -> u64 {
        self.series(scope).map(count).sum()
    }

    /// Counts a scope's failures by their recorded reason, starting with the most common.
    pub fn failures(&self, scope: Scope) -> Vec<(Failure, u64)> {
        let mut counts = Vec::from(Failure::ALL.map(|failure| (failure, 0)));
        for stats in self.series(scope) {
            for (failure, count) in &mut counts {
                *count += stats.failed_with(*failure);
            }
        }

        counts.retain(|&(_, count)| count > 0);
        counts.sort_by_key(|&(_, count)| Reverse(count));
        counts
    }

    /// Words a scope's [`Self::failures`] for a headline.
    pub fn causes(&self, scope: Scope) -> Causes {
        self.failures(scope).into_iter().map(|(failure, count)| (cause(failure), count)).collect()
    }

    /// Counts a component's failures by instance and reason, starting with the most common.
    ///
    /// A timeout or a circuit breaker's rejection is the caller's decision, so look for those in
    /// the [`Self::failures`] of an edge.
    pub fn failure_sources(&self, component: &str) -> Vec<FailureSource> {
        let mut sources = Vec::new();
        for node in self.recording.nodes(component) {
            for (failure, count) in self.failures(Scope::Instance(node.component, node.instance)) {
                sources.push(FailureSource { node, failure, count });
            }
        }

        sources.sort_by_key(|source| Reverse(source.count));
        sources
    }
}

/// Says what became of the requests that failed for one reason.
const fn cause(failure: Failure) -> &'static str {
    match failure {
        Failure::Timeout | Failure::Expired => "timed out",
        Failure::QueueFull => "hit a full queue",
        Failure::Shed => "dropped by the queue",
        Failure::RateLimited => "hit the rate limit",
        Failure::Throttled => "throttled",
        Failure::BreakerOpen => "hit an open breaker",
        Failure::BulkheadFull => "hit a full bulkhead",
        Failure::Unavailable | Failure::Reset => "lost to a crash",
        Failure::Error => "got an error",
        Failure::Conflict | Failure::Exists => "hit a conflict",
        Failure::Canceled => "canceled",
    }
}

impl fmt::Display for Period<'_> {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let Some(Event { at, node, change }) = self.change else {
            let Range { start, end } = self.times();
            return match start {
                Micros::ZERO => write!(f, "so far"),
                _ => write!(f, "in the last {}", format::duration(end.minus(start))),
            };
        };

        let predicate = match change {
            Change::Fault(FaultKind::Crash) => "crashed",
            Change::Fault(FaultKind::Restart) => "restarted",
            Change::Fault(FaultKind::Slow(1.0)) => "returned to normal speed",
            Change::Fault(FaultKind::Slow(_)) => "slowed down",
            Change::Fault(FaultKind::Flush) => "was flushed",
            Change::Migrated(_) => "handed keys over",
            _ => return write!(f, "since the {} mark", format::duration(at)),
        };
        write!(f, "since {} {predicate}", self.recording.name(node))
    }
}
