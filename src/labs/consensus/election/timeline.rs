//! Timeline of a completed run: who was leader when, who was followed, and which writes were
//! acknowledged.

use super::invariants::{active_leaders, self_declared_leaders};
use super::narration::{Note, format_duration};
use super::params::Election;
use super::writes::WriteNote;
use hb_sim::protocol::{Cluster, Event, NodeId, Protocol as _, Status};
use hb_sim::{Entry, History, Micros};

/// Shorter intervals are dropped, such as that of a leader that crashes at the very start of a run.
const MIN_DURATION: Micros = Micros(100);

/// The condition that holds during an interval.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum IntervalKind {
    /// The node is an active leader.
    ActiveLeader,
    /// The node considers itself leader but can't complete writes.
    InactiveLeader,
    /// The node is down.
    Down,
    /// The node is paused.
    Paused,
    /// The network is partitioned. Applies to the whole cluster.
    Partition,
    /// There are multiple active leaders. Applies to the whole cluster.
    SplitBrain,
}

impl IntervalKind {
    /// Returns the display label.
    pub fn label(self) -> &'static str {
        match self {
            Self::ActiveLeader => "leader",
            Self::InactiveLeader => "thinks it leads",
            Self::Down => "down",
            Self::Paused => "paused",
            Self::Partition => "network partition",
            Self::SplitBrain => "two leaders",
        }
    }
}

/// An interval during which a condition holds for one node or the whole cluster.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Interval {
    /// The node, or 0 for the whole cluster.
    pub node: NodeId,
    /// The condition.
    pub kind: IntervalKind,
    /// The start time.
    pub from: Micros,
    /// The end time.
    pub to: Micros,
}

/// A write accepted by a leader.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct AcceptedWrite {
    /// The leader that accepted it.
    pub node: NodeId,
    pub at: Micros,
    /// The new value of `x`.
    pub value: i64,
    /// Whether it has been acknowledged to the client.
    pub is_acked: bool,
}

/// The leadership intervals and writes of a run.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct LeaderTimeline {
    /// Node names, in ID order.
    pub names: Vec<String>,
    /// Intervals, ordered by end time.
    pub intervals: Vec<Interval>,
    /// Writes, in the order they were accepted.
    pub writes: Vec<AcceptedWrite>,
}

impl LeaderTimeline {
    /// Builds the timeline by replaying `history`.
    pub fn from_history(history: &History<Cluster<Election>>) -> Self {
        let mut open: Vec<Interval> = Vec::new();
        let mut intervals = Vec::new();
        history.replay(|at, world| {
            let current = current_states(world);
            open.retain(|interval| {
                let is_ongoing = current.contains(&(interval.node, interval.kind));
                if !is_ongoing {
                    intervals.push(Interval { to: at, ..*interval });
                }
                is_ongoing
            });
            for (node, kind) in current {
                let is_open = |interval: &Interval| (interval.node, interval.kind) == (node, kind);
                if !open.iter().any(is_open) {
                    let (from, to) = (at, history.end());
                    open.push(Interval { node, kind, from, to });
                }
            }
        });
        intervals.append(&mut open);
        intervals.retain(|interval| interval.to.minus(interval.from) >= MIN_DURATION);
        let protocol = history.start().protocol();
        Self {
            names: (1..=protocol.node_count()).map(|node| protocol.name(node)).collect(),
            intervals,
            writes: accepted_writes(history.entries()),
        }
    }

    /// Returns a text alternative for screen readers.
    pub fn alt_text(&self) -> String {
        let descriptions = self.intervals.iter().map(|interval| {
            let (from, to) = (format_duration(interval.from), format_duration(interval.to));
            let name =
                usize::from(interval.node).checked_sub(1).and_then(|index| self.names.get(index));
            match name {
                Some(name) => format!("{name}: {} from {from} to {to}", node_label(interval.kind)),
                None => format!("{} from {from} to {to}", interval.kind.label()),
            }
        });
        let descriptions: Vec<String> = descriptions.collect();
        match descriptions.is_empty() {
            true => "There is no leader at any point.".to_owned(),
            false => format!("Leader timeline. {}.", descriptions.join("; ")),
        }
    }
}

fn node_label(kind: IntervalKind) -> &'static str {
    match kind {
        IntervalKind::Down => "down",
        other => other.label(),
    }
}

/// Returns the conditions that currently hold.
fn current_states(world: &Cluster<Election>) -> Vec<(NodeId, IntervalKind)> {
    let active = active_leaders(world);
    let unavailable = (1..).zip(world.members()).filter_map(|(node, member)| match member.status {
        Status::Up => None,
        Status::Crashed => Some((node, IntervalKind::Down)),
        Status::Paused => Some((node, IntervalKind::Paused)),
    });
    let leaders = self_declared_leaders(world).map(|(node, _)| match active.contains(&node) {
        true => (node, IntervalKind::ActiveLeader),
        false => (node, IntervalKind::InactiveLeader),
    });
    let partition =
        (!world.network().blocked_links().is_empty()).then_some((0, IntervalKind::Partition));
    let split_brain = (active.len() > 1).then_some((0, IntervalKind::SplitBrain));
    unavailable.chain(leaders).chain(partition).chain(split_brain).collect()
}

/// Returns the writes that leaders accepted in `entries`, oldest first.
pub(super) fn accepted_writes(entries: &[Entry<Event<Election>>]) -> Vec<AcceptedWrite> {
    let mut writes: Vec<AcceptedWrite> = Vec::new();
    for entry in entries {
        let node = entry.event.node;
        let (value, is_acked) = match entry.event.note {
            Some(Note::Write(WriteNote::AckedLocally(value))) => (value, true),
            Some(Note::Write(WriteNote::Replicating(value))) => (value, false),
            Some(Note::Write(WriteNote::Committed(value, _))) => {
                let mut newest_first = writes.iter_mut().rev();
                if let Some(write) =
                    newest_first.find(|write| (write.node, write.value) == (node, value))
                {
                    write.is_acked = true;
                }
                continue;
            }
            _ => continue,
        };
        writes.push(AcceptedWrite { node, at: entry.at, value, is_acked });
    }
    writes
}
