//! Typed parameters for the Raft protocol.

use super::initial_logs::{self, InitialLogs};
use super::log::Index;
use hb_sim::protocol::network;
use hb_sim::{Choice, Config, MS, Micros, Parameter, Unit, inherit_groups, millis};

/// The parameters of a run.
#[derive(Clone, Debug, PartialEq)]
pub struct Params {
    /// The number of initial members, from 1 to 7.
    pub servers: u16,
    /// The number of spare servers, from 0 to 2. Every server number is therefore a single digit.
    pub spares: u16,
    /// Whether membership changes use joint consensus instead of one server at a time.
    pub joint_consensus: bool,
    /// The initial contents of the servers' disks.
    pub initial_logs: &'static InitialLogs,
    /// The minimum election timeout.
    pub election_timeout: Micros,
    /// The maximum random time added to the election timeout.
    pub election_jitter: Micros,
    /// The interval between heartbeats.
    pub heartbeat_interval: Micros,
    /// Whether PreVote is enabled (dissertation, section 9.6).
    pub pre_vote: bool,
    /// Whether CheckQuorum is enabled: a leader without a quorum steps down (6.2), and a server
    /// with a live leader ignores candidates (4.2.3).
    pub check_quorum: bool,
    /// The maximum number of entries per message.
    pub max_batch: usize,
    /// Whether a rejection includes the first index of the conflicting term (end of §5.3).
    pub fast_backtracking: bool,
    /// The number of committed entries that triggers a snapshot, or 0 to disable snapshots.
    pub snapshot_threshold: Index,
    /// How the leader serves reads.
    pub read_mode: ReadMode,
    /// The interval between scripted writes, or zero to disable them.
    pub write_interval: Micros,
    /// The interval between scripted reads, or zero to disable them.
    pub read_interval: Micros,
    /// The number of keys the clients use.
    pub keys: u32,
    /// How long a client waits for a response.
    pub client_timeout: Micros,
    /// The minimum length of the run.
    pub min_duration: Micros,
    /// The safety rules that are enabled.
    pub rules: SafetyRules,
}

/// How a leader serves reads.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum ReadMode {
    /// Responds from local state without any check.
    Local,
    /// Confirms leadership with a round of heartbeats first (dissertation, section 6.4).
    ReadIndex,
    /// Responds locally while holding a lease. Any message acknowledged by a quorum renews the
    /// lease (section 6.4.1).
    Lease,
    /// Like `Lease`, but only scheduled heartbeats renew the lease.
    HeartbeatLease,
}

/// Safety rules that can be disabled to show why they are needed.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct SafetyRules {
    /// A server votes at most once per term (§5.2).
    pub one_vote_per_term: bool,
    /// A candidate's log must be at least as up-to-date as the voter's (§5.4.1).
    pub election_restriction: bool,
    /// Only entries from the leader's own term are committed by counting replicas (§5.4.2).
    pub commit_current_term_only: bool,
    /// A vote is persisted before it is sent.
    pub durable_vote: bool,
    /// A leader commits an entry in its own term before changing the membership (Ongaro 2015).
    pub commit_before_reconfig: bool,
    /// A duplicate command is applied only once (dissertation, section 6.3).
    pub deduplicate: bool,
}

impl Params {
    /// Reads the parameters from a configuration.
    pub fn from_config(config: &Config) -> Self {
        Self {
            servers: config.count("servers"),
            spares: config.count("spares"),
            joint_consensus: config.choice("change") == "joint",
            initial_logs: initial_logs::by_id(config.choice("logs")),
            election_timeout: config.time("timeout"),
            election_jitter: config.time("spread"),
            heartbeat_interval: config.time("heartbeat"),
            pre_vote: config.is_on("prevote"),
            check_quorum: config.is_on("check"),
            max_batch: config.count("batch"),
            fast_backtracking: config.is_on("skip"),
            snapshot_threshold: config.count("snapshot"),
            read_mode: match config.choice("read") {
                "memory" => ReadMode::Local,
                "lease" => ReadMode::Lease,
                "beats" => ReadMode::HeartbeatLease,
                _ => ReadMode::ReadIndex,
            },
            write_interval: config.time("writes"),
            read_interval: config.time("reads"),
            keys: config.count("keys"),
            client_timeout: config.time("patience"),
            min_duration: config.time("length"),
            rules: SafetyRules {
                one_vote_per_term: config.is_on("vote-once"),
                election_restriction: config.is_on("up-to-date"),
                commit_current_term_only: config.is_on("own-term"),
                durable_vote: config.is_on("keep-vote"),
                commit_before_reconfig: config.is_on("settle"),
                deduplicate: config.is_on("sessions"),
            },
        }
    }

    /// Returns the lease duration, measured from when the acknowledged message was sent. Allows for
    /// 5% clock drift between servers.
    pub fn lease_duration(&self) -> Micros {
        Micros(self.election_timeout.0.saturating_mul(100) / 105)
    }
}

