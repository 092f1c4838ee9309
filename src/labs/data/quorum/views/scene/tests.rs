//! Tests of the scene's layout and of what it claims.

use hb_diagram::scene::Fault;
use hb_test_support::{assert_scenarios_fit, assert_scene_fits};

use super::*;
use crate::quorum::Metric;

hb_test_support::lab_helpers!(Cluster<Quorum>);

fn final_text(link: &str, key: &str) -> String {
    let history = simulate(link);
    draw(&history, history.end(), Canvas::Wide).text_of(key).unwrap()
}

#[test]
fn every_scenario_fits() {
    assert_scenarios_fit(draw);
}

#[test]
fn a_read_that_has_returned_leaves_no_request_in_the_picture() {
    let has_request = |link: &str| {
        let scene = draw(&simulate(link), parse_run(link).cursor, Canvas::Narrow);
        let keys = scene.clone().into_elements().map(|(key, _)| key);
        keys.filter_map(|key| scene.text_of(&key)).any(|text| text == "read")
    };

    assert!(has_request("scenario=write-back;at=145ms"));
    assert!(!has_request("scenario=unfinished-write;at=205ms"));
}

#[test]
fn extreme_settings_fit() {
    for quorums in ["n=1;w=1;r=1", "n=7;w=1;r=1", "n=7;w=7;r=1", "n=7;w=1;r=7", "n=7;w=7;r=7"] {
        for others in ["unlucky=on", "sloppy=on;reads=2", "timeout=10ms;do=0ms:crash-keep:n4"] {
            assert_scene_fits(&parse_run(&format!("{quorums};{others}")), draw);
        }
    }
    assert_scene_fits(&parse_run("n=2;writes=20;reads=2"), draw);
}

fn phone_scene(link: &str) -> Scene {
    let history = simulate(link);
    draw(&history, history.end(), Canvas::Narrow)
}

#[test]
fn a_quorum_of_one_has_a_title_that_fits_its_box() {
    let scene = phone_scene("scenario=unlucky;w=1;r=1");
    assert_eq!(scene.text_of("quorum/blue/title").unwrap(), "W = 1");
    assert_eq!(scene.text_of("quorum/purple/title").unwrap(), "R = 1");
}

#[test]
fn a_single_late_write_is_labeled() {
    assert!(phone_scene("scenario=unlucky;n=3").text_of("late-writes").is_some());
}

#[test]
fn only_a_shared_replica_is_highlighted() {
    assert!(phone_scene("scenario=unlucky;w=3;r=3").text_of("overlap/0").is_some());
    assert!(phone_scene("scenario=unlucky;w=3;r=2").text_of("overlap/0").is_none());
}

#[test]
fn a_failed_write_is_about_its_quorum_and_leaves_the_reader_waiting() {
    let crashes = "0ms:crash-keep:n6,0ms:crash-keep:n7,0ms:crash-keep:n8";
    let link = format!("scenario=unlucky;w=3;r=3;timeout=200ms;do={crashes}");
    assert_eq!(phone_scene(&link).text_of("Ben/activity").unwrap(), "Ben is waiting for Ana");
    assert_eq!(final_text(&link, "callout"), "Too few replies in time: Ana got 2 of 3.");
    assert!(explanation_of(&link).headline.ends_with("C, D, and E were down."));
}

#[test]
fn a_lucky_read_is_not_shown_as_a_guarantee() {
    assert!(final_text("scenario=partial;r=2", "callout").contains("isn’t guaranteed"));
    assert!(final_text("scenario=majority", "callout").contains("is in both groups"));
}

#[test]
fn the_callout_counts_every_replica_that_the_quorums_share() {
    // Each takes its own region's three replicas, and one from the other region.
    let link = "scenario=two-regions;write-level=quorum;read-level=quorum";
    assert!(final_text(link, "callout").starts_with("2 replicas are in both groups."));
}

#[test]
fn a_response_keeps_its_value_after_its_replica_catches_up() {
    assert_eq!(final_text("scenario=partial", "A"), "$25");
    assert_eq!(final_text("scenario=partial", "A/answer"), "had $20");
    assert_eq!(final_text("scenario=partial", "callout"), "A got $25 only after it had answered.");
}

#[test]
fn answers_have_version_numbers_only_if_they_disagree() {
    assert_eq!(final_text("scenario=unlucky;w=3;r=3", "C/answer"), "$25 v1");
    assert_eq!(final_text("scenario=unlucky;w=3;r=3", "D/answer"), "$20 v0");
    assert_eq!(final_text("scenario=unlucky", "D/answer"), "$20");
}

