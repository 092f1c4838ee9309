//! A mock design interview, from its prompt to the flashcards.

use fantoccini::key::Key;
use hb_book::Measure;

use super::double_click::double_click;
use super::practice::expect_feedback_request;
use crate::support::progress::{wait_until_drawn, wait_until_stored};
use crate::support::session::{Session, browser};
use crate::support::site::book;
use hb_study::interviews::units;

const PAGE: &str = "/interview/?problem=ticket-sale&minutes=20";
pub const EDITING_LABEL: &str = "document.activeElement.matches('.excalidraw-wysiwyg')";

pub async fn next(session: &Session, phase: &str) {
    session.click("[data-command=next-phase]").await;
    session.find(&format!(".mock[data-phase='{phase}']")).await;
}

async fn wait_for_answer(session: &Session, text: &str) {
    let has_text = format!("document.querySelector('.mock textarea')?.value === '{text}'");
    session.wait_until("the answer is there", &has_text).await;
}

pub async fn start(session: &Session) {
    session.open(PAGE).await;
    session.click("[data-command=begin][href$='ticket-sale&minutes=20']").await;
    session.wait_for_text(".mock [role=timer]", "left").await;
}

#[test]
fn a_short_interview_ends_with_a_debrief_and_cards_to_review() {
    browser().run_test(|session| async move {
        session.set_viewport(360, 740).await;
        start(&session).await;
        session
            .expect("our questions are hidden", "!document.querySelector('.mock-questions')")
            .await;
        session.set(".mock textarea", "How many fans?").await;
        session.click("[data-command=ask]:enabled").await;
        session.click(".mock-questions input").await;
        session.click("[data-command=pause]").await;
        session.wait_for_text("[data-command=pause]", "Resume").await;
        next(&session, "Requirements").await;
        session.set(".mock textarea", "<b>Never</b> sell a seat twice").await;
        session.reload().await;
        wait_for_answer(&session, "<b>Never</b> sell a seat twice").await;
        next(&session, "Estimates").await;
        for phase in ["API and data", "Design"] {
            next(&session, phase).await;
        }
        session.find(".mock .excalidraw canvas").await;
        session.expect("no model answer is shown", "!document.querySelector('.mock .prose')").await;
        next(&session, "A new requirement").await;
        next(&session, "Follow-ups").await;
        session.click("[data-command=finish]").await;

        session.wait_for_text(".mock-debrief .written", "<b>Never</b> sell a seat twice").await;
        session.wait_for_text(".mock-unasked", "Handles a payment that outlasts").await;
        session.click("[data-command=resume]").await;
        session.find(".mock[data-phase=Follow-ups] .excalidraw canvas").await;
        session.set(".mock textarea", "A conditional update").await;
        for question in ["The sale opens", "before her hold expires"] {
            session.click("[data-command=next-phase]").await;
            session.wait_for_text(".mock div.interviewer:focus", question).await;
        }
        session.reload().await;
        session.wait_for_text(".mock .interviewer", "before her hold expires").await;
        session.click("[data-command=finish]").await;
        session.find(".mock-rubric").await;
        session.expect("there is no result yet", "!document.querySelector('.mock-result')").await;

        let parts =
            [r"> \<b\>Never\</b\> sell a seat twice", "> A conditional update", "## Rubric\n\n- "];
        expect_feedback_request(&session, &parts).await;

        session.click(".mock-rubric input").await;
        session.click("[data-command=grade]").await;
        session.wait_for_text(".mock-verdict", "Not at mid-level yet").await;
        session.wait_for_text(".mock-scores", "Mid-level points 1 of").await;

        session.click("[data-command=regrade]").await;
        session.find(".mock-rubric input:checked").await;
        let check_mid_level = "document.querySelector('.mock-raised fieldset')
            .querySelectorAll('input:not(:checked)').forEach(box => box.click())";
        session.execute(check_mid_level).await;
        session.click("[data-command=grade]").await;
        session.wait_for_text(".mock-verdict", "A mid-level answer").await;

        let bottom = "document.querySelector('.mock-scores').getBoundingClientRect().bottom";
        session.wait_until("the result is in view", &format!("{bottom} < innerHeight")).await;
        session.find(".mock-fixes li:nth-child(3):last-child").await;
        session.find(".mock-fixes a[href^='walkthrough/ticket-sale/#']").await;
        session.find(":last-child > .next-aside[href='walkthrough/ticket-sale/']").await;
        session.find(".mock-compare .architecture").await;
        session.find(".mock-compare a[href^='design/']").await;

        session.click(".mock-result a[href='review/']").await;
        session.wait_for_text(".review-recent", "What does a senior answer add").await;
        session.back().await;
        session.wait_for_text(".mock-verdict", "A mid-level answer").await;
    });
}

