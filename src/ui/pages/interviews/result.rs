//! A graded interview: the result by level, what to fix first, and the reader's work beside the
//! worked design.

use leptos::prelude::*;

use super::debrief::{self, fold, side_by_side, yours};
use super::phase::Phase;
use super::whiteboard::{Whiteboard, editor_design_link, has_drawing};
use super::{Mock, estimates, inline, session};
use hb_book::{Assessed, Estimate, Level, Markup};
use hb_components::site::next_activity::{NextActivity, NextLink};
use hb_route::Route;
use hb_sim::capitalize;
use hb_study::Points;
use hb_study::interviews::{Debrief, Fix, Flag, List, Note, setup_url};

/// Renders the result, and what to read next.
pub fn view(mock: Mock) -> AnyView {
    let slug = mock.slug();
    let scores = debrief::with(mock, |debrief| own_scores(mock, debrief));
    let reminder = view! {
        <p class="muted">
            "Your "<a href=Route::Flashcards.url()>"flashcards"</a>
            " will bring back what you left out."
        </p>
    };
    let fixes = debrief::with(mock, |debrief| debrief.fixes());
    let fixes = fix_list(mock, fixes, Some(reminder.into_any()));
    let has_fixes = fixes.is_some();
    let worked_design =
        NextActivity::new("Next", "Read the worked design", &Route::WorkedDesign(&slug).url());

    view! {
        <div class="mock-result">{scores}{fixes}</div>
        <div class="mock-reading">
            <h2>"Your work beside the worked design"</h2>
            {compare_phases(mock)}
            <h2>"Why the design looks like this"</h2>
            {mock.reasoning()}
        </div>
        {debrief::feedback_button(mock)}
        <p class="row buttons">
            <a class="button" href=setup_url(&slug, mock.minutes)>
                "Try again"
            </a>
        </p>
        <NextLink fallback=worked_design is_secondary=has_fixes />
    }
    .into_any()
}

/// Renders the reader's scores, with the button that changes their grades.
fn own_scores(mock: Mock, debrief: &Debrief<'_>) -> AnyView {
    // Only the reader can say which of the script's questions match their own.
    let facts = &debrief.script.clarifications;
    let asked = facts.iter().filter(|fact| mock.has(List::Asked, &fact.id)).count();
    let clarifications = (asked > 0).then_some(Points { covered: asked, total: facts.len() });

    let regrade = move |_| mock.set_flag(Flag::Graded, false);
    view! {
        <section class="card">
            {scores(debrief, clarifications)} {other_estimates(mock, debrief)}
            <p class="muted">
                "By your own grades. To reach a level, you need most of its points, and most of \
                 each lower level’s. "
                <button type="button" class="link-button" data-command="regrade" on:click=regrade>
                    "Change my grades"
                </button>
            </p>
        </section>
    }
    .into_any()
}

/// Renders the level that the candidate reached, and the score of each part of the interview.
pub fn scores(debrief: &Debrief<'_>, clarifications: Option<Points>) -> AnyView {
    let levels = Level::ALL.into_iter().zip(debrief.levels());
    let levels: Vec<_> = levels
        .map(|(level, points)| score(format!("{} points", capitalize(level.label())), points))
        .collect();

    let others = [
        ("Clarifying questions", clarifications),
        ("Follow-ups", Some(debrief.questions())),
        ("Estimates", Some(debrief.close_estimates())),
    ];
    let others: Vec<_> = others
        .into_iter()
        .filter_map(|(label, points)| Some(score(label.to_owned(), points?)))
        .collect();

    view! {
        <h2 class="mock-verdict">{debrief.verdict()}</h2>
        <ul class="mock-scores" role="list">
            {levels}
        </ul>
        <ul class="mock-scores" role="list">
            {others}
        </ul>
    }
    .into_any()
}

/// Names the estimates that didn't count, and says why.
fn other_estimates(mock: Mock, debrief: &Debrief<'_>) -> Option<AnyView> {
    let item = |estimate: &Estimate| {
        let reason = estimates::shortfall(mock, estimate);
        view! {
            <li>
                <strong>{reason}": "</strong>
                {inline(&estimate.prompt)}
            </li>
        }
    };
    let items: Vec<_> = debrief.other_estimates().map(item).collect();
    (!items.is_empty()).then(|| view! { <ul class="mock-other-estimates">{items}</ul> }.into_any())
}

