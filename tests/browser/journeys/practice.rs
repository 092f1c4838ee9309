//! Tests for the study plan, the drill, and their paths to the flashcards.

use hb_study::{Document, Grade};

use crate::support::action_budget::ActionBudget;
use crate::support::progress::{store_progress, wait_until_stored};
use crate::support::session::{MOCK_CLIPBOARD, Session, browser, hold_fetches};
use crate::support::sweep::RECORD_LAYOUT_SHIFTS;

async fn wait_for_recent(session: &Session, count: usize) {
    let is_listed = format!("document.querySelectorAll('.review-recent li').length === {count}");
    session.wait_until("the flashcards page lists the questions", &is_listed).await;
}

/// Checks off the first `count` key points of a core question, and presses the `grade` button.
pub async fn check_points(session: &Session, count: usize, grade: &str) {
    for point in 1..=count {
        session.click(&format!(".key-points > :nth-child({point}) input")).await;
    }
    session.click(&format!(".answer-review [data-command={grade}]")).await;
}

/// Presses "Copy for feedback," and expects each of `parts` in what it copies.
pub async fn expect_feedback_request(session: &Session, parts: &[&str]) {
    session.execute(MOCK_CLIPBOARD).await;
    session.click("[data-command=copy-feedback]").await;
    session.wait_until("the text is copied", "copied.length").await;

    let copied = session.eval_string("copied[0]").await;
    for part in parts {
        assert!(copied.contains(part), "{part:?} is missing from:\n{copied}");
    }
}

#[test]
fn an_answer_and_its_key_points_share_a_laptop_s_window() {
    let answer = "A leader takes the writes and sends them to its followers. ".repeat(8);

    browser().run_test(|session| async move {
        session.set_viewport(1366, 650).await;
        session.open("/drill/?chapter=replication&level=mid-level").await;
        session.set(".interview-question textarea", &answer).await;
        session.click("[data-command=show]").await;
        session.find(".key-points").await;

        let is_in_view = "[...document.querySelectorAll('.question-text, .answer-check')]
            .map(part => part.getBoundingClientRect())
            .every(({ top, bottom }) => top >= 0 && bottom <= document
                .querySelector('.answer-review > .answer-bar').getBoundingClientRect().top)";
        session.wait_until("the question, answer, and points are in view", is_in_view).await;

        let point = "document.querySelector('.key-points > :last-child').textContent";
        let last_point = session.eval_string(point).await;
        expect_feedback_request(&session, &[answer.trim(), &format!("- {last_point}")]).await;

        check_points(&session, 2, "known").await;
        session.click("[data-command=end]").await;
        session.wait_for_text(".drill-results summary", "Correct, 2 of").await;
        session.wait_for_text(".drill-results details ul", &last_point).await;
    });
}

#[test]
fn a_reload_keeps_a_drill_s_answers_and_a_retry_starts_blank() {
    browser().run_test(|session| async move {
        session.open("/drill/").await;
        session.click("[data-command=begin]").await;
        session.wait_for_text(".drill .answer-header", "1 of 5").await;
        session.set(".interview-question textarea", "A wrong answer.").await;
        session.click("[data-command=show]").await;
        check_points(&session, 1, "missed").await;
        session.wait_for_text(".drill .answer-header", "2 of 5").await;

        session.reload().await;
        session.wait_for_text(".drill .answer-header", "2 of 5").await;
        session.click("[data-command=end]").await;
        session.wait_for_text(".drill-results .written", "A wrong answer.").await;
        session.find(".drill-results .link-rows a").await;

        session.open("/drill/?level=senior&only=missed").await;
        session.wait_for_text(".drill .answer-header", "1 of 1").await;
        session.wait_for_paint().await;
        let is_blank = "document.querySelector('.drill textarea').value === ''";
        session.expect("the field is blank", is_blank).await;
    });
}

