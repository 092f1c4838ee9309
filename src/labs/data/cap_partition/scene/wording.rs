//! What the scene says about requests, and about the run as a whole.

use hb_diagram::scene::Tone;

use crate::cap_partition::account::{PRICE, format_dollars};
use crate::cap_partition::narration::{converged_balance, total_paid};
use crate::cap_partition::params::QuorumRule;
use crate::cap_partition::{Bank, ClientRequest, Reply, Site};

/// Returns the newest request at `site`.
pub(super) fn latest_request(bank: &Bank, site: Site) -> Option<&ClientRequest> {
    bank.requests.iter().rfind(|request| request.site == site)
}

pub(super) fn activity(request: Option<&ClientRequest>) -> String {
    match request {
        None => "Client".to_owned(),
        Some(request) if request.is_payment => format!("Pays ${PRICE}"),
        Some(_) => "Reads balance".to_owned(),
    }
}

pub(super) fn result(bank: &Bank, request: &ClientRequest) -> (String, Tone) {
    let Some((_, reply)) = request.response else { return ("Waiting…".to_owned(), Tone::Gray) };
    let answer = match reply {
        Reply::Error if request.is_in_doubt() => return ("✗ In doubt".to_owned(), Tone::Red),
        Reply::Error => return ("✗ Error".to_owned(), Tone::Red),
        Reply::Balance => format_dollars(request.observed_balance),
        Reply::Paid => "Paid".to_owned(),
        Reply::Declined => "Declined".to_owned(),
    };

    if !request.is_wrong() {
        (format!("✓ {answer}"), Tone::Green)
    } else if reply != Reply::Balance {
        (format!("✗ {answer}"), Tone::Red)
    } else if is_after_heal(bank, request) {
        // The merge may have permanently lost a payment.
        (format!("✗ {answer}, wrong"), Tone::Red)
    } else {
        (format!("✗ {answer}, stale"), Tone::Red)
    }
}

/// Explains the worst thing in the picture, or else why nothing is wrong.
pub(super) fn callout(bank: &Bank) -> Option<String> {
    let opening = bank.params.opening_balance;
    let paid = total_paid(bank);
    if let Some(balance) = converged_balance(bank).filter(|balance| *balance > opening - paid) {
        let lost = format_dollars(balance - (opening - paid));
        return Some(format!("Two sites paid, and the merge lost {lost}."));
    }
    if paid > opening {
        return Some(format!("The bank paid ${paid} from a ${opening} balance."));
    }

    let shown = Site::ALL.into_iter().filter_map(|site| latest_request(bank, site));
    let failures = shown.filter(|request| request.is_wrong() || request.has_reply(Reply::Error));
    if let Some(failure) = failures.max_by_key(|request| request.started_at) {
        return Some(explain_failure(bank, failure));
    }

    let Some(last) = bank.requests.last() else {
        return Some(format!("Three sites each keep a copy of one ${opening} account."));
    };
    let (latency, _) = last.response?;
    if latency > bank.params.rtt && !last.timed_out {
        Some(format!("{} took {latency}, because it asked another site.", last.site.name()))
    } else if paid > 0 && converged_balance(bank) == Some(bank.true_balance) {
        Some("Every site has the new balance.".to_owned())
    } else {
        None
    }
}

fn explain_failure(bank: &Bank, request: &ClientRequest) -> String {
    let site = request.site.name();
    let rule = if request.is_payment { bank.params.write_rule } else { bank.params.read_rule };
    let has_healed = bank.first_after_heal.is_some();

    if request.is_wrong() {
        if bank.is_isolated(request.site) {
            format!("{site} is cut off, so it answered from an old copy.")
        } else if bank.is_partitioned() || has_healed {
            format!("{site} answered from an old copy.")
        } else {
            format!("{site} answered before the update arrived.")
        }
    } else if request.is_in_doubt() {
        format!("{site}’s payment timed out, but wasn’t undone.")
    } else if !bank.is_partitioned() && !has_healed {
        format!("No link is down, but the replies to {site} were late.")
    } else if rule == QuorumRule::All {
        format!("{site} couldn’t reach all three sites, so it refused.")
    } else {
        format!("{site} couldn’t reach a majority, so it refused.")
    }
}

fn is_after_heal(bank: &Bank, request: &ClientRequest) -> bool {
    let first = bank.first_after_heal.and_then(|index| bank.requests.get(index));
    first.is_some_and(|first| request.started_at >= first.started_at)
}
