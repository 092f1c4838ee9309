//! Tests for how the design editor loads, and for saving, sharing, and comparing designs.

use hb_components::dom::url_codec;
use hb_design::{DesignChallenge, link};
use hb_service_sim::{Arrivals, DesignFile, FaultKind};
use hb_study::Document;
use hb_study::groups::GroupPlan;
use serde_json::json;

use crate::extended::your_data::CAPTURE_DOWNLOADS;
use crate::support::lab;
use crate::support::offline::{clear_http_cache, offline_browser, wait_until_saved};
use crate::support::progress::{store_progress, wait_until_stored};
use crate::support::session::{MOCK_CLIPBOARD, Session, browser};
use crate::support::test_server::TestServer;
use hb_book::Courses;

const ID: &str = "ticket-sale";
const PAGE: &str = "/design/ticket-sale/";
const EDITOR: &str = ".lab-mount[data-lab=editor][data-ready]";
const ALERT: &str = ".design-notice[role=alert]";
const CACHE: &str = "[data-component*=cache]";
const KEEP: &str = "[data-command=keep-shared]";
const HAS_EDITOR_CHUNK: &str =
    "performance.getEntriesByType('resource').some(entry => entry.name.includes('labs-editor-'))";

fn challenge() -> DesignChallenge {
    DesignChallenge::from_toml(
        ID,
        include_str!("../../../content/design-challenges/ticket-sale.toml"),
    )
    .unwrap()
}

/// Encodes the starting design with a number of instances that tells it apart from others.
fn payload(instances: usize, stage: usize) -> String {
    let mut design = challenge().design;
    design.services[0].instances = instances;
    link::encode(&DesignFile { design, ..DesignFile::default() }, stage).unwrap()
}

/// Saves a design with five instances, and one passed stage.
async fn store_own_design(session: &Session) {
    let doc = Document::default().save_design(ID, &payload(5, 0), 1);
    session.open("/about/").await;
    store_progress(session, &doc.merged(&doc.pass_stages(ID, 1, 1)).to_text()).await;
}

async fn copy_payload(session: &Session) -> String {
    session.click("#design-share [data-command=copy]").await;
    session.wait_until("the link is copied", "copied.length").await;
    session.close_popover().await;
    url_codec::find_payloads(&session.eval_string("copied.pop()").await).remove(0)
}

/// Returns the number of instances and the stage that the editor has open.
async fn shown(session: &Session) -> (usize, usize) {
    let (design_file, stage) =
        link::decode(&copy_payload(session).await, Some(&challenge())).unwrap();
    (design_file.design.services[0].instances, stage)
}

async fn add_cache(session: &Session) {
    session.click("[data-command=add]:enabled").await;
    session.click("[data-label=Cache]").await;
    session.click(".configure .primary").await;
    session.find(CACHE).await;
}

async fn choose_file(session: &Session, command: &str, text: &str) {
    let script = format!(
        "const input = document.querySelector('[data-command={command}]'), \
         transfer = new DataTransfer();
        transfer.items.add(new File([{}], 'design'));
        input.files = transfer.files;
        input.dispatchEvent(new Event('change', {{ bubbles: true }}));",
        json!(text)
    );
    session.execute(&script).await;
}

#[test]
fn editor_loads_on_demand_under_a_subpath_and_then_works_offline() {
    let mut server = TestServer::new("/a/b");
    offline_browser(server.url).run_test(|session| async move {
        session.set_viewport_width(360).await;
        session.open("/").await;
        session.click(".menu-sections a[href='design/']").await;
        session.find(".design-index").await;
        assert_eq!(session.eval(HAS_EDITOR_CHUNK).await, false);
        session.click("[data-challenge=ticket-sale]").await;
        session.find(EDITOR).await;
        assert_eq!(session.eval(HAS_EDITOR_CHUNK).await, true);
        session.click("[data-command=run]").await;
        session.find(".requirement-list[data-tone]").await;

        wait_until_saved(&session).await;
        server.stop();
        clear_http_cache(&session).await;
        // The editor grades the design again, to restore its result.
        session.reload().await;
        session.find(".requirement-list[data-tone]").await;
    });
}

#[test]
fn edits_and_passed_stages_survive_a_reload() {
    browser().run_test(|session| async move {
        session.open(PAGE).await;
        add_cache(&session).await;
        session.click("[data-command=run]").await;
        session.find("[data-command=next-stage]").await;
        session.reload().await;
        session.find(CACHE).await;
        session.find("[data-command=next-stage]").await;
        session.open("/about/").await;
        session.open(PAGE).await;
        session.wait_for_text(".editor-heading", "Stage 2").await;
    });
}

#[test]
fn shared_design_replaces_the_readers_only_on_request() {
    browser().with_script(MOCK_CLIPBOARD).run_test(|session| async move {
        store_own_design(&session).await;
        let link = format!("{PAGE}#with={}/end", payload(7, 2));
        session.open(&link).await;
        assert_eq!(shown(&session).await, (7, 2));
        add_cache(&session).await;
        session.click("[data-command=close-shared]").await;
        session.reload().await;
        assert_eq!(shown(&session).await, (5, 1));

        // Only the fragment changes, so the page doesn't reload.
        session.goto(&session.url(&link)).await;
        session.click(KEEP).await;
        wait_until_stored(&session, &payload(7, 0)).await;
        session.click("[data-command=undo]").await;
        wait_until_stored(&session, &payload(5, 0)).await;

        session.click(".site-nav > a[href='design/']").await;
        session.wait_for_text("[data-challenge=ticket-sale]", "Continue with stage 2").await;
        session.back().await;
        session.find(EDITOR).await;
        assert_eq!(shown(&session).await, (5, 1));
    });
}

