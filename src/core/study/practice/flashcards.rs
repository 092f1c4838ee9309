//! Selects a review session: which cards are due or new, and how many fit in five minutes.

use super::MemoryState;
use crate::document::{CARDS, hash};
use crate::reading::marks::{CHAPTERS, SECTIONS};
use crate::time::LocalTime;
use crate::{Answers, Document};
use hb_book::EXERCISE_PREFIX;
use hb_route::Activity;

/// The estimated time to review a term's card, in seconds.
pub const TERM_SECS: u32 = 12;
/// The estimated time to review a quiz, in seconds.
pub const QUIZ_SECS: u32 = 25;
/// The estimated time to answer a question or to predict a run, in seconds.
pub const QUESTION_SECS: u32 = 45;

/// The length of a session, in seconds.
const SESSION_SECS: u32 = 300;
/// How long due cards can make a session, in seconds. With less, the new cards of one day come due
/// together and wait, and recall falls below its target (`tests/it/flashcards.rs`).
pub const MAX_SESSION_SECS: u32 = 420;

/// The number of seeds for generated run cards. Seeds start at 1.
pub const SEED_COUNT: u64 = 200;

/// The properties of a card that affect scheduling.
#[derive(Clone, Copy, Debug)]
pub struct Candidate<'a> {
    /// The card's key in the document.
    pub key: &'a str,
    /// Whether the reader has read the card's source section.
    pub is_read: bool,
    /// The estimated time to answer, in seconds.
    pub seconds: u32,
}

/// A card's scheduling status.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum CardStatus {
    /// Not in the reader's deck: they have never reviewed it and its source section is unread, or
    /// it [needs no review](Document::needs_no_review).
    Locked,
    /// Available but never reviewed.
    New,
    /// Forgotten or about to be.
    Due,
    /// Still remembered, so not due yet.
    Scheduled,
}

/// The scheduling state of all cards at a point in time. Cards are identified by their index in the
/// input.
#[derive(Clone, Debug, Default)]
pub struct FlashcardQueue {
    /// The status of each card.
    pub statuses: Vec<CardStatus>,
    /// The due cards, ordered by descending recall probability, since those are the cheapest to
    /// retain.
    due: Vec<QueuedCard>,
    /// The new cards, in book order.
    new: Vec<QueuedCard>,
}

/// A card that is waiting to be reviewed.
#[derive(Clone, Copy, Debug)]
struct QueuedCard {
    /// The card's index in the input.
    index: usize,
    /// The estimated time to answer, in seconds.
    seconds: u32,
}

impl FlashcardQueue {
    /// Classifies every card and builds the queue.
    #[must_use]
    pub fn build<'a>(
        cards: impl IntoIterator<Item = Candidate<'a>>,
        doc: &Document,
        time: LocalTime,
    ) -> Self {
        let mut queue = Self::default();
        let mut due: Vec<(f64, QueuedCard)> = Vec::new();
        for (index, card) in cards.into_iter().enumerate() {
            let answers = doc.review_history(card.key);
            let memory = answers.and_then(|answers| MemoryState::from_answers(answers, time));

            let queued = QueuedCard { index, seconds: card.seconds };
            let status = match memory {
                _ if doc.needs_no_review(card.key) => CardStatus::Locked,
                Some(memory) if memory.is_due(time) => {
                    due.push((memory.retrievability(time), queued));
                    CardStatus::Due
                }
                Some(_) => CardStatus::Scheduled,
                None if card.is_read => {
                    queue.new.push(queued);
                    CardStatus::New
                }
                None => CardStatus::Locked,
            };
            queue.statuses.push(status);
        }

        due.sort_by(|(left, _), (right, _)| right.total_cmp(left));
        queue.due = due.into_iter().map(|(_, card)| card).collect();
        queue
    }

    /// Returns the number of cards with the given status.
    #[must_use]
    pub fn count_with_status(&self, status: CardStatus) -> usize {
        let statuses = self.statuses.iter();
        statuses.filter(|candidate| **candidate == status).count()
    }

    /// Returns the cards of the next session and their total time in seconds. New cards get what
    /// the due cards leave of five minutes.
    #[must_use]
    pub fn next_batch(&self) -> (Vec<usize>, u32) {
        let mut batch = Vec::new();
        let mut seconds = 0;

        for (cards, limit) in [(&self.due, MAX_SESSION_SECS), (&self.new, SESSION_SECS)] {
            for card in cards {
                if seconds + card.seconds > limit {
                    break;
                }
                seconds += card.seconds;
                batch.push(card.index);
            }
        }
        (batch, seconds)
    }
}

