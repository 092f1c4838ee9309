//! Simulation tests for the saga protocol.

use std::collections::BTreeSet;

use super::invariants::services;
use super::message::{Message, Response};
use super::report::{SagaStatus, StepStatus, ledger, saga_reports};
use super::{LAB, Note, Operation, RequestResult, Saga};
use hb_sim::protocol::{Cluster, Event, EventKind};
use hb_sim::{Entry, History, Run, link};

/// Parses a run. The default scenario rejects step 3, which `t3=succeeds` overrides.
fn parse_run(run: &str) -> Run {
    link::decode_strict(&LAB, run).unwrap()
}

fn simulate(run: &str) -> History<Cluster<Saga>> {
    History::simulate(&parse_run(run))
}

/// Returns the operations that took effect, in order, such as `T1 T2 C2 C1`.
fn effects(history: &History<Cluster<Saga>>, order: u8) -> String {
    let mut effects = Vec::new();
    for entry in history.entries() {
        if let Some(Note::Handled {
            saga,
            step,
            op,
            result: RequestResult::Applied | RequestResult::AppliedSlowly,
            ..
        }) = &entry.event.note
            && *saga == order
        {
            let letter = match op {
                Operation::Execute => 'T',
                _ => 'C',
            };
            effects.push(format!("{letter}{step}"));
        }
    }
    effects.join(" ")
}

/// Asserts which of the first order's operations take effect, and in what order.
fn check(run: &str, expected: &str) {
    assert_eq!(effects(&simulate(run), 1), expected, "{run}");
}

/// Returns the IDs of the invariants that a run violates.
fn violations(run: &str) -> Vec<&'static str> {
    let history = simulate(run);
    let verdicts = history.verdicts().iter();
    verdicts.filter(|verdict| verdict.violation.is_some()).map(|verdict| verdict.id).collect()
}

fn metric(run: &str, metric: &str) -> i64 {
    LAB.engine.metric(&parse_run(run), metric).unwrap()
}

/// Asserts the status that an outcome metric reports.
fn check_outcome(run: &str, metric_id: &str, expected: SagaStatus) {
    assert_eq!(metric(run, metric_id), expected as i64, "{run}: expected {expected:?}");
}

#[test]
fn runs_all_steps_in_order() {
    check("saga=custom;steps=5;t3=succeeds", "T1 T2 T3 T4 T5");
}

#[test]
fn compensates_in_reverse_order() {
    check("saga=custom;steps=5;t4=rejects;t3=succeeds", "T1 T2 T3 C3 C2 C1");
}

#[test]
fn rejected_first_step_needs_no_compensation() {
    check("saga=custom;t1=rejects;t3=succeeds", "");
}

#[test]
fn retries_failed_step() {
    check("t2=fails-once;t3=succeeds", "T1 T2 T3");
}

#[test]
fn cancels_hung_step() {
    check("t2=hangs;t3=succeeds", "T1 C1");
}

#[test]
fn keys_deduplicate_retry_after_late_response() {
    check("t2=late;t3=succeeds", "T1 T2 T3");
    check("t2=late;keys=off;t3=succeeds", "T1 T2 T2 T3");
}

#[test]
fn compensates_step_with_unknown_outcome() {
    check("t2=late;retries=0;t3=succeeds", "T1 T2 C2 C1");
}

#[test]
fn last_step_commits_despite_late_response() {
    check("t3=late;retries=0", "T1 T2 T3");
    check_outcome("t3=late;retries=0", "outcome", SagaStatus::Committed);
}

#[test]
fn failing_compensation_blocks_saga() {
    check("t3=rejects;c1=fails", "T1 T2 C2");
    check("t3=rejects;c2=fails", "T1 T2");
    check_outcome("t3=rejects;c2=fails", "outcome", SagaStatus::Stuck);
}

#[test]
fn retries_failed_compensation() {
    check("t3=rejects;c2=fails-once", "T1 T2 C2 C1");
}

#[test]
fn lost_reply_duplicates_refund_without_keys() {
    assert_eq!(metric("scenario=double-refund", "refunds"), 2);
    assert_eq!(metric("scenario=double-refund", "net-charges"), -80);
    assert_eq!(violations("scenario=double-refund"), ["no-double-effect", "money-is-conserved"]);

    assert_eq!(metric("scenario=double-refund;keys=on", "refunds"), 1);
    assert_eq!(violations("scenario=double-refund;keys=on"), [""; 0]);
}

#[test]
fn forward_recovery_resumes_from_log() {
    check("scenario=crash", "T1 T2 T3");
    check("scenario=crash;keys=off", "T1 T2 T2 T3");
}

#[test]
fn backward_recovery_compensates_logged_steps() {
    check("scenario=crash;recovery=backward", "T1 T2 C2 C1");
}

