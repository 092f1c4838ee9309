//! Tests for a study group's course: starting it, changing it, and presenting a meeting.

use fantoccini::key::Key;

use crate::support::session::{MOCK_CLIPBOARD, browser};
use crate::support::task::Task;

#[test]
fn an_older_link_says_which_edits_no_longer_apply() {
    browser().run_test(|session| async move {
        let course = "/group/#course=1/eight-weeks/5f3a9c/2099-01-01";
        session.open(&format!("{course}/edit=1/week=scaling/skip=second-server/end")).await;
        session.wait_for_text("[data-part=outdated]", "removing “second-server”").await;

        session.click(".group-lead > summary").await;
        session.find("[data-command=drop-outdated]:not([hidden])").await;
        session.click("[data-command=drop-outdated]").await;
        session
            .wait_until("the link drops the edit", "location.hash.endsWith('/edit=2/end')")
            .await;
    });
}

#[test]
fn a_leader_postpones_a_meeting_in_three_actions() {
    browser().with_script(MOCK_CLIPBOARD).run_test(|session| async move {
        session.open("/group/").await;
        session.set("[data-set=start]", "2099-01-01").await;
        session.click("[data-command=start-course]").await;
        session
            .wait_until("the course is saved", "localStorage['happens-before']?.includes('2099')")
            .await;

        let mut leader = Task::start_at(&session, "/group/", 3).await;
        leader.click("[data-week=clocks]").await;
        session.wait_for_text(".group-when", "January 8").await;
        leader.click("[data-command=postpone]").await;
        session.wait_for_text(".group-when", "January 15").await;
        session.wait_for_text("[data-week=replication]", "January 22").await;
        leader.click("[data-command=copy-link]").await;
        session.wait_until("the link has the break", "copied.at(-1)?.includes('/break=1/')").await;

        session.click("[data-command=undo-postpone]").await;
        session.wait_for_text(".group-when", "January 8").await;
    });
}

#[test]
fn a_member_follows_the_link_of_a_course_that_the_leader_changed() {
    browser().with_script(MOCK_CLIPBOARD).run_test(|session| async move {
        let mut leader = Task::start_at(&session, "/group/", 1).await;
        leader.click("[data-command=start-course]").await;
        session.wait_for_text(".group-head", "Week 1 of 8").await;
        session.wait_until("the link is copied", "copied.length === 1").await;

        session.click("[data-command=edit]").await;
        session.click(".course-weeks [data-command=remove]").await;
        session.wait_for_text(".group-reminder", "Members need the new link").await;
        session.click("[data-command=copy-link]").await;
        session.wait_until("the new link is copied", "copied.length === 2").await;
        let links = session.eval_strings("copied").await;

        // This page has no bundle, so nothing writes to storage after it's cleared.
        session.goto(&session.url("licenses/")).await;
        session.execute("localStorage.clear()").await;
        session.goto(&links[1]).await;
        session.wait_until_ready().await;
        session.find(".group-lead").await;
        let is_hidden = "!document.querySelector('[data-command=edit]').checkVisibility()";
        session.expect("a member doesn’t see the leader’s buttons", is_hidden).await;
        session.click(".group-next .primary").await;
        session
            .wait_until("the reading opens", "location.pathname.endsWith('/time-and-clocks/')")
            .await;

        session.goto(&links[0]).await;
        session.wait_for_text(".group-notice", "differs").await;
        session.open("/group/").await;
        session.wait_for_text(".group-head", "Week 1 of 7").await;
    });
}

#[test]
fn slides_reopen_where_the_leader_left_them() {
    browser().run_test(|session| async move {
        session.open("/group/#course=1/eight-weeks/5f3a9c/2099-01-01/end").await;
        session.click("[data-command=present]").await;
        session.click(".presenter [data-command=next]").await;
        session.wait_for_text(".presenter-position", "2 of 12").await;

        session.click(".presenter [data-command=exit]").await;
        session.wait_until("the slides close", "!document.querySelector('.presenter')").await;
        session.click("[data-command=present]").await;
        session.wait_for_text(".presenter-position", "2 of 12").await;
    });
}

#[test]
fn every_slide_on_sagas_fits_a_projector() {
    browser().run_test(|session| async move {
        session.set_viewport(1366, 768).await;
        session.open("/group/#course=1/eight-weeks/5f3a9c/2099-01-01/edit=1/order=sagas/end").await;
        session.click("[data-command=present]").await;

        let is_loaded = "!document.querySelector('.slide .lab-mount:not([data-ready])')";
        let fits = "[...document.querySelectorAll('.slide, .slide-text')]
            .every(part => part.scrollHeight <= part.clientHeight + 1)";
        for number in 1..=12 {
            let position = format!("{number} of 12");
            session.wait_for_text(".presenter-position", &position).await;
            session.wait_until("the lab has loaded", is_loaded).await;
            session.expect("the notes are closed", "!document.querySelector('.shows-notes')").await;
            session.click("[data-command=notes]").await;
            session.find(".shows-notes").await;
            session.expect(&format!("slide {position} fits"), fits).await;

            if number == 2 {
                session.execute("document.querySelector('[data-parameter=retries]').focus()").await;
                session.press_key(Key::Right).await;
                session
                    .wait_until("the slider moves", "document.activeElement.value === '1'")
                    .await;
                session.press_key(Key::PageDown).await;
            } else {
                session.press_key(Key::Right).await;
            }
        }

        session.wait_for_text(".slide h2", "Next: Scaling").await;
        session.press_key(Key::Escape).await;
        session.wait_until("the slides close", "!document.querySelector('.presenter')").await;
    });
}
