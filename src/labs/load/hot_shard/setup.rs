//! The design and its traffic.
//!
//! The hottest key's subkeys come first in the key space. The other keys are drawn in advance,
//! because a directory needs to know their load.

use std::cmp::Reverse;
use std::collections::BTreeMap;

use hb_service_sim::{
    Arrivals, Cache, Call, Client, Database, Design, Distribution, Endpoint, Keys, QueueConfig,
    Sharding, Step, Traffic, Workload,
};
use hb_sim::{Micros, Random};
use hb_theory::hashing::splitmix;

use super::HotShard;
use super::params::{Pattern, Strategy};
use hb_service_views::Setup;

const USERS: &str = "users";
pub(super) const CACHE: &str = "cache";
pub(super) const SHARD: &str = "shard";

const DURATION: Micros = Micros::from_millis(500);
const RUNS_PER_SECOND: u32 = 2;
const KEYS: u32 = 1_000_000;
/// Keys below this are subkeys of the hottest key.
const SUBKEYS: u64 = 20;
/// The top key's share of Zipf traffic: 1 / (1 + 1/2 + … + 1/`KEYS`).
const TOP_SHARE: f64 = 0.069_48;
/// Every query takes 1 ms, so a connection handles this many per second.
const CONNECTION_RATE: u32 = 1_000;

/// The keys of a run's requests, by client endpoint.
#[derive(Debug, Default)]
struct Requests {
    hot_writes: Vec<u64>,
    hot_reads: Vec<u64>,
    cached_reads: Vec<u64>,
    writes: Vec<u64>,
    reads: Vec<u64>,
}

impl HotShard {
    pub(super) fn setup(&self, strategy: Strategy) -> Setup {
        let requests = self.requests();
        let connections = self.capacity / CONNECTION_RATE;
        let database = Database {
            shards: self.shards,
            sharding: if strategy == Strategy::Range {
                // The last shard takes the remainder.
                Sharding::Range(u64::from(KEYS) - u64::from(KEYS) % self.shards as u64)
            } else {
                Sharding::Hash
            },
            directory: self.directory(strategy, &requests),
            queue: QueueConfig { limit: Some(20 * connections), ..QueueConfig::default() },
            watched_keys: SUBKEYS,
            ..Database::new(SHARD, connections, Distribution::Constant(Micros::from_millis(1)))
        };
        let cache = (self.cached > 0).then(|| Cache {
            warm_keys: self.cached.into(),
            lookup_time: Distribution::Constant(Micros(100)),
            ..Cache::new(CACHE, self.cached as usize, Call::to(SHARD))
        });
        let sources = [
            ("hot write", Step::Increment(Call::to(SHARD)), requests.hot_writes),
            (
                "hot read",
                Step::Read(Call { fan_out: Some(self.salt), ..Call::to(SHARD) }),
                requests.hot_reads,
            ),
            ("cached read", Step::Read(Call::to(CACHE)), requests.cached_reads),
            ("write", Step::Increment(Call::to(SHARD)), requests.writes),
            ("read", Step::Read(Call::to(SHARD)), requests.reads),
        ];
        let (endpoints, traffic) = sources
            .into_iter()
            .filter(|(.., keys)| !keys.is_empty())
            .map(|(name, step, keys)| {
                let arrivals = Arrivals::Constant(keys.len() as f64 * f64::from(RUNS_PER_SECOND));
                (
                    Endpoint::new(name, vec![step]),
                    Traffic {
                        mix: [(name.to_owned(), 1.0)].into(),
                        keys: Keys::Trace(keys),
                        ..Traffic::new(USERS, arrivals)
                    },
                )
            })
            .unzip();
        Setup {
            label: if self.strategy == Strategy::All {
                strategy.label().to_owned()
            } else {
                String::new()
            },
            design: Design {
                clients: vec![Client { endpoints, ..Client::new(USERS, Vec::new()) }],
                caches: Vec::from_iter(cache),
                databases: vec![database],
                ..Design::default()
            },
            workload: Workload {
                interval: Some(Micros::from_millis(20)),
                ..Workload::new(DURATION, traffic)
            },
            ..Setup::default()
        }
    }

    fn requests(&self) -> Requests {
        let mut hot_share = f64::from(self.hot_percent) / 100.0;
        if self.pattern == Pattern::Zipf {
            hot_share += (1.0 - hot_share) * TOP_SHARE;
        }
        let count = self.rate / RUNS_PER_SECOND;
        let (mut requests, mut random) = (Requests::default(), Random::from_seed(self.seed));
        for index in 0..count {
            let is_hot = f64::from(index) + 0.5 < hot_share * f64::from(count);
            let is_write = index * self.write_percent % 100 < self.write_percent;
            let (rank, key) = if is_hot { (0, 0) } else { self.draw(index.into(), &mut random) };
            match (is_hot, is_write) {
                (true, true) => requests
                    .hot_writes
                    .push(requests.hot_writes.len() as u64 % u64::from(self.salt)),
                (false, true) => requests.writes.push(key),
                _ if rank < self.cached.into() => requests.cached_reads.push(rank),
                (true, false) => requests.hot_reads.push(key),
                (false, false) => requests.reads.push(key),
            }
        }
        requests
    }

    /// Draws a key other than the hottest. Returns its popularity rank, then the key.
    fn draw(&self, index: u64, random: &mut Random) -> (u64, u64) {
        let keys = u64::from(KEYS);
        let (rank, key) = match self.pattern {
            Pattern::Zipf => loop {
                if let rank @ 1.. = hb_service_sim::zipf(KEYS, 1.0, random) {
                    break (rank, splitmix::nth(self.seed, rank) % keys);
                }
            },
            Pattern::Tenant if random.chance(30) => (keys, random.below(keys / 100)),
            Pattern::Tenant | Pattern::Uniform => (keys, random.below(keys)),
            Pattern::Sequential => {
                let shards = self.shards as u64;
                let prefix = shards - 1 - index % self.scanned(Strategy::Range) as u64;
                (keys, prefix * (keys / shards) + index)
            }
        };
        (rank, SUBKEYS + key)
    }

    /// Puts subkeys on consecutive shards. With [`Strategy::Directory`], every other key then goes
    /// to the least loaded shard, busiest key first.
    fn directory(&self, strategy: Strategy, requests: &Requests) -> Vec<(u64, usize)> {
        let mut directory: Vec<_> = (0..self.salt.into()).zip((0..self.shards).cycle()).collect();
        if strategy != Strategy::Directory {
            return directory;
        }
        let mut loads = vec![0; self.shards];
        for &(_, shard) in &directory {
            loads[shard] += requests.hot_writes.len() / directory.len() + requests.hot_reads.len();
        }
        let mut counts = BTreeMap::<u64, usize>::new();
        for &key in requests.reads.iter().chain(&requests.writes) {
            *counts.entry(key).or_default() += 1;
        }
        let mut counts = Vec::from_iter(counts);
        counts.sort_by_key(|&(key, count)| (Reverse(count), splitmix::mix(key)));
        for (key, count) in counts {
            let shard = (0..self.shards).min_by_key(|&shard| loads[shard]).unwrap_or_default();
            loads[shard] += count;
            directory.push((key, shard));
        }
        directory
    }
}
