//! The lab's parameters.

use hb_sim::{Config, Micros, Parameter, Unit, choices, parameters};

/// How long one worker needs for a request on average. Several are as much slower: together they can always
/// do a hundred requests a second.
pub const WORK: Micros = Micros::from_millis(10);

/// The settings of a run.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Params {
    /// How many requests arrive each second, on average; 100 are all that the workers can do, so this is
    /// also their utilisation in percent.
    pub load: u64,
    /// Whether every request takes as long as any other.
    pub is_even: bool,
    /// How many workers take requests from the queue.
    pub workers: u32,
    /// How many requests may wait; nothing for any number.
    pub limit: Option<usize>,
    /// Whether a full queue throws out who has waited longest, and not who comes.
    pub drops_oldest: bool,
    /// Whether workers take the request that came last.
    pub last_first: bool,
    /// How many requests more come in one moment.
    pub burst: usize,
    /// How long the run is.
    pub length: Micros,
}

impl Params {
    /// The settings of a run.
    pub fn of(config: &Config) -> Self {
        Self {
            load: config.get(LOAD),
            is_even: config.get(SERVICE_TIME) == ServiceTime::Constant,
            workers: config.get(WORKERS),
            limit: Some(config.get(LIMIT)).filter(|limit| *limit > 0),
            drops_oldest: config.get(REFUSED) == RejectionPolicy::Oldest,
            last_first: config.get(ORDER) == QueueOrder::Lifo,
            burst: config.get(BURST),
            length: config.get(LENGTH),
        }
    }

    /// How long a request is worked on, on average.
    pub fn work(&self) -> Micros {
        Micros(WORK.0 * u64::from(self.workers))
    }

    /// When the burst comes.
    pub fn burst_at(&self) -> Micros {
        Micros(self.length.0 / 4)
    }
}

parameters! {
    LOAD: u64 = Parameter::number("load", "Load", Unit::Percent, (5, 120), 80, 1)
        .group("Requests")
        .help("The arrival rate as a percentage of capacity, which is 100 requests per second.");
    SERVICE_TIME: ServiceTime = Parameter::choice("work", "Service time", ServiceTime::Variable.as_default())
        .help("How much processing time varies between requests.");
    BURST: usize = Parameter::stops("burst", "Burst size", Unit::Count, 0)
        .with_stops(&[0, 50, 100, 200, 500, 1_000])
        .zero_label("none")
        .help("Extra requests that all arrive at once, a quarter of the way through the run.");
    WORKERS: u32 = Parameter::stops("workers", "Workers", Unit::Count, 1)
        .with_stops(&[1, 2, 5, 10])
        .group("Queue")
        .help("Workers share one queue. Total capacity stays the same: with ten workers, each is ten times slower.");
    LIMIT: usize = Parameter::stops("limit", "Queue limit", Unit::Count, 0)
        .with_stops(&[0, 5, 10, 20, 50, 100, 200, 500])
        .zero_label("no limit")
        .help("When the queue is full, a request is rejected.");
    REFUSED: RejectionPolicy = Parameter::choice("refused", "Rejection policy", RejectionPolicy::Newest.as_default())
        .help("Which request is rejected when the queue is full.");
    ORDER: QueueOrder = Parameter::choice("order", "Queue order", QueueOrder::Fifo.as_default())
        .help("Which request an idle worker takes next.");
    LENGTH: Micros = Parameter::stops("length", "Run length", Unit::Time, 600_000_000)
        .with_stops(&[10_000_000, 60_000_000, 300_000_000, 600_000_000])
        .help("The longer the run, the closer its mean gets to the formula.");
}

choices! {
    /// The options for “Service time”.
    pub enum ServiceTime {
        /// Exponentially distributed: most requests are fast, but some take several times the mean.
        Variable = ("varies", "variable"),
        /// Every request takes exactly the mean.
        Constant = ("same", "constant"),
    }

    /// The options for “Rejection policy”.
    pub enum RejectionPolicy {
        /// The arriving request is rejected immediately.
        Newest = ("newest", "reject newest"),
        /// The request that has waited longest is dropped.
        Oldest = ("oldest", "reject oldest"),
    }

    /// The options for “Queue order”.
    pub enum QueueOrder {
        /// First in, first out.
        Fifo = ("first", "FIFO"),
        /// Last in, first out, like a stack.
        Lifo = ("last", "LIFO"),
    }
}
