//! What has become of the requests so far, and why.

use hb_service_lab::{Period, Recording, ServiceWorld};
use hb_service_sim::{AnomalyKind, Change, Counter, Failure, FaultKind, Node, Scope};
use hb_sim::{Causes, History, Micros};

use crate::cache::model::invariants;
use crate::cache::model::measures::{
    CACHE, CACHE_ID, DATABASE, DATABASE_ID, READS, anomaly_by, hit_ratio, waited,
};
use crate::cache::model::params::{self, OnWrite, Pattern};
use crate::cache::model::sequence::Replay;
use crate::cache::model::settings::Caching;

/// The run at one moment.
#[derive(Debug)]
pub(crate) enum Outcome {
    /// A short sequence, under the chosen policy and under the baseline.
    Sequence {
        replays: [Replay; 2],
        flushes: usize,
    },
    Traffic(Traffic),
}

/// The results of continuous traffic.
#[derive(Debug)]
pub(crate) struct Traffic {
    /// The fraction of reads that hit, once there are any.
    pub hit_ratio: Option<f64>,
    /// The reads that waited for the database.
    pub waits: u64,
    pub queries: u64,
    /// The most queries that the database has run at once.
    pub peak_concurrency: u64,
    pub failures: Causes,
    pub flushes: usize,
    pub anomalies: Anomalies,
    /// What every miss has in common, if anything.
    pub miss_cause: Option<MissCause>,
    pub finding: Finding,
    /// Whether the run has ended, with no query left in the queue to time out.
    pub is_settled: bool,
    /// When the totals end, if that is visibly before this moment.
    pub cutoff: Option<String>,
    pub is_violation: bool,
}

/// The stale reads and lost writes, which the simulator counts only for a whole run.
#[derive(Clone, Copy, Debug)]
pub(crate) enum Anomalies {
    Seen {
        has_stale: bool,
        has_lost: bool,
    },
    Counted {
        stale: u64,
        lost: u64,
    },
    /// The run has ended without any under this write policy, which may have been luck.
    Avoided {
        policy: OnWrite,
        has_fetched: bool,
    },
}

/// Why reads missed.
#[derive(Clone, Copy, Debug)]
pub(crate) enum MissCause {
    Expiration,
    Flush { at: Micros },
}

/// What the callout points at. The headline counts the failures.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Finding {
    CacheDown,
    DatabaseDown,
    LostWrites,
    /// Reads are stale, and writes never touch the cache.
    NeverInvalidated,
    /// Reads are stale, although writes delete their entries and no read shared a query.
    StaleSet,
    /// Reads are stale, although writes set their entries and no read shared a query.
    Overwritten,
    /// Reads are stale, for one of several possible reasons.
    StaleRead,
    /// Requests have timed out, and the database is slow.
    SlowDatabase,
    /// Queries for many keys are waiting for connections.
    Queueing,
    /// Requests for many keys have timed out, and no query is waiting now.
    TimedOut,
    /// Requests for many keys have failed without timing out, and no query is waiting now.
    FailedEarlier,
    KeepsUp,
    Coalesced,
    OwnQueries {
        is_ongoing: bool,
    },
    EarlyRefreshes,
    ServedStale {
        is_ongoing: bool,
    },
    /// Every read has hit, and entries have no TTL.
    NeverExpires,
    AllHits,
}

impl Outcome {
    pub fn at(history: &History<ServiceWorld<Caching>>, at: Micros) -> Self {
        let world = history.last();
        let recording = world.recording();
        let flushes = recording
            .events_until(at)
            .iter()
            .filter(|event| event.change == Change::Fault(FaultKind::Flush))
            .count();
        if let Some(replays) = world.params.replays(recording, at) {
            return Self::Sequence { replays, flushes };
        }

        let is_finished = recording.completed(at) == recording.report.intervals.len();
        let kinds = [AnomalyKind::StaleRead, AnomalyKind::LostWrite];
        let anomalies = if is_finished && world.params.has_writes() {
            let [stale, lost] = kinds.map(|kind| recording.report.anomalies.count(kind));
            if stale + lost > 0 {
                Anomalies::Counted { stale, lost }
            } else {
                Anomalies::Avoided {
                    policy: world.params.config.get(params::ON_WRITE),
                    has_fetched: recording.report.total(DATABASE).count(Counter::Reads) > 0,
                }
            }
        } else {
            let [has_stale, has_lost] = kinds.map(|kind| anomaly_by(recording, kind, at).is_some());
            Anomalies::Seen { has_stale, has_lost }
        };

        let period = Period::so_far(recording, at);
        let concurrency = period.series(DATABASE).map(|stats| stats.busy.peak);
        Self::Traffic(Traffic {
            hit_ratio: hit_ratio(&period.stats(CACHE), &period.stats(READS)),
            waits: period.sum(CACHE, waited),
            queries: period.sum(DATABASE, |stats| stats.started),
            peak_concurrency: concurrency.max().unwrap_or(0),
            failures: period.causes(Scope::Overall),
            flushes,
            anomalies,
            miss_cause: miss_cause(recording, at).filter(|_| !world.params.has_writes()),
            finding: harm(&world.params, recording, at)
                .unwrap_or_else(|| load(&world.params, &period)),
            is_settled: is_finished && !has_queue(&period),
            cutoff: recording.totals_cutoff(at),
            is_violation: invariants::IDS.iter().any(|id| history.is_violated(id, at)),
        })
    }
}

