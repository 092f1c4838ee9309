//! Builds an [`Audit`] of each request: what it read and wrote, and whether its reads were stale.
//!
//! A read can miss a write that a consumer makes much later, so requests are checked when the run
//! ends. A run that outgrows [`limits::AUDIT`] checks its oldest requests early and forgets them.

use std::collections::{BTreeSet, VecDeque};

use hb_theory::Micros;

use super::{
    Operation, Record, anomalies,
    lineage::Lineages,
    staleness::{self, Earlier},
};
use crate::{
    Anomalies, AnomalyKind, Audit, AuditedWrite, ComponentId, RequestId,
    engine::{Context, Reply, Request},
    limits,
};

/// One version of a key.
#[derive(Clone, Copy, Debug)]
struct Version {
    /// The request that wrote it.
    writer: RequestId,
    /// Its index in that request's writes, or `None` if it's the result of an undo.
    write: Option<usize>,
    /// The number of the version that it replaced.
    parent: u32,
    /// The number of the version whose database write made this one durable. A write-behind cache
    /// flushes only a key's latest version, which covers the ones before it.
    saved_with: Option<u32>,
}

/// A record of the requests, reads, and writes in a run.
#[derive(Clone, Debug, Default)]
pub(crate) struct Auditor {
    pub lineages: Lineages,
    /// The requests that haven't been forgotten, in order of ID.
    requests: Vec<Audit>,
    forgotten_requests: u64,
    /// Consecutive versions, by [`Record::version`].
    versions: VecDeque<Version>,
    forgotten_versions: u32,
    earlier: Earlier,
    /// The number of requests, reads, writes, and other entries that are remembered.
    size: usize,
}

impl Auditor {
    /// Records that a client sent a request.
    pub fn start(&mut self, now: Micros, request: &Request, client: ComponentId, endpoint: usize) {
        self.size += 1;
        self.requests.push(Audit {
            id: request.id,
            source: request.source,
            client,
            endpoint,
            key: request.key,
            session: request.session,
            start: now,
            ..Audit::default()
        });
    }

    /// Returns every request's audit, or `None` if some were forgotten.
    pub fn audits(&self) -> Option<&[Audit]> {
        (self.forgotten_requests == 0).then_some(&self.requests)
    }

    /// Returns a request's audit, unless it was forgotten.
    fn request(&mut self, id: RequestId) -> Option<&mut Audit> {
        let index = id.0.checked_sub(self.forgotten_requests)?;
        self.requests.get_mut(usize::try_from(index).ok()?)
    }

    /// Changes a request's audit, unless it was forgotten.
    #[inline]
    pub fn update(&mut self, id: RequestId, change: impl FnOnce(&mut Audit)) {
        if let Some(audit) = self.request(id) {
            let before = size(audit);
            change(audit);
            self.size += size(audit) - before;
        }
    }

    /// Returns a version, unless it was forgotten or is the initial version, 0.
    fn version(&mut self, number: u32) -> Option<&mut Version> {
        let index = number.checked_sub(self.forgotten_versions)?.checked_sub(1)?;
        self.versions.get_mut(index as usize)
    }

    /// Records a client's response. Returns the number of lineage nodes visited, which counts
    /// toward the simulation's work limit.
    pub fn finish(&mut self, now: Micros, id: RequestId, reply: &Reply) -> usize {
        // A failed request has no reads, and is neither degraded nor stopped.
        let response = reply.unwrap_or_default();
        let (reads, visited) = self.lineages.reads(response.lineage);
        self.update(id, |audit| {
            audit.end = Some(now);
            audit.failure = reply.err();
            audit.degraded = response.degraded;
            audit.stopped = response.stopped;
            audit.reads = reads;
        });
        visited
    }

    /// Records that an attempt to call `callee` was duplicated by a hedge.
    pub fn hedge(&mut self, id: RequestId, callee: ComponentId) {
        self.update(id, |audit| audit.hedges.push(callee));
    }

    /// Records a failed attempt to call `callee`.
    pub fn fail(&mut self, id: RequestId, callee: ComponentId) {
        self.update(id, |audit| {
            match audit.failed_calls.iter_mut().find(|(known, _)| *known == callee) {
                Some((_, count)) => *count += 1,
                None => audit.failed_calls.push((callee, 1)),
            }
        });
    }

    /// Records that a consumer group or a periodic job has `change` more items for a request.
    pub fn defer(&mut self, id: RequestId, change: i32) {
        self.update(id, |audit| {
            audit.deferred = true;
            audit.backlog = audit.backlog.saturating_add_signed(change);
        });
    }

