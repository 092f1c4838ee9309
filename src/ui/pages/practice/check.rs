//! The short check: one quiz on each screen, and then the topics to work on.

use std::sync::Arc;

use leptos::ev::MouseEvent;
use leptos::html::{Div, Form};
use leptos::prelude::*;
use serde::{Deserialize, Serialize};

use super::attempt::Reply;
use super::topics;
use crate::shared::answer_header::{AnswerHeader, Exit};
use crate::shared::head::{CHECK_TITLE, FLASHCARDS_TITLE, page_title};
use crate::shared::library::{Library, LoadState};
use crate::shared::markup::HtmlBlock;
use crate::shared::quiz::{self, QuizState};
use crate::shared::{form, level, text};
use hb_book::{CheckQuiz, Contents, Curriculum, Level, Quiz};
use hb_components::dom::tab::{self, TabState};
use hb_components::dom::{focus, root_flags, scroll};
use hb_components::site::navigation::notify_when_ready;
use hb_components::site::{clock, study_store};
use hb_route::{ActivityKind, Route};
use hb_sim::capitalize;
use hb_study::practice::{Check, Plan};
use hb_study::time::LocalTime;
use hb_study::{Document, Grade};

/// Says why the check has become longer.
const FOLLOW_UP_NOTE: &str = "A miss adds one more question on the same topic.";

/// The key under which the tab keeps the [`Screen`].
const SCREEN_KEY: &str = "check";
/// The selector for the group of options, whose accessible name is the question.
const QUESTION_GROUP: &str = ".check-quiz fieldset";

/// A question of the check, as it's shown. An answer changes the saved check at once, but the screen
/// stays until the reader moves on.
#[derive(Serialize, Deserialize, Clone, Debug, Default, PartialEq, Eq)]
struct Screen {
    /// The key of the quiz's card, or `None` once there are no more.
    card: Option<String>,
    /// The question's place, from 1.
    number: usize,
    /// The number of questions, if the reader misses no more.
    length: usize,
    is_follow_up: bool,
    /// The index of the option that is selected.
    selected: Option<usize>,
    reply: Option<Reply>,
}

impl Screen {
    /// Returns the check's next question.
    fn next(check: &Check, quizzes: &[CheckQuiz]) -> Self {
        let quiz = quizzes.iter().find(|quiz| check.remaining.first() == Some(&quiz.card_key()));
        Self {
            card: quiz.map(CheckQuiz::card_key),
            number: check.answers.len() + 1,
            length: check.length(),
            is_follow_up: quiz.is_some_and(|quiz| check.has_missed(&quiz.chapter)),
            selected: None,
            reply: None,
        }
    }

    /// Returns whether the check is still where this screen left it.
    fn is_current(&self, check: &Check) -> bool {
        match self.reply {
            Some(_) => check.answers.len() == self.number,
            None => self.card.is_some() && check.remaining.first() == self.card.as_ref(),
        }
    }

    /// Returns the question's place, such as “2 of 12.”
    fn position(&self) -> String {
        self.card
            .as_ref()
            .map(|_| format!("{} of {}", self.number, self.length))
            .unwrap_or_default()
    }
}

fn is_right(quiz: &Quiz, reply: &Reply) -> bool {
    let right = quiz.options.iter().position(|option| option.is_correct);
    right.map(Reply::Chose).as_ref() == Some(reply)
}

/// The page at `/check/`.
#[component]
pub fn CheckPage() -> impl IntoView {
    notify_when_ready(|| Some(page_title(CHECK_TITLE)));

    let library = expect_context::<Library>();
    let is_hydrated = form::hydrated();
    let files =
        Memo::new(move |_| is_hydrated.get().then(|| (library.curriculum(), library.check())));
    let position = RwSignal::new(String::new());

    let content = move || {
        let (curriculum, quizzes) = files.get().unwrap_or((LoadState::Loading, LoadState::Loading));
        curriculum.view(|curriculum| {
            quizzes.view(|quizzes| untrack(|| screens(curriculum, quizzes, position)))
        })
    };

    view! {
        <div class="page practice answer-screen">
            <AnswerHeader
                exit=Exit::Link(Route::Practice)
                exit_label="Back to Practice"
                title=CHECK_TITLE
                progress=position
            />
            <p class="wasm-fallback">
                "The check requires JavaScript and WebAssembly. Its quizzes are also in the \
                 chapters."
            </p>
            <div class="needs-wasm">{content}</div>
        </div>
    }
}

