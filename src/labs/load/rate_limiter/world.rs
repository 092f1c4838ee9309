//! One design per algorithm, and how much traffic each lets through.

use hb_service_sim::{
    Arrivals, BalancerConfig, BalancerPolicy, Call, Client, Design, Keys, LimitScope,
    LimiterConfig, Sampling, Scope, Service, Step, Traffic, Workload,
};
use hb_sim::{ActionTarget, Config, Explanation, History, Lab, Micros, Offer, Property, Run};

use super::invariants;
use super::outcome::Outcome;
use super::params::{self, Algorithm, Counting, Pattern};
use super::{LAB, Metric, offers};
use hb_service_lab::{Recording, ServiceLab, ServiceWorld, Setup, to_millis};

const CLIENT: &str = "client";
const GATEWAY: &str = "gateway";

/// The period that the limit applies to.
pub(super) const WINDOW: Micros = Micros::from_secs(1);
/// How long the client sends in a burst.
const BURST_LENGTH: Micros = Micros::from_millis(400);
/// How long the client sends steady or random traffic.
const SUSTAINED_LENGTH: Micros = Micros::from_secs(3);
/// The period that each set of statistics covers.
const STATS_INTERVAL: Micros = Micros::from_millis(50);

/// The settings of a run, which all five algorithms share.
#[derive(Clone, Debug)]
pub struct RateLimiter {
    pub(super) config: Config,
}

impl RateLimiter {
    /// Returns the intended limit, in requests per second.
    pub(super) fn limit(&self) -> usize {
        self.config.get(params::LIMIT) as usize
    }

    /// Returns the gateways, which enforce the limit with `algorithm`.
    fn gateway(&self, algorithm: Algorithm) -> Service {
        let gateways = self.config.get(params::GATEWAYS);
        let limit = self.config.get(params::LIMIT);
        let (rate_limit_scope, shares) = match self.config.get(params::COUNTING) {
            Counting::Local => (LimitScope::Instance, 1),
            Counting::Split => (LimitScope::Instance, u32::from(gateways)),
            Counting::Shared => (LimitScope::Shared, 1),
        };
        let burst = (self.config.get(params::BUCKET).min(limit) / shares).max(1);

        // All requests have the same key, so hashing sends them to one gateway.
        let policy = if self.config.get(params::STICKY) {
            BalancerPolicy::ConsistentHash
        } else {
            BalancerPolicy::RoundRobin
        };

        Service {
            balancer: BalancerConfig { policy, ..BalancerConfig::default() },
            rate_limit: Some(LimiterConfig {
                algorithm: algorithm.into(),
                limit: limit / shares,
                window: WINDOW,
                burst: Some(burst),
            }),
            rate_limit_scope,
            ..Service::new(GATEWAY, gateways.into(), 1, Vec::new())
        }
    }

    fn workload(&self) -> Workload {
        let rate = self.config.get(params::RATE).into();
        let start = self.config.get(params::START);
        let (arrivals, length) = match self.config.get(params::TRAFFIC) {
            Pattern::Burst => (Arrivals::Constant(rate), BURST_LENGTH),
            Pattern::Steady => (Arrivals::Constant(rate), SUSTAINED_LENGTH),
            Pattern::Random => (Arrivals::Poisson(rate), SUSTAINED_LENGTH),
        };

        Workload {
            // Leaves one window for the latest start, and one for the leaky bucket to drain.
            duration: length.plus(WINDOW).plus(WINDOW),
            interval: Some(STATS_INTERVAL),
            latency_target: None,
            traffic: vec![Traffic {
                start,
                stop: Some(start.plus(length)),
                keys: Keys::Uniform(1),
                ..Traffic::new(CLIENT, arrivals)
            }],
        }
    }
}

/// The one-second period in which the most requests got through.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub(super) struct Peak {
    pub start: Micros,
    pub requests: usize,
}

impl Peak {
    /// Finds the earliest peak among the requests that got through before `at`. If none did, the
    /// peak has no requests.
    pub fn of(recording: &Recording, at: Micros) -> Self {
        let roots = recording.traces.iter().filter_map(|trace| trace.spans.first());
        let mut times: Vec<_> = roots
            .filter_map(|span| span.end.filter(|&end| end < at && span.failure.is_none()))
            .collect();
        times.sort_unstable();

        // The busiest second can be taken to start at a request.
        let periods = times.iter().enumerate().map(|(index, &start)| Self {
            start,
            requests: times[index..].partition_point(|&time| time < start.plus(WINDOW)),
        });

        // `max_by_key` returns the last of equal peaks.
        periods.rev().max_by_key(|peak| peak.requests).unwrap_or_default()
    }
}

/// Returns the recording of the algorithm that the reader has selected.
pub(super) fn selected(world: &ServiceWorld<RateLimiter>) -> &Recording {
    let algorithm = world.params.config.get(params::ALGORITHM);

    // `setups` returns one setup per algorithm, in order, so the fallback is never used.
    world.recordings().get(algorithm as usize).unwrap_or(world.recording())
}

impl ServiceLab for RateLimiter {
    type Metric = Metric;

    const INVARIANTS: &'static [Property<ServiceWorld<Self>>] = invariants::ALL;

    fn lab() -> &'static Lab {
        &LAB
    }

    fn new(config: &Config, _seed: u64) -> Self {
        Self { config: config.clone() }
    }

    fn setups(&self) -> Vec<Setup> {
        let setup = |algorithm: Algorithm| Setup {
            label: algorithm.label().to_owned(),
            design: Design {
                clients: vec![Client::new(CLIENT, vec![Step::Call(Call::to(GATEWAY))])],
                services: vec![self.gateway(algorithm)],
                ..Design::default()
            },
            workload: self.workload(),
            sampling: Sampling::OneIn(1),
            ..Setup::default()
        };
        Algorithm::ALL.map(setup).into()
    }

    fn targets(&self) -> Vec<(&'static str, usize)> {
        Vec::new()
    }

    fn explain(history: &History<ServiceWorld<Self>>, at: Micros) -> Explanation {
        Outcome::at(history, at).explain()
    }

    fn offers(_: &ServiceWorld<Self>, run: &Run, selection: ActionTarget) -> Vec<Offer> {
        offers::offers(run, selection)
    }

    fn metric(world: &ServiceWorld<Self>, metric: Metric) -> Option<f64> {
        let [fixed, log, counter, token, leaky] = &world.recordings()[..] else {
            return None;
        };
        let peak = |recording| Peak::of(recording, Micros::END).requests as f64;
        let total = |recording: &Recording| recording.report.total(Scope::Overall);

        Some(match metric {
            Metric::FixedWindowPeak => peak(fixed),
            Metric::SlidingLogPeak => peak(log),
            Metric::SlidingCounterPeak => peak(counter),
            Metric::TokenBucketPeak => peak(token),
            Metric::LeakyBucketPeak => peak(leaky),
            Metric::TokenBucketAllowed => total(token).succeeded as f64,
            Metric::LeakyBucketDelay => to_millis(total(leaky).latency.max()?),
            Metric::Peak => peak(selected(world)),
            Metric::Rejected => total(selected(world)).failed() as f64,
        })
    }
}
