//! What the scene says.

use hb_service_sim::{BreakerState, Call, Failure};
use hb_service_views::format;
use hb_sim::capitalize;

use super::state::{Pages, State};
use crate::circuit_breaker::params::FailureMode;

/// Lists a call's timeout and bulkhead, if it has either.
pub(super) fn limits(call: &Call) -> Option<String> {
    let timeout = call.timeout.map(|timeout| format!("{} timeout", format::duration(timeout)));
    let bulkhead = call.bulkhead.map(|limit| format!("bulkhead of {limit}"));
    [timeout, bulkhead].into_iter().flatten().reduce(|first, second| format!("{first} · {second}"))
}

/// Says why the store is as it is, once there is anything to say.
pub(super) fn explanation(state: &State<'_>) -> Option<&'static str> {
    let [web, product, delivery] = &state.services;
    let is_hung = delivery.failure == Some(FailureMode::Hung);
    let has_timeout = product.call.as_ref().is_some_and(|call| call.timeout.is_some());
    let cannot_open = is_hung && product.breaker == Some(BreakerState::Closed) && !has_timeout;

    if state.pages() == Pages::Pending {
        return None;
    }
    if [web.failure, product.failure].contains(&Some(FailureMode::Down)) {
        return Some("Every page needs both web and product.");
    }

    Some(match product.breaker {
        Some(BreakerState::Open) if delivery.failure.is_none() => {
            "Delivery is back, but the breaker is still open."
        }
        Some(BreakerState::Open) => "The open breaker fails calls fast, freeing workers.",
        Some(BreakerState::HalfOpen) => "A few trial calls test whether delivery is back.",
        _ if web.breaker == Some(BreakerState::Open) => {
            "Web is protected, but it has no page to serve."
        }
        _ if cannot_open && product.stuck > 0 => {
            "Hung calls never fail, so the breaker stays closed."
        }
        _ if product.attempts.failed_with(Failure::BulkheadFull) > 0 && state.queued == 0 => {
            "The bulkhead keeps the other workers free."
        }
        _ if is_hung && web.is_exhausted() && product.is_exhausted() => {
            "Delivery hung, so every worker is stuck waiting."
        }
        _ if product.stuck > 0 && state.queued > 0 => {
            "Calls to delivery have used up all the workers."
        }
        _ if product.stuck > 0 => "Each call to delivery holds a worker in product.",
        _ if delivery.failure == Some(FailureMode::Down) => {
            "Calls fail at once, so no worker blocks."
        }
        _ if state.queued > 0 => "Pages are waiting for a free worker.",
        Some(BreakerState::Closed) if state.has_opened() => {
            "Trial calls succeeded, so the breaker closed."
        }
        _ => "Calls return quickly, so most workers are free.",
    })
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
