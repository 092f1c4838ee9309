//! The scene's text.

use hb_diagram::scene::Tone;

use super::state::{Activity, Fate, Partition, System};
use crate::queue_vs_log::deliveries::Status;
use crate::queue_vs_log::params::WORKER_NAMES;
use crate::queue_vs_log::{Model, Params};

/// The IDs of the two orders in chapter 16.
const ORDER_NAMES: [&str; 2] = ["Order 74", "Order 71"];
/// What each of its six messages does to its order.
const PURPOSES: [&str; 6] = ["place", "place", "change", "pay", "cancel", "ship"];

pub(super) fn message(message: usize) -> String {
    format!("m{}", message + 1)
}

/// Names a message, and adds what it does if the run has the chapter's orders.
pub(super) fn message_with_purpose(params: &Params, index: usize) -> String {
    let is_example = params.orders == ORDER_NAMES.len() && params.messages == PURPOSES.len();
    match PURPOSES.get(index).filter(|_| is_example) {
        Some(purpose) => format!("{} {purpose}", message(index)),
        None => message(index),
    }
}

pub(super) fn worker(worker: usize) -> &'static str {
    WORKER_NAMES.get(worker).copied().unwrap_or_default()
}

/// Names a row of results.
pub(super) fn row(model: Model, row: usize) -> &'static str {
    match model {
        Model::Topic => worker(row),
        Model::Queue | Model::Log => ORDER_NAMES.get(row).copied().unwrap_or_default(),
    }
}

/// Says how a model shares its messages among workers.
pub(super) fn rule(model: Model) -> &'static str {
    match model {
        Model::Queue => "Any free worker takes the next message",
        Model::Log => "Each partition has one worker",
        Model::Topic => "Every worker gets a copy",
    }
}

/// Says what a worker is doing, in full if there is room.
pub(super) fn activity(activity: Activity, is_roomy: bool) -> String {
    match activity {
        Activity::Processing(index) if is_roomy => format!("processing {}", message(index)),
        Activity::Processing(index) => format!("has {}", message(index)),
        Activity::NotStarted if is_roomy => "not started".to_owned(),
        Activity::NotStarted => "off".to_owned(),
        Activity::Unassigned if is_roomy => "no partition".to_owned(),
        Activity::Unassigned | Activity::Idle => "idle".to_owned(),
        Activity::Crashed => "crashed".to_owned(),
    }
}

/// Names a partition, with its offset or what is wrong with it, from the longest wording down.
pub(super) fn partition(system: &System<'_>, index: usize, partition: &Partition) -> Vec<String> {
    let topic = index / system.params.partitions;
    let number = index % system.params.partitions;
    if system.params.topics > 1 {
        return vec![format!("Topic {topic}, partition {number}"), format!("t{topic}p{number}")];
    }

    let state = if system.is_stalled(partition) || system.is_blocked(partition) {
        "stuck".to_owned()
    } else {
        format!("offset {}", partition.offset)
    };
    vec![
        format!("Partition {number}: {state}"),
        format!("Partition {number}"),
        format!("p{number}"),
    ]
}

/// Says how long a queue will hide the first message that won't be acknowledged in time.
pub(super) fn hidden_message(system: &System<'_>, queued: &[usize]) -> Option<String> {
    let is_too_slow = system.params.work >= system.params.timeout;
    let mut hidden = queued.iter().filter_map(|&index| system.hiding(index));
    let (delivery, until) =
        hidden.find(|(delivery, _)| is_too_slow || delivery.status == Status::Failed)?;
    Some(format!("{} is hidden until {until}", message(delivery.message)))
}

/// Judges the results so far.
pub(super) fn verdict(system: &System<'_>) -> (String, Tone) {
    let lost = system.with_fate(Fate::Lost).count();
    if lost > 0 {
        return (format!("✗ {lost} lost"), Tone::Red);
    }
    if let Some((later, earlier)) = system.reordering() {
        let is_skipped = system.with_fate(Fate::DeadLettered).any(|dead| dead.message == earlier);
        let relation = if is_skipped { "without" } else { "before" };
        return (format!("✗ {} {relation} {}", message(later), message(earlier)), Tone::Red);
    }

    let duplicates = system.progress.duplicates();
    let remaining = system.params.messages - system.progress.processed();
    match (duplicates, remaining) {
        (1, _) => ("✗ 1 duplicate".to_owned(), Tone::Red),
        (2.., _) => (format!("✗ {duplicates} duplicates"), Tone::Red),
        (0, 1..) => (format!("{remaining} to go"), Tone::Gray),
        // A queue that kept the sequence was only lucky.
        (0, 0) if system.model() == Model::Log => ("✓ All in order".to_owned(), Tone::Green),
        (0, 0) => ("✓ Done".to_owned(), Tone::Green),
    }
}

