//! The lab's parameters and the plan built from them.

use hb_sim::leader_follower::{
    CommitLevel, Delays, Failure, Node, Plan, Post, ReadRequest, Stage, Step, User,
};
use hb_sim::{Config, Micros, Parameter, choices, parameters};

/// The log index of Ana's last write.
pub(super) const LAST_WRITE: usize = 2;
/// The log bytes per write, matching an order in the chapter's example.
pub(super) const WRITE_BYTES: u64 = 0xA00;
/// The time between an acknowledgment and Ana's next write.
const THINK_TIME: Micros = Micros::from_millis(290);
/// The default value of MySQL's `rpl_semi_sync_source_timeout`.
const SEMI_SYNC_TIMEOUT: Micros = Micros::from_secs(10);
/// The leader's log position before Ana's first write: 0/5000000 in the chapter's example.
const INITIAL_POSITION: u64 = 0x500_0000;

/// The only user in this lab.
const ANA: User = User { name: "Ana", device: 0 };

parameters! {
    DELAY: Micros = Parameter::time("delay", "Time after “saved”", (0, 800), 150, 10)
        .group("Timeline")
        .help("Time from the last acknowledgment to the reload or failure.");
    NEXT_EVENT: NextEvent =
        Parameter::choice("next-event", "Next event", NextEvent::Reload.as_default())
            .help("What happens after Ana’s three writes.");
    READ_FROM: Server =
        Parameter::choice("read-from", "Reload served by", Server::FollowerA.as_default())
            .help(
                "The server that the load balancer picks. After a failure, it’s always the new \
                 leader.",
            );
    PARTITION: bool = Parameter::switch("partition", "Partition the followers", false)
        .help("The leader loses contact with both followers just before the last write.");
    LEVEL: SynchronousCommit =
        Parameter::choice("level", "Commit level", SynchronousCommit::Local.as_default())
            .group("Leader")
            .help(
                "What “saved” means: PostgreSQL’s synchronous_commit. Either follower counts, as \
                 with ANY 1 (a, b).",
            );
    FALLBACK: bool = Parameter::switch("fallback", "Async fallback (10 s)", false)
        .help(
            "Stop waiting for a follower after 10 s, as MySQL’s semi-synchronous plugin does by \
             default. PostgreSQL waits forever.",
        );
    PROMOTE: Promotion = Parameter::choice("promote", "Promote", Promotion::MostRecent.as_default())
        .help("The follower that takes over if the leader dies.");
    FOLLOWER_A_DELAY: Micros =
        Parameter::time("r1-delay", "Network delay to Follower A", (1, 300), 100, 1)
            .group("Latency")
            .help("Time from the leader’s disk to Follower A’s memory. The ack takes as long.");
    FOLLOWER_B_EXTRA_DELAY: Micros =
        Parameter::time("r2-extra-delay", "Extra delay to Follower B", (0, 500), 300, 10)
            .help("Follower B is farther from the leader than Follower A.");
    FLUSH: Micros = Parameter::time("flush", "Disk flush time", (1, 100), 10, 1)
        .help("The same on all three servers.");
    APPLY: Micros = Parameter::time("apply", "Apply time", (10, 500), 240, 10)
        .help(
            "A follower applies one write at a time. If writes arrive faster than that, its lag \
             keeps growing.",
        );
}

