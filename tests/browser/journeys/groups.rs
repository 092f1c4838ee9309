//! Tests for a study group over time: other time zones, a second group, versions that diverge,
//! members who share a name, and a leader's own demo.

use fantoccini::key::Key;
use serde_json::json;

use crate::support::session::{MOCK_CLIPBOARD, Session, browser};

/// A course that meets every other Thursday from January 14, 2027, at 18:30 in New York.
const COURSE: &str = "/group/#course=1/eight-weeks/5f3a9c/2027-01-14/every=2/time=1830/zone=_41merica_2f_4eew_5f_59ork/end";
/// A script that mocks the clipboard, and stops the clock at `sessionStorage.now`.
const STOPPED_CLOCK: &str = concat!(
    include_str!("../scripts/mock_clipboard.js"),
    ";Date.now = () => Date.parse(sessionStorage.now ?? '2027-01-04T12:00Z');"
);

/// Becomes someone else, whose browser is in `zone` at the instant `now`.
async fn switch_reader(session: &Session, zone: &str, now: &str) {
    // This page has no bundle, so nothing writes to storage after it's cleared.
    session.goto(&session.url("licenses/")).await;
    session
        .execute(&format!(
            "localStorage.clear(); sessionStorage.clear(); sessionStorage.now = '{now}'"
        ))
        .await;
    session.devtools("Emulation.setTimezoneOverride", json!({ "timezoneId": zone })).await;
}

/// Gives the browser back its own time zone, for the next test that uses it.
async fn restore_zone(session: &Session) {
    session.devtools("Emulation.setTimezoneOverride", json!({ "timezoneId": "" })).await;
}

/// Presses a button that copies, and returns the text.
async fn copy(session: &Session, command: &str) -> String {
    session.execute("copied.length = 0").await;
    session.click(&format!("[data-command={command}]")).await;
    session.wait_until("it's copied", "copied.length === 1").await;
    session.eval_string("copied[0]").await
}

async fn add_question(session: &Session, text: &str) {
    session.set("[data-set=question]", text).await;
    session.click("[data-command=add-question]").await;
    session.wait_for_text(".group-agenda", text).await;
}

#[test]
fn a_member_in_tokyo_sees_their_own_time_and_the_right_meeting() {
    browser().with_script(STOPPED_CLOCK).run_test(|session| async move {
        switch_reader(&session, "Asia/Tokyo", "2027-01-14T23:25Z").await;
        session.open(COURSE).await;

        session.wait_for_text(".group-head", "Meeting 1 of 8").await;
        let when = "Friday, January 15, 2027, 8:30 a.m. your time (Thursday, 6:30 p.m. New York time) · Today.";
        session.wait_for_text(".group-when", when).await;
        session.wait_for_text("[data-week=clocks]", "Fri, January 29, 2027, 8:30 a.m.").await;
        restore_zone(&session).await;
    });
}

#[test]
fn a_leader_changes_only_the_meetings_to_come_in_the_groups_zone() {
    browser().with_script(STOPPED_CLOCK).run_test(|session| async move {
        switch_reader(&session, "America/Los_Angeles", "2027-03-01T20:00Z").await;
        session.open(COURSE).await;
        session.click("[data-command=edit]").await;

        session.set(".group-columns [data-set=start-time]", "19:00").await;
        session.click(".choices [value=Week]").await;
        session.click(".course-weeks [data-command=remove]").await;
        session
            .wait_for_text(".group-when", "March 11, 2027, 4:00 p.m. your time (7:00 p.m. New")
            .await;
        session.wait_for_text("[data-week=sagas]", "March 18, 2027, 4:00 p.m.").await;

        session.set("[data-part=zone] select", "America/Chicago").await;
        session.wait_for_text(".group-when", "5:00 p.m. your time (7:00 p.m. Chicago time)").await;
        session.click("[data-command=move]").await;
        session.set("[data-set=move-day]", "2027-03-12").await;
        session.click("[data-command=move-meeting]").await;

        session.reload().await;
        session.wait_for_text(".group-when", "Friday, March 12").await;
        session.wait_for_text("[data-week=sagas]", "March 18").await;
        session.wait_for_text("[data-week=clocks]", "January 28, 2027, 3:30 p.m.").await;
        restore_zone(&session).await;
    });
}

#[test]
fn a_second_group_is_saved_beside_the_first() {
    browser().run_test(|session| async move {
        session.open("/group/#course=1/eight-weeks/5f3a9c/2099-01-01/end").await;
        session.click("[data-command=edit]").await;
        session.set("[data-set=group-name]", "Platform team").await;
        add_question(&session, "Ours?").await;

        session.click(".group-own a[href$='#courses']").await;
        session.click(".tabs [href$='#reading-ddia']").await;
        session.set(".course-start [data-set=start]", "2099-01-08").await;
        session.click("[data-command=start-course]").await;
        session.wait_for_text(".group-head", "Week 1 of 10").await;

        session.open("/group/").await;
        session.wait_for_text(".group-tabs [aria-current]", "Platform team").await;
        session.wait_for_text(".group-agenda", "Ours?").await;
        session.click(".group-tabs a:not([aria-current])").await;
        session.wait_for_text(".group-head", "Week 1 of 10").await;
        session.back().await;
        session.wait_for_text(".group-agenda", "Ours?").await;

        session.click("[data-command=leave-group]").await;
        session.wait_for_text(".group-head", "Week 1 of 10").await;
        session.click("[data-command=undo-discard]").await;
        session.wait_for_text(".group-agenda", "Ours?").await;
    });
}

