//! When each database's row was locked, and for how long.

use super::node::{COORDINATOR, LockState};
use super::protocol::TwoPhaseCommit;
use hb_sim::protocol::{Cluster, EventKind, NodeId};
use hb_sim::{History, Micros};

/// An interval during which a row stayed in one lock state.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct LockInterval {
    /// The start time.
    pub from: Micros,
    /// The end time, or the end of the run.
    pub to: Micros,
    /// The lock state.
    pub state: LockState,
}

/// The lock history of one node's row over the whole run.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct LockTimeline {
    /// The participant or the coordinator.
    pub node: NodeId,
    /// The intervals in which the row was unavailable, in time order. Intervals within one lock are
    /// contiguous.
    pub intervals: Vec<LockInterval>,
    /// Whether the row is still held when the run ends.
    pub held_at_end: bool,
}

impl LockTimeline {
    /// Returns the longest continuous time the row was unavailable before `at`.
    pub fn longest_lock_until(&self, at: Micros) -> Micros {
        let (mut longest, mut length, mut end) = (Micros::ZERO, Micros::ZERO, Micros::ZERO);
        for interval in self.intervals.iter().filter(|interval| interval.from < at) {
            if interval.from > end {
                length = Micros::ZERO;
            }
            end = interval.to.min(at);
            length = length.plus(end.minus(interval.from));
            longest = longest.max(length);
        }
        longest
    }
}

/// Returns the intervals in which the coordinator was down. It has no row, but locked rows may be
/// waiting on it.
pub fn coordinator_timeline(history: &History<Cluster<TwoPhaseCommit>>) -> LockTimeline {
    node_timeline(history, COORDINATOR)
}

/// Returns the lock timeline of every database.
pub fn timelines(history: &History<Cluster<TwoPhaseCommit>>) -> Vec<LockTimeline> {
    let databases = history.start().protocol().params().all_databases();
    databases.map(|database| node_timeline(history, database)).collect()
}

fn node_timeline(history: &History<Cluster<TwoPhaseCommit>>, node: NodeId) -> LockTimeline {
    let mut intervals = Vec::new();
    let mut open = (Micros::ZERO, LockState::Free);
    for entry in history.entries() {
        let event = &entry.event;
        if event.node != node {
            continue;
        }
        let state = match (&event.kind, &event.note) {
            (EventKind::Crashed { .. }, _) if open.1 != LockState::Free || node == COORDINATOR => {
                LockState::Down
            }
            (_, Some(note)) => note.lock_state,
            _ => continue,
        };
        if state != open.1 {
            push_interval(&mut intervals, open, entry.at);
            open = (entry.at, state);
        }
    }
    let held_at_end = open.1 != LockState::Free;
    push_interval(&mut intervals, open, history.end());
    LockTimeline { node, intervals, held_at_end }
}

fn push_interval(
    intervals: &mut Vec<LockInterval>,
    (from, state): (Micros, LockState),
    to: Micros,
) {
    if state != LockState::Free {
        intervals.push(LockInterval { from, to, state });
    }
}
