//! Narration of protocol decisions, including the values they were based on. Algorithm-specific
//! narration lives in each algorithm's module.

use serde::Serialize;

use super::bully::{BullyNote, BullyStep};
use super::lease::LeaseNote;
use super::majority::VoteNote;
use super::params::{Algorithm, Election};
use super::protocol::{Node, Role};
use super::ring::RingNote;
use super::writes::WriteNote;
use hb_sim::Micros;
use hb_sim::protocol::{NodeId, Protocol as _};
use hb_theory::time::span;

/// A protocol decision, recorded for narration.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
pub enum Note {
    /// A bully algorithm decision.
    Bully(BullyNote),
    /// A ring algorithm decision.
    Ring(RingNote),
    /// A majority election decision.
    Vote(VoteNote),
    /// A lease decision.
    Lease(LeaseNote),
    /// A step in processing a write.
    Write(WriteNote),
    /// Follows the given leader. Also holds the node's previous role.
    BecameFollower(NodeId, Role),
    /// Ignored the first node's leadership claim because the second has a higher ID.
    ClaimIgnored(NodeId, NodeId),
    /// Sent a heartbeat to its followers.
    HeartbeatSent,
    /// Received a heartbeat from its leader.
    HeartbeatReceived,
    /// Has no leader to suspect because it is the leader.
    AlreadyLeader,
}

impl Note {
    /// Returns whether a node became leader or stepped down.
    pub fn is_leadership_change(&self) -> bool {
        matches!(
            self,
            Self::Bully(BullyNote::Election(_, BullyStep::BecameLeader(_)))
                | Self::Ring(RingNote::Elected(_))
                | Self::Vote(
                    VoteNote::Elected(..)
                        | VoteNote::SelfElected(..)
                        | VoteNote::SteppedDown(_, _, true)
                        | VoteNote::VoteGranted(_, _, true)
                )
                | Self::Lease(LeaseNote::Expired)
        )
    }
}

impl From<BullyNote> for Note {
    fn from(note: BullyNote) -> Self {
        Self::Bully(note)
    }
}

impl From<RingNote> for Note {
    fn from(note: RingNote) -> Self {
        Self::Ring(note)
    }
}

impl From<VoteNote> for Note {
    fn from(note: VoteNote) -> Self {
        Self::Vote(note)
    }
}

impl From<LeaseNote> for Note {
    fn from(note: LeaseNote) -> Self {
        Self::Lease(note)
    }
}

impl From<WriteNote> for Note {
    fn from(note: WriteNote) -> Self {
        Self::Write(note)
    }
}

/// The reason a node starts or concludes an election.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
pub enum ElectionReason {
    /// The node just started and has no leader.
    NoLeader,
    /// The user made the node suspect its leader. Holds the node's role.
    LeaderSuspected(Role),
    /// The leader timeout expired. Holds the node's role.
    LeaderTimeout(Role),
    /// Bully: no higher ID answered.
    NoAnswer,
    /// Bully: no COORDINATOR message arrived.
    NoCoordinator,
    /// Majority: the candidate got only the given number of votes.
    TooFewVotes(u32),
    /// Bully: the given lower ID started an election.
    Challenged(NodeId),
}

impl Election {
    /// Describes a decision for the transcript. The node that made it is the implied subject.
    pub(super) fn describe_note(&self, note: Note) -> String {
        match note {
            Note::Bully(note) => self.describe_bully_note(note),
            Note::Ring(note) => self.describe_ring_note(note),
            Note::Vote(note) => self.describe_vote_note(note),
            Note::Lease(note) => self.describe_lease_note(note),
            Note::Write(note) => self.describe_write_note(note),
            Note::BecameFollower(leader, previous_role) => {
                self.describe_follow(leader, previous_role)
            }
            Note::ClaimIgnored(from, higher) => format!(
                "ignores {}, whose ID is lower than {}’s",
                self.name(from),
                self.name(higher)
            ),
            Note::HeartbeatSent => "sends a heartbeat".to_owned(),
            Note::HeartbeatReceived => "its leader is alive".to_owned(),
            Note::AlreadyLeader => "is the leader, so it has no leader to suspect".to_owned(),
        }
    }

    /// Describes the reason for an election as a clause, such as `has no leader`.
    pub(super) fn describe_reason(&self, reason: ElectionReason) -> String {
        match reason {
            ElectionReason::NoLeader => "has no leader".to_owned(),
            ElectionReason::LeaderSuspected(Role::Follower(leader)) => {
                format!("suspects that {} has failed", self.name(leader))
            }
            ElectionReason::LeaderSuspected(_) => "suspects that there is no leader".to_owned(),
            ElectionReason::LeaderTimeout(role) => {
                // The timer only runs if there is a leader timeout, so the default is never shown.
                let timeout = format_duration(self.leader_timeout.unwrap_or_default());
                match role {
                    Role::Follower(leader) => {
                        format!("hasn’t heard from {} for {timeout}", self.name(leader))
                    }
                    _ => format!("hasn’t heard from a leader for {timeout}"),
                }
            }
            ElectionReason::NoAnswer => {
                format!("got no response within {}", format_duration(self.response_timeout))
            }
            ElectionReason::NoCoordinator => {
                format!("got no COORDINATOR within {}", format_duration(self.coordinator_timeout))
            }
            ElectionReason::TooFewVotes(votes) => {
                format!("has only {votes} of {} required votes", self.quorum)
            }
            ElectionReason::Challenged(from) => {
                format!("responds to {}, which has a lower ID,", self.name(from))
            }
        }
    }

    fn describe_follow(&self, leader: NodeId, previous_role: Role) -> String {
        let leader_name = self.name(leader);
        match previous_role {
            Role::Leader => format!("steps down and follows {leader_name}"),
            Role::Follower(old) if old == leader => format!("keeps following {leader_name}"),
            Role::Follower(old) => {
                format!("follows {leader_name} instead of {}", self.name(old))
            }
            Role::Candidate | Role::Waiting => format!("follows {leader_name}"),
        }
    }
}

/// Formats a duration for display.
pub(super) fn format_duration(duration: Micros) -> String {
    span(duration.signed())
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
