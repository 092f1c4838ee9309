//! Delivery guarantees. None of the three models provides them all.

use hb_sim::{Property, Violation, violated};

use super::deliveries::{Progress, progress};
use super::system::System;
use super::{Model, QueueVsLog};

const IN_ORDER: &str = "in-order";
const ONCE: &str = "once";
const NOTHING_LOST: &str = "nothing-lost";
/// The IDs of all the invariants.
pub(crate) const IDS: &[&str] = &[IN_ORDER, ONCE, NOTHING_LOST];

/// The guarantees that every run is checked against.
pub(crate) const ALL: &[Property<QueueVsLog>] = &[
    Property::new(IN_ORDER, "Per-key ordering")
        .description(
            "In the queue and the log, no message is processed before an earlier message for the \
             same order.",
        )
        .check(in_order)
        .applies_when(|world| world.params.messages > world.params.orders)
        .tested_when(has_processed_a_successor, "No order has gotten past its first message."),
    Property::new(ONCE, "No duplicates")
        .description(
            "Each message is processed at most once (in the topic, at most once per subscriber).",
        )
        .check(once)
        .tested_when(
            has_risked_a_duplicate,
            "It takes a processed message and, outside a queue, a failure.",
        ),
    Property::new(NOTHING_LOST, "No message loss")
        .description(
            "Every delivery that fails or is missed is retried or dead-lettered. A replay doesn’t \
             count as a retry.",
        )
        .check(nothing_lost)
        .tested_when(has_had_a_failure, "No delivery has failed or been missed."),
];

/// Reports the first model that has a problem.
fn check(
    world: &QueueVsLog,
    find_problem: fn(&Progress) -> Option<String>,
) -> Result<(), Violation> {
    for progress in System::progress_of_all(world, world.now()) {
        if let Some(problem) = find_problem(&progress) {
            let model = progress.model.name().to_ascii_lowercase();
            return violated(format!("the {model} {problem}"));
        }
    }
    Ok(())
}

fn in_order(world: &QueueVsLog) -> Result<(), Violation> {
    check(world, |progress| Some(format!("processed {}", progress.reordering()?)))
}

fn once(world: &QueueVsLog) -> Result<(), Violation> {
    check(world, |progress| {
        (progress.duplicates() > 0).then(|| "processed a message twice".to_owned())
    })
}

fn nothing_lost(world: &QueueVsLog) -> Result<(), Violation> {
    check(world, |progress| (progress.lost > 0).then(|| "lost a message".to_owned()))
}

fn has_processed_a_successor(world: &QueueVsLog) -> bool {
    progress(world, world.now())
        .filter(|progress| progress.model != Model::Topic)
        .any(|progress| progress.has_processed_a_successor(&world.params))
}

/// A queue can repeat any delivery, because each one races its visibility timeout. A log takes a
/// failure or an eviction.
fn has_risked_a_duplicate(world: &QueueVsLog) -> bool {
    progress(world, world.now()).filter(|progress| progress.processed() > 0).any(|progress| {
        progress.model == Model::Queue
            || progress.has_had_a_failure()
            || progress.latest_eviction().is_some()
    })
}

fn has_had_a_failure(world: &QueueVsLog) -> bool {
    progress(world, world.now()).any(|progress| progress.has_had_a_failure())
}
