//! Tests for the `swim` lab: crashing a member.

use fantoccini::key::Key;

use crate::support::lab;
use crate::support::session::browser;

#[test]
fn every_member_declares_a_crashed_one_dead() {
    browser().run_test(|session| async move {
        lab::open_run(&session, "swim", "do=;view=lists;at=1s").await;
        let lists = "[data-view=lists] [data-canvas=wide]";
        session.click(&format!("{lists} [aria-label='Member B']")).await;
        session.click("[data-selection-action=crash]").await;
        session.wait_for_text(lists, "B down").await;
        session.press_key(Key::End).await;
        session.wait_for_text(".lab-outcome", "Member B’s crash was detected").await;
        let dead = format!("document.querySelectorAll('{lists} [data-color=red]').length");
        assert_eq!(session.eval(&dead).await, 5);
    });
}
