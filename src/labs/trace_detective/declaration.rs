//! The lab `trace-detective` as data: scenarios, probes, and what it is checked against.

use super::setting::PARAMETERS;
use super::tasks::{CHALLENGES, PREDICTIONS};
use super::world::Inquiry;
use crate::sim::{Lab, Probe, Reference, Scenario, Symptom};

/// The lab.
pub static LAB: Lab = Lab {
    question: "Checkouts are late, and one service is the reason. Which one, and what is wrong with it?",
    parameters: PARAMETERS,
    slowed: 1,
    knobs: &["service", "fault", "accuse"],
    scenarios: SCENARIOS,
    symptoms: SYMPTOMS,
    challenges: CHALLENGES,
    predictions: PREDICTIONS,
    #[cfg(not(target_arch = "wasm32"))]
    drills: super::drills::ALL,
    probes: PROBES,
    references: REFERENCES,
    at_stake: Some(&["right"]),
    ..Lab::of::<Inquiry>(
        "trace-detective",
        "Find the fault in the shop",
        "One of five services has one of nine faults. Traces are free; charts, a split and the logs cost minutes. Name the culprit, and take the next case.",
    )
};

/// All of them; the lab opens with the first. Their words tell no more than the first trace does.
const SCENARIOS: &[Scenario] = &[
    Scenario::new("gap", "A gap")
        .run("seed=4")
        .try_first("A long call to a quick service is a hot key, a flood, pauses or lost packets: press Charts, Split or Logs to see which."),
    Scenario::new("long-bar", "A long bar")
        .run("seed=1")
        .try_first("This time the service admits that it took long: pull the point to a quick checkout, and find what the slow ones have in common."),
    Scenario::new("many-bars", "More than one bar")
        .run("seed=14")
        .try_first("No call is long, and the checkout is late all the same: look whether traces alone can solve it."),
    Scenario::new("no-gap", "Another tracing library")
        .run("seed=15;spans=arrival")
        .try_first("Here a span begins when the call arrives, so to read the waterfall by its gaps fails: find out whether the long bar is work."),
    Scenario::new("pager", "14:03, from the chapter")
        .run("case=chapter;seed=144;percentile=88")
        .try_first("The chapter’s incident: take all three looks, and see which of them would have misled you."),
];

/// The troubles that they show, as search finds them.
const SYMPTOMS: &[Symptom] = &[
    Symptom::new("The caller measures a slow call, and the service says it was fast")
        .run("scenario=gap")
        .seen("The time goes where neither has a stopwatch: into a line, a pause or the network."),
    Symptom::new("A long span in a trace, and the profiler finds no slow code")
        .run("scenario=no-gap")
        .seen("A span that begins on arrival does not tell waiting from work."),
];

const PROBES: &[Probe] = &[
    Probe::new("late", "Late checkouts (%)").help("Answered after more than 250 ms."),
    Probe::new("failed", "Failed checkouts (%)").help("Refused, or given up after three attempts."),
    Probe::new("stock-busy", "How busy stock is (%)").help("The mean of its eight shards."),
    Probe::new("stock-span", "The span of stock (ms)").help("In the trace that is open."),
    Probe::new("minutes", "Minutes of search").help("Of all looks together."),
    Probe::new("solved", "Solved")
        .help("1 if the service and the fault were named rightly at the first try."),
];

const REFERENCES: &[Reference] = &[
    Reference::new("Cases that a fixed procedure solves within five minutes, from what the pictures show: nine faults in five services, four seeds each")
        .source("The chapter’s comparisons")
        .published("all 180")
        .reached("all 180"),
    Reference::new("Mean wait at a shard of cart, which is 25 % busy, and at one of stock that is 40 % busy")
        .source("M/G/1 (Pollaczek and Khinchine)")
        .published("1.72 ms; 6.67 ms")
        .reached("1.70 ms; 6.16 ms. The second is not met: the formula takes calls to come at random, and two lines before stock space them out. The same calls without those lines wait 6.55 ms")
        .tolerance("5 %"),
    Reference::new("A shard gets 60 calls a second and can do 50: checkouts that fail, mean wait there, and how busy the service is")
        .source("The chapter’s incident")
        .published("5 %; 445 ms; 47.5 %")
        .reached("4.92 %; 449 ms; 47.6 %")
        .tolerance("5 %"),
    Reference::new("Calls for 100 customers, and customers who get nothing, where 80 % of up to three attempts fail")
        .source("Geometric series")
        .published("244; 51.2")
        .reached("243.7; 51.4")
        .tolerance("2 %"),
];
