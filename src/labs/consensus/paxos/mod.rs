//! Paxos: proposers, acceptors, and learners choose a single value, or one value per log slot.
//!
//! The implementation follows Lamport, *Paxos Made Simple* (2001). `acceptor` and `proposer`
//! implement section 2.2, `learner` implements section 2.3, and `proposer::plan` implements a
//! new leader's recovery of the log from section 3. Three of the rules can be broken to show why
//! they are needed.

mod acceptor;
mod ballots;
mod declaration;
mod explanation;
mod invariants;
mod learner;
mod metrics;
mod moment;
mod names;
mod narration;
mod offers;
mod outcome;
mod params;
pub mod proposer;
mod protocol;
mod queries;
#[cfg(test)]
mod random_tests;
pub mod scene;
mod tables;
#[cfg(test)]
mod tests;
mod views;

pub use declaration::LAB;
use declaration::Metric;
use narration::Note;
use params::Params;
pub use params::ValueRule;
pub use proposer::ValueSource;
pub use protocol::Paxos;
pub use views::views;

use std::collections::BTreeMap;

use serde::Serialize;

use hb_sim::protocol::NodeId;

/// A ballot number, starting at 1. Zero means no ballot.
pub type Ballot = u32;

/// The absence of a ballot. It is lower than every ballot, so it needs no special case when
/// ballots are compared.
const NO_BALLOT: Ballot = 0;

/// A one-based log slot. Single-decree Paxos uses only slot 1.
pub type Slot = u32;

/// The first slot of a log, and the only one in single-decree Paxos.
const FIRST_SLOT: Slot = 1;

/// A value that can be chosen.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize)]
pub enum Value {
    /// A no-op that fills a gap in the log.
    Noop,
    /// The given proposer's own value.
    Proposer(NodeId),
    /// A numbered command: the proposer and a sequence number starting at 1.
    Command(NodeId, u8),
}

impl Value {
    /// Returns the proposer that originated the value, or `None` for a no-op.
    pub const fn proposer(self) -> Option<NodeId> {
        match self {
            Self::Noop => None,
            Self::Proposer(proposer) | Self::Command(proposer, _) => Some(proposer),
        }
    }
}

/// A value and the ballot in which it was proposed.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize)]
pub struct Proposal {
    /// The ballot number.
    pub ballot: Ballot,
    /// The proposed value.
    pub value: Value,
}

/// The last proposal that an acceptor accepted in each slot.
pub type Proposals = BTreeMap<Slot, Proposal>;
