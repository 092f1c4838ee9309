//! Assigns a day to each task of a study plan.
//!
//! Only the goal, the reader's swaps, and what has been done are stored. The schedule is derived
//! from them every day, so a missed day moves the remaining tasks and drops the least important
//! ones.
//!
//! Today's tasks hold still, because they depend only on the answers that were given before the
//! day was [planned](Document::answers_when_planned). Later misses change the days after it.

use std::collections::{BTreeMap, BTreeSet};

use serde::{Deserialize, Serialize};

use crate::Document;
use crate::cards::KNOWN_AT_SIGHT;
use crate::document::{CARDS, CURRENT, Table, child_key};
use crate::time::{LocalTime, is_date, parse_iso_date};

/// The reader's goal.
pub(crate) const GOAL: Table<Goal> = Table::limited("goal", Goal::is_valid);
/// The label of the level that was last chosen outside the plan.
pub(crate) const PRACTICE_LEVEL: Table<String> = Table::new("practice-level");
/// The days that were last exported to a calendar, in days since the Unix epoch.
pub(crate) const CALENDAR_DAYS: Table<Vec<i64>> =
    Table::limited("calendar-days", |days| days.iter().all(is_date));
/// The place of each worked design that the reader swapped in.
pub(crate) const SWAPS: Table<String> = Table::new("swaps");

/// The part of each day that is kept for flashcards.
pub const FLASHCARD_MINUTES: u16 = 5;
/// The least time per day that a goal can have.
const MIN_DAILY_MINUTES: u16 = 15;
/// The most time per day that a goal can have, which is a full working day.
const MAX_DAILY_MINUTES: u16 = 480;
/// The fewest days that a plan must have for its last day to be kept for review.
const MIN_DAYS_FOR_REVIEW_DAY: i64 = 4;

/// What the reader is preparing for.
#[derive(Serialize, Deserialize, Clone, Debug, PartialEq, Eq)]
pub struct Goal {
    /// The interview date, in days since the Unix epoch, if there is one.
    pub day: Option<i64>,
    /// The label of the level that the reader selected.
    pub level: String,
    /// The time to study each day, from 15 to 480.
    pub minutes: u16,
}

/// Which tasks stay on a plan that has no time for all of them, from first to last.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum Priority {
    /// Ends the plan: as close to the interview as it fits or, without a date, after the rest.
    Final,
    /// Left out only if the required tasks before it leave no time for it.
    Required,
    /// Included if the required tasks and the optional ones before it leave time for it.
    Optional,
}

/// The properties of a task that affect scheduling.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Schedulable {
    /// The estimated time.
    pub minutes: u16,
    /// How much it matters.
    pub priority: Priority,
    /// The indices of the earlier tasks that it builds on.
    pub needs: Vec<usize>,
    /// Whether it's worth doing without those tasks, in time that would otherwise go unused.
    pub stands_alone: bool,
    /// Whether it goes over earlier material, and so can be on the day that is kept for review.
    pub is_review: bool,
    /// Whether it came up after today was planned, and so waits for a later day.
    pub is_late: bool,
    /// The day that it's meant for, if it recurs. It then chooses its day before the other tasks.
    pub due_on: Option<i64>,
    /// Whether it gets no day, whatever room there is.
    pub is_left_out: bool,
    /// The day on which it was done, in days since the Unix epoch.
    pub done_on: Option<i64>,
}

impl Schedulable {
    /// Returns the day on which it was done, if that was before `today`.
    fn done_before(&self, today: i64) -> Option<i64> {
        self.done_on.filter(|&day| day < today)
    }
}

/// The days that a schedule can use, in days since the Unix epoch.
#[derive(Clone, Copy)]
struct Calendar {
    first_day: i64,
    /// The day before the interview, if it has a date.
    last_day: Option<i64>,
    /// Whether the last day is kept for review.
    has_review_day: bool,
    /// The time that each day has for tasks.
    daily_minutes: u16,
}

