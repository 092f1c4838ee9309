//! The lab's typed parameters.

use super::node::{COORDINATOR, Outcome};
use hb_sim::protocol::{NodeId, network};
use hb_sim::{Choice, Config, Micros, Parameter, inherit_groups, join_names};

/// The name of each database and of the row that an order updates in it.
const DATABASES: [(&str, &str); 5] = [
    ("inventory", "the stock row"),
    ("payment", "the account row"),
    ("shipping", "the shipment row"),
    ("loyalty", "the points row"),
    ("invoicing", "the invoice counter"),
];

/// The atomic commit protocol. The first three are variants of two-phase commit that differ in the
/// outcome presumed when there is no record, and therefore in what must be forced and acknowledged
/// (Mohan, Lindsay and Obermarck 1986, sections 2 to 4).
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub enum Variant {
    /// A coordinator with no record of a transaction answers “aborted”.
    #[default]
    PresumedAbort,
    /// Both outcomes are forced and acknowledged.
    Basic,
    /// Commits need no acknowledgment, at the cost of logging the participant list first.
    PresumedCommit,
    /// An extra round tells every node that all votes were yes before any commits (Skeen 1981).
    ThreePhase,
}

impl Variant {
    /// All variants, in display order.
    const ALL: [Self; 4] = [
        Self::PresumedAbort,
        Self::Basic,
        Self::PresumedCommit,
        Self::ThreePhase,
    ];

    /// Returns whether a participant flushes this outcome before acting on it.
    pub const fn participant_forces(self, outcome: Outcome) -> bool {
        match outcome {
            Outcome::Commit => !matches!(self, Self::PresumedCommit),
            Outcome::Abort => matches!(self, Self::Basic | Self::PresumedCommit),
        }
    }

    /// Returns whether the coordinator flushes this outcome before announcing it.
    pub const fn coordinator_forces(self, outcome: Outcome) -> bool {
        matches!(outcome, Outcome::Commit) || matches!(self, Self::Basic)
    }

    /// Returns whether participants acknowledge this outcome, which lets the coordinator forget the
    /// transaction.
    pub const fn acknowledges(self, outcome: Outcome) -> bool {
        match self {
            Self::Basic => true,
            Self::PresumedAbort => matches!(outcome, Outcome::Commit),
            Self::PresumedCommit => matches!(outcome, Outcome::Abort),
            Self::ThreePhase => false,
        }
    }
}

/// What an in-doubt participant does when it times out.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub enum InDoubtPolicy {
    /// Asks every other node.
    #[default]
    AskAll,
    /// Asks only the coordinator.
    AskCoordinator,
    /// Decides unilaterally, which violates the protocol.
    Heuristic(Outcome),
}

/// A crash scheduled by the parameters.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Crash {
    /// The node that crashes.
    pub node: NodeId,
    /// The crash time. The crash precedes any other event at that time.
    pub at: Micros,
    /// The restart time, if the node restarts.
    pub restart_at: Option<Micros>,
}

/// The lab's typed parameters.
#[derive(Clone, Debug, PartialEq)]
pub struct Params {
    /// The commit protocol.
    pub variant: Variant,
    /// The number of participating databases, from one to five.
    pub databases: NodeId,
    /// The database that votes no, if any.
    pub no_voter: Option<NodeId>,
    /// The lowest node ID of the read-only databases.
    pub first_read_only: NodeId,
    /// The scheduled crash, if any.
    pub crash: Option<Crash>,
    /// The duration of a forced write.
    pub flush_latency: Micros,
    /// Whether a record that is being written at the time of a crash survives it.
    pub pending_write_survives: bool,
    /// How long a node waits for the next protocol message.
    pub timeout: Micros,
    /// What an in-doubt participant does when it times out.
    pub in_doubt_policy: InDoubtPolicy,
    /// Whether deciding requires a majority of all nodes (3PC only).
    pub require_majority: bool,
    /// The network round-trip time.
    pub round_trip: Micros,
}

impl Params {
    /// Reads the parameters from `config`.
    pub fn new(config: &Config) -> Self {
        let databases: NodeId = config.count("databases");
        let no_voter: NodeId = config.count("no");
        let (at, restart_at) = (config.time("moment"), config.time("back"));
        let node = config.count::<NodeId>("who").saturating_add(COORDINATOR);
        let delay = config.time(network::DELAY.id);
        let crashes = at > Micros::ZERO && node <= databases.saturating_add(COORDINATOR);
        Self {
            variant: config.pick("protocol", &Variant::ALL),
            databases,
            no_voter: (no_voter > 0).then(|| no_voter.saturating_add(COORDINATOR)),
            first_read_only: databases
                .saturating_sub(config.count("readers"))
                .saturating_add(COORDINATOR + 1),
            crash: crashes.then_some(Crash {
                node,
                at,
                restart_at: (restart_at > at).then_some(restart_at),
            }),
            flush_latency: config.time("disk"),
            pending_write_survives: config.is_on("torn"),
            timeout: config.time("patience"),
            in_doubt_policy: match config.choice("doubt") {
                "checkout" => InDoubtPolicy::AskCoordinator,
                "abort" => InDoubtPolicy::Heuristic(Outcome::Abort),
                "commit" => InDoubtPolicy::Heuristic(Outcome::Commit),
                _ => InDoubtPolicy::AskAll,
            },
            require_majority: config.is_on("majority"),
            round_trip: delay.plus(delay),
        }
    }

    /// Returns whether there is a pre-commit round.
    pub fn is_three_phase(&self) -> bool {
        self.variant == Variant::ThreePhase
    }

