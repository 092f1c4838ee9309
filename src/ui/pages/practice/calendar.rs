//! The study plan as an iCalendar file (RFC 5545).

use ics::components::Parameter;
use ics::properties::{Description, DtStart, Summary};
use ics::{Event, ICalendar, escape_text};

use super::Plan;
use hb_study::format_iso_date;

const DAY_MS: u64 = 86_400_000;

/// Returns an all-day event for each day with tasks to do. `site` is the URL of the site root.
#[must_use]
pub fn to_ics(plan: &Plan, site: &str) -> String {
    let date = |day: i64| format_iso_date(day.unsigned_abs() * DAY_MS, 0).replace('-', "");
    let mut calendar = ICalendar::new("2.0", "-//Happens Before//Study plan//EN");
    let pending: Vec<_> = plan.tasks.iter().filter(|task| !task.is_done).collect();
    for tasks in pending.chunk_by(|a, b| a.day == b.day) {
        let day = tasks[0].day;
        // The ID lets a calendar replace the day's event when the plan is exported again.
        let id = format!("{}@happens-before", date(day));
        let mut event = Event::new(id, format!("{}T000000Z", date(plan.today)));
        let mut start = DtStart::new(date(day));
        start.add(Parameter::new("VALUE", "DATE"));
        event.push(start);
        event.push(Summary::new(escape_text(format!("Interview prep: {}", plan.focus(day)))));
        let lines = tasks.iter().map(|task| {
            format!("{} ({} min)\n{site}{}", task.full_title(), task.minutes, task.url)
        });
        event.push(Description::new(escape_text(lines.collect::<Vec<_>>().join("\n\n"))));
        calendar.add_event(event);
    }
    calendar.to_string()
}
