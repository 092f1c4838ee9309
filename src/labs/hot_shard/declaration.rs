//! Declaration of the `hot-shard` lab: scenarios, metrics, and reference results.

use super::params;
use super::tasks::{CHALLENGES, PREDICTIONS};
use super::world::HotShard;
use hb_sim::{Basis, Lab, Reference, Scenario, Symptom, choices};

/// The lab.
pub static LAB: Lab = Lab {
    question: "Average shard utilization is 20%. Why are requests throttled, and why don’t more shards help?",
    parameters: params::PARAMETERS,
    key_parameters: &[params::SHARDS.id(), params::CACHE.id(), params::SALT.id()],
    slowdown: 5,
    scenarios: SCENARIOS,
    symptoms: SYMPTOMS,
    challenges: CHALLENGES,
    predictions: PREDICTIONS,
    #[cfg(not(target_arch = "wasm32"))]
    drills: super::drills::ALL,
    references: REFERENCES,
    ..Lab::new::<HotShard>(
        "hot-shard",
        "Hot shards",
        "Each shard handles a fixed number of requests per second. A hot key or sequential keys can overload one shard while the rest are nearly idle. Try resharding, moving keys, salting, and caching to see what fixes what.",
    )
};

/// All of them; the lab opens with the first.
const SCENARIOS: &[Scenario] = &[
    Scenario::new("viral", "Viral post")
        .prompt("One key gets 30% of reads and overloads its shard, even though mean utilization is 20%. Add shards, then try a cache."),
    Scenario::new("celebrity", "Celebrity account")
        .run("viral=0%;crowd=zipf;rate=20000;shards=10")
        .prompt("The most popular of a million keys gets 6.9% of reads. Add shards and see which part of its shard’s load never shrinks."),
    Scenario::new("timestamps", "Sequential keys")
        .run("viral=0%;crowd=newest;writes=100%;shards=10;placed=range")
        .visualization("three")
        .prompt("No key is hot, but range sharding sends every new key to the last shard. Add shards, then add salt and watch how many shards a scan hits."),
    Scenario::new("likes", "Like counter in DynamoDB")
        .run("viral=100%;writes=100%;limit=1000")
        .prompt("One key gets 12,000 writes per second, and a partition handles 1,000. Find out how many subkeys it needs."),
    Scenario::new("readers", "Reading a salted key")
        .run("viral=100%;rate=16000;writes=75%;salt=16")
        .prompt("Salting spreads out 12,000 writes, but each of the 4,000 reads fans out to every subkey. See whether any number of subkeys helps."),
];

/// The troubles that they show, as search finds them.
const SYMPTOMS: &[Symptom] = &[
    Symptom::new("Hot partition: one shard is overloaded and throttling while the table has spare capacity")
        .run("scenario=viral")
        .observation("One key’s traffic exceeds a single shard’s capacity, no matter how idle the other shards are."),
    Symptom::new("All inserts go to one node while the others sit idle")
        .run("scenario=timestamps")
        .observation("Monotonically increasing keys all land in the last range."),
];

choices! {
    /// The numbers measured from a completed run.
    pub enum Metric {
        /// Requests during the one-second run, including throttled ones.
        Fullest = ("fullest", "Hottest shard requests"),
        /// Relative to its capacity. Above 100, it throttles requests.
        FullestPercent = ("fullest-percent", "Hottest shard load (%)"),
        /// A read of a salted key counts once per subkey. Cache hits don’t count.
        Total = ("total", "Total shard requests"),
        /// Requests rejected by a shard at capacity, counted the same way as the total.
        Refused = ("refused", "Throttled requests"),
        /// Every shard that might hold one of the newest keys.
        Scanned = ("scanned", "Shards per scan"),
    }
}

const REFERENCES: &[Reference] = &[
    Reference::new(Basis::Analytic, "Reads absorbed by caching the top 1, 10, and 100 of a million keys")
        .source("Zipf’s law with exponent 1, summed key by key")
        .expected("6.95%; 20.35%; 36.04%").measured("6.95%; 20.35%; 36.03%")
        .tolerance("0.01 percentage points"),
    Reference::new(Basis::Analytic, "Mean load on the top key’s shard at 20,000 such reads per second, with 10 and 20 hash shards")
        .source("Closed form: the key’s share plus an even share of the rest")
        .expected("3,251; 2,320")
        .measured("3,242; 2,319")
        .tolerance("1%, over 2,000 placements"),
    Reference::new(Basis::Internal, "Writes per second one key can sustain with 2 and 40 partitions of 1,000 each, and the fewest subkeys needed for 12,000")
        .source("Amazon DynamoDB Developer Guide 2024: the per-partition limit (an input here, not a result)")
        .expected("1,000; 1,000; hence 12")
        .measured("1,000; 1,000; 12"),
];
