//! Connects the lab to the service simulator.

use hb_service_sim::{Failure, Fault, FaultKind, Scope};
use hb_sim::{Action, Config, Lab, Micros, Property, Violation, violated};

use super::declaration::{LAB, MOVE, Metric, SPLIT};
use super::loads::{Loads, window};
use super::params::{self, Pattern, Strategy};
use super::setup::SHARD;
use hb_service_views::actions::Targets;
use hb_service_views::{Recording, ServiceLab, ServiceWorld, Setup, format, to_millis};

/// The settings of a run of the hot shard lab.
#[derive(Clone, Copy, Debug)]
pub struct HotShard {
    pub(super) seed: u64,
    /// The requests per second, from all clients together.
    pub(super) rate: u32,
    /// The percentage of requests that go to a single key.
    pub(super) hot_percent: u32,
    /// The percentage of requests that are writes.
    pub(super) write_percent: u32,
    /// How the other requests are spread over the keys.
    pub(super) pattern: Pattern,
    pub(super) shards: usize,
    /// The requests per second that one shard can handle.
    pub(super) capacity: u32,
    pub(super) strategy: Strategy,
    /// The number of subkeys of the hottest key, or of prefixes for sequential keys.
    pub(super) salt: u32,
    /// How many of the most popular keys are cached.
    pub(super) cached: u32,
}

impl HotShard {
    /// Returns the strategy of each recording.
    pub(super) fn strategies(&self) -> Vec<Strategy> {
        match self.strategy {
            Strategy::All => vec![Strategy::Range, Strategy::Hash, Strategy::Directory],
            strategy => vec![strategy],
        }
    }

    /// Returns the strategy of the first recording, which the outcome and the metrics describe.
    fn measured_strategy(&self) -> Strategy {
        self.strategies()[0]
    }

    /// Returns whether one key is much more popular than the rest.
    pub(super) fn has_hot_key(&self) -> bool {
        self.hot_percent > 0 || self.pattern == Pattern::Zipf
    }

    /// Returns how many shards can hold the newest keys, before any are split or moved.
    pub(super) fn scanned(&self, strategy: Strategy) -> usize {
        match (strategy, self.pattern) {
            (Strategy::Range, Pattern::Sequential) => self.shards.min(self.salt as usize),
            (Strategy::Range, _) => 1,
            _ => self.shards,
        }
    }

    /// Formats a request rate as a percentage of a shard's capacity.
    pub(super) fn utilization(&self, rate: f64) -> String {
        format!("{}%", format::number(100.0 * rate / f64::from(self.capacity)))
    }
}

/// Returns whether requests were throttled in each interval.
fn throttling(recording: &Recording) -> impl Iterator<Item = bool> {
    recording.report.series(Scope::Overall).map(|stats| stats.failed_with(Failure::QueueFull) > 0)
}

fn all_served(world: &ServiceWorld<HotShard>) -> Result<(), Violation> {
    let recording = world.recording();
    let users = recording.report.summary(Scope::Overall, window(recording, world.now()));

    if users.failed_with(Failure::QueueFull) == 0 {
        return Ok(());
    }
    violated("a shard is over capacity and throttling requests".to_owned())
}

impl ServiceLab for HotShard {
    type Metric = Metric;

    const INVARIANTS: &'static [Property<ServiceWorld<Self>>] =
        &[Property::new("all-served", "No request is throttled")
            .description("No shard’s queue overflows. Each holds 20 ms of work.")
            .check(all_served)];

    const EXPLAINED: &'static [&'static str] = &["all-served"];

    fn lab() -> &'static Lab {
        &LAB
    }

    fn new(config: &Config, seed: u64) -> Self {
        Self {
            seed,
            rate: config.get(params::RATE),
            hot_percent: config.get(params::HOT),
            write_percent: config.get(params::WRITES),
            pattern: config.get(params::PATTERN),
            shards: config.get(params::SHARDS),
            capacity: config.get(params::CAPACITY),
            strategy: config.get(params::STRATEGY),
            salt: config.get(params::SALT),
            cached: config.get(params::CACHE),
        }
    }

    fn setups(&self) -> Vec<Setup> {
        self.strategies().into_iter().map(|strategy| self.setup(strategy)).collect()
    }

    fn targets(&self) -> Vec<(&'static str, usize)> {
        vec![(SHARD, self.shards)]
    }

    fn custom_fault(&self, action: &Action) -> Option<Fault> {
        let (_, kind) = [(SPLIT.id, FaultKind::Split), (MOVE.id, FaultKind::Move)]
            .into_iter()
            .find(|&(id, _)| id == action.kind)?;
        let (name, index) = Targets(self.targets()).instance(action.on.node())?;
        Some(Fault::new(action.at, kind, name).on_instance(index))
    }

    fn milestones(&self, recordings: &[Recording]) -> Vec<(Micros, String)> {
        let first_overflow = |(recording, strategy): (&Recording, Strategy)| {
            let index = throttling(recording).position(|throttled| throttled)?;
            let sentence = format!(
                "With {} sharding, a shard’s queue is full, and throttling begins.",
                strategy.id()
            );
            Some((recording.report.intervals[index].end, sentence))
        };
        recordings.iter().zip(self.strategies()).filter_map(first_overflow).collect()
    }

    fn outcome(world: &ServiceWorld<Self>) -> String {
        let params = &world.params;
        let loads = Loads::new(world.recording(), world.now());
        let users = world.recording().report.summary(Scope::Overall, loads.window.clone());
        let Some((error_rate, (index, rate))) = users.error_rate().zip(loads.hottest()) else {
            return "No requests have finished yet.".to_owned();
        };

        let failures = if users.failed() == 0 {
            "no".to_owned()
        } else {
            format!("{} of", format::percent(error_rate))
        };
        let is_resharded = loads.is_resharded();
        let context = if is_resharded {
            "After resharding".to_owned()
        } else {
            format!("With {} sharding", params.measured_strategy().id())
        };

        // After resharding, the tail is the old backlog, so it's left out.
        let latency = match users.latency.quantile(0.99) {
            Some(p99) if !is_resharded => format!(", and p99 is {}", format::duration(p99)),
            _ => String::new(),
        };

        format!(
            "{context}, {failures} requests fail{latency}. Shard {} is at {} of capacity \
             (mean {}).",
            index + 1,
            params.utilization(rate),
            params.utilization(loads.mean())
        )
    }

    fn metric(world: &ServiceWorld<Self>, metric: Metric) -> Option<f64> {
        let params = &world.params;
        let loads = Loads::new(world.recording(), Micros::END);
        let users = world.recording().report.summary(Scope::Overall, loads.window.clone());
        let (_, hottest) = loads.hottest()?;

        Some(match metric {
            Metric::Hottest => hottest,
            Metric::Utilization => 100.0 * hottest / f64::from(params.capacity),
            Metric::Total => loads.total(),
            Metric::Failed => users.failed() as f64,
            Metric::Goodput => users.goodput(),
            Metric::P99 => to_millis(users.latency.quantile(0.99)?),
            Metric::Scanned => params.scanned(params.measured_strategy()) as f64,
        })
    }
}
