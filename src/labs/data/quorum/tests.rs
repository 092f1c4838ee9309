//! Tests of individual runs. Properties of all runs are tested in `tests/it/quorum.rs`.

use super::metrics::{Freshness, operations};
use super::outcome::{QuorumSummary, WriteSummary, summarize};
use super::*;
use hb_sim::protocol::{Cluster, Protocol};
use hb_sim::{Format, Micros};
use hb_theory::histories::{self, Register};
use hb_theory::pbs::{Sampler, Trial};

hb_test_support::lab_helpers!(Cluster<Quorum>);

/// The write that never reaches its quorum in the `unfinished-write` scenario.
const UNFINISHED_WRITE: WriteSummary = WriteSummary { version: 2, is_acknowledged: false };

fn is_linearizable(link: &str) -> bool {
    let history = simulate(link);
    let operations = operations(history.last()).unwrap();

    let limits = histories::SearchLimits::default();
    let checked = histories::check(&Register::default(), &operations, limits);
    match checked.verdict {
        histories::Verdict::Linearizable(_) => true,
        histories::Verdict::NotLinearizable(_) => false,
        histories::Verdict::Unknown(_) => panic!("the search reached its limit"),
    }
}

fn summary_at_cursor(link: &str) -> QuorumSummary {
    summarize(&simulate(link).world_at(parse_run(link).cursor))
}

fn explanation(link: &str) -> String {
    summary_at_cursor(link).explanation
}

#[test]
fn classic_configurations_match_chapter() {
    let case = |link| {
        [Metric::WriteLatencyUs, Metric::ReadLatencyUs, Metric::StaleReads]
            .map(|measured| metric(link, measured))
    };

    assert_eq!(case("scenario=partial"), [1_164, 511, 1]);
    assert_eq!(case("scenario=majority"), [1_444, 577, 0]);
    assert_eq!(case("scenario=write-all"), [7_428, 511, 0]);
}

#[test]
fn write_all_blocks_with_replica_down() {
    assert_eq!(metric("scenario=blocked", Metric::AcknowledgedWrites), 0);
    assert_eq!(metric("scenario=blocked", Metric::LastRead), 1);
    assert_eq!(metric("scenario=blocked;w=2", Metric::AcknowledgedWrites), 1);
}

#[test]
fn overlap_allows_non_monotonic_reads() {
    assert_eq!(violations("scenario=unfinished-write"), ["monotonic-reads"]);
    assert!(!is_linearizable("scenario=unfinished-write"));
}

#[test]
fn write_back_reads_are_monotonic() {
    assert_eq!(violations("scenario=write-back"), Vec::<&str>::new());
    assert!(is_linearizable("scenario=write-back"));
}

#[test]
fn exported_operations_round_trip() {
    let link = "scenario=unfinished-write";

    let text = (LAB.engine.export)(&parse_run(link), Format::Operations).unwrap();
    let parsed = histories::parse::edn::<Register>(text.as_bytes()).unwrap();

    assert_eq!(Some(parsed), operations(simulate(link).last()));
}

#[test]
fn sloppy_quorum_reads_are_stale_until_handoff() {
    assert_eq!(violations("scenario=sloppy"), ["read-your-latest", "kept-by-quorum"]);
    assert_eq!(metric("scenario=sloppy", Metric::Hints), 2);
    assert_eq!(metric("scenario=sloppy", Metric::StaleReads), 1);
    assert_eq!(metric("scenario=sloppy", Metric::LastRead), 1);
    assert_eq!(metric("scenario=sloppy;sloppy=off;do=", Metric::Hints), 0);
}

/// Returns a sloppy run in which all three replicas are down, so S1 stands in for both A and C.
fn with_only_spares(settings: &str) -> String {
    format!("scenario=sloppy;{settings};do=0ms:crash:n4,0ms:crash:n5,0ms:crash:n6,50ms:read:n2")
}

fn read_returns(link: &str) -> bool {
    let history = simulate(link);
    let mut notes = history.entries().iter().map(|entry| &entry.event.note);
    notes.any(|note| matches!(note, Some(Note::ReadCompleted(..))))
}

#[test]
fn spare_counts_once_toward_write_quorum() {
    assert_eq!(metric(&with_only_spares("w=2"), Metric::AcknowledgedWrites), 1);
    assert_eq!(metric(&with_only_spares("w=3"), Metric::AcknowledgedWrites), 0);
}

