//! The changes that an explanation can recommend.
//!
//! Each one can be made to a design. That is how the grader knows that a design doesn't have it
//! yet, and how the tests know that it helps.

use hb_service_sim::{
    Ack, Broker, BrokerKind, Cache, Call, ConsumerGroup, Database, Design, Invalidation,
    LimitScope, LimiterConfig, ReadRouting, Replication, RetryConfig, Service, Sharding, Step,
    WritePolicy,
};
use hb_theory::Micros;
use serde::{Deserialize, Serialize};

use crate::{
    Rules, SectionLink,
    walk::{self, component_of},
};

// The advice leaves the numbers to the reader. These are reasonable first tries.

/// The concurrent calls that a new bulkhead allows.
const BULKHEAD: u32 = 2;
/// The messages in a batch.
const BATCH: u32 = 100;
/// The prefetch of a new consumer group, in messages.
const PREFETCH: u32 = 4;
/// The factor by which a prefetch is raised.
const PREFETCH_GROWTH: u32 = 4;
/// The factor by which a cache is enlarged.
const CACHE_GROWTH: usize = 4;
/// The attempts of a call that gets retries.
const ATTEMPTS: u32 = 9;
/// The shortest initial backoff of a call that gets retries or more attempts.
const BACKOFF: Micros = Micros::from_millis(20);
/// The delay of a new write-behind cache, and the longest redelivery delay.
const SHORT_DELAY: Micros = Micros::from_millis(200);
/// The longest session timeout of a consumer group that rebalances sooner.
const SESSION_TIMEOUT: Micros = Micros::from_secs(1);

/// A recommended change to a design.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Remedy {
    /// The name of the component to change.
    pub component: String,
    /// What to change.
    pub action: Action,
    /// The recommendation, as a sentence.
    pub advice: String,
}

/// A change to one component.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "kebab-case")]
pub enum Action {
    /// Adds instances to a service or a cache.
    AddInstances,
    /// Limits each of a service's tenants to at most this many requests per second, unless they
    /// already have limits of their own.
    LimitTenants(u32),
    /// Changes a database.
    Database(DatabaseAction),
    /// Changes a cache.
    Cache(CacheAction),
    /// Changes the broker's consumer group with this index.
    Group(usize, GroupAction),
    /// Changes the call with this index among all of the design's calls.
    Call(usize, CallAction),
}

/// A change to a database.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "kebab-case")]
pub enum DatabaseAction {
    /// Adds shards.
    AddShards,
    /// Shards by hash instead of by range.
    HashKeys,
    /// Moves reads from the primary to at least this many replicas.
    ReadFromReplicas(usize),
    /// Adds to the replicas that serve reads.
    AddReplicas,
    /// Promotes a replica as soon as possible.
    FailOver,
    /// Makes writes wait for the replicas.
    ReplicateSynchronously,
    /// Sends reads through a new cache.
    CacheReads,
    /// Sends writes through a new write-behind cache.
    MergeWrites,
}

/// A change to a cache.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "kebab-case")]
pub enum CacheAction {
    /// Makes room for more entries.
    Enlarge,
    /// Limits the TTL to at most this.
    Expire(Micros),
    /// Makes concurrent misses share a fetch.
    Coalesce,
    /// Lets callers go to the origin while it's down.
    FailOpen,
    /// Makes a cache-aside cache reject fills that started before a write.
    UseLeases,
}

/// A change to a consumer group.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "kebab-case")]
pub enum GroupAction {
    /// Processes a log's messages in batches.
    Batch,
    /// Lowers the prefetch to this many messages.
    LowerPrefetch(u32),
    /// Raises the prefetch.
    RaisePrefetch,
    /// Acknowledges after processing.
    AcknowledgeAfter,
    /// Shortens the wait after a failed delivery.
    RedeliverSooner,
    /// Shortens the session timeout.
    RebalanceSooner,
}

/// A change to a call.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "kebab-case")]
pub enum CallAction {
    /// Adds retries, and an idempotency key unless the call is a read.
    Retry,
    /// Adds attempts to its retries, and makes sure that they back off.
    RetryLonger,
    /// Adds an idempotency key.
    SendKey,
    /// Adds a bulkhead.
    AddBulkhead,
    /// Moves it behind a new queue.
    Defer,
    /// Removes a write that fans out.
    StopPushing,
}

