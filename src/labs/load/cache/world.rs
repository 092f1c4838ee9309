//! Connects the lab to the service simulator.

use hb_service_sim::{Anomaly, AnomalyKind, ComponentId, Counter, Fault, FaultKind, Scope, Stats};
use hb_sim::prose::format_thousands;
use hb_sim::{Action, Config, Lab, Micros, Property, violated};

use super::declaration::{FLUSH, LAB, Metric};
use super::sequence::{self, Replay, sent_at};
use super::{params, setup};
use hb_service_views::{Recording, ServiceLab, ServiceWorld, Setup, format};

pub(super) const CACHE_ID: ComponentId = ComponentId(1);
pub(super) const DATABASE_ID: ComponentId = ComponentId(2);
pub(super) const CACHE: Scope = Scope::Component(CACHE_ID);
pub(super) const DATABASE: Scope = Scope::Component(DATABASE_ID);

/// The lab's settings.
#[derive(Clone, Debug)]
pub struct Caching {
    pub(super) config: Config,
    /// The requests, if the access pattern is a short sequence.
    pub sequence: Option<Vec<u64>>,
}

impl Caching {
    /// Replays the sequence up to `at` under the eviction policy and under the baseline.
    pub fn replays(&self, recording: &Recording, at: Micros) -> Option<[Replay; 2]> {
        let keys = self.sequence.as_ref()?;
        let sent_before = |time| (0..keys.len()).take_while(|&index| sent_at(index) < time).count();
        let sent = sent_before(at.next());
        // The only faults in a sequence are flushes.
        let flushes = recording.setup.faults.iter().map(|fault| fault.at);
        let restarts: Vec<_> =
            [Micros::ZERO].into_iter().chain(flushes).chain([Micros::END]).collect();
        let policies = [self.config.get(params::POLICY).into(), self.config.get(params::BASELINE)];
        Some(policies.map(|policy| {
            let mut replay = Replay::new(policy);
            for period in restarts.windows(2).filter(|period| period[0] <= at) {
                let (first, end) = (sent_before(period[0]), sent_before(period[1]));
                replay.restart(
                    self.config.get(params::SLOTS),
                    keys.get(first..end).unwrap_or_default(),
                    sent - first,
                );
            }
            replay
        }))
    }
}

/// Returns the number of reads that waited for the database.
pub(super) fn waited(cache: &Stats) -> u64 {
    cache.count(Counter::Misses) + cache.count(Counter::EarlyRefreshes)
}

pub(super) fn hit_ratio(cache: &Stats) -> Option<f64> {
    let hits = cache.count(Counter::Hits);
    let reads = hits + waited(cache);
    (reads > 0).then(|| hits as f64 / reads as f64)
}

fn first_stale_read(world: &ServiceWorld<Caching>) -> Option<&Anomaly> {
    world
        .recording()
        .report
        .anomalies
        .examples(AnomalyKind::StaleRead)
        .find(|stale| stale.at <= world.now())
}

/// Says why reads have missed, unless evictions, writes, or other faults could be the cause.
fn miss_cause(world: &ServiceWorld<Caching>, cache: &Stats) -> Option<String> {
    let config = &world.params.config;
    if cache.count(Counter::Misses) == 0
        || config.get(params::WRITES) > 0
        || config.get(params::PATTERN) == params::Pattern::Zipf
    {
        return None;
    }
    let faults = &world.recording().setup.faults;
    let past: Vec<_> = faults.iter().filter(|fault| fault.at <= world.now()).collect();
    match past[..] {
        [] => Some("When the TTL expires".to_owned()),
        [fault] if fault.kind == FaultKind::Flush => {
            Some(format!("With a flush at {}", format::duration(fault.at)))
        }
        _ => None,
    }
}

pub(super) fn count(number: u64, singular: &str, plural: &str) -> String {
    format!("{} {}", format_thousands(number), if number == 1 { singular } else { plural })
}

impl ServiceLab for Caching {
    type Metric = Metric;

