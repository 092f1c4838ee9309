//! The settings of each kind of component.

use hb_service_sim::{
    BalancerConfig, BalancerPolicy, Broker, BrokerKind, Cache, Database, DatabaseKind, Design,
    Discipline, HealthCheck, Invalidation, LimitScope, LimiterAlgorithm, LimiterConfig,
    OutlierEjection, PartitionBy, QueueConfig, ReadRouting, Replication, Service, Sharding,
    Slowdown, Warmup, WhenFull, WritePolicy, eviction::Eviction,
};
use hb_theory::Micros;

use super::{SECOND, millis};
use crate::{
    MAX_INSTANCES,
    edit::{
        Draft, SettingId,
        form::{Form, Level},
        graph,
    },
};

/// The cold start of a service, when it's first switched on.
const INITIAL_WARMUP: Warmup = Warmup { factor: 5.0, duration: Micros::from_secs(10) };
/// The slowdown under load, when it's first switched on.
const INITIAL_SLOWDOWN: Slowdown = Slowdown { above: 20, per_request: 0.01 };
/// The usual β of probabilistic early expiration (Vattani et al., VLDB 2015).
const XFETCH_BETA: f64 = 1.0;
/// The number of keys that range sharding divides among the shards.
const SHARDED_KEYS: u64 = 10_000;
/// The log that a broker becomes when its type changes.
const INITIAL_LOG: BrokerKind = BrokerKind::Log { partitions: 16 };

/// Declares the settings of the component with this name.
pub(super) fn visit_component(
    form: &mut Form<'_>,
    draft: Draft<'_>,
    design: &mut Design,
    name: &str,
) {
    if let Some(service) = graph::service_mut(design, name) {
        visit_service(form, service);
        if let Some(challenge) = draft.challenge.filter(|challenge| !challenge.is_external(name)) {
            // The challenge fixes this time, so the form gets a copy to show.
            form.level = Level::Physics;
            let mut time = challenge.rules.request_time;
            form.time(
                SettingId::TimePerRequest,
                "The work that every endpoint starts with.",
                &mut time,
            );
        }
    } else if let Some(cache) = graph::cache_mut(design, name) {
        visit_cache(form, cache);
    } else if let Some(database) = graph::database_mut(design, name) {
        visit_database(form, database);
    } else if let Some(broker) = graph::broker_mut(design, name) {
        visit_broker(form, broker);
    } else if let Some(client) = design.clients.iter_mut().find(|client| client.name == name) {
        form.level = Level::Physics;
        form.number(
            SettingId::Processes,
            "Each has its own circuit breakers and retry budgets.",
            &mut client.instances,
            1..=100,
        );
    }
}

fn visit_service(form: &mut Form<'_>, service: &mut Service) {
    form.count(
        SettingId::Instances,
        "A load balancer spreads requests across them.",
        &mut service.instances,
        1..=MAX_INSTANCES,
    );
    visit_health_check(form, &mut service.balancer);

    form.level = Level::Main;
    visit_rate_limit(form, service);

    form.level = Level::More;
    visit_queue(form, &mut service.queue);
    form.switch(
        SettingId::DropExpiredRequests,
        "Skip requests whose propagated deadline has passed.",
        &mut service.drop_expired,
    );
    visit_balancer(form, &mut service.balancer);

    let mut workers = service.workers.unwrap_or(1);
    let changed = form.number(
        SettingId::WorkersPerInstance,
        "A request holds a worker even while it waits for a call.",
        &mut workers,
        1..=1_000,
    );
    if changed {
        service.workers = Some(workers);
    }

    form.level = Level::Physics;
    visit_slowdown(form, &mut service.slowdown);
    visit_warmup(form, &mut service.warmup);
}

fn visit_health_check(form: &mut Form<'_>, balancer: &mut BalancerConfig) {
    let check = form.feature(
        SettingId::HealthChecks,
        "Stop sending requests to an instance that is down.",
        &mut balancer.health_check,
        HealthCheck::default(),
    );
    let Some(check) = check else {
        return;
    };

    form.level = Level::More;
    form.number(
        SettingId::HealthCheckInterval,
        "The time between probes of an instance.",
        &mut check.interval,
        millis(100, 30_000),
    );
    form.number(
        SettingId::UnhealthyAfter,
        "Failed probes before an instance is removed.",
        &mut check.unhealthy_after,
        1..=10,
    );
    form.number(
        SettingId::HealthyAfter,
        "Successful probes before it’s added back.",
        &mut check.healthy_after,
        1..=10,
    );
}

