//! Answering a question again, by keyboard, or across a reload.

use fantoccini::key::Key;
use hb_book::{FieldKind, LabFlashcardTemplate};
use hb_labs::catalog::Labs;
use hb_study::practice::SEED_COUNT;
use hb_study::{Document, Grade};
use serde_json::json;

use super::learning::marks;
use crate::support::progress::{store_progress, stored_progress};
use crate::support::session::{Session, browser, hold_fetches};
use crate::support::site;

/// Whether no field or option of the question has anything in it.
const IS_BLANK: &str = "[...document.querySelectorAll('main :is(input, textarea)')]
    .filter(field => field.closest('.lab-problem, .quiz') || field.matches('textarea'))
    .every(field => /radio|checkbox/.test(field.type) ? !field.checked : field.value === '')";
const QUIZ_CHAPTER: &str = "/chapter/caching/";
const QUIZ: &str = "#more-cache-nodes";
const QUIZ_CARD: &str = "quiz/more-cache-nodes";

/// Returns the saved grades of a card, oldest first.
async fn grades(session: &Session, card: &str) -> Vec<Grade> {
    stored_progress(session).await.given_answers(card).map(|answer| answer.grade).collect()
}

/// Saves a miss from three days ago for each card, so that they are due.
async fn make_due(session: &Session, cards: &[&str]) {
    session.open("/about/").await;
    let missed_at = session.eval("Date.now()").await.as_u64().unwrap() - 3 * 86_400_000;
    let document = cards.iter().fold(Document::default(), |document, card| {
        document.merged(&document.record_review(card, Grade::Missed, missed_at))
    });
    store_progress(session, &document.to_text()).await;
}

async fn leave_and_return(session: &Session) {
    session.execute("document.querySelector('footer a[href^=about]').click()").await;
    session.wait_until("the page is left", "location.pathname.endsWith('/about/')").await;
    session.back().await;
}

/// Expects `selector` to have `text` now, after a reload, and after leaving and going Back.
async fn expect_kept(session: &Session, selector: &str, text: &str) {
    session.wait_for_text(selector, text).await;
    session.reload().await;
    session.wait_for_text(selector, text).await;
    leave_and_return(session).await;
    session.wait_for_text(selector, text).await;
}

async fn wait_for_value(session: &Session, selector: &str, value: &str) {
    let has_value =
        format!("document.querySelector({})?.value === {}", json!(selector), json!(value));
    session.wait_until(&format!("{selector} has {value:?}"), &has_value).await;
}

/// A lab problem, and the first seed that a new reader gets for it.
struct LabProblem {
    template: &'static LabFlashcardTemplate,
    key: String,
    seed: u64,
}

impl LabProblem {
    async fn open(session: &Session, is_wanted: impl Fn(&LabFlashcardTemplate) -> bool) -> Self {
        let book = site::book();
        let template = book.lab_flashcards.iter().find(|template| is_wanted(template)).unwrap();
        let key = format!("run/{}/{}", template.lab, template.id);

        session.open("/problems/").await;
        session.click(&format!("a[href$='problem={key}']")).await;
        let seed = Document::default().seed_for(&key);
        Self { template, key, seed }
    }

    /// Waits for the current seed's question, with nothing filled in.
    async fn wait_until_asked(&self, session: &Session) {
        let prompt = json!(self.template.instantiate(self.seed).prompt);
        let is_asked = format!(
            "document.querySelector('main legend')?.textContent === {prompt}
                && document.querySelector('[data-command=dont-know]').checkVisibility()"
        );
        session.wait_until("the question is asked", &is_asked).await;
        session.expect(&format!("{} starts blank", self.key), IS_BLANK).await;
    }

    fn right_option(&self) -> usize {
        let card = self.template.instantiate(self.seed);
        let result = Labs::answer(&self.template.lab, &card).unwrap();
        let right = card.correct_answer(&result).unwrap();
        card.answers.iter().position(|answer| answer == right).unwrap()
    }

