//! Connects the lab to the service simulator.

use hb_service_sim::{Anomaly, AnomalyKind, ComponentId, Counter, Fault, FaultKind, Scope, Stats};
use hb_sim::prose::format_thousands;
use hb_sim::{Action, Config, Lab, Micros, Property, Violation, violated};

use super::declaration::{FLUSH, LAB, Metric};
use super::sequence::{self, Replay, sent_at};
use super::{params, setup};
use hb_service_views::{Recording, ServiceLab, ServiceWorld, Setup, format};

pub(super) const CACHE_ID: ComponentId = ComponentId(1);
pub(super) const DATABASE_ID: ComponentId = ComponentId(2);
pub(super) const CACHE: Scope = Scope::Component(CACHE_ID);
pub(super) const DATABASE: Scope = Scope::Component(DATABASE_ID);

/// The settings of a run of the caching lab.
#[derive(Clone, Debug)]
pub struct Caching {
    pub(super) config: Config,
    /// The requests, if the access pattern is a short sequence.
    pub sequence: Option<Vec<u64>>,
}

impl Caching {
    /// Replays the sequence up to `at` under the eviction policy and under the baseline.
    /// Returns `None` if the access pattern isn't a sequence.
    pub fn replays(&self, recording: &Recording, at: Micros) -> Option<[Replay; 2]> {
        let keys = self.sequence.as_ref()?;
        let sent_before = |time| (0..keys.len()).take_while(|&index| sent_at(index) < time).count();
        let sent = sent_before(at.next());
        let slots = self.config.get(params::SLOTS);

        // The only faults in a sequence are flushes, and each starts a period with an empty cache.
        let flushes = recording.setup.faults.iter().map(|fault| fault.at);
        let restarts: Vec<_> =
            [Micros::ZERO].into_iter().chain(flushes).chain([Micros::END]).collect();

        let policies = [self.config.get(params::POLICY).into(), self.config.get(params::BASELINE)];
        Some(policies.map(|policy| {
            let mut replay = Replay::new(policy);
            for period in restarts.windows(2).filter(|period| period[0] <= at) {
                let first = sent_before(period[0]);
                let end = sent_before(period[1]);
                replay.restart(slots, keys.get(first..end).unwrap_or_default(), sent - first);
            }
            replay
        }))
    }

    /// Returns each time that the database's queue outgrows its connections, or drains again.
    fn saturation_milestones(&self, recording: &Recording) -> Vec<(Micros, String)> {
        let connections = u64::from(self.config.get(params::CONNECTIONS));
        let report = &recording.report;

        let mut milestones = Vec::new();
        let mut is_saturated = false;
        for (interval, stats) in report.intervals.iter().zip(report.series(DATABASE)) {
            let queued = stats.queued.last;
            if is_saturated && queued == 0 {
                is_saturated = false;
                milestones.push((interval.end, "The database’s queue has drained.".to_owned()));
            } else if !is_saturated && queued > connections {
                is_saturated = true;
                let sentence = format!(
                    "All {connections} database connections are busy, and {queued} queries are \
                     waiting."
                );
                milestones.push((interval.end, sentence));
            }
        }
        milestones
    }
}

/// Returns a milestone for each request of a sequence, saying what both caches did with it.
fn request_milestones([chosen, baseline]: &[Replay; 2]) -> Vec<(Micros, String)> {
    let requests = chosen.requests.iter().zip(&baseline.requests).enumerate();
    let milestones = requests.map(|(index, (&(key, access), &(_, baseline_access)))| {
        let sentence = format!(
            "Request for {}: {}; {}.",
            sequence::name(key),
            chosen.describe(access),
            baseline.describe(baseline_access)
        );
        (sent_at(index), sentence)
    });
    milestones.collect()
}

/// Returns the number of reads that waited for the database.
pub(super) fn waited(cache: &Stats) -> u64 {
    cache.count(Counter::Misses) + cache.count(Counter::EarlyRefreshes)
}

/// Returns the fraction of reads that hit, or `None` if there were no reads.
pub(super) fn hit_ratio(cache: &Stats) -> Option<f64> {
    let hits = cache.count(Counter::Hits);
    let reads = hits + waited(cache);
    (reads > 0).then(|| hits as f64 / reads as f64)
}

