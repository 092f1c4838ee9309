//! A producer, one queue, and its workers.

use hb_service_sim::{
    Arrivals, Call, Client, Design, Discipline, Distribution, Failure, QueueConfig, Scope, Service,
    Stats, Step, Traffic, Workload,
};
use hb_sim::{ActionTarget, Config, Explanation, History, Lab, Micros, Offer, Property, Run};

use super::invariants;
use super::outcome::Outcome;
use super::params::{self, QueueOrder, ServiceTime};
use super::{LAB, Metric, Params};
use hb_service_lab::{Recording, ServiceLab, ServiceWorld, Setup, scene, to_millis};

/// A simulated run of the backpressure lab.
pub type Backpressure = ServiceWorld<Params>;

const PRODUCER: &str = "producer";
pub(super) const SERVER: &str = "server";
/// The source that credits apply to.
pub(super) const ORDINARY: Scope = Scope::Traffic(0);
/// The high-priority source.
pub(super) const CRITICAL: Scope = Scope::Traffic(1);
/// A slower response doesn't count as served in time.
pub(super) const LATENCY_TARGET: Micros = Micros::from_secs(1);
/// How long CoDel lets a request wait once the queue has stopped emptying.
const CODEL_TARGET: Micros = Micros::from_millis(50);
/// How long the queue must go without emptying before CoDel applies its target.
const CODEL_INTERVAL: Micros = Micros::from_millis(500);
/// The number of reporting intervals in a run of any length.
pub(super) const INTERVALS: u64 = 40;

impl Params {
    /// Returns when the burst arrives, if there is one: a quarter of the way through the run.
    pub(super) fn burst_at(&self) -> Option<Micros> {
        (self.burst > 0).then_some(Micros(self.length.0 / 4))
    }

    /// Returns the ordinary requests, the high-priority requests, and any burst, in that order.
    fn traffic(&self) -> Vec<Traffic> {
        let share = |percent| Traffic::new(PRODUCER, Arrivals::Poisson(self.rate(percent)));
        let mut traffic = vec![
            Traffic { credits: self.credits, ..share(100 - self.critical) },
            Traffic { priority: 1, ..share(self.critical) },
        ];

        if let Some(start) = self.burst_at() {
            let burst = Arrivals::Burst { size: self.burst, every: None };
            traffic.push(Traffic { start, ..Traffic::new(PRODUCER, burst) });
        }
        traffic
    }

    fn server(&self) -> Service {
        let time = match self.service_time {
            ServiceTime::Variable => Distribution::Exponential(self.mean_service_time()),
            ServiceTime::Constant => Distribution::Constant(self.mean_service_time()),
        };
        let discipline = match self.order {
            QueueOrder::Fifo => Discipline::Fifo,
            QueueOrder::Lifo => Discipline::Lifo,
            QueueOrder::Priority => Discipline::Priority,
            QueueOrder::Codel => Discipline::Codel,
        };

        Service {
            queue: QueueConfig {
                limit: self.limit,
                discipline,
                target: CODEL_TARGET,
                interval: CODEL_INTERVAL,
            },
            ..Service::new(SERVER, 1, self.workers, vec![Step::Compute(time)])
        }
    }
}

impl ServiceLab for Params {
    type Metric = Metric;

    const INVARIANTS: &'static [Property<Backpressure>] = invariants::ALL;

    fn lab() -> &'static Lab {
        &LAB
    }

    fn new(config: &Config, _seed: u64) -> Self {
        Self {
            load: config.get(params::LOAD),
            capacity: config.get(params::CAPACITY),
            critical: config.get(params::CRITICAL),
            burst: config.get(params::BURST),
            credits: Some(config.get(params::CREDITS)).filter(|&credits| credits > 0),
            service_time: config.get(params::SERVICE_TIME),
            workers: config.get(params::WORKERS),
            limit: Some(config.get(params::LIMIT)).filter(|&limit| limit > 0),
            order: config.get(params::ORDER),
            length: config.get(params::LENGTH),
        }
    }

    fn setups(&self) -> Vec<Setup> {
        let design = Design {
            clients: vec![Client::new(PRODUCER, vec![Step::Call(Call::to(SERVER))])],
            services: vec![self.server()],
            ..Design::default()
        };
        let workload = Workload {
            interval: Some(Micros(self.length.0 / INTERVALS)),
            latency_target: Some(LATENCY_TARGET),
            ..Workload::new(self.length, self.traffic())
        };

        vec![Setup {
            design,
            workload,
            sampling: scene::sampling(self.total_rate(), self.length),
            ..Setup::default()
        }]
    }

    fn targets(&self) -> Vec<(&'static str, usize)> {
        vec![(SERVER, 1)]
    }

    fn milestones(&self, _: &[Recording]) -> Vec<(Micros, String)> {
        let Some(at) = self.burst_at() else { return Vec::new() };
        vec![(at, format!("A burst of {} requests arrives", self.burst))]
    }

    fn explain(history: &History<Backpressure>, at: Micros) -> Explanation {
        let unavailable = || Explanation::new("These settings can’t be simulated.");
        Outcome::at(history, at).map_or_else(unavailable, |outcome| outcome.explain())
    }

    fn offers(_world: &ServiceWorld<Self>, run: &Run, selection: ActionTarget) -> Vec<Offer> {
        super::offers::offers(run, selection)
    }

    fn metric(world: &Backpressure, metric: Metric) -> Option<f64> {
        let stats = world.recording().report.total(Scope::Overall);
        let percent = |count| hb_theory::stats::percent(count, stats.started);

        match metric {
            Metric::MeanLatency => stats.latency.mean().map(to_millis),
            Metric::P50 => stats.latency.quantile(0.5).map(to_millis),
            Metric::P99 => stats.latency.quantile(0.99).map(to_millis),
            Metric::LatencyRatio => {
                Some(to_millis(stats.latency.mean()?) / to_millis(world.params.mean_service_time()))
            }
            Metric::Throughput => Some(stats.goodput()),
            Metric::InTime => percent(served_in_time(&stats)),
            Metric::Rejected => percent(stats.failed()),
            Metric::Queued => Some(stats.queued.last as f64),
        }
    }
}

/// Counts the responses that met the latency target.
pub(super) fn served_in_time(stats: &Stats) -> u64 {
    stats.succeeded - stats.late
}

/// Counts the requests that the queue turned away, as opposed to those that a crash failed.
pub(super) fn rejected(stats: &Stats) -> u64 {
    stats.failed_with(Failure::QueueFull) + stats.failed_with(Failure::Shed)
}