impl Action {
    /// Returns a copy of a design with this change to a component, or `None` if there is no such
    /// component. If the design already has the change, the result is `None` or an equal design.
    pub(crate) fn apply(self, component: &str, design: &Design) -> Option<Design> {
        let mut design = design.clone();
        let mut services = design.services.iter_mut();
        let service = services.find(|service| service.name == component);
        let cache = design.caches.iter_mut().find(|cache| cache.name == component);

        match self {
            Self::AddInstances => {
                let instances = match service {
                    Some(service) => &mut service.instances,
                    None => &mut cache?.instances,
                };
                *instances *= 2;
            }
            Self::LimitTenants(per_second) => limit_tenants(service?, per_second)?,
            Self::Database(action) => action.apply(component, &mut design)?,
            Self::Cache(action) => action.apply(cache?),
            Self::Group(index, action) => {
                let broker = design.brokers.iter_mut().find(|broker| broker.name == component)?;
                action.apply(broker.kind, broker.groups.get_mut(index)?);
            }
            Self::Call(index, action) => action.apply(component, index, &mut design)?,
        }
        Some(design)
    }

    /// Recommends the change, as a clause. `name` is the component, and `callee` is what its call
    /// or its consumer group leads to.
    pub(crate) fn advice(self, name: &str, callee: &str) -> String {
        match self {
            Self::AddInstances => format!("add instances to {name}"),
            Self::LimitTenants(_) => format!("give each tenant its own rate limit at {name}"),
            Self::Database(action) => action.advice(name),
            Self::Cache(action) => action.advice(name),
            Self::Group(_, action) => action.advice(name, callee),
            Self::Call(_, action) => action.advice(name, callee),
        }
    }

    /// Returns the section that teaches the change.
    pub const fn link(self) -> SectionLink {
        let (title, section) = match self {
            Self::AddInstances => ("Sizing the servers", "one-server-to-many-regions#fleet-size"),
            Self::LimitTenants(_) => ("Rate limiting", "retries-and-idempotency#limits"),
            Self::Database(action) => action.link(),
            Self::Cache(action) => action.link(),
            Self::Group(_, action) => action.link(),
            Self::Call(_, action) => action.link(),
        };
        SectionLink { title, section }
    }
}

impl DatabaseAction {
    fn apply(self, name: &str, design: &mut Design) -> Option<()> {
        let database = design.databases.iter_mut().find(|database| database.name == name)?;
        let reads_primary = database.read_from == ReadRouting::Primary;

        match self {
            Self::AddShards => database.shards *= 2,
            Self::HashKeys => database.sharding = Sharding::Hash,
            Self::ReadFromReplicas(replicas) if reads_primary => {
                database.replicas = database.replicas.max(replicas);
                database.read_from = ReadRouting::Replica;
            }
            Self::AddReplicas if !reads_primary => database.replicas += database.replicas.max(1),
            Self::ReadFromReplicas(_) | Self::AddReplicas => return None,
            Self::FailOver => fail_over(database),
            Self::ReplicateSynchronously => database.replication = Replication::Sync,
            Self::CacheReads => {
                let is_read = |step: &Step| matches!(step, Step::Read(_));
                add_cache(design, name, WritePolicy::CacheAside, is_read)?;
            }
            Self::MergeWrites => {
                let is_write = |step: &Step| matches!(step, Step::Write(_) | Step::Increment(_));
                add_cache(design, name, WritePolicy::WriteBehind(SHORT_DELAY), is_write)?;
            }
        }
        Some(())
    }

    fn advice(self, name: &str) -> String {
        match self {
            Self::AddShards => format!("add shards to {name}"),
            Self::HashKeys => format!("shard {name} by hash"),
            Self::ReadFromReplicas(0 | 1) => format!("read from a replica of {name}"),
            Self::ReadFromReplicas(_) => {
                format!("spread the reads over several replicas of {name}")
            }
            Self::AddReplicas => format!("add replicas to {name}"),
            Self::FailOver => format!("have a replica of {name} take over within a few seconds"),
            Self::ReplicateSynchronously => format!("replicate {name} synchronously"),
            Self::CacheReads => format!("put a cache in front of {name}"),
            Self::MergeWrites => format!(
                "merge the writes to {name} in a write-behind cache, if you can afford to lose \
                 the latest ones"
            ),
        }
    }

    const fn link(self) -> (&'static str, &'static str) {
        match self {
            Self::AddShards => ("When to shard", "partitioning#when-to-shard-section"),
            Self::HashKeys => ("Hash and range partitioning", "partitioning#three-ways"),
            Self::ReadFromReplicas(_) | Self::AddReplicas => {
                ("Read replicas", "replication#scaling")
            }
            Self::FailOver => ("Failover", "replication#failover-section"),
            Self::ReplicateSynchronously => {
                ("Synchronous replication", "replication#leader-section")
            }
            Self::CacheReads => ("Caching", "caching#count-the-misses"),
            Self::MergeWrites => ("Write-behind caching", "caching#four-ways"),
        }
    }
}

