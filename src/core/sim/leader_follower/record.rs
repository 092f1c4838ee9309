//! The store's record of a run: each write's replication progress, and the events.

use serde::Serialize;

use super::plan::{CommitLevel, Failure, Node, Post, ReadRequest};
use super::reads::Page;
use crate::Micros;

/// How far a write has progressed on a server.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize)]
pub enum Stage {
    /// In memory only, so a power failure loses it.
    Memory,
    /// Durable, but not yet visible on a follower.
    Disk,
    /// Visible on a follower. On the leader, every write is visible.
    Applied,
}

/// A set of writes, as a bitmask of log indices. A run has at most 32 writes.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize)]
pub struct WriteSet(u32);

impl WriteSet {
    /// The number of bits in the mask.
    const CAPACITY: usize = u32::BITS as usize;

    /// Returns whether the set contains the write.
    pub fn contains(self, write: usize) -> bool {
        write < Self::CAPACITY && (self.0 >> write) & 1 == 1
    }

    /// Returns whether the set is empty.
    pub fn is_empty(self) -> bool {
        self.0 == 0
    }

    /// Iterates over the log indices, oldest first.
    pub fn indices(self) -> impl Iterator<Item = usize> {
        (0..Self::CAPACITY).filter(move |write| self.contains(*write))
    }

    /// Returns the writes in either set.
    #[must_use]
    pub fn union(self, other: Self) -> Self {
        Self(self.0 | other.0)
    }

    /// Returns the writes in `self` but not in the other set.
    #[must_use]
    pub fn difference(self, other: Self) -> Self {
        Self(self.0 & !other.0)
    }

    /// Returns the writes in `log` that satisfy the predicate.
    pub(super) fn matching(log: &[Write], predicate: &dyn Fn(&Write) -> bool) -> Self {
        let matches = log.iter().zip(0..Self::CAPACITY).filter(|(write, _)| predicate(write));
        Self(matches.map(|(_, index)| 1_u32 << index).sum())
    }
}

/// An entry in the leader's log.
#[derive(Clone, Debug)]
pub struct Write {
    /// What was written, and by whom.
    pub post: Post,
    /// The time the request was sent.
    pub sent_at: Micros,
    /// The author's earlier writes.
    pub prior_writes: WriteSet,
    /// The writes the author had already seen.
    pub prior_reads: WriteSet,
    /// The time the write was acknowledged to its author.
    pub acked_at: Option<Micros>,
    /// The follower that had confirmed the write by then.
    pub acked_by: Option<Node>,
    /// The time each server reached each stage, indexed by server and then by stage.
    pub(super) reached_at: [[Option<Micros>; 3]; 3],
}

impl Write {
    /// Returns the time at which `node` reached `stage` for this write.
    pub fn reached_at(&self, node: Node, stage: Stage) -> Option<Micros> {
        self.reached_at[node][stage as usize]
    }

    /// Returns the furthest stage `node` had reached by the given time.
    pub fn stage(&self, node: Node, time: Micros) -> Option<Stage> {
        let mut stages = [Stage::Applied, Stage::Disk, Stage::Memory].into_iter();
        stages.find(|stage| self.reached_at(node, *stage).is_some_and(|at| at <= time))
    }
}

/// A failure and the recovery from it.
#[derive(Clone, Copy, Debug)]
pub struct Outage {
    /// The kind of failure.
    pub failure: Failure,
    /// The time of the failure.
    pub at: Micros,
    /// The new leader, or `None` until failover completes.
    pub leader: Option<Node>,
}

/// An event in the store. Writes are identified by log index.
#[derive(Clone, Debug, PartialEq, Serialize)]
pub enum Event {
    /// The leader received a write.
    Posted(usize),
    /// A write reached a stage on a server.
    Reached(usize, Node, Stage),
    /// The leader acknowledged a write at this commit level.
    Acknowledged(usize, CommitLevel),
    /// The leader timed out and acknowledged a write that no follower had confirmed.
    AckTimedOut(usize),
    /// Follower A and Follower B have this many entries left to apply.
    Backlog([u64; 2]),
    /// A follower blocks a read until it has applied the write.
    ReadBlocked(ReadRequest, usize),
    /// A page was served.
    ReadServed(Page),
    /// The load balancer lost its sticky sessions.
    Unpinned,
    /// The followers were partitioned from the leader.
    Partitioned,
    /// A failure occurred.
    Failed(Failure),
    /// A server became leader. The sets are the writes it has and the acknowledged writes it lost.
    Promoted(Node, WriteSet, WriteSet),
}
