//! The short check, which looks for the reader's weak topics with a quiz on each.
//!
//! Starting a check saves the cards that it may ask, none of which has an answer yet. Its answers
//! are ordinary answers to those cards, so its progress is derived, and survives a reload.

use crate::cards::KNOWN_AT_SIGHT;
use crate::document::{CURRENT, Table};
use crate::{Answer, Document, Grade};
use hb_book::CheckTopic;

/// The keys of the latest check's cards.
pub(crate) const CHECK_CARDS: Table<Vec<String>> = Table::new("check-cards");
/// The key of the card that was last answered in a check.
pub(crate) const CHECKED_CARD: Table<String> = Table::new("checked-card");

/// The number of topics in one check.
const TOPICS_PER_CHECK: usize = 12;
/// The most questions on one topic: the first, and another after a miss.
const QUESTIONS_PER_TOPIC: usize = 2;
/// The number of questions at which a check stops, even if it has topics left.
const MAX_QUESTIONS: usize = 16;

/// The state of a check.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Check {
    /// The answers so far, in order.
    pub answers: Vec<CheckAnswer>,
    /// The keys of the cards that are left, in order. A miss may add one.
    pub remaining: Vec<String>,
}

/// An answer that was given in a check.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct CheckAnswer {
    /// The slug of the question's chapter.
    pub chapter: String,
    /// Whether it was right. “I don’t know” is a miss.
    pub is_right: bool,
}

impl Check {
    /// Returns the number of questions, if the reader misses no more.
    #[must_use]
    pub const fn length(&self) -> usize {
        self.answers.len() + self.remaining.len()
    }

    /// Returns the number of right answers.
    #[must_use]
    pub fn right(&self) -> usize {
        self.answers.iter().filter(|answer| answer.is_right).count()
    }

    /// Returns whether the reader missed a question on a chapter.
    #[must_use]
    pub fn has_missed(&self, chapter: &str) -> bool {
        self.answers.iter().any(|answer| answer.chapter == chapter && !answer.is_right)
    }
}

impl Document {
    /// Returns a delta that starts a check, unless one is unfinished or nothing is left to ask.
    ///
    /// It takes the first of `topics` that no check has reached, and then those with a quiz left.
    #[must_use]
    pub fn start_check(&self, topics: &[CheckTopic], now: u64) -> Self {
        let is_unfinished = self.check(topics).is_some_and(|check| !check.remaining.is_empty());
        if is_unfinished || !self.can_check_more(topics) {
            return Self::default();
        }

        let mut open: Vec<_> =
            topics.iter().filter(|topic| self.unanswered(topic).next().is_some()).collect();
        open.sort_by_key(|topic| topic.cards.len() - self.unanswered(topic).count());

        let chosen = open.into_iter().take(TOPICS_PER_CHECK);
        let cards = chosen.flat_map(|topic| self.unanswered(topic).take(QUESTIONS_PER_TOPIC));
        CHECK_CARDS.set(self, CURRENT, &cards.map(str::to_owned).collect(), now)
    }

    /// Returns the reader's latest check, if they have started one. It skips any card that `topics`
    /// no longer lists.
    #[must_use]
    pub fn check(&self, topics: &[CheckTopic]) -> Option<Check> {
        let chapter_of = |card: &str| {
            let topic =
                topics.iter().find(|topic| topic.cards.iter().any(|other| other == card))?;
            Some(topic.chapter.as_str())
        };
        let saved = CHECK_CARDS.get(self, CURRENT)?.iter().map(String::as_str);
        let cards: Vec<_> = saved.filter_map(|card| Some((chapter_of(card)?, card))).collect();

        let mut check = Check::default();
        for topic in cards.chunk_by(|(left, _), (right, _)| left == right) {
            for &(chapter, card) in topic {
                if check.length() == MAX_QUESTIONS {
                    break;
                }
                let Some(Answer { grade, .. }) = self.first_answer(card) else {
                    check.remaining.push(card.to_owned());
                    break;
                };

                let is_right = grade != Grade::Missed;
                check.answers.push(CheckAnswer { chapter: chapter.to_owned(), is_right });
                if is_right {
                    break;
                }
            }
        }
        Some(check)
    }

    /// Returns the reader's latest check or, if they have none, the one that would start now.
    #[must_use]
    pub fn check_or_first(&self, topics: &[CheckTopic]) -> Check {
        // Its cards have no answers yet, so it needs nothing else of the reader's progress.
        let first = || self.start_check(topics, 0).check(topics);
        self.check(topics).or_else(first).unwrap_or_default()
    }

    /// Returns a delta that records an answer given in a check. Unlike an answer to the same quiz
    /// in its chapter, it plans the day again.
    #[must_use]
    pub fn answer_check(&self, card: &str, grade: Grade, now: u64) -> Self {
        let review =
            self.record_review(card, grade, now).merged(&self.note_first_sight(card, grade, now));
        let answered_at = review.first_answer(card).map_or(now, |answer| answer.at * 1_000);

        review.merged(&CHECKED_CARD.set(self, CURRENT, &card.to_owned(), now.max(answered_at)))
    }

