//! Narration for each step and for the outcome.

use super::params::{General, Params, Tiebreaker, name};
use super::protocol::{Decision, Execution};
use super::world::Generals;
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
        [_] => "relays p’s order".to_owned(),
        [.., last] => format!("relays {}’s report of p’s order", name(*last)),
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

/// Describes how a loyal commander was disobeyed, if at all.
pub(super) fn describe_disobedience(world: &Generals) -> Option<String> {
    let params = &world.execution().params;
    Some(format!(
        "Loyal p ordered “{},” but {}.",
        params.order.as_str(),
        explain_decision(params, world.disobedient_lieutenant()?)
    ))
}

/// Describes how loyal lieutenants disagree, if at all.
pub(super) fn describe_disagreement(world: &Generals) -> Option<String> {
    let (first, second) = world.disagreement()?;
    Some(format!(
        "Loyal lieutenants disagree: {}, but {} {}s.",
        explain_decision(&world.execution().params, first),
        name(second.general),
        second.order.as_str()
    ))
}

/// Describes the final decision when no invariant is violated.
pub(super) fn describe_agreement(world: &Generals) -> Option<String> {
    let params = &world.execution().params;
    let first = world.loyal_decisions().next().filter(|_| world.is_finished())?;

    let others = world.loyal_decisions().skip(1).map(|decision| name(decision.general));
    let others: Vec<&str> = others.collect();
    let suffix = match others.len() {
        0 => String::new(),
        1 => format!("; so does {}", join_names(&others)),
        _ => format!("; so do {}", join_names(&others)),
    };

    let verdict = if params.is_safe() { "No lie can win here" } else { "No requirement is broken" };
    Some(format!("{verdict}: {}{suffix}.", explain_decision(params, first)))
}

/// Returns a general's name, prefixed with “traitor” if it is one.
fn display_name(params: &Params, general: General) -> String {
    let name = name(general);
    if params.is_loyal(general) { name.to_owned() } else { format!("traitor {name}") }
}

/// Explains a decision, such as `a counts 2–1 for “attack” and attacks`.
fn explain_decision(params: &Params, decision: Decision) -> String {
    let max = decision.attack.max(decision.retreat);
    let min = decision.attack.min(decision.retreat);
    let word = decision.order.as_str();

    let evidence = match (params.signed, max, min) {
        (true, 0, _) => "has no signed order".to_owned(),
        (true, _, 0) => format!("has p’s signature only on “{word}”"),
        (true, ..) => "has p’s signature on both orders".to_owned(),
        _ if max == min => format!("sees a {max}–{min} tie"),
        _ => format!("counts {max}–{min} for “{word}”"),
    };

    let connective = match params.tiebreaker {
        _ if max > min => " and",
        Tiebreaker::TrustCommander => " and, trusting p,",
        Tiebreaker::Retreat | Tiebreaker::Attack => " and, by default,",
    };
    format!("{} {evidence}{connective} {word}s", name(decision.general))
}
