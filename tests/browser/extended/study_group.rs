//! Tests for study groups: meeting links that list what to prepare, answers returned as links, and
//! the resulting agenda.

use hb_study::groups::{Addition, Demo, GroupPlan};
use hb_study::{Document, Grade};
use serde_json::json;

use crate::extended::study::chapter_slug;
use crate::support::progress::{STORED_PROGRESS, store_progress, wait_until_stored};
use crate::support::session::{MOCK_CLIPBOARD, Session, browser};
use crate::support::site;
use hb_book::Courses;

const PAGE: &str = "/group/";

/// Clears local storage. This runs on a page without a bundle, because other pages may write to
/// storage until they unload.
async fn switch_user(session: &Session) {
    session.goto(&session.url("licenses/")).await;
    session.execute("localStorage.clear()").await;
}

/// Returns the ID of a question from the sample chapter.
fn question_id() -> &'static str {
    let mut cards = site::book().question_list.questions.iter();
    &cards.find(|card| card.chapter == chapter_slug()).unwrap().id
}

fn meeting() -> GroupPlan {
    let link = format!("meeting=1/2027-01-14/read={}/answer={}/end", chapter_slug(), question_id());
    GroupPlan::parse(&link).unwrap().unwrap().0
}

/// Returns the URL of the group page for the test meeting.
fn meeting_url() -> String {
    format!("{PAGE}#{}", meeting().fragment())
}

/// Returns the contents of an answers file from someone who missed the question.
fn answers_file(id: u64, name: &str) -> String {
    let now = 1_799_000_000_000;
    let mut document = Document::default().set_my_name(name, now);
    document.merge(&document.ensure_member_id(id, now));
    document = document.merged(&document.record_review(
        &format!("question/{}", question_id()),
        Grade::Missed,
        now,
    ));
    document = document.merged(&document.set_my_answer(question_id(), "It <b>depends</b>.", now));
    document.export_responses(&meeting().meetings()[0], &Courses::default(), now).to_text()
}

fn includes(selector: &str, text: &str) -> String {
    format!("document.querySelector({})?.textContent.includes({})", json!(selector), json!(text))
}

async fn wait_for_copy(session: &Session, count: usize) -> String {
    let is_copied = format!("copied.length === {count}");
    session.wait_until("the link is copied", &is_copied).await;
    session.eval_string("copied.at(-1)").await
}

/// Opens the editor with an empty meeting, and moves it to the test meeting's date.
async fn start_empty_meeting(session: &Session) {
    session.open(PAGE).await;
    session.click("[data-command=empty-meeting]").await;
    session.set(".group-columns [data-set=start]", "2027-01-14").await;
    session.wait_for_text(".group-head", "January 14, 2027").await;
}

#[test]
fn meeting_link_opens_for_another_user() {
    browser().with_script(MOCK_CLIPBOARD).run_test(|session| async move {
        start_empty_meeting(&session).await;
        session.set("[data-set=assignment]", chapter_slug()).await;
        session.click("[data-command=assign]").await;
        session.set(".group-list + .group-form select", "Question").await;
        session.find("[data-set=assignment] [value^='question:']").await;
        session.set("[data-set=assignment]", &format!("question:{}", question_id())).await;
        session.click("[data-command=assign]").await;

        session.click("[data-command=copy-link]").await;
        let link = wait_for_copy(&session, 1).await;
        let is_moved = "!document.querySelector('.group-own li')";
        session.expect("the meeting isn’t also on its first date", is_moved).await;

        switch_user(&session).await;
        session.goto(&link).await;
        session.wait_until_ready().await;
        let day = includes(".group h2", "Thursday, January 14, 2027");
        session.wait_until("the meeting date appears", &day).await;
        let chapter = format!(
            "document.querySelector('.group-list a')?.getAttribute('href') === 'chapter/{}/'",
            chapter_slug()
        );
        session.wait_until("the reading list appears", &chapter).await;
        session
            .wait_until("the questions appear", "document.querySelector('.group-question')")
            .await;
    });
}

#[test]
fn a_member_of_a_single_meeting_is_led_back_to_it() {
    browser().run_test(|session| async move {
        session.set_viewport(390, 664).await;
        session.open("/group/#meeting=1/2099-01-15/read=replication,caching/end").await;
        session.click(".group-list a[href='chapter/replication/']").await;
        session.wait_for_text("main", "Next for your meeting").await;

        session.open(PAGE).await;
        session.wait_for_text(".group-head", "January 15, 2099").await;
    });
}

#[test]
fn a_member_sees_the_details_the_agenda_and_their_partner() {
    browser().with_script(MOCK_CLIPBOARD).run_test(|session| async move {
        start_empty_meeting(&session).await;

        for (field, value) in [
            ("start-time", "18:30"),
            ("title", "Clocks <b>& 100%"),
            ("group-note", "Room 4/B, or https://example.org/call. javascript:1"),
            ("members", "Ada, Ben"),
        ] {
            session.set(&format!("[data-set={field}]"), value).await;
        }
        session.set("[data-part=mock] select", "chat").await;
        session.click("[data-command=copy-link]").await;
        let link = wait_for_copy(&session, 1).await;

        switch_user(&session).await;
        session.goto(&link).await;
        session.wait_for_text(".group h2", "Clocks <b>& 100%").await;
        for text in ["January 14, 2027, 6:30 p.m.", "Room 4/B", " interviews Ben"] {
            session.wait_for_text(".group", text).await;
        }

        let links = "[...document.querySelectorAll('.group .written a')].map(it => it.href).join()";
        assert_eq!(session.eval_string(links).await, "https://example.org/call");

        let zone = "Intl.DateTimeFormat().resolvedOptions().timeZone.split('/').at(-1).replaceAll('_', ' ')";
        session.wait_for_text(".group-when", &session.eval_string(zone).await).await;
    });
}

