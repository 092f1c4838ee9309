//! The reader's answers. Each is saved as an answer to a card, wherever on the site it was given.

use crate::document::{CARDS, Table};
use crate::{Answer, Answers, Document, Grade, Points};
use hb_book::question_key;

/// If the clock is behind a card's previous answer by less than this many seconds (a day), a new
/// answer is still ordered after it.
const MAX_CLOCK_ROLLBACK_SECS: u64 = 86_400;

/// Whether the reader knew a card the first time that a drill or a check asked it, by its key.
pub(crate) const KNOWN_AT_SIGHT: Table<bool> = Table::new("known-at-sight");

impl Document {
    /// Returns a delta that records an answer to a card.
    #[must_use]
    pub fn record_review(&self, card: &str, grade: Grade, now: u64) -> Self {
        self.record_points(card, grade, Points::default(), now)
    }

    /// Returns a delta that records an answer to a card, with the key points that it covered.
    #[must_use]
    pub fn record_points(&self, card: &str, grade: Grade, points: Points, now: u64) -> Self {
        let answer = Answer { at: self.next_answer_time(card, now), grade };
        let delta = CARDS.set(self, card, &Answers::answering(answer, Some(points)), now);

        let is_question = card.starts_with(&question_key(""));
        if is_question { delta.merged(&self.note_first_sight(card, grade, now)) } else { delta }
    }

    /// Returns a delta that keeps a card out of the flashcards, if this is its first answer and the
    /// reader knew it.
    pub(crate) fn note_first_sight(&self, card: &str, grade: Grade, now: u64) -> Self {
        if grade != Grade::Known || self.review_history(card).is_some() {
            return Self::default();
        }
        KNOWN_AT_SIGHT.set(self, card, &true, now)
    }

    /// Returns whether a card stays out of the flashcards: the reader knew it at first sight, and has
    /// neither fallen short on it nor added it since.
    #[must_use]
    pub fn needs_no_review(&self, card: &str) -> bool {
        let is_always_known =
            |answers: &Answers| answers.iter().all(|answer| answer.grade == Grade::Known);
        KNOWN_AT_SIGHT.is_set(self, card) && self.review_history(card).is_some_and(is_always_known)
    }

    /// Returns a delta that makes a card due, without counting as an answer to it.
    #[must_use]
    pub fn add_to_flashcards(&self, card: &str, now: u64) -> Self {
        CARDS.set(self, card, &Answers::adding(self.next_answer_time(card, now)), now)
    }

    /// Returns the [`Answer::at`] of an answer given now. It follows the previous answer, even one
    /// that was undone, and even if the clock was set back slightly.
    fn next_answer_time(&self, card: &str, now: u64) -> u64 {
        let latest = CARDS.get(self, card).and_then(Answers::latest_time);
        let earliest = latest.map_or(0, |latest| latest + 1);

        let now_secs = now / 1_000;
        let is_near = earliest.saturating_sub(now_secs) < MAX_CLOCK_ROLLBACK_SECS;
        if is_near { now_secs.max(earliest) } else { now_secs }
    }

    /// Returns a delta that undoes the latest answer to a card.
    #[must_use]
    pub fn undo_review(&self, card: &str, now: u64) -> Self {
        let last = self.review_history(card).and_then(Answers::last);
        last.map(|last| self.undo_review_at(card, last.at, now)).unwrap_or_default()
    }

    /// Returns a delta that undoes the answer to a card whose [`Answer::at`] is `at`, and no other.
    #[must_use]
    pub fn undo_review_at(&self, card: &str, at: u64, now: u64) -> Self {
        if !self.has_review_at(card, at) {
            return Self::default();
        }
        CARDS.set(self, card, &Answers::undoing(at), now)
    }

    /// Returns whether a card has an answer whose [`Answer::at`] is `at`.
    #[must_use]
    pub fn has_review_at(&self, card: &str, at: u64) -> bool {
        self.review_history(card).into_iter().flat_map(Answers::iter).any(|answer| answer.at == at)
    }

    /// Returns whether the reader has answered any card.
    #[must_use]
    pub fn has_answered(&self) -> bool {
        !CARDS.is_empty(self)
    }

    /// Returns the grade of the reader's latest answer to the interview question with this ID.
    #[must_use]
    pub fn question_grade(&self, id: &str) -> Option<Grade> {
        Some(self.review_history(&question_key(id))?.last()?.grade)
    }

    /// Returns a card's answer history, unless it's empty.
    #[must_use]
    pub fn review_history(&self, card: &str) -> Option<&Answers> {
        CARDS.get(self, card).filter(|answers| answers.last().is_some())
    }

    /// Iterates over the answers that the reader really gave to a card, oldest first.
    pub fn given_answers(&self, card: &str) -> impl DoubleEndedIterator<Item = Answer> {
        self.review_history(card).into_iter().flat_map(Answers::given)
    }

    /// Returns the key points of the latest answer to a card, if the reader checked them off. They
    /// do in the question drill and in a mock interview's rubric, but not on a flashcard.
    #[must_use]
    pub fn points(&self, card: &str) -> Option<Points> {
        self.points_of(card, self.given_answers(card).next_back()?)
    }

    /// Returns the key points of one answer to a card, if the reader checked them off.
    pub(crate) fn points_of(&self, card: &str, answer: Answer) -> Option<Points> {
        self.review_history(card)?.points_of(answer)
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    const CARD: &str = "question/quorum";
    const NOW: u64 = 1_795_000_000_500;

    fn drilled(doc: &Document, covered: usize, now: u64) -> Document {
        doc.merged(&doc.record_points(CARD, Grade::Known, Points { covered, total: 5 }, now))
    }

    #[test]
    fn points_survive_saving() {
        let parsed = crate::parse_document(&drilled(&Document::default(), 3, NOW).to_text());

        assert_eq!(parsed.corruption, None);
        assert_eq!(parsed.document.points(CARD).unwrap().to_string(), "3 of 5");
    }

    #[test]
    fn a_later_flashcard_or_an_undo_retires_the_points() {
        let doc = drilled(&Document::default(), 3, NOW);

        assert_eq!(doc.merged(&doc.record_review(CARD, Grade::Missed, NOW)).points(CARD), None);
        assert_eq!(doc.merged(&doc.undo_review(CARD, NOW)).points(CARD), None);
    }

    #[test]
    fn the_latest_answer_has_its_own_points_after_a_merge_or_a_clock_rollback() {
        let laptop = drilled(&Document::default(), 1, NOW);
        let phone = drilled(&Document::default(), 4, NOW + 60_000);

        for doc in [laptop.merged(&phone), phone.merged(&laptop), drilled(&laptop, 4, NOW - 9_000)]
        {
            assert_eq!(doc.points(CARD), Some(Points { covered: 4, total: 5 }));
        }
    }
}