#[test]
fn a_phone_shows_answers_only_if_they_add_something() {
    assert!(phone_scene("scenario=unlucky").text_of("D/answer").is_none());
    assert!(phone_scene("scenario=unlucky;w=3;r=3").text_of("D/answer").is_some());
    assert!(phone_scene("scenario=partial").text_of("A/answer").is_some());
}

#[test]
fn an_empty_spare_has_no_price_and_is_not_behind() {
    let history = simulate("sloppy=on;n=3;w=3;reads=0");
    let scene = draw(&history, history.end(), Canvas::Wide);
    assert_eq!(scene.text_of("callout"), None);
    assert!(scene.description().contains("Fallback Y: empty"));
}

#[test]
fn the_callout_names_a_replica_that_lacks_the_write() {
    // B has the write, but is outside the write quorum.
    let link = "scenario=unlucky;w=1;reads=0;do=0ms:crash-keep:n6;at=50ms";
    assert_eq!(explanation_of(link).callout.unwrap(), "Saved, although C doesn’t have $25 yet.");
}

#[test]
fn a_read_that_began_first_is_not_drawn_as_following_the_write() {
    let link = "w=2;r=2;model=uniform;jitter=0%;reads=0;do=500us:read:n2";
    assert_eq!(final_text(link, "Ben/activity"), "Ben reads");
    assert_eq!(final_text(link, "Ben/result"), "✓ $20, valid");
    assert_eq!(final_text(link, "callout"), "Valid: $25 wasn’t saved when the read began.");
}

#[test]
fn an_idle_reader_appears_with_her_fault() {
    assert_eq!(phone_scene("do=1ms:partition:n3").fault_of("Cleo"), Some(Fault::CutOff));
}

#[test]
fn the_trials_are_left_out_if_an_old_write_can_win() {
    assert!(TrialSource::of(simulate("writes=2").last()).is_some());
    assert!(TrialSource::of(simulate("writes=2;compare=off").last()).is_none());
}

fn shown_value(link: &str, label: &str) -> String {
    let history = simulate(link);
    let shown = stats(&history, history.end());
    shown.into_iter().find(|stat| stat.label == label).unwrap().value
}

#[test]
fn the_median_write_is_under_the_lessons_limit_exactly_when_its_goal_is_met() {
    for w in 1..=5 {
        let link = format!("scenario=unlucky;w={w}");
        let median: f64 =
            shown_value(&link, "Median write").trim_end_matches(" ms").parse().unwrap();
        assert_eq!(median < 2.5, metric(&link, Metric::WriteLatencyUs) < 60_000, "W = {w}");
    }
}

#[test]
fn the_numbers_count_only_the_replicas_that_are_up() {
    let one_down = "scenario=unlucky;do=1s:crash:n8";
    assert_eq!(shown_value("scenario=unlucky", "Replicas that can fail"), "3 of 5");
    assert_eq!(shown_value(one_down, "Replicas that can fail"), "2 more");

    let write_all = format!("{one_down};w=5");
    assert_eq!(shown_value(&write_all, "Median write"), "No quorum");
    assert_eq!(shown_value(&write_all, "Stale reads"), "–");

    // Quorums that overlap only while a replica is down are no guarantee.
    assert_eq!(shown_value(&format!("{one_down};w=3"), "Stale reads"), "0% while down");
    assert_eq!(shown_value(&format!("{one_down};w=4"), "Stale reads"), "Never");
}

#[test]
fn a_slow_replica_delays_only_a_write_that_waits_for_it() {
    let median = |w| shown_value(&format!("slow=1;slow-by=100ms;w={w}"), "Median write");
    let median_ms = |w| median(w).trim_end_matches(" ms").parse::<f64>().unwrap();
    assert!(median_ms(2) < 20.0);
    assert!(median_ms(3) > 200.0);
}

/// The protocol's own runs share no code with the trials, except for the distributions of delays.
#[test]
fn the_stale_rate_matches_the_protocol_with_and_without_a_replica_down() {
    const RUNS: u32 = 1_500;
    // Three standard errors of the difference, in percentage points.
    const TOLERANCE: f64 = 4.0;

    for faults in ["", "0ms:crash:n8"] {
        let link = format!("n=5;w=2;r=2;do={faults}");
        let is_stale = |seed: &u32| metric(&format!("{link};seed={seed}"), Metric::StaleReads) > 0;
        let simulated = 100.0 * (1..=RUNS).filter(is_stale).count() as f64 / f64::from(RUNS);

        let shown: f64 = shown_value(&link, "Stale reads").trim_end_matches('%').parse().unwrap();
        assert!((shown - simulated).abs() < TOLERANCE, "{link}: {shown}%, {simulated}%");
    }
}

