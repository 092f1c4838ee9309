//! The scene's text. A function that returns several wordings puts the longest first.

use super::moment::{Attempt, Delivery, Moment, Verdict};
use crate::crdt::cart::{Cart, ITEMS};
use crate::crdt::counter::{Counter, MergeRule};
use crate::crdt::narration::{edit_label, healthy_summary, increment_label};
use crate::crdt::replicas::Phone;
use crate::crdt::state::Edit;
use crate::crdt::{DataKind, Replicas, State, invariants};

/// Returns a phone's name, as in the event log.
pub fn name(phone: usize) -> String {
    format!("n{}", phone + 1)
}

/// Formats an integer with a true minus sign.
pub fn number(value: i64) -> String {
    value.to_string().replace('-', "−")
}

/// Writes a G-counter as the sum of its entries, such as `9 + 6`.
pub fn terms(replicas: &Replicas, state: &State) -> Option<String> {
    let State::Counter(Counter::GrowOnly(counts)) = state else { return None };
    let terms = counts.iter().take(replicas.phones().len()).map(|count| number(*count));
    Some(terms.collect::<Vec<_>>().join(" + "))
}

/// Says how far a count is from the right one, if it's wrong.
pub fn miscount(shown: i64, expected: i64) -> Option<String> {
    match shown - expected {
        0 => None,
        extra @ 1.. => Some(format!("{extra} extra")),
        missing => Some(format!("{} lost", -missing)),
    }
}

/// Returns the scene's text equivalent.
pub fn description(moment: &Moment) -> String {
    let replicas = &moment.replicas;
    let network = if replicas.is_partitioned() { "partitioned" } else { "connected" };
    let outcome = invariants::worst_violation(replicas)
        .map_or_else(|| healthy_summary(replicas), |(_, message)| message);
    let reason = callout(moment).map_or_else(String::new, |text| format!(" {text}"));
    format!("The {} phones are {network}. {outcome}{reason}", replicas.phones().len())
}

/// Words an edit.
pub fn attempts(data: DataKind, attempt: &Attempt) -> [String; 2] {
    let short = edit_label(&attempt.edit);
    if !attempt.is_accepted {
        return [format!("✗ Rejected: {short}"), "✗ Rejected".to_owned()];
    }

    let long = match attempt.edit {
        Edit::Increment(delta @ ..=0) if data == DataKind::Account => {
            format!("Withdraw €{}", -delta)
        }
        Edit::Increment(delta) if data == DataKind::Account => format!("Deposit €{delta}"),
        Edit::Increment(-1 | 1) => format!("{short} like"),
        Edit::Increment(_) => format!("{short} likes"),
        Edit::Add(index) => format!("Add {}", ITEMS[index]),
        Edit::Remove(index) => format!("Remove {}", ITEMS[index]),
        Edit::Transfer { to, amount } => format!("Give {amount} to {}", name(to)),
        Edit::Splice(ref splice) if splice.insert.is_empty() => "Delete".to_owned(),
        Edit::Splice(ref splice) => format!("Type “{}”", splice.insert.trim()),
    };
    [long, short]
}

/// Words the verdict on a phone's value. There is none until the first edit.
pub fn verdicts(moment: &Moment, phone: &Phone) -> Vec<String> {
    let data = moment.replicas.data();
    let texts = match moment.verdict(phone) {
        Verdict::Wrong if data.is_text() => vec!["✗ Diverged"],
        Verdict::Wrong if data.is_cart() => vec!["✗ Wrong cart"],
        Verdict::Wrong => {
            let expected = data.format_value(moment.replicas.expected_value(phone));
            return vec![format!("✗ Should be {expected}"), format!("✗ Not {expected}")];
        }
        Verdict::Overdrawn => vec!["✗ Overdrawn"],
        Verdict::Behind => vec!["Not synced"],
        Verdict::Correct if moment.replicas.edit_count() == 0 => Vec::new(),
        // Converged text can still be nonsense.
        Verdict::Correct if data.is_text() => vec!["✓ Synced"],
        Verdict::Correct => vec!["✓ Correct"],
    };
    texts.into_iter().map(str::to_owned).collect()
}

