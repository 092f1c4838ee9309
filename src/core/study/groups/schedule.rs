//! When a group holds each meeting of one of the book's courses.
//!
//! The meetings to come follow a rule: a start, an interval, and the weeks that are exceptions.
//! Before an edit changes the rule, the meetings that are past get dates of their own, and the rule
//! starts again after them. So the edit can't move them.

use std::collections::BTreeMap;
use std::iter;

use super::{Arrangement, Meeting, ReaderClock, Rearrange, Start, TimeOfDay};

/// The days from one weekly meeting to the next.
pub(super) const DAYS_PER_WEEK: i64 = 7;
/// The Unix epoch was on a Thursday.
const EPOCH_DAYS_AFTER_MONDAY: i64 = 3;

/// The time from one of a course's meetings to the next.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub enum Interval {
    /// The group meets every week.
    #[default]
    OneWeek,
    /// It meets every other week.
    TwoWeeks,
    /// It meets about once a month.
    FourWeeks,
}

impl Interval {
    /// Every interval, shortest first.
    pub const ALL: [Self; 3] = [Self::OneWeek, Self::TwoWeeks, Self::FourWeeks];

    /// Returns its length in weeks.
    #[must_use]
    pub const fn weeks(self) -> i64 {
        match self {
            Self::OneWeek => 1,
            Self::TwoWeeks => 2,
            Self::FourWeeks => 4,
        }
    }

    /// Names a course's meeting by its number, as in `Week 2` or `Meeting 2`.
    #[must_use]
    pub fn name_meeting(self, number: usize) -> String {
        let noun = if self == Self::OneWeek { "Week" } else { "Meeting" };
        format!("{noun} {number}")
    }
}

/// A meeting's place in the rule, in weeks after the start.
#[derive(Clone, Copy)]
struct Slot {
    /// One interval after the previous meeting.
    due: i64,
    /// The first week from then on that isn't a break.
    week: i64,
}

/// When a group meets in one week, instead of when the rule says.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) struct Move {
    pub day: i64,
    /// The time, unless it's the usual one.
    pub time: Option<TimeOfDay>,
}

/// One of a course's weeks, and when the group meets for it.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(super) struct Dated {
    /// The week's ID.
    pub week: String,
    pub start: Start,
}

/// A course with dates. A meeting that is due during a break waits for the next free week, and the
/// later ones count from there.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Schedule {
    /// The course's ID.
    pub course: String,
    /// The IDs of the course's weeks, in their original order. They come from the book, not from a
    /// link.
    pub course_weeks: Vec<String>,
    /// The leader's name for the group, or empty.
    pub name: String,
    /// When the first meeting that isn't [held](Self::held) is due.
    pub(super) start: Start,
    pub(super) interval: Interval,
    /// The weeks without a meeting, as numbers of weeks after the start. Breaks and moves belong to
    /// the calendar and not to a topic, so reordering the topics leaves them where they are. One
    /// that the start has moved past is negative, and applies again if the start moves back.
    pub(super) breaks: Vec<i64>,
    /// The meetings on another day or at another time, by their weeks after the start.
    pub(super) moves: BTreeMap<i64, Move>,
    /// The meetings that the rule no longer applies to, earliest first. One that is skipped keeps
    /// its entry, so that it can be restored.
    pub(super) held: Vec<Dated>,
    /// The order of the weeks, and the ones that the group skips.
    pub(super) weeks: Arrangement,
    /// What the leader has added to each week, and changed in its agenda, by the week's ID.
    pub(super) changes: BTreeMap<String, Meeting>,
}

impl Schedule {
    /// Creates the schedule of a course, with no changes.
    #[must_use]
    pub fn new(course: &str, start: Start, interval: Interval) -> Self {
        Self { course: course.to_owned(), start, interval, ..Self::default() }
    }

    /// Returns how often the group meets.
    #[must_use]
    pub const fn interval(&self) -> Interval {
        self.interval
    }

    /// Returns the IDs of all weeks in the group's order, including the skipped ones.
    #[must_use]
    pub fn week_order(&self) -> Vec<String> {
        let held = self.held.iter().map(|held| held.week.clone());
        let mut order: Vec<_> = held.filter(|week| self.course_weeks.contains(week)).collect();
        let all = self.weeks.all(&self.course_weeks).into_iter();
        order.extend(all.filter(|week| !self.is_held(week)));
        order
    }

