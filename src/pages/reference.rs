//! Reference pages: learning paths, the concept map, the formula sheet, and the reading list. Their
//! content comes entirely from the book's build.

use std::sync::Arc;

use leptos::prelude::*;
use leptos_router::hooks::use_params_map;

use super::chapter::Outline;
use super::head::page_title;
use super::library::{Library, LoadState, PageContent, take_initial};
use super::markup::HtmlBlock;
use super::not_found::NotFoundPage;
use super::text;
use hb_book::Page;
use hb_kit::site::navigation::notify_when_ready;

/// The page at `/<slug>/`.
#[component]
pub fn ReferencePage() -> impl IntoView {
    let library = expect_context::<Library>();
    let params = use_params_map();
    let embedded = StoredValue::new(library.take_embedded(|content| match content {
        PageContent::Page(page) => Some(Arc::new(page.clone())),
        _ => None,
    }));
    let state = Memo::new(move |_| {
        let slug = params.read().get("page").unwrap_or_default();
        take_initial(embedded, |page: &Page| page.card.slug == slug).or_else(|| library.page(&slug))
    });
    notify_when_ready(move || match state.get() {
        Some(LoadState::Ready(page)) => Some(page_title(&page.card.title)),
        _ => None,
    });
    move || match state.get() {
        Some(LoadState::Ready(page)) => view! { <ReferenceView page /> }.into_any(),
        Some(LoadState::Loading) => {
            view! { <p class="page muted" role="status">"Loading the page…"</p> }.into_any()
        }
        Some(LoadState::Failed(error)) => {
            view! { <p class="page" role="alert">{error}</p> }.into_any()
        }
        None => view! { <NotFoundPage /> }.into_any(),
    }
}

#[component]
fn ReferenceView(page: Arc<Page>) -> impl IntoView {
    let url = format!("{}/", page.card.slug);
    let outline = text::outline(&url, &page.outline, &[], "").into_string();
    let sources = match page.sources.as_slice() {
        [] => String::new(),
        sources => text::sources(sources, &url).into_string(),
    };
    view! {
        <div class="chapter">
            {(!page.outline.is_empty()).then(|| view! { <Outline items=outline /> })}
            <article class="chapter-text reference-page">
                <header class="chapter-head">
                    <h1 tabindex="-1">{page.card.title.clone()}</h1>
                    <p class="lead">{page.card.description.clone()}</p>
                </header>
                <HtmlBlock markup=page.text.clone() class="prose" />
                <div inner_html=sources></div>
            </article>
        </div>
    }
}
