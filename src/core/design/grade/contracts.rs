//! Compares what clients were told with what their requests really read, stored, and ran.

use std::{
    cell::LazyCell,
    collections::{BTreeMap, BTreeSet},
    ops::Range,
};

use hb_service_sim::{Audit, AuditedRead, AuditedWrite, ComponentId, EdgeId, Failure, RequestId};
use hb_theory::Micros;

use super::{
    claims::Claim,
    diagnosis::{Cause, Inquiry, Problem},
    run::FinishedRun,
    table::{TableId, all_writes, durable_writes, reads, writes},
};
use crate::{
    Check, Topic,
    text::{count, time},
    walk::component_of,
};

/// A durable write, and the request that made it.
#[derive(Clone, Copy)]
struct Update<'a> {
    write: &'a AuditedWrite,
    request: &'a Audit,
}

/// The updates to one table, by key and version.
type History<'a> = BTreeMap<(u64, u32), Update<'a>>;

/// One time that a piece of work finished for a request.
struct Completion {
    at: Micros,
    /// A call on the way to the work whose failures are ignored.
    best_effort: Option<EdgeId>,
}

impl<'a> FinishedRun<'a> {
    /// Finds the requests that violate a data check. If the design lacks a component that the check
    /// names, they all do.
    pub fn violations(&self, check: &Check, requests: &[&'a Audit]) -> Vec<Problem<'a>> {
        self.apply_check(check, requests).unwrap_or_else(|| {
            let clause = "the design lacks a component that this requirement checks";
            let cause = Cause::new(Topic::Incomplete, None, clause.to_owned());
            check_each(requests, |request| Some(Problem::new(&[request], cause.clone())))
        })
    }

    /// Returns a check's violations, or `None` if it names an unknown component.
    fn apply_check(&self, check: &Check, requests: &[&'a Audit]) -> Option<Vec<Problem<'a>>> {
        Some(match check {
            Check::Reads { store, keys, staleness, own_writes, read_only, .. } => {
                let table = self.main_table(store)?;
                check_each(requests, |request| {
                    if *read_only && let Some(problem) = self.unwanted_write(request, table) {
                        return Some(problem);
                    }
                    self.bad_read(request, table, *keys, *staleness, *own_writes)
                })
            }
            Check::Stored { store, keys, within, unless_taken, .. } => {
                let table = self.main_table(store)?;
                let mut problems = check_each_success(requests, |request| {
                    if *unless_taken && Claim::of(request, table) == Claim::Refused {
                        return None;
                    }
                    self.bad_write(request, table, *keys, *within)
                });

                // Where requests may fail, a failed one's hold can rightly cause a refusal.
                if *unless_taken && !self.conditions.is_data_only() {
                    problems.extend(self.false_refusals(requests, table));
                }
                problems
            }
            Check::Recorded { store, effect, both_ways, .. } => {
                let record = self.main_table(store)?;
                let effect = self.main_table(effect)?;
                check_each(requests, |request| match self.unmatched(request, effect, record) {
                    None if *both_ways => self.unmatched(request, record, effect),
                    unrecorded => unrecorded,
                })
            }
            Check::SavedIfCopied(store) => {
                let table = self.main_table(store)?;
                check_each(requests, |request| self.unsaved_original(request, table))
            }
            Check::LeavesAlone(store) => {
                let table = self.main_table(store)?;
                check_each(requests, |request| self.unwanted_write(request, table))
            }
            Check::AllOrNothing(store) => {
                let table = self.main_table(store)?;
                check_each(requests, |request| self.stranded_write(request, table))
            }
            Check::Converges(store) => self.outdated_reads(requests, self.main_table(store)?),
            Check::ClaimedOnce(store) => self.double_claims(requests, self.main_table(store)?),
            Check::AppliedOnce(store) => duplicates(requests, self.main_table(store)?),
            Check::NoDuplicates => {
                check_each(requests, |request| self.duplicate_in_any_table(request))
            }
            Check::NoLostUpdates(store) => self.lost_updates(requests, self.main_table(store)?),
            Check::AddsUp(store) => {
                let table = self.main_table(store)?;
                let mut problems = duplicates(requests, table);
                problems.extend(self.lost_updates(requests, table));
                problems
            }
            Check::InOrder(store) => {
                let table = self.main_table(store)?;
                check_each(requests, |request| self.reordering(request, table))
            }
            Check::NoStaleWrites { store, margin } => {
                self.stale_writes(requests, self.main_table(store)?, *margin)
            }
            Check::WrittenAfter { store, work, .. } => {
                let table = self.main_table(store)?;
                check_each(requests, |request| self.early_write(request, table, work))
            }
            Check::FanOut(rule) => self.undelivered(requests, self.main_table(&rule.store)?, rule),
            Check::Runs { work, within } => {
                check_each_success(requests, |request| self.missing_work(request, work, *within))
            }
            Check::FailedCalls { to, at_most } => {
                let callee = self.scene.report.topology.component(to)?;
                check_each(requests, |request| self.excess_calls(request, callee, *at_most))
            }
            Check::Repeats { work, at_most } => {
                check_each(requests, |request| self.repeated_work(request, work, *at_most))
            }
            Check::Latency { .. } | Check::Availability { .. } | Check::Cost(_) => Vec::new(),
        })
    }

    /// Finds acknowledged work that one failure would have lost, although none happened just then.
    pub fn exposures(&self, check: &Check, requests: &[&'a Audit]) -> Vec<Problem<'a>> {
        check_each_success(requests, |request| match check {
            Check::Stored { store, best_effort: false, .. } => {
                // An unknown database has already been reported as a violation.
                let table = self.main_table(store)?;
                let paths = writes(request, table).map(|write| write.best_effort);
                self.buffered_write(request, table)
                    .or_else(|| self.buffered_job(request))
                    .or_else(|| self.ignored_call(request, paths))
            }
            Check::FanOut(_) => {
                let copies = request.writes.iter().filter(|write| write.key != request.key);
                let table = TableId::of_write(copies.clone().next()?);
                let paths = copies.map(|write| write.best_effort);
                self.buffered_write(request, table).or_else(|| self.ignored_call(request, paths))
            }
            Check::Runs { work, .. } => {
                let completions = self.completions(request, work).into_iter();
                let paths = completions.map(|done| done.best_effort);
                self.buffered_job(request).or_else(|| self.ignored_call(request, paths))
            }
            _ => None,
        })
    }

    fn main_table(&self, database: &str) -> Option<TableId> {
        self.scene.report.topology.component(database).map(TableId::main)
    }

    /// Finds a key that a request responded without reading, or whose value was too old.
    fn bad_read(
        &self,
        request: &'a Audit,
        table: TableId,
        keys: Option<u32>,
        staleness: Option<Micros>,
        own_writes: bool,
    ) -> Option<Problem<'a>> {
        // Availability can count a conflict as a response, so it must not excuse a read.
        let responded = request.succeeded() || request.failure.is_some_and(Failure::is_refusal);
        if !responded {
            return None;
        }

        key_range(request, keys).find_map(|key| {
            let Some(read) = reads(request, table).find(|read| read.key == key) else {
                return Some(self.skipped_read(request, table, key));
            };

            let is_too_stale = staleness.is_some_and(|limit| read.staleness > limit);
            let missed_own = read.missed_own.filter(|_| own_writes);
            let missed = missed_own.or(read.missed.filter(|_| is_too_stale))?;
            self.stale_read(request, read, missed, staleness)
        })
    }

    /// Describes a request that responded without reading one of its keys.
    fn skipped_read(&self, request: &'a Audit, table: TableId, key: u64) -> Problem<'a> {
        let key = self.scene.key(key);
        let store = self.scene.name(table.store);
        let clause = format!("this request finished without reading {key} from {store}");

        let cause = Cause::new(Topic::Incomplete, table.store, clause);
        let inquiry = if request.degraded { Inquiry::Hidden } else { Inquiry::Skipped };
        Problem::new(&[request], cause).then(inquiry).with_outcome("missing data")
    }

    /// Finds a change by a request that should leave a table alone.
    fn unwanted_write(&self, request: &'a Audit, table: TableId) -> Option<Problem<'a>> {
        let write = writes(request, table).next()?;
        let key = self.scene.key(write.key);
        let store = self.scene.name(table.store);
        let clause =
            format!("this request changed {key} in {store}, which it should have left alone");

        let problem = Problem::new(&[request], Cause::new(Topic::Incomplete, table.store, clause));
        Some(problem.then(Inquiry::WriterOf(table.store, write.at)).with_outcome("not read-only"))
    }

    /// Finds a change that remains although its request failed.
    fn stranded_write(&self, request: &'a Audit, table: TableId) -> Option<Problem<'a>> {
        request.failure?;
        let key = self.scene.key(durable_writes(request, table).next()?.key);
        let store = self.scene.name(table.store);
        let clause = format!(
            "this request changed {key} in {store}, but a later step failed, so its client got \
             an error. Move the later steps to an outbox, or undo the change"
        );

        let problem = Problem::new(&[request], Cause::new(Topic::DualWrite, None, clause));
        Some(problem.then(Inquiry::Writer))
    }

    /// Collects a table's updates from every request in the run.
    fn history(&self, table: TableId) -> History<'a> {
        let all = self.scene.audits.iter().flat_map(|request| updates(request, table));
        all.map(|update| ((update.write.key, update.write.version), update)).collect()
    }

    /// Finds reads that lack a saved write, even one that was never acknowledged.
    fn outdated_reads(&self, requests: &[&'a Audit], table: TableId) -> Vec<Problem<'a>> {
        let history = self.history(table);
        check_each(requests, |request| {
            reads(request, table).find_map(|read| self.outdated_read(request, read, &history))
        })
    }

    /// Finds a newer value than a read returned that was saved before its request started.
    fn outdated_read(
        &self,
        request: &'a Audit,
        read: &AuditedRead,
        history: &History<'a>,
    ) -> Option<Problem<'a>> {
        let newer = history.range((read.key, read.version + 1)..=(read.key, u32::MAX));
        let missed = newer.map(|(_, update)| update).find(|update| {
            update.write.value != read.value && update.write.durable_at < Some(request.start)
        })?;

        let key = self.scene.key(read.key);
        let cache = self.scene.name(read.via);
        let clause = format!(
            "request A changed {key}, but nothing removed the old value from {cache}, so B \
             still got it. Unless a write’s invalidation arrives, a cache serves an entry \
             until it expires"
        );
        let cause = Cause::new(Topic::Invalidation, read.via, clause);
        Some(Problem::new(&[missed.request, request], cause))
    }

    /// Describes a read that missed the write of the request `missed`.
    pub(super) fn stale_read(
        &self,
        request: &'a Audit,
        read: &AuditedRead,
        missed: RequestId,
        limit: Option<Micros>,
    ) -> Option<Problem<'a>> {
        let writer = self.scene.audit(missed)?;
        // A write that was lost is a matter for the requirement that it be stored.
        let write = writes(writer, TableId::of_read(read))
            .find(|write| write.key == read.key && write.is_kept())?;

        let gap = request.start.minus(writer.end?).rounded();
        let key = self.scene.key(read.key);
        let clause = format!(
            "request A wrote to {key}. Request B started {gap} after that was acknowledged, but \
             didn’t see the change"
        );
        let cause = Cause::new(Topic::Incomplete, read.via, clause);

        let inquiry = if write.at < request.start {
            // Without a limit, only a client's own writes are checked, and those must show at once.
            let limit = limit.unwrap_or(Micros::ZERO);
            Inquiry::Stale { store: read.store, via: read.via, limit }
        } else {
            Inquiry::Late(read.store)
        };
        Some(Problem::new(&[writer, request], cause).then(inquiry).with_outcome("out of date"))
    }

    /// Finds a write outside a request's keys, or one of its keys that wasn't stored in time.
    pub(super) fn bad_write(
        &self,
        request: &'a Audit,
        table: TableId,
        keys: Option<u32>,
        within: Option<Micros>,
    ) -> Option<Problem<'a>> {
        let mut keys = key_range(request, keys);
        if let Some(stray) = writes(request, table).find(|write| !keys.contains(&write.key)) {
            let key = self.scene.key(stray.key);
            let clause =
                format!("this request also changed {key}, which it should have left alone");
            let cause = Cause::new(Topic::Incomplete, table.store, clause);
            let problem =
                Problem::new(&[request], cause).then(Inquiry::WriterOf(table.store, stray.at));
            return Some(problem.with_outcome("stored in the wrong place"));
        }

        keys.find_map(|key| self.unstored_key(request, table, key, within))
    }

    /// Checks that an acknowledged request's write to one key became durable in time.
    fn unstored_key(
        &self,
        request: &'a Audit,
        table: TableId,
        key: u64,
        within: Option<Micros>,
    ) -> Option<Problem<'a>> {
        let mut attempts = writes(request, table).filter(|write| write.key == key);
        let stored_at = attempts.clone().filter_map(|write| write.durable_at).min();
        let subject = || format!("its write to {}", self.scene.name(table.store));

        if stored_at.is_some() {
            let problem = self.overdue(request, stored_at, within, table.store, subject)?;
            return Some(problem.with_outcome("stored too late"));
        }

        if let Some(write) = attempts.next() {
            let cause = self.scene.loss(write).introduced_by("this write was acknowledged, but ");
            let outcome = if write.lost.is_some() { "lost" } else { "never stored" };
            return Some(Problem::new(&[request], cause).with_outcome(outcome));
        }

        if all_writes(request, table).any(|write| write.undone) {
            let clause =
                format!("this request was acknowledged, but an undo step reversed {}", subject());
            let problem = Problem::new(&[request], Cause::new(Topic::DualWrite, None, clause));
            return Some(problem.then(Inquiry::Undone).with_outcome("undone"));
        }

        let problem = self.overdue(request, None, within, table.store, subject)?;
        Some(problem.with_outcome("never stored"))
    }

    /// Finds a change to one table that has no counterpart in another.
    fn unmatched(
        &self,
        request: &'a Audit,
        changed: TableId,
        other: TableId,
    ) -> Option<Problem<'a>> {
        let has_changed = |table| durable_writes(request, table).next().is_some();
        if !has_changed(changed) || has_changed(other) {
            return None;
        }

        let changed_name = self.scene.name(changed.store);
        let other_name = self.scene.name(other.store);
        let dual_write =
            |clause| Problem::new(&[request], Cause::new(Topic::DualWrite, None, clause));
        Some(match all_writes(request, other).next() {
            Some(write) if write.undone => {
                let clause = format!(
                    "this request changed {changed_name}, but an undo step reversed its change to \
                     {other_name}"
                );
                dual_write(clause).then(Inquiry::Undone)
            }
            Some(write) => {
                let prefix =
                    format!("this request changed both {changed_name} and {other_name}, but ");
                Problem::new(&[request], self.scene.loss(write).introduced_by(&prefix))
            }
            None => {
                let clause = format!(
                    "this request changed {changed_name} but not {other_name}, and nothing \
                     finished or undid it"
                );
                dual_write(clause).then(Inquiry::Abandoned(other.store))
            }
        })
    }

    /// Finds a copy under another key whose original isn't in its table.
    fn unsaved_original(&self, request: &'a Audit, table: TableId) -> Option<Problem<'a>> {
        let mut kept = request.writes.iter().filter(|write| write.is_kept());
        let copy = kept.find(|write| write.key != request.key && write.durable_at.is_some())?;
        self.unmatched(request, TableId::of_write(copy), table)
    }

    /// Finds a row of any table that a request added to twice.
    fn duplicate_in_any_table(&self, request: &'a Audit) -> Option<Problem<'a>> {
        // A second row for a job only repeats the job's call, whose own writes are checked here.
        let kept = request.writes.iter().filter(|write| write.is_kept() && !self.is_for_job(write));
        duplicate(request, kept)
    }

    /// Returns whether a write added a row for a job to process, as in an outbox.
    fn is_for_job(&self, write: &AuditedWrite) -> bool {
        self.scene.table(write).is_some_and(|table| table.job.is_some())
    }

    /// Finds a row for a job that was only in a write-behind cache after the response.
    fn buffered_job(&self, request: &'a Audit) -> Option<Problem<'a>> {
        let row = request.writes.iter().find(|write| self.is_for_job(write))?;
        self.buffered_write(request, TableId::of_write(row))
    }

    /// Finds a write that was only in a write-behind cache for a while after the response.
    fn buffered_write(&self, request: &'a Audit, table: TableId) -> Option<Problem<'a>> {
        let write = durable_writes(request, table).min_by_key(|write| write.durable_at)?;
        let exposed = write.durable_at?.minus(write.at.max(request.end?));
        if exposed == Micros::ZERO {
            return None;
        }

        let clause = format!(
            "this write was acknowledged, but spent {} only in a write-behind cache, where a \
             crash would have lost it",
            time(exposed)
        );
        let cause = Cause::new(Topic::WriteBehind, self.scene.buffer(table.store), clause);
        Some(Problem::new(&[request], cause))
    }

    /// Finds work that was done only through calls whose failures are ignored. `paths` has that
    /// call, if there was one, for each time that the work was done.
    fn ignored_call(
        &self,
        request: &'a Audit,
        paths: impl Iterator<Item = Option<EdgeId>>,
    ) -> Option<Problem<'a>> {
        // `None` sorts first, so one reliable path is enough.
        let call = paths.min().flatten()?;

        let prefix = "this request was acknowledged and its work got done, but ";
        Some(Problem::new(&[request], self.scene.best_effort(call).introduced_by(prefix)))
    }

    /// Checks that an acknowledged request's work was done in time.
    fn missing_work(
        &self,
        request: &'a Audit,
        work: &str,
        within: Option<Micros>,
    ) -> Option<Problem<'a>> {
        // A task can run anywhere, so it has no service.
        let service = self.scene.report.topology.component(component_of(work));
        let subject = || match service {
            Some(service) => format!("its call to {}", self.scene.name(service)),
            None => format!("the “{work}” step"),
        };

        let done_at = self.first_completion(request, work);
        self.overdue(request, done_at, within, service.unwrap_or(request.client), subject)
    }

    /// Finds a write that didn't wait for the work that it records.
    fn early_write(&self, request: &'a Audit, table: TableId, work: &str) -> Option<Problem<'a>> {
        let write = writes(request, table).next()?;
        if self.first_completion(request, work).is_some_and(|done_at| done_at <= write.at) {
            return None;
        }

        let store = self.scene.name(table.store);
        let clause = format!(
            "this request wrote to the main table of {store} before “{work}” had succeeded. A \
             record of work that is still pending belongs in a table of its own"
        );
        let cause = Cause::new(Topic::DualWrite, table.store, clause);
        Some(Problem::new(&[request], cause).then(Inquiry::Writer))
    }

    /// Lists each time that a task, `service`, or `service.endpoint` finished for a request.
    fn completions(&self, request: &Audit, work: &str) -> Vec<Completion> {
        if let Some(task) = self.tasks.get(work) {
            let done = request.computed.iter().filter(|step| step.duration == *task);
            return done
                .map(|step| Completion { at: step.at, best_effort: step.best_effort })
                .collect();
        }

        let endpoint = work.split_once('.').map(|(_, endpoint)| endpoint);
        let done = request.work.iter().filter(|done| {
            let service = self.scene.info(done.service);
            service.name == component_of(work)
                && endpoint.is_none_or(|name| name == service.endpoints[done.endpoint])
        });
        done.map(|done| Completion { at: done.at, best_effort: done.best_effort }).collect()
    }

    fn first_completion(&self, request: &Audit, work: &str) -> Option<Micros> {
        self.completions(request, work).first().map(|done| done.at)
    }

    /// Finds more than `limit` failed calls to a service on behalf of one request.
    fn excess_calls(
        &self,
        request: &'a Audit,
        callee: ComponentId,
        limit: u32,
    ) -> Option<Problem<'a>> {
        let &(_, calls) =
            request.failed_calls.iter().find(|&&(id, calls)| id == callee && calls > limit)?;

        let calls = count(calls as usize, "failed call");
        let clause = format!("this one request made {calls} to {}", self.scene.name(callee));
        let cause = Cause::new(Topic::Retries, callee, clause);
        Some(Problem::new(&[request], cause).then(Inquiry::Persistent(callee)))
    }

    /// Finds work that ran more than `limit` times for one request.
    fn repeated_work(&self, request: &'a Audit, work: &str, limit: usize) -> Option<Problem<'a>> {
        // The slower of two hedged attempts is canceled, but the service has already started it.
        let service = self.scene.report.topology.component(component_of(work));
        let hedges = request.hedges.iter().filter(|&&callee| Some(callee) == service).count();

        let times = self.completions(request, work).len() + hedges;
        if times <= limit {
            return None;
        }

        let subject =
            service.map_or_else(|| format!("the “{work}” step"), |id| self.scene.name(id));
        let clause = format!("{subject} ran {} for this one request", count(times, "time"));
        if hedges > 0 {
            let clause = format!(
                "a hedge was sent while the first call was still running, so {clause}. Hedge \
                 only the slowest few percent of calls"
            );
            return Some(Problem::new(&[request], Cause::new(Topic::Retries, service, clause)));
        }

        let problem = Problem::new(&[request], Cause::new(Topic::Retries, service, clause));
        Some(problem.then(service.map_or(Inquiry::Closed, Inquiry::Rerun)))
    }

    /// Finds updates that didn't add to the value that the previous one had stored.
    fn lost_updates(&self, requests: &[&'a Audit], table: TableId) -> Vec<Problem<'a>> {
        let undone_keys: BTreeSet<u64> = requests
            .iter()
            .flat_map(|&request| all_writes(request, table))
            .filter(|write| write.undone)
            .map(|write| write.key)
            .collect();

        let mut covered: Vec<_> =
            requests.iter().flat_map(|&request| updates(request, table)).collect();
        covered.sort_by_key(|update| (update.write.key, update.write.version));

        let history = LazyCell::new(|| self.history(table));
        let mut problems = Vec::new();
        for (&old, &new) in covered.iter().zip(covered.iter().skip(1)) {
            if old.write.key != new.write.key || old.request.id == new.request.id {
                continue;
            }

            // An undo lowers a value, so the next write can repeat one.
            let has_undo = undone_keys.contains(&new.write.key);
            let previous_value = if has_undo { new.write.old_value } else { old.write.value };
            if new.write.value <= previous_value {
                problems.push(self.lost_update(old, new, &history));
            }
        }
        problems
    }

    /// Describes how the change that `old` made to a key was missing after `new`.
    fn lost_update(&self, old: Update<'a>, new: Update<'a>, history: &History<'a>) -> Problem<'a> {
        let key = self.scene.key(old.write.key);

        // The requirement may not cover the request that did the damage.
        let versions = (old.write.key, old.write.version)..(new.write.key, new.write.version);
        let mut between = history.range(versions).map(|(_, update)| update).skip(1);
        let overwrite = between.find(|update| update.write.value <= update.write.old_value);
        if let Some(overwrite) = overwrite {
            let clause = format!("request A overwrote {key}, which erased what B had added");
            let cause = Cause::new(Topic::Races, None, clause);
            let problem = Problem::new(&[overwrite.request, old.request], cause);
            return problem.then(Inquiry::WriterOf(old.write.store, overwrite.write.at));
        }

        let clause = format!(
            "request B’s write to {key} wasn’t based on request A’s, so it replaced A’s change \
             instead of adding to it. An atomic increment keeps both"
        );
        let cause = Cause::new(Topic::Races, None, clause);
        Problem::new(&[old.request, new.request], cause).then(Inquiry::Writer)
    }

    /// Finds a write that replaced the write of a later request.
    fn reordering(&self, request: &'a Audit, table: TableId) -> Option<Problem<'a>> {
        let later = writes(request, table).find_map(|write| write.overwrote)?;
        let later = self.scene.audit(later)?;

        let store = self.scene.name(table.store);
        let clause = format!(
            "request A was acknowledged before B started, but its write reached {store} after B’s"
        );
        let cause = Cause::new(Topic::Ordering, table.store, clause);
        Some(Problem::new(&[request, later], cause).then(Inquiry::Reordered(table.store)))
    }

    /// Finds writes that replaced those of requests that started more than `margin` later.
    fn stale_writes(
        &self,
        requests: &[&'a Audit],
        table: TableId,
        margin: Micros,
    ) -> Vec<Problem<'a>> {
        let history = self.history(table);
        let find = |Update { write, request }: Update<'a>| {
            // Only a write that took this long can be that far behind.
            if write.at.minus(request.start) <= margin {
                return None;
            }

            let (_, replaced) =
                history.range((write.key, 0)..(write.key, write.version)).next_back()?;
            let gap = replaced.request.start.minus(request.start);
            (gap > margin).then(|| {
                let clause =
                    format!("request A started {} before B, but its write replaced B’s", time(gap));
                let cause = Cause::new(Topic::Ordering, table.store, clause);
                Problem::new(&[request, replaced.request], cause)
                    .then(Inquiry::Overtaken(table.store, write.at))
            })
        };
        check_each(requests, |request| updates(request, table).find_map(find))
    }

    /// Checks that something that a successful request promised was done in time.
    fn overdue(
        &self,
        request: &'a Audit,
        done_at: Option<Micros>,
        within: Option<Micros>,
        component: ComponentId,
        subject: impl Fn() -> String,
    ) -> Option<Problem<'a>> {
        let delay = done_at.zip(request.end).map(|(at, response)| at.minus(response));
        let outcome = match delay {
            Some(delay) if within.is_none_or(|limit| delay <= limit) => return None,
            Some(delay) => format!("took another {}", time(delay)),
            None => "hadn’t succeeded by the end of the run".to_owned(),
        };

        let clause = format!("this request was acknowledged, but {} {outcome}", subject());
        let cause = Cause::new(Topic::Incomplete, component, clause);
        let inquiry =
            if done_at.is_some() { Inquiry::Late(component) } else { Inquiry::Missing(component) };
        Some(Problem::new(&[request], cause).then(inquiry))
    }
}

/// Collects the problem that `find` reports for each request.
fn check_each<'a>(
    requests: &[&'a Audit],
    find: impl Fn(&'a Audit) -> Option<Problem<'a>>,
) -> Vec<Problem<'a>> {
    requests.iter().copied().filter_map(find).collect()
}

/// Collects the problem that `find` reports for each request that succeeded.
fn check_each_success<'a>(
    requests: &[&'a Audit],
    find: impl Fn(&'a Audit) -> Option<Problem<'a>>,
) -> Vec<Problem<'a>> {
    requests.iter().copied().filter(|request| request.succeeded()).filter_map(find).collect()
}

/// Returns the consecutive keys that start at a request's own. By default, there is only one.
fn key_range(request: &Audit, keys: Option<u32>) -> Range<u64> {
    request.key..request.key.saturating_add(keys.unwrap_or(1).into())
}

fn updates(request: &Audit, table: TableId) -> impl Iterator<Item = Update<'_>> {
    durable_writes(request, table).map(move |write| Update { write, request })
}

/// Finds the requests that added to a row of a table twice.
fn duplicates<'a>(requests: &[&'a Audit], table: TableId) -> Vec<Problem<'a>> {
    check_each(requests, |request| duplicate(request, durable_writes(request, table)))
}

/// Finds two writes by one request that each added to the same row.
fn duplicate<'a>(
    request: &'a Audit,
    writes: impl Iterator<Item = &'a AuditedWrite>,
) -> Option<Problem<'a>> {
    if request.writes.len() <= 1 {
        return None;
    }

    let mut latest_by_row = BTreeMap::new();
    for write in writes {
        let earlier = latest_by_row.insert((TableId::of_write(write), write.key), write);
        if let Some(earlier) = earlier
            && earlier.value != write.value
        {
            let inquiry = Inquiry::Repeated(write.store, [earlier.at, write.at]);
            return Some(Problem::open(&[request], inquiry));
        }
    }
    None
}
