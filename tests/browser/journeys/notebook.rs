//! Tests for highlights, notes, and saved runs, and for the notebook that lists them.

use fantoccini::key::Key;
use hb_study::Document;
use hb_study::notebook::{Entry, PageText, Passage, Subject};
use serde_json::json;

use crate::extended::your_data::CAPTURE_DOWNLOADS;
use crate::support::lab;
use crate::support::progress::store_progress;
use crate::support::session::{MOCK_CLIPBOARD, Session, browser};

const CHAPTER: &str = "/chapter/caching/";
/// The text of each highlight on the page.
const HIGHLIGHTS: &str =
    "[...(CSS.highlights.get('passage') ?? [])].map(range => range.toString())";

/// Selects from the start of the element `first` to the end of the element `last`, which are
/// expressions, and returns the text.
async fn select(session: &Session, first: &str, last: &str) -> String {
    let script = format!(
        "((first, last) => {{
            for (let fold = first; (fold = fold.parentElement?.closest('details')); ) fold.open = true;
            first.scrollIntoView({{ block: 'center' }});
            getSelection().setBaseAndExtent(first, 0, last, last.childNodes.length);
            return getSelection().getRangeAt(0).toString().trim();
        }})({first}, {last})"
    );
    let text = session.eval_string(&script).await;
    session.find(".highlight-offer:not([hidden])").await;
    text
}

async fn select_first_paragraph(session: &Session, container: &str) -> String {
    let paragraph = format!("document.querySelector('{container} p')");
    select(session, &paragraph, &paragraph).await
}

async fn wait_for_highlights(session: &Session, expected: &[&str]) {
    let expected = serde_json::to_string(expected).unwrap();
    let is_shown = format!("JSON.stringify({HIGHLIGHTS}) === JSON.stringify({expected})");
    session.wait_until(&format!("the highlights are {expected}"), &is_shown).await;
}

/// Returns an entry that was made when the chapter's first section read `text`.
fn marked_in(text: &str, words: &str, note: &str) -> Entry {
    let start = text.find(words).unwrap();
    let passage = Passage {
        page: "chapter/caching/".to_owned(),
        section: "repair".to_owned(),
        heading: "Why cache?".to_owned(),
        quote: PageText::new(text.to_owned()).quote(start..start + words.len()),
    };
    Entry::new(Subject::Passage(passage), note, 1)
}

/// Returns an export with some notes and a run.
pub fn some_notebook() -> String {
    let entries = [
        marked_in("We could add read replicas, but", "add read replicas", "How many?"),
        marked_in("This sentence was since deleted.", "sentence was", "Still true?"),
        Entry::new(Subject::Run("quorum;n=5".to_owned()), "Our cluster", 2),
    ];
    let empty = Document::default();
    entries.iter().map(|entry| empty.save_entry(entry, 3)).collect::<Document>().to_text()
}

#[test]
fn a_passage_across_a_formula_and_two_paragraphs_is_kept_and_found_again() {
    browser().run_test(|session| async move {
        session.set_viewport(390, 664).await;
        session.open(CHAPTER).await;
        let formula = "document.querySelector('.chapter-body p.math')";
        let text = select(&session, &format!("{formula}.previousElementSibling"), formula).await;
        session.click("[data-command=highlight-with-note]").await;
        session.find("#note-editor textarea:focus").await;
        session.press("<b>Ours?</b>").await;
        wait_for_highlights(&session, &[&text]).await;

        session.open("/notebook/").await;
        session.wait_for_text(".entry-note", "<b>Ours?</b>").await;
        session.wait_for_text(".entry-quote", "hit ratio =").await;
        session.click(".entry-commands > a").await;
        wait_for_highlights(&session, &[&text]).await;
        let is_in_view = "(({ top, bottom }) => top > 0 && bottom < innerHeight)(
            [...CSS.highlights.get('passage')][0].getBoundingClientRect())";
        session.wait_until("the passage is in view", is_in_view).await;

        session.click(".chapter-body p.math").await;
        let has_note = "document.querySelector('#note-editor:popover-open textarea')?.value";
        session.wait_until("its note opens", &format!("{has_note} === '<b>Ours?</b>'")).await;
        session.click("#note-editor [data-command=delete-entry]").await;
        wait_for_highlights(&session, &[]).await;
        session.click("[data-command=undo-delete]").await;
        session.reload().await;
        wait_for_highlights(&session, &[&text]).await;
    });
}

