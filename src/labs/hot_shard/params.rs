//! The lab's parameters.

use hb_sim::{Choice, Config, Parameter, Unit, inherit_groups};

/// How keys are given to shards.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub enum Scheme {
    /// By a hash of the key.
    #[default]
    Hash,
    /// In ranges of equally many keys.
    Range,
    /// By a table, kept by somebody who knows the loads.
    Directory,
}

impl Scheme {
    /// All of them, in the order of the options.
    pub const ALL: [Self; 3] = [Self::Hash, Self::Range, Self::Directory];

    /// Its name in a sentence.
    pub fn name(self) -> &'static str {
        match self {
            Self::Hash => "hash",
            Self::Range => "range",
            Self::Directory => "directory",
        }
    }
}

/// Which keys the usual requests are for.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub enum Crowd {
    /// Each as often as any other.
    #[default]
    Even,
    /// The key of rank r in proportion to 1/r.
    Zipf,
    /// Each for a new key, which is larger than all before it.
    Newest,
}

/// The settings of a run.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Params {
    /// Requests a second.
    pub rate: u32,
    /// How many of 100 go to the hottest key, besides those that it has from the crowd.
    pub viral: u32,
    /// What the others ask for.
    pub crowd: Crowd,
    /// How many of 100 requests are writes, for each key alike.
    pub writes: u32,
    /// How many shards there are.
    pub shards: u32,
    /// The requests a second that each can do, reads and writes alike.
    pub limit: u32,
    /// How keys are given to them.
    pub scheme: Scheme,
    /// Into how many parts the hottest key is cut, and the end at which new keys arrive.
    pub salt: u32,
    /// Of how many of the most popular keys the reads are answered in front of the shards.
    pub cache: u32,
}

impl Params {
    /// The settings of a run.
    pub fn of(config: &Config) -> Self {
        Self {
            rate: config.count("rate"),
            viral: config.count("viral"),
            crowd: config.pick("crowd", &[Crowd::Even, Crowd::Zipf, Crowd::Newest]),
            writes: config.count("writes"),
            shards: config.count("shards"),
            limit: config.count("limit"),
            scheme: config.pick("placed", &Scheme::ALL),
            salt: config.count("salt"),
            cache: config.count("cache"),
        }
    }

    /// How many shards have an end at which new keys arrive, where keys are placed by range.
    pub fn ends(&self) -> u32 {
        match self.crowd {
            Crowd::Newest => self.salt.min(self.shards),
            Crowd::Even | Crowd::Zipf => 1,
        }
    }

    /// How many shards a scan over the newest keys has to ask: all that may have one of them.
    pub fn scanned(&self) -> u32 {
        match self.scheme {
            Scheme::Range => self.ends(),
            Scheme::Hash | Scheme::Directory => self.shards,
        }
    }
}

/// All parameters, in the order of the page.
pub(super) const PARAMETERS: &[Parameter] = &inherit_groups([
    Parameter::number("viral", "Hot key traffic", Unit::Percent, (0, 100), 30, 1)
        .group("Requests")
        .help("Share of all requests that go to a single key, on top of its share of the remaining traffic."),
    Parameter::choice("crowd", "Access pattern", CROWDS, 0).help("How the remaining requests are distributed across a million keys."),
    Parameter::number("rate", "Requests per second", Unit::Count, (1_000, 60_000), 12_000, 1_000)
        .help("Total across all clients."),
    Parameter::number("writes", "Writes", Unit::Percent, (0, 100), 0, 5)
        .help("Share of each key’s requests that are writes. The rest are reads."),
    Parameter::count("shards", "Shards", (2, 40), 20)
        .group("Shards")
        .help("Each shard runs on its own machine. More shards means fewer keys per shard."),
    Parameter::stops("limit", "Shard capacity", Unit::Count, 3_000)
        .with_stops(&[1_000, 2_000, 3_000, 5_000])
        .help("Requests per second, reads and writes combined. Excess requests are throttled. A DynamoDB partition has two separate limits: 1,000 small writes and 3,000 reads."),
    Parameter::choice("placed", "Sharding strategy", SCHEMES, 0).help("How keys are assigned to shards."),
    Parameter::count("salt", "Salted subkeys", (1, 20), 1)
        .group("Mitigations")
        .help("Splits the hottest key into subkeys, on different shards where possible. A write goes to one; a read queries them all. Sequential keys get this many prefixes."),
    Parameter::stops("cache", "Cached keys", Unit::Count, 0)
        .with_stops(&[0, 1, 10, 100])
        .zero_label("none")
        .help("Reads for the most popular keys are served from a cache in front of the shards and may be stale. Cache refreshes aren’t counted."),
]);

const CROWDS: &[Choice] = &[
    Choice::new("even", "Uniform").help("Every key is requested equally often."),
    Choice::new("zipf", "Zipf").help("The second most popular key gets half the traffic of the first, the third gets a third, and so on."),
    Choice::new("newest", "Sequential").help("Each request is for a new key larger than all earlier ones, such as a timestamp or auto-increment ID."),
];

const SCHEMES: &[Choice] = &[
    Choice::new("hash", "Hash").help("Adjacent keys are scattered across shards."),
    Choice::new("range", "Range").help("Each shard holds an equal-sized range of adjacent keys. The last shard holds the newest."),
    Choice::new("directory", "Directory").help("A lookup table maps each key to a shard, and a load-aware balancer has moved keys to shards with spare capacity."),
];
