//! Tests for reading progress: resuming, read marks, last runs, and multiple tabs.

use hb_book::Chapter;
use hb_study::Document;
use serde_json::json;

use crate::support::lab::{self, Lab};
use crate::support::progress::{STORED_PROGRESS, store_progress, wait_until_stored};
use crate::support::session::{Session, browser};
use crate::support::site;
use crate::support::sweep::RECORD_LAYOUT_SHIFTS;

pub const DATA_PAGE: &str = "/your-data/";

/// A script that speeds up the page's clock to one minute per real second.
pub const FAST_CLOCK: &str = "{
        const now = Date.now;
        const begun = now();
        Date.now = () => begun + (now() - begun) * 60;
    }";

/// Returns the IDs of the second-level headings in the chapter's main text.
pub fn section_ids() -> Vec<String> {
    let outline = site::sample_chapter().outline.iter();
    let main_text = outline.take_while(|heading| heading.id != Chapter::DEEPER_ID);
    let sections = main_text.filter(|heading| heading.level == 2);
    sections.map(|heading| heading.id.clone()).collect()
}

pub fn chapter_slug() -> &'static str {
    &site::sample_chapter().card.slug
}

/// Returns a serialized progress document with a reading position and a chapter mark.
pub fn sample_progress(now: u64) -> String {
    let empty = Document::default();
    empty
        .set_position(chapter_slug(), &section_ids()[2], now)
        .merged(&empty.mark_chapter("crdts", true, now))
        .to_text()
}

/// Scrolls until the element is slightly below the top of the viewport.
pub async fn scroll_to(session: &Session, selector: &str) {
    let script = format!(
        "scrollTo({{ top: document.querySelector({}).getBoundingClientRect()\
         .top + scrollY - 100, behavior: 'instant' }})",
        json!(selector)
    );
    session.execute(&script).await;
}

/// Returns an expression for whether the link matching `link` has a checkmark.
pub fn has_checkmark(link: &str) -> String {
    format!(
        "document.querySelector({}).parentElement.querySelector('.read-mark:not([hidden])[aria-label=read]')",
        json!(link)
    )
}

pub async fn delete_all(session: &Session) {
    session.click("[data-command=delete]").await;
    let is_confirming = "document.activeElement?.dataset.command === 'keep'";
    session
        .wait_until("the confirmation appears with the safe option focused", is_confirming)
        .await;
    session.click("[data-command=delete-now]").await;
    session.wait_for_text(".your-data", "All your data was deleted.").await;
    session.wait_for_hydration().await;
    session.expect("the progress is gone", &format!("{STORED_PROGRESS} === null")).await;
}

// Resuming.

#[test]
fn chapter_offers_to_resume_reading() {
    let script = format!("{RECORD_LAYOUT_SHIFTS}\n{FAST_CLOCK}").leak();
    browser().with_script(script).run_test(|session| async move {
        let position = section_ids()[3].clone();
        session.open(&site::chapter_path()).await;
        session
            .expect(
                "a new reader sees no resume link",
                "!document.querySelector('.resume').textContent",
            )
            .await;

        scroll_to(&session, &format!("[id='{position}']")).await;
        wait_until_stored(&session, &format!(" \"{position}\"")).await;

        for width in [360, 1280] {
            session.set_viewport_width(width).await;
            session.goto("about:blank").await;
            session.open(&site::chapter_path()).await;
            let has_resume_link =
                "document.querySelector('.resume').textContent.includes('You left off at')";
            session.wait_until("the resume link appears", has_resume_link).await;
            session.expect("the page did not scroll", "scrollY === 0").await;
            session.wait_for_paint().await;
            let shifts = session.eval_strings("shifts").await;
            assert!(shifts.is_empty(), "at {width} px: {shifts:#?}");
        }

        session.click(".resume a").await;
        let at_position = format!(
            "location.hash === '#{position}' \
             && document.getElementById('{position}').getBoundingClientRect().top < innerHeight / 2"
        );
        session.wait_until("the page scrolls to the saved position", &at_position).await;
    });
}

#[test]
fn home_page_resumes_last_chapter() {
    browser().with_script(RECORD_LAYOUT_SHIFTS).run_test(|session| async move {
        session.open("/about/").await;
        let three_days = "Date.now() - 3 * 86400000 - 5000";
        let timestamp = session.eval(three_days).await.as_u64().unwrap();
        store_progress(&session, &sample_progress(timestamp)).await;

        session.open("/").await;
        session
            .wait_until(
                "the resume link appears",
                "document.querySelector('.resume').textContent.includes('3 days ago')",
            )
            .await;
        session.wait_for_paint().await;
        assert!(session.eval_strings("shifts").await.is_empty());

        session
            .expect(
                "a read chapter has a checkmark",
                &has_checkmark(".contents a[href='chapter/crdts/']"),
            )
            .await;
        session
            .expect(
                "the menu also shows the checkmark",
                &has_checkmark(".menu a[href='chapter/crdts/']"),
            )
            .await;

        session.click(".resume a").await;
        let at_section = format!(
            "location.pathname.endsWith('{}') && location.hash === '#{}'",
            site::chapter_path(),
            section_ids()[2]
        );
        session.wait_until("the link opens the saved section", &at_section).await;
    });
}