fn first_stale_read(world: &ServiceWorld<Caching>) -> Option<&Anomaly> {
    let anomalies = &world.recording().report.anomalies;
    anomalies.examples(AnomalyKind::StaleRead).find(|stale| stale.at <= world.now())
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

/// Formats a number with the matching form of a phrase, such as `1 query` or `1,200 queries`.
pub(super) fn count(number: u64, singular: &str, plural: &str) -> String {
    format!("{} {}", format_thousands(number), if number == 1 { singular } else { plural })
}

impl ServiceLab for Caching {
    type Metric = Metric;

    const INVARIANTS: &'static [Property<ServiceWorld<Self>>] = &[
        Property::new("all-succeed", "Every request succeeds")
            .description("Every request gets a response within its 3 s timeout.")
            .check(all_succeed),
        Property::new("fresh-reads", "Reads are fresh")
            .description("A read sees every write that was acknowledged before it started.")
            .check(reads_are_fresh),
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
        let Some(recording) = recordings.first() else { return Vec::new() };
        match self.replays(recording, Micros::LATEST) {
            Some(replays) => request_milestones(&replays),
            None => self.saturation_milestones(recording),
        }
    }

    fn outcome(world: &ServiceWorld<Self>) -> String {
        match world.params.replays(world.recording(), world.now()) {
            Some(replays) => sequence_outcome(&replays),
            None => traffic_outcome(world),
        }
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

/// Compares the hits of the two caches that replay a sequence.
fn sequence_outcome([chosen, baseline]: &[Replay; 2]) -> String {
    format!(
        "{} hits on {} of {} requests; {} hits on {}.",
        chosen.policy.label(),
        chosen.hits(),
        chosen.requests.len(),
        baseline.policy.label(),
        baseline.hits()
    )
}

/// Sums up a run with continuous traffic. Stale reads and lost writes take precedence over load.
fn traffic_outcome(world: &ServiceWorld<Caching>) -> String {
    let recording = world.recording();
    let [users, cache, database] =
        [Scope::Overall, CACHE, DATABASE].map(|scope| recording.until(scope, world.now()));
    let Some(ratio) = hit_ratio(&cache) else {
        return "The cache has served no reads yet.".to_owned();
    };
    let failures = match users.failed() {
        0 => "No requests fail".to_owned(),
        failed => count(failed, "request fails", "requests fail"),
    };

    // Anomalies are counted only for the whole run.
    if world.params.config.get(params::WRITES) > 0 && world.is_finished() {
        let anomalies = &recording.report.anomalies;
        let stale = count(anomalies.count(AnomalyKind::StaleRead), "read is", "reads are");
        let lost = count(
            anomalies.count(AnomalyKind::LostWrite),
            "acknowledged write is",
            "acknowledged writes are",
        );
        return format!("{stale} stale, and {lost} lost. {failures}.");
    }
    if first_stale_read(world).is_some() {
        return format!("Some reads are stale: they miss an acknowledged write. {failures}.");
    }

    let period = if world.is_finished() { "overall" } else { "so far" };
    let cause = miss_cause(world, &cache)
        .unwrap_or_else(|| format!("At a hit ratio of {}", format::percent(ratio)));
    let waits = count(waited(&cache), "read waits", "reads wait");
    let queries = count(database.started, "query", "queries");
    format!("{failures} {period}. {cause}, {waits} for the database, which gets {queries}.")
}

fn all_succeed(world: &ServiceWorld<Caching>) -> Result<(), Violation> {
    let recording = world.recording();
    let mut past = recording.report.series(Scope::Overall).take(recording.completed(world.now()));

    if past.any(|stats| stats.failed() > 0) {
        return violated("requests fail".to_owned());
    }
    Ok(())
}

fn reads_are_fresh(world: &ServiceWorld<Caching>) -> Result<(), Violation> {
    let Some(stale) = first_stale_read(world) else { return Ok(()) };

    let read = stale.request.0;
    violated(match stale.other {
        Some(write) => format!("request {read} misses the write by request {}", write.0),
        None => format!("request {read} misses an acknowledged write"),
    })
}
