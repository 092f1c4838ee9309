//! A study group's plan, which is a course or a single meeting.

use std::collections::BTreeMap;

use serde::{Deserialize, Serialize};

use super::schedule::Dated;
use super::{Editor, Interval, Lineage, Meeting, ReaderClock, Schedule, Start, TimeOfDay};
use crate::MAX_TEXT_LEN;
use crate::time::format_day;
use hb_route::Route;

/// Separates the group from the week in the [`Meeting::key`] of a course's meeting.
pub(crate) const WEEK_SEPARATOR: char = '.';
/// Starts the ID of a course that a reader is only looking at.
const PREVIEW_PREFIX: &str = "preview-";

/// What a group's link describes.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct GroupPlan {
    /// The group's ID, which no edit changes.
    pub id: String,
    /// Its meetings.
    pub program: Program,
    /// The leader's note for every meeting, such as where to meet, or empty.
    pub note: String,
    /// The edits that led to this version.
    pub lineage: Lineage,
    /// What the book calls its course and weeks. They aren't in its link.
    pub titles: BookTitles,
}

/// A group's meetings.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Program {
    /// A course of regular meetings.
    Course(Box<Schedule>),
    /// A meeting that stands alone.
    Single(Start, Box<Meeting>),
}

/// The book's titles for a plan, so that a page without the courses can name its meetings.
#[derive(Serialize, Deserialize, Clone, Debug, Default, PartialEq, Eq)]
pub struct BookTitles {
    /// The course's short title.
    pub course: String,
    /// Each week's title, by its ID.
    pub weeks: BTreeMap<String, String>,
}

impl GroupPlan {
    /// Creates a plan that has never been edited.
    #[must_use]
    pub fn new(id: String, program: Program) -> Self {
        Self {
            id,
            program,
            note: String::new(),
            lineage: Lineage::default(),
            titles: BookTitles::default(),
        }
    }

    /// Creates a plan with only this meeting.
    #[must_use]
    pub fn single(id: String, start: Start, meeting: Meeting) -> Self {
        let note = meeting.note.clone();
        Self { note, ..Self::new(id, Program::Single(start, Box::new(meeting.unscheduled()))) }
    }

    /// Returns a course without a group or dates, for a reader who is only looking at it.
    #[must_use]
    pub fn preview(course: &str) -> Self {
        let schedule = Schedule::new(course, Start::default(), Interval::default());
        Self::new(format!("{PREVIEW_PREFIX}{course}"), Program::Course(Box::new(schedule)))
    }

    /// Returns the [`Meeting::key`] of its course's week with this ID.
    #[must_use]
    pub fn week_key(&self, week: &str) -> String {
        format!("{}{WEEK_SEPARATOR}{week}", self.id)
    }

    /// Returns its link, relative to the site root.
    #[must_use]
    pub fn url(&self) -> String {
        Route::Group.at(&self.fragment())
    }

    /// Returns its schedule, if it's a course.
    #[must_use]
    pub fn schedule(&self) -> Option<&Schedule> {
        match &self.program {
            Program::Course(schedule) => Some(schedule),
            Program::Single(..) => None,
        }
    }

    /// Returns its schedule, if it's a course.
    pub fn schedule_mut(&mut self) -> Option<&mut Schedule> {
        match &mut self.program {
            Program::Course(schedule) => Some(schedule),
            Program::Single(..) => None,
        }
    }

    /// Returns the leader's name for it, or else one that tells it from the reader's other groups.
    /// A single meeting's name is its title.
    #[must_use]
    pub fn name(&self) -> String {
        let first = self.meetings().into_iter().next().unwrap_or_default();
        let day = format_day(first.start.as_ref().unwrap_or(self.start()).day);

        match self.schedule() {
            Some(schedule) if !schedule.name.is_empty() => schedule.name.clone(),
            Some(schedule) if self.titles.course.is_empty() => {
                format!("{}, from {day}", words_of(&schedule.course))
            }
            Some(_) => format!("{}, from {day}", self.titles.course),
            None => self.title_of(&first).unwrap_or_else(|| format!("Meeting on {day}")),
        }
    }

    /// Returns the leader's title for one of its meetings, or else the book's.
    #[must_use]
    pub fn title_of(&self, meeting: &Meeting) -> Option<String> {
        if !meeting.title.is_empty() {
            return Some(meeting.title.clone());
        }
        let week = meeting.week()?;
        Some(self.titles.weeks.get(week).cloned().unwrap_or_else(|| words_of(week)))
    }

    /// Returns its meetings in order, without their templates' content.
    #[must_use]
    pub fn meetings(&self) -> Vec<Meeting> {
        match &self.program {
            Program::Course(schedule) => self.course_meetings(schedule, schedule.dates()),
            Program::Single(start, meeting) => vec![Meeting {
                key: self.id.clone(),
                start: Some(start.clone()),
                note: self.note.clone(),
                ..(**meeting).clone()
            }],
        }
    }

