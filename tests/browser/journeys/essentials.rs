//! Tests for reading only a chapter's essentials, and for copying its listings.

use serde_json::json;

use crate::support::session::{Session, browser};

const CHAPTER: &str = "/chapter/consensus/";
/// A section that is not essential, and a definition in another one.
const SECTION: &str = "relatives";
const DEFINITION: &str = "flp-in-practice";

/// An expression for whether the text after a heading is on the page.
fn is_unfolded(heading: &str) -> String {
    format!("document.getElementById('{heading}').nextElementSibling.offsetHeight > 0")
}

async fn choose_essentials(session: &Session) {
    session.open(CHAPTER).await;
    session.click("[data-command=essentials]").await;
    session.wait_until("the section folds", &format!("!({})", is_unfolded(SECTION))).await;
}

/// Chromium notes each time that the page measures folded text, which it does to give wide tables
/// and formulas their tab stops in advance. Nothing else may be logged.
pub(super) async fn expect_no_errors(session: &Session) {
    let mut messages = session.console().await;
    messages.retain(|message| !message.contains("subtree hidden by content-visibility"));
    assert!(messages.is_empty(), "{messages:#?}");
}

#[test]
fn essentials_are_remembered_and_shorten_the_reading_time() {
    browser().allow_console_messages().run_test(|session| async move {
        let minutes = "parseInt(document.querySelector('.reading-time').textContent)";
        session.open(CHAPTER).await;
        let full = session.eval(minutes).await;
        choose_essentials(&session).await;
        session.reload().await;
        session.wait_until("the time is shorter", &format!("{minutes} < {full} / 2")).await;
        session.expect("the section is folded", &format!("!({})", is_unfolded(SECTION))).await;
        session.expect("the summary stays", &is_unfolded("at-a-glance")).await;
        session.click("[data-command=essentials]").await;
        session.wait_until("the section unfolds", &is_unfolded(SECTION)).await;
        session
            .expect("nothing is hidden", "!document.querySelector('[hidden=until-found]')")
            .await;
        expect_no_errors(&session).await;
    });
}

#[test]
fn headings_links_find_and_print_reach_folded_text() {
    browser().allow_console_messages().run_test(|session| async move {
        choose_essentials(&session).await;
        session.devtools("Emulation.setEmulatedMedia", json!({ "media": "print" })).await;
        session.expect("print has everything", &is_unfolded(SECTION)).await;
        session.devtools("Emulation.setEmulatedMedia", json!({ "media": "" })).await;

        session.click(&format!("#{SECTION} a")).await;
        session.wait_until("its heading unfolds it", &is_unfolded(SECTION)).await;

        for _ in 0..2 {
            session.click("[data-command=essentials]").await;
        }
        session.expect("the setting folds it again", &format!("!({})", is_unfolded(SECTION))).await;

        session.goto("about:blank").await;
        session.open(&format!("{CHAPTER}#{DEFINITION}")).await;
        let is_in_view = format!(
            "(box => box.height > 0 && box.top > -1 && box.top < innerHeight / 2)
             (document.getElementById('{DEFINITION}').getBoundingClientRect())"
        );
        session.wait_until("a link shows its target", &is_in_view).await;

        // WebDriver can't open the find bar, so send the event that it would.
        let text = format!("document.querySelector('#{SECTION} + [hidden=until-found]')");
        let is_searchable = format!("getComputedStyle({text}).display !== 'none'");
        session.expect("find in page can match folded text", &is_searchable).await;
        session
            .execute(&format!(
                "{text}.dispatchEvent(new Event('beforematch', {{ bubbles: true }}))"
            ))
            .await;
        session.wait_until("a match unfolds it", &is_unfolded(SECTION)).await;
        expect_no_errors(&session).await;
    });
}

#[test]
fn a_listing_is_copied_exactly_as_it_is_tested() {
    browser().run_test(|session| async move {
        session.open(CHAPTER).await;
        session
            .execute("navigator.clipboard.writeText = async text => { window.copied = text; }")
            .await;
        session.click("[data-command=copy-listing]").await;
        session.wait_for_text(".listing [role=status]", "Copied").await;
        let name = session
            .eval_string("document.querySelector('.listing-title > span').textContent")
            .await;
        let file = hb_tests::repo_root().join("content/listings").join(name);
        assert_eq!(session.eval_string("copied").await, std::fs::read_to_string(file).unwrap());
    });
}
