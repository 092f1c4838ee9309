//! The scene's words: labels, the callout, and the text equivalent.

use hb_diagram::scene::Canvas;
use hb_sim::protocol::Status;
use hb_sim::{Micros, join_names};

use crate::fencing::account::{WritePolicy, WriteResult};
use crate::fencing::client::{deposit_amount, instances};
use crate::fencing::moment::{Activity, Depositor, Fate, LeaseState, Moment, Step, Write};
use crate::fencing::report;

/// Formats a duration to a tenth of a second.
fn seconds(duration: Micros) -> String {
    const TENTH: u64 = 100_000;
    let tenths = duration.0.saturating_add(TENTH / 2) / TENTH;
    match tenths % 10 {
        0 => format!("{} s", tenths / 10),
        fraction => format!("{}.{fraction} s", tenths / 10),
    }
}

/// Returns why a client doesn't hold the lock, if it has asked for it.
pub const fn lock_state(client: &Depositor, state: Option<LeaseState>) -> Option<&'static str> {
    match state {
        Some(LeaseState::Expired) => Some("lock expired"),
        _ if client.is_waiting => Some("waiting"),
        Some(LeaseState::Released) => Some("released"),
        _ => None,
    }
}

/// Returns the label of a client's grant: who gave it, its token, or the time that it has left.
pub fn grant(moment: &Moment, client: &Depositor) -> Option<String> {
    let lease = client.lease?;
    let is_held = lease.state(moment.at) == LeaseState::Held;

    if moment.params().redlock {
        let names: Vec<String> = instances(client.instances).map(report::instance_name).collect();
        is_held.then(|| names.join(" "))
    } else if moment.params().shown_account == WritePolicy::Fenced {
        Some(format!("token {}", lease.token))
    } else {
        is_held.then(|| format!("{} left", seconds(lease.expires_at.minus(moment.at))))
    }
}

/// Returns the label of a step.
pub fn action(step: Step, canvas: Canvas) -> String {
    match step.activity {
        Activity::Pause(length) => format!("paused {}", seconds(length)),
        Activity::Delay(length) => {
            format!("{}delayed {}", canvas.pick("", "write "), seconds(length))
        }
        Activity::Read => format!("reads €{}", step.balance),
        Activity::RejectedRead(_) => "reads".to_owned(),
        Activity::Write(write, _) => format!("writes €{}", write.read.balance + write.amount),
    }
}

/// Returns what the account checks in a write, or in a read that it rejects.
pub fn proof(moment: &Moment, step: Step) -> Option<String> {
    let params = moment.params();
    match (step.activity, params.shown_account) {
        (
            Activity::RejectedRead(token) | Activity::Write(Write { token, .. }, _),
            WritePolicy::Fenced,
        ) => Some(format!("token {}", params.token(token))),
        (Activity::Write(write, _), WritePolicy::Versioned) => {
            Some(format!("version {}", write.read.version))
        }
        _ => None,
    }
}

/// Returns the verdict on the balance, once there is one.
pub fn result(moment: &Moment) -> Option<String> {
    match moment.lost() {
        0 => moment.is_complete().then(|| "✓ correct".to_owned()),
        lost => Some(format!("✗ €{lost} lost")),
    }
}

/// Returns the sentence that explains this moment.
pub fn callout(moment: &Moment) -> String {
    let explanations = [why_two_holders, why_lost, why_rejected, why_unprotected, whose_turn];
    let fallback = if moment.is_complete() {
        "They took turns, so both deposits count."
    } else {
        "A client takes the lock, reads, and then writes."
    };
    explanations.iter().find_map(|explain| explain(moment)).unwrap_or_else(|| fallback.to_owned())
}

/// Explains how both clients got the Redlock, if they hold it.
fn why_two_holders(moment: &Moment) -> Option<String> {
    let [first, second] = &moment.clients;
    let holds = |client| moment.lease_state(client) == Some(LeaseState::Held);
    let in_both = instances(first.instances & second.instances);
    let names: Vec<String> = in_both.map(report::instance_name).collect();

    (holds(first) && holds(second) && !names.is_empty()).then(|| {
        format!("{} granted the lock twice, so both clients have a majority.", join_names(&names))
    })
}

