//! The scene's words: statuses, labels, the callout, and the text equivalent.

use hb_diagram::scene::{Canvas, Tone};
use hb_sim::protocol::{Protocol as _, Status};
use hb_sim::{Micros, join_names};

use super::moment::{Access, Attempt, Depositor, Fate, Lease, LeaseState, Moment};
use super::{STALL, tone_of};
use crate::fencing::account::{Account, WritePolicy, WriteResult};
use crate::fencing::client::{deposit_amount, instances};
use crate::fencing::report;

/// Returns a client's name.
pub fn name(moment: &Moment, client: &Depositor) -> String {
    moment.world.protocol().name(client.id)
}

/// Formats a duration to a tenth of a second.
pub fn seconds(duration: Micros) -> String {
    const TENTH: u64 = 100_000;
    let tenths = duration.0.saturating_add(TENTH / 2) / TENTH;
    match tenths % 10 {
        0 => format!("{} s", tenths / 10),
        fraction => format!("{}.{fraction} s", tenths / 10),
    }
}

/// Returns what is holding a client up, or what did.
pub fn status(moment: &Moment, client: &Depositor) -> Option<(String, Tone)> {
    if moment.world.status(client.id) == Status::Crashed {
        return Some(("crashed".to_owned(), Tone::Red));
    }
    if client.is_waiting && !moment.is_paused(client) {
        return Some(("waiting for the lock".to_owned(), Tone::Gray));
    }

    let mut attempts = client.rejected.into_iter().chain(client.latest);
    let delay = attempts.find_map(|attempt| match attempt.access {
        Access::Write(write, _) => write.delay,
        _ => None,
    });
    if let Some(delay) = delay {
        let check = if client.checked_lock { "lock checked, " } else { "" };
        return Some((format!("{check}write delayed {}", seconds(delay)), STALL));
    }

    let [start, end] = client.pause.filter(|[start, end]| *start < moment.at.min(*end))?;
    let verb = if moment.is_paused(client) { "paused" } else { "was paused" };
    Some((format!("{verb} for {}", seconds(end.min(moment.at).minus(start))), STALL))
}

/// Returns the label on a client's grant. It has a token only if the account looks at tokens.
pub fn grant(moment: &Moment, lease: Lease, canvas: Canvas) -> Option<String> {
    let is_fenced = moment.params().shown_account == WritePolicy::Fenced;
    let subject = if is_fenced { format!("token {}", lease.token) } else { "lock".to_owned() };
    let time_left = format!("{} left", seconds(lease.expires_at.minus(moment.at)));

    Some(match (lease.state(moment.at), canvas) {
        (LeaseState::Held, Canvas::Narrow) if is_fenced => subject,
        (LeaseState::Held, Canvas::Narrow) => time_left,
        (LeaseState::Held, Canvas::Wide) => format!("{subject}, {time_left}"),
        (LeaseState::Expired, Canvas::Narrow) if is_fenced => format!("{} expired", lease.token),
        (LeaseState::Expired, _) => format!("{subject} expired"),
        (LeaseState::Released, Canvas::Narrow) => return None,
        (LeaseState::Released, Canvas::Wide) => format!("{subject} released"),
    })
}

/// Returns the label on a read or a write. A phone has room only for what the account checks.
pub fn attempt(moment: &Moment, attempt: Attempt, canvas: Canvas) -> String {
    let token = format!("token {}", moment.params().token(attempt.token));
    let (request, proof) = match attempt.access {
        Access::Read(balance) => return format!("read €{balance}"),
        Access::ReadRejected => ("read".to_owned(), token),
        Access::Write(write, _) => {
            let balance = format!("€{}", write.balance);
            match moment.params().shown_account {
                WritePolicy::Unfenced => return format!("write {balance}"),
                WritePolicy::Fenced => (balance, token),
                WritePolicy::Versioned => (balance, format!("version {}", write.read.version)),
            }
        }
    };
    let full = format!("{request}, {proof}");
    canvas.pick(proof, full)
}

/// Returns what went wrong with an attempt, if anything, and the attempt's color.
pub fn verdict(
    moment: &Moment,
    client: &Depositor,
    attempt: Attempt,
) -> (Option<&'static str>, Tone) {
    let is_last_writer = moment.last_writer == Some(client.id);
    match attempt.access {
        _ if attempt.is_rejected() => (Some("rejected"), Tone::Red),
        Access::Write(_, Fate::Lost) => (Some("lost"), Tone::Red),
        Access::Write(_, Fate::InFlight(_)) => (Some("on its way"), tone_of(client.id)),
        Access::Write(..) if moment.lost() > 0 && is_last_writer => (Some("stale"), Tone::Red),
        Access::Write(..) if moment.lost() > 0 => (Some("overwritten"), tone_of(client.id)),
        _ => (None, tone_of(client.id)),
    }
}

