//! Tests for settings whose run takes too long to simulate in one task.

use crate::support::lab;
use crate::support::session::{Session, browser};

/// A run of about a million events.
const HEAVY: &str = "/lab/retry-storm/#run=retry-storm;length=60s;rate=2000;at=end";
const IS_BUSY: &str = "!!document.querySelector('.lab-stage[aria-busy=true]')";
/// Defines `step(id, count)`, which moves a slider as a key does, and `settled()`, which resolves
/// once the page has reacted but before any timer has fired.
const HELPERS: &str = "
    window.slider = id => document.querySelector(`.lab-parameters [data-parameter=${id}]`);
    window.step = (id, count) => {
        slider(id).stepUp(count);
        slider(id).dispatchEvent(new Event('input', { bubbles: true }));
    };
    window.settled = async () => { for (let turn = 0; turn < 100; turn++) await null; };";

async fn open(session: &Session) {
    session.open(HEAVY).await;
    session.find(".lab-mount[data-ready]").await;
    lab::open_settings(session).await;
    session.execute(HELPERS).await;
}

/// Runs the body of an asynchronous function, and returns its strings.
async fn run(session: &Session, body: &str) -> Vec<String> {
    session.eval_strings_async(&format!("(async () => {{ {body} }})().then(arguments[0])")).await
}

#[test]
fn a_heavy_run_says_that_it_is_working_and_ends_with_every_change() {
    browser().run_test(|session| async move {
        open(&session).await;
        let script = format!(
            "step('length', -1);
            await settled();
            const shown = [String({IS_BUSY}), document.querySelector('.lab-outcome').textContent.trim()];
            step('rate', -1);
            step('length', -1);
            await settled();
            return [...shown, slider('length').ariaValueText];"
        );
        let seen = run(&session, &script).await;
        assert_eq!(seen[..2], ["true", "Simulating…"]);

        let length = format!("length={};", seen[2].replace(char::is_whitespace, ""));
        let has_both = format!(
            "!{IS_BUSY} && location.hash.includes('{length}') && !location.hash.includes('rate=2000;')"
        );
        session.wait_until("the run has both changes", &has_both).await;
    });
}

#[test]
fn undo_takes_back_a_change_that_is_still_being_simulated() {
    browser().run_test(|session| async move {
        open(&session).await;
        let script = format!(
            "step('length', -1);
            await settled();
            document.querySelector('[data-command=undo]').click();
            await settled();
            return [String({IS_BUSY}), slider('length').ariaValueText];"
        );
        assert_eq!(run(&session, &script).await, ["false", "60 s"]);

        session.execute("step('rate', -1)").await;
        let has_only_that =
            "location.hash.includes('length=60s;') && !location.hash.includes('rate=2000;')";
        session.wait_until("the run has only the next change", has_only_that).await;
    });
}

#[test]
fn undo_takes_back_only_the_last_of_several_changes_during_a_heavy_run() {
    browser().run_test(|session| async move {
        for second in
            ["step('rate', -1)", "document.querySelector('[data-command=reseed]').click()"]
        {
            open(&session).await;
            let script = format!(
                "step('length', -1);
                await settled();
                {second};
                await settled();
                document.querySelector('[data-command=undo]').click();
                return [];"
            );
            run(&session, &script).await;

            let has_only_the_first = "['length=59s;', 'rate=2000;', 'seed=1;']
                .every(field => location.hash.includes(field))";
            session.wait_until("the first change stays", has_only_the_first).await;
            session.open("/labs/").await;
        }
    });
}

#[test]
fn a_reload_keeps_a_change_that_is_still_being_simulated() {
    browser().run_test(|session| async move {
        open(&session).await;
        session.execute("step('length', -1); window.isOld = true; location.reload()").await;

        let is_kept = "!window.isOld && document.querySelector(
            '.lab-parameters [data-parameter=length]')?.ariaValueText === '59 s'";
        session.wait_until("the length is kept", is_kept).await;
    });
}