    /// Returns the right value of each field under the picture.
    fn right_fields(&self) -> Vec<u32> {
        let views = match self.template.lab.as_str() {
            "raft" => hb_labs::raft::views(),
            _ => hb_labs::logical_clocks::views(),
        };
        let lab = hb_labs::lab(&self.template.lab).unwrap();
        let run = hb_sim::link::decode(lab, &self.template.instantiate(self.seed).run).run;
        (views.problem.unwrap().grade)(&run, None).unwrap().expected
    }

    async fn answer(&self, session: &Session, is_right: bool) {
        let Some(form) = &self.template.picture else {
            let index =
                (self.right_option() + usize::from(!is_right)) % self.template.answers.len();
            return session.click(&format!(".option:nth-of-type({}) input", index + 1)).await;
        };

        let mut values = self.right_fields();
        if !is_right {
            values[0] ^= 1;
        }
        for (number, value) in (1..).zip(values) {
            let field = format!(".lab-problem-fields > :nth-child({number})");
            match form.input {
                FieldKind::Number => {
                    session.set(&format!("{field} input"), &value.to_string()).await;
                }
                FieldKind::Checkbox if value == 1 => session.click(&field).await,
                FieldKind::Checkbox => {}
            }
        }
        session.click("[data-command=check]").await;
    }
}

fn field_kind(template: &LabFlashcardTemplate) -> Option<FieldKind> {
    template.picture.as_ref().map(|form| form.input)
}

#[test]
fn a_lab_problem_of_every_kind_is_graded_three_times_in_a_row() {
    let kinds = [
        (Some(FieldKind::Checkbox), false),
        (Some(FieldKind::Number), false),
        (None, false),
        (None, true),
    ];
    let tries =
        [(Grade::Missed, "Not quite"), (Grade::Known, "Correct"), (Grade::Known, "Correct")];

    browser().run_test(|session| async move {
        for kind in kinds {
            let is_wanted = |template: &_| (field_kind(template), !template.at.is_empty()) == kind;
            let mut problem = LabProblem::open(&session, is_wanted).await;

            let mut expected = Vec::new();
            for (grade, verdict) in tries {
                problem.wait_until_asked(&session).await;
                problem.answer(&session, grade == Grade::Known).await;
                session.find("[data-command=another]").await;
                session.wait_for_text(".lab-problem .verdict", verdict).await;

                expected.push(grade);
                if expected.len() == 2 {
                    expect_kept(&session, ".lab-problem .verdict", verdict).await;
                }
                assert_eq!(grades(&session, &problem.key).await, expected, "{}", problem.key);

                session.click("[data-command=another]").await;
                problem.seed = problem.seed % SEED_COUNT + 1;
            }
        }
    });
}

#[test]
fn arrow_keys_only_move_among_options_and_space_or_enter_answers() {
    browser().run_test(|session| async move {
        let is_wanted = |template: &LabFlashcardTemplate| template.answers.len() > 2;
        let mut problem = LabProblem::open(&session, is_wanted).await;

        for key in [Key::Enter, Key::Space] {
            problem.wait_until_asked(&session).await;
            session.execute("document.querySelector('.option input').focus()").await;
            // A full lap passes every wrong option.
            for _ in 0..problem.template.answers.len() + problem.right_option() {
                session.press_key(Key::Down).await;
            }
            session.expect("nothing is chosen on the way", IS_BLANK).await;

            session.press_key(key).await;
            session.wait_for_text(".lab-problem .verdict", "Correct").await;
            session.click("[data-command=another]").await;
            problem.seed = problem.seed % SEED_COUNT + 1;
        }
        assert_eq!(grades(&session, &problem.key).await, [Grade::Known; 2]);
    });
}

#[test]
fn a_problem_s_figure_keeps_a_changed_setting() {
    let slider = ".lab-mount[data-ready] .inline-lab input[type=range]";

    browser().run_test(|session| async move {
        LabProblem::open(&session, |template| template.id == "can-it-miss").await;
        session.click("[data-command=dont-know]").await;
        session.reveal(".inline-lab-frame").await;
        session.find(slider).await;

        let other_end = format!(
            "(({{ value, min, max }}) => value === min ? max : min)(document.querySelector('{slider}'))"
        );
        let value = session.eval_string(&other_end).await;
        session.set(slider, &value).await;
        leave_and_return(&session).await;
        wait_for_value(&session, slider, &value).await;
    });
}

