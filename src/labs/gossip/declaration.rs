//! The lab `gossip` as data: scenarios, probes, and what it is checked against.

use super::setting::PARAMETERS;
use super::tasks::{CHALLENGES, PREDICTIONS};
use super::world::Gossip;
use crate::sim::{Lab, Probe, Reference, Scenario, Symptom};

/// The lab.
pub static LAB: Lab = Lab {
    question: "Everybody who hears the news passes it on. Why do some never hear it?",
    parameters: PARAMETERS,
    slowed: 1,
    knobs: &["stop", "way"],
    scenarios: SCENARIOS,
    symptoms: SYMPTOMS,
    challenges: CHALLENGES,
    predictions: PREDICTIONS,
    #[cfg(not(target_arch = "wasm32"))]
    drills: super::drills::ALL,
    probes: PROBES,
    references: REFERENCES,
    plays_first: true,
    ..Lab::of::<Gossip>(
        "gossip",
        "Gossip: who hears last",
        "One node of a thousand has news, and in each round whoever has it calls somebody at random. See how quickly most of them know, how long the last few take, and who is left out when the nodes tire of telling.",
    )
};

/// All of them; the lab opens with the first. Without losses, their seed gives about the mean of many runs.
const SCENARIOS: &[Scenario] = &[
    Scenario::new("rumour", "A rumour dies out")
        .run("seed=88")
        .try_first("A node stops after two calls in a row to nodes that knew, and the hollow ones never hear: play it, then allow more tries in vain."),
    Scenario::new("push", "Nobody stops")
        .run("scenario=rumour;stop=0")
        .try_first("Ten doublings would be enough for 1,000 nodes: play it, and look where the other rounds go."),
    Scenario::new("pull", "The last ones ask")
        .run("scenario=rumour;stop=0;way=pull")
        .picture("left")
        .try_first("Pull begins no faster than push: look how each of them ends, and then take ten times the nodes."),
    Scenario::new("lossy", "Half of the calls are lost")
        .run("scenario=rumour;stop=0;loss=50%")
        .try_first("Nobody repeats a call or notices that it was lost, and everybody hears all the same: look what it costs in rounds, five of them by bad luck at the start."),
    Scenario::new("large", "More tries, more nodes")
        .run("scenario=rumour;stop=5;nodes=10000")
        .try_first("Five tries in vain reach nearly 99.9 %, which sounds like everybody: see how many of 10,000 are left."),
    Scenario::new("repaired", "Anti-entropy finds the rest")
        .run("scenario=rumour;stop=1;repair=30")
        .try_first("The rumour dies early, and every 30 rounds each node compares notes with another: look what one comparison leaves."),
];

/// The troubles that they show, as search finds them.
const SYMPTOMS: &[Symptom] = &[
    Symptom::new("A few nodes never get an update that was gossiped")
        .run("scenario=rumour")
        .seen("Nodes stop passing on what everybody seems to know, and nobody has called the last few."),
    Symptom::new("Gossip reaches most nodes quickly, and the last ones late")
        .run("scenario=push")
        .seen("Towards the end nearly every call goes to a node that knows already."),
];

const PROBES: &[Probe] = &[
    Probe::new("rounds", "Rounds").help("Until the last node that hears the news has heard it."),
    Probe::new("left-out", "Nodes that never hear")
        .help("The residue, when nobody tells any more."),
    Probe::new("left-out-share", "The same (%)").help("Of all nodes."),
    Probe::new("copies", "Copies per 100 nodes")
        .help("How often the news arrived somewhere, needed or not; to the nearest ten."),
];

const REFERENCES: &[Reference] = &[
    Reference::new(
        "Share of 1,000 nodes that never hear a pushed rumour, with 1, 2 and 3 tries in vain",
    )
    .source("Demers and others 1987, table 1")
    .published("18 %; 3.7 %; 1.1 %")
    .reached("17.5 %; 3.65 %; 1.06 %")
    .tolerance("8 % of the figure, over 300 runs"),
    Reference::new("Copies per node in the same runs")
        .source("Demers and others 1987, table 1")
        .published("1.7; 3.3; 4.5")
        .reached("1.74; 3.30; 4.53")
        .tolerance("3 %"),
    Reference::new("Rounds until push has reached all of 100 and of 1,000 nodes")
        .source("Pittel 1987: log₂ n + ln n + O(1)")
        .published("11.2 and 16.9, plus a constant")
        .reached("12.3 and 17.9")
        .tolerance("the constant is the same within half a round, and below 2"),
];
