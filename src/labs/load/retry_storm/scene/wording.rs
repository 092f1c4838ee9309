//! What the scene says.

use hb_diagram::scene::Fault;
use hb_service_sim::Counter;
use hb_service_views::format;
use hb_sim::Micros;

use crate::retry_storm::params::{self, Jitter};
use crate::retry_storm::state::State;

/// From this many requests per second, the last digit would only flicker, so it is rounded off.
const HIGH_RATE: f64 = 25.0;

/// Formats a count of attempts and what they are: `700 new/s`, or `700 new` in a burst.
pub(super) fn flow(state: &State<'_>, count: u64, noun: &str) -> String {
    let unit = if state.is_burst { "" } else { "/s" };
    format!("{} {noun}{unit}", figure(state, count))
}

/// Formats a count of attempts: `700/s`, or `700` in a burst.
pub(super) fn amount(state: &State<'_>, count: u64) -> String {
    figure(state, count) + if state.is_burst { "" } else { "/s" }
}

fn figure(state: &State<'_>, count: u64) -> String {
    if state.is_burst {
        return format::number(count as f64);
    }

    let rate = state.requests.rate(count);
    format::number(if rate < HIGH_RATE { rate } else { 10.0 * (rate / 10.0).round() })
}

/// Says how attempts fail, if any do.
pub(super) fn failures(state: &State<'_>) -> Option<String> {
    if state.timeouts() > state.errors() {
        // With more layers, it's the last of them that times out.
        let who = if state.proxies.is_empty() { "Clients" } else { "Calls" };
        return Some(format!("✗ {who} time out"));
    }
    // Layers in between absorb most of the service's errors by retrying.
    let errors = if state.proxies.is_empty() { state.errors() } else { state.requests.failed() };
    let noun = if state.is_shedding() { "rejected" } else { "errors" };
    (errors > 0).then(|| format!("✗ {}", flow(state, errors, noun)))
}

/// Says how many retries there are and how long they wait, or else how many the budget has blocked.
pub(super) fn retries(state: &State<'_>) -> String {
    if state.retries() == 0 && state.blocked > 0 {
        return format!("{} retries blocked", format::number(state.blocked as f64));
    }
    let retries = flow(state, state.retries(), "retries");
    let has_backoff = state.config.get(params::BACKOFF) > Micros::ZERO;
    if has_backoff { format!("{retries}, delayed") } else { retries }
}

/// Says why the system is as it is, once there is anything to say.
pub(super) fn explanation(state: &State<'_>) -> Option<&'static str> {
    let has_retries = state.retries() > 0;
    let has_crashed =
        state.instances.iter().any(|instance| instance.fault() == Some(Fault::Crashed));

    if has_retries && !state.proxies.is_empty() {
        Some("Each layer multiplies the retries.")
    } else if state.is_burst && has_retries {
        Some(explain_burst(state))
    } else if has_crashed {
        Some("Every attempt on a crashed server fails.")
    } else if state.is_stopped() {
        Some("The service stalls, so requests pile up.")
    } else if state.is_behind() {
        Some(explain_backlog(state))
    } else if state.errors() > 0 {
        Some(explain_errors(state))
    } else if state.abandoned() > 0 {
        Some("The service is running, but it has a backlog.")
    } else if state.requests.succeeded == 0 || state.is_overloaded() {
        None
    } else if state.fault.is_none() {
        Some("The service has capacity to spare.")
    } else if state.blocked > 0 {
        Some("The budget blocked the flood of retries, so the service recovered.")
    } else {
        Some("The service is responding in time again.")
    }
}

fn explain_burst(state: &State<'_>) -> &'static str {
    let has_backoff = state.config.get(params::BACKOFF) > Micros::ZERO;
    if has_backoff && state.config.get(params::JITTER) != Jitter::None {
        "Jitter spreads the retries over time."
    } else if state.is_contention() {
        "One client wins, and the rest retry together."
    } else {
        "Clients that fail together retry together."
    }
}

fn explain_backlog(state: &State<'_>) -> &'static str {
    if !state.is_overloaded() {
        "The service is still working on old requests."
    } else if state.retries() == 0 {
        "Requests arrive faster than they’re served."
    } else {
        "Retries fill the queue. The long wait causes timeouts, and more retries."
    }
}

fn explain_errors(state: &State<'_>) -> &'static str {
    if state.is_shedding() {
        "Rejecting the excess keeps the queue short."
    } else if state.config.get(params::ATTEMPTS) == 1 {
        "With no retries, every error reaches a user."
    } else if state.calls.count(Counter::RetriesDenied) > 0 {
        "The budget runs out, so some errors reach users."
    } else {
        "Each error is retried, which adds to the load."
    }
}

/// Returns the scene's text equivalent.
pub(super) fn description(state: &State<'_>) -> String {
    let period = if state.is_burst { "So far" } else { "Each second" };
    let mut sentences = vec![format!(
        "{period}, the clients’ {} requests cause {} attempts on the inventory service, and {} \
         succeed.",
        figure(state, state.requests.started),
        figure(state, state.service.started),
        figure(state, state.requests.succeeded),
    )];
    if !state.is_contention() {
        sentences.push(format!(
            "The service can handle {} per second, and has {} queued.",
            format::number(state.capacity()),
            format::number(state.queued() as f64),
        ));
    }
    sentences.extend(explanation(state).map(str::to_owned));
    sentences.join(" ")
}
