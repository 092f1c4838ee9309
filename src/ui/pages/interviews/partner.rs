//! The script for a partner who plays the interviewer.

use leptos::prelude::*;

use super::phase::Phase;
use super::{Mock, inline, result};
use crate::shared::form;
use crate::shared::markup::HtmlBlock;
use hb_book::{Assessed, Estimate, FollowUp, Markup, RubricPoint, ScriptQuestion};
use hb_components::dom::address;
use hb_components::panels::share::{CopyState, CopyStatus};
use hb_components::site::study_store;
use hb_route::Route;
use hb_study::Document;
use hb_study::interviews::{Scorecard, Tick, candidate_url};

/// Renders what to say and listen for in each phase, and then the rubric and the result.
pub fn view(mock: Mock) -> AnyView {
    let problem = mock.problem.get_value();

    let mut elapsed = 0;
    let phases = Phase::ALL.map(|phase| {
        let start = elapsed;
        elapsed += phase.minutes(mock.minutes);
        let span = format!("Minutes {start} to {elapsed}");
        view! {
            <section class="card">
                <h2>{phase.title()}" "<span class="eyebrow">{span}</span></h2>
                {script(mock, phase)}
            </section>
        }
    });

    let facts = format!("A {} candidate · {} minutes", mock.level.label(), mock.minutes);

    view! {
        <div class="page practice mock-script">
            <h1 tabindex="-1">{format!("Interviewer’s script: {}", problem.name)}</h1>
            <p class="note mock-facts">{facts}</p>
            <p>
                "Don’t show this page to the candidate. Set a timer, read the highlighted lines \
                 aloud, and let them lead. They can draw on paper, or use "
                <a href=candidate_link(mock)>"the candidate’s page"</a>
                ", which has the same questions and none of the answers. If they are stuck for a \
                 minute, ask what breaks first when the traffic grows or a machine fails. Other \
                 designs can be right, so listen for reasons. Before you start, read the rubric \
                 at the end of this page. What you check is saved in this browser."
            </p>
            {buttons(mock)}
            {phases}
            {rubric(mock)}
            <div class="mock-partner-result">{move || outcome(mock)}</div>
            <p>
                "Tell them one thing that went well, and what to fix first. Then send them "
                <a href=Route::WorkedDesign(&problem.slug).url()>"the worked design"</a> "."
            </p>
        </div>
    }
    .into_any()
}

fn candidate_link(mock: Mock) -> String {
    candidate_url(&mock.slug(), mock.minutes, mock.level)
}

