//! The buttons that reorder and remove a course's weeks, or the items of a meeting's agenda.

use leptos::prelude::*;

use super::state::OpenPlan;
use hb_components::dom::{events, focus};
use hb_components::site::clock;
use hb_study::groups::{Arrangement, Rearrange, Schedule};

/// A list that the leader can rearrange.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum List {
    /// The course's weeks.
    Weeks,
    /// The agenda of the meeting on screen.
    Agenda,
}

impl List {
    /// Returns the IDs to show, in order. The removed ones are shown only while they can be
    /// restored.
    pub fn shown_ids(self, open: OpenPlan) -> Vec<String> {
        let mut ids = match self {
            Self::Weeks => {
                open.plan.read().schedule().map(Schedule::week_order).unwrap_or_default()
            }
            Self::Agenda => {
                open.full_meeting.with(|shown| shown.meeting.agenda.all(&shown.item_ids()))
            }
        };
        if !open.group.is_editing.get() {
            ids.retain(|id| self.keeps(open, id));
        }
        ids
    }

    /// Returns whether the leader hasn't removed an entry.
    fn keeps(self, open: OpenPlan, id: &str) -> bool {
        match self {
            Self::Weeks => {
                open.full_meetings.read().iter().any(|kept| kept.meeting.week() == Some(id))
            }
            Self::Agenda => open.full_meeting.with(|shown| {
                shown.meeting.agenda.kept(&shown.item_ids()).iter().any(|kept| kept == id)
            }),
        }
    }

    /// Returns the list after a change to the entry `id`, if it allows that change.
    fn after(self, open: OpenPlan, change: Rearrange, id: &str) -> Option<Rearranged> {
        Some(match self {
            Self::Weeks => {
                let schedule =
                    open.plan.read().schedule()?.rearranged(change, id, &clock::reader_clock());
                Rearranged::Weeks(Box::new(schedule?))
            }
            Self::Agenda => {
                let shown = open.full_meeting.read();
                Rearranged::Agenda(shown.meeting.agenda.after(change, id, &shown.item_ids())?)
            }
        })
    }
}

/// A [`List`] after a change.
enum Rearranged {
    Weeks(Box<Schedule>),
    Agenda(Arrangement),
}

impl Rearranged {
    /// Saves it. `id` is the entry that has changed.
    fn save(self, open: OpenPlan, id: &str) {
        match self {
            Self::Weeks(rearranged) => open.edit_schedule(|schedule| *schedule = *rearranged),
            Self::Agenda(arrangement) => open.edit_meeting(|meeting| {
                let is_removal = arrangement.is_removed(id) && !meeting.agenda.is_removed(id);
                if !(is_removal && meeting.delete_own_item(id)) {
                    meeting.agenda = arrangement;
                }
            }),
        }
    }
}

/// The buttons that move, remove, and restore the entry of `list` with this `id` and `name`.
#[component]
pub fn RowControls(open: OpenPlan, list: List, id: String, name: Signal<String>) -> impl IntoView {
    let id = StoredValue::new(id);
    let after = move |change: Rearrange| list.after(open, change, &id.read_value());

    let button = move |command: &'static str, press: &'static str, change: Signal<Rearrange>| {
        let text = move || match change.get() {
            Rearrange::MoveUp => "Up",
            Rearrange::MoveDown => "Down",
            Rearrange::Remove => "Remove",
            Rearrange::Restore => "Restore",
        };
        let label = move || format!("{}: {}", text(), name.get());
        let is_disabled = move || after(change.get()).is_none().then_some("true");

        let apply = move |event: leptos::ev::MouseEvent| {
            if let Some(rearranged) = untrack(|| after(change.get())) {
                rearranged.save(open, &id.get_value());
            }
            // Moving an element takes the focus away from it, and so does deleting it.
            let button = events::target(&event);
            request_animation_frame(move || match button.filter(|button| button.is_connected()) {
                Some(button) => focus::move_to(&button),
                None => focus::move_to_selector("[data-command=undo-edit]"),
            });
        };

        view! {
            <button
                type="button"
                data-command=command
                data-press=press
                aria-label=label
                aria-disabled=is_disabled
                on:click=apply
            >
                {text}
            </button>
        }
    };

    let toggle = Signal::derive(move || {
        let is_kept = list.keeps(open, &id.read_value());
        if is_kept { Rearrange::Remove } else { Rearrange::Restore }
    });
    (
        button("up", "repeat", Signal::stored(Rearrange::MoveUp)),
        button("down", "repeat", Signal::stored(Rearrange::MoveDown)),
        button("remove", "once", toggle),
    )
}
