//! Declaration of the `logical-clocks` lab and the references it is validated against.

use super::LogicalClocks;
use hb_sim::{Basis, Config, Lab, Metric, Reference};

/// The lab declaration.
pub static LAB: Lab = Lab {
    question: "If you can’t trust clocks, how do you tell which event came first?",
    parameters: super::params::ALL,
    actions: super::params::ACTIONS,
    scenarios: super::scenarios::ALL,
    symptoms: super::scenarios::SYMPTOMS,
    challenges: super::tasks::CHALLENGES,
    predictions: super::tasks::PREDICTIONS,
    #[cfg(not(target_arch = "wasm32"))]
    drills: super::drills::ALL,
    metrics: METRICS,
    references: REFERENCES,
    // The outcome text describes happens-before, which doesn't depend on the timestamps.
    headline_invariants: Some(&[]),
    nodes: |config| u16::try_from(process_count(config)).unwrap_or(2),
    playback_first: true,
    ..Lab::new::<LogicalClocks>(
        "logical-clocks",
        "Logical clocks",
        "Draw a space-time diagram of events and messages for two to six processes, with Lamport, vector, or hybrid timestamps. See which events happened before which, and how much of that each kind of timestamp captures.",
    )
};

/// Returns the configured number of processes.
pub(super) fn process_count(config: &Config) -> usize {
    config.count("processes")
}

const METRICS: &[Metric] = &[
    Metric::new("events", "Events")
        .help("Number of events. Everything a process does within one millisecond counts as one event."),
    Metric::new("ordered-pairs", "Ordered pairs")
        .help("Pairs of events in which one happened before the other."),
    Metric::new("concurrent-pairs", "Concurrent pairs")
        .help("Pairs of events in which neither happened before the other."),
    Metric::new("lamport-false-orders", "False orderings (Lamport)")
        .help("Concurrent pairs with different Lamport timestamps, so one event appears to come first."),
    Metric::new("lamport-against-time", "Lamport inversions").help(
        "Concurrent pairs in which the event with the lower Lamport timestamp is later in true time.",
    ),
    Metric::new("hybrid-false-orders", "False orderings (HLC)")
        .help("Concurrent pairs with different hybrid timestamps."),
    Metric::new("longest-path", "Longest causal path")
        .help("Number of events on the longest causal path, which equals the highest Lamport timestamp."),
];

const REFERENCES: &[Reference] = &[
    Reference::new(
        Basis::Internal,
        "Event pairs in ShiViz’s facebook.log, imported and replayed",
    )
    .source("Our own count of a ShiViz example log (Beschastnikh et al. 2016)")
    .expected("47 events, 1,013 ordered and 68 concurrent pairs")
    .measured("47 events, 1,013 ordered and 68 concurrent pairs"),
    Reference::new(
        Basis::Internal,
        "Event pairs in simple-reliable-broadcast.log, imported and replayed",
    )
    .source("Our own count of a ShiViz example log (Beschastnikh et al. 2016)")
    .expected("39 events, 546 ordered and 195 concurrent pairs")
    .measured("39 events, 546 ordered and 195 concurrent pairs"),
    Reference::new(
        Basis::Analytic,
        "Hybrid logical clock timestamps for eight events, including four receives",
    )
    .source("Kulkarni et al. 2014, algorithm in figure 5")
    .expected("(5,0) (6,0) (10,6) (10,7) (10,8) (10,100) (11,0) (11,1)")
    .measured("(5,0) (6,0) (10,6) (10,7) (10,8) (10,100) (11,0) (11,1)"),
];
