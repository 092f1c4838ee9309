//! Assigns a day to each task of a study plan.
//!
//! Only the goal and what has been done are stored. The schedule is derived from them every day, so
//! a missed day moves the remaining tasks and drops the least important ones.

use std::collections::BTreeSet;

use super::{Document, RegisterValue, child_key, parse_iso_date};

const DAY_KEY: &str = "day";
const LEVEL_KEY: &str = "level";
const MINUTES_KEY: &str = "minutes";
/// The key for the level last chosen outside the plan.
const PRACTICE_LEVEL_KEY: &str = "practice-level";
/// The key for the days that were last exported to a calendar.
const CALENDAR_KEY: &str = "calendar";
const TASK_PREFIX: &str = "task";

/// The part of each day that is kept for flashcards.
pub const FLASHCARD_MINUTES: u16 = 5;
/// The least time per day that a goal can have.
const MIN_DAILY_MINUTES: u16 = 15;
/// The most time per day that a goal can have, which is a full working day.
const MAX_DAILY_MINUTES: u16 = 480;

/// What the reader is preparing for.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Goal {
    /// The interview date, in days since the Unix epoch, if there is one.
    pub day: Option<i64>,
    /// The label of the level that the reader selected.
    pub level: String,
    /// The time to study each day, from 15 to 480.
    pub minutes: u16,
}

/// Which tasks stay on a plan that has no time for all of them, from first to last.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Priority {
    /// The final task, on the day before the interview. Without a date, it's left out.
    LastDay,
    /// Left out only if the required tasks before it leave no time for it.
    Required,
    /// Included only if there is time for it and for the optional tasks before it.
    Optional,
}

/// The properties of a task that affect scheduling.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Task {
    /// The estimated time.
    pub minutes: u16,
    /// How much it matters.
    pub priority: Priority,
    /// The day on which it was done, in days since the Unix epoch.
    pub done_on: Option<i64>,
}

impl Task {
    /// Returns the day on which it was done, if that was before `today`.
    fn done_before(self, today: i64) -> Option<i64> {
        self.done_on.filter(|&day| day < today)
    }
}

impl Goal {
    /// The time per day for a plan that doesn't say.
    pub const DEFAULT_MINUTES: u16 = 60;

    /// Returns each task's day, or `None` if there is no time for it. Tasks stay in order.
    ///
    /// A day's tasks leave time for its flashcards, except that a task too long for that gets a day
    /// to itself.
    ///
    /// A task that was done earlier is on that day. One that was done today keeps its place, so
    /// that the schedule doesn't change until tomorrow.
    #[must_use]
    pub fn schedule(&self, tasks: &[Task], today: i64) -> Vec<Option<i64>> {
        let chosen = self.choose(tasks, today);
        let mut days: Vec<_> = tasks.iter().map(|task| task.done_before(today)).collect();

        for (index, day) in self.pack(tasks, &chosen, today) {
            days[index] = Some(day);
        }
        days
    }

    /// Returns the indices of the remaining tasks that there is time for.
    fn choose(&self, tasks: &[Task], today: i64) -> BTreeSet<usize> {
        let priorities: &[Priority] = match self.day {
            None => &[Priority::Required, Priority::Optional],
            // It's too late to study on the day itself.
            Some(day) if day == today => &[Priority::LastDay],
            Some(_) => &[Priority::LastDay, Priority::Required, Priority::Optional],
        };
        let fits = |chosen: &BTreeSet<usize>| {
            self.last_day(today).is_none_or(|last_day| {
                self.pack(tasks, chosen, today).iter().all(|&(_, day)| day <= last_day)
            })
        };

        let mut chosen = BTreeSet::new();
        for &priority in priorities {
            for (index, task) in tasks.iter().enumerate() {
                if task.priority != priority || task.done_before(today).is_some() {
                    continue;
                }

                chosen.insert(index);
                if !fits(&chosen) {
                    chosen.remove(&index);
                    // Later optional tasks build on this one.
                    if priority == Priority::Optional {
                        break;
                    }
                }
            }
        }
        chosen
    }

