//! One task of a study plan.

use crate::Document;
use crate::next::{Excerpt, Suggestion};
use hb_route::{Activity, ActivityKind};

/// Something that the reader got wrong.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct MissedPoint {
    /// The words that follow “you,” such as “missed a quiz on this.”
    pub description: String,
    /// When they missed it, in milliseconds since the Unix epoch.
    pub at: u64,
}

/// Something for the reader to do.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Task {
    /// What it asks for.
    pub activity: Activity,
    /// What it's about.
    pub title: String,
    /// Why to do it, or what it covers, in one line.
    pub reason: String,
    /// Where to start or resume it, relative to the site root.
    pub url: String,
    /// The estimated time.
    pub minutes: u16,
    /// Its day, in days since the Unix epoch. It's 0 for a task that isn't on a plan.
    pub day: i64,
    /// When the reader really did it, in milliseconds since the Unix epoch.
    pub done_at: Option<u64>,
    /// When the reader checked it off, in milliseconds since the Unix epoch.
    pub checked_at: Option<u64>,
    /// The missed point that it teaches, if any.
    pub missed: Option<MissedPoint>,
    /// The sections to read, if it isn't its whole page.
    pub excerpt: Option<Excerpt>,
    /// What the reader completes by moving on from it. Otherwise, a task that they ended early
    /// would be offered again after the next one.
    pub completions: Vec<Activity>,
}

impl Task {
    /// Creates a task that has yet to be described.
    pub(super) fn new(activity: Activity, doc: &Document) -> Self {
        Self::with_steps(activity, &[], doc)
    }

    /// Like [`Self::new`], for an activity that has [steps](Document::shown_done_at).
    pub(super) fn with_steps(activity: Activity, steps: &[String], doc: &Document) -> Self {
        Self {
            title: String::new(),
            reason: String::new(),
            url: activity.url(),
            minutes: 0,
            day: 0,
            done_at: doc.shown_done_at(&activity, steps),
            checked_at: doc.checked_at(&activity),
            missed: None,
            excerpt: None,
            completions: vec![activity.clone()],
            activity,
        }
    }

    /// Returns its kind and its title, as in `Lesson: Quorums`.
    #[must_use]
    pub fn full_title(&self) -> String {
        format!("{}: {}", self.activity.kind.label(), self.title)
    }

    /// Returns whether the reader has done it, or checked it off.
    #[must_use]
    pub fn is_done(&self) -> bool {
        self.finished_at().is_some()
    }

    /// Returns when the reader did it or checked it off, whichever came first.
    pub(super) fn finished_at(&self) -> Option<u64> {
        self.done_at.into_iter().chain(self.checked_at).min()
    }

    /// Returns it as something that can come next, on the day `today`.
    #[must_use]
    pub fn to_suggestion(&self, today: i64) -> Suggestion {
        // A section's heading stands alone, and often has a colon of its own.
        let is_section = self.activity.kind == ActivityKind::Rereading;
        let title = if is_section { self.title.clone() } else { self.full_title() };

        Suggestion {
            title,
            url: self.url.clone(),
            is_done: self.is_done(),
            is_ahead: self.day > today,
            completions: self.completions.clone(),
            missed: self.missed.as_ref().map(|missed| missed.description.clone()),
            excerpt: self.excerpt.clone(),
        }
    }
}
