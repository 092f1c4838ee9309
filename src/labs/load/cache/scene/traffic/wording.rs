//! What the scene says.

use hb_diagram::scene::Tone;
use hb_service_sim::{AnomalyKind, Counter, Failure};
use hb_service_views::format;
use hb_sim::prose::format_thousands;

use super::WAITING;
use super::state::{Contents, State};
use crate::cache::params::{self, OnWrite, Protection};
use crate::cache::world::{count, waited};

/// Below this hit ratio, most reads miss, so the label is red.
const LOW_HIT_RATIO: f64 = 0.5;

/// Says whether the users are waiting, or have had to.
pub(super) fn waits(state: &State<'_>) -> (String, Tone) {
    match waited(&state.cache_totals) {
        0 => ("✓ No waiting".to_owned(), Tone::Green),
        _ if state.waiting > 0 => (format!("{} waiting", format_thousands(state.waiting)), WAITING),
        total => (format!("{} waited", format_thousands(total)), WAITING),
    }
}

/// Says what has gone wrong for the users, if anything has.
pub(super) fn harm(state: &State<'_>) -> Option<String> {
    let failed = state.user_totals.failed();
    if failed > 0 {
        let all_timed_out = failed == state.user_totals.failed_with(Failure::Timeout);
        let verb = if all_timed_out { "timed out" } else { "failed" };
        Some(format!("✗ {} {verb}", format_thousands(failed)))
    } else if state.has_seen(AnomalyKind::LostWrite) {
        Some("✗ Lost writes".to_owned())
    } else {
        state.has_seen(AnomalyKind::StaleRead).then(|| "✗ Stale reads".to_owned())
    }
}

/// Says how old the entry is, or how many reads hit.
pub(super) fn age(state: &State<'_>) -> Option<(String, Tone)> {
    if state.cache.fault().is_some() {
        return Some(("✗ Crashed".to_owned(), Tone::Red));
    }

    let (text, tone) = match state.contents {
        Contents::Fresh(None) => return None,
        Contents::Fresh(Some(left)) => {
            (format!("Expires in {} s", left.0.div_ceil(1_000_000).max(1)), super::CACHE)
        }
        Contents::Stale => ("Stale copy".to_owned(), Tone::Gray),
        Contents::Expired => ("✗ Expired".to_owned(), Tone::Red),
        Contents::Empty => ("✗ Missing".to_owned(), Tone::Red),
        Contents::Many(ratio) => {
            let tone = if ratio < LOW_HIT_RATIO { Tone::Red } else { Tone::Green };
            (format!("{} hits", format::percent(ratio)), tone)
        }
    };
    Some((text, tone))
}

/// Says how busy the database's connections are.
pub(super) fn connections(state: &State<'_>) -> String {
    match state.database.condition() {
        Some(word) => word.to_owned(),
        None if state.database.busy == 0 => "idle".to_owned(),
        None if state.database.queued > 0 => format!("✗ Full: {} running", state.database.busy),
        None => format!("{} of {} busy", state.database.busy, state.connections()),
    }
}

/// Says why the run has gone as it has so far.
pub(super) fn explanation(state: &State<'_>) -> &'static str {
    let has = |counter| state.cache_totals.count(counter) > 0;
    let is_overloaded = state.database.queued > 0 || state.user_totals.failed() > 0;

    if state.cache.fault().is_some() {
        "The cache is down, so every request fails."
    } else if state.database.fault().is_some() {
        "The database is down, so only hits succeed."
    } else if state.has_seen(AnomalyKind::LostWrite) {
        "The cache lost writes that it hadn’t saved yet."
    } else if state.has_seen(AnomalyKind::StaleRead) {
        match state.config.get(params::ON_WRITE) {
            OnWrite::Ignore => "A write leaves the old value in the cache.",
            OnWrite::Delete => "A slow read put an old value back in the cache.",
            OnWrite::Lease | OnWrite::Through | OnWrite::Behind => {
                "A read got a value from before the latest write."
            }
        }
    } else if !state.has_one_key() && is_overloaded {
        "Too many different keys miss at the same time."
    } else if !state.has_one_key() && state.queries > 0 {
        "The database keeps up with the misses."
    } else if has(Counter::Coalesced) {
        "All the misses share one query."
    } else if matches!(state.contents, Contents::Expired | Contents::Empty) {
        "Every read misses, so each sends its own query."
    } else if has(Counter::Misses) {
        "Every read that missed sent its own query."
    } else if has(Counter::EarlyRefreshes) {
        "Random reads refresh the entry early."
    } else if state.protection() == Protection::Revalidate && state.queries > 0 {
        "Reads get the old copy while one query runs."
    } else {
        "Every read hits, and skips the database."
    }
}

/// Returns the scene's text equivalent.
pub(super) fn description(state: &State<'_>) -> String {
    let contents = match state.contents {
        Contents::Fresh(_) => "It holds the bestseller list.".to_owned(),
        Contents::Stale => "It holds a stale copy of the bestseller list.".to_owned(),
        Contents::Expired => "Its entry has expired.".to_owned(),
        Contents::Empty => "It’s empty.".to_owned(),
        Contents::Many(ratio) => format!("Its hit ratio is {}.", format::percent(ratio)),
    };
    format!(
        "Users send {} requests per second to a cache. {contents} The database has received {}, \
         with {} running and {} queued. So far, {} failed. {}",
        state.config.get(params::RATE),
        count(state.queries, "query", "queries"),
        state.database.busy,
        state.database.queued,
        count(state.user_totals.failed(), "request has", "requests have"),
        explanation(state)
    )
}
