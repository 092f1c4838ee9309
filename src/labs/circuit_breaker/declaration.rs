//! The lab `circuit-breaker` as data: scenarios, probes, and what it is checked against.

use super::setting::PARAMETERS;
use super::tasks::{CHALLENGES, PREDICTIONS};
use super::world::Chain;
use crate::sim::{CloseUp, Lab, MS, Probe, Reference, Scenario, Symptom};

/// The lab.
pub static LAB: Lab = Lab {
    question: "One page in five needs the service that hangs. Why does no page load at all?",
    parameters: PARAMETERS,
    slowed: 2,
    knobs: &["timeout", "bulkhead", "breaker"],
    close_ups: &[CloseUp::new(
        "pause",
        "Stays open for",
        (500 * MS, 10_000 * MS),
    )],
    scenarios: SCENARIOS,
    symptoms: SYMPTOMS,
    challenges: CHALLENGES,
    predictions: PREDICTIONS,
    #[cfg(not(target_arch = "wasm32"))]
    drills: super::drills::ALL,
    probes: PROBES,
    references: REFERENCES,
    at_stake: Some(&["stays-there"]),
    ..Lab::of::<Chain>(
        "circuit-breaker",
        "Timeout, bulkhead and breaker",
        "Three services call each other in a chain, and the last one hangs. Watch the workers run out from the far end; then limit how long, how many and how often it is asked.",
    )
};

/// All of them; the lab opens with the first.
const SCENARIOS: &[Scenario] = &[
    Scenario::new("hangs", "One service hangs")
        .try_first("Only delivery is broken, and all three have stopped: pull the wall in product, a bulkhead, to the left."),
    Scenario::new("timeout", "A timeout of 2 s")
        .run("timeout=2s")
        .try_first("Every call ends now, and the queue grows all the same: find the longest timeout that keeps the shop alive."),
    Scenario::new("bulkhead", "A bulkhead of 20")
        .run("timeout=2s;bulkhead=20")
        .try_first("At most 20 workers wait, and the others serve pages: look how many customers still wait in vain, and switch the breaker on."),
    Scenario::new("breaker", "A breaker opens and closes")
        .run("scenario=bulkhead;breaker=on;well=8s")
        .picture("time")
        .try_first("Delivery hangs for 8 s: look who waits while the breaker is open, and when the dates come back."),
    Scenario::new("breaker-alone", "A breaker, and nothing else")
        .run("breaker=on")
        .picture("time")
        .try_first("The breaker stays closed while the shop stops, because a call that never ends never fails: give it a timeout."),
    Scenario::new("defaults", "Resilience4j’s default values")
        .run("timeout=1s;bulkhead=25;breaker=on;window=100;minimum=100;pause=60s;trials=10;well=4s;length=70s")
        .picture("time")
        .try_first("Delivery hangs for 4 s, and the dates are gone for a minute: switch the breaker off, and compare."),
];

/// The troubles that they show, as search finds them.
const SYMPTOMS: &[Symptom] = &[
    Symptom::new("Thread pool exhausted: one slow dependency takes the whole site down")
        .run("scenario=hangs")
        .seen(
            "Callers keep their workers while they wait, and the chain fills up from its far end.",
        ),
    Symptom::new("Circuit breaker never opens although the dependency hangs")
        .run("scenario=breaker-alone")
        .seen("A breaker counts calls that have ended, and without a timeout none does."),
    Symptom::new("A circuit breaker opens, tries again, and closes")
        .run("scenario=breaker")
        .seen(
            "While it is open nobody waits; a few trials find out that the service is well again.",
        ),
    Symptom::new("Circuit breaker stays open after the service has recovered")
        .run("scenario=defaults")
        .seen("An open breaker does not ask, so four seconds of trouble become a minute."),
];

const PROBES: &[Probe] = &[
    Probe::new("pages", "Pages that went out").help("With their date or without."),
    Probe::new("held", "Workers held at the end").help("Those of product that wait for delivery."),
    Probe::new("queued", "Pages queued at the end")
        .help("They have no worker in web or in product."),
    Probe::new("timed-out", "Pages that waited out the timeout")
        .help("They went out late, and without their date."),
    Probe::new("needless", "Dates refused needlessly")
        .help("By bulkhead or breaker, when delivery was well again."),
    Probe::new("opened", "Times the breaker opened").help("Also after trials that failed."),
];

const REFERENCES: &[Reference] = &[
    Reference::new("A breaker with default settings before a service that dies: failures until it opens, its pause, trials until it opens again")
        .source("Resilience4j 2, CircuitBreakerConfig")
        .published("50 of 100; 60 s; 10")
        .reached("50 of 100; 60.01 s, at the next call; 10")
        .tolerance("one call’s distance, 10 ms"),
    Reference::new("The state after each result, with a minimum of 5 and 50 %: fails, fails, fails, ok, ok; and ok, ok, ok, fails, fails, fails")
        .source("Resilience4j, CircuitBreakerStateMachineTest")
        .published("closed until the last of each, then open"),
    Reference::new("Share of random calls that a bulkhead refuses: 2 and 5 places where 2 are needed on average, 10 where 10 are")
        .source("Erlang 1917 (Erlang B)")
        .published("40.0 %; 3.67 %; 21.5 %")
        .reached("40.2 %; 3.66 %; 21.5 %")
        .tolerance("5 %"),
    Reference::new("Pages a second from 100 workers, if each page holds one for 30 ms and every fifth for 2 s more")
        .source("Little 1961")
        .published("232.6")
        .reached("232.3")
        .tolerance("2 %"),
];
