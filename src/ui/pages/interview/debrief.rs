//! The reader's work beside the walkthrough, with the grader's verdict and a self-assessed rubric.

use leptos::prelude::*;

use super::phase::Phase;
use super::{Mock, inline, setup_url};
use crate::design::walkthrough_url;
use crate::drill::format_duration;
use crate::markup::HtmlBlock;
use crate::questions::{level_label, undo_answer};
use crate::{form, review};
use hb_book::{Assessed, FollowUp, Heading, Markup};
use hb_components::dom::browser;
use hb_components::site::next_activity::{NextActivity, NextLink};
use hb_components::site::study_store;
use hb_sim::capitalize;
use hb_study::{Field, Grade, pluralize};

/// Something that the reader checks off if their answer covered it.
#[derive(Clone, Debug, PartialEq)]
struct Point {
    id: String,
    part: Assessed,
    text: Markup,
    /// Where the walkthrough explains it, unless the debrief already shows its answer.
    section: Option<Heading>,
}

pub fn view(mock: Mock) -> AnyView {
    Effect::new(|_| {
        window().scroll_to_with_x_and_y(0.0, 0.0);
        browser::focus_selector("main h1");
    });
    let (problem, content) = (mock.problem.get_value(), mock.content.get_value());
    let spent = study_store::with(|doc| doc.interview_elapsed(&problem.slug, 0)) / 1_000;
    let facts = format!(
        "{} · {} of {} minutes",
        capitalize(level_label(mock.level)),
        format_duration(spent),
        mock.minutes
    );
    let written = [
        (Phase::Requirements, &content.requirements),
        (Phase::Estimates, &content.estimates),
        (Phase::Api, &content.api),
    ];
    let written = written.map(|(phase, model)| {
        side_by_side(phase.title().into_any(), yours(mock, phase.field()), model.clone(), None)
    });
    let design = view! { {verdict(mock)}{yours(mock, Some(Field::Design))} }.into_any();
    let design =
        side_by_side(Phase::Design.title().into_any(), design, content.design.clone(), None);
    let exchanges = exchanges(mock).into_iter().map(|(part, field, it)| {
        let check = check(mock, part.id(), "My answer made the main point".into_any());
        side_by_side(inline(&it.prompt), yours(mock, Some(field)), it.answer, Some(check))
    });
    let exchanges = exchanges.collect_view();
    let rubric = mock.rubric().into_iter().map(|(level, _)| {
        let points =
            points(mock).into_iter().filter(|point| point.part == Assessed::Level(level as usize));
        let boxes = points.map(|point| check(mock, point.id, inline(&point.text))).collect_view();
        view! { <fieldset><legend class="eyebrow">{level_label(level)}</legend>{boxes}</fieldset> }
    });
    let rubric = rubric.collect_view();
    let worked_design =
        NextActivity::new("Next", "Read the worked design", &walkthrough_url(&problem.slug));

    view! {
        <div class="page wide-page practice mock-debrief">
            <h1 tabindex="-1">{format!("Debrief: {}", problem.name)}</h1>
            <p class="plan-settings">{facts}</p>
            <p class="lead">"Compare your work with the worked design, and then check off what you covered. Only the design is tested. You assess the rest yourself."</p>
            <p><button type="button" on:click=|_| jump_to("rubric")>"Skip to the rubric"</button></p>
            {written}
            {design}
            <section class="card">
                <h2>"Why the design looks like this"</h2>
                {mock.reasoning()}
            </section>
            {exchanges}
            <section class="card mock-rubric">
                <h2 id="rubric" tabindex="-1">"Rubric "<span class="eyebrow">"Self-assessed"</span></h2>
                <p>"Check a point only if you said it during the interview."</p>
                {rubric}
            </section>
            {improvements(mock)}
            <NextLink fallback=worked_design />
            <p class="buttons">
                <a class="button" href=setup_url(&problem.slug, mock.minutes)>"Try again"</a>
                <button type="button" data-command="resume" on:click=move |_| resume(mock)>"I wasn’t finished"</button>
            </p>
        </div>
    }
    .into_any()
}

fn resume(mock: Mock) {
    // The clock runs from when it was last saved, and reading the debrief shouldn't count.
    mock.set(Field::Clock, &mock.get(Field::Clock));
    mock.set(Field::Finished, "");
}

fn jump_to(id: &str) {
    browser::scroll_to_id(id);
    browser::focus_selector(&format!("#{id}"));
}

/// Returns the changed requirement and the follow-ups, each with where its answer is saved.
fn exchanges(mock: Mock) -> Vec<(Assessed, Field, FollowUp)> {
    let change = (Assessed::Change, Field::Change, mock.content.read_value().script.change.clone());
    let follow_ups = mock.follow_ups().into_iter().enumerate();
    [change]
        .into_iter()
        .chain(
            follow_ups.map(|(index, it)| (Assessed::FollowUp(index), Field::FollowUp(index), it)),
        )
        .collect()
}

fn points(mock: Mock) -> Vec<Point> {
    let levels = mock.rubric().into_iter().flat_map(|(level, points)| {
        let part = Assessed::Level(level as usize);
        points.into_iter().enumerate().map(move |(index, point)| Point {
            id: format!("{}-{index}", part.id()),
            part,
            text: point.text,
            section: Some(point.section),
        })
    });
    let exchanges = exchanges(mock).into_iter().map(|(part, _, it)| Point {
        id: part.id(),
        part,
        text: it.prompt,
        section: None,
    });
    levels.chain(exchanges).collect()
}

