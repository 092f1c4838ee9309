//! The list of a course's weeks.

use leptos::prelude::*;

use super::rearrange::{List, RowControls};
use super::state::OpenPlan;
use hb_components::kit::icon::Icon;
use hb_components::site::clock;
use hb_study::groups::FullMeeting;

/// Every week, as a button that shows it. While the course is being edited, the removed weeks are
/// listed too.
#[component]
pub fn Weeks(open: OpenPlan) -> impl IntoView {
    let course = open.plan.with_untracked(|plan| {
        open.courses.read_value().course(&plan.schedule()?.course).cloned()
    })?;
    let title = course.title.clone();

    let ids = move || List::Weeks.shown_ids(open);
    let row = move |id: String| {
        let name = course.week(&id).map_or_else(|| id.clone(), |week| week.title.clone());
        view! { <WeekRow open id name /> }
    };

    Some(view! {
        <section class="card course-weeks">
            <h3>{title}</h3>
            <ol class="group-rows" role="list">
                <For each=ids key=|id| id.clone() children=row />
            </ol>
        </section>
    })
}

#[component]
fn WeekRow(open: OpenPlan, id: String, name: String) -> impl IntoView {
    let id = StoredValue::new(id);
    let name = Signal::stored(name);

    // The week's number and meeting, unless it has been removed.
    let slot = Memo::new(move |_| {
        let full_meetings = open.full_meetings.read();
        let is_this_week = |full_meeting: &FullMeeting| {
            full_meeting.week.as_ref().is_some_and(|week| week.id == *id.read_value())
        };
        let index = full_meetings.iter().position(is_this_week)?;
        Some((index + 1, full_meetings[index].meeting.clone()))
    });
    let key = move || slot.get().map(|(_, meeting)| meeting.key);
    let number = move || {
        slot.get().and_then(|(number, meeting)| Some(meeting.interval?.name_meeting(number)))
    };
    let date =
        move || Some(slot.get()?.1.start?.describe_briefly(&clock::reader_clock_untracked()));

    let is_removed = move || slot.read().is_none();
    let current =
        move || (key().as_ref() == Some(&open.full_meeting.read().meeting.key)).then_some("true");
    let marker = move || current().map(|_| Icon::ChevronRight.name());
    let show = move |_| {
        // The status is about the week that was on screen.
        open.status.set(String::new());
        open.group.choose(untrack(key));
    };
    let controls = move || {
        open.group.is_editing.get().then(|| {
            view! {
                <div class="row compact group-row-controls">
                    <RowControls open list=List::Weeks id=id.get_value() name />
                </div>
            }
        })
    };

    view! {
        <li class:is-removed=is_removed>
            <span class="group-minutes">{number}</span>
            <button
                type="button"
                class="link-button"
                data-week=id.get_value()
                aria-current=current
                disabled=is_removed
                on:click=show
            >
                <strong data-icon=marker>{name}</strong>
                " "
                <span class="muted">{date}</span>
            </button>
            {controls}
        </li>
    }
}
