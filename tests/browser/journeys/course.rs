//! Tests for a study group's course: starting it, changing it, and presenting a meeting.

use fantoccini::key::Key;
use serde_json::json;

use crate::support::action_budget::ActionBudget;
use crate::support::progress::STORED_PROGRESS;
use crate::support::session::{MOCK_CLIPBOARD, Session, browser, hold_fetches};

/// An expression for the slide's position, as in `2 of 14`.
const POSITION: &str = "document.querySelector('.presenter-position')?.textContent";

#[test]
fn an_organizer_sends_one_adapted_meeting_from_a_laptop() {
    send_one_adapted_meeting(1366, 650);
}

#[test]
fn an_organizer_sends_one_adapted_meeting_from_a_phone() {
    send_one_adapted_meeting(375, 553);
}

fn send_one_adapted_meeting(width: u32, height: u32) {
    const DDIA: &str = ".tabs [href$='#reading-ddia']";
    const WEEK: &str = ".card-grid [href$='#reading-ddia-replication']";
    const QUESTION: &str = "How far behind are <b>our</b> replicas, at worst?";
    const READING: &str = "DDIA ch. 5, pages 151–167";

    browser().with_script(MOCK_CLIPBOARD).run_test(move |session| async move {
        session.set_viewport(width, height).await;
        let mut organizer = ActionBudget::start(&session, 15).await;
        organizer.click(".home a[href='group/']").await;
        let bounds = format!("document.querySelector({})?.getBoundingClientRect()", json!(DDIA));
        let is_in_view = format!("scrollY === 0 && {bounds}.bottom <= innerHeight");
        session.wait_until("the choice of course is on the first screen", &is_in_view).await;

        organizer.click(DDIA).await;
        organizer.click(WEEK).await;
        organizer.click("[data-command=alone]").await;
        organizer.fill("[data-set=question]", QUESTION).await;
        organizer.click("[data-command=add-question]").await;
        session.wait_for_text(".group-agenda", QUESTION).await;

        let run = "document.querySelector('[data-set=scenario] [value^=\"quorum;\"]').value";
        organizer.select("[data-set=scenario]", &session.eval_string(run).await).await;
        organizer.select("[data-part=place] select", "wrong-follower").await;
        organizer.click("[data-command=add-demo]").await;
        organizer.fill("[data-set=reading]", READING).await;
        organizer.click("[data-command=copy-link]").await;
        session.wait_until("the link is copied", "copied.length === 1").await;
        let link = session.eval_string("copied[0]").await;

        // This page has no bundle, so nothing writes to storage after it's cleared.
        session.goto(&session.url("licenses/")).await;
        session.execute("localStorage.clear(); sessionStorage.clear()").await;
        session.goto(&link).await;
        session.wait_for_text(".group-head h2", "Replication").await;
        session.wait_for_text(".group-prepare", READING).await;
        session.wait_for_text(".group-agenda", QUESTION).await;
        session.wait_for_text(".group-agenda li:first-child", "Quorums").await;
        let is_alone =
            "!document.querySelector('[data-week], .course-offer, .group-head .eyebrow')";
        session.expect("there are no other meetings", is_alone).await;

        session.click("[data-command=present]").await;
        session.wait_for_text(".slide", READING).await;
        session.wait_for_text(".slide", QUESTION).await;
        session.click(".presenter [data-command=next]").await;
        session.find(".slide .lab-mount[data-lab=quorum][data-ready]").await;
    });
}

#[test]
fn the_first_click_after_typing_a_note_copies_the_link() {
    copy_link_after_typing("group-note", "Upstairs");
}

#[test]
fn the_first_click_after_typing_a_long_title_copies_the_link() {
    copy_link_after_typing("title", " and a title that is long enough to wrap, held Upstairs");
}

