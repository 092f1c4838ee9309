//! The notebook: its page, and the highlights on the pages that the reader marks.

mod download;
mod entry_row;
pub mod highlights;
mod interviews;
mod listing;
mod note_field;

use std::collections::BTreeMap;

use leptos::prelude::*;
use leptos_router::hooks::use_query_map;

use crate::shared::head::{NOTEBOOK_TITLE, YOUR_DATA_TITLE, page_title};
use crate::shared::library::Library;
use crate::shared::{form, notebook_entry};
use hb_components::site::navigation::notify_when_ready;
use hb_components::site::run_url::FRAGMENT_PREFIX;
use hb_components::site::{clock, study_store};
use hb_route::Route;
use hb_study::notebook::Entry;
use listing::Group;

/// One of the page's lists.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
enum Tab {
    Notes,
    Designs,
    Interviews,
}

impl Tab {
    const ALL: [Self; 3] = [Self::Notes, Self::Designs, Self::Interviews];

    /// Returns its name in the page's URL, and its label.
    const fn names(self) -> (&'static str, &'static str) {
        match self {
            Self::Notes => ("notes", "Notes and runs"),
            Self::Designs => ("designs", "Designs"),
            Self::Interviews => ("interviews", "Mock interviews"),
        }
    }

    /// Returns the tab that lists an entry.
    fn of(entry: &Entry) -> Self {
        if matches!(entry.page(), Route::DesignChallenge(_)) { Self::Designs } else { Self::Notes }
    }
}

/// The entries that the reader has deleted on this visit, by their IDs. Each keeps its place in the
/// list, with a button that brings it back.
type Deleted = RwSignal<BTreeMap<String, Entry>>;

/// The page at `/notebook/`.
#[component]
pub fn NotebookPage() -> impl IntoView {
    notify_when_ready(|| Some(page_title(NOTEBOOK_TITLE)));
    Effect::new(|_| study_store::open());

    let query = use_query_map();
    let is_hydrated = form::hydrated();
    let current = Memo::new(move |_| {
        let is_requested = |tab: &Tab| query.read().get_str("tab") == Some(tab.names().0);
        let requested = is_hydrated.get().then(|| Tab::ALL.into_iter().find(is_requested));
        requested.flatten().unwrap_or(Tab::Notes)
    });

    let link = move |tab: Tab| {
        let (name, label) = tab.names();
        let aria_current = move || (current.get() == tab).then_some("page");
        view! {
            <a href=format!("{}?tab={name}", Route::Notebook) aria-current=aria_current>
                {label}
            </a>
        }
    };

    let deleted = Deleted::default();
    let list = form::fresh_for(
        move || current.get(),
        move |tab| match tab {
            Tab::Notes => (entry_list(Tab::Notes, deleted), last_runs()).into_any(),
            Tab::Designs => (entry_list(Tab::Designs, deleted), designs_in_progress()).into_any(),
            Tab::Interviews => interviews::list(),
        },
    );

    view! {
        <div class="page notebook">
            <div class="notebook-head">
                <h1 tabindex="-1">{NOTEBOOK_TITLE}</h1>
                {download::button()}
            </div>
            <nav class="tabs" aria-label="Parts of the notebook">
                {Tab::ALL.map(link)}
            </nav>
            <div class="notebook-list needs-wasm">{list}</div>
            <p class="note">
                "The notebook is saved only in this browser. To back it up or move it, see "
                <a href=Route::YourData.url()>{YOUR_DATA_TITLE}</a> "."
            </p>
        </div>
    }
}

/// Renders a tab's entries under their pages' titles, or says how to add one.
fn entry_list(tab: Tab, deleted: Deleted) -> AnyView {
    let library = expect_context::<Library>();
    let is_hydrated = form::hydrated();
    let groups = Memo::new(move |_| {
        if !is_hydrated.get() {
            return Vec::new();
        }

        let mut entries = deleted.get();
        study_store::with(|doc| {
            entries.extend(doc.entries().map(|(id, entry)| (id.to_owned(), entry.clone())));
        });
        entries.retain(|_, entry| Tab::of(entry) == tab);
        listing::groups(&library, entries.iter().map(|(id, entry)| (id.as_str(), entry)))
    });

    let titles = move || groups.with(|all| Vec::from_iter(all.iter().map(|one| one.title.clone())));
    let group = move |title: String| {
        let heading = title.clone();
        let ids = Memo::new(move |_| {
            let is_this = |group: &&Group| group.title == title;
            groups.read().iter().find(is_this).map(|group| group.ids.clone()).unwrap_or_default()
        });
        view! {
            <h2>{heading}</h2>
            <ul class="entries" role="list">
                <For each=move || ids.get() key=String::clone let:id>
                    {entry_row::view(id, deleted)}
                </For>
            </ul>
        }
    };

    let how_to_add = match tab {
        Tab::Designs => "To keep a design under a name, choose Share in the design editor.",
        _ => "Select text in a chapter to highlight it, or choose Share in a lab to save a run.",
    };
    view! {
        <Show when=move || groups.read().is_empty()>
            <p class="notebook-empty">{how_to_add}</p>
        </Show>
        <For each=titles key=String::clone children=group />
    }
    .into_any()
}

/// Work that a page keeps by itself, until the reader does something else there.
struct Latest {
    title: String,
    url: String,
    /// In milliseconds since the Unix epoch.
    saved_at: u64,
}

fn last_runs() -> AnyView {
    let library = expect_context::<Library>();
    latest_work("Your last run in each lab", move || {
        study_store::with(|doc| {
            let known = doc.last_runs().filter(|(lab, _)| has_card(&library.contents.labs, lab));
            Vec::from_iter(known.map(|(lab, run)| Latest {
                title: notebook_entry::page_title(&library, Route::Lab(lab)),
                url: Route::Lab(lab).at(&format!("{FRAGMENT_PREFIX}{}", run.value)),
                saved_at: run.at,
            }))
        })
    })
}

fn has_card(cards: &[hb_book::PageCard], slug: &str) -> bool {
    cards.iter().any(|card| card.slug == slug)
}

fn designs_in_progress() -> AnyView {
    let contents = expect_context::<Library>().contents;
    latest_work("Designs in progress", move || {
        study_store::with(|doc| {
            Vec::from_iter(contents.designs.iter().filter_map(|card| {
                let design =
                    doc.saved_design(&card.slug).filter(|saved| !saved.value.is_empty())?;
                let url = Route::DesignChallenge(&card.slug).url();
                Some(Latest { title: card.title.clone(), url, saved_at: design.at })
            }))
        })
    })
}

/// Renders links to what `list` returns, latest first, unless that's nothing.
fn latest_work(
    heading: &'static str,
    list: impl Fn() -> Vec<Latest> + Send + Sync + 'static,
) -> AnyView {
    let row = |Latest { title, url, saved_at }| {
        view! {
            <li>
                <a href=url>
                    <strong>{title}</strong>
                    " "
                    <small>{move || clock::age(saved_at)}</small>
                </a>
            </li>
        }
    };
    let is_hydrated = form::hydrated();
    let section = move || {
        let mut work = if is_hydrated.get() { list() } else { Vec::new() };
        work.sort_by_key(|latest| std::cmp::Reverse(latest.saved_at));
        (!work.is_empty()).then(|| {
            view! {
                <h2>{heading}</h2>
                <ul class="link-rows latest-work">{work.into_iter().map(row).collect_view()}</ul>
            }
        })
    };
    section.into_any()
}