/// Renders the check's next question, or else its result, and keeps `position` up to date.
fn screens(
    curriculum: Arc<Curriculum>,
    quizzes: Arc<Vec<CheckQuiz>>,
    position: RwSignal<String>,
) -> AnyView {
    let topics = StoredValue::new(curriculum.check.clone());
    let quizzes = StoredValue::new(quizzes);
    let check = move || study_store::with_untracked(|doc| doc.check_or_first(&topics.read_value()));
    let next = move || Screen::next(&check(), &quizzes.read_value());

    let saved = tab::load(SCREEN_KEY).filter(|saved: &Screen| saved.is_current(&check()));
    let screen = TabState::new(SCREEN_KEY, saved.unwrap_or_else(next));
    let asks_level = Memo::new(move |_| level::get().is_none() && check().answers.is_empty());
    Effect::new(move |_| {
        position.set(if asks_level.get() { String::new() } else { screen.with(Screen::position) });
    });
    let advance = Callback::new(move |()| {
        screen.set(next());
        scroll::to_top();
    });

    // Opening the page saves nothing, so the first answer is what starts the check.
    let record = Callback::new(move |(card, grade): (String, Grade)| {
        let topics = topics.read_value();
        if study_store::with_untracked(|doc| doc.check(&topics).is_none()) {
            study_store::update(|doc, now| doc.start_check(&topics, now));
        }
        study_store::update(|doc, now| doc.answer_check(&card, grade, now));
    });

    let shown = move || (asks_level.get(), screen.with(|screen| screen.card.clone()));
    form::fresh_for(shown, move |(asks_level, card)| {
        if asks_level {
            return level_question();
        }
        match quizzes.get_value().iter().find(|quiz| card == Some(quiz.card_key())) {
            Some(quiz) => question(quiz, screen, record, advance),
            None => result(&check(), &curriculum),
        }
    })
}

/// Asks for the reader's level, which one tap answers.
fn level_question() -> AnyView {
    let button = |(level, experience): (Level, &str)| {
        view! {
            <button
                type="button"
                data-level=level.label()
                data-press="once"
                on:click=move |_| level::set(level)
            >
                <strong>{capitalize(level.label())}</strong>
                " "
                <small>{experience.to_owned()}</small>
            </button>
        }
    };
    let experience = [
        "I’m learning the concepts",
        "I apply them, and justify a design",
        "I make these decisions for other teams",
    ];
    let buttons = Level::ALL.into_iter().zip(experience).map(button).collect_view();
    Effect::new(|_| focus::move_to_selector(".check-level h2"));

    view! {
        <section class="check-screen check-level">
            <h2 tabindex="-1">"Which level are you preparing for?"</h2>
            <p>"It decides your plan and your drills. You can change it later."</p>
            {buttons}
        </section>
    }
    .into_any()
}

/// Renders a question. Its one primary button checks the answer, and then moves on.
fn question(
    listed: &CheckQuiz,
    screen: TabState<Screen>,
    record: Callback<(String, Grade)>,
    advance: Callback<()>,
) -> AnyView {
    let quiz = StoredValue::new(listed.quiz.clone());
    let card = StoredValue::new(listed.card_key());
    let selected = Memo::new(move |_| screen.with(|screen| screen.selected));
    let reply = Memo::new(move |_| screen.with(|screen| screen.reply.clone()));
    let is_answered = move || reply.read().is_some();

    let form = NodeRef::<Form>::new();
    Effect::new(move |_| {
        let Some(form) = form.get() else { return };
        if let Some(index) = selected.get_untracked() {
            quiz::select(&form, index);
        }
        if untrack(is_answered) {
            quiz::mark(&form, QuizState::Over);
        } else {
            focus::move_to_selector(QUESTION_GROUP);
        }
    });

    let choose = move |_| {
        let Some(form) = form.get_untracked() else { return };
        screen.update(|screen| screen.selected = quiz::selected(&form));
    };
    let answer = move |given: Reply| {
        let grade = if is_right(&quiz.read_value(), &given) { Grade::Known } else { Grade::Missed };
        record.run((card.get_value(), grade));
        screen.update(|screen| screen.reply = Some(given));
        if let Some(form) = form.get_untracked() {
            quiz::mark(&form, QuizState::Over);
        }
    };
    let proceed = move |event: MouseEvent| {
        event.prevent_default();
        if untrack(is_answered) {
            advance.run(());
        } else if let Some(index) = selected.get_untracked() {
            answer(Reply::Chose(index));
        }
    };

    let label = format!("Question {}", screen.with_untracked(Screen::position));
    let is_follow_up = screen.with_untracked(|screen| screen.is_follow_up);
    let feedback = move || reply.get().map(|reply| feedback(&quiz.read_value(), &reply));
    let is_unavailable = move || !is_answered() && selected.read().is_none();

    view! {
        <form class="check-screen" aria-label=label node_ref=form>
            {is_follow_up.then(|| view! { <p class="note check-extra">{FOLLOW_UP_NOTE}</p> })}
            <fieldset
                class="check-quiz"
                disabled=is_answered
                inner_html=text::quiz(&listed.quiz)
                on:change=choose
            ></fieldset>
            {feedback}
            <p class="answer-bar">
                <button
                    type="button"
                    class="quiet"
                    data-command="dont-know"
                    hidden=is_answered
                    on:click=move |_| answer(Reply::DontKnow)
                >
                    "I don’t know"
                </button>
                <button
                    type="submit"
                    class="primary"
                    data-command=move || if is_answered() { "next" } else { "check" }
                    disabled=is_unavailable
                    on:click=proceed
                >
                    {move || if is_answered() { "Next" } else { "Check" }}
                </button>
            </p>
        </form>
    }
    .into_any()
}

