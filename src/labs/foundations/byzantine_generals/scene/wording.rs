//! The scene's text.

use hb_sim::World as _;

use super::moment::{self, Report, Verdict};
use crate::byzantine_generals::Generals;
use crate::byzantine_generals::params::{General, Order, P, Params, Tiebreaker, name};

/// Returns a general's name with its role and loyalty, from the longest form to the shortest.
pub(super) fn names(params: &Params, general: General) -> [String; 3] {
    let name = name(general);
    let role = if general == P { "commander" } else { "lieutenant" };
    let loyalty = if params.is_loyal(general) { "Loyal" } else { "Traitor" };
    [format!("{loyalty} {role} {name}"), format!("{loyalty} {name}"), name.to_owned()]
}

/// Returns the word that a message carries.
pub(super) const fn word(report: Report) -> &'static str {
    match report {
        Report::Said(order) | Report::Forged(order) | Report::Revised(order) => order.as_str(),
        Report::Nothing => "nothing",
        Report::Both => "both",
    }
}

/// Returns what one lieutenant tells another, from the longest form to the shortest.
pub(super) fn relay(report: Report, is_lie: bool) -> Vec<String> {
    let word = word(report);
    match report {
        Report::Nothing => vec!["stays silent".to_owned()],
        Report::Forged(_) => vec![format!("forged: “order is {word}”"), "forged".to_owned()],
        _ if is_lie => vec![format!("lie: “order is {word}”"), format!("lie: {word}")],
        _ => vec![format!("“order is {word}”"), word.to_owned()],
    }
}

/// Returns a report as its recipient records it.
pub(super) fn report(params: &Params, from: General, report: Report) -> String {
    let verb = match report {
        Report::Revised(_) => "meant",
        Report::Forged(_) => "forged",
        Report::Said(_) | Report::Both if params.signed => "signed",
        _ => "said",
    };
    format!("{} {verb} {}", name(from), word(report))
}

/// Returns what a lieutenant does, with a mark if that is known to be right or wrong.
pub(super) fn decision(order: Order, verdict: Verdict) -> (&'static str, &'static str) {
    let mark = match verdict {
        Verdict::Open => "",
        Verdict::Right => "✓ ",
        Verdict::Wrong => "✗ ",
    };
    let action = match order {
        Order::Attack => "Attacks",
        Order::Retreat => "Retreats",
    };
    (mark, action)
}

/// Returns why the run ended as it did, once it has.
pub(super) fn callout(world: &Generals) -> Option<String> {
    if !world.is_finished() {
        return None;
    }
    let params = &world.execution().params;

    if let Some(decision) = world.disobedient_lieutenant() {
        let name = name(decision.general);
        return Some(if decision.attack == decision.retreat {
            let votes = decision.attack;
            format!(
                "Lying ties the vote {votes}–{votes}, and a tie means {}.",
                decision.order.as_str()
            )
        } else {
            format!("For lieutenant {name}, the lies outvote the truth.")
        });
    }

    let reason = match world.disagreement() {
        Some(_) if params.rounds == 1 => "They split, because they never compare orders.",
        Some(_) if params.signed => "They hold different signed orders, so they split.",
        Some((first, _))
            if first.attack == first.retreat && params.tiebreaker == Tiebreaker::TrustCommander =>
        {
            "Each sees a tie and trusts p, so they split."
        }
        Some(_) => "They hold different reports, so they split.",
        None => reason_for_success(world),
    };
    Some(reason.to_owned())
}

fn reason_for_success(world: &Generals) -> &'static str {
    let params = &world.execution().params;
    let has_forgery = world.loyal_decisions().any(|decision| {
        moment::reports(world, decision.general)
            .any(|(_, report)| matches!(report, Report::Forged(_)))
    });
    let has_both_orders =
        world.loyal_decisions().any(|decision| decision.attack > 0 && decision.retreat > 0);

    if params.lies.is_empty() {
        "No traitor lies this time, so the order holds."
    } else if !params.is_safe() {
        "The lie failed, but that isn’t guaranteed."
    } else if params.signed && has_both_orders {
        "p signed both orders, so all use the default."
    } else if has_forgery {
        "The lie lacks p’s signature, so it’s discarded."
    } else if params.signed {
        "All hold the same signed orders, so they agree."
    } else if params.is_loyal(P) {
        "The true reports outvote any lie."
    } else {
        "All hold the same reports, so they agree."
    }
}

/// Returns the scene's text equivalent.
pub(super) fn description(world: &Generals) -> String {
    let params = &world.execution().params;
    let traitors: Vec<&str> = params.traitors.iter().map(|traitor| name(*traitor)).collect();
    let mut sentences = vec![format!(
        "Commander p has {} lieutenants. You play {}.",
        params.lieutenants().len(),
        hb_sim::join_names(&traitors)
    )];

    for lieutenant in params.lieutenants().filter(|general| params.is_loyal(*general)) {
        let reports: Vec<String> = moment::reports(world, lieutenant)
            .map(|(from, held)| report(params, from, held))
            .collect();
        if !reports.is_empty() {
            let reports = hb_sim::join_names(&reports);
            sentences.push(format!("To lieutenant {}, {reports}.", name(lieutenant)));
        }
    }
    sentences.extend(world.outcome());
    sentences.join(" ")
}
