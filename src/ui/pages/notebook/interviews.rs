//! Lists every mock interview with its result, so that the reader can see whether they improved.

use leptos::prelude::*;

use super::listing::local_datetime;
use crate::shared::library::{Library, LoadState};
use hb_book::{Level, MockInterview};
use hb_components::site::study_store;
use hb_route::Route;
use hb_sim::capitalize;
use hb_study::interviews::{Attempt, Debrief, Flag, List, attempt_url};

/// The reader's interviews on one problem, latest first.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Problem {
    pub title: String,
    pub interviews: Vec<Summary>,
}

/// One interview.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Summary {
    /// Its page, relative to the site root.
    pub url: String,
    /// When it was, and its level and length.
    pub facts: String,
    /// The level that it reached and the points at each level, or else how far it got. It's `None`
    /// while the rubric loads.
    pub result: Option<String>,
    /// What the reader typed, by the name of its field.
    pub notes: Vec<(String, String)>,
}

/// Returns the problems that the reader has tried, and subscribes to them.
pub fn problems(library: &Library) -> Vec<Problem> {
    study_store::with(|doc| {
        let problem = |card: &hb_book::PageCard| {
            let attempts = doc.attempts(&card.slug);
            let interviews: Vec<_> =
                attempts.iter().filter_map(|attempt| summarize(library, attempt)).collect();
            (!interviews.is_empty()).then(|| Problem { title: card.title.clone(), interviews })
        };
        library.contents.worked_designs.iter().filter_map(problem).collect()
    })
}

fn summarize(library: &Library, attempt: &Attempt<'_>) -> Option<Summary> {
    let settings = attempt.settings()?;
    let level = Level::from_label(&settings.level).unwrap_or(Level::ASSUMED);
    let result = if !attempt.is(Flag::Finished) {
        Some("Not finished".to_owned())
    } else if !attempt.is(Flag::Graded) {
        Some("Not graded yet".to_owned())
    } else {
        match content(library, &attempt.id.problem) {
            LoadState::Ready(content) => Some(result(&content, attempt, level)),
            LoadState::Loading => None,
            LoadState::Failed(_) => Some("Graded".to_owned()),
        }
    };

    let when = local_datetime(attempt.id.started_at);
    let note = |(name, text): (&str, &str)| (capitalize(&name.replace('-', " ")), text.to_owned());
    Some(Summary {
        url: attempt_url(&attempt.id),
        facts: format!("{when} · {} · {} minutes", capitalize(level.label()), settings.minutes),
        result,
        notes: attempt.typed_notes().map(note).collect(),
    })
}

fn content(library: &Library, problem: &str) -> LoadState<MockInterview> {
    match library.curriculum() {
        LoadState::Ready(curriculum) => {
            let card = curriculum.worked_designs.iter().find(|card| card.slug == problem);
            library.interview(card.map_or("", |card| &card.data))
        }
        LoadState::Loading => LoadState::Loading,
        LoadState::Failed(error) => LoadState::Failed(error),
    }
}

/// Describes a result as in `A senior answer: 4 of 5 mid-level points, 3 of 4 senior points`.
fn result(content: &MockInterview, attempt: &Attempt<'_>, level: Level) -> String {
    let debrief = Debrief {
        script: &content.script,
        level_count: level as usize + 1,
        asked: &content.script.questions_by_id(attempt.list(List::FollowUps)),
        checked: attempt.list(List::Covered),
        // The estimates have no part in the level.
        estimates: &[],
    };

    let levels = Level::ALL.into_iter().zip(debrief.levels());
    let assessed = levels.filter(|(_, points)| points.total > 0);
    let scores = assessed.map(|(level, points)| format!("{points} {} points", level.label()));
    format!("{}: {}", debrief.verdict(), Vec::from_iter(scores).join(", "))
}

/// Renders the interviews under their problems, or says how to have one.
pub fn list() -> AnyView {
    let library = expect_context::<Library>();
    let problems = Memo::new(move |_| problems(&library));

    let row = |Summary { url, facts, result, .. }| {
        view! {
            <li>
                <a href=url>
                    <strong>{result.unwrap_or_else(|| "Graded".to_owned())}</strong>
                    " "
                    <small>{facts}</small>
                </a>
            </li>
        }
    };
    let section = move |Problem { title, interviews }| {
        view! {
            <h2>{title}</h2>
            <ul class="link-rows">{interviews.into_iter().map(row).collect_view()}</ul>
        }
    };

    view! {
        <Show when=move || problems.read().is_empty()>
            <p class="notebook-empty">
                "Every " <a href=Route::Interview.url()>"mock interview"</a>
                " that you start is kept here, with its notes, drawing, and result."
            </p>
        </Show>
        {move || problems.get().into_iter().map(section).collect_view()}
    }
    .into_any()
}
