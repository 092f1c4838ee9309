//! The two pools, and how they compare.

use hb_service_sim::{
    Arrivals, BalancerConfig, BalancerPolicy, Call, Client, Design, Distribution, Fault, FaultKind,
    OutlierEjection, Scope, Service, Stats, Step, Traffic, Warmup, Workload,
};
use hb_sim::prose::{capitalize, format_thousands};
use hb_sim::{Choices, Config, Lab, Micros, Property, cast, violated};

use super::params::{self, Condition, Pattern, Policy};
use super::{LAB, Metric};
use hb_service_views::{Recording, ServiceLab, ServiceWorld, Setup, format, scene};

const CLIENTS: &str = "clients";
pub(super) const QUEUE: &str = "load balancer";
pub(super) const SERVER: &str = "server";
/// With traffic up to this long, the run lasts this much longer, so that the queues drain.
const SHORT: Micros = Micros::from_secs(1);
/// How long a cold server takes to reach full speed.
pub(super) const WARMUP: Micros = Micros::from_secs(20);
/// The most failed requests that count as contained.
pub(super) const MAX_ERRORS: u32 = 20;

/// The lab's settings.
#[derive(Clone, Debug)]
pub struct LoadBalancer(pub(super) Config);

impl LoadBalancer {
    pub(super) fn policies(&self) -> [Policy; 2] {
        [params::LEFT, params::RIGHT].map(|key| self.0.get(key))
    }

    /// Returns one pool under `policy`.
    pub(super) fn setup(&self, policy: Policy) -> Setup {
        let (rate, length) = (self.0.get(params::RATE).into(), self.0.get(params::LENGTH));
        let work = self.0.get(params::WORK);
        let (arrivals, work) = match self.0.get(params::TRAFFIC) {
            Pattern::Constant => (Arrivals::Constant(rate), Distribution::Constant(work)),
            Pattern::Random => (Arrivals::Poisson(rate), Distribution::Exponential(work)),
        };
        // Random sessions spread the requests over the load balancers.
        let traffic = Traffic {
            stop: Some(length),
            sessions: Some(10_000),
            ..Traffic::new(CLIENTS, arrivals)
        };
        let duration = if length <= SHORT { length.plus(SHORT) } else { length };
        let label = match (policy, self.0.get(params::CHOICES)) {
            (Policy::PowerOfChoices, 2) => "Two choices".to_owned(),
            (Policy::PowerOfChoices, choices) => format!("{choices} choices"),
            _ => capitalize(Policy::OPTIONS[policy.index()].label),
        };
        Setup {
            label,
            design: self.design(policy, work),
            workload: Workload::new(duration, vec![traffic]),
            faults: self.faults(),
            sampling: scene::sampling(rate, length),
            drain: true,
            ..Setup::default()
        }
    }

    fn design(&self, policy: Policy, work: Distribution) -> Design {
        let config = &self.0;
        let mut servers = Service {
            balancer: BalancerConfig {
                policy: match policy {
                    Policy::RoundRobin => BalancerPolicy::RoundRobin,
                    Policy::LeastConnections | Policy::SharedQueue => {
                        BalancerPolicy::LeastConnections
                    }
                    Policy::PowerOfChoices => BalancerPolicy::PowerOfChoices,
                    Policy::Random => BalancerPolicy::Random,
                },
                choices: config.get(params::CHOICES),
                slow_start: config.get(params::SLOW_START),
                outlier_ejection: config.get(params::EJECT).then(OutlierEjection::default),
                ..BalancerConfig::default()
            },
            warmup: (config.get(params::CONDITION) == Condition::Cold)
                .then(|| Warmup { factor: config.get(params::SLOW).into(), duration: WARMUP }),
            ..Service::new(SERVER, config.get(params::SERVERS), 1, vec![Step::Compute(work)])
        };
        let call = |name| vec![Step::Call(Call::to(name))];
        let (client, services) = if policy == Policy::SharedQueue {
            // Like HAProxy's `maxconn`: with one slot per server, least connections finds an idle one.
            let slots = cast::<u32>(servers.instances);
            (
                Client::new(CLIENTS, call(QUEUE)),
                vec![Service::new(QUEUE, 1, slots, call(SERVER)), servers],
            )
        } else {
            let instances = config.get(params::BALANCERS);
            servers.client_side_balancing = instances > 1;
            servers.balancer.load_interval = config.get(params::REPORTS);
            (Client { instances, ..Client::new(CLIENTS, call(SERVER)) }, vec![servers])
        };
        Design { clients: vec![client], services, ..Design::default() }
    }

