//! Explains lost, repeated, and reordered writes, and other problems with data.

use hb_service_sim::{
    Ack, AuditedWrite, BrokerKind, ComponentId, ComponentKind, EdgeId, Failure, Operation,
    PartitionBy,
};
use hb_theory::Micros;

use super::{Cause, Scene, Traced, scene::ROOT};
use crate::{Action, CallAction, DatabaseAction, GroupAction, Topic, text::time};

impl Scene<'_> {
    /// Says why a write isn't in its database.
    pub fn loss(self, write: &AuditedWrite) -> Cause {
        let store = self.name(write.store);
        match write.lost {
            Some((id, _)) if id == write.store => {
                let clause =
                    format!("{store} failed over to a replica that hadn’t received the write yet");
                Cause::new(Topic::Durability, id, clause)
                    .try_at(id, Action::Database(DatabaseAction::ReplicateSynchronously))
            }
            Some((cache, _)) => {
                let name = self.name(cache);
                let clause = format!("{name} crashed before it had saved the write to {store}");
                Cause::new(Topic::WriteBehind, cache, clause)
            }
            None => {
                let clause = format!("it never reached {store}");
                match self.buffer(write.store).and_then(|cache| self.flush_delay(cache, write.at)) {
                    Some(cause) => cause.leading_to(&clause),
                    None => Cause::new(Topic::WriteBehind, write.store, clause),
                }
            }
        }
    }

    /// Says why nothing would repeat a failed call on this edge.
    pub fn best_effort(self, edge: EdgeId) -> Cause {
        let from = self.edge(edge).from;
        let name = self.name(from);
        let to = self.name(self.edge(edge).to);

        let policy = match self.group(edge) {
            Some((broker, _)) if broker.kind == BrokerKind::PubSub => {
                "is pub/sub, which delivers at most once"
            }
            Some((_, group)) if group.ack == Ack::Before => {
                "acknowledges before processing, so it delivers at most once"
            }
            Some((_, group)) if !group.consumer.fallback => {
                "dead-letters a message after one delivery, so it delivers at most once"
            }
            _ => {
                let clause = format!(
                    "{name} has a fallback on its call to {to}. If every attempt at that call had \
                     failed, the work would have been skipped for good"
                );
                return Cause::new(Topic::Fallbacks, from, clause);
            }
        };

        let is_durable =
            self.group(edge).is_some_and(|(broker, _)| broker.kind != BrokerKind::PubSub);
        Cause::new(Topic::Redelivery, from, format!("{name} {policy}"))
            .with_detail(&format!("if {to} had failed, the message would have been lost"))
            .or_try(self.on_group(edge, GroupAction::AcknowledgeAfter).filter(|_| is_durable))
    }
}

