//! The lab's typed parameters, read once at the start of a run.

use super::protocol::{Node, Role};
use super::writes::VersionVector;
use hb_sim::protocol::{NodeId, network};
use hb_sim::{Choice, Config, MS, Micros, Parameter, Random, Unit, inherit_groups, millis};

/// The epoch at the start of a run, as if there had been earlier elections.
pub const INITIAL_EPOCH: u32 = 7;

/// The random stream used to shuffle the ring.
const SHUFFLE_STREAM: u64 = 1;

/// A leader election algorithm.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Algorithm {
    /// The highest ID that responds wins.
    Bully,
    /// The ID that makes it around the ring wins.
    Ring,
    /// The candidate with a quorum of votes wins.
    Majority,
}

/// The election protocol and its parameters.
#[derive(Clone, Debug, PartialEq)]
pub struct Election {
    /// The election algorithm.
    pub algorithm: Algorithm,
    /// The nodes in ring order, starting with p1.
    pub ring: Vec<NodeId>,
    /// The leader at the start of the run. If `None`, every node starts an election.
    pub initial_leader: Option<NodeId>,
    /// How long a node waits for a response.
    pub response_timeout: Micros,
    /// Bully: how long a node waits for COORDINATOR after receiving ANSWER.
    pub coordinator_timeout: Micros,
    /// How long a node goes without a heartbeat before suspecting its leader. `None` disables
    /// heartbeats.
    pub leader_timeout: Option<Micros>,
    /// Ring: whether a node skips a successor that sends no ack.
    pub repairs_ring: bool,
    /// Majority: the number of votes a leader needs, including its own.
    pub quorum: usize,
    /// Majority: whether the epoch and vote survive a crash.
    pub durable_votes: bool,
    /// Majority: the lease duration, measured from the request. `None` disables leases.
    pub lease: Option<Micros>,
    /// How slow node 1's clock runs, in percent.
    pub slowdown_percent: i64,
    /// The node that suspects the leader at the start of the run, or 0 for none.
    pub first_detector: NodeId,
}

impl Election {
    /// Builds the protocol from `config`, using `seed` to shuffle the ring.
    pub(super) fn from_config(config: &Config, seed: u64) -> Self {
        let count: NodeId = config.count("nodes");
        let members = usize::from(count);
        let algorithm = match config.choice("algorithm") {
            "ring" => Algorithm::Ring,
            "majority" => Algorithm::Majority,
            _ => Algorithm::Bully,
        };
        let leader_timeout =
            Some(config.time("silence")).filter(|leader_timeout| *leader_timeout > Micros::ZERO);
        let has_leases = config.is_on("lease") && algorithm == Algorithm::Majority;
        Self {
            algorithm,
            ring: build_ring(config.choice("order"), count, seed),
            initial_leader: match config.choice("leader") {
                "highest" => Some(count),
                "lowest" => Some(1),
                _ => None,
            },
            response_timeout: config.time("answer"),
            coordinator_timeout: config.time("result"),
            leader_timeout,
            repairs_ring: config.is_on("mend"),
            quorum: match config.choice("votes") {
                "half" => members.div_ceil(2),
                "own" => 1,
                _ => members / 2 + 1,
            },
            durable_votes: config.is_on("disk"),
            lease: leader_timeout.filter(|_| has_leases),
            slowdown_percent: config.get("slow"),
            first_detector: config.count("notices"),
        }
    }

    /// Returns the number of nodes, including crashed ones.
    pub fn node_count(&self) -> NodeId {
        NodeId::try_from(self.ring.len()).unwrap_or(NodeId::MAX)
    }

    /// Returns the node that follows `node` on the ring.
    pub fn successor(&self, node: NodeId) -> NodeId {
        let mut nodes = self.ring.iter().chain(self.ring.first());
        nodes.find(|other| **other == node);
        nodes.next().copied().unwrap_or(node)
    }

    /// Returns the initial state of `node`.
    pub(super) fn initial_node(&self, node: NodeId) -> Node {
        Node {
            role: match self.initial_leader {
                Some(initial_leader) if initial_leader == node => Role::Leads,
                Some(initial_leader) => Role::Follows(initial_leader),
                None => Role::Waits,
            },
            epoch: match self.algorithm {
                Algorithm::Majority => INITIAL_EPOCH,
                Algorithm::Bully | Algorithm::Ring => 0,
            },
            voted_for: self.initial_leader,
            acks: 0,
            next: self.successor(node),
            value: 0,
            is_write_acked: true,
            seen_writes: VersionVector::default(),
            last_acked_write: None,
            was_refused: false,
            lease_round: 0,
            lease_grants: 0,
            lease_holder: None,
        }
    }
}