#[test]
fn the_next_button_stays_in_place_when_the_whiteboard_comes_and_goes() {
    let position = "(({ x, y }) => [x, y])(
        document.querySelector('[data-command=next-phase]').getBoundingClientRect())";

    for (width, height) in [(1366, 650), (390, 664)] {
        browser().run_test(move |session| async move {
            // `Session::click` would scroll first.
            let press = async |command: &str, phase: &str| {
                let before = session.eval(position).await;
                let click = format!("document.querySelector('[data-command={command}]').click()");
                session.execute(&click).await;
                session.find(&format!(".mock[data-phase='{phase}'] .interviewer:focus")).await;
                assert_eq!(session.eval(position).await, before, "{phase} at {width} px");
            };

            session.set_viewport(width, height).await;
            start(&session).await;
            session.find(".mock .interviewer:focus").await;
            for phase in ["Requirements", "Estimates", "API and data", "Design"] {
                press("next-phase", phase).await;
            }
            press("previous-phase", "API and data").await;

            session.execute("scrollTo(0, 0)").await;
            press("next-phase", "Design").await;
        });
    }
}

#[test]
fn the_debrief_reflects_what_was_asked_and_typed() {
    browser().run_test(|session| async move {
        session.open("/interview/?problem=url-shortener&minutes=20").await;
        session.click("[data-command=begin][href$='url-shortener&minutes=20']").await;
        session.wait_for_text(".mock [role=timer]", "left").await;
        session.set(".mock textarea", "How many clicks?").await;
        next(&session, "Requirements").await;
        next(&session, "Estimates").await;
        session.set("#estimate-0 select", units(Measure::Rate)[0].id).await;
        session.set("#estimate-0 input", "240").await;
        next(&session, "API and data").await;
        session.wait_for_text(".mock-notes", "close enough").await;
        for phase in ["Design", "A new requirement", "Follow-ups"] {
            next(&session, phase).await;
        }
        session.wait_for_text(".mock .interviewer", "How long is a code").await;
        session.click("[data-command=finish]").await;

        session.wait_for_text(".mock-raised", "301 and 302").await;
        session.wait_for_text(".mock-raised", "length of a code").await;
        session.wait_for_text(".mock-unasked", "a primary is down").await;
        session.wait_for_text(".mock-assessment .mock-notes", "close enough").await;

        session.wait_for_text(".mock-questions .written", "How many clicks?").await;
        session.click(".mock-questions input").await;
        session.click("[data-command=grade]").await;
        session.wait_for_text(".mock-result", "Estimates 1 of 3").await;
        session.wait_for_text(".mock-other-estimates li:nth-child(2)", "Skipped: ").await;
        session.wait_for_text(".mock-fixes li", "A stronger answer ").await;
        session.wait_for_text(".mock-result", "Clarifying questions 1 of").await;
    });
}

#[test]
fn a_far_off_estimate_is_challenged_and_a_drawing_survives_a_reload() {
    let mut designs = book().worked_designs.iter();
    let design = designs.find(|design| design.page.card.slug == "ticket-sale").unwrap();
    let estimate = &design.interview.estimates[0];
    let unit = units(estimate.measure).first().map(|unit| unit.id);
    // The first unit of a bandwidth is KB per second. The others start with their base unit.
    let good = estimate.value / if estimate.measure == Measure::Bandwidth { 1e3 } else { 1.0 };

    browser().run_test(move |session| async move {
        start(&session).await;
        next(&session, "Requirements").await;
        next(&session, "Estimates").await;
        if let Some(unit) = unit {
            session.set("#estimate-0 select", unit).await;
        }
        session.set("#estimate-0 input", &(good * 100.0).to_string()).await;
        session.click("[data-command=next-phase]").await;
        session.wait_for_text("#estimate-0 .is-challenge", "too high").await;
        session.set("#estimate-0 input", &(good * 2.0).to_string()).await;
        session.click("#estimate-0 button").await;
        session.wait_for_text("#estimate-0 [role=status]", "close enough").await;

        next(&session, "API and data").await;
        next(&session, "Design").await;
        session.click("[data-shape=Queue]:enabled").await;
        session.wait_until("the label is being edited", EDITING_LABEL).await;
        session.press("Waiting room").await;
        session.press_key(Key::Enter).await;
        session.reload().await;
        session.click("[data-shape=Database]:enabled").await;
        session.wait_until("the label is being edited", EDITING_LABEL).await;

        next(&session, "A new requirement").await;
        next(&session, "Follow-ups").await;
        session.find(".mock .excalidraw canvas").await;
        session.click("[data-command=finish]").await;
        session.find(".mock-notes img[alt*='Waiting room, Database']").await;
        expect_feedback_request(&session, &["> Waiting room, Database"]).await;

        session.click("[data-command=grade]").await;
        session.wait_for_text(".mock-result", "Estimates 0 of ").await;
        wait_until_stored(&session, "design/ticket-sale/estimate-0").await;
    });
}

