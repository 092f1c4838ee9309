//! What the lab can be set to, and the settings as the rules use them. All times are whole seconds.

use serde::Serialize;

use hb_sim::{Config, Micros, Param, Parameter, choices, parameters};

/// No run is followed for longer.
pub const LAST: u32 = 120;
/// From one message to the next.
pub const APART: u32 = 5;
/// From one heartbeat of a group's member to the next (Kafka's `heartbeat.interval.ms`).
const HEARTBEAT: u32 = 3;

/// A message, counted from 0. They are about two orders, in turn.
pub type Message = u8;
/// A worker, counted from 0.
pub type Worker = u8;

/// What stands between the sender and the workers.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
pub enum Model {
    /// Each message goes to one worker, and is hidden from the others for a time.
    Queue,
    /// Each partition goes to one member of a group, who reads it in order.
    Log,
    /// Each message goes to all who listen at that moment.
    Topic,
}

impl Model {
    /// Its name on the page.
    pub fn name(self) -> &'static str {
        match self {
            Self::Queue => "Queue",
            Self::Log => "Log",
            Self::Topic => "Topic",
        }
    }
}

/// What a worker is called.
pub fn name(worker: Worker) -> &'static str {
    match worker {
        0 => "Ana",
        1 => "Ben",
        _ => "Cleo",
    }
}

/// The number of the order that a message is about.
pub fn order(message: Message) -> u8 {
    if message.is_multiple_of(2) { 74 } else { 71 }
}

/// What a message says of its order.
pub fn says(message: Message) -> &'static str {
    match message {
        0 | 1 => "placed",
        2 => "changed",
        3 => "paid",
        4 => "canceled",
        _ => "shipped",
    }
}

/// When a message is sent.
pub fn sent_at(message: Message) -> u32 {
    APART * u32::from(message)
}

/// The settings of a run.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Params {
    /// Those that are compared; each has workers of its own.
    pub models: &'static [Model],
    /// How many messages are sent.
    pub messages: u8,
    /// How many workers there are.
    pub workers: u8,
    /// How long a message is worked on.
    pub work: u32,
    /// Who crashes, and when.
    pub crash: Option<(Worker, u32)>,
    /// When that worker is back, if ever.
    pub back: Option<u32>,
    /// The message on which every worker fails.
    pub poison: Option<Message>,
    /// After so many attempts a message is put aside.
    pub tries: Option<u32>,
    /// When all messages are asked for again.
    pub replay: Option<u32>,
    /// How long the queue hides a message that it has given out.
    pub timeout: u32,
    /// How long after its last heartbeat a member of the group is given up.
    pub session: u32,
    /// How many partitions the log has.
    pub partitions: u8,
}

impl Params {
    /// The settings of a run.
    pub fn of(config: &Config) -> Self {
        let seconds = |key: Param<Micros>| {
            u32::try_from(config.get(key).signed() / 1_000_000).unwrap_or_default()
        };
        let if_any = |number: u32| (number > 0).then_some(number);
        let (who, workers) = (config.get(WHO) as u8, config.get(WORKERS));
        let crash = if_any(seconds(CRASH)).filter(|_| who < workers);
        Self {
            models: match config.get(MODELS) {
                ModelSet::Both => &[Model::Queue, Model::Log],
                ModelSet::Queue => &[Model::Queue],
                ModelSet::Log => &[Model::Log],
                ModelSet::All => &[Model::Queue, Model::Log, Model::Topic],
            },
            messages: config.get(MESSAGES),
            workers,
            work: seconds(WORK),
            crash: crash.map(|at| (who, at)),
            back: crash.zip(if_any(seconds(AWAY))).map(|(at, away)| at + away),
            poison: config.get(POISON).checked_sub(1),
            tries: if_any(config.get(TRIES)),
            replay: if_any(seconds(REPLAY)),
            timeout: seconds(TIMEOUT),
            session: seconds(SESSION),
            partitions: config.get(PARTITIONS),
        }
    }