/// Types `text`, which ends with "Upstairs," and copies the link with the header in view.
fn copy_link_after_typing(field: &'static str, text: &'static str) {
    browser().with_script(MOCK_CLIPBOARD).run_test(move |session| async move {
        session.set_viewport(375, 553).await;
        session.open("/group/").await;
        session.click(".card-grid [href$='#eight-weeks-sharding']").await;
        session.click("[data-command=alone]").await;

        session.find(&format!("[data-set={field}]")).await.send_keys(text).await.unwrap();
        session.execute("scrollTo(0, 0)").await;
        session.click("[data-command=copy-link]").await;
        session.wait_until("the link has the text", "copied[0]?.includes('pstairs')").await;
    });
}

#[test]
fn a_course_that_is_loading_keeps_the_rest_of_the_page_below_the_fold() {
    browser().with_script(hold_fetches("courses-")).run_test(|session| async move {
        session.set_viewport(360, 740).await;
        session.open("/group/#course=1/eight-weeks/5f3a9c/2099-01-01/end").await;
        session.wait_for_text(".group-screen", "Loading").await;
        let bottom = "document.querySelector('.group-screen').getBoundingClientRect().bottom";
        session.expect("the course's place is kept", &format!("{bottom} >= innerHeight")).await;

        session.execute("release()").await;
        session.wait_for_text(".group-head", "Week 1 of 8").await;
    });
}

#[test]
fn the_editor_stays_on_its_meeting_which_can_then_stand_alone() {
    browser().run_test(|session| async move {
        session.open("/group/#course=1/eight-weeks/5f3a9c/2099-01-01/end").await;
        session.click("[data-week=replication]").await;
        session.click("[data-command=edit]").await;
        session.click(".course-weeks [data-command=remove]").await;
        session.wait_for_text(".group-head", "Week 2 of 7").await;
        session.wait_for_text(".group-head h2", "Consistency and replication").await;

        session.set("[data-set=run]", "https://a.org/lab/saga/").await;
        session.click("[data-command=add-demo]").await;
        session.wait_for_text(".group-tools", "paste a link").await;
        session.set("[data-set=run]", "https://a.org/lab/saga/#run=saga;at=end").await;
        session.click("[data-command=add-demo]").await;
        session.wait_for_text(".group-tools", "is on the agenda").await;

        session.click("[data-command=edit]").await;
        session.click("[data-command=alone]").await;
        let is_alone = "location.hash.includes('/2099-01-08/from=eight-weeks:replication')
            && !document.querySelector('[data-week]')";
        session.wait_until("the meeting stands alone", is_alone).await;
        session.wait_for_text("[data-item='demo.1']", "Saga").await;
    });
}

#[test]
fn an_older_link_says_which_edits_no_longer_apply() {
    browser().run_test(|session| async move {
        let course = "/group/#course=1/eight-weeks/5f3a9c/2099-01-01";
        session.open(&format!("{course}/edit=1/week=scaling/skip=second-server/end")).await;
        session.wait_for_text("[data-part=outdated]", "removing “second-server”").await;

        session.click("[data-command=edit]").await;
        session.find("[data-command=drop-outdated]:not([hidden])").await;
        session.click("[data-command=drop-outdated]").await;
        session
            .wait_until(
                "the link drops the edit",
                "location.hash.includes('/edit=2/') && !location.hash.includes('skip')",
            )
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
            .wait_until("the course is saved", &format!("{STORED_PROGRESS}?.includes('2099')"))
            .await;

        let mut leader = ActionBudget::start_at(&session, "/group/", 3).await;
        leader.click("[data-week=clocks]").await;
        session.wait_for_text(".group-when", "January 8").await;
        leader.click("[data-command=postpone]").await;
        session.wait_for_text(".group-when", "January 15").await;
        session.wait_for_text("[data-week=replication]", "January 22").await;
        leader.click("[data-command=copy-link]").await;
        session.wait_until("the link has the break", "copied.at(-1)?.includes('/break=1/')").await;
        session.wait_for_text("[data-command=copy-link]", "Copy course link").await;

        session.click("[data-command=undo-postpone]").await;
        session.wait_for_text(".group-when", "January 8").await;

        session.wait_for_text(".group-tools", "Moved to").await;
        session.click("[data-week=replication]").await;
        let is_cleared = "!document.querySelector('.group-tools').textContent.includes('Moved to')";
        session.wait_until("another week doesn't say that it moved", is_cleared).await;
    });
}

