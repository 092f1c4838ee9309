//! The lab's parameters and the four examples built from them.

use hb_sim::leader_follower::{Delays, Node, Plan, Post, ReadPolicy, ReadRequest, Step, User};
use hb_sim::{Config, Micros, Parameter, choices, parameters};

/// The time to apply one entry (500 entries per second).
pub(super) const APPLY_TIME: Micros = Micros::from_millis(2);
/// The lag of Follower A in entries, including the new one.
const FOLLOWER_A_LAG: u64 = 2;
/// The log position of Ana's first write, matching the chapter.
const FIRST_ENTRY: u64 = 120;
/// The time between examples, long enough for Follower B to catch up.
const EXAMPLE_GAP: Micros = Micros::from_millis(120);
/// The time between steps in an example, long enough for Follower A to catch up.
const STEP_GAP: Micros = Micros::from_millis(5);

/// The follower with less lag.
const FOLLOWER_A: Node = 1;
/// The follower with more lag.
const FOLLOWER_B: Node = 2;

const ANA: User = User { name: "Ana", device: 0 };
const BEN: User = User { name: "Ben", device: 0 };
const CLEO: User = User { name: "Cleo", device: 0 };

/// A sequence of steps, each with the delay before it.
type Script = Vec<(Micros, Step)>;

parameters! {
    STRATEGY: ReadStrategy =
        Parameter::choice("strategy", "Read strategy", ReadStrategy::None.as_default())
            .group("Fixes")
            .help("How a session routes its reads to get a consistent view.");
    IN_ORDER: bool = Parameter::switch("in-order", "Apply log in order", false)
        .help(
            "When off, each follower has two apply workers, so a later entry can overtake an \
             earlier one.",
        );
    WINDOW: Micros = Parameter::time("window", "Leader read window", (10, 100), 50, 10)
        .help(
            "How long a session reads from the leader after a write. Applies only to the “leader \
             after write” strategy.",
        );
    LAG: u64 = Parameter::count("lag", "Follower B lag (entries)", (2, 50), 23)
        .group("Followers")
        .help(
            "Lag at the start of each example, including its first write. Follower A is 2 entries \
             behind, and each entry takes 2 ms to apply.",
        );
    DELAY: Micros = Parameter::time("delay", "Delay before reload", (0, 100), 0, 2)
        .group("Readers")
        .help("Delay before the last page load in each example.");
    READ_FROM: Follower =
        Parameter::choice("read-from", "Ana’s reload goes to", Follower::B.as_default())
            .help(
                "The follower that the load balancer picks in the first example. The other \
                 examples end on Follower B.",
            );
    SWITCH_DEVICE: bool = Parameter::switch("switch-device", "Ana switches devices", false)
        .help("She reloads in a new session that has no record of her write.");
    UNPIN: bool = Parameter::switch("unpin", "Drop sticky sessions", false)
        .help("The load balancer loses its session affinity between Cleo’s two reads.");
    EXAMPLE: Example = Parameter::choice("example", "Example", Example::All.as_default())
        .help("Plays one example for each guarantee in turn, or only one of them.");
}

choices! {
    /// The options for “Read strategy”.
    pub enum ReadStrategy {
        /// The load balancer picks a follower for each read.
        None = ("none", "any follower"),
        /// A session reads from the leader for a fixed window after each write.
        Leader = ("leader", "leader after write"),
        /// A session always reads from the same follower. Writes still go to the leader.
        Sticky = ("sticky", "sticky session"),
        /// The session carries the last log position it wrote or read, and the follower blocks
        /// until it has caught up to that position.
        Token = ("token", "session token"),
    }

    /// The options for “Ana’s reload goes to”.
    pub enum Follower {
        /// Two entries behind the leader.
        A = ("r1", "Follower A"),
        /// The follower with more lag.
        B = ("r2", "Follower B"),
    }

    /// The options for “Example”.
    pub enum Example {
        /// The four examples, one after another.
        All = ("all", "all four"),
        /// Ana posts and reloads.
        ReadYourWrites = ("read-your-writes", "read your writes"),
        /// Cleo reads Ben’s post and reloads.
        MonotonicReads = ("monotonic-reads", "monotonic reads"),
        /// Ana posts twice, and Cleo reads.
        MonotonicWrites = ("monotonic-writes", "monotonic writes"),
        /// Ben replies to Ana, and Cleo reads.
        WritesFollowReads = ("writes-follow-reads", "writes follow reads"),
    }
}

