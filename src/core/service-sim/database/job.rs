//! The rows that a periodic job has yet to process.

use std::{collections::BTreeMap, ops::RangeInclusive};

use hb_theory::Micros;

use super::PeriodicJob;
use crate::{
    EdgeId, Node, RequestId,
    data::{Operation, pair},
    engine::{Context, Request},
};

/// Identifies a row. Rows are ordered by key, and then oldest first.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
struct RowId {
    key: u64,
    /// The version of the write that inserted it.
    version: u32,
}

impl RowId {
    /// Returns the range that covers all of a key's rows.
    fn all(key: u64) -> RangeInclusive<Self> {
        let first = Self { key, version: 0 };
        let last = Self { key, version: u32::MAX };
        first..=last
    }
}

/// A row that is waiting for its call to succeed.
#[derive(Clone, Copy, Debug)]
struct Row {
    /// The call to make for it.
    request: Request,
    /// When it is old enough to process.
    due: Micros,
    in_flight: bool,
}

/// The state of a [`PeriodicJob`] during a run.
#[derive(Clone, Debug)]
pub(super) struct JobState {
    pub every: Micros,
    /// Whether a timer is set for the next scan. There is none while the table is empty.
    pub is_scheduled: bool,
    edge: EdgeId,
    min_age: Micros,
    /// Whether the callee is a broker.
    is_relay: bool,
    idempotent: bool,
    rows: BTreeMap<RowId, Row>,
    /// The row of each call in flight, by token.
    calls: BTreeMap<u64, RowId>,
    /// Tokens start at a different multiple of 2^48 for each edge, so jobs never share one.
    last_token: u64,
}

impl JobState {
    /// Creates a job with no rows. `commit_time` is how long a write takes to commit after it's
    /// applied.
    pub fn new(config: &PeriodicJob, edge: EdgeId, is_relay: bool, commit_time: Micros) -> Self {
        Self {
            every: config.every,
            is_scheduled: false,
            edge,
            min_age: config.min_age.max(commit_time),
            is_relay,
            idempotent: config.run.idempotency_key,
            rows: BTreeMap::new(),
            calls: BTreeMap::new(),
            last_token: (edge.0 as u64) << 48,
        }
    }

    pub fn len(&self) -> usize {
        self.rows.len()
    }

    /// Adds the row of a write, which produced `version`.
    pub fn insert(&mut self, cx: &mut Context, write: &Request, version: u32) {
        let row_key = self.idempotent.then(|| pair(version.into(), write.key));
        let request = Request {
            operation: if self.is_relay { Operation::Publish } else { Operation::Read },
            idempotency_key: write.idempotency_key.or(row_key),
            record: None,
            effort: Request::FULL_EFFORT,
            ..write.branch(self.edge, 0)
        };
        let row = Row { request, due: cx.now().plus(self.min_age), in_flight: false };

        let replaced = self.rows.insert(RowId { key: write.key, version }, row);
        if replaced.is_none() {
            cx.audit(|auditor, _| auditor.defer(write.id, 1));
        }
    }

    /// Removes the row that `write` inserted.
    pub fn roll_back(&mut self, cx: &mut Context, write: &Request, version: u32) {
        let id = RowId { key: write.key, version };
        if self.rows.contains_key(&id) {
            self.remove(cx, id);
        } else {
            // Rolling back its deletion restores a row under that deletion's version.
            self.remove_all(cx, write.key, write.id);
        }
    }

    fn remove(&mut self, cx: &mut Context, id: RowId) {
        if let Some(row) = self.rows.remove(&id) {
            cx.audit(|auditor, _| auditor.defer(row.request.id, -1));
        }
    }

    /// Removes the rows that a request inserted for a key.
    pub fn remove_all(&mut self, cx: &mut Context, key: u64, request: RequestId) {
        let rows = self.rows.range(RowId::all(key));
        cx.charge_scan(rows.clone().count());

        let own = rows.filter(|(_, row)| row.request.id == request).map(|(&id, _)| id);
        for id in own.collect::<Vec<_>>() {
            self.remove(cx, id);
        }
    }

    /// Starts a call for each row that is due. `primary` returns the instance that has a key.
    pub fn scan(&mut self, cx: &mut Context, primary: impl Fn(u64) -> Node) {
        cx.charge_scan(self.rows.len());

        let mut ids: Vec<_> = self.rows.keys().copied().collect();
        if self.is_relay {
            // A relay keeps each key's rows in order, so it starts only the oldest.
            ids.dedup_by_key(|id| id.key);
        }

        for id in ids {
            self.start(cx, id, primary(id.key));
        }
    }

    /// Makes a row's call, if the row is due and has no call in flight.
    fn start(&mut self, cx: &mut Context, id: RowId, from: Node) {
        if let Some(row) = self.rows.get_mut(&id)
            && !row.in_flight
            && row.due <= cx.now()
            && cx.is_up(from)
        {
            row.in_flight = true;
            self.last_token += 1;
            self.calls.insert(self.last_token, id);
            cx.spawn(from, self.edge, None, row.request, self.last_token);
        }
    }

    /// Ends a call, if it's this job's. A row whose call failed waits for the next scan.
    pub fn completed(
        &mut self,
        cx: &mut Context,
        token: u64,
        succeeded: bool,
        primary: impl Fn(u64) -> Node,
    ) {
        let Some(id) = self.calls.remove(&token) else { return };
        // The row may have been deleted or rolled back during the call.
        let Some(row) = self.rows.get_mut(&id) else { return };
        row.in_flight = false;
        if !succeeded {
            return;
        }

        self.remove(cx, id);
        if self.is_relay
            && let Some((&next, _)) = self.rows.range(RowId::all(id.key)).next()
        {
            self.start(cx, next, primary(id.key));
        }
    }
}