impl CacheAction {
    fn apply(self, cache: &mut Cache) {
        match self {
            Self::Enlarge => cache.capacity *= CACHE_GROWTH,
            Self::Expire(ttl) => cache.ttl = Some(ttl.min(cache.ttl.unwrap_or(Micros::END))),
            Self::Coalesce => cache.coalesce = true,
            Self::FailOpen => cache.fail_open = true,
            Self::UseLeases if cache.writes == WritePolicy::CacheAside => {
                cache.invalidation = Invalidation::Lease;
            }
            Self::UseLeases => {}
        }
    }

    fn advice(self, name: &str) -> String {
        match self {
            Self::Enlarge => format!("make {name} larger"),
            Self::Expire(_) => format!("have the entries of {name} expire sooner"),
            Self::Coalesce => format!("have {name} coalesce concurrent misses for a key"),
            Self::FailOpen => format!("let calls to {name} fail open"),
            Self::UseLeases => format!("invalidate {name} with leases"),
        }
    }

    const fn link(self) -> (&'static str, &'static str) {
        match self {
            Self::Enlarge => ("Hit ratio", "caching#count-the-misses"),
            Self::Expire(_) => ("TTLs", "caching#ttl-section"),
            Self::Coalesce => ("Cache stampedes", "caching#stampede-section"),
            Self::FailOpen => ("Fallbacks", "resilience-patterns#instead"),
            Self::UseLeases => ("Cache invalidation", "caching#stale-set"),
        }
    }
}

impl GroupAction {
    fn apply(self, kind: BrokerKind, group: &mut ConsumerGroup) {
        match self {
            Self::Batch if matches!(kind, BrokerKind::Log { .. }) => {
                group.batch.get_or_insert(BATCH);
            }
            Self::Batch => {}
            Self::LowerPrefetch(credits) => group.credits = group.credits.min(credits),
            Self::RaisePrefetch => group.credits = group.credits.saturating_mul(PREFETCH_GROWTH),
            Self::AcknowledgeAfter => group.ack = Ack::After,
            Self::RedeliverSooner => {
                let delay = group.redelivery_delay.unwrap_or(Micros::END);
                group.redelivery_delay = Some(delay.min(SHORT_DELAY));
            }
            Self::RebalanceSooner => {
                group.session_timeout = group.session_timeout.min(SESSION_TIMEOUT);
                group.heartbeat = group.heartbeat.min(Micros(group.session_timeout.0 / 2));
            }
        }
    }

    fn advice(self, name: &str, consumer: &str) -> String {
        match self {
            Self::Batch => format!("have {consumer} take messages from {name} in batches"),
            Self::LowerPrefetch(_) => {
                format!(
                    "slow {consumer} down with a lower prefetch, so that its work waits in {name}"
                )
            }
            Self::RaisePrefetch => format!("raise the prefetch of {name}"),
            Self::AcknowledgeAfter => format!("have {consumer} acknowledge after processing"),
            Self::RedeliverSooner => format!("give {name} a short redelivery delay"),
            Self::RebalanceSooner => format!("shorten the session timeout of {name}"),
        }
    }

    const fn link(self) -> (&'static str, &'static str) {
        match self {
            Self::Batch | Self::RaisePrefetch => {
                ("Consumer lag", "queues-logs-streams#how-far-behind")
            }
            Self::LowerPrefetch(_) => ("Backpressure", "retries-and-idempotency#pace"),
            Self::AcknowledgeAfter | Self::RedeliverSooner => {
                ("Acknowledgments and redelivery", "queues-logs-streams#one-worker")
            }
            Self::RebalanceSooner => ("Consumer groups", "queues-logs-streams#one-reader"),
        }
    }
}

impl CallAction {
    fn apply(self, caller: &str, index: usize, design: &mut Design) -> Option<()> {
        let is_read = matches!(walk::step_of_call(design, index), Some(Step::Read(_)));
        let (call, _) = walk::all_calls_mut(design).nth(index)?;

        match self {
            Self::Retry if call.retry.is_none() => {
                call.retry = Some(RetryConfig {
                    attempts: ATTEMPTS,
                    backoff: BACKOFF,
                    ..Default::default()
                });
                call.idempotency_key |= !is_read;
            }
            Self::Retry => return None,
            Self::RetryLonger => {
                let retry = call.retry.as_mut()?;
                retry.attempts = retry.attempts.saturating_mul(2);
                retry.backoff = retry.backoff.max(BACKOFF);
            }
            Self::SendKey => call.idempotency_key = true,
            Self::AddBulkhead => call.bulkhead = call.bulkhead.or(Some(BULKHEAD)),
            Self::Defer => defer(design, caller, index)?,
            Self::StopPushing => {
                let (steps, position) = walk::locate_call(design, index)?;
                steps.remove(position);
            }
        }
        Some(())
    }

