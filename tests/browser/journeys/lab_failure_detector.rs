//! Tests for comparing detectors in the `failure-detector` lab.

use crate::support::lab;
use crate::support::session::browser;

#[test]
fn headline_names_the_best_detector_only_in_the_comparison() {
    browser().run_test(|session| async move {
        lab::open_run(&session, "failure-detector", "scenario=pause").await;
        lab::select_visualization(&session, "failure-detector", "compare").await;
        session.wait_for_text(".lab-outcome", "Cassandra").await;
        session.find("[data-view=compare] svg[aria-label*=Chen][aria-label*=Akka]").await;
        lab::select_visualization(&session, "failure-detector", "scene").await;
        session.wait_for_text(".lab-outcome", "in a minute").await;
    });
}
