//! Smoke tests in Firefox. `make test-firefox` and `make ci` install what they need and run them.

use crate::journeys::coding;
use crate::support::session::browser;
use crate::support::{lab, smoke};

#[test]
#[ignore = "needs Firefox; run `make test-firefox`"]
fn labs_search_and_grading_work() {
    browser().in_firefox().with_base_path().run_test(|session| async move {
        smoke::use_every_bundle(&session).await;
        for page in ["/".to_owned(), lab::page("raft"), lab::page("cache")] {
            session.open(&page).await;
            lab::expect_labs_interactive(&session, &page).await;
        }
        session.open("/design/ticket-sale/").await;
        session.click("[data-command=run]:enabled").await;
        session.wait_for_text("[data-component=seats]", "Bottleneck").await;
        coding::open(&session, "/code/broadcast/").await;
        coding::run(&session, "nobody sent it").await;
    });
}

#[test]
#[ignore = "needs Firefox; run `make test-firefox`"]
fn stats_below_a_scene_add_no_scrollbar() {
    browser().in_firefox().run_test(|session| async move {
        session.resize_window(500, 740).await;
        session.open(&lab::page("raft")).await;

        let fits = "document.querySelector('.workbench .lab-stage').scrollTopMax === 0";
        session.expect("the stage doesn't scroll", fits).await;
    });
}
