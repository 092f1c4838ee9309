//! Validates `content/exercises/`, and renders its pages.

use std::collections::BTreeMap;

use anyhow::{Context as _, Result, anyhow};
use hb_book::search::{Document, Kind, plain_text};
use hb_book::{Book, CodingExerciseCard, Files, Markup};
use hb_code_editor::Start;
use hb_components::site::next_activity::NextActivity;
use hb_exercises::Exercise;
use hb_lab_runtime::render::render_to_string;
use hb_pages::shared::text;
use maud::html;

use super::labs::page;
use hb_route::Route;

const TITLE: &str = "Coding exercises";
const DESCRIPTION: &str = "Write a node in JavaScript, and replay the shortest run that breaks it.";
/// The length in minutes from which the index gives an exercise's length in hours.
const SHOW_HOURS_FROM_MINUTES: u16 = 120;

/// Adds the pages under `code/` to the book.
///
/// # Errors
/// Returns an error if an exercise is invalid or one of its files is missing.
pub fn add_pages(book: &mut Book, files: &Files) -> Result<()> {
    let all = load_all(book, files)?;

    for start @ Start { id, exercise, .. } in &all {
        let json = crate::support::compact::json(start)?;
        let html =
            render_to_string(&Route::CodingExercise(id).url(), || hb_code_editor::view(&json));
        let title = format!("Exercise: {}", exercise.title);
        let html = text::exercise_page(&json, &Markup(Some(html)));
        book.exercises.push(page(id, &title, &exercise.summary, html));

        book.activity_documents.push(search_document(start));
        book.curriculum.exercises.push(CodingExerciseCard {
            slug: id.clone(),
            title: exercise.title.clone(),
            minutes: exercise.minutes,
            chapter: exercise.chapter.clone(),
            last_stage: exercise.stages.last().map(|stage| progress_key(id, &stage.id)),
        });
    }

    // The index goes right after that of the design challenges, which was just put first.
    book.pages.insert(1, page(Route::CodingExercises.segment(), TITLE, DESCRIPTION, index(&all)));
    Ok(())
}

/// Returns the key under which the reader's progress on a stage is stored.
fn progress_key(exercise_id: &str, stage_id: &str) -> String {
    format!("{exercise_id}/{stage_id}")
}

/// Loads the exercises in order, and links each one to the next.
fn load_all(book: &Book, files: &Files) -> Result<Vec<Start>> {
    let paths = files.0.keys();
    let ids =
        paths.filter_map(|path| path.strip_prefix("exercises/")?.strip_suffix("/exercise.toml"));
    let mut all = ids.map(|id| load(id, book, files)).collect::<Result<Vec<_>, _>>()?;

    all.sort_by_key(|start| start.exercise.order);
    for index in 1..all.len() {
        let Start { id, exercise, .. } = &all[index];
        let next = NextActivity::new(
            "Next coding exercise",
            &exercise.title,
            &Route::CodingExercise(id).url(),
        );
        all[index - 1].next = next;
    }
    Ok(all)
}

/// Loads an exercise, and renders its Markdown as HTML.
fn load(id: &str, book: &Book, files: &Files) -> Result<Start> {
    let sources = read_sources(id, files)?;
    let invalid = |error: String| {
        anyhow!("content/exercises/{id}/{error}; docs/exercises.md describes the format")
    };

    let mut exercise = Exercise::load(&|name| sources.get(name).cloned()).map_err(invalid)?;
    let chapter = book.chapters.iter().find(|chapter| chapter.card.slug == exercise.chapter);
    let chapter = chapter.ok_or_else(|| {
        invalid(format!("exercise.toml: there is no chapter `{}`", exercise.chapter))
    })?;

    for stage in &mut exercise.stages {
        for text in stage.hints.iter_mut().chain([&mut stage.task, &mut stage.lesson]) {
            *text = markdown(text);
        }
    }

    let api_path = "exercises/api.md";
    let api_bytes = files.0.get(api_path).context("content/exercises/api.md is missing")?;
    let api = markdown(&decode(api_path, api_bytes)?);

    Ok(Start {
        id: id.to_owned(),
        exercise,
        api,
        chapter_title: chapter.card.title.clone(),
        next: NextActivity::new("Next", "All coding exercises", &Route::CodingExercises.url()),
    })
}

/// Returns the text of an exercise's TOML and JavaScript files, by file name.
fn read_sources(id: &str, files: &Files) -> Result<BTreeMap<String, String>> {
    let directory = format!("exercises/{id}/");

    let mut sources = BTreeMap::new();
    for (path, bytes) in &files.0 {
        let Some(name) = path.strip_prefix(directory.as_str()) else { continue };
        if matches!(name.rsplit_once('.'), Some((_, "toml" | "js"))) {
            sources.insert(name.to_owned(), decode(path, bytes)?);
        }
    }
    Ok(sources)
}

/// Decodes the file at `path` in `content/`, which has to be UTF-8.
fn decode(path: &str, bytes: &[u8]) -> Result<String> {
    String::from_utf8(bytes.to_vec()).with_context(|| format!("content/{path} is not valid UTF-8"))
}

fn markdown(text: &str) -> String {
    let mut html = String::new();
    pulldown_cmark::html::push_html(&mut html, pulldown_cmark::Parser::new(text));
    html
}

/// Returns what search indexes of an exercise. Its hints and lessons would give away the solution.
fn search_document(Start { id, exercise, chapter_title, .. }: &Start) -> Document {
    let mut lines = vec![exercise.summary.clone()];
    for stage in &exercise.stages {
        lines.extend([stage.title.clone(), plain_text::extract(&stage.task)]);
    }

    Document {
        kind: Kind::Exercise,
        url: Route::CodingExercise(id).url(),
        title: exercise.title.clone(),
        parent: chapter_title.clone(),
        text: lines.join("\n"),
        ..Document::default()
    }
}

/// Renders a card for each exercise. `hb_pages::reading::read_marks` fills in the reader's progress.
fn index(all: &[Start]) -> String {
    let html = html! {
        // Search skips a page that has exactly this class.
        div.design-index {
            p.note {
                "Your code runs in this browser, on a simulated network that loses messages and \
                 crashes nodes. The tests try many runs, and show you a short one that fails."
            }
            ul.card-grid role="list" {
                @for start in all { (card(start)) }
            }
            p.note {
                "To use another language, see "
                code { "docs/exercises.md" }
                " in the book’s source. The "
                code { "lab" }
                " command runs the same tests on any program, and has starters in Rust and Python."
            }
        }
    };
    html.into_string()
}

fn card(Start { id, exercise, .. }: &Start) -> maud::Markup {
    let stages = Vec::from_iter(exercise.stages.iter().map(|stage| progress_key(id, &stage.id)));

    html! {
        li {
            a href=(Route::CodingExercise(id)) {
                div.card-text {
                    strong { (exercise.title) } " "
                    p { (exercise.summary) }
                    small {
                        (stages.len()) " stages · about "
                        @if exercise.minutes < SHOW_HOURS_FROM_MINUTES {
                            (exercise.minutes) " minutes"
                        } @else {
                            (exercise.minutes / 60) " hours"
                        }
                    }
                    " " small data-exercise=(stages.join(" ")) {}
                }
            }
        }
    }
}