#[test]
fn grading_a_question_shows_what_to_do_next() {
    browser().with_script(MOCK_CLIPBOARD).run_test(|session| async move {
        session.set_viewport(390, 664).await;
        session.open("/group/").await;
        session.click("[data-command=start-course]").await;
        session.click(".group-prepare [data-command=show]").await;
        super::practice::check_points(&session, 3, "hard").await;
        session.wait_for_text(".group-question summary", "partly correct").await;

        let bounds = "document.querySelector('.group-next').getBoundingClientRect()";
        let is_in_view = format!("{bounds}.top >= 0 && {bounds}.bottom <= innerHeight");
        session.wait_until("the next step is in view", &is_in_view).await;
    });
}

#[test]
fn a_member_follows_the_link_of_a_course_that_the_leader_changed() {
    browser().with_script(MOCK_CLIPBOARD).run_test(|session| async move {
        let mut leader = ActionBudget::start_at(&session, "/group/", 2).await;
        leader.click("[data-command=schedule]").await;
        leader.click("[data-command=start-course]").await;
        session.wait_for_text(".group-head", "Week 1 of 8").await;
        session.wait_until("the link is copied", "copied.length === 1").await;

        session.click("[data-command=edit]").await;
        session.click(".course-weeks [data-command=remove]").await;
        session.wait_for_text(".group-reminder", "Members need this version").await;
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
        session.wait_for_text(".group-head", "Week 1 of 7").await;
    });
}

/// Presents the week on sagas at a projector's size, and returns the number of slides.
async fn present_sagas(session: &Session) -> usize {
    session.set_viewport(1280, 720).await;
    session.open("/group/#course=1/eight-weeks/5f3a9c/2099-01-01/edit=1/order=sagas/end").await;
    session.click("[data-command=present]").await;
    wait_for_slide(session, 1).await;

    let position = session.eval_string(POSITION).await;
    position.strip_prefix("1 of ").unwrap().parse().unwrap()
}

async fn wait_for_slide(session: &Session, number: usize) {
    let is_shown = format!(
        "{POSITION}?.startsWith('{number} of ')
            && !document.querySelector('.slide .lab-mount:not([data-ready])')"
    );
    session.wait_until(&format!("slide {number} has loaded"), &is_shown).await;
}

#[test]
fn slides_reopen_where_the_leader_left_them() {
    browser().run_test(|session| async move {
        present_sagas(&session).await;
        session.press_key(Key::Right).await;
        wait_for_slide(&session, 2).await;

        session.reload().await;
        wait_for_slide(&session, 2).await;

        session.press_key(Key::Escape).await;
        session.wait_until("the slides close", "!document.querySelector('.presenter')").await;
        session.reload().await;
        session.click("[data-command=present]").await;
        wait_for_slide(&session, 2).await;
    });
}

#[test]
fn a_lab_leads_back_to_the_slide_that_opened_it() {
    browser().run_test(|session| async move {
        session.set_viewport(1280, 720).await;
        session.open("/group/#meeting=1/2099-01-01/from=eight-weeks:replication/end").await;
        session.click("[data-command=present]").await;
        for number in 2..=3 {
            session.click(".presenter [data-command=next]").await;
            wait_for_slide(&session, number).await;
        }

        session.click(".slide a[href^='lab/']").await;
        session.wait_for_text(".lab-origin", "Back to the slides").await;
        session.click(".lab-origin").await;
        wait_for_slide(&session, 3).await;
    });
}

