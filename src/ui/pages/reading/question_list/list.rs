//! The selected questions, under their topics. An answer and its figure load when it opens.

use std::collections::BTreeSet;

use leptos::prelude::*;

use super::Selection;
use crate::reading::question::CopyLink;
use crate::shared::library::Library;
use crate::shared::markup::HtmlBlock;
use crate::shared::{self_grade, text};
use hb_book::{ChapterCard, QuestionCard, QuestionKind};
use hb_components::dom::{details, query};
use hb_components::site::study_store;
use hb_route::Route;
use hb_sim::capitalize;
use hb_study::Grade;

/// The IDs of the questions whose answers are open.
type OpenAnswers = RwSignal<BTreeSet<String>>;

/// Renders a section for each chapter, which is hidden while none of its questions match.
pub(super) fn view(selection: Selection) -> AnyView {
    let open = open_answers();
    let contents = expect_context::<Library>().contents;
    contents
        .chapters
        .iter()
        .map(|chapter| topic(chapter, selection, open))
        .collect_view()
        .into_any()
}

/// Returns the open answers, starting with those that were opened before hydration.
fn open_answers() -> OpenAnswers {
    let open = OpenAnswers::default();
    Effect::new(move |_| {
        let rows = query::all(".bank-question[open]");
        open.write().extend(rows.iter().map(web_sys::Element::id));
    });
    open
}

fn topic(chapter: &ChapterCard, selection: Selection, open: OpenAnswers) -> impl IntoView + use<> {
    let slug = chapter.slug.clone();
    let cards = Memo::new(move |_| {
        let matches = selection.matches.read();
        matches.iter().filter(|card| card.chapter == slug).cloned().collect::<Vec<_>>()
    });

    view! {
        <section class="bank-topic" hidden=move || cards.read().is_empty()>
            <h2>{chapter.title.clone()}</h2>
            <div class="card">
                <For
                    each=move || cards.get()
                    key=|card| card.id.clone()
                    children=move |card| row(card, open)
                />
            </div>
        </section>
    }
}

/// Renders a question, with its answer folded away.
fn row(card: QuestionCard, open: OpenAnswers) -> AnyView {
    let library = StoredValue::new(expect_context::<Library>());
    let title = card.title.clone();
    let id = card.id.clone();
    let url = Route::Question(&id).url();
    let card = StoredValue::new(card);

    let is_open = Memo::new(move |_| open.read().contains(&card.read_value().id));
    let on_toggle = move |event| {
        let id = card.read_value().id.clone();
        if details::is_open(&event) {
            open.write().insert(id);
        } else {
            open.write().remove(&id);
        }
    };

    // The memo keeps an open answer as it is when another chapter's answers load.
    let state = Memo::new(move |_| {
        let QuestionCard { id, chapter, .. } = card.get_value();
        is_open.get().then(|| library.read_value().question(&chapter, &id))?
    });
    let answer = move || {
        Some(state.get()?.view(|question| {
            Effect::new(|_| self_grade::show_pressed());
            let is_scenario = question.kind != QuestionKind::Core;
            let prompt = is_scenario.then(|| question.prompt.clone());
            view! {
                {prompt.map(|markup| view! { <HtmlBlock markup class="interviewer" /> })}
                <HtmlBlock markup=text::answer(&question) />
            }
            .into_any()
        }))
    };

    let grade =
        Memo::new(move |_| study_store::with(|doc| doc.question_grade(&card.read_value().id)));
    view! {
        <details class="bank-question fold-row" id=id open=is_open on:toggle=on_toggle>
            <summary>
                <span>{title}</span>
                " "
                <small class:is-known=move || {
                    grade.get() == Some(Grade::Known)
                }>{move || status(&card.read_value(), grade.get())}</small>
            </summary>
            {answer}
            <div class="bank-own-page row">
                <a class="button link-button" href=url>
                    "Open on its own page"
                </a>
                {move || is_open.get().then(|| view! { <CopyLink id=card.get_value().id /> })}
            </div>
        </details>
    }
    .into_any()
}

/// Returns the label at the end of a row: the reader's progress, or else the question's level.
fn status(card: &QuestionCard, grade: Option<Grade>) -> String {
    match (grade, card.kind) {
        (Some(Grade::Known), _) => "✓ Known".to_owned(),
        (Some(Grade::Missed | Grade::Hard), _) => "To review".to_owned(),
        (None, QuestionKind::Specialist) => {
            format!("{}, specialist", capitalize(card.level.label()))
        }
        (None, QuestionKind::Core | QuestionKind::Scenario) => capitalize(card.level.label()),
    }
}
