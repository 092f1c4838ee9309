//! Derived views of a run: node statuses, summaries, and metrics.

use super::Metric;
use super::invariants::{ATOMICITY, NON_BLOCKING};
use super::locks::{LockTimeline, coordinator_timeline, timelines};
use super::node::{COORDINATOR, Decision, LockState, Node, TxnState};
use super::protocol::TwoPhaseCommit;
use hb_sim::protocol::{Cluster, EventKind, NodeId, Status};
use hb_sim::{History, capitalize, choices};
use hb_theory::time::Micros;

/// Returns a one-line summary of a node's state.
pub fn state(node: &Node) -> String {
    match (node.pending_write, node.state) {
        (Some(record), _) => format!("writing “{}”", record.label()),
        (None, TxnState::Working) if node.id == COORDINATOR => {
            let votes = node.peer_states.len();
            format!("{votes} vote{}", if votes == 1 { "" } else { "s" })
        }
        (None, TxnState::Working) => "working".to_owned(),
        (None, TxnState::Prepared) => "in doubt".to_owned(),
        (None, txn_state) => txn_state.label().to_owned(),
    }
}

choices! {
    /// The transaction's outcome across all nodes. Metrics report it as the variant's position.
    pub enum GlobalOutcome {
        /// No node has decided.
        Undecided = ("undecided", "undecided"),
        /// Every node that has decided committed.
        Committed = ("committed", "committed"),
        /// Every node that has decided aborted.
        Aborted = ("aborted", "aborted"),
        /// Some nodes committed and others aborted.
        Split = ("split", "split"),
    }
}

/// Returns the outcome across all nodes.
pub fn outcome(world: &Cluster<TwoPhaseCommit>) -> GlobalOutcome {
    let any = |target| world.states().any(|node| node.state.outcome() == Some(target));
    match (any(Decision::Commit), any(Decision::Abort)) {
        (false, false) => GlobalOutcome::Undecided,
        (true, false) => GlobalOutcome::Committed,
        (false, true) => GlobalOutcome::Aborted,
        (true, true) => GlobalOutcome::Split,
    }
}

/// Returns the nodes whose durable state is `state`.
pub(super) fn nodes_in(world: &Cluster<TwoPhaseCommit>, state: TxnState) -> Vec<NodeId> {
    world.states().filter(|node| node.state == state).map(|node| node.id).collect()
}

/// Returns the live participants that hold a lock and can neither commit nor roll back.
pub fn in_doubt(world: &Cluster<TwoPhaseCommit>) -> impl Iterator<Item = &Node> {
    let members = world.members().iter();
    members
        .filter(|member| member.status == Status::Up)
        .map(|member| &member.state)
        .filter(|node| matches!(node.lock_state(), LockState::InDoubt | LockState::PreCommitted))
}

/// Returns how many databases were in doubt when the coordinator first crashed.
fn in_doubt_at_crash(history: &History<Cluster<TwoPhaseCommit>>) -> usize {
    let crash = history.entries().iter().find(|entry| {
        entry.event.node == COORDINATOR && matches!(entry.event.kind, EventKind::Crashed { .. })
    });
    crash.map_or(0, |crash| in_doubt(&history.world_at(crash.at)).count())
}

/// Returns the value of the named metric at the end of the run.
pub(super) fn metric(history: &History<Cluster<TwoPhaseCommit>>, metric: Metric) -> Option<f64> {
    let world = history.last();
    Some(match metric {
        Metric::Outcome => f64::from(outcome(world) as u8),
        Metric::MaxLockTime => longest_lock_ms(&timelines(history), history.end()) as f64,
        Metric::InDoubt => in_doubt(world).count() as f64,
        Metric::InDoubtAtCrash => in_doubt_at_crash(history) as f64,
        Metric::Messages => f64::from(world.messages_sent()),
        Metric::ForcedWrites => {
            world.states().map(|node| i64::from(node.forced_writes)).sum::<i64>() as f64
        }
    })
}

/// Returns the longest time any row was locked before `at`, in whole milliseconds.
pub fn longest_lock_ms(timelines: &[LockTimeline], at: Micros) -> i64 {
    let held = timelines.iter().map(|row| row.longest_lock_until(at)).max();
    round_to_millis(held.unwrap_or_default())
}

/// Rounds a duration to the nearest millisecond.
pub fn round_to_millis(duration: Micros) -> i64 {
    duration.plus(Micros(500)).signed() / 1_000
}

