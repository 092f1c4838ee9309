//! Tests for the workbench's sections, menus, and presentation mode.

use fantoccini::key::Key;
use serde_json::json;

use crate::support::action_budget::ActionBudget;
use crate::support::lab::{self, Lab};
use crate::support::scene;
use crate::support::session::{Session, browser};

#[test]
fn presents_failing_saga_and_asks_before_outcome_in_four_actions() {
    browser().run_test(|session| async move {
        let mut task = ActionBudget::start_at(&session, "/labs/", 4).await;
        let outcome = "document.querySelector('.workbench .lab-outcome').textContent";
        let scrubber = "document.querySelector('.workbench .scrubber')";

        task.click("main .card-links a[href='lab/saga/']").await;
        task.click(".lab-mount[data-ready] [data-command=more]").await;
        task.click("[data-command=full-screen]").await;
        session.wait_until("the run is rewound", &format!("{scrubber}.value === '0'")).await;
        task.click("[data-command=ask]").await;
        let is_asked = "(note => note.checkVisibility() \
            && note.textContent.includes('What gets canceled'))\
            (document.querySelector('.lab-note'))";
        session.wait_until("the question is on screen", is_asked).await;
        session
            .expect("the run hasn't ended", &format!("+{scrubber}.value < +{scrubber}.max"))
            .await;
        let before = session.eval_string(outcome).await;

        session.click("[data-command=end]").await;
        let has_failed = format!(
            "{outcome} !== {} && /compensat|undone|rolled back/i.test({outcome})",
            serde_json::json!(before)
        );
        session.wait_until("the saga fails", &has_failed).await;
    });
}

#[test]
fn sections_and_menus_work_by_keyboard() {
    browser().run_test(|session| async move {
        let lab = Lab::open(session).await;
        let time = lab.time_micros().await;
        lab.session
            .execute("document.querySelector('[aria-controls=analyze-panel]').focus()")
            .await;
        lab.session.press(" ").await;
        lab.wait_until("the section opens", "lab.querySelector('.batch-panel')?.checkVisibility()")
            .await;
        assert_eq!(lab.time_micros().await, time, "the key also reached the player");

        lab.session.execute("document.querySelector('[data-command=share]').focus()").await;
        lab.session.press_key(Key::Enter).await;
        lab.session.find("#lab-share:popover-open").await;
        lab.session.press_key(Key::Tab).await;
        lab.expect("the menu has the focus", "document.activeElement.closest('#lab-share')").await;
        lab.session.press_key(Key::Escape).await;
        lab.wait_until(
            "the menu closes",
            "document.activeElement.matches('[data-command=share]') \
             && !lab.querySelector(':popover-open')",
        )
        .await;
    });
}

#[test]
fn calculator_has_no_player_or_seed_but_sweeps_a_parameter() {
    browser().run_test(|session| async move {
        session.open(&lab::page("capacity")).await;
        session.click(".batch-panel > summary").await;
        session.click("[data-command=start-runs]").await;
        session.find(".batch-summary tbody tr + tr").await;
        lab::open_settings(&session).await;
        let absent =
            "!document.querySelector('.lab-player, [data-parameter=seed], [data-set=seeds]')";
        session.expect("there is no player or seed", absent).await;
    });
}

#[test]
fn two_faults_can_happen_at_the_moment_that_the_reader_went_back_to() {
    browser().run_test(|session| async move {
        lab::open_run(&session, "quorum", "scenario=unlucky;at=end").await;
        session.set(".scrubber", "9000").await;
        for replica in ["Replica B", "Replica C"] {
            scene::select(&session, replica).await;
            session.click("[data-selection-action=crash]").await;
            session.wait_for_paint().await;
            session.find("[data-command=play][aria-label=Play]").await;
        }

        lab::open_events(&session).await;
        let rows =
            "[...document.querySelectorAll('.lab-interventions li')].map(li => li.innerText)";
        let rows = session.eval_strings(rows).await;
        for (row, replica) in rows[..2].iter().zip(["Replica C", "Replica B"]) {
            assert!(row.starts_with('9') && row.contains(replica), "{rows:?}");
        }
    });
}

#[test]
fn escape_closes_the_selection_menu_from_the_timeline() {
    browser().run_test(|session| async move {
        lab::open_run(&session, "quorum", "scenario=unlucky;at=25ms").await;
        scene::select(&session, "Replica B").await;
        session.find(".lab-selection:focus").await;

        session.execute("document.querySelector('.scrubber').focus()").await;
        session.press_key(Key::Escape).await;
        session.wait_until("the menu closes", "!document.querySelector('.lab-selection')").await;
    });
}