fn score(label: String, points: Points) -> AnyView {
    let Points { covered, total } = points;
    let text = if total == 0 { "not assessed".to_owned() } else { points.to_string() };
    let marks = (0..total).map(|index| view! { <i class:is-covered=index < covered></i> });

    view! {
        <li>
            <span>{label}</span>
            " "
            <span class="mock-marks">{marks.collect_view()}</span>
            <span class="muted">{text}</span>
        </li>
    }
    .into_any()
}

/// Renders what to work on, each with a link to where the worked design explains it.
pub fn fix_list(mock: Mock, fixes: Vec<Fix>, footer: Option<AnyView>) -> Option<AnyView> {
    let title = match fixes.len() {
        0 => return None,
        1 => "Fix this first",
        _ => "Fix these first",
    };

    let item = |Fix { part, text, section }: Fix| {
        let (anchor, source) = match (section, part) {
            (Some(section), _) => (section.id, section.text),
            (None, Assessed::Estimate(_)) => ("estimates".to_owned(), "Estimates".to_owned()),
            (None, part) => return question_fix(mock, &part, &text),
        };
        let url = Route::WorkedDesign(&mock.slug()).at(&anchor);
        view! {
            <li>
                <a href=url>
                    <strong>{inline(&text)}</strong>
                    " "
                    <small>{format!("Read “{source}”")}</small>
                </a>
            </li>
        }
        .into_any()
    };
    let items: Vec<_> = fixes.into_iter().map(item).collect();

    let list = view! {
        <section class="mock-fixes">
            <h2>{title}</h2>
            <ol class="link-rows" role="list">
                {items}
            </ol>
            {footer}
        </section>
    };
    Some(list.into_any())
}

/// Renders a question with its answer, because the worked design's page doesn't have them all.
fn question_fix(mock: Mock, part: &Assessed, prompt: &Markup) -> AnyView {
    let content = mock.content.get_value();
    let exchange = match part {
        Assessed::FollowUp(id) => {
            let question = content.script.questions().find(|question| question.id == *id);
            question.map(|question| &question.exchange)
        }
        Assessed::Change => Some(&content.script.change),
        Assessed::Level(_) | Assessed::Estimate(_) => None,
    };

    let answer = exchange.map(|exchange| inline(&exchange.answer));
    view! {
        <li class="mock-fix-question">
            <strong>{inline(prompt)}</strong>
            {fold("A good answer", answer.into_any())}
        </li>
    }
    .into_any()
}

/// Renders the reader's work in each of the main phases beside the worked design's.
fn compare_phases(mock: Mock) -> [AnyView; 4] {
    let content = mock.content.get_value();
    let compare = |phase: Phase, yours: AnyView, model: &Markup| {
        fold(phase.title(), side_by_side(yours, model.clone(), None))
    };

    [
        compare(Phase::Requirements, yours(mock, Note::Requirements), &content.requirements),
        compare(Phase::Estimates, your_estimates(mock), &content.estimates),
        compare(Phase::Api, yours(mock, Note::Api), &content.api),
        compare(Phase::Design, your_design(mock), &content.design),
    ]
}

fn your_estimates(mock: Mock) -> AnyView {
    let answers = estimates::answers(mock).into_iter();
    let entries: Vec<_> =
        answers.map(|(question, answer)| (inline(&question), answer.into_any())).collect();
    let list = (!entries.is_empty()).then(|| session::note_list(entries));
    view! {
        {list}
        {yours(mock, Note::Estimates)}
    }
    .into_any()
}

/// Renders the reader's drawing and notes, and links to the problem's challenge if it has one.
fn your_design(mock: Mock) -> AnyView {
    let drawing = if has_drawing(mock) {
        Whiteboard::load(mock).picture()
    } else {
        view! { <p class="muted">"You drew nothing on the whiteboard."</p> }.into_any()
    };

    let challenge = mock.problem.get_value().challenge.map(|id| {
        view! {
            <p>
                "A drawing isn’t graded. To test a design under load and failures, "
                <a href=Route::DesignChallenge(&id).url()>"take the design challenge"</a>"."
            </p>
        }
    });
    view! {
        {drawing}
        {yours(mock, Note::Design)}
        {editor_design_link(mock)}
        {challenge}
    }
    .into_any()
}
