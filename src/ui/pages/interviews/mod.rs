//! The mock design interview: one worked design's problem against the clock, and then a debrief.
//!
//! Everything that the reader does is saved with their progress as it happens, and the views show
//! what is saved. The URL's query names the problem, and an attempt other than its latest.

mod candidate;
mod debrief;
mod estimates;
mod follow_ups;
mod grading;
mod partner;
mod phase;
mod result;
mod session;
mod setup;
mod timer;
mod whiteboard;

use std::sync::Arc;

use leptos::prelude::*;
use leptos_router::hooks::use_query_map;

use crate::shared::form;
use crate::shared::head::{INTERVIEW_TITLE, page_title};
use crate::shared::library::{Library, LoadState};
use crate::shared::markup::HtmlBlock;
use hb_book::{Level, Markup, MockInterview, RubricPoint, WorkedDesignCard};
use hb_components::site::navigation::notify_when_ready;
use hb_components::site::study_store;
use hb_route::Route;
use hb_study::Document;
use hb_study::interviews::{Attempt, AttemptId, FULL_MINUTES, Flag, List, Note, SHORT_MINUTES};

use whiteboard::Drawings;
pub use whiteboard::WHITEBOARD_ELEMENT;

/// What the page shows.
#[derive(Clone, Debug, PartialEq, Eq)]
enum Screen {
    Setup,
    /// The interviewer's script.
    Script(Settings),
    /// The offer to be the candidate for a partner who has the script.
    Candidate(Settings),
    Running(Settings),
    Debrief(Settings),
}

/// Which interview a screen is about.
#[derive(Clone, Debug, PartialEq, Eq)]
struct Settings {
    problem: String,
    level: Level,
    minutes: u16,
    /// When the attempt began, so that starting again replaces the screen. It's 0 if the screen
    /// isn't about an attempt.
    started_at: u64,
}

/// An interview whose content has loaded.
#[derive(Clone, Copy, Debug)]
struct Mock {
    problem: StoredValue<WorkedDesignCard>,
    content: StoredValue<Arc<MockInterview>>,
    level: Level,
    minutes: u16,
    started_at: u64,
    drawings: RwSignal<Drawings>,
}

/// Reads a length, which is the full one unless it's the short one.
fn parse_minutes(text: Option<&str>) -> u16 {
    if text.is_some_and(|text| text.parse() == Ok(SHORT_MINUTES)) {
        SHORT_MINUTES
    } else {
        FULL_MINUTES
    }
}

/// Reads a level's label, and falls back to the default level.
fn parse_level(label: Option<&str>) -> Level {
    label.and_then(Level::from_label).unwrap_or(Level::ASSUMED)
}

/// The page at `/interview/`.
#[component]
pub fn InterviewPage() -> impl IntoView {
    notify_when_ready(|| Some(page_title(INTERVIEW_TITLE)));
    let contents = expect_context::<Library>().contents;
    let query = use_query_map();
    let is_hydrated = form::hydrated();

    let requested = Memo::new(move |_| {
        let query = query.get();
        let is_known =
            |slug: &String| contents.worked_designs.iter().any(|card| card.slug == *slug);
        let problem = query.get("problem").filter(|slug| is_hydrated.get() && is_known(slug))?;

        let linked = |problem| Settings {
            problem,
            level: parse_level(query.get_str("level")),
            minutes: parse_minutes(query.get_str("minutes")),
            started_at: 0,
        };

        match query.get_str("view") {
            Some("script") => Some(Screen::Script(linked(problem))),
            Some("candidate") => Some(Screen::Candidate(linked(problem))),
            Some(_) => None,
            None => {
                let started_at = query.get_str("attempt").and_then(|start| start.parse().ok());
                study_store::with(|doc| saved_screen(doc, problem, started_at))
            }
        }
    });
    let screen = Memo::new(move |_| requested.get().unwrap_or(Screen::Setup));

    move || match screen.get() {
        Screen::Setup => setup::view(),
        Screen::Script(settings) => load(settings, partner::view),
        Screen::Candidate(settings) => load(settings, candidate::view),
        Screen::Running(settings) => load(settings, session::view),
        Screen::Debrief(settings) => load(settings, debrief::view),
    }
}