    /// Fills one day after another with the chosen tasks, and returns the index and the day of
    /// each.
    fn pack(&self, tasks: &[Task], chosen: &BTreeSet<usize>, today: i64) -> Vec<(usize, i64)> {
        let budget = self.minutes.saturating_sub(FLASHCARD_MINUTES);
        let mut day = today;
        let mut spent: u16 = 0;

        let mut days = Vec::new();
        for &index in chosen {
            let task = tasks[index];
            let earliest = self.last_day(today).filter(|_| task.priority == Priority::LastDay);

            if let Some(earliest) = earliest.filter(|&earliest| earliest > day) {
                day = earliest;
                spent = 0;
            } else if spent > 0 && spent.saturating_add(task.minutes) > budget {
                day += 1;
                spent = 0;
            }

            spent += task.minutes;
            days.push((index, day));
        }
        days
    }

    /// Returns the last day to study on, if the interview has a date.
    fn last_day(&self, today: i64) -> Option<i64> {
        self.day.map(|day| (day - 1).max(today))
    }
}

impl Document {
    /// Returns a delta that sets the goal. `day` is a date such as `2027-01-14`, or empty for none.
    #[must_use]
    pub fn set_goal(&self, day: &str, level: &str, minutes: u16, now: u64) -> Self {
        let entries = [(DAY_KEY, day), (LEVEL_KEY, level), (MINUTES_KEY, &minutes.to_string())];
        entries.into_iter().fold(Self::default(), |all, (key, text)| {
            all.merged(&self.plan_delta(key, text.to_owned(), now))
        })
    }

    /// Returns the goal, if the reader has made a plan.
    #[must_use]
    pub fn goal(&self) -> Option<Goal> {
        let minutes = self.plan.text(MINUTES_KEY).and_then(|text| text.parse().ok());
        let minutes = minutes.unwrap_or(Goal::DEFAULT_MINUTES);

        Some(Goal {
            day: self.plan.text(DAY_KEY).and_then(parse_iso_date),
            level: self.plan.text(LEVEL_KEY)?.to_owned(),
            minutes: minutes.clamp(MIN_DAILY_MINUTES, MAX_DAILY_MINUTES),
        })
    }

    /// Returns when the goal was set, in milliseconds since the Unix epoch.
    #[must_use]
    pub fn goal_set_at(&self) -> Option<u64> {
        self.plan.get(LEVEL_KEY).map(|level| level.at)
    }

    /// Returns a delta that remembers the level to practice at. It doesn't change the goal, so
    /// trying harder questions never reschedules the plan.
    #[must_use]
    pub fn set_level(&self, level: &str, now: u64) -> Self {
        let after_goal = self.goal_set_at().map_or(0, |at| at + 1);
        let level = RegisterValue::Text(level.to_owned());
        Self {
            plan: self.plan.set_not_before(PRACTICE_LEVEL_KEY, level, now, after_goal),
            ..Self::default()
        }
    }

    /// Returns the level most recently chosen, for practice or as part of the goal.
    #[must_use]
    pub fn level(&self) -> Option<&str> {
        let chosen =
            [LEVEL_KEY, PRACTICE_LEVEL_KEY].into_iter().filter_map(|key| self.plan.get(key));
        Some(chosen.max_by_key(|level| level.at)?.value.text())
    }

    /// Returns a delta that remembers which days were exported to a calendar, so that the next
    /// export can cancel those that the plan has dropped.
    #[must_use]
    pub fn set_calendar_days(&self, days: &BTreeSet<i64>, now: u64) -> Self {
        let days: Vec<_> = days.iter().map(i64::to_string).collect();
        self.plan_delta(CALENDAR_KEY, days.join(","), now)
    }

    /// Returns the days that were last exported to a calendar, in days since the Unix epoch.
    #[must_use]
    pub fn calendar_days(&self) -> BTreeSet<i64> {
        let days = self.plan.text(CALENDAR_KEY).unwrap_or_default().split(',');
        days.filter_map(|day| day.parse().ok()).collect()
    }

    /// Returns a delta that checks or clears a task of the plan.
    #[must_use]
    pub fn check_task(&self, task: &str, is_done: bool, now: u64) -> Self {
        let key = child_key(TASK_PREFIX, task);
        Self {
            challenges: self.challenges.set(&key, RegisterValue::Flag(is_done), now),
            ..Self::default()
        }
    }

    /// Returns when a task was last checked, in milliseconds since the Unix epoch, if it still is.
    #[must_use]
    pub fn task_checked_at(&self, task: &str) -> Option<u64> {
        self.challenges.flagged_at(&child_key(TASK_PREFIX, task))
    }

