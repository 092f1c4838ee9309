//! Things to bring about, and questions about a run.

use super::declaration::LAB;
use super::params::Rule;
use super::{Metric, params};
use hb_sim::{Challenge, Micros, Outcome, Prediction, Run};

pub(super) const CHALLENGES: &[Challenge] = &[
    Challenge::new("worse-than-blind", "Worse than random")
        .task("Random is the slower policy here. Make least connections even slower, with the same servers, the same traffic, and at least two load reports per second.")
        .start("scenario=two-choices;lower=fewest")
        .hint("How many requests does a single load report send to the same server?")
        .solution("scenario=two-choices;lower=fewest;reports=500ms")
        .lesson("Stale load data is worse than none if every request follows it. The two-choices policy uses the same data without causing a herd.")
        .follow_up("old-counts")
        .check(worse_than_blind),
    Challenge::new("stop-the-errors", "Stop the errors")
        .task("Server j keeps failing. Change only the load balancer so that at most 20 requests fail in the bottom pool.")
        .start("scenario=fast-errors")
        .hint("None of the policies checks whether a response is an error.")
        .solution("scenario=fast-errors;eject=on")
        .lesson("Connection counts can’t distinguish a fast server from a failing one. Ejection also needs spare capacity: nine servers now do the work of ten.")
        .check(stop_the_errors),
];

pub(super) const PREDICTIONS: &[Prediction] = &[
    Prediction::new("how-many-for-d", Metric::LowerLast.id())
        .question("Sixteen requests arrive, one every 25 ms. Three servers take 60 ms per request. Server d takes 300 ms, but the load balancer doesn’t know that. How many requests does d get with least connections?")
        .run("scenario=slow-disk;at=0ms")
        .answers(&[(0, "None"), (1, "One"), (4, "Four, like the others")])
        .explanation("At first, d looks like any other server, so it gets request 4. While that request is in flight, another server is always idle."),
    Prediction::new("best-or-two", Metric::Times.id())
        .question("Ten servers report their load once per second, and 90 requests arrive between reports. One load balancer picks the least loaded of all ten; the other picks the less loaded of two. How does the first one’s mean latency compare?")
        .run("scenario=old-counts;at=0ms")
        .answers(&[(0, "Less than half as high"), (1, "About the same"), (5, "About five times as high")])
        .explanation("All 90 requests go to the few servers that reported the lowest load, and each can handle only 10 per second. With two choices, any given server is a candidate for just one request in five."),
];

/// Whether the run is that scenario in all but these parameters.
fn differs_only_in(run: &Outcome<'_>, scenario: &str, free: &[&str]) -> bool {
    Run::scenario(&LAB, scenario).is_some_and(|given| {
        let mut values = given.config.iter();
        values.all(|(one, value)| free.contains(&one.id) || run.value(one) == value)
    })
}

fn worse_than_blind(run: &Outcome<'_>) -> Result<(), String> {
    if !differs_only_in(run, "two-choices", &[params::LOWER.id, params::REPORTS.id])
        || run.value(params::LOWER) != Rule::Fewest
    {
        return Err("Don’t change the policies, servers, or traffic.".to_owned());
    }
    if run.value(params::REPORTS) > Micros::from_millis(500) {
        return Err("The load report interval is longer than 500 ms.".to_owned());
    }
    match (
        run.exact_metric(Metric::LowerMean)?.floor(),
        run.exact_metric(Metric::UpperMean)?.floor(),
    ) {
        (fewest, random) if fewest > random => Ok(()),
        (fewest, random) => Err(format!(
            "Mean latency is {fewest} ms with least connections and {random} ms with random."
        )),
    }
}

fn stop_the_errors(run: &Outcome<'_>) -> Result<(), String> {
    if !differs_only_in(
        run,
        "fast-errors",
        &[
            params::UPPER.id,
            params::LOWER.id,
            params::REPORTS.id,
            params::EJECT.id,
        ],
    ) {
        return Err("Don’t change the servers or traffic.".to_owned());
    }
    match run.metric(Metric::LowerFailed)? {
        ..=20 => Ok(()),
        failed => Err(format!("{failed} requests failed.")),
    }
}
