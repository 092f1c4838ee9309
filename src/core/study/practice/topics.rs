//! How the reader is doing on each topic, and which cards they have missed. A topic is a chapter.
//!
//! Every answer on the site is saved as an answer to a card, whether it was given in a quiz, a
//! problem, a drill, a flashcard, or a mock interview. A card counts with the worst answer of
//! the last day on which it was asked, because repeating it until it's right shows nothing. Earlier
//! misses only keep a weak topic from passing as undecided.
//!
//! The document has only the cards' keys. A [`CardCatalog`] says where each is taught. It's part of the
//! curriculum, which a plan needs anyway, so that Practice doesn't download the whole deck, which
//! is five times the curriculum's size.

use std::fmt;

use crate::document::CARDS;
use crate::time::LocalTime;
use crate::{Answer, Document, Grade, Points};
use hb_book::{CardCatalog, CatalogCard, CatalogSection};

/// The rule that [`Tally::standing`] applies, for the reader.
pub const STANDING_RULE: &str = "Once you fall short on two questions, a topic is one to work on \
    until two-thirds of your answers are right. A miss counts until you answer that question \
    correctly on a later day, and a partial answer gets partial credit.";

/// The fewest answers that a verdict can rest on.
const MIN_ANSWERS: usize = 2;
/// The credit for an answer that is entirely right. Credit is counted in tenths of an answer.
const FULL_CREDIT: usize = 10;
/// The least credit for an answer that had some of the main idea.
const HALF_CREDIT: usize = FULL_CREDIT / 2;

/// What a topic's answers say about it, from most to least in need of attention.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum Standing {
    /// Less than two-thirds is right, and the reader has fallen short on more than one card.
    WorkOn,
    /// Less than two-thirds is right, but only because of one card.
    FellShortOnce,
    /// At least two-thirds is right.
    GoingWell,
    /// There is one answer, which is right but only a hint.
    RightSoFar,
    /// No answers.
    NotTried,
}

/// The sum of the answers that count for some cards. It displays as `2 of 4 right`, or as `62% right` if
/// partial credit leaves a fraction.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct Tally {
    /// The number of cards that have an answer.
    pub answers: usize,
    /// The number of those cards that have ever had an answer that wasn't entirely right. If a
    /// correction lowered it, one right answer would hide a topic that is still weak.
    imperfect: usize,
    /// The total credit of the answers that count.
    credit: usize,
}

/// The reader's results on one topic.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct TopicResult {
    /// The chapter's slug.
    pub chapter: String,
    /// The answers to its cards.
    pub tally: Tally,
}

/// A card that counts as missed.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Miss<'a> {
    /// The card.
    pub card: &'a CatalogCard,
    /// The section that teaches it.
    pub section: &'a CatalogSection,
    /// When it was missed, in seconds since the Unix epoch.
    pub at: u64,
    /// The key points that the answer did cover, if it covered any.
    pub covered: Option<Points>,
}

impl Tally {
    /// Returns what the answers say about their topic. See [`STANDING_RULE`].
    #[must_use]
    pub const fn standing(self) -> Standing {
        let is_mostly_right = 3 * self.credit >= 2 * FULL_CREDIT * self.answers;

        if self.answers == 0 {
            Standing::NotTried
        } else if is_mostly_right && self.answers >= MIN_ANSWERS {
            Standing::GoingWell
        } else if is_mostly_right {
            Standing::RightSoFar
        } else if self.imperfect >= MIN_ANSWERS {
            Standing::WorkOn
        } else {
            Standing::FellShortOnce
        }
    }

    /// Returns the share of the credit that was earned, from 0 to 100.
    #[must_use]
    pub fn percent_right(self) -> usize {
        (100 * self.credit).checked_div(FULL_CREDIT * self.answers).unwrap_or(0)
    }
}

impl fmt::Display for Tally {
    fn fmt(&self, formatter: &mut fmt::Formatter<'_>) -> fmt::Result {
        if self.credit.is_multiple_of(FULL_CREDIT) {
            write!(formatter, "{} of {} right", self.credit / FULL_CREDIT, self.answers)
        } else {
            write!(formatter, "{}% right", self.percent_right())
        }
    }
}

/// Returns the credit for an answer: the share of its key points that the reader checked, and at
/// least half if they had some of the main idea.
fn credit(grade: Grade, points: Option<Points>) -> usize {
    let share = points.map(|Points { covered, total }| (FULL_CREDIT * covered + total / 2) / total);
    match grade {
        Grade::Missed => share.unwrap_or(0),
        Grade::Hard => share.unwrap_or(0).max(HALF_CREDIT),
        Grade::Known => share.unwrap_or(FULL_CREDIT).max(HALF_CREDIT),
    }
}

