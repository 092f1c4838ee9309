//! Reads what is true of one system at one moment. Messages, orders, and workers count from 0.

use hb_service_lab::Recording;
use hb_service_sim::{Ack, Change, FaultKind, Node};
use hb_sim::Micros;

use super::deliveries::{Delivery, Progress, Status};
use super::design::{DURATION, WORKER_ID};
use super::{Model, Params, QueueVsLog};

/// A queue, a log, or a topic, with its workers.
pub(crate) struct System<'a> {
    pub params: &'a Params,
    pub at: Micros,
    pub progress: Progress,
    /// Every time that a message was processed or given up on, oldest first.
    pub receipts: Vec<Receipt>,
    /// A log's partitions, counting across topics. The other models have none.
    pub partitions: Vec<Partition>,
    recording: &'a Recording,
}

/// One thing that became of a message.
#[derive(Clone, Copy)]
pub(crate) struct Receipt {
    pub message: usize,
    /// What it's listed under: its subscriber in a topic, and otherwise its order.
    pub row: usize,
    pub fate: Fate,
    /// The worker that processed it, if one did.
    pub worker: Option<usize>,
    pub at: Micros,
    /// Whether that worker crashed before telling the broker.
    pub is_unacknowledged: bool,
}

/// How a message was processed, or why it won't be.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(crate) enum Fate {
    InOrder,
    /// It was processed before this earlier message for the same order.
    Overtook(usize),
    Duplicate,
    Lost,
    DeadLettered,
}

/// One of a log's partitions.
#[derive(Default)]
pub(crate) struct Partition {
    /// The messages that have been appended to it.
    pub messages: Vec<usize>,
    /// How many it will have by the end of the run.
    pub final_length: usize,
    /// The position of the next message to process.
    pub offset: usize,
    pub owner: Option<usize>,
    /// When a rebalance last gave it to another worker.
    pub moved_at: Option<Micros>,
}

impl Partition {
    /// Returns the message at its offset, unless its worker has caught up.
    pub fn next(&self) -> Option<usize> {
        self.messages.get(self.offset).copied()
    }
}

/// What a worker is doing.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(crate) enum Activity {
    NotStarted,
    Crashed,
    Processing(usize),
    /// It's in a log's consumer group, which has no partition for it.
    Unassigned,
    Idle,
}

impl<'a> System<'a> {
    /// Reads each of a run's systems at `at`.
    pub fn all(world: &'a QueueVsLog, at: Micros) -> Vec<Self> {
        Self::all_without_partitions(world, at).map(Self::with_partitions).collect()
    }

    /// Like [`Self::all`], but reads only the progress, which takes half as long.
    pub fn progress_of_all(world: &'a QueueVsLog, at: Micros) -> impl Iterator<Item = Progress> {
        Self::all_without_partitions(world, at).map(|system| system.progress)
    }

    fn all_without_partitions(world: &'a QueueVsLog, at: Micros) -> impl Iterator<Item = Self> {
        let at = at.min(DURATION);
        let models = world.params.models.iter().zip(world.recordings().iter());
        models.map(move |(&model, recording)| {
            Self::without_partitions(&world.params, model, recording, reading_time(recording, at))
        })
    }

    fn without_partitions(
        params: &'a Params,
        model: Model,
        recording: &'a Recording,
        at: Micros,
    ) -> Self {
        let progress = Progress::new(params, model, recording, at);
        let mut system =
            Self { params, at, progress, receipts: Vec::new(), partitions: Vec::new(), recording };

        system.receipts = system.read_receipts();

        // The broker's counters lag by up to a reporting interval.
        system.progress.lost = system.with_fate(Fate::Lost).count() as u64;
        system.progress.dead_letters = system.with_fate(Fate::DeadLettered).count() as u64;
        system
    }

    fn with_partitions(mut self) -> Self {
        if self.model() == Model::Log {
            self.partitions = self.read_partitions();
        }
        self
    }

