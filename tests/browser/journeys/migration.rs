//! What a reader stored with the release that used format 1, and what only format 2 has room for.

use serde_json::{Value, json};

use super::mock_interview;
use crate::extended::study::{DATA_PAGE, delete_all};
use crate::extended::your_data::{CAPTURE_DOWNLOADS, merge_file};
use crate::support::progress::{
    STORED_DOCUMENT, STORED_DRAWINGS, store_document, stored_progress, wait_until_drawn,
    wait_until_stored,
};
use crate::support::session::{Session, browser};

const LOCAL: &str = include_str!("../../fixtures/format-1/local-storage.json");
const SESSION: &str = include_str!("../../fixtures/format-1/session-storage.json");
const EXPORT: &str = include_str!("../../fixtures/format-1/export.json");
const LINKS: &str = include_str!("../../fixtures/format-1/links.json");
const SEEN: &str = include_str!("../../fixtures/format-1/seen.json");

/// What a page of the release showed and today's doesn't, by the page's name and a part of the text.
const SHOWN_DIFFERENTLY: [(&str, &str); 8] = [
    // Format 2 counts its records differently, and the last runs are in the notebook.
    ("your-data", "plan settings"),
    ("your-data", "Quorums"),
    // A design's requests come from running it.
    ("design", "🎟: "),
    // A quiz in Replication was missed and then answered on one day, which no longer clears a miss.
    ("home", "Optimistic concurrency control"),
    ("home", "part of a mock interview"),
    ("practice", "4 of 4 right"),
    // This line is reworded.
    ("practice", "too few answers"),
    // That person is the reader.
    ("meeting", "from 1 person"),
];

/// A script that stops the clock at the time of `seen.json`.
const STOP_CLOCK: &str = "Date.now = () => Date.parse('2026-12-15T12:00:00Z');";

/// Opens a file that runs no script, on the site's origin.
async fn leave_site(session: &Session) {
    session.goto(&session.url("/robots.txt")).await;
}

/// Returns the site's part of a link from the release.
fn old_link(name: &str) -> String {
    let links: Value = serde_json::from_str(LINKS).unwrap();
    links[name].as_str().unwrap().replace("https://example.com", "")
}

#[test]
fn each_page_shows_what_the_release_showed() {
    let seen: Value = serde_json::from_str(SEEN).unwrap();
    browser().with_script(STOP_CLOCK).run_test(move |session| async move {
        session.devtools("Emulation.setTimezoneOverride", json!({ "timezoneId": "UTC" })).await;
        session.set_viewport(1366, 800).await;

        // A drill in progress belongs to one edition of the questions.
        let pages = seen["pages"].as_object().unwrap().iter().filter(|(name, _)| *name != "drill");
        for (name, page) in pages {
            leave_site(&session).await;
            let restore = format!(
                "localStorage.clear(); sessionStorage.clear();
                Object.assign(localStorage, {LOCAL}); Object.assign(sessionStorage, {SESSION});"
            );
            session.execute(&restore).await;
            session.open(page["url"].as_str().unwrap()).await;

            let strings = |field: &str| page[field].as_array().into_iter().flatten();
            for selector in strings("click") {
                session.click(selector.as_str().unwrap()).await;
            }
            let is_stored = |text: &&Value| {
                let is_it =
                    |(on, part): &(&str, &str)| on == name && text.to_string().contains(part);
                !SHOWN_DIFFERENTLY.iter().any(is_it)
            };
            for text in strings("texts").filter(is_stored) {
                let is_shown = format!("document.querySelector('main').innerText.includes({text})");
                session.wait_until(&format!("{name} shows {text}"), &is_shown).await;
            }
            for value in strings("values") {
                let fields = "[...document.querySelectorAll('main *')]";
                let has_value = format!(
                    "{fields}.some(field => [field.value, field.textContent].includes({value}))"
                );
                session.wait_until(&format!("{name} has {value}"), &has_value).await;
            }
            assert_eq!(session.eval(STORED_DOCUMENT).await, json!(null), "{name}");
        }

        session.open("/notebook/").await;
        session.wait_for_text(".latest-work", "Quorums 17 hours ago").await;
        session.click(".tabs [href$=interviews]").await;
        session.wait_for_text(".notebook-list", " mid-level points").await;
    });
}

