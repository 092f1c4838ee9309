//! The scene's text.

use hb_sim::{Micros, World as _};

use crate::timeouts::slow_call::{Purpose, SlowCall};
use crate::timeouts::stats::format_percent;
use crate::timeouts::{Params, Stats, Timeouts};

/// Extra requests are a heavy load once there is more than one per this many calls.
const HEAVY_LOAD_CALLS: u64 = 10;

/// Rounds a latency up to whole milliseconds, so that a late reply never seems to meet its timeout.
pub(super) fn milliseconds(latency: Micros) -> String {
    format!("{} ms", latency.0.div_ceil(1_000))
}

/// Returns the worst consequence of the client's settings, or else why the call succeeded.
pub(super) fn callout(params: &Params, stats: &Stats, call: &SlowCall) -> String {
    let failing = format_percent(stats.false_timeouts, stats.pages);
    let extra = format_percent(stats.extra_requests, stats.calls);
    let adds_heavy_load = stats.extra_requests * HEAVY_LOAD_CALLS > stats.calls;

    if adds_heavy_load {
        return format!("Asking again adds {extra} to the server’s load.");
    }
    if params.fan_out > 1 && !stats.false_timeouts_are_rare() {
        return format!("One late call fails its page. {failing} of pages fail.");
    }
    let Some(winner) = call.winner() else {
        return "The server is fine. The client gave up too soon.".to_owned();
    };
    if params.hang_exhausts_pool() {
        return format!("A hang would use up all {} connections.", params.pool_size);
    }

    match winner.purpose {
        Purpose::Hedge => format!("The hedge wins, for {extra} more requests."),
        Purpose::Retry => {
            format!("The first try times out. A retry takes {}.", milliseconds(winner.latency))
        }
        Purpose::First if call.requests.len() > 1 => "The hedge didn’t help this call.".to_owned(),
        Purpose::First if stats.false_timeouts_are_rare() => {
            "The client waits long enough for the tail.".to_owned()
        }
        Purpose::First => "This reply beats the timeout. The slowest don’t.".to_owned(),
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
