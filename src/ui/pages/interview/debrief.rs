//! The result of an interview, its self-assessed rubric, and the reader's work beside the worked
//! design.

use std::time::Duration;

use leptos::prelude::*;

use super::phase::Phase;
use super::whiteboard::{Whiteboard, drawing_labels, editor_design_link, latest_drawing};
use super::{Mock, estimates, follow_ups, inline, session, setup_url, timer};
use crate::copy_math::markup_text;
use crate::design::worked_design_url;
use crate::feedback::{self, Answer, FeedbackRequest};
use crate::markup::HtmlBlock;
use crate::question_drill::format_duration;
use crate::questions::{level_label, undo_answer};
use crate::{flashcards, form};
use hb_book::{Assessed, FollowUp, Heading, Level, Markup, ScriptQuestion};
use hb_components::dom::browser;
use hb_components::site::design_url::design_url;
use hb_components::site::next_activity::{NextActivity, NextLink};
use hb_components::site::study_store;
use hb_sim::capitalize;
use hb_study::{Field, Grade};

/// Something that the reader checks off if their answer covered it.
#[derive(Clone, Debug, PartialEq)]
struct Point {
    id: String,
    part: Assessed,
    text: Markup,
    /// Where the worked design explains it, unless the debrief already shows its answer.
    section: Option<Heading>,
    /// Whether it came up, and so counts if it was missed.
    was_raised: bool,
    /// Whether one of the interviewer's questions is about it.
    has_question: bool,
}

/// A question from the interviewer that the reader answered in writing.
struct Exchange {
    part: Assessed,
    /// Where the reader's answer is saved.
    field: Field,
    /// The question and its model answer.
    script: FollowUp,
}

/// Renders the debrief of a finished interview.
pub fn view(mock: Mock) -> AnyView {
    Effect::new(|_| {
        window().scroll_to_with_x_and_y(0.0, 0.0);
        browser::focus_selector("main h1");
    });

    let problem = mock.problem.get_value();
    // The clock has stopped, so the current time doesn't matter.
    let spent_ms = study_store::with(|doc| doc.interview_elapsed(&problem.slug, 0));
    let spent_secs = Duration::from_millis(spent_ms).as_secs();
    let facts = format!(
        "{} · {} of {} minutes",
        capitalize(level_label(mock.level)),
        format_duration(spent_secs),
        mock.minutes
    );

    let phases = compare_phases(mock);
    let exchanges =
        exchanges(mock).into_iter().map(|exchange| compare_exchange(mock, exchange)).collect_view();

    let resume = move |_| timer::resume(mock);
    let worked_design =
        NextActivity::new("Next", "Read the worked design", &worked_design_url(&problem.slug));

    view! {
        <div class="page wide-page practice mock-debrief">
            <h1 tabindex="-1">{format!("Debrief: {}", problem.name)}</h1>
            <p class="plan-settings">{facts}</p>
            <div class="mock-assessment">
                {result(mock)} <section class="card mock-rubric">
                    <h2>"Rubric"</h2>
                    <p>"Check a point only if you said it during the interview."</p>
                    {rubric(mock)}
                </section>
            </div>
            {exchanges}
            <h2>"Your work beside the worked design"</h2>
            {your_questions(mock)}
            {phases}
            <h2>"Why the design looks like this"</h2>
            {mock.reasoning()}
            <NextLink fallback=worked_design />
            <p class="buttons">
                <a class="button" href=setup_url(&problem.slug, mock.minutes)>
                    "Try again"
                </a>
                <button type="button" data-command="resume" on:click=resume>
                    "I wasn’t finished"
                </button>
            </p>
        </div>
    }
    .into_any()
}

/// Renders the reader's clarifying questions, and the script's for them to check off.
fn your_questions(mock: Mock) -> AnyView {
    let questions = view! {
        <div class="card mock-questions">
            {yours(mock, Field::Questions)} <h3>"Check the ones that you asked"</h3>
            {session::fact_checklist(mock)}
        </div>
    };
    collapsed("Clarifying questions", questions.into_any())
}

fn collapsed(title: &'static str, content: AnyView) -> AnyView {
    view! {
        <details class="mock-work">
            <summary>{title}</summary>
            {content}
        </details>
    }
    .into_any()
}

