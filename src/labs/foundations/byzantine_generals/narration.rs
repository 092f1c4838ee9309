//! Narration for each step.

use super::params::{General, Params, Tiebreaker, name};
use super::protocol::{Decision, Execution};
use hb_sim::join_names;

/// Describes what one general tells the others.
pub(super) fn describe_broadcast(execution: &Execution, index: usize) -> Option<String> {
    let broadcast = execution.broadcasts.get(index)?;
    let (&sender, prefix) = broadcast.chain.split_last()?;

    let clauses: Vec<String> = recipients_by_content(execution, &broadcast.chain)
        .iter()
        .map(|(content, recipients)| format!("{content} to {}", join_names(recipients)))
        .collect();

    let action = match prefix {
        [] => "gives the order".to_owned(),
        [_] => "relays P’s order".to_owned(),
        [.., last] => format!("relays {}’s report of P’s order", name(*last)),
    };
    let round = broadcast.chain.len();
    let subject = display_name(&execution.params, sender);
    Some(format!("Round {round}: {subject} {action}: {}.", clauses.join("; ")))
}

/// Groups the names of a broadcast's recipients by what they are told, in order of appearance.
fn recipients_by_content(
    execution: &Execution,
    chain: &[General],
) -> Vec<(String, Vec<&'static str>)> {
    let mut groups: Vec<(String, Vec<&str>)> = Vec::new();
    for to in execution.recipients(chain) {
        let content = match execution.message(chain, to) {
            Some(message) if message.is_forged => format!("“{}” (forged)", message.order.as_str()),
            Some(message) => format!("“{}”", message.order.as_str()),
            None => "nothing".to_owned(),
        };

        match groups.iter_mut().find(|(other, _)| *other == content) {
            Some((_, recipients)) => recipients.push(name(to)),
            None => groups.push((content, vec![name(to)])),
        }
    }
    groups
}

/// Describes a lieutenant's decision and its reason.
pub(super) fn describe_decision(params: &Params, decision: Decision) -> String {
    if params.is_loyal(decision.general) {
        format!("{}.", explain_decision(params, decision))
    } else {
        format!("The guarantees don’t apply to traitor {}.", name(decision.general))
    }
}

/// Returns a general's name, prefixed with “traitor” if it is one.
fn display_name(params: &Params, general: General) -> String {
    let name = name(general);
    if params.is_loyal(general) { name.to_owned() } else { format!("traitor {name}") }
}

/// Explains a decision, such as `a counts 2–1 for “attack” and attacks`.
pub(super) fn explain_decision(params: &Params, decision: Decision) -> String {
    let max = decision.attack.max(decision.retreat);
    let min = decision.attack.min(decision.retreat);
    let word = decision.order.as_str();

    let evidence = match (params.signed, max, min) {
        (true, 0, _) => "has no signed order".to_owned(),
        (true, _, 0) => format!("has P’s signature only on “{word}”"),
        (true, ..) => "has P’s signature on both orders".to_owned(),
        _ if max == min => format!("sees a {max}–{min} tie"),
        _ => format!("counts {max}–{min} for “{word}”"),
    };

    let connective = match params.tiebreaker {
        _ if max > min => " and",
        Tiebreaker::TrustCommander => " and, trusting P,",
        Tiebreaker::Retreat | Tiebreaker::Attack => " and, by default,",
    };
    format!("{} {evidence}{connective} {word}s", name(decision.general))
}
