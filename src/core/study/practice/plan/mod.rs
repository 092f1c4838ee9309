//! A study plan, which starts with what the reader missed and is built around the worked designs.
//!
//! `teaching` turns misses into tasks, `builder` lists the rest, `advanced` orders them for a reader
//! who has passed the check, and `days` assigns the days.

mod advanced;
mod builder;
mod days;
mod reading;
mod task;
pub(super) mod teaching;

pub use task::{MissedPoint, Task};

use std::cmp::Reverse;

use self::builder::{Builder, Candidate};
use super::{FLASHCARD_MINUTES, Goal, MAX_SESSION_SECS, QUESTION_SECS};
use crate::Document;
use crate::time::LocalTime;
use hb_book::{Contents, Curriculum, Level, Topic};
use hb_route::{Activity, ActivityKind};

/// The most due cards that are sure to fit in the time that is kept for flashcards.
const FEW_CARDS: usize = FLASHCARD_MINUTES as usize * 60 / QUESTION_SECS as usize;

/// The chapters that every plan covers, because almost every design uses them.
pub const CORE: [&str; 5] =
    ["caching", "replication", "partitioning", "queues-logs-streams", "load-balancing"];

/// Progress is timed in milliseconds, except for answers, which are timed in seconds.
const SECOND_MS: u64 = 1_000;

/// A worked design that the reader hasn't done, and so can swap.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Design {
    /// Its slug.
    pub slug: String,
    /// Its short name.
    pub name: String,
    /// Its place, as [`Document::swap_design`] takes it.
    pub place: String,
}

/// A study plan as of one day.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Plan {
    /// What it prepares for.
    pub goal: Goal,
    /// The goal's level.
    pub level: Level,
    /// The [review day](LocalTime::today), so that a late session counts as one day here as it does
    /// for the flashcards.
    pub today: i64,
    /// The tasks, by day.
    pub tasks: Vec<Task>,
    /// The worked designs among the tasks that are still to do.
    pub planned_designs: Vec<Design>,
    /// The worked designs that there is no time for.
    pub omitted_designs: Vec<Design>,
}

impl Plan {
    /// Returns the plan for the reader's [current goal](Document::current_goal), if they have one.
    #[must_use]
    pub fn new(
        contents: &Contents,
        curriculum: &Curriculum,
        doc: &Document,
        time: LocalTime,
    ) -> Option<Self> {
        let today = time.today();
        let goal = doc.current_goal(time)?;
        let level = Level::from_label(&goal.level).unwrap_or(Level::ASSUMED);
        let first_day = doc.goal_set_at().map_or(today, |at| time.review_day_of(at / SECOND_MS));

        let candidates =
            Builder::new(contents, curriculum, doc, time, &goal, level).build(first_day);
        let days = days::assign(&candidates, &goal, first_day, time);

        let mut plan = Self {
            goal,
            level,
            today,
            tasks: Vec::new(),
            planned_designs: Vec::new(),
            omitted_designs: Vec::new(),
        };
        for (Candidate { task, design, .. }, day) in candidates.into_iter().zip(days) {
            let design = design.filter(|_| !task.is_done());

            if let Some(day) = day {
                plan.tasks.push(Task { day, ..task });
                plan.planned_designs.extend(design);
            } else {
                plan.omitted_designs.extend(design);
            }
        }

        plan.add_flashcards(doc, time);
        plan.tasks.sort_by_key(|task| task.day);
        Some(plan)
    }

    /// Ends today with the flashcards, if there is anything to review. They ask again about misses.
    fn add_flashcards(&mut self, doc: &Document, time: LocalTime) {
        // The schedule keeps time for them, unless one task takes the whole day.
        if self.minutes_on(self.today) + FLASHCARD_MINUTES > self.goal.minutes {
            return;
        }

        let is_done = doc.has_reviewed_today(time);
        let due = doc.cards_due(time);
        let was_due = doc.answers_when_planned(time).cards_due(time) > 0;
        if !is_done && due == 0 && !was_due && !doc.has_read_anything() {
            return;
        }

        let title = match due {
            0 => "Review what you’ve read".to_owned(),
            1 => "1 card is due".to_owned(),
            _ => format!("{due} cards are due"),
        };
        let reason = match due {
            0 => "New cards come from the sections you read.".to_owned(),
            1..=FEW_CARDS => "What you miss comes back until you recall it.".to_owned(),
            _ => format!("With this many, a session can last {} minutes.", MAX_SESSION_SECS / 60),
        };

        let task = Task::new(Activity::FLASHCARDS, doc);
        self.tasks.push(Task {
            title,
            reason,
            minutes: FLASHCARD_MINUTES,
            day: self.today,
            checked_at: task.checked_at.filter(|_| is_done),
            ..task
        });
    }

    /// Returns the first task that isn't done.
    #[must_use]
    pub fn next_task(&self) -> Option<&Task> {
        self.tasks.iter().find(|task| !task.is_done())
    }

    /// Iterates over a day's tasks.
    pub fn on(&self, day: i64) -> impl Iterator<Item = &Task> {
        self.tasks.iter().filter(move |task| task.day == day)
    }

    /// Returns the estimated time for a day's tasks.
    #[must_use]
    pub fn minutes_on(&self, day: i64) -> u16 {
        self.on(day).map(|task| task.minutes).sum()
    }

    /// Names a day after its most prominent task.
    #[must_use]
    pub fn focus(&self, day: i64) -> &str {
        if self.goal.day == Some(day) {
            return "Interview";
        }

        // Among equals, `min_by_key` returns the first, and `max_by_key` the last.
        let rank = |task: &&Task| Reverse(task.activity.kind.prominence());
        let Some(task) = self.on(day).min_by_key(rank) else {
            return "Rest";
        };
        match task.activity.kind {
            kind @ (ActivityKind::Flashcards
            | ActivityKind::CheatSheets
            | ActivityKind::MockInterview) => kind.label(),
            _ => &task.title,
        }
    }
}

/// Iterates over the IDs of a topic's questions up to a level.
fn questions(topic: &Topic, level: Level) -> impl Iterator<Item = &String> {
    topic.questions.iter().take(level as usize + 1).flatten()
}

/// Returns whether a time in milliseconds since the Unix epoch is on an earlier day.
fn is_before_today(at: Option<u64>, time: LocalTime) -> bool {
    at.is_some_and(|at| time.review_day_of(at / SECOND_MS) < time.today())
}