/// Words what a message carried.
pub fn contents(moment: &Moment, delivery: &Delivery) -> Vec<String> {
    let message = &delivery.merge.message;
    let sender = name(message.from);
    if let Some(increment) = increment_label(&message.state) {
        let suffix = if delivery.is_duplicate { " again" } else { "" };
        return vec![format!("{increment}{suffix}"), increment];
    }
    if delivery.is_duplicate {
        return vec!["Duplicate".to_owned()];
    }

    if let Some(terms) = terms(&moment.replicas, &message.state) {
        return vec![format!("I have {terms}"), terms, "Entries".to_owned()];
    }
    match &message.state {
        State::Counter(Counter::Plain(..) | Counter::LwwRegister(..)) => {
            let value = moment.replicas.data().format_value(message.state.value());
            vec![format!("I have {value}"), value]
        }
        State::Counter(_) => vec![format!("{sender}’s entries"), "Entries".to_owned()],
        State::Cart(_) => vec![format!("{sender}’s cart")],
        State::Text(_) => vec![format!("{sender}’s text")],
    }
}

/// Says in a few words how the phones merge. No rule for text is that short.
pub fn merge_rule(moment: &Moment) -> Option<&'static str> {
    Some(match &moment.replicas.phones().first()?.state {
        State::Counter(Counter::Plain(_, MergeRule::Max)) => "Keep the max",
        State::Counter(Counter::Plain(_, MergeRule::Sum)) => "Add the counts",
        State::Counter(Counter::Plain(_, MergeRule::Increments)) => "Add each change",
        State::Counter(Counter::Plain(_, MergeRule::Overwrite)) => "Overwrite",
        State::Counter(Counter::Plain(_, MergeRule::Average)) => "Take the average",
        State::Counter(Counter::LwwRegister(..)) | State::Cart(Cart::LwwRegister(..)) => {
            "Last write wins"
        }
        State::Counter(_) => "Max per phone",
        State::Cart(Cart::MvRegister(_) | Cart::GSet(_)) => "Take the union",
        State::Cart(Cart::TwoPhaseSet(..)) => "Remove wins",
        State::Cart(Cart::OrSet(..)) => "Add wins",
        State::Text(_) => return None,
    })
}

/// Says why the phones show what they do, if that needs saying.
pub fn callout(moment: &Moment) -> Option<&'static str> {
    let replicas = &moment.replicas;
    let state = &replicas.phones().first()?.state;
    let is_rejected = moment.attempts.iter().flatten().any(|attempt| !attempt.is_accepted);

    if moment.has_verdict(Verdict::Wrong) {
        Some(why_wrong(state))
    } else if moment.has_verdict(Verdict::Overdrawn) {
        Some("Neither phone saw the other’s withdrawal in time.")
    } else if is_rejected && replicas.is_bounded() {
        Some("A phone may spend only its own share.")
    } else if moment.has_verdict(Verdict::Behind) {
        replicas.is_partitioned().then_some("Cut off, each phone accepts edits on its own.")
    } else if replicas.edit_count() == 0 {
        Some("Each phone keeps its own copy.")
    } else {
        why_right(state, moment.deliveries.last()?)
    }
}

const fn why_wrong(state: &State) -> &'static str {
    match state {
        State::Counter(Counter::Plain(_, MergeRule::Max)) => {
            "Keeping the max loses the other phone’s edits."
        }
        State::Counter(Counter::Plain(_, MergeRule::Sum)) => {
            "What both phones already had is counted twice."
        }
        State::Counter(Counter::Plain(_, MergeRule::Increments)) => {
            "A message that arrives twice is added twice."
        }
        State::Counter(Counter::Plain(_, MergeRule::Average)) => {
            "Averaging keeps only a part of each edit."
        }
        State::Counter(Counter::Plain(_, MergeRule::Overwrite) | Counter::LwwRegister(..))
        | State::Cart(Cart::LwwRegister(..)) => {
            "One copy replaces the other, whose edits are lost."
        }
        State::Counter(_) => "A lowered entry looks old, so the max undoes it.",
        State::Cart(Cart::TwoPhaseSet(..)) => "A removed item can never be added again.",
        State::Cart(_) => "The union brings the removed item back.",
        State::Text(_) => "The same edits, in another order, give another text.",
    }
}

fn why_right(state: &State, latest: &Delivery) -> Option<&'static str> {
    match state {
        State::Counter(Counter::Plain(_, MergeRule::Max)) => {
            Some("This time, keeping the larger count loses nothing.")
        }
        State::Counter(Counter::Plain(_, MergeRule::Increments)) => {
            Some("Each change has arrived exactly once, so far.")
        }
        State::Counter(Counter::Plain(..) | Counter::LwwRegister(..)) => None,
        State::Counter(_) if latest.is_duplicate => {
            Some("A duplicate raises no entry, so it’s harmless.")
        }
        State::Counter(_) => Some("Each phone counts its own edits, so none is lost."),
        State::Cart(Cart::OrSet(..)) => Some("A remove cancels only the adds that it has seen."),
        State::Cart(_) | State::Text(_) => None,
    }
}
