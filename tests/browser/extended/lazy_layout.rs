//! Tests that lazy section layout has no visible effect.

use crate::extended::fonts::FONTS_LOADED;
use crate::support::session::{Session, browser};
use crate::support::site;

/// An expression for whether every section has been laid out.
const LAYOUT_DONE: &str = "!document.querySelector('.chapter-body > :not([data-laid])')";

/// An expression for the last heading in the chapter text that isn't folded.
const LAST_HEADING: &str = "[...document.querySelectorAll('.chapter-body > .prose > h2')].at(-1)";

/// Returns an expression for the last heading's distance from the top of the viewport.
fn last_heading_top() -> String {
    format!("Math.round({LAST_HEADING}.getBoundingClientRect().top)")
}

async fn last_heading_id(session: &Session) -> String {
    session.eval_string(&format!("{LAST_HEADING}.id")).await
}

/// Waits until layout is complete and the page has scrolled to the last heading.
async fn wait_until_at_last_heading(session: &Session) {
    session.wait_until("layout is complete", LAYOUT_DONE).await;
    let is_at_top = format!("scrollY > 1000 && {0} >= 0 && {0} <= 40", last_heading_top());
    session.wait_until("the heading is at the top", &is_at_top).await;
}

/// Opens the chapter and lets the page decide which sections to lay out.
async fn open_without_forcing_layout(session: &Session) {
    session.goto(&session.url(&site::chapter_path())).await;
    session.wait_for_hydration().await;
}

#[test]
fn layout_stays_ahead_of_viewport_without_shifting() {
    browser().run_test(|session| async move {
        open_without_forcing_layout(&session).await;
        let first_pending_top = "document.querySelector('.chapter-body > :not([data-laid])')\
            ?.getBoundingClientRect().top";
        let is_ahead = format!("{first_pending_top} > 2 * innerHeight");
        session.expect("distant sections are not laid out yet", &is_ahead).await;

        // Emulate a browser without scroll anchoring.
        session.execute("document.documentElement.style.overflowAnchor = 'none'").await;
        let jump =
            "window.place = [...document.querySelectorAll('.chapter-body > .prose')].at(-12);
            scrollBy(0, place.getBoundingClientRect().top + 1);";
        session.execute(jump).await;
        // The browser lays out whatever enters the viewport on its own.
        session.wait_for_paint().await;
        session.execute("window.before = place.getBoundingClientRect().top").await;

        session
            .wait_until(
                "sections up to the viewport are laid out",
                &format!("!({first_pending_top} <= 2 * innerHeight)"),
            )
            .await;
        session
            .expect(
                "the content did not shift",
                "Math.abs(place.getBoundingClientRect().top - before) < 2",
            )
            .await;
    });
}

#[test]
fn lazy_and_eager_layout_have_same_height() {
    browser().run_test(|session| async move {
        // A first visit keeps the fallback font's line breaks, which can change a section's height.
        session.open("/about/").await;
        session.wait_until("the fonts are loaded", FONTS_LOADED).await;

        let heights = "JSON.stringify([...document.querySelectorAll('.chapter-body > *')]\
            .map(e => e.offsetHeight))";
        session.open(&site::chapter_path()).await;
        session.wait_until("layout is complete", LAYOUT_DONE).await;
        let lazy_heights = session.eval_string(heights).await;
        session.open(&format!("{}#sources", site::chapter_path())).await;
        session.reload().await;
        session.wait_until_ready().await;
        session.wait_until("layout is complete", LAYOUT_DONE).await;
        assert_eq!(session.eval_string(heights).await, lazy_heights);
    });
}

#[test]
fn scrolls_to_anchor_from_any_entry_point() {
    browser().run_test(|session| async move {
        session.open(&site::chapter_path()).await;
        let anchor = last_heading_id(&session).await;
        let url = format!("{}#{anchor}", site::chapter_path());

        // Reach the anchor by a full page load, from within the page, and by a link on another
        // page.
        session.open("/about/").await;
        session.open(&url).await;
        wait_until_at_last_heading(&session).await;

        open_without_forcing_layout(&session).await;
        session.click(&format!(".outline a[href$='#{anchor}']")).await;
        wait_until_at_last_heading(&session).await;

        session.open("/about/").await;
        let link = serde_json::json!(url.trim_start_matches('/'));
        session
            .execute(&format!(
                "const link = document.createElement('a');
                 link.href = {link};
                 link.id = 'there';
                 link.textContent = 'there';
                 document.querySelector('main').prepend(link)"
            ))
            .await;
        session.click("#there").await;
        session.wait_until("the chapter appears", &format!("{LAST_HEADING} !== undefined")).await;
        wait_until_at_last_heading(&session).await;
    });
}

#[test]
fn reload_restores_scroll_position() {
    browser().run_test(|session| async move {
        session.open(&site::chapter_path()).await;
        session.wait_until("layout is complete", LAYOUT_DONE).await;
        session.execute(&format!("{LAST_HEADING}.scrollIntoView({{behavior: 'instant'}})")).await;
        let before = session.eval(&last_heading_top()).await.as_i64().expect("a number");

        session.reload().await;
        session.wait_until_ready().await;
        session.wait_until("layout is complete", LAYOUT_DONE).await;
        session
            .wait_until(
                "the scroll position is restored",
                &format!("Math.abs({} - {before}) <= 2", last_heading_top()),
            )
            .await;
    });
}

#[test]
fn prefetches_next_chapter_at_end_of_page() {
    browser().run_test(|session| async move {
        session.open(&site::chapter_path()).await;
        let chapters = &site::book().contents.chapters;
        let index = chapters
            .iter()
            .position(|card| site::chapter_path().contains(&card.slug))
            .expect("the chapter should be in the table of contents");
        let next = &chapters[index + 1].slug;
        let is_fetched = format!(
            "performance.getEntriesByType('resource')\
             .some(entry => entry.name.includes('/data/{next}-'))"
        );
        session.expect("the next chapter was not fetched yet", &format!("!({is_fetched})")).await;
        session
            .execute("document.querySelector('.chapter-nav').scrollIntoView({behavior: 'instant'})")
            .await;
        session.wait_until("the next chapter is prefetched", &is_fetched).await;
    });
}
