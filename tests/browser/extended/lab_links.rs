//! Tests for run links: copying, sharing, invalid links, and links in chapter text.

use hb_sim::link;

use crate::support::lab::{self, Lab, NAME, assert_same};
use crate::support::session::{Session, browser};
use crate::support::{sample_pages, site};

/// Opens a run with a scenario, changed parameters, and an action, paused partway through.
async fn open_custom_run(session: Session) -> Lab {
    let lab = Lab::open(session).await;
    lab.select_scenario("lost-update").await;
    lab.set_offset(-35).await;
    lab.set("machines", "4").await;
    lab.set("order", "hlc").await;
    lab.press("start").await;
    lab.press("step").await;
    lab.press("step").await;
    lab.write_on(3).await;
    lab.press("step").await;
    lab
}

#[test]
fn copied_link_reproduces_run_in_another_session() {
    browser().run_test(|session| async move {
        let lab = open_custom_run(session).await;
        let link = lab.copy_link().await;
        let original = lab.snapshot().await;

        let recipient = browser().start().await;
        recipient.goto(&link).await;
        recipient.wait_until_ready().await;
        let recipient_lab = Lab { session: recipient.clone() };
        recipient_lab
            .wait_until("the run is open", "lab.querySelector('[data-set=scenario]').value === ''")
            .await;

        assert_same(&original, &recipient_lab.snapshot().await, "recipient's session");
        assert_eq!(recipient_lab.notices().await, [""; 0]);
        recipient_lab.wait_until_in_view().await;

        // Copying again must produce the same link.
        assert_eq!(recipient_lab.copy_link().await, link);
        assert_eq!(recipient.console().await, [""; 0]);
        recipient.close().await;
    });
}

#[test]
fn percent_encoded_link_opens_same_run() {
    browser().run_test(|session| async move {
        let lab = Lab::open_run(session, "clock-skew%3Bscenario%3Ddrift%3Bat%3Dend").await;
        lab.wait_until(
            "the run is open",
            "lab.querySelector('[data-set=scenario]').value === 'drift'",
        )
        .await;
        assert_eq!(lab.notices().await, [""; 0]);
    });
}

#[test]
fn link_note_renders_as_plain_text() {
    browser().run_test(|session| async move {
        session.set_viewport_width(360).await;
        let lab = Lab::open(session.clone()).await;
        let note = "<b>look</b>; at=n2 & 100 %";
        lab.open_share().await;
        session.set("#lab-clock-skew [data-command=note]", note).await;
        let link = lab.copy_link().await;
        assert!(link.contains(";note=%3Cb%3Elook"), "{link}");

        let (_, run) = link.split_once("#run=").unwrap();
        let lab = Lab::open_run(session, run).await;
        let has_note = format!(
            "lab.querySelector('.lab-note span').textContent === {}",
            serde_json::json!(note)
        );
        lab.wait_until("the note is shown", &has_note).await;
        lab.expect("the note is plain text", "!lab.querySelector('.lab-note b')").await;
        assert_eq!(lab.notices().await, [""; 0]);
        assert_eq!(lab.copy_link().await, link);
    });
}

/// Opens an invalid link and asserts that the page shows a notice and that nothing is injected.
async fn open_invalid_link(session: &Session, run: &str) -> Lab {
    open_and_expect_notice(".lab-notices", session, run).await
}

/// Like [`open_invalid_link`], but expects the notice in the element matching `selector`.
async fn open_and_expect_notice(selector: &str, session: &Session, run: &str) -> Lab {
    let lab = Lab::open_run(session.clone(), run).await;
    let has_notice = format!(
        "[...document.querySelectorAll('{selector}')]\
         .some(e => e.checkVisibility() && e.textContent.trim())"
    );
    let excerpt: String = run.chars().take(80).collect();
    session.wait_until(&format!("a notice appears for {excerpt}"), &has_notice).await;
    let injected = "document.querySelector('main :is(script, img, iframe, a[href^=javascript])')";
    session.expect("the link injected no elements", &format!("!{injected}")).await;
    session.expect("the link executed no scripts", "!('hacked' in window)").await;
    lab
}

#[test]
fn malicious_link_opens_default_run_with_notice() {
    browser().run_test(|session| async move {
        let long = format!("clock-skew;v=6;seed=9;{}", "x".repeat(100_000));
        for run in [
            "clock-skew;<script>window.hacked=1</script>=1",
            "clock-skew;%3Cimg%20src=x%20onerror=window.hacked=1%3E",
            "clock-skew;\"><img src=x onerror=window.hacked=1>",
            "clock-skew;color=red",
            "clock-skew;%zz%%%3",
            "clock-skew;%ff%fe=%c0",
            "clock-skew;v=6;seed=NaN;drift=NaN",
            "clock-skew;scenario=nothing",
            &long,
        ] {
            open_invalid_link(&session, run).await.expect_default_run().await;
        }
    });
}

