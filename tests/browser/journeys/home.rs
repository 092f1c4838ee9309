//! Tests for the home page's tabs and contents.

use fantoccini::key::Key;
use serde_json::json;

use crate::support::lab;
use crate::support::session::{Session, browser, hold_fetches};
use crate::support::site;

const CARD_HEIGHT: &str = "document.querySelector('.demo').offsetHeight";

async fn wait_for_figure(session: &Session, id: &str) {
    session.find(&format!(".demo .lab-mount[data-lab={id}][data-ready]")).await;
}

#[test]
fn each_tab_loads_its_lab_on_request_without_moving_the_page() {
    browser().run_test(|session| async move {
        for width in [360, 1280] {
            session.set_viewport_width(width).await;
            session.open("/").await;
            let height = session.eval(CARD_HEIGHT).await;
            session.click(".demo [role=tab]").await;

            for id in ["quorum", "hash-ring", "saga"] {
                let is_unrequested = format!(
                    "!performance.getEntriesByType('resource').some(file => /(labs|home)-{id}/.test(file.name))"
                );
                session.expect("the next tab's files weren't requested", &is_unrequested).await;
                session.press_key(Key::Right).await;
                wait_for_figure(&session, id).await;
                assert_eq!(session.eval(CARD_HEIGHT).await, height, "{id} at {width} px");
            }

            // The first figure was part of the page, so it has to be fetched now.
            session.click(".demo [role=tab]").await;
            wait_for_figure(&session, "clock-skew").await;
            session.set(".demo [data-parameter=offset]", &lab::offset_position(0)).await;
            session.find(".demo .lab-outcome[data-state=held]").await;
session.wait_for_text(".demo .figure-goal", "Done.").await;
        }
    });
}

#[test]
fn the_cards_get_their_pictures_on_load_and_after_navigation() {
    browser().run_test(|session| async move {
        let has_pictures = "document.querySelectorAll('.home .card-picture > *').length === 8";
        session.open("/").await;
        session.wait_until("every card has a picture", has_pictures).await;

        session.click(".home-cards a[href='labs/']").await;
        session.find(".lab-index").await;
        session.back().await;
        session.wait_until("every card has a picture again", has_pictures).await;
    });
}

#[test]
fn the_coding_card_shows_the_verdict_that_the_starter_code_gets() {
    browser().run_test(|session| async move {
        session.open("/").await;
        session.find(".sample-code strong").await;
        let verdict =
            session.eval_string("document.querySelector('.sample-code strong').textContent").await;

        session.open("/code/broadcast/").await;
        session.click("[data-command=run]:enabled").await;
        session.wait_for_text(".code-results", verdict.trim()).await;
    });
}

#[test]
fn chapters_have_their_own_numbers_and_the_tab_survives_a_reload() {
    browser().run_test(|session| async move {
        session.open("/").await;

        // Only the accessibility tree has a marker's text.
        let tree = session.devtools("Accessibility.getFullAXTree", json!({})).await;
        let nodes = tree["nodes"].as_array().unwrap().iter();
        let markers = nodes.filter(|node| node["role"]["value"] == "ListMarker");
        let mut numbers: Vec<u8> = markers
            .filter_map(|node| node["name"]["value"].as_str()?.trim().parse().ok())
            .collect();
        numbers.sort_unstable();
        let chapters = site::book().contents.chapters.iter();
        assert_eq!(numbers, Vec::from_iter(chapters.map(|card| card.number)));

        session.click("#demo-tab-1").await;
        session.find("#demo-tab-1[aria-selected=true]").await;
        session.reload().await;
        session.find("#demo-tab-1[aria-selected=true]").await;
    });
}

#[test]
fn the_picture_follows_its_slider_before_the_lab_loads_and_the_lab_takes_over_in_place() {
    /// Lists what the scene, the number, and the message show, and where.
    const LOOK: &str = "(figure => JSON.stringify([...figure.querySelectorAll(
        '.scene-canvas text, .scene-actor, .value-field input, .figure-goal strong')]
        .filter(part => part.checkVisibility({ visibilityProperty: true }))
        .map(part => {
            const { x, y } = part.getBoundingClientRect();
            return [part.value ?? part.textContent, Math.round(x), Math.round(y + scrollY)];
        })))";

    browser().with_script(hold_fetches(r"\.wasm$")).run_test(|session| async move {
        for (width, key, text) in [(390, Key::Home, "Done."), (1280, Key::End, "discarded")] {
            session.set_viewport(width, 900).await;
            session.goto(&session.url("/")).await;
            session.find("html[data-early-sliders]").await;
            session.execute("document.querySelector('.demo [type=range]').focus()").await;
            session.press_key(key).await;
            session.wait_for_text(".stand-in", text).await;
            session.wait_until("the fonts are in", "document.fonts.status === 'loaded'").await;
            let early = format!("{LOOK}(document.querySelector('.stand-in'))");
            let early = session.eval_string(&early).await;

            session.execute("window.slider = document.activeElement; release()").await;
            session.wait_until_ready().await;
            session.wait_until("the lab shows", "!document.querySelector('.stand-in')").await;
            let live = format!("{LOOK}(document.querySelector('.demo .lab-mount'))");
            assert_eq!(session.eval_string(&live).await, early);
            session.expect("the slider is the same one", "document.activeElement === slider").await;
            session.execute("sessionStorage.clear(); history.replaceState(null, '')").await;
        }
    });
}
