//! The lab `hot-shard` as data: scenarios, probes, and what it is checked against.

use super::setting::PARAMETERS;
use super::tasks::{CHALLENGES, PREDICTIONS};
use super::world::HotShard;
use crate::sim::{Lab, Probe, Reference, Scenario, Symptom};

/// The lab.
pub static LAB: Lab = Lab {
    question: "The shards are 20 % busy on average. Why are requests refused, and why do more shards not help?",
    parameters: PARAMETERS,
    knobs: &["shards", "cache", "salt"],
    slowed: 5,
    scenarios: SCENARIOS,
    symptoms: SYMPTOMS,
    challenges: CHALLENGES,
    predictions: PREDICTIONS,
    #[cfg(not(target_arch = "wasm32"))]
    drills: super::drills::ALL,
    probes: PROBES,
    references: REFERENCES,
    ..Lab::of::<HotShard>(
        "hot-shard",
        "One shard runs over",
        "Each shard is a bucket that takes so many requests a second. One key, or the newest end of all keys, fills one of them while the others stand nearly empty. Split, move, salt and cache, and see what helps against which.",
    )
};

/// All of them; the lab opens with the first.
const SCENARIOS: &[Scenario] = &[
    Scenario::new("viral", "A post goes viral")
        .try_first("Three of ten reads are for one key, and its shard runs over while the mean is 20 %: add shards, and then try a cache."),
    Scenario::new("celebrity", "A celebrity among a million")
        .run("viral=0%;crowd=zipf;rate=20000;shards=10")
        .try_first("The first of a million keys has 6.9 % of the reads: add shards, and look which part of its bucket never shrinks."),
    Scenario::new("timestamps", "Keys in order of time")
        .run("viral=0%;crowd=newest;writes=100%;shards=10;placed=range")
        .picture("three")
        .try_first("No key is hot, but by range every new one goes to the last shard: add shards, then salt, and look what a scan has to ask."),
    Scenario::new("likes", "Likes in DynamoDB")
        .run("viral=100%;writes=100%;limit=1000")
        .try_first("12,000 writes a second go to one key, and a partition takes 1,000: find out how many parts the key needs."),
    Scenario::new("readers", "Salt, and the readers")
        .run("viral=100%;rate=16000;writes=75%;salt=16")
        .try_first("Salt has spread 12,000 writes, but each of 4,000 reads asks every part: see whether any number of parts helps."),
];

/// The troubles that they show, as search finds them.
const SYMPTOMS: &[Symptom] = &[
    Symptom::new("Hot partition: one shard is overloaded and throttles, although the table has capacity left")
        .run("scenario=viral")
        .seen("One key asks more of its shard than a shard can do, whatever the others have left."),
    Symptom::new("All inserts go to one node while the others are idle")
        .run("scenario=timestamps")
        .seen("Keys that grow with time all belong to the last range."),
];

const PROBES: &[Probe] = &[
    Probe::new("fullest", "Requests at the fullest shard")
        .help("In the second, those that it refuses included."),
    Probe::new("fullest-percent", "The same, of its limit (%)").help("Above 100 it refuses some."),
    Probe::new("total", "Requests at all shards")
        .help("A read of a salted key counts at each part, one from the cache nowhere."),
    Probe::new("refused", "Refused")
        .help("Requests that found their shard full, counted in the same way."),
    Probe::new("scanned", "Shards that a scan asks")
        .help("All that may have one of the newest keys."),
];

const REFERENCES: &[Reference] = &[
    Reference::new("Reads that a cache of the first 1, 10 and 100 of a million keys takes away")
        .source("Zipf’s law with exponent 1, summed key by key")
        .published("6.95 %; 20.35 %; 36.04 %").reached("6.95 %; 20.35 %; 36.03 %")
        .tolerance("0.01 points"),
    Reference::new("Of 20,000 such reads a second, those at the first key’s shard, on average, with 10 and with 20 shards by hash")
        .source("Closed form: the key’s share, and an even part of the rest")
        .published("3,251; 2,320")
        .reached("3,242; 2,319")
        .tolerance("1 %, over 2,000 placements"),
    Reference::new("Writes a second that one key takes with 2 and with 40 partitions of 1,000 each, and the fewest parts for 12,000")
        .source("Amazon DynamoDB Developer Guide 2024: the limit of a partition, which is set here and not found")
        .published("1,000; 1,000; hence 12"),
];
