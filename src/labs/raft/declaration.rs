//! The lab `raft` as data, and what it is checked against.

use super::{Raft, parameters, scenarios, tasks};
use crate::sim::search::Limits;
use crate::sim::{Former, Lab, Probe, Reference};

/// The lab.
pub static LAB: Lab = Lab {
    question: "The leader dies in the middle of a write. What becomes of the write?",
    version: 2,
    former: FORMER,
    parameters: parameters::ALL,
    knobs: &["servers", "spread"],
    actions: parameters::ACTIONS,
    scenarios: scenarios::ALL,
    symptoms: scenarios::SYMPTOMS,
    challenges: tasks::CHALLENGES,
    predictions: tasks::PREDICTIONS,
    #[cfg(not(target_arch = "wasm32"))]
    drills: super::drills::ALL,
    probes: PROBES,
    references: REFERENCES,
    // What is lost may as well be late, so that losses need not be tried.
    limits: Limits {
        drops: 0,
        requests: 0,
        ..Limits::USUAL
    },
    plays_first: true,
    ..Lab::of_protocol::<Raft>(
        "raft",
        "Raft: one log, agreed on",
        "Servers elect a leader, and the leader copies its log to them. Crash it, cut the network, let clients write and read, and see which entries are safe and why; switch a rule off, and see what it was for.",
    )
};

/// In version 1 only the heartbeats that were due renewed a lease.
const FORMER: &[Former] = &[Former {
    until: 1,
    parameter: "read",
    was: "lease",
    is: "beats",
}];

const PROBES: &[Probe] = &[
    Probe::new("leader", "Leader")
        .help("The number of the server that leads at the end; 0 for none."),
    Probe::new("leaders", "Leaders at once")
        .help("How many servers believe at the end that they lead."),
    Probe::new("term", "Term").help("The highest term that a server has reached."),
    Probe::new("elected", "Elections won").help("How often a server became leader."),
    Probe::new("elected-us", "Elected after (µs)")
        .help("When the last leader was elected, in microseconds; 0 if there was none."),
    Probe::new("committed", "Committed entries")
        .help("Up to where a server knows the log to be committed at the end."),
    Probe::new("writes", "Answered writes").help("Writes whose clients heard that they are done."),
    Probe::new("slowest-us", "Slowest answer (µs)")
        .help("The longest time that an answered operation took, in microseconds."),
    Probe::new("last-read", "Last value read")
        .help("What the last finished read returned; 0 for nothing."),
    Probe::new("stale-reads", "Stale reads")
        .help("Reads that missed what a client knew before they began."),
    Probe::new("copies", "Copies of a command")
        .help("How often the same command stands in the leader’s log at the end."),
    Probe::new("refusals", "Refusals")
        .help("How often a follower told a leader that it lacks the entry before."),
    Probe::new("snapshots", "Snapshots sent").help("Snapshots that reached a follower."),
    Probe::new("messages", "Messages").help("How many messages were sent."),
];

const PAPER_16: &str = "Ongaro and Ousterhout 2014 (USENIX ATC), figure 16";
const THESIS: &str = "Ongaro 2014, chapter 9";

const REFERENCES: &[Reference] = &[
    Reference::new("Votes that split: 4 of 5 servers up, a message takes 1 %, 10 % or 20 % of the timeouts' spread; 10,000 elections each")
        .source(THESIS)
        .published("0.059 %, 5.23 % and 18.08 %")
        .reached("0.04 %, 5.63 % and 18.80 %")
        .tolerance("4 standard errors"),
    Reference::new("Mean time until a leader is elected over a wide area (one way 30 to 40 ms, timeouts 300 to 600 ms), 5 and 4 of 5 servers up; 3,000 elections each")
        .source(THESIS)
        .published("430.0 and 468.7 ms")
        .reached("430.2 and 471.3 ms")
        .tolerance("2 %"),
    Reference::new("Median time without a leader on a local network after a crash, timeouts 150 to 200 and 150 to 300 ms; 2,000 crashes each")
        .source(PAPER_16)
        .published("146.5 and 171.3 ms")
        .reached("153.0 and 179.0 ms")
        .tolerance("7 %"),
    Reference::new("Which index a majority has reached, and how a vote stands: 38 cases of etcd's own tests")
        .source("etcd-io/raft, quorum/testdata")
        .published("38 answers")
        .reached("the same 38"),
    Reference::new("Followers with the six logs of figure 7, led by its leader for term 8")
        .source("Ongaro and Ousterhout 2014 (extended version), figure 7")
        .published("all logs become the leader's")
        .reached("all six"),
    Reference::new("An entry on a majority that is overwritten, as in figure 8, with and without the rule of section 5.4.2")
        .source("Ongaro and Ousterhout 2014 (extended version), figure 8")
        .published("it is lost; committed only without the rule"),
    Reference::new("The paper's five safety properties and fresh reads, after every event of 1,000 runs with 150,000 random crashes, restarts, drops, reorderings and partitions; then with each rule off")
        .source("Ongaro and Ousterhout 2014 (extended version), figure 3")
        .published("they always hold")
        .reached("no violation; with any rule off there is one")
        .tolerance("no exception"),
];
