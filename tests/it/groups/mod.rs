//! Tests for study groups: the book's courses, their dates, and the exchange of their links.

mod course;
mod dates;
mod exchange;
mod format_1;

use chrono::{DateTime, Offset as _, TimeZone as _};
use chrono_tz::Tz;

use crate::plan::BOOK;
use hb_book::Courses;
use hb_sim::link;
use hb_study::groups::{GroupPlan, ReaderClock};

/// Monday, January 11, 2027, at 09:00 UTC, in seconds since the Unix epoch.
const NOW: i64 = 1_799_658_000;

fn courses() -> &'static Courses {
    &BOOK.courses
}

/// Returns the plan in an undamaged link.
fn open(fragment: &str) -> GroupPlan {
    let (plan, warnings) = GroupPlan::parse(&link::normalize(fragment)).unwrap().unwrap();
    assert_eq!(warnings, [""; 0], "{fragment}");
    plan.completed(courses())
}

/// Does what a browser's time zone database does.
fn zone_offset(zone: &str, at: i64) -> Option<i64> {
    let utc = DateTime::from_timestamp(at, 0)?.naive_utc();
    Some(zone.parse::<Tz>().ok()?.offset_from_utc_datetime(&utc).fix().local_minus_utc().into())
}

fn clock(now: i64, zone: &str) -> ReaderClock {
    ReaderClock { now, zone: zone.to_owned(), offset: zone_offset }
}

/// Returns the calendar file of a plan, with its long lines unfolded.
fn calendar(plan: &GroupPlan) -> String {
    let now = NOW.unsigned_abs() * 1_000;
    hb_pages::groups::calendar::to_ics(courses(), plan, "https://a.org/", now, zone_offset)
        .replace("\r\n ", "")
}
