//! The presenter's tools: asking the room about a run.

use leptos::prelude::*;

use super::guide::Guide;
use crate::site::full_screen::FullScreen;

/// The button shown while presenting. Also rewinds the run when a presentation starts.
#[component]
pub(crate) fn PresenterTools(guide: Guide, full_screen: FullScreen) -> impl IntoView {
    let playback = guide.playback;
    let is_presenter = Memo::new(move |_| full_screen.is_presenter());
    let keeps_position = move || guide.is_predicting() || guide.awaits_action();
    Effect::new(move |_| {
        if is_presenter.get() && playback.lab.has_timeline && !untrack(keeps_position) {
            playback.pause_before_outcome();
        }
    });

    let ask = move |_| guide.ask_about_run();
    view! {
        <Show when=move || full_screen.is_minimal()>
            <button
                type="button"
                class="primary"
                data-command="ask"
                hidden=move || guide.awaits_action()
                on:click=ask
            >
                "Ask the room"
            </button>
        </Show>
    }
}
