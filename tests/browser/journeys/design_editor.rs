//! Tests for editing a design by touch and by keyboard.

use fantoccini::key::Key;
use serde_json::json;

use crate::extended::accessibility::{ALL_RULES, expect_no_violations};
use crate::support::action_budget::ActionBudget;
use crate::support::session::{Session, browser};

const CHALLENGE: &str = "/design/ticket-sale/";
const RUN: &str = "[data-command=run]:enabled";
const ADD: &str = "[data-command=add]:enabled";
const CACHE: &str = "[data-label=Cache]";
const CONFIRM: &str = ".configure .primary";
const TITLE: &str = "#configure-title:focus";
const COST: &str = ".editor-cost";

/// Waits until an element can be tapped without scrolling.
pub async fn expect_within_reach(session: &Session, selector: &str) {
    let condition = format!(
        "(element => {{
            const box = element?.getBoundingClientRect();
            return box && element.contains(document.elementFromPoint(box.x + box.width / 2, box.y + box.height / 2));
        }})(document.querySelector({}))",
        json!(selector)
    );
    session.wait_until("it's within reach", &condition).await;
}

async fn tab_to(session: &Session, selector: &str) {
    session.find(selector).await;
    let is_focused = format!("document.activeElement.matches({})", json!(selector));
    for _ in 0..20 {
        session.press_key(Key::Tab).await;
        if session.eval(&is_focused).await == true {
            return;
        }
    }
    panic!("Tab doesn't reach {selector}");
}

#[test]
fn a_new_reader_passes_the_first_stage_on_a_phone() {
    browser().run_test(|session| async move {
        session.set_viewport(360, 640).await;
        let mut task = ActionBudget::start(&session, 15).await;
        task.click("main a[href$='design/']").await;
        task.click("main a[href$='design/ticket-sale/']").await;
        expect_within_reach(&session, RUN).await;
        task.click(RUN).await;
        session.wait_for_text("[data-component=seats]", "Bottleneck").await;

        task.click("[data-component=seats]").await;
        for selector in ["[data-setting=Replicas] select", "[data-component=seats]", COST, RUN] {
            expect_within_reach(&session, selector).await;
        }
        expect_no_violations(&session, "settings", ".configure", ALL_RULES).await;
        for selector in [ADD, CACHE, CONFIRM] {
            expect_within_reach(&session, selector).await;
            task.click(selector).await;
        }
        expect_within_reach(&session, "[data-component=cache]").await;
        for selector in [RUN, ".results [data-command=next-stage]"] {
            expect_within_reach(&session, selector).await;
            task.click(selector).await;
        }
        session.wait_for_text(".editor-heading", "Stage 2").await;
    });
}

#[test]
fn a_phone_opens_with_the_whole_design_in_view() {
    browser().run_test(|session| async move {
        for (width, height) in [(390, 664), (844, 340)] {
            session.set_viewport(width, height).await;
            session.open("/design/url-shortener/").await;
            session.find(RUN).await;
            for component in ["web", "links", "clicks"] {
                expect_within_reach(&session, &format!("[data-component={component}]")).await;
            }

            session.click(".editor-brief").await;
            expect_within_reach(&session, "#brief-tab:focus").await;
            session.click(".lab-back").await;
            session.find(".design-index").await;
        }
    });
}

#[test]
fn the_tabs_hold_still_when_the_debrief_opens() {
    let position = "(({ x, y }) => [x, y].map(Math.round))(
        document.querySelector('#debrief-tab').getBoundingClientRect())";

    browser().run_test(|session| async move {
        session.set_viewport(1366, 650).await;
        session.open(CHALLENGE).await;
        session.find(RUN).await;
        let before = session.eval(position).await;

        session.click("#debrief-tab").await;
        session.find("html[data-debriefing]").await;
        assert_eq!(session.eval(position).await, before);
    });
}

