//! Checks the scene and the outcome of random runs against their traces.

use hb_sim::protocol::{Cluster, EventKind, Protocol, Status};
use hb_test_support::{Sample, random_run_tests};

use super::invariants::ISOLATION;
use super::narration::dollars;
use super::outcome::{Blocker, Cause, Outcome, Progress};
use super::protocol::{CLIENT, COORDINATOR};
use super::saga_log::{Entry, Position};
use super::{Note, Operation, RequestResult, Saga, scene};

type SagaSample<'a> = Sample<'a, Cluster<Saga>>;

random_run_tests!(scene, check);

fn check(sample: &SagaSample<'_>) {
    let outcome = Outcome::new(sample.world, sample.history.entries_until(sample.at));
    sample.assert_faults_are_shown(|node| match node {
        CLIENT => Some("customer".to_owned()),
        COORDINATOR => Some("coordinator".to_owned()),
        _ => Some(sample.world.protocol().name(node)),
    });
    check_money(sample);
    check_outcome(sample, &outcome);
    check_safety(sample);
    check_progress(sample, &outcome);
}

/// The amounts on screen are the sums of the effects in the trace.
fn check_money(sample: &SagaSample<'_>) {
    let params = sample.world.protocol().params();
    let total = |op| -> i64 {
        let amounts = (1..).zip(&params.steps);
        amounts.map(|(number, step)| step.price * effects(sample, number, op)).sum()
    };
    let charged = total(Operation::Execute);
    let refunded = total(Operation::Compensate);

    assert_eq!(sample.stats[1].value, dollars(charged));
    assert_eq!(sample.stats[2].value, dollars(refunded));
    if let Some(bill) = sample.scene.text_of("customer/money") {
        let amount = if bill.ends_with("back") { refunded } else { charged - refunded };
        assert!(bill.contains(&dollars(amount)), "{bill}");
    }
}

/// What the outcome claims is in the trace.
fn check_outcome(sample: &SagaSample<'_>, outcome: &Outcome) {
    use Operation::{Compensate, Execute};

    let mut steps = 1..=sample.world.protocol().params().step_count();
    let net_effect = |step| effects(sample, step, Execute) - effects(sample, step, Compensate);
    let is_true = match *outcome {
        Outcome::Committed { .. } => steps.all(|step| net_effect(step) == 1),
        Outcome::Compensated { cause, .. } => {
            steps.all(|step| net_effect(step) == 0) && precedes_the_end(sample, cause.unwrap())
        }
        Outcome::Repeated { repeat, .. } => effects(sample, repeat.step, repeat.op) > 1,
        Outcome::NotReceived { .. } => results(sample, 1, Execute).is_empty(),
        Outcome::Stuck(Blocker::NeedsRepair { step, .. } | Blocker::NeedsRetry { step, .. }) => {
            results(sample, step, Compensate).last() == Some(&RequestResult::Failed)
        }
        Outcome::Running { progress: Some(Progress::Stalled(step)), .. } => {
            results(sample, step, Execute).last() == Some(&RequestResult::Hung)
        }
        Outcome::Running { progress: Some(Progress::Halted(node, _)), .. } => {
            sample.world.status(node) != Status::Up
        }
        _ => true,
    };
    assert!(is_true, "{outcome:?}");
}

/// Returns whether a cause happened before the coordinator closed the order.
fn precedes_the_end(sample: &SagaSample<'_>, cause: Cause) -> bool {
    let events = sample.history.entries_until(sample.at).iter().map(|entry| &entry.event);
    let mut earlier = events.take_while(|event| {
        !matches!(event.note, Some(Note::OrderClosed(..) | Note::Logged(_, Position::Ended(_))))
    });

    earlier.any(|event| match (cause, &event.note) {
        (Cause::Rejected(blamed), Some(Note::Handled { step, result, .. })) => {
            *step == blamed && matches!(result, RequestResult::Rejected | RequestResult::SoldOut)
        }
        (Cause::OutOfRetries(blamed), Some(Note::Handled { step, result, .. })) => {
            *step == blamed && *result == RequestResult::Failed
        }
        (Cause::Timeout(blamed, _), Some(Note::Logged(Entry::Abandoned(_, step, _), _))) => {
            *step == blamed && matches!(event.kind, EventKind::Timer(_))
        }
        (Cause::BackwardRecovery, _) => {
            event.node == COORDINATOR && event.kind == EventKind::Restarted
        }
        (Cause::Deadline, Some(Note::OrderCanceled(_))) => true,
        _ => false,
    })
}

/// Idempotency keys keep every invariant but isolation, which also needs the semantic lock.
fn check_safety(sample: &SagaSample<'_>) {
    let params = sample.world.protocol().params();
    for verdict in sample.history.verdicts() {
        if params.idempotency_keys && (verdict.id != ISOLATION || params.semantic_lock) {
            assert_eq!(verdict.violation, None);
        }
    }
}

/// With every node up, an order finishes or reaches an operator, unless a service hangs in a
/// choreography that has no deadline.
fn check_progress(sample: &SagaSample<'_>, outcome: &Outcome) {
    let Outcome::Running { progress, .. } = outcome else { return };

    let world = sample.world;
    let mut members = world.members().iter();
    let is_settled = world.in_flight().next().is_none()
        && members.all(|member| member.status == Status::Up && member.timers.is_empty());
    if is_settled {
        assert!(matches!(progress, Some(Progress::Stalled(_))), "{outcome:?}");
        assert_eq!(world.protocol().params().deadline, None);
    }
}

/// Returns the result of each request for an operation so far.
fn results(sample: &SagaSample<'_>, number: u8, operation: Operation) -> Vec<RequestResult> {
    let entries = sample.history.entries_until(sample.at).iter();
    let results = entries.filter_map(|entry| match entry.event.note {
        Some(Note::Handled { step, op, result, .. }) if step == number && op == operation => {
            Some(result)
        }
        _ => None,
    });
    results.collect()
}

/// Counts the times that an operation has taken effect.
fn effects(sample: &SagaSample<'_>, step: u8, op: Operation) -> i64 {
    results(sample, step, op).iter().map(|result| i64::from(result.took_effect())).sum()
}