/// Explains the most important thing that has happened, in one line on a phone.
pub(super) fn reason(system: &System<'_>) -> Option<String> {
    if let Some(lost) = system.with_fate(Fate::Lost).next() {
        return Some(match system.model() {
            Model::Topic => format!("Nothing is stored, so {} can’t catch up.", worker(lost.row)),
            _ => format!("{} was acknowledged first, so it’s gone.", message(lost.message)),
        });
    }

    let dead_letter = system.with_fate(Fate::DeadLettered).next();
    match (dead_letter, system.model()) {
        (Some(receipt), _) => {
            Some(format!("{} was dead-lettered, so the rest go on.", message(receipt.message)))
        }
        (None, Model::Queue) => queue_reason(system),
        (None, Model::Log) => log_reason(system),
        (None, Model::Topic) => None,
    }
}

fn queue_reason(system: &System<'_>) -> Option<String> {
    let is_repeated = |&index: &usize| {
        system.deliveries_of(index).filter(|delivery| delivery.status != Status::Failed).count() > 1
    };

    if let Some(index) = (0..system.params.messages).find(is_repeated) {
        Some(format!("{} timed out mid-work, so it went out again.", message(index)))
    } else if let Some((later, earlier)) = system.reordering() {
        let cause = if system.has_failed_as_poison(earlier) { "failed" } else { "was held up" };
        Some(format!("{} {cause}, and {} didn’t wait for it.", message(earlier), message(later)))
    } else if system.replayed_at().is_some() {
        Some("Deleted messages can’t be replayed.".to_owned())
    } else {
        let busy = system.in_progress().count();
        let is_backed_up = busy == system.params.workers && system.queued().len() > busy;
        is_backed_up.then(|| "Messages wait until a worker is free.".to_owned())
    }
}

fn log_reason(system: &System<'_>) -> Option<String> {
    let partitions = || system.partitions.iter();
    if let Some(stalled) = partitions().find(|partition| system.is_stalled(partition)) {
        return Some(format!("No one else may read {}’s partition yet.", worker(stalled.owner?)));
    }
    if let Some(blocked) = partitions().find(|partition| system.is_blocked(partition)) {
        return Some(format!(
            "{} keeps failing, and blocks its partition.",
            message(blocked.next()?)
        ));
    }
    if let Some(at) = system.replayed_at() {
        return Some(format!("A replay at {at} rewound the offsets."));
    }

    let at = partitions().filter_map(|partition| partition.moved_at).max()?;
    let moved: Vec<_> = partitions().filter(|partition| partition.moved_at == Some(at)).collect();
    Some(match moved.as_slice() {
        [partition] if partition.next().is_none() => {
            format!("{} took over at {at}, and kept the sequence.", worker(partition.owner?))
        }
        [partition] => {
            format!("At {at}, {} took over from the saved offset.", worker(partition.owner?))
        }
        _ => format!("At {at}, a rebalance moved {} partitions.", moved.len()),
    })
}

/// Describes one system in full sentences.
pub(super) fn description(system: &System<'_>) -> String {
    let mut sentences = vec![format!("{}: {}.", system.model().name(), system.progress.summary())];
    for index in 0..system.params.workers {
        let predicate = match system.activity(index) {
            Activity::NotStarted => "hasn’t started".to_owned(),
            Activity::Crashed => "has crashed".to_owned(),
            Activity::Processing(current) => format!("is processing {}", message(current)),
            Activity::Unassigned => "has no partition".to_owned(),
            Activity::Idle => "is idle".to_owned(),
        };
        sentences.push(format!("{} {predicate}.", worker(index)));
    }

    sentences.extend(reason(system));
    sentences.join(" ")
}
