//! The scene's words.

use hb_diagram::scene::{Canvas, Tone};

use super::layout::Column;
use super::story::{Attempt, Decision, Miss, Story, Transit};
use super::{BANK_TONE, PHONE_TONE};
use crate::idempotency::params::key_label;
use crate::idempotency::protocol::Response;
use crate::idempotency::report;

/// Returns what the phone's screen says.
pub fn screen(story: &Story) -> &'static str {
    let Some(phone) = report::phone(&story.world) else { return "" };
    match phone.displayed {
        Some((Response::Done | Response::Replayed, _)) => "Done",
        Some(_) => "Error",
        None if phone.gave_up => "Gave up",
        None => "Waiting",
    }
}

/// Returns the label of a request, without its key.
pub fn request(story: &Story, attempt: &Attempt, canvas: Canvas) -> (String, Tone) {
    let amount = story.params().amount(attempt.number);
    let is_tight = canvas == Canvas::Narrow && story.params().key(attempt.number).is_some();
    let payment = if is_tight { format!("€{amount}") } else { format!("pay Ben €{amount}") };
    let text = match attempt.number {
        1 => format!("Pay Ben €{amount}"),
        2 => format!("Retry: {payment}"),
        number => format!("Retry {}: {payment}", number - 1),
    };

    match attempt.request {
        Transit::Lost if is_tight => (text, Tone::Red),
        Transit::Lost => (format!("{text} (lost)"), Tone::Red),
        _ if attempt.is_duplicated => (format!("{text} ×2"), PHONE_TONE),
        _ => (text, PHONE_TONE),
    }
}

/// Returns the label of a response.
pub fn response(response: Response, transit: Transit, is_late: bool) -> (&'static str, Tone) {
    match (response, transit) {
        (_, Transit::Lost) => ("Response lost", Tone::Red),
        (Response::Done | Response::Replayed, _) if is_late => {
            ("Done (after the timeout)", BANK_TONE)
        }
        (Response::Done, _) => ("Done", BANK_TONE),
        (Response::Replayed, _) => ("Done (stored response)", BANK_TONE),
        (Response::PayloadMismatch, _) => ("Error: key reused", BANK_TONE),
        (Response::Unavailable, _) => ("Error: try later", BANK_TONE),
    }
}

/// Explains the moment, and names the records that show it, if any do.
pub fn callout(story: &Story) -> Option<(&'static str, Option<Column>)> {
    if let Some(miss) = story.repeat {
        return Some((why_paid_again(miss), Some(Column::Payments)));
    }

    let is_paid = !report::payments(&story.world).is_empty();
    if report::false_confirmation(&story.world).is_some() {
        let text = if is_paid {
            "The bank replays “Done” for the wrong amount."
        } else {
            "The crash left a key with no payment."
        };
        return Some((text, Some(Column::Payments)));
    }

    let about_keys = |text| Some((text, Some(Column::Keys)));
    let about_payments = |text| Some((text, Some(Column::Payments)));
    let was_request_lost = story.attempts.first()?.request == Transit::Lost;
    let is_unanswered = matches!(story.attempts.last()?.response, Some((_, Transit::Lost)));
    let is_starting = matches!(story.attempts[..], [Attempt { request: Transit::InFlight(_), .. }]);
    match story.decision {
        None if is_starting => Some(("Ada wants to pay once, but messages can get lost.", None)),
        _ if is_unanswered => Some(("The phone can’t tell whether Ben was paid.", None)),
        Some(Decision::Replay) => about_keys("The bank finds the key, so it doesn’t pay again."),
        Some(Decision::Wait) => about_keys("The key is in use, so this request waits."),
        Some(Decision::Mismatch) => about_keys("The key was already used for another amount."),
        Some(Decision::FailClosed) => {
            about_keys("The bank can’t check the key, so it doesn’t pay.")
        }
        _ if is_paid && story.rolled_back.is_some() => {
            about_payments("The crash undid both writes. The retry pays once.")
        }
        _ if is_paid && story.has_failed_closed => {
            about_keys("The bank refused until the key store was back.")
        }
        _ if is_paid && was_request_lost => {
            about_payments("Only the retry arrived, so Ben is paid once.")
        }
        _ => None,
    }
}

const fn why_paid_again(miss: Miss) -> &'static str {
    match miss {
        Miss::NoKey => "The retry looks new, so the bank pays again.",
        Miss::NewKey => "The retry has a new key, so the bank pays again.",
        Miss::Expired => "The key had expired, so the bank pays again.",
        Miss::Crash => "The crash lost the key, so the bank pays again.",
        Miss::Outage => "The key store was down, so the bank pays again.",
        Miss::Race => "The retry arrived before the key was stored.",
    }
}

/// Returns the scene's text equivalent.
pub fn description(story: &Story) -> String {
    let mut sentences = vec!["Ada’s phone asks the bank to pay Ben.".to_owned()];
    sentences.extend(story.attempts.iter().map(|attempt| describe_attempt(story, attempt)));
    sentences.push(report::outcome(&story.world));
    sentences.extend(callout(story).map(|(text, _)| text.to_owned()));
    sentences.join(" ")
}

fn describe_attempt(story: &Story, attempt: &Attempt) -> String {
    let number = attempt.number;
    let amount = story.params().amount(number);
    let key = story.params().key(number);
    let key = key.map_or("no key".to_owned(), |key| format!("key {}", key_label(key)));

    let fate = match (attempt.request, attempt.response) {
        (_, Some((_, Transit::Arrived))) => "got a response",
        (_, Some((_, Transit::Lost))) => "arrived, but its response was lost",
        (Transit::Arrived, None) if attempt.saw_crash => "arrived, but the bank crashed",
        (Transit::Arrived, _) => "has no response yet",
        (Transit::InFlight(_), _) => "is on its way",
        (Transit::Lost, _) => "was lost",
    };
    format!("Attempt {number}, for €{amount} with {key}, {fate}.")
}
