//! What a run is set to, in steps of ten milliseconds.

use hb_sim::{Config, Micros, Param, Parameter, Unit, choices, millis, parameters};

/// The length of a step.
pub const STEP: Micros = Micros::from_millis(10);
/// How many steps a second has.
pub const SECOND: u64 = 100;
/// How many steps stand for one point of the chart, a tenth of a second.
pub const TENTH: u64 = 10;
/// The step at which the trouble begins: one second of an ordinary day goes before it.
pub const TROUBLE: u64 = SECOND;
/// No client waits longer than so many steps before it tries again: 30 s.
const LONGEST_WAIT: u64 = 30 * SECOND;

/// The settings as the rules use them. Lengths of time are in steps, rates in requests a second.
#[derive(Clone, Debug, PartialEq)]
pub struct Params {
    /// How many requests are meant each second.
    pub asked: u64,
    /// How many more come in the moment in which the trouble begins.
    pub crowd: u64,
    /// How many requests the service can do each second.
    pub can: u64,
    /// How long it is in trouble.
    pub trouble: u64,
    /// Whether it refuses requests then; else it takes them and does nothing.
    pub refuses: bool,
    /// How many of its answers are errors, in percent.
    pub failing: u64,
    /// How many requests may wait; nothing for any number.
    pub limit: Option<u64>,
    /// Whether requests leave the queue when their clients give up.
    pub skips: bool,
    /// How often a layer tries.
    pub tries: u64,
    /// How many layers do.
    pub layers: u32,
    /// After how long a client gives an attempt up.
    pub patience: u64,
    /// How long the wait before the first retry is, at the most.
    pub wait: u64,
    /// How much of a wait is left to chance.
    pub jitter: Jitter,
    /// How many retries all clients have together for 100 new requests; nothing for any number.
    pub budget: Option<u64>,
    /// Whether clients refuse requests themselves once most of them fail.
    pub holds_back: bool,
    /// How long the run is.
    pub length: u64,
}

impl Params {
    /// The settings of a run.
    pub fn of(config: &Config) -> Self {
        let some = |key: Param<u64>| Some(config.get(key)).filter(|count| *count > 0);
        let steps = |key: Param<Micros>| config.get(key).0 / STEP.0;
        Self {
            asked: config.get(ASKED),
            crowd: config.get(CROWD),
            can: config.get(CAN),
            // It ends where a point of the chart does.
            trouble: steps(FAULT_DURATION).next_multiple_of(TENTH),
            refuses: config.get(HOW) == FailureMode::Reject,
            failing: config.get(FAILING),
            limit: some(LIMIT),
            skips: config.get(SKIPS),
            tries: config.get(TRIES).into(),
            layers: config.get(LAYERS),
            patience: steps(PATIENCE),
            wait: steps(WAIT),
            jitter: config.get(JITTER),
            budget: some(BUDGET),
            holds_back: config.get(THROTTLE),
            length: steps(LENGTH),
        }
    }

    /// How often a request is sent at the most: each layer repeats all that the one below it has tried.
    pub fn attempts(&self) -> u64 {
        self.tries.saturating_pow(self.layers)
    }

    /// The step at which the trouble is over.
    pub fn over(&self) -> u64 {
        TROUBLE + self.trouble
    }

    /// Whether the service is in trouble.
    pub fn is_trouble(&self, step: u64) -> bool {
        (TROUBLE..self.over()).contains(&step)
    }

    /// How many requests are meant in a step.
    pub fn new_in(&self, step: u64) -> u64 {
        let crowd = if step == TROUBLE { self.crowd } else { 0 };
        share(self.asked, step) + crowd
    }

    /// How many requests the service can do in a step.
    pub fn room_in(&self, step: u64) -> u64 {
        match self.is_trouble(step) {
            true => 0,
            false => share(self.can, step),
        }
    }

    /// The shortest and the longest wait after an attempt has failed. The wait doubles with each retry of
    /// a layer; when that has no try left, the layer above it begins with the first wait again.
    pub fn pause(&self, attempt: u64) -> (u64, u64) {
        let mut failed = attempt.max(1);
        while self.tries > 1 && failed.is_multiple_of(self.tries) {
            failed /= self.tries;
        }
        let doubled = (failed % self.tries.max(1)).saturating_sub(1);
        let wait = (0..doubled).fold(self.wait, |wait, _| (wait * 2).min(LONGEST_WAIT));
        match self.jitter {
            Jitter::None => (wait, wait),
            Jitter::Equal => (wait / 2, wait),
            Jitter::Full => (0, wait),
        }
    }
}

