//! Which nodes have decided, whether they agree, and who could still decide.

use super::node::{COORDINATOR, Decision, LockState, Node, TxnState};
use super::params::InDoubtPolicy;
use super::protocol::TwoPhaseCommit;
use hb_sim::choices;
use hb_sim::protocol::{Cluster, NodeId, Status};

choices! {
    /// The transaction's outcome across all nodes.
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

/// Returns whether `peer` is running, and can exchange messages with `node`.
pub(super) fn is_reachable(world: &Cluster<TwoPhaseCommit>, node: NodeId, peer: NodeId) -> bool {
    let network = world.network();
    world.status(peer) == Status::Up
        && network.can_reach(node, peer)
        && network.can_reach(peer, node)
}

/// Returns whether no node within reach of `node` knows the outcome or may decide it (3PC).
pub(super) fn has_no_survivor(world: &Cluster<TwoPhaseCommit>, node: NodeId) -> bool {
    let asks_only_coordinator =
        world.protocol().params().in_doubt_policy == InDoubtPolicy::AskCoordinator;

    !world.states().any(|peer| {
        // A survivor announces its decision once. After that, it has to be asked.
        let can_help = match peer.outcome() {
            Some(_) => !asks_only_coordinator || world.status(COORDINATOR) == Status::Up,
            None => !peer.was_down && peer.state != TxnState::ReadOnly,
        };
        is_reachable(world, node, peer.id) && can_help
    })
}

/// Returns the outcome if every database has finished and no two nodes disagree.
pub(super) fn final_outcome(world: &Cluster<TwoPhaseCommit>) -> Option<Decision> {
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
