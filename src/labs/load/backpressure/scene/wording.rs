//! What the scene says.

use hb_service_sim::Stats;
use hb_service_lab::format;
use hb_sim::{Explanation, Micros};

use crate::backpressure::state::State;
use crate::backpressure::world::rejected;

/// Formats a rate, with a decimal place if it's small and needs one: `7/s` or `3.5/s`.
pub(super) fn rate(per_second: f64) -> String {
    let has_fraction = per_second < 10.0 && (per_second - per_second.round()).abs() >= 0.05;
    format!("{per_second:.*}/s", usize::from(has_fraction))
}

/// Says how full the queue is.
pub(super) fn queue(state: &State<'_>) -> String {
    if state.is_full() {
        return "Queue is full".to_owned();
    }
    format!("{} queued", format::number(state.server.queued as f64))
}

/// Says how long the latest responses took.
pub(super) fn response(latency: Micros) -> String {
    let is_late = super::is_late(latency);
    let latency = format::duration(latency);
    if is_late {
        format!("✗ Response in {latency}: too late")
    } else {
        format!("✓ Response in {latency}")
    }
}

/// Returns the word for these failures, which are rejections unless a crash caused some.
pub(super) fn failure(totals: &Stats) -> &'static str {
    if rejected(totals) == totals.failed() { "rejected" } else { "failed" }
}

/// Returns the scene's text equivalent.
pub(super) fn description(explanation: &Explanation, state: &State<'_>) -> String {
    let mut sentences = vec![
        explanation.headline.clone(),
        format!(
            "A producer has {} requests per second for a server that can handle {}.",
            state.params.total_rate(),
            state.service_rate()
        ),
        format!("The queue between them holds {}.", format::number(state.server.queued as f64)),
    ];
    sentences.extend(state.snapshot.recording.describe_faults(state.snapshot.at));
    sentences.extend(
        state.credits_left().map(|left| format!("The producer has {left} of its credits left.")),
    );
    if let Some(latency) = state.latency {
        sentences.push(format!("The latest responses took {}.", format::duration(latency)));
    }
    if state.totals.failed() > 0 {
        sentences
            .push(format!("{} requests failed.", format::number(state.totals.failed() as f64)));
    }
    sentences.extend(explanation.callout.clone());
    sentences.join(" ")
}