#[test]
fn highlights_stay_beside_search_matches_and_are_left_out_of_print() {
    browser().run_test(|session| async move {
        session.open("/notebook/").await;
        store_progress(&session, &some_notebook()).await;
        session.open(CHAPTER).await;
        wait_for_highlights(&session, &["add read replicas"]).await;

        session.press("/").await;
        session.find("dialog[open] input:focus").await;
        session.press("cache stampede").await;
        session.click("dialog[open] a[href^='chapter/caching/#']").await;
        session.wait_until("matches show", "CSS.highlights.get('search-match')?.size > 0").await;
        wait_for_highlights(&session, &["add read replicas"]).await;

        session.press_key(Key::Escape).await;
        session.wait_until("matches go", "!CSS.highlights.get('search-match')?.size").await;
        wait_for_highlights(&session, &["add read replicas"]).await;

        let is_colored = "getComputedStyle(document.querySelector('.chapter-body p'), \
            '::highlight(passage)').backgroundColor !== 'rgba(0, 0, 0, 0)'";
        session.expect("a highlight has a color", is_colored).await;
        session.devtools("Emulation.setEmulatedMedia", json!({ "media": "print" })).await;
        session.wait_until("it has none on paper", &format!("!({is_colored})")).await;
        session.devtools("Emulation.setEmulatedMedia", json!({ "media": "" })).await;
    });
}

#[test]
fn a_highlight_in_an_answer_shows_wherever_the_answer_does() {
    browser().run_test(|session| async move {
        session.open("/question/what-is-a-distributed-cache/").await;
        let text = select_first_paragraph(&session, "[data-answer-to]").await;
        session.click("[data-command=highlight]").await;
        wait_for_highlights(&session, &[&text]).await;

        session.open(CHAPTER).await;
        wait_for_highlights(&session, &[&text]).await;

        session.click(".site-nav > [href='notebook/']").await;
        session.wait_for_text(".notebook-list h2", "Distributed caching").await;
        session.wait_for_text(".entries .note", "What is a distributed cache").await;
    });
}

#[test]
fn a_note_outlasts_its_words_and_a_deletion_can_be_undone() {
    browser().run_test(|session| async move {
        session.open("/notebook/").await;
        session.wait_for_text(".notebook-empty", "Select text in a chapter").await;
        store_progress(&session, &some_notebook()).await;
        session.open(CHAPTER).await;
        wait_for_highlights(&session, &["add read replicas"]).await;

        session.open("/notebook/").await;
        session.wait_for_text(".entries", "sentence was").await;
        session.find(".entries a[href='chapter/caching/#repair']").await;
        session.click("[data-command=delete-entry]").await;
        session.find("[data-command=undo-delete]:focus").await;
        session.click("[data-command=undo-delete]").await;

        session.reload().await;
        session.execute(CAPTURE_DOWNLOADS).await;
        session.click("[data-command=download-notebook]").await;
        session.wait_until("it's downloaded", "saved.length === 1").await;
        let markdown = session.eval_string("saved[0]").await;
        for part in ["## Distributed caching", "How many?", "Still true?", "**Our cluster**"] {
            assert!(markdown.contains(part), "{part}: {markdown}");
        }
    });
}

#[test]
fn a_note_on_a_section_needs_no_selection_and_the_backup_is_offered_once() {
    const REFUSE: &str =
        "navigator.storage.persist = navigator.storage.persisted = async () => false";
    browser().with_script(REFUSE).run_test(|session| async move {
        for (section, is_first) in [("repair", true), ("staleness", false)] {
            session.open(CHAPTER).await;
            session.click(".outline [data-add-note]").await;
            session.find("#note-editor textarea:focus").await;
            session.expect("it waits", "!document.querySelector('.backup-reminder')").await;

            session.set("#note-editor select", section).await;
            session.set("#note-editor textarea", &format!("About {section}")).await;
            session.find("#note-editor [data-command=delete-entry]:not([hidden])").await;
            if is_first {
                session.find(".backup-reminder [data-command=export-progress]").await;
            } else {
                session.expect("it's over", "!document.querySelector('.backup-reminder')").await;
            }
        }

        session.open("/notebook/").await;
        session.wait_for_text(".entries li:first-child", "About repair").await;
        session.wait_for_text(".entries li:last-child", "About staleness").await;
    });
}