    /// Returns the meetings of the weeks that its course skips.
    #[must_use]
    pub fn skipped_meetings(&self) -> Vec<Meeting> {
        let skipped = |schedule| self.course_meetings(schedule, Schedule::skipped_dates(schedule));
        self.schedule().map(skipped).unwrap_or_default()
    }

    fn course_meetings(&self, schedule: &Schedule, dates: Vec<Dated>) -> Vec<Meeting> {
        let is_preview = self.id.starts_with(PREVIEW_PREFIX);
        let meeting = |Dated { week, start }| Meeting {
            key: self.week_key(&week),
            start: (!is_preview).then_some(start),
            interval: Some(schedule.interval),
            note: self.note.clone(),
            template: Some((schedule.course.clone(), week.clone())),
            ..schedule.changes.get(&week).cloned().unwrap_or_default()
        };
        dates.into_iter().map(meeting).collect()
    }

    /// Returns the meeting that is under way for the reader, or else the next one.
    #[must_use]
    pub fn current_meeting(&self, clock: &ReaderClock) -> Option<Meeting> {
        self.meetings().into_iter().find(|meeting| !meeting.is_over(clock))
    }

    /// Returns the key and the start of each meeting that is past.
    #[must_use]
    pub fn past_meetings(&self, clock: &ReaderClock) -> Vec<(String, Start)> {
        let dated =
            self.meetings().into_iter().filter_map(|meeting| Some((meeting.key, meeting.start?)));
        dated.filter(|(_, start)| start.is_past(clock)).collect()
    }

    /// Returns what the leader has chosen for the meeting with this [`Meeting::key`].
    pub fn meeting_mut(&mut self, key: &str) -> Option<&mut Meeting> {
        let found = self.meetings().into_iter().find(|meeting| meeting.key == key)?;
        match &mut self.program {
            Program::Course(schedule) => {
                Some(schedule.changes.entry(found.week()?.to_owned()).or_default())
            }
            Program::Single(_, meeting) => Some(meeting),
        }
    }

    /// Returns a single meeting's start, or the one from which a course's rule counts.
    #[must_use]
    pub fn start(&self) -> &Start {
        match &self.program {
            Program::Course(schedule) => &schedule.start,
            Program::Single(start, _) => start,
        }
    }

    /// Returns the start that [`Self::set_day`], [`Self::set_time`], and [`Self::set_zone`] change:
    /// a single meeting's, or the one from which a course's meetings to come count.
    #[must_use]
    pub fn editable_start(&self, clock: &ReaderClock) -> Start {
        self.clone().start_mut(clock).clone()
    }

    /// Changes the date. In a course, the meetings that are past keep theirs.
    pub fn set_day(&mut self, day: i64, clock: &ReaderClock) {
        match &mut self.program {
            Program::Course(schedule) => schedule.set_day(day, clock),
            Program::Single(start, _) => start.day = day,
        }
    }

    /// Changes the time, in the group's zone. A group's first time is in the reader's zone.
    pub fn set_time(&mut self, time: Option<TimeOfDay>, clock: &ReaderClock) {
        let start = self.start_mut(clock);
        if time.is_some() && start.time.is_none() && start.zone.is_empty() {
            start.zone.clone_from(&clock.zone);
        }
        start.time = time;
    }

    /// Changes the zone, and keeps the local time.
    pub fn set_zone(&mut self, zone: String, clock: &ReaderClock) {
        self.start_mut(clock).zone = zone;
    }

    fn start_mut(&mut self, clock: &ReaderClock) -> &mut Start {
        match &mut self.program {
            Program::Course(schedule) => {
                schedule.settle(clock);
                &mut schedule.start
            }
            Program::Single(start, _) => start,
        }
    }

    /// Returns the next revision, or this one if `edit` changes nothing. Returns `None` if a link
    /// couldn't hold it.
    #[must_use]
    pub fn edited(&self, editor: &Editor, edit: impl FnOnce(&mut Self)) -> Option<Self> {
        let mut plan = self.clone();
        edit(&mut plan);
        if plan.content() == self.content() {
            return Some(self.clone());
        }
        plan.lineage = self.lineage.after_edit(editor);

        let fragment = plan.fragment();
        let (_, warnings) = Self::parse(&fragment)?.ok()?;
        (warnings.is_empty() && fragment.len() <= MAX_TEXT_LEN).then_some(plan)
    }

    /// Returns text that two plans share only if they differ in nothing but their IDs and lineages.
    #[must_use]
    pub fn content(&self) -> String {
        Self { id: String::new(), lineage: Lineage::default(), ..self.clone() }.fragment()
    }
}

/// Turns an ID such as `eight-weeks` into `eight weeks`.
pub(super) fn words_of(id: &str) -> String {
    id.replace(['-', '.'], " ")
}