    /// Returns the weeks that the group doesn't skip, in order.
    pub(super) fn dates(&self) -> Vec<Dated> {
        let kept = self.weeks.kept(&self.course_weeks);
        let held = self.held.iter().filter(|held| kept.contains(&held.week)).cloned();
        let coming: Vec<_> = kept.iter().filter(|week| !self.is_held(week)).cloned().collect();

        // A move can pass another meeting, as when the interval has become shorter since.
        let mut starts = Vec::from_iter(self.slots().take(coming.len()).map(|slot| self.at(slot)));
        starts.sort();
        held.chain(iter::zip(coming, starts).map(|(week, start)| Dated { week, start })).collect()
    }

    /// Returns the weeks that the group skips, each with the date that it would have if none were.
    pub(super) fn skipped_dates(&self) -> Vec<Dated> {
        let kept = self.weeks.kept(&self.course_weeks);
        let mut whole = Self { weeks: Arrangement::default(), ..self.clone() };
        whole.weeks.set_order(self.week_order(), &self.course_weeks);
        whole.dates().into_iter().filter(|dated| !kept.contains(&dated.week)).collect()
    }

    /// Takes the past meetings out of the rule. No date changes.
    pub(super) fn settle(&mut self, clock: &ReaderClock) {
        let dates = self.dates();
        let past = dates.iter().take_while(|dated| dated.start.is_past(clock)).count();
        self.rebuild(dates, past);
    }

    /// Changes how often the meetings to come are. The next one keeps its date.
    pub fn set_interval(&mut self, interval: Interval, clock: &ReaderClock) {
        self.settle(clock);
        self.interval = interval;
    }

    /// Changes the date from which the meetings to come count. Each break and each move stays in
    /// its calendar week.
    pub(super) fn set_day(&mut self, day: i64, clock: &ReaderClock) {
        self.settle(clock);
        self.renumber_weeks(calendar_week(day) - calendar_week(self.start.day));
        self.start.day = day;
    }

    /// Gives one week's meeting this date and time, in the zone that it has. No other meeting
    /// moves, so the weeks change order if it passes one.
    pub fn move_meeting(
        &mut self,
        week: &str,
        day: i64,
        time: Option<TimeOfDay>,
        clock: &ReaderClock,
    ) {
        let mut dates = self.dates();
        let Some(moved) = dates.iter_mut().find(|dated| dated.week == week) else { return };
        if time.is_some() && self.start.time.is_none() && self.start.zone.is_empty() {
            self.start.zone.clone_from(&clock.zone);
        }

        moved.start = Start { day, time: time.or(self.start.time), zone: moved.start.zone.clone() };
        if moved.start.zone.is_empty() || !moved.start.is_past(clock) {
            moved.start.zone.clone_from(&self.start.zone);
        }

        dates.sort_by_key(|dated| (!dated.start.is_past(clock), dated.start.wall_time()));
        let past = dates.iter().take_while(|dated| dated.start.is_past(clock)).count();
        self.rebuild(dates, past);
    }

    /// Returns the schedule with a week's meeting in the next free week, and the later ones
    /// following it. Returns `None` if one of those is past.
    #[must_use]
    pub fn postponed(&self, week: &str, clock: &ReaderClock) -> Option<Self> {
        let (mut schedule, slot) = self.open_from(week, clock)?;
        schedule.change_breaks(|breaks| breaks.push(slot.week));
        Some(schedule)
    }

    /// Undoes [`Self::postponed`]. Returns `None` if no break delays the week's meeting, or if that
    /// or its earlier date is past.
    #[must_use]
    pub fn unpostponed(&self, week: &str, clock: &ReaderClock) -> Option<Self> {
        let is_past = |schedule: &Self| {
            schedule.dates().iter().any(|dated| dated.week == week && dated.start.is_past(clock))
        };
        let (mut schedule, slot) = self.open_from(week, clock).filter(|_| !is_past(self))?;

        // Of the breaks that delay it, remove the one that was added last.
        let latest =
            schedule.breaks.iter().rposition(|week| (slot.due..slot.week).contains(week))?;
        schedule.change_breaks(|breaks| _ = breaks.remove(latest));
        (!is_past(&schedule)).then_some(schedule)
    }

