//! A primary, its replicas, and the log between them.
//!
//! Only the primary's rows are stored. A replica sees them with its unapplied writes undone.

use std::{
    collections::{BTreeMap, VecDeque},
    ops::Range,
};

use hb_theory::Micros;

use crate::{
    ComponentId, Failure, Node,
    data::Record,
    engine::{Context, JobId, Request},
};

/// A write in the replication log.
#[derive(Clone, Copy, Debug)]
struct LogEntry {
    /// When it can reach the replicas.
    due: Micros,
    request: Request,
    /// The record to restore if a failover loses the write.
    replaced: Record,
}

impl LogEntry {
    fn row(&self) -> u64 {
        self.replaced.table.row(self.request.key)
    }
}

/// A synchronous write that is waiting for a replica.
#[derive(Clone, Copy, Debug)]
struct Waiter {
    /// How many writes a replica must have applied.
    needed: usize,
    job: JobId,
    record: Record,
}

/// The replication state of one shard.
#[derive(Clone, Debug)]
pub(super) struct Shard {
    pub primary: Node,
    /// When to replace the primary, if it's down.
    pub failover_at: Option<Micros>,
    /// What a fault adds to the lag of asynchronous replicas.
    pub lag: Micros,
    /// While no replica is up, when synchronous writes stop waiting for one.
    alone_at: Option<Micros>,
    /// When each crashed replica will be replaced.
    rebuilds: BTreeMap<Node, Micros>,
    /// How many writes each replica has applied.
    replicas: BTreeMap<Node, usize>,
    /// The writes that some replica hasn't applied.
    log: VecDeque<LogEntry>,
    /// The position of the first write in `log`.
    start: usize,
    /// What each write in `log` replaced, by row and position.
    undo: BTreeMap<(u64, usize), Record>,
    /// The unacknowledged synchronous writes, oldest first.
    waiting: VecDeque<Waiter>,
}

impl Shard {
    /// Creates a shard whose primary is the first of `instances`.
    pub fn new(component: ComponentId, instances: Range<usize>) -> Self {
        let node = |instance| Node { component, instance };
        Self {
            primary: node(instances.start),
            failover_at: None,
            lag: Micros::ZERO,
            alone_at: None,
            rebuilds: BTreeMap::new(),
            replicas: instances.skip(1).map(|instance| (node(instance), 0)).collect(),
            log: VecDeque::new(),
            start: 0,
            undo: BTreeMap::new(),
            waiting: VecDeque::new(),
        }
    }

    /// Returns how many writes the slowest replica lacks.
    pub fn backlog(&self) -> usize {
        self.log.len()
    }

    pub fn live_replicas(&self, cx: &Context) -> impl Iterator<Item = Node> {
        self.replicas.keys().copied().filter(|&node| cx.is_up(node))
    }

    /// Returns an instance's version of a row, if it's behind the primary's.
    pub fn outdated(&self, node: Node, row: u64) -> Option<Record> {
        let unapplied = (row, *self.replicas.get(&node)?)..(row, usize::MAX);
        self.undo.range(unapplied).next().map(|(_, &record)| record)
    }

    /// Logs a write, which the replicas can apply at `due`.
    pub fn append(&mut self, due: Micros, request: Request, replaced: Record) {
        let entry = LogEntry { due, request, replaced };
        self.undo.insert((entry.row(), self.start + self.log.len()), replaced);
        self.log.push_back(entry);
    }

    /// Replaces crashed replicas, and gives up waiting for them in the meantime, as a managed
    /// database does. Sets the timer `token` for whatever is still to come.
    pub fn watch_replicas(&mut self, cx: &mut Context, grace: Micros, rebuild: Micros, token: u64) {
        if !cx.is_up(self.primary) {
            return;
        }

        let component = self.primary.component;
        let after = |cx: &mut Context, delay| {
            cx.set_timer(component, delay, token);
            cx.now().plus(delay)
        };

        self.rebuilds.retain(|&node, _| cx.is_crashed(node));
        for &node in self.replicas.keys() {
            if !cx.is_crashed(node) {
                continue;
            }
            let rebuilt_at = *self.rebuilds.entry(node).or_insert_with(|| after(cx, rebuild));
            if rebuilt_at <= cx.now() {
                self.rebuilds.remove(&node);
                cx.replace(node);
            }
        }

        if self.replicas.is_empty() || self.live_replicas(cx).next().is_some() {
            self.alone_at = None;
        } else if self.alone_at.is_none() {
            self.alone_at = Some(after(cx, grace));
        }
    }

    /// Responds to a job once the log so far is replicated.
    pub fn respond_when_replicated(&mut self, cx: &mut Context, job: JobId, record: Record) {
        let needed = self.start + self.log.len();
        self.waiting.push_back(Waiter { needed, job, record });
        self.replicate(cx);
    }

    /// Applies the writes that are due, on every replica that is up.
    pub fn replicate(&mut self, cx: &mut Context) {
        if !cx.is_up(self.primary) {
            return;
        }

        for (_, applied) in self.replicas.iter_mut().filter(|(node, _)| cx.is_up(**node)) {
            let unapplied = self.log.range(*applied - self.start..);
            *applied += unapplied.take_while(|entry| entry.due <= cx.now()).count();
        }

        // Acknowledge the synchronous writes that a replica has, or that have stopped waiting.
        while let Some(&Waiter { needed, job, record }) = self.waiting.front()
            && (self.replicas.values().any(|&applied| applied >= needed)
                || self.alone_at.is_some_and(|at| at <= cx.now()))
        {
            self.waiting.pop_front();
            cx.respond(job, Ok(record.into()));
        }

        // Forget the writes that every replica has.
        while self.replicas.values().all(|&applied| applied > self.start)
            && let Some(entry) = self.log.pop_front()
        {
            self.undo.remove(&(entry.row(), self.start));
            self.start += 1;
        }
    }

    /// Promotes the most up-to-date live replica, if there is one. Returns the writes that it
    /// lacks, newest first, each with the record to restore.
    pub fn fail_over(&mut self, cx: &mut Context) -> Option<Vec<(Request, Record)>> {
        let live = self.replicas.iter().filter(|(node, _)| cx.is_up(**node));
        let (&successor, &end) = live.max_by_key(|&(_, &applied)| applied)?;

        // The old primary becomes a replica, and no replica keeps writes that the successor lacks.
        self.replicas.remove(&successor);
        self.replicas.insert(self.primary, end);
        self.primary = successor;
        self.failover_at = None;
        self.alone_at = Some(cx.now());
        for applied in self.replicas.values_mut() {
            *applied = end.min(*applied);
        }

        for waiter in self.waiting.drain(..) {
            cx.respond(waiter.job, Err(Failure::Reset));
        }

        let mut lost = Vec::new();
        for (index, entry) in self.log.drain(end - self.start..).enumerate().rev() {
            self.undo.remove(&(entry.row(), end + index));
            lost.push((entry.request, entry.replaced));
        }
        Some(lost)
    }
}
