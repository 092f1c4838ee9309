//! Derived views of a run: Ana's account and metrics.

use super::Metric;
use super::bank::{Bank, Payment};
use super::params::OPENING_BALANCE;
use super::protocol::{BANK, Message, Node, Payments, Phone, Response};
use hb_sim::prose::dollars;
use hb_sim::protocol::Cluster;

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

/// Returns the payments from Ana to Ben so far.
pub fn payments(world: &Cluster<Payments>) -> &[Payment] {
    bank(world).map_or(&[], |bank| &bank.payments)
}

/// Returns the total of these payments.
pub fn sum(payments: &[Payment]) -> i64 {
    payments.iter().map(|payment| payment.amount).sum()
}

/// Returns Ana's balance in dollars, which is negative if she is overdrawn.
pub fn balance(bank: &Bank) -> i64 {
    OPENING_BALANCE.saturating_sub(sum(&bank.payments))
}

/// Returns the amount that the phone confirmed, if it has not been paid and never will be.
pub fn false_confirmation(world: &Cluster<Payments>) -> Option<i64> {
    let (Response::Done | Response::Replayed, amount) = phone(world)?.displayed? else {
        return None;
    };
    let is_paid = payments(world).iter().any(|payment| payment.amount == amount);
    (!is_paid && !is_payment_pending(world)).then_some(amount)
}

/// Returns whether the bank is processing a payment or a request is on its way to it.
pub fn is_payment_pending(world: &Cluster<Payments>) -> bool {
    let is_processing = bank(world).is_some_and(|bank| !bank.jobs.is_empty());
    let is_in_flight = world.in_flight().any(|(_, envelope)| {
        envelope.lost.is_none() && matches!(envelope.message, Message::Pay(_))
    });
    is_processing || world.waiting_for(BANK) > 0 || is_in_flight
}

/// Returns a one-line summary of a node's state.
pub(super) fn state(node: &Node) -> String {
    match node {
        Node::Bank(bank) => format!("Ana: {}", dollars(balance(bank))),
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
