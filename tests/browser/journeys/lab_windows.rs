//! Tests for adding and moving scores in the `windows` lab.

use fantoccini::key::Key;
use serde_json::json;

use crate::support::lab;
use crate::support::session::browser;

#[test]
fn scores_are_added_and_moved_by_keyboard_and_touch() {
    browser().run_test(|session| async move {
        lab::open_run(&session, "windows", "scenario=late;view=times").await;
        session.click(".windows-add").await;
        session.wait_for_text(".lab-outcome", "The 9 and the 2 arrived too late").await;

        session.execute("document.querySelector('[data-score=\"10\"]').focus()").await;
        session.press(&char::from(Key::Down).to_string().repeat(5)).await;
        session.wait_for_text(".lab-outcome", "shows 7, 18, 4, 12 instead").await;

        // Drag the 9 by way of the 7 to the 5, where its window is still open.
        for (kind, score) in
            [("touchStart", 7), ("touchMove", 2), ("touchMove", 1), ("touchEnd", 1)]
        {
            let center = format!(
                "(box => ({{ x: box.x + box.width / 2, y: box.y + box.height / 2 }}))
                (document.querySelector('[data-score=\"{score}\"]').getBoundingClientRect())"
            );
            let touch = json!({ "type": kind, "touchPoints": [session.eval(&center).await] });
            session.devtools("Input.dispatchTouchEvent", touch).await;
        }
        session.wait_for_text(".lab-outcome", "16, 18, 4, 12, which is correct").await;
        session.click("[data-command=undo]").await;
        session.wait_for_text(".lab-outcome", "shows 7, 18, 4, 12 instead").await;
    });
}