fn visit_warmup(form: &mut Form<'_>, warmup: &mut Option<Warmup>) {
    let help = "An instance is slower after a restart.";
    let Some(warmup) = form.feature(SettingId::ColdStart, help, warmup, INITIAL_WARMUP) else {
        return;
    };

    form.number(
        SettingId::ColdStartFactor,
        "How many times slower it is at first.",
        &mut warmup.factor,
        1.0..=50.0,
    );
    form.number(
        SettingId::WarmupTime,
        "How long it takes to reach full speed.",
        &mut warmup.duration,
        millis(500, 60_000),
    );
}

fn visit_rate_limit(form: &mut Form<'_>, service: &mut Service) {
    use LimiterAlgorithm::{FixedWindow, LeakyBucket, SlidingCounter, SlidingLog, TokenBucket};

    let config = service.rate_limit.unwrap_or_default();
    let mut limit = service.rate_limit.map(|limiter| limiter.limit);
    let help = match config.window {
        SECOND => "Reject requests beyond this many per second.",
        _ => "Reject requests beyond this many per window.",
    };
    let changed = form.optional(SettingId::RateLimit, help, &mut limit, 10..=20_000);
    if changed {
        service.rate_limit = limit.map(|limit| LimiterConfig { limit, ..config });
    }

    let Some(limiter) = &mut service.rate_limit else {
        return;
    };
    let scopes = [
        (LimitScope::Instance, "Each instance"),
        (LimitScope::Shared, "All instances"),
        (LimitScope::Tenant, "Each tenant"),
    ];
    form.variant(
        SettingId::RateLimitScope,
        "Which requests count toward the same limit.",
        &mut service.rate_limit_scope,
        &scopes,
    );

    form.level = Level::More;
    let algorithms = [
        (TokenBucket, "Token bucket"),
        (LeakyBucket, "Leaky bucket"),
        (FixedWindow, "Fixed window"),
        (SlidingLog, "Sliding log"),
        (SlidingCounter, "Sliding counter"),
    ];
    form.variant(
        SettingId::RateLimiter,
        "The algorithms differ in how they treat bursts.",
        &mut limiter.algorithm,
        &algorithms,
    );

    form.number(
        SettingId::RateLimitWindow,
        "The period that the limit applies to.",
        &mut limiter.window,
        millis(100, 60_000),
    );
    if matches!(limiter.algorithm, TokenBucket | LeakyBucket) {
        form.optional(
            SettingId::BurstSize,
            "The bucket’s size, if it differs from the limit.",
            &mut limiter.burst,
            1..=20_000,
        );
    }
}

fn visit_balancer(form: &mut Form<'_>, balancer: &mut BalancerConfig) {
    use BalancerPolicy::{ConsistentHash, LeastConnections, PowerOfChoices, Random, RoundRobin};

    let choices = format!("Best of {}", balancer.choices);
    let policies = [
        (RoundRobin, "Round robin"),
        (Random, "Random"),
        (LeastConnections, "Least connections"),
        (PowerOfChoices, &choices),
        (ConsistentHash, "Consistent hash"),
    ];
    form.variant(
        SettingId::LoadBalancing,
        "How the load balancer picks an instance.",
        &mut balancer.policy,
        &policies,
    );

    let ejection = form.feature(
        SettingId::OutlierEjection,
        "Avoid an instance whose requests keep failing.",
        &mut balancer.outlier_ejection,
        OutlierEjection::default(),
    );
    if let Some(ejection) = ejection {
        form.number(
            SettingId::EjectAfter,
            "Consecutive failures before an ejection.",
            &mut ejection.failures,
            1..=20,
        );
        form.number(
            SettingId::EjectFor,
            "How long the instance gets no requests.",
            &mut ejection.duration,
            millis(500, 60_000),
        );
    }

    visit_optional_duration(
        form,
        SettingId::SlowStart,
        "Ramp up a recovered instance’s traffic over this time.",
        &mut balancer.slow_start,
    );
}

/// Declares a duration for which zero means off.
fn visit_optional_duration(
    form: &mut Form<'_>,
    id: SettingId,
    help: &'static str,
    time: &mut Micros,
) {
    let mut value = (*time > Micros::ZERO).then_some(*time);
    form.optional(id, help, &mut value, millis(100, 300_000));
    *time = value.unwrap_or(Micros::ZERO);
}

fn visit_queue(form: &mut Form<'_>, queue: &mut QueueConfig) {
    form.optional(
        SettingId::QueueLimit,
        "Shed load once this many requests wait on an instance.",
        &mut queue.limit,
        0..=5_000,
    );

    let disciplines = [
        (Discipline::Fifo, "Oldest first"),
        (Discipline::Lifo, "Newest first"),
        (Discipline::Priority, "By priority"),
        (Discipline::Codel, "CoDel"),
    ];
    form.variant(
        SettingId::QueueOrder,
        "Which request goes next. CoDel sheds those that wait too long.",
        &mut queue.discipline,
        &disciplines,
    );
}