    /// Whether a worker is down in that second.
    pub fn is_down(&self, worker: Worker, now: u32) -> bool {
        let has_crashed = self
            .crash
            .is_some_and(|(who, at)| who == worker && at <= now);
        has_crashed && self.back.is_none_or(|back| now < back)
    }

    /// When the group gives up the worker who has crashed, unless that one is back before.
    pub fn given_up(&self) -> Option<u32> {
        let (_, crash) = self.crash?;
        let at = crash - crash % HEARTBEAT + self.session;
        self.back.is_none_or(|back| at < back).then_some(at)
    }
}

parameters! {
    MODELS: ModelSet = Parameter::choice("models", "Systems to compare", ModelSet::All.as_default())
        .group("Workload")
        .help("Each system gets the same messages and has its own workers.");
    MESSAGES: u8 = Parameter::count("messages", "Messages", (1, 6), 6)
        .help("One every 5 s, alternating between orders 74 and 71.");
    WORKERS: u8 = Parameter::count("workers", "Workers", (1, 3), 2)
        .help("Ana, Ben, and Cleo. The worker that has been idle longest gets the next message.");
    WORK: Micros = Parameter::time("work", "Processing time", (5_000, 60_000), 10_000, 1_000)
        .help("The time per message. A message is acknowledged only after it has been processed.");
    CRASH: Micros = Parameter::time("crash", "Crash time", (0, 60_000), 4_000, 1_000)
        .zero_label("never")
        .group("Faults")
        .help("Any work in progress at this time is left unfinished.");
    WHO: CrashedWorker = Parameter::choice("who", "Worker to crash", CrashedWorker::Ana.as_default()).help("The same worker crashes in each system.");
    AWAY: Micros = Parameter::time("away", "Downtime", (0, 60_000), 0, 1_000)
        .zero_label("forever")
        .help("The worker restarts with the same ID, so it rejoins the consumer group as a static member.");
    POISON: u8 = Parameter::count("poison", "Poison message", (0, 6), 0)
        .zero_label("none")
        .help("Every attempt at the message with this number fails at the end of processing.");
    REPLAY: Micros = Parameter::time("replay", "Replay time", (0, 90_000), 0, 5_000)
        .zero_label("never")
        .help("After a bug fix, all messages sent so far need to be reprocessed.");
    TIMEOUT: Micros = Parameter::time("timeout", "Visibility timeout", (5_000, 90_000), 30_000, 1_000)
        .group("Queue and log")
        .help("How long the queue hides a message after delivering it.");
    SESSION: Micros = Parameter::time("session", "Session timeout", (6_000, 60_000), 45_000, 1_000)
        .help("How long after its last heartbeat a consumer is removed from the log’s consumer group. Heartbeats are sent every 3 s.");
    PARTITIONS: u8 = Parameter::count("partitions", "Log partitions", (1, 3), 2)
        .help("Order 74 goes to the first partition, and order 71 to the second if there is one. Partitions are assigned by range.");
    TRIES: u32 = Parameter::count("tries", "Dead-letter threshold", (0, 8), 0)
        .zero_label("never")
        .help("After this many attempts, the queue and the log move the message to a dead-letter queue and continue.");
}

choices! {
    /// The options for “Systems to compare”.
    pub enum ModelSet {
        /// The topic is plain pub/sub: it stores nothing.
        All = ("all", "queue, log, and topic"),
        /// The two systems that store messages.
        Both = ("both", "queue and log"),
        /// The queue delivers the oldest visible message first.
        Queue = ("queue", "queue only"),
        /// The workers form one consumer group and commit their offsets after every record.
        Log = ("log", "log only"),
    }

    /// The options for “Worker to crash”.
    pub enum CrashedWorker {
        /// She starts with order 74.
        Ana = ("ana", "Ana"),
        /// He starts with order 71 if there are at least two workers.
        Ben = ("ben", "Ben"),
    }
}
