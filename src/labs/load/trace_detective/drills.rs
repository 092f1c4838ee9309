//! A review question about whether a span includes queueing.

use super::Metric;
use hb_sim::{Draw, Drill};

pub(super) const ALL: &[Drill] = &[Drill::new("what-the-span-shows", Metric::StockSpan.id())
    .question("A call to the stock service waits in a queue for about 470 ms, then takes 20 ms to process. The tracing library starts a service’s span {when}. How long is the stock span?")
    .run("incident=chapter;percentile=95;spans={spans};view=scene")
    .draws(&[Draw::new(
        &["spans", "when"],
        &[&["work", "when a worker picks up the call"], &["arrival", "when the call arrives"]],
    )])
    .answers(&[
        ("20", "20 ms", "That’s only the processing time. This span starts before the call is queued."),
        ("490", "About 490 ms", "That’s roughly what the client measures. This span starts after the call leaves the queue."),
        ("980", "About 980 ms", "The service’s span is nested inside the client’s call, so the two don’t add up."),
    ])
    .explanation("The span starts {when} and ends with the response. Any time before that appears as a gap in the waterfall.")];
