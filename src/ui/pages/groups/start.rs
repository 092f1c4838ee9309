//! The form that gives a course its dates, and starts it.

use leptos::ev::SubmitEvent;
use leptos::prelude::*;

use super::date_form::{interval_choices, zone_menu};
use super::state::Group;
use crate::shared::form;
use hb_components::dom::tab;
use hb_components::kit::popover::Popover;
use hb_components::site::{clock, groups};
use hb_study::groups::{GroupPlan, Interval, Program, Schedule, Start, TimeOfDay, next_thursday};
use hb_study::time::{format_iso_day, parse_iso_date};

const POPOVER_ID: &str = "schedule-course";

/// The date, the time, and the zone in the form. They outlive it, so they also apply to another
/// course, or to a meeting that is used alone.
#[derive(Clone, Copy)]
pub struct FirstMeeting {
    day: RwSignal<String>,
    time: RwSignal<String>,
    zone: RwSignal<String>,
}

impl FirstMeeting {
    /// Suggests the next Thursday, in the reader's zone.
    pub fn new() -> Self {
        let day = tab::draft("first-meeting-day");
        let zone = tab::draft("first-meeting-zone");

        // There is no clock during SSR.
        Effect::new(move |_| {
            let clock = clock::reader_clock_untracked();
            if day.read_untracked().is_empty() {
                day.set(format_iso_day(next_thursday(clock.today())));
            }
            if zone.read_untracked().is_empty() {
                zone.set(clock.zone);
            }
        });
        Self { day, time: tab::draft("first-meeting-time"), zone }
    }

    /// Returns what the form says, unless its date isn't valid.
    pub fn get(self) -> Option<Start> {
        let day = parse_iso_date(&self.day.read_untracked())?;
        let time = TimeOfDay::parse(&self.time.read_untracked());
        let zone = time.map(|_| self.zone.get_untracked()).unwrap_or_default();
        Some(Start { day, time, zone })
    }
}

/// The button that opens the form for the course with this ID.
#[component]
pub fn ScheduleButton(group: Group, course: String, first_meeting: FirstMeeting) -> impl IntoView {
    let interval = RwSignal::new(Interval::default());
    let intervals =
        interval_choices(interval.into(), Callback::new(move |chosen| interval.set(chosen)));

    let start = move |event: SubmitEvent| {
        event.prevent_default();
        let Some(start) = first_meeting.get() else { return };

        let schedule = Schedule::new(&course, start, interval.get_untracked());
        let plan = GroupPlan::new(groups::new_id(), Program::Course(Box::new(schedule)));
        group.start(&plan);
        group.copy_link(&plan);
    };

    // The field stays last, so that it moves nothing that the reader is using when it appears.
    let FirstMeeting { day, time, zone } = first_meeting;
    let has_time = Memo::new(move |_| !time.read().is_empty());
    let set_zone = Callback::new(move |chosen| zone.set(chosen));
    let zones = move || has_time.get().then(|| untrack(|| zone_menu(zone.into(), set_zone)));

    view! {
        <button type="button" class="primary" data-command="schedule" popovertarget=POPOVER_ID>
            "Schedule this course"
        </button>
        <Popover id=POPOVER_ID title="Schedule this course">
            <form class="course-start" autocomplete="off" on:submit=start>
                <div class="field-row">
                    {form::date_field("First meeting", "start", day)}
                    {form::time_field("Time (optional)".to_owned(), "start-time", time)}
                </div>
                {intervals}
                {zones}
                <button type="submit" class="primary" data-command="start-course" data-press="once">
                    "Start the course and copy its link"
                </button>
            </form>
        </Popover>
    }
}
