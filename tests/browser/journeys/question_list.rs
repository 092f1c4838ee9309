//! Tests for the Questions page, and a question's own page.

use hb_book::{Level, QuestionCard, QuestionKind};

use crate::support::session::{MOCK_CLIPBOARD, Session, browser};
use crate::support::site;

/// Waits until the page lists as many questions as satisfy `is_listed`.
async fn wait_for_rows(session: &Session, is_listed: impl Fn(&&QuestionCard) -> bool) {
    let count = site::book().question_list.questions.iter().filter(is_listed).count();
    assert!(count > 0, "the test needs a filter that matches something");
    let has_rows = format!("document.querySelectorAll('.bank-question').length === {count}");
    session.wait_until("the matching questions are listed", &has_rows).await;
}

#[test]
fn an_answer_loads_in_place_and_can_be_marked_as_known() {
    browser().run_test(|session| async move {
        let row = ".bank-question#how-raft-works";
        session.open("/questions/").await;
        session.expect("no answer is loaded", "!document.querySelector('.answer')").await;

        session.set(".bank-text input", "how does raft work").await;
        session.click(&format!("{row} summary")).await;
        session.find(&format!("{row} .answer-figure svg")).await;

        session.click(&format!("{row} [value=known]")).await;
        session.wait_for_text(&format!("{row} summary"), "Known").await;
        session.wait_for_text(".bank-summary", "1 known").await;
    });
}

#[test]
fn filters_are_in_the_url_and_choose_what_to_practice() {
    browser().run_test(|session| async move {
        session.set_viewport(1440, 900).await;
        session.open("/questions/").await;
        wait_for_rows(&session, |card| card.kind == QuestionKind::Core).await;

        session.click(".bank-topics a[href$='topic=replication']").await;
        session.click(".bank-lists input:not(:checked)").await;
        session.set(".bank-toolbar > :last-child select", "staff").await;
        let has_query = "location.search === '?list=scenarios&topic=replication&level=staff'";
        session.wait_until("the URL has the filters", has_query).await;

        session.reload().await;
        wait_for_rows(&session, |card| {
            card.kind != QuestionKind::Core
                && card.chapter == "replication"
                && card.level == Level::Staff
        })
        .await;
        session.click("[data-command=practice]").await;
        session.wait_for_text(".interview-question", "Scenario · staff · Replication").await;
    });
}

#[test]
fn a_filter_survives_leaving_at_once_and_a_question_copies_its_link() {
    browser().with_script(MOCK_CLIPBOARD).run_test(|session| async move {
        let row = ".bank-question#how-raft-works";
        let link = session.url("/question/how-raft-works/");
        session.open("/questions/").await;
        session.click(&format!("{row} summary")).await;
        session.click(&format!("{row} [data-command=copy-question]")).await;
        session.wait_until("the link is copied", "copied.length").await;

        let type_and_leave = format!(
            "const field = document.querySelector('.bank-text input');
            field.value = 'raft';
            field.dispatchEvent(new Event('input', {{ bubbles: true }}));
            document.querySelector('{row} .bank-own-page a').click()"
        );
        session.execute(&type_and_leave).await;
        session.click(".question-alone [data-command=copy-question]").await;
        session.wait_for_text(".question-link", "Copied.").await;
        assert_eq!(session.eval_strings("copied").await, [link.as_str(); 2]);

        session.back().await;
        let has_filter = "document.querySelector('.bank-text input')?.value === 'raft'";
        session.wait_until("the filter is back", has_filter).await;
    });
}

#[test]
fn a_search_result_unfolds_the_answer_that_it_quotes() {
    browser().run_test(|session| async move {
        let questions = &site::book().question_list.questions;
        let card = questions.iter().find(|card| card.kind == QuestionKind::Scenario).unwrap();
        let hit = format!(".search-hit[href$='question/{}/']", card.id);

        session.open("/about/").await;
        session.click(".search-button").await;
        session.set(".search-bar input", &card.title).await;
        session.click(&hit).await;

        session.find(".question-answer[open]").await;
        session.wait_for_text(".question-answer summary", "Hide the answer").await;
    });
}
