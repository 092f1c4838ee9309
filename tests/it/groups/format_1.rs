//! The links and the calendar files that the release of format 1 wrote.

use std::collections::BTreeSet;

use super::{calendar, open};

const LINKS: &str = include_str!("../../fixtures/format-1/links.json");

/// Returns the ID, the start, and the status of each event in a calendar file.
fn events(calendar: &str) -> BTreeSet<Vec<String>> {
    let is_compared =
        |line: &&str| ["UID", "DTSTART", "STATUS"].iter().any(|name| line.starts_with(name));
    let lines = |event: &str| event.lines().filter(is_compared).map(str::to_owned).collect();
    calendar.split("BEGIN:VEVENT").skip(1).map(lines).collect()
}

#[test]
fn an_old_link_has_the_events_that_its_release_exported() {
    let links: serde_json::Value = serde_json::from_str(LINKS).unwrap();
    for (name, exported) in [
        ("edited-course", include_str!("../../fixtures/format-1/course.ics")),
        ("meeting", include_str!("../../fixtures/format-1/meeting.ics")),
    ] {
        let (_, fragment) = links[name].as_str().unwrap().split_once('#').unwrap();
        let plan = open(fragment);
        assert!(!events(exported).is_empty());

        assert_eq!(events(&calendar(&plan)), events(exported), "{name}");
        assert_eq!(events(&calendar(&open(&plan.fragment()))), events(exported), "{name}, sent on");
    }
}
