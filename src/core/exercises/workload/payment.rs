//! Payments, each of which the bank has to charge exactly once.

use hb_theory::{Micros, Random};
use serde_json::{Value, json};

use crate::failure::{Result, excerpt};
use crate::recording::{CLIENT, millis, summarize};
use crate::run::{Execution, Operation};
use crate::{Check, EventKind, Failure, Lane, Message, MessageId};

/// The lane of the cluster's only node.
const NODE: Lane = 1;
/// How long the payments have to finish once the faults end. [`explain_stall`] spells it out.
const TIMEOUT: Micros = Micros::from_secs(2);

/// Returns the payment with this number.
pub fn request(random: &mut Random, number: u64) -> Value {
    // There are only three amounts, so that only the key tells payments apart.
    let amount = 10 * random.between(1, 3);
    json!({ "type": "pay", "key": format!("order-{number}"), "amount": amount })
}

/// Returns the failure for a request that isn't in one of the bank's formats.
pub fn bad_bank_request(body: &Value) -> Failure {
    let headline = format!("The bank doesn’t understand {}.", summarize(body));
    let formats = "It accepts { type: \"charge\", reference, amount } and \
        { type: \"find\", reference }, where the reference is the payment’s key.";
    Failure::new(Check::ChargedOnce, headline, formats)
}

/// Lets the payments finish, and compares their replies with the bank's charges.
///
/// # Errors
/// Returns a failure if a payment never finishes, isn't charged exactly once, or gets the wrong
/// charge.
pub fn check(run: &mut Execution<'_>) -> Result {
    let is_answered =
        run.run_for(TIMEOUT, |run| run.operations.iter().all(|payment| payment.reply.is_some()))?;
    // A charge can still be on its way, unless the client's retries are what keeps the run busy.
    if is_answered {
        run.run_for(TIMEOUT, |run| run.simulator.is_idle())?;
    }

    (0..run.charges.len()).try_for_each(|position| check_charge(run, position))?;
    run.operations.iter().try_for_each(|payment| check_reply(run, payment))
}

/// Checks that a client asked for the charge at this position, and that it's the first for its key.
fn check_charge(run: &Execution<'_>, position: usize) -> Result {
    let charge = run.charges[position];
    let body = &run.simulator.message(charge).body;
    let key = &body["reference"];
    let fail = |headline: String, detail: &str| -> Result {
        let at = arrival(run, |id| id == charge);
        Err(Failure { at, ..Failure::new(Check::ChargedOnce, headline, detail) })
    };

    let amount = &body["amount"];
    let is_requested =
        |payment: &Operation| payment.body["key"] == *key && payment.body["amount"] == *amount;
    if !run.operations.iter().any(is_requested) {
        let headline =
            format!("The bank charged {amount} for {}, which nobody asked for.", excerpt(key));
        return fail(headline, "Use the payment’s amount, and its key as the reference.");
    }

    if let Some(first) = run.first_charge(key).filter(|first| *first < position) {
        let detail = explain_duplicate(run, run.charges[first], charge);
        return fail(format!("The bank charged {key} twice."), &detail);
    }
    Ok(())
}

/// Checks that a payment got the number of its own charge.
fn check_reply(run: &Execution<'_>, payment: &Operation) -> Result {
    let key = &payment.body["key"];
    if payment.reply.is_none() {
        let headline = format!("The payment {key} never finished.");
        return Err(Failure::new(Check::Answers, headline, explain_stall(run, payment)));
    }
    let told: usize = run.field(payment, "charge", "the number that the bank gave the charge")?;

    let Some(position) = run.first_charge(key) else {
        let headline =
            format!("The client was told that {key} is paid, but the bank never charged it.");
        let detail = explain_uncharged(run, payment, told);
        return Err(payment.failure(Check::ChargedOnce, headline, detail));
    };

    let number = position + 1;
    if told != number {
        let headline = format!("The client was told that {key} is charge {told}.");
        let detail = format!(
            "The bank gave it the number {number}, and every reply for this key has to have that \
             number."
        );
        return Err(payment.failure(Check::ChargedOnce, headline, &detail));
    }
    Ok(())
}

