//! The lab's parameters.

use serde::Serialize;

use hb_sim::{Config, Micros, Parameter, Unit, choices, millis, parameters};

choices! {
    /// How a balancer chooses the server for a request.
    #[derive(Serialize)]
    pub enum Rule {
        /// Every server gets the same number of requests.
        Turns = ("turns", Rule::Turns.name()),
        /// Picks the server with the fewest requests in flight. Ties are broken by round robin.
        Fewest = ("fewest", Rule::Fewest.name()),
        /// Power of two choices: samples two different servers and picks the one with fewer
        /// requests in flight.
        Two = ("two", Rule::Two.name()),
        /// Picks a server at random.
        Random = ("random", Rule::Random.name()),
        /// Requests wait at the load balancer until a server is idle.
        Queue = ("queue", Rule::Queue.name()),
    }
}

impl Rule {
    /// What it is called in a sentence.
    pub const fn name(self) -> &'static str {
        match self {
            Self::Turns => "round robin",
            Self::Fewest => "least connections",
            Self::Two => "two choices",
            Self::Random => "random",
            Self::Queue => "shared queue",
        }
    }
}

/// The settings of a run.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Params {
    /// The rule of the upper hall, and that of the lower one.
    pub rules: [Rule; 2],
    /// The time between two reports of the servers' counts; zero where the balancer counts for itself.
    pub reports: Micros,
    /// Whether a server is taken out after errors in a row.
    pub ejects: bool,
    /// How many servers each hall has, two or more.
    pub servers: u16,
    /// How long a healthy server needs for a request, on average.
    pub work: Micros,
    /// How many times as long the last server needs.
    pub slow: u64,
    /// Whether the last server answers everything with an error.
    pub fails: bool,
    /// How many requests arrive each second, on average.
    pub rate: u64,
    /// Whether they come at equal distances and are all the same work.
    pub is_regular: bool,
    /// For how long requests arrive.
    pub length: Micros,
}

impl Params {
    /// The settings of a run.
    pub fn of(config: &Config) -> Self {
        Self {
            rules: [UPPER, LOWER].map(|key| config.get(key)),
            reports: config.get(REPORTS),
            ejects: config.get(EJECT),
            servers: config.get(SERVERS),
            work: config.get(WORK),
            slow: config.get(SLOW),
            fails: config.get(FAILS),
            rate: config.get(RATE),
            is_regular: config.get(TRAFFIC) == Traffic::Regular,
            length: config.get(LENGTH),
        }
    }

    /// Whether the run is so short that it is told request by request, up to the last answer.
    pub fn is_short(&self) -> bool {
        self.length <= Micros::from_secs(1)
    }
}

/// What a server is called, by its place from 0.
pub fn server_name(server: u16) -> char {
    ('a'..='z').nth(server.into()).unwrap_or('?')
}

parameters! {
    UPPER: Rule = Parameter::choice("upper", "Top pool policy", Rule::Turns.as_default())
        .group("Load balancers")
        .help("How the top pool picks a server for each request.");
    LOWER: Rule = Parameter::choice("lower", "Bottom pool policy", Rule::Fewest.as_default()).help("How the bottom pool picks a server for the same request.");
    REPORTS: Micros = Parameter::time("reports", "Load report interval", (0, 1_000), 0, 50)
        .zero_label("live")
        .help("The load balancer routes by the most recent load report. With “live,” it tracks in-flight requests itself.");
    EJECT: bool = Parameter::switch("eject", "Outlier ejection", false)
        .help("After five consecutive errors, a server is ejected for 30 s, then 60 s the next time, and so on.");
    SERVERS: u16 = Parameter::count("servers", "Servers per pool", (2, 10), 4)
        .group("Servers")
        .help("Each server handles one request at a time, in arrival order.");
    WORK: Micros = Parameter::time("work", "Service time", (10, 200), 60, 10)
        .help("The mean time a healthy server takes to handle a request.");
    SLOW: u64 = Parameter::count("slow", "Slowdown factor", (1, 10), 5)
        .help("How many times slower the last server is than the others. At 1, it’s healthy.");
    FAILS: bool = Parameter::switch("fails", "Last server fails", false)
        .help("The last server returns an error for every request after 1 ms, regardless of its slowdown factor.");
    RATE: u64 = Parameter::count("rate", "Requests per second", (10, 100), 40)
        .group("Traffic")
        .help("Both pools get the same requests at the same times.");
    TRAFFIC: Traffic = Parameter::choice("traffic", "Arrival pattern", Traffic::Regular.as_default())
        .help("Whether arrival times and service times are fixed or random.");
    LENGTH: Micros = Parameter::stops("length", "Run duration", Unit::Time, 400_000)
        .with_stops(&millis([400, 1_000, 20_000, 60_000, 300_000]))
        .help("In runs of up to one second, every request finishes. Longer runs stop when the time is up.");
}

choices! {
    /// The options for “Arrival pattern”.
    pub enum Traffic {
        /// Requests are evenly spaced and all have the same service time.
        Regular = ("regular", "constant"),
        /// Requests arrive at random. Service times are exponential: most are short, but some are
        /// several times the mean.
        Random = ("random", "random"),
    }
}