#[test]
fn a_phone_shows_the_key_points_above_the_button_that_records_them() {
    browser().run_test(|session| async move {
        session.set_viewport(390, 664).await;
        session.open("/drill/?chapter=replication&level=mid-level").await;
        session.set(".interview-question textarea", "The leader takes the writes.").await;
        session.click("[data-command=show]").await;
        session.find(".key-points").await;

        let is_clear = "document.querySelector('.key-points > :nth-child(3)')
            .getBoundingClientRect().bottom
            <= document.querySelector('.answer-review > .answer-bar').getBoundingClientRect().top";
        session.wait_until("three points are above the button", is_clear).await;
    });
}

#[test]
fn a_drill_s_buttons_stay_at_the_bottom_edge() {
    let is_at_edge = "Math.round(document.querySelector('.answer-bar')
        .getBoundingClientRect().bottom) === innerHeight";

    browser().run_test(|session| async move {
        session.set_viewport(390, 664).await;
        session.open("/drill/?chapter=replication&level=mid-level").await;
        session.find("[data-command=show]").await;
        session.expect("the first button is at the edge", is_at_edge).await;

        session.click("[data-command=show]").await;
        session.find(".key-points").await;
        session.execute("scrollTo(0, document.documentElement.scrollHeight)").await;
        session.wait_for_paint().await;
        session.expect("the grades are at the edge", is_at_edge).await;
    });
}

#[test]
fn first_task_of_a_three_week_plan_starts_within_five_actions() {
    browser().with_script(RECORD_LAYOUT_SHIFTS).run_test(|session| async move {
        session.set_viewport(360, 740).await;
        let mut task = ActionBudget::start(&session, 5).await;
        task.click(".home-actions [href='practice/']").await;
        task.click("[data-command=skip-check]").await;
        task.click("[data-command=make-plan]").await;
        session.wait_for_text(".plan-card", "21 days to go").await;
        task.click(".plan-next[href^='lesson/']").await;
        open_last_step(&session).await;
        follow_plan(&session, "walkthrough/url-shortener/").await;
        wait_until_stored(&session, "lesson/cache").await;

        session.open("/practice/").await;
        session.wait_for_text(".plan-tasks > :first-child", "Done").await;
        session.find(".plan-next[href^='walkthrough/url-shortener/']").await;
        session.wait_for_paint().await;
        let shifts = session.eval_strings("shifts").await;
        assert!(shifts.is_empty(), "{shifts:#?}");

        // The whole plan opens with its first day, where a task can be skipped.
        session.click(".plan-card [href='plan/']").await;
        session.wait_for_text(".plan-days", "Mock interview").await;
        let top = "document.querySelector('.plan-days li').getBoundingClientRect().bottom";
        session.expect("the first task is in view", &format!("{top} < innerHeight")).await;
        session.click(".plan-tasks input:not(:checked)").await;
        session.click(".practice-nav [href='practice/']").await;
        session.wait_for_text(".plan-tasks > :nth-child(2)", "Done").await;
    });
}

/// Opens the last step of the lesson on the page.
async fn open_last_step(session: &Session) {
    // A lesson is in the other bundle. A number past its end opens its last step.
    session.find(".lab-mount[data-ready] .lesson").await;
    session.execute("location.hash = 'step=99'").await;
    session.find(".next-activity").await;
}

#[test]
fn nothing_moves_when_a_slow_plan_arrives() {
    let script = format!("{RECORD_LAYOUT_SHIFTS}\n{}", hold_fetches("curriculum-")).leak();
    browser().with_script(script).run_test(|session| async move {
        session.set_viewport(360, 740).await;
        session.open("/practice/").await;
        session.click("[data-command=skip-check]").await;
        session.click("[data-command=make-plan]").await;
        wait_until_stored(&session, "minutes").await;

        session.reload().await;
        session.wait_for_text(".practice", "Loading").await;
        session.wait_for_paint().await;
        session.execute("release()").await;
        session.find(".plan-tasks").await;
        session.wait_for_paint().await;
        let shifts = session.eval_strings("shifts").await;
        assert!(shifts.is_empty(), "{shifts:#?}");
    });
}