/// Calls `read` with the interviewer's saved ticks, and subscribes to them.
fn with_scorecard<T>(mock: Mock, read: impl FnOnce(Scorecard<'_>) -> T) -> T {
    study_store::with(|doc| read(doc.scorecard(&mock.slug(), mock.level)))
}

/// Saves a change to the interviewer's ticks. `change` also receives the current time.
fn update_scorecard(mock: Mock, change: impl FnOnce(Scorecard<'_>, u64) -> Document) {
    study_store::update(|doc, now| change(doc.scorecard(&mock.slug(), mock.level), now));
}

/// Renders the buttons that prepare for a candidate.
fn buttons(mock: Mock) -> AnyView {
    let copied = CopyState::new();
    let copy =
        move |_| copied.copy(address::site_url().unwrap_or_default() + &candidate_link(mock));

    let can_undo = move || with_scorecard(mock, |card| card.can_undo());
    let is_unused = move || with_scorecard(mock, |card| card.is_blank() && !card.can_undo());
    let label = move || if can_undo() { "Undo clearing" } else { "Clear for the next candidate" };
    let clear = move |_| update_scorecard(mock, |card, now| card.clear_or_undo(now));

    view! {
        <p class="row buttons">
            <button type="button" data-command="copy-candidate" on:click=copy>
                "Copy the candidate’s link"
            </button>
            <button type="button" data-command="clear" disabled=is_unused on:click=clear>
                {label}
            </button>
            <CopyStatus copied />
        </p>
    }
    .into_any()
}

/// Renders the points of each level up to the candidate's.
fn rubric(mock: Mock) -> AnyView {
    let point_box =
        |point: &RubricPoint| checkbox(mock, Tick::Covered(point.mark()), inline(&point.text));
    let levels = mock.rubric().into_iter().map(|(level, points)| {
        let boxes = points.iter().map(point_box).collect_view();
        view! {
            <fieldset>
                <legend class="eyebrow">{level.label()}</legend>
                {boxes}
            </fieldset>
        }
    });
    let levels = levels.collect_view();

    view! {
        <section class="card mock-rubric">
            <h2>"Rubric"</h2>
            <p>
                "Check what they covered, on their own or in answer to your questions, and their \
                 result appears below. They meet a level if they cover most of its points and \
                 most of each lower level’s. A point that didn’t come up doesn’t count against \
                 them."
            </p>
            {levels}
        </section>
    }
    .into_any()
}

/// Renders the candidate's result, once the interviewer has checked something.
fn outcome(mock: Mock) -> Option<AnyView> {
    let content = mock.content.get_value();
    let (scores, fixes) = with_scorecard(mock, |card| {
        (!card.is_blank()).then(|| {
            card.with_debrief(&content.script, |debrief| {
                (result::scores(debrief, None), debrief.fixes())
            })
        })
    })?;

    let view = view! {
        <section class="card">{scores}</section>
        {result::fix_list(mock, fixes, None)}
    };
    Some(view.into_any())
}

/// Renders the checkbox that saves a tick.
fn checkbox(mock: Mock, tick: Tick, label: AnyView) -> AnyView {
    let tick = StoredValue::new(tick);
    let is_checked =
        Signal::derive(move || with_scorecard(mock, |card| card.has(&tick.read_value())));
    let set = move |is_on: bool| {
        update_scorecard(mock, |card, now| card.set(&tick.read_value(), is_on, now));
    };

    form::checkbox(label, is_checked, Callback::new(set))
}

/// Renders the interviewer's part in one phase.
fn script(mock: Mock, phase: Phase) -> AnyView {
    let content = mock.content.get_value();

    match phase {
        Phase::Clarify => clarify_script(mock),
        Phase::Requirements => with_model(phase, &content.requirements),
        Phase::Estimates => estimates_script(mock),
        Phase::Api => with_model(phase, &content.api),
        Phase::Design => design_script(mock),
        Phase::Change => exchange(mock, &content.script.change, Assessed::Change, None),
        Phase::FollowUps => follow_ups_script(mock),
    }
}

fn clarify_script(mock: Mock) -> AnyView {
    let content = mock.content.get_value();
    let opening = view! {
        {inline(&content.script.prompt)}
        " "
        {Phase::Clarify.question()}
    };

    let facts = content.script.clarifications.iter().map(|fact| {
        let FollowUp { prompt, answer } = &fact.exchange;
        view! {
            <dt>{inline(prompt)}</dt>
            <dd>{inline(answer)}</dd>
        }
    });
    let facts = facts.collect_view();

    view! {
        {says(opening.into_any())}
        <p>
            "Reveal a fact only when they ask. For anything else, say “What would you assume?”"
        </p>
        <dl class="interview-dialog">{facts}</dl>
    }
    .into_any()
}

fn estimates_script(mock: Mock) -> AnyView {
    let content = mock.content.get_value();
    let number = |estimate: &Estimate| {
        let tick = Tick::Right(Assessed::Estimate(estimate.id.clone()));
        view! {
            {ask(&estimate.prompt, &estimate.working)}
            {checkbox(mock, tick, "They were close enough".into_any())}
        }
    };
    let numbers = content.script.estimates.iter().map(number).collect_view();

    view! {
        {with_model(Phase::Estimates, &content.estimates)}
        <p>
            "Ask for these numbers, and challenge any that is more than 10 times too high or too \
             low."
        </p>
        {numbers}
    }
    .into_any()
}

fn design_script(mock: Mock) -> AnyView {
    let content = mock.content.get_value();

    view! {
        {with_model(Phase::Design, &content.design)}
        <p>"Give them about half of this time to draw. Then have them walk you through it."</p>
        <h3>"Background, if you need it"</h3>
        {mock.reasoning()}
    }
    .into_any()
}

/// Renders a phase's question, with the model answer collapsed under it.
fn with_model(phase: Phase, model: &Markup) -> AnyView {
    let markup = model.clone();
    view! {
        {says(phase.question().into_any())}
        <details class="fold">
            <summary>"What a good answer has"</summary>
            <HtmlBlock markup class="prose" />
        </details>
    }
    .into_any()
}

/// Renders the questions in the order that the candidate's page shows them.
fn follow_ups_script(mock: Mock) -> AnyView {
    let content = mock.content.get_value();
    let question = |(index, question): (usize, &ScriptQuestion)| {
        let asked = Tick::Asked(question.id.clone());
        let asked = (index > 0).then(|| checkbox(mock, asked, "I asked this".into_any()));
        let part = Assessed::FollowUp(question.id.clone());
        let exchange = exchange(mock, &question.exchange, part, asked);
        view! { <div class="mock-follow-up">{exchange}</div> }
    };
    let questions = content.script.question_order(mock.level).into_iter().enumerate();
    let questions = questions.map(question).collect_view();

    view! {
        <p>
            "Ask the first question even if the time is up. Then ask the others in order, while \
             there is time."
        </p>
        {questions}
    }
    .into_any()
}

/// Renders a question and its answer, with the boxes to check for it.
fn exchange(mock: Mock, script: &FollowUp, part: Assessed, asked: Option<AnyView>) -> AnyView {
    view! {
        {ask(&script.prompt, &script.answer)}
        {asked}
        {checkbox(mock, Tick::Right(part), "They had the main idea".into_any())}
    }
    .into_any()
}

/// Renders a question, and the answer to listen for.
fn ask(question: &Markup, answer: &Markup) -> AnyView {
    view! {
        {says(inline(question))}
        <p>
            <strong>"Listen for: "</strong>
            {inline(answer)}
        </p>
    }
    .into_any()
}

/// Renders a line for the interviewer to read aloud.
fn says(text: AnyView) -> impl IntoView {
    view! { <p class="interviewer">{text}</p> }
}
