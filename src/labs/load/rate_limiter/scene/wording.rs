//! What the scene says.

use hb_diagram::scene::Tone;
use hb_sim::{Explanation, Micros};

use crate::rate_limiter::params::Algorithm;
use crate::rate_limiter::state::{Allowance, State, Verdict, window_start};

/// Formats a duration in tenths of a second, rounded up so that a wait never reads as zero.
pub(super) fn seconds(duration: Micros) -> String {
    format!("{} s", duration.0.div_ceil(100_000) as f64 / 10.0)
}

/// Says how much of an allowance is used or left.
pub(super) fn count(state: &State<'_>, allowance: &Allowance) -> String {
    let Allowance { size, left, .. } = allowance;
    match state.algorithm {
        Algorithm::TokenBucket => format!("{left} of {size} tokens"),
        Algorithm::LeakyBucket if state.has_one_gateway() => format!("{} waiting", state.waiting()),
        _ => format!("{} of {size} used", allowance.used()),
    }
}

/// Says what the fixed window that starts at `start` has counted, once it has begun.
pub(super) fn window_count(state: &State<'_>, start: Micros) -> Option<String> {
    let at = state.snapshot.at;
    let allowance = state.allowances.first().filter(|_| start <= at)?;
    let own = allowance.allowed_at.iter().filter(|&&time| window_start(time) == start).count();

    let carried_over = allowance.carried_over(at);
    if carried_over > 0 && start == window_start(at) {
        return Some(format!("{own} + {carried_over} carried over"));
    }
    Some(format!("{own} allowed"))
}

/// Returns the mark and the color of the busiest second.
pub(super) fn verdict(state: &State<'_>) -> (&'static str, Tone) {
    match state.verdict() {
        Verdict::WithinLimit => ("✓ ", Tone::Green),
        Verdict::Burst => ("", super::TOKEN),
        Verdict::OverLimit => ("✗ ", Tone::Red),
    }
}

/// Returns the scene's text equivalent.
pub(super) fn description(explanation: &Explanation, state: &State<'_>) -> String {
    let counts: Vec<String> = state.allowances.iter().map(|own| count(state, own)).collect();
    let mut sentences = vec![
        explanation.headline.clone(),
        match counts.as_slice() {
            [only] => format!("The limiter has {only}."),
            all => format!("The {} gateways have {}.", all.len(), all.join(", ")),
        },
        format!(
            "So far, {} got through to the API, at most {} in one second, and {} got rejected.",
            state.departures().count(),
            state.peak.requests,
            state.rejected()
        ),
    ];
    sentences.extend(explanation.callout.clone());
    sentences.join(" ")
}
