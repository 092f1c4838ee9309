//! Tests for the short check and the topics that it finds.

use super::learning::marks;
use crate::support::session::{Session, browser};
use crate::support::sweep::RECORD_LAYOUT_SHIFTS;

const PRIMARY_BUTTON_EDGES: &str = "(({ bottom, right }) => `${bottom} ${right}`)(
    document.querySelector('.answer-bar .primary').getBoundingClientRect())";

/// Waits for a question, and answers it with an option of the given class.
async fn answer(session: &Session, position: &str, option: &str) {
    session.find(&format!(".check-screen[aria-label='Question {position}']")).await;
    session.find(".check-quiz fieldset:focus").await;
    session.click(&format!(".check-quiz .{option} label")).await;
    let edges = session.eval_string(PRIMARY_BUTTON_EDGES).await;
    assert!(marks(session).await.is_empty(), "question {position}");

    session.click("[data-command=check]").await;
    session.find(".check-feedback").await;
    assert_eq!(session.eval_string(PRIMARY_BUTTON_EDGES).await, edges, "question {position}");
    session.click("[data-command=next]").await;
}

async fn topics_listed(session: &Session, standing: &str) -> Vec<String> {
    let rows = format!("[data-standing={standing}] li");
    session.find(&rows).await;
    session
        .eval_strings(&format!(
            "[...document.querySelectorAll('{rows}')].map(li => li.textContent)"
        ))
        .await
}

#[test]
fn two_missed_topics_are_named_and_the_same_question_on_the_same_day_is_no_new_evidence() {
    browser().with_script(RECORD_LAYOUT_SHIFTS).run_test(|session| async move {
        session.set_viewport(390, 664).await;
        session.open("/").await;
        session.click(".home-actions [href='practice/']").await;
        session.click(".check-offer .primary").await;
        session.click("[data-level=senior]").await;

        answer(&session, "1 of 12", "option-wrong").await;
        answer(&session, "2 of 13", "option-wrong").await;
        answer(&session, "3 of 13", "option-wrong").await;

        session.reload().await;
        session.find(".check-screen[aria-label='Question 4 of 14']").await;
        session.wait_for_text(".check-screen", "A miss adds one more question").await;
        session.click("[data-command=dont-know]").await;
        session.wait_for_text(".check-feedback", "The right answer").await;
        assert_eq!(marks(&session).await, ["right"]);
        session.click("[data-command=next]").await;
        for number in 5..=14 {
            answer(&session, &format!("{number} of 14"), "option-right").await;
        }

        session.wait_for_text(".check-result", "10 of 14 right").await;
        // Ties are in book order.
        let weak = ["Replication 0 of 2 right", "Distributed caching 0 of 2 right"];
        assert_eq!(topics_listed(&session, "work-on").await, weak);
        session.click(".check-result .primary").await;
        session.find(".chapter-body, .lesson-page").await;

        session.open("/practice/").await;
        assert_eq!(topics_listed(&session, "work-on").await, weak);
        session.wait_for_text(".practice-columns", "You missed the question about").await;
        session.wait_for_paint().await;
        let shifts = session.eval_strings("shifts").await;
        assert!(shifts.is_empty(), "{shifts:#?}");

        session.open("/chapter/caching/#more-cache-nodes").await;
        session.click("#more-cache-nodes .option-right label").await;
        session.open("/practice/").await;
        assert_eq!(topics_listed(&session, "work-on").await, weak);
    });
}

#[test]
fn the_home_page_gives_the_whole_reason_for_the_next_task_and_nothing_shifts() {
    browser().with_script(RECORD_LAYOUT_SHIFTS).run_test(|session| async move {
        session.set_viewport(390, 664).await;
        session.open("/check/").await;
        session.click("[data-level=senior]").await;
        answer(&session, "1 of 12", "option-wrong").await;
        session.find(".check-screen[aria-label='Question 2 of 13']").await;

        session.open("/").await;
        session.wait_for_text(".resume-age", "because you missed").await;
        session.wait_for_paint().await;
        let shifts = session.eval_strings("shifts").await;
        assert!(shifts.is_empty(), "{shifts:#?}");

        let is_whole = "(text => text.scrollWidth <= text.clientWidth
            && text.scrollHeight <= text.clientHeight)(document.querySelector('.resume-section'))";
        session.expect("nothing is cut off", is_whole).await;
    });
}

#[test]
fn the_first_question_takes_the_focus_even_if_it_arrives_during_hydration() {
    // The clock makes each time slice as short as it can be, and the pauses between them are long.
    const SLOW_HYDRATION: &str = "{
        const isReady = () => document.documentElement.hasAttribute('data-ready');
        const [now, later] = [performance.now.bind(performance), setTimeout];
        let skipped = 0;
        performance.now = () => now() + (skipped += isReady() ? 0 : 10);
        window.setTimeout = (task, ms, ...rest) => later(task, ms || (isReady() ? 0 : 150), ...rest);
    }";

    browser().with_script(SLOW_HYDRATION).run_test(|session| async move {
        session.open("/check/").await;
        session.find(".check-level h2:focus").await;
        session.click("[data-level=senior]").await;
        session.find(".check-quiz fieldset:focus").await;
    });
}
