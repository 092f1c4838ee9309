//! The lab's parameters.

use hb_sim::{Config, Micros, Parameter, choices, parameters};

/// How many processes call the service.
pub const CALLERS: u64 = 50;
/// How many requests they send each second, to all instances together.
pub const RATE: u64 = 500;
/// How long a caller waits for an answer: longer than any request takes.
pub const TIMEOUT: Micros = Micros::from_secs(2);
/// The longest that s3 can be told to wait.
pub const LONGEST_WAIT: Micros = Micros::from_secs(16);

choices! {
    /// How s3 goes away.
    pub enum Way {
        /// s3 deregisters, waits, and then stops.
        ListFirst = ("first", "deregister first"),
        /// s3 waits, then deregisters and stops.
        ListLast = ("last", "deregister last"),
        /// The host refuses connections. s3 stays registered until its lease expires.
        Killed = ("killed", "killed"),
        /// s3 never responds, and clients time out after 2 s. It stays registered until three
        /// health checks fail.
        Hangs = ("hangs", "hung"),
    }
}

impl Way {
    /// Whether s3 was asked to go, as in a release, and so can wait.
    pub fn is_planned(self) -> bool {
        matches!(self, Self::ListFirst | Self::ListLast)
    }
}

/// The settings of a run.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Params {
    /// How s3 goes away.
    pub way: Way,
    /// How long it goes on answering, if it was asked to go.
    pub wait: Micros,
    /// How long a request takes.
    pub work: Micros,
    /// How many instances share the requests.
    pub instances: u64,
    /// The time from one of a caller's fetches of the list to the next.
    pub fetch: Micros,
    /// Which failed requests are sent again.
    pub repeats: Repeats,
    /// Whether a caller sends nothing more to s3 once a request has failed there.
    pub avoids: bool,
    /// Whether callers fetch and send at random moments, and not in even turns.
    pub is_random: bool,
    /// How long an entry lasts after it was renewed; that happens three times in this time.
    pub lease: Micros,
    /// The time from one health check to the next.
    pub check: Micros,
}

impl Params {
    /// The settings of a run.
    pub fn of(config: &Config) -> Self {
        Self {
            way: config.get(WAY),
            wait: config.get(WAIT),
            work: config.get(WORK),
            instances: config.get(INSTANCES),
            fetch: config.get(FETCH),
            repeats: config.get(REPEATS),
            avoids: config.get(AVOIDS),
            is_random: config.get(MOMENTS) == Spacing::Random,
            lease: config.get(LEASE),
            check: config.get(CHECK),
        }
    }

    /// The mean time between two requests of one caller to s3. A successor is taken to be there in time, so
    /// that a list with s3 on it always has as many addresses.
    pub fn gap(&self) -> Micros {
        Micros(Micros::from_secs(CALLERS * self.instances).0 / RATE)
    }
}

parameters! {
    WAIT: Micros = Parameter::time("wait", "Shutdown delay", (0, LONGEST_WAIT.signed() / 1_000), 0, 200)
        .group("Instance")
        .help("How long s3 keeps serving after it’s told to shut down. Doesn’t apply if it’s killed or hangs.");
    WAY: Way = Parameter::choice("way", "Shutdown mode", Way::ListFirst.as_default()).help("How s3 goes down and how the registry finds out.");
    WORK: Micros = Parameter::time("work", "Request duration", (100, 1_000), 200, 100)
        .help("Requests in flight when s3 stops are aborted.");
    INSTANCES: u64 = Parameter::count("instances", "Instances", (5, 20), 10)
        .help("The instances share 500 requests per second. A rolling deploy replaces all of them, one at a time.");
    FETCH: Micros = Parameter::time("fetch", "Refresh interval", (1_000, 15_000), 10_000, 1_000)
        .group("Clients")
        .help("How often each of the 50 clients refreshes its endpoint list, at staggered times. For cached addresses, this is the TTL.");
    REPEATS: Repeats = Parameter::choice("repeats", "Client retries", Repeats::Nothing.as_default())
        .help("Which failed requests a client retries on another instance.");
    AVOIDS: bool = Parameter::switch("avoids", "Eject s3 on failure", false)
        .help("After a failure, a client stops sending to s3, even if s3 is still on its list.");
    MOMENTS: Spacing = Parameter::choice("moments", "Client timing", Spacing::Even.as_default())
        .help("Even timing gives results close to the mean. Random timing varies like real traffic.");
    LEASE: Micros = Parameter::time("lease", "Lease TTL", (3_000, 30_000), 15_000, 3_000)
        .group("Registry")
        .help("An instance renews its lease three times per TTL. The registry removes a killed instance when its lease expires.");
    CHECK: Micros = Parameter::time("check", "Health check interval", (1_000, 10_000), 10_000, 1_000)
        .help("A health check times out after 1 s. The registry removes a hung instance after three consecutive failures.");
}

choices! {
    /// Which failed requests a caller sends again, to another instance.
    pub enum Repeats {
        /// Every failed request is lost.
        Nothing = ("nothing", "none"),
        /// Retrying a refused connection is always safe because s3 never saw the request.
        Refused = ("refused", "refused only"),
        /// Also retries requests that s3 might have executed, so they must be idempotent.
        All = ("all", "all failures"),
    }

    /// The options for “Client timing”.
    pub enum Spacing {
        /// Refreshes and requests are spread evenly over time.
        Even = ("even", "even"),
        /// Each client starts at a random time, and its requests arrive independently.
        Random = ("random", "random"),
    }
}