#[test]
fn a_negative_number_is_explained_and_kept() {
    browser().run_test(|session| async move {
        LabProblem::open(&session, |template| field_kind(template) == Some(FieldKind::Number))
            .await;
        session.set(".lab-problem-number input", "-1").await;
        expect_kept(&session, ".lab-problem-instruction", "0 or more").await;
        wait_for_value(&session, ".lab-problem-number input", "-1").await;
    });
}

#[test]
fn a_quiz_is_graded_once_by_its_first_choice_even_before_the_page_loads() {
    browser().with_script(hold_fetches(r"\.wasm")).run_test(|session| async move {
        session.goto(&session.url(QUIZ_CHAPTER)).await;
        session.click(&format!("{QUIZ} .option-wrong input")).await;
        session.click(&format!("{QUIZ} .option-right input")).await;
        session.execute("release()").await;
        session.wait_for_hydration().await;
        assert_eq!(grades(&session, QUIZ_CARD).await, [Grade::Missed]);

        session.execute("location.reload()").await;
        session
            .wait_until("the page is loading", "!document.querySelector('html[data-ready]')")
            .await;
        session.execute("release()").await;
        session.find(&format!("{QUIZ} .option-right [data-mark=right] :checked")).await;
        session.wait_for_text(QUIZ, "Added to your flashcards").await;
        session.click(&format!("{QUIZ} .option-wrong input")).await;
        assert_eq!(grades(&session, QUIZ_CARD).await, [Grade::Missed]);
    });
}

#[test]
fn a_quiz_flashcard_is_saved_once_as_soon_as_it_is_answered() {
    browser().run_test(|session| async move {
        make_due(&session, &[QUIZ_CARD]).await;
        session.open(QUIZ_CHAPTER).await;
        session.find(&format!("{QUIZ} [data-last-time=Missed]")).await;

        session.open("/review/").await;
        session.click("[data-command=begin]").await;
        session.click(".option-wrong input").await;
        assert_eq!(grades(&session, QUIZ_CARD).await, [Grade::Missed; 2]);

        expect_kept(&session, ".option:has(:checked) .verdict", "Not quite").await;
        assert_eq!(marks(&session).await, ["right", "wrong"]);
        session.click(".option-right input").await;
        session.click("[data-command=next]").await;
        session.wait_until("the card comes back blank", IS_BLANK).await;
        assert_eq!(grades(&session, QUIZ_CARD).await, [Grade::Missed; 2]);

        session.click(".option-right input").await;
        session.click("[data-command=end]").await;
        assert_eq!(grades(&session, QUIZ_CARD).await[2..], [Grade::Known]);

        session.reload().await;
        session.click("[data-command=undo]").await;
        session.find(".review-card .quiz").await;
        assert_eq!(grades(&session, QUIZ_CARD).await, [Grade::Missed; 2]);
    });
}

#[test]
fn a_lab_flashcard_inherits_nothing_from_the_one_before() {
    browser().run_test(|session| async move {
        let templates = site::book().lab_flashcards.iter().filter(|card| card.picture.is_none());
        let keys = Vec::from_iter(templates.map(|card| format!("run/{}/{}", card.lab, card.id)));
        make_due(&session, &[&keys[0], &keys[1]]).await;

        session.open("/review/").await;
        session.click("[data-command=begin]").await;
        session.click(".option input").await;
        session.find(".answer-bar:not([hidden]) [data-command=next]").await;
        session.click("[data-command=next]").await;
        session.find(".answer-bar:not([hidden]) [data-command=dont-know]").await;
        session.expect("the next card is blank", IS_BLANK).await;
    });
}

