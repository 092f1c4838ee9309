//! The scene's text.

use hb_sim::prose::format_thousands;
use hb_sim::{Micros, World as _};

use crate::timeouts::slow_call::{Purpose, Request, SlowCall};
use crate::timeouts::stats::format_percent;
use crate::timeouts::{Params, Stats, Timeouts};

/// Rounds a latency up to whole milliseconds, so that a late reply never seems to meet its timeout.
pub(super) fn milliseconds(latency: Micros) -> String {
    format!("{} ms", latency.0.div_ceil(1_000))
}

/// Returns the label of a request.
pub(super) fn request(request: Request) -> String {
    match request.purpose {
        Purpose::First => "Request".to_owned(),
        Purpose::Retry => format!("Retry after {}", milliseconds(request.sent)),
        Purpose::Hedge => format!("Hedge after {}", milliseconds(request.sent)),
    }
}

/// Returns the worst consequence of the client's settings, or else why the call succeeded.
pub(super) fn callout(params: &Params, stats: &Stats, call: &SlowCall) -> String {
    let failing = format_percent(stats.false_timeouts, stats.pages);
    let adds_heavy_load = stats.extra_requests * 10 > stats.calls;
    let held = params.connections_held();

    if adds_heavy_load {
        let extra = format_percent(stats.extra_requests, stats.calls);
        return format!("Asking again adds {extra} to the server’s load.");
    }
    if params.fan_out > 1 && !stats.false_timeouts_are_rare() {
        return format!("One late call fails its page. {failing} of pages fail.");
    }
    let Some(winner) = call.winner() else {
        return "The server works, but the client quit waiting.".to_owned();
    };
    if held > params.pool_size {
        return format!("A hung server would tie up {} connections.", format_thousands(held));
    }

    match winner.purpose {
        Purpose::Hedge => "The replica answers first, so the call is fast.".to_owned(),
        Purpose::Retry => "The retry saves it. Few calls are slow twice.".to_owned(),
        Purpose::First if call.requests.len() > 1 => "The hedge didn’t help this call.".to_owned(),
        Purpose::First if stats.false_timeouts_are_rare() => {
            "The client waits long enough for the tail.".to_owned()
        }
        Purpose::First => "This reply is in time, but slower ones aren’t.".to_owned(),
    }
}

/// Returns the scene's text equivalent.
pub(super) fn description(world: &Timeouts, call: Option<&SlowCall>) -> String {
    let mut sentences =
        vec![format!("A client calls a server, with a timeout of {}.", world.params().timeout)];
    if let Some(call) = call {
        sentences.push(if call.succeeds() {
            format!("One slow call succeeds after {}.", milliseconds(call.latency))
        } else {
            "It gives up on one slow call, whose reply arrives too late.".to_owned()
        });
    }
    sentences.extend(world.outcome());
    sentences.join(" ")
}