#[test]
fn pressing_beside_a_connections_line_selects_it() {
    let press = "const wire = document.querySelector('.architecture-wire[data-from=booking]');
        const point = wire.getPointAtLength(0.2 * wire.getTotalLength())
            .matrixTransform(wire.getScreenCTM());
        document.elementFromPoint(point.x, point.y - 4)
            .dispatchEvent(new MouseEvent('click', { bubbles: true }))";

    browser().run_test(|session| async move {
        session.set_viewport(1366, 650).await;
        session.open(CHALLENGE).await;
        session.find(RUN).await;
        let is_drawn = "document.querySelectorAll('.architecture > svg').length === 1";
        session.wait_until("only the wide drawing is left", is_drawn).await;
        session.execute(press).await;
        session.find("[role=button][data-from=booking][aria-current]").await;
    });
}

#[test]
fn the_keyboard_focus_survives_edits() {
    browser().run_test(|session| async move {
        session.open(CHALLENGE).await;
        session.execute("document.querySelector('h1').focus()").await;
        tab_to(&session, "[data-component=booking]").await;
        session.press_key(Key::Enter).await;
        session.wait_for_text(TITLE, "Booking").await;
        tab_to(&session, "[data-label='3. Write to Seats']").await;
        session.press_key(Key::Enter).await;
        session.wait_for_text(TITLE, "Write to Seats").await;

        tab_to(&session, "[data-setting=Operation] select").await;
        session.press_key(Key::Down).await;
        session.wait_for_text("#configure-title", "Conditional write").await;
        session.find("[data-setting=Operation] select:focus").await;

        // The button disappears once the step is first.
        tab_to(&session, "[data-label='Move earlier']").await;
        for position in ["Step 2 of 3", "Step 1 of 3"] {
            session.press_key(Key::Enter).await;
            session.wait_for_text(".configure-note", position).await;
        }
        session.find(TITLE).await;
        session.press_key(Key::Escape).await;
        session.find("[data-component=booking]:focus:not([aria-current])").await;
    });
}

#[test]
fn undo_and_redo_restore_the_design_and_its_controls() {
    browser().run_test(|session| async move {
        session.open(CHALLENGE).await;
        let cost = session.eval_string("document.querySelector('.editor-cost').textContent").await;
        session.click(ADD).await;
        session.click(CACHE).await;
        session.wait_for_text("g:has(> .architecture-new)", "Cache").await;
        session.wait_for_text(COST, &cost).await;
        session.click(CONFIRM).await;
        session.set("[data-setting=Instances] select", "30").await;
        session.wait_for_text(COST, "over budget").await;

        session.press(&format!("{}z", char::from(Key::Control))).await;
        let is_restored = "document.querySelector('[data-setting=Instances] select').value === '1'";
        session.wait_until("the control is restored", is_restored).await;
        session.click("[data-command=undo]").await;
        session.wait_for_text(COST, &cost).await;
        session.wait_for_text("#configure-title", "Your design").await;
        session.find("[data-command=undo][aria-disabled]:focus").await;
        session.click("[data-command=redo]").await;
        session.find("[data-from=cache][data-to=seats]").await;
    });
}

#[test]
fn hostile_names_are_shown_as_text() {
    const NAME: &str = "\"']><img/src=x/onerror=alert(1)>WWWWWWWW";
    browser().run_test(|session| async move {
        session.set_viewport_width(360).await;
        session.open(CHALLENGE).await;
        session.click("[data-component=booking]").await;
        session.set("[data-setting=Name] input", "seats").await;
        session.wait_for_text("[data-setting=Name]", "already in use").await;
        session.set("[data-setting=Name] input", NAME).await;
        session.wait_for_text("[data-component][aria-current]", NAME).await;
        session.click("[data-command=done]").await;
        session.click("[role=button][data-to=seats]").await;
        session.wait_for_text(TITLE, &format!("{NAME} to Seats")).await;
        session.expect("nothing was injected", "!document.querySelector('.editor img')").await;
        let fits = "[...document.querySelectorAll('html, .architecture, .configure')]\
            .every(it => it.scrollWidth <= it.clientWidth)";
        session.expect("the name wraps", fits).await;
    });
}
