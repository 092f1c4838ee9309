//! What the scene says.

use hb_service_sim::{BreakerState, Call, Failure};
use hb_service_views::format;
use hb_sim::capitalize;

use crate::circuit_breaker::params::FailureMode;
use crate::circuit_breaker::state::{Pages, State};

/// Lists a call's timeout and bulkhead, if it has either.
pub(super) fn limits(call: &Call) -> Option<String> {
    let timeout = call.timeout.map(|timeout| format!("{} timeout", format::duration(timeout)));
    let bulkhead = call.bulkhead.map(|limit| format!("bulkhead of {limit}"));
    [timeout, bulkhead].into_iter().flatten().reduce(|first, second| format!("{first} · {second}"))
}

/// Says why the store is as it is, once there is anything to say.
///
/// The first explanation that applies wins: an outage of web or product, then a tripped breaker,
/// then the effect of delivery on the workers, and last, normal operation.
pub(super) fn explanation(state: &State<'_>) -> Option<&'static str> {
    if state.pages() == Pages::Pending {
        return None;
    }

    let [web, product, _] = &state.services;
    if [web.failure, product.failure].contains(&Some(FailureMode::Down)) {
        return Some("Every page needs both web and product.");
    }

    let trouble = explain_tripped_breaker(state).or_else(|| explain_workers(state));
    Some(trouble.unwrap_or_else(|| explain_normal_operation(state)))
}

/// Explains a breaker that is rejecting calls. Product's takes precedence over web's.
fn explain_tripped_breaker(state: &State<'_>) -> Option<&'static str> {
    let [web, product, delivery] = &state.services;
    match product.breaker {
        Some(BreakerState::Open) if delivery.failure.is_none() => {
            Some("Delivery is back, but the breaker is still open.")
        }
        Some(BreakerState::Open) => Some("The open breaker fails calls fast, freeing workers."),
        Some(BreakerState::HalfOpen) => Some("A few trial calls test whether delivery is back."),
        Some(BreakerState::Closed) | None => (web.breaker == Some(BreakerState::Open))
            .then_some("Web is protected, but it has no page to serve."),
    }
}

/// Explains why workers are or aren't blocked. A defense that fails or holds comes first, then
/// stuck workers from most to least severe, then calls that fail at once, and then a plain queue.
fn explain_workers(state: &State<'_>) -> Option<&'static str> {
    let [web, product, delivery] = &state.services;
    let is_hung = delivery.failure == Some(FailureMode::Hung);
    let has_timeout = product.call.as_ref().is_some_and(|call| call.timeout.is_some());
    let cannot_open = is_hung && product.breaker == Some(BreakerState::Closed) && !has_timeout;
    let has_stuck_workers = product.stuck > 0;
    let has_queue = state.queued > 0;

    if cannot_open && has_stuck_workers {
        Some("Hung calls never fail, so the breaker stays closed.")
    } else if product.attempts.failed_with(Failure::BulkheadFull) > 0 && !has_queue {
        Some("The bulkhead keeps the other workers free.")
    } else if is_hung && web.is_exhausted() && product.is_exhausted() {
        Some("Delivery hung, so every worker is stuck waiting.")
    } else if has_stuck_workers && has_queue {
        Some("Calls to delivery have used up all the workers.")
    } else if has_stuck_workers {
        Some("Each call to delivery holds a worker in product.")
    } else if delivery.failure == Some(FailureMode::Down) {
        Some("Calls fail at once, so no worker blocks.")
    } else if has_queue {
        Some("Pages are waiting for a free worker.")
    } else {
        None
    }
}

/// Describes a store that is working, and credits the breaker if it has recovered.
fn explain_normal_operation(state: &State<'_>) -> &'static str {
    let [_, product, _] = &state.services;
    if product.breaker == Some(BreakerState::Closed) && state.has_opened() {
        "Trial calls succeeded, so the breaker closed."
    } else {
        "Calls return quickly, so most workers are free."
    }
}

/// Returns the scene's text equivalent.
pub(super) fn description(state: &State<'_>) -> String {
    let mut sentences =
        vec!["Customers call web, web calls product, and product calls delivery.".to_owned()];

    for service in &state.services {
        let name = capitalize(service.tier.name);
        sentences.extend(service.failure.map(|mode| format!("{name} is {}.", mode.id())));
        sentences.push(format!(
            "{name} has {} of its {} workers busy.",
            service.busy, service.tier.workers
        ));
        sentences.extend(
            service.breaker.map(|breaker| format!("Its circuit breaker is {}.", breaker.name())),
        );
    }

    sentences.push(format!(
        "{} pages load per second, and {} are queued.",
        format::number(state.requests.goodput()),
        format::number(state.queued as f64)
    ));
    sentences.extend(explanation(state).map(str::to_owned));
    sentences.join(" ")
}
