//! Offers to highlight the text that the reader has selected.

use std::time::Duration;

use leptos::ev;
use leptos::prelude::*;
use web_sys::{Element, Range};

use super::prose::{Prose, root_around};
use hb_components::dom::{events, viewport};
use hb_study::notebook::Passage;

/// How long the selection must rest. A tap on the offer can clear it before the click arrives.
const REST_TIME: Duration = Duration::from_millis(200);

/// A selection that starts in text that can be highlighted.
#[derive(Clone)]
struct Selected {
    root: Element,
    range: Range,
}

impl Selected {
    fn current() -> Option<Self> {
        let selection = window().get_selection().ok()??;
        let range = selection.get_range_at(0).ok().filter(|range| !range.collapsed())?;
        let root = root_around(&range.start_container().ok()?)?;
        Some(Self { root, range: range.clone_range() })
    }

    /// Returns the custom properties that place the offer under it.
    fn position(&self) -> String {
        let rect = self.range.get_bounding_client_rect();
        format!("--x: {:.0}px; --y: {:.0}px", rect.left() + rect.width() / 2.0, rect.bottom())
    }

    /// Returns whether it reaches the lower part of the window, where a phone shows the offer.
    fn is_low(&self) -> bool {
        self.range.get_bounding_client_rect().bottom() > 0.7 * viewport::window_size().1
    }
}

/// Renders the offer while there is a selection. `mark` gets the passage, and whether the reader
/// wants to add a note.
pub fn view(mark: Callback<(Passage, bool)>) -> AnyView {
    let selected = watch_selection();

    let choose = move |wants_note: bool| {
        let Some(Selected { root, range }) = selected.get_untracked() else { return };
        let passage = Prose::read(&root).and_then(|prose| prose.passage(&range));

        selected.set(None);
        if let Ok(Some(selection)) = window().get_selection() {
            let _ = selection.remove_all_ranges();
        }
        if let Some(passage) = passage {
            mark.run((passage, wants_note));
        }
    };

    view! {
        <div
            class="highlight-offer floating"
            role="toolbar"
            aria-label="Selected text"
            hidden=move || selected.read().is_none()
            class:is-low=move || selected.read().as_ref().is_some_and(Selected::is_low)
            style=move || selected.read().as_ref().map(Selected::position)
            // Pressing a button would clear the selection.
            on:mousedown=|event| event.prevent_default()
        >
            <button type="button" data-command="highlight" on:click=move |_| choose(false)>
                "Highlight"
            </button>
            <button type="button" data-command="highlight-with-note" on:click=move |_| choose(true)>
                "Add a note"
            </button>
        </div>
    }
    .into_any()
}

/// Returns the selection once it has come to rest.
fn watch_selection() -> RwSignal<Option<Selected>, LocalStorage> {
    let selected = RwSignal::new_local(None);
    let is_dragging = StoredValue::new(false);
    let read = move |()| {
        if is_dragging.try_get_value() == Some(false) {
            selected.try_set(Selected::current());
        }
    };
    let read_soon = StoredValue::new_local(debounce(REST_TIME, read));
    let read_soon = move || read_soon.update_value(|read| read(()));

    Effect::new(move |_| {
        read(());
        events::listen(&document(), "selectionchange", move |_| read_soon());

        // A finger moves the selection's handles without any event reaching the page.
        events::on_window(ev::pointerdown, move |event| {
            is_dragging.set_value(event.pointer_type() == "mouse");
        });
        for name in ["pointerup", "pointercancel"] {
            events::listen(&window(), name, move |_| {
                is_dragging.set_value(false);
                read_soon();
            });
        }

        events::on_window(ev::scroll, move |_| {
            if selected.read_untracked().is_some() {
                selected.notify();
            }
        });
    });
    selected
}