/// Says why a payment without a charge may have been told the number `told`.
fn explain_uncharged(run: &Execution<'_>, payment: &Operation, told: usize) -> &'static str {
    let other = told.checked_sub(1).and_then(|position| run.charges.get(position));
    let has_same_amount =
        other.is_some_and(|&id| run.simulator.message(id).body["amount"] == payment.body["amount"]);

    if has_same_amount {
        "It got the charge of another payment with the same amount. Only the key tells them apart."
    } else {
        "Reply with the number that the bank gave this key’s charge."
    }
}

/// Iterates over the arrival times of the messages that `is_wanted` selects, and of their copies.
fn arrivals(
    run: &Execution<'_>,
    is_wanted: impl Fn(MessageId) -> bool,
) -> impl Iterator<Item = Micros> {
    let events = run.simulator.recording.events.iter();
    events
        .filter(move |event| matches!(event.kind, EventKind::Received(id) if is_wanted(id)))
        .map(|event| event.at)
}

/// Returns the first of the [`arrivals`].
fn arrival(run: &Execution<'_>, is_wanted: impl Fn(MessageId) -> bool) -> Option<Micros> {
    arrivals(run, is_wanted).next()
}

/// Says what led the node to send a second charge.
fn explain_duplicate(run: &Execution<'_>, first: MessageId, second: MessageId) -> String {
    let message = |id| run.simulator.message(id);
    let key = &message(second).body["reference"];
    let sent = message(second).sent;
    let was_answered = |request| {
        arrival(run, |id| message(id).reply_to == Some(request)).is_some_and(|at| at <= sent)
    };

    // Each turn has its own microsecond, so a turn without an arrival is a timer's.
    let is_from_timer = arrivals(run, |_| true).all(|at| at != sent);
    let is_find = |id: &MessageId| {
        message(*id).body["type"] == "find" && message(*id).body["reference"] == *key
    };
    if is_from_timer && (first..second).rfind(is_find).is_some_and(|find| !was_answered(find)) {
        let cause = "n1 asked the bank to find the charge, but charged again before the reply \
            arrived. A timeout doesn’t mean that there is no charge.";
        return cause.to_owned();
    }

    let has_crashed = run.crashed_between(NODE, message(first).sent, sent);
    if is_from_timer && !has_crashed {
        return format!(
            "n1 retried the bank: it sent the charge again when one of its own timers or timeouts \
             fired, {} ms after the first. The bank makes a new charge for every request, \
             so keep waiting for its reply.",
            millis(sent.minus(message(first).sent))
        );
    }

    let is_request = |id| message(id).from == CLIENT && message(id).body["key"] == *key;
    let requests = arrivals(run, is_request).filter(|at| *at <= sent).count();
    let cause = match (has_crashed, was_answered(first)) {
        (true, true) => {
            "n1 crashed after the first charge had finished, and charged again after it restarted."
        }
        (true, false) => {
            "n1 crashed after it sent the first charge and before the bank’s reply, so it didn’t \
             know whether the charge was made."
        }
        (false, _) if requests == 1 => "n1 sent both charges for a single request from the client.",
        (false, true) => {
            "The first charge had finished, but the client’s request came again, and n1 treated \
             it as a new payment."
        }
        (false, false) => {
            "The request came again while n1 was still waiting for the bank, so two attempts were \
             in progress at once."
        }
    };
    cause.to_owned()
}

/// Says how the node treats the retries of a payment that never finishes.
fn explain_stall(run: &Execution<'_>, payment: &Operation) -> String {
    let is_reply = |message: &&Message| {
        message.sent > run.plan.end
            && message.reply_to.is_some_and(|id| payment.attempts.contains(&id))
    };
    let symptom = match run.simulator.recording.messages.iter().rfind(is_reply) {
        Some(reply) => format!("n1 still replies with the error {}", excerpt(&reply.body["error"])),
        None => "n1 still doesn’t reply".to_owned(),
    };

    format!(
        "Two seconds after the faults ended, {symptom} when the client retries. Look for a \
         payment that stays marked as in progress."
    )
}