/// Renders the reader's work in each of the main phases beside the worked design's.
fn compare_phases(mock: Mock) -> [AnyView; 4] {
    let content = mock.content.get_value();
    let compare = |phase: Phase, yours: AnyView, model: &Markup| {
        collapsed(phase.title(), side_by_side(yours, model.clone(), None))
    };

    [
        compare(Phase::Requirements, yours(mock, Field::Requirements), &content.requirements),
        compare(Phase::Estimates, your_estimates(mock), &content.estimates),
        compare(Phase::Api, yours(mock, Field::Api), &content.api),
        compare(Phase::Design, your_design(mock), &content.design),
    ]
}

/// Renders the reader's answer beside the model answer, with a box to check if they agree.
fn compare_exchange(mock: Mock, exchange: Exchange) -> AnyView {
    let Exchange { part, field, script } = exchange;
    let check = check(mock, part.id(), "My answer made the main point".into_any());
    view! {
        <h2 class="mock-exchange">{inline(&script.prompt)}</h2>
        {side_by_side(yours(mock, field), script.answer, Some(check))}
    }
    .into_any()
}

/// Renders the points that every answer needs, those that a question raised, and the rest.
fn rubric(mock: Mock) -> impl IntoView {
    let (raised, others): (Vec<_>, Vec<_>) =
        points(mock).into_iter().partition(|point| point.was_raised);
    let (asked, expected): (Vec<_>, Vec<_>) =
        raised.into_iter().partition(|point| point.has_question);
    let checklists = |points: &[Point]| {
        let levels = mock.rubric().into_iter();
        levels.filter_map(|(level, _)| level_checklist(mock, level, points)).collect_view()
    };

    let is_all_raised = others.is_empty();
    let is_none_asked = !asked.iter().any(|point| matches!(point.part, Assessed::Level(_)));
    let expected = checklists(&expected);
    let asked = checklists(&asked);
    let others = checklists(&others);
    view! {
        <div class="mock-expected">
            <h3>"What to cover without being asked"</h3>
            {expected}
        </div>
        <div class="mock-asked" hidden=is_none_asked>
            <h3>"What you were asked about"</h3>
            {asked}
        </div>
        <div class="mock-unasked" hidden=is_all_raised>
            <h3>"What didn’t come up"</h3>
            <p>"These don’t count against you. Check any that you brought up yourself."</p>
            {others}
        </div>
    }
}

/// Renders a checkbox for each of `points` that is from this level, if any is.
fn level_checklist(mock: Mock, level: Level, points: &[Point]) -> Option<AnyView> {
    let part = Assessed::Level(level as usize);
    let points = points.iter().filter(|point| point.part == part);
    let boxes: Vec<_> =
        points.map(|point| check(mock, point.id.clone(), point_label(mock, point))).collect();

    (!boxes.is_empty()).then(|| {
        view! {
            <fieldset>
                <legend class="eyebrow">{level_label(level)}</legend>
                {boxes}
            </fieldset>
        }
        .into_any()
    })
}

/// Renders a point, with a link to where the worked design explains it.
fn point_label(mock: Mock, point: &Point) -> AnyView {
    let link = point.section.clone().map(|section| {
        let url = format!("{}#{}", worked_design_url(&mock.slug()), section.id);
        view! {
            " "
            <a class="muted" href=url aria-label=format!("Read {}", section.text)>
                "Read"
            </a>
        }
    });
    view! {
        {inline(&point.text)}
        {link}
    }
    .into_any()
}

/// Returns the changed requirement and the follow-ups.
fn exchanges(mock: Mock) -> Vec<Exchange> {
    let change = Exchange {
        part: Assessed::Change,
        field: Field::Change,
        script: mock.content.read_value().script.change.clone(),
    };
    let follow_ups =
        follow_ups::asked(mock).into_iter().map(|ScriptQuestion { id, exchange }| Exchange {
            part: Assessed::FollowUp(id.clone()),
            field: Field::FollowUp(id),
            script: exchange,
        });

    [change].into_iter().chain(follow_ups).collect()
}

/// Returns everything that the reader can check off: the rubric, and then the exchanges.
fn points(mock: Mock) -> Vec<Point> {
    let asked = &follow_ups::asked(mock);
    let levels = mock.rubric().into_iter().flat_map(|(level, points)| {
        points.into_iter().map(move |point| Point {
            id: point.mark(),
            was_raised: point.was_raised(asked),
            has_question: point.raised_by.is_some(),
            part: Assessed::Level(level as usize),
            text: point.text,
            section: Some(point.section),
        })
    });
    let exchanges = exchanges(mock).into_iter().map(|Exchange { part, script, .. }| Point {
        id: part.id(),
        part,
        text: script.prompt,
        section: None,
        was_raised: true,
        has_question: true,
    });

    levels.chain(exchanges).collect()
}