fn visit_slowdown(form: &mut Form<'_>, slowdown: &mut Option<Slowdown>) {
    let help = "Contention makes a crowded instance slower.";
    let Some(slowdown) =
        form.feature(SettingId::SlowdownUnderLoad, help, slowdown, INITIAL_SLOWDOWN)
    else {
        return;
    };

    form.number(
        SettingId::SlowdownThreshold,
        "The requests that an instance holds at full speed.",
        &mut slowdown.above,
        0..=1_000,
    );
    form.percent(
        SettingId::SlowdownPerRequest,
        "What each further request adds to service times.",
        &mut slowdown.per_request,
    );
}

fn visit_cache(form: &mut Form<'_>, cache: &mut Cache) {
    form.number(
        SettingId::EntriesPerInstance,
        "A larger cache has more hits, and costs more.",
        &mut cache.capacity,
        50..=1_000_000,
    );
    form.optional(
        SettingId::Ttl,
        "Entries expire after this long, which limits staleness.",
        &mut cache.ttl,
        millis(100, 300_000),
    );
    form.count(
        SettingId::Instances,
        "A crash empties only the instance that it hits.",
        &mut cache.instances,
        1..=MAX_INSTANCES,
    );
    form.switch(
        SettingId::CoalesceMisses,
        "Concurrent misses for a key share one fetch.",
        &mut cache.coalesce,
    );
    form.switch(
        SettingId::FailOpen,
        "If the cache is down, callers go straight to its origin.",
        &mut cache.fail_open,
    );

    form.level = Level::More;
    visit_write_policy(form, cache);
    if cache.ttl.is_some() {
        visit_expiration(form, cache);
    }
    visit_eviction(form, cache);
    form.switch(
        SettingId::RouteBySession,
        "Every instance caches its own copy, which spreads a hot key.",
        &mut cache.local,
    );
    visit_queue(form, &mut cache.queue);

    form.level = Level::Physics;
    form.optional(
        SettingId::ConcurrentLookups,
        "The limit for each instance.",
        &mut cache.workers,
        1..=1_000,
    );
    form.time(SettingId::LookupTime, "How long a hit takes.", &mut cache.lookup_time);
}

fn visit_write_policy(form: &mut Form<'_>, cache: &mut Cache) {
    let policies = [
        (WritePolicy::CacheAside, "Cache-aside"),
        (WritePolicy::WriteThrough, "Write-through"),
        (WritePolicy::WriteBehind(SECOND), "Write-behind"),
    ];
    form.variant(
        SettingId::WritePolicy,
        "A write invalidates the entry, updates it, or is stored later.",
        &mut cache.writes,
        &policies,
    );

    match &mut cache.writes {
        WritePolicy::CacheAside => {
            let options = [
                (Invalidation::Delete, "Delete"),
                (Invalidation::Lease, "Delete with lease"),
                (Invalidation::None, "None"),
            ];
            form.variant(
                SettingId::Invalidation,
                "A lease stops a slow fetch from restoring a stale value.",
                &mut cache.invalidation,
                &options,
            );
        }
        WritePolicy::WriteBehind(delay) => {
            form.number(
                SettingId::WriteDelay,
                "A crash loses the writes that are still waiting.",
                delay,
                millis(10, 60_000),
            );
        }
        WritePolicy::WriteThrough => {}
    }
}

/// Declares the settings that matter only if entries have a TTL.
fn visit_expiration(form: &mut Form<'_>, cache: &mut Cache) {
    form.percent(
        SettingId::TtlJitter,
        "Vary TTLs so that entries don’t expire together.",
        &mut cache.ttl_jitter,
    );
    visit_optional_duration(
        form,
        SettingId::StaleWhileRevalidate,
        "Serve an expired entry this long while it’s refreshed.",
        &mut cache.stale_while_revalidate,
    );
    form.feature(
        SettingId::EarlyRefresh,
        "Randomly refresh popular entries before they expire.",
        &mut cache.xfetch,
        XFETCH_BETA,
    );
}

fn visit_eviction(form: &mut Form<'_>, cache: &mut Cache) {
    let policies = [
        (Eviction::Lru, "LRU"),
        (Eviction::Lfu, "LFU"),
        (Eviction::Fifo, "FIFO"),
        (Eviction::Clock, "CLOCK"),
        (Eviction::Sieve, "SIEVE"),
        (Eviction::TinyLfu, "TinyLFU"),
        (Eviction::S3Fifo, "S3-FIFO"),
    ];
    form.variant(
        SettingId::Eviction,
        "Which entry a full instance drops.",
        &mut cache.eviction,
        &policies,
    );
}

