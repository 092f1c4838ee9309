//! The lab's challenges and predictions, both graded by the engine.

use super::{Metric, params};
use hb_sim::{Challenge, Outcome, Prediction};

/// All challenges.
pub(super) const CHALLENGES: &[Challenge] = &[
    Challenge::new("against-time", "Invert true time")
        .task("Draw two concurrent events where the later one in true time has the lower Lamport timestamp. Use at most four events in total.")
        .start("processes=2;clock=lamport;random=0;do=;view=events")
        .hint("A mostly idle process has a low counter, no matter how much time has passed.")
        .solution("processes=2;clock=lamport;random=0;do=10ms:event:n1,30ms:event:n1,50ms:event:n2")
        .check(|outcome| {
            require_hand_drawn(outcome, 4)?;
            match outcome.metric(Metric::LamportInversions)? {
                0 => Err(
                    "No concurrent pair has Lamport timestamps that contradict true time yet."
                        .to_owned(),
                ),
                _ => Ok(()),
            }
        }),
    Challenge::new("seven-concurrent", "Exactly seven")
        .task("Using three processes, at most six events, and at least one message, create exactly seven concurrent pairs.")
        .start("processes=3;clock=vector;random=0;do=;view=events")
        .hint("Six events form 15 pairs, so eight must be ordered. Events on the same process are always ordered. A message orders everything up to the send before everything from the receive on.")
        .solution("processes=3;clock=vector;random=0;do=10ms:event:n1,20ms:message:n1-n2:30ms,30ms:event:n1,60ms:event:n2,70ms:event:n3")
        .check(|outcome| {
            require_hand_drawn(outcome, 6)?;
            if outcome.value(params::PROCESSES) != 3 {
                return Err("Use exactly three processes.".to_owned());
            }
            if !outcome.has_action("message")
            {
                return Err("Add at least one message.".to_owned());
            }
            match outcome.metric(Metric::ConcurrentPairs)? {
                7 => Ok(()),
                pairs => Err(format!("There are {pairs} concurrent pairs, not seven.")),
            }
        }),
];

/// All predictions.
pub(super) const PREDICTIONS: &[Prediction] = &[
    Prediction::new("orders-that-are-none", Metric::LamportFalseOrders.id())
        .question("Six of the 15 event pairs in this run are concurrent. How many of those six do Lamport timestamps order anyway?")
        .run("scenario=three-processes;at=0ms")
        .answers(&[
            (0, "None: they are concurrent"),
            (2, "Two"),
            (4, "Four"),
            (6, "All six"),
        ])
        .explanation("a and b both have timestamp 1, and c and e both have 2. The other four pairs have different timestamps, which suggests an order where there is no causality."),
    Prediction::new("one-more-message", Metric::ConcurrentPairs.id())
        .question("n1 and n2 have three events each and exchange no messages, so nine pairs are concurrent. Now n1’s second event sends a message that n2’s second event receives. How many pairs are still concurrent?")
        .run("processes=2;clock=vector;random=0;do=10ms:event:n1,20ms:event:n2,30ms:message:n1-n2:20ms,70ms:event:n1,80ms:event:n2;at=0ms")
        .answers(&[
            (8, "Eight: one pair is ordered"),
            (5, "Five"),
            (3, "Three"),
            (0, "None"),
        ])
        .explanation("The two events up to and including the send happen before the two events from the receive on. One message orders four pairs."),
];

/// Checks that the run has no random events and at most `max_events` events.
fn require_hand_drawn(outcome: &Outcome<'_>, max_events: i64) -> Result<(), String> {
    if outcome.value(params::RANDOM) > 0 {
        return Err("Random events don’t count. Set them to none.".to_owned());
    }
    match outcome.metric(Metric::Events)? {
        events if events > max_events => {
            Err(format!("There are {events} events. The limit is {max_events}."))
        }
        _ => Ok(()),
    }
}
