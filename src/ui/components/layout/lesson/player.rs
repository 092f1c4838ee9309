//! Plays a step by itself, and lets the reader pause, scrub, and replay it.

use std::time::Duration;

use hb_sim::cast;
use hb_sim::lesson::Step;
use leptos::prelude::*;

use super::progress::{Advance, Progress};
use crate::dom::browser;
use crate::hydrate::control_group::ControlGroup;
use crate::player::playback::Playback;
use crate::player::player_bar::Scrubber;

/// How long a watched step waits for each character of its text, which the first pause replaces.
const READING_TIME_PER_CHAR: Duration = Duration::from_millis(20);

/// Starts the step once it's on screen, unless it waits for an answer or a button.
pub(super) fn autoplay(step: &Step, playback: Playback, progress: Progress) {
    if step.predict.is_some() || !step.buttons.is_empty() || !playback.lab.has_timeline {
        return;
    }
    let span = step.span(playback.lab);
    let is_watched = !step.pauses.is_empty();
    let delay = READING_TIME_PER_CHAR * cast::<u32>(step.text.chars().count());

    let play_if_untouched = move || {
        if playback.at() == span.start && progress.advance() == Advance::Play(0) {
            progress.go_to(0);
        }
    };
    Effect::new(move |_| {
        if browser::prefers_reduced_motion() {
            return;
        }
        if !is_watched {
            playback.seek(span.start);
            playback.play_until(span.end);
        } else if let Ok(timer) = set_timeout_with_handle(move || untrack(play_if_untouched), delay)
        {
            on_cleanup(move || timer.clear());
        }
    });
}

/// Jumps to the step's result whenever a control changes, so that a drag has an immediate effect.
pub(super) fn show_result_on_change(step: &Step, playback: Playback) {
    if !step.ends_at_cursor() {
        return;
    }
    let end = step.span(playback.lab).end;
    let settings = Memo::new(move |_| {
        let config = playback.spec().config;
        config.iter().map(|(_, value)| value).collect::<Vec<_>>()
    });

    Effect::new(move |previous: Option<()>| {
        settings.track();
        // A scene that edits the run plays the effect itself.
        if previous.is_some() && !untrack(|| playback.last_change_was_edit()) {
            playback.playing.set(false);
            playback.seek(end);
        }
    });
}

/// Renders the play button and the scrubber.
pub(super) fn view(step: &Step, playback: Playback, progress: Progress) -> AnyView {
    let span = step.span(playback.lab);
    let start = span.start;
    let end = span.end;
    let is_finished = Memo::new(move |_| playback.at() >= end || playback.shows_result());

    let label = move || {
        if playback.playing.get() {
            "Pause"
        } else if is_finished.get() {
            "Replay"
        } else {
            "Play"
        }
    };
    let toggle = move |_| {
        if playback.playing.get_untracked() {
            return playback.toggle();
        }
        if is_finished.get_untracked() {
            playback.seek(start);
        }
        playback.watch_time.set(Some(progress.next_stop().unwrap_or(end)));
        playback.playing.set(true);
    };

    view! {
        <ControlGroup class="lesson-player" label="Player">
            <button type="button" data-command="play" on:click=toggle>
                {label}
            </button>
            <Scrubber playback span />
        </ControlGroup>
    }
    .into_any()
}