impl Document {
    /// Returns the reader's results on every topic, by standing and then weakest first. Ties are in
    /// book order.
    #[must_use]
    pub fn topic_results(&self, catalog: &CardCatalog, time: LocalTime) -> Vec<TopicResult> {
        let mut results: Vec<TopicResult> = Vec::new();
        for CatalogSection { chapter, .. } in &catalog.sections {
            if results.iter().all(|result| result.chapter != *chapter) {
                let tally = self.topic_tally(catalog, chapter, time);
                results.push(TopicResult { chapter: chapter.clone(), tally });
            }
        }

        results.sort_by_key(|result| (result.tally.standing(), result.tally.percent_right()));
        results
    }

    /// Returns the slugs of the chapters on which less than two-thirds is right, weakest first.
    #[must_use]
    pub fn weak_topics(&self, catalog: &CardCatalog, time: LocalTime) -> Vec<String> {
        let results = self.topic_results(catalog, time).into_iter();
        let weak = results.filter(|result| result.tally.standing() < Standing::GoingWell);
        weak.map(|result| result.chapter).collect()
    }

    /// Returns the sum of the answers that count for a chapter's cards.
    #[must_use]
    pub fn topic_tally(&self, catalog: &CardCatalog, chapter: &str, time: LocalTime) -> Tally {
        let sections = catalog.sections.iter().filter(|section| section.chapter == chapter);

        let mut tally = Tally::default();
        for card in sections.flat_map(|section| &section.cards) {
            let Some(counted) = self.counted_answer(&card.key, time) else { continue };
            let credit_for =
                |answer: Answer| credit(answer.grade, self.points_of(&card.key, answer));
            let has_fallen_short =
                self.given_answers(&card.key).any(|answer| credit_for(answer) < FULL_CREDIT);

            tally.answers += 1;
            tally.imperfect += usize::from(has_fallen_short);
            tally.credit += credit_for(counted);
        }
        tally
    }