    /// Reads the same system at another time.
    pub fn as_of(&self, at: Micros) -> Self {
        Self::without_partitions(self.params, self.model(), self.recording, at).with_partitions()
    }

    pub fn model(&self) -> Model {
        self.progress.model
    }

    /// Returns the receipts with this fate.
    pub fn with_fate(&self, fate: Fate) -> impl Iterator<Item = &Receipt> {
        self.receipts.iter().filter(move |receipt| receipt.fate == fate)
    }

    /// Returns the first message that overtook an earlier one, and that earlier one.
    pub fn reordering(&self) -> Option<(usize, usize)> {
        self.receipts.iter().find_map(|receipt| match receipt.fate {
            Fate::Overtook(earlier) => Some((receipt.message, earlier)),
            _ => None,
        })
    }

    /// Returns when a replay was last requested.
    pub fn replay_requested_at(&self) -> Option<Micros> {
        let mut events = self.recording.events_until(self.at).iter();
        Some(events.rfind(|event| event.change == Change::Fault(FaultKind::Replay))?.at)
    }

    /// Returns when the messages were replayed, unless the workers hadn't finished any by then.
    pub fn replayed_at(&self) -> Option<Micros> {
        self.replay_requested_at().filter(|at| self.receipts.iter().any(|receipt| receipt.at < *at))
    }

    /// Returns whether a worker has been slowed down.
    pub fn is_slow(&self, worker: usize) -> bool {
        let node = Node { component: WORKER_ID, instance: worker };
        let faults = self.recording.active_faults(node, self.at);
        faults.iter().any(|fault| matches!(fault, FaultKind::Slow(_)))
    }

    pub fn activity(&self, worker: usize) -> Activity {
        let is_assigned = self.partitions.iter().any(|partition| partition.owner == Some(worker));

        if self.is_down(worker, self.at) {
            Activity::Crashed
        } else if self.at < self.joined_at(worker) {
            Activity::NotStarted
        } else if let Some(delivery) = self.in_progress().find(|other| other.worker == worker) {
            Activity::Processing(delivery.message)
        } else if self.model() == Model::Log && !is_assigned {
            Activity::Unassigned
        } else {
            Activity::Idle
        }
    }

    /// Returns the deliveries that workers are processing.
    pub fn in_progress(&self) -> impl Iterator<Item = &Delivery> {
        self.progress.deliveries.iter().filter(|delivery| delivery.status == Status::InProgress)
    }

    /// Returns the deliveries of one message so far.
    pub fn deliveries_of(&self, message: usize) -> impl Iterator<Item = &Delivery> {
        self.progress.deliveries.iter().filter(move |delivery| delivery.message == message)
    }

    /// Returns the messages in a queue, oldest first, including the hidden ones.
    pub fn queued(&self) -> Vec<usize> {
        self.sent().filter(|&message| !self.is_deleted(message)).collect()
    }

    /// Returns the delivery that a queue is hiding a message for, and when that will end.
    pub fn hiding(&self, message: usize) -> Option<(&Delivery, Micros)> {
        let latest = self.deliveries_of(message).max_by_key(|delivery| delivery.start)?;
        let until = latest.start.plus(self.params.timeout);
        (self.params.ack == Ack::After && self.at < until).then_some((latest, until))
    }

    /// Returns whether a partition has messages to process, and a crashed owner.
    pub fn awaits_crashed_owner(&self, partition: &Partition) -> bool {
        partition.next().is_some()
            && partition.owner.is_some_and(|owner| self.is_down(owner, self.at))
    }

    /// Returns whether a partition's next message is poison, and has already failed.
    pub fn is_poisoned(&self, partition: &Partition) -> bool {
        partition.next().is_some_and(|message| self.has_failed_as_poison(message))
    }

    /// Returns whether a partition can't advance, because of its owner or its next message.
    pub fn is_stuck(&self, partition: &Partition) -> bool {
        self.awaits_crashed_owner(partition)
            || self.is_poisoned(partition)
            || self.is_over_poll_limit(partition)
    }

