//! Tests for web font loading. On a first visit, fonts load after first paint without shifting any
//! text. On later visits, they load before it.

use serde_json::json;

use crate::support::session::{Session, browser};
use crate::support::site;
use crate::support::sweep::RECORD_LAYOUT_SHIFTS;

/// An expression for whether the fonts are loaded, so that the next page starts with them.
pub const FONTS_LOADED: &str = "localStorage.getItem('faces')";

/// A script that delays font loading until `releaseFonts` is called.
const DELAY_FONTS: &str =
    "const free = new Promise(go => window.releaseFonts = go), { load } = FontFace.prototype;
    FontFace.prototype.load = function () { return free.then(() => load.call(this)); };";

/// An expression for the position of each heading and paragraph in the viewport.
const TEXT_POSITIONS: &str = "[...document.querySelectorAll('main :is(h1, h2, h3, p)')]
    .filter(e => e.checkVisibility({ contentVisibilityAuto: true }))
    .map(e => e.getBoundingClientRect())\
        .filter(box => box.top >= 0 && box.top < innerHeight).map(box => box.top)";

/// Returns the font family that the browser actually used for the page's heading.
async fn heading_font(session: &Session) -> String {
    let devtools = |command, params| session.devtools(command, params);
    let root = devtools("DOM.getDocument", json!({})).await;
    let params = json!({ "nodeId": root["root"]["nodeId"], "selector": "main h1" });
    let heading = devtools("DOM.querySelector", params).await;
    devtools("CSS.enable", json!({})).await;
    let used = devtools("CSS.getPlatformFontsForNode", heading).await;
    let name = used["fonts"][0]["familyName"].as_str();
    name.unwrap_or_default().to_owned()
}

/// Returns whether each font was requested before first paint.
async fn requested_before_first_paint(session: &Session) -> serde_json::Value {
    let expression =
        "performance.getEntriesByType('resource').filter(file => file.name.endsWith('.woff2'))
        .map(file => file.startTime < performance.getEntriesByType('paint')[0].startTime)";
    session.eval(expression).await
}

#[test]
fn fonts_load_after_first_paint_only_on_first_visit() {
    browser().with_script(RECORD_LAYOUT_SHIFTS).run_test(|session| async move {
        session.open("/about/").await;
        session.wait_until("the fonts are loaded", FONTS_LOADED).await;
        assert_eq!(requested_before_first_paint(&session).await, json!([false, false, false]));
        assert!(heading_font(&session).await.contains("Literata"));

        session.open("/glossary/").await;
        session.wait_for_paint().await;
        assert_eq!(requested_before_first_paint(&session).await, json!([true, true, true]));
        assert_eq!(session.eval("shifts").await, json!([]));
    });
}

#[test]
fn font_swap_causes_no_layout_shift() {
    let pages = [
        "/".to_owned(),
        site::chapter_path(),
        format!("{}#hlc", site::chapter_path()),
        "/chapter/consensus/".to_owned(),
        "/chapter/partitioning/".to_owned(),
        "/chapter/load-balancing/".to_owned(),
    ];
    browser().with_script(DELAY_FONTS).run_test(|session| async move {
        session.set_viewport(412, 823).await;
        for page in pages {
            session.goto("about:blank").await;
            session.goto(&session.url(&page)).await;
            session.wait_for_hydration().await;
            session.wait_for_paint().await;
            assert!(!heading_font(&session).await.contains("Literata"), "{page}");

            let release_fonts = format!("window.before = {TEXT_POSITIONS}; releaseFonts()");
            session.execute(&release_fonts).await;
            session.wait_until("the fonts are loaded", FONTS_LOADED).await;
            session.wait_for_paint().await;

            let positions_unchanged = format!(
                "before.length && {TEXT_POSITIONS}\
                 .every((top, at) => Math.abs(top - before[at]) < 3)"
            );
            session.expect(&format!("no text shifted on {page}"), &positions_unchanged).await;
            session.execute("localStorage.clear()").await;
        }
    });
}

#[test]
fn fonts_load_in_webkit() {
    browser().in_webkit().run_test(|session| async move {
        session.open("/about/").await;
        let loaded = "[...document.fonts]\
            .filter(face => /Literata|Book Sans/.test(face.family) && face.status === 'loaded')";
        let all_loaded = format!("{loaded}.length === 3");
        session.wait_until("all three fonts are loaded", &all_loaded).await;
    });
}

#[test]
fn font_swap_does_not_style_collapsed_content() {
    let record_style_queries = "window.asked = [];
        window.getComputedStyle = \
            (ask => element => (asked.push(element), ask(element)))(getComputedStyle);";
    browser().with_script(record_style_queries).run_test(|session| async move {
        session.open("/about/").await;
        session.wait_until("the fonts are loaded", FONTS_LOADED).await;
        let skips_collapsed =
            "asked.length > 0 && !asked.some(element => element.closest('.menu-panel'))";
        session.expect("no styles were computed for the collapsed menu", skips_collapsed).await;
    });
}
