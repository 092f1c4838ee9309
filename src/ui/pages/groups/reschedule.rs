//! The controls that move one of a course's meetings: a week later with those after it, or alone to
//! any day and time.

use leptos::ev::SubmitEvent;
use leptos::prelude::*;

use super::state::OpenPlan;
use crate::shared::form;
use hb_components::dom::focus;
use hb_components::kit::popover::{self, Popover};
use hb_components::site::clock;
use hb_study::groups::{ReaderClock, Schedule, TimeOfDay};
use hb_study::time::{format_iso_day, parse_iso_date};

const POPOVER_ID: &str = "move-meeting";

/// Returns a schedule with one week's meeting on another date, if it can be.
type Reschedule = fn(&Schedule, &str, &ReaderClock) -> Option<Schedule>;

/// The controls for the meeting on screen, if it's part of a saved course.
#[component]
pub fn RescheduleButtons(open: OpenPlan) -> impl IntoView {
    let is_course = open.plan.read_untracked().schedule().is_some();
    let is_hidden = move |change: Reschedule| {
        Memo::new(move |_| open.group.is_editing.get() || rescheduled(open, change).is_none())
    };

    let postpone = move |_| shift(open, Schedule::postponed);
    let undo = move |_| {
        // This button may be about to be hidden.
        focus::move_to_selector("[data-command=postpone]");
        shift(open, Schedule::unpostponed);
    };

    (is_course && open.is_saved).then(|| {
        view! {
            <MoveButton open />
            <button
                type="button"
                data-command="postpone"
                data-press="once"
                hidden=is_hidden(Schedule::postponed)
                on:click=postpone
            >
                "Postpone a week"
            </button>
            <button
                type="button"
                data-command="undo-postpone"
                hidden=is_hidden(Schedule::unpostponed)
                on:click=undo
            >
                "Undo postponement"
            </button>
        }
    })
}

/// Returns the schedule after `change` to the meeting on screen, and subscribes to it.
fn rescheduled(open: OpenPlan, change: Reschedule) -> Option<Schedule> {
    let meeting = &open.full_meeting.read().meeting;
    change(open.plan.read().schedule()?, meeting.week()?, &clock::reader_clock())
}

/// Applies `change` to the meeting on screen and the ones after it.
fn shift(open: OpenPlan, change: Reschedule) {
    let Some(changed) = untrack(|| rescheduled(open, change)) else { return };
    open.edit_schedule(|schedule| *schedule = changed);
    confirm_move(open, "Any later meetings follow.");
}

fn confirm_move(open: OpenPlan, effect: &str) {
    let Some(start) = open.full_meeting.get_untracked().meeting.start else { return };
    let when = start.describe(&clock::reader_clock_untracked());
    let when = when.trim_end_matches('.');
    open.confirm(&format!("Moved to {when}. {effect} Use “Add to calendar” to update yours."));
}

/// The button that opens the form for the meeting's own date and time.
#[component]
fn MoveButton(open: OpenPlan) -> impl IntoView {
    let is_open = RwSignal::new(false);
    view! {
        <button type="button" data-command="move" popovertarget=POPOVER_ID>
            "Change day or time"
        </button>
        <Popover id=POPOVER_ID title="Move only this meeting" is_open>
            {move || is_open.get().then(|| untrack(|| move_form(open)))}
        </Popover>
    }
}

fn move_form(open: OpenPlan) -> Option<AnyView> {
    let meeting = open.full_meeting.get().meeting;
    let week = meeting.week()?.to_owned();
    let start = meeting.start?;

    let day = RwSignal::new(format_iso_day(start.day));
    let time = RwSignal::new(start.time.map(|time| time.to_string()).unwrap_or_default());
    let time_label = match start.zone.as_str() {
        "" => "Time (optional)".to_owned(),
        _ => format!("Time ({})", start.zone_name()),
    };

    let submit = move |event: SubmitEvent| {
        event.prevent_default();
        let Some(day) = parse_iso_date(&day.read_untracked()) else { return };
        let time = TimeOfDay::parse(&time.read_untracked());

        let clock = clock::reader_clock_untracked();
        open.edit_schedule(|schedule| schedule.move_meeting(&week, day, time, &clock));
        confirm_move(open, "The other meetings stay.");
        popover::close();
    };

    let view = view! {
        <form class="course-start" autocomplete="off" on:submit=submit>
            <div class="field-row">
                {form::date_field("Date", "move-day", day)}
                {form::time_field(time_label, "move-time", time)}
            </div>
            <button type="submit" class="primary" data-command="move-meeting" data-press="once">
                "Move the meeting"
            </button>
        </form>
    };
    Some(view.into_any())
}