/// Follows the link that ends an activity, once the plan has pointed it at a URL that starts with `url`.
async fn follow_plan(session: &Session, url: &str) {
    let link = format!(".next-activity > a[href^='{url}']");
    session.reveal(&link).await;
    session.wait_for_paint().await;
    session.wait_for_text(&link, "Next in your plan").await;
    session.click(&link).await;
}

#[test]
fn tasks_of_a_plan_follow_each_other_without_going_back_to_it() {
    browser().run_test(|session| async move {
        session.set_viewport(360, 740).await;
        session.open("/practice/").await;
        session.click("[data-command=skip-check]").await;
        session.click("[data-command=make-plan]").await;
        session.wait_for_text(".plan-tasks .primary", "Start").await;
        session.click(".plan-tasks .primary").await;

        open_last_step(&session).await;
        follow_plan(&session, "walkthrough/url-shortener/").await;

        // After a reload, the page has to load the plan by itself.
        session.find(".walkthrough").await;
        session.reload().await;
        session.wait_for_text(".next-activity", "marks this as done").await;
        let top = "document.querySelector('.next-activity').getBoundingClientRect().top";
        session.expect("the link covers no unread text", &format!("{top} > innerHeight")).await;
        follow_plan(&session, "drill/?chapter=caching").await;
        session.wait_for_text(".drill .answer-header", "1 of 3").await;

        session.open("/practice/").await;
        session.wait_for_text(".plan-tasks > :nth-child(2)", "Done").await;
    });
}

#[test]
fn a_miss_leads_to_its_section_without_a_plan() {
    browser().run_test(|session| async move {
        session.open("/about/").await;
        let now = session.eval("Date.now()").await.as_u64().unwrap();
        let progress = Document::default().record_review("term/hinted-handoff", Grade::Missed, now);
        store_progress(&session, &progress.to_text()).await;

        session.open("/question/basket-cache-by-hash/").await;
        session.wait_for_text(".next-activity", "because you missed the definition of").await;
        session.click(".next-activity > a").await;

        session.wait_for_text(".next-activity", "Stop after “Read repair").await;
        session.wait_for_text(".next-activity > a:not(.primary)", "Next · Back to Practice").await;
        session.click(".next-activity > a[href='practice/']").await;
        wait_until_stored(&session, "learn/replication/repair").await;
    });
}

#[test]
fn an_omitted_design_is_named_and_can_be_swapped_in() {
    browser().run_test(|session| async move {
        session.set_viewport(360, 740).await;
        session.open("/plan/").await;
        session.click("[data-command=make-plan]").await;
        session.wait_for_text(".plan-swap select", "Key-value store").await;

        session.set(".plan-swap select", "key-value-store").await;
        session.click("[data-command=swap]").await;
        session.wait_for_text(".plan-swap [role=status]", "replaces URL shortener.").await;
        wait_until_stored(&session, "swaps/key-value-store").await;

        session.reload().await;
        session.wait_for_text(".plan-swap select", "URL shortener").await;
        session.find(".plan-days .card:first-child [href^='walkthrough/key-value-store/']").await;
    });
}

#[test]
fn three_replication_questions_reach_the_flashcards_in_13_actions() {
    browser().run_test(|session| async move {
        session.set_viewport(360, 740).await;
        let mut task = ActionBudget::start(&session, 13).await;
        task.click(".home-actions [href='practice/']").await;
        task.click(".practice-tools [href='drill/']").await;
        task.select(".setup select", "replication").await;
        task.click("[data-command=begin]").await;
        for _ in 0..3 {
            task.click("[data-command=show]").await;
            session.wait_for_text(".interview-question", " · Replication").await;
            task.click("[data-command=missed]").await;
        }
        task.click("[data-command=end]").await;
        task.click(".drill-results > p > a[href='review/']").await;
        wait_for_recent(&session, 3).await;
        session.wait_for_text(".review-recent", "to review · Replication").await;
    });
}

