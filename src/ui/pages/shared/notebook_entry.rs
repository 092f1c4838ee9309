//! Shows a notebook entry, whether it's the reader's own or came with a member's answers.

use leptos::prelude::*;
use maud::{Markup as Html, html};

use super::library::{Library, LoadState};
use hb_book::PageCard;
use hb_components::dom::{tab, url_codec};
use hb_components::site::run_url::FRAGMENT_PREFIX;
use hb_route::Route;
use hb_sim::link;
use hb_study::groups::{Addition, Demo};
use hb_study::notebook::{Entry, Subject};

/// The key under which the tab keeps the ID of the entry whose passage the reader is going to.
pub const TARGET_KEY: &str = "notebook-target";
/// How much of a highlight goes on an agenda, in characters. A group's link has little room.
const AGENDA_QUOTE_CHARS: usize = 160;

/// Renders the button that adds a note to the answer that it's in, or else to a section of the page.
pub fn add_note_button() -> Html {
    html! { button.link-button.needs-wasm type="button" data-add-note { "Add a note" } }
}

/// Returns the URL that opens what an entry keeps, relative to the site root.
pub fn url(entry: &Entry) -> String {
    let page = entry.page();
    match &entry.subject {
        Subject::Passage(passage) if passage.section.is_empty() => page.url(),
        Subject::Passage(passage) => page.at(&passage.section),
        Subject::Run(run) => {
            page.at(&format!("{FRAGMENT_PREFIX}{}", link::with_note(run, &entry.text)))
        }
        Subject::Design { payload, .. } => url_codec::path_with_payload(&page.url(), payload),
    }
}

/// Returns the text of the link to [`url`].
pub const fn link_text(entry: &Entry) -> &'static str {
    match &entry.subject {
        Subject::Passage(passage) if passage.quote.is_some() => "Go to the passage",
        Subject::Passage(_) => "Go to the section",
        Subject::Run(_) => "Open the run",
        Subject::Design { .. } => "Open the design",
    }
}

/// Renders the link that opens what an entry keeps.
pub fn open_link(entry: &Entry) -> AnyView {
    let target = entry.quote().map(|_| entry.id());
    let remember = move |event: leptos::ev::MouseEvent| {
        let opens_elsewhere = event.ctrl_key() || event.meta_key() || event.shift_key();
        if let Some(id) = target.as_ref().filter(|_| !opens_elsewhere) {
            tab::write_text(TARGET_KEY, id);
        }
    };
    view! {
        <a href=url(entry) on:click=remember>
            {link_text(entry)}
        </a>
    }
    .into_any()
}

/// Returns the title of a page, and subscribes to the list that has it. Until that has loaded, or
/// if the book has no such page, it's made from the slug.
pub fn page_title(library: &Library, page: Route<'_>) -> String {
    let slug = page.slug().unwrap_or_default();
    let contents = &library.contents;
    let in_cards = |cards: &[PageCard]| {
        cards.iter().find(|card| card.slug == slug).map(|card| card.title.clone())
    };

    let title = match page {
        Route::Chapter(_) => library.card(slug).map(|card| card.title.clone()),
        Route::WorkedDesign(_) => in_cards(&contents.worked_designs),
        Route::Lab(_) => in_cards(&contents.labs),
        Route::DesignChallenge(_) => in_cards(&contents.designs),
        _ => match library.question_list() {
            LoadState::Ready(list) => {
                list.questions.iter().find(|card| card.id == slug).map(|card| card.title.clone())
            }
            _ => None,
        },
    };
    title.unwrap_or_else(|| hb_sim::capitalize(&slug.replace('-', " ")))
}

/// Returns the title of a run or a design.
pub fn title(entry: &Entry) -> String {
    match (entry.text.trim(), &entry.subject) {
        ("", Subject::Design { .. }) => "Untitled design",
        ("", _) => "Untitled run",
        (text, _) => text,
    }
    .to_owned()
}

/// Renders the highlighted words and the note, or else the title and a run's headline.
pub fn words(entry: &Entry) -> AnyView {
    if entry.passage().is_none() {
        let headline = Some(entry.headline.clone()).filter(|headline| !headline.is_empty());
        return view! {
            <p class="entry-title">{title(entry)}</p>
            {headline.map(|headline| view! { <p class="entry-note">{headline}</p> })}
        }
        .into_any();
    }

    let quote = entry.quote().map(|quote| {
        view! {
            <blockquote class="entry-quote">
                <mark>{quote.text.clone()}</mark>
            </blockquote>
        }
    });
    let note = Some(entry.text.trim().to_owned()).filter(|note| !note.is_empty());
    (quote, note.map(|note| view! { <p class="entry-note">{note}</p> })).into_any()
}

/// Returns what an entry adds to a meeting's agenda, unless a group's link can't hold it.
pub fn addition(entry: &Entry) -> Option<Addition> {
    let note = Vec::from_iter(entry.text.split_whitespace()).join(" ");
    match &entry.subject {
        Subject::Run(run) => {
            let mut demo = Demo::from_run(run)?;
            let field = if note.ends_with('?') { &mut demo.question } else { &mut demo.title };
            *field = link::sanitize_note(&note);
            Some(Addition::Demo(demo))
        }
        Subject::Design { .. } => None,
        Subject::Passage(passage) => {
            let Some(quote) = &passage.quote else { return Some(Addition::Question(note)) };
            let whole = quote.text.replace('\n', " ");
            let start: String = whole.chars().take(AGENDA_QUOTE_CHARS).collect();
            let ellipsis = if start.len() < whole.len() { "…" } else { "" };
            Some(Addition::Question(format!("“{start}{ellipsis}” {note}").trim_end().to_owned()))
        }
    }
}
