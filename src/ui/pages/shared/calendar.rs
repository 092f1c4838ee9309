//! Events as an iCalendar file (RFC 5545), for the study plan and for a study group's meetings.

use ics::components::{Parameter, Property};
use ics::properties::{Description, DtStart, Status, Summary};
use ics::{ICalendar, escape_text};

use hb_components::dom::download;
use hb_study::time::{DAY_SECS, format_iso_day};

/// The most bytes that a line may have, without its line break.
const MAX_LINE_BYTES: usize = 75;
/// What continues a long line on the next one.
const FOLD: &str = "\r\n ";

/// An entry in a calendar.
#[derive(Clone, Debug)]
pub struct Event {
    /// What lets a calendar replace the event when it's exported again.
    pub id: String,
    /// A calendar keeps the version of the event with the highest revision.
    pub revision: u32,
    /// When it takes place.
    pub time: EventTime,
    /// The title, as plain text.
    pub title: String,
    /// The description, as plain text.
    pub description: String,
    /// Whether it cancels an event from an earlier export. Leaving that out wouldn't remove it.
    pub is_canceled: bool,
}

/// When an [`Event`] takes place. It never names a time zone, because the file would have to
/// define it.
#[derive(Clone, Copy, Debug)]
pub enum EventTime {
    /// A date, in days since the Unix epoch.
    AllDay(i64),
    /// Part of a day.
    Timed {
        /// When it starts, in seconds since the Unix epoch.
        start: i64,
        /// Whether `start` is in UTC. If not, the calendar reads it in its own time zone.
        is_utc: bool,
        /// How long it takes.
        minutes: u32,
    },
}

/// Returns the file's text. `name` says what the events are, and `now` is in milliseconds since the
/// Unix epoch.
#[must_use]
pub fn to_ics(name: &str, events: impl IntoIterator<Item = Event>, now: u64) -> String {
    let mut calendar = ICalendar::new("2.0", format!("-//Happens Before//{name}//EN"));
    // Between two versions with the same revision, a calendar keeps the one exported later.
    let exported = format!("{}Z", date_time((now / 1_000).cast_signed()));

    for event in events {
        let mut entry = ics::Event::new(format!("{}@happens-before", event.id), exported.clone());
        entry.push(Property::new("SEQUENCE", event.revision.to_string()));
        add_time(&mut entry, event.time);

        // Some calendars show a canceled event like any other, so its title says so too.
        let prefix = if event.is_canceled { "Canceled: " } else { "" };
        entry.push(if event.is_canceled { Status::cancelled() } else { Status::confirmed() });
        entry.push(Summary::new(escape_text(format!("{prefix}{}", event.title))));
        entry.push(Description::new(escape_text(event.description)));
        calendar.add_event(entry);
    }
    refold(&calendar.to_string())
}

/// Folds long lines again, because `ics` doesn't count the space that starts a continuation.
fn refold(text: &str) -> String {
    let mut folded = String::new();
    for line in text.replace(FOLD, "").lines() {
        let mut bytes = 0;
        for character in line.chars() {
            if bytes + character.len_utf8() > MAX_LINE_BYTES {
                folded.push_str(FOLD);
                bytes = ' '.len_utf8();
            }
            folded.push(character);
            bytes += character.len_utf8();
        }
        folded.push_str("\r\n");
    }
    folded
}

/// Downloads a calendar file, and returns a message that says what happened.
#[must_use]
pub fn download(file: &str, ics: &str) -> String {
    if download::text(file, "text/calendar", ics) {
        format!("Saved as {file}. Open it with your calendar.")
    } else {
        "The browser blocked the download.".to_owned()
    }
}

/// Formats a day number as in `20270114`.
pub(crate) fn date(day: i64) -> String {
    format_iso_day(day).replace('-', "")
}

/// Formats seconds since the Unix epoch as in `20270114T183000`.
fn date_time(seconds: i64) -> String {
    let day = date(seconds.div_euclid(DAY_SECS));
    let time = seconds.rem_euclid(DAY_SECS);
    format!("{day}T{:02}{:02}{:02}", time / 3_600, time / 60 % 60, time % 60)
}

fn add_time(entry: &mut ics::Event<'_>, time: EventTime) {
    match time {
        EventTime::AllDay(day) => {
            let mut start = DtStart::new(date(day));
            start.add(Parameter::new("VALUE", "DATE"));
            entry.push(start);
        }
        EventTime::Timed { start, is_utc, minutes } => {
            let suffix = if is_utc { "Z" } else { "" };
            entry.push(DtStart::new(format!("{}{suffix}", date_time(start))));
            entry.push(Property::new("DURATION", format!("PT{minutes}M")));
        }
    }
}