/// Renders the checkbox that saves whether the reader covered the point with this ID.
fn check(mock: Mock, id: String, label: AnyView) -> AnyView {
    let id = StoredValue::new(id);
    let is_checked = Signal::derive(move || mock.has(Field::Covered, &id.read_value()));
    let set = Callback::new(move |is_on| mock.toggle(Field::Covered, &id.read_value(), is_on));
    form::checkbox(label, is_checked, set)
}

/// Renders what the reader wrote in a field.
fn yours(mock: Mock, field: Field) -> AnyView {
    match Some(mock.get(field)).filter(|text| !text.trim().is_empty()) {
        Some(text) => view! { <p class="written">{text}</p> }.into_any(),
        None => view! { <p class="muted">"You wrote no notes."</p> }.into_any(),
    }
}

fn side_by_side(yours: AnyView, model: Markup, check: Option<AnyView>) -> AnyView {
    view! {
        <div class="mock-compare">
            <div class="card">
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

fn your_estimates(mock: Mock) -> AnyView {
    let entry = |(question, answer): (Markup, String)| {
        view! {
            <dt>{inline(&question)}</dt>
            <dd class="written">{answer}</dd>
        }
    };
    let entries: Vec<_> = estimates::answers(mock).into_iter().map(entry).collect();
    let list = (!entries.is_empty()).then(|| view! { <dl class="mock-notes">{entries}</dl> });
    view! {
        {list}
        {yours(mock, Field::Estimates)}
    }
    .into_any()
}

/// Renders the reader's drawing and notes, and links to the problem's challenge if it has one.
fn your_design(mock: Mock) -> AnyView {
    let is_blank = latest_drawing(mock).is_empty()
        && study_store::with(|doc| doc.damaged_drawing(&mock.slug()).is_empty());
    let drawing = if is_blank {
        view! { <p class="muted">"You drew nothing on the whiteboard."</p> }.into_any()
    } else {
        Whiteboard::load(mock).picture()
    };

    let challenge = mock.problem.get_value().challenge.map(|id| {
        view! {
            <p>
                "A drawing isn’t graded. To test a design under load and failures, "
                <a href=design_url(&id)>"take the design challenge"</a>"."
            </p>
        }
    });
    view! {
        {drawing}
        {yours(mock, Field::Design)}
        {editor_design_link(mock)}
        {challenge}
    }
    .into_any()
}

/// Renders the scores, with the buttons that send the misses to the flashcards and ask for
/// feedback.
fn result(mock: Mock) -> AnyView {
    let missed = Memo::new(move |_| {
        points(mock)
            .into_iter()
            .filter(|point| point.was_raised && !mock.has(Field::Covered, &point.id))
            .collect::<Vec<_>>()
    });
    let score = move || {
        let covered =
            points(mock).iter().filter(|point| mock.has(Field::Covered, &point.id)).count();
        format!("{covered} of {} points checked", covered + missed.read().len())
    };

    let estimates = estimates::score(mock).map(|score| view! { <li>{score}</li> });
    let questions = move || question_score(mock);
    let request = Callback::new(move |()| feedback_request(mock));

    view! {
        <section class="card mock-result">
            <h2>"Your result"</h2>
            <p class="mock-score" role="status">
                {score}
            </p>
            <p>
                "You are the judge: check off the rubric and the answers after it. \
                 What stays unchecked is what to practice."
            </p>
            <ul>
                <li>{questions}</li>
                {estimates}
            </ul>
            <p class="buttons">{feedback::copy_button(request)}</p>
            {flashcard_button(mock, missed)}
        </section>
    }
    .into_any()
}

/// Says how many of the script's clarifying questions the reader asked.
fn question_score(mock: Mock) -> String {
    let facts = mock.content.read_value().script.clarifications.clone();
    let asked = facts.iter().filter(|fact| mock.has(Field::Asked, &fact.id)).count();

    // Only the reader can say which of the script's questions match their own.
    match asked {
        0 => "Clarifying questions: none checked off yet.".to_owned(),
        asked => format!("Clarifying questions: you asked {asked} of our {}.", facts.len()),
    }
}

/// Collects everything that the reader wrote, and the points that came up.
fn feedback_request(mock: Mock) -> FeedbackRequest {
    let script = mock.content.read_value().script.clone();
    let answer = |prompt: String, text: String| Answer { prompt: Some(prompt), text };

    let mut answers = Vec::new();
    for phase in Phase::ALL {
        let Some(question) = phase.question() else { continue };
        let field = phase.field().unwrap_or(Field::Questions);
        answers.push(answer(question.to_owned(), mock.get(field)));

        match phase {
            Phase::Estimates => {
                let numbers = estimates::answers(mock).into_iter();
                answers.extend(numbers.map(|(prompt, text)| answer(markup_text(&prompt), text)));
            }
            Phase::Design => {
                let prompt = "The labels on the whiteboard (the picture isn’t included)";
                answers.extend(drawing_labels(mock).map(|text| answer(prompt.to_owned(), text)));
            }
            _ => {}
        }
    }

    let expected = points(mock).into_iter();
    let expected =
        expected.filter(|point| point.was_raised && matches!(point.part, Assessed::Level(_)));
    let mut rubric: Vec<_> = expected.map(|point| markup_text(&point.text)).collect();
    for Exchange { field, script, .. } in exchanges(mock) {
        let prompt = markup_text(&script.prompt);
        rubric.push(format!("When asked “{prompt}”: {}", markup_text(&script.answer)));
        answers.push(answer(prompt, mock.get(field)));
    }

    let facts = script.clarifications.iter().map(|fact| {
        let FollowUp { prompt, answer } = &fact.exchange;
        format!("\n- {} {}", markup_text(prompt), markup_text(answer))
    });
    let question = format!(
        "{}\n\nThis is a {} interview of {} minutes. The interviewer knows:\n{}",
        markup_text(&script.prompt),
        level_label(mock.level),
        mock.minutes,
        facts.collect::<String>()
    );

    FeedbackRequest { question, answers, rubric, url: worked_design_url(&mock.slug()) }
}

/// Renders the button that adds the missed points to the flashcards, and then takes them back.
fn flashcard_button(mock: Mock, missed: Memo<Vec<Point>>) -> impl IntoView {
    // Once the reader has left, they may have reviewed a card, and Undo would take back that answer.
    let just_added = RwSignal::new(Vec::<String>::new());
    let to_add = Memo::new(move |_| new_flashcards(mock, &missed.read()));

    let can_undo = move || !just_added.read().is_empty();
    let is_added =
        move || can_undo() || (to_add.read().is_empty() && !mock.is_blank(Field::Flashcards));

    let toggle = move |_| {
        if can_undo() {
            just_added.get().iter().for_each(|card| remove_flashcard(mock, card));
            just_added.set(Vec::new());
        } else {
            just_added.set(to_add.get());
            just_added.get().iter().for_each(|card| add_flashcard(mock, card));
        }
    };

    let hides_button = move || to_add.read().is_empty() && !can_undo();
    let label = move || if can_undo() { "Undo" } else { "Add what I missed to my flashcards" };
    let status = move || {
        is_added().then(|| {
            view! {
                "Added to your "
                <a href=flashcards::URL>"flashcards"</a>
                "."
            }
        })
    };

    view! {
        <p class="buttons" hidden=move || hides_button() && !is_added()>
            <button
                type="button"
                class:primary=move || !can_undo()
                data-command="add-to-review"
                hidden=hides_button
                on:click=toggle
            >
                {label}
            </button>
            <span role="status">{status}</span>
        </p>
    }
}

/// Returns the keys of the points' cards that this interview hasn't added yet.
fn new_flashcards(mock: Mock, points: &[Point]) -> Vec<String> {
    let slug = mock.slug();
    let mut cards: Vec<_> = points.iter().map(|point| point.part.card_key(&slug)).collect();
    // A level's points are adjacent, and share one card.
    cards.dedup();
    cards.retain(|card| !mock.has(Field::Flashcards, card));
    cards
}

/// Records a card as missed in this interview.
fn add_flashcard(mock: Mock, card: &str) {
    study_store::update(|doc, now| doc.record_review(card, Grade::Missed, now));
    mock.toggle(Field::Flashcards, card, true);
}

/// Takes back [`add_flashcard`].
fn remove_flashcard(mock: Mock, card: &str) {
    undo_answer(card);
    mock.toggle(Field::Flashcards, card, false);
}