#[test]
fn an_older_meeting_opens_its_lesson() {
    browser().run_test(|session| async move {
        session.open("/group/#meeting=1/2027-01-14/read=caching/try=cache/end").await;
        session.click("[data-item='demo.1'] summary").await;
        session.click(".group-agenda a[href^='lesson/']").await;
        session.find(".lesson[data-step='1']").await;
    });
}

#[test]
fn an_older_link_keeps_the_changes_to_a_meeting() {
    browser().run_test(|session| async move {
        session.open("/about/").await;
        let mut edited = meeting();
        let demo = Addition::Demo(Demo::from_run("saga;at=1ms").unwrap());
        edited.meeting_mut("2027-01-14").unwrap().add(demo).unwrap();
        store_progress(&session, &Document::default().save_group_plan(&edited, 2).to_text()).await;

        session.open(&meeting_url()).await;
        session.wait_for_text(".group-agenda li:first-child", "Saga").await;
        session.click("[data-command=use-link]").await;
        let is_replaced = "!document.querySelector('.group-agenda .group-item')";
        session.wait_until("the link’s version is shown", is_replaced).await;
    });
}

#[test]
fn answers_link_can_be_imported_by_another_user() {
    browser().with_script(MOCK_CLIPBOARD).run_test(|session| async move {
        session.open(&meeting_url()).await;
        session.set(".group-question textarea", "A quorum.").await;
        session.click(".group-question [data-command=show]").await;
        crate::journeys::practice::check_points(&session, 3, "hard").await;
        let graded = includes(".group-question summary", "partly correct");
        session.wait_until("the grade appears", &graded).await;

        session.set("[data-set=name]", "Ada").await;
        session.click("[data-command=copy-answers]").await;
        let link = wait_for_copy(&session, 1).await;
        assert!(link.contains("/group/#with="), "{link}");
        wait_until_stored(&session, "2027-01-14/").await;
        wait_until_stored(&session, "Ada").await;

        switch_user(&session).await;
        session.goto(&link).await;
        session.wait_until_ready().await;
        let has_message = includes(".group .lead", "answers from Ada for Thursday, January 14");
        session.wait_until("the import preview appears", &has_message).await;

        session
            .expect(
                "nothing is imported automatically",
                &format!("!{STORED_PROGRESS}?.includes('Ada')"),
            )
            .await;

        session.click("[data-command=take]").await;
        session.wait_for_text(".group-tools", "Imported: Ada.").await;
        let has_summary = includes("[data-part=lead] summary", "answers from 1 person");
        session.wait_until("the meeting shows the imported answers", &has_summary).await;
        wait_until_stored(&session, "A quorum.").await;
    });
}

#[test]
fn imported_answer_files_produce_agenda() {
    browser().run_test(|session| async move {
        session.open(&meeting_url()).await;
        session.reveal("[data-command=import-files]").await;
        let script = format!(
            "const field = document.querySelector('[data-command=import-files]');
            const given = new DataTransfer();
            for (const text of {}) given.items.add(new File([text], 'a.json'));
            field.files = given.files;
            field.dispatchEvent(new Event('change', {{ bubbles: true }}));",
            json!([answers_file(1, "Ada"), answers_file(2, "Ben"), "{\"cut".to_owned()])
        );
        session.execute(&script).await;
        let has_import_status =
            includes(".group-status", "Imported: Ada, Ben. One couldn’t be read");
        session.wait_until("the import status lists the names", &has_import_status).await;
        let rows = "document.querySelectorAll('[data-part=lead] tbody tr').length === 2";
        session.wait_until("both people have a row", rows).await;
        let has_miss_count = includes("[data-part=lead] .group-question summary", "2 to review");
        session.wait_until("the question shows two misses", &has_miss_count).await;
        let is_escaped = includes("[data-part=lead] .written", "It <b>depends</b>.");
        session.expect("HTML in answers is escaped", &is_escaped).await;
        session.wait_for_text(".group-agenda", "The questions, hardest first").await;
        session.wait_for_text(".group-agenda .group-minutes", "0–60").await;
    });
}

#[test]
fn corrupt_links_show_recovery_advice() {
    browser().run_test(|session| async move {
        let full_url = meeting_url();
        for (link, message) in [
            (full_url.trim_end_matches("/end"), "Ask the sender to resend it"),
            ("/group/#course=1/eight-weeks/5f3a9c/2027-0", "no start date"),
            ("/group/#course=1/eight-weeks/5f3a9c/2027-01-14/ti", "the meeting time"),
            ("/group/#meeting=1", "Ask the sender to resend it"),
            ("/group/#meeting=9/2027-01-14/end", "Reload the page"),
            ("/group/#with=eJwrSS0u", "resend it as a file"),
            (
                "/group/#meeting=1/2027-01-14/read=<img%20src=x%20onerror=alert(1)>/end",
                "isn’t valid here",
            ),
        ] {
            session.goto("about:blank").await;
            session.open(link).await;
            let has_message = includes(".group [role=alert]", message);
            session.wait_until(message, &has_message).await;
        }
        session.expect("the link injected no HTML", "!document.querySelector('.group img')").await;
    });
}

#[test]
fn saved_meeting_is_listed_on_next_visit() {
    browser().run_test(|session| async move {
        session.open("/about/").await;
        let document = Document::default().adopt_link(&meeting(), 1);
        store_progress(&session, &document.to_text()).await;
        session.open("/group/#courses").await;
        session.click(".group-own .card-grid a").await;
        let day = includes(".group h2", "January 14, 2027");
        session.wait_until("the meeting opens", &day).await;
    });
}