#[test]
fn versions_that_diverged_are_compared_in_words() {
    browser().with_script(STOPPED_CLOCK).run_test(|session| async move {
        let mut links = Vec::new();
        for questions in [&["Current?"][..], &["Stale?", "Staler?"]] {
            switch_reader(&session, "", "2027-01-04T12:00Z").await;
            session.open(COURSE).await;
            session.click("[data-command=edit]").await;
            for question in questions {
                add_question(&session, question).await;
            }
            links.push(copy(&session, "copy-link").await);
        }

        switch_reader(&session, "", "2027-01-04T12:00Z").await;
        session.goto(&links[0]).await;
        session.wait_for_text(".group-agenda", "Current?").await;
        session.open(COURSE).await;
        session.wait_for_text(".group-agenda", "Current?").await;
        session
            .expect("an earlier link asks nothing", "!document.querySelector('.group-notice')")
            .await;

        session.goto(&links[1]).await;
        session.wait_for_text("[data-version=saved]", "the question “Current?”").await;
        session.wait_for_text("[data-version=link]", "the question “Staler?”").await;
        session.wait_for_text(".group-agenda", "Current?").await;
        session.click("[data-command=use-link]").await;
        session.wait_for_text(".group-agenda", "Staler?").await;
    });
}

#[test]
fn two_bens_stay_apart_and_their_answers_say_where_they_went() {
    browser().with_script(STOPPED_CLOCK).run_test(|session| async move {
        let mut links = Vec::new();
        for _ in 0..2 {
            switch_reader(&session, "", "2027-01-04T12:00Z").await;
            session.open(COURSE).await;
            session.click("[data-week=clocks]").await;
            session.wait_for_text(".group-head", "Meeting 2").await;
            session.set("[data-set=name]", "Ben").await;
            links.push(copy(&session, "copy-answers").await);
        }
        session.wait_for_text("[data-part=lead] > summary", "Collect the members’ answers").await;

        switch_reader(&session, "", "2027-01-04T12:00Z").await;
        session.open(COURSE).await;
        session.set("[data-set=answers]", &links.join("\n")).await;
        session.click("[data-command=take]").await;
        session.wait_for_text(".group-status", "Imported for Thursday, January 28").await;

        session.click("[data-command=show-answered]").await;
        session.wait_for_text("[data-part=lead] tbody", "Ben (2)").await;
        session.click("[data-command=remove-row]").await;
        session.wait_for_text("[data-part=lead] > summary", "1 person").await;
        session.click("[data-command=undo-remove-row]").await;
        session.wait_for_text("[data-part=lead] > summary", "2 people").await;
    });
}

#[test]
fn a_leaders_own_demo_goes_from_share_to_a_members_page() {
    const ITEM: &str = "[data-item='demo.1']";

    browser().with_script(MOCK_CLIPBOARD).run_test(|session| async move {
        session.open("/group/#course=1/eight-weeks/5f3a9c/2099-01-01/end").await;
        session.find("[data-week]").await;
        session.open("/lab/quorum/").await;
        session.find(".lab-mount[data-ready]").await;
        session.click("[data-command=share]").await;
        session.set("[data-command=note]", "Is <b>our</b> read stale?").await;
        session.click("[data-command=add-to-meeting]").await;
        session.set("[data-set=meeting]", "5f3a9c.replication").await;
        session.click("[data-command=add-to-agenda]").await;
        session.find(".add-to-meeting a").await;
        session.press_key(Key::Enter).await;
        session.wait_for_text(".add-to-meeting", "already on the agenda").await;

        session.open("/group/").await;
        session.click("[data-week=replication]").await;
        session.click("[data-command=edit]").await;
        session.set("[data-set=demo-title-1]", "Our cluster").await;
        session.set("[data-set=demo-answer-1]", "Yes, one in five is.").await;
        session.click("[data-command=edit]").await;

        session.wait_for_text(ITEM, "Our cluster").await;
        session.click(&format!("{ITEM} summary")).await;
        session.wait_for_text(ITEM, "Is <b>our</b> read stale?").await;
        session.find(&format!("{ITEM} .is-voting [data-ready]")).await;
        session.click(&format!("{ITEM} .group-reveal > summary")).await;
        session.wait_for_text(&format!("{ITEM} .group-answer"), "one in five").await;

        session.click(&format!("{ITEM} [data-ready] a[href*='from=answer-']")).await;
        session.wait_for_text(".lab-origin", "Back to the meeting").await;
        session.click(".lab-origin").await;
        session.find(&format!("{ITEM} .group-reveal[open]")).await;
    });
}

#[test]
fn showing_an_answer_does_not_scroll_it_away() {
    const REVEAL: &str = "document.querySelector('.group-reveal > summary')";

    browser().run_test(|session| async move {
        session.set_viewport(390, 664).await;
        session.open("/group/#meeting=1/2099-01-01/from=eight-weeks:replication/end").await;
        session.click("[data-item=post-and-reload] summary").await;
        session.find(".group-demo.is-voting [data-ready]").await;

        session.execute(&format!("{REVEAL}.scrollIntoView({{ block: 'center' }})")).await;
        session.click(".group-reveal > summary").await;
        session.find(".group-demo:not(.is-voting) [data-ready]").await;
        session.wait_for_paint().await;
        let is_in_view =
            format!("Math.abs({REVEAL}.getBoundingClientRect().top - innerHeight / 2) < 100");
        session.expect("the answer is where its button was", &is_in_view).await;
    });
}