impl Calendar {
    /// Returns each task's day. `fixed` has the days that are already decided.
    fn plan_days(self, tasks: &[Schedulable], fixed: &[Option<i64>]) -> Vec<Option<i64>> {
        let assign = |cutoff| self.assign_days(tasks, fixed, &booking_order(tasks, cutoff, self));
        let count_required = |days: &[Option<i64>]| {
            let scheduled = tasks.iter().zip(days).filter(|(_, day)| day.is_some());
            scheduled.filter(|(task, _)| task.priority == Priority::Required).count()
        };

        if self.last_day.is_none() {
            return assign(tasks.len());
        }

        // Keep as many tasks in their order as the required ones leave time for. If those all chose
        // their days first, a short plan would start with nothing but chapters.
        let most_required = count_required(&assign(0));
        let is_open = |&index: &usize| fixed[index].is_none();
        let open: Vec<_> = (0..tasks.len()).filter(is_open).collect();
        let kept = open.partition_point(|&last| count_required(&assign(last + 1)) >= most_required);
        assign(open[..kept].last().map_or(0, |last| last + 1))
    }

    /// Returns each task's day, if they choose in this order of their indices.
    fn assign_days(
        self,
        tasks: &[Schedulable],
        fixed: &[Option<i64>],
        order: &[usize],
    ) -> Vec<Option<i64>> {
        let mut days = fixed.to_vec();
        let mut bookings =
            Bookings { daily_minutes: self.daily_minutes, booked_minutes: BTreeMap::new() };

        for &index in order {
            let task = &tasks[index];
            if days[index].is_some() || task.is_left_out {
                continue;
            }

            let last_day = self.last_day_for(task);
            if let Some(due_on) = task.due_on {
                let days_from_due = due_on.max(self.first_day)..=last_day.unwrap_or(i64::MAX);
                days[index] = bookings.book(task, days_from_due);
                continue;
            }
            days[index] = match (task.priority, last_day) {
                (Priority::Final, Some(last_day)) => {
                    bookings.book(task, (self.first_day..=last_day).rev())
                }
                (Priority::Final, None) => {
                    bookings.book(task, bookings.last_day().unwrap_or(self.first_day)..)
                }
                (Priority::Required | Priority::Optional, _) => self
                    .first_day_for(task, &days)
                    .and_then(|day| bookings.book(task, day..=last_day.unwrap_or(i64::MAX))),
            };
        }

        // Fill the gaps, latest first, so that a task follows as much as possible of what it needs.
        for &index in order {
            let task = &tasks[index];
            if days[index].is_none()
                && task.stands_alone
                && let Some(last_day) = self.last_day_for(task)
            {
                days[index] = bookings.book(task, (self.first_day..=last_day).rev());
            }
        }
        days
    }

    /// Returns the first day that a task can be on, or `None` if something it needs has no day.
    fn first_day_for(self, task: &Schedulable, days: &[Option<i64>]) -> Option<i64> {
        task.needs.iter().try_fold(self.first_day, |day, &need| Some(day.max((*days.get(need)?)?)))
    }

    /// Returns the last day that a task can be on, if the interview has a date.
    fn last_day_for(self, task: &Schedulable) -> Option<i64> {
        self.last_day.map(|day| day - i64::from(self.has_review_day && !task.is_review))
    }
}

/// Returns the indices of the tasks in the order that they choose their days. The optional tasks
/// from `cutoff` on wait for the required ones.
fn booking_order(tasks: &[Schedulable], cutoff: usize, calendar: Calendar) -> Vec<usize> {
    let is_final = |&index: &usize| tasks[index].priority == Priority::Final;
    let (finals, mut others): (Vec<_>, Vec<_>) = (0..tasks.len()).partition(is_final);
    others.sort_by_key(|&index| {
        let task = &tasks[index];
        (task.due_on.is_none(), task.priority == Priority::Optional && index >= cutoff)
    });

    if calendar.last_day.is_some() {
        finals.into_iter().rev().chain(others).collect()
    } else {
        others.into_iter().chain(finals).collect()
    }
}

/// The time that tasks have taken from each day.
struct Bookings {
    daily_minutes: u16,
    booked_minutes: BTreeMap<i64, u16>,
}

impl Bookings {
    /// Books a task on the first of `days` that has room for it, and returns that day.
    fn book(&mut self, task: &Schedulable, mut days: impl Iterator<Item = i64>) -> Option<i64> {
        let has_room = |day: &i64| {
            let booked = self.booked_minutes.get(day);
            booked.is_none_or(|booked| booked.saturating_add(task.minutes) <= self.daily_minutes)
        };
        let day = days.find(has_room)?;

        *self.booked_minutes.entry(day).or_default() += task.minutes;
        Some(day)
    }

