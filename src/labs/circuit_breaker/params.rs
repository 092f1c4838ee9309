//! The shop of chapter 15, what the lab can be set to, and the settings as the rules use them.

use super::breaker::Rules;
use hb_sim::{Config, MS, Micros, Param, Parameter, Unit, choices, millis, parameters};

/// One link of the chain.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Service {
    /// What it is called.
    pub name: &'static str,
    /// How many requests it can have in hand at once.
    pub workers: u32,
    /// Its own work for a request, before it calls the next.
    pub work: Micros,
}

/// What customers ask for a page.
pub const WEB: Service = Service {
    name: "web",
    workers: 200,
    work: Micros::from_millis(50),
};
/// What `web` calls for every page. All guards stand around its calls to `delivery`.
pub const PRODUCT: Service = Service {
    name: "product",
    workers: 100,
    work: Micros::from_millis(30),
};
/// What `product` calls for a page with a delivery date.
pub const DELIVERY: Service = Service {
    name: "delivery",
    workers: 50,
    work: Micros::from_millis(20),
};
/// The chain, from the customer to its far end.
pub const SERVICES: [Service; 3] = [WEB, PRODUCT, DELIVERY];

/// Pages that are asked for in a second.
pub const PAGES: u64 = 500;
/// One of so many shows a delivery date.
pub const DATED: u64 = 5;

choices! {
    /// What is wrong with `delivery`, from 0 s on.
    pub enum Fault {
        /// Delivery accepts calls but never responds.
        Hangs = ("hangs", "hung"),
        /// Delivery responds, but with high latency.
        Slow = ("slow", "slow"),
        /// Every connection is refused immediately.
        Dead = ("dead", "down"),
    }
}

impl Fault {
    /// What is said of `delivery` meanwhile.
    pub fn words(self) -> &'static str {
        match self {
            Self::Hangs => "hung",
            Self::Slow => "slow",
            Self::Dead => "down",
        }
    }
}

/// The settings of a run.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Params {
    /// What is wrong with `delivery`.
    pub fault: Fault,
    /// What its work takes while it is slow.
    pub slow: Micros,
    /// When it is well again; [`Micros::END`] for never.
    pub well_at: Micros,
    /// How long `product` waits for it; nothing for ever.
    pub timeout: Option<Micros>,
    /// How many calls may be under way. As many as `product` has workers are no limit.
    pub bulkhead: u32,
    /// What the breaker goes by, if there is one.
    pub breaker: Option<Rules>,
    /// Whether customers come independently of each other, and not at even distances.
    pub is_random: bool,
    /// How long the run is.
    pub length: Micros,
}

impl Params {
    /// The settings of a run.
    pub fn of(config: &Config) -> Self {
        let limit = |key: Param<Micros>| Some(config.get(key)).filter(|time| *time > Micros::ZERO);
        Self {
            fault: config.get(FAULT),
            slow: config.get(SLOW),
            well_at: limit(WELL).unwrap_or(Micros::END),
            timeout: limit(TIMEOUT),
            bulkhead: config.get(BULKHEAD),
            breaker: config.get(BREAKER).then(|| Rules {
                window: config.get(WINDOW),
                minimum: config.get(MINIMUM),
                threshold: config.get(THRESHOLD),
                pause: config.get(PAUSE),
                trials: config.get(TRIALS),
            }),
            is_random: config.get(CUSTOMERS) == Arrivals::Random,
            length: config.get(LENGTH),
        }
    }
}

parameters! {
    TIMEOUT: Micros = Parameter::stops("timeout", "Timeout", Unit::Time, 0)
        .with_stops(&millis([0, 100, 200, 300, 500, 800, 900, 1_000, 2_000, 5_000]))
        .zero_label("none")
        .group("Protection")
        .help("After this long, product abandons the call and serves the page without a delivery date. Delivery isn’t notified.");
    BULKHEAD: u32 = Parameter::count("bulkhead", "Bulkhead", (1, 100), 100)
        .help("The maximum number of calls in flight. Product has 100 workers, so 100 means no limit. The bulkhead sits in front of the breaker, so its rejections don’t count as failures. Resilience4j’s annotations nest them in the opposite order.");
    BREAKER: bool = Parameter::switch("breaker", "Circuit breaker", false)
        .help("Tracks call results and rejects new calls when too many fail.");
    WINDOW: u32 = Parameter::stops("window", "Sliding window size", Unit::Count, 10)
        .with_stops(&[1, 5, 10, 20, 50, 100])
        .group("Circuit breaker")
        .help("How many of the most recent completed calls the breaker tracks (slidingWindowSize).");
    MINIMUM: u32 = Parameter::stops("minimum", "Minimum calls", Unit::Count, 5)
        .with_stops(&[1, 5, 10, 20, 50, 100])
        .help("How many calls must complete before the breaker can open, capped at the window size (minimumNumberOfCalls).");
    THRESHOLD: u32 = Parameter::number("threshold", "Failure threshold", Unit::Percent, (5, 100), 50, 5)
        .help("The failure rate at which the breaker opens (failureRateThreshold).");
    PAUSE: Micros = Parameter::stops("pause", "Open duration", Unit::Time, 3_000 * MS)
        .with_stops(&millis([500, 1_000, 2_000, 3_000, 5_000, 10_000, 30_000, 60_000]))
        .help("How long the breaker stays open. The next call after that is the first trial call (waitDurationInOpenState).");
    TRIALS: u32 = Parameter::count("trials", "Trial calls", (1, 10), 3)
        .help("How many calls the breaker allows while half-open (permittedNumberOfCallsInHalfOpenState).");
    FAULT: Fault = Parameter::choice("fault", "Delivery failure mode", Fault::Hangs.as_default())
        .group("Fault")
        .help("How the last service in the chain fails, starting at 0 s.");
    SLOW: Micros = Parameter::time("slow", "Latency when slow", (20, 2_000), 400, 20)
        .help("Delivery’s time per call in slow mode, instead of the normal 20 ms.");
    WELL: Micros = Parameter::stops("well", "Recovery time", Unit::Time, 0)
        .with_stops(&millis([0, 1_000, 2_000, 4_000, 6_000, 8_000, 10_000, 30_000]))
        .zero_label("never")
        .help("When delivery recovers, it processes its whole backlog, even calls that have timed out.");
    CUSTOMERS: Arrivals = Parameter::choice("customers", "Arrival pattern", Arrivals::Uniform.as_default())
        .group("Run")
        .help("Customers request 500 pages per second and never give up. One page in five shows a delivery date.");
    LENGTH: Micros = Parameter::stops("length", "Run length", Unit::Time, 12_000 * MS)
        .with_stops(&millis([2_000, 5_000, 12_000, 30_000, 70_000]))
        .help("The run is sampled 100 times, and at every state change.");
}

choices! {
    /// The options for “Arrival pattern”.
    pub enum Arrivals {
        /// One request every 2 ms, as in the chapter’s calculations.
        Uniform = ("evenly", "uniform"),
        /// Requests arrive independently, so they sometimes bunch up.
        Random = ("random", "random"),
    }
}