/// Builds the plan for a run.
pub(super) fn build_plan(config: &Config) -> Plan {
    let slow_lag = config.get(LAG).max(FOLLOWER_A_LAG);
    Plan {
        script: script(config, Step::Backlog([FOLLOWER_A_LAG - 1, slow_lag - 1])),
        followers: [Delays { ship: Micros::ZERO, apply: APPLY_TIME }; 2],
        parallel_apply: !config.get(IN_ORDER),
        read_policy: match config.get(STRATEGY) {
            ReadStrategy::None => ReadPolicy::None,
            ReadStrategy::Leader => ReadPolicy::Leader(config.get(WINDOW)),
            ReadStrategy::Sticky => ReadPolicy::Sticky,
            ReadStrategy::Token => ReadPolicy::Token,
        },
        initial_position: FIRST_ENTRY.saturating_sub(slow_lag),
        ..Plan::default()
    }
}

/// Builds one example per guarantee, in order, each on its own page.
fn script(config: &Config, backlog: Step) -> Script {
    let examples = match config.get(EXAMPLE) {
        Example::All => vec![
            read_your_writes(config),
            monotonic_reads(config),
            monotonic_writes(config),
            writes_follow_reads(config),
        ],
        Example::ReadYourWrites => vec![read_your_writes(config)],
        Example::MonotonicReads => vec![monotonic_reads(config)],
        Example::MonotonicWrites => vec![monotonic_writes(config)],
        Example::WritesFollowReads => vec![writes_follow_reads(config)],
    };

    let mut script = Vec::new();
    for steps in examples {
        let gap = if script.is_empty() { STEP_GAP } else { EXAMPLE_GAP };
        script.push((gap, backlog));
        script.extend(steps);
    }
    script
}

/// Returns the example in which Ana posts and reloads, possibly on another device.
fn read_your_writes(config: &Config) -> Script {
    const TOPIC: usize = 0;

    let reader = User { device: config.get(SWITCH_DEVICE).into(), ..ANA };
    let follower = match config.get(READ_FROM) {
        Follower::A => FOLLOWER_A,
        Follower::B => FOLLOWER_B,
    };
    vec![
        (Micros::ZERO, post(ANA, TOPIC, "Hello!")),
        (config.get(DELAY), load(reader, TOPIC, follower)),
    ]
}

/// Returns the example in which Cleo reads Ben's post from one follower, and then the other.
fn monotonic_reads(config: &Config) -> Script {
    const TOPIC: usize = 1;

    let mut steps = vec![
        (Micros::ZERO, post(BEN, TOPIC, "We won!")),
        (STEP_GAP, load(CLEO, TOPIC, FOLLOWER_A)),
    ];
    if config.get(UNPIN) {
        steps.push((Micros::ZERO, Step::Unpin));
    }
    steps.push((config.get(DELAY), load(CLEO, TOPIC, FOLLOWER_B)));
    steps
}

/// Returns the example in which Ana posts twice, and Cleo reads from Follower B.
fn monotonic_writes(config: &Config) -> Script {
    const TOPIC: usize = 2;

    vec![
        (Micros::ZERO, post(ANA, TOPIC, "I quit!")),
        (STEP_GAP, overtaking_post(ANA, TOPIC, "Kidding!")),
        (STEP_GAP.plus(config.get(DELAY)), load(CLEO, TOPIC, FOLLOWER_B)),
    ]
}

/// Returns the example in which Ben reads Ana's post and replies, and Cleo reads from Follower B.
fn writes_follow_reads(config: &Config) -> Script {
    const TOPIC: usize = 3;

    vec![
        (Micros::ZERO, post(ANA, TOPIC, "Lunch?")),
        (STEP_GAP, load(BEN, TOPIC, FOLLOWER_A)),
        (Micros::ZERO, overtaking_post(BEN, TOPIC, "Yes, at 1!")),
        (STEP_GAP.plus(config.get(DELAY)), load(CLEO, TOPIC, FOLLOWER_B)),
    ]
}

/// Returns a post that a follower applies after its backlog.
fn post(author: User, topic: usize, text: &'static str) -> Step {
    Step::Post(Post { author, topic, text, second_worker: false })
}

/// Returns a post that goes to a follower's second worker, if any, and so can overtake the backlog.
fn overtaking_post(author: User, topic: usize, text: &'static str) -> Step {
    Step::Post(Post { author, topic, text, second_worker: true })
}

/// Returns a page load that the load balancer routes to `follower`.
fn load(user: User, topic: usize, follower: Node) -> Step {
    Step::Read(ReadRequest { user, topic, routed_to: follower })
}