/// What falls into a step of a rate for each second, in whole requests.
fn share(rate: u64, step: u64) -> u64 {
    let until = |step: u64| rate * step / SECOND;
    until(step + 1) - until(step)
}

parameters! {
    TRIES: u32 = Parameter::count("tries", "Attempts per request", (1, 5), 3)
        .group("Clients")
        .help("1 means no retries. Each layer that retries makes this many attempts.");
    LAYERS: u32 = Parameter::count("layers", "Retrying layers", (1, 3), 1)
        .help("App, gateway, and service: each layer multiplies the attempts of the layer below it.");
    PATIENCE: Micros = Parameter::time("patience", "Client timeout", (100, 5_000), 500, 100)
        .help("The client abandons an attempt after this long without a response.");
    WAIT: Micros = Parameter::stops("wait", "Initial backoff", Unit::Time, 0)
        .with_stops(WAITS)
        .zero_label("none")
        .help("The delay before the first retry. It doubles with each retry, up to 30 s.");
    JITTER: Jitter = Parameter::choice("jitter", "Jitter", Jitter::None.as_default())
        .help("How much of the backoff is randomized.");
    BUDGET: u64 = Parameter::number("budget", "Retry budget", Unit::Percent, (0, 100), 0, 5)
        .zero_label("no limit")
        .help("Retries allowed per 100 new requests, shared by all clients. Up to ten unused retries carry over.");
    THROTTLE: bool = Parameter::switch("throttle", "Client-side throttling", false)
        .help("Once clients attempt more than twice as many requests as the service accepts, they reject some locally.");
    ASKED: u64 = Parameter::number("asked", "New requests per second", Unit::Count, (0, 2_000), 700, 50)
        .group("Service")
        .help("The load from users, excluding retries.");
    CAN: u64 = Parameter::number("can", "Capacity per second", Unit::Count, (50, 2_000), 1_000, 50)
        .help("Requests the service can handle per second, in FIFO order.");
    LIMIT: u64 = Parameter::stops("limit", "Queue limit", Unit::Count, 0)
        .with_stops(&[0, 50, 100, 250, 400, 500, 750, 1_000, 2_000, 5_000])
        .zero_label("no limit")
        .help("When the queue is full, new requests are rejected immediately.");
    SKIPS: bool = Parameter::switch("skips", "Drop expired requests", false)
        .help("Requests whose clients have timed out leave the queue without being processed.");
    FAILING: u64 = Parameter::number("failing", "Error rate", Unit::Percent, (0, 100), 0, 5)
        .help("The percentage of requests that are processed but return an error.");
    FAULT_DURATION: Micros = Parameter::time("trouble", "Fault duration", (0, 10_000), 1_000, 100)
        .group("Fault")
        .help("The fault starts after one second of normal operation.");
    HOW: FailureMode = Parameter::choice("how", "Failure mode", FailureMode::Stall.as_default())
        .help("How the fault looks to a client.");
    CROWD: u64 = Parameter::number("crowd", "Simultaneous clients", Unit::Count, (0, 5_000), 0, 100)
        .help("Extra clients that all send a request the moment the fault starts.");
    LENGTH: Micros = Parameter::time("length", "Run length", (5_000, 60_000), 10_000, 1_000)
        .help("A storm can take a while to die down on its own.");
}

choices! {
    /// How much of a wait is left to chance.
    pub enum Jitter {
        /// Clients that fail together retry together.
        None = ("none", "none"),
        /// A random delay between half the backoff and the full backoff.
        Equal = ("equal", "equal jitter"),
        /// A random delay between zero and the full backoff.
        Full = ("full", "full jitter"),
    }

    /// The options for “Failure mode”.
    pub enum FailureMode {
        /// The service accepts requests but doesn’t respond.
        Stall = ("hangs", "stall"),
        /// Every request fails immediately.
        Reject = ("refuses", "reject requests"),
    }
}

const WAITS: &[i64] = &millis([0, 100, 200, 500, 1_000, 2_000, 5_000, 10_000]);
