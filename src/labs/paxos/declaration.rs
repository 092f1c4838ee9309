//! The lab `paxos` as data, and what it is checked against.

use super::protocol::Paxos;
use super::{parameters, scenarios, tasks};
use crate::sim::search::Limits;
use crate::sim::{Lab, Probe, Reference};

/// The lab.
pub static LAB: Lab = Lab {
    question: "You are the network. Can you get two values chosen?",
    parameters: parameters::ALL,
    knobs: &["adopts", "wait"],
    scenarios: scenarios::ALL,
    symptoms: scenarios::SYMPTOMS,
    challenges: tasks::CHALLENGES,
    predictions: tasks::PREDICTIONS,
    #[cfg(not(target_arch = "wasm32"))]
    drills: super::drills::ALL,
    probes: PROBES,
    references: REFERENCES,
    limits: Limits {
        requests: 0,
        drops: 0,
        ..Limits::USUAL
    },
    ..Lab::of_protocol::<Paxos>(
        "paxos",
        "Paxos: try to get two values chosen",
        "Proposers want different values, acceptors promise and accept, and messages arrive in any order or not at all. Be the network, break a rule, or watch two proposers keep each other from it.",
    )
};

const PROBES: &[Probe] = &[
    Probe::new("chosen", "Chosen").help(
        "0: nothing; 1: red; 2: blue; 3: green; 4: two values. In a log: at the first position.",
    ),
    Probe::new("decided", "Chosen after (ms)")
        .help("How many milliseconds it took until a value was chosen."),
    Probe::new("ballots", "Ballots").help("How many ballots were begun."),
    Probe::new("informed", "Informed")
        .help("How many proposers and learners know in the end what is chosen."),
    Probe::new("filled", "Positions decided")
        .help("How many positions of the log have a chosen value."),
    Probe::new("messages", "Messages").help("How many messages were sent."),
];

const REFERENCES: &[Reference] = &[
    Reference::new("Two proposers with one ballot each, three acceptors, every order of arrival and every loss")
        .source("Lamport 2001, section 2.1")
        .published("only a single value is chosen")
        .reached("the same in all 19,132 states")
        .tolerance("no exception"),
    Reference::new("The same with one rule broken: a proposer proposes its own value, or an acceptor breaks its promise")
        .source("Lamport 2001, section 2.2, which needs both rules")
        .published("two values can be chosen")
        .reached("two are, after 12 steps")
        .tolerance("found"),
    Reference::new("A new leader knows commands 1 to 134, 138 and 139, and hears of proposals for 135 and 140")
        .source("Lamport 2001, section 3")
        .published("proposes 135 and 140 again, and no-ops for 136 and 137"),
];
