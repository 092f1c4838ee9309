//! Back, Forward, and reload return to the same place.

use axum::http::StatusCode;
use fantoccini::key::Key;
use serde_json::json;

use crate::support::session::{Session, browser};
use crate::support::test_server::TestServer;

const CHAPTER: &str = "/chapter/replication/";

/// An init script that never answers the fetches that match `sessionStorage.stalled`, if it's set.
const STALL_FETCHES: &str = "const stalled = sessionStorage.stalled;
    const realFetch = fetch;
    window.fetch = (url, options) => stalled && new RegExp(stalled).test(url)
        ? new Promise(() => {})
        : realFetch(url, options);";

/// An init script that lists in `window.tops` where the element that matches
/// `sessionStorage.watched` was in each frame.
const RECORD_FRAMES: &str = "window.tops = [];
    const record = () => requestAnimationFrame(() => {
        record();
        const watched = document.querySelector(sessionStorage.watched ?? 'none');
        if (!watched) return;
        // This reports after layout, and after the page's own observer.
        const observer = new ResizeObserver(() => {
            observer.disconnect();
            if (watched.isConnected) tops.push(Math.round(watched.getBoundingClientRect().top));
        });
        observer.observe(document.documentElement);
    });
    record();";

/// An init script that makes ten seconds pass for each real one.
const FAST_CLOCK: &str = "const realNow = Date.now;
    Date.now = () => realNow() + Math.round(9 * performance.now());";

/// Follows a link without scrolling to it.
async fn follow_link(session: &Session, url: &str) {
    let script = "document.body
        .appendChild(Object.assign(document.createElement('a'), { href: arguments[0] })).click()";
    session.eval_with(script, vec![json!(url)]).await;
}

async fn wait_for_heading(session: &Session, heading: &str) {
    session.wait_for_text("main h1", heading).await;
}

fn top_of(selector: &str) -> String {
    format!("document.querySelector({})?.getBoundingClientRect().top", json!(selector))
}

/// Scrolls an element to 100 pixels below the top of the window.
async fn scroll_to(session: &Session, selector: &str) {
    session.execute(&format!("scrollBy(0, {} - 100)", top_of(selector))).await;
    session.wait_for_paint().await;
}

/// Waits until an element is where [`scroll_to`] put it.
async fn wait_until_at(session: &Session, selector: &str) {
    let is_there = format!("Math.abs({} - 100) <= 2", top_of(selector));
    session.wait_until("the page is at the same place", &is_there).await;
}

async fn expect_no_jump(session: &Session) {
    session.wait_for_paint().await;
    let tops = session.eval("[...new Set(tops.splice(0))]").await;
    let tops: Vec<i64> = serde_json::from_value(tops).unwrap();
    assert!(!tops.is_empty() && tops.iter().all(|top| (98..=102).contains(top)), "{tops:?}");
}

async fn expect_open_sections(session: &Session, expected: &[usize]) {
    let open = "[...document.querySelectorAll('.deeper')]
        .flatMap((section, index) => section.open ? [index] : [])";
    assert_eq!(session.eval(open).await, json!(expected));
}

#[test]
fn the_place_and_open_sections_win_over_an_old_anchor() {
    browser().with_script(RECORD_FRAMES).run_test(|session| async move {
        let paragraph = ".deeper + .deeper .prose > p";
        session.open(CHAPTER).await;
        session.click(".outline li:nth-child(2) a").await;
        session.wait_until("the address has an anchor", "location.hash").await;
        session.click(".deeper + .deeper > summary").await;
        session.wait_until_ready().await;
        scroll_to(&session, paragraph).await;

        follow_link(&session, "glossary/").await;
        wait_for_heading(&session, "Glossary").await;
        session.execute(&format!("sessionStorage.watched = '{paragraph}'")).await;
        session.back().await;
        wait_until_at(&session, paragraph).await;
        expect_open_sections(&session, &[1]).await;
        expect_no_jump(&session).await;

        session.reload().await;
        expect_open_sections(&session, &[1]).await;
        expect_no_jump(&session).await;
        session.find(".outline a[aria-current]").await;

        // The entry before the anchor has the same page, and its own record.
        session.back().await;
        session.wait_until("the page is at its top", "scrollY === 0").await;
        expect_open_sections(&session, &[]).await;
        session.forward().await;
        wait_until_at(&session, paragraph).await;

        // Once the reader scrolls, a change of the page's height doesn't bring them back.
        session.execute("scrollBy(0, -300)").await;
        session.wait_for_paint().await;
        session.execute("document.body.style.paddingBottom = '50px'").await;
        session.wait_for_paint().await;
        let has_stayed = format!("Math.abs({} - 400) <= 2", top_of(paragraph));
        session.expect("the page stays where the reader scrolled", &has_stayed).await;
    });
}

