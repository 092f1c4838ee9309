//! Tests for interleaving and editing transactions in the `isolation` lab.

use fantoccini::key::Key;

use crate::support::session::browser;
use crate::support::{lab, scene};

#[test]
fn write_skew_is_caused_and_prevented_on_a_phone() {
    browser().run_test(|session| async move {
        session.set_viewport_width(360).await;
        session.open(&lab::page("isolation")).await;
        lab::select_visualization(&session, "isolation", "statements").await;
        for txn in ["T2", "T1", "T1", "T2"] {
            session.click(&format!("[data-txn={txn}] .isolation-run")).await;
        }
        // The focus has followed T2 to its COMMIT.
        session.press_key(Key::Enter).await;
        session.wait_for_text(".lab-outcome", "Write skew").await;
        session.set("[data-parameter=level]", "serializable").await;
        session.wait_for_text(".lab-outcome", "No anomaly: T2 was aborted").await;
        session.wait_for_text(".isolation-column[data-txn=T2]", "error 40001").await;
    });
}

#[test]
fn selecting_a_session_in_the_scene_offers_its_next_statement() {
    browser().run_test(|session| async move {
        session.open(&lab::page("isolation")).await;
        for txn in ["T2", "T1", "T2", "T1", "T2"] {
            scene::select(&session, txn).await;
            session.click("[data-selection-action=run]").await;
        }
        scene::wait_for_text(&session, "Write skew").await;
    });
}

#[test]
fn only_a_valid_schedule_replaces_the_run() {
    browser().run_test(|session| async move {
        lab::open_run(&session, "isolation", "scenario=lost-update;view=statements").await;
        session.click("[data-command=edit-sql]").await;
        let submit = async |end: &str| {
            let sql = format!(
                "CREATE TABLE t (a int, b int); T3: BEGIN; INSERT INTO t VALUES (4, 2);\nT3: {end}"
            );
            session.set(".isolation-editor textarea", &sql).await;
            session.click("[data-command=run-sql]").await;
        };
        submit("COMIT").await;
        session.wait_for_text(".isolation-editor [role=alert]", "Line 2:").await;
        session.wait_for_text(".lab-outcome", "Lost update").await;
        submit("COMMIT").await;
        session.wait_for_text(".lab-outcome", "The table has (4, 2)").await;
        session.click("[data-command=undo]").await;
        session.wait_for_text(".lab-outcome", "Lost update").await;
    });
}
