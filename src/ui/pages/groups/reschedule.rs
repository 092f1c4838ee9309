//! The buttons that postpone a course's meeting, and undo that.

use leptos::prelude::*;

use super::dates::format_meeting_date;
use super::state::OpenPlan;
use hb_components::dom::focus;
use hb_study::groups::{GroupPlan, Schedule};

/// The buttons for the meeting on screen, if it's part of a saved course.
#[component]
pub fn PostponeButtons(open: OpenPlan) -> impl IntoView {
    let is_course = open.plan.read_untracked().schedule().is_some();
    let is_editing = open.group.is_editing;
    let hides_undo = move || {
        let day = open.full_meeting.read().meeting.day.clone();
        is_editing.get() || !open.plan.read().schedule().is_some_and(|plan| plan.is_postponed(&day))
    };

    let postpone = move |_| reschedule(open, Schedule::postpone);
    let undo = move |_| {
        // This button may be about to be hidden.
        focus::move_to_selector("[data-command=postpone]");
        reschedule(open, Schedule::undo_postponement);
    };

    (is_course && open.is_saved).then(|| {
        view! {
            <button
                type="button"
                data-command="postpone"
                data-press="once"
                hidden=is_editing
                on:click=postpone
            >
                "Postpone a week"
            </button>
            <button type="button" data-command="undo-postpone" hidden=hides_undo on:click=undo>
                "Undo postponement"
            </button>
        }
    })
}

/// Applies `change` to the meeting on screen, and says what its new date is.
fn reschedule(open: OpenPlan, change: fn(&mut Schedule, &str) -> Option<String>) {
    let day = open.full_meeting.read_untracked().meeting.day.clone();
    let mut new_day = None;
    open.edit(|plan| {
        if let GroupPlan::Course(schedule) = plan {
            new_day = change(schedule, &day);
        }
    });

    if let Some(day) = new_day {
        let date = format_meeting_date(&day);
        open.confirm(&format!(
            "Moved to {date}, and any later meetings follow. Use “Add to calendar” to update yours."
        ));
    }
}