#[test]
fn the_whiteboard_opens_a_file_and_says_what_it_left_out_of_a_paste() {
    let define = "const box = { x: 0, y: 0, width: 90, height: 20 };
        window.drawingWith = (text, images) => JSON.stringify({
            type: 'excalidraw',
            elements: [
                { ...box, type: 'text', text, fontSize: 16, fontFamily: 2 },
                ...Array(images).fill({ ...box, type: 'image' }),
            ],
        })";
    let open = "const transfer = new DataTransfer();
        transfer.items.add(new File([drawingWith('Opened', 1)], 'sale.excalidraw'));
        const input = document.querySelector('interview-whiteboard > input');
        input.files = transfer.files;
        input.dispatchEvent(new Event('change', { bubbles: true }))";
    let paste = "const clipboardData = new DataTransfer();
        const event = new ClipboardEvent('paste', { clipboardData, bubbles: true });
        event.clipboardData.setData('text/plain', drawingWith('Pasted', 2));
        document.body.dispatchEvent(event)";

    browser().run_test(move |session| async move {
        start(&session).await;
        for phase in ["Requirements", "Estimates", "API and data", "Design"] {
            next(&session, phase).await;
        }
        session.find("[data-shape=Queue]:enabled").await;

        session.execute(&format!("{define}; {open}")).await;
        session.wait_for_text(".whiteboard-notice", "1 item was left out").await;

        // A second file replaces the drawing, which can be brought back even after a reload.
        session.execute(&open.replace("'Opened'", "'Unwanted'")).await;
        wait_until_drawn(&session, "Unwanted").await;
        session.reload().await;
        session.find("[data-shape=Queue]:enabled").await;
        session.click("[data-command=undo-import]").await;
        wait_until_drawn(&session, "Opened").await;

        session.execute(&format!("{define}; {paste}")).await;
        session.wait_for_text(".whiteboard-notice", "2 items were left out").await;

        next(&session, "A new requirement").await;
        next(&session, "Follow-ups").await;
        session.click("[data-command=finish]").await;
        session.find(".mock-notes img[alt*='Opened, Pasted']").await;
    });
}

#[test]
fn undo_on_the_whiteboard_leaves_the_notes_alone() {
    browser().run_test(|session| async move {
        start(&session).await;
        for phase in ["Requirements", "Estimates", "API and data", "Design"] {
            next(&session, phase).await;
        }
        session.find("[data-shape=Queue]:enabled").await;
        session.click(".mock-panel textarea").await;
        session.press("One queue").await;

        double_click(&session, ".excalidraw canvas.interactive", 0).await;
        session.wait_until("a label is being edited", EDITING_LABEL).await;
        session.press("db").await;
        for _ in 0..4 {
            session.press(&format!("{}z", Key::Control)).await;
        }

        let notes = "document.querySelector('.mock-panel textarea').value";
        assert_eq!(session.eval_string(notes).await, "One queue");
    });
}

#[test]
fn starting_again_keeps_the_earlier_interview() {
    browser().run_test(|session| async move {
        start(&session).await;
        double_click(&session, "[data-command=next-phase]", 0).await;
        session.find(".mock[data-phase=Requirements]").await;
        session.set(".mock textarea", "Never sell a seat twice").await;

        for _ in 0..2 {
            session.open(&format!("{PAGE}&view=new")).await;
            session.wait_for_text("[data-command=begin]", "Start again").await;
            session.click("[data-command=begin]").await;
            session.find(".mock[data-phase=Clarify]").await;
        }
        session.open("/interview/").await;
        session.click(".link-rows li:nth-child(3) a").await;
        wait_for_answer(&session, "Never sell a seat twice").await;
        session.reload().await;
        wait_for_answer(&session, "Never sell a seat twice").await;
    });
}

