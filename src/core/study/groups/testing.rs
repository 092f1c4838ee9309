//! Plans and clocks for the tests.

use super::{Editor, GroupPlan, ReaderClock, Start, TimeOfDay};
use crate::time::parse_iso_date;

pub const NEW_YORK: &str = "America/New_York";
pub const TOKYO: &str = "Asia/Tokyo";

/// Knows three zones, as they are in winter.
fn offset(zone: &str, _: i64) -> Option<i64> {
    let zones = [("UTC", 0), (NEW_YORK, -5), (TOKYO, 9)];
    zones.into_iter().find(|(name, _)| *name == zone).map(|(_, hours)| hours * 3_600)
}

pub fn day(date: &str) -> i64 {
    parse_iso_date(date).unwrap()
}

/// Parses `2027-01-14` or `2027-01-14 18:30`.
pub fn start(when: &str, zone: &str) -> Start {
    let (date, time) = when.split_once(' ').unwrap_or((when, ""));
    Start { day: day(date), time: TimeOfDay::parse(time), zone: zone.to_owned() }
}

/// Returns the clock of a reader for whom it's `now`, as in `2027-01-14 18:30`.
pub fn clock(now: &str, zone: &str) -> ReaderClock {
    ReaderClock { now: start(now, zone).instant(offset).unwrap(), zone: zone.to_owned(), offset }
}

/// Returns the plan in an undamaged link. A course has four weeks, `a` to `d`.
pub fn plan(fragment: &str) -> GroupPlan {
    let (mut plan, warnings) = GroupPlan::parse(fragment).unwrap().unwrap();
    assert_eq!(warnings, [""; 0]);
    if let Some(schedule) = plan.schedule_mut() {
        schedule.course_weeks = ["a", "b", "c", "d"].map(String::from).to_vec();
    }
    plan
}

/// Returns the revision in which an editor who is new to the plan changes its note to their ID.
pub fn edited_by(plan: &GroupPlan, editor: &str) -> GroupPlan {
    let note = editor.to_owned();
    plan.edited(&Editor { last_edit: None, unused_id: note.clone() }, |plan| plan.note = note)
        .unwrap()
}
