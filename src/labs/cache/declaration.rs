//! Declaration of the `cache` lab: scenarios, metrics, and reference results.

use super::params;
use super::tasks::{CHALLENGES, PREDICTIONS};
use super::world::Cache;
use hb_sim::{
    ActionKind, Basis, Lab, Parameter, Reference, Scenario, Symptom, TargetKind, choices,
};

/// The lab.
pub static LAB: Lab = Lab {
    question: "The cache is full. Which key should it evict to get the most hits?",
    parameters: params::PARAMETERS,
    key_parameters: &[params::ROOM.id(), params::LEFT.id(), params::RIGHT.id()],
    slowdown: 40,
    actions: ACTIONS,
    scenarios: SCENARIOS,
    symptoms: SYMPTOMS,
    challenges: CHALLENGES,
    predictions: PREDICTIONS,
    #[cfg(not(target_arch = "wasm32"))]
    drills: super::drills::ALL,
    references: REFERENCES,
    // No policy keeps both promises, so a broken one is no bad news.
    headline_invariants: Some(&[]),
    ..Lab::new::<Cache>(
        "cache",
        "Cache eviction",
        "Two caches get the same requests but use different eviction policies. Once a cache is full, every new key evicts another. Compare their hit ratios.",
    )
};

const ACTIONS: &[ActionKind] = &[ActionKind::new("ask", "Request a key", TargetKind::None)
    .help("Sends a request for the key you choose to both caches.")
    .with_amount(
        Parameter::count("book", "Key", (1, 99), 1).help("The number of the key to request."),
    )];

/// All of them; the lab opens with the first.
const SCENARIOS: &[Scenario] = &[
    Scenario::new("crawler", "Crawler scan")
        .prompt("Users request keys 1 to 8 constantly, but LRU rarely has them. Watch what the crawler leaves in each cache, then increase the cache size."),
    Scenario::new("yesterday", "Shifting working set")
        .run("asked=yesterday")
        .prompt("Keys 1 to 9 were popular yesterday, and LFU still holds them. See how many slots that leaves for today’s five keys."),
    Scenario::new("loop", "Loop larger than the cache")
        .run("asked=loop;right=belady")
        .prompt("With a loop over 11 keys and only 10 slots, LRU misses every time. Add one slot."),
    // A seed under which each policy has about as many hits as on average.
    Scenario::new("popular", "Skewed popularity")
        .run("asked=popular;right=belady;seed=8")
        .prompt("Key 1 is the most popular, and most keys are rarely requested. See how far LRU is from optimal, then try other policies."),
    Scenario::new("shop", "Online store")
        .run("asked=shop;room=3")
        .prompt("With three slots, the crawler pushes lamp and desk out of LRU, and LFU has no room for the winter products."),
    Scenario::new("anomaly", "Belady’s anomaly")
        .run("asked=anomaly;left=fifo;right=lru;room=3")
        .prompt("With three slots, FIFO gets three hits. Add a slot and count again."),
];

/// The troubles that they show, as search finds them.
const SYMPTOMS: &[Symptom] = &[
    Symptom::new("Hit ratio drops while a crawler or backup scans all the data")
        .run("scenario=crawler")
        .observation("LRU evicts hot keys to make room for pages that are read only once."),
    Symptom::new("Cache gets no hits even though the working set almost fits")
        .run("scenario=loop")
        .observation(
            "In a loop over 11 keys with 10 slots, each key is evicted just before it’s needed.",
        ),
];

choices! {
    /// The numbers measured from a completed run.
    pub enum Metric {
        /// Requests that found their key in the left cache.
        LeftHits = ("left-hits", "Left cache hits"),
        /// Requests that didn’t find their key in the left cache.
        LeftMisses = ("left-misses", "Left cache misses"),
        /// Requests that found their key in the right cache.
        RightHits = ("right-hits", "Right cache hits"),
        /// Requests that didn’t find their key in the right cache.
        RightMisses = ("right-misses", "Right cache misses"),
    }
}

const REFERENCES: &[Reference] = &[
    Reference::new(Basis::Published, "FIFO misses for 1 2 3 4 1 2 5 1 2 3 4 5, with three and four slots")
        .source("Belady, Nelson, and Shedler 1969")
        .expected("9, 10")
        .measured("9, 10"),
    Reference::new(Basis::Analytic, "LRU hit ratio for 10,000 Zipf-distributed keys: exponent 0.8 with 100 slots, exponent 1 with 100, and exponent 1 with 1,000")
        .source("Che, Tung, and Wang 2002, approximation evaluated for these values")
        .expected("15.7%, 39.1%, 67.6%")
        .measured("15.5%, 39.0%, 67.6%")
        .tolerance("0.3 percentage points, over 100,000 requests"),
];