#[test]
fn a_fault_by_keyboard_happens_at_the_playhead_and_survives_back_and_a_reload() {
    browser().run_test(|session| async move {
        let listed = ".lab-mount[data-ready] .lab-interventions";
        lab::open_run(&session, "quorum", "scenario=unlucky;at=25ms").await;
        session.wait_for_text(".lab-clock", "25").await;

        let targets = "document.querySelectorAll('[aria-label=\"Replica B\"]')";
        session.execute(&format!("{targets}.forEach(target => target.focus())")).await;
        session.press_key(Key::Enter).await;
        session.find(".lab-selection:focus").await;
        // Crash comes after Close and the read.
        for key in [Key::Tab, Key::Tab, Key::Tab, Key::Enter] {
            session.press_key(key).await;
        }
        lab::open_events(&session).await;
        session.wait_for_text(&format!("{listed} .log-time"), "25").await;
        session.wait_for_text(listed, "crash").await;

        session.click(".lab-modes a").await;
        session.find(".lesson").await;
        session.back().await;
        lab::open_events(&session).await;
        session.wait_for_text(listed, "crash").await;
        session.reload().await;
        lab::open_events(&session).await;
        session.wait_for_text(listed, "crash").await;

        session.click("[data-command=undo]").await;
        session.find(&format!("{listed}[hidden]")).await;
    });
}

/// Returns the editors whose chunks the page has requested.
async fn requested_editors(session: &Session) -> Vec<&'static str> {
    let urls =
        session.eval_strings("performance.getEntriesByType('resource').map(e => e.name)").await;
    let is_requested =
        |chunk: &&str| urls.iter().any(|url| url.contains(&format!("labs-{chunk}-")));
    lab::EDITOR_CHUNKS.into_iter().filter(is_requested).collect()
}

#[test]
fn an_editor_loads_when_its_view_opens_and_can_be_retried() {
    browser().allow_console_messages().run_test(|session| async move {
        session.devtools("Network.enable", json!({})).await;
        let block = async |urls: &[&str]| {
            session.devtools("Network.setBlockedURLs", json!({ "urls": urls })).await
        };

        for page in ["/lesson/hash-ring/", "/lab/hash-ring/"] {
            session.open(page).await;
            session.find(".lab-mount[data-ready]").await;
            let editors = requested_editors(&session).await;
            assert!(editors.is_empty(), "{page} requested {editors:?}");
        }

        block(&["*labs-key-counts-*"]).await;
        session.set("[data-set=view]", "schemes").await;
        let has_reason = "/^Couldn’t load this view[.] .+[.]/
            .test(document.querySelector('.lab-view-status')?.textContent)";
        session.wait_until("the view says why it failed", has_reason).await;

        block(&[]).await;
        session.click(".lab-view-status button").await;
        session.find("[data-view=schemes] table").await;
        assert_eq!(requested_editors(&session).await, ["key-counts"]);
    });
}

#[test]
fn analyze_loads_when_it_opens_and_can_be_retried() {
    browser().allow_console_messages().run_test(|session| async move {
        let is_requested = "performance.getEntriesByType('resource')
            .some(entry => entry.name.includes('labs-analysis-'))";
        session.devtools("Network.enable", json!({})).await;
        let block = async |urls: &[&str]| {
            session.devtools("Network.setBlockedURLs", json!({ "urls": urls })).await
        };

        session.open(&lab::page("quorum")).await;
        lab::open_settings(&session).await;
        lab::open_events(&session).await;
        session.expect("the chunk isn't requested", &format!("!{is_requested}")).await;

        block(&["*labs-analysis-*"]).await;
        session.click("[aria-controls=analyze-panel]").await;
        session.wait_for_text("#analyze-panel .lab-view-status", "Couldn’t load these tools").await;

        block(&[]).await;
        session.click("#analyze-panel .lab-view-status button").await;
        session.find("#analyze-panel:not(:has(.lab-view-status)) .batch-panel").await;
        session.expect("the chunk is requested", is_requested).await;
    });
}

#[test]
fn share_opens_in_view_on_a_phone() {
    browser().run_test(|session| async move {
        session.set_viewport(390, 664).await;
        session.open(&lab::page("quorum")).await;
        session.click("[data-command=share]").await;

        session.wait_for_text("#lab-share [data-command=copy]", "Copy link").await;
        let is_in_sight = lab::is_in_sight("#lab-share [data-command=copy]");
        session.wait_until("“Copy link” is in sight", &is_in_sight).await;
    });
}