    fn faults(&self) -> Vec<Fault> {
        let fault = |kind| Fault::new(Micros::ZERO, kind, SERVER).on_instance(self.last_server());
        match (self.0.get(params::CONDITION), self.0.get(params::SLOW)) {
            (Condition::Slow, 1) => Vec::new(),
            (Condition::Slow, factor) => vec![fault(FaultKind::Slow(factor.into()))],
            (Condition::Failing, _) => vec![fault(FaultKind::ErrorRate(1.0))],
            (Condition::Cold, _) => {
                let joins = self.cold_start();
                [FaultKind::Drain, FaultKind::Crash].map(|kind| fault(kind).lasting(joins)).into()
            }
        }
    }

    /// Returns when a cold server joins the pool.
    pub(super) fn cold_start(&self) -> Micros {
        Micros(self.0.get(params::LENGTH).0 / 6)
    }

    pub(super) fn last_server(&self) -> usize {
        self.0.get(params::SERVERS) - 1
    }
}

/// Returns a pool's results at `at`. At the end of the run, they include its whole backlog.
pub(super) fn results(pool: &Recording, at: Micros) -> Stats {
    match &pool.drained {
        Some(all) if at >= pool.setup.workload.duration => all.clone(),
        _ => pool.until(Scope::Overall, at),
    }
}

impl ServiceLab for LoadBalancer {
    type Metric = Metric;

    const INVARIANTS: &'static [Property<ServiceWorld<Self>>] =
        &[Property::new("few-errors", "Errors are contained")
            .description("At most 20 requests fail in each pool.")
            .check(|world| {
                for pool in world.recordings().iter() {
                    let past = pool.report.series(Scope::Overall).take(pool.completed(world.now()));
                    let failed: u64 = past.map(Stats::failed).sum();
                    if failed > MAX_ERRORS.into() {
                        return violated(format!(
                            "{failed} requests had failed by {} with {}",
                            world.now(),
                            pool.setup.label.to_lowercase()
                        ));
                    }
                }
                Ok(())
            })];

    fn lab() -> &'static Lab {
        &LAB
    }

    fn new(config: &Config, _seed: u64) -> Self {
        Self(config.clone())
    }

    fn setups(&self) -> Vec<Setup> {
        self.policies().map(|policy| self.setup(policy)).into()
    }

    fn targets(&self) -> Vec<(&'static str, usize)> {
        vec![(SERVER, self.0.get(params::SERVERS))]
    }

    fn outcome(world: &ServiceWorld<Self>) -> String {
        let pools = [0, 1].map(|index| &world.recordings()[index]);
        let [left, right] = pools.map(|pool| pool.setup.label.to_lowercase());
        let stats = pools.map(|pool| results(pool, world.now()));
        let stats = stats.each_ref();
        if stats.iter().any(|stats| stats.failed() > 0) {
            let [a, b] = stats.map(|stats| format::percent(stats.error_rate().unwrap_or_default()));
            return format!("{a} of requests fail with {left}, and {b} with {right}.");
        }
        let [Some(a), Some(b)] =
            stats.map(|stats| stats.latency.quantile(0.99).map(format::duration))
        else {
            return format!(
                "Both pools get the same traffic: one uses {left}, and the other {right}."
            );
        };
        let comparison = format!("p99 latency is {a} with {left} and {b} with {right}");
        match stats.map(|stats| stats.in_flight.last) {
            [0, 0] => format!("The {comparison}."),
            [a, b] => format!(
                "So far, {comparison}. Still in flight: {} and {}.",
                format_thousands(a),
                format_thousands(b)
            ),
        }
    }

    fn metric(world: &ServiceWorld<Self>, metric: Metric) -> Option<f64> {
        let [left, right] = [0, 1].map(|index| results(&world.recordings()[index], Micros::END));
        let millis = |time: Option<Micros>| Some(time?.0 as f64 / 1e3);
        match metric {
            Metric::LeftP99 => millis(left.latency.quantile(0.99)),
            Metric::RightP99 => millis(right.latency.quantile(0.99)),
            Metric::LeftMean => millis(left.latency.mean()),
            Metric::RightMean => millis(right.latency.mean()),
            Metric::MeanRatio => Some(millis(left.latency.mean())? / millis(right.latency.mean())?),
            Metric::LeftMax => millis(left.latency.max()),
            Metric::LeftErrors => Some(left.failed() as f64),
            Metric::RightErrors => Some(right.failed() as f64),
            Metric::LastServerRequests => {
                let report = &world.recordings()[1].report;
                let server =
                    Scope::Instance(report.topology.component(SERVER)?, world.params.last_server());
                Some(report.total(server).started as f64)
            }
        }
    }
}