#[test]
fn a_crashed_client_has_not_timed_out() {
    for (settings, expected) in [
        ("do=1ms:crash:n1", "✗ Crashed"),
        ("do=1ms:crash-keep:n1", "✗ Crashed"),
        ("timeout=200ms;do=1ms:crash:n1,2ms:restart:n1", "✗ Crashed"),
        ("timeout=10ms", "✗ Timed out"),
    ] {
        let link = format!("scenario=unlucky;{settings}");
        assert_eq!(final_text(&link, "Ana/result"), expected, "{link}");
    }
}

#[test]
fn the_latency_is_that_of_the_latest_write() {
    let history = simulate("scenario=unlucky;do=70ms:write:n1");
    let shown =
        stats_with(&history, Micros::from_millis(75), None, hb_lab_views::Placement::Workbench);
    let latest = shown.iter().find(|stat| stat.label == "Latest write");
    assert_eq!(latest.unwrap().value, "–");
}

#[test]
fn an_abandoned_write_is_not_shown_as_waiting() {
    let link = "w=3;r=3;do=0ms:crash-keep:n4,100ms:read:n1";
    assert_eq!(final_text(link, "quorum/blue/title"), "Abandoned write of $25");
}

#[test]
fn a_repair_stays_on_screen_after_it_arrives() {
    let history = simulate(
        "scenario=anti-entropy;r=2;writes=2;write-interval=200ms;anti-entropy=100ms;\
         do=190ms:cut:n1-n6,400ms:heal",
    );
    for canvas in Canvas::ALL {
        let label =
            |millis| draw(&history, Micros::from_millis(millis), canvas).text_of("repair/name");
        assert_eq!(label(290), None);
        assert_eq!(label(360).unwrap(), "repair");
    }
}

#[test]
fn a_digest_shrinks_only_where_it_would_cover_an_arrowhead() {
    let history = simulate(
        "scenario=anti-entropy;delay=20ms;do=0ms:cut:n1-n6,23494us:partition:n2,250006us:heal",
    );
    let world = history.world_at(history.end());
    let scene = draw(&history, history.end(), Canvas::Wide);
    let label_to = |node: NodeId| {
        let (_, envelope) = world.in_flight().find(|(_, envelope)| envelope.to == node).unwrap();
        scene.text_of(&format!("message/{}", envelope.id)).unwrap()
    };

    // Ana has an arrow to A, but not to C.
    assert_eq!(label_to(4), "");
    assert_eq!(label_to(6), "digest v1");
}

#[test]
fn a_digest_passes_above_the_title_of_the_write_quorum() {
    let history = simulate(
        "scenario=anti-entropy;compare=off;do=0ms:cut:n1-n6,158380us:partition:n1,200005us:heal",
    );
    let layout = Layout { canvas: Canvas::Wide, columns: 3, has_second_reader: false };
    let on_border = format!(",{:.1}px)", layout.quorum(4, 5, Edge::Top).top);

    let parts = draw(&history, Micros(200_004), layout.canvas).into_elements();
    let lifted = parts.filter(|(key, element)| {
        key.starts_with("message/") && format!("{element:?}").contains(&on_border)
    });
    assert_eq!(lifted.count(), 2);
}

#[test]
fn a_write_shrinks_where_it_would_cover_the_cross_on_a_cut_link() {
    let history =
        simulate("scenario=majority;fallback-timeout=10ms;do=2187us:partition:n4,2446us:heal");
    let label_at = |at| draw(&history, Micros(at), Canvas::Wide).text_of("message/1").unwrap();

    assert_eq!(label_at(2445), "");
    assert_eq!(label_at(2446), "$25");
}

#[test]
fn a_replica_that_is_down_is_given_as_the_reason_for_more_overlap() {
    let callout = |link: &str| final_text(&format!("scenario=unlucky;{link}"), "callout");
    assert!(callout("do=0ms:crash:n6").contains("rarer with only 4 up"));
    assert!(callout("w=3;do=0ms:crash:n6").contains("With all 5 up"));

    // A replica that crashes after it has acknowledged the write forces no overlap.
    assert!(!callout("w=3;do=1s:crash:n4").contains(" up"));
}

#[test]
fn overlapping_quorums_promise_nothing_once_a_replica_loses_data() {
    let link = "scenario=write-all;do=8300us:crash:n4,8400us:restart:n4;at=end";
    assert!(explanation_of(link).headline.starts_with("Stale"));
    assert_eq!(shown_value(link, "Stale reads"), "Only if data is lost");

    let before_the_crash = stats(&simulate(link), Micros::from_millis(8));
    assert!(before_the_crash.iter().any(|stat| stat.value == "Never"));
}
