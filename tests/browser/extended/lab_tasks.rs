//! Tests for challenges and predictions, which the engine grades against the reader's run.

use fantoccini::key::Key;
use hb_labs as labs;

use crate::support::lab::{Lab, NAME};
use crate::support::session::browser;

const CHALLENGES: &str = "#lab-clock-skew .lab-challenges";
const PREDICTIONS: &str = "#lab-clock-skew .lab-predictions";

/// Expands a lab panel with the keyboard.
async fn expand(lab: &Lab, panel: &str) {
    lab.session
        .execute(&format!(
            "document.querySelector('{panel} > summary').focus()"
        ))
        .await;
    lab.session.press_key(Key::Enter).await;
    lab.session
        .wait_until(
            "the panel is expanded",
            &format!("document.querySelector('{panel}').childElementCount > 1"),
        )
        .await;
}

/// Presses a button with the keyboard.
async fn press(lab: &Lab, button: &str) {
    lab.session
        .execute(&format!(
            "document.querySelector('#lab-clock-skew [data-command={button}]').focus()"
        ))
        .await;
    lab.session.press_key(Key::Enter).await;
}

/// Waits until the panel's verdict is in `state`, and returns its text.
async fn wait_for_verdict(lab: &Lab, panel: &str, state: &str) -> String {
    let verdict = format!("document.querySelector('{panel} .task-verdict')");
    let has_state = format!("{verdict}?.dataset.state === '{state}' && {verdict}.textContent");
    lab.session
        .wait_until(&format!("the verdict is: {state}"), &has_state)
        .await;
    lab.session
        .expect(
            "the verdict is in a live region",
            &format!("{verdict}.closest('[role=status]')"),
        )
        .await;
    lab.session
        .eval_string(&format!("{verdict}.textContent"))
        .await
}

#[test]
fn challenge_gives_feedback_until_solved() {
    browser().run_test(|session| async move {
        session.set_viewport_width(360).await;
        let lab = Lab::open(session).await;
        expand(&lab, CHALLENGES).await;
        press(&lab, "challenge-start").await;
        let missing = wait_for_verdict(&lab, CHALLENGES, "missing").await;
        assert!(missing.contains("50 ms"), "{missing}");
        lab.set("offset", "9000").await;
        lab.wait_until(
            "the feedback names the next unmet condition",
            &format!("document.querySelector('{CHALLENGES} .task-verdict').textContent.includes('No update is lost')"),
        )
        .await;
        // n1 writes so soon after n2 that its write gets the smaller timestamp.
        lab.scrub(95_000).await;
        lab.write_on(1).await;
        wait_for_verdict(&lab, CHALLENGES, "met").await;
        lab.wait_until(
            "the challenge is marked solved",
            "lab.querySelector('[data-set=challenge]').selectedOptions[0].textContent.includes('Solved')",
        )
        .await;
        lab.expect(
            "the solved count is updated",
            "lab.querySelector('.lab-challenges > summary').textContent.includes('1/2')",
        )
        .await;
    });
}

#[test]
fn revealing_solution_does_not_count_as_solved() {
    browser().run_test(|session| async move {
        let lab = Lab::open(session).await;
        expand(&lab, CHALLENGES).await;
        lab.session
            .set(
                &format!("{CHALLENGES} [data-set=challenge]"),
                "truetime-without-a-jump",
            )
            .await;
        press(&lab, "challenge-start").await;
        wait_for_verdict(&lab, CHALLENGES, "missing").await;
        lab.expect(
            "the hint is initially hidden",
            "!lab.querySelector('.task-hint').checkVisibility()",
        )
        .await;
        press(&lab, "challenge-hint").await;
        lab.wait_until(
            "the hint is shown",
            "lab.querySelector('.task-hint').checkVisibility()",
        )
        .await;
        press(&lab, "challenge-solution").await;
        wait_for_verdict(&lab, CHALLENGES, "shown").await;
        lab.press("end").await;
        lab.wait_until(
            "the solution run is loaded",
            "lab.querySelector('[data-property=interval-holds-truth]').dataset.broken === 'true'",
        )
        .await;
        lab.expect(
            "no challenge counts as solved",
            "lab.querySelector('.lab-challenges > summary').textContent.includes('0/2')",
        )
        .await;
    });
}

#[test]
fn solved_challenge_links_to_its_limitation() {
    browser().run_test(|session| async move {
        session.open("/lab/quorum/").await;
        let panel = "#lab-quorum .lab-challenges";
        session.click(&format!("{panel} > summary")).await;
        session.set(&format!("{panel} [data-set=challenge]"), "two-down").await;
        session.click(&format!("{panel} [data-command=challenge-solution]")).await;
        let has_lesson = format!("document.querySelector('{panel} .task-lesson')?.textContent.includes('linearizability')");
        session.wait_until("the lesson explains what is not guaranteed", &has_lesson).await;
        session.click(&format!("{panel} [data-command=challenge-beyond]")).await;
        let scenario = "document.querySelector('#lab-quorum [data-set=scenario]').value === 'unfinished-write'";
        session.wait_until("the follow-up scenario is open", scenario).await;
    });
}

#[test]
fn prediction_pauses_run_and_grades_answer() {
    browser().run_test(|session| async move {
        session.set_viewport_width(360).await;
        let lab = Lab::open(session).await;
        expand(&lab, PREDICTIONS).await;
        press(&lab, "predict").await;
        lab.wait_until(
            "the run pauses before the predicted event",
            "lab.querySelector('.lab-clock').textContent === '89 ms'",
        )
        .await;
        let prediction = labs::lab(NAME).unwrap().predictions[0];
        lab.expect(
            "the question is the fieldset's legend",
            &format!(
                "lab.querySelector('.task-question legend').textContent === {}",
                serde_json::json!(prediction.question)
            ),
        )
        .await;
        lab.expect(
            "the answer button is disabled",
            "lab.querySelector('[data-command=answer]').disabled",
        )
        .await;
        // Arrow keys only change the selection. The button submits the answer.
        lab.session
            .execute("document.querySelector('.task-question input').focus()")
            .await;
        lab.session.press(" ").await;
        lab.session.press_key(Key::Down).await;
        lab.wait_until(
            "the second option is selected",
            "lab.querySelector('.task-question input[value=\"2\"]').checked",
        )
        .await;
        lab.expect(
            "no verdict is shown yet",
            "lab.querySelector('.task-question .task-verdict').textContent === ''",
        )
        .await;
        press(&lab, "answer").await;
        let graded = wait_for_verdict(&lab, PREDICTIONS, "missing").await;
        assert!(
            graded.contains("1, the value that n2 wrote first"),
            "{graded}"
        );
        lab.expect(
            "the explanation is shown",
            &format!(
                "lab.querySelector('.task-explanation').textContent === {}",
                serde_json::json!(prediction.explanation)
            ),
        )
        .await;
        press(&lab, "play-on").await;
        lab.wait_until(
            "playback reaches the end",
            "lab.querySelector('.scrubber').value === lab.querySelector('.scrubber').max",
        )
        .await;
    });
}
