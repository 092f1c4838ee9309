//! A group's meetings as calendar events.

use super::preparation::summarize;
use crate::shared::calendar::{self, Event, EventTime};
use crate::shared::head::GROUP_TITLE;
use hb_book::Courses;
use hb_study::groups::{FullMeeting, GroupPlan, Meeting, ZoneOffset};

/// Returns an iCalendar file that has every meeting, and cancels the weeks that the group skips.
/// `link` is the group's link, and `now` is in milliseconds since the Unix epoch.
#[must_use]
pub fn to_ics(
    courses: &Courses,
    plan: &GroupPlan,
    link: &str,
    now: u64,
    offset: ZoneOffset,
) -> String {
    let revision = plan.lineage.revision();
    let held = plan.full_meetings(courses).into_iter();
    let events = held.filter_map(|held| event(courses, plan, &held, link, offset));

    let skipped = plan.skipped_meetings().into_iter();
    let cancellations = skipped.filter_map(|meeting| cancellation(&meeting, revision));
    calendar::to_ics(GROUP_TITLE, events.chain(cancellations), now)
}

fn event(
    courses: &Courses,
    plan: &GroupPlan,
    full_meeting: &FullMeeting,
    link: &str,
    offset: ZoneOffset,
) -> Option<Event> {
    let meeting = &full_meeting.meeting;
    let name = plan.schedule().map(|schedule| schedule.name.as_str());
    let name = name.filter(|name| !name.is_empty()).unwrap_or(GROUP_TITLE);
    let title = match meeting.title.trim() {
        "" => name.to_owned(),
        title => format!("{name}: {title}"),
    };

    let preparation = summarize(courses, full_meeting).join("\n");
    let paragraphs = [meeting.note.as_str(), preparation.as_str(), link];
    let paragraphs: Vec<_> = paragraphs.into_iter().filter(|text| !text.is_empty()).collect();

    Some(Event {
        id: event_id(meeting),
        revision: plan.lineage.revision(),
        time: event_time(full_meeting, offset)?,
        title,
        description: paragraphs.join("\n\n"),
        is_canceled: false,
    })
}

fn cancellation(meeting: &Meeting, revision: u32) -> Option<Event> {
    Some(Event {
        id: event_id(meeting),
        revision,
        time: EventTime::AllDay(meeting.start.as_ref()?.day),
        // Another week may have taken its date, so this must not read as if that one were canceled.
        title: "a topic that the study group skips".to_owned(),
        description: String::new(),
        is_canceled: true,
    })
}

fn event_id(meeting: &Meeting) -> String {
    format!("meeting-{}", meeting.key)
}

fn event_time(full_meeting: &FullMeeting, offset: ZoneOffset) -> Option<EventTime> {
    let start = full_meeting.meeting.start.as_ref()?;
    if start.time.is_none() {
        return Some(EventTime::AllDay(start.day));
    }

    let utc = start.instant(offset);
    Some(EventTime::Timed {
        start: utc.unwrap_or_else(|| start.wall_time()),
        is_utc: utc.is_some(),
        minutes: full_meeting.agenda().iter().map(|item| u32::from(item.minutes)).sum(),
    })
}
