//! A producer, one queue, and its workers.

use hb_service_sim::{
    Arrivals, Call, Client, Design, Discipline, Distribution, QueueConfig, Scope, Service, Stats,
    Step, Traffic, Workload,
};
use hb_sim::prose::format_thousands;
use hb_sim::{Config, Lab, Micros, Property, Violation, violated};

use super::params::{self, QueueOrder, ServiceTime};
use super::{LAB, Metric, Params};
use hb_service_views::{Recording, ServiceLab, ServiceWorld, Setup, format, scene};

/// The lab's world.
pub type Backpressure = ServiceWorld<Params>;

const PRODUCER: &str = "producer";
pub(super) const SERVER: &str = "server";
/// The high-priority source.
pub(super) const CRITICAL: Scope = Scope::Traffic(1);
/// A slower response doesn't count as served in time.
pub(super) const LATENCY_TARGET: Micros = Micros::from_secs(1);
/// Ten seconds of work, at the default capacity.
const MAX_QUEUE: u64 = 1_000;

impl Params {
    fn burst_at(&self) -> Option<Micros> {
        (self.burst > 0).then_some(Micros(self.length.0 / 4))
    }

    fn traffic(&self) -> Vec<Traffic> {
        let share = |percent| Traffic::new(PRODUCER, Arrivals::Poisson(self.rate(percent)));
        let mut traffic = vec![
            Traffic { credits: self.credits, ..share(100 - self.critical) },
            Traffic { priority: 1, ..share(self.critical) },
        ];
        let burst = Arrivals::Burst { size: self.burst, every: None };
        traffic.extend(
            self.burst_at().map(|start| Traffic { start, ..Traffic::new(PRODUCER, burst) }),
        );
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
                target: Micros::from_millis(50),
                interval: Micros::from_millis(500),
            },
            ..Service::new(SERVER, 1, self.workers, vec![Step::Compute(time)])
        }
    }
}

impl ServiceLab for Params {
    type Metric = Metric;

    const INVARIANTS: &'static [Property<Backpressure>] = &[Property::new(
        "keeps-up",
        "The workers keep up",
    )
    .description(
        "The queue never exceeds 1,000 requests, which is ten seconds of work at 100 per second.",
    )
    .check(keeps_up)];
    const EXPLAINED: &'static [&'static str] = &["keeps-up"];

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
        vec![Setup {
            design: Design {
                clients: vec![Client::new(PRODUCER, vec![Step::Call(Call::to(SERVER))])],
                services: vec![self.server()],
                ..Design::default()
            },
            workload: Workload {
                interval: Some(Micros(self.length.0 / 40)),
                ..Workload::new(self.length, self.traffic())
            },
            sampling: scene::sampling(self.rate(100), self.length),
            captions: Vec::from_iter(
                self.credits.map(|credits| (PRODUCER, format!("credits: {credits}"))),
            ),
            ..Setup::default()
        }]
    }

    fn targets(&self) -> Vec<(&'static str, usize)> {
        vec![(SERVER, 1)]
    }

    fn milestones(&self, _: &[Recording]) -> Vec<(Micros, String)> {
        Vec::from_iter(
            self.burst_at().map(|at| (at, format!("A burst of {} requests arrives", self.burst))),
        )
    }

    fn outcome(world: &Backpressure) -> String {
        let until_now = |scope| world.recording().until(scope, world.now());
        let stats = until_now(Scope::Overall);
        let (Some(mean), Some(p99)) = (stats.latency.mean(), stats.latency.quantile(0.99)) else {
            return "No request has completed yet.".to_owned();
        };
        let latency = format!(
            "Mean latency is {}, and p99 is {}.",
            format::duration(mean),
            format::duration(p99)
        );
        let share = |count| format::percent(count as f64 / stats.started as f64);
        let in_time = share(served_in_time(&stats));
        let critical = until_now(CRITICAL);
        let result = if stats.queued.last > world.params.capacity.into() {
            format!(
                "{in_time} of requests are served within 1 s, and {} are still queued.",
                format_thousands(stats.queued.last)
            )
        } else if stats.failed() > 0 {
            format!(
                "{in_time} of requests are served within 1 s, and {} are rejected.",
                share(stats.failed())
            )
        } else if world.params.credits.is_some() {
            format!(
                "Credits hold the producer to {} requests per second, with no errors.",
                format::number(stats.offered())
            )
        } else {
            return format!(
                "{latency} The work itself averages {}.",
                world.params.mean_service_time()
            );
        };
        match critical.started {
            0 => format!("{result} {latency}"),
            started => format!(
                "{result} Of the high-priority requests, {} are served in time.",
                format::percent(served_in_time(&critical) as f64 / started as f64)
            ),
        }
    }

    fn metric(world: &Backpressure, metric: Metric) -> Option<f64> {
        let stats = world.recording().report.total(Scope::Overall);
        let millis = |time: Micros| time.0 as f64 / 1e3;
        let percent = |count| hb_theory::stats::percent(count, stats.started);
        match metric {
            Metric::MeanLatency => stats.latency.mean().map(millis),
            Metric::P50 => stats.latency.quantile(0.5).map(millis),
            Metric::P99 => stats.latency.quantile(0.99).map(millis),
            Metric::LatencyRatio => {
                Some(millis(stats.latency.mean()?) / millis(world.params.mean_service_time()))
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
    let fast = stats.latency.buckets().take_while(|&(_, high, _)| high <= LATENCY_TARGET);
    fast.map(|(.., count)| count).sum()
}

fn keeps_up(world: &Backpressure) -> Result<(), Violation> {
    let recording = world.recording();
    let past = recording.report.series(Scope::Overall).take(recording.completed(world.now()));
    match past.last().map_or(0, |stats| stats.queued.last) {
        ..=MAX_QUEUE => Ok(()),
        queued => {
            violated(format!("{} requests are queued at {}", format_thousands(queued), world.now()))
        }
    }
}
