//! The lab's parameters.

use hb_sim::{Choice, Config, Micros, Parameter, Unit, inherit_groups};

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
            load: config.count("load"),
            is_even: config.choice("work") == "same",
            workers: config.count("workers"),
            limit: Some(config.count::<usize>("limit")).filter(|limit| *limit > 0),
            drops_oldest: config.choice("refused") == "oldest",
            last_first: config.choice("order") == "last",
            burst: config.count("burst"),
            length: config.time("length"),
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

/// All parameters, in the order of the page.
pub(super) const PARAMETERS: &[Parameter] = &inherit_groups([
    Parameter::number("load", "Load", Unit::Percent, (5, 120), 80, 1)
        .group("Requests")
        .help("The arrival rate as a percentage of capacity, which is 100 requests per second."),
    Parameter::choice("work", "Service time", WORKS, 0)
        .help("How much processing time varies between requests."),
    Parameter::stops("burst", "Burst size", Unit::Count, 0)
        .with_stops(&[0, 50, 100, 200, 500, 1_000])
        .zero_label("none")
        .help("Extra requests that all arrive at once, a quarter of the way through the run."),
    Parameter::stops("workers", "Workers", Unit::Count, 1)
        .with_stops(&[1, 2, 5, 10])
        .group("Queue")
        .help("Workers share one queue. Total capacity stays the same: with ten workers, each is ten times slower."),
    Parameter::stops("limit", "Queue limit", Unit::Count, 0)
        .with_stops(&[0, 5, 10, 20, 50, 100, 200, 500])
        .zero_label("no limit")
        .help("When the queue is full, a request is rejected."),
    Parameter::choice("refused", "Rejection policy", REFUSED, 0)
        .help("Which request is rejected when the queue is full."),
    Parameter::choice("order", "Queue order", ORDERS, 0)
        .help("Which request an idle worker takes next."),
    Parameter::stops("length", "Run length", Unit::Time, 600_000_000)
        .with_stops(&[10_000_000, 60_000_000, 300_000_000, 600_000_000])
        .help("The longer the run, the closer its mean gets to the formula."),
]);

const WORKS: &[Choice] = &[
    Choice::new("varies", "variable").help(
        "Exponentially distributed: most requests are fast, but some take several times the mean.",
    ),
    Choice::new("same", "constant").help("Every request takes exactly the mean."),
];

const REFUSED: &[Choice] = &[
    Choice::new("newest", "reject newest").help("The arriving request is rejected immediately."),
    Choice::new("oldest", "reject oldest").help("The request that has waited longest is dropped."),
];

const ORDERS: &[Choice] = &[
    Choice::new("first", "FIFO").help("First in, first out."),
    Choice::new("last", "LIFO").help("Last in, first out, like a stack."),
];
