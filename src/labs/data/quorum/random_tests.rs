//! Tests of random runs.

use hb_sim::protocol::{Cluster, DropReason, EventKind};
use hb_test_support::Sample;

use super::invariants::{FRESH_READS, MONOTONIC_READS, STORED_ON_QUORUM};
use super::nodes::replica_versions;
use super::operations::{Focus, Operation, Progress, reads, writes};
use super::outcome::{Cause, Outcome, ReadResult};
use super::tests::is_linearizable;
use super::{Note, Quorum, price, scene};

type QuorumSample<'a> = Sample<'a, Cluster<Quorum>>;

hb_test_support::random_run_tests!(scene, check);

fn check(sample: &QuorumSample<'_>) {
    check_picture(sample);
    check_causes(sample);
    if sample.at == sample.history.end() {
        check_safety(sample);
        check_progress(sample);
    }
}

fn check_picture(sample: &QuorumSample<'_>) {
    let Sample { world, scene, .. } = sample;
    let name = |node| world.protocol().short_name(node);

    for (node, version) in replica_versions(world) {
        assert_eq!(scene.text_of(&name(node)), Some(price(version)));
    }
    if let Outcome::Read { reader, version, result } = Outcome::at(sample.history, sample.at) {
        let shown = scene.text_of(&format!("{}/result", name(reader))).unwrap();
        assert!(shown.contains(&price(version)), "{shown}");
        assert_eq!(shown.ends_with("stale"), matches!(result, ReadResult::Stale(_)));
    }

    // A reader who never reads may be left out.
    sample.assert_faults_are_shown(|node| scene.text_of(&name(node)).map(|_| name(node)));
}

/// Each named cause is an event that involves that node, before the read returned.
fn check_causes(sample: &QuorumSample<'_>) {
    let causes = match Outcome::at(sample.history, sample.at) {
        Outcome::Unfinished { causes, .. } | Outcome::Saved { causes, .. } => causes,
        Outcome::Read {
            result: ReadResult::Stale(miss) | ReadResult::NonMonotonic(miss, _),
            ..
        } => miss.causes,
        _ => return,
    };
    let returned_at = Focus::new(sample.world).read.and_then(Operation::returned_at);
    let entries = sample.history.entries_until(returned_at.unwrap_or(sample.at));

    for (node, cause) in causes {
        let mut events = entries.iter().map(|entry| &entry.event);
        let is_recorded = events.any(|event| match (cause, &event.kind, &event.note) {
            (Cause::Wiped, EventKind::Crashed { kept_memory: false }, _)
            | (Cause::Overwritten, _, Some(Note::OverwroteNewer(..)))
            | (Cause::HandedOff, _, Some(Note::HintDeleted(..)))
            | (Cause::Down, EventKind::Lost(_, DropReason::Down), _) => event.node == node,
            (Cause::Blocked, EventKind::Lost(envelope, DropReason::Partition), _)
            | (Cause::Dropped, EventKind::Lost(envelope, DropReason::Injected), _) => {
                [envelope.from, envelope.to].contains(&node)
            }
            _ => false,
        });
        assert!(is_recorded, "{cause:?} at n{node}");
    }
}

fn check_safety(sample: &QuorumSample<'_>) {
    let params = sample.world.protocol().params();
    let verdicts = sample.history.verdicts();
    let holds = |id| verdicts.iter().any(|verdict| verdict.id == id && verdict.violation.is_none());

    if params.promises_fresh_reads() && !has_action(sample, "crash") {
        assert!(holds(FRESH_READS) && holds(STORED_ON_QUORUM));
        assert!(holds(MONOTONIC_READS) || !params.write_back);
    }

    // The checker lets an unfinished write take effect after a later one. Versions rule that out.
    let newest = writes(sample.world).map(|write| write.version).max();
    let is_sequential =
        writes(sample.world).all(|write| write.has_returned() || Some(write.version) == newest);
    let are_reads_right = holds(FRESH_READS) && holds(MONOTONIC_READS);
    if are_reads_right || is_sequential {
        assert_eq!(is_linearizable(sample.world), are_reads_right);
    }
}

/// Clients never retry, so an operation is sure to end only if none of its messages is lost.
fn check_progress(sample: &QuorumSample<'_>) {
    let Sample { world, history, .. } = sample;
    if !world.describe_faults().is_empty() {
        return;
    }

    let is_pending = |operation: &&Operation| operation.progress == Progress::Pending;
    for operation in writes(world).chain(reads(world)).filter(is_pending) {
        let since = &history.entries()[history.count_until(operation.invoked_at)..];
        assert!(since.iter().any(|entry| matches!(entry.event.kind, EventKind::Lost(..))));
        assert_eq!(world.protocol().params().timeout, None);
    }
}

fn has_action(sample: &QuorumSample<'_>, kind: &str) -> bool {
    sample.run.actions.iter().any(|action| action.kind == kind)
}