/// Renders the verdict, with the reason for a wrong choice and then the right answer's.
fn feedback(quiz: &Quiz, reply: &Reply) -> AnyView {
    let element = NodeRef::<Div>::new();
    Effect::new(move |_| {
        if let Some(element) = element.get() {
            focus::move_to(&element);
            if !root_flags::is_place_restored() {
                element.scroll_into_view_with_bool(false);
            }
        }
    });

    let mistake = match reply {
        Reply::Chose(index) => quiz.options.get(*index).filter(|option| !option.is_correct),
        Reply::Entered(_) | Reply::DontKnow => None,
    };
    let mistake = mistake.map(|option| {
        view! {
            <div>
                <strong class="is-wrong">"Not quite. "</strong>
                <HtmlBlock markup=option.explanation.clone() />
            </div>
        }
    });

    let verdict = if is_right(quiz, reply) { "Correct. " } else { "The right answer: " };
    let solution = quiz.options.iter().find(|option| option.is_correct).map(|option| {
        // Sighted readers see the right option marked.
        let text = option.text.as_str().to_owned();
        view! {
            <div>
                <strong class="is-right">{verdict}</strong>
                <span class="visually-hidden" inner_html=text></span>
                <HtmlBlock markup=option.explanation.clone() />
            </div>
        }
    });

    view! {
        <div class="check-feedback" tabindex="-1" node_ref=element>
            {mistake}
            {solution}
        </div>
    }
    .into_any()
}

/// Where the check's result tells the reader to start.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct FirstStep {
    /// What to start with, and why.
    pub advice: String,
    /// Where to do it, relative to the site root.
    pub url: String,
}

impl FirstStep {
    /// Describes the next task of the reader's plan, if there is one.
    #[must_use]
    pub fn new(
        contents: &Contents,
        curriculum: &Curriculum,
        doc: &Document,
        time: LocalTime,
    ) -> Option<Self> {
        let plan = Plan::new(contents, curriculum, doc, time)?;
        let task = plan.next_task()?;

        // That task's title is a sentence, such as “6 cards are due.”
        let title = if task.activity.kind == ActivityKind::Flashcards {
            FLASHCARDS_TITLE
        } else {
            &task.title
        };
        let period = if title.ends_with('?') { "" } else { "." };
        let advice = format!("Start with “{title}{period}” {}", task.reason);
        Some(Self { advice, url: task.url.clone() })
    }
}

/// Renders the score, where to start, the topics that had a miss, and those that weren't asked.
fn result(check: &Check, curriculum: &Curriculum) -> AnyView {
    let library = expect_context::<Library>();
    let rows = topics::rows(&library, curriculum);
    let is_unasked = |row: &&topics::Row| row.tally.answers == 0;
    let unasked = Vec::from_iter(rows.iter().filter(is_unasked).map(|row| row.title.clone()));
    let missed = Vec::from_iter(rows.into_iter().filter(|row| check.has_missed(&row.chapter)));

    Effect::new(|_| focus::move_to_selector(".check-result h2"));

    let first_step = study_store::with(|doc| {
        FirstStep::new(&library.contents, curriculum, doc, clock::local_time())
    });
    let has_date = study_store::with(|doc| doc.goal().is_some_and(|goal| goal.day.is_some()));
    let praise = missed.is_empty().then_some("No weak topic showed up. ");
    let advice = first_step.as_ref().map(|first| first.advice.clone());
    let start = first_step.map(|first| {
        view! {
            <a class="button primary" href=first.url>
                "Start"
            </a>
        }
    });

    let unasked = (!unasked.is_empty()).then(|| {
        view! {
            <h3 class="eyebrow">"Not asked"</h3>
            <p class="note" data-part="unasked">
                {unasked.join(" · ")}
            </p>
        }
    });

    view! {
        <section class="check-screen check-result">
            <h2 tabindex="-1">{format!("{} of {} right", check.right(), check.length())}</h2>
            <p>{praise} {advice}</p>
            {topics::lists(&missed)}
            {unasked}
            <p class="answer-bar">
                <a class="button quiet" href=Route::Practice.url()>
                    {if has_date { "See my plan" } else { "Plan for a date" }}
                </a>
                {start}
            </p>
        </section>
    }
    .into_any()
}

#[cfg(test)]
mod tests {
    use super::*;
    use hb_study::practice::CheckAnswer;

    #[test]
    fn a_screen_is_kept_until_the_check_moves_on_without_it() {
        let check = |answered: usize, next: &str| Check {
            answers: vec![CheckAnswer { chapter: "a".to_owned(), is_right: true }; answered],
            remaining: vec![next.to_owned()],
        };
        let asked = Screen { card: Some("quiz/a".to_owned()), number: 1, ..Screen::default() };
        let answered = Screen { reply: Some(Reply::DontKnow), ..asked.clone() };

        assert!(asked.is_current(&check(0, "quiz/a")));
        assert!(!asked.is_current(&check(1, "quiz/b")));
        assert!(answered.is_current(&check(1, "quiz/b")));
        assert!(!answered.is_current(&check(2, "quiz/c")));
    }
}
