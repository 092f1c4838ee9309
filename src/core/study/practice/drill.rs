//! The links to a question drill, and the order of its questions.

use std::cmp::Reverse;
use std::collections::BTreeMap;

use crate::{Document, Grade};
use hb_book::{Level, QuestionCard, QuestionKind};
use hb_route::Route;
use hb_theory::Random;

/// Which places in every five go to an easier question on a weak topic, if there is one.
const EASIER_PLACES: [bool; 5] = [false, false, true, false, true];

/// Returns the URL of the drill's form, with a chapter selected.
#[must_use]
pub fn drill_setup_url(chapter: &str) -> String {
    format!("{}?chapter={chapter}", Route::Drill)
}

/// Returns the URL that starts asking a chapter's questions: `count` of them, or else five.
#[must_use]
pub fn drill_url(chapter: &str, level: Level, count: Option<usize>) -> String {
    let count = count.map(|count| format!("&count={count}")).unwrap_or_default();
    format!("{}&level={}{count}", drill_setup_url(chapter), level.label())
}

/// Who a drill is for.
#[derive(Clone, Copy, Debug)]
pub struct Drilled<'a> {
    /// The level that they are preparing for.
    pub level: Level,
    /// The slugs of the chapters that they have [fallen short on](Document::weak_topics).
    pub weak_topics: &'a [String],
    /// Their progress.
    pub doc: &'a Document,
}

/// Why to ask a question, from the best reason to the worst.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
enum Purpose {
    /// It's at the reader's level.
    AtLevel,
    /// It's an easier one on a weak topic.
    Foundation,
    /// It's at another level.
    Filler,
    /// They knew it the last time.
    Repetition,
}

impl Drilled<'_> {
    fn purpose(self, card: &QuestionCard) -> Purpose {
        if self.doc.question_grade(&card.id) == Some(Grade::Known) {
            Purpose::Repetition
        } else if card.level == self.level {
            Purpose::AtLevel
        } else if card.level < self.level && self.weak_topics.contains(&card.chapter) {
            Purpose::Foundation
        } else {
            Purpose::Filler
        }
    }

    /// Takes questions with their indices in the question list, and returns the indices in the
    /// order to ask them. `seed` determines the shuffle.
    ///
    /// At least three in five are at the reader's level, until they know all of those. New questions
    /// come before missed ones, and no chapter gets a second until every chapter has had one.
    #[must_use]
    pub fn question_order(self, questions: &[(usize, &QuestionCard)], seed: u64) -> Vec<usize> {
        let mut shuffled = questions.to_vec();
        shuffled.sort_by_key(|(index, _)| Random::stream(seed, *index as u64).next_u64());

        let mut counts = BTreeMap::new();
        let mut ranked = Vec::new();
        for (index, card) in shuffled {
            let purpose = self.purpose(card);
            let was_asked = self.doc.question_grade(&card.id).is_some();

            // Someone who is learning a topic needs its plain explanations before its scenarios.
            let is_learning = self.level == Level::Mid || purpose == Purpose::Foundation;
            let waits = is_learning && card.kind != QuestionKind::Core;
            let distance = (card.level as usize).abs_diff(self.level as usize);
            let group = (purpose, was_asked, waits, distance);

            let round: &mut usize = counts.entry((group, &card.chapter)).or_default();
            *round += 1;
            let is_weak = is_learning && self.weak_topics.contains(&card.chapter);
            ranked.push(((group, *round, Reverse(is_weak)), purpose, index));
        }

        // The sort is stable, so each round keeps its shuffled order.
        ranked.sort_by_key(|(rank, ..)| *rank);
        let with_purpose = |wanted: fn(Purpose) -> bool| {
            ranked.iter().filter(move |(_, purpose, _)| wanted(*purpose)).map(|(.., index)| *index)
        };
        let mut at_level = with_purpose(|purpose| purpose == Purpose::AtLevel);
        let mut easier = with_purpose(|purpose| purpose == Purpose::Foundation);

        let mixed = EASIER_PLACES.into_iter().cycle().map_while(|is_for_easier| {
            let first_choice = if is_for_easier { easier.next() } else { None };
            first_choice.or_else(|| at_level.next()).or_else(|| easier.next())
        });
        mixed.chain(with_purpose(|purpose| purpose > Purpose::Foundation)).collect()
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    /// Orders twelve questions from two chapters. In each, the first is a core question, the next
    /// two are mid-level scenarios, and the last three are staff scenarios.
    fn order(level: Level, weak_topics: &[String], doc: &Document, seed: u64) -> Vec<usize> {
        let card = |number: usize| QuestionCard {
            id: number.to_string(),
            chapter: if number < 6 { "clocks" } else { "quorums" }.to_owned(),
            kind: if number.is_multiple_of(6) {
                QuestionKind::Core
            } else {
                QuestionKind::Scenario
            },
            level: if number % 6 < 3 { Level::Mid } else { Level::Staff },
            ..QuestionCard::default()
        };
        let cards: Vec<_> = (0..12).map(card).collect();
        Drilled { level, weak_topics, doc }
            .question_order(&Vec::from_iter(cards.iter().enumerate()), seed)
    }

    #[test]
    fn alternates_between_chapters() {
        for seed in 0..20 {
            let order = order(Level::Staff, &[], &Document::default(), seed);
            for pair in order.chunks(2) {
                assert_ne!(pair[0] < 6, pair[1] < 6, "{order:?}");
            }
        }
    }

    #[test]
    fn a_mid_level_drill_starts_with_the_core_questions_of_a_weak_topic() {
        for seed in 0..20 {
            let order = order(Level::Mid, &["quorums".to_owned()], &Document::default(), seed);
            assert!(order.starts_with(&[6, 0]), "{order:?}");
        }
    }

    #[test]
    fn a_staff_drill_has_easier_questions_only_on_a_weak_topic() {
        for seed in 0..20 {
            let is_staff =
                |order: &[usize]| Vec::from_iter(order[..5].iter().map(|index| index % 6 >= 3));
            let strong = order(Level::Staff, &[], &Document::default(), seed);
            assert_eq!(is_staff(&strong), [true; 5]);

            let weak = order(Level::Staff, &["quorums".to_owned()], &Document::default(), seed);
            assert_eq!(is_staff(&weak), [true, true, false, true, false]);
            assert!(weak[2] == 6 && weak[4] > 6, "{weak:?}");
        }
    }

    #[test]
    fn known_questions_come_last() {
        let doc = Document::default().record_review("question/4", Grade::Known, 1_000);
        for seed in 0..20 {
            assert_eq!(order(Level::Staff, &[], &doc, seed).last(), Some(&4));
        }
    }
}
