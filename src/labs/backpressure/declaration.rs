//! The lab `backpressure` as data: scenarios, probes, and what it is checked against.

use super::setting::PARAMETERS;
use super::tasks::{CHALLENGES, PREDICTIONS};
use super::world::Backpressure;
use crate::sim::{Lab, Probe, Reference, Scenario, Symptom};

/// The lab.
pub static LAB: Lab = Lab {
    question: "The worker still has time left. Why do answers take five times as long as the work?",
    parameters: PARAMETERS,
    slowed: 1,
    knobs: &["load"],
    scenarios: SCENARIOS,
    symptoms: SYMPTOMS,
    challenges: CHALLENGES,
    predictions: PREDICTIONS,
    #[cfg(not(target_arch = "wasm32"))]
    drills: super::drills::ALL,
    probes: PROBES,
    references: REFERENCES,
    ..Lab::of::<Backpressure>(
        "backpressure",
        "A queue, and how busy its worker is",
        "A worker needs 10 ms for a request, and has time left. Make it busier and see what an answer takes then; give the queue a limit, and choose who is refused.",
    )
};

/// All of them; the lab opens with the first.
const SCENARIOS: &[Scenario] = &[
    Scenario::new("eighty", "80 % busy")
        .try_first("The worker has a fifth of its time left, and an answer takes five times as long as the work: make it busier."),
    Scenario::new("half", "50 % busy")
        .run("load=50%")
        .try_first("Half of the time there is nothing to do, and requests wait all the same: look how long, and why."),
    Scenario::new("ninety-five", "95 % busy")
        .run("load=95%")
        .try_first("Look at the queue over time, and then take 5 % of the requests away."),
    Scenario::new("overload", "More than it can do")
        .run("load=120%")
        .try_first("120 requests a second come, and 100 can be done: look at the queue, and then give it a limit."),
    Scenario::new("bounded", "A queue that says no")
        .run("load=120%;limit=50")
        .try_first("There are 50 places, and whoever finds none is refused at once: look what the others get, and then have the oldest refused."),
    Scenario::new("last-first", "Last come, first served")
        .run("load=120%;order=last")
        .try_first("The same overload, and most requests are answered at once: look what becomes of the others."),
    Scenario::new("burst", "Five hundred at once")
        .run("burst=500;length=60s")
        .try_first("Five seconds of work come in one moment: look how long the queue needs to get over it, and then make the worker less busy."),
];

/// The troubles that they show, as search finds them.
const SYMPTOMS: &[Symptom] = &[
    Symptom::new("Response times explode although the CPU is not at 100 %")
        .run("scenario=ninety-five")
        .seen("A worker that is 95 % busy needs twenty times as long for an answer as for the work."),
    Symptom::new("Queue grows without end, and every answer comes too late")
        .run("scenario=overload")
        .seen("More arrives than can be done, and a queue without a limit turns that into minutes of waiting."),
];

const PROBES: &[Probe] = &[
    Probe::new("took", "Mean time to an answer (ms)")
        .help("From arrival to answer, of all requests that were answered."),
    Probe::new("times", "The same, in times of the work").help("1 if nobody ever waits."),
    Probe::new("in-time", "Answered within a second (%)").help("Of all that arrived."),
    Probe::new("refused", "Refused (%)").help("Of all that arrived."),
    Probe::new("waiting", "Waiting at the end").help("Requests in the queue."),
];

const REFERENCES: &[Reference] = &[
    Reference::new("Mean wait of a worker that is 90 % busy, in times of the work: work that varies, and work that is always the same")
        .source("M/M/1 and M/D/1 (Pollaczek and Khinchine)")
        .published("9; 4.5")
        .reached("9.02; 4.46")
        .tolerance("4 %"),
    Reference::new("Share refused with room for 3, 5 and 10 requests, worker included, at 50, 80 and 90 %")
        .source("M/M/1/K")
        .published("6.67 %; 8.88 %; 5.08 %")
        .reached("6.67 %; 9.00 %; 5.16 %")
        .tolerance("4 %"),
    Reference::new("Mean wait with 5 workers at 80 % and 10 at 80 %, in times of the work")
        .source("M/M/c (Erlang C)")
        .published("0.554; 0.205")
        .reached("0.561; 0.208")
        .tolerance("4 %"),
    Reference::new("Requests inside on average, and arrivals a second times their mean time")
        .source("Little 1961")
        .published("equal")
        .reached("equal, in every run whose queue does not grow for ever")
        .tolerance("1 %"),
];