#[test]
fn a_member_installs_redis_and_starts_both_exercises_on_a_phone() {
    const LINK: &str = "/group/#meeting=1/2099-01-01/from=eight-weeks:replication\
        /drop=consistency-models,lesson:cap-partition,replication,\
        question:strong-vs-eventual-consistency,question:what-is-a-quorum/end";

    browser().run_test(|session| async move {
        session.set_viewport(375, 553).await;
        let mut member = ActionBudget::start_at(&session, LINK, 4).await;
        session.wait_for_text(".group-next", "One step is left: Install Redis").await;
        member.click("[data-part=install] input").await;
        session.wait_for_text(".group-next", "You’re ready").await;

        member.click("[data-item=partition-plan] summary").await;
        session.wait_for_text(".group-agenda", "Register a unique username").await;
        member.click("[data-item=redis-failover] summary").await;
        member.click("[data-item=redis-failover] a").await;
        session
            .wait_until("the experiment opens", "location.href.includes('redis-failover')")
            .await;
    });
}

#[test]
fn every_way_back_leads_to_the_week_and_the_item_that_a_member_left() {
    const ITEM: &str = "[data-item=post-and-reload]";
    const EXERCISE: &str = "[data-item=redis-failover]";

    browser().run_test(|session| async move {
        session.set_viewport(390, 664).await;
        session.open("/group/#course=1/eight-weeks/5f3a9c/2099-01-01/end").await;
        session.click("[data-week=replication]").await;
        session.click(&format!("{ITEM} summary")).await;
        session.click(&format!("{ITEM} .group-reveal > summary")).await;
        session.click(&format!("{ITEM} [data-ready] a[href*='from=answer-']")).await;

        session.wait_for_text(".lab-origin", "Back to the meeting").await;
        session.click(".lab-origin").await;
        session.find(&format!("{ITEM} .group-item[open] .group-reveal[open]")).await;
        session.find(&format!("{ITEM} .group-demo [data-ready]")).await;
        let top =
            format!("document.querySelector('{ITEM} .group-demo').getBoundingClientRect().top");
        let is_in_view = format!("{top} >= 0 && {top} < innerHeight");
        session.wait_until("the demo is in view", &is_in_view).await;

        session.click(&format!("{ITEM} summary")).await;
        session.click(&format!("{EXERCISE} summary")).await;
        session.click(&format!("{EXERCISE} a")).await;
        session.wait_until("the experiment opens", "!document.querySelector('.group')").await;

        let open_exercise = format!("{EXERCISE} .group-item[open]");
        session.back().await;
        session.wait_for_text(".group-head", "Week 3 of 8").await;
        session.find(&open_exercise).await;

        session.reload().await;
        session.wait_for_text(".group-head", "Week 3 of 8").await;
        session.find(&open_exercise).await;
        session.find(&format!("{ITEM} .group-item:not([open])")).await;
    });
}