#[test]
fn home_page_resumes_at_exact_paragraph() {
    browser().run_test(|session| async move {
        session.open("/about/").await;
        let now = session.eval("Date.now()").await.as_u64().unwrap();
        let position = format!("{}~1", section_ids()[2]);
        let document = Document::default().set_position(chapter_slug(), &position, now);
        store_progress(&session, &document.to_text()).await;
        session.open("/").await;
        session.click(".resume a").await;
        let at_position = format!(
            "(place => place && Math.abs(place.getBoundingClientRect().top) < 30)
                (document.getElementById('{}')?.nextElementSibling)",
            section_ids()[2]
        );
        session.wait_until("the page scrolls to the saved position", &at_position).await;
    });
}

#[test]
fn back_button_restores_home_page_state() {
    browser().run_test(|session| async move {
        session.set_viewport_width(360).await;
        session.open("/").await;
        session.execute("scrollTo({ top: 900, behavior: 'instant' })").await;
        session.wait_for_paint().await;
        let link = json!(site::chapter_link_selector());
        session.execute(&format!("document.querySelector({link}).click()")).await;
        let chapter = "document.querySelector('.chapter-body')";
        session.wait_until("the chapter appears", chapter).await;
        session.back().await;
        let at_position = "document.querySelector('.home') && Math.abs(scrollY - 900) < 2";
        session.wait_until("the page state is restored", at_position).await;
        // Content that renders later could push the text out of place.
        session.wait_for_paint().await;
        session.expect("the restored state is stable", at_position).await;
    });
}

// Read marks.

#[test]
fn marks_read_sections_but_not_skipped_ones() {
    browser().with_script(FAST_CLOCK).run_test(|session| async move {
        let ids = section_ids();
        session.open(&site::chapter_path()).await;

        // Center the next heading, because time with a lab in the center isn't reading.
        session.reveal(&format!("[id='{}']", ids[4])).await;
        wait_until_stored(&session, &format!("{}/{}", chapter_slug(), ids[3])).await;

        let entry = |id: &str| has_checkmark(&format!(".outline a[href$='#{id}']"));
        session.wait_until("the outline shows the checkmark", &entry(&ids[3])).await;
        session.expect("a skipped section has no checkmark", &format!("!{}", entry(&ids[1]))).await;
        session.reload().await;
        session.wait_until("the checkmark is restored after reload", &entry(&ids[3])).await;
    });
}

#[test]
fn fast_scrolling_records_no_progress() {
    browser().run_test(|session| async move {
        session.open(&site::chapter_path()).await;
        // Scroll section by section to the end, like a mouse wheel.
        for section in section_ids() {
            scroll_to(&session, &format!("[id='{section}']")).await;
            session.wait_for_paint().await;
        }
        scroll_to(&session, ".chapter-body > .callout-insight").await;
        session.execute("document.querySelector('.site-title').click()").await;
        session.wait_until("the home page appears", "document.querySelector('.contents')").await;
        session
            .expect("no resume link is shown", "!document.querySelector('.resume').textContent")
            .await;
        session
            .expect(
                "no section is marked read",
                &format!("!({STORED_PROGRESS} ?? '').includes('sections')"),
            )
            .await;
    });
}

#[test]
fn run_link_preserves_reading_position() {
    browser().with_script(FAST_CLOCK).run_test(|session| async move {
        session.open("/chapter/debugging/").await;
        let first = "document.querySelector('.chapter-body h2').id";
        let first = session.eval_string(first).await;
        scroll_to(&session, &format!("[id='{first}']")).await;
        wait_until_stored(&session, &format!(" \"{first}\"")).await;
        let run = format!("{}#run={};scenario=drift", site::chapter_path(), lab::NAME);
        Lab::open_stray_run(session.clone(), &run).await;
        scroll_to(&session, ".lab-frame").await;
        session.wait_for_paint().await;
        session.open("/").await;
        let has_resume_link = "document.querySelector('.resume a')?.getAttribute('href')\
            .startsWith('chapter/debugging/')";
        session.wait_until("the home page links to the saved position", has_resume_link).await;
    });
}

#[test]
fn manual_read_mark_overrides_scrolling() {
    browser().with_script(FAST_CLOCK).run_test(|session| async move {
        let button = |label: &str| {
            format!(
                "document.querySelector('[data-command=mark-chapter]').textContent === '{label}'"
            )
        };

        session.open(&site::chapter_path()).await;
        session.expect("the chapter is unread", &button("Mark as read")).await;

        session.click("[data-command=mark-chapter]").await;
        session.wait_until("the chapter is marked read", &button("Mark as unread")).await;

        session.click("[data-command=mark-chapter]").await;
        session.wait_until("the chapter is marked unread", &button("Mark as read")).await;
        wait_until_stored(&session, " false").await;

        session.reload().await;
        scroll_to(&session, ".chapter-body > .callout-insight").await;
        let last = section_ids().last().unwrap().clone();
        session
            .wait_until(
                "scrolling marks the last section read",
                &has_checkmark(&format!(".outline a[href$='#{last}']")),
            )
            .await;
        session.expect("the manual mark is preserved", &button("Mark as read")).await;

        session.click("[data-command=mark-chapter]").await;
        session.wait_until("the chapter is marked read again", &button("Mark as unread")).await;
    });
}

