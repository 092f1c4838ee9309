//! Spaced repetition: material comes up for review just before it would be forgotten.

mod card;
mod pictured;
mod recent;
mod run;
mod stats;

use std::sync::Arc;

use leptos::prelude::*;

pub(crate) use run::RunCard;

use super::answer_header::{AnswerHeader, Exit};
use super::grades::grade_label;
use super::head::page_title;
use super::library::{Library, LoadState};
use super::practice::{self, PracticeNav};
use super::questions::undo_answer;
use hb_book::{self as book, CardFace};
use hb_components::dom::browser;
use hb_components::site::backup::BackupAdvice;
use hb_components::site::navigation::notify_when_ready;
use hb_components::site::next_activity::NextLink;
use hb_components::site::{clock, study_store};
use hb_sim::cast;
use hb_study::{Candidate, CardStatus, Document, FLASHCARD_TASK, FlashcardQueue, Grade, pluralize};

/// The page title.
pub const TITLE: &str = "Flashcards";
/// The page URL, relative to the site root.
pub const URL: &str = "review/";

/// The number of cards offered to a reader who has none.
const STARTER_CARDS: usize = 5;

/// The estimated time to review a term's card, in seconds.
const TERM_SECS: u32 = 12;
/// The estimated time to review a quiz, in seconds.
const QUIZ_SECS: u32 = 25;
/// The estimated time to answer a question or to predict a run, in seconds.
pub(crate) const QUESTION_SECS: u32 = 45;

/// All of the book's flashcards.
type Cards = StoredValue<Arc<Vec<book::Card>>>;

/// The state of a flashcard session.
#[derive(Clone, Copy, Debug, Default)]
struct FlashcardSession {
    /// The indices of the remaining cards, next card first.
    queue: RwSignal<Vec<usize>>,
    /// The number of answers given.
    answered: RwSignal<usize>,
    /// The key of each card answered, and the queue before that answer.
    history: RwSignal<Vec<(String, Vec<usize>)>>,
    /// Whether finishing these cards completes the day, which a few chosen cards don't.
    completes_day: RwSignal<bool>,
    /// Whether the reader has asked for starter cards.
    wants_starter: RwSignal<bool>,
    /// What screen readers are told about the latest answer.
    status: RwSignal<String>,
}

/// The page at `/review/`.
#[component]
pub fn FlashcardsPage() -> impl IntoView {
    let library = expect_context::<Library>();
    notify_when_ready(|| Some(page_title(TITLE)));
    Effect::new(|_| study_store::open());
    let session = FlashcardSession::default();

    // A new reader needs no cards until they ask for some, so SSR never loads them.
    let state = Memo::new(move |_| {
        let needs_cards =
            session.wants_starter.get() || study_store::with(Document::has_material_to_review);
        needs_cards.then(|| library.cards())
    });
    let content = move || match state.get() {
        None => view! { <EmptyState session /> }.into_any(),
        Some(LoadState::Ready(cards)) => view! { <Flashcards cards session /> }.into_any(),
        Some(LoadState::Loading) => view! { <p class="muted">"Loading cards…"</p> }.into_any(),
        Some(LoadState::Failed(error)) => error.notice("the cards"),
    };

    let is_active = Memo::new(move |_| !session.queue.read().is_empty());
    let introduction = || {
        view! {
            <h1 tabindex="-1">{TITLE}</h1>
            <PracticeNav current=URL />
            <p class="lead">
                "Spaced repetition brings back what you’ve read just before you’d forget it."
            </p>
        }
    };

    view! {
        <div class="page review" class:answer-screen=is_active>
            {move || (!is_active.get()).then(introduction)}
            <p class="wasm-fallback">
                "Tracking your reading and scheduling flashcards requires JavaScript and "
                "WebAssembly. Without them, practice with the "
                <a href=super::question_list::URL>"list of questions"</a>"."
            </p>
            <div class="needs-wasm">{content}</div>
            <p class="visually-hidden" role="status">
                {session.status}
            </p>
        </div>
    }
}