#[test]
fn a_member_sees_no_answer_in_either_course_without_asking() {
    const WEEKS: &str =
        "[...document.querySelectorAll('[data-week]')].map(week => week.dataset.week)";
    const OPEN_ITEMS: &str =
        "for (const item of document.querySelectorAll('.group-item')) item.open = true";
    const HAS_LOADED: &str = "[...document.querySelectorAll('.group-item')]
        .every(item => item.querySelector('.group-round p')
            && !item.querySelector('.lab-mount:not([data-ready])'))";
    const SHOWS_RESULT: &str = "[...document.querySelectorAll(
        '.group-demo :is(.scene-stats, .scene-callout, .lab-outcome, .inline-lab-links a)')]
        .some(part => part.checkVisibility({ visibilityProperty: true }))";
    const OPEN_ANSWERS: &str = "window.before = document.querySelector('.group-screen').innerText;
        for (const fold of document.querySelectorAll('.group-reveal')) fold.open = true";
    const ANSWERS_ARE_NEW: &str = "[...document.querySelectorAll('.group-item')]
        .map(item => item.querySelector('.group-answer > div')?.innerText.trim())
        .every(answer => answer && !before.includes(answer))";

    browser().run_test(|session| async move {
        for course in ["eight-weeks", "reading-ddia"] {
            // This page has no bundle, so nothing writes to storage after it's cleared.
            session.goto(&session.url("licenses/")).await;
            session.execute("localStorage.clear()").await;
            session.open(&format!("/group/#course=1/{course}/5f3a9c/2099-01-01/end")).await;
            session.find("[data-week]").await;

            for (index, week) in session.eval_strings(WEEKS).await.iter().enumerate() {
                session.click(&format!("[data-week={week}]")).await;
                session.wait_for_text(".group-head", &format!("Week {} of", index + 1)).await;
                session.execute(OPEN_ITEMS).await;
                session.wait_until(&format!("{week} has every prompt"), HAS_LOADED).await;
                session
                    .expect(&format!("{week} shows no result"), &format!("!{SHOWS_RESULT}"))
                    .await;

                session.execute(OPEN_ANSWERS).await;
                session.wait_until(&format!("{week} now has its answers"), ANSWERS_ARE_NEW).await;
            }
        }
    });
}

#[test]
fn the_page_behind_a_slide_is_not_printed() {
    browser().run_test(|session| async move {
        present_sagas(&session).await;
        session.devtools("Emulation.setEmulatedMedia", json!({ "media": "print" })).await;

        let is_collapsed = "document.querySelector('.group').offsetHeight === 0";
        session.wait_until("the page takes no room", is_collapsed).await;
        session.expect("the slide does", "document.querySelector('.slide').offsetHeight > 0").await;
    });
}

#[test]
fn a_remote_leads_a_whole_meeting() {
    const FITS: &str = "[...document.querySelectorAll('.slide, .slide-text')]
        .every(part => part.scrollHeight <= part.clientHeight + 1)";
    const LABEL: &str = "document.querySelector('.slide .eyebrow').textContent";
    const SHOWS_RESULT: &str = "[...document.querySelectorAll(
        '.slide :is(.scene-stats, .scene-callout, .lab-outcome, .inline-lab-links a)')]
        .some(part => part.checkVisibility({ visibilityProperty: true }))";

    browser().run_test(|session| async move {
        let count = present_sagas(&session).await;
        let mut follows_vote = false;
        for number in 1..=count {
            wait_for_slide(&session, number).await;
            session.expect(&format!("slide {number} fits"), FITS).await;

            let label = session.eval_string(LABEL).await;
            if label.starts_with("Demo") {
                session.find(".slide .scene").await;
                session.expect("nothing gives away the vote", &format!("!{SHOWS_RESULT}")).await;
            } else if label.starts_with("Another vote") {
                session.find(".slide .scene").await;
                session.wait_for_text(".slide .poll", "B").await;
                session.expect("the result is hidden", &format!("!{SHOWS_RESULT}")).await;
            } else if follows_vote || label == "With a change" {
                assert_eq!(label == "Answer", follows_vote);
                if follows_vote {
                    session.wait_for_text(".slide-question", "?").await;
                    session.find(".slide .poll-answer").await;
                }
                session.wait_until("the result is shown", SHOWS_RESULT).await;
            } else if label.starts_with("Group exercise") {
                session.wait_for_text(".presenter-timer", "left").await;
            }
            follows_vote = label.starts_with("Another vote");

            // A slider would take the remote's keys if it could.
            session.execute("document.querySelector('.slide input[type=range]')?.focus()").await;
            session.press_key(Key::PageDown).await;
        }
        session.wait_for_text(".slide h2", "Next: ").await;

        for number in (1..count).rev() {
            session.press_key(Key::PageUp).await;
            wait_for_slide(&session, number).await;
        }
    });
}