    /// Returns the first message that is holding up its partition by outlasting the poll limit.
    pub fn stuck_on_poll_limit(&self) -> Option<usize> {
        let stuck = self.partitions.iter().filter(|partition| self.is_over_poll_limit(partition));
        stuck.filter_map(Partition::next).min()
    }

    /// Returns whether a partition's next message has had a worker evicted, and its latest attempt
    /// is also too slow.
    fn is_over_poll_limit(&self, partition: &Partition) -> bool {
        let Some(message) = partition.next() else { return false };
        let latest = self.deliveries_of(message).max_by_key(|delivery| delivery.start);
        self.params.ack == Ack::After
            && latest.is_some_and(|delivery| delivery.is_too_slow)
            && self.deliveries_of(message).any(|delivery| delivery.evicted_at.is_some())
    }

    /// Returns whether a worker is out of the consumer group until it finishes its message.
    fn is_evicted(&self, worker: usize) -> bool {
        self.in_progress()
            .any(|delivery| delivery.worker == worker && delivery.evicted_at.is_some())
    }

    /// Returns whether a message is poison, and an attempt has shown that.
    pub fn has_failed_as_poison(&self, message: usize) -> bool {
        self.deliveries_of(message)
            .any(|delivery| delivery.status == Status::Failed && !delivery.is_interrupted)
    }

    fn sent(&self) -> impl Iterator<Item = usize> {
        (0..self.params.messages).take_while(|&message| self.params.sent_at(message) <= self.at)
    }

    /// Returns when a worker joins. Only the last one can join after the start.
    fn joined_at(&self, worker: usize) -> Micros {
        self.params.join.filter(|_| worker + 1 == self.params.workers).unwrap_or_default()
    }

    /// Returns whether a worker was crashed at `at`.
    pub fn is_down(&self, worker: usize, at: Micros) -> bool {
        let node = Node { component: WORKER_ID, instance: worker };
        self.recording.active_faults(node, at).contains(&FaultKind::Crash)
    }

    /// Returns whether a queue has removed a message, by acknowledging or dropping it.
    fn is_deleted(&self, message: usize) -> bool {
        // The queue ignores an acknowledgment while it hides the message for a later delivery.
        let is_superseded = |delivery: &Delivery| {
            self.deliveries_of(message).any(|later| {
                let hidden = later.start..later.start.plus(self.params.timeout);
                later.start > delivery.start && hidden.contains(&delivery.end)
            })
        };
        let is_acknowledged = |delivery: &Delivery| {
            !matches!(delivery.status, Status::InProgress | Status::Failed)
                && !delivery.is_interrupted
                && !is_superseded(delivery)
        };

        let mut dropped = self.with_fate(Fate::Lost).chain(self.with_fate(Fate::DeadLettered));
        dropped.any(|receipt| receipt.message == message)
            || self.deliveries_of(message).any(is_acknowledged)
    }

    /// Returns whether a log is finished with a message. A replay rewinds every offset, so only a
    /// delivery that has started since then counts.
    fn is_committed(&self, message: usize) -> bool {
        let since = self.replay_requested_at().unwrap_or_default();
        self.deliveries_of(message).filter(|delivery| delivery.start >= since).any(|delivery| {
            let is_evicted = delivery.evicted_at.is_some();
            if self.params.ack == Ack::Before {
                return is_evicted || delivery.status != Status::InProgress;
            }

            let has_finished = !matches!(delivery.status, Status::InProgress | Status::Failed);
            let mut dead_letters = self.with_fate(Fate::DeadLettered);
            (has_finished && !delivery.is_interrupted && !is_evicted)
                || dead_letters
                    .any(|receipt| receipt.message == message && receipt.at > delivery.start)
        })
    }