    /// Returns a delta that writes one entry of [`Self::plan`].
    pub(super) fn plan_delta(&self, key: &str, text: String, now: u64) -> Self {
        Self { plan: self.plan.set(key, RegisterValue::Text(text), now), ..Self::default() }
    }
}

#[cfg(test)]
mod tests {
    use proptest::prelude::*;

    use super::Priority::{LastDay, Optional, Required};
    use super::*;

    /// Returns a goal with 30 minutes a day besides the flashcards.
    fn goal(day: Option<i64>) -> Goal {
        Goal { day, level: String::new(), minutes: 35 }
    }

    fn tasks<const N: usize>(priorities: [Priority; N]) -> [Task; N] {
        priorities.map(|priority| Task { minutes: 15, priority, done_on: None })
    }

    /// Formats a schedule as one character per task.
    fn days(goal: &Goal, tasks: &[Task], today: i64) -> String {
        let days = goal.schedule(tasks, today).into_iter();
        days.map(|day| day.map_or("-".to_owned(), |day| day.to_string())).collect()
    }

    #[test]
    fn missed_days_drop_the_last_optional_tasks() {
        let tasks = tasks([Required, Optional, Optional, Optional, Required, LastDay]);
        assert_eq!(days(&goal(Some(3)), &tasks, 0), "001122");
        assert_eq!(days(&goal(Some(3)), &tasks, 1), "11--22");
        assert_eq!(days(&goal(Some(3)), &tasks, 2), "2----2");
        assert_eq!(days(&goal(Some(3)), &tasks, 3), "-----3");
        assert_eq!(days(&goal(None), &tasks, 2), "22334-");
    }

    #[test]
    fn a_task_that_is_longer_than_a_day_stands_alone() {
        let mut tasks = tasks([Required; 4]);
        tasks[1].minutes = 50;
        assert_eq!(days(&goal(None), &tasks, 0), "0122");
    }

    #[test]
    fn working_ahead_changes_the_schedule_only_tomorrow() {
        let mut tasks = tasks([Optional; 6]);
        tasks[..3].iter_mut().for_each(|task| task.done_on = Some(0));
        assert_eq!(days(&goal(Some(5)), &tasks, 0), "001122");
        assert_eq!(days(&goal(Some(5)), &tasks, 1), "000112");
    }

    #[test]
    fn latest_level_is_remembered_without_changing_the_goal() {
        let doc = Document::default().set_level("staff", 1_000);
        assert_eq!(doc.goal(), None);

        let doc = doc.merged(&doc.set_goal("", "senior", 30, 2_000));
        assert_eq!(doc.level(), Some("senior"));

        let doc = doc.merged(&doc.set_level("staff", 3_000));
        let doc = crate::parse_document(&doc.to_text()).document;
        assert_eq!(doc.level(), Some("staff"));
        assert_eq!(doc.goal(), Some(Goal { day: None, level: "senior".to_owned(), minutes: 30 }));
    }

    #[test]
    fn exported_days_outlast_a_new_goal() {
        let days = BTreeSet::from([20_822, 20_823, 20_830]);
        let doc = Document::default().set_calendar_days(&days, 1_000);
        let doc = doc.merged(&doc.set_goal("2027-01-06", "senior", 30, 2_000));

        assert_eq!(crate::parse_document(&doc.to_text()).document.calendar_days(), days);
        assert!(Document::default().calendar_days().is_empty());
    }

    proptest! {
        #[test]
        fn tasks_stay_in_order_and_fit_the_days_before_the_interview(
            interview in 1..30_i64,
            tasks in prop::collection::vec((1..50_u16, any::<bool>()), 0..60),
        ) {
            let task = |&(minutes, is_required): &(u16, bool)| {
                let priority = if is_required { Required } else { Optional };
                Task { minutes, priority, done_on: None }
            };
            let tasks: Vec<_> = tasks.iter().map(task).collect();
            let goal = goal(Some(interview));
            let days = goal.schedule(&tasks, 0);

            prop_assert!(days.iter().flatten().is_sorted());
            prop_assert!(days.iter().flatten().all(|day| (0..interview).contains(day)));
            for day in 0..interview {
                let on_day = tasks.iter().zip(&days).filter(|(_, other)| **other == Some(day));
                let minutes: Vec<_> = on_day.map(|(task, _)| task.minutes).collect();
                let total = minutes.iter().sum::<u16>() + FLASHCARD_MINUTES;
                prop_assert!(minutes.len() == 1 || total <= goal.minutes);
            }
        }
    }
}
