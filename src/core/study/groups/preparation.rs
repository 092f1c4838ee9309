//! What a member prepares for a meeting, and how much of it they have done.

use super::{Meeting, ReaderClock};
use crate::Document;
use crate::next::Suggestion;
use hb_book::{ActivityCard, Courses};
use hb_route::{Activity, ActivityKind, Route};

const QUESTION_ANCHOR_PREFIX: &str = "answer-";

impl Meeting {
    /// Returns the cards of its [preparation](Self::preparation), without anything that this book
    /// lacks.
    pub fn preparation_cards<'a>(&self, courses: &'a Courses) -> Vec<&'a ActivityCard> {
        self.preparation().iter().filter_map(|activity| courses.card(activity)).collect()
    }
}

impl Document {
    /// Returns whether the reader has done a card's activity, or checked it off.
    #[must_use]
    pub fn has_prepared(&self, card: &ActivityCard) -> bool {
        self.is_done(&card.activity, &card.steps)
    }

    /// Returns whether [`Self::set_prepared`] can leave a card's activity undone. One tap marks a
    /// chapter as read, so the reader can always take that back.
    #[must_use]
    pub fn can_unprepare(&self, card: &ActivityCard) -> bool {
        card.activity.kind == ActivityKind::Chapter
            || self.shown_done_at(&card.activity, &card.steps).is_none()
    }

    /// Returns a delta that checks or clears an activity's box. That marks a chapter as read or
    /// unread too.
    #[must_use]
    pub fn set_prepared(&self, activity: &Activity, is_prepared: bool, now: u64) -> Self {
        let checked = self.check_off(activity, is_prepared, now);
        if activity.kind != ActivityKind::Chapter {
            return checked;
        }

        let marked = checked.merged(&self.mark_chapter(&activity.id, is_prepared, now));
        if is_prepared {
            return marked;
        }

        // The parts that were checked off in the study plan would keep it done.
        self.checked_parts(activity)
            .fold(marked, |delta, (part, _)| delta.merged(&self.check_off(&part, false, now)))
    }

    /// Returns the preparation for the soonest meeting of any of the reader's groups. It's empty if
    /// none is coming up.
    #[must_use]
    pub fn next_preparation(&self, courses: &Courses, clock: &ReaderClock) -> Vec<Suggestion> {
        let soonest = self.group_plans(clock).into_iter().next();
        let meetings = soonest.map(|plan| plan.completed(courses).full_meetings(courses));
        let next = meetings.into_iter().flatten().find(|next| !next.meeting.is_over(clock));
        let Some(next) = next else { return Vec::new() };

        let suggest = |activity: &Activity, steps: &[String], title: &str| {
            let group_url = group_page_url(activity);
            Suggestion {
                title: title.to_owned(),
                is_done: self.is_done(activity, steps),
                is_ahead: false,
                // What is done on the group's page takes an answer or a check mark there.
                completions: Vec::from_iter(group_url.is_none().then(|| activity.clone())),
                url: group_url.unwrap_or_else(|| activity.url()),
                missed: None,
                excerpt: None,
            }
        };
        let cards = next.meeting.preparation_cards(courses).into_iter();
        let installation =
            next.installation().map(|step| suggest(&step.activity, &[], &step.title));
        cards
            .map(|card| suggest(&card.activity, &card.steps, &card.title))
            .chain(installation)
            .collect()
    }
}

/// Returns the anchor of the question with this ID on the group's page.
#[must_use]
pub fn question_anchor(id: &str) -> String {
    format!("{QUESTION_ANCHOR_PREFIX}{id}")
}

/// Returns whether [`question_anchor`] could have returned this.
#[must_use]
pub fn is_question_anchor(anchor: &str) -> bool {
    anchor.starts_with(QUESTION_ANCHOR_PREFIX)
}

/// Returns where an activity is on the group's page, if members do it there. A question's own page
/// starts with the answer. Without a group's link, that page opens on the soonest meeting too.
fn group_page_url(activity: &Activity) -> Option<String> {
    match activity.kind {
        ActivityKind::Question => Some(Route::Group.at(&question_anchor(&activity.id))),
        ActivityKind::Installation => Some(Route::Group.url()),
        _ => None,
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn clearing_a_chapter_s_box_undoes_it_however_it_was_done() {
        let chapter = Activity::new(ActivityKind::Chapter, "crdts");
        let steps = ["a", "b"].map(str::to_owned);

        let doc = Document::default().check_off(&chapter.sections("a", "a"), true, 1);
        let doc = doc.merged(&doc.check_off(&chapter.sections("b", "b"), true, 1));
        assert!(doc.is_done(&chapter, &steps));
        assert!(!doc.merged(&doc.set_prepared(&chapter, false, 2)).is_done(&chapter, &steps));
    }
}
