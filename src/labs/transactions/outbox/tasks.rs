//! Challenges and predictions.

use super::{Metric, params};
use hb_sim::{Challenge, Outcome, Prediction};

/// All challenges.
pub(super) const CHALLENGES: &[Challenge] = &[
    Challenge::new("lose-by-hand", "The dual-write gap")
        .task("No crash is scheduled. Crash the service manually so that an order is committed but never published.")
        .start("scenario=database-first;crash-line=none;at=0ms")
        .hint("The database commits the order at 3.5 ms. When is the message sent?")
        .solution("scenario=database-first;crash-line=none;do=4ms:crash:n1;at=end")
        .check(lose_message_manually),
    Challenge::new("twice-without-a-death", "A duplicate without a crash")
        .task("There is an outbox but no inbox, and nothing crashes. Get an order shipped twice by dropping a single message.")
        .start("scenario=outbox;crash-line=none;at=0ms;view=nodes")
        .hint("Which response does the relay wait for before it marks the row as sent?")
        .solution("scenario=outbox;crash-line=none;do=17ms:drop:m9;at=end")
        .check(duplicate_without_crash),
];

/// All prediction questions.
pub(super) const PREDICTIONS: &[Prediction] = &[
    Prediction::new("after-the-send", Metric::Shipments.id())
        .question("The service writes to the database first. It crashes after line 6, when the message is sent but not yet acknowledged. Does shipping receive order 4711?")
        .run("scenario=database-first;crash-line=6;orders=1;at=5ms")
        .answers(&[
            (0, "No: the sender has crashed"),
            (1, "Yes: the message is in flight and arrives"),
        ])
        .explanation("A message in flight doesn’t depend on its sender. But nothing could resend it: if the network had dropped it, the order would never ship."),
    Prediction::new("parcels-from-an-outbox", Metric::Shipments.id())
        .question("There is one order, an outbox with a relay, and no inbox. The relay crashes after line 7: the broker has the message, but the row isn’t marked as sent. How many shipments go out?")
        .run("scenario=outbox;orders=1;at=20ms")
        .answers(&[(0, "None"), (1, "One"), (2, "Two")])
        .explanation("After restarting, the relay finds the unmarked row and publishes it again, because it can’t know that it already did. The broker sees two separate messages. This is at-least-once delivery."),
];

fn lose_message_manually(run: &Outcome<'_>) -> Result<(), String> {
    if run.value(params::CRASH_LINE) != 0 {
        return Err("Set “Crash after line” to none and crash the service manually.".to_owned());
    }
    match run.metric(Metric::Lost)? {
        0 => Err("Every committed order has been published or will be.".to_owned()),
        _ => Ok(()),
    }
}

fn duplicate_without_crash(run: &Outcome<'_>) -> Result<(), String> {
    let has_crash = run.value(params::CRASH_LINE) != 0
        || run.value(params::CONSUMER_CRASH_LINE) != 0
        || run.has_action("crash")
        || run.has_action("crash-keep");
    if has_crash {
        return Err("Do it without crashing a process.".to_owned());
    }
    if run.value(params::LOSS) != 0 || run.run.actions.len() > 1 {
        return Err("Drop exactly one message.".to_owned());
    }
    match run.metric(Metric::Duplicates)? {
        0 => Err("No order shipped twice.".to_owned()),
        _ => Ok(()),
    }
}
