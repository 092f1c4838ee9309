//! What comes next for a reader who practices: what teaches a point that they just missed, or else
//! the next task of their plan.

use super::Plan;
use super::plan::teaching::Teachings;
use crate::Document;
use crate::next::{Next, Source, Suggestion};
use crate::time::LocalTime;
use hb_book::{Contents, Curriculum};
use hb_route::Route;

/// How long a miss is fresh enough to come before the plan, in milliseconds.
const FRESH_MISS_MS: u64 = 30 * 60_000;

/// What the reader's own progress gives them to do.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Upcoming {
    /// The plan's tasks from today on. It's empty without a plan.
    plan: Vec<Suggestion>,
    /// What teaches the points that they have just missed.
    fresh_misses: Vec<Suggestion>,
}

impl Upcoming {
    /// Collects the activities from the reader's progress.
    #[must_use]
    pub fn new(
        contents: &Contents,
        curriculum: &Curriculum,
        doc: &Document,
        time: LocalTime,
    ) -> Self {
        let today = time.today();
        let tasks =
            Plan::new(contents, curriculum, doc, time).into_iter().flat_map(|plan| plan.tasks);
        let plan = tasks.filter(|task| task.day >= today).map(|task| task.to_suggestion(today));

        let late = Teachings::new(contents, curriculum, doc, time).late;
        let fresh = late.iter().map(|teaching| &teaching.task).filter(|task| {
            task.missed
                .as_ref()
                .is_some_and(|missed| time.now.saturating_sub(missed.at) < FRESH_MISS_MS)
        });

        Self {
            plan: plan.collect(),
            fresh_misses: fresh.map(|task| task.to_suggestion(today)).collect(),
        }
    }

    /// Chooses what follows the page at `url`, which is relative to the site root. `course` is the
    /// preparation for the reader's next meeting.
    #[must_use]
    pub fn next(&self, url: &str, course: &[Suggestion]) -> Option<Next> {
        let usual = Next::after(url, &self.plan, course);

        if Route::parse(url).is_some_and(only_asks) {
            let Some(teaching) = self.fresh_misses.iter().find(|suggestion| !suggestion.is_done)
            else {
                return usual;
            };
            return Some(Next {
                source: Source::Misses,
                suggestion: Some(teaching.clone()),
                completions: usual.map(|usual| usual.completions).unwrap_or_default(),
                last_section: None,
                reason: None,
            });
        }

        // After one missed point, a plan goes on with its day, and has the others tomorrow.
        let has_page = |list: &[Suggestion]| list.iter().any(|suggestion| suggestion.is_at(url));
        if !has_page(&self.fresh_misses) || has_page(&self.plan) {
            return usual;
        }
        let taught = Next::after(url, &self.fresh_misses, &[])?;
        Some(match usual {
            Some(Next { source, suggestion, .. }) => Next { source, suggestion, ..taught },
            None => Next { source: Source::Misses, ..taught },
        })
    }
}

/// Returns whether a page asks questions and doesn't teach their answers. A mock interview's debrief
/// has its own list of what to fix.
fn only_asks(page: Route<'_>) -> bool {
    matches!(page, Route::Drill | Route::Problems | Route::Flashcards | Route::Question(_))
}