#[test]
fn a_run_is_offered_again_until_it_is_saved_under_a_title() {
    const HAS_DELAY: &str = "document.querySelector('[data-parameter=delay]')?.value === '9'";
    browser().run_test(|session| async move {
        session.open("/lab/clock-skew/").await;
        session.set("[data-parameter=delay]", "9").await;
        session.open("/labs/").await;

        session.open("/lab/clock-skew/").await;
        session.click("[data-command=resume-run]").await;
        session.wait_until("the run is back", HAS_DELAY).await;
        session.click("[data-command=share]").await;
        session.set("[data-command=note]", "Ours; 100%").await;
        for status in ["Saved.", "saved already"] {
            session.click("[data-command=save-to-notebook]").await;
            session.wait_for_text(".notebook-status", status).await;
        }

        session.open("/notebook/").await;
        session.wait_for_text(".entry-title", "Ours; 100%").await;
        session.click(".entry-commands > a").await;
        session.wait_until("the run opens", HAS_DELAY).await;
        session.wait_for_text(".lab-note", "Ours; 100%").await;

        session.open("/labs/").await;
        session.open("/lab/clock-skew/").await;
        session.find(".last-run.is-available").await;
        session.expect("it isn't offered", "!document.querySelector('.last-run-offer')").await;
    });
}

#[test]
fn an_untitled_run_is_listed_with_its_headline_and_reopens_under_the_same_scenario() {
    browser().run_test(|session| async move {
        // This run is closer to another scenario than to the one that its lesson starts from.
        lab::open_run(&session, "two-generals", "length=2;lost=1;from=two-generals:1;at=end").await;
        session.wait_for_text(".lab-outcome", "B attacks alone").await;
        session.wait_for_text(".lab-scenario strong", "No messages lost").await;
        session.click("[data-command=share]").await;
        session.click("[data-command=save-to-notebook]").await;
        session.wait_for_text(".notebook-status", "Saved.").await;

        session.open("/notebook/").await;
        session.wait_for_text(".entry-note", "B attacks alone").await;
        session.click(".entry-commands > a").await;
        session.wait_for_text(".lab-outcome", "B attacks alone").await;
        session.wait_for_text(".lab-scenario strong", "No messages lost").await;
    });
}

#[test]
fn a_named_design_outlasts_later_edits() {
    browser().run_test(|session| async move {
        session.open("/design/sandbox/").await;
        session.click("[data-command=share]").await;
        session.set("[data-set=design-name]", "Checkout").await;
        session.click("[data-command=save-to-notebook]").await;
        session.click(".notebook-status a").await;

        session.wait_for_text(".entry-title", "Checkout").await;
        session.click("[data-command=edit-entry]").await;
        session.set(".entries textarea", "Checkout, first try").await;
        session.reload().await;
        session.click("[data-command=edit-entry]").await;
        session.wait_for_text(".entry-title", "Checkout, first try").await;
        session.click(".entry-commands > a").await;
        session.find(".design-notice").await;
    });
}

#[test]
fn a_members_note_reaches_the_agenda_through_the_leader() {
    const COURSE: &str = "/group/#course=1/eight-weeks/5f3a9c/2099-01-01/end";
    browser().with_script(MOCK_CLIPBOARD).run_test(|session| async move {
        session.open("/notebook/").await;
        store_progress(&session, &some_notebook()).await;
        session.open(COURSE).await;
        session.set("[data-set=name]", "Ada").await;

        session.open("/notebook/").await;
        session.click(".entries:last-of-type [data-command=add-to-meeting]").await;
        session.wait_for_text("[data-command=add-to-agenda]", "Send it with my answers").await;
        session.click("[data-command=add-to-agenda]").await;
        session.click(".add-to-meeting a").await;
        session.click("[data-command=copy-answers]").await;
        session.wait_until("it's copied", "copied.length === 1").await;
        let link = session.eval_string("copied[0]").await;

        session.goto(&session.url("licenses/")).await;
        session.execute("localStorage.clear(); sessionStorage.clear()").await;
        session.open(COURSE).await;
        session.set("[data-set=answers]", &link).await;
        session.click("[data-command=take]").await;
        session.wait_for_text("[data-part=lead] .entries", "From Ada").await;
        let count = "document.querySelectorAll('[data-part=lead] .entries > li').length";
        session.expect("the notes stay private", &format!("{count} === 1")).await;

        session.click("[data-part=lead] [data-command=add-to-meeting]").await;
        session.click("[data-command=add-to-agenda]").await;
        session.wait_for_text(".group-agenda", "Our cluster").await;
    });
}
