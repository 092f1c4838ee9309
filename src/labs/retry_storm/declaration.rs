//! The lab `retry-storm` as data: scenarios, probes, and what it is checked against.

use super::world::RetryStorm;
use super::{parameters, tasks};
use crate::sim::{Lab, Probe, Reference, Scenario, Symptom};

/// The lab.
pub static LAB: Lab = Lab {
    question: "The trouble lasted one second. Why is the service still down?",
    parameters: parameters::ALL,
    slowed: 1,
    knobs: &["tries"],
    scenarios: SCENARIOS,
    symptoms: SYMPTOMS,
    challenges: tasks::CHALLENGES,
    predictions: tasks::PREDICTIONS,
    #[cfg(not(target_arch = "wasm32"))]
    drills: super::drills::ALL,
    probes: PROBES,
    references: REFERENCES,
    at_stake: Some(&["comes-back"]),
    ..Lab::of::<RetryStorm>(
        "retry-storm",
        "A retry storm",
        "A service stands still for one second, and its clients try again. The cause goes, and the load stays. Change how often they try, and see what brings the service back: waits, a budget, a shorter queue.",
    )
};

/// All of them; the lab opens with the first.
const SCENARIOS: &[Scenario] = &[
    Scenario::new("storm", "One second of trouble")
        .try_first("Customers mean to send 700 requests a second, and their retries drown the service: lower the tries until it comes back."),
    Scenario::new("backoff", "They wait before they try again")
        .run("wait=1s")
        .try_first("A wait of 1 s, then of 2 s, and the same three tries: look when the load reaches its full height."),
    Scenario::new("budget", "A budget for retries")
        .run("budget=10%")
        .try_first("One retry for ten new requests, and still three tries for each: look how little the load rises."),
    Scenario::new("short-queue", "A short queue")
        .run("limit=250")
        .try_first("Only 250 requests may wait, all others are refused at once: look when customers are answered again, then allow 1,000."),
    Scenario::new("long-queue", "A queue with a limit that is too high")
        .run("limit=1000")
        .try_first("The queue has a limit, and nothing is won: look how long a request waits in it, and how long a client does."),
    Scenario::new("layers", "Three layers that each retry")
        .run("layers=3;length=20s")
        .try_first("App, gateway and service try three times each: look how far the load climbs for one second of trouble."),
    Scenario::new("herd", "A thousand clients at once")
        .run("asked=0;crowd=1000;trouble=10s;how=refuses;tries=4;wait=1s")
        .try_first("A thousand clients fail together and come back together, three times: leave all of the wait to chance."),
];

/// The troubles that they show, as search finds them.
const SYMPTOMS: &[Symptom] = &[
    Symptom::new("Service does not recover after a short outage")
        .run("scenario=storm")
        .seen("The cause is gone after a second, and retries keep the service busy with requests that nobody waits for."),
    Symptom::new("Load is several times the usual during an outage")
        .run("scenario=layers")
        .seen("Three layers that try three times each make 27 requests of one."),
    Symptom::new("Spikes of requests at regular intervals after a restart")
        .run("scenario=herd")
        .seen("Clients that failed together wait equally long, and come back together."),
];

const PROBES: &[Probe] = &[
    Probe::new("arriving", "Requests that arrive").help("In the last second, with all retries."),
    Probe::new("in-time", "Answered in time").help("In the last second, before the client gave up."),
    Probe::new("outage", "Time without answers (ms)")
        .help("From the beginning of the trouble until at least half of the customers are answered in time for good, or to the end of the run."),
    Probe::new("lost", "Customers without an answer")
        .help("How many were told that it did not work."),
    Probe::new("peak", "Busiest tenth of a second").help("The most retries that arrived in one."),
    Probe::new("sent", "Sent for 100 new requests")
        .help("Requests with all retries, over the whole run."),
];

const REFERENCES: &[Reference] = &[
    Reference::new("Requests at a database that fails, for one action of a user, if three layers above it try four times each")
        .source("Site Reliability Engineering 2016, chapter 22")
        .published("64"),
    Reference::new("Requests for each one meant, of at most three tries that fail in half of the cases")
        .source("Geometric series: (1 − p³) / (1 − p)")
        .published("1.75")
        .reached("1.75")
        .tolerance("1 %"),
    Reference::new("What arrives from clients that hold back, as a multiple of what the service can do")
        .source("Site Reliability Engineering 2016, chapter 21, with K = 2")
        .published("2.0")
        .reached("2.0")
        .tolerance("3 %"),
];
