//! Declaration of the `trace-detective` lab: scenarios, metrics, and reference results.

use super::params;
use super::tasks::{CHALLENGES, PREDICTIONS};
use super::world::Inquiry;
use hb_sim::{Basis, Lab, Reference, Scenario, Symptom, choices};

/// The lab.
pub static LAB: Lab = Lab {
    question: "One service is slowing down checkouts. Which one, and what’s wrong with it?",
    parameters: params::PARAMETERS,
    slowdown: 1,
    key_parameters: &[
        params::SERVICE.id(),
        params::FAULT.id(),
        params::ACCUSE.id(),
    ],
    scenarios: SCENARIOS,
    symptoms: SYMPTOMS,
    challenges: CHALLENGES,
    predictions: PREDICTIONS,
    #[cfg(not(target_arch = "wasm32"))]
    drills: super::drills::ALL,
    references: REFERENCES,
    headline_invariants: Some(&["right"]),
    ..Lab::new::<Inquiry>(
        "trace-detective",
        "Distributed tracing",
        "One of five services has one of nine faults. Traces are free, but charts, a split by group, and logs each cost minutes. Find the root cause, then move on to the next incident.",
    )
};

/// All of them; the lab opens with the first. Their words tell no more than the first trace does.
const SCENARIOS: &[Scenario] = &[
    Scenario::new("gap", "Gap in the trace")
        .run("seed=4")
        .prompt("A slow call to a fast service points to a hot key, a traffic flood, process pauses, or packet loss. Select Charts, Split, or Logs to find out which."),
    Scenario::new("long-bar", "Long span")
        .run("seed=1")
        .prompt("This time, the service’s own span is long. Drag the handle to a fast checkout, then work out what the slow ones have in common."),
    Scenario::new("many-bars", "Multiple spans")
        .run("seed=14")
        .prompt("No single call is slow, but the checkout is. See whether you can diagnose it from traces alone."),
    Scenario::new("no-gap", "Spans include queueing")
        .run("seed=15;spans=arrival")
        .prompt("This tracing library starts a span when the call arrives, so queueing leaves no gap. Find out whether the long span is real work."),
    Scenario::new("pager", "The 14:03 incident")
        .run("case=chapter;seed=144;percentile=88")
        .prompt("This is the incident from the chapter. Check Charts, Split, and Logs, and see which would have misled you."),
];

/// The troubles that they show, as search finds them.
const SYMPTOMS: &[Symptom] = &[
    Symptom::new("The client sees high latency, but the service reports that it was fast")
        .run("scenario=gap")
        .observation(
            "The time is spent outside the service’s span: in a queue, a pause, or the network.",
        ),
    Symptom::new("A trace shows a long span, but the profiler finds no slow code")
        .run("scenario=no-gap")
        .observation("A span that starts on arrival doesn’t separate queueing from work."),
];

choices! {
    /// The numbers measured from a completed run.
    pub enum Metric {
        /// Checkouts with a latency over 250 ms.
        Late = ("late", "Slow checkouts (%)"),
        /// Checkouts that were rejected or failed after three attempts.
        Failed = ("failed", "Failed checkouts (%)"),
        /// The mean across the stock service’s eight shards.
        StockBusy = ("stock-busy", "Stock utilization (%)"),
        /// The duration of the stock service’s span in the selected trace.
        StockSpan = ("stock-span", "Stock span (ms)"),
        /// Total time spent on charts, the split, and logs.
        Minutes = ("minutes", "Investigation time (min)"),
        /// 1 if you identified both the service and the fault on the first try.
        Solved = ("solved", "Solved"),
    }
}

const REFERENCES: &[Reference] = &[
    Reference::new(Basis::Internal, "Incidents that a fixed procedure solves within five minutes using only the lab’s views: nine faults, five services, four seeds each")
        .source("The chapter’s comparisons")
        .expected("all 180")
        .measured("all 180"),
    Reference::new(Basis::Analytic, "Mean queueing delay at a cart shard (25% utilization) and a stock shard (40% utilization)")
        .source("M/G/1 (Pollaczek and Khinchine)")
        .expected("1.72 ms; 6.67 ms")
        .measured("1.70 ms; 6.16 ms (outside the tolerance: upstream queues smooth the arrivals; 6.55 ms without them)")
        .tolerance("5%"),
    Reference::new(Basis::Internal, "Failed checkouts, mean queueing delay at the shard, and service utilization when one shard gets 60 calls per second but can handle only 50")
        .source("The chapter’s incident")
        .expected("5%; 445 ms; 47.5%")
        .measured("4.92%; 449 ms; 47.6%")
        .tolerance("5%"),
    Reference::new(Basis::Analytic, "Calls and failed checkouts per 100 customers, with up to three attempts and an 80% failure rate per attempt")
        .source("Geometric series")
        .expected("244; 51.2")
        .measured("243.7; 51.4")
        .tolerance("2%"),
];
