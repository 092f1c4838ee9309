//! Connects the lab to the service simulator.

use hb_service_sim::{
    Anomaly, AnomalyKind, Change, ComponentId, Counter, EdgeId, Fault, FaultKind, Scope, Stats,
};
use hb_sim::prose::format_thousands;
use hb_sim::{
    Action, ActionTarget, Config, Explanation, History, Lab, Micros, Offer, Property, Run,
};

use super::declaration::{FLUSH, LAB, Metric};
use super::invariants;
use super::outcome::Outcome;
use super::sequence::{self, Replay, sent_at};
use super::{offers, params, setup};
use hb_service_lab::{Recording, ServiceLab, ServiceWorld, Setup};

pub(super) const CACHE_ID: ComponentId = ComponentId(1);
pub(super) const DATABASE_ID: ComponentId = ComponentId(2);
pub(super) const CACHE: Scope = Scope::Component(CACHE_ID);
pub(super) const DATABASE: Scope = Scope::Component(DATABASE_ID);
/// The users' second call, which only continuous traffic has.
pub(super) const WRITES: Scope = Scope::Edge(EdgeId(1));

/// The settings of a run of the caching lab.
#[derive(Clone, Debug)]
pub struct Caching {
    pub(super) config: Config,
    /// The requests, if the access pattern is a short sequence.
    pub sequence: Option<Vec<u64>>,
}

impl Caching {
    /// Returns whether the traffic includes writes. A sequence never does.
    pub(super) fn has_writes(&self) -> bool {
        self.sequence.is_none() && self.config.get(params::WRITES) > 0
    }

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
                milestones.push((interval.end, "The database’s queue is empty.".to_owned()));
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

/// Returns an anomaly of this kind that has happened by `at`, if there is one.
pub(super) fn anomaly_by(recording: &Recording, kind: AnomalyKind, at: Micros) -> Option<&Anomaly> {
    recording.report.anomalies.examples(kind).find(|anomaly| anomaly.at <= at)
}

/// Returns when a flush, a crash, or a restart last left the cache empty.
pub(super) fn emptied_at(recording: &Recording, at: Micros) -> Option<Micros> {
    let latest = recording.events_until(at).iter().rfind(|event| {
        event.node.component == CACHE_ID
            && matches!(
                event.change,
                Change::Fault(FaultKind::Flush | FaultKind::Crash | FaultKind::Restart)
            )
    });
    latest.map(|event| event.at)
}

/// Formats a number with the matching form of a phrase, such as `1 query` or `1,200 queries`.
pub(super) fn count(number: u64, singular: &str, plural: &str) -> String {
    format!("{} {}", format_thousands(number), if number == 1 { singular } else { plural })
}

impl ServiceLab for Caching {
    type Metric = Metric;

    const INVARIANTS: &'static [Property<ServiceWorld<Self>>] = invariants::ALL;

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

    fn explain(history: &History<ServiceWorld<Self>>, at: Micros) -> Explanation {
        Outcome::at(history, at).explain()
    }

    fn offers(_: &ServiceWorld<Self>, run: &Run, selection: ActionTarget) -> Vec<Offer> {
        offers::offers(run, selection)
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
