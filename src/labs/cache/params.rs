//! The lab's parameters.

use hb_sim::{Choice, Parameter};

pub(super) const PARAMETERS: &[Parameter] = &[
    Parameter::count("room", "Cache size", (1, 20), 10).help("How many keys each cache holds."),
    Parameter::choice("left", "Left policy", POLICIES, 0)
        .help("Which key the left cache evicts to make room for a new one."),
    Parameter::choice("right", "Right policy", POLICIES, 1)
        .help("Which key the right cache evicts to make room for a new one."),
    Parameter::choice("asked", "Access pattern", ASKED, 0)
        .help("Which keys are requested, and in what order."),
];

const POLICIES: &[Choice] = &[
    Choice::new("lru", "LRU").help("Evicts the least recently used key."),
    Choice::new("lfu", "LFU").help("Evicts the key with the fewest requests since it was inserted."),
    Choice::new("fifo", "FIFO").help("Evicts the oldest key."),
    Choice::new("sieve", "SIEVE")
        .help("A hit marks a key as visited. A hand moves from oldest to newest, clearing marks, and evicts the first unmarked key."),
    Choice::new("clock", "CLOCK")
        .help("Like SIEVE, but the hand cycles through fixed slots, so new keys are mixed in with old ones."),
    Choice::new("belady", "Belady (optimal)")
        .help("Evicts the key whose next request is furthest away. This requires knowing the future, so it’s an upper bound on the hit ratio."),
];

const ASKED: &[Choice] = &[
    Choice::new("crawler", "hot keys and a crawler")
        .help("Users cycle through eight keys. Three times, a crawler scans ten keys that users never request."),
    Choice::new("yesterday", "shifting working set")
        .help("Three passes over nine keys, then eight passes over five different keys."),
    Choice::new("loop", "loop over 11 keys").help("Seven passes over 11 keys, always in the same order."),
    Choice::new("popular", "Zipf distribution")
        .help("80 requests for 50 keys. Key 1 is the most popular, key 2 is requested half as often, key 3 a third as often, and so on."),
    Choice::new("shop", "online store")
        .help("The chapter’s example: lamp and desk, a crawler, lamp and desk again, then winter demand for sled and skates."),
    Choice::new("anomaly", "Belady’s anomaly")
        .help("Twelve requests for five keys: 1 2 3 4 1 2 5 1 2 3 4 5."),
];