#[test]
fn clamps_out_of_range_values() {
    browser().run_test(|session| async move {
        let lab = open_invalid_link(
            &session,
            "clock-skew;machines=99999999999999999999;offset=9s;at=99999h",
        )
        .await;
        lab::open_settings(&session).await;
        let machines = "lab.querySelector('[data-parameter=machines]').value === '5'";
        lab.expect("the machine count is clamped to the maximum", machines).await;
        let notices = lab.notices().await;
        assert!(notices.iter().any(|notice| notice.contains("Clock offset")), "{notices:#?}");
    });
}

#[test]
fn drops_invalid_actions() {
    browser().run_test(|session| async move {
        let lab =
            open_invalid_link(&session, "clock-skew;do=99:<b>:n1,5ms:write:n2,5ms:write:n77").await;
        let notices = lab.notices().await;
        assert_eq!(notices.len(), 2, "{notices:#?}");
        let link = lab.copy_link().await;
        assert!(link.contains(";do=5ms:write:n2;"), "{link}");
    });
}

#[test]
fn link_for_another_version_opens_with_notice() {
    browser().run_test(|session| async move {
        let lab = open_invalid_link(&session, "clock-skew;v=9;scenario=drift").await;
        assert_eq!(lab.scenario().await, "drift");
        let notices = lab.notices().await;
        assert!(notices.iter().any(|notice| notice.contains("another version")), "{notices:#?}");

        lab.session.click(".lab-notices button").await;
        lab.wait_until(
            "the notice is dismissed",
            "!lab.querySelector('.lab-notices').checkVisibility()",
        )
        .await;
        lab.expect(
            "the lab title has focus",
            "document.activeElement === lab.querySelector('.lab-title')",
        )
        .await;
    });
}

#[test]
fn run_link_on_another_page_opens_the_workbench() {
    browser().with_base_path().run_test(|session| async move {
        let run = "clock-skew;scenario=hybrid;offset=-35ms;do=70ms:write:n2;at=90ms;note=look";
        let lab = Lab::open_run(session.clone(), run).await;
        let note = "lab.querySelector('.lab-note span').textContent === 'look'";
        lab.wait_until("the run is open", note).await;
        let opened = lab.snapshot().await;
        for page in [site::chapter_path(), "/glossary/".to_owned()] {
            let lab = Lab::open_stray_run(session.clone(), &format!("{page}#run={run}")).await;
            lab.wait_until("the run is open", note).await;
            assert_same(&opened, &lab.snapshot().await, &page);
            assert_eq!(lab.notices().await, [""; 0]);
        }
    });
}

#[test]
fn unknown_lab_notice_clears_on_navigation() {
    browser().run_test(|session| async move {
        let is_visible = "document.querySelector('.run-link-notice').checkVisibility()";
        session.open("/glossary/#run=no-such-lab;seed=1").await;
        session.wait_until("the unknown-lab notice appears", is_visible).await;
        session.click(".site-nav > a[href='questions/']").await;
        let gone = format!("location.hash === '' && !{is_visible}");
        session.wait_until("the notice clears after navigation", &gone).await;
    });
}

#[test]
fn link_for_unknown_lab_shows_notice() {
    browser().run_test(|session| async move {
        for run in ["no-such-lab;v=1;seed=3", "%3Cscript%3Ewindow.hacked=1%3C/script%3E", "=", "%"]
        {
            open_and_expect_notice(".run-link-notice", &session, run)
                .await
                .expect_default_run()
                .await;
        }
        Lab::open_run(session.clone(), "clock-skew;scenario=drift").await;
        let no_notice = "!document.querySelector('.run-link-notice')?.checkVisibility()";
        session.expect("a valid link shows no notice", no_notice).await;
    });
}

/// An expression for the run links in the chapter text.
const RUN_LINKS: &str = "[...document.querySelectorAll('.chapter a.run-link')]";

/// Clicks the run link in the chapter text whose fragment is `hash` (`#run=…`).
async fn follow_run_link(session: &Session, hash: &str) {
    let link = format!("{RUN_LINKS}.find(a => a.hash === {})", serde_json::json!(hash));
    session.wait_until("the chapter's run link appears", &link).await;
    session.execute(&format!("{link}.click()")).await;
    let name = link::lab_id(hash.trim_start_matches("#run=")).unwrap();
    let arrived = format!(
        "location.pathname.endsWith('{}') && document.querySelector('#lab-{name}.workbench')",
        lab::page(name)
    );
    session.wait_until("the workbench opens", &arrived).await;
    session.wait_until_ready().await;
    let hash_matches = format!("location.hash === {}", serde_json::json!(hash));
    session.wait_until("the URL contains the run", &hash_matches).await;
}

