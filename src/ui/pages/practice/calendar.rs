//! The study plan as calendar events.

use super::Plan;
use crate::calendar::{self, Event};

/// Returns an all-day event for each day with tasks to do. `site` is the URL of the site root.
#[must_use]
pub fn to_ics(plan: &Plan, site: &str) -> String {
    let pending: Vec<_> = plan.tasks.iter().filter(|task| !task.is_done).collect();
    let events = pending.chunk_by(|a, b| a.day == b.day).map(|tasks| {
        let day = tasks[0].day;
        let lines = tasks.iter().map(|task| {
            format!("{} ({} min)\n{site}{}", task.full_title(), task.minutes, task.url)
        });
        Event {
            id: calendar::date(day),
            revision: 0,
            day,
            time: None,
            title: format!("Interview prep: {}", plan.focus(day)),
            description: lines.collect::<Vec<_>>().join("\n\n"),
        }
    });
    calendar::to_ics(super::PLAN_TITLE, events, plan.today)
}
