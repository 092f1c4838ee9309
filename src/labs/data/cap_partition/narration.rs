//! The sentences about events, requests, and payments.

use super::account::{PRICE, format_dollars};
use super::bank::Bank;
use super::event::{ClientRequest, Envelope, Event, Message, Reply};
use super::metrics::{converged_balance, total_paid};
use super::params::Site;
use hb_sim::join_names;

/// Describes an event in a sentence.
pub(super) fn describe_event(event: &Event) -> String {
    let awaited = |required: u8| if required == 1 { "one of them" } else { "both" };
    match *event {
        Event::Requested(request) if request.is_payment => {
            format!("The client at {} requests a ${PRICE} payment.", request.site.name())
        }
        Event::Requested(request) => {
            format!("The client at {} requests the balance.", request.site.name())
        }
        Event::ReadStarted(site, required) => format!(
            "{} queries the other replicas and waits for {}.",
            site.name(),
            awaited(required)
        ),
        Event::WriteStarted(site, observed, required) => format!(
            "{} deducts ${PRICE} from {}, sends the result to the other replicas, and waits for \
             {}.",
            site.name(),
            format_dollars(observed),
            awaited(required)
        ),
        Event::Arrived(envelope, balance) => format!(
            "{} reaches {}, whose balance is now {}.",
            describe_message(envelope),
            envelope.to.name(),
            format_dollars(balance)
        ),
        Event::Lost(envelope) => {
            format!("{} to {} is dropped.", describe_message(envelope), envelope.to.name())
        }
        Event::Completed(request) => describe_result(&request),
        Event::Isolated(site) => {
            format!("{} is partitioned from the other two sites.", site.name())
        }
        Event::Cut(one, other) => {
            format!("The link between {} and {} goes down.", one.name(), other.name())
        }
        Event::Blocked(from, to) => format!("{} can no longer send to {}.", from.name(), to.name()),
        Event::Restored(one, other) => format!(
            "{} and {} reconnect, and send each other their state.",
            one.name(),
            other.name()
        ),
        Event::Queued(site) => format!("The client at {} waits for its turn.", site.name()),
        Event::Healed => {
            "Every link is now up, and each site sends its state to the others.".to_owned()
        }
    }
}

/// Describes the network, the requests, and the replicas, as a view's text equivalent.
pub(super) fn describe_state(bank: &Bank) -> String {
    let isolated = Site::ALL.into_iter().filter(|site| bank.is_isolated(*site));
    let mut sentences: Vec<String> =
        isolated.map(|site| format!("{} is isolated.", site.name())).collect();
    let connected = || Site::ALL.into_iter().filter(|site| !bank.is_isolated(*site));
    for from in connected() {
        let blocked = connected().filter(|to| *to != from && !bank.can_deliver(from, *to));
        sentences.extend(blocked.map(|to| format!("{} can’t reach {}.", from.name(), to.name())));
    }
    sentences.extend(bank.requests.iter().map(describe_result));

    let balances = bank.replicas.map(|replica| format_dollars(replica.balance()));
    sentences.push(format!("The West, North, and East replicas show {}.", join_names(&balances)));
    sentences.join(" ")
}

fn describe_message(envelope: Envelope) -> String {
    let from = envelope.from.name();
    match envelope.message {
        Message::Read => format!("{from}’s read request"),
        Message::WriteAck => format!("{from}’s ack"),
        Message::ReadResponse(account) => {
            format!("{from}’s response ({})", format_dollars(account.balance()))
        }
        Message::Write(account) | Message::Replicate(account) => {
            format!("{from}’s update ({})", format_dollars(account.balance()))
        }
    }
}

/// Describes the response to a request.
pub(super) fn describe_result(request: &ClientRequest) -> String {
    let site = request.site.name();
    let Some((latency, reply)) = request.response else {
        return format!("{site} is waiting.");
    };

    let observed = format_dollars(request.observed_balance);
    let action = match reply {
        Reply::Balance => format!("returns {observed}"),
        Reply::Paid => format!("pays ${PRICE} from a balance of {observed}"),
        Reply::Declined => format!("declines to pay ${PRICE} from a balance of {observed}"),
        Reply::Error => "returns an error".to_owned(),
    };
    let reason = match reply {
        _ if !request.timed_out => "",
        Reply::Error => " because too few sites responded in time",
        _ => " although too few sites responded in time",
    };
    let correction = if request.is_wrong() {
        format!("; the true balance was {}", format_dollars(request.true_balance))
    } else if request.is_in_doubt() {
        ", but the payment may still take effect".to_owned()
    } else {
        String::new()
    };

    format!("After {latency}, {site} {action}{reason}{correction}.")
}

/// Compares the payments with the replicas, after an overdraft or a lost payment.
pub(super) fn describe_payments(bank: &Bank) -> String {
    let opening = bank.params.opening_balance;
    let paid = total_paid(bank);
    let true_balance = opening - paid;

    let replica_state = match converged_balance(bank) {
        Some(balance) if balance <= true_balance => {
            format!("Every replica shows {}: the bank sees the overdraft", format_dollars(balance))
        }
        Some(balance) => format!(
            "Every replica shows {}: {} in payments is lost",
            format_dollars(balance),
            format_dollars(balance - true_balance)
        ),
        None => format!(
            "The true balance is {}, but not every replica knows it",
            format_dollars(true_balance)
        ),
    };
    format!("The bank paid ${paid} from a ${opening} balance. {replica_state}.")
}