    /// Returns the chapters on which the reader has answered in any check, each with whether they
    /// missed nothing. Only the cards that have an answer in `answers` count.
    pub(super) fn checked_topics<'a>(
        &self,
        topics: &'a [CheckTopic],
        answers: &Self,
    ) -> Vec<(&'a str, bool)> {
        // A quiz that was answered after reading its chapter doesn't show what the reader came with.
        let latest = CHECK_CARDS.get(self, CURRENT).map_or(&[][..], Vec::as_slice);
        let was_checked =
            |card: &String| latest.contains(card) || KNOWN_AT_SIGHT.is_set(self, card);

        let result = |topic: &'a CheckTopic| {
            let first_grade = |card: &String| Some(answers.first_answer(card)?.grade);
            let is_missed = topic.cards.iter().any(|card| first_grade(card) == Some(Grade::Missed));
            let is_known =
                topic.cards.iter().any(|card| was_checked(card) && first_grade(card).is_some());
            (is_missed || is_known).then_some((topic.chapter.as_str(), !is_missed))
        };
        topics.iter().filter_map(result).collect()
    }

    /// Returns when the reader last answered in a check, in milliseconds since the Unix epoch.
    pub(super) fn check_answered_at(&self) -> Option<u64> {
        CHECKED_CARD.saved(self, CURRENT).map(|checked| checked.at)
    }

    /// Returns whether any of `topics` has a quiz that the reader hasn't answered.
    #[must_use]
    pub fn can_check_more(&self, topics: &[CheckTopic]) -> bool {
        topics.iter().any(|topic| self.unanswered(topic).next().is_some())
    }

    fn unanswered<'a>(&'a self, topic: &'a CheckTopic) -> impl Iterator<Item = &'a str> {
        topic.cards.iter().map(String::as_str).filter(|card| self.first_answer(card).is_none())
    }

    /// Returns a card's first answer. A later one doesn't change a check's result.
    fn first_answer(&self, card: &str) -> Option<Answer> {
        self.review_history(card)?.iter().next()
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    const NOW: u64 = 1_795_000_000_000;

    /// Returns topics `0`, `1`, and so on, where topic `0` has the cards `0a` and `0b`.
    fn topics(count: usize) -> Vec<CheckTopic> {
        let topic = |number: usize| CheckTopic {
            chapter: number.to_string(),
            cards: vec![format!("{number}a"), format!("{number}b")],
        };
        (0..count).map(topic).collect()
    }

    fn answer(doc: &Document, card: &str, grade: Grade) -> Document {
        doc.merged(&doc.record_review(card, grade, NOW))
    }

    /// Takes a whole check, reloading after each answer. Returns the cards that it asked.
    fn take(doc: &mut Document, topics: &[CheckTopic], misses: impl Fn(&str) -> bool) -> String {
        *doc = doc.merged(&doc.start_check(topics, NOW));

        let mut asked = Vec::new();
        while let Some(card) = doc.check(topics).unwrap().remaining.first() {
            let grade = if misses(card) { Grade::Missed } else { Grade::Known };
            *doc = crate::parse_document(&answer(doc, card, grade).to_text()).document;
            asked.push(card.clone());
        }
        asked.join(" ")
    }

    #[test]
    fn the_first_check_can_be_shown_before_it_is_saved() {
        let topics = topics(3);
        let unsaved = Document::default();
        assert_eq!(unsaved.check_or_first(&topics).remaining, ["0a", "1a", "2a"]);

        let started = unsaved.merged(&unsaved.start_check(&topics, NOW));
        let answered = answer(&started, "0a", Grade::Known);
        assert_eq!(answered.check_or_first(&topics).remaining, ["1a", "2a"]);
    }

    #[test]
    fn a_miss_is_followed_by_a_second_question_on_its_topic() {
        let mut doc = Document::default();
        let asked = take(&mut doc, &topics(20), |card| ["1a", "4a", "4b"].contains(&card));
        assert_eq!(asked, "0a 1a 1b 2a 3a 4a 4b 5a 6a 7a 8a 9a 10a 11a");

        let check = doc.check(&topics(20)).unwrap();
        assert_eq!((check.right(), check.length()), (11, 14));
        assert!(check.has_missed("1") && !check.has_missed("2"));
    }

    #[test]
    fn a_check_stops_at_sixteen_and_the_next_one_has_the_topics_that_it_left() {
        let mut doc = Document::default();
        let asked = take(&mut doc, &topics(10), |_| true);
        assert_eq!(asked, "0a 0b 1a 1b 2a 2b 3a 3b 4a 4b 5a 5b 6a 6b 7a 7b");

        assert_eq!(take(&mut doc, &topics(10), |_| false), "8a 9a");
    }

    #[test]
    fn a_later_check_asks_about_new_topics_before_it_returns_to_old_ones() {
        let topics = topics(14);
        let mut doc = Document::default();
        take(&mut doc, &topics, |_| false);

        assert_eq!(take(&mut doc, &topics, |_| false), "12a 13a 0b 1b 2b 3b 4b 5b 6b 7b 8b 9b");
        assert_eq!(take(&mut doc, &topics, |_| false), "10b 11b 12b 13b");
        assert!(!doc.can_check_more(&topics));
        assert!(doc.start_check(&topics, NOW).is_empty());
    }

    #[test]
    fn an_unfinished_check_is_resumed() {
        let topics = topics(20);
        let started = Document::default().start_check(&topics, NOW);
        let doc = answer(&started, "0a", Grade::Missed);

        assert!(doc.start_check(&topics, NOW).is_empty());
        assert_eq!(doc.check(&topics).unwrap().remaining[..2], ["0b", "1a"]);
    }

    #[test]
    fn a_later_answer_leaves_the_result_alone() {
        let topics = topics(3);
        let mut doc = Document::default();
        take(&mut doc, &topics, |card| card == "0a");

        let later = answer(&answer(&doc, "0a", Grade::Known), "1a", Grade::Missed);
        assert_eq!(later.check(&topics), doc.check(&topics));
    }

    #[test]
    fn a_quiz_that_the_book_no_longer_lists_is_skipped() {
        let doc = Document::default().start_check(&topics(3), NOW);
        assert_eq!(doc.check(&topics(3)[1..]).unwrap().remaining, ["1a", "2a"]);
    }
}
