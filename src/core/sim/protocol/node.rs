//! A simulated node: its protocol state, status, timers, and clock.

use std::sync::Arc;

use serde::Serialize;

use super::{NodeId, Protocol};
use hb_diagram::scene::Fault;
use hb_theory::clocks::Clock;
use hb_theory::time::Micros;

/// A node in a [`Cluster`](super::Cluster).
#[derive(Clone, Debug)]
pub struct Member<P: Protocol> {
    /// The protocol state.
    pub state: P::Node,
    /// Whether the node is running.
    pub status: Status,
    /// The node's local clock.
    pub clock: Clock,
    /// The running timers and their deadlines, in the order they were set.
    pub timers: Vec<(P::Timer, Micros)>,
}

impl<P: Protocol> Member<P> {
    pub(super) fn new(state: P::Node, clock: Clock) -> Self {
        Self { state, status: Status::Up, clock, timers: Vec::new() }
    }
}

/// Whether a node is running.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize)]
pub enum Status {
    /// Running normally.
    Up,
    /// Paused, as in a long GC pause. Incoming events are queued.
    Paused,
    /// Down. Incoming messages are lost and timers are canceled.
    Crashed,
}

impl Status {
    /// Returns how a scene marks a node with this status. Prefer
    /// [`Cluster::fault`](super::Cluster::fault), which also covers the network.
    pub const fn fault(self) -> Option<Fault> {
        match self {
            Self::Up => None,
            Self::Paused => Some(Fault::Paused),
            Self::Crashed => Some(Fault::Crashed),
        }
    }
}

/// Returns a mutable reference to a node, cloning it first if it is shared.
#[inline]
pub(super) fn get_member_mut<P: Protocol>(
    members: &mut [Arc<Member<P>>],
    node: NodeId,
) -> Option<&mut Member<P>> {
    let member = members.get_mut(usize::from(node).checked_sub(1)?)?;
    if Arc::strong_count(member) > 1 {
        unshare(member);
    }
    Arc::get_mut(member)
}

/// Clones a shared node. This is the rare slow path of [`get_member_mut`], which runs for every
/// handler call.
#[cold]
fn unshare<P: Protocol>(member: &mut Arc<Member<P>>) {
    Arc::make_mut(member);
}
