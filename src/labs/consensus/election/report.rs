//! Election results as metrics and text: who follows whom, and how the message count compares with
//! theory.

use super::Metric;
use super::invariants::{active_leaders, self_declared_leaders};
use super::narration::{Note, pluralize};
use super::params::{Algorithm, Election};
use super::protocol::{Node, Role};
use super::stats::{self, MessageKind};
use super::writes::WriteNote;
use hb_sim::protocol::{Cluster, Event, Protocol as _};
use hb_sim::{Entry, History, Micros};

/// Counts of election messages at send time, including those sent to crashed nodes. Excludes
/// heartbeats, acks, and writes.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct MessageCounts {
    /// Messages that decide the election: ELECTION and ANSWER, or CANDIDATE, VOTE, and NO.
    pub election: u32,
    /// Messages that announce the winner: COORDINATOR, ELECTED, or LEADER.
    pub announcement: u32,
}

impl MessageCounts {
    /// Returns the total number of messages.
    pub fn total(self) -> u32 {
        self.election.saturating_add(self.announcement)
    }

    fn add(&mut self, kind: MessageKind) {
        let counter = match kind {
            MessageKind::Request | MessageKind::Response => &mut self.election,
            MessageKind::Announcement => &mut self.announcement,
        };
        *counter = counter.saturating_add(1);
    }
}

/// Counts the election messages sent up to time `until`.
pub fn count_messages(history: &History<Cluster<Election>>, until: Micros) -> MessageCounts {
    let mut counts = MessageCounts::default();
    let rows = stats::rows(history, until);
    for (_, kind) in rows.iter().flat_map(|row| &row.sent) {
        counts.add(*kind);
    }
    counts
}

/// The theoretical message counts of a fault-free ring election, over all ring orders.
#[derive(Clone, Copy, Debug, PartialEq)]
pub struct RingComplexity {
    /// The count when IDs ascend around the ring.
    pub best: u32,
    /// The mean count.
    pub average: f64,
    /// The count when IDs descend around the ring.
    pub worst: u32,
}

/// Returns the message count of a bully election, including the announcement, when the highest of
/// `n` nodes is down. This is `above`² + `n` − 2, where `above` nodes outrank the lowest node that
/// detected the failure.
pub fn bully_messages(n: u32, above: u32) -> u32 {
    match n {
        0 | 1 => 0,
        _ => above.saturating_mul(above).saturating_add(n - 2),
    }
}

/// Returns the message complexity of a ring election started by all `n` nodes, excluding the
/// announcement (Chang and Roberts 1979, section 3).
pub fn ring_messages(n: u32) -> RingComplexity {
    let harmonic: f64 = (1..=n).map(|k| 1.0 / f64::from(k)).sum();
    RingComplexity {
        best: n.saturating_mul(2).saturating_sub(1),
        average: f64::from(n) * harmonic,
        worst: n.saturating_mul(n + 1) / 2,
    }
}

/// Returns the message count of a majority election among `n` nodes that is won on the first
/// attempt: one request, response, and announcement per peer.
fn majority_messages(n: u32) -> u32 {
    3 * n.saturating_sub(1)
}

/// Returns a short description of a node's state.
pub(super) fn state(protocol: &Election, node: &Node) -> String {
    let epoch =
        (protocol.algorithm == Algorithm::Majority).then(|| format!("epoch {}", node.epoch));
    let role = match node.role {
        Role::Leader => None,
        Role::Follower(leader) => Some(format!("with {}", protocol.name(leader))),
        Role::Candidate => Some("candidate".to_owned()),
        Role::Waiting => Some("waiting".to_owned()),
    };
    let value = node.value.map(|value| format!("x = {value}"));

    let parts: Vec<String> = [epoch, role, value].into_iter().flatten().collect();
    parts.join(", ")
}

/// Describes the election messages sent so far and compares them with theory.
pub fn describe_message_counts(protocol: &Election, counts: MessageCounts) -> String {
    let n = u32::from(protocol.node_count());

    match protocol.algorithm {
        Algorithm::Bully => format!(
            "{} so far: {} to find live nodes and {} to announce the winner. With {n} nodes, \
             replacing a crashed leader takes {} if the second-highest node detects the crash, or \
             {} if the lowest does.",
            pluralize(counts.total(), "message"),
            counts.election,
            counts.announcement,
            bully_messages(n, 1),
            bully_messages(n, n.saturating_sub(1)),
        ),
        Algorithm::Ring => {
            let RingComplexity { best, average, worst } = ring_messages(n);
            format!(
                "{} carrying IDs so far, plus {} to announce the winner. When all {n} nodes start, \
                 circulating the IDs takes {best} at best, {average:.1} on average, and {worst} at \
                 worst.",
                pluralize(counts.election, "message"),
                counts.announcement,
            )
        }
        Algorithm::Majority => format!(
            "{} so far: {} for voting and {} to announce the winner. With {n} nodes, winning on \
             the first attempt takes {}.",
            pluralize(counts.total(), "message"),
            counts.election,
            counts.announcement,
            majority_messages(n),
        ),
    }
}

/// Returns whether the entry is a leader acknowledging a write.
fn is_write_ack(entry: &&Entry<Event<Election>>) -> bool {
    let note = entry.event.note;
    matches!(note, Some(Note::Write(WriteNote::Committed(..) | WriteNote::AckedLocally(_))))
}

/// Returns the value of the named metric at the end of the run.
pub(super) fn metric(history: &History<Cluster<Election>>, metric: Metric) -> Option<f64> {
    let world = history.last();
    let counts = || count_messages(history, Micros::END);
    Some(match metric {
        Metric::ActiveLeaders => active_leaders(world).len() as f64,
        Metric::SelfDeclaredLeaders => self_declared_leaders(world).count() as f64,
        Metric::MessagesToDecide => f64::from(counts().election),
        Metric::Messages => f64::from(counts().total()),
        Metric::AcknowledgedWrites => history.entries().iter().filter(is_write_ack).count() as f64,
        Metric::Leader => match &active_leaders(world)[..] {
            [leader] => f64::from(*leader),
            // The metric is defined as 0, which is no node's ID, unless exactly one is active.
            _ => 0.0,
        },
    })
}
