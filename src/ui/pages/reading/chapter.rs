//! The chapter page: header, outline, text with interactive blocks, and navigation.

use std::sync::Arc;

use leptos::html::{Details, Div, Nav};
use leptos::prelude::*;
use leptos_router::hooks::use_params_map;
use maud::html;

use super::interactive::{InteractiveBlocks, copy_listing};
use super::position::{ResumeBanner, track_reading};
use super::print::PrintOptions;
use super::read_marks::MarkAsRead;
use crate::shared::head::{self, DESIGNS_TITLE};
use crate::shared::library::{Library, LoadState, PageContent, take_initial};
use crate::shared::markup::HtmlBlock;
use crate::shared::not_found::NotFoundPage;
use crate::shared::notebook_entry::add_note_button;
use crate::shared::{report, text};
use hb_book::{Chapter, ChapterCard, Prerequisite};
use hb_components::dom::{events, focus, preferences, query, viewport};
use hb_components::hydrate::hydration_boundary::HydrationBoundary;
use hb_components::site::navigation::notify_when_ready;
use hb_components::site::next_activity::{NextActivity, NextLink};
use hb_route::Route;

/// The anchors and titles of the outline's links after those of the main text.
const TRAILING_SECTIONS: [(&str, &str); 4] = [
    (Chapter::DEEPER_ID, "Going deeper"),
    ("questions", "Interview questions"),
    ("sources", "Sources"),
    ("app", "Back to top"),
];

/// The narrowest window in which the outline is beside the text, in pixels. See `style/components/outline.css`.
const SIDE_OUTLINE_WIDTH: f64 = 960.0;

/// The page at `/chapter/<slug>/`.
#[component]
pub fn ChapterPage() -> impl IntoView {
    let library = expect_context::<Library>();
    let params = use_params_map();
    let slug = Memo::new(move |_| params.read().get("id").unwrap_or_default());
    let embedded = StoredValue::new(library.take_embedded(|content| match content {
        PageContent::Chapter(chapter) => Some(Arc::new(chapter.clone())),
        _ => None,
    }));
    let state = {
        let library = library.clone();
        Memo::new(move |_| {
            let slug = slug.get();
            take_initial(embedded, |chapter: &Chapter| chapter.card.slug == slug)
                .or_else(|| library.chapter(&slug))
        })
    };

    notify_when_ready(move || match state.get() {
        Some(LoadState::Ready(chapter)) => Some(head::page_title(&chapter.card.title)),
        _ => None,
    });
    move || match state.get() {
        Some(LoadState::Ready(chapter)) => view! { <ChapterView chapter /> }.into_any(),
        Some(LoadState::Loading) => {
            view! { <ChapterLoading card=library.card(&slug.get()).cloned() /> }.into_any()
        }
        Some(LoadState::Failed(error)) => error.page(),
        None => view! { <NotFoundPage /> }.into_any(),
    }
}

/// The placeholder shown while the chapter loads.
#[component]
fn ChapterLoading(card: Option<ChapterCard>) -> impl IntoView {
    let header = card.map(|card| view! { <ChapterHeader card /> });
    view! {
        <div class="chapter">
            <div class="chapter-text">
                {header} <p class="muted" role="status">
                    "Loading the chapter…"
                </p>
            </div>
        </div>
    }
}

/// A chapter that has loaded, beside its outline.
#[component]
fn ChapterView(chapter: Arc<Chapter>) -> impl IntoView {
    let slug = chapter.card.slug.clone();
    let page = Route::Chapter(&slug).url();
    let mut parts = chapter.outline.split(|heading| heading.id == Chapter::DEEPER_ID);
    let outline =
        text::outline(&page, parts.next().unwrap_or_default(), &TRAILING_SECTIONS, Some(&slug))
            .into_string();
    track_reading(Some(&slug));

    view! {
        <div class="chapter">
            <Outline items=outline />
            <article class="chapter-text">
                <HydrationBoundary>
                    <ChapterHeader card=chapter.card.clone() />
                    <ResumeBanner chapter=slug.clone() />
                    <Body html=text::chapter(&chapter) />
                    <NextLink fallback=next_chapter(&slug) />
                    <Prerequisites prerequisites=chapter.prerequisites.clone() />
                    <Body html=text::after_main_text(&chapter) />
                    <MarkAsRead chapter=slug.clone() />
                    <HtmlBlock markup=chapter.notes.clone() class="notes" />
                    <PrintOptions title=format!(
                        "{}. {}",
                        chapter.card.number,
                        chapter.card.title,
                    ) />
                    <ChapterNav slug />
                </HydrationBoundary>
            </article>
        </div>
    }
}