/// Returns the nodes in ring order.
fn build_ring(order: &str, count: NodeId, seed: u64) -> Vec<NodeId> {
    let mut others: Vec<NodeId> = (2..=count).collect();
    match order {
        "rising" => {}
        "falling" => others.reverse(),
        _ => shuffle(&mut others, &mut Random::stream(seed, SHUFFLE_STREAM)),
    }
    [vec![1], others].concat()
}

/// Uniform Fisher–Yates shuffle.
fn shuffle(nodes: &mut [NodeId], random: &mut Random) {
    for last in (1..nodes.len()).rev() {
        let other = usize::try_from(random.below(last as u64 + 1)).unwrap_or(last);
        nodes.swap(last, other);
    }
}

/// Slider stops for timeouts.
const TIMEOUT_STOPS: &[i64] = &millis([
    5, 10, 15, 20, 25, 30, 40, 60, 100, 200, 500, 1_000, 2_000, 5_000,
]);

/// The lab's parameters, in display order.
pub(super) const PARAMETERS: &[Parameter] = &inherit_groups([
    Parameter::choice("algorithm", "Algorithm", ALGORITHMS, 0)
        .help("How the nodes elect a leader.")
        .group("Election"),
    Parameter::count("nodes", "Nodes", (1, 16), 5)
        .help("The cluster size, including crashed nodes."),
    Parameter::choice("leader", "Initial leader", LEADERS, 0)
        .help("Which node is leader at the start of the run."),
    Parameter::count("notices", "First to detect", (0, 16), 0)
        .zero_label("none")
        .help("This node suspects, rightly or not, that the leader has failed as soon as the run starts."),
    Parameter::stops("answer", "Response timeout", Unit::Time, 30 * MS)
        .with_stops(TIMEOUT_STOPS)
        .help("How long a node waits for a response before it assumes the other node has crashed."),
    Parameter::stops("silence", "Leader timeout", Unit::Time, 0)
        .with_stops(&millis([0, 100, 200, 300, 500, 1_000, 2_000, 3_000, 5_000, 10_000, 60_000]))
        .zero_label("manual only")
        .help("How long nodes go without hearing from the leader before they suspect it. The leader sends three heartbeats per timeout."),
    Parameter::stops("result", "COORDINATOR timeout", Unit::Time, 60 * MS)
        .with_stops(TIMEOUT_STOPS)
        .help("How long a node waits for COORDINATOR after an ANSWER before it restarts the election.")
        .group("Bully"),
    Parameter::choice("order", "Ring order", ORDERS, 0)
        .help("Determines each node’s successor on the ring.")
        .group("Ring"),
    Parameter::switch("mend", "Ring repair", false)
        .help("On: every message is acknowledged. A sender that gets no ack in time skips to the next node."),
    Parameter::choice("votes", "Quorum size", QUORUM_SIZES, 0)
        .help("How many nodes must vote for a leader and store each of its writes.")
        .group("Majority vote"),
    Parameter::switch("disk", "Durable votes", true)
        .help("Off: a node forgets its epoch and vote when it crashes, so it can vote again."),
    Parameter::switch("lease", "Leader lease", false)
        .help("On: the leader holds a lease and steps down unless a quorum renews it within the leader timeout."),
    Parameter::number("slow", "Node 1 clock slowdown", Unit::Percent, (0, 50), 0, 5)
        .zero_label("none")
        .help("All of node 1’s timers expire late, including its lease. Only the clock’s rate matters here, because clock jumps don’t affect timers."),
    network::DELAY,
    network::JITTER,
    network::LOSS,
    network::DUPLICATES,
]);

const ALGORITHMS: &[Choice] = &[
    Choice::new("bully", "bully").help("The live node with the highest ID becomes leader."),
    Choice::new("ring", "ring").help("IDs circulate around a ring. The node whose ID makes it all the way around becomes leader."),
    Choice::new("majority", "majority vote").help(
        "A node that wins a majority of votes becomes leader for a new, higher epoch. Unlike in the Raft lab, voters don’t compare logs.",
    ),
];

const LEADERS: &[Choice] = &[
    Choice::new("highest", "highest ID").help("Every node follows the node with the highest ID."),
    Choice::new("lowest", "lowest ID").help("Every node follows node 1."),
    Choice::new("nobody", "none").help("All nodes start an election at the same time."),
];

const ORDERS: &[Choice] = &[
    Choice::new("shuffled", "random")
        .help("A random order. Change the seed to get a different ring."),
    Choice::new("rising", "ascending")
        .help("Each node sends to the next higher ID (the best case)."),
    Choice::new("falling", "descending")
        .help("Each node sends to the next lower ID (the worst case)."),
];

const QUORUM_SIZES: &[Choice] = &[
    Choice::new("majority", "majority").help("Any two majorities overlap, so each epoch has at most one leader. That alone doesn’t preserve writes."),
    Choice::new("half", "half").help("With an even number of nodes, each half can elect a leader."),
    Choice::new("own", "own vote only").help("Uses epochs but doesn’t require a majority."),
];
