//! Declaration of the `backpressure` lab: scenarios, metrics, and reference results.

use super::params;
use super::tasks::{CHALLENGES, PREDICTIONS};
use super::world::Backpressure;
use hb_sim::{Basis, Lab, Reference, Scenario, Symptom, choices};

/// The lab.
pub static LAB: Lab = Lab {
    question: "The worker has spare capacity. Why is latency five times the service time?",
    parameters: params::PARAMETERS,
    slowdown: 1,
    key_parameters: &[params::LOAD.id()],
    scenarios: SCENARIOS,
    symptoms: SYMPTOMS,
    challenges: CHALLENGES,
    predictions: PREDICTIONS,
    #[cfg(not(target_arch = "wasm32"))]
    drills: super::drills::ALL,
    references: REFERENCES,
    ..Lab::new::<Backpressure>(
        "backpressure",
        "Backpressure",
        "A worker takes 10 ms per request and has capacity to spare. Raise the load and watch latency climb. Then bound the queue and choose which requests to reject.",
    )
};

/// All of them; the lab opens with the first.
const SCENARIOS: &[Scenario] = &[
    Scenario::new("eighty", "80% utilization")
        .prompt("The worker is idle 20% of the time, yet latency is five times the service time: raise the load."),
    Scenario::new("half", "50% utilization")
        .run("load=50%")
        .prompt("The worker is idle half the time, but requests still queue: see how long they wait, and why."),
    Scenario::new("ninety-five", "95% utilization")
        .run("load=95%")
        .prompt("Watch the queue over time, then reduce the load by 5%."),
    Scenario::new("overload", "Overload")
        .run("load=120%")
        .prompt("The worker receives 120 requests per second and can handle 100: watch the queue grow, then give it a limit."),
    Scenario::new("bounded", "Bounded queue")
        .run("load=120%;limit=50")
        .prompt("The queue holds 50 requests and rejects the rest immediately: check the latency of those it accepts, then reject the oldest instead."),
    Scenario::new("last-first", "LIFO under overload")
        .run("load=120%;order=last")
        .prompt("Under the same overload, most requests now get a fast response: see what happens to the rest."),
    Scenario::new("burst", "Burst of 500 requests")
        .run("burst=500;length=60s")
        .prompt("Five seconds of work arrives at once: see how long the queue takes to drain, then lower the load."),
];

/// The troubles that they show, as search finds them.
const SYMPTOMS: &[Symptom] = &[
    Symptom::new("Latency spikes even though CPU is below 100%")
        .run("scenario=ninety-five")
        .observation("At 95% utilization, latency is 20 times the service time."),
    Symptom::new("Queue grows without bound, and every response is too late")
        .run("scenario=overload")
        .observation(
            "Load exceeds capacity, and an unbounded queue turns the excess into minutes of delay.",
        ),
];

choices! {
    /// The numbers measured from a completed run.
    pub enum Metric {
        /// From arrival to response, over all completed requests.
        MeanLatency = ("took", "Mean latency (ms)"),
        /// 1 if no request ever queues.
        LatencyRatio = ("times", "Latency ÷ service time"),
        /// As a percentage of all requests that arrived.
        InTime = ("in-time", "Served within 1 s (%)"),
        /// As a percentage of all requests that arrived.
        Rejected = ("refused", "Rejected (%)"),
        /// Requests still queued at the end of the run.
        Waiting = ("waiting", "Final queue length"),
    }
}

const REFERENCES: &[Reference] = &[
    Reference::new(Basis::Analytic, "Mean queueing delay at 90% utilization, as a multiple of service time, for variable and constant service times")
        .source("M/M/1 and M/D/1 (Pollaczek and Khinchine)")
        .expected("9; 4.5")
        .measured("9.02; 4.46")
        .tolerance("4%"),
    Reference::new(Basis::Analytic, "Rejection rate with room for 3, 5, and 10 requests (including the one in service), at 50%, 80%, and 90% load")
        .source("M/M/1/K")
        .expected("6.67%; 8.88%; 5.08%")
        .measured("6.67%; 9.00%; 5.16%")
        .tolerance("4%"),
    Reference::new(Basis::Analytic, "Mean queueing delay with 5 and 10 workers at 80% utilization, as a multiple of service time")
        .source("M/M/c (Erlang C)")
        .expected("0.554; 0.205")
        .measured("0.560; 0.208")
        .tolerance("4%"),
    Reference::new(Basis::Analytic, "Mean number of requests in the system vs. arrival rate × mean latency")
        .source("Little 1961")
        .expected("equal")
        .measured("within 0.05% in the 5 scenarios with a stable queue")
        .tolerance("1%"),
];