    /// Returns the latest day that has a task.
    fn last_day(&self) -> Option<i64> {
        self.booked_minutes.keys().next_back().copied()
    }
}

impl Goal {
    /// The time per day for a reader who hasn't chosen one.
    pub const DEFAULT_MINUTES: u16 = 30;

    /// Creates a goal. `day` is a date such as `2027-01-14`, or empty for none.
    pub(crate) fn new(day: &str, level: &str, minutes: u16) -> Self {
        Self {
            day: parse_iso_date(day),
            level: level.to_owned(),
            minutes: minutes.clamp(MIN_DAILY_MINUTES, MAX_DAILY_MINUTES),
        }
    }

    fn is_valid(&self) -> bool {
        self.day.iter().all(is_date)
            && (MIN_DAILY_MINUTES..=MAX_DAILY_MINUTES).contains(&self.minutes)
    }

    /// Returns the time that each day has for tasks besides the flashcards.
    #[must_use]
    pub const fn task_minutes(&self) -> u16 {
        self.minutes.saturating_sub(FLASHCARD_MINUTES)
    }

    /// Returns whether a plan that starts on `first_day` is long enough to end with a day of review.
    #[must_use]
    pub fn has_time_to_review(&self, first_day: i64) -> bool {
        self.day.is_none_or(|day| day - first_day >= MIN_DAYS_FOR_REVIEW_DAY)
    }

    /// Returns each task's day, or `None` if there is no time for it. `first_day` is the day on
    /// which the goal was set.
    ///
    /// Each task in turn takes the first day that has room for it, but none before the tasks that
    /// it needs. A task that stands alone is left out only if no day has room for it.
    ///
    /// A day's tasks leave time for its flashcards, except that a task too long for that gets a day
    /// to itself.
    ///
    /// A task that was done earlier is on that day. One that was done today keeps its place, and a
    /// late one changes only the days after today, so that today's tasks hold still.
    #[must_use]
    pub fn plan_days(&self, tasks: &[Schedulable], first_day: i64, today: i64) -> Vec<Option<i64>> {
        let calendar = Calendar {
            first_day: today,
            last_day: self.day.map(|day| (day - 1).max(today)),
            // On the day of the interview, it's too late for anything but review.
            has_review_day: self.day == Some(today) || self.has_time_to_review(first_day),
            daily_minutes: self.task_minutes(),
        };

        // A late task counts as done yesterday, so that it takes no time.
        let skipped_day = |task: &Schedulable| task.is_late.then_some(today - 1);
        let fixed: Vec<_> =
            tasks.iter().map(|task| task.done_before(today).or(skipped_day(task))).collect();
        let days = calendar.plan_days(tasks, &fixed);
        if tasks.iter().all(|task| !task.is_late) {
            return days;
        }

        let through_today = |(task, day): (&Schedulable, Option<i64>)| {
            day.filter(|&day| day <= today && !task.is_late)
        };
        let fixed: Vec<_> = tasks.iter().zip(days).map(through_today).collect();
        Calendar { first_day: today + 1, ..calendar }.plan_days(tasks, &fixed)
    }
}

impl Document {
    /// Returns a delta that sets the goal. `day` is a date such as `2027-01-14`, or empty for none.
    #[must_use]
    pub fn set_goal(&self, day: &str, level: &str, minutes: u16, now: u64) -> Self {
        GOAL.set(self, CURRENT, &Goal::new(day, level, minutes), now)
    }

    /// Returns the goal, if the reader has made a plan.
    #[must_use]
    pub fn goal(&self) -> Option<Goal> {
        GOAL.get(self, CURRENT).cloned()
    }

    /// Returns whether the reader has set a goal or answered in a check. Unlike
    /// [`Self::current_goal`], it needs no clock.
    #[must_use]
    pub fn has_planned(&self) -> bool {
        self.goal_set_at().or(self.check_answered_at()).is_some()
    }