#[test]
fn an_answer_that_loads_late_is_open_after_a_reload() {
    browser().run_test(|session| async move {
        let question = ".bank-question#how-raft-works";
        session.set_viewport(1366, 650).await;
        session.open("/questions/").await;
        session.click(&format!("{question} summary")).await;
        session.find(&format!("{question} .answer")).await;
        scroll_to(&session, &format!("{question} .answer")).await;
        let topics = "document.querySelector('.bank-topics')";
        session.execute(&format!("{topics}.scrollTop = 40")).await;
        session.wait_for_paint().await;

        session.reload().await;
        wait_until_at(&session, &format!("{question}[open] .answer")).await;
        session
            .expect("the topics are where they were", &format!("{topics}.scrollTop === 40"))
            .await;
    });
}

/// Goes Back or Forward without waiting. The driver's own commands can fail if the page responds by
/// reloading.
async fn traverse(session: &Session, steps: i8) {
    session.execute(&format!("setTimeout(() => history.go({steps}))")).await;
}

#[test]
fn back_and_forward_work_while_a_reloaded_page_loads() {
    browser().with_script(STALL_FETCHES).run_test(|session| async move {
        // Neither bundle, only the labs bundle, and the page bundle without the page's chunk.
        for (page, content, stalled) in [
            ("lab/quorum/", ".lab-page", "wasm"),
            ("lab/quorum/", ".lab-page", "page-.*wasm"),
            ("practice/", "main .practice", "page-practice"),
        ] {
            session.open("/about/").await;
            follow_link(&session, page).await;
            session.find(content).await;
            session.execute(&format!("sessionStorage.stalled = '{stalled}'")).await;
            session.start_reload().await;

            traverse(&session, -1).await;
            wait_for_heading(&session, "About").await;
            traverse(&session, 1).await;
            session.wait_until("the later page is back", "!document.title.includes('About')").await;

            session.execute("sessionStorage.stalled = ''").await;
            session.open("/glossary/").await;
        }
    });
}

#[test]
fn a_bundle_that_arrives_after_back_does_not_hydrate_the_wrong_page() {
    let release_on_back = "const realFetch = fetch;
        const hasGoneBack = new Promise(resolve => addEventListener('popstate', resolve, true));
        const isHeld = sessionStorage.held;
        sessionStorage.held = '';
        window.fetch = (url, options) =>
            isHeld ? hasGoneBack.then(() => realFetch(url, options)) : realFetch(url, options);";
    browser().with_script(release_on_back).run_test(|session| async move {
        session.open(CHAPTER).await;
        follow_link(&session, "lab/quorum/").await;
        session.find(".lab-page").await;
        session.execute("sessionStorage.held = 'yes'").await;
        session.start_reload().await;

        traverse(&session, -1).await;
        session.find("html[data-ready]:not([data-trapped]) .chapter-body").await;
    });
}

