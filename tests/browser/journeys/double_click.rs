//! A double click acts once, except on a control that is meant to be repeated.

use serde_json::{Value, json};

use crate::support::session::{Session, browser};

const COURSE: &str = "/group/#course=1/eight-weeks/5f3a9c/2099-01-01/end";
const MEETING: &str = "/group/#meeting=1/2099-01-01/ask=first,second,third/end";
/// An expression for the leader's own questions, in the agenda's order.
const QUESTIONS: &str =
    "[...document.querySelectorAll('[data-set=wording]')].map(field => field.value).join()";
const OWN_ROW: &str = ".group-items li:has([data-set=wording])";

/// Scrolls to the `index`th match of `selector`, and returns its center.
async fn center(session: &Session, selector: &str, index: usize) -> Value {
    session.find(selector).await;
    let script = format!(
        "(element => {{
            element.scrollIntoView({{ block: 'center', behavior: 'instant' }});
            const {{ x, y, width, height }} = element.getBoundingClientRect();
            return {{ x: x + width / 2, y: y + height / 2 }};
        }})(document.querySelectorAll({})[{index}])",
        json!(selector)
    );
    session.eval(&script).await
}

/// Sends the `count`th click of a series, and lets the page respond.
async fn click_at(session: &Session, point: &Value, count: u8) {
    for kind in ["mousePressed", "mouseReleased"] {
        let event = json!({
            "type": kind, "button": "left", "clickCount": count, "x": point["x"], "y": point["y"]
        });
        session.devtools("Input.dispatchMouseEvent", event).await;
    }
    session.wait_for_paint().await;
}

/// Double-clicks the `index`th match of `selector`, without moving the mouse.
pub async fn double_click(session: &Session, selector: &str, index: usize) {
    let point = center(session, selector, index).await;
    click_at(session, &point, 1).await;
    click_at(session, &point, 2).await;
}

async fn wait_for_questions(session: &Session, expected: &str) {
    let is_expected = format!("{QUESTIONS} === '{expected}'");
    session.wait_until(&format!("the questions are {expected}"), &is_expected).await;
}

#[test]
fn remove_acts_once_and_can_be_undone_after_a_reload() {
    browser().run_test(|session| async move {
        session.open(MEETING).await;
        session.click("[data-command=edit]").await;
        wait_for_questions(&session, "first,second,third").await;

        double_click(&session, &format!("{OWN_ROW} [data-command=remove]"), 0).await;
        assert_eq!(session.eval_string(QUESTIONS).await, "second,third");

        session.set("[data-set=question]", "not added yet").await;
        session.find("[data-set=title]").await.send_keys("Half a title").await.unwrap();
        session.reload().await;
        session.wait_for_text(".group-head h2", "Half a title").await;
        let draft = "document.querySelector('[data-set=question]')?.value === 'not added yet'";
        session.wait_until("the editor is open, with its draft", draft).await;

        session.execute("document.querySelector('.group-own a').click()").await;
        session.find(".course-offer").await;
        session.back().await;
        session.wait_until("Back returns to the editor", draft).await;

        // Undo is meant to be repeated: first the title, and then the removal.
        double_click(&session, "[data-command=undo-edit]", 0).await;
        wait_for_questions(&session, "first,second,third").await;
        session.find("[data-command=undo-edit][aria-disabled]").await;
    });
}

#[test]
fn up_counts_both_presses_and_so_does_a_press_on_another_control() {
    browser().run_test(|session| async move {
        session.open(MEETING).await;
        session.click("[data-command=edit]").await;
        wait_for_questions(&session, "first,second,third").await;

        double_click(&session, &format!("{OWN_ROW} [data-command=up]"), 2).await;
        wait_for_questions(&session, "third,first,second").await;

        let remove = center(&session, &format!("{OWN_ROW} [data-command=remove]"), 0).await;
        click_at(&session, &remove, 1).await;
        let down = center(&session, &format!("{OWN_ROW} [data-command=down]"), 0).await;
        click_at(&session, &down, 2).await;
        wait_for_questions(&session, "second,first").await;
    });
}

#[test]
fn a_course_is_postponed_once_and_leaving_it_can_be_undone() {
    browser().run_test(|session| async move {
        session.open(COURSE).await;
        session.click(".group-lead > summary").await;
        double_click(&session, "[data-command=postpone]", 0).await;
        session.wait_for_text(".group-when", "January 8, 2099").await;

        double_click(&session, ".group-head .eyebrow", 0).await;
        session.expect("text can be selected", "!getSelection().isCollapsed").await;

        session.click("[data-command=present]").await;
        double_click(&session, ".presenter [data-command=next]", 0).await;
        session.wait_for_text(".presenter-position", "3 of").await;
        session.click(".presenter [data-command=exit]").await;

        session.click("[data-command=leave-group]").await;
        session.find(".course-offer").await;
        session.click("[data-command=undo-discard]").await;
        session.wait_for_text(".group-when", "January 8, 2099").await;
    });
}

#[test]
fn a_link_that_replaced_the_leader_s_edits_can_be_undone() {
    browser().run_test(|session| async move {
        session.open(COURSE).await;
        session.click("[data-command=postpone]").await;
        session.wait_for_text(".group-when", "January 8, 2099").await;

        session
            .execute("location.hash = 'course=1/eight-weeks/5f3a9c/2099-03-05/edit=1/end'")
            .await;
        session.click("[data-command=use-link]").await;
        session.wait_for_text(".course-weeks", "March 5").await;
        session.click("[data-command=undo-discard]").await;
        session.wait_for_text(".course-weeks", "January 8").await;
        session.expect("the link is the leader's", "location.hash.includes('break=0')").await;
    });
}

#[test]
fn an_embed_has_the_guard_too() {
    browser().run_test(|session| async move {
        session.goto(&session.url("embed/quorum/")).await;
        session.find(".lab-mount[data-ready]").await;
        let add_button = "const button = document.createElement('button');
            window.presses = 0;
            Object.assign(button, { id: 'probe', textContent: 'Delete', onclick: () => presses++ });
            button.dataset.press = 'once';
            document.body.prepend(button)";
        session.execute(add_button).await;

        double_click(&session, "#probe", 0).await;
        session.press(" ").await;
        assert_eq!(session.eval("presses").await, 2, "one click, and one key");
    });
}