    /// Returns the schedule after a change to its list of weeks, or `None` if the list doesn't
    /// allow the change. A meeting that is past can be skipped, but can't change places.
    #[must_use]
    pub fn rearranged(&self, change: Rearrange, week: &str, clock: &ReaderClock) -> Option<Self> {
        let mut schedule = self.clone();
        schedule.settle(clock);
        schedule.weeks = schedule.weeks.after(change, week, &self.course_weeks)?;
        (schedule.weeks.all(&self.course_weeks) == schedule.week_order()).then_some(schedule)
    }

    /// Changes the breaks. A meeting that has its own day or time takes that to its new week.
    fn change_breaks(&mut self, change: impl FnOnce(&mut Vec<i64>)) {
        let before = Vec::from_iter(self.slots().take(self.course_weeks.len()));
        change(&mut self.breaks);

        let carry = |(old, new): (Slot, Slot)| {
            let moved = self.moves.get(&old.week)?;
            Some((
                new.week,
                Move { day: moved.day + (new.week - old.week) * DAYS_PER_WEEK, ..*moved },
            ))
        };
        self.moves = iter::zip(before, self.slots()).filter_map(carry).collect();
    }

    /// Returns the schedule with the rule applying to a week's meeting, and that meeting's slot.
    /// Returns `None` if a later meeting is past.
    fn open_from(&self, week: &str, clock: &ReaderClock) -> Option<(Self, Slot)> {
        let dates = self.dates();
        let index = dates.iter().position(|dated| dated.week == week)?;
        let past = dates.iter().take_while(|dated| dated.start.is_past(clock)).count();
        if past > index + 1 {
            return None;
        }

        let held = past.min(index);
        let mut schedule = self.clone();
        schedule.rebuild(dates, held);
        let slot = schedule.slots().nth(index - held)?;
        Some((schedule, slot))
    }

    /// Gives the weeks these dates, of which the first `held_count` leave the rule. The rest take
    /// the slots that end where today's do, with a move wherever the rule has another date.
    fn rebuild(&mut self, mut dates: Vec<Dated>, held_count: usize) {
        let was_held = dates.iter().filter(|dated| self.is_held(&dated.week)).count();
        let shift = match held_count.checked_sub(was_held) {
            Some(newly_held) => self.slots().nth(newly_held).map_or(0, |slot| slot.due),
            None => (held_count..was_held).map(|_| -self.interval.weeks()).sum(),
        };
        if shift != 0 {
            let first_kept = shift.max(0);
            self.breaks.retain(|week| *week >= first_kept);
            self.moves.retain(|week, _| *week >= first_kept);
            self.renumber_weeks(shift);
            self.start.day += shift * DAYS_PER_WEEK;
        }

        self.held.retain(|held| dates.iter().all(|dated| dated.week != held.week));
        let coming = dates.split_off(held_count.min(dates.len()));
        self.held.extend(dates);
        self.held.sort_by_key(|held| held.start.wall_time());

        for (slot, dated) in Vec::from_iter(self.slots().zip(&coming)) {
            self.set_move(slot, &dated.start);
        }
        self.put_in_order(&coming);
    }

    /// Records a slot's start as a move, unless the rule gives the same.
    fn set_move(&mut self, slot: Slot, start: &Start) {
        let time = start.time.filter(|_| start.time != self.start.time);
        if time.is_none() && start.day == self.usual_day(slot) {
            self.moves.remove(&slot.week);
        } else {
            self.moves.insert(slot.week, Move { day: start.day, time });
        }
    }

    /// Puts the held weeks first, and these in this order among the skipped ones.
    fn put_in_order(&mut self, coming: &[Dated]) {
        let mut order = self.week_order();
        let places =
            order.iter_mut().filter(|week| coming.iter().any(|dated| dated.week == **week));
        for (place, dated) in places.zip(coming) {
            place.clone_from(&dated.week);
        }
        self.weeks.set_order(order, &self.course_weeks);
    }

