//! What the scene says.

use hb_service_views::format;
use hb_sim::Micros;

use crate::backpressure::params::QueueOrder;
use crate::backpressure::state::State;

/// What a callout points at.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Subject {
    Queue,
    /// The credits or the rejections, which need no pointer.
    Status,
}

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

/// Says why the queue is as it is, once there is anything to say.
pub(super) fn explanation(state: &State<'_>) -> Option<(&'static str, Subject)> {
    let order = state.params.order;
    let is_stuck = state.is_backed_up();
    let on_queue = |text| Some((text, Subject::Queue));
    let on_status = |text| Some((text, Subject::Status));

    if state.server.fault().is_some() {
        on_status("The server is down, so every request fails.")
    } else if is_stuck && order == QueueOrder::Lifo {
        on_queue("New requests go first, and old ones are stuck.")
    } else if is_stuck && state.server.condition().is_some() {
        on_queue("Requests wait here while the server is slow.")
    } else if is_stuck {
        on_queue("Each new request waits behind all of these.")
    } else if state.is_rejecting {
        on_status(match order {
            QueueOrder::Codel => "Requests that wait too long are dropped.",
            QueueOrder::Priority if state.params.critical > 0 => {
                "A full queue rejects low-priority requests first."
            }
            QueueOrder::Fifo | QueueOrder::Lifo | QueueOrder::Priority => {
                "Rejecting the excess keeps the wait short."
            }
        })
    } else if state.is_held_back {
        on_status("Each request needs a credit, so the producer can’t outrun the server.")
    } else if state.params.load < 100 && state.totals.succeeded > 0 {
        on_queue("With spare capacity, the queue keeps emptying.")
    } else {
        None
    }
}

/// Returns the scene's text equivalent.
pub(super) fn description(state: &State<'_>) -> String {
    let mut sentences = vec![
        format!(
            "A producer has {} requests per second for a server that can handle {}.",
            state.params.total_rate(),
            state.service_rate()
        ),
        format!("The queue between them holds {}.", format::number(state.server.queued as f64)),
    ];
    sentences.extend(state.server.condition().map(|word| format!("The server is {word}.")));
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
    sentences.extend(explanation(state).map(|(text, _)| text.to_owned()));
    sentences.join(" ")
}