impl Document {
    /// Returns the seed for a run card's next review, from 1 to [`SEED_COUNT`]. It changes after
    /// each answer and is the same on every replica.
    #[must_use]
    pub fn seed_for(&self, card: &str) -> u64 {
        let draw = |at: u64| hash(format!("{card}{at}").as_bytes()) % SEED_COUNT + 1;

        let answers = self.review_history(card).into_iter().flat_map(Answers::iter);
        answers.fold(draw(0), |previous, answer| {
            let seed = draw(answer.at);
            // Two times can hash to one seed, which would show the same run again.
            if seed == previous { seed % SEED_COUNT + 1 } else { seed }
        })
    }

    /// Returns whether the reader has read or answered anything that cards come from.
    #[must_use]
    pub fn has_material_to_review(&self) -> bool {
        !(CHAPTERS.is_empty(self) && SECTIONS.is_empty(self) && CARDS.is_empty(self))
    }

    /// Returns whether the reader has finished a session on the current review day.
    #[must_use]
    pub fn has_reviewed_today(&self, time: LocalTime) -> bool {
        let checked_at = self.checked_at(&Activity::FLASHCARDS);
        checked_at.is_some_and(|at| time.review_day_of(at / 1_000) == time.today())
    }

    /// Returns the number of previously reviewed cards that are due.
    #[must_use]
    pub fn cards_due(&self, time: LocalTime) -> usize {
        let flashcards = CARDS
            .iter(self)
            .filter(|(key, _)| !key.starts_with(EXERCISE_PREFIX) && !self.needs_no_review(key));
        let memories =
            flashcards.filter_map(|(_, card)| MemoryState::from_answers(card.value, time));
        memories.filter(|memory| memory.is_due(time)).count()
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::Grade;

    const DAY_MS: u64 = 86_400_000;
    const NOW: u64 = 1_795_046_400_000 + 9 * 3_600_000;

    fn at(day: u64) -> LocalTime {
        LocalTime { now: NOW + day * DAY_MS, utc_offset: 0 }
    }

    const NAMES: [&str; 12] = ["a", "b", "c", "d", "e", "f", "g", "h", "i", "j", "k", "l"];

    fn queue(doc: &Document, time: LocalTime) -> FlashcardQueue {
        let card = |name| Candidate { key: name, is_read: name != "l", seconds: 30 };
        FlashcardQueue::build(NAMES.map(card), doc, time)
    }

    fn with_reviews(names: &[&str], grade: Grade, time: LocalTime) -> Document {
        let change =
            |doc: Document, name: &&str| doc.merged(&doc.record_review(name, grade, time.now));
        names.iter().fold(Document::default(), change)
    }

    #[test]
    fn new_cards_fill_five_minutes_in_book_order() {
        let batch = queue(&Document::default(), at(0)).next_batch();
        assert_eq!(batch, (Vec::from_iter(0..10), 300));
    }

    #[test]
    fn answers_given_while_reading_do_not_shorten_the_session() {
        let doc = with_reviews(&["a"], Grade::Known, at(0));
        let today = queue(&doc, at(0));

        assert_eq!(today.next_batch(), (Vec::from_iter(1..11), 300));
        assert_eq!(today.count_with_status(CardStatus::Scheduled), 1);
        assert_eq!(today.count_with_status(CardStatus::Locked), 1);
        assert!(!doc.has_reviewed_today(at(0)));
    }

    #[test]
    fn a_missed_card_comes_first_until_it_is_recalled() {
        let doc = with_reviews(&["l"], Grade::Missed, at(0));
        assert_eq!(doc.cards_due(at(0)), 1);
        assert_eq!(queue(&doc, at(0)).next_batch().0[..3], [11, 0, 1]);

        let doc = doc.merged(&doc.record_review("l", Grade::Known, NOW));
        assert_eq!(doc.cards_due(at(0)), 0);
    }

    #[test]
    fn a_question_that_was_known_at_first_sight_is_never_due_until_it_is_missed_or_added() {
        const KEY: &str = "question/dns";
        let known = with_reviews(&[KEY, KEY], Grade::Known, at(0));
        let card = Candidate { key: KEY, is_read: true, seconds: 30 };
        assert_eq!(known.cards_due(at(99)), 0);
        assert!(FlashcardQueue::build([card], &known, at(99)).next_batch().0.is_empty());

        for change in
            [known.add_to_flashcards(KEY, NOW), known.record_review(KEY, Grade::Hard, NOW)]
        {
            let doc = known.merged(&change);
            assert_eq!(doc.merged(&doc.record_review(KEY, Grade::Known, NOW)).cards_due(at(99)), 1);
        }
    }

    #[test]
    fn a_backlog_is_limited_to_seven_minutes() {
        let doc = with_reviews(&NAMES, Grade::Missed, at(0));
        let cards = NAMES.map(|key| Candidate { key, is_read: true, seconds: 60 });

        let (batch, seconds) = FlashcardQueue::build(cards, &doc, at(1)).next_batch();
        assert_eq!((doc.cards_due(at(1)), batch.len(), seconds), (12, 7, 420));
    }

    #[test]
    fn a_finished_session_counts_for_its_own_day() {
        let doc = Document::default().check_off(&Activity::FLASHCARDS, true, NOW);
        assert!(doc.has_reviewed_today(at(0)));
        assert!(!doc.has_reviewed_today(at(1)));
    }

    #[test]
    fn seed_is_deterministic_and_changes_per_answer() {
        let mut doc = Document::default();
        let mut seeds = std::collections::BTreeSet::new();
        for day in 0..20 {
            let seed = doc.seed_for("run/a");
            assert!((1..=SEED_COUNT).contains(&seed));
            assert_eq!(crate::parse_document(&doc.to_text()).document.seed_for("run/a"), seed);
            seeds.insert(seed);
            doc = doc.merged(&doc.record_review("run/a", Grade::Known, at(day).now));
        }

        assert!(seeds.len() > 15, "{seeds:?}");
    }

    #[test]
    fn an_answer_never_leaves_the_seed_as_it_was() {
        let mut doc = Document::default();
        // With this many answers, several neighbors hash to the same seed.
        for minute in 0..10 * SEED_COUNT {
            let before = doc.seed_for("run/a");
            let now = at(0).now + minute * 60_000;
            doc = doc.merged(&doc.record_review("run/a", Grade::Missed, now));
            assert_ne!(doc.seed_for("run/a"), before, "{minute}");
        }
    }

    #[test]
    fn an_undone_answer_stays_undone_after_a_merge_and_can_be_given_again() {
        let answered = with_reviews(&["a"], Grade::Missed, at(0));
        let undone = answered.merged(&answered.undo_review("a", NOW));

        let doc = crate::parse_document(&undone.to_text()).document.merged(&answered);
        assert_eq!(doc.review_history("a"), None);
        assert_eq!(queue(&doc, at(1)).statuses[0], CardStatus::New);

        let doc = doc.merged(&doc.record_review("a", Grade::Known, NOW));
        let history = doc.review_history("a").unwrap();
        let grades: Vec<_> = history.iter().map(|answer| answer.grade).collect();
        assert_eq!(grades, [Grade::Known]);
    }

    #[test]
    fn undoing_an_earlier_answer_keeps_a_later_one() {
        let missed = with_reviews(&["a"], Grade::Missed, at(0));
        let both = missed.merged(&missed.record_review("a", Grade::Known, at(1).now));
        let doc = both.merged(&both.undo_review_at("a", NOW / 1_000, at(1).now));

        let history = doc.review_history("a").unwrap();
        assert_eq!(Vec::from_iter(history.iter().map(|answer| answer.grade)), [Grade::Known]);
        assert!(doc.undo_review_at("a", NOW / 1_000, at(1).now).is_empty());
    }

    #[test]
    fn latest_answer_wins_after_clock_rollback() {
        let doc = with_reviews(&["a"], Grade::Missed, at(0));
        let updated = doc.merged(&doc.record_review("a", Grade::Known, NOW - 60_000));

        let last = updated.review_history("a").and_then(Answers::last);
        assert_eq!(last.map(|last| last.grade), Some(Grade::Known));
    }

    #[test]
    fn neither_an_answer_nor_an_unmarked_chapter_counts_as_reading() {
        let answered = Document::default().record_review("term/quorum", Grade::Known, NOW);
        assert!(!answered.has_read_anything());

        let read = answered.merged(&answered.mark_chapter("replication", true, NOW));
        assert!(read.has_read_anything());

        let unmarked = read.merged(&read.mark_chapter("replication", false, NOW + 1));
        assert!(!unmarked.has_read_anything());
    }
}
