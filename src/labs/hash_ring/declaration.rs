//! The lab `hash-ring` as data, and what it is checked against.

use super::setting::last_name;
use super::study::Rings;
use super::world::HashRing;
use super::{parameters, scenarios, tasks};
use crate::sim::{CloseUp, Lab, Probe, Reference};

/// The lab.
pub static LAB: Lab = Lab {
    question: "One node of five fails. How many keys have to move?",
    parameters: parameters::ALL,
    slowed: 3,
    knobs: &["nodes", "vnodes"],
    // Twelve keys show nothing of more.
    close_ups: &[CloseUp::new("nodes", "Nodes", (3, 20))],
    actions: parameters::ACTIONS,
    scenarios: scenarios::ALL,
    symptoms: scenarios::SYMPTOMS,
    challenges: tasks::CHALLENGES,
    predictions: tasks::PREDICTIONS,
    #[cfg(not(target_arch = "wasm32"))]
    drills: super::drills::ALL,
    probes: PROBES,
    references: REFERENCES,
    at_stake: Some(&["least-movement", "copy-up"]),
    nodes: last_name,
    study: Some(|run| Box::new(Rings::new(run))),
    ..Lab::of::<HashRing>(
        "hash-ring",
        "The hash ring",
        "Keys find their nodes on a ring. Let nodes join, leave, fail and grow, and see which keys move, how evenly they are spread, and what modulo, rendezvous, jump and bounded-load hashing do with the same keys.",
    )
};

const PROBES: &[Probe] = &[
    Probe::new("nodes", "Nodes")
        .help("How many nodes there are at the end, also those that have failed."),
    Probe::new("serving", "Nodes that serve")
        .help("How many of them are up and have a weight."),
    Probe::new("moved-permille", "Moved by the last change (‰)")
        .help("The share of keys on another node than before: of the circle for the ring, else of the first 10,000 keys."),
    Probe::new("largest-share-permille", "Largest share (‰)")
        .help("The share of keys that the fullest node serves: of the circle for the ring, else of the first 10,000 keys."),
    Probe::new("variation-permille", "Variation (‰)")
        .help("The standard deviation of the keys per node as a share of the mean, over the first 10,000 keys."),
    Probe::new("without-copy-permille", "Keys without a copy (‰)")
        .help("The share of the first 10,000 keys all of whose copies are on failed nodes; for the ring."),
    Probe::new("hottest-permille", "Hottest node (‰)")
        .help("The largest share of the requests for the first 10,000 keys that one node answers."),
];

const REFERENCES: &[Reference] = &[
    Reference::new("Coefficient of variation of the shares of 1,000 nodes with 1, 10, 100, 1,000 virtual nodes")
        .source("Variance of uniform spacings: √((N−1)/(N·V+1))")
        .published("0.999, 0.316, 0.100, 0.0316")
        .reached("0.9994, 0.3165, 0.0995, 0.0312")
        .tolerance("3 %"),
    Reference::new("Keys that move when a node joins ten, on a ring")
        .source("Karger et al. 1997: 1/(N+1)")
        .published("9.09 %")
        .reached("9.07 %")
        .tolerance("3 % of it, mean of 200 rings"),
    Reference::new("The same with modulo")
        .source("Counting remainders: N/(N+1)")
        .published("90.9 %")
        .reached("91.0 %")
        .tolerance("four standard errors of 10,000 keys"),
    Reference::new("Jump hash buckets of (10863919174838991, 11), (2, 100001), (42, 57), (3735883980, 666)")
        .source("Lamping and Veach 2014, figure 1")
        .published("6, 80343, 43, 361"),
    Reference::new("Redis Cluster slots of somekey and foo{hash_tag}")
        .source("Redis Cluster specification; CLUSTER KEYSLOT")
        .published("11058, 2515"),
    Reference::new("MurmurHash3, verification values of all three variants")
        .source("SMHasher: B0F57EE3, B3ECE62A, 6384BA69")
        .published("B0F57EE3, B3ECE62A, 6384BA69"),
    Reference::new("Ketama’s continuum of libketama’s eight example servers")
        .source("libketama, ketama.c")
        .published("the points and servers of the C program"),
    Reference::new("Largest load under bounded loads")
        .source("Mirrokni, Thorup and Zadimoghaddam 2016")
        .published("⌈(1+ε)·keys/nodes⌉")
        .reached("never more")
        .tolerance("none"),
];