/// Shown when the reader hasn't read anything yet.
#[component]
fn EmptyState(session: FlashcardSession) -> impl IntoView {
    let request_starter = move |_| session.wants_starter.set(true);

    view! {
        <p class="card row review-start">
            <span>
                "No cards yet. Cards come from the "<a href="./">"chapters"</a>" you read and the "
                <a href=super::question_drill::URL>"questions"</a>" you answer."
            </span>
            <button type="button" class="primary" data-command="starter" on:click=request_starter>
                {format!("Try {STARTER_CARDS} starter cards")}
            </button>
        </p>
    }
}

/// Shows the current card during a session, and the overview otherwise.
#[component]
fn Flashcards(cards: Arc<Vec<book::Card>>, session: FlashcardSession) -> impl IntoView {
    let cards = StoredValue::new(cards);
    let contents = expect_context::<Library>().contents;
    Effect::new(move |_| {
        if session.wants_starter.get() {
            session.start(cards.with_value(|cards| starter_cards(cards, &contents)));
        }
    });

    let is_active = Memo::new(move |_| session.queue.with(|queue| !queue.is_empty()));
    move || {
        if is_active.get() {
            view! { <ActiveSession cards session /> }.into_any()
        } else {
            view! {
                <Overview cards session />
                <BackupAdvice />
            }
            .into_any()
        }
    }
}

/// Returns the index of the first question in each of the chapters that matter most in interviews.
fn starter_cards(cards: &[book::Card], contents: &book::Contents) -> Vec<usize> {
    let first_question = |slug: &String| {
        cards.iter().position(|card| {
            card.chapter == *slug && matches!(card.face, CardFace::Question { .. })
        })
    };
    let chapters = contents.interview.iter().flatten();
    chapters.filter_map(first_question).take(STARTER_CARDS).collect()
}

/// Shows the queued cards one at a time.
#[component]
fn ActiveSession(cards: Cards, session: FlashcardSession) -> impl IntoView {
    let FlashcardSession { queue, answered, .. } = session;
    let next = move || {
        answered.track();
        let index = queue.with_untracked(|queue| queue.first().copied())?;
        cards.with_value(|cards| cards.get(index).cloned())
    };
    let current_card = move || {
        next().map(|card| {
            let name = card.name.clone();
            let on_grade = Callback::new(move |grade| session.submit(&name, grade));
            view! { <card::Flashcard card on_grade /> }
        })
    };

    let exit = Exit::Button(Callback::new(move |()| queue.set(Vec::new())));
    let progress = Signal::derive(move || format!("{} to go", queue.with(Vec::len)));

    view! {
        <AnswerHeader exit exit_label="End session" title=TITLE progress>
            {session.undo_button()}
        </AnswerHeader>
        {current_card}
    }
}

impl FlashcardSession {
    /// Starts a session on the cards with these indices.
    fn start(self, batch: Vec<usize>) {
        self.completes_day.set(false);
        self.answered.set(0);
        self.history.set(Vec::new());
        self.queue.set(batch);
    }

    /// Records a grade and advances. A missed card goes to the back of the queue.
    fn submit(self, name: &str, grade: Grade) {
        study_store::update(|doc, now| doc.record_review(name, grade, now));
        self.history.write().push((name.to_owned(), self.queue.get_untracked()));

        self.queue.update(|queue| {
            if !queue.is_empty() {
                let card = queue.remove(0);
                if grade == Grade::Missed {
                    queue.push(card);
                }
            }
        });

        self.mark_day(true);
        self.answered.update(|answered| *answered += 1);
        self.announce(self.answered.get_untracked(), grade_label(grade));
    }

    /// Records whether the day's review is done, if this session decides that and has no cards left.
    fn mark_day(self, is_done: bool) {
        if self.completes_day.get_untracked() && self.queue.read_untracked().is_empty() {
            study_store::update(|doc, now| doc.check_task(FLASHCARD_TASK, is_done, now));
        }
    }

    /// Tells screen readers what became of an answer. Its number makes each message differ from the
    /// one before, which would otherwise not be read again.
    fn announce(self, answer_number: usize, outcome: &str) {
        let remaining = self.queue.read_untracked().len();
        self.status.set(format!("Answer {answer_number}: {outcome}. {remaining} to go."));
    }

