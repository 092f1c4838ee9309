//! What the scene says.

use hb_diagram::scene::Tone;
use hb_service_lab::format;
use hb_sim::Explanation;
use hb_sim::prose::count_of;

use crate::discovery::params::Mode;
use crate::discovery::shutdown::{LEAVING, State};
use crate::discovery::world::{CLIENTS, STOCK};

/// Names an instance.
pub(super) fn name(instance: usize) -> String {
    format::instance(STOCK, Some(instance))
}

/// Names the instance that is leaving.
pub(super) fn leaving(state: &State<'_>) -> String {
    name(state.instances[LEAVING])
}

/// Returns a word for what has happened to the leaving instance, and its color.
pub(super) fn condition(state: &State<'_>) -> Option<(&'static str, Tone)> {
    if state.fault().is_none() {
        return (!state.is_registered()).then_some(("draining", Tone::Gold));
    }
    let word = match state.params.mode {
        Mode::DeregisterFirst | Mode::DeregisterLast => "stopped",
        Mode::Killed => "killed",
        Mode::Hung => "hung",
    };
    Some((word, if state.lost + state.retried > 0 { Tone::Red } else { Tone::Gray }))
}

/// Says what the shutdown has cost, once it has begun.
pub(super) fn result(state: &State<'_>) -> Option<(String, Tone)> {
    if state.lost > 0 {
        return Some((format!("✗ {} lost", count_of(state.lost, "request")), Tone::Red));
    }
    // The totals lag by up to an interval, so they may not show what a stop costs yet.
    let is_exposed = state.callers_at(state.now) > 0 && state.retried == 0;
    let is_failing = state.fault().is_some() && (is_exposed || !state.is_stop_measured);
    let has_begun = condition(state).is_some();
    (has_begun && !is_failing).then(|| ("✓ No requests lost".to_owned(), Tone::Green))
}

/// Returns the scene's text equivalent.
pub(super) fn description(state: &State<'_>, explanation: &Explanation) -> String {
    let name = leaving(state);
    let (condition, _) = condition(state).unwrap_or(("serving", Tone::Ink));
    format!(
        "{} {name} is {condition}, and the registry {} it. Of the {CLIENTS} clients, which \
         refresh their lists every {}, {} still call it. {}",
        explanation.headline,
        if state.is_registered() { "lists" } else { "has removed" },
        state.params.refresh,
        state.callers_at(state.now),
        explanation.callout.as_deref().unwrap_or_default()
    )
}