fn visit_replicas_and_shards(form: &mut Form<'_>, database: &mut Database) {
    let changed = form.count(
        SettingId::Replicas,
        "Copies of each shard that can serve reads or take over.",
        &mut database.replicas,
        0..=8,
    );
    if changed && database.replicas == 0 {
        // These settings mean nothing without replicas.
        database.replication = Replication::default();
        database.read_from = ReadRouting::default();
        database.failover = None;
    }
    if database.replicas > 0 {
        visit_replication(form, database);
    }

    form.count(
        SettingId::Shards,
        "Each shard has its own primary and a share of the keys.",
        &mut database.shards,
        1..=32,
    );
}

fn visit_replication(form: &mut Form<'_>, database: &mut Database) {
    let routes = [
        (ReadRouting::Primary, "Primary"),
        (ReadRouting::Replica, "Replicas"),
        (ReadRouting::PrimaryAfterWrite(SECOND), "Primary after write"),
    ];
    form.variant(
        SettingId::ReadFrom,
        "Replicas take load off the primary, but can be stale.",
        &mut database.read_from,
        &routes,
    );
    if let ReadRouting::PrimaryAfterWrite(time) = &mut database.read_from {
        form.number(
            SettingId::StayOnPrimaryFor,
            "After this long, the writer reads from replicas again.",
            time,
            millis(50, 60_000),
        );
    }

    let modes = [(Replication::Async, "Asynchronous"), (Replication::Sync, "Synchronous")];
    form.variant(
        SettingId::Replication,
        "A synchronous write waits one round trip, until the replicas have it.",
        &mut database.replication,
        &modes,
    );

    form.optional(
        SettingId::Failover,
        "Promote a replica once the primary is down this long, and replace lost instances.",
        &mut database.failover,
        millis(500, 60_000),
    );
}

fn visit_database(form: &mut Form<'_>, database: &mut Database) {
    if database.kind == DatabaseKind::Transactional {
        visit_replicas_and_shards(form, database);
    }

    form.level = Level::More;
    if database.shards > 1 {
        form.variant(
            SettingId::ShardBy,
            "Ranges keep neighboring keys together. Hashing spreads them.",
            &mut database.sharding,
            &[(Sharding::Hash, "Hash"), (Sharding::Range(SHARDED_KEYS), "Range")],
        );
    }
    visit_queue(form, &mut database.queue);

    form.level = Level::Physics;
    form.number(
        SettingId::Connections,
        "Concurrent queries per instance.",
        &mut database.connections,
        1..=1_000,
    );
    form.time(SettingId::ReadTime, "How long a read holds a connection.", &mut database.read_time);
    form.time(
        SettingId::WriteTime,
        "How long a write holds a connection.",
        &mut database.write_time,
    );
    form.time(
        SettingId::ReplicationLag,
        "How long a write takes to reach asynchronous replicas.",
        &mut database.lag,
    );
    visit_slowdown(form, &mut database.slowdown);
}

fn visit_broker(form: &mut Form<'_>, broker: &mut Broker) {
    let kinds = [
        (BrokerKind::Queue, "Work queue"),
        (INITIAL_LOG, "Partitioned log"),
        (BrokerKind::PubSub, "Pub/sub"),
    ];
    form.variant(
        SettingId::BrokerType,
        "A log keeps each key in order. Pub/sub never redelivers.",
        &mut broker.kind,
        &kinds,
    );

    if let BrokerKind::Log { partitions } = &mut broker.kind {
        form.number(
            SettingId::Partitions,
            "Each partition processes one message at a time.",
            partitions,
            1..=500,
        );

        let keys = [(PartitionBy::Key, "Request key"), (PartitionBy::RoundRobin, "Round robin")];
        form.variant(
            SettingId::PartitionBy,
            "Round robin spreads a hot key, but gives up its order.",
            &mut broker.partition_by,
            &keys,
        );
    }

    form.level = Level::More;
    form.optional(
        SettingId::BacklogLimit,
        "The most unacknowledged messages per consumer group.",
        &mut broker.capacity,
        10..=100_000,
    );
    if broker.capacity.is_some() {
        form.variant(
            SettingId::WhenFull,
            "Blocking pushes back on publishers.",
            &mut broker.when_full,
            &[(WhenFull::Reject, "Reject"), (WhenFull::Block, "Block")],
        );
    }

    form.level = Level::Physics;
    form.time(
        SettingId::PublishTime,
        "How long it takes to store a message.",
        &mut broker.publish_time,
    );
}