/// Returns what a write needs for the account to accept it.
pub fn requirement(moment: &Moment, account: &Account) -> String {
    let params = moment.params();
    match account.policy {
        WritePolicy::Unfenced => "any write".to_owned(),
        WritePolicy::Fenced if params.redlock => "last reader".to_owned(),
        WritePolicy::Fenced if params.unordered_tokens => format!("token {}", account.fence),
        WritePolicy::Fenced => format!("token ≥ {}", account.fence),
        WritePolicy::Versioned => format!("version {}", account.version),
    }
}

/// Returns the sentence that explains this moment.
pub fn callout(moment: &Moment) -> String {
    let [first, second] = &moment.clients;
    let holds = |client| moment.lease_state(client) == Some(LeaseState::Held);
    if holds(first) && holds(second) && moment.params().redlock {
        let in_both = instances(first.instances & second.instances);
        let names: Vec<String> = in_both.map(report::instance_name).collect();
        return format!(
            "{} granted the lock twice, so both clients have a majority.",
            join_names(&names)
        );
    }

    let pairs = [[first, second], [second, first]];
    let explanations = [why_lost, why_rejected, why_unprotected, whose_turn];
    let mut found = explanations
        .into_iter()
        .flat_map(|explain| pairs.map(|[client, other]| explain(moment, client, other)));

    found.find_map(|sentence| sentence).unwrap_or_else(|| {
        let are_done = first.deposit().is_some() && second.deposit().is_some();
        let sentence = if are_done {
            "They took turns, so both deposits count."
        } else {
            "A client takes the lock, reads, and then writes."
        };
        sentence.to_owned()
    })
}

/// Explains how `client` erased the other one's deposit, if it did.
fn why_lost(moment: &Moment, client: &Depositor, other: &Depositor) -> Option<String> {
    let write = client.deposit().filter(|_| moment.last_writer == Some(client.id))?;
    let lost = Some(moment.lost()).filter(|lost| *lost > 0)?;

    let mistake = if moment.lease_state(client) == Some(LeaseState::Expired) {
        "’s write landed after its lock expired".to_owned()
    } else {
        format!(" built on an old read of €{}", write.read.balance)
    };
    Some(format!(
        "{}{mistake}, and erased {}’s €{lost}.",
        name(moment, client),
        name(moment, other)
    ))
}

/// Explains why the account rejected `client`, if it did.
fn why_rejected(moment: &Moment, client: &Depositor, other: &Depositor) -> Option<String> {
    let attempt = client.rejection()?;
    let reason = match attempt.access {
        Access::Write(_, Fate::Rejected(WriteResult::StaleToken(fence))) => {
            format!("Token {} is older than {fence}", attempt.token)
        }
        Access::Write(_, Fate::Rejected(WriteResult::TokenMismatch(_))) => {
            format!("{}’s read replaced the token", name(moment, other))
        }
        Access::Write(_, Fate::Rejected(WriteResult::VersionMismatch(read, _))) => {
            format!("Version {read} is out of date")
        }
        _ => format!("Token {} is older than the fence", attempt.token),
    };

    let name = name(moment, client);
    Some(if client.deposit().is_some() {
        format!("{reason}, so {name} had to start over.")
    } else {
        format!("{reason}, so the account rejects {name}.")
    })
}

/// Says that `client` has lost its lock without finishing, if it has.
fn why_unprotected(moment: &Moment, client: &Depositor, _: &Depositor) -> Option<String> {
    if moment.lease_state(client) != Some(LeaseState::Expired) || client.deposit().is_some() {
        return None;
    }
    let is_writing = client
        .latest
        .is_some_and(|attempt| matches!(attempt.access, Access::Write(_, Fate::InFlight(_))));

    let name = name(moment, client);
    Some(if moment.world.status(client.id) == Status::Crashed {
        format!("{name} crashed, but its lock expired, so work can go on.")
    } else if is_writing {
        format!("{name}’s lock has expired, and its write is still on the way.")
    } else {
        format!("{name}’s lock has expired, and nothing tells {name}.")
    })
}

/// Says that `client` is keeping the other one waiting, if it is.
fn whose_turn(moment: &Moment, client: &Depositor, other: &Depositor) -> Option<String> {
    let holds = moment.lease_state(client) == Some(LeaseState::Held);
    (holds && other.is_waiting).then(|| {
        format!("{} holds the lock, so {} has to wait.", name(moment, client), name(moment, other))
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
        sentences.push(format!("Client {} adds €{amount}, and {lock}.", name(moment, client)));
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
