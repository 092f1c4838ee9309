//! Events as an iCalendar file (RFC 5545), for the study plan and for a study group's meetings.

use ics::components::{Parameter, Property};
use ics::properties::{Description, DtStart, Summary};
use ics::{ICalendar, escape_text};

use hb_components::dom::browser;
use hb_study::format_iso_day;

/// An entry in a calendar.
#[derive(Clone, Debug)]
pub struct Event {
    /// What lets a calendar replace the event when it's exported again.
    pub id: String,
    /// The number of edits. A calendar keeps the version of the event with the highest.
    pub revision: u32,
    /// The date, in days since the Unix epoch.
    pub day: i64,
    /// When it starts and ends, unless it lasts all day.
    pub time: Option<EventTime>,
    /// The title, as plain text.
    pub title: String,
    /// The description, as plain text.
    pub description: String,
}

/// The part of a day that an [`Event`] takes.
#[derive(Clone, Debug)]
pub struct EventTime {
    /// The local time at which it starts, as in `18:30`.
    pub start: String,
    /// The time zone, as in `America/New_York`. With any other text, the calendar uses its own zone.
    pub zone: String,
    /// How long it takes.
    pub minutes: u32,
}

/// Returns the file's text. `name` says what the events are, and `today` is in days since the Unix epoch.
#[must_use]
pub fn to_ics(name: &str, events: impl IntoIterator<Item = Event>, today: i64) -> String {
    let mut calendar = ICalendar::new("2.0", format!("-//Happens Before//{name}//EN"));
    let created = format!("{}T000000Z", date(today));

    for event in events {
        let mut entry = ics::Event::new(format!("{}@happens-before", event.id), created.clone());
        if event.revision > 0 {
            entry.push(Property::new("SEQUENCE", event.revision.to_string()));
        }
        entry.push(start(&event));
        if let Some(time) = &event.time {
            entry.push(Property::new("DURATION", format!("PT{}M", time.minutes)));
        }
        entry.push(Summary::new(escape_text(event.title)));
        entry.push(Description::new(escape_text(event.description)));
        calendar.add_event(entry);
    }
    calendar.to_string()
}

/// Downloads a calendar file, and returns a message that says what happened.
#[must_use]
pub fn download(file: &str, ics: &str) -> String {
    if browser::download(file, "text/calendar", ics) {
        format!("Saved as {file}. Open it with your calendar.")
    } else {
        "The browser blocked the download.".to_owned()
    }
}

/// Formats a day number as in `20270114`.
pub(crate) fn date(day: i64) -> String {
    format_iso_day(day).replace('-', "")
}

fn start(event: &Event) -> DtStart<'static> {
    let Some(time) = &event.time else {
        let mut start = DtStart::new(date(event.day));
        start.add(Parameter::new("VALUE", "DATE"));
        return start;
    };

    let mut start = DtStart::new(format!("{}T{}00", date(event.day), time.start.replace(':', "")));
    // The zone comes from a link, and a parameter can't be escaped.
    let is_safe = |c: char| c.is_ascii_alphanumeric() || "/_+-".contains(c);
    if !time.zone.is_empty() && time.zone.chars().all(is_safe) {
        start.add(Parameter::new("TZID", time.zone.clone()));
    }
    start
}
