//! The rubric and the model answers, which the reader checks off beside their own notes.

use leptos::prelude::*;

use super::debrief::{self, Exchange, fold, side_by_side, yours};
use super::phase::Phase;
use super::whiteboard::{Whiteboard, editor_design_link, has_drawing};
use super::{Mock, follow_ups, inline, session, timer};
use crate::shared::form;
use hb_book::{Level, RubricPoint};
use hb_study::interviews::{List, Note};

/// Renders everything that the reader checks off, and the button that records it.
pub fn view(mock: Mock) -> AnyView {
    let exchanges = debrief::exchanges(mock).into_iter();
    let exchanges = exchanges.map(|exchange| compare_exchange(mock, exchange)).collect_view();

    view! {
        <p class="mock-instructions">
            "Check each point that you made. Your design doesn’t have to match ours: a different \
             one counts if it’s sound and solves the same problem."
        </p>
        <div class="mock-assessment">{notes(mock)}{rubric(mock)}</div>
        {exchanges}
        {your_questions(mock)}
        <p class="row buttons">
            <button type="button" class="primary" data-command="grade" on:click=move |_| save(mock)>
                "See my result"
            </button>
            <button
                type="button"
                class="quiet"
                data-command="resume"
                on:click=move |_| timer::resume(mock)
            >
                "I wasn’t finished"
            </button>
        </p>
        {debrief::feedback_button(mock)}
    }
    .into_any()
}

/// Records the grades as answers to the interview's flashcards, which shows the result.
fn save(mock: Mock) {
    let slug = mock.slug();
    let grades = debrief::with(mock, |debrief| debrief.grades());
    let grades: Vec<_> = grades
        .into_iter()
        .map(|(part, grade, points)| (part.card_key(&slug), grade, points))
        .collect();

    mock.update(|attempt, now| attempt.grade(&grades, now));
}

/// Renders what the reader wrote and drew up to the end of the design.
fn notes(mock: Mock) -> AnyView {
    let entries = session::written_notes(mock, Phase::Change);
    let drawing = has_drawing(mock).then(|| Whiteboard::load(mock).picture());
    let is_blank = entries.is_empty() && drawing.is_none();

    view! {
        <section class="mock-notes" tabindex="0" aria-labelledby="your-notes">
            <h2 class="eyebrow" id="your-notes">
                "Your notes"
            </h2>
            {is_blank.then(|| view! { <p class="muted">"You wrote no notes."</p> })}
            {(!entries.is_empty()).then(|| session::note_list(entries))}
            {drawing}
            {editor_design_link(mock)}
        </section>
    }
    .into_any()
}

/// Renders the points that came up by level, and the others in a fold.
fn rubric(mock: Mock) -> AnyView {
    let asked = follow_ups::asked(mock);
    let checklists = |came_up: bool| -> Vec<AnyView> {
        let checklist = |(level, mut points): (Level, Vec<RubricPoint>)| {
            points.retain(|point| point.is_raised(&asked) == came_up);
            (!points.is_empty()).then(|| level_checklist(mock, level, &points))
        };
        mock.rubric().into_iter().filter_map(checklist).collect()
    };

    let raised = checklists(true);
    let others = checklists(false);
    let has_no_others = others.is_empty();
    view! {
        <section class="card mock-rubric">
            <h2 class="visually-hidden">"Rubric"</h2>
            <div class="mock-raised">{raised}</div>
            <details class="fold mock-unasked" hidden=has_no_others>
                <summary>"Points that didn’t come up"</summary>
                <p>"These don’t count against you. Check any that you brought up yourself."</p>
                {others}
            </details>
        </section>
    }
    .into_any()
}

fn level_checklist(mock: Mock, level: Level, points: &[RubricPoint]) -> AnyView {
    let boxes: Vec<_> =
        points.iter().map(|point| check(mock, point.mark(), inline(&point.text))).collect();

    view! {
        <fieldset>
            <legend class="eyebrow">{level.label()}</legend>
            {boxes}
        </fieldset>
    }
    .into_any()
}

/// Renders the reader's answer beside the model answer, with a box to check if they agree.
fn compare_exchange(mock: Mock, exchange: Exchange) -> AnyView {
    let Exchange { part, field, script } = exchange;
    let check = check(mock, part.id(), "I had the main idea".into_any());
    view! {
        <h2 class="mock-exchange">{inline(&script.prompt)}</h2>
        {side_by_side(yours(mock, field), script.answer, Some(check))}
    }
    .into_any()
}

/// Renders the reader's clarifying questions, and the script's for them to check off.
fn your_questions(mock: Mock) -> AnyView {
    let questions = view! {
        <div class="card mock-questions">
            {yours(mock, Note::Questions)} <h3 class="eyebrow">"Check the ones that you asked"</h3>
            {session::fact_checklist(mock)}
        </div>
    };
    fold("Clarifying questions", questions.into_any())
}

/// Renders the checkbox that saves whether the reader covered the point with this ID.
fn check(mock: Mock, id: String, label: AnyView) -> AnyView {
    let id = StoredValue::new(id);
    let is_checked = Signal::derive(move || mock.has(List::Covered, &id.read_value()));
    let set = Callback::new(move |is_on| mock.toggle(List::Covered, &id.read_value(), is_on));
    form::checkbox(label, is_checked, set)
}