#[test]
fn spare_counts_once_toward_read_quorum() {
    assert!(read_returns(&with_only_spares("r=2")));
    assert!(!read_returns(&with_only_spares("r=3")));
}

#[test]
fn spare_counts_once_toward_write_back() {
    assert!(read_returns(&with_only_spares("write-back=on;r=1;w=2")));
    assert!(!read_returns(&with_only_spares("write-back=on;r=1;w=3")));
}

#[test]
fn hint_replaced_during_handoff_is_kept() {
    // The second hint reaches S1 at 100 ms, between the first handoff (91 ms) and its ack (111 ms).
    let link = "scenario=sloppy;w=3;do=0ms:cut:n1-n6,60ms:write:n1";
    let transcript = LAB.engine.transcript(&parse_run(link));

    assert_eq!(transcript.matches("the hint is kept").count(), 1);
    assert_eq!(transcript.matches("the hint is deleted").count(), 1);
    assert_eq!(metric(link, Metric::StaleReplicas), 0);
}

#[test]
fn handoff_stops_at_retry_limit() {
    let dead = "scenario=sloppy;w=3;do=0ms:crash:n6";
    let transcript = LAB.engine.transcript(&parse_run(dead));

    let attempts = transcript.matches("hands off its hints to C").count();
    assert_eq!(attempts, 20, "the limit stated in the handoff parameter’s help");
    assert!(transcript.contains("leaves the rest to anti-entropy"));
}

#[test]
fn read_repair_overtakes_write() {
    assert_eq!(metric("scenario=repair", Metric::Repairs), 1);

    let transcript = LAB.engine.transcript(&parse_run("scenario=repair"));
    let position = |text| transcript.find(text).unwrap();
    assert!(position("A receives repair") < position("A receives write"));
}

#[test]
fn anti_entropy_delivers_missed_write() {
    assert_eq!(metric("scenario=anti-entropy", Metric::StaleReplicas), 0);

    let without = "scenario=anti-entropy;anti-entropy=0ms";
    assert_eq!(metric(without, Metric::StaleReplicas), 1);
}

#[test]
fn late_write_wins_without_version_check() {
    let late = "scenario=unfinished-write;r=1;writes=2;write-interval=100ms;do=2ms:delay:m3:200ms";
    assert_eq!(metric(late, Metric::StaleReplicas), 0);
    assert_eq!(metric(&format!("{late};compare=off"), Metric::StaleReplicas), 1);
}

#[test]
fn reports_client_timeout() {
    let transcript = LAB.engine.transcript(&parse_run("scenario=blocked;timeout=50ms"));
    assert!(transcript.contains("the write may or may not take effect"));
}

#[test]
fn clamps_and_reports_oversized_quorum() {
    let link = "scenario=partial;n=2;w=7;r=3";
    let transcript = LAB.engine.transcript(&parse_run(link));

    assert!(transcript.contains("Ana starts; a quorum of 7 was requested"));
    assert!(transcript.contains("Ben starts; a quorum of 3 was requested"));
    assert_eq!(simulate(link).last().protocol().params().w, 2);
}

#[test]
fn rejects_actions_on_wrong_nodes() {
    let transcript =
        LAB.engine.transcript(&parse_run("scenario=partial;do=50ms:write:n2,51ms:read:n4"));

    assert!(transcript.contains("Ben does not write"));
    assert!(transcript.contains("A does not initiate requests"));
}

#[test]
fn summary_explains_freshness() {
    assert!(explanation("scenario=partial").starts_with("Stale: $25 was"));
    assert!(
        explanation("scenario=partial;r=2").starts_with("Fresh this time: C is in both quorums")
    );
    assert!(explanation("scenario=unfinished-write").starts_with("Non-monotonic read: Cleo got"));
    assert!(explanation("scenario=partial;at=0ms").starts_with("No writes yet"));
    assert!(explanation("scenario=partial;at=1500us").contains("0 of W = 1"));
    assert!(explanation("scenario=partial;at=2500us").contains("0 of R = 1"));
}

#[test]
fn summary_allows_either_value_for_concurrent_read() {
    // The read starts while the acks for $30 are still in flight.
    let run = "scenario=majority;model=uniform;jitter=0%;do=100ms:write:n1,101ms:read:n2;at=end";
    let text = explanation(run);

    let prefix = "Old or new, either is valid: the read started before the write of $30 completed.";
    assert!(text.starts_with(prefix), "{text}");
    assert_eq!(metric(run, Metric::StaleReads), 0);
}

