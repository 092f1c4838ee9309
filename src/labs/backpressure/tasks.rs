//! Things to bring about, and questions about a run.

use super::params::QueueOrder;
use super::{Metric, params};
use hb_sim::{Challenge, Micros, Outcome, Prediction};

pub(super) const CHALLENGES: &[Challenge] = &[
    Challenge::new("an-honest-no", "Shed the excess load")
        .task("The worker receives 120 requests per second and can handle 100. Keep FIFO order, and serve at least 80% of requests within one second.")
        .start("scenario=overload")
        .hint("How long can the queue be if its last request must be served within one second?")
        .solution("scenario=overload;limit=50")
        .lesson("Size a queue by the longest wait that is still useful. Beyond that, it’s better to reject requests immediately.")
        .follow_up("last-first")
        .check(honest_no),
    Challenge::new("busy-and-quick", "Busy but fast")
        .task("At 90% utilization, mean latency is nearly 100 ms. Get it below 70 ms without lowering the load or rejecting requests.")
        .start("load=90%")
        .hint("What happens to the requests behind one that takes ten times the mean?")
        .solution("load=90%;work=same")
        .lesson("Half of the queueing delay comes from variable service time. Small, uniform requests wait less than a mix that includes a few large ones.")
        .check(busy_and_quick),
];

pub(super) const PREDICTIONS: &[Prediction] = &[
    Prediction::new("an-eighth-more", Metric::LatencyRatio.id())
        .question("At 80% utilization, latency is 5 times the service time. Traffic grows by an eighth, to 90% utilization. What is latency now, as a multiple of the service time?")
        .run("load=90%;seed=5;at=30s")
        .answers(&[
            (6, "6 times: an eighth more"),
            (7, "7 times"),
            (10, "10 times"),
        ])
        .explanation("What matters is the worker’s idle time. It drops from 20% to 10%, so mean latency doubles."),
    Prediction::new("who-is-served", Metric::InTime.id())
        .question("For ten minutes, a worker that can handle 100 requests per second receives 120. It always takes the newest request first. What percentage of requests are served within one second?")
        .run("scenario=last-first;at=30s")
        .answers(&[
            (1, "1%: the queue keeps growing"),
            (50, "50%: every other request"),
            (83, "83%: nearly all it can handle"),
        ])
        .explanation("The worker serves 100 of every 120 requests, right after they arrive. The rest stay at the bottom of the stack and are never served."),
];

fn honest_no(run: &Outcome<'_>) -> Result<(), String> {
    if run.value(params::LOAD) < 120 || run.value(params::ORDER) != QueueOrder::Fifo {
        return Err("Keep the load at 120% and the queue order FIFO.".to_owned());
    }
    match run.metric(Metric::InTime)? {
        80.. => Ok(()),
        share => Err(format!(
            "Only {share}% of requests are served within one second."
        )),
    }
}

fn busy_and_quick(run: &Outcome<'_>) -> Result<(), String> {
    if run.value(params::LOAD) < 90 || run.value(params::LENGTH) < Micros::from_secs(300) {
        return Err("Keep the load at 90% for at least five minutes.".to_owned());
    }
    if run.exact_metric(Metric::Rejected)? > 0.0 || run.value(params::LIMIT) > 0 {
        return Err("The queue must not reject any requests.".to_owned());
    }
    match run.exact_metric(Metric::MeanLatency)? {
        ..70.0 => Ok(()),
        took => Err(format!("Mean latency is {took:.0} ms.")),
    }
}