/// Returns the screen for one of the reader's attempts at a problem, or else for their latest.
fn saved_screen(doc: &Document, problem: String, started_at: Option<u64>) -> Option<Screen> {
    let attempt = match started_at {
        Some(started_at) => doc.attempt(&AttemptId { problem, started_at }),
        None => doc.latest_attempt(&problem)?,
    };
    let saved = attempt.settings()?;
    let is_over = attempt.is(Flag::Finished);

    let settings = Settings {
        problem: attempt.id.problem,
        level: parse_level(Some(&saved.level)),
        minutes: parse_minutes(Some(&saved.minutes.to_string())),
        started_at: attempt.id.started_at,
    };
    Some(if is_over { Screen::Debrief(settings) } else { Screen::Running(settings) })
}

/// Fetches a problem's interview, and renders it.
fn load(settings: Settings, render: fn(Mock) -> AnyView) -> AnyView {
    let Settings { problem: slug, level, minutes, started_at } = settings;
    let library = expect_context::<Library>();
    let drawings = whiteboard::load_drawings(AttemptId { problem: slug.clone(), started_at });

    let loaded = Memo::new(move |_| match library.curriculum() {
        _ if drawings.get() == Drawings::Loading => Some((LoadState::Loading, None)),
        LoadState::Ready(curriculum) => {
            let problem = curriculum.worked_designs.iter().find(|problem| problem.slug == slug)?;
            Some((library.interview(&problem.data), Some(problem.clone())))
        }
        LoadState::Loading => Some((LoadState::Loading, None)),
        LoadState::Failed(error) => Some((LoadState::Failed(error), None)),
    });

    let view = move || match loaded.get() {
        Some((LoadState::Ready(content), Some(problem))) => untrack(|| {
            render(Mock {
                problem: StoredValue::new(problem),
                content: StoredValue::new(content),
                level,
                minutes,
                started_at,
                drawings,
            })
        }),
        None => view! {
            <div class="page practice">
                <p role="alert">"This problem has no mock interview."</p>
            </div>
        }
        .into_any(),
        Some((state, _)) => {
            view! { <div class="page practice">{state.view(|_| ().into_any())}</div> }.into_any()
        }
    };
    view.into_any()
}

/// Renders inline markup.
fn inline(markup: &Markup) -> AnyView {
    view! { <span inner_html=markup.0.clone().unwrap_or_default()></span> }.into_any()
}

impl Mock {
    /// Returns the problem's ID.
    fn slug(self) -> String {
        self.problem.read_value().slug.clone()
    }

    /// Renders the worked design's steps and deep dives, collapsed.
    fn reasoning(self) -> AnyView {
        let url = Route::WorkedDesign(&self.problem.read_value().slug).url();
        let reasoning = self.content.read_value().reasoning.clone();

        let sections = reasoning.into_iter().map(|(heading, text)| {
            view! {
                <details class="fold mock-reason">
                    <summary>{heading.text}</summary>
                    <HtmlBlock markup=text class="prose" />
                    <p>
                        <a href=format!("{url}#{}", heading.id)>"Open it in the worked design"</a>
                    </p>
                </details>
            }
        });
        sections.collect_view().into_any()
    }

    fn attempt_id(self) -> AttemptId {
        AttemptId { problem: self.slug(), started_at: self.started_at }
    }

    /// Calls `read` with the saved attempt, and subscribes to what it reads.
    fn with<T>(self, read: impl FnOnce(Attempt<'_>) -> T) -> T {
        study_store::with(|doc| read(doc.attempt(&self.attempt_id())))
    }

    /// Saves a change to the attempt. `change` also receives the current time.
    fn update(self, change: impl FnOnce(Attempt<'_>, u64) -> Document) {
        study_store::update(|doc, now| change(doc.attempt(&self.attempt_id()), now));
    }

    fn note(self, note: &Note) -> String {
        self.with(|attempt| attempt.note(note).to_owned())
    }

    fn set_note(self, note: &Note, text: &str) {
        self.update(|attempt, now| attempt.set_note(note, text, now));
    }

    fn is(self, flag: Flag) -> bool {
        self.with(|attempt| attempt.is(flag))
    }

    fn set_flag(self, flag: Flag, is_set: bool) {
        self.update(|attempt, now| attempt.set_flag(flag, is_set, now));
    }

    fn has(self, list: List, item: &str) -> bool {
        self.with(|attempt| attempt.list(list).iter().any(|listed| listed == item))
    }

    fn toggle(self, list: List, item: &str, is_listed: bool) {
        self.update(|attempt, now| attempt.set_listed(list, item, is_listed, now));
    }

    /// Returns the points that each level up to the reader's adds.
    fn rubric(self) -> Vec<(Level, Vec<RubricPoint>)> {
        let levels = self.content.read_value().script.levels.clone();
        Level::ALL.into_iter().zip(levels).filter(|(level, _)| *level <= self.level).collect()
    }
}