/// All parameters, in display order.
pub(super) const PARAMETERS: &[Parameter] = &inherit_groups([
    Parameter::count("servers", "Servers", (1, 7), 5)
        .help("The number of voting servers at the start of the run.")
        .group("Cluster"),
    Parameter::count("spares", "Spare servers", (0, 2), 0)
        .help("Servers with empty logs that are not in the cluster yet. Add them with “Change members.”"),
    Parameter::choice("change", "Membership changes", CONF_CHANGE_MODES, 0)
        .help("How the cluster moves from one configuration to the next."),
    Parameter::choice("logs", "Initial logs", initial_logs::CHOICES, 0)
        .help("What each server has on disk at the start of the run."),
    Parameter::stops("timeout", "Min election timeout", Unit::Time, 150 * MS)
        .with_stops(&millis([50, 100, 150, 200, 300, 500, 1_000, 2_000, 5_000, 10_000]))
        .help("A follower waits at least this long to hear from a leader before it starts an election.")
        .group("Elections"),
    Parameter::stops("spread", "Election timeout jitter", Unit::Time, 150 * MS)
        .with_stops(&millis([0, 5, 10, 20, 50, 100, 150, 300, 500, 1_000]))
        .help("Each election timeout is the minimum plus a random amount up to this value.")
        .zero_label("none"),
    Parameter::stops("heartbeat", "Heartbeat interval", Unit::Time, 50 * MS)
        .with_stops(&millis([10, 20, 50, 75, 100, 200, 500, 1_000]))
        .help("How often the leader sends heartbeats."),
    Parameter::switch("prevote", "PreVote", false)
        .help("On: a server checks that it could win an election before it increments its term."),
    Parameter::switch("check", "CheckQuorum", false)
        .help("On: a leader steps down if it doesn’t hear from a majority, and followers with a live leader ignore candidates."),
    Parameter::count("batch", "Batch size", (1, 100), 10)
        .help("The maximum number of entries the leader sends in one message.")
        .group("Log"),
    Parameter::switch("skip", "Fast backtracking", true)
        .help("On: a follower’s rejection includes the first index of the conflicting term. Off: the leader backs up one entry at a time."),
    Parameter::count("snapshot", "Snapshot threshold", (0, 100), 0)
        .help("After this many committed entries, a server compacts them into a snapshot.")
        .zero_label("never"),
    client_interval("writes", "Write interval")
        .help("How often client 1 writes. It skips a write if it is still waiting for a response."),
    client_interval("reads", "Read interval").help("How often client 2 reads."),
    Parameter::choice("read", "Read mode", READ_MODES, 1)
        .help("What the leader does before it serves a read.")
        .group("Clients"),
    Parameter::count("keys", "Keys", (1, 3), 1)
        .help("How many keys each client cycles through: x, y, z."),
    Parameter::stops("patience", "Client timeout", Unit::Time, 200 * MS)
        .with_stops(&millis([20, 50, 100, 200, 500, 1_000, 2_000, 10_000]))
        .help("How long a client waits for a response before it tries the next server."),
    Parameter::stops("length", "Run length", Unit::Time, 1_000 * MS)
        .with_stops(&millis([500, 1_000, 2_000, 5_000, 10_000]))
        .help("The run lasts at least this long and continues for one second after your last action."),
    rule_switch("vote-once", "One vote per term").help("Off: a server votes for every candidate that asks."),
    rule_switch("up-to-date", "Election restriction").help("Off: a server votes even for candidates whose logs are less up to date than its own."),
    rule_switch("own-term", "Current-term commits")
        .help("Off: a leader also commits entries from earlier terms as soon as a majority stores them."),
    rule_switch("keep-vote", "Durable votes").help("Off: a server forgets its vote when it crashes."),
    rule_switch("settle", "Commit before reconfig")
        .help("Off: a new leader can change the membership before it commits an entry in its own term, as in Ongaro’s 2014 thesis."),
    rule_switch("sessions", "Deduplication")
        .help("Off: a command that a client sends twice is applied twice."),
    network::DELAY,
    network::JITTER,
    network::LOSS,
    network::DUPLICATES,
    network::REORDER.initially_off(),
]);

const INTERVALS: &[i64] = &millis([0, 20, 50, 100, 200, 500, 1_000]);

const fn client_interval(id: &'static str, label: &'static str) -> Parameter {
    Parameter::stops(id, label, Unit::Time, 0)
        .with_stops(INTERVALS)
        .group("Clients")
        .zero_label("never")
}

const fn rule_switch(id: &'static str, label: &'static str) -> Parameter {
    Parameter::switch(id, label, true).group("Rules")
}

const CONF_CHANGE_MODES: &[Choice] = &[
    Choice::new("one", "one server at a time")
        .help("Each change adds or removes one server."),
    Choice::new("joint", "joint consensus")
        .help("Allows any change. The transition requires majorities of both the old and new configurations."),
];

const READ_MODES: &[Choice] = &[
    Choice::new("memory", "local read").help("Responds immediately from its own committed state."),
    Choice::new("index", "ReadIndex")
        .help("First confirms with a majority that it is still the leader."),
    Choice::new("lease", "lease").help(
        "Responds immediately as long as no other leader could have been elected. Requires CheckQuorum.",
    ),
    Choice::new("beats", "heartbeat-only lease")
        .help("A lease that is renewed only by scheduled heartbeats, not by replicating entries."),
];
