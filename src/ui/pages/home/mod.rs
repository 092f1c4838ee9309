//! The home page: where to start, the main labs, the site's other sections, and the table of
//! contents.

mod demo;

pub use demo::figure_id;

use leptos::prelude::*;
use maud::html;

use self::demo::Demo;
use crate::layout::chapter_url;
use crate::library::Library;
use crate::print::WHOLE_BOOK_URL;
use crate::reading_position::ContinueReading;
use crate::site_section::SiteSection;
use crate::{flashcards, practice, text};
use hb_components::hydrate::hydration_boundary::HydrationBoundary;
use hb_components::site::navigation::notify_when_ready;
use hb_components::site::{clock, study_store};
use hb_study::Document;

/// A card that introduces a section of the site with one example.
struct SectionCard {
    section: SiteSection,
    about: &'static str,
    example: &'static str,
    example_url: &'static str,
}

const SECTION_CARDS: [SectionCard; 4] = [
    SectionCard {
        section: SiteSection::Questions,
        about: "What interviewers ask, with answers that you can say in a minute.",
        example: "How does Raft work?",
        example_url: "question/how-raft-works/",
    },
    SectionCard {
        section: SiteSection::Designs,
        about: "Watch each design fail under load, and then fix it.",
        example: "Design Dropbox",
        example_url: "walkthrough/file-sync/",
    },
    SectionCard {
        section: SiteSection::Coding,
        about: "Write a node, and replay the run that breaks it.",
        example: "Implement broadcast",
        example_url: "code/broadcast/",
    },
    SectionCard {
        section: SiteSection::StudyGroup,
        about: "Meetings for the projector, on this book or on DDIA.",
        example: "See the courses",
        example_url: SiteSection::StudyGroup.url(),
    },
];

/// The page at `/`.
#[component]
pub fn HomePage() -> impl IntoView {
    let contents = expect_context::<Library>().contents;
    let title = contents.title.clone();
    notify_when_ready(move || Some(title.clone()));

    let first_chapter = contents.chapters.first().map(|first| chapter_url(&first.slug));
    let chapters = text::contents(&contents).into_string();
    let reference = text::reference_links(&contents).into_string();

    view! {
        <div class="home">
            <div class="hero">
                <div>
                    <h1 tabindex="-1">"Learn distributed systems by breaking them"</h1>
                    <p class="lead">
                        "A free textbook where you skew the clocks, crash the leader, and see what \
                         happens."
                    </p>
                    <HydrationBoundary>
                        <ContinueReading />
                    </HydrationBoundary>
                    <p class="home-actions">
                        <a class="button primary" href=first_chapter>
                            "Start reading"
                        </a>
                        <a class="button" href=practice::URL>
                            "Prepare for an interview"
                        </a>
                    </p>
                    <HydrationBoundary>
                        <Reminders />
                    </HydrationBoundary>
                </div>
                <Demo />
            </div>
            <div class="home-cards" inner_html=section_cards()></div>
            <nav id="chapters" class="contents" aria-label="Chapters" inner_html=chapters></nav>
            <nav class="home-reference" aria-label="Reference">
                <div inner_html=reference></div>
                <a href=WHOLE_BOOK_URL rel="external">
                    "The whole book on one printable page"
                </a>
            </nav>
        </div>
    }
}

/// The days until the reader's interview, and a link to the flashcards if there are some to
/// review. Its space is reserved from the start.
#[component]
fn Reminders() -> impl IntoView {
    let countdown = || practice::countdown().map(|text| view! { <a href=practice::URL>{text}</a> });
    let flashcards = || {
        let text = match practice::flashcards_due() {
            // Counting the new cards would mean downloading the deck.
            0 if study_store::with(may_have_new_cards) => "Review flashcards".to_owned(),
            0 => return None,
            1 => "1 flashcard due".to_owned(),
            count => format!("{count} flashcards due"),
        };
        Some(view! { <a href=flashcards::URL>{text}</a> })
    };
    view! { <p class="home-reminders">{countdown}{flashcards}</p> }
}

fn may_have_new_cards(doc: &Document) -> bool {
    // SSR has no progress, and so never reads the clock.
    doc.has_read_anything() && !doc.has_reviewed_today(clock::local_time())
}

fn section_cards() -> String {
    let cards = html! {
        @for card in &SECTION_CARDS {
            section.card {
                h2 { a href=(card.section.url()) { (card.section.name()) } }
                p { (card.about) }
                a href=(card.example_url) { (card.example) }
            }
        }
    };
    cards.into_string()
}
