//! What the scene says.

use hb_service_lab::format;
use hb_sim::{Explanation, Micros};

use crate::retry_storm::explanation::figure;
use crate::retry_storm::params;
use crate::retry_storm::state::State;

/// Formats a count of attempts and what they are: `700 new/s`, or `700 new` in a burst.
pub(super) fn flow(state: &State<'_>, count: u64, noun: &str) -> String {
    let unit = if state.is_burst { "" } else { "/s" };
    format!("{} {noun}{unit}", figure(state, count))
}

/// Like [`flow`], but without the throttled attempts, which can leave only an upper bound.
pub(super) fn sent(state: &State<'_>, attempts: u64, noun: &str) -> String {
    let [fewest, most] = state.sent(attempts);
    let bound = if fewest < most { "≤" } else { "" };
    format!("{bound}{}", flow(state, most, noun))
}

/// Formats a count of attempts: `700/s`, or `700` in a burst.
pub(super) fn amount(state: &State<'_>, count: u64) -> String {
    figure(state, count) + if state.is_burst { "" } else { "/s" }
}

/// Says how attempts fail at the service, if any do.
pub(super) fn failures(state: &State<'_>) -> Option<String> {
    if state.timeouts() > state.service_errors() {
        // With more layers, it's the last of them that times out.
        let who = if state.proxies.is_empty() { "Clients" } else { "Calls" };
        return Some(format!("✗ {who} time out"));
    }

    // Layers in between absorb most of the service's errors by retrying.
    let mut errors = state.service_errors();
    if !state.proxies.is_empty() {
        errors = errors.min(state.requests.failed());
    }

    let noun = if errors < state.service_errors() {
        "user errors"
    } else if state.is_shedding() {
        "rejected"
    } else {
        "errors"
    };
    (errors > 0).then(|| format!("✗ {}", flow(state, errors, noun)))
}

/// Says how many retries there are and how long they wait, or else how many the budget has blocked.
pub(super) fn retries(state: &State<'_>) -> String {
    if state.retries() == 0 && state.blocked > 0 {
        return format!("{} retries blocked", format::number(state.blocked as f64));
    }
    let retries = sent(state, state.retries(), "retries");
    let has_backoff = state.config.get(params::BACKOFF) > Micros::ZERO;
    if has_backoff { format!("{retries}, delayed") } else { retries }
}

/// Returns the scene's text equivalent.
pub(super) fn description(explanation: &Explanation, state: &State<'_>) -> String {
    let period = if state.is_burst { "So far" } else { "Each second" };
    let mut sentences = vec![explanation.headline.clone()];
    sentences.extend(state.snapshot.recording.describe_faults(state.snapshot.at));
    sentences.push(format!(
        "{period}, the clients’ {} requests cause {} attempts on the inventory service, and {} \
         succeed.",
        figure(state, state.requests.started),
        figure(state, state.service.started),
        figure(state, state.requests.succeeded),
    ));
    if !state.is_contention() {
        sentences.push(format!(
            "The service normally handles {} per second, and has {} queued.",
            format::number(state.capacity()),
            format::number(state.queued() as f64),
        ));
    }
    sentences.extend(explanation.callout.clone());
    sentences.join(" ")
}
