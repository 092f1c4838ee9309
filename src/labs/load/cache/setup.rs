//! The design: users, a cache, and a database.

use hb_service_sim::{
    Arrivals, Cache, Call, Client, Database, Design, Distribution, Endpoint, Invalidation, Keys,
    Step, Traffic, Workload, WritePolicy,
};
use hb_sim::{Config, Micros};

use super::params::{self, OnWrite, Pattern, Protection};
use super::sequence::{PACE, sent_at};
use hb_service_views::Setup;

const USERS: &str = "users";
pub(super) const CACHE: &str = "cache";
pub(super) const DATABASE: &str = "database";

/// Steady traffic to a warm cache.
pub(super) fn continuous(config: &Config) -> Setup {
    let (keys, capacity) = match config.get(params::PATTERN) {
        Pattern::Zipf => (
            Keys::Zipf { keys: 10_000, exponent: f64::from(config.get(params::SKEW)) / 100.0 },
            config.get(params::CAPACITY),
        ),
        Pattern::Catalog => (Keys::Uniform(200), 200),
        _ => (Keys::Uniform(1), 1),
    };
    let call = Call::to(CACHE).timeout(Micros::from_secs(3));
    let endpoints = vec![
        Endpoint::new("read", vec![Step::Read(call.clone())]),
        Endpoint::new("write", vec![Step::Increment(call)]),
    ];
    let writes = f64::from(config.get(params::WRITES));
    let traffic = Traffic {
        keys,
        mix: [("read".to_owned(), 100.0 - writes), ("write".to_owned(), writes)].into(),
        ..Traffic::new(USERS, Arrivals::Constant(config.get(params::RATE).into()))
    };
    let connections = config.get(params::CONNECTIONS);
    let database = Database {
        write_time: Distribution::Constant(Micros::from_millis(10)),
        ..Database::new(
            DATABASE,
            connections,
            Distribution::Constant(config.get(params::QUERY_TIME)),
        )
    };
    Setup {
        design: Design {
            clients: vec![Client { endpoints, ..Client::new(USERS, Vec::new()) }],
            caches: vec![cache(config, capacity)],
            databases: vec![database],
            ..Design::default()
        },
        workload: Workload::new(config.get(params::LENGTH), vec![traffic]),
        ..Setup::default()
    }
}

fn cache(config: &Config, capacity: usize) -> Cache {
    let origin = Call { latency: Distribution::Constant(Micros(500)), ..Call::to(DATABASE) };
    let mut cache = Cache {
        lookup_time: Distribution::Constant(Micros::from_millis(1)),
        eviction: config.get(params::POLICY).into(),
        warm_keys: capacity as u64,
        ttl: Some(config.get(params::TTL)).filter(|&ttl| ttl > Micros::ZERO),
        ..Cache::new(CACHE, capacity, origin)
    };
    match config.get(params::PROTECTION) {
        Protection::None => {}
        Protection::Coalescing => cache.coalesce = true,
        Protection::Revalidate => cache.stale_while_revalidate = Micros::from_secs(30),
        Protection::Xfetch => cache.xfetch = Some(1.0),
        Protection::Jitter => cache.ttl_jitter = 0.25,
    }
    match config.get(params::ON_WRITE) {
        OnWrite::Ignore => cache.invalidation = Invalidation::None,
        OnWrite::Delete => cache.invalidation = Invalidation::Delete,
        OnWrite::Lease => cache.invalidation = Invalidation::Lease,
        OnWrite::Through => cache.writes = WritePolicy::WriteThrough,
        OnWrite::Behind => cache.writes = WritePolicy::WriteBehind(Micros::from_secs(5)),
    }
    cache
}

/// One request per reporting interval, to a cache that starts empty.
pub(super) fn sequence(config: &Config, keys: &[u64]) -> Setup {
    let cache = Cache {
        eviction: config.get(params::POLICY).into(),
        ..Cache::new(CACHE, config.get(params::SLOTS), Call::to(DATABASE))
    };
    let traffic = Traffic {
        keys: Keys::Trace(keys.to_vec()),
        start: sent_at(0),
        ..Traffic::new(USERS, Arrivals::Constant(1e6 / PACE.0 as f64))
    };
    Setup {
        design: Design {
            clients: vec![Client::new(USERS, vec![Step::Read(Call::to(CACHE))])],
            caches: vec![cache],
            databases: vec![Database::new(DATABASE, 1, Distribution::ZERO)],
            ..Design::default()
        },
        workload: Workload {
            interval: Some(PACE),
            ..Workload::new(Micros(PACE.0 * keys.len() as u64), vec![traffic])
        },
        ..Setup::default()
    }
}
