//! A producer, one queue, and its workers.

use hb_service_sim::{
    Arrivals, Call, Client, Design, Discipline, Distribution, QueueConfig, Scope, Service, Stats,
    Step, Traffic, Workload,
};
use hb_sim::prose::format_thousands;
use hb_sim::{Config, Lab, Micros, Property, Violation, violated};

use super::params::{self, QueueOrder, ServiceTime};
use super::{LAB, Metric, Params};
use hb_service_views::{Recording, ServiceLab, ServiceWorld, Setup, format, scene, to_millis};

/// A simulated run of the backpressure lab.
pub type Backpressure = ServiceWorld<Params>;

const PRODUCER: &str = "producer";
pub(super) const SERVER: &str = "server";
/// The high-priority source.
pub(super) const CRITICAL: Scope = Scope::Traffic(1);
/// A slower response doesn't count as served in time.
pub(super) const LATENCY_TARGET: Micros = Micros::from_secs(1);
/// The longest queue that counts as keeping up: ten seconds of work, at the default capacity.
const MAX_QUEUE: u64 = 1_000;
/// How long CoDel lets a request wait once the queue has stopped emptying.
const CODEL_TARGET: Micros = Micros::from_millis(50);
/// How long the queue must go without emptying before CoDel applies its target.
const CODEL_INTERVAL: Micros = Micros::from_millis(500);
/// The number of reporting intervals in a run of any length.
pub(super) const INTERVALS: u64 = 40;

/// The ID of the invariant that the queue stays within [`MAX_QUEUE`].
const KEEPS_UP_ID: &str = "keeps-up";
const KEEPS_UP: Property<Backpressure> = Property::new(KEEPS_UP_ID, "The workers keep up")
    .description(
        "The queue never exceeds 1,000 requests, which is ten seconds of work at 100 per second.",
    )
    .check(keeps_up);

impl Params {
    /// Returns when the burst arrives, if there is one: a quarter of the way through the run.
    fn burst_at(&self) -> Option<Micros> {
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

    const INVARIANTS: &'static [Property<Backpressure>] = &[KEEPS_UP];
    const EXPLAINED: &'static [&'static str] = &[KEEPS_UP_ID];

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
            ..Workload::new(self.length, self.traffic())
        };
        let caption = self.credits.map(|credits| (PRODUCER, format!("credits: {credits}")));

        vec![Setup {
            design,
            workload,
            sampling: scene::sampling(self.total_rate(), self.length),
            captions: Vec::from_iter(caption),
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

        let Some(overload) = describe_overload(&world.params, &stats) else {
            let service_time = world.params.mean_service_time();
            return format!("{latency} The work itself averages {service_time}.");
        };

        let critical = until_now(CRITICAL);
        if critical.started == 0 {
            return format!("{overload} {latency}");
        }
        let in_time = format::percent(served_in_time(&critical) as f64 / critical.started as f64);
        format!("{overload} Of the high-priority requests, {in_time} are served in time.")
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

/// Says what happens to the excess load, or returns `None` if it isn't queued, rejected, or held
/// back by credits.
fn describe_overload(params: &Params, stats: &Stats) -> Option<String> {
    let share = |count: u64| format::percent(count as f64 / stats.started as f64);
    let in_time = share(served_in_time(stats));
    let is_backed_up = stats.queued.last > u64::from(params.capacity);

    if is_backed_up {
        let queued = format_thousands(stats.queued.last);
        Some(format!("{in_time} of requests are served within 1 s, and {queued} are still queued."))
    } else if stats.failed() > 0 {
        let rejected = share(stats.failed());
        Some(format!("{in_time} of requests are served within 1 s, and {rejected} are rejected."))
    } else if params.credits.is_some() {
        let rate = format::number(stats.offered());
        Some(format!("Credits hold the producer to {rate} requests per second, with no errors."))
    } else {
        None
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
    let queued = past.last().map_or(0, |stats| stats.queued.last);

    if queued <= MAX_QUEUE {
        return Ok(());
    }
    violated(format!("{} requests are queued at {}", format_thousands(queued), world.now()))
}