/// Summarizes the transaction's outcome so far.
pub fn summarize(world: &Cluster<TwoPhaseCommit>) -> String {
    let params = world.protocol().params();

    let committed = nodes_in(world, TxnState::Committed);
    let aborted = nodes_in(world, TxnState::Aborted);
    if !committed.is_empty() && !aborted.is_empty() {
        return format!(
            "Split outcome: committed at {}, rolled back at {}.",
            params.names(&committed),
            params.names(&aborted)
        );
    }

    if let Some(summary) = describe_in_doubt(world) {
        return summary;
    }

    let members = world.members().iter();
    let down: Vec<NodeId> = members
        .filter(|member| member.status == Status::Crashed && member.state.locked)
        .map(|member| member.state.id)
        .collect();
    if !down.is_empty() {
        let names = params.names(&down);
        return format!("The order’s rows in {names} are unavailable until restart.");
    }

    let mut working = nodes_in(world, TxnState::Working);
    working.retain(|node| *node != COORDINATOR);
    let is_logging_outcome =
        world.states().any(|node| node.pending_write.and_then(TxnState::outcome).is_some());

    match final_outcome(world) {
        Some(Decision::Commit) => "Committed everywhere, and all locks are released.".to_owned(),
        Some(Decision::Abort) => "Rolled back everywhere, and all locks are released.".to_owned(),
        None if !working.is_empty() => {
            format!("{} can still vote no.", capitalize(&params.names(&working)))
        }
        None if is_logging_outcome => "The outcome is decided and being logged.".to_owned(),
        None => "The votes are cast, but the order hasn’t finished.".to_owned(),
    }
}

/// Returns the outcome if every database has finished and no two nodes disagree.
fn final_outcome(world: &Cluster<TwoPhaseCommit>) -> Option<Decision> {
    let is_open = |node: &Node| {
        node.id != COORDINATOR && node.state.outcome().is_none() && node.state != TxnState::ReadOnly
    };
    if world.states().any(|node| is_open(node) || node.locked) {
        return None;
    }

    match outcome(world) {
        GlobalOutcome::Committed => Some(Decision::Commit),
        GlobalOutcome::Aborted => Some(Decision::Abort),
        GlobalOutcome::Undecided | GlobalOutcome::Split => None,
    }
}

/// A description of a run up to some time.
#[derive(Debug)]
pub(super) struct Summary {
    /// The sentences that readers see.
    pub text: String,
    /// The IDs of the violated invariants that the text already describes.
    pub explained_violations: &'static [&'static str],
}

/// Returns the run's summary at time `at`. The lock duration is reported even if the blocked
/// participants have since recovered.
pub(super) fn summarize_at(history: &History<Cluster<TwoPhaseCommit>>, at: Micros) -> Summary {
    let world = history.world_at(at);
    let text = summarize(&world);
    if outcome(&world) == GlobalOutcome::Split {
        return Summary { text, explained_violations: &[ATOMICITY] };
    }

    let mut verdicts = history.verdicts().iter();
    let was_blocked =
        verdicts.any(|verdict| verdict.id == NON_BLOCKING && verdict.violation_by(at).is_some());
    if !was_blocked {
        return Summary { text, explained_violations: &[] };
    }

    if let Some(outcome) = final_outcome(&world) {
        // The run ended well, so the summary covers no violation. The page reports the earlier
        // blocking separately.
        let text = describe_past_blocking(history, at, outcome);
        return Summary { text, explained_violations: &[] };
    }

    let is_blocked = in_doubt(&world).next().is_some();
    Summary { text, explained_violations: if is_blocked { &[NON_BLOCKING] } else { &[] } }
}

/// Describes a transaction that finished after blocking: how long rows were locked, and why.
fn describe_past_blocking(
    history: &History<Cluster<TwoPhaseCommit>>,
    at: Micros,
    outcome: Decision,
) -> String {
    let outages = coordinator_timeline(history).intervals;
    let reason = if outages.iter().any(|outage| outage.from <= at) {
        "the coordinator was down"
    } else {
        "no reachable node knew the outcome"
    };

    let verb = match outcome {
        Decision::Commit => "committed",
        Decision::Abort => "rolled back",
    };
    let duration = longest_lock_ms(&timelines(history), at);
    format!("All nodes {verb}. Rows were locked for {duration} ms because {reason}.")
}

/// Describes the live participants that voted yes and do not know the outcome.
fn describe_in_doubt(world: &Cluster<TwoPhaseCommit>) -> Option<String> {
    let params = world.protocol().params();
    let in_doubt: Vec<NodeId> = in_doubt(world).map(|node| node.id).collect();
    let names = params.names(&in_doubt);

    let is_down = world.status(COORDINATOR) == Status::Crashed;
    let reason = if is_down { "The coordinator is down" } else { "In doubt" };
    let (have, rows) = match in_doubt.len() {
        0 => return None,
        1 => ("has", "Its row stays"),
        _ => ("have", "Their rows stay"),
    };
    Some(format!("{reason}: {names} {have} voted yes and can’t decide. {rows} locked."))
}