    /// Records that a database or a write-behind cache replaced `old` with `new`.
    pub fn write(&mut self, now: Micros, request: &Request, old: Record, new: Record) {
        let old_writer = self.version(old.version).map(|version| version.writer);
        let replaced = old_writer.filter(|&id| id != request.id);
        let replaced_start = replaced.and_then(|id| Some(self.request(id)?.start));
        let is_outdated = |read: Record| read.table == old.table && read.version < old.version;
        let is_blind =
            request.operation == Operation::Write && request.record.is_some_and(is_outdated);

        let mut write = None;
        self.update(request.id, |audit| {
            if request.operation == Operation::Undo {
                for reversed in reversed_writes(audit, request.key, new) {
                    reversed.undone = true;
                }
                return;
            }

            // A delayed write can replace one that was issued after it had been acknowledged.
            let is_late = audit.acknowledged_at().is_some_and(|at| Some(at) < replaced_start);
            write = Some(audit.writes.len());
            audit.writes.push(AuditedWrite {
                store: new.table.store(),
                table: new.table.index,
                key: request.key,
                step: request.path,
                value: new.value,
                old_value: old.value,
                version: new.version,
                at: now,
                durable_at: None,
                overwrote: replaced.filter(|_| is_late),
                unseen: replaced.filter(|_| is_blind),
                lost: None,
                undone: false,
                best_effort: request.best_effort(),
            });
        });

        let version = Version { writer: request.id, write, parent: old.version, saved_with: None };
        self.versions.push_back(version);
    }

    /// Records that a database made `record` durable, along with its unsaved ancestors.
    pub fn save(&mut self, now: Micros, record: Record) {
        self.resave(record, None, Some(record.version), |write| {
            write.durable_at = Some(now);
            write.lost = None;
        });
    }

    /// Records that a failover lost what `request` had saved, which undoes [`Self::save`].
    pub fn roll_back(&mut self, now: Micros, request: &Request, record: Record) {
        self.resave(record, Some(record.version), None, |write| {
            write.durable_at = None;
            write.lost = Some((write.store, now));
        });
        if request.operation == Operation::Undo {
            self.update(request.id, |audit| {
                for reversed in reversed_writes(audit, request.key, record) {
                    reversed.undone = false;
                }
            });
        }
    }

    /// Records that a write-behind cache lost `record` and its unsaved ancestors. A write-back that
    /// is in flight can still save some of them.
    pub fn lose(&mut self, now: Micros, cache: ComponentId, record: Record) {
        self.resave(record, None, None, |write| _ = write.lost.get_or_insert((cache, now)));
    }

    /// Changes `record` and its ancestors, for as long as they were saved with the version `from`.
    fn resave(
        &mut self,
        record: Record,
        from: Option<u32>,
        to: Option<u32>,
        change: impl Fn(&mut AuditedWrite),
    ) {
        let mut next = record.version;
        while let Some(version) = self.version(next).filter(|version| version.saved_with == from) {
            version.saved_with = to;
            let Version { writer, write, parent, .. } = *version;
            if let Some((audit, index)) = self.request(writer).zip(write) {
                change(&mut audit.writes[index]);
            }
            next = parent;
        }
    }

    /// Looks for anomalies in the oldest `count` requests.
    fn check(&mut self, count: usize, active: &BTreeSet<RequestId>, found: &mut Anomalies) {
        let checked = staleness::mark(&mut self.requests, &self.earlier);
        if checked.stale_reads {
            found.mark_checked(AnomalyKind::StaleRead);
        }
        if checked.read_your_writes {
            found.mark_checked(AnomalyKind::ReadYourWrites);
        }

        anomalies::find(&self.requests[..count], active, found);
    }

    /// Drops the oldest `count` requests, and the oldest versions that they wrote.
    fn forget(&mut self, count: usize) {
        self.earlier.remember(&self.requests[..count]);
        self.size -= self.requests.drain(..count).map(|audit| size(&audit)).sum::<usize>();
        self.forgotten_requests += count as u64;

        while let Some(oldest) = self.versions.front()
            && oldest.writer.0 < self.forgotten_requests
        {
            self.versions.pop_front();
            self.forgotten_versions = self.forgotten_versions.saturating_add(1);
        }
    }
}

/// Returns how many entries an audit counts toward [`limits::AUDIT`].
fn size(audit: &Audit) -> usize {
    1 + audit.reads.len() + audit.writes.len() + audit.work.len() + audit.computed.len()
}

/// Returns the writes that the undo with the result `record` reversed.
fn reversed_writes(
    audit: &mut Audit,
    key: u64,
    record: Record,
) -> impl Iterator<Item = &mut AuditedWrite> {
    let row = (record.table.store(), record.table.index, key);
    audit.writes.iter_mut().filter(move |write| (write.store, write.table, write.key) == row)
}

impl Context {
    /// Checks and forgets the older half of the requests, if the audit is too large.
    #[inline]
    pub fn trim_audit(&mut self) {
        let Some(auditor) = &self.auditor else { return };
        if auditor.size.max(auditor.versions.len()) > limits::AUDIT {
            let count = auditor.requests.len().div_ceil(2);
            self.check_oldest(count);
            self.audit(|auditor, _| auditor.forget(count));
        }
    }

    /// Adds the anomalies of all of the audit's requests to the report.
    pub fn check_audit(&mut self) {
        if let Some(auditor) = &self.auditor {
            let count = auditor.requests.len();
            self.check_oldest(count);
        }
    }

    /// Adds the anomalies of the oldest `count` requests to the report.
    fn check_oldest(&mut self, count: usize) {
        if let Some(auditor) = &mut self.auditor {
            let active = self.jobs.values().map(|job| job.request.id).collect();
            auditor.check(count, &active, &mut self.report.anomalies);
        }
    }
}
