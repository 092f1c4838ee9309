//! Challenges and predictions.

use hb_sim::{Challenge, Outcome, Prediction};

use super::{Metric, params};
use hb_service_views::changes_only;

pub(super) const CHALLENGES: &[Challenge] = &[
    Challenge::new("size-the-bucket", "Size the bucket")
        .task("The backend can handle 25 requests in any one second. Change only the bucket size so that the token bucket never exceeds that, but still allows a burst of 5.")
        .start("scenario=sustained")
        .hint("In its first second, the client can spend a full bucket plus that second’s refill.")
        .solution("scenario=sustained;bucket=5")
        .lesson("A token bucket allows up to its size plus rate × time. The rate sets the average load, and the size sets how far above it a client can go.")
        .follow_up("under-limit")
        .check(size_the_bucket),
    Challenge::new("one-limit", "One limit on every gateway")
        .task("Change only the counters so that this client gets its full 20 requests per second, and a client that reaches all four gateways gets no more.")
        .start("scenario=split-limit")
        .hint("Can a gateway know how much of the limit is left from its own traffic alone?")
        .solution("scenario=split-limit;counters=shared")
        .lesson("Only a shared count is accurate however requests are routed. The trade-off is a round trip per request and one more dependency that can fail.")
        .check(one_limit),
];

pub(super) const PREDICTIONS: &[Prediction] = &[
    Prediction::new("boundary-burst", Metric::FixedWindowPeak.id())
        .question("A fixed window allows 20 requests and resets at every whole second. A client sends 40 evenly spaced requests between 0.8 s and 1.2 s. How many get through?")
        .run("scenario=boundary;at=0ms")
        .answers(&[(8, "8: the limit for 0.4 s"), (20, "20: the limit"), (40, "All 40")])
        .explanation("Twenty arrive before the reset and 20 after it, so neither window goes over its limit."),
    Prediction::new("four-logs", Metric::SlidingLogPeak.id())
        .question("Four gateways each keep an exact sliding log with a limit of 20 per second. A client spreads 100 requests per second across them. How many get through each second?")
        .run("scenario=gateways;at=0ms")
        .answers(&[(20, "20: the log is exact"), (80, "80"), (100, "All 100")])
        .explanation("Each gateway sees 25 requests per second and allows 20. No algorithm can count requests that it doesn’t see."),
];

fn size_the_bucket(outcome: &Outcome<'_>) -> Result<(), String> {
    changes_only(outcome, "scenario=sustained", &[params::BUCKET.id, params::ALGORITHM.id])?;
    match outcome.metric(Metric::TokenBucketPeak)? {
        peak @ 26.. => Err(format!("The token bucket lets {peak} requests through in one second.")),
        _ if outcome.value(params::BUCKET) < 5 => {
            Err("The bucket is too small for a burst of 5.".to_owned())
        }
        _ => Ok(()),
    }
}

fn one_limit(outcome: &Outcome<'_>) -> Result<(), String> {
    changes_only(outcome, "scenario=split-limit", &[params::COUNTING.id, params::ALGORITHM.id])?;
    let greedy = outcome.run.with_effective(&params::STICKY, 0).with_effective(&params::RATE, 100);
    let peak = Metric::SlidingLogPeak;
    match (outcome.metric(peak)?, greedy.lab.engine.metric(&greedy, peak.id())) {
        (allowed @ ..20, _) => Err(format!("This client gets only {allowed} requests per second.")),
        (_, Some(allowed @ 21..)) => {
            Err(format!("A client that reaches every gateway gets {allowed} requests per second."))
        }
        _ => Ok(()),
    }
}