    /// Renders the button that takes back the latest answer and shows its card again.
    fn undo_button(self) -> impl IntoView {
        let undo = move |_| {
            let Some((name, queue)) = self.history.write().pop() else { return };
            undo_answer(&name);
            self.mark_day(false);
            self.queue.set(queue);
            self.announce(self.answered.get_untracked(), "Undone");
            self.answered.update(|answered| *answered = answered.saturating_sub(1));
        };
        let is_hidden = move || self.history.read().is_empty();

        view! {
            <button type="button" class="quiet" data-command="undo" hidden=is_hidden on:click=undo>
                "Undo answer"
            </button>
        }
    }
}

/// An overview of due cards, scheduled cards, and weak sections.
#[component]
fn Overview(cards: Cards, session: FlashcardSession) -> impl IntoView {
    let answered = session.answered.get_untracked();
    Effect::new(move |_| {
        // The focused card was just removed.
        if answered > 0 {
            browser::query_all(".review-start > span").iter().for_each(browser::focus_for_reading);
        }
    });

    move || {
        let card_queue = cards.with_value(|cards| study_store::with(|doc| build_queue(cards, doc)));
        let [due, later, new] = [CardStatus::Due, CardStatus::Scheduled, CardStatus::New]
            .map(|status| card_queue.count_with_status(status));
        if due + later + new == 0 {
            return view! { <EmptyState session /> }.into_any();
        }

        view! {
            <StartPrompt card_queue=card_queue.clone() session answered />
            <dl class="review-counts">
                <div>
                    <dt>"Due"</dt>
                    <dd>{due}</dd>
                </div>
                <div>
                    <dt>"Later"</dt>
                    <dd>{later}</dd>
                </div>
                <div>
                    <dt>"New"</dt>
                    <dd>{new}</dd>
                </div>
            </dl>
            {cards.with_value(|cards| recent::question_list(cards, session))}
            {cards.with_value(|cards| stats::weak_section_list(cards))}
            {cards.with_value(|cards| stats::chapter_table(cards, &card_queue))}
        }
        .into_any()
    }
}

/// Today's status, with a button to start reviewing.
#[component]
fn StartPrompt(
    card_queue: FlashcardQueue,
    session: FlashcardSession,
    answered: usize,
) -> impl IntoView {
    let (batch, seconds) = card_queue.next_batch();
    let is_done =
        batch.is_empty() || study_store::with(|doc| doc.has_reviewed_today(clock::local_time()));

    let message = if batch.is_empty() {
        "You’re done for now. Each card comes back when it’s due.".to_owned()
    } else if is_done {
        "You’re done for today.".to_owned()
    } else {
        format!("Today: {}.", format_length(batch.len(), seconds))
    };

    let has_ended = is_done || answered > 0;
    let next = has_ended.then(|| view! { <NextLink fallback=practice::more_practice() /> });
    let button = (!batch.is_empty()).then(|| {
        let label =
            if is_done { format!("Review {} more", batch.len()) } else { "Start".to_owned() };
        let start = move |_| {
            session.start(batch.clone());
            session.completes_day.set(!is_done);
        };
        view! {
            <button type="button" class:primary=!has_ended data-command="begin" on:click=start>
                {label}
            </button>
        }
    });

    view! {
        <p class="card row review-start">
            <span>{message}</span>
            {button}
            {session.undo_button()}
        </p>
        {next}
    }
}

/// Formats a session length such as `14 cards, about 5 minutes`.
fn format_length(cards: usize, seconds: u32) -> String {
    let minutes = cast::<usize>(seconds.div_ceil(60));
    format!("{}, about {}", pluralize(cards, "card"), pluralize(minutes, "minute"))
}

/// Returns the reader's review queue as of now.
fn build_queue(cards: &[book::Card], doc: &Document) -> FlashcardQueue {
    let candidates = cards.iter().map(|card| Candidate {
        key: &card.name,
        // A worked design's cards would spoil it, so only a mock interview adds them.
        is_read: card.worked_design.is_none()
            && (doc.is_read(&card.chapter) || doc.is_section_read(&card.chapter, &card.section)),
        seconds: match card.face {
            CardFace::Term { .. } => TERM_SECS,
            CardFace::Quiz(_) => QUIZ_SECS,
            CardFace::Question { .. } | CardFace::Run(_) => QUESTION_SECS,
        },
    });
    FlashcardQueue::build(candidates, doc, clock::local_time())
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn formats_session_length() {
        assert_eq!(format_length(14, 290), "14 cards, about 5 minutes");
        assert_eq!(format_length(1, 12), "1 card, about 1 minute");
    }
}
