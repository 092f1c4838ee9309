//! What a reader sees after a WebAssembly trap.

use crate::support::lab::{self, NAME};
use crate::support::sample_pages;
use crate::support::session::browser;

const LAB_READY: &str = "document.querySelector('.lab-mount')?.hasAttribute('data-ready')";
const LAB_DISABLED: &str = "document.querySelector('.lab-mount').inert";

#[test]
fn a_lab_that_traps_works_after_a_reload() {
    let trap_once = include_str!("../scripts/trap_once.js");
    browser().with_script(trap_once).allow_console_messages().run_test(|session| async move {
        for page in [lab::page(NAME), sample_pages::embed(NAME)] {
            session.goto(&session.url(&format!("{page}#run={NAME};scenario=drift"))).await;
            session.wait_for_text(".trap-notice", "This page stopped working.").await;

            session.click(".trap-notice button").await;
            session.wait_until("the lab is interactive", LAB_READY).await;
            session.expect("the notice is gone", "!document.querySelector('.trap-notice')").await;
        }
    });
}

#[test]
fn the_notice_stays_if_the_lab_goes_on_to_start() {
    let trap = "addEventListener('DOMContentLoaded', () => dispatchEvent(\
                new ErrorEvent('error', { error: new WebAssembly.RuntimeError() })));";
    browser().with_script(trap).run_test(|session| async move {
        session.open("/lesson/quorum/").await;
        session.wait_until("the lab has started", LAB_READY).await;

        session.wait_for_text(".trap-notice", "This page stopped working.").await;
        session.expect("the lab ignores the reader", LAB_DISABLED).await;
    });
}