#[test]
fn a_demos_slider_keeps_its_arrow_keys() {
    browser().run_test(|session| async move {
        present_sagas(&session).await;
        session.click(".presenter [data-command=next]").await;
        wait_for_slide(&session, 2).await;

        session.execute("document.querySelector('[data-parameter=retries]').focus()").await;
        session.press_key(Key::Right).await;
        session.wait_until("the slider moves", "document.activeElement.value === '1'").await;
    });
}

#[test]
fn the_arrow_keys_move_the_slides_after_a_drag() {
    browser().run_test(|session| async move {
        present_sagas(&session).await;
        session.click(".presenter [data-command=next]").await;
        wait_for_slide(&session, 2).await;

        session.click("[data-parameter=retries]").await;
        session.find(".presenter h2:focus").await;
        session.press_key(Key::Right).await;
        wait_for_slide(&session, 3).await;
    });
}

#[test]
fn the_speaker_window_has_the_answer_and_moves_the_slides() {
    browser().run_test(|session| async move {
        present_sagas(&session).await;
        let projector = session.window().await;
        let speaker = session.click_to_open_window("[data-command=notes]").await;
        wait_for_slide(&session, 1).await;

        session.press_key(Key::PageDown).await;
        session.wait_for_text(".speaker-next", "Answer").await;
        session.wait_for_text(".presenter-timer", "left").await;
        let notes = session.find(".speaker-notes p").await.html(true).await.unwrap();

        session.switch_to_window(projector.clone()).await;
        wait_for_slide(&session, 2).await;
        let projected = session.find(".presenter").await.html(true).await.unwrap();
        assert!(!projected.contains(&notes));

        session.press_key(Key::PageDown).await;
        session.switch_to_window(speaker).await;
        wait_for_slide(&session, 3).await;

        // The next test reuses this browser.
        session.close_window().await;
        session.switch_to_window(projector).await;
    });
}

#[test]
fn the_speaker_window_stays_with_its_slide_whatever_another_tab_does() {
    const TITLE: &str = "document.querySelector('.presenter h2').textContent";

    browser().run_test(|session| async move {
        present_sagas(&session).await;
        session.press_key(Key::PageDown).await;
        wait_for_slide(&session, 2).await;
        let title = session.eval_string(TITLE).await;
        let projector = session.window().await;
        let speaker = session.click_to_open_window("[data-command=notes]").await;
        wait_for_slide(&session, 2).await;

        session.open_window().await;
        session.open("/group/#meeting=1/2099-06-04/read=caching/end").await;
        session.click("[data-command=present]").await;
        wait_for_slide(&session, 1).await;

        // This revision puts an item with two slides first.
        let edits = "edit=2/order=sagas/week=sagas/order=checkout-saga";
        session.goto("about:blank").await;
        session.open(&format!("/group/#course=1/eight-weeks/5f3a9c/2099-01-01/{edits}/end")).await;
        let is_saved = &format!("{STORED_PROGRESS}.includes('edit=2')");
        session.wait_until("the revision is saved", is_saved).await;
        session.close_window().await;

        for window in [projector.clone(), speaker] {
            session.switch_to_window(window).await;
            wait_for_slide(&session, 4).await;
            assert_eq!(session.eval_string(TITLE).await, title);
        }
        session.close_window().await;
        session.switch_to_window(projector).await;
    });
}

#[test]
fn leaving_the_slides_does_not_show_the_leaders_notes() {
    browser().run_test(|session| async move {
        session.open("/group/#course=1/eight-weeks/5f3a9c/2099-01-01/end").await;
        session.click(".group-notes > summary").await;
        session.find(".group-notes[open]").await;
        session.click("[data-command=present]").await;
        wait_for_slide(&session, 1).await;

        session.click(".presenter [data-command=exit]").await;
        session.wait_until("the slides close", "!document.querySelector('.presenter')").await;
        session
            .expect("the notes are closed", "!document.querySelector('.group-notes').open")
            .await;
    });
}