    fn read_receipts(&self) -> Vec<Receipt> {
        let is_topic = self.model() == Model::Topic;
        let mut receipts = Vec::new();

        for delivery in &self.progress.deliveries {
            let Delivery { message, worker, end, status, .. } = *delivery;
            let fate = match status {
                Status::Processed => Fate::InOrder,
                Status::Overtook(earlier) => Fate::Overtook(earlier),
                Status::Duplicate => Fate::Duplicate,
                Status::Failed if is_topic || self.params.ack == Ack::Before => Fate::Lost,
                Status::Failed | Status::InProgress => continue,
            };
            let row = if is_topic { worker } else { message % self.params.orders };
            let worker = (fate != Fate::Lost).then_some(worker);
            let is_unacknowledged = delivery.is_unacknowledged();
            receipts.push(Receipt { message, row, fate, worker, at: end, is_unacknowledged });
        }

        for event in self.recording.report.events.iter().take_while(|event| event.at <= self.at) {
            if let Change::DeadLettered(request) = event.change
                && let Some(message) =
                    self.recording.traces.iter().position(|trace| trace.id == request)
            {
                let row = message % self.params.orders;
                receipts.push(Receipt {
                    message,
                    row,
                    fate: Fate::DeadLettered,
                    worker: None,
                    at: event.at,
                    is_unacknowledged: false,
                });
            }
        }

        if is_topic {
            receipts.extend((0..self.params.workers).flat_map(|worker| self.missed_by(worker)));
        }
        receipts.sort_by_key(|receipt| (receipt.at, receipt.message));
        receipts
    }

    /// Returns the messages that a topic dropped before delivering them, because a subscriber was
    /// down. They leave no trace.
    fn missed_by(&self, worker: usize) -> impl Iterator<Item = Receipt> {
        let crashes = self.recording.report.events.iter().filter(move |event| {
            event.node.instance == worker && event.change == Change::Fault(FaultKind::Crash)
        });

        self.sent().filter_map(move |message| {
            let sent = self.params.sent_at(message);
            let is_delivered = self.deliveries_of(message).any(|other| other.worker == worker);
            if is_delivered || sent < self.joined_at(worker) {
                return None;
            }

            let next_crash = crashes.clone().map(|event| event.at).find(|&crash| crash >= sent);
            let at = if self.is_down(worker, sent) { sent } else { next_crash? };
            (at <= self.at).then_some(Receipt {
                message,
                row: worker,
                fate: Fate::Lost,
                worker: None,
                at,
                is_unacknowledged: false,
            })
        })
    }

    fn read_partitions(&self) -> Vec<Partition> {
        let params = self.params;
        let mut partitions: Vec<Partition> = Vec::new();
        partitions.resize_with(params.topics * params.partitions, Partition::default);

        for message in 0..params.messages {
            let index = params.partition_of(message % params.orders);
            let Some(partition) = partitions.get_mut(index) else { continue };
            partition.final_length += 1;

            if params.sent_at(message) <= self.at {
                partition.messages.push(message);
            }

            if partition.next() == Some(message) && self.is_committed(message) {
                partition.offset += 1;
            }
        }

        for event in self.recording.report.events.iter().take_while(|event| event.at <= self.at) {
            if let Change::Assigned { topic, partition, .. } = event.change
                && let Some(partition) = partitions.get_mut(topic * params.partitions + partition)
                && partition.owner != Some(event.node.instance)
            {
                partition.moved_at = partition.owner.map(|_| event.at);
                partition.owner = Some(event.node.instance);
            }
        }

        // No event marks an eviction that leaves the group empty.
        for partition in &mut partitions {
            partition.owner.take_if(|owner| self.is_evicted(*owner));
        }
        partitions
    }
}

/// Returns the instant after `at`, because a worker would look idle just as one delivery ends and
/// the next starts. Returns `at` itself if that would show a fault or a recovery early.
fn reading_time(recording: &Recording, at: Micros) -> Micros {
    if recording.faults_at(at) == recording.faults_at(at.next()) { at.next() } else { at }
}
