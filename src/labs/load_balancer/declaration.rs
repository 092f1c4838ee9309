//! Declaration of the `load-balancer` lab: scenarios, metrics, and reference results.

use super::params;
use super::tasks::{CHALLENGES, PREDICTIONS};
use super::world::LoadBalancer;
use hb_sim::{Basis, Lab, ParameterOverride, Reference, Scenario, Symptom, choices};

/// The lab.
pub static LAB: Lab = Lab {
    question: "Every server gets the same number of requests. Why do some requests take 15 times as long?",
    parameters: params::PARAMETERS,
    slowdown: 10,
    key_parameters: &[params::SLOW.id(), params::REPORTS.id(), params::LOWER.id()],
    inline_overrides: &[ParameterOverride::new(
        params::SLOW,
        "Slowdown of server d",
        (1, 10),
    )],
    scenarios: SCENARIOS,
    symptoms: SYMPTOMS,
    challenges: CHALLENGES,
    predictions: PREDICTIONS,
    #[cfg(not(target_arch = "wasm32"))]
    drills: super::drills::ALL,
    references: REFERENCES,
    // The outcome compares two rules, of which one is nearly always the worse.
    headline_invariants: Some(&[]),
    ..Lab::new::<LoadBalancer>(
        "load-balancer",
        "Load balancing",
        "Two identical server pools get the same requests but use different load balancing policies. Slow down a server, make it fail, or let load reports go stale, and watch where requests queue up.",
    )
};

/// All of them; the lab opens with the first.
const SCENARIOS: &[Scenario] = &[
    Scenario::new("slow-disk", "Slow server")
        .prompt("Server d is five times slower, but round robin still sends it every fourth request. Slow it down further, then make it healthy."),
    // A seed under which five minutes come near the means of much longer runs.
    Scenario::new("two-choices", "Power of two choices")
        .run("upper=random;lower=two;servers=10;work=100ms;slow=1;rate=90;traffic=random;length=300s;seed=5")
        .prompt("Ten healthy servers run at 90% utilization. See how much latency drops when the load balancer compares two of them, and how little it gains by comparing all ten."),
    Scenario::new("old-counts", "Stale load reports")
        .run("scenario=two-choices;upper=fewest;reports=1s")
        .prompt("For a full second, every request goes to the few servers that last reported the lowest load. Shorten the report interval until least connections wins again."),
    Scenario::new("fast-errors", "Fast-failing server")
        .run("scenario=two-choices;upper=turns;lower=fewest;rate=80;fails=on;length=60s")
        .prompt("Server j returns errors immediately, so it almost never has a request in flight. Compare the number of failures in the two pools."),
    Scenario::new("one-queue", "Shared queue")
        .run("scenario=two-choices;upper=fewest;lower=queue")
        .prompt("Even with fresh load data, a request can get stuck behind a slow one. See what you gain by assigning requests only when a server is idle."),
];

/// The troubles that they show, as search finds them.
const SYMPTOMS: &[Symptom] = &[
    Symptom::new("High p99 latency even though round robin spreads requests evenly")
        .run("scenario=slow-disk")
        .observation("A slow server keeps getting its full share of requests, so its queue grows."),
    Symptom::new("Load spikes move from server to server, overwhelming the least loaded one")
        .run("scenario=old-counts")
        .observation("A stale load report sends every request to the same server."),
    Symptom::new("Least connections sends the most traffic to a failing server")
        .run("scenario=fast-errors")
        .observation("A server that fails fast has the fewest requests in flight."),
];

choices! {
    /// The numbers measured from a completed run.
    pub enum Metric {
        /// Time from arrival to a successful response in the top pool.
        UpperMean = ("upper-mean", "Top pool mean latency (ms)"),
        /// Time from arrival to a successful response in the bottom pool.
        LowerMean = ("lower-mean", "Bottom pool mean latency (ms)"),
        /// The top pool’s mean latency divided by the bottom pool’s.
        Times = ("times", "Latency ratio (top / bottom)"),
        /// The slowest successful response in the top pool.
        UpperWorst = ("upper-worst", "Top pool max latency (ms)"),
        /// Requests sent to the last server in the bottom pool.
        LowerLast = ("lower-last", "Requests to the last server"),
        /// Requests that failed in the bottom pool.
        LowerFailed = ("lower-failed", "Bottom pool errors"),
    }
}

const REFERENCES: &[Reference] = &[
    Reference::new(Basis::Published, "Mean latency, as a multiple of service time, with two choices among 100 servers at 50%, 70%, and 90% utilization")
        .source("Mitzenmacher 2001, simulations of the supermarket model")
        .expected("1.267; 1.620; 2.645")
        .measured("1.275; 1.627; 2.662")
        .tolerance("1%"),
    Reference::new(Basis::Analytic, "Fraction of bins with at least 1, 2, and 3 balls when each of n balls goes into the emptier of two random bins out of n")
        .source("Mitzenmacher 1996, limit for large n")
        .expected("76.16%; 22.95%; 0.89%")
        .measured("76.37%; 22.72%; 0.92%")
        .tolerance("0.3 percentage points, with 30,000 bins"),
    Reference::new(Basis::Analytic, "Fraction of requests that wait in a shared queue for 5 and 10 servers at 80% utilization")
        .source("M/M/c (Erlang C)")
        .expected("55.4%; 40.9%")
        .measured("56.1%; 41.7%")
        .tolerance("1.5 percentage points"),
];