choices! {
    /// The options for “Next event”.
    pub enum NextEvent {
        /// Nothing fails.
        Reload = ("reload", "Ana reloads"),
        /// A follower is promoted.
        Crash = ("crash", "leader dies"),
        /// The leader comes back with whatever is on its disk.
        Restart = ("restart", "leader restarts"),
        /// All three servers lose power. Only the followers come back, with whatever is on their
        /// disks.
        PowerOutage = ("power-outage", "power outage"),
    }

    /// The options for “Reload served by”.
    pub enum Server {
        /// The leader.
        Leader = ("p1", "the leader"),
        /// The nearby follower.
        FollowerA = ("r1", "Follower A"),
        /// The distant follower.
        FollowerB = ("r2", "Follower B"),
    }

    /// The options for “Commit level”.
    pub enum SynchronousCommit {
        /// The leader acknowledges immediately.
        Off = ("off", "in leader’s memory (off)"),
        /// Asynchronous replication.
        Local = ("local", "on leader’s disk (local)"),
        /// A follower has the write in its OS cache.
        RemoteWrite = ("remote-write", "received (remote_write)"),
        /// The write is durable on a follower but not yet visible there.
        On = ("on", "on a follower’s disk (on)"),
        /// The write is visible on one follower.
        RemoteApply = ("remote-apply", "applied (remote_apply)"),
    }

    /// The options for “Promote”.
    pub enum Promotion {
        /// Promotes the follower with the highest log position.
        MostRecent = ("most-recent", "most up to date"),
        /// Promotes Follower B regardless of its log position.
        FollowerB = ("r2", "Follower B"),
    }
}

impl Server {
    /// Returns the server's number in the replication model.
    const fn node(self) -> Node {
        match self {
            Self::Leader => 0,
            Self::FollowerA => 1,
            Self::FollowerB => 2,
        }
    }
}

/// Builds the plan for a run.
pub(super) fn build_plan(config: &Config) -> Plan {
    let near_delay = config.get(FOLLOWER_A_DELAY);
    let far_delay = near_delay.plus(config.get(FOLLOWER_B_EXTRA_DELAY));
    let apply = config.get(APPLY);

    Plan {
        script: script(config),
        followers: [near_delay, far_delay].map(|ship| Delays { ship, apply }),
        flush: config.get(FLUSH),
        level: match config.get(LEVEL) {
            SynchronousCommit::Off => CommitLevel::Off,
            SynchronousCommit::Local => CommitLevel::Local,
            SynchronousCommit::RemoteWrite => CommitLevel::Remote(Stage::Memory),
            SynchronousCommit::On => CommitLevel::Remote(Stage::Disk),
            SynchronousCommit::RemoteApply => CommitLevel::Remote(Stage::Applied),
        },
        timeout: config.get(FALLBACK).then_some(SEMI_SYNC_TIMEOUT),
        successor: (config.get(PROMOTE) == Promotion::FollowerB)
            .then_some(Server::FollowerB.node()),
        initial_position: INITIAL_POSITION,
        bytes_per_write: Some(WRITE_BYTES),
        ..Plan::default()
    }
}

/// Returns whether the plan includes a failure, in which case Ana's writes are orders.
pub(super) fn has_failure(plan: &Plan) -> bool {
    plan.script.iter().any(|(_, step)| matches!(step, Step::Fail(_)))
}

/// Returns Ana's three writes, any failure, and her reload, each with the delay before it.
fn script(config: &Config) -> Vec<(Micros, Step)> {
    let failure = match config.get(NEXT_EVENT) {
        NextEvent::Reload => None,
        NextEvent::Crash => Some(Failure::Crash),
        NextEvent::Restart => Some(Failure::Restart),
        NextEvent::PowerOutage => Some(Failure::PowerOutage),
    };

    // A delayed comment is only a nuisance, so use orders when a failure can lose data.
    let texts = match failure {
        None => ["Hello!", "Nice photo", "See you!"],
        Some(_) => ["Order 101", "Order 102", "Order 103"],
    };
    let [first, second, last] =
        texts.map(|text| Step::Post(Post { author: ANA, topic: 0, text, second_worker: false }));

    let mut script = vec![(THINK_TIME, first), (THINK_TIME, second)];
    if config.get(PARTITION) {
        script.extend([(THINK_TIME, Step::Partition), (Micros::ZERO, last)]);
    } else {
        script.push((THINK_TIME, last));
    }

    let load =
        Step::Read(ReadRequest { user: ANA, topic: 0, routed_to: config.get(READ_FROM).node() });
    let after = config.get(DELAY);
    match failure {
        Some(failure) => script.extend([(after, Step::Fail(failure)), (THINK_TIME, load)]),
        None => script.push((after, load)),
    }
    script
}