#[test]
fn summary_omits_guarantee_after_data_loss() {
    let run =
        "scenario=majority;do=50ms:crash:n6,51ms:crash:n5,52ms:restart:n5,60ms:read:n2;at=end";
    assert!(!explanation(run).contains("every read"), "{}", explanation(run));
}

#[test]
fn summary_shows_incomplete_write() {
    let summary = summary_at_cursor("scenario=unfinished-write");

    assert_eq!(summary.write, Some(UNFINISHED_WRITE));
    assert_eq!(summary.freshness, Some(Freshness::NonMonotonic));

    let quorums: Vec<(bool, Option<u32>)> =
        summary.nodes.iter().map(|node| (node.in_write_quorum, node.read_version)).collect();
    assert_eq!(quorums, [(true, None), (false, Some(1)), (false, Some(1))]);
}

#[test]
fn summary_keeps_write_across_both_reads() {
    for write_back in ["off", "on"] {
        let history = simulate(&format!("scenario=unfinished-write;write-back={write_back}"));
        for at in 130..=205 {
            let summary = summarize(&history.world_at(Micros::from_millis(at)));
            assert_eq!(summary.write, Some(UNFINISHED_WRITE), "{write_back}, {at} ms");
        }
    }
}

#[test]
fn frequent_anti_entropy_keeps_unreachable_replica_fresh() {
    let with_interval = |time: &str| {
        let read = "scenario=anti-entropy;writes=2;write-interval=200ms;reads=1;read-delay=100ms";
        summarize(simulate(&format!("{read};anti-entropy={time}")).last())
    };

    let infrequent = with_interval("1s");
    let acked: Vec<bool> = infrequent.nodes.iter().map(|node| node.in_write_quorum).collect();
    assert_eq!(acked, [true, true, false]);
    assert_eq!(infrequent.freshness, Some(Freshness::Stale));

    assert!(with_interval("10ms").explanation.starts_with("Fresh anyway"));
}

#[test]
fn summary_shows_spare_in_write_quorum() {
    let summary = summary_at_cursor("scenario=sloppy");

    let spare = &summary.nodes[3];
    assert_eq!((spare.name.as_str(), spare.version), ("S1", 1));
    assert_eq!(spare.hints_for, Some(vec![2]));
    assert!(spare.in_write_quorum && !summary.nodes[4].in_write_quorum);
}

#[test]
fn uniform_delays_match_experiment() {
    let run = parse_run("scenario=partial;model=uniform;n=3");
    let protocol = Quorum::with_seed(&run.config, 9);
    let sampler = <Sampler>::new(&protocol.params().model.delays());

    let actual = protocol.trial(WRITER, 1);
    let expected = Trial::draw(&sampler, 3, 9);

    for (actual, expected) in actual.write.iter().zip(expected.write) {
        assert!((actual - expected).abs() < 1e-6, "{actual} and {expected}");
    }
}

#[test]
fn experiment_points_link_to_matching_runs() {
    let mut batch = experiment(&parse_run("scenario=partial;unlucky=on"));
    batch.advance(50_000);
    let results = batch.results();

    assert_eq!(results.runs, 50_000);
    let curve = &results.plots[0].curves[0];
    for point in curve.points.iter().filter(|point| point.y < 0.999) {
        let text = point.run.as_deref().unwrap();
        assert_eq!(metric(text, Metric::StaleReads), 1, "{} ms: {text}", point.x);
    }

    // The paper reports 43.9%; allow for the sampling noise of 50,000 trials.
    let first = curve.points[0].y;
    assert!((0.42..0.46).contains(&first), "{first}");
}

#[test]
fn experiment_includes_all_pairs_and_formula() {
    let mut batch = experiment(&parse_run("scenario=partial;n=5"));
    batch.advance(2_000);
    let results = batch.results();

    assert_eq!(results.plots[1].curves.len(), 25);
    assert_eq!(results.tables[0].rows.len(), 25);

    let formula = &results.plots[2].curves[1].points[1];
    let expected = 1.0 - 0.8 * 0.8;
    assert!((formula.y - expected).abs() < 1e-12);
    assert_eq!(batch.total(), 300_000);
}

#[test]
fn non_wars_run_uses_seed_batch() {
    let mut batch = experiment(&parse_run("scenario=sloppy"));
    batch.advance(3);

    assert_eq!((batch.done(), batch.results().plots.len()), (3, LAB.metrics.len()));
}