    /// Returns the goal that the plan follows: the reader's own until its date has passed, or else
    /// one without a date, if they have taken a check since.
    #[must_use]
    pub fn current_goal(&self, time: LocalTime) -> Option<Goal> {
        let checked_on = self.check_answered_at().map(|at| time.date_of(at / 1_000));

        let Some(goal) = self.goal() else {
            let level = self.level().unwrap_or_default().to_owned();
            return checked_on.map(|_| Goal { day: None, level, minutes: Goal::DEFAULT_MINUTES });
        };
        if goal.day.is_none_or(|day| day >= time.date()) {
            return Some(goal);
        }
        (checked_on > goal.day).then_some(Goal { day: None, ..goal })
    }

    /// Returns the answers that today's tasks are chosen from: those from before today, and those
    /// up to when the reader last set a goal or answered in a check.
    #[must_use]
    pub fn answers_when_planned(&self, time: LocalTime) -> Self {
        let planned_at = self.check_answered_at().max(self.goal_set_at()).map(|at| at / 1_000);
        let is_early = |at: u64| Some(at) <= planned_at || time.review_day_of(at) < time.today();

        let mut early = self.filter_table(KNOWN_AT_SIGHT.name);
        for (card, record) in self.records_under(CARDS.name, "") {
            let Some(history) = CARDS.read(record) else { continue };
            if history.value.latest_time().is_none_or(is_early) {
                early.merge_record(&child_key(CARDS.name, card), record);
            } else {
                let answers = history.value.filter(is_early);
                early.merge(&CARDS.dated(card, &answers, history.at).unwrap_or_default());
            }
        }
        early
    }

    /// Returns when the goal was set, in milliseconds since the Unix epoch.
    #[must_use]
    pub fn goal_set_at(&self) -> Option<u64> {
        GOAL.saved(self, CURRENT).map(|goal| goal.at)
    }

    /// Returns a delta that remembers the level to practice at. It doesn't change the goal, so
    /// trying harder questions never reschedules the plan.
    #[must_use]
    pub fn set_level(&self, level: &str, now: u64) -> Self {
        let after_goal = self.goal_set_at().map_or(0, |at| at + 1);
        PRACTICE_LEVEL.set(self, CURRENT, &level.to_owned(), now.max(after_goal))
    }

    /// Returns the level most recently chosen, for practice or as part of the goal.
    #[must_use]
    pub fn level(&self) -> Option<&str> {
        let planned = GOAL.saved(self, CURRENT).map(|goal| (goal.at, &goal.value.level));
        let practiced = PRACTICE_LEVEL.saved(self, CURRENT).map(|level| (level.at, level.value));
        let (_, level) = planned.into_iter().chain(practiced).max_by_key(|(at, _)| *at)?;
        Some(level)
    }

    /// Returns a delta that remembers which days were exported to a calendar, so that the next
    /// export can cancel those that the plan has dropped.
    #[must_use]
    pub fn set_calendar_days(&self, days: &BTreeSet<i64>, now: u64) -> Self {
        CALENDAR_DAYS.set(self, CURRENT, &days.iter().copied().collect(), now)
    }

    /// Returns the days that were last exported to a calendar, in days since the Unix epoch.
    #[must_use]
    pub fn calendar_days(&self) -> BTreeSet<i64> {
        CALENDAR_DAYS.get(self, CURRENT).into_iter().flatten().copied().collect()
    }

    /// Returns a delta that moves a worked design to a place in the plan, in exchange for the design
    /// that is there. A place is named by the slug of the design that has it before any swap.
    #[must_use]
    pub fn swap_design(&self, design: &str, place: &str, now: u64) -> Self {
        // Swaps apply in order, so this must be the latest even if another clock was ahead.
        let after_swaps = SWAPS.iter(self).map(|(_, swap)| swap.at + 1).max().unwrap_or(0);
        SWAPS.set(self, design, &place.to_owned(), now.max(after_swaps))
    }

    /// Returns the worked design in each of `places` after the reader's swaps. Every design has one
    /// place, even if two devices gave the same place away: the later swap gets it.
    #[must_use]
    pub fn swapped_designs<'a>(&self, places: &[&'a str]) -> Vec<&'a str> {
        let mut swaps: Vec<_> = SWAPS.iter(self).collect();
        swaps.sort_by_key(|(_, swap)| swap.at);

        let mut designs = places.to_vec();
        for (design, swap) in swaps {
            let from = designs.iter().position(|&other| other == design);
            let to = places.iter().position(|&place| place == swap.value);
            if let Some((from, to)) = from.zip(to) {
                designs.swap(from, to);
            }
        }
        designs
    }
}