    const INVARIANTS: &'static [Property<ServiceWorld<Self>>] = &[
        Property::new("all-succeed", "Every request succeeds")
            .description("Every request gets a response within its 3 s timeout.")
            .check(|world| {
                let recording = world.recording();
                let mut past =
                    recording.report.series(Scope::Overall).take(recording.completed(world.now()));
                if past.any(|stats| stats.failed() > 0) {
                    violated("requests fail".to_owned())
                } else {
                    Ok(())
                }
            }),
        Property::new("fresh-reads", "Reads are fresh")
            .description("A read sees every write that was acknowledged before it started.")
            .check(|world| {
                match first_stale_read(world)
                    .and_then(|stale| Some((stale.request.0, stale.other?.0)))
                {
                    Some((read, write)) => {
                        violated(format!("request {read} misses the write by request {write}"))
                    }
                    None => Ok(()),
                }
            }),
    ];

    const EXPLAINED: &'static [&'static str] = &["all-succeed", "fresh-reads"];

    fn lab() -> &'static Lab {
        &LAB
    }

    fn new(config: &Config, seed: u64) -> Self {
        Self { config: config.clone(), sequence: sequence::keys(config.get(params::PATTERN), seed) }
    }

    fn setups(&self) -> Vec<Setup> {
        vec![match &self.sequence {
            Some(keys) => setup::sequence(&self.config, keys),
            None => setup::continuous(&self.config),
        }]
    }

    fn targets(&self) -> Vec<(&'static str, usize)> {
        match self.sequence {
            Some(_) => Vec::new(),
            None => vec![(setup::CACHE, 1), (setup::DATABASE, 1)],
        }
    }

    fn custom_fault(&self, action: &Action) -> Option<Fault> {
        (action.kind == FLUSH.id).then(|| Fault::new(action.at, FaultKind::Flush, setup::CACHE))
    }

    fn milestones(&self, recordings: &[Recording]) -> Vec<(Micros, String)> {
        let recording = &recordings[0];
        if let Some([left, right]) = self.replays(recording, Micros::LATEST) {
            let describe = |(index, &(key, _))| {
                (
                    sent_at(index),
                    format!(
                        "Request for {}: {}; {}.",
                        sequence::name(key),
                        left.describe(index),
                        right.describe(index)
                    ),
                )
            };
            return left.requests.iter().enumerate().map(describe).collect();
        }
        let connections = u64::from(self.config.get(params::CONNECTIONS));
        let mut saturated = false;
        let intervals = recording.report.intervals.iter().zip(recording.report.series(DATABASE));
        intervals.filter_map(|(interval, stats)| {
            let sentence = match stats.queued.last {
                0 if saturated => "The database’s queue has drained.".to_owned(),
                queued if !saturated && queued > connections => format!("All {connections} database connections are busy, and {queued} queries are waiting."),
                _ => return None,
            };
            saturated = !saturated;
            Some((interval.end, sentence))
        }).collect()
    }

    fn outcome(world: &ServiceWorld<Self>) -> String {
        let (recording, now) = (world.recording(), world.now());
        if let Some([left, right]) = world.params.replays(recording, now) {
            return format!(
                "{} hits on {} of {} requests; {} hits on {}.",
                left.policy.label(),
                left.hits(),
                left.requests.len(),
                right.policy.label(),
                right.hits()
            );
        }
        let [users, cache, database] =
            [Scope::Overall, CACHE, DATABASE].map(|scope| recording.until(scope, now));
        let Some(ratio) = hit_ratio(&cache) else {
            return "The cache has served no reads yet.".to_owned();
        };
        let result = match users.failed() {
            0 => "No requests fail".to_owned(),
            failed => count(failed, "request fails", "requests fail"),
        };
        let anomalies = &recording.report.anomalies;
        if world.params.config.get(params::WRITES) > 0 && world.is_finished() {
            let stale = count(anomalies.count(AnomalyKind::StaleRead), "read is", "reads are");
            let lost = count(
                anomalies.count(AnomalyKind::LostWrite),
                "acknowledged write is",
                "acknowledged writes are",
            );
            return format!("{stale} stale, and {lost} lost. {result}.");
        }
        if first_stale_read(world).is_some() {
            return format!("Some reads are stale: they miss an acknowledged write. {result}.");
        }
        format!(
            "{result} {}. {}, {} for the database, which gets {}.",
            if world.is_finished() { "overall" } else { "so far" },
            miss_cause(world, &cache)
                .unwrap_or_else(|| format!("At a hit ratio of {}", format::percent(ratio))),
            count(waited(&cache), "read waits", "reads wait"),
            count(database.started, "query", "queries")
        )
    }

    fn metric(world: &ServiceWorld<Self>, metric: Metric) -> Option<f64> {
        let report = &world.recording().report;
        let count = match metric {
            Metric::HitRatio => return Some(100.0 * hit_ratio(&report.total(CACHE))?),
            Metric::Hits => report.total(CACHE).count(Counter::Hits),
            Metric::Misses => waited(&report.total(CACHE)),
            Metric::Queries => report.total(DATABASE).started,
            Metric::Failed => report.total(Scope::Overall).failed(),
            Metric::StaleReads => report.anomalies.count(AnomalyKind::StaleRead),
            Metric::LostWrites => report.anomalies.count(AnomalyKind::LostWrite),
        };
        Some(count as f64)
    }
}
