//! Consistency, availability, and whether acknowledged payments survive the merge.

use hb_sim::{Property, Violation, violated};

use super::metrics::{converged_balance, lost_dollars, max_latency, total_paid};
use super::narration::{describe_payments, describe_result};
use super::{Bank, ClientRequest, Reply};

pub(super) const CONSISTENT: &str = "one-copy";
pub(super) const AVAILABLE: &str = "answers";
pub(super) const NO_LOST_PAYMENT: &str = "nothing-forgotten";

/// All invariants, in display order.
pub(super) const ALL: &[Property<Bank>] = &[
    Property::new(CONSISTENT, "C: consistency")
        .description(
            "Every response reflects all payments that completed before the request started: the \
             account is linearizable.",
        )
        .check(|bank| require_none(bank, ClientRequest::is_wrong))
        .tested_when(has_response_after_payment, "No response has followed a payment."),
    Property::new(AVAILABLE, "A: availability")
        .description("Every request gets a non-error response. “Declined” counts as a response.")
        .check(|bank| require_none(bank, |request| request.has_reply(Reply::Error)))
        .tested_when(|bank| max_latency(bank).is_some(), "No request has finished."),
    Property::new(NO_LOST_PAYMENT, "No payment is lost")
        .description("Once the replicas converge, they include every payment that was made.")
        .check(require_no_lost_payment)
        .tested_when(
            |bank| total_paid(bank) > 0 && converged_balance(bank).is_some(),
            "The replicas haven’t converged after a payment.",
        ),
];

/// A payment that failed counts too, because no response may show one that never took effect.
fn has_response_after_payment(bank: &Bank) -> bool {
    let mut later = bank.requests.iter().skip_while(|request| !request.is_payment).skip(1);
    later.any(|request| request.response.is_some() && !request.has_reply(Reply::Error))
}

fn require_no_lost_payment(bank: &Bank) -> Result<(), Violation> {
    lost_dollars(bank).map_or(Ok(()), |_| violated(describe_payments(bank)))
}

fn require_none(bank: &Bank, is_violation: fn(&ClientRequest) -> bool) -> Result<(), Violation> {
    let violation = bank.requests.iter().find(|request| is_violation(request));
    violation.map_or(Ok(()), |request| violated(describe_result(request)))
}
