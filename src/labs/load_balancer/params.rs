//! The lab's parameters.

use serde::Serialize;

use hb_sim::{Choice, Config, Micros, Parameter, Unit, inherit_groups, millis};

/// How a balancer chooses the server for a request.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize)]
pub enum Rule {
    /// Round robin.
    #[default]
    Turns,
    /// Least connections; equals take turns.
    Fewest,
    /// Of two different servers, drawn at random, the one with fewer open (Mitzenmacher 2001).
    Two,
    /// Any server, each as likely.
    Random,
    /// Requests wait in the balancer, and the server that is free first takes the next (M/M/c).
    Queue,
}

impl Rule {
    /// All of them, in the order of the page.
    pub const ALL: [Self; 5] = [
        Self::Turns,
        Self::Fewest,
        Self::Two,
        Self::Random,
        Self::Queue,
    ];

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
            rules: ["upper", "lower"].map(|hall| config.pick(hall, &Rule::ALL)),
            reports: config.time("reports"),
            ejects: config.is_on("eject"),
            servers: config.count("servers"),
            work: config.time("work"),
            slow: config.count("slow"),
            fails: config.is_on("fails"),
            rate: config.count("rate"),
            is_regular: config.choice("traffic") == "regular",
            length: config.time("length"),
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

/// All parameters, in the order of the page.
pub(super) const PARAMETERS: &[Parameter] = &inherit_groups([
    Parameter::choice("upper", "Top pool policy", RULES, 0)
        .group("Load balancers")
        .help("How the top pool picks a server for each request."),
    Parameter::choice("lower", "Bottom pool policy", RULES, 1).help("How the bottom pool picks a server for the same request."),
    Parameter::time("reports", "Load report interval", (0, 1_000), 0, 50)
        .zero_label("live")
        .help("The load balancer routes by the most recent load report. With “live,” it tracks in-flight requests itself."),
    Parameter::switch("eject", "Outlier ejection", false)
        .help("After five consecutive errors, a server is ejected for 30 s, then 60 s the next time, and so on."),
    Parameter::count("servers", "Servers per pool", (2, 10), 4)
        .group("Servers")
        .help("Each server handles one request at a time, in arrival order."),
    Parameter::time("work", "Service time", (10, 200), 60, 10)
        .help("The mean time a healthy server takes to handle a request."),
    Parameter::count("slow", "Slowdown factor", (1, 10), 5)
        .help("How many times slower the last server is than the others. At 1, it’s healthy."),
    Parameter::switch("fails", "Last server fails", false)
        .help("The last server returns an error for every request after 1 ms, regardless of its slowdown factor."),
    Parameter::count("rate", "Requests per second", (10, 100), 40)
        .group("Traffic")
        .help("Both pools get the same requests at the same times."),
    Parameter::choice("traffic", "Arrival pattern", TRAFFIC, 0)
        .help("Whether arrival times and service times are fixed or random."),
    Parameter::stops("length", "Run duration", Unit::Time, 400_000)
        .with_stops(&millis([400, 1_000, 20_000, 60_000, 300_000]))
        .help("In runs of up to one second, every request finishes. Longer runs stop when the time is up."),
]);

const RULES: &[Choice] = &[
    Choice::new("turns", Rule::Turns.name()).help("Every server gets the same number of requests."),
    Choice::new("fewest", Rule::Fewest.name())
        .help("Picks the server with the fewest requests in flight. Ties are broken by round robin."),
    Choice::new("two", Rule::Two.name())
        .help("Power of two choices: samples two different servers and picks the one with fewer requests in flight."),
    Choice::new("random", Rule::Random.name()).help("Picks a server at random."),
    Choice::new("queue", Rule::Queue.name())
        .help("Requests wait at the load balancer until a server is idle."),
];

const TRAFFIC: &[Choice] = &[
    Choice::new("regular", "constant").help("Requests are evenly spaced and all have the same service time."),
    Choice::new("random", "random")
        .help("Requests arrive at random. Service times are exponential: most are short, but some are several times the mean."),
];
