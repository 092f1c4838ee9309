//! What the scene says.

use hb_diagram::scene::Fault;
use hb_service_views::format;

use crate::hot_shard::HotShard;
use crate::hot_shard::params::{Pattern, Strategy};
use crate::hot_shard::state::{Shard, State};

/// Above this mean load, an overload is blamed on the number of shards instead of on skew.
const NEARLY_FULL: f64 = 0.9;

/// Formats a share of a shard's capacity.
pub(super) fn percent(load: f64) -> String {
    format!("{}%", format::number(100.0 * load))
}

/// Says how many requests the users send, and of what kind.
pub(super) fn traffic(params: &HotShard) -> String {
    let noun = match params.write_percent {
        0 => " reads",
        100 => " writes",
        _ => "",
    };
    format!("{}{noun}/s", format::number(params.rate.into()))
}

/// Says why the load is spread as it is, once there is any.
pub(super) fn explanation(state: &State<'_>) -> Option<&'static str> {
    let busiest = state.busiest();
    let has_crashed = |shard: &Shard| shard.instance.fault() == Some(Fault::Crashed);
    let is_slow = |shard: &Shard| shard.instance.condition().is_some();

    if state.shards.iter().any(has_crashed) {
        return Some("Requests for a crashed shard’s keys fail.");
    }

    Some(match busiest {
        Some(shard) if shard.is_overloaded() => explain_overload(state, shard),
        _ if state.shards.iter().any(is_slow) => "A slow shard can’t reach its usual capacity.",
        Some(shard) if state.params.salt > 1 && shard.hot_load > 0.0 => {
            "The hot key is split over several shards."
        }
        _ if state.cached_rate > 0.0 && state.params.has_hot_key() => {
            "The cache answers the hot key’s reads."
        }
        Some(_) => "Every shard is within its capacity.",
        None => return None,
    })
}

/// Says why `shard` is overloaded.
fn explain_overload(state: &State<'_>, shard: &Shard) -> &'static str {
    let params = state.params;
    let is_due_to_hot_key = shard.is_busy_with_hot_key();
    let is_ranged = state.strategy == Strategy::Range;
    let reads_reach_shards = params.write_percent < 100 && params.cached == 0;

    if is_due_to_hot_key && params.salt == 1 {
        return "All requests for one key go to the same shard.";
    }
    if is_due_to_hot_key && reads_reach_shards {
        return "Each read has to visit every subkey’s shard.";
    }
    if is_due_to_hot_key {
        return "Each subkey still gets too many writes.";
    }
    if state.mean > NEARLY_FULL {
        return "There are too few shards for this much traffic.";
    }

    match params.pattern {
        Pattern::Sequential if is_ranged => "The newest keys are all in the same range.",
        Pattern::Tenant if is_ranged => "One tenant’s adjacent keys overload one shard.",
        _ => "One shard has more than its share of busy keys.",
    }
}

/// Returns the text equivalent of one strategy's picture.
pub(super) fn description(state: &State<'_>) -> String {
    let params = state.params;
    let mut sentences = vec![format!(
        "With {} sharding, users send {} requests per second to {} shards, which can each \
         handle {}.",
        state.strategy.id(),
        format::number(params.rate.into()),
        params.shards,
        format::number(params.capacity.into()),
    )];
    if let Some(shard) = state.busiest() {
        sentences.push(format!(
            "Shard {} is the busiest, at {} of its capacity, and the mean is {}.",
            shard.number(),
            percent(shard.load),
            percent(state.mean)
        ));
    }
    sentences.extend(explanation(state).map(str::to_owned));
    sentences.join(" ")
}
