//! Declaration of the `discovery` lab: scenarios, metrics, and reference results.

use super::params;
use super::tasks::{CHALLENGES, PREDICTIONS};
use super::world::{Discovery, NOTHING_LOST};
use hb_sim::{Basis, Lab, Reference, Scenario, Symptom, choices};

/// The lab.
pub static LAB: Lab = Lab {
    question: "The instance deregistered before it stopped. Why are clients still sending it requests?",
    parameters: params::PARAMETERS,
    slowdown: 1,
    key_parameters: &[params::WAIT.id(), params::WAY.id(), params::REPEATS.id()],
    scenarios: SCENARIOS,
    symptoms: SYMPTOMS,
    challenges: CHALLENGES,
    predictions: PREDICTIONS,
    #[cfg(not(target_arch = "wasm32"))]
    drills: super::drills::ALL,
    references: REFERENCES,
    headline_invariants: Some(&[NOTHING_LOST]),
    ..Lab::new::<Discovery>(
        "discovery",
        "Service discovery",
        "Instance s3 shuts down, but 50 clients keep its address until they refresh their endpoint lists. Have it drain before it stops. Then kill it and see how clients can protect themselves.",
    )
};

/// All of them; the lab opens with the first.
const SCENARIOS: &[Scenario] = &[
    Scenario::new("at-once", "Shutdown without draining")
        .prompt("Each cross is a request lost because s3 has stopped. Drag its stop time to the right until no crosses are left."),
    Scenario::new("drained", "Graceful shutdown")
        .run("wait=11s")
        .prompt("s3 keeps serving until every client has refreshed its list, so no requests are lost. Find the shortest shutdown delay that works."),
    Scenario::new("wrong-order", "Late deregistration")
        .run("wait=11s;way=last")
        .prompt("The shutdown delay is the same, but s3 deregisters after it. Drag the stop time and watch what moves with it."),
    Scenario::new("killed", "Killed instance")
        .run("wait=11s;way=killed")
        .prompt("s3 has an 11 s shutdown delay, but it’s killed without warning. Have clients retry refused connections."),
    Scenario::new("hangs", "Hung instance")
        .run("wait=11s;way=hangs;repeats=refused")
        .prompt("Clients retry refused connections, but a hung instance never refuses one. Under “Clients,” turn on “Eject s3 on failure.”"),
];

/// The troubles that they show, as search finds them.
const SYMPTOMS: &[Symptom] = &[
    Symptom::new("Connection refused or 502 errors during every rolling deploy")
        .run("scenario=at-once")
        .observation("An instance stops while clients still have its address cached."),
    Symptom::new("Requests go to a dead instance long after it crashed")
        .run("scenario=killed")
        .observation(
            "Its lease has to expire first, and then every client has to refresh its list.",
        ),
];

choices! {
    /// The numbers measured from a completed run.
    pub enum Metric {
        /// Requests that failed at s3 and weren’t retried.
        Lost = ("lost", "Lost requests"),
        /// Requests sent after s3 stopped responding, whether or not they were retried.
        InVain = ("in-vain", "Requests to a dead address"),
        /// Requests that were in flight at s3 when it stopped.
        CutOff = ("cut-off", "Aborted requests"),
        /// Lost requests multiplied by the number of instances.
        Release = ("release", "Lost requests per deploy"),
        /// Time from the start of the run until the registry removes s3.
        Unlisted = ("unlisted", "Time to deregister (ms)"),
    }
}

const REFERENCES: &[Reference] = &[
    Reference::new(Basis::Internal, "Requests refused during a deploy of 10 instances with shutdown delays of 0, 5, and 8 s (random client timing, mean of 1,000 runs)")
        .source("The chapter’s closed form R (T − d)² / 2T, from the residual lifetime of a cached list")
        .expected("2,500; 625; 100")
        .measured("2,484; 623; 99")
        .tolerance("four standard errors"),
    Reference::new(Basis::Analytic, "Requests aborted during a deploy of 5, 10, and 20 instances with no shutdown delay")
        .source("Little 1961: 500 requests per second, 0.2 s each")
        .expected("100; 100; 100")
        .measured("99.7; 98.8; 98.9")
        .tolerance("four standard errors"),
    Reference::new(Basis::Internal, "Requests sent to a killed instance and to a hung instance")
        .source("The chapter’s closed forms, with Kubernetes readiness probe defaults")
        .expected("875; 1,550")
        .measured("877; 1,545")
        .tolerance("four standard errors"),
];