#[cfg(test)]
mod tests {
    use proptest::prelude::*;

    use super::Priority::{Final, Optional, Required};
    use super::*;

    /// Returns a goal with 30 minutes a day besides the flashcards.
    fn goal(day: Option<i64>) -> Goal {
        Goal { day, level: String::new(), minutes: 35 }
    }

    fn task(minutes: u16, priority: Priority) -> Schedulable {
        Schedulable {
            minutes,
            priority,
            needs: Vec::new(),
            stands_alone: false,
            is_review: priority == Final,
            is_late: false,
            due_on: None,
            is_left_out: false,
            done_on: None,
        }
    }

    fn tasks<const N: usize>(priorities: [Priority; N]) -> [Schedulable; N] {
        priorities.map(|priority| task(15, priority))
    }

    /// Formats a schedule as one character per task.
    fn days(goal: &Goal, tasks: &[Schedulable], today: i64) -> String {
        let days = goal.plan_days(tasks, 0, today).into_iter();
        days.map(|day| day.map_or("-".to_owned(), |day| day.to_string())).collect()
    }

    #[test]
    fn missed_days_drop_the_last_optional_tasks() {
        let tasks = tasks([Required, Optional, Optional, Optional, Required, Final]);
        assert_eq!(days(&goal(Some(3)), &tasks, 0), "001122");
        assert_eq!(days(&goal(Some(3)), &tasks, 1), "11--22");
        assert_eq!(days(&goal(Some(3)), &tasks, 2), "2----2");
        assert_eq!(days(&goal(Some(3)), &tasks, 3), "-----3");
        assert_eq!(days(&goal(None), &tasks, 2), "223344");
    }

    #[test]
    fn the_last_of_four_days_has_only_review() {
        let mut tasks = tasks([Optional; 9]);
        tasks[7].is_review = true;
        assert_eq!(days(&goal(Some(4)), &tasks, 0), "001122-3-");
        assert_eq!(days(&goal(Some(4)), &tasks, 3), "-------3-");
    }

    #[test]
    fn a_recurring_task_takes_its_day_or_the_first_one_after_it() {
        let mut tasks = tasks([Required; 5]);
        tasks[4] = Schedulable { due_on: Some(1), ..task(30, Required) };
        assert_eq!(days(&goal(None), &tasks, 0), "00221");
        assert_eq!(days(&goal(None), &tasks, 2), "33442");
    }

    #[test]
    fn a_late_task_comes_first_tomorrow_and_leaves_today_alone() {
        let mut tasks = tasks([Required, Optional, Optional, Required, Required]);
        tasks[0].is_late = true;
        assert_eq!(days(&goal(None), &tasks, 0), "10012");
        assert_eq!(days(&goal(Some(2)), &tasks, 0), "1001-");
    }

    #[test]
    fn a_check_gives_a_goal_to_a_reader_who_has_none_or_whose_date_has_passed() {
        const DAY_MS: u64 = 86_400_000;
        let time = LocalTime { now: 9 * DAY_MS, utc_offset: 0 };
        let check = |doc: &Document, day: u64| {
            doc.merged(&doc.answer_check("quiz/a", crate::Grade::Known, day * DAY_MS))
        };
        let minutes = |doc: &Document| doc.current_goal(time).map(|goal| goal.minutes);

        let doc = Document::default();
        assert_eq!(minutes(&doc), None);
        assert_eq!(minutes(&check(&doc, 1)), Some(Goal::DEFAULT_MINUTES));

        let doc = doc.set_goal("1970-01-05", "staff", 15, 0);
        assert_eq!(minutes(&check(&doc, 1)), None);
        assert_eq!(minutes(&check(&doc, 8)), Some(15));
    }

    #[test]
    fn the_day_is_planned_with_yesterday_s_points_even_after_another_drill() {
        const DAY_MS: u64 = 86_400_000;
        let points = |covered| crate::Points { covered, total: 5 };
        let drill = |doc: Document, covered, now| {
            doc.merged(&doc.record_points("question/a", crate::Grade::Known, points(covered), now))
        };

        let doc = drill(drill(Document::default(), 2, DAY_MS), 5, 2 * DAY_MS);
        let planned = doc.answers_when_planned(LocalTime { now: 2 * DAY_MS, utc_offset: 0 });
        assert_eq!(planned.points("question/a"), Some(points(2)));
    }