    /// Counts the breaks and the moves from a start that is `shift` weeks later.
    fn renumber_weeks(&mut self, shift: i64) {
        self.breaks.iter_mut().for_each(|week| *week -= shift);
        self.moves = self.moves.iter().map(|(week, moved)| (week - shift, *moved)).collect();
    }

    fn is_held(&self, week: &str) -> bool {
        self.held.iter().any(|held| held.week == week)
    }

    /// Iterates over the rule's slots, without end.
    fn slots(&self) -> impl Iterator<Item = Slot> {
        let slot = move |due: i64| {
            let week = (due..).find(|week| !self.breaks.contains(week))?;
            Some(Slot { due, week })
        };
        iter::successors(slot(0), move |previous| slot(previous.week + self.interval.weeks()))
    }

    fn usual_day(&self, slot: Slot) -> i64 {
        self.start.day + slot.week * DAYS_PER_WEEK
    }

    /// Returns when a slot's meeting starts.
    fn at(&self, slot: Slot) -> Start {
        let moved = self.moves.get(&slot.week);
        Start {
            day: moved.map_or_else(|| self.usual_day(slot), |moved| moved.day),
            time: moved.and_then(|moved| moved.time).or(self.start.time),
            zone: self.start.zone.clone(),
        }
    }
}

