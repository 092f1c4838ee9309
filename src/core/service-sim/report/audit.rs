//! What each request really read, stored, and ran, regardless of what its client was told.

use hb_theory::Micros;

use super::{ComponentId, EdgeId, Failure, RequestId};
use crate::Distribution;

/// One client request and everything that it caused, including after its response.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct Audit {
    /// The ID of the request.
    pub id: RequestId,
    /// The index of its traffic source.
    pub source: usize,
    /// The client that sent it.
    pub client: ComponentId,
    /// The index of the client's endpoint.
    pub endpoint: usize,
    /// The key that the workload chose for it.
    pub key: u64,
    /// The session that it belongs to. A request that is sent without one gets its own.
    pub session: u64,
    /// When it was sent.
    pub start: Micros,
    /// When it succeeded or failed, unless it's still in flight.
    pub end: Option<Micros>,
    /// Why it failed.
    pub failure: Option<Failure>,
    /// Whether its response relied on a fallback.
    pub degraded: bool,
    /// Whether its response relied on an endpoint that ended early at a `stop-unless` step.
    pub stopped: bool,
    /// The last read of each key that its response was built from, in order of store and key. A
    /// cached response includes the reads that produced it. Abandoned attempts don't count.
    pub reads: Vec<AuditedRead>,
    /// Every write that was applied for it, in order, including duplicates.
    pub writes: Vec<AuditedWrite>,
    /// Every service endpoint that ran all of its steps for it before the caller gave up, in order.
    pub work: Vec<AuditedWork>,
    /// Every `compute` step that finished for it, in order.
    pub computed: Vec<AuditedCompute>,
    /// How many of its attempts failed, for each callee that had any failures.
    pub failed_calls: Vec<(ComponentId, u32)>,
    /// The callee of each hedge that was sent for it.
    pub hedges: Vec<ComponentId>,
    /// Whether it left work to a broker's consumers or to a periodic job.
    pub deferred: bool,
    /// How many of those messages and rows are still waiting to be processed.
    pub backlog: u32,
    /// The consumer that turned its message down, with `stop-unless` or a conditional write.
    pub refused_by: Option<EdgeId>,
    /// The first broker that dropped its message, and when.
    pub dropped: Option<(ComponentId, Micros)>,
}

impl Audit {
    /// Returns whether the client got a successful response.
    pub fn succeeded(&self) -> bool {
        self.acknowledged_at().is_some()
    }

    /// Returns when the request succeeded, if it did.
    pub fn acknowledged_at(&self) -> Option<Micros> {
        self.end.filter(|_| self.failure.is_none())
    }

    /// Returns how long the request took to succeed, if it did.
    pub fn latency(&self) -> Option<Micros> {
        Some(self.acknowledged_at()?.minus(self.start))
    }
}

/// A value that a response was built from.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct AuditedRead {
    /// The database that owns the key.
    pub store: ComponentId,
    /// The index of the table. The main table is 0.
    pub table: u8,
    /// The cache or database that the step asked.
    pub via: ComponentId,
    /// The key that was read.
    pub key: u64,
    /// The value that the read returned.
    pub value: u32,
    /// The [version](AuditedWrite::version), or 0 if the key was never written.
    pub version: u32,
    /// The first request acknowledged before this one started whose write the value lacks, even if
    /// a consumer made that write later.
    pub missed: Option<RequestId>,
    /// The same, among the requests of this session.
    pub missed_own: Option<RequestId>,
    /// The time from the acknowledgment of `missed` to the start of this request, or 0.
    pub staleness: Micros,
}

/// A write that a database or a write-behind cache applied.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct AuditedWrite {
    /// The database that owns the key.
    pub store: ComponentId,
    /// The index of the table. The main table is 0.
    pub table: u8,
    /// The key that was written.
    pub key: u64,
    /// Identifies the step that made it. Retries and redeliveries of a step have the same value.
    pub step: u32,
    /// The new value.
    pub value: u32,
    /// The value that it replaced.
    pub old_value: u32,
    /// A number that increases with every write in the run.
    pub version: u32,
    /// When it was applied.
    pub at: Micros,
    /// When it reached the database, unless it never did or a failover rolled it back.
    pub durable_at: Option<Micros>,
    /// If it was applied out of order, the request whose write it replaced: one that started after
    /// this request was acknowledged.
    pub overwrote: Option<RequestId>,
    /// The request whose write it replaced, if that was newer than the value it had read.
    pub unseen: Option<RequestId>,
    /// The database that rolled it back or the cache that crashed with it, and when.
    pub lost: Option<(ComponentId, Micros)>,
    /// Whether an `undo` step or a transaction reversed it.
    pub undone: bool,
    /// A call on the way to it that ignores failures: one with a fallback, or a delivery that is
    /// never repeated.
    pub best_effort: Option<EdgeId>,
}

impl AuditedWrite {
    /// Returns whether it was neither lost nor undone. It may not be durable yet.
    pub const fn is_kept(&self) -> bool {
        self.lost.is_none() && !self.undone
    }
}

/// A `compute` step that finished.
#[derive(Clone, Copy, Debug, PartialEq)]
pub struct AuditedCompute {
    /// When it finished.
    pub at: Micros,
    /// The step's duration setting, which identifies the task that it performs.
    pub duration: Distribution,
    /// As for [`AuditedWrite::best_effort`].
    pub best_effort: Option<EdgeId>,
}

/// A complete run of a service's endpoint.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct AuditedWork {
    /// The service that ran the endpoint.
    pub service: ComponentId,
    /// The index of the endpoint.
    pub endpoint: usize,
    /// When it finished.
    pub at: Micros,
    /// As for [`AuditedWrite::best_effort`].
    pub best_effort: Option<EdgeId>,
}
