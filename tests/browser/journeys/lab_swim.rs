//! Tests for the `swim` lab: crashing a member.

use fantoccini::key::Key;

use crate::support::session::browser;
use crate::support::{lab, scene};

#[test]
fn every_member_declares_a_crashed_one_dead() {
    browser().run_test(|session| async move {
        lab::open_run(&session, "swim", "do=;view=lists;at=1s").await;
        scene::select(&session, "Member B").await;
        session.click("[data-selection-action=crash]").await;
        scene::wait_for_text(&session, "B down").await;
        session.press_key(Key::End).await;
        session.wait_for_text(".lab-outcome", "Member B’s crash was detected").await;
        let dead = format!("{}.querySelectorAll('[data-color=red]').length", scene::CANVAS);
        assert_eq!(session.eval(&dead).await, 5);
    });
}
