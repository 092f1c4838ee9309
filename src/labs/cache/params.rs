//! The lab's parameters.

use super::shelf::Policy;
use hb_sim::{Parameter, choices, parameters};

parameters! {
    ROOM: usize = Parameter::count("room", "Cache size", (1, 20), 10).help("How many keys each cache holds.");
    LEFT: Policy = Parameter::choice("left", "Left policy", Policy::Lru.as_default())
        .help("Which key the left cache evicts to make room for a new one.");
    RIGHT: Policy = Parameter::choice("right", "Right policy", Policy::Lfu.as_default())
        .help("Which key the right cache evicts to make room for a new one.");
    ASKED: Workload = Parameter::choice("asked", "Access pattern", Workload::Crawler.as_default())
        .help("Which keys are requested, and in what order.");
}

choices! {
    /// The options for “Access pattern”.
    pub enum Workload {
        /// Users cycle through eight keys. Three times, a crawler scans ten keys that users never
        /// request.
        Crawler = ("crawler", "hot keys and a crawler"),
        /// Three passes over nine keys, then eight passes over five different keys.
        Yesterday = ("yesterday", "shifting working set"),
        /// Seven passes over 11 keys, always in the same order.
        Loop = ("loop", "loop over 11 keys"),
        /// 80 requests for 50 keys. Key 1 is the most popular, key 2 is requested half as often,
        /// key 3 a third as often, and so on.
        Popular = ("popular", "Zipf distribution"),
        /// The chapter’s example: lamp and desk, a crawler, lamp and desk again, then winter demand
        /// for sled and skates.
        Shop = ("shop", "online store"),
        /// Twelve requests for five keys: 1 2 3 4 1 2 5 1 2 3 4 5.
        Anomaly = ("anomaly", "Belady’s anomaly"),
    }
}
