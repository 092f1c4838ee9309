//! One question of a drill: its follow-ups, and then the comparison with the book's answer.

use leptos::html::Section;
use leptos::prelude::*;

use super::saved::SavedDrill;
use crate::shared::chapter_link::chapter_link;
use crate::shared::library::{Library, LoadState};
use crate::shared::markup::HtmlBlock;
use crate::shared::model_answer::{Assessment, ModelAnswer, key_points_key};
use hb_book::{QuestionCard, QuestionKind};
use hb_components::dom::tab::{self, TabState};
use hb_components::dom::{focus, scroll};

/// Returns the key under which the tab keeps an ungraded answer to the question with this ID.
pub fn draft_key(question: &str) -> String {
    format!("drill-answer/{question}")
}

/// Renders the drill's current question. `on_answered` gets the reader's assessment and what they
/// wrote.
pub fn view(
    card: QuestionCard,
    drill: TabState<SavedDrill>,
    on_answered: Callback<(Assessment, String)>,
) -> AnyView {
    let QuestionCard { id, chapter, level, kind, prompt, .. } = card;
    let notes = TabState::<String>::open(draft_key(&id));
    // A tab that was in a drill in release 0.1.0 has its draft here.
    if let Some(draft) = tab::take_text(&format!("draft/answer/{id}")) {
        notes.set(draft);
    }
    let is_revealed = Memo::new(move |_| drill.with(|drill| drill.current.is_revealed));

    let section = NodeRef::<Section>::new();
    Effect::new(move |_| {
        if let Some(section) = section.get() {
            scroll::to_top();
            focus::move_for_reading(&section);
        }
    });

    let asked = Memo::new(move |_| drill.with(|drill| drill.current.follow_ups));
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
            drill.update(|drill| drill.current.follow_ups += 1);
        }
    };

    let points_key = StoredValue::new(key_points_key(&id));
    let reveal = move |_| {
        // Any checked points are from a try that the reader left without a grade.
        tab::forget(&points_key.read_value());
        drill.update(|drill| drill.current.is_revealed = true);
    };

    let on_assessed = Callback::new(move |assessment| {
        on_answered.run((assessment, notes.with_untracked(String::clone)));
    });
    let source = chapter_link(&chapter);
    let kind = if kind == QuestionKind::Core { "Core question" } else { "Scenario" };

    let form_or_answer = move || {
        if is_revealed.get() {
            let chapter = chapter.clone();
            let question = id.clone();
            let written = notes.with_untracked(String::clone);
            return view! { <ModelAnswer chapter question written on_assessed /> }.into_any();
        }
        view! {
            <label class="field">
                <span>"Answer out loud, or write it here"</span>
                <textarea
                    rows="6"
                    prop:value=notes.with_untracked(String::clone)
                    on:input=move |event| notes.set(event_target_value(&event))
                ></textarea>
            </label>
            <p class="answer-bar">
                <button
                    type="button"
                    class="quiet"
                    data-command="follow-up"
                    data-press="once"
                    aria-disabled=move || (!has_more()).then_some("true")
                    on:click=ask_follow_up
                >
                    "Follow-up"
                </button>
                <button type="button" class="primary" data-command="show" on:click=reveal>
                    "Check my answer"
                </button>
            </p>
        }
        .into_any()
    };

    view! {
        <section class="interview-question" tabindex="-1" aria-labelledby="asked" node_ref=section>
            <p class="muted">{kind}" · "{level.label()}" · "{source}</p>
            <div id="asked">
                <HtmlBlock markup=prompt class="question-text" />
            </div>
            <div aria-live="polite">
                <For
                    each=move || 0..asked.get().min(follow_ups.read().len())
                    key=|index| *index
                    children=follow_up
                />
            </div>
            {form_or_answer}
        </section>
    }
    .into_any()
}