    #[test]
    fn a_task_that_is_longer_than_a_day_stands_alone() {
        let mut tasks = tasks([Required; 4]);
        tasks[1].minutes = 50;
        assert_eq!(days(&goal(None), &tasks, 0), "0102");
    }

    #[test]
    fn a_short_task_fills_an_earlier_day_unless_it_needs_a_later_one() {
        let mut tasks = [20, 20, 10].map(|minutes| task(minutes, Optional));
        assert_eq!(days(&goal(Some(2)), &tasks, 0), "010");

        tasks[2].needs = vec![1];
        assert_eq!(days(&goal(Some(2)), &tasks, 0), "011");
    }

    #[test]
    fn only_a_task_that_stands_alone_is_planned_without_what_it_needs() {
        let mut tasks = [20, 20, 20, 10].map(|minutes| task(minutes, Optional));
        tasks[3].needs = vec![2];
        assert_eq!(days(&goal(Some(2)), &tasks, 0), "01--");

        tasks[3].stands_alone = true;
        assert_eq!(days(&goal(Some(2)), &tasks, 0), "01-1");
    }

    const PLACES: [&str; 4] = ["chat", "video", "search", "payments"];

    fn swap(doc: &Document, design: &str, place: &str, now: u64) -> Document {
        crate::parse_document(&doc.merged(&doc.swap_design(design, place, now)).to_text()).document
    }

    #[test]
    fn swaps_apply_in_the_order_that_they_were_made_even_if_the_clock_goes_back() {
        let doc = swap(&Document::default(), "search", "chat", 9_000);
        assert_eq!(doc.swapped_designs(&PLACES), ["search", "video", "chat", "payments"]);

        let doc = swap(&doc, "chat", "chat", 5_000);
        assert_eq!(doc.swapped_designs(&PLACES), PLACES);

        let doc = swap(&swap(&doc, "retired", "chat", 4_000), "search", "video", 3_000);
        assert_eq!(doc.swapped_designs(&PLACES), ["chat", "search", "video", "payments"]);
    }

    #[test]
    fn swaps_from_two_devices_merge() {
        let laptop = swap(&Document::default(), "search", "chat", 1_000);

        let phone = swap(&Document::default(), "payments", "video", 2_000);
        assert_eq!(laptop.merged(&phone).swapped_designs(&PLACES)[..2], ["search", "payments"]);

        let phone = swap(&Document::default(), "payments", "chat", 2_000);
        let designs = phone.merged(&laptop).swapped_designs(&PLACES);
        assert_eq!(designs, ["payments", "video", "chat", "search"]);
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
        fn tasks_fill_the_days_before_the_interview(
            interview in 1..30_i64,
            tasks in prop::collection::vec((1..50_u16, any::<bool>()), 0..60),
        ) {
            let chained = |(index, &(minutes, is_required)): (usize, &(u16, bool))| {
                let priority = if is_required { Required } else { Optional };
                let needs = Vec::from_iter(index.checked_sub(1));
                Schedulable { needs, stands_alone: true, is_review: true, ..task(minutes, priority) }
            };
            let tasks: Vec<_> = tasks.iter().enumerate().map(chained).collect();
            let goal = goal(Some(interview));
            let days = goal.plan_days(&tasks, 0, 0);

            prop_assert!(days.iter().flatten().all(|day| (0..interview).contains(day)));
            for day in 0..interview {
                let on_day = tasks.iter().zip(&days).filter(|(_, other)| **other == Some(day));
                let minutes: Vec<_> = on_day.map(|(task, _)| task.minutes).collect();
                let total = minutes.iter().sum::<u16>() + FLASHCARD_MINUTES;
                prop_assert!(minutes.len() == 1 || total <= goal.minutes);

                let mut omitted = tasks.iter().zip(&days).filter(|(_, day)| day.is_none());
                prop_assert!(omitted.all(|(task, _)| total + task.minutes > goal.minutes));
            }
        }
    }
}
