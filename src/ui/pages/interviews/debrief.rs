//! What follows an interview: the reader grades it, and then sees the result.

use std::time::Duration;

use leptos::prelude::*;

use super::phase::Phase;
use super::whiteboard::latest_drawing;
use super::{Mock, estimates, follow_ups, grading, result};
use crate::shared::copy_math::markup_text;
use crate::shared::feedback::{self, Answer, FeedbackRequest};
use crate::shared::markup::HtmlBlock;
use hb_book::{Assessed, FollowUp, Markup, ScriptQuestion};
use hb_components::dom::{focus, scroll};
use hb_route::Route;
use hb_sim::capitalize;
use hb_study::interviews::{Debrief, Flag, List, Note, outline_drawing};
use hb_study::time::format_duration;

/// A question from the interviewer that the reader answered in writing.
pub struct Exchange {
    pub part: Assessed,
    /// Where the reader's answer is saved.
    pub field: Note,
    /// The question and its model answer.
    pub script: FollowUp,
}

/// Renders the debrief of a finished interview.
pub fn view(mock: Mock) -> AnyView {
    let is_graded = Memo::new(move |_| mock.is(Flag::Graded));
    Effect::new(move |_| {
        is_graded.track();
        scroll::to_top();
        focus::move_to_selector("main h1");
    });

    let problem = mock.problem.get_value();
    // The clock has stopped, so the current time doesn't matter.
    let spent_ms = mock.with(|attempt| attempt.elapsed(0));
    let spent_secs = Duration::from_millis(spent_ms).as_secs();
    let facts = format!(
        "{} · {} of {} minutes",
        capitalize(mock.level.label()),
        format_duration(spent_secs),
        mock.minutes
    );

    let title = move || {
        let step = if is_graded.get() { "Your result" } else { "Grade your interview" };
        format!("{step}: {}", problem.name)
    };
    let step = move || {
        let render = if is_graded.get() { result::view } else { grading::view };
        untrack(|| render(mock))
    };

    view! {
        <div class="page wide-page practice mock-debrief">
            <h1 tabindex="-1">{title}</h1>
            <p class="note mock-facts">{facts}</p>
            {step}
        </div>
    }
    .into_any()
}

/// Calls `read` with what the reader has checked off.
pub fn with<T>(mock: Mock, read: impl FnOnce(&Debrief<'_>) -> T) -> T {
    let content = mock.content.get_value();
    read(&Debrief {
        script: &content.script,
        level_count: mock.rubric().len(),
        asked: &follow_ups::asked(mock),
        checked: &mock.with(|attempt| attempt.list(List::Covered).to_vec()),
        estimates: &estimates::outcomes(mock),
    })
}

/// Returns the changed requirement and the follow-ups.
pub fn exchanges(mock: Mock) -> Vec<Exchange> {
    let change = Exchange {
        part: Assessed::Change,
        field: Note::Change,
        script: mock.content.read_value().script.change.clone(),
    };
    let follow_ups =
        follow_ups::asked(mock).into_iter().map(|ScriptQuestion { id, exchange }| Exchange {
            part: Assessed::FollowUp(id.clone()),
            field: Note::FollowUp(id),
            script: exchange,
        });

    [change].into_iter().chain(follow_ups).collect()
}

/// Renders what the reader wrote in a field.
pub fn yours(mock: Mock, field: Note) -> AnyView {
    match Some(mock.note(&field)).filter(|text| !text.trim().is_empty()) {
        Some(text) => view! { <p class="written">{text}</p> }.into_any(),
        None => view! { <p class="muted">"You wrote no notes."</p> }.into_any(),
    }
}

/// Renders the reader's work beside the worked design's, which `check` follows.
pub fn side_by_side(yours: AnyView, model: Markup, check: Option<AnyView>) -> AnyView {
    view! {
        <div class="mock-compare">
            <div>
                <h3 class="eyebrow">"You"</h3>
                {yours}
            </div>
            <div class="card">
                <h3 class="eyebrow">"The worked design"</h3>
                <HtmlBlock markup=model class="prose" />
                {check}
            </div>
        </div>
    }
    .into_any()
}

/// Renders a section that is collapsed at first.
pub fn fold(title: &'static str, content: AnyView) -> AnyView {
    view! {
        <details class="fold">
            <summary>{title}</summary>
            {content}
        </details>
    }
    .into_any()
}

/// Renders the button that copies the whole interview.
pub fn feedback_button(mock: Mock) -> AnyView {
    feedback::copy_button(Callback::new(move |()| feedback_request(mock)))
}

/// Collects everything that the reader wrote, and the points that came up.
fn feedback_request(mock: Mock) -> FeedbackRequest {
    let script = mock.content.read_value().script.clone();
    let answer = |prompt: String, text: String| Answer { prompt: Some(prompt), text };

    let mut answers = Vec::new();
    for phase in Phase::ALL {
        let Some(question) = phase.question() else { continue };
        let field = phase.field().unwrap_or(Note::Questions);
        answers.push(answer(question.to_owned(), mock.note(&field)));

        match phase {
            Phase::Estimates => {
                let numbers = estimates::answers(mock).into_iter();
                answers.extend(numbers.map(|(prompt, text)| answer(markup_text(&prompt), text)));
            }
            Phase::Design => {
                let prompt = "The labels on my whiteboard, and the arrows between them";
                let outline = outline_drawing(&latest_drawing(mock));
                answers.extend(outline.map(|text| answer(prompt.to_owned(), text)));
            }
            _ => {}
        }
    }

    let asked = follow_ups::asked(mock);
    let points = mock.rubric().into_iter().flat_map(|(_, points)| points);
    let expected = points.filter(|point| point.is_raised(&asked));
    let mut rubric: Vec<_> = expected.map(|point| markup_text(&point.text)).collect();
    for Exchange { field, script, .. } in exchanges(mock) {
        let prompt = markup_text(&script.prompt);
        rubric.push(format!("When asked “{prompt}”: {}", markup_text(&script.answer)));
        answers.push(answer(prompt, mock.note(&field)));
    }

    let facts = script.clarifications.iter().map(|fact| {
        let FollowUp { prompt, answer } = &fact.exchange;
        format!("\n- {} {}", markup_text(prompt), markup_text(answer))
    });
    let question = format!(
        "{}\n\nThis is a {} interview of {} minutes. The interviewer knows:\n{}",
        markup_text(&script.prompt),
        mock.level.label(),
        mock.minutes,
        facts.collect::<String>()
    );

    FeedbackRequest { question, answers, rubric, url: Route::WorkedDesign(&mock.slug()).url() }
}
