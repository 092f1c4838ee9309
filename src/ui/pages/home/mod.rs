//! The home page: an introduction with an interactive figure, entry points, and the table of
//! contents.

use std::sync::Arc;

use leptos::prelude::*;

use super::chapter::chapter_link;
use super::design;
use super::lab::LabContainer;
use super::layout::chapter_url;
use super::library::{Library, LoadState, PageContent, take_initial};
use super::practice;
use super::print::WHOLE_BOOK_URL;
use super::reading_position::ContinueReading;
use super::text;
use hb_book::Page;
use hb_components::hydrate::hydration_boundary::HydrationBoundary;
use hb_components::site::navigation::notify_when_ready;
use hb_components::site::run_url::lesson_url;
use hb_components::site::{clock, study_store};

/// The labs that the page links to: each one's ID, its title, and something to try.
const FEATURED_LABS: [(&str, &str, &str); 4] = [
    ("hash-ring", "Consistent hashing", "Add a server and see which keys move."),
    ("saga", "Sagas", "Fail a step and watch the compensations."),
    ("quorum", "Quorums", "Fix a stale read by resizing the quorums."),
    ("raft", "Raft", "Isolate the leader and force an election."),
];

/// The chapter that assumes no background.
const FIRST_STEPS: &str = "one-server-to-many-regions";

/// The page at `/`.
#[component]
pub fn HomePage() -> impl IntoView {
    let library = expect_context::<Library>();
    let contents = library.contents.clone();
    let title = contents.title.clone();
    let figure = opening_figure(&library);
    // The scroll position can only be restored once the figure has taken up its space.
    notify_when_ready(move || (!matches!(figure.get(), LoadState::Loading)).then(|| title.clone()));
    let contents_html = text::contents_and_reference(&contents).into_string();
    let first_chapter = contents.chapters.first().map(|first| chapter_url(&first.slug));
    let plan = || practice::countdown().unwrap_or_else(|| "Interview plan".to_owned());
    view! {
        <div class="home">
            <section class="hero">
                <div class="cover-words">
                    <h1 tabindex="-1">{contents.title.clone()}</h1>
                    <p class="lead">{contents.subtitle.clone()}</p>
                    <HydrationBoundary><ContinueReading /></HydrationBoundary>
                    <nav class="home-actions link-cards" aria-label="Get started">
                        <a href=first_chapter><strong>"Read"</strong>" "{format!("{} chapters", contents.chapters.len())}<span>", from clocks to consensus"</span></a>
                        <a href="labs/"><strong>"Run"</strong>" "{format!("{} simulations", contents.labs.len())}<span>", each with a short lesson"</span></a>
                        <a href=design::URL><strong>"Design"</strong>" "{format!("{} problems", contents.walkthroughs.len())}<span>", from Dropbox to Uber"</span></a>
                        <HydrationBoundary><a href=practice::URL><strong>"Practice"<DueCount /></strong>" "{plan}<span>", with mock interviews"</span></a></HydrationBoundary>
                    </nav>
                </div>
                <div class="hero-demo">
                    <p>
                        "Ben writes last, so his price should win. "
                        "Now set Server A’s clock ahead."
                    </p>
                    // Omit the figure if it fails to load.
                    {move || match figure.get() {
                        LoadState::Ready(page) => view! { <LabContainer page class="cover-figure" /> }.into_any(),
                        _ => ().into_any(),
                    }}
                </div>
                <nav class="home-labs link-cards" aria-label="Featured labs">
                    {FEATURED_LABS.map(|(id, title, task)| view! { <a href=lesson_url(id)><strong>{title}</strong>" "{task}</a> })}
                </nav>
            </section>
            <p class="home-beginners">
                "New to system design? Start with "{chapter_link(FIRST_STEPS)}"."<br />
                <a href="code/">"Coding exercises"</a>" let you write the protocols yourself."
            </p>
            <nav id="chapters" class="contents" aria-label="Contents" inner_html=contents_html></nav>
            <p class="home-end"><a href=WHOLE_BOOK_URL rel="external">"The whole book on one printable page"</a></p>
        </div>
    }
}

/// The number of cards due for review. Its space is reserved from the start.
#[component]
pub fn DueCount() -> impl IntoView {
    // SSR has no clock and no cards.
    let due =
        || {
            study_store::with(|doc| {
                if doc.cards.is_empty() { 0 } else { doc.cards_due(clock::local_time()) }
            })
        };
    view! {
        <span class="due">{move || match due() {
            0 => String::new(),
            due => format!(" {due} due"),
        }}</span>
    }
}

/// Loads the book's opening figure.
fn opening_figure(library: &Library) -> Memo<LoadState<Page>> {
    let embedded = StoredValue::new(library.take_embedded(|content| match content {
        PageContent::Page(page) => Some(Arc::new(page.clone())),
        _ => None,
    }));
    let library = library.clone();
    Memo::new(move |_| take_initial(embedded, |_: &Page| true).unwrap_or_else(|| library.home()))
}