#[test]
fn bad_links_and_files_are_explained_and_change_nothing() {
    browser().with_script(MOCK_CLIPBOARD).run_test(|session| async move {
        store_own_design(&session).await;
        session.open(&format!("{PAGE}#with={}", &payload(7, 0)[..200])).await;
        session.wait_for_text(ALERT, "truncated").await;
        for (file, message) in [
            ("design.'<img src=x>' = 1", "<img src=x>"),
            (&" ".repeat(link::MAX_FILE_BYTES + 1), "too large"),
            (include_str!("../../../content/example-designs/baseline.toml"), "this challenge"),
        ] {
            choose_file(&session, "import", file).await;
            session.wait_for_text(ALERT, message).await;
        }
        assert_eq!(shown(&session).await, (5, 1));
    });
}

#[test]
fn exported_stage_opens_in_the_sandbox() {
    browser().with_script(MOCK_CLIPBOARD).run_test(|session| async move {
        session.open(PAGE).await;
        session.execute(CAPTURE_DOWNLOADS).await;
        session.click("[data-command=export]").await;
        session.wait_until("the file is saved", "saved.length").await;
        let file = session.eval_string("saved[0]").await;

        session.open("/design/sandbox/").await;
        choose_file(&session, "import", &file).await;
        session.find(KEEP).await;
        let expected = challenge().design_file(0, &challenge().design).unwrap();
        assert_eq!(link::decode(&copy_payload(&session).await, None), Ok((expected, 0)));
    });
}

#[test]
fn design_exports_as_svg_and_png() {
    browser().run_test(|session| async move {
        session.open(PAGE).await;
        session.execute(CAPTURE_DOWNLOADS).await;
        session.click("[data-command=export-svg]").await;
        session.wait_until("the file is saved", "saved.length").await;
        session.expect("it has the labels", "saved[0].includes('>Booking</text>')").await;
        session.expect("it has the font", "saved[0].includes('data:font/woff2')").await;

        session.click("[data-command=export-png]").await;
        let is_drawn = "saved[1]?.startsWith('PNG', 1) && saved[1].length > 10000";
        session.wait_until("the image is saved", is_drawn).await;
    });
}

#[test]
fn lab_opens_in_the_sandbox_with_its_settings_and_faults() {
    browser().with_base_path().with_script(MOCK_CLIPBOARD).run_test(|session| async move {
        lab::open_run(&session, "retry-storm", "scenario=budget;rate=300;do=4s:slow:n1").await;
        assert_eq!(session.eval(HAS_EDITOR_CHUNK).await, false);
        session.click("[data-command=open-sandbox]").await;
        session.find(EDITOR).await;
        let (design_file, _) = link::decode(&copy_payload(&session).await, None).unwrap();
        assert_eq!(design_file.workload.traffic[0].arrivals, Arrivals::Constant(300.0));
        assert_eq!(design_file.faults.last().unwrap().kind, FaultKind::Slow(5.0));
    });
}

#[test]
fn meeting_compares_members_designs() {
    browser().run_test(|session| async move {
        session.open("/group/").await;
        session.click("[data-command=empty-meeting]").await;
        session.set(".group-columns [data-set=start]", "2027-01-14").await;
        session.set("[data-part=challenge] select", ID).await;
        session.click("[data-command=edit]").await;
        session.find(".group-list a[href='design/ticket-sale/']").await;

        let link = session.eval_string("location.hash.slice(1)").await;
        let meeting = GroupPlan::parse(&link).unwrap().unwrap().0.meetings().remove(0);
        for (id, name, design) in [(1, "<b>Ada</b>", &*payload(4, 0)), (2, "Ben", "damaged")] {
            let doc = Document::default().save_design(ID, design, 1);
            let doc = doc.merged(&doc.ensure_member_id(id, 1));
            let answers = doc.merged(&doc.set_my_name(name, 1)).export_responses(
                &meeting,
                &Courses::default(),
                1,
            );
            choose_file(&session, "import-files", &answers.to_text()).await;
            session.wait_for_text(".group-status", name).await;
        }
        session.click("a[href*='?meeting=']").await;
        session.wait_for_text(".design-table", "<b>Ada</b>").await;
        session.wait_for_text(ALERT, "Ben’s design").await;
    });
}

#[test]
fn import_names_the_values_that_the_challenge_overrides() {
    browser().run_test(|session| async move {
        let mut design_file = challenge().design_file(0, &challenge().design).unwrap();
        design_file.design.services[0].workers = Some(999);
        session.open(PAGE).await;
        choose_file(&session, "import", &design_file.to_toml().unwrap()).await;
        session.wait_for_text(ALERT, "booking.workers").await;
        session.find(KEEP).await;
    });
}

#[test]
fn discarding_a_shared_design_cancels_its_run() {
    browser().run_test(|session| async move {
        session.open(&format!("{PAGE}#with={}/end", payload(7, 0))).await;
        session.find(KEEP).await;
        // Without its input, the run never finishes.
        session.execute("Worker.prototype.postMessage = () => {}").await;
        session.click("[data-command=run]").await;
        session.wait_for_text("[data-command=run]", "Cancel").await;
        session.click("[data-command=close-shared]").await;
        session.wait_for_text("[data-command=run]", "Run tests").await;
    });
}

#[test]
fn an_open_editor_follows_edits_in_another_tab() {
    browser().run_test(|session| async move {
        session.open(PAGE).await;
        let first = session.window().await;
        session.switch_to_window(session.open_window().await).await;
        session.open(PAGE).await;
        add_cache(&session).await;
        session.switch_to_window(first).await;
        session.find(CACHE).await;
    });
}
