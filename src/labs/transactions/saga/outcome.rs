//! One-sentence summary of a run, using the same terms as the visualization.

use super::invariants::services;
use super::protocol::{COORDINATOR, Saga};
use super::report::{
    SagaReport, SagaStatus, StepReport, StepStatus, bill, dollars, ledger, saga_reports,
};
use crate::prose::times;
use hb_sim::protocol::{Cluster, Status};
use hb_sim::{World, capitalize};

/// Summarizes the order's outcome so far, or the status of each order if there are several.
pub(super) fn outcome(world: &Cluster<Saga>) -> String {
    let orders = saga_reports(world);
    let [order] = &orders[..] else {
        return list_statuses(&orders);
    };
    if let Some(summary) = duplicate_effect(world, order) {
        return summary;
    }

    match order.outcome {
        SagaStatus::Committed => committed(world, order),
        SagaStatus::Compensated => compensated(order),
        SagaStatus::Stuck => stuck(world, order),
        SagaStatus::Running => in_progress(world, order),
    }
}

/// Lists the status of each order in one sentence.
fn list_statuses(orders: &[SagaReport]) -> String {
    let describe = |order: &SagaReport| {
        let status = match order.outcome {
            SagaStatus::Running => "is in progress",
            status => status.label(),
        };
        format!("order {} {status}", order.saga)
    };

    let statuses: Vec<String> = orders.iter().map(describe).collect();
    format!("{}.", capitalize(&statuses.join(", ")))
}

/// Describes the progress of an unfinished order.
fn in_progress(world: &Cluster<Saga>, order: &SagaReport) -> String {
    let is_over = world.queue().next_at().is_none();
    let is_orchestrated = !world.protocol().params().choreography;
    let is_down = is_orchestrated && world.status(COORDINATOR) == Status::Crashed;

    let done = transaction_labels(order, StepStatus::Done);
    let failed = transaction_labels(order, StepStatus::Failed);
    let verb = if done.len() == 1 { "is" } else { "are" };

    match (&done.join(" and ")[..], failed.first()) {
        ("", Some(failed)) => format!("{failed} failed, and no step is in effect."),
        ("", None) if is_over => "The order was never received, and no retry is coming.".to_owned(),
        ("", None) => "The order is in flight, and no step has run yet.".to_owned(),
        (done, _) if is_down => format!("{done} {verb} done, but the orchestrator is down."),
        (done, _) if is_over => format!("{done} {verb} done, but the saga has silently stalled."),
        // This is on screen while readers predict the compensations, so it doesn't name them.
        (_, Some(failed)) => format!("{failed} failed, and the saga is still running."),
        (done, None) => format!("{done} {verb} done, and the saga is still running."),
    }
}

/// Returns the violated invariants that the summary already describes.
pub(super) fn covered_invariants(world: &Cluster<Saga>) -> &'static [&'static str] {
    match &saga_reports(world)[..] {
        [order] if duplicate_effect(world, order).is_some() => &["no-double-effect"],
        _ => &[],
    }
}

impl StepReport {
    /// Returns the transaction's quoted label, such as `“rent car”`.
    fn transaction_label(&self) -> String {
        format!("“{}”", self.action)
    }

    /// Returns the compensation's quoted label. The last step has no compensation, so a request to
    /// cancel it goes by the transaction's label.
    fn compensation_label(&self) -> String {
        format!("“{}”", self.compensation.unwrap_or(self.action))
    }
}

/// Returns the labels of the transactions that have the given status, in step order.
fn transaction_labels(order: &SagaReport, status: StepStatus) -> Vec<String> {
    let steps = order.steps.iter().filter(|step| step.forward.status == status);
    steps.map(StepReport::transaction_label).collect()
}

/// Describes an operation that took effect more than once, and any resulting balance error.
fn duplicate_effect(world: &Cluster<Saga>, order: &SagaReport) -> Option<String> {
    let (operation, effects) = order.steps.iter().find_map(|step| {
        if step.backward.effects > 1 {
            Some((step.compensation_label(), step.backward.effects))
        } else if step.forward.effects > 1 {
            Some((step.transaction_label(), step.forward.effects))
        } else {
            None
        }
    })?;

    let accounts = ledger(world);
    let wrong = accounts.iter().find(|account| account.balance != account.expected_balance);
    let money = wrong.map_or_else(String::new, |account| {
        format!(
            ": {} holds {} instead of {}",
            account.service,
            dollars(account.balance),
            dollars(account.expected_balance)
        )
    });
    Some(format!("{operation} took effect {}{money}.", times(effects)))
}

/// Describes a committed order and what it cost.
fn committed(world: &Cluster<Saga>, order: &SagaReport) -> String {
    let paid = bill(world).paid;
    format!("All {} steps committed, and the customer paid {}.", order.steps.len(), dollars(paid))
}

/// Describes why an order was compensated, and lists the compensations in the order they ran.
fn compensated(order: &SagaReport) -> String {
    let failed = transaction_labels(order, StepStatus::Failed);
    let reason = match failed.first() {
        Some(step) => format!("{step} failed"),
        None => "The order was abandoned".to_owned(),
    };

    let undone = order.steps.iter().filter(|step| step.backward.status == StepStatus::Done);
    let compensations: Vec<String> = undone.rev().map(StepReport::compensation_label).collect();
    if compensations.is_empty() {
        format!("{reason}, and there was nothing to compensate.")
    } else {
        format!("{reason}, so the saga compensated with {}.", compensations.join(" and then "))
    }
}

/// Describes the operation that an order is stuck on, and any money that it should have refunded.
fn stuck(world: &Cluster<Saga>, order: &SagaReport) -> String {
    let Some(step) = order.steps.iter().find(|step| step.backward.status == StepStatus::Stuck)
    else {
        return "An operation keeps failing and needs an operator.".to_owned();
    };
    let compensation = step.compensation_label();

    if services(world).any(|service| service.step == step.step && service.repaired) {
        return format!(
            "{} is repaired, but {compensation} is out of retries and needs a manual retry.",
            step.service
        );
    }

    let accounts = ledger(world);
    let unrefunded =
        accounts.iter().find(|account| account.service == step.service && account.balance > 0);
    match unrefunded {
        Some(account) => format!(
            "{compensation} keeps failing: {} still has the customer’s {}.",
            step.service,
            dollars(account.balance)
        ),
        None => format!("{compensation} keeps failing and needs an operator."),
    }
}

#[cfg(test)]
mod tests {
    use hb_sim::{History, Run};

    use super::*;
    use crate::saga::LAB;

    #[test]
    fn a_repeated_effect_is_counted() {
        let run = Run::scenario(&LAB, "double-refund").unwrap();
        let history = History::<Cluster<Saga>>::simulate(&run);
        let world = history.last();
        let mut order = saga_reports(world).remove(0);
        let refund = order.steps.iter().position(|step| step.backward.effects == 2).unwrap();

        for (effects, expected) in [(2, "took effect twice:"), (3, "took effect 3 times:")] {
            order.steps[refund].backward.effects = effects;

            let summary = duplicate_effect(world, &order).unwrap();
            assert!(summary.contains(expected), "{summary}");
        }
    }
}