#[test]
fn on_a_phone_back_closes_what_covers_the_page() {
    browser().run_test(|session| async move {
        let is_covered = "document.querySelector('dialog[open], .menu[open], .is-presenting')";
        let is_uncovered = format!("!{is_covered}");
        session.set_viewport(390, 664).await;
        session.open("/about/").await;

        for (page, opener) in [
            ("lab/quorum/", "[data-command=full-screen]"),
            ("formulas/", ".menu > summary"),
            ("glossary/", ".search-button"),
        ] {
            session.execute("document.activeElement.blur()").await;
            follow_link(&session, page).await;
            session.find("main h1:focus").await;
            session.wait_until_ready().await;
            session.click(opener).await;
            session.wait_until("the page is covered", is_covered).await;
            session.back().await;
            session.wait_until("Back uncovers the page", &is_uncovered).await;
            assert_eq!(session.current_url().await, session.url(page));
        }

        // A result takes the place of search's entry.
        session.click(".search-button").await;
        session.find("dialog input:focus").await;
        session.press("lamport clock").await;
        session.click(".search-hit").await;
        session.wait_until("the result opens", "location.hash").await;
        session.back().await;
        session.wait_until("one Back leaves the result", "!location.hash").await;
        wait_for_heading(&session, "Glossary").await;

        session.click(".search-button").await;
        session.find("dialog input:focus").await;
        session.press_key(Key::Escape).await;
        session.wait_until("Escape closes search", &is_uncovered).await;
        session.back().await;
        let has_left = "location.pathname.endsWith('/formulas/')";
        session.wait_until("one Back leaves the page", has_left).await;
    });
}

#[test]
fn a_page_that_renders_at_once_sees_its_own_history_entry() {
    browser().run_test(|session| async move {
        let is_kept = "sessionStorage[`happens-before.arrival ${history.state.id} replication`]";
        session.open("/about/").await;
        // The chapter is in memory the second time.
        for _ in 0..2 {
            follow_link(&session, "chapter/replication/").await;
            session.find(".chapter h1:focus").await;
            session.wait_until("the chapter has used its entry's ID", is_kept).await;
            follow_link(&session, "about/").await;
            wait_for_heading(&session, "About").await;
        }
    });
}

#[test]
fn stopping_at_a_figure_saves_the_position() {
    browser().with_script(FAST_CLOCK).run_test(|session| async move {
        session.open(CHAPTER).await;
        session
            .execute(
                "[...document.querySelectorAll('.chapter-body > .inline-lab-frame')].at(-1)
                    .scrollIntoView({ block: 'center' })",
            )
            .await;
        let is_saved = "localStorage['happens-before/positions/replication']";
        session.wait_until("the position is saved", is_saved).await;

        session.reload().await;
        session
            .expect("the chapter offers nothing new", "!document.querySelector('.resume a')")
            .await;

        session.open("/").await;
        session.wait_for_text(".resume-link", "Continue").await;
    });
}

#[test]
fn after_a_release_a_link_loads_its_page() {
    let server = TestServer::new("/");
    browser().with_base_url(server.url).allow_console_messages().run_test(|session| async move {
        session.open("/about/").await;
        server.set_fault(|path, response| {
            if path.starts_with("/data/replication") {
                *response.status_mut() = StatusCode::NOT_FOUND;
                response.body_mut().clear();
            } else if path.ends_with('/') {
                let page = String::from_utf8_lossy(response.body())
                    .replace("content=\"code-editor-", "content=\"code-editor-0");
                *response.body_mut() = page.into();
            }
        });

        follow_link(&session, "chapter/replication/").await;
        session.find(".chapter-body").await;
        assert_eq!(session.current_url().await, session.url(CHAPTER));
        session.back().await;
        wait_for_heading(&session, "About").await;
    });
}

#[test]
fn back_works_while_a_field_is_half_typed() {
    browser().run_test(|session| async move {
        session.open("/about/").await;
        session.execute("document.querySelector(`a[href='group/']`).click()").await;
        session.click("[data-command=empty-meeting]").await;

        session.click("[data-set=minutes]").await;
        session.press("1").await;
        session.back().await;

        session.wait_for_text("main", "Self-hosting").await;
        session.expect("the page still works", "!document.querySelector('.trap-notice')").await;
    });
}