    /// Returns whether the coordinator logs the participant list before requesting votes.
    pub fn logs_participant_list(&self) -> bool {
        self.variant == Variant::PresumedCommit
    }

    /// Returns the node IDs of all databases.
    pub fn all_databases(&self) -> impl Iterator<Item = NodeId> + use<> {
        (COORDINATOR + 1..).take(usize::from(self.databases))
    }

    /// Returns whether this many nodes may decide. Always true unless a majority is required.
    pub fn has_quorum(&self, nodes: usize) -> bool {
        !self.require_majority || 2 * nodes > usize::from(self.databases) + 1
    }

    /// Returns a node's display name.
    pub fn name(&self, node: NodeId) -> String {
        if node == COORDINATOR {
            return "checkout".to_owned();
        }
        database(node).map_or_else(|| format!("n{node}"), |(name, _)| (*name).to_owned())
    }

    /// Formats a list of node names, such as `inventory, payment, and shipping`.
    pub fn names(&self, nodes: &[NodeId]) -> String {
        let names: Vec<String> = nodes.iter().map(|node| self.name(*node)).collect();
        join_names(&names)
    }

    /// Returns the name of the row that the order updates in a database.
    pub fn row(&self, node: NodeId) -> &'static str {
        database(node).map_or("its row", |(_, row)| row)
    }
}

fn database(node: NodeId) -> Option<&'static (&'static str, &'static str)> {
    DATABASES.get(usize::from(node).checked_sub(2)?)
}

const PROTOCOLS: &[Choice] = &[
    Choice::new("presumed-abort", "2PC, presumed abort")
        .help("If the coordinator’s log has no record, the transaction aborted."),
    Choice::new("basic", "2PC, basic")
        .help("Aborts are force-written and acknowledged, just like commits."),
    Choice::new("presumed-commit", "2PC, presumed commit")
        .help("Commits need no acknowledgment, but the participant list is force-written first."),
    Choice::new("three-phase", "3PC")
        .help("Every node learns that all votes were yes before any node commits, so survivors can decide."),
];

const NODES: &[Choice] = &[
    Choice::new("checkout", "checkout")
        .help("The coordinator, which collects the votes and decides."),
    Choice::new("inventory", "inventory").help("The first database."),
    Choice::new("payment", "payment").help("The second database, if present."),
    Choice::new("shipping", "shipping").help("The third database, if present."),
    Choice::new("loyalty", "loyalty").help("The fourth database, if present."),
    Choice::new("invoicing", "invoicing").help("The fifth database, if present."),
];

const NO_VOTERS: &[Choice] = &[
    Choice::new("nobody", "none").help("Every database votes yes."),
    Choice::new("inventory", "inventory").help("The item is sold out."),
    Choice::new("payment", "payment").help("The account has insufficient funds."),
    Choice::new("shipping", "shipping").help("There is no shipping capacity."),
];

const IN_DOUBT_POLICIES: &[Choice] = &[
    Choice::new("ask", "ask all nodes").help("Any node that knows the outcome responds."),
    Choice::new("checkout", "ask the coordinator")
        .help("The database doesn’t ask the other participants."),
    Choice::new("abort", "roll back").help("Unsafe, but tempting because no commit has arrived."),
    Choice::new("commit", "commit").help("Unsafe, but tempting because it voted yes."),
];

/// All parameters, in display order.
pub(super) const PARAMETERS: &[Parameter] = &inherit_groups([
    Parameter::choice("protocol", "Protocol", PROTOCOLS, 0)
        .help("The atomic commit protocol: a variant of two-phase commit (2PC), or three-phase commit (3PC).")
        .group("Protocol"),
    Parameter::choice("who", "Node to crash", NODES, 0)
        .help("The node that goes down at the crash time.")
        .capped_by("databases")
        .group("Crash"),
    Parameter::time("moment", "Crash time", (0, 100), 0, 1)
        .zero_label("never")
        .help("When the node crashes, ahead of any other event due at the same time."),
    Parameter::time("back", "Restart time", (0, 2_000), 305, 5)
        .zero_label("never")
        .help("When the node restarts. A time before the crash means it never does."),
    Parameter::switch("torn", "Pending write survives", true).help(
        "When on, a log record that is being written during the crash is on disk afterward. When off, it is lost.",
    ),
    Parameter::count("databases", "Databases", (1, 5), 3)
        .help("Number of databases that take part in the order.")
        .group("Order"),
    Parameter::choice("no", "Database voting no", NO_VOTERS, 0)
        .help("The database that can’t commit its part of the order.")
        .capped_by("databases"),
    Parameter::count("readers", "Read-only databases", (0, 5), 0).help(
        "This many databases, counting from the last, write nothing and leave the protocol after voting.",
    ),
    Parameter::choice("doubt", "In-doubt policy", IN_DOUBT_POLICIES, 0)
        .help("What a database does in two-phase commit when it has voted yes and no decision arrives.")
        .group("Policies"),
    Parameter::switch("majority", "Require a majority", false)
        .help("Three-phase commit only: a side with at most half of the nodes must wait. This isn’t a full fix, because two successive majorities can still decide differently."),
    Parameter::time("patience", "Timeout", (10, 1_000), 100, 10)
        .help("How long a node waits for the next message before it acts."),
    Parameter::time("disk", "Forced write latency", (0, 50), 5, 1)
        .help("How long it takes to flush a log record to disk."),
    network::DELAY,
    network::LOSS,
]);
