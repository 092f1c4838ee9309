//! Presents a whole meeting, one slide at a time.

use leptos::ev::{self, KeyboardEvent};
use leptos::html::{Dialog, Div};
use leptos::prelude::*;
use leptos::task::spawn_local;

use super::slides;
use super::state::OpenPlan;
use hb_components::dom::browser;
use hb_components::site::full_screen::COVERED_ATTR;
use hb_components::site::lab_loader::LabsBundle;

/// The controls that the arrow keys adjust.
const ARROW_CONTROLS: &str = "input[type=range], select, [role=slider]";

/// Explains the keys, and warns that the room sees the notes.
const HINT: &str = "Notes show answers on this screen. To change slides, press Page Up or \
    Page Down, or an arrow key outside a slider.";

/// The slide that was presented last.
#[derive(Default)]
pub struct Bookmark {
    /// Its meeting's [`hb_study::Meeting::key`].
    meeting: String,
    index: usize,
}

impl Bookmark {
    /// Returns where to open a meeting with `count` slides. One that reached its end starts over.
    fn first_slide(&self, meeting: &str, count: usize) -> usize {
        if self.meeting == meeting && self.index + 1 < count { self.index } else { 0 }
    }
}

/// The slides of the meeting on screen, in a dialog that covers it. Escape closes the dialog.
#[component]
pub fn Presenter(
    open: OpenPlan,
    bookmark: StoredValue<Bookmark>,
    on_exit: Callback<()>,
) -> impl IntoView {
    // A change from another tab must not move the slides while the room is watching.
    let deck = StoredValue::new(untrack(|| slides::Deck::new(open)));
    let count = deck.read_value().slides.len();
    let shows_notes = RwSignal::new(false);

    let meeting = open.session.read_untracked().meeting.key().to_owned();
    let index = RwSignal::new(bookmark.read_value().first_slide(&meeting, count));
    Effect::new(move |_| {
        bookmark.set_value(Bookmark { meeting: meeting.clone(), index: index.get() });
    });

    let step = move |by: isize| {
        let next = index.get_untracked().checked_add_signed(by);
        if let Some(next) = next.filter(|next| *next < count) {
            // The next slide's notes could give away its answer.
            shows_notes.set(false);
            index.set(next);
            request_animation_frame(|| browser::focus_selector(".slide h2"));
        }
    };
    Effect::new(move |_| {
        browser::on_window(ev::keydown, move |event| {
            if let Some(by) = step_for_key(&event) {
                event.prevent_default();
                step(by);
            }
        });
    });

    let dialog = NodeRef::<Dialog>::new();
    let screen = NodeRef::<Div>::new();
    cover_page(dialog, screen, on_exit);

    // Load the labs during the title slide.
    let labs = expect_context::<LabsBundle>();
    Effect::new(move |_| labs.request());

    // Keyed, so that a slide never inherits the previous one's lab or scroll position.
    let slide = move |index: usize| slides::view(&deck.read_value(), index);
    let position = move || format!("{} of {count}", index.get() + 1);
    let is_first = move || (index.get() == 0).then_some("true");
    let is_last = move || (index.get() + 1 == count).then_some("true");
    let notes_label = move || if shows_notes.get() { "Hide notes" } else { "Show notes" };
    let toggle_notes = move |_| shows_notes.update(|shows_notes| *shows_notes = !*shows_notes);
    let exit = move || on_exit.run(());

    view! {
        <dialog
            class="presenter"
            aria-label="Slides"
            node_ref=dialog
            on:close=move |_: ev::Event| exit()
        >
            <div
                class="presenter-screen"
                class:shows-notes=move || shows_notes.get()
                node_ref=screen
            >
                <For each=move || [index.get()] key=|index| *index children=slide />
                <div class="presenter-bar">
                    <button type="button" data-command="exit" on:click=move |_| exit()>
                        "Exit"
                    </button>
                    <button type="button" data-command="notes" on:click=toggle_notes>
                        {notes_label}
                    </button>
                    <span class="presenter-hint">{HINT}</span>
                    <span class="presenter-position">{position}</span>
                    <button
                        type="button"
                        data-command="previous"
                        aria-disabled=is_first
                        on:click=move |_| step(-1)
                    >
                        "Back"
                    </button>
                    <button
                        type="button"
                        data-command="next"
                        aria-disabled=is_last
                        on:click=move |_| step(1)
                    >
                        "Next"
                    </button>
                </div>
            </div>
        </dialog>
    }
}

/// Opens the dialog, and fills the screen with it where the browser allows that.
fn cover_page(dialog: NodeRef<Dialog>, screen: NodeRef<Div>, on_exit: Callback<()>) {
    Effect::new(move |_| {
        let Some((dialog, screen)) = dialog.get().zip(screen.get()) else {
            return;
        };
        let _ = dialog.show_modal();
        browser::focus_selector(".slide h2");
        browser::set_root_flag(COVERED_ATTR, true);
        on_cleanup(|| browser::set_root_flag(COVERED_ATTR, false));

        // A dialog can't be in full screen itself. Removing its content ends full screen.
        spawn_local(async move { browser::request_fullscreen(&screen).await });

        // In full screen, the browser keeps the Escape key to itself.
        browser::on_window(ev::fullscreenchange, move |_| {
            if !browser::is_fullscreen() {
                on_exit.run(());
            }
        });
    });
}

/// Returns how many slides a key moves by, unless the key belongs to a control or to the browser.
fn step_for_key(event: &KeyboardEvent) -> Option<isize> {
    if event.default_prevented() || event.alt_key() || event.ctrl_key() || event.meta_key() {
        return None;
    }

    let control =
        browser::target(event).and_then(|target| browser::closest(&target, ARROW_CONTROLS));
    let overflows = |slide: &web_sys::Element| slide.scroll_height() > slide.client_height();
    let needs_scrolling = || browser::query_all(".slide, .slide-text").iter().any(overflows);

    match event.key().as_str() {
        // A presenter's remote sends these, so they work even from a slider.
        "PageDown" => Some(1),
        "PageUp" => Some(-1),
        _ if control.is_some() => None,
        "ArrowRight" => Some(1),
        "ArrowLeft" => Some(-1),
        "ArrowDown" if !needs_scrolling() => Some(1),
        "ArrowUp" if !needs_scrolling() => Some(-1),
        _ => None,
    }
}
