//! Node state and numbering. Clients come first, then replicas, then spares, so client and replica
//! IDs stay the same when N changes.

use std::collections::BTreeMap;

use super::Quorum;
use super::params::Params;
use hb_sim::protocol::{Layout, NodeId};
use hb_sim::{Micros, cast};
use hb_theory::clocks::Reading;

/// The writing client.
pub const WRITER: NodeId = 1;
/// The first reading client.
pub const READER: NodeId = 2;
/// The second reading client.
pub const READER_2: NodeId = 3;
/// The number of clients.
pub const CLIENTS: NodeId = 3;
/// The number of spares when sloppy quorums are enabled.
pub const SPARES: NodeId = 2;

/// The state of a node.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum Node {
    /// A client, which coordinates its own operations.
    Client(Client),
    /// A replica and the newest version it has received, or 0 if there is none.
    Replica(u32),
    /// A fallback node that stores writes for unreachable replicas.
    Spare(Spare),
}

/// The state of a client.
#[derive(Clone, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct Client {
    /// The number of scripted writes started.
    pub scripted_writes: u32,
    /// The most recently written version.
    pub version: u32,
    /// The operation in progress.
    pub pending: Option<PendingOperation>,
    /// All of the client's operations in order, used to check invariants. This is not protocol
    /// state, so it survives a crash.
    pub log: Vec<Operation>,
}

/// An operation as observed by its client.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct Operation {
    /// Whether the operation is a write rather than a read.
    pub is_write: bool,
    /// The version written or read, or 0 if there is none yet.
    pub version: u32,
    /// The invocation time. Clocks are perfect in this lab, so this is true time.
    pub invoked_at: Reading,
    /// The completion time, if the operation completed.
    pub returned_at: Option<Reading>,
    /// Whether the client gave up on it because of the timeout.
    pub timed_out: bool,
    /// The acks or read responses that the operation had when it completed or timed out, in
    /// arrival order.
    pub quorum: Vec<Response>,
}

/// An ack or read response that counts toward a quorum.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct Response {
    /// The replica it counts for, numbered from 1.
    pub replica: u8,
    /// The version stored or returned.
    pub version: u32,
    /// The sender: the replica itself or a spare.
    pub from: NodeId,
}

impl Operation {
    /// Returns the invocation time as simulated time.
    pub fn start_time(&self) -> Micros {
        to_sim_time(self.invoked_at)
    }

    /// Returns the completion time as simulated time.
    pub fn end_time(&self) -> Option<Micros> {
        self.returned_at.map(to_sim_time)
    }
}

fn to_sim_time(reading: Reading) -> Micros {
    Micros::from_signed(reading.since(Reading::START))
}

/// An operation in progress.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct PendingOperation {
    /// What the operation is waiting for.
    pub phase: Phase,
    /// Whether the script started the operation.
    pub is_scripted: bool,
    /// The responses so far in arrival order, at most one per replica and one per sender.
    pub responses: Vec<Response>,
}

/// The phase of a pending operation.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum Phase {
    /// Waiting for acks for a write of this version.
    Acks(u32),
    /// Waiting for read responses.
    Responses,
    /// Writing this version back to W replicas before the read returns it. Holds the replicas known
    /// to have it, each with the node that confirmed it: the replica itself or a spare.
    WriteBack(u32, BTreeMap<u8, NodeId>),
}

/// The state of a fallback node.
#[derive(Clone, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct Spare {
    /// The hinted version for each replica.
    pub hints: BTreeMap<u8, u32>,
    /// The number of handoff attempts.
    pub attempts: u8,
}

impl Client {
    /// Returns the number of the client's latest operation, starting at 1, or 0 if there is none.
    pub fn op(&self) -> u32 {
        cast::<u32>(self.log.len())
    }
}

impl Quorum {
    /// Returns the 1-based replica number of `node`, if it is a replica.
    pub fn replica_number(&self, node: NodeId) -> Option<u8> {
        let number = u8::try_from(node.checked_sub(CLIENTS)?).ok()?;
        (1..=self.params.n).contains(&number).then_some(number)
    }

    /// Returns the node ID of a replica.
    pub fn replica_node(&self, replica: u8) -> NodeId {
        CLIENTS + NodeId::from(replica)
    }

    /// Returns the number and node ID of each replica.
    pub(super) fn replicas(&self) -> impl Iterator<Item = (u8, NodeId)> + use<> {
        (1..=self.params.n).map(|replica| (replica, CLIENTS + NodeId::from(replica)))
    }

    /// Returns the node IDs of the spares. Empty unless sloppy quorums are enabled.
    pub(super) fn spares(&self) -> impl Iterator<Item = NodeId> + use<> {
        let first = CLIENTS + NodeId::from(self.params.n) + 1;
        (first..).take(usize::from(spare_count(&self.params)))
    }

    /// Returns whether `node` is numbered after the last replica.
    pub(super) fn is_spare(&self, node: NodeId) -> bool {
        node > CLIENTS + NodeId::from(self.params.n)
    }

    /// Returns the starting state of every node, in ID order.
    pub(super) fn initial_nodes(&self) -> Vec<Node> {
        let clients = (0..CLIENTS).map(|_| Node::Client(Client::default()));
        let replicas = self.replicas().map(|_| Node::Replica(0));
        let spares = self.spares().map(|_| Node::Spare(Spare::default()));
        clients.chain(replicas).chain(spares).collect()
    }

    /// Returns a node's display name, such as `Ana`, `A`, or `S1`.
    pub(super) fn node_name(&self, node: NodeId) -> String {
        match (node, self.replica_number(node)) {
            (WRITER, _) => "Ana".to_owned(),
            (READER, _) => "Ben".to_owned(),
            (READER_2, _) => "Cleo".to_owned(),
            (_, Some(replica)) => replica_name(replica),
            (node, None) => {
                let last_replica = CLIENTS + NodeId::from(self.params.n);
                format!("S{}", node.saturating_sub(last_replica))
            }
        }
    }

    /// Returns a layout with one row each for the clients, the replicas, and any spares.
    pub(super) fn row_layout(&self) -> Layout {
        let replicas = self.replicas().map(|(_, node)| node).collect();
        let mut rows = vec![vec![WRITER, READER, READER_2], replicas];
        if self.params.sloppy {
            rows.push(self.spares().collect());
        }
        Layout::Rows(rows)
    }
}

/// Returns the letter that names a replica, which is numbered from 1.
pub(super) fn replica_name(replica: u8) -> String {
    char::from(b'A' + replica - 1).to_string()
}

fn spare_count(params: &Params) -> NodeId {
    if params.sloppy { SPARES } else { 0 }
}
