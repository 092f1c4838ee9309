//! Derived views of a run: Ada's account, invariants, and metrics.

use super::Metric;
use super::bank::{Bank, Payment};
use super::params::OPENING_BALANCE;
use super::protocol::{BANK, Message, Node, Payments, Phone, Response};
use crate::prose::times;
use hb_sim::protocol::Cluster;
use hb_sim::{Property, cast, violated};

/// What must hold for the payment, whatever fails.
pub(super) const INVARIANTS: &[Property<Cluster<Payments>>] = &[
    Property::new("paid-once", "Ada pays once")
        .description("No matter how many times her phone retries, the money moves at most once.")
        .check(|world| match payments(world) {
            [] | [_] => Ok(()),
            all => violated(format!(
                "the bank paid Ben {} for one payment, €{} in total",
                times(cast(all.len())),
                sum(all)
            )),
        }),
    Property::new("done-is-done", "“Done” means done")
        .description(
            "If the phone confirms the payment, Ben has the money or is about to receive it.",
        )
        .check(|world| match false_confirmation(world) {
            Some(amount) => {
                violated(format!("the phone confirms a €{amount} payment that wasn’t made"))
            }
            None => Ok(()),
        }),
];

/// Returns the phone's state.
pub fn phone(world: &Cluster<Payments>) -> Option<&Phone> {
    world.states().find_map(|node| match node {
        Node::Phone(phone) => Some(phone),
        Node::Bank(_) => None,
    })
}

/// Returns the bank's state.
pub fn bank(world: &Cluster<Payments>) -> Option<&Bank> {
    world.states().find_map(|node| match node {
        Node::Bank(bank) => Some(bank),
        Node::Phone(_) => None,
    })
}

/// Returns the payments from Ada to Ben so far.
pub fn payments(world: &Cluster<Payments>) -> &[Payment] {
    bank(world).map_or(&[], |bank| &bank.payments)
}

fn sum(payments: &[Payment]) -> i64 {
    payments.iter().map(|payment| payment.amount).sum()
}

/// Returns Ada's balance in euros, which is negative if she is overdrawn.
pub fn balance(bank: &Bank) -> i64 {
    OPENING_BALANCE.saturating_sub(sum(&bank.payments))
}

/// Formats a balance, such as `€70`, or `−€20` when overdrawn.
pub(super) fn euros(amount: i64) -> String {
    let sign = if amount < 0 { "−" } else { "" };
    format!("{sign}€{}", amount.unsigned_abs())
}

/// Returns the amount in euros that the phone confirmed, if it has not been paid and never will be.
pub fn false_confirmation(world: &Cluster<Payments>) -> Option<i64> {
    let (Response::Done | Response::Replayed, amount) = phone(world)?.displayed? else {
        return None;
    };
    let is_paid = payments(world).iter().any(|payment| payment.amount == amount);
    (!is_paid && !is_payment_pending(world)).then_some(amount)
}

/// Returns whether the bank is processing a payment or a request is on its way to it.
fn is_payment_pending(world: &Cluster<Payments>) -> bool {
    let is_processing = bank(world).is_some_and(|bank| !bank.jobs.is_empty());
    let is_in_flight = world.in_flight().any(|(_, envelope)| {
        envelope.lost.is_none() && matches!(envelope.message, Message::Pay(_))
    });
    is_processing || world.waiting_for(BANK) > 0 || is_in_flight
}

/// Returns the violated invariant that the summary already describes.
pub(super) fn covered_invariants(world: &Cluster<Payments>) -> &'static [&'static str] {
    if payments(world).len() > 1 {
        &["paid-once"]
    } else if false_confirmation(world).is_some() {
        &["done-is-done"]
    } else {
        &[]
    }
}

/// Summarizes the run in one sentence.
pub fn outcome(world: &Cluster<Payments>) -> String {
    let paid = payments(world);
    let first = paid.first().map(|payment| payment.amount);

    if let ([payment, _, ..], Some(bank)) = (paid, bank(world)) {
        return format!(
            "Ada has {} instead of €{}: the bank paid Ben {}.",
            euros(balance(bank)),
            OPENING_BALANCE - payment.amount,
            times(cast(paid.len()))
        );
    }

    if let Some(confirmed) = false_confirmation(world) {
        return match first {
            None => "The phone shows “done,” but Ben wasn’t paid.".to_owned(),
            Some(paid) => format!("The phone confirms €{confirmed}, but Ben received €{paid}."),
        };
    }

    describe_progress(world, first)
}

/// Summarizes a run that violates no invariant. `paid` is the amount that Ben has received, if any.
fn describe_progress(world: &Cluster<Payments>, paid: Option<i64>) -> String {
    let displayed = phone(world).and_then(|phone| phone.displayed);
    let gave_up = phone(world).is_some_and(|phone| phone.gave_up);

    match (paid, displayed) {
        (Some(_), Some((Response::Done | Response::Replayed, _))) => {
            "Ada paid once, and her phone confirms it.".to_owned()
        }
        (Some(paid), Some((Response::PayloadMismatch | Response::Unavailable, _))) => {
            format!("Ada paid €{paid} once; the retry with a different amount was rejected.")
        }
        (Some(_), None) if gave_up => {
            "Ada paid once, but her phone got no confirmation.".to_owned()
        }
        (Some(_), None) => "The money has moved, but the phone doesn’t know yet.".to_owned(),
        (None, Some((Response::Done | Response::Replayed, _))) => {
            "The phone shows “done,” but the payment is still pending.".to_owned()
        }
        (None, Some((Response::PayloadMismatch | Response::Unavailable, _))) => {
            "The phone shows an error, and Ben hasn’t been paid.".to_owned()
        }
        (None, None) if gave_up && !is_payment_pending(world) => "No payment was made.".to_owned(),
        (None, None) => "No payment yet.".to_owned(),
    }
}

/// Returns a one-line summary of a node's state.
pub(super) fn state(node: &Node) -> String {
    match node {
        Node::Bank(bank) => format!("Ada: {}", euros(balance(bank))),
        Node::Phone(phone) => match phone.displayed {
            Some((Response::Done | Response::Replayed, _)) => "“done”".to_owned(),
            Some(_) => "error".to_owned(),
            None if phone.gave_up => "gave up".to_owned(),
            None => "waiting".to_owned(),
        },
    }
}

/// Returns the value of the named metric at the end of the run.
pub(super) fn metric(world: &Cluster<Payments>, metric: Metric) -> Option<f64> {
    let paid = payments(world);
    Some(match metric {
        Metric::Payments => paid.len() as f64,
        Metric::Balance => OPENING_BALANCE.saturating_sub(sum(paid)) as f64,
        Metric::DuplicatePayment => f64::from(paid.len() > 1),
        Metric::FalseConfirmation => f64::from(false_confirmation(world).is_some()),
        Metric::Attempts => f64::from(phone(world)?.attempts),
    })
}