#[test]
fn chapter_run_link_reopens_original_run() {
    browser().run_test(|session| async move {
        session.open(&site::chapter_path()).await;
        session.execute("window.sameDocument = true").await;
        let lab_hashes = format!(
            "{RUN_LINKS}.map(a => a.hash).filter(hash => hash.includes('{NAME};scenario=truetime'))"
        );
        let hash = session.eval_strings(&lab_hashes).await.swap_remove(0);

        follow_run_link(&session, &hash).await;
        let lab = Lab { session: session.clone() };
        let is_open = "lab.querySelector('[data-set=scenario]').value === 'truetime'";
        lab.wait_until("the run is open", is_open).await;
        lab.wait_until_in_view().await;
        let opened = lab.snapshot().await;

        lab.set_offset(75).await;
        lab.wait_until(
            "the run is marked as custom",
            "lab.querySelector('[data-set=scenario]').value === ''",
        )
        .await;

        session.back().await;
        follow_run_link(&session, &hash).await;
        lab.wait_until("the run is open again", is_open).await;
        assert_same(&opened, &lab.snapshot().await, "the same link clicked twice");
        session.expect("no full page load occurred", "window.sameDocument === true").await;
    });
}

#[test]
fn chapter_run_links_open_their_runs() {
    browser().run_test(|session| async move {
        session.open(&site::chapter_path()).await;
        let all = format!("[...new Set({RUN_LINKS}.map(a => a.hash))]");
        let links = session.eval_strings(&all).await;
        assert!(links.len() > 2, "too few run links in the chapter: {links:#?}");

        for hash in sample_pages::sample(links) {
            session.open(&site::chapter_path()).await;
            follow_run_link(&session, &hash).await;

            let link = hash.trim_start_matches("#run=");
            let name = link::lab_id(link).unwrap();
            let decoded = link::decode(hb_labs::lab(name).unwrap(), link);
            let section = format!("document.querySelector('#lab-{name}')");
            let run = link::encode(&decoded.run);
            let expected = link::with_field(&run, "view", &decoded.visualization);
            let base = decoded.closest_scenario().unwrap();
            let expected = format!("#run={}", link::with_field(&expected, "base", base));

            // Some links autoplay from the start to their target time. Watching one of them is
            // enough.
            let is_paused =
                format!("{section}.querySelector('[data-command=play]').ariaLabel !== 'Pause'");
            session.wait_until("playback stops", &is_paused).await;
            session.emulate_reduced_motion().await;

            session.click(&format!("#lab-{name} [data-command='copy']")).await;
            let copied_link = format!("{section}.querySelector('.lab-link textarea').value");
            session
                .wait_until(
                    &format!("{hash} opens its run"),
                    &format!("{copied_link}.endsWith({})", serde_json::json!(expected)),
                )
                .await;

            let notices = format!(
                "[...{section}.querySelectorAll('.lab-notices li')].map(e => e.textContent)"
            );
            assert_eq!(session.eval_strings(&notices).await, [""; 0], "{hash}");
        }
    });
}

#[test]
fn back_button_restores_linked_run() {
    browser().run_test(|session| async move {
        let lab = open_custom_run(session).await;
        let link = lab.copy_link().await;
        let lab = Lab::open_run(lab.session.clone(), link.split_once("#run=").unwrap().1).await;
        lab.wait_until("the run is open", "lab.querySelector('[data-set=scenario]').value === ''")
            .await;
        let opened = lab.snapshot().await;

        lab.session
            .execute("document.querySelector(\".menu-panel a[href*='glossary']\").click()")
            .await;
        lab.session
            .wait_until(
                "the glossary is shown",
                "document.querySelector('main h1').textContent === 'Glossary'",
            )
            .await;

        lab.session.back().await;
        let is_custom = "lab.querySelector('[data-set=scenario]').value === ''";
        lab.wait_until("the lab is restored", is_custom).await;
        assert_same(&opened, &lab.snapshot().await, "after navigating back");
    });
}

#[test]
fn reload_restores_run_from_url() {
    browser().with_base_path().run_test(|session| async move {
        let lab = Lab::open_run(session, "clock-skew;scenario=hybrid;at=40ms").await;
        lab.wait_until(
            "the run is open",
            "lab.querySelector('[data-set=scenario]').value === 'hybrid'",
        )
        .await;
        let opened = lab.snapshot().await;

        lab.session.reload().await;
        lab.wait_until(
            "the run is open",
            "lab.querySelector('[data-set=scenario]').value === 'hybrid'",
        )
        .await;
        assert_same(&opened, &lab.snapshot().await, "after reload");
        assert!(lab.session.current_url().await.starts_with(&lab.session.url(&lab::page(NAME))));
    });
}

#[test]
fn shows_link_field_when_clipboard_is_denied() {
    let deny_clipboard = "Object.defineProperty(navigator, 'clipboard', { value: undefined });";
    browser().with_script(deny_clipboard).run_test(|session| async move {
        let lab = Lab::open(session).await;
        let link = lab.copy_link().await;
        assert!(link.contains("#run=clock-skew;v=6;"), "{link}");
        lab.wait_until(
            "the field is shown",
            "lab.querySelector('.lab-link textarea').checkVisibility()",
        )
        .await;
        lab.wait_until(
            "a status message appears",
            "[...lab.querySelectorAll('#lab-share [role=status]')]
                .some(status => status.textContent.includes('Copy it manually'))",
        )
        .await;
    });
}