#[test]
fn learning_paths_show_progress() {
    browser().with_script(RECORD_LAYOUT_SHIFTS).run_test(|session| async move {
        session.open("/about/").await;
        store_progress(&session, &sample_progress(1)).await;
        session.open("/paths/").await;
        session
            .wait_until(
                "the checkmark appears",
                &has_checkmark(".learning-path a[href='chapter/crdts/']"),
            )
            .await;
        let progress = "document.querySelector('.read-progress').textContent.startsWith('1 of ')";
        session.expect("the step shows its progress", progress).await;
        let checkmarks = "document.querySelectorAll('.learning-path .read-mark').length";
        let links =
            "document.querySelectorAll(\".learning-path li a[href='chapter/crdts/']\").length";
        session
            .expect("no other chapter has a checkmark", &format!("{checkmarks} === {links}"))
            .await;
        session.wait_for_paint().await;
        assert!(session.eval_strings("shifts").await.is_empty());
    });
}

// Labs.

#[test]
fn lab_opens_default_run_and_offers_last_run() {
    browser().run_test(|session| async move {
        let lab = Lab::open(session.clone()).await;
        lab::open_settings(&session).await;
        let offered = "lab.querySelector('[data-command=last-run]')\
             .checkVisibility({ visibilityProperty: true })";
        let delay = "lab.querySelector('[data-parameter=delay]').value";
        let first = session
            .eval_string("document.querySelector('#lab-clock-skew [data-parameter=delay]').value")
            .await;

        session.reveal("[data-command=last-run]").await;
        lab.expect("no last run is offered yet", &format!("!{offered}")).await;

        lab.set("delay", "9").await;
        wait_until_stored(&session, &format!("{};v=", lab::NAME)).await;

        session.goto("about:blank").await;
        let lab = Lab::open(session.clone()).await;
        session.reveal("[data-command=last-run]").await;
        lab.wait_until("the last run is offered", offered).await;
        lab.expect("the last run is not loaded automatically", &format!("{delay} === '{first}'"))
            .await;

        lab.press("last-run").await;
        lab.wait_until("the last run is open", &format!("{delay} === '9'")).await;
        lab.wait_until("the last-run button is hidden", &format!("!{offered}")).await;

        session.open("/notebook/").await;
        session.wait_for_text(".latest-work a", "Clock skew").await;
        session.click(".latest-work a").await;
        let is_open = "document.querySelector('.lab-page [data-parameter=delay]')?.value === '9'";
        session.wait_until("the notebook opens the run too", is_open).await;
    });
}

// Multiple tabs.

#[test]
fn progress_syncs_between_tabs() {
    browser().run_test(|session| async move {
        session.open(&site::chapter_path()).await;
        let open = format!("window.other = window.open({})", json!(session.url("/chapter/crdts/")));
        session.execute(&open).await;
        let ready = "other.document.documentElement.hasAttribute('data-ready')";
        session.wait_until("the other tab is ready", ready).await;

        session
            .execute("other.document.querySelector('[data-command=mark-chapter]').click()")
            .await;
        session.execute("document.querySelector('[data-command=mark-chapter]').click()").await;

        session
            .wait_until(
                "this tab receives the other tab's update",
                &has_checkmark(".menu a[href='chapter/crdts/']"),
            )
            .await;
        let this_chapter = has_checkmark(&format!(".menu a[href='chapter/{}/']", chapter_slug()));
        session
            .wait_until(
                "the other tab receives this tab's update",
                &this_chapter.replace("document.", "other.document."),
            )
            .await;

        wait_until_stored(&session, "chapters/crdts ").await;
        wait_until_stored(&session, chapter_slug()).await;
    });
}

#[test]
fn other_tab_does_not_restore_deleted_data() {
    browser().run_test(|session| async move {
        session.open("/about/").await;
        store_progress(&session, &sample_progress(1)).await;
        session.open(DATA_PAGE).await;
        let data_tab = session.window().await;

        let other_tab = session.open_window().await;
        session.open(&site::chapter_path()).await;
        let checkmark = has_checkmark(".menu a[href='chapter/crdts/']");
        session.wait_until("the other tab shows the saved progress", &checkmark).await;

        session.switch_to_window(data_tab).await;
        delete_all(&session).await;
        session.switch_to_window(other_tab).await;
        session.wait_until("the other tab clears its progress", &format!("!{checkmark}")).await;

        session.wait_for_hydration().await;
        session.click("[data-command=mark-chapter]").await;
        wait_until_stored(&session, chapter_slug()).await;
        session
            .expect(
                "the deleted data was not restored",
                &format!("!{STORED_PROGRESS}.includes('crdts')"),
            )
            .await;
    });
}
