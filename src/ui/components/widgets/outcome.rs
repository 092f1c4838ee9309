//! The outcome of a run, shown in a sentence or two next to its visualization.

use leptos::html::P;
use leptos::prelude::*;

use crate::dom::{query, speech};
use crate::player::playback::Playback;
use hb_sim::RunSummary;

/// The number of characters that fit in the three lines a figure reserves for its outcome on a
/// phone.
const MAX_SHORT_CHARS: usize = 100;
/// The number of characters that fit in the three lines of a workbench's headline on a phone.
const MAX_HEADLINE_CHARS: usize = 140;

/// What replaces the outcome while a heavy run is simulated.
const SIMULATING: &str = "Simulating…";

/// Context: text that replaces the outcome while the user is inspecting something else.
#[derive(Clone, Copy, Debug)]
pub struct OutcomeOverride(pub Memo<Option<String>>);

/// The run's current status and any invariant violation.
///
/// An earlier violation is set in smaller type, because the user is looking for the result of their
/// last action. A screen reader hears it when it changes while paused, and when playback stops.
#[component]
pub fn OutcomeLine(
    /// The playback state.
    playback: Playback,
) -> impl IntoView {
    let override_text = use_context::<OutcomeOverride>();
    // Depends on time and not just on events, because the text can include durations.
    let summary = Memo::new(move |_| {
        let simulating = playback.is_simulating().then(|| SIMULATING.to_owned());
        let status = simulating.or_else(|| override_text?.0.get());
        if status.is_some() {
            return RunSummary { status, violation: None };
        }

        let at = playback.at();
        playback.history_handle.with(|history| history.summary_at(playback.lab, at))
    });

    let state = move || {
        let is_violated = summary.with(|summary| summary.violation.is_some());
        if is_violated { "violated" } else { "held" }
    };
    let is_past =
        move || summary.with(|summary| summary.violation.is_some() && summary.status.is_some());
    let is_long = is_long(move || summary.with(char_count));
    let is_crowded = move || summary.with(char_count) > MAX_HEADLINE_CHARS;

    let violation = move || summary.with(|summary| summary.violation.clone()).unwrap_or_default();
    let status = move || {
        summary.with(|summary| match (&summary.violation, &summary.status) {
            (_, Some(status)) => status.clone(),
            (Some(_), None) => String::new(),
            (None, None) => "No events yet.".to_owned(),
        })
    };

    let line = NodeRef::<P>::new();
    let result = Memo::new(move |_| {
        (!playback.playing.get()).then(|| format!("{} {}", status(), violation()))
    });
    speak_changes(result, line);

    view! {
        <p
            class="lab-outcome"
            data-state=state
            data-past=move || is_past().to_string()
            class:is-long=move || is_long.get()
            class:is-crowded=is_crowded
            node_ref=line
        >
            <span>{move || with_nbsp(status())}</span>
            " "
            <span class="lab-violation">{move || with_nbsp(violation())}</span>
        </p>
    }
}

/// Speaks each result after the first. The result is `None` during playback.
fn speak_changes(result: Memo<Option<String>>, line: NodeRef<P>) {
    // The outcome is hidden from everyone while the reader is asked to predict it.
    let is_hidden = move || {
        let line = line.get_untracked();
        line.is_none_or(|line| query::closest(&line, ".is-voting, .is-predicting").is_some())
    };

    let speak = move |result: &Option<String>, _: Option<&Option<String>>, _| match result {
        Some(result) if !is_hidden() => speech::say(result.clone()),
        _ => speech::cancel(),
    };
    Effect::watch(move || result.get(), speak, false);
}

/// Returns whether a figure's text needs smaller type to avoid moving the visualization above it.
/// The result latches, so the size doesn't flicker while a slider is dragged.
fn is_long(char_count: impl Fn() -> usize + Send + Sync + 'static) -> Memo<bool> {
    Memo::new(move |was_long| was_long == Some(&true) || char_count() > MAX_SHORT_CHARS)
}

fn char_count(summary: &RunSummary) -> usize {
    let sentences = summary.status.iter().chain(&summary.violation);
    sentences.map(|sentence| sentence.chars().count()).sum()
}

/// Inserts non-breaking spaces between numbers and their units, and between names and their values.
#[must_use]
pub fn with_nbsp(sentence: String) -> String {
    let units = [" %", " €", " µs", " ms", " s ", " s.", " s,", " s:", " s;"];
    let sentence = sentence.replace(" = ", "\u{a0}=\u{a0}").replace(" mod ", " mod\u{a0}");
    units
        .iter()
        .fold(sentence, |sentence, unit| sentence.replace(unit, &unit.replacen(' ', "\u{a0}", 1)))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn binds_units_but_not_similar_words() {
        let text = with_nbsp("At 3 s: 80.2 % stay for 10 ms.".to_owned());
        assert_eq!(text.replace('\u{a0}', "~"), "At 3~s: 80.2~% stay for 10~ms.");
    }
}
