//! One design per algorithm, and how much traffic each lets through.

use hb_service_sim::{
    Arrivals, BalancerConfig, BalancerPolicy, Call, Client, Design, Keys, LimitScope,
    LimiterConfig, Sampling, Scope, Service, Step, Traffic, Workload,
};
use hb_sim::{Config, Lab, Micros, Property, violated};

use super::params::{self, Algorithm, Counting, Pattern};
use super::{LAB, Metric};
use hb_service_views::{Recording, ServiceLab, ServiceWorld, Setup};

const CLIENT: &str = "client";
const GATEWAY: &str = "gateway";
pub(super) const WINDOW: Micros = Micros::from_secs(1);

/// The lab's settings.
#[derive(Clone, Debug)]
pub struct RateLimiter(pub(super) Config);

impl RateLimiter {
    /// Returns the intended limit, in requests per second.
    pub(super) fn limit(&self) -> usize {
        self.0.get(params::LIMIT) as usize
    }

    fn gateway(&self, algorithm: Algorithm) -> Service {
        let (gateways, limit) = (self.0.get(params::GATEWAYS), self.0.get(params::LIMIT));
        let (rate_limit_scope, shares) = match self.0.get(params::COUNTING) {
            Counting::Local => (LimitScope::Instance, 1),
            Counting::Split => (LimitScope::Instance, u32::from(gateways)),
            Counting::Shared => (LimitScope::Shared, 1),
        };
        let burst = (self.0.get(params::BUCKET).min(limit) / shares).max(1);
        let policy = if self.0.get(params::STICKY) {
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
        let (rate, start) = (self.0.get(params::RATE).into(), self.0.get(params::START));
        let (arrivals, length) = match self.0.get(params::TRAFFIC) {
            Pattern::Burst => (Arrivals::Constant(rate), Micros::from_millis(400)),
            Pattern::Steady => (Arrivals::Constant(rate), Micros::from_secs(3)),
            Pattern::Random => (Arrivals::Poisson(rate), Micros::from_secs(3)),
        };
        Workload {
            // Leaves one window for the latest start, and one for the leaky bucket to drain.
            duration: length.plus(WINDOW).plus(WINDOW),
            interval: Some(Micros::from_millis(50)),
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
    /// Finds the earliest peak among the requests that got through before `at`.
    pub fn of(recording: &Recording, at: Micros) -> Self {
        let roots = recording.traces.iter().filter_map(|trace| trace.spans.first());
        let mut times: Vec<_> = roots
            .filter_map(|span| span.end.filter(|&end| end < at && span.failure.is_none()))
            .collect();
        times.sort_unstable();
        let periods = times.iter().enumerate().map(|(index, &start)| Self {
            start,
            requests: times[index..].partition_point(|&time| time < start.plus(WINDOW)),
        });
        periods.rev().max_by_key(|peak| peak.requests).unwrap_or_default()
    }
}

/// Returns the recording of the algorithm that the reader has selected.
pub(super) fn selected(world: &ServiceWorld<RateLimiter>) -> &Recording {
    let algorithm = world.params.0.get(params::ALGORITHM);
    world.recordings().get(algorithm as usize).unwrap_or(world.recording())
}

/// Returns each algorithm's peak and name, from the highest peak to the lowest.
fn ranking(world: &ServiceWorld<RateLimiter>) -> [(usize, String); Algorithm::ALL.len()] {
    let mut peaks = std::array::from_fn(|index| {
        let recording = &world.recordings()[index];
        (Peak::of(recording, world.now()).requests, recording.setup.label.to_lowercase())
    });
    peaks.sort_by_key(|&(peak, _)| std::cmp::Reverse(peak));
    peaks
}

impl ServiceLab for RateLimiter {
    type Metric = Metric;

    const INVARIANTS: &'static [Property<ServiceWorld<Self>>] =
        &[Property::new("bounded-burst", "At most twice the limit")
            .description("No algorithm lets more than twice the limit through in any one second.")
            .check(|world| match ranking(world) {
                [(peak, name), ..] if peak > 2 * world.params.limit() => {
                    violated(format!("the {name} let {peak} requests through in one second"))
                }
                _ => Ok(()),
            })];

    fn lab() -> &'static Lab {
        &LAB
    }

    fn new(config: &Config, _seed: u64) -> Self {
        Self(config.clone())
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

    fn outcome(world: &ServiceWorld<Self>) -> String {
        let (limit, config) = (world.params.limit(), &world.params.0);
        let [(highest, name), .., (lowest, _)] = ranking(world);
        let [_, log, _, token, _] = std::array::from_fn(|index| {
            world.recordings()[index].until(Scope::Overall, world.now())
        });
        let rate = config.get(params::RATE) as usize;
        let result = if highest == 0 {
            "and no requests have arrived yet".to_owned()
        } else if lowest > limit {
            format!(
                "but every algorithm lets at least {lowest} through, because each gateway counts separately"
            )
        } else if rate < limit && token.failed() > log.failed() {
            format!(
                "and the client averages {rate}, but the token bucket is so small that it rejects {} of {} requests",
                token.failed(),
                token.started
            )
        } else if highest > limit {
            format!("but the {name} lets {highest} requests through in one second")
        } else if highest < limit && log.failed() > 0 && config.get(params::STICKY) {
            format!(
                "but at most {highest} get through, because the client uses only one gateway’s share"
            )
        } else {
            "and no algorithm has exceeded it".to_owned()
        };
        let comparison = format!("The limit is {limit} per second, {result}.");

        // The comparison is about the worst case, which may not be the algorithm on screen.
        let recording = selected(world);
        let peak = Peak::of(recording, world.now()).requests;
        if peak == highest {
            return comparison;
        }
        format!("{comparison} The {} peaks at {peak}.", recording.setup.label.to_lowercase())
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
            Metric::LeakyBucketDelay => total(leaky).latency.max()?.0 as f64 / 1e3,
            Metric::Peak => peak(selected(world)),
            Metric::Rejected => total(selected(world)).failed() as f64,
        })
    }
}
