//! Measurements of the current interval.

use std::{mem, sync::Arc};

use hb_theory::Micros;

use super::{Context, Reply};
use crate::{Counter, Gauge, Interval, RequestId, Stats, report::Recorder};

/// A meter for each slot of the topology.
pub(super) type Meters = Vec<Meter>;

/// A gauge that is still changing.
#[derive(Clone, Debug, Default)]
pub(super) struct Level {
    gauge: Gauge,
    changed_at: Micros,
}

impl Level {
    pub fn get(&self) -> u64 {
        self.gauge.last
    }

    #[inline]
    pub fn add(&mut self, now: Micros, change: i64) {
        self.gauge.area += self.gauge.last * (now.0 - self.changed_at.0);
        self.gauge.last = self.gauge.last.saturating_add_signed(change);
        self.gauge.peak = self.gauge.peak.max(self.gauge.last);
        self.changed_at = now;
    }

    /// Returns the gauge of the interval that ends now. The next one starts at the same level.
    fn take(&mut self, now: Micros) -> Gauge {
        self.add(now, 0);
        let last = self.gauge.last;
        mem::replace(&mut self.gauge, Gauge { last, peak: last, area: 0 })
    }
}

/// The statistics of one scope in the current interval.
#[derive(Clone, Debug, Default)]
pub(super) struct Meter {
    pub in_flight: Level,
    pub queued: Level,
    pub busy: Level,
    latency: Recorder,
    failure_latency: Recorder,
    latency_target: Option<Micros>,
    stats: Stats,
}

impl Meter {
    pub fn new(latency_target: Option<Micros>) -> Self {
        Self { latency_target, ..Self::default() }
    }

    /// Records the start of a request.
    #[inline]
    pub fn start(&mut self, now: Micros) {
        self.stats.started += 1;
        self.in_flight.add(now, 1);
    }

    /// Records the outcome and latency of a request.
    #[inline]
    pub fn finish(&mut self, started: Micros, now: Micros, id: RequestId, reply: &Reply) {
        let latency = now.minus(started);
        let exemplars = &mut self.stats.exemplars;
        self.in_flight.add(now, -1);

        match reply {
            Ok(response) => {
                exemplars.succeeded.get_or_insert(id);
                if exemplars.slowest.is_none_or(|(slowest, _)| latency > slowest) {
                    exemplars.slowest = Some((latency, id));
                }
                self.stats.succeeded += 1;
                self.latency.record(latency);
                if self.latency_target.is_some_and(|target| latency > target) {
                    self.stats.late += 1;
                }
                if response.degraded {
                    self.count(Counter::Degraded);
                }
            }
            Err(failure) => {
                exemplars.failed.get_or_insert(id);
                self.stats.failures[*failure as usize] += 1;
                self.failure_latency.record(latency);
            }
        }
    }

    pub fn count(&mut self, counter: Counter) {
        self.stats.counters[counter as usize] += 1;
    }

    /// Returns the interval's statistics, and starts the next interval.
    fn take(&mut self, start: Micros, end: Micros) -> Stats {
        Stats {
            duration: end.minus(start),
            latency: self.latency.take(),
            failure_latency: self.failure_latency.take(),
            in_flight: self.in_flight.take(end),
            queued: self.queued.take(end),
            busy: self.busy.take(end),
            ..mem::take(&mut self.stats)
        }
    }
}

impl Context {
    pub(super) fn interval_start(&self) -> Micros {
        self.report.intervals.last().map_or(Micros::ZERO, |last| last.end)
    }

    /// Adds the current interval to the report. Scopes that are sums of others are computed here,
    /// so they cost nothing per request.
    pub(super) fn close_interval(&mut self) {
        let start = self.interval_start();
        let end = self.now();
        let mut stats: Vec<Stats> =
            self.meters.iter_mut().map(|meter| meter.take(start, end)).collect();

        // Slot 0 is `Scope::Overall`, which the sources follow. Likewise, each component is
        // followed by its instances.
        let topology = &self.report.topology;
        sum_into_first(&mut stats[..=topology.sources]);
        for info in &topology.components {
            sum_into_first(&mut stats[info.slot..=info.slot + info.instances]);
            stats[0].queued = stats[0].queued.plus(stats[info.slot].queued);

            // A component's only endpoint isn't measured separately.
            if info.endpoints.len() == 1 {
                stats[info.endpoint_slot(0)] = stats[info.slot].clone();
            }
        }

        self.report.intervals.push(Interval { start, end, stats: Arc::from(stats) });
    }
}

fn sum_into_first(stats: &mut [Stats]) {
    if let [total, parts @ ..] = stats {
        for part in parts {
            total.merge(part);
        }
    }
}
