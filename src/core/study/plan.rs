//! Assigns a day to each task of a study plan.
//!
//! Only the goal and what has been done are stored. The schedule is derived from them every day, so
//! a missed day moves the remaining tasks and drops the least important ones.

use super::{Document, RegisterValue, child_key, parse_iso_date};

const DAY_KEY: &str = "day";
const LEVEL_KEY: &str = "level";
const MINUTES_KEY: &str = "minutes";
/// The key for the level last chosen outside the plan.
const PRACTICE_LEVEL_KEY: &str = "practice-level";
const TASK_PREFIX: &str = "task";

/// The part of each day that is kept for flashcards.
pub const FLASHCARD_MINUTES: u16 = 5;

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

/// When a task has to be done.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Priority {
    /// Today, however long that makes the day.
    Today,
    /// Before the interview, however long that makes each day.
    Required,
    /// Only if there is time for it and for the optional tasks before it.
    Optional,
    /// On the day before the interview. Without a date, it's left out.
    LastDay,
}

/// The properties of a task that affect scheduling.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Task {
    /// The estimated time.
    pub minutes: u16,
    /// When it has to be done.
    pub priority: Priority,
    /// The day on which it was done, in days since the Unix epoch.
    pub done_on: Option<i64>,
}

impl Goal {
    /// The time per day for a plan that doesn't say.
    pub const DEFAULT_MINUTES: u16 = 60;

    /// Returns each task's day, or `None` if there is no time for it. Tasks stay in order, except for
    /// those of [`Priority::Today`] and [`Priority::LastDay`].
    ///
    /// A task that was done earlier is on that day. One that was done today keeps its place, so that
    /// the schedule doesn't change until tomorrow.
    #[must_use]
    pub fn schedule(&self, tasks: &[Task], today: i64) -> Vec<Option<i64>> {
        let done_earlier = |task: &Task| task.done_on.filter(|&day| day < today);
        let pending = || tasks.iter().filter(|task| done_earlier(task).is_none());
        let minutes_of = |include: fn(Priority) -> bool| -> i64 {
            pending().filter(|it| include(it.priority)).map(|it| i64::from(it.minutes)).sum()
        };
        let days = self.day.map(|day| (day - today).max(1));
        let budget = i64::from(self.minutes.saturating_sub(FLASHCARD_MINUTES).max(1));
        let required = minutes_of(|priority| priority != Priority::Optional);
        let per_day = days.map_or(budget, |days| budget.max((required + days - 1) / days));
        let mut spare = days.map_or(i64::MAX, |days| days * budget - required);
        let mut elapsed = minutes_of(|priority| priority == Priority::Today);

        let assign = |task: &Task| {
            let minutes = i64::from(task.minutes);
            let offset = match task.priority {
                _ if done_earlier(task).is_some() => return task.done_on,
                Priority::LastDay => days? - 1,
                // It's too late to study on the day itself.
                _ if self.day == Some(today) => return task.done_on,
                Priority::Today => 0,
                Priority::Optional if spare < minutes => {
                    spare = 0;
                    return task.done_on;
                }
                priority => {
                    spare -= if priority == Priority::Optional { minutes } else { 0 };
                    elapsed += minutes;
                    // A task belongs to the day that has most of it.
                    ((elapsed - minutes / 2 - 1) / per_day).min(days.unwrap_or(i64::MAX) - 1)
                }
            };
            Some(today + offset)
        };
        tasks.iter().map(assign).collect()
    }
}

impl Document {
    /// Returns a delta that sets the goal. `day` is a date such as `2027-01-14`, or empty for none.
    #[must_use]
    pub fn set_goal(&self, day: &str, level: &str, minutes: u16, now: u64) -> Self {
        let entries = [(DAY_KEY, day), (LEVEL_KEY, level), (MINUTES_KEY, &minutes.to_string())];
        entries.into_iter().fold(Self::default(), |all, (key, text)| {
            let plan = self.plan.set(key, RegisterValue::Text(text.to_owned()), now);
            all.merged(&Self { plan, ..Self::default() })
        })
    }

    /// Returns the goal, if the reader has made a plan.
    #[must_use]
    pub fn goal(&self) -> Option<Goal> {
        let minutes = self.plan.text(MINUTES_KEY).and_then(|text| text.parse().ok());
        Some(Goal {
            day: self.plan.text(DAY_KEY).and_then(parse_iso_date),
            level: self.plan.text(LEVEL_KEY)?.to_owned(),
            minutes: minutes.unwrap_or(Goal::DEFAULT_MINUTES).clamp(15, 480),
        })
    }

    /// Returns a delta that remembers the level to practice at. It doesn't change the goal, so
    /// trying harder questions never reschedules the plan.
    #[must_use]
    pub fn set_level(&self, level: &str, now: u64) -> Self {
        let after_goal = self.plan.get(LEVEL_KEY).map_or(0, |goal| goal.at + 1);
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
        self.challenges.set_at(&child_key(TASK_PREFIX, task))
    }
}

#[cfg(test)]
mod tests {
    use proptest::prelude::*;

    use super::Priority::{LastDay, Optional, Required, Today};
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
        let tasks = tasks([Today, Optional, Optional, Optional, Required, LastDay]);
        assert_eq!(days(&goal(Some(3)), &tasks, 0), "001122");
        assert_eq!(days(&goal(Some(3)), &tasks, 1), "11--22");
        assert_eq!(days(&goal(Some(3)), &tasks, 2), "2---22");
        assert_eq!(days(&goal(Some(3)), &tasks, 3), "-----3");
        assert_eq!(days(&goal(None), &tasks, 2), "22334-");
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

    proptest! {
        #[test]
        fn required_tasks_always_come_before_the_interview(
            day in 1..30_i64,
            tasks in prop::collection::vec((1..50_u16, any::<bool>()), 0..60),
        ) {
            let task = |&(minutes, is_required): &(u16, bool)| {
                Task { minutes, priority: if is_required { Required } else { Optional }, done_on: None }
            };
            let tasks: Vec<_> = tasks.iter().map(task).collect();
            let days = goal(Some(day)).schedule(&tasks, 0);
            prop_assert!(days.iter().flatten().is_sorted());
            prop_assert!(days.iter().flatten().all(|it| (0..day).contains(it)));
            prop_assert!(tasks.iter().zip(&days).all(|(it, day)| it.priority == Optional || day.is_some()));
        }
    }
}
