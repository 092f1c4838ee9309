//! What the scene says.

use hb_diagram::scene::Tone;
use hb_sim::Micros;

use crate::rate_limiter::params::{Algorithm, Counting};
use crate::rate_limiter::state::{Allowance, State, Verdict, window_start};
use crate::rate_limiter::world::WINDOW;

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

/// Says why requests have been allowed or rejected, once there is anything to say.
pub(super) fn explanation(state: &State<'_>) -> Option<String> {
    if state.requests.is_empty() {
        return None;
    }
    if state.has_one_gateway() {
        return Some(explain_algorithm(state));
    }

    let text = match state.counting {
        Counting::Shared => "All the gateways use one count.",
        Counting::Split if state.is_sticky => "The client gets only one gateway’s share.",
        Counting::Split => "Each gateway allows its share of the limit.",
        Counting::Local if state.is_sticky => "Only one gateway sees this client.",
        Counting::Local => "Each gateway counts only the requests it sees.",
    };
    Some(text.to_owned())
}

fn explain_algorithm(state: &State<'_>) -> String {
    let is_over = state.verdict() != Verdict::WithinLimit;
    let has_rejected = state.rejected() > 0;
    let text = match state.algorithm {
        Algorithm::FixedWindow if is_over => {
            let reset = window_start(state.peak.start).plus(WINDOW);
            let extra = state.peak_departures().filter(|&time| time >= reset).count();
            return format!("The count reset at {}, so {extra} more got through.", seconds(reset));
        }
        Algorithm::FixedWindow if has_rejected => {
            "At the limit, it rejects requests until the reset."
        }
        Algorithm::FixedWindow => {
            let share = state.share;
            return format!("Each one-second window allows {share} requests.");
        }
        Algorithm::SlidingLog if has_rejected => "The window slides with time, so it never resets.",
        Algorithm::SlidingLog => "Each allowed request counts for a full second.",
        Algorithm::SlidingCounter if is_over => "The estimate ran low, so too many got through.",
        Algorithm::SlidingCounter => "Part of each window’s count carries over.",
        Algorithm::TokenBucket if has_rejected => "A request that finds no token is rejected.",
        Algorithm::TokenBucket if is_over => "Saved tokens let a burst through.",
        Algorithm::TokenBucket => "Each request spends one token.",
        Algorithm::LeakyBucket => "Requests wait in the bucket, and leave evenly.",
    };
    text.to_owned()
}

/// Returns the scene's text equivalent.
pub(super) fn description(state: &State<'_>) -> String {
    let algorithm = state.algorithm.label().to_lowercase();
    let counts: Vec<String> = state.allowances.iter().map(|own| count(state, own)).collect();
    let mut sentences = vec![
        format!("A {algorithm} limits a client to {} requests per second.", state.limit),
        match counts.as_slice() {
            [only] => format!("It has {only}."),
            all => format!("Its {} gateways have {}.", all.len(), all.join(", ")),
        },
        format!(
            "So far, {} got through to the API, at most {} in one second, and {} got rejected.",
            state.departures().count(),
            state.peak.requests,
            state.rejected()
        ),
    ];
    sentences.extend(explanation(state));
    sentences.join(" ")
}