#[test]
fn the_release_s_file_and_links_merge_whole() {
    let expected = hb_study::parse_document(EXPORT).document;
    browser().run_test(move |session| async move {
        session.open(DATA_PAGE).await;
        merge_file(&session, EXPORT).await;
        wait_until_drawn(&session, "excalidraw").await;
        assert_eq!(stored_progress(&session).await.without_drawings(), expected.without_drawings());

        delete_all(&session).await;
        let is_empty = format!("{STORED_DRAWINGS}.then(text => text === '')");
        session.wait_until_async("no database has a drawing", &is_empty).await;

        leave_site(&session).await;
        session.open(&old_link("transfer")).await;
        session.click("[data-command=merge]").await;
        wait_until_drawn(&session, "excalidraw").await;

        session.open(&old_link("response")).await;
        session.wait_for_text(".group-screen .lead", "This link contains answers from").await;
    });
}

#[test]
fn a_profile_that_fills_the_quota_opens_whole() {
    let fill = "for (let size = 1 << 23, filler = ''; size > 0; size >>= 1)
        try { localStorage.filler = filler + 'x'.repeat(size); filler = localStorage.filler; } catch {}";
    let expected = hb_study::parse_document(EXPORT).document.without_drawings();

    browser().run_test(move |session| async move {
        leave_site(&session).await;
        store_document(&session, EXPORT).await;
        session.execute(fill).await;

        session.open(DATA_PAGE).await;
        session.wait_for_text(".your-data", "1 drawing, 2 programs").await;
        session.find(".storage-notice:empty").await;
        assert_eq!(stored_progress(&session).await.without_drawings(), expected);
    });
}

#[test]
fn what_a_tab_of_the_release_saves_arrives_without_undoing_newer_work() {
    browser().run_test(|session| async move {
        leave_site(&session).await;
        let old_tab = session.window().await;
        let new_tab = session.open_window().await;
        session.open("/chapter/replication/").await;
        for _ in 0..2 {
            session.click("[data-command=mark-chapter]").await;
        }
        wait_until_stored(&session, " false").await;

        // There, the chapter was marked as read before that.
        session.switch_to_window(old_tab).await;
        let marks = json!({ "replication": { "at": 5, "value": true }, "crdts": { "at": 5, "value": true } });
        let text = json!({ "book": "happens-before", "version": 1, "chapters": marks });
        store_document(&session, &text.to_string()).await;

        session.switch_to_window(new_tab).await;
        wait_until_stored(&session, "chapters/crdts 5 true").await;
        assert!(!stored_progress(&session).await.is_read("replication"));
    });
}

#[test]
fn a_drawing_of_2000_strokes_survives_closing_its_page_at_once() {
    let draw = "const points = Array.from({ length: 60 }, (_, index) => [index + 0.125, (index % 7) + 0.375]);
        const stroke = (_, index) => ({
            id: `stroke-${index}`, type: 'freedraw', x: (index % 50) * 70, y: Math.floor(index / 50) * 12,
            width: 60, height: 7, points, pressures: [], simulatePressure: true,
        });
        const detail = JSON.stringify({ type: 'excalidraw', elements: Array.from({ length: 2000 }, stroke) });
        document.querySelector('interview-whiteboard').dispatchEvent(new CustomEvent('save', { detail }));
        location.href = '/robots.txt';";

    browser().with_script(CAPTURE_DOWNLOADS).run_test(move |session| async move {
        mock_interview::start(&session).await;
        for phase in ["Requirements", "Estimates", "API and data", "Design"] {
            mock_interview::next(&session, phase).await;
        }
        session.find("[data-shape=Queue]:enabled").await;
        session.execute(draw).await;
        session.wait_until("the page has closed", "!document.querySelector('.mock')").await;

        session.open("/interview/?problem=ticket-sale").await;
        let is_shown = "document.querySelector('interview-whiteboard')?.getAttribute('drawing').includes('stroke-1999')";
        session.wait_until("the board has every stroke", is_shown).await;
        wait_until_drawn(&session, "stroke-1999").await;

        session.open(DATA_PAGE).await;
        session.click("[data-command=export]").await;
        session.wait_until("the export has it", "saved[0]?.includes('stroke-1999')").await;
    });
}