#[test]
fn another_try_at_a_written_problem_starts_blank_and_a_set_s_results_stay() {
    let set = "/problems/?chapter=replication&only=exercise/failover-on-paper";

    browser().run_test(|session| async move {
        session.open(set).await;
        session.set("main textarea", "First try.").await;
        session.click("[data-command=check]").await;
        expect_kept(&session, ".problem-solution", "Solution").await;
        session.click("[data-command=missed]").await;
        expect_kept(&session, ".problem-results", "1 to review").await;

        session.click(".link-rows a").await;
        session.wait_for_text("details .written", "First try.").await;
        session.expect("the field is blank", IS_BLANK).await;
        session.set("main textarea", "Second try.").await;
        expect_kept(&session, "details .written", "First try.").await;
        wait_for_value(&session, "main textarea", "Second try.").await;
    });
}

#[test]
fn the_check_keeps_a_verdict_and_a_question_keeps_its_self_grade() {
    browser().run_test(|session| async move {
        session.open("/check/").await;
        session.click("[data-level=senior]").await;
        session.click(".option-wrong label").await;
        session.reload().await;
        session.find(".option-wrong :checked").await;
        session.click("[data-command=check]").await;
        expect_kept(&session, ".check-feedback", "Not quite").await;
        session.wait_for_text(".answer-header", "1 of 12").await;
        session.click("[data-command=next]").await;
        expect_kept(&session, ".answer-header", "2 of 13").await;

        let question = &site::book().chapters[0].questions[0].id;
        session.open(&format!("/question/{question}/")).await;
        session.click(".self-grade [value=known]").await;
        expect_kept(&session, ".self-grade [aria-pressed=true]", "I knew this").await;
        session.click(".self-grade [value=known]").await;
        assert_eq!(grades(&session, &format!("question/{question}")).await, []);
    });
}

#[test]
fn a_drill_keeps_its_question_and_its_results() {
    browser().run_test(|session| async move {
        session.open("/drill/?chapter=replication&level=senior&count=1").await;
        session.set(".interview-question textarea", "My answer.").await;
        session.click("[data-command=show]").await;
        session.click(".key-points input").await;
        expect_kept(&session, ".key-points-head", "1 of").await;
        session.wait_for_text(".your-answer", "My answer.").await;

        session.click("[data-command=known]").await;
        session.click(".drill-results details a").await;
        session.find(".self-grade").await;
        session.back().await;
        expect_kept(&session, ".drill-results .written", "My answer.").await;

        session.click("[data-command=again]").await;
        session.reload().await;
        session.click("[data-command=last-results]").await;
        session.wait_for_text(".drill-results h2", "1 correct").await;
    });
}

#[test]
fn a_timed_drill_keeps_its_clock_on_the_first_question() {
    browser().run_test(|session| async move {
        session.open("/drill/").await;
        session.click("[name=Length][value='10 min']").await;
        session.click("[data-command=begin]").await;
        session.set(".interview-question textarea", "So far.").await;

        session.execute("const now = Date.now; Date.now = () => now() + 302_000").await;
        expect_kept(&session, "[role=timer]", "4:").await;
        wait_for_value(&session, ".interview-question textarea", "So far.").await;
    });
}

#[test]
fn a_change_of_goal_and_a_swap_can_be_undone() {
    browser().run_test(|session| async move {
        session.open("/plan/").await;
        session.click("[data-command=make-plan]").await;
        session.click("[data-command=change-plan]").await;
        session.click("[name=Level][value=Staff]").await;
        session.click("[name='Time per day'][value='15 min']").await;
        expect_kept(&session, "label:has([name=Level]:checked)", "Staff").await;
        session.click("[data-command=make-plan]").await;
        expect_kept(&session, ".plan-settings", "Staff").await;
        session.wait_for_text(".plan-days", "your 15 minutes").await;
        session.click("[data-command=undo-goal]").await;
        session.wait_for_text(".plan-settings", "Senior · 30 minutes").await;
        let days = session.eval_string("document.querySelector('.plan-days').textContent").await;
        assert!(!days.contains("your 15 minutes"), "{days}");

        session.set(".plan-swap select", "key-value-store").await;
        session.click("[data-command=swap]").await;
        expect_kept(&session, ".plan-swap [role=status]", "replaces URL shortener.").await;
        session.click("[data-command=undo-swap]").await;
        session.find(".plan-days .card:first-child [href^='walkthrough/url-shortener/']").await;
    });
}
