//! A group's meetings as calendar events.

use super::preparation::summarize;
use crate::calendar::{self, Event, EventTime};
use hb_book::{Courses, Session};
use hb_study::parse_iso_date;

/// Returns an iCalendar file with every meeting. `link` is the group's link, and `today` is in days since
/// the Unix epoch.
#[must_use]
pub fn to_ics(courses: &Courses, sessions: &[Session], link: &str, today: i64) -> String {
    let events = sessions.iter().filter_map(|session| event(courses, session, link));
    calendar::to_ics(super::TITLE, events, today)
}

fn event(courses: &Courses, session: &Session, link: &str) -> Option<Event> {
    let meeting = &session.meeting;
    let time = (!meeting.time.is_empty()).then(|| EventTime {
        start: meeting.time.clone(),
        zone: meeting.zone.clone(),
        minutes: session.agenda().iter().map(|item| u32::from(item.minutes)).sum(),
    });
    let title = match meeting.title.trim() {
        "" => super::TITLE.to_owned(),
        title => format!("{}: {title}", super::TITLE),
    };

    let preparation = summarize(&courses.preparation(meeting)).join("\n");
    let paragraphs = [meeting.note.as_str(), preparation.as_str(), link];
    let paragraphs: Vec<_> = paragraphs.into_iter().filter(|text| !text.is_empty()).collect();

    Some(Event {
        id: format!("meeting-{}", meeting.key()),
        revision: meeting.revision,
        day: parse_iso_date(&meeting.day)?,
        time,
        title,
        description: paragraphs.join("\n\n"),
    })
}