    /// Returns the cards that count as missed, in book order.
    #[must_use]
    pub fn misses<'a>(&self, catalog: &'a CardCatalog, time: LocalTime) -> Vec<Miss<'a>> {
        let miss = |(section, card): (&'a CatalogSection, &'a CatalogCard)| {
            let answer = self.counted_answer(&card.key, time)?;
            let covered = self.points_of(&card.key, answer).filter(|points| points.covered > 0);
            let miss = Miss { card, section, at: answer.at, covered };
            (answer.grade == Grade::Missed).then_some(miss)
        };
        catalog.cards().filter_map(miss).collect()
    }

    /// Returns whether the reader has missed any card today.
    #[must_use]
    pub fn has_missed_today(&self, time: LocalTime) -> bool {
        let is_today = |answer: &Answer| time.review_day_of(answer.at) == time.today();
        CARDS.iter(self).any(|(_, card)| {
            card.value
                .given()
                .rev()
                .take_while(is_today)
                .any(|answer| answer.grade == Grade::Missed)
        })
    }

    /// Returns the answer that counts for a card: the worst on the last day that it was answered, or
    /// the latest of those.
    pub(super) fn counted_answer(&self, card: &str, time: LocalTime) -> Option<Answer> {
        let day_of = |answer: &Answer| time.review_day_of(answer.at);
        let last_day = day_of(&self.given_answers(card).next_back()?);

        let on_last_day =
            self.given_answers(card).rev().take_while(|answer| day_of(answer) == last_day);
        on_last_day.min_by_key(|answer| {
            (answer.grade, credit(answer.grade, self.points_of(card, *answer)))
        })
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    const NOW: u64 = 1_795_000_000_000;
    const TIME: LocalTime = LocalTime { now: NOW, utc_offset: 0 };
    const DAY_MS: u64 = 86_400_000;

    /// Returns a catalog in which each card's chapter is the first letter of its key.
    fn catalog() -> CardCatalog {
        let section = |key: &str| CatalogSection {
            chapter: key[..1].to_owned(),
            anchor: format!("{key}-section"),
            title: String::new(),
            worked_design: None,
            cards: vec![CatalogCard { key: key.to_owned(), description: String::new() }],
        };
        let keys = ["a1", "a2", "a3", "b1", "b2", "c1", "c2", "d1", "e1"];
        CardCatalog { sections: keys.map(section).to_vec() }
    }

    /// Gives each answer on a day of its own.
    fn answered(answers: &[(&str, Grade)]) -> Document {
        (0..).zip(answers).fold(Document::default(), |doc, (day, (card, grade))| {
            doc.merged(&doc.record_review(card, *grade, NOW + day * DAY_MS))
        })
    }

    #[test]
    fn topics_are_listed_by_standing_and_then_weakest_first() {
        use Grade::{Known, Missed};
        let doc = answered(&[
            ("a1", Known),
            ("a2", Known),
            ("a3", Missed),
            ("b1", Missed),
            ("b2", Known),
            ("c1", Missed),
            ("c2", Missed),
            ("e1", Missed),
        ]);

        let results = doc.topic_results(&catalog(), TIME);
        let standings: Vec<_> =
            results.iter().map(|topic| (topic.chapter.as_str(), topic.tally.standing())).collect();
        let expected = [
            ("c", Standing::WorkOn),
            ("e", Standing::FellShortOnce),
            ("b", Standing::FellShortOnce),
            ("a", Standing::GoingWell),
            ("d", Standing::NotTried),
        ];
        assert_eq!(standings, expected);
    }

    #[test]
    fn a_later_right_answer_replaces_a_miss() {
        let catalog = catalog();
        let doc = answered(&[("b1", Grade::Missed), ("b2", Grade::Missed), ("b1", Grade::Known)]);

        assert_eq!(doc.topic_tally(&catalog, "b", TIME).to_string(), "1 of 2 right");
        let urls: Vec<_> =
            doc.misses(&catalog, TIME).iter().map(|miss| miss.section.url()).collect();
        assert_eq!(urls, ["chapter/b/#b2-section"]);
    }

    #[test]
    fn repeating_a_question_until_it_is_right_counts_only_on_a_later_day() {
        let answer_both = |doc: &Document, grade, now| {
            doc.merged(&doc.record_review("a1", grade, now))
                .merged(&doc.record_review("a2", grade, now))
        };
        let missed = answer_both(&Document::default(), Grade::Missed, NOW);

        let same_day = answer_both(&missed, Grade::Known, NOW + 60_000);
        assert_eq!(same_day.weak_topics(&catalog(), TIME), ["a"]);
        assert_eq!(same_day.misses(&catalog(), TIME).len(), 2);

        let next_day = answer_both(&same_day, Grade::Known, NOW + DAY_MS);
        assert_eq!(next_day.topic_tally(&catalog(), "a", TIME).standing(), Standing::GoingWell);
    }

    #[test]
    fn a_weak_topic_stays_weak_until_two_thirds_is_right() {
        use Grade::{Known, Missed};
        let after_two_misses = |later: &[(&str, Grade)]| {
            let answers = [&[("a1", Missed), ("a2", Missed)], later].concat();
            answered(&answers).topic_tally(&catalog(), "a", TIME).standing()
        };

        assert_eq!(after_two_misses(&[("a1", Known)]), Standing::WorkOn);
        assert_eq!(after_two_misses(&[("a1", Known), ("a1", Known)]), Standing::WorkOn);
        assert_eq!(after_two_misses(&[("a3", Known)]), Standing::WorkOn);
        assert_eq!(after_two_misses(&[("a1", Known), ("a2", Known)]), Standing::GoingWell);
        assert_eq!(after_two_misses(&[("a1", Known), ("a3", Known)]), Standing::GoingWell);
    }

    #[test]
    fn missing_one_question_twice_is_not_a_verdict() {
        let doc = answered(&[("a1", Grade::Missed), ("a1", Grade::Missed), ("a2", Grade::Known)]);
        assert_eq!(doc.topic_tally(&catalog(), "a", TIME).standing(), Standing::FellShortOnce);
    }

    #[test]
    fn key_points_count_but_an_honest_count_never_scores_below_partly() {
        let drilled = |grade, covered| {
            let points = Points { covered, total: 5 };
            let doc = Document::default().record_points("a1", grade, points, NOW);
            doc.topic_tally(&catalog(), "a", TIME).to_string()
        };

        assert_eq!(drilled(Grade::Known, 4), "80% right");
        assert_eq!(drilled(Grade::Missed, 1), "20% right");
        assert_eq!(drilled(Grade::Known, 1), "50% right");

        let partly = answered(&[("a1", Grade::Hard)]).topic_tally(&catalog(), "a", TIME);
        assert_eq!(partly.to_string(), "50% right");
    }

    #[test]
    fn adding_a_card_to_the_flashcards_makes_it_due_but_is_not_a_miss() {
        let catalog = catalog();
        let time = LocalTime { now: NOW + 5_000, utc_offset: 0 };
        let add = |doc: Document, card| doc.merged(&doc.add_to_flashcards(card, NOW));

        let doc = add(add(answered(&[("a1", Grade::Known)]), "a1"), "a2");
        let doc = crate::parse_document(&doc.to_text()).document;
        assert_eq!(doc.cards_due(time), 2);
        assert_eq!(doc.topic_tally(&catalog, "a", TIME).to_string(), "1 of 1 right");
        assert!(doc.misses(&catalog, TIME).is_empty() && !doc.has_missed_today(time));

        let doc = doc.merged(&doc.record_review("a2", Grade::Missed, NOW));
        assert_eq!(doc.misses(&catalog, TIME).len(), 1);
    }
}