fn total(period: &Period<'_>, counter: Counter) -> u64 {
    period.sum(CACHE, |stats| stats.count(counter))
}

/// Returns whether queries are waiting for a connection at the end of a period.
fn has_queue(period: &Period<'_>) -> bool {
    period.latest(DATABASE).is_some_and(|stats| stats.queued.last > 0)
}

fn has_timeouts(period: &Period<'_>) -> bool {
    period.sum(Scope::Overall, |stats| stats.failed_with(Failure::Timeout)) > 0
}

fn miss_cause(recording: &Recording, at: Micros) -> Option<MissCause> {
    let period = Period::so_far(recording, at);
    let waits = period.sum(CACHE, waited);
    let expired = total(&period, Counter::ExpiredMisses);
    if expired > 0 || waits == 0 {
        return (waits > 0 && expired == waits).then_some(MissCause::Expiration);
    }

    // A flush gets the blame only if nothing else has removed or refreshed an entry.
    let [event] = recording.events_until(at) else { return None };
    let others = Period::so_far(recording, event.at).sum(CACHE, waited)
        + total(&period, Counter::Evictions)
        + total(&period, Counter::EarlyRefreshes);
    (event.change == Change::Fault(FaultKind::Flush) && others == 0)
        .then_some(MissCause::Flush { at: event.at })
}

/// Returns the worst effect of a fault or of a write, if there has been one.
fn harm(lab: &Caching, recording: &Recording, at: Micros) -> Option<Finding> {
    let [cache, database] = [CACHE_ID, DATABASE_ID]
        .map(|component| recording.active_faults(Node { component, instance: 0 }, at));
    let period = Period::so_far(recording, at);
    let is_slow = database.iter().any(|fault| matches!(fault, FaultKind::Slow(_)));

    if cache.contains(&FaultKind::Crash) {
        Some(Finding::CacheDown)
    } else if database.contains(&FaultKind::Crash) {
        Some(Finding::DatabaseDown)
    } else if anomaly_by(recording, AnomalyKind::LostWrite, at).is_some() {
        Some(Finding::LostWrites)
    } else if anomaly_by(recording, AnomalyKind::StaleRead, at).is_some() {
        Some(match lab.config.get(params::ON_WRITE) {
            OnWrite::Ignore => Finding::NeverInvalidated,
            OnWrite::Delete if total(&period, Counter::Coalesced) == 0 => Finding::StaleSet,
            OnWrite::Set if total(&period, Counter::Coalesced) == 0 => Finding::Overwritten,
            _ => Finding::StaleRead,
        })
    } else {
        (is_slow && has_timeouts(&period)).then_some(Finding::SlowDatabase)
    }
}

/// Returns what the misses have done to the database.
fn load(lab: &Caching, period: &Period<'_>) -> Finding {
    let has = |counter| total(period, counter) > 0;
    let latest = |counter| period.latest(CACHE).map_or(0, |stats| stats.count(counter));

    if lab.config.get(params::PATTERN) != Pattern::HotKey && period.sum(CACHE, waited) > 0 {
        if has_queue(period) {
            Finding::Queueing
        } else if has_timeouts(period) {
            Finding::TimedOut
        } else if !period.failures(Scope::Overall).is_empty() {
            Finding::FailedEarlier
        } else {
            Finding::KeepsUp
        }
    } else if has(Counter::Coalesced) {
        Finding::Coalesced
    } else if has(Counter::Misses) {
        Finding::OwnQueries {
            is_ongoing: latest(Counter::Misses) > 0 && latest(Counter::Hits) == 0,
        }
    } else if has(Counter::EarlyRefreshes) {
        Finding::EarlyRefreshes
    } else if has(Counter::ExpiredHits) {
        Finding::ServedStale { is_ongoing: latest(Counter::ExpiredHits) > 0 }
    } else if lab.config.get(params::TTL) == Micros::ZERO && has(Counter::Hits) {
        Finding::NeverExpires
    } else {
        Finding::AllHits
    }
}
