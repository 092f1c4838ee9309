//! The speaker window, which has what the room must not see: the notes and the next slide.
//!
//! It's the group's own page, in a window with a known name, so it has no link to share by mistake.

use leptos::ev;
use leptos::prelude::*;

use super::slides;
use super::slideshow::{self, SlideButtons, Slideshow, Timer};
use super::state::OpenPlan;
use hb_components::dom::{address, storage};
use hb_components::site::clock;
use hb_study::groups::Bookmark;

const WINDOW_NAME: &str = "speaker-notes";
const WINDOW_FEATURES: &str = "popup,width=1000,height=680";

/// Returns whether this is the speaker window.
pub fn is_this_window() -> bool {
    window().name().is_ok_and(|name| name == WINDOW_NAME)
}

/// Opens the speaker window. Returns `false` if the browser blocks it, or the storage that it needs.
pub fn open_window() -> bool {
    if !storage::is_available() {
        return false;
    }
    let url = address::url_with_fragment(&address::fragment());
    let opened = window().open_with_url_and_target_and_features(&url, WINDOW_NAME, WINDOW_FEATURES);
    matches!(opened, Ok(Some(_)))
}

/// The notes for whichever slide is on the projector, in a dialog that covers the page.
#[component]
pub fn SpeakerView(open: OpenPlan) -> impl IntoView {
    // This window follows the leader to any meeting of its own plan, but not another tab's.
    let is_in_plan = move |saved: &Bookmark| open.has_meeting(&saved.meeting);
    let initial = slideshow::saved_bookmark().filter(is_in_plan).unwrap_or_else(|| {
        Bookmark::new(&open.full_meeting.read_untracked().meeting.key, clock::now())
    });

    let bookmark = RwSignal::new(initial);
    slideshow::on_bookmark(move |saved| {
        if is_in_plan(&saved) {
            bookmark.set(saved);
        }
    });
    let show = Slideshow::new(open, bookmark);

    // Keyed, so that each slide's notes start at the top.
    let page = move |index: usize| move || slides::speaker_view(&show.deck.read(), index);
    let dialog = slideshow::covering_dialog();
    let close = |_: ev::Event| drop(window().close());
    let restart = move |_| show.restart_timer();

    view! {
        <dialog class="presenter" aria-label="Speaker notes" node_ref=dialog on:close=close>
            <div class="presenter-screen">
                <For each=move || [show.index.get()] key=|index| *index children=page />
                <div class="presenter-bar">
                    <button
                        type="button"
                        class="quiet"
                        data-command="restart-timer"
                        on:click=restart
                    >
                        "Restart timer"
                    </button>
                    <Timer show />
                    <SlideButtons show />
                </div>
            </div>
        </dialog>
    }
}
