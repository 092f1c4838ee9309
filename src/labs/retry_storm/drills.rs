//! A question for the review: whether a service comes back by itself after it stood still.

use super::Metric;
use hb_sim::{Draw, Drill};

/// All of them.
pub(super) const ALL: &[Drill] = &[Drill::new("does-it-come-back", Metric::InTime.id())
    .question("A service can handle 1,000 requests per second and receives {asked}. Clients time out after half a second and retry immediately, for {tries} attempts in total. The service stalls for one second. Ten seconds later, how many users per second get a response in time?")
    .run("scenario=storm;asked={asked};tries={tries};length=12s")
    .draws(&[Draw::new(
        &["asked", "half", "tries", "load", "so"],
        &[
            &["300", "150", "3", "900", "is below"],
            &["700", "350", "3", "2,100", "exceeds"],
            &["400", "200", "2", "800", "is below"],
            &["600", "300", "2", "1,200", "exceeds"],
            &["200", "100", "4", "800", "is below"],
            &["400", "200", "4", "1,600", "exceeds"],
        ],
    )])
    .answers(&[
        ("{asked}", "All {asked}", "The queue drains only if the service can handle every attempt of every request."),
        ("{half}", "About half of them", "The queue either drains until every response is on time or grows until none is."),
        ("0", "None", "Even with every retry, the load stays below capacity, so the queue drains."),
    ])
    .explanation("If every client makes {tries} attempts, the load is {load} requests per second, which {so} the capacity of 1,000.")];
