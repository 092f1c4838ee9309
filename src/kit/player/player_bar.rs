//! The player controls: transport buttons, scrubber, clock, and speed menu.

use leptos::prelude::*;

use super::playback::{Playback, Speed};
use crate::reactive::memo::distinct_memo;
use hb_sim::Micros;

// Button icons as SVG paths on a 16×16 grid. The equivalent characters are missing from many fonts
// and render as emoji in others.
const START: &str = "M14 3v10L9 8zM9 3v10L4 8zM2 3h2v10H2z";
const BACK: &str = "M13 3v10L6 8zM3 3h2v10H3z";
const PLAY: &str = "M4 2v12l10-6z";
const PAUSE: &str = "M4 3h3v10H4zM9 3h3v10H9z";
const STEP: &str = "M3 3v10l7-5zM11 3h2v10h-2z";
const END: &str = "M2 3v10l5-5zM7 3v10l5-5zM12 3h2v10h-2z";

/// The player bar below a lab's visualization.
#[component]
pub fn PlayerBar(
    /// The playback state.
    playback: Playback,
) -> impl IntoView {
    let playing = move || playback.playing.get();
    let play_label = move || if playing() { "Pause" } else { "Play" };
    let play_icon = move || if playing() { PAUSE } else { PLAY };
    view! {
        <div class="lab-player needs-wasm" role="group" aria-label="Player">
            <div class="lab-buttons">
                <button type="button" data-command="start" aria-label="Jump to start" on:click=move |_| playback.seek_to_start()>{icon(|| START)}</button>
                <button type="button" data-command="back" aria-label="Step back" on:click=move |_| playback.step_back()>{icon(|| BACK)}</button>
                <button type="button" data-command="play" title="Play or pause (Space). Press ? for all shortcuts." aria-label=play_label on:click=move |_| playback.toggle()>{icon(play_icon)}</button>
                <button type="button" data-command="step" aria-label="Step forward" on:click=move |_| step(playback)>{icon(|| STEP)}</button>
                <button type="button" data-command="end" aria-label="Jump to end" on:click=move |_| playback.seek_to_end()>{icon(|| END)}</button>
            </div>
            <span class="scrubber-label" aria-hidden="true">"Time"</span>
            <Scrubber playback />
            <TimeDisplay playback />
            <SpeedMenu playback />
        </div>
    }
}

/// Renders a decorative icon. The button carries the accessible name.
fn icon(path: impl Fn() -> &'static str + Send + Sync + 'static) -> impl IntoView {
    view! {
        <svg class="icon" viewBox="0 0 16 16" aria-hidden="true">
            <path d=path />
        </svg>
    }
}

fn step(playback: Playback) {
    playback.playing.set(false);
    playback.step();
}

#[component]
fn Scrubber(playback: Playback) -> impl IntoView {
    let at = move || playback.at().0.to_string();
    let end = move || {
        playback
            .history_handle
            .with(|history| history.end.0.to_string())
    };
    let on_change = move |event: leptos::ev::Event| {
        if let Ok(at) = event_target_value(&event).parse() {
            playback.playing.set(false);
            playback.seek(Micros(at));
        }
    };
    // A touch that scrolls the page across the slider first changes its value, so save the time to
    // restore it.
    let time_before_touch = StoredValue::new(Micros::ZERO);
    view! {
        <input
            class="scrubber"
            type="range"
            aria-label="Simulation time"
            min="0"
            max=end
            step="1"
            value=untrack(at)
            prop:value=at
            aria-valuetext=move || playback.at().rounded().to_string()
            on:input=on_change
            on:pointerdown=move |_| time_before_touch.set_value(untrack(|| playback.at()))
            on:pointercancel=move |_| playback.seek(time_before_touch.get_value())
        />
    }
}

/// The current time and event count.
#[component]
fn TimeDisplay(playback: Playback) -> impl IntoView {
    let events = move || {
        let total = playback
            .history_handle
            .with(|history| history.event_count());
        format!("event {} of {total}", playback.event_count())
    };
    view! {
        <p class="lab-position">
            <span class="lab-clock">{move || playback.at().rounded().to_string()}</span>
            " "
            <span class="muted">{events}</span>
        </p>
    }
}

#[component]
fn SpeedMenu(playback: Playback) -> impl IntoView {
    let selected = distinct_memo(move || playback.speed());
    let items = Speed::ALL
        .into_iter()
        .map(|speed| {
            let is_selected = move || selected.get() == speed;
            view! {
                <option selected=untrack(is_selected) prop:selected=is_selected>
                    {speed.label()}
                </option>
            }
        })
        .collect_view();
    let on_change = move |event: leptos::ev::Event| {
        let label = event_target_value(&event);
        if let Some(speed) = Speed::ALL
            .into_iter()
            .find(|speed| speed.label() == label.trim())
        {
            playback.speed_override.set(Some(speed));
        }
    };
    view! {
        <label class="lab-speed">
            <span class="lab-speed-label">"Speed "</span>
            <select data-set="speed" on:change=on_change>{items}</select>
        </label>
    }
}
