//! The lab `two-phase-commit` as data, and what it is checked against.

use super::protocol::TwoPhaseCommit;
use super::{parameters, scenarios, tasks};
use crate::sim::search::Limits;
use crate::sim::{CloseUp, Lab, Probe, Reference};

/// The lab.
pub static LAB: Lab = Lab {
    question: "All have voted yes, and the coordinator dies. Who may decide?",
    parameters: parameters::ALL,
    knobs: &["moment", "who", "protocol"],
    close_ups: &[
        // Later everything is decided.
        CloseUp::new("moment", "Crash at", (0, 60_000)),
    ],
    actions: parameters::ACTIONS,
    scenarios: scenarios::ALL,
    symptoms: scenarios::SYMPTOMS,
    challenges: tasks::CHALLENGES,
    predictions: tasks::PREDICTIONS,
    #[cfg(not(target_arch = "wasm32"))]
    drills: super::drills::ALL,
    probes: PROBES,
    references: REFERENCES,
    // Whoever decides by hand can always be wrong; a search has to find what else there is.
    limits: Limits {
        requests: 0,
        ..Limits::USUAL
    },
    plays_first: true,
    ..Lab::of_protocol::<TwoPhaseCommit>(
        "two-phase-commit",
        "Two-phase commit: who is in doubt",
        "One order over several databases that commit together or not at all. Crash any of them, or the checkout that asks them, at any moment: see who is in doubt, which rows stay locked and for how long, and what a third phase changes.",
    )
};

const PROBES: &[Probe] = &[
    Probe::new("outcome", "Outcome")
        .help("0: nobody knows; 1: committed; 2: rolled back; 3: committed here and rolled back there."),
    Probe::new("locked", "Longest lock (ms)")
        .help("For how long others had to wait for a row, in milliseconds; the row that was locked longest."),
    Probe::new("in-doubt", "In doubt at the end")
        .help("Databases that are up and may neither commit nor roll back."),
    Probe::new("messages", "Messages")
        .help("How many messages were sent."),
    Probe::new("forced", "Forced writes")
        .help("How often a node waited for its disk."),
];

const REFERENCES: &[Reference] = &[
    Reference::new("Who is left in doubt, of those who never crashed: one node down after any event, then a second one after any later event")
        .source("Skeen 1981")
        .published("two-phase commit blocks, three-phase commit does not")
        .reached("the same, in six thousand runs")
        .tolerance("no exception"),
    Reference::new("Orders that are committed here and rolled back there when the network splits, between any two sides after any event")
        .source("Skeen and Stonebraker 1983")
        .published("none in two-phase commit, some in three-phase commit")
        .reached("none in two-phase commit; in three-phase commit after one split in eight")
        .tolerance("no exception"),
    Reference::new("Messages and forced writes of a commit with three databases: basic, presumed abort, presumed commit")
        .source("Mohan, Lindsay and Obermarck 1986, sections 2 to 4")
        .published("12 and 7, 12 and 7, 9 and 5")
        .tolerance("exact"),
    Reference::new("States and depth of the TLA+ specifications TwoPhase and TCommit with three resource managers, explored by the search behind “Break it”")
        .source("Gray and Lamport 2006; their specifications, counted by TLC")
        .published("288 states, depth 11; 34 states, depth 7")
        .tolerance("exact"),
];
