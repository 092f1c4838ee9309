//! The scene's text.

use hb_diagram::scene::Tone;

use crate::queue_vs_log::deliveries::Status;
use crate::queue_vs_log::params::WORKER_NAMES;
use crate::queue_vs_log::system::{Activity, Fate, Partition, System};
use crate::queue_vs_log::{Model, Params};

/// The IDs of the two orders in the queues chapter.
const ORDER_NAMES: [&str; 2] = ["Order 74", "Order 71"];
/// What each of its six messages does to its order.
const PURPOSES: [&str; 6] = ["place", "place", "change", "pay", "cancel", "ship"];
/// What the messages do if there are three, all for one order.
const STEPS: [&str; 3] = ["Charge", "Ship", "Email"];

fn step(params: &Params, index: usize) -> Option<&'static str> {
    STEPS.get(index).copied().filter(|_| params.orders == 1 && params.messages == STEPS.len())
}

/// Names a message in one word.
pub(super) fn short_name(params: &Params, index: usize) -> String {
    step(params, index).map_or(format!("m{}", index + 1), str::to_owned)
}

/// Names a message in a sentence.
fn message(params: &Params, index: usize) -> String {
    step(params, index).map_or(format!("m{}", index + 1), |step| format!("“{step}”"))
}

/// Numbers a message, and adds what it does if the run is one of the two examples.
pub(super) fn message_with_purpose(params: &Params, index: usize) -> String {
    let number = index + 1;
    let has_two_orders = params.orders == ORDER_NAMES.len() && params.messages == PURPOSES.len();
    match (step(params, index), PURPOSES.get(index)) {
        (Some(step), _) => format!("{number}. {step}"),
        (None, Some(purpose)) if has_two_orders => format!("m{number} {purpose}"),
        _ => format!("m{number}"),
    }
}

/// Names a worker. The parameters allow no more workers than there are names.
pub(super) fn worker(worker: usize) -> &'static str {
    WORKER_NAMES.get(worker).copied().unwrap_or_default()
}

/// Names a row of results. A run with more orders than names gets a progress bar instead of rows.
pub(super) fn row(model: Model, row: usize) -> &'static str {
    match model {
        Model::Topic => worker(row),
        Model::Queue | Model::Log => ORDER_NAMES.get(row).copied().unwrap_or_default(),
    }
}

/// Says how a model shares its messages among workers.
pub(super) fn rule(model: Model) -> &'static str {
    match model {
        Model::Queue => "Workers share one queue",
        Model::Log => "Each partition has one worker",
        Model::Topic => "Every worker gets a copy",
    }
}

/// Says what a worker is doing, in full if there is room.
pub(super) fn activity(params: &Params, activity: Activity, is_roomy: bool) -> String {
    match activity {
        Activity::Processing(index) if is_roomy => {
            format!("now on {}", short_name(params, index))
        }
        Activity::Processing(index) => format!("has m{}", index + 1),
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

    let is_stuck = system.is_stuck(partition);
    if system.params.partitions == 1 {
        return vec![if is_stuck { "stuck" } else { "read in order" }.to_owned()];
    }

    let state = if is_stuck { "stuck".to_owned() } else { format!("offset {}", partition.offset) };
    vec![
        format!("Partition {number}: {state}"),
        format!("Partition {number}"),
        format!("p{number}"),
    ]
}

/// Says how long a queue will hide the first message that won't be acknowledged in time, in full
/// and in short.
pub(super) fn hidden_message(system: &System<'_>, queued: &[usize]) -> Option<[String; 2]> {
    let is_too_slow = system.params.work >= system.params.timeout;
    let mut hidden = queued.iter().filter_map(|&index| system.hiding(index));
    let (delivery, until) =
        hidden.find(|(delivery, _)| is_too_slow || delivery.status == Status::Failed)?;
    let name = message(system.params, delivery.message);
    Some([format!("{name} is hidden until {until}"), format!("retry at {until}")])
}

/// Judges the results so far.
pub(super) fn verdict(system: &System<'_>) -> (String, Tone) {
    let lost = system.with_fate(Fate::Lost).count();
    if lost > 0 {
        return (format!("✗ {lost} lost"), Tone::Red);
    }
    if system.reordering().is_some() {
        return ("✗ Out of order".to_owned(), Tone::Red);
    }

    let duplicates = system.progress.duplicates();
    let remaining = system.params.messages - system.progress.processed();
    match (duplicates, remaining) {
        (1, _) => ("✗ 1 duplicate".to_owned(), Tone::Red),
        (2.., _) => (format!("✗ {duplicates} duplicates"), Tone::Red),
        // A queue that kept the sequence was only lucky.
        (0, _) if system.model() == Model::Log && system.progress.processed() > 1 => {
            ("✓ In order".to_owned(), Tone::Green)
        }
        (0, 1..) => (format!("{remaining} to go"), Tone::Gray),
        (0, 0) => ("✓ Done".to_owned(), Tone::Green),
    }
}

/// Explains the most important thing that has happened, in one line on a phone.
pub(super) fn reason(system: &System<'_>) -> Option<String> {
    if let Some(lost) = system.with_fate(Fate::Lost).next() {
        return Some(match system.model() {
            Model::Topic => format!("Nothing is stored, so {} can’t catch up.", worker(lost.row)),
            Model::Queue | Model::Log => {
                format!("{} was acknowledged too early.", message(system.params, lost.message))
            }
        });
    }

    let dead_letter = system.with_fate(Fate::DeadLettered).next();
    match (dead_letter, system.model()) {
        (Some(receipt), _) => Some(format!(
            "{} was set aside, so the rest go on.",
            message(system.params, receipt.message)
        )),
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
        Some(format!("{} timed out, so it went out again.", message(system.params, index)))
    } else if let Some((later, earlier)) = system.reordering() {
        let cause = if system.has_failed_as_poison(earlier) { "failed" } else { "got stuck" };
        let earlier = message(system.params, earlier);
        let later = message(system.params, later);
        Some(format!("{earlier} {cause}, so {later} ran first."))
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
    if let Some(stalled) = partitions().find(|partition| system.awaits_crashed_owner(partition)) {
        return Some(format!("No one else may read {}’s messages yet.", worker(stalled.owner?)));
    }
    if let Some(blocked) = partitions().find(|partition| system.is_poisoned(partition)) {
        return Some(format!(
            "{} keeps failing, and blocks the rest.",
            message(system.params, blocked.next()?)
        ));
    }
    if let Some(at) = system.replayed_at() {
        return Some(format!("A replay at {at} rewound the offsets."));
    }

    let at = partitions().filter_map(|partition| partition.moved_at).max()?;
    let moved: Vec<_> = partitions().filter(|partition| partition.moved_at == Some(at)).collect();
    Some(match moved.as_slice() {
        [partition] => {
            format!("{} took over at {at}, and skipped nothing.", worker(partition.owner?))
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
            Activity::Processing(current) => {
                format!("is processing {}", message(system.params, current))
            }
            Activity::Unassigned => "has no partition".to_owned(),
            Activity::Idle => "is idle".to_owned(),
        };
        sentences.push(format!("{} {predicate}.", worker(index)));
    }

    sentences.extend(reason(system));
    sentences.join(" ")
}