/// A part of the chapter's static HTML, with its interactive blocks attached.
#[component]
fn Body(html: String) -> impl IntoView {
    let body = NodeRef::<Div>::new();
    let blocks = InteractiveBlocks::new(body);
    view! {
        <div
            class="chapter-body"
            node_ref=body
            inner_html=html
            on:click=|event| copy_listing(&event)
            on:change=move |event| blocks.on_change(&event)
            on:focusin=move |event| blocks.on_focus(&event)
        ></div>
    }
}

/// Returns the chapter after this one or, at the end of the book, the designs.
fn next_chapter(slug: &str) -> NextActivity {
    match expect_context::<Library>().neighbors(slug) {
        (_, Some(next)) => {
            NextActivity::new("Next chapter", &next.title, &Route::Chapter(&next.slug).url())
        }
        (_, None) => NextActivity::new("Next", DESIGNS_TITLE, &Route::Designs.url()),
    }
}

#[component]
fn ChapterHeader(card: ChapterCard) -> impl IntoView {
    view! {
        <header class="chapter-head">
            <p class="book-name">{head::BOOK_TITLE}</p>
            <p class="chapter-number">
                {format!("Chapter {} · {} min", card.number, card.reading_minutes)}
            </p>
            <h1 tabindex="-1">{card.title.clone()}</h1>
            <p class="lead">{card.question.clone()}</p>
        </header>
    }
}

/// Links to the prerequisite chapters, skipping any that aren't written yet.
#[component]
fn Prerequisites(prerequisites: Vec<Prerequisite>) -> impl IntoView {
    let links: Vec<_> = prerequisites
        .into_iter()
        .filter_map(|need| need.title.map(|title| (need.slug, title)))
        .map(|(slug, title)| {
            view! {
                <span>
                    <a href=Route::Chapter(&slug).url()>{title}</a>
                </span>
            }
        })
        .collect();
    (!links.is_empty()).then(|| {
        view! {
            <nav class="prerequisites note" aria-label="Background">
                <p>"This chapter builds on: "{links}</p>
            </nav>
        }
    })
}

/// The page outline.
///
/// On wide screens it sits beside the text and the stylesheet keeps it expanded. On narrow screens
/// it is a collapsed bar that stays at the top of the window.
#[component]
pub fn Outline(
    /// The page's headings, as rendered by `text::outline`.
    items: String,
) -> impl IntoView {
    let list = NodeRef::<Details>::new();
    let items =
        items + &html! { li { (add_note_button()) } li { (report::button("")) } }.into_string();
    // Beside the text, it covers nothing.
    let covers_text = || viewport::window_size().0 < SIDE_OUTLINE_WIDTH;
    let close = move |event: leptos::ev::MouseEvent| {
        let link = events::target(&event).and_then(|target| query::closest(&target, "a"));
        if let Some(list) = list.get_untracked().filter(|_| covers_text() && link.is_some()) {
            list.set_open(false);
        }
    };

    Effect::new(move |_| {
        events::on_window(leptos::ev::keydown, move |event| {
            let list = list.get_untracked().filter(|list| list.open() && covers_text());
            if let Some(list) = list.filter(|_| event.key() == "Escape") {
                list.set_open(false);
                focus::move_to_selector(".outline summary");
            }
        });
    });

    view! {
        <nav class="outline nav-links" aria-label="On this page">
            <details class="fold" node_ref=list>
                <summary>"On this page"</summary>
                <ol role="list" inner_html=items on:click=close></ol>
            </details>
        </nav>
    }
}

/// Links to the previous and next chapters.
#[component]
fn ChapterNav(slug: String) -> impl IntoView {
    let library = expect_context::<Library>();
    let (prev, next) = library.neighbors(&slug);
    let nav = NodeRef::<Nav>::new();
    prefetch_next(nav, library, next.as_ref().map(|card| card.slug.clone()));

    let link = |card: ChapterCard, class: &'static str, label: &'static str| {
        view! {
            <p class=class>
                <span class="note">{label}</span>
                <a href=Route::Chapter(&card.slug).url()>{card.title}</a>
            </p>
        }
    };

    view! {
        <nav class="chapter-nav" node_ref=nav aria-label="Previous and next chapters">
            {prev.map(|card| link(card, "before", "Previous chapter"))}
            {next.map(|card| link(card, "after", "Next chapter"))}
            <p class="up">
                <a href=Route::Home.at("chapters")>"All chapters"</a>
            </p>
        </nav>
    }
}

/// Prefetches the next chapter when the reader reaches the end of this one.
fn prefetch_next(nav: NodeRef<Nav>, library: Library, next: Option<String>) {
    let is_near = RwSignal::new(false);
    Effect::new(move |_| {
        if let Some(nav) = nav.get().filter(|_| !preferences::prefers_reduced_data()) {
            viewport::watch_near(&nav, "0px", is_near);
        }
    });
    Effect::new(move |_| {
        if let Some(next) = next.as_ref().filter(|_| is_near.get()) {
            library.prefetch_chapter(next);
        }
    });
}
