//! Presents a whole meeting to the room, one slide at a time.

use leptos::ev;
use leptos::html::Div;
use leptos::prelude::*;
use leptos::task::spawn_local;

use super::agenda_view::close_leader_notes;
use super::slides::{self, Deck};
use super::slideshow::{self, SlideButtons, Slideshow, Timer};
use super::speaker::{self, SpeakerView};
use super::state::OpenPlan;
use hb_components::dom::tab;
use hb_components::dom::{focus, fullscreen};
use hb_components::site::clock;
use hb_components::site::lab_loader::LabsBundle;
use hb_study::groups::Slide;

/// The key in session storage of the meeting that this tab is presenting.
const PRESENTING_KEY: &str = "presenting";

const HINT: &str = "Keep the speaker notes on your own screen. A remote works in either window.";
const BLOCKED: &str = "To open the notes, allow pop-ups and storage for this site.";

/// What covers the group's page.
#[derive(Clone, Copy, PartialEq, Eq)]
pub enum Cover {
    /// The slides, which the leader has just asked for.
    Slides,
    /// The slides as they were before a reload.
    RestoredSlides,
    /// The speaker notes.
    Notes,
}

/// Shows `cover`, which starts as whatever this window had before it loaded the page.
#[component]
pub fn Presentation(open: OpenPlan, cover: RwSignal<Option<Cover>>) -> impl IntoView {
    Effect::new(move |_| {
        if speaker::is_this_window() {
            cover.set(Some(Cover::Notes));
        } else if let Some(key) = interrupted_meeting(open) {
            open.group.chosen.set(Some(key));
            cover.set(Some(Cover::RestoredSlides));
        }
    });

    let on_exit = Callback::new(move |()| {
        tab::write_text(PRESENTING_KEY, "");
        cover.try_set(None);
        request_animation_frame(|| focus::move_to_selector("[data-command=present]"));
    });

    move || {
        cover.get().map(|cover| match cover {
            Cover::Slides => view! { <Projector open on_exit is_restored=false /> }.into_any(),
            Cover::RestoredSlides => {
                view! { <Projector open on_exit is_restored=true /> }.into_any()
            }
            Cover::Notes => view! { <SpeakerView open /> }.into_any(),
        })
    }
}

/// Returns the key of the meeting whose slides this tab left without exiting them.
fn interrupted_meeting(open: OpenPlan) -> Option<String> {
    let meeting = tab::read_text(PRESENTING_KEY)?;
    let bookmark = slideshow::saved_bookmark()?;
    let is_under_way = bookmark.meeting == meeting && bookmark.is_recent(clock::now());
    (is_under_way && open.has_meeting(&meeting)).then_some(meeting)
}

/// Starts presenting the meeting on screen, in step with the speaker window.
fn start(open: OpenPlan, is_restored: bool) -> Slideshow {
    let meeting = open.full_meeting.read().meeting.key.clone();

    let mut bookmark = slideshow::saved_bookmark().unwrap_or_default();
    if !is_restored {
        bookmark = bookmark.reopen(&meeting, &Deck::new(open, &meeting).slides, clock::now());
    }
    slideshow::save_bookmark(&bookmark);
    tab::write_text(PRESENTING_KEY, &meeting);

    let bookmark = RwSignal::new(bookmark);
    slideshow::on_bookmark(move |saved| {
        if saved.meeting == bookmark.read_untracked().meeting {
            bookmark.set(saved);
        }
    });
    Slideshow::new(open, bookmark)
}

/// The slides of the meeting on screen, in a dialog that covers it. Escape closes the dialog.
#[component]
fn Projector(open: OpenPlan, on_exit: Callback<()>, is_restored: bool) -> impl IntoView {
    let show = untrack(|| start(open, is_restored));
    let dialog = slideshow::covering_dialog();

    // The room will see the page when the slides close.
    Effect::new(|_| close_leader_notes());

    // A dialog can't be in full screen itself, and browsers allow it only after a user gesture.
    let screen = NodeRef::<Div>::new();
    let fill_screen = move || {
        if let Some(screen) = screen.get() {
            spawn_local(async move { fullscreen::request(&screen).await });
        }
    };
    if !is_restored {
        Effect::new(move |_| fill_screen());
    }

    // Load the labs during the title slide.
    let labs = expect_context::<LabsBundle>();
    Effect::new(move |_| labs.request());

    let is_blocked = RwSignal::new(false);
    let open_notes = move |_| {
        show.save();
        is_blocked.set(!speaker::open_window());
    };
    let hint = move || (show.index.get() == 0 && !is_blocked.get()).then_some(HINT);

    // Keyed, so that a slide never inherits the previous one's lab or scroll position, and an edit
    // in another tab doesn't restart it.
    let slide = move |(index, _): (usize, String)| slides::view(&show.deck.read_untracked(), index);
    let is_timed = move || {
        let index = show.index.get();
        show.deck.read().slides.get(index).is_some_and(Slide::sets_exercise)
    };
    let exit = move || on_exit.run(());

    view! {
        <dialog
            class="presenter"
            aria-label="Slides"
            node_ref=dialog
            on:close=move |_: ev::Event| exit()
        >
            <div class="presenter-screen" node_ref=screen>
                <For each=move || show.slide() key=|(_, id)| id.clone() children=slide />
                <div class="presenter-bar">
                    <button
                        type="button"
                        class="quiet"
                        data-command="exit"
                        on:click=move |_| exit()
                    >
                        "Exit"
                    </button>
                    <button
                        type="button"
                        class="quiet"
                        data-command="notes"
                        data-press="once"
                        on:click=open_notes
                    >
                        "Speaker notes"
                    </button>
                    <button
                        type="button"
                        class="quiet"
                        data-command="fill"
                        on:click=move |_| fill_screen()
                    >
                        "Full screen"
                    </button>
                    <span class="presenter-hint">{hint}</span>
                    <span role="status">{move || is_blocked.get().then_some(BLOCKED)}</span>
                    <Show when=is_timed>
                        <Timer show />
                    </Show>
                    <SlideButtons show />
                </div>
            </div>
        </dialog>
    }
}