/// Returns a date's week, from Monday to Sunday, counted from the week of the Unix epoch.
const fn calendar_week(day: i64) -> i64 {
    (day + EPOCH_DAYS_AFTER_MONDAY).div_euclid(DAYS_PER_WEEK)
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::groups::testing::{clock, day, plan};
    use crate::time::format_iso_day;

    /// Returns a course of four weeks, `a` to `d`, that starts on Monday, March 1, 2027.
    fn course(fields: &str) -> Schedule {
        plan(&format!("course=1/basics/5f3a9c/2027-03-01{fields}/end")).schedule().unwrap().clone()
    }

    /// Lists each week with its day of the year 2027, as in `a 03-01, b 03-08`.
    fn days(schedule: &Schedule) -> String {
        let describe =
            |dated: Dated| format!("{} {}", dated.week, &format_iso_day(dated.start.day)[5..]);
        Vec::from_iter(schedule.dates().into_iter().map(describe)).join(", ")
    }

    fn on(date: &str) -> ReaderClock {
        clock(&format!("2027-{date} 12:00"), "UTC")
    }

    #[test]
    fn a_course_meets_every_one_two_or_four_weeks() {
        for (fields, expected) in [
            ("", "a 03-01, b 03-08, c 03-15, d 03-22"),
            ("/every=2", "a 03-01, b 03-15, c 03-29, d 04-12"),
            ("/every=4/skip=b", "a 03-01, c 03-29, d 04-26"),
            ("/break=1/order=c,a,b/skip=a", "c 03-01, b 03-15, d 03-22"),
            ("/every=2/break=1", "a 03-01, b 03-15, c 03-29, d 04-12"),
        ] {
            assert_eq!(days(&course(fields)), expected);
        }
    }

    #[test]
    fn postponing_moves_the_later_meetings_by_one_week_until_it_is_undone() {
        let before = course("/every=2");
        let postponed = before.postponed("b", &on("01-01")).unwrap();
        assert_eq!(days(&postponed), "a 03-01, b 03-22, c 04-05, d 04-19");

        assert_eq!(postponed.unpostponed("c", &on("01-01")), None);
        assert_eq!(postponed.unpostponed("b", &on("01-01")), Some(before));
        assert_eq!(postponed.unpostponed("b", &on("03-16")), None, "its first date has passed");
    }

    #[test]
    fn postponing_and_undoing_keep_another_break() {
        let postponed = course("/break=1").postponed("a", &on("01-01")).unwrap();
        assert_eq!(days(&postponed), "a 03-15, b 03-22, c 03-29, d 04-05");
        assert_eq!(postponed.unpostponed("a", &on("01-01")), Some(course("/break=1")));
    }

    #[test]
    fn a_meeting_that_was_moved_is_postponed_from_its_own_date() {
        let moved = course("/every=2/move=0:2027-03-09,4:2027-03-30");
        let postponed = moved.postponed("a", &on("01-01")).unwrap();

        assert_eq!(days(&postponed), "a 03-16, b 03-22, c 04-06, d 04-19");
        assert_eq!(postponed.unpostponed("a", &on("01-01")), Some(moved));
    }

    #[test]
    fn only_the_latest_of_the_past_meetings_can_be_postponed() {
        let mut schedule = course("");
        schedule.settle(&on("03-09"));

        assert_eq!(schedule.postponed("a", &on("03-09")), None);
        let postponed = schedule.postponed("b", &on("03-09")).unwrap();
        assert_eq!(days(&postponed), "a 03-01, b 03-15, c 03-22, d 03-29");
    }

    #[test]
    fn a_new_interval_keeps_the_past_meetings_and_the_next_one() {
        let mut schedule = course("/every=2");
        schedule.set_interval(Interval::OneWeek, &on("03-20"));
        assert_eq!(days(&schedule), "a 03-01, b 03-15, c 03-29, d 04-05");
    }

    #[test]
    fn a_past_meeting_is_skipped_and_restored_without_moving_another() {
        let now = on("03-10");
        let skipped = course("").rearranged(Rearrange::Remove, "a", &now).unwrap();
        assert_eq!(days(&skipped), "b 03-08, c 03-15, d 03-22");

        let restored = skipped.rearranged(Rearrange::Restore, "a", &now).unwrap();
        assert_eq!(days(&restored), days(&course("")));
    }

    #[test]
    fn only_the_meetings_to_come_change_places() {
        let rearranged = |change, week| course("").rearranged(change, week, &on("03-10"));

        assert_eq!(rearranged(Rearrange::MoveUp, "c"), None);
        assert_eq!(rearranged(Rearrange::MoveDown, "a"), None);
        let swapped = rearranged(Rearrange::MoveUp, "d").unwrap();
        assert_eq!(days(&swapped), "a 03-01, b 03-08, d 03-15, c 03-22");
    }

    #[test]
    fn a_week_that_was_skipped_comes_back_after_the_past_ones() {
        let restored = course("/skip=a").rearranged(Rearrange::Restore, "a", &on("03-10")).unwrap();
        assert_eq!(days(&restored), "b 03-01, c 03-08, a 03-15, d 03-22");
    }

    #[test]
    fn one_meeting_moves_and_no_other_does() {
        for (week, to, expected) in [
            ("c", "03-17", "a 03-01, b 03-08, c 03-17, d 03-22"),
            ("c", "03-30", "a 03-01, b 03-08, d 03-22, c 03-30"),
            ("a", "03-02", "a 03-02, b 03-08, c 03-15, d 03-22"),
            ("a", "03-16", "b 03-08, c 03-15, a 03-16, d 03-22"),
            ("d", "03-03", "a 03-01, d 03-03, b 03-08, c 03-15"),
        ] {
            let mut schedule = course("");
            schedule.settle(&on("03-10"));
            schedule.move_meeting(week, day(&format!("2027-{to}")), None, &on("03-10"));
            assert_eq!(days(&schedule), expected);
        }
    }

    #[test]
    fn moving_a_meeting_back_leaves_no_trace() {
        let mut schedule = course("/time=1830");
        for (date, time) in [("2027-03-10", "09:00"), ("2027-03-08", "18:30")] {
            schedule.move_meeting("b", day(date), TimeOfDay::parse(time), &on("01-01"));
        }
        assert_eq!(schedule, course("/time=1830"));
    }

    #[test]
    fn a_new_start_leaves_a_break_in_its_week() {
        let mut schedule = course("/break=1/skip=d");
        for (start, expected) in [
            ("2027-02-22", "a 02-22, b 03-01, c 03-15"),
            ("2027-03-05", "a 03-05, b 03-19, c 03-26"),
            // A date field reports the dates that the leader passes through while typing.
            ("2099-03-01", "a 03-01, b 03-08, c 03-15"),
            ("2027-03-01", "a 03-01, b 03-15, c 03-22"),
        ] {
            schedule.set_day(day(start), &on("01-01"));
            assert_eq!(days(&schedule), expected);
        }
    }
}
