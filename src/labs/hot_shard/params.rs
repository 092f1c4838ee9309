//! The lab's parameters.

use hb_sim::{Config, Parameter, Unit, choices, parameters};

choices! {
    /// How keys are given to shards.
    pub enum Scheme {
        /// Adjacent keys are scattered across shards.
        Hash = ("hash", "Hash"),
        /// Each shard holds an equal-sized range of adjacent keys. The last shard holds the newest.
        Range = ("range", "Range"),
        /// A lookup table maps each key to a shard, and a load-aware balancer has moved keys to
        /// shards with spare capacity.
        Directory = ("directory", "Directory"),
    }
}

impl Scheme {
    /// Its name in a sentence.
    pub fn name(self) -> &'static str {
        match self {
            Self::Hash => "hash",
            Self::Range => "range",
            Self::Directory => "directory",
        }
    }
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
            rate: config.get(RATE),
            viral: config.get(VIRAL),
            crowd: config.get(CROWD),
            writes: config.get(WRITES),
            shards: config.get(SHARDS),
            limit: config.get(LIMIT),
            scheme: config.get(PLACED),
            salt: config.get(SALT),
            cache: config.get(CACHE),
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

parameters! {
    VIRAL: u32 = Parameter::number("viral", "Hot key traffic", Unit::Percent, (0, 100), 30, 1)
        .group("Requests")
        .help("Share of all requests that go to a single key, on top of its share of the remaining traffic.");
    CROWD: Crowd = Parameter::choice("crowd", "Access pattern", Crowd::Even.as_default()).help("How the remaining requests are distributed across a million keys.");
    RATE: u32 = Parameter::number("rate", "Requests per second", Unit::Count, (1_000, 60_000), 12_000, 1_000)
        .help("Total across all clients.");
    WRITES: u32 = Parameter::number("writes", "Writes", Unit::Percent, (0, 100), 0, 5)
        .help("Share of each key’s requests that are writes. The rest are reads.");
    SHARDS: u32 = Parameter::count("shards", "Shards", (2, 40), 20)
        .group("Shards")
        .help("Each shard runs on its own machine. More shards means fewer keys per shard.");
    LIMIT: u32 = Parameter::stops("limit", "Shard capacity", Unit::Count, 3_000)
        .with_stops(&[1_000, 2_000, 3_000, 5_000])
        .help("Requests per second, reads and writes combined. Excess requests are throttled. A DynamoDB partition has two separate limits: 1,000 small writes and 3,000 reads.");
    PLACED: Scheme = Parameter::choice("placed", "Sharding strategy", Scheme::Hash.as_default()).help("How keys are assigned to shards.");
    SALT: u32 = Parameter::count("salt", "Salted subkeys", (1, 20), 1)
        .group("Mitigations")
        .help("Splits the hottest key into subkeys, on different shards where possible. A write goes to one; a read queries them all. Sequential keys get this many prefixes.");
    CACHE: u32 = Parameter::stops("cache", "Cached keys", Unit::Count, 0)
        .with_stops(&[0, 1, 10, 100])
        .zero_label("none")
        .help("Reads for the most popular keys are served from a cache in front of the shards and may be stale. Cache refreshes aren’t counted.");
}

choices! {
    /// Which keys the usual requests are for.
    pub enum Crowd {
        /// Every key is requested equally often.
        Even = ("even", "Uniform"),
        /// The second most popular key gets half the traffic of the first, the third gets a third,
        /// and so on.
        Zipf = ("zipf", "Zipf"),
        /// Each request is for a new key larger than all earlier ones, such as a timestamp or
        /// auto-increment ID.
        Newest = ("newest", "Sequential"),
    }
}