#[test]
fn semantic_lock_prevents_dirty_read() {
    assert_eq!(violations("scenario=last-item"), ["isolation"]);

    assert_eq!(violations("scenario=last-item;lock=on"), [""; 0]);
    assert_eq!(effects(&simulate("scenario=last-item;lock=on"), 2), "T1 T2 T3");
    check_outcome("scenario=last-item;lock=on", "outcome-2", SagaStatus::Committed);
}

#[test]
fn choreography_matches_orchestration() {
    check("style=choreography;t3=rejects", "T1 T2 C2 C1");
    check("style=choreography;t3=succeeds", "T1 T2 T3");
    check("style=choreography;t2=fails-once;t3=succeeds", "T1 T2 T3");
    check("style=choreography;t2=late;t3=succeeds", "T1 T2 T3");
}

#[test]
fn choreography_stalls_without_deadline() {
    check("scenario=silent-stall", "T1");
    check_outcome("scenario=silent-stall", "outcome", SagaStatus::Running);

    check("scenario=silent-stall;deadline=500ms", "T1 C1");
    check_outcome("scenario=silent-stall;deadline=500ms", "outcome", SagaStatus::Compensated);
}

#[test]
fn choreography_survives_any_service_crash() {
    for node in 2..=5 {
        let run = format!(
            "style=choreography;t3=rejects;jitter=0%;do=25ms:crash:n{node},200ms:restart:n{node}"
        );
        check(&run, "T1 T2 C2 C1");
    }
}

#[test]
fn committed_order_releases_semantic_lock() {
    for style in ["orchestration", "choreography"] {
        let history = simulate(&format!("style={style};lock=on;t3=succeeds"));

        let pending: usize = services(history.last()).map(|service| service.pending.len()).sum();
        assert_eq!(pending, 0, "{style}");
    }
}

#[test]
fn ignores_stale_reply() {
    let history = simulate("t2=late;jitter=0%;timeout=30ms;retries=0;t3=succeeds");

    let mut entries = history.entries().iter();
    assert!(entries.any(|entry| matches!(entry.event.note, Some(Note::StaleReply(..)))));
}

#[test]
fn report_shows_status_of_each_step() {
    let history = simulate("scenario=stuck-refund");

    let order = saga_reports(history.last()).remove(0);
    let forward: Vec<StepStatus> = order.steps.iter().map(|step| step.forward.status).collect();
    let backward: Vec<StepStatus> = order.steps.iter().map(|step| step.backward.status).collect();

    assert_eq!(forward, [StepStatus::Done, StepStatus::Done, StepStatus::Failed]);
    assert_eq!(backward, [StepStatus::Pending, StepStatus::Stuck, StepStatus::Pending]);
    assert_eq!(order.outcome, SagaStatus::Stuck);
}

#[test]
fn ledger_shows_expected_balance() {
    let history = simulate("scenario=double-refund");
    let payment = &ledger(history.last())[1];
    assert_eq!((payment.balance, payment.expected_balance), (-80, 0));
}

#[test]
fn user_can_place_more_orders() {
    let history = simulate("saga=checkout;do=20ms:order:n1,25ms:order:n1;t3=succeeds");
    assert_eq!(saga_reports(history.last()).len(), 3);
}

#[test]
fn double_refund_scenario_drops_refund_reply() {
    let run = Run::scenario(&LAB, "double-refund").unwrap();
    let history: History<Cluster<Saga>> = History::simulate(&run);

    let lost: BTreeSet<Message> = history
        .entries()
        .iter()
        .filter_map(|entry| match &entry.event.kind {
            EventKind::Lost(arrival, _) => Some(arrival.message),
            _ => None,
        })
        .collect();

    let reply = Message::Reply(1, 2, Operation::Compensate, Response::Done);
    assert_eq!(lost, BTreeSet::from([reply]));
}

#[test]
fn rejects_step_arriving_after_compensation() {
    let run = "scenario=checkout;retries=0;do=35ms:delay:m5:500ms";
    check(run, "T1 C1");

    let history = simulate(run);
    let is_canceled = |entry: &&Entry<_>| request_result(entry) == Some(RequestResult::Canceled);
    let entry = history.entries().iter().find(is_canceled).unwrap();

    // The request was due at 40 ms, and is delayed by 500 ms.
    assert_eq!(entry.at.0 / 1_000, 540);
    assert_eq!(metric(run, "net-charges"), 0);
}

fn request_result(entry: &Entry<Event<Saga>>) -> Option<RequestResult> {
    match entry.event.note {
        Some(Note::Handled { result, .. }) => Some(result),
        _ => None,
    }
}

#[test]
fn message_counts_match_chapter() {
    let runs = [
        ("scenario=no-car;t3=succeeds", 9),
        ("scenario=choreography;t3=succeeds", 11),
        ("scenario=no-car", 13),
        ("scenario=choreography", 15),
    ];

    for (run, messages) in runs {
        assert_eq!(metric(run, "messages"), messages, "{run}");
    }
}
