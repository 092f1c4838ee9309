//! Tests for presenting a lab.

use fantoccini::key::Key;

use crate::support::session::browser;
use crate::support::{lab, scene};

/// An expression for the lab's visible parts, by class or name, in no particular order.
const VISIBLE_PARTS: &str = "[...document.querySelectorAll('.workbench :is(.lab-outcome, \
    .lab-stage, .lab-next-steps, .lab-main-controls, .lab-player, .lab-section-tabs, \
    .lab-parameters, .lab-setup, [data-command=share])')]
    .filter(e => e.checkVisibility()).map(e => e.classList[0]).sort()";

#[test]
fn lab_shows_only_essential_parts() {
    browser().run_test(|session| async move {
        session.open(&lab::page("raft")).await;
        session.click("[aria-controls=settings-panel]").await;
        session.find(".lab-parameters").await;
        let all = session.eval_strings(VISIBLE_PARTS).await;
        assert!(all.len() > 6 && all.contains(&"lab-parameters".to_owned()), "{all:?}");

        session.click("[data-command=full-screen]").await;
        session
            .wait_until(
                "the lab is in presentation mode",
                "document.querySelector('.is-presenting')",
            )
            .await;
        let stage =
            ["lab-main-controls", "lab-next-steps", "lab-outcome", "lab-player", "lab-stage"];
        assert_eq!(session.eval_strings(VISIBLE_PARTS).await, stage);
        session
            .wait_until(
                "the visualization fills most of the viewport",
                "(r => r.height > innerHeight * 0.6)\
                 (document.querySelector('.lab-stage').getBoundingClientRect())",
            )
            .await;
        let are_enlarged = format!(
            "(servers => servers.length === 5
                && servers.every(r => r.bottom < innerHeight && r.height > 60))
            ([...{}.querySelectorAll('[data-target^=Node][aria-label^=S]')]
                .map(e => e.getBoundingClientRect()))",
            scene::CANVAS
        );
        session.wait_until("all servers are visible and enlarged", &are_enlarged).await;

        session.click("[data-command=all]").await;
        session
            .wait_until("the full workbench is shown", "!document.querySelector('.is-presenting')")
            .await;
        assert_eq!(session.eval_strings(VISIBLE_PARTS).await, all);

        session.click("[data-command=all]").await;
        session.click("[data-command=full-screen]").await;
        session
            .wait_until("the presentation ends", "!document.querySelector('.is-presenting')")
            .await;
        assert_eq!(session.eval_strings(VISIBLE_PARTS).await, all);
    });
}

#[test]
fn fullscreen_parts_do_not_overlap_on_mobile() {
    browser().run_test(|session| async move {
        session.set_viewport_width(360).await;
        session.open(&lab::page("raft")).await;
        session.click("[data-command=full-screen]").await;
        session
            .wait_until("the lab is in presentation mode", "document.querySelector('.is-presenting')")
            .await;
        let no_overlap = "(parts => parts.every((part, at) => part.height > 20 && (at === 0 \
            || part.top >= parts[at - 1].bottom - 1)))
            (['.lab-headline', '.lab-stage', '.lab-player', '.lab-next-steps', '.lab-toolbar']
                .map(part => document.querySelector(`.is-presenting ${part}`).getBoundingClientRect()))";
        session.wait_until("no elements overlap", no_overlap).await;
    });
}

#[test]
fn a_remote_reveals_the_outcome_from_a_slider() {
    browser().run_test(|session| async move {
        session.emulate_reduced_motion().await;
        session.open(&lab::page("quorum")).await;
        session.click("[data-command=full-screen]").await;
        session.click("[data-command=ask]").await;
        session.find(".workbench.is-voting").await;

        session.execute("document.querySelector('.lab-player input[type=range]').focus()").await;
        session.press_key(Key::PageDown).await;
        session.find(".workbench:not(.is-voting)").await;
        session.press_key(Key::PageUp).await;
        session.find(".workbench.is-voting").await;
    });
}

#[test]
fn a_hands_on_scenario_shows_its_instructions() {
    browser().run_test(|session| async move {
        lab::open_run(&session, "raft", "scenario=isolate").await;
        session.find(".lab-prompt.is-hands-on").await;
        session.click("[data-command=full-screen]").await;
        session.find(".is-presenting [data-command=ask]").await;

        let has_prompt = "document.querySelector('.lab-prompt').checkVisibility()";
        session.expect("the instructions are shown", has_prompt).await;
        let has_leader = "document.querySelector('.workbench .scrubber').value !== '0'";
        session.expect("the run isn't rewound to before the election", has_leader).await;
        let cannot_ask = "document.querySelector('[data-command=ask]').hidden";
        session.expect("there is nothing to ask about yet", cannot_ask).await;
    });
}
