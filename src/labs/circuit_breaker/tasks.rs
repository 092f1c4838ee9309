//! Things to bring about, and questions about a run.

use super::params::Fault;
use super::world::NEEDLESS;
use super::{Metric, params};
use hb_sim::{Challenge, Micros, Outcome, Prediction};

pub(super) const CHALLENGES: &[Challenge] = &[Challenge::new("spare-and-return", "Fail fast, recover fast")
    .task("Delivery hangs for 8 s. Keep the 2 s timeout and the bulkhead of 20. Allow at most 30 pages to hit the timeout, and reject at most 100 calls after delivery recovers.")
    .start("scenario=bulkhead;well=8s")
    .hint("An open breaker can’t see a recovery. What does it cost to check more often, and how many trial calls do you need?")
    .solution("scenario=breaker;pause=500ms;trials=1")
    .lesson("A short open duration detects recovery quickly, and using few trial calls keeps that cheap. A long one ends at the right moment only by luck. But a single trial call is a poor test of a service that fails intermittently.")
    .follow_up("defaults")
    .check(spare_and_return)];

pub(super) const PREDICTIONS: &[Prediction] = &[
    Prediction::new("breaker-without-timeout", Metric::Opened.id())
        .question("Delivery hangs for the full 12 s. The call’s only protection is a circuit breaker that opens for 3 s when 5 of 10 calls fail. How many times does it open?")
        .run("scenario=breaker-alone;at=0ms")
        .answers(&[(0, "Never"), (1, "Once, and it stays open"), (4, "Four times: it reopens every 3 s")])
        .explanation("A breaker counts only completed calls. These calls never complete, so the last ten results it has seen are all successes."),
    Prediction::new("slow-or-dead", Metric::Held.id())
        .question("The call has no protection, and delivery is down: its host refuses every connection. After 12 s, how many of product’s 100 workers are blocked on it?")
        .run("fault=dead;at=0ms")
        .answers(&[(0, "None"), (50, "50: one per delivery worker"), (100, "All of them")])
        .explanation("A refused connection fails immediately, so it doesn’t hold a worker. Slow is worse than down."),
];

fn spare_and_return(run: &Outcome<'_>) -> Result<(), String> {
    let is_unchanged = run.value(params::WELL) == Micros::from_secs(8)
        && run.value(params::TIMEOUT) == Micros::from_secs(2)
        && run.value(params::BULKHEAD) == 20;
    if !is_unchanged
        || run.value(params::FAULT) != Fault::Hangs
        || run.value(params::LENGTH) < Micros::from_secs(12)
    {
        return Err("Delivery must hang for 8 s in a run of at least 12 s, with a 2 s timeout and a bulkhead of 20.".to_owned());
    }
    match (run.metric(Metric::TimedOut)?, run.metric(Metric::Needless)?) {
        (count @ 31.., _) => Err(format!("{count} pages hit the timeout.")),
        (_, count) if count > NEEDLESS.into() => Err(format!(
            "{count} calls are rejected after delivery recovers."
        )),
        _ => Ok(()),
    }
}
