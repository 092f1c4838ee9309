//! Challenges and predictions.

use super::world::MAX_ERRORS;
use super::{Metric, params};
use hb_service_views::changes_only;
use hb_sim::{Challenge, Micros, Outcome, Prediction};

pub(super) const CHALLENGES: &[Challenge] = &[
    Challenge::new("worse-than-blind", "Worse than random")
        .task("Random is the slower policy here. Make least connections even slower, with the same servers, the same traffic, and at least two load reports per second.")
        .start("scenario=two-choices;bottom=least-connections")
        .hint("How many requests does a single load report send to the same server?")
        .solution("scenario=two-choices;bottom=least-connections;reports=500ms")
        .lesson("Stale load data is worse than none if every request follows it. The two-choices policy uses the same data without causing a herd.")
        .follow_up("stale-load")
        .check(worse_than_random),
    Challenge::new("stop-the-errors", "Stop the errors")
        .task("Server 10 keeps failing. Change only the load balancer so that at most 20 requests fail in the right pool.")
        .start("scenario=fast-errors")
        .hint("None of the policies checks whether a response is an error.")
        .solution("scenario=fast-errors;eject=on")
        .lesson("Connection counts can’t distinguish a fast server from a failing one. Ejection also needs spare capacity: nine servers now do the work of ten.")
        .check(stop_the_errors),
    Challenge::new("warm-up", "Warm up a new server")
        .task("Server 10 joins cold. Keep round robin, and change only the load balancer so that the left pool’s p99 latency is under 300 ms.")
        .start("scenario=cold-server")
        .hint("The new server can handle two requests per second at first. How many does it get?")
        .solution("scenario=cold-server;slow-start=30s")
        .lesson("Slow start has to keep a new server’s share below its capacity throughout warm-up. The other servers need enough headroom to cover the difference.")
        .check(warm_up),
];

pub(super) const PREDICTIONS: &[Prediction] = &[
    Prediction::new("how-many-for-d", Metric::LastServerRequests.id())
        .question("Sixteen requests arrive, one every 25 ms. Three servers take 60 ms per request. Server 4 takes 300 ms, but the load balancer doesn’t know that. How many requests does it get with least connections?")
        .run("scenario=slow-disk;at=0ms")
        .answers(&[(0, "None"), (1, "One"), (4, "Four, like the others")])
        .explanation("At first, server 4 looks like any other, so it gets request 4. While that request is in flight, another server is always idle."),
    Prediction::new("best-or-two", Metric::MeanRatio.id())
        .question("Ten servers report their load once per second, and 90 requests arrive between reports. One load balancer picks the least loaded of all ten; the other picks the less loaded of two. How does the first one’s mean latency compare?")
        .run("scenario=stale-load;at=0ms")
        .answers(&[(0, "Less than half as high"), (1, "About the same"), (4, "About four times as high")])
        .explanation("All 90 requests go to the few servers that reported the lowest load, and each can handle only 10 per second. With two choices, any given server is a candidate for just one request in five."),
];

fn worse_than_random(outcome: &Outcome<'_>) -> Result<(), String> {
    changes_only(outcome, "scenario=two-choices;bottom=least-connections", &[params::REPORTS.id])?;
    if outcome.value(params::REPORTS) > Micros::from_millis(500) {
        return Err("The load report interval is longer than 500 ms.".to_owned());
    }
    match (outcome.metric(Metric::RightMean)?, outcome.metric(Metric::LeftMean)?) {
        (least, random) if least > random => Ok(()),
        (least, random) => Err(format!(
            "Mean latency is {least} ms with least connections and {random} ms with random."
        )),
    }
}

fn stop_the_errors(outcome: &Outcome<'_>) -> Result<(), String> {
    changes_only(
        outcome,
        "scenario=fast-errors",
        &[
            params::LEFT.id,
            params::RIGHT.id,
            params::CHOICES.id,
            params::REPORTS.id,
            params::EJECT.id,
            params::SLOW_START.id,
        ],
    )?;
    match outcome.metric(Metric::RightErrors)? {
        failed if failed > MAX_ERRORS.into() => Err(format!("{failed} requests failed.")),
        _ => Ok(()),
    }
}

fn warm_up(outcome: &Outcome<'_>) -> Result<(), String> {
    changes_only(
        outcome,
        "scenario=cold-server",
        &[params::RIGHT.id, params::REPORTS.id, params::EJECT.id, params::SLOW_START.id],
    )?;
    match outcome.metric(Metric::LeftP99)? {
        ..300 => Ok(()),
        p99 => Err(format!("The left pool’s p99 latency is {p99} ms.")),
    }
}
