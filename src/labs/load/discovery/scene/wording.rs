//! What the scene says.

use hb_diagram::scene::Tone;
use hb_sim::prose::format_thousands;

use crate::discovery::params::Mode;
use crate::discovery::shutdown::{LEAVING, State};
use crate::discovery::world::CLIENTS;

/// Names an instance, counting from s1.
pub(super) fn name(instance: usize) -> String {
    format!("s{}", instance + 1)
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
        return Some((format!("✗ {} requests lost", format_thousands(state.lost)), Tone::Red));
    }
    // The totals lag by up to an interval, so a stop that clients still call may yet cost some.
    let is_failing =
        state.fault().is_some() && state.callers_at(state.now) > 0 && state.retried == 0;
    let has_begun = condition(state).is_some();
    (has_begun && !is_failing).then(|| ("✓ No requests lost".to_owned(), Tone::Green))
}

/// Says why requests are or aren't being lost.
pub(super) fn explanation(state: &State<'_>) -> String {
    let name = leaving(state);
    let callers = state.callers_at(state.now);
    let has_failures = state.lost + state.retried > 0;

    if state.fault().is_none() {
        match callers {
            _ if state.is_registered() => {
                "Clients copy the list, and call the instances on it.".to_owned()
            }
            0 => format!("No client lists {name} anymore, so it can stop."),
            _ => format!("{name} keeps serving clients with out-of-date lists."),
        }
    } else if state.params.eject && has_failures {
        format!("Each client ejects {name} after a failure.")
    } else if state.retries_new_requests() && has_failures {
        format!("Clients retry another instance when {name} fails.")
    } else if state.is_registered() {
        format!("The registry hasn’t noticed that {name} is down.")
    } else if callers > 0 {
        format!("Out-of-date lists still send requests to {name}.")
    } else if has_failures {
        format!("{name} went down while clients were still calling it.")
    } else {
        format!("{name} stopped after every client had dropped it.")
    }
}

/// Returns the scene's text equivalent.
pub(super) fn description(state: &State<'_>) -> String {
    let name = leaving(state);
    let (condition, _) = condition(state).unwrap_or(("serving", Tone::Ink));
    format!(
        "Instance {name} is {condition}, and the registry {} it. Of the {CLIENTS} clients, which \
         refresh their lists every {}, {} still call it. Lost requests so far: {}. {}",
        if state.is_registered() { "lists" } else { "has removed" },
        state.params.refresh,
        state.callers_at(state.now),
        format_thousands(state.lost),
        explanation(state)
    )
}