#[test]
fn two_tabs_and_full_storage_lose_no_work() {
    browser().run_test(|session| async move {
        start(&session).await;
        next(&session, "Requirements").await;
        session.set(".mock textarea", "first").await;
        let first = session.window().await;
        session.open_window().await;
        session.open(PAGE).await;
        wait_for_answer(&session, "first").await;
        session.set(".mock textarea", "second").await;
        wait_until_stored(&session, "second").await;
        session.switch_to_window(first).await;
        wait_for_answer(&session, "second").await;

        let fill = "window.write = Storage.prototype.setItem;
            Storage.prototype.setItem = function (key, value) {
                if (this === localStorage) throw new DOMException('full', 'QuotaExceededError');
                write.call(this, key, value);
            }";
        session.execute(fill).await;
        session.set(".mock textarea", "third").await;
        session.find(".storage-notice button").await;
        session.execute("Storage.prototype.setItem = write").await;
        wait_until_stored(&session, "third").await;
    });
}

#[test]
fn the_partner_s_link_has_the_whole_script() {
    browser().run_test(|session| async move {
        session.open(PAGE).await;
        session.click("a[href$='ticket-sale&minutes=20&level=senior&view=script']").await;
        session.wait_for_text(".mock-reason", "Step 1: one service and one database").await;
        for text in [
            "Reveal a fact only when they ask",
            "Minutes 17 to 20",
            "Listen for",
            "Two fans pick the same seat",
            "skew between booking servers",
        ] {
            session.wait_for_text(".mock-script", text).await;
        }
        session.click(".mock-rubric input").await;
        session.reload().await;
        session.find(".mock-rubric input:checked").await;

        double_click(&session, "[data-command=clear]", 0).await;
        session.expect("it's cleared", "!document.querySelector('.mock-rubric :checked')").await;
        session.click("[data-command=clear]").await;
        session.find(".mock-rubric input:checked").await;
    });
}

#[test]
fn partners_share_a_level_and_questions_and_the_interviewer_gets_a_result() {
    const SCRIPT: &str = "/interview/?problem=ticket-sale&minutes=20&level=staff&view=script";

    browser().run_test(|session| async move {
        let expect_no_facts = async || {
            let has_fact = "/60,000|million fans show up|how I get there|too high/
                .test(document.querySelector('.mock').textContent)";
            session.expect("no fact is given away", &format!("!{has_fact}")).await;
        };

        // An interview that the candidate began alone doesn't take the place of this one.
        start(&session).await;
        session.open(SCRIPT).await;
        session.find(".mock-follow-up").await;
        let questions = "[...document.querySelectorAll('.mock-follow-up .interviewer')]
            .map(question => question.textContent)";
        let questions = session.eval_strings(questions).await;
        assert!(questions[0].starts_with("The sale opens"), "{questions:?}");

        session.click(".mock-script a[href$='view=candidate']").await;
        session.wait_for_text(".mock-candidate", "A staff candidate · 20 minutes").await;
        session.find("[data-command=continue][hidden]").await;
        session.click("[data-command=begin]").await;
        session.wait_for_text(".mock .field", "Ask your partner").await;
        session.set(".mock textarea", "Seats are held").await;
        session.back().await;
        session.click("[data-command=continue]:not([hidden])").await;
        wait_for_answer(&session, "Seats are held").await;
        session.reload().await;
        session.wait_for_text(".mock .field", "Ask your partner").await;
        session
            .expect("only the partner answers", "!document.querySelector('[data-command=ask]')")
            .await;

        next(&session, "Requirements").await;
        session.wait_for_text(".mock-notes", "Seats are held").await;
        next(&session, "Estimates").await;
        session.set("#estimate-0 select", units(Measure::Rate)[0].id).await;
        session.set("#estimate-0 input", "900000000").await;
        session.click("#estimate-0 button").await;
        session.wait_for_text("#estimate-0 [role=status]", "Tell your partner").await;
        for phase in ["API and data", "Design", "A new requirement", "Follow-ups"] {
            expect_no_facts().await;
            next(&session, phase).await;
        }
        session.wait_for_text(".mock .interviewer", &questions[0]).await;
        session.click("[data-command=next-phase]").await;
        session.wait_for_text(".mock .interviewer", &questions[1]).await;
        expect_no_facts().await;
        session.click("[data-command=finish]").await;
        session.wait_for_text(".mock-debrief .mock-facts", "Staff").await;
        session.wait_for_text(".mock-notes", "too high").await;

        session.open(SCRIPT).await;
        session.click(".mock-rubric input").await;
        session.wait_for_text(".mock-verdict", "Not at mid-level yet").await;
        let check_the_rest = "document.querySelectorAll('.mock-rubric input:not(:checked)')
            .forEach(box => box.click())";
        session.execute(check_the_rest).await;
        session.wait_for_text(".mock-verdict", "A staff answer").await;
        wait_until_stored(&session, "level-2-2").await;

        session.open_window().await;
        session.open(SCRIPT).await;
        session.wait_for_text(".mock-verdict", "A staff answer").await;
    });
}