impl Traced<'_> {
    fn is_store(self, index: usize) -> bool {
        matches!(
            self.scene.kind(self.callee(index)),
            ComponentKind::Cache | ComponentKind::Database
        )
    }

    fn is_write(self, index: usize) -> bool {
        self.is_store(index) && self.span(index).operation.is_some_and(Operation::is_write)
    }

    /// Returns the component whose step made the request's first write, or else its last service.
    pub(super) fn writer(self) -> Option<ComponentId> {
        match self.spans().find(|&index| self.is_write(index)) {
            Some(write) => self.caller(write),
            None => self.last_service(),
        }
    }

    /// Returns the component whose step made the write that a store applied at some time.
    pub(super) fn writer_of(self, store: ComponentId, at: Micros) -> Option<ComponentId> {
        self.author(self.write_at(store, at, None)?)
    }

    /// Returns the component whose step made a write, which caches may have passed on.
    pub(super) fn author(self, write: usize) -> Option<ComponentId> {
        let mut callers = self.ancestry(write).filter_map(|index| self.caller(index));
        callers.find(|&id| self.scene.cache(id).is_none())
    }

    /// Returns the last of the reader's own services that the request called.
    fn last_service(self) -> Option<ComponentId> {
        let callees = self.spans().map(|index| self.callee(index));
        let mut own = callees.filter(|&id| !self.scene.is_external(id));
        own.rfind(|&id| self.scene.kind(id) == ComponentKind::Service)
    }

    /// Explains work that the request never attempted.
    pub(super) fn why_skipped(self) -> Option<Cause> {
        let audit = self.audit()?;
        let clause = if audit.stopped || audit.refused_by.is_some() {
            "a condition in this request’s steps ended it early"
        } else {
            "a step that this request needs was skipped or is missing"
        };

        let place = self.last_service().or(Some(self.callee(self.spans().next_back()?)));
        Some(Cause::new(Topic::Incomplete, place, clause.to_owned()))
    }

    /// Finds the job or the service that undid the request's write.
    pub(super) fn why_undone(self) -> Option<Cause> {
        let undo =
            self.spans().rfind(|&index| self.span(index).operation == Some(Operation::Undo))?;
        let mut callers = self.ancestry(undo).filter_map(|index| self.caller(index));

        if let Some(id) = callers.clone().find(|&id| self.scene.database(id).is_some()) {
            let name = self.scene.name(id);
            let clause =
                format!("the job of {name} found the row of a request that hadn’t failed for good");
            return Some(Cause::new(Topic::DualWrite, id, clause));
        }

        let id = callers.find(|&id| !self.scene.is_external(id))?;
        let clause = format!("{} ran an undo step for this request", self.scene.name(id));
        Some(Cause::new(Topic::DualWrite, id, clause))
    }

    /// Finds what turned the request down, although its key was free.
    pub(super) fn why_refused(self) -> Option<Cause> {
        let last_store_call = self.spans().rfind(|&index| self.is_store(index));
        let found_lock = last_store_call.filter(|&index| {
            let span = self.span(index);
            span.value > Some(0) || span.failure.is_some_and(Failure::is_refusal)
        });
        let Some(index) = found_lock else {
            let clause = "a condition in this request’s steps turned it down";
            return Some(Cause::new(Topic::Races, self.last_service(), clause.to_owned()));
        };

        let store = self.callee(index);
        let clause = format!(
            "an attempt that never finished had left a lock in {}, and the lock hadn’t expired",
            self.scene.name(store)
        );
        Some(Cause::new(Topic::DualWrite, store, clause))
    }

    /// Explains why the request was turned down after its own write had taken the key.
    pub(super) fn why_disowned(self) -> Option<Cause> {
        let write = self
            .spans()
            .find(|&index| self.is_write(index) && self.span(index).served.is_some())?;

        let mut calls = self.ancestry(write).filter(|&index| index != ROOT);
        let repeated = calls.find_map(|first| {
            let again = self.siblings(first).find(|&other| other > first)?;
            Some((first, again))
        });
        let Some((first, again)) = repeated else {
            let clause = "a condition after this request’s write turned it down";
            return Some(Cause::new(Topic::Races, self.caller(write), clause.to_owned()));
        };

        let mut cause = self.repetition(first, again)?;
        if self.span(again).idempotency_key.is_none() {
            let send_key = self.on_call(again, CallAction::SendKey);
            cause = cause.extend_root(", and that call has no idempotency key").or_try(send_key);
        }
        Some(cause.with_detail("the second attempt couldn’t recognize the first one’s write"))
    }

    /// Says who made the call `again` after the call `first`, and why.
    fn repetition(self, first: usize, again: usize) -> Option<Cause> {
        let scene = self.scene;
        let caller = self.caller(again)?;
        let from = scene.name(caller);
        let to = scene.name(self.callee(again));

        let origin = self.origin(first);
        let reason = match self.span(first).failure {
            _ if self.end(first) > self.span(again).start => {
                "while the first attempt was still running".to_owned()
            }
            Some(Failure::Timeout) => "after a timeout".to_owned(),
            Some(_) if self.span(origin).response_lost => "after a response was lost".to_owned(),
            Some(Failure::Reset | Failure::Canceled) => "after a crash".to_owned(),
            Some(_) => format!("after a later call to {} failed", scene.name(self.callee(origin))),
            None => "after it had succeeded".to_owned(),
        };

        let clause = match scene.kind(caller) {
            _ if self.span(again).hedge => format!("{from} hedged its call to {to}"),
            _ if self.span(again).attempt > 1 => {
                format!("{from} retried its call to {to} {reason}")
            }
            ComponentKind::Broker => format!("{from} redelivered the message to {to} {reason}"),
            ComponentKind::Database => format!("the job of {from} called {to} again {reason}"),
            _ => format!("{from} has a fan-out on its call to {to}"),
        };
        Some(Cause::new(Topic::Idempotency, caller, clause))
    }

    /// Explains why a store applied the request's write at both of two times.
    pub(super) fn why_repeated(self, store: ComponentId, times: [Micros; 2]) -> Option<Cause> {
        let scene = self.scene;
        let [first_at, second_at] = times;
        let first_write = self.write_at(store, first_at, None)?;
        let second_write = self.write_at(store, second_at, Some(first_write))?;
        let (first, again) = self.fork(first_write, second_write)?;
        let effect = format!("this request changed {} twice", scene.name(store));

        if self.span(first).edge != self.span(again).edge {
            let caller = self.caller(again)?;
            let name = scene.name(caller);
            let clause = if scene.defers(caller) {
                format!("two consumers of {name} each made the change")
            } else {
                format!("two different steps of {name} each lead to a write to the same table")
            };
            return Some(Cause::new(Topic::Idempotency, caller, clause).leading_to(&effect));
        }

        // One call was repeated, so say why an idempotency key didn't make that harmless.
        let cause = self.repetition(first, again)?;
        let send_key = self.on_call(again, CallAction::SendKey);
        let key = self.span(first_write).idempotency_key;
        let cause = if key.is_none() {
            cause.extend_root(", and that call has no idempotency key").or_try(send_key)
        } else if key != self.span(second_write).idempotency_key {
            let note = ", and a later step made a new idempotency key for each attempt";
            cause.extend_root(note).or_try(send_key)
        } else {
            let cache = scene.buffer(store)?;
            let name = scene.name(cache);
            let note = format!(", and only {name} had seen its idempotency key, in memory");
            cause.extend_root(&note).about(Topic::WriteBehind).fixed_at(cache)
        };
        Some(cause.leading_to(&effect))
    }

    /// Among the writes toward a store that were running at some time, returns the first to finish.
    fn write_at(self, store: ComponentId, at: Micros, except: Option<usize>) -> Option<usize> {
        let writes = self
            .spans()
            .filter(|&index| self.is_write(index) && self.scene.reaches(self.callee(index), store));
        let running = writes.filter(|&index| {
            let span = self.span(index);
            Some(index) != except
                && span.served.is_some_and(|served| served <= at)
                && span.finished.is_none_or(|finished| finished >= at)
        });
        running.min_by_key(|&index| self.span(index).finished.unwrap_or(Micros::END))
    }

    /// Returns the two children of the spans' closest common ancestor that lead to them, in order.
    fn fork(self, left: usize, right: usize) -> Option<(usize, usize)> {
        let branch = |own: usize, other: usize| {
            let is_shared = |index: usize| self.ancestry(other).any(|ancestor| ancestor == index);
            self.ancestry(own).take_while(|&index| !is_shared(index)).last()
        };

        let left_branch = branch(left, right)?;
        let right_branch = branch(right, left)?;
        Some((left_branch.min(right_branch), left_branch.max(right_branch)))
    }

    /// Among a span and its ancestors, returns the call with the most attempts or deliveries.
    fn most_repeated(self, index: usize) -> Option<usize> {
        self.ancestry(index).max_by_key(|&call| self.siblings(call).count())
    }

    /// Finds the caller that repeated its call the most.
    pub(super) fn why_persistent(self, callee: ComponentId) -> Option<Cause> {
        let last_failure = self
            .spans()
            .rfind(|&index| self.callee(index) == callee && self.span(index).failure.is_some())?;
        let repeated = self.most_repeated(last_failure)?;
        let caller = self.caller(repeated)?;

        let attempts = self.siblings(repeated).count();
        let first = self.siblings(repeated).next()?;
        let last = self.siblings(repeated).next_back()?;
        let elapsed = time(self.span(last).start.minus(self.span(first).start));

        let from = self.scene.name(caller);
        let to = self.scene.name(self.callee(repeated));
        let clause = format!(
            "{from} made {attempts} attempts to call {to} in {elapsed}, with too little backoff \
             between them"
        );
        Some(Cause::new(Topic::Retries, caller, clause))
    }

    /// Finds the call or the delivery that was repeated the most on the way to a service.
    pub(super) fn why_rerun(self, service: ComponentId) -> Option<Cause> {
        let last = self.spans().rfind(|&index| self.callee(index) == service)?;
        let mut attempts = self.siblings(self.most_repeated(last)?);
        let first = attempts.next()?;
        let again = attempts.next()?;
        let cause = self.repetition(first, again)?;

        let overlaps = self.end(first) > self.span(again).start && !self.span(again).hedge;
        Some(match self.scene.group(self.span(again).edge?).filter(|_| overlaps) {
            Some((_, group)) => cause.about(Topic::Redelivery).extend_root(&format!(
                ", because its visibility timeout of {} is shorter than the work takes",
                group.visibility_timeout
            )),
            None => cause.about(Topic::Retries),
        })
    }

    /// Finds what let a later request's write reach a store before this one's.
    pub(super) fn why_reordered(self, store: ComponentId) -> Option<Cause> {
        let write =
            self.spans().rfind(|&index| self.callee(index) == store && self.is_write(index))?;
        if let Some(cause) = self.ancestry(write).find_map(|index| self.unordered_delivery(index)) {
            return Some(cause);
        }

        let abandoned = self.ancestry(write).find(|&index| self.span(index).failure.is_some())?;
        let caller = self.caller(abandoned)?;
        let clause = format!(
            "{} stopped waiting for an attempt of request A and moved on, but the attempt was \
             still running",
            self.scene.name(caller)
        );
        Some(Cause::new(Topic::Ordering, caller, clause))
    }

    /// Finds the delivery or the retry that brought an outdated write to a store at some time.
    pub(super) fn why_overtaken(self, store: ComponentId, at: Micros) -> Option<Cause> {
        let write = self.write_at(store, at, None)?;
        if let Some(cause) = self.ancestry(write).find_map(|index| self.unordered_delivery(index)) {
            return Some(cause);
        }

        let retry = self.ancestry(write).filter(|&index| self.span(index).attempt > 1).last()?;
        let caller = self.caller(retry)?;
        let clause = format!(
            "{} was still retrying a write after a newer one had succeeded",
            self.scene.name(caller)
        );
        let advice = "when only the latest value matters, retry briefly or not at all";
        Some(Cause::new(Topic::Ordering, caller, clause).with_detail(advice))
    }

    /// Blames a span's caller, if it's a job or a broker that doesn't keep a key's work in order.
    fn unordered_delivery(self, index: usize) -> Option<Cause> {
        let scene = self.scene;
        let caller = self.caller(index)?;
        let is_job = scene.database(caller).is_some();

        let reason = if is_job && scene.kind(self.callee(index)) == ComponentKind::Service {
            "has a job that calls a service for all of its rows at once. Only a job that \
             publishes to a broker keeps them in order"
        } else {
            let (broker, _) = scene.group(self.span(index).edge?)?;
            match (broker.kind, broker.partition_by) {
                (BrokerKind::Log { .. }, PartitionBy::Key) => return None,
                (BrokerKind::Log { .. }, _) => {
                    "spreads each key’s messages over its partitions, which run independently"
                }
                _ => "doesn’t keep messages in order",
            }
        };
        Some(Cause::new(Topic::Ordering, caller, format!("{} {reason}", scene.name(caller))))
    }
}