fn check(mock: Mock, id: String, label: AnyView) -> AnyView {
    let id = StoredValue::new(id);
    let is_checked = Signal::derive(move || mock.has(Field::Covered, &id.read_value()));
    form::checkbox(
        label,
        is_checked,
        Callback::new(move |it| mock.toggle(Field::Covered, &id.read_value(), it)),
    )
}

fn yours(mock: Mock, field: Option<Field>) -> AnyView {
    match field.map(|field| mock.get(field)).filter(|text| !text.trim().is_empty()) {
        Some(text) => view! { <p class="written">{text}</p> }.into_any(),
        None => view! { <p class="muted">"You wrote no notes."</p> }.into_any(),
    }
}

fn side_by_side(title: AnyView, yours: AnyView, model: Markup, check: Option<AnyView>) -> AnyView {
    view! {
        <section class="mock-compare">
            <h2>{title}</h2>
            <div class="card"><h3 class="eyebrow">"You"</h3>{yours}</div>
            <div class="card"><h3 class="eyebrow">"The worked design"</h3><HtmlBlock markup=model class="prose" />{check}</div>
        </section>
    }
    .into_any()
}

/// Renders the reader's diagram, which the editor runs as soon as it loads.
fn verdict(mock: Mock) -> AnyView {
    let stages = mock.content.read_value().stages.len();
    let text = move || match study_store::with(|doc| doc.passed_stages(&mock.stages_key())) {
        _ if stages == 0 => {
            "This problem has no graded challenge, so the simulator ran only its general checks:"
                .to_owned()
        }
        0 => "You passed no stage of the challenge. The grader’s verdict on stage 1:".to_owned(),
        passed => format!(
            "You passed {passed} of the challenge’s {}. The grader’s verdict on stage {passed}:",
            pluralize(stages, "stage")
        ),
    };
    view! { <p>{text}</p>{mock.editor(true)} }.into_any()
}

/// Renders what the reader didn't ask or cover, with the button that sends it to the review.
fn improvements(mock: Mock) -> AnyView {
    let missed = Memo::new(move |_| {
        points(mock)
            .into_iter()
            .filter(|point| !mock.has(Field::Covered, &point.id))
            .collect::<Vec<_>>()
    });
    let (total, saved) = (points(mock).len(), RwSignal::new(Vec::<String>::new()));
    let items = move || {
        let item = |point: Point| {
            let prefix = match point.part {
                Assessed::Level(_) => "Not covered: ",
                _ => "Prepare for: ",
            };
            let url = walkthrough_url(&mock.problem.read_value().slug);
            let link = point
                .section
                .map(|it| view! { " "<a href=format!("{url}#{}", it.id)>{it.text}</a> });
            view! { <li>{prefix}{inline(&point.text)}{link}</li> }
        };
        missed.get().into_iter().map(item).collect_view()
    };
    let all = mock.content.read_value().script.clarifications.clone();
    let unasked =
        all.iter().enumerate().filter(|(index, _)| !mock.has(Field::Asked, &index.to_string()));
    let unasked = unasked.map(|(_, it)| view! { <li>"Ask: "{inline(&it.prompt)}" "<span class="muted">{inline(&it.answer)}</span></li> });
    let unasked = unasked.collect_view();
    let score = move || {
        match total - missed.read().len() {
        0 => "You haven’t checked anything off yet, so every point is listed, with the most basic first.".to_owned(),
        covered => format!("By your own assessment, you covered {covered} of {total} points and follow-ups. Start from the top."),
    }
    };
    let passed = study_store::with(|doc| doc.passed_stages(&mock.stages_key()));
    let next_stage = mock.content.read_value().stages.get(passed).cloned();
    let reopen = move |_| {
        mock.set(Field::Phase, &(Phase::Design as usize).to_string());
        resume(mock);
    };
    let failed = next_stage.map(|title| {
        let text = format!("Not passed: stage {}, “{title}.” ", passed + 1);
        view! { <li>{text}<button type="button" class="link-button" data-command="reopen-design" on:click=reopen>"Go back to your design"</button></li> }
    });
    // The same button adds the cards and takes them back.
    let save = move |_| {
        let added = std::mem::take(&mut *saved.write());
        added.iter().for_each(|card| undo_answer(card));
        if added.is_empty() {
            let mut cards: Vec<_> = missed
                .read()
                .iter()
                .map(|point| point.part.card_key(&mock.problem.read_value().slug))
                .collect();
            cards.dedup();
            for card in &cards {
                study_store::update(|doc, now| doc.record_review(card, Grade::Missed, now));
            }
            saved.set(cards);
        }
    };
    let is_saved = move || !saved.read().is_empty();
    view! {
        <section class="card mock-improve">
            <h2>"What to improve"</h2>
            <p role="status">{score}</p>
            <ul>{failed}{items}{unasked}</ul>
            <p class="buttons" hidden=move || missed.read().is_empty() && !is_saved()>
                <button type="button" class:primary=move || !is_saved() data-command="add-to-review" on:click=save>{move || if is_saved() { "Undo" } else { "Add the missed points to my flashcards" }}</button>
                <span role="status">{move || is_saved().then(|| view! { "Added to your "<a href=review::URL>"flashcards"</a>"." })}</span>
            </p>
        </section>
    }
    .into_any()
}