#[test]
fn chapter_grades_feed_the_flashcards_and_its_questions_can_be_practiced() {
    browser().run_test(|session| async move {
        session.open("/chapter/replication/#questions").await;
        session.click(".self-grade [value=missed]").await;
        session.wait_for_text(".self-grade", "Added to your flashcards").await;
        session.click(".questions a[href^='drill/']").await;
        let is_selected = "document.querySelector('.setup select')?.value === 'replication'";
        session.wait_until("the chapter is selected", is_selected).await;
        session.click(".practice-nav a[href='review/']").await;
        wait_for_recent(&session, 1).await;
        session.wait_for_text(".review-recent .muted", "to review").await;
    });
}

#[test]
fn the_level_of_a_drill_is_remembered() {
    let browser = browser().with_script(RECORD_LAYOUT_SHIFTS);
    browser.run_test(|session| async move {
        session.open("/drill/").await;
        session.click("[name=Level][value=Staff]").await;
        session.click("[data-command=begin]").await;
        wait_until_stored(&session, "staff").await;

        for page in ["/drill/", "/interview/", "/plan/"] {
            session.open(page).await;
            session.wait_for_text("label:has([name=Level]:checked)", "Staff").await;
        }
        session.wait_for_paint().await;
        let shifts = session.eval_strings("shifts").await;
        assert!(shifts.is_empty(), "{shifts:?}");
    });
}

#[test]
fn timed_drill_asks_follow_ups_before_the_answer_and_reports_its_own_score() {
    browser().run_test(|session| async move {
        session.open("/drill/").await;
        session.click("[name=Length][value='10 min']").await;
        for (grade, score) in [("known", "1 correct"), ("hard", "1 partly correct")] {
            session.click("[data-command=begin]").await;
            session.wait_for_text("[role=timer]", "left").await;
            session.click("[data-command=follow-up]:not([aria-disabled])").await;
            session.find(".interview-question .interviewer").await;
            session
                .expect("the answer is still hidden", "!document.querySelector('.answer')")
                .await;
            session.set(".interview-question textarea", "Ask another replica.").await;
            session.click("[data-command=show]").await;
            session.find(".key-points").await;
            check_points(&session, 1, grade).await;
            session.click("[data-command=end]").await;
            session.wait_for_text(".drill-results h2", score).await;
            session.wait_for_text(".drill-results .written", "Ask another replica.").await;
            session.click("[data-command=again]").await;
        }
    });
}

#[test]
fn empty_flashcards_page_offers_starter_cards() {
    browser().run_test(|session| async move {
        session.open("/review/").await;
        session.click("[data-command=starter]").await;
        session.wait_for_text(".answer-header", "5 to go").await;
        session.click("[data-command=show]").await;
        session.click("[data-command=known]").await;
        wait_until_stored(&session, "cards/question/").await;
    });
}

/// Waits until the first element that matches `selector` starts in the top third of the viewport.
async fn wait_until_near_top(session: &Session, selector: &str) {
    let top = format!("document.querySelector('{selector}').getBoundingClientRect().top");
    let is_near_top = format!("{top} >= 0 && {top} < innerHeight / 3");
    session.wait_until(&format!("{selector} is near the top"), &is_near_top).await;
}

#[test]
fn a_card_a_question_and_a_plan_start_in_view_at_double_zoom() {
    browser().run_test(|session| async move {
        session.set_viewport(683, 325).await;
        session.open("/review/").await;
        session.click("[data-command=starter]").await;
        wait_until_near_top(&session, ".review-prompt").await;

        session.open("/drill/").await;
        session.click("[data-command=begin]").await;
        wait_until_near_top(&session, ".interview-question").await;

        session.open("/practice/").await;
        session.click("[data-command=skip-check]").await;
        session.click("[data-command=make-plan]").await;
        session.wait_for_text(".plan-card", "21 days to go").await;
        wait_until_near_top(&session, "main h1").await;
    });
}
