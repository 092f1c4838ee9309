//! The lab `election` as data, and what it is checked against.

use super::setting::Election;
use super::{parameters, scenarios, tasks};
use crate::sim::{CloseUp, Lab, Probe, Reference};

/// The lab.
pub static LAB: Lab = Lab {
    question: "Can two nodes both be sure that they lead?",
    parameters: parameters::ALL,
    knobs: &["algorithm", "lease"],
    close_ups: &[
        // Of five nodes, of which the highest is dead.
        CloseUp::new("notices", "Who notices", (1, 4)),
    ],
    at_stake: Some(&["one-is-obeyed", "somebody-leads", "done-stays"]),
    actions: parameters::ACTIONS,
    scenarios: scenarios::ALL,
    symptoms: scenarios::SYMPTOMS,
    challenges: tasks::CHALLENGES,
    predictions: tasks::PREDICTIONS,
    #[cfg(not(target_arch = "wasm32"))]
    drills: super::drills::ALL,
    probes: PROBES,
    references: REFERENCES,
    ..Lab::of_protocol::<Election>(
        "election",
        "Elections, and two leaders at once",
        "Nodes that have lost their leader find another one: by the bully algorithm, on a ring, or by a majority under epochs, with a lease or without. Crash them in the middle, count the messages, and cut the network in two to see who is still obeyed.",
    )
};

const PROBES: &[Probe] = &[
    Probe::new("acting", "Leaders that are obeyed")
        .help("How many nodes act as leader when the run ends."),
    Probe::new("believers", "Nodes that believe to lead")
        .help("How many nodes believe that they lead when the run ends, whether they are obeyed or not."),
    Probe::new("leader", "Who leads")
        .help("The number of the node that acts as leader when the run ends; 0 if there is none or more than one."),
    Probe::new("contest", "Messages until it is decided")
        .help("Messages of elections without the announcement of the winner; those to dead nodes count."),
    Probe::new("messages", "Messages of elections")
        .help("The same with the announcement. Signs of life, receipts and writes are not counted."),
    Probe::new("done", "Writes that are done")
        .help("How many writes a leader called done."),
];

const REFERENCES: &[Reference] = &[
    Reference::new("Messages with ids on a ring of 3, 4, 5 and 6 nodes that all start, averaged over every order of the ring; and the best and the worst order up to 16 nodes")
        .source("Chang and Roberts 1979")
        .published("n(1 + 1/2 + … + 1/n) on average; n(n + 1)/2 at worst"),
    Reference::new("Messages of a bully election among 2 to 16 nodes whose highest is dead, whoever notices it")
        .source("Garcia-Molina 1982, the algorithm; counted in chapter 11")
        .published("n − 1 at best, when the second-highest notices; n² − n − 1 at worst, when the lowest does"),
    Reference::new("States of a ring election among 3 nodes, whoever starts it, and the longest way to one of them")
        .source("TLA+ examples, ChangRoberts (Merz), as explored by TLC")
        .published("137 states, depth 10")
        .reached("137 states, depth 10"),
];
