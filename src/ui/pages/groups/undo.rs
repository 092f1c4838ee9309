//! The controls that undo an edit, leaving a group, and replacing a plan with a link's.

use leptos::ev;
use leptos::prelude::*;

use super::history::Change;
use super::state::{Group, OpenPlan};
use hb_components::dom::events;
use hb_components::kit::icon::Icon;
use hb_components::player::shortcuts::is_undo;

/// The editor's Undo button, and its shortcut.
#[component]
pub fn UndoButton(open: OpenPlan) -> impl IntoView {
    let is_editing = open.group.is_editing;
    let is_disabled = move || open.last_edit().is_none().then_some("true");

    Effect::new(move |_| {
        events::on_window(ev::keydown, move |event| {
            if is_undo(&event) && is_editing.get_untracked() {
                event.prevent_default();
                open.undo_edit();
            }
        });
    });

    view! {
        <button
            type="button"
            data-command="undo-edit"
            data-press="repeat"
            data-icon=Icon::Undo.name()
            hidden=move || !is_editing.get()
            aria-disabled=is_disabled
            on:click=move |_| open.undo_edit()
        >
            "Undo"
        </button>
    }
}

/// Offers the way back to a plan that the reader has just left or replaced.
pub fn discard_notice(group: Group) -> Option<AnyView> {
    let departure = group.last_departure().map(|step| (step, "You left the group."));
    let (step, text) = departure.or_else(|| {
        let step =
            group.last_step().filter(|step| matches!(step.change, Change::Discard { .. }))?;
        Some((step, "The link’s version replaced the one that was saved here."))
    })?;
    if group.is_editing.get() || group.notice.read().is_some() {
        return None;
    }

    let view = view! {
        <p class="notice row design-notice" role="status">
            {text}
            <button
                type="button"
                data-command="undo-discard"
                on:click=move |_| group.restore(&step)
            >
                "Undo"
            </button>
        </p>
    };
    Some(view.into_any())
}
