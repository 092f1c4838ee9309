//! One question of a drill: its follow-ups, and then its answer and a self-assigned grade.

use leptos::html::{Div, Section};
use leptos::prelude::*;

use crate::chapter::chapter_link;
use crate::flashcards::grade_buttons;
use crate::library::{Library, LoadState};
use crate::markup::HtmlBlock;
use crate::questions::{GRADES, level_label};
use crate::text;
use hb_book::QuestionCard;
use hb_components::dom::{browser, storage};
use hb_study::Grade;

/// Renders a question. `on_grade` gets the grade and what the reader wrote.
pub fn view(
    card: QuestionCard,
    is_revealed: RwSignal<bool>,
    on_grade: Callback<(Grade, String)>,
) -> AnyView {
    let QuestionCard { id, chapter, level, prompt, .. } = card;
    let notes = storage::draft(&format!("answer/{id}"));

    let section = NodeRef::<Section>::new();
    Effect::new(move |_| {
        if let Some(section) = section.get() {
            window().scroll_to_with_x_and_y(0.0, 0.0);
            browser::focus_for_reading(&section);
        }
    });

    let asked = RwSignal::new(0_usize);
    let follow_ups = Memo::new({
        let library = expect_context::<Library>();
        let id = id.clone();
        let chapter = chapter.clone();
        move |_| match library.question(&chapter, &id) {
            Some(LoadState::Ready(question)) => question.follow_ups.clone(),
            _ => Vec::new(),
        }
    });
    let follow_up = move |index: usize| {
        let markup = follow_ups.read_untracked().get(index)?.prompt.clone();
        Some(view! { <HtmlBlock markup class="interviewer" /> })
    };
    let has_more = move || asked.get() < follow_ups.read().len();
    let ask_follow_up = move |_| {
        if has_more() {
            *asked.write() += 1;
        }
    };

    let on_grade = Callback::new(move |grade| on_grade.run((grade, notes.get_untracked())));
    let source = chapter_link(&chapter);
    let buttons_or_answer = move || {
        if is_revealed.get() {
            return view! { <ModelAnswer chapter=chapter.clone() question=id.clone() on_grade /> }
                .into_any();
        }
        view! {
            <p class="buttons">
                <button
                    type="button"
                    data-command="follow-up"
                    aria-disabled=move || (!has_more()).then_some("true")
                    on:click=ask_follow_up
                >
                    "Ask me a follow-up"
                </button>
                <button
                    type="button"
                    class="primary"
                    data-command="show"
                    on:click=move |_| is_revealed.set(true)
                >
                    "Show answer"
                </button>
            </p>
        }
        .into_any()
    };

    view! {
        <section class="interview-question" tabindex="-1" aria-label="Question" node_ref=section>
            <p class="muted">{level_label(level)}" · "{source}</p>
            <HtmlBlock markup=prompt class="question-text" />
            <div aria-live="polite">
                <For each=move || 0..asked.get() key=|index| *index children=follow_up />
            </div>
            <label class="field">
                <span>"Answer out loud, or write it here"</span>
                <textarea
                    rows="3"
                    prop:value=notes
                    on:input=move |event| notes.set(event_target_value(&event))
                ></textarea>
            </label>
            {buttons_or_answer}
        </section>
    }
    .into_any()
}

/// The model answer and follow-up questions, with the grading buttons.
#[component]
pub fn ModelAnswer(
    /// The slug of the chapter that contains the question.
    chapter: String,
    /// The question's ID.
    question: String,
    /// Called with the reader's grade.
    on_grade: Callback<Grade>,
) -> impl IntoView {
    let library = expect_context::<Library>();
    let container = NodeRef::<Div>::new();
    Effect::new(move |_| {
        // The focused button was just removed.
        if let Some(container) = container.get() {
            browser::focus(&container);
        }
    });

    let answer = move || {
        Some(library.question(&chapter, &question)?.view(|question| {
            view! { <HtmlBlock markup=text::practice_answer(&question) /> }.into_any()
        }))
    };
    view! {
        <div tabindex="-1" node_ref=container>
            <h2 class="visually-hidden">"Answer"</h2>
            {answer}
        </div>
        {grade_buttons(GRADES.map(|(_, label)| label), on_grade)}
    }
}