/// Explains how the last write erased a deposit, if it did.
fn why_lost(moment: &Moment) -> Option<String> {
    let step = moment.last_deposit().filter(|_| moment.lost() > 0)?;
    let write = step.deposit()?;
    let victim = moment.other(step.client);
    let writer = moment.other(victim.id);

    let mistake = if !write.is_late {
        format!(" built on an old read of €{}", write.read.balance)
    } else if writer.checked_lock {
        " checked its lock, but the write landed late".to_owned()
    } else {
        "’s write landed after its lock expired".to_owned()
    };
    Some(format!(
        "{}{mistake}, and erased {}’s €{} deposit.",
        moment.name(writer.id),
        moment.name(victim.id),
        moment.lost()
    ))
}

/// Explains the account's latest rejection, if there is one.
fn why_rejected(moment: &Moment) -> Option<String> {
    let step = moment.steps.iter().rfind(|step| step.is_rejected())?;
    let reason = match step.activity {
        Activity::RejectedRead(token) => format!("Token {token} is older than the fence"),
        Activity::Write(write, Fate::Rejected(WriteResult::StaleToken(fence))) => {
            format!("Token {} is older than {fence}", write.token)
        }
        Activity::Write(_, Fate::Rejected(WriteResult::VersionMismatch(read, _))) => {
            format!("Version {read} is out of date")
        }
        Activity::Write(_, Fate::Rejected(WriteResult::TokenMismatch(_))) => {
            "Another read replaced the token".to_owned()
        }
        _ => return None,
    };

    let name = moment.name(step.client);
    let request = if matches!(step.activity, Activity::Write(..)) { "write" } else { "read" };
    Some(if moment.is_complete() {
        format!("{reason}, so {name} had to start over.")
    } else {
        format!("{reason}, so the account rejects {name}’s {request}.")
    })
}

/// Says that a client has lost its lock without finishing, if one has.
fn why_unprotected(moment: &Moment) -> Option<String> {
    let client = moment.clients.iter().find(|client| {
        moment.lease_state(client) == Some(LeaseState::Expired) && !client.has_deposited
    })?;
    let is_writing = moment.steps.iter().any(|step| {
        step.client == client.id && matches!(step.activity, Activity::Write(_, Fate::InFlight))
    });

    let name = moment.name(client.id);
    Some(if moment.world.status(client.id) == Status::Crashed {
        format!("{name} crashed, but its lock expired, so work can go on.")
    } else if is_writing {
        format!("{name}’s lock has expired, and its write is still on the way.")
    } else {
        format!("{name}’s lock has expired, and nothing tells {name}.")
    })
}

/// Says that one client is keeping the other waiting, if it is.
fn whose_turn(moment: &Moment) -> Option<String> {
    let waiter = moment.clients.iter().find(|client| client.is_waiting)?;
    let holder = moment.other(waiter.id);
    (moment.lease_state(holder) == Some(LeaseState::Held)).then(|| {
        format!(
            "{} holds the lock for its €{} deposit, so {} has to wait.",
            moment.name(holder.id),
            deposit_amount(holder.id),
            moment.name(waiter.id)
        )
    })
}

/// Returns the scene's text equivalent.
pub fn description(moment: &Moment) -> String {
    let mut sentences = Vec::new();
    for client in &moment.clients {
        let lock = match moment.lease_state(client) {
            None => "hasn’t had the lock",
            Some(LeaseState::Held) => "holds the lock",
            Some(LeaseState::Expired) => "had a lock that expired",
            Some(LeaseState::Released) => "has released the lock",
        };
        let amount = deposit_amount(client.id);
        sentences.push(format!("Client {} adds €{amount}, and {lock}.", moment.name(client.id)));
    }
    if let Some(account) = moment.account() {
        sentences.push(format!(
            "The {} account holds €{}.",
            account.policy.label(),
            account.balance
        ));
    }
    sentences.push(callout(moment));
    sentences.join(" ")
}