    fn advice(self, name: &str, callee: &str) -> String {
        match self {
            Self::Retry => format!(
                "have {name} retry its call to {callee} with backoff, and with an idempotency key \
                 if that call changes anything"
            ),
            Self::RetryLonger => {
                format!("have {name} keep retrying its call to {callee} for longer")
            }
            Self::SendKey => format!("have {name} send an idempotency key to {callee}"),
            Self::AddBulkhead => {
                format!("limit the concurrent calls from {name} to {callee} with a bulkhead")
            }
            Self::Defer => format!("move the call from {name} to {callee} behind a queue"),
            Self::StopPushing => format!(
                "remove that write to {callee} from {name}, and have readers pull a single copy"
            ),
        }
    }

    const fn link(self) -> (&'static str, &'static str) {
        match self {
            Self::Retry | Self::RetryLonger => {
                ("Exponential backoff", "retries-and-idempotency#backoff")
            }
            Self::SendKey => ("Idempotency keys", "retries-and-idempotency#lost-reply"),
            Self::AddBulkhead => ("Bulkheads", "resilience-patterns#how-many"),
            Self::Defer => ("Asynchronous messaging", "queues-logs-streams#waiting"),
            Self::StopPushing => ("Fan-out on write vs. on read", "design-interviews#instagram"),
        }
    }
}

/// Gives each tenant its own rate limit: `per_second`, or the service's shared limit if that is
/// lower. Returns `None` if each tenant already has one.
fn limit_tenants(service: &mut Service, per_second: u32) -> Option<()> {
    if service.rate_limit.is_some() && service.rate_limit_scope == LimitScope::Tenant {
        return None;
    }

    let proposed =
        LimiterConfig { limit: per_second, window: Micros::from_secs(1), ..Default::default() };
    let rate = |limiter: &LimiterConfig| f64::from(limiter.limit) / limiter.window.0 as f64;
    if service.rate_limit.as_ref().is_none_or(|shared| rate(shared) > rate(&proposed)) {
        service.rate_limit = Some(proposed);
    }

    service.rate_limit_scope = LimitScope::Tenant;
    Some(())
}

/// Makes sure that a database has a replica, and promotes it as soon as the default rules allow.
fn fail_over(database: &mut Database) {
    let soonest = Rules::default().min_failover;
    database.replicas = database.replicas.max(1);
    database.failover = Some(database.failover.map_or(soonest, |delay| delay.min(soonest)));
}

/// Sends some of the steps that use a database through a new cache, unless it has such a cache.
fn add_cache(
    design: &mut Design,
    database: &str,
    writes: WritePolicy,
    is_cached: fn(&Step) -> bool,
) -> Option<()> {
    // Any cache serves reads, but only a write-behind cache merges writes.
    let has_cache = design.caches.iter().any(|cache| {
        cache.origin.to == database
            && (writes == WritePolicy::CacheAside
                || matches!(cache.writes, WritePolicy::WriteBehind(_)))
    });
    if has_cache {
        return None;
    }

    let name = unused_name(design, "cache")?;
    let steps = walk::programs_of_design_mut(design).flatten().filter(|step| is_cached(step));
    let mut calls = steps.flat_map(walk::calls_mut).filter(|call| call.to == database).peekable();
    // A cache that no step would use isn't a remedy.
    calls.peek()?;
    calls.for_each(|call| call.to.clone_from(&name));

    design.caches.push(Cache { name, origin: Call::to(database), writes, ..Cache::default() });
    Some(())
}

/// Moves a step to a new consumer of a new queue, unless its service is already a consumer.
fn defer(design: &mut Design, caller: &str, index: usize) -> Option<()> {
    let mut groups = design.brokers.iter().flat_map(|broker| &broker.groups);
    if groups.any(|group| component_of(&group.consumer.to) == caller) {
        return None;
    }

    let queue = unused_name(design, "queue")?;
    let worker = unused_name(design, "worker")?;
    let (steps, position) = walk::locate_call(design, index)?;
    // The response depends on the result of any other step.
    if !matches!(steps[position], Step::Write(_) | Step::Increment(_) | Step::Call(_)) {
        return None;
    }
    let step = std::mem::replace(&mut steps[position], Step::Publish(Call::to(&queue)));

    let group = ConsumerGroup { credits: PREFETCH, ..ConsumerGroup::new(Call::to(&worker)) };
    design.brokers.push(Broker::new(&queue, BrokerKind::Queue, group));
    design.services.push(Service::new(&worker, 1, Rules::default().workers, vec![step]));
    Some(())
}

/// Returns the first name like `cache-1` that no component has.
fn unused_name(design: &Design, kind: &str) -> Option<String> {
    (1..).map(|number| format!("{kind}-{number}")).find(|name| walk::tier(design, name).is_none())
}
