//! One design per algorithm, and how much traffic each lets through.

use hb_service_sim::{
    Arrivals, BalancerConfig, BalancerPolicy, Call, Client, Design, Keys, LimitScope,
    LimiterConfig, Sampling, Scope, Service, Step, Traffic, Workload,
};
use hb_sim::{Config, Lab, Micros, Property, Violation, violated};

use super::params::{self, Algorithm, Counting, Pattern};
use super::{LAB, Metric};
use hb_service_views::{Recording, ServiceLab, ServiceWorld, Setup, to_millis};

const CLIENT: &str = "client";
const GATEWAY: &str = "gateway";

/// The period that the limit applies to.
pub(super) const WINDOW: Micros = Micros::from_secs(1);
/// How long the client sends in a burst.
const BURST_LENGTH: Micros = Micros::from_millis(400);
/// How long the client sends steady or random traffic.
const SUSTAINED_LENGTH: Micros = Micros::from_secs(3);
/// The period that each set of statistics covers, and so each bar of the chart.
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

/// Returns each algorithm's peak and name, from the highest peak to the lowest.
fn ranking(world: &ServiceWorld<RateLimiter>) -> [(usize, String); Algorithm::ALL.len()] {
    let mut peaks = std::array::from_fn(|index| {
        let recording = &world.recordings()[index];
        (Peak::of(recording, world.now()).requests, recording.setup.label.to_lowercase())
    });
    peaks.sort_by_key(|&(peak, _)| std::cmp::Reverse(peak));
    peaks
}

/// Checks that no algorithm has let more than twice the limit through in one second.
fn burst_is_bounded(world: &ServiceWorld<RateLimiter>) -> Result<(), Violation> {
    let [(peak, name), ..] = ranking(world);
    if peak > 2 * world.params.limit() {
        return violated(format!("the {name} let {peak} requests through in one second"));
    }
    Ok(())
}

/// Returns a clause that says how the `highest` and `lowest` peaks compare with the limit. `name`
/// is the algorithm with the highest.
fn compare_with_limit(
    world: &ServiceWorld<RateLimiter>,
    name: &str,
    highest: usize,
    lowest: usize,
) -> String {
    let config = &world.params.config;
    let limit = world.params.limit();
    let rate = config.get(params::RATE) as usize;
    let [sliding_log, token_bucket] = [Algorithm::SlidingLog, Algorithm::TokenBucket]
        .map(|algorithm| world.recordings()[algorithm as usize].until(Scope::Overall, world.now()));

    if highest == 0 {
        "and no requests have arrived yet".to_owned()
    } else if lowest > limit {
        format!(
            "but every algorithm lets at least {lowest} through, because each gateway counts \
             separately"
        )
    } else if rate < limit && token_bucket.failed() > sliding_log.failed() {
        format!(
            "and the client averages {rate}, but the token bucket is so small that it rejects {} \
             of {} requests",
            token_bucket.failed(),
            token_bucket.started
        )
    } else if highest > limit {
        format!("but the {name} lets {highest} requests through in one second")
    } else if highest < limit && sliding_log.failed() > 0 && config.get(params::STICKY) {
        format!(
            "but at most {highest} get through, because the client uses only one gateway’s share"
        )
    } else {
        "and no algorithm has exceeded it".to_owned()
    }
}

impl ServiceLab for RateLimiter {
    type Metric = Metric;

    const INVARIANTS: &'static [Property<ServiceWorld<Self>>] =
        &[Property::new("bounded-burst", "At most twice the limit")
            .description("No algorithm lets more than twice the limit through in any one second.")
            .check(burst_is_bounded)];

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

    fn outcome(world: &ServiceWorld<Self>) -> String {
        let limit = world.params.limit();
        let [(highest, name), .., (lowest, _)] = ranking(world);
        let result = compare_with_limit(world, &name, highest, lowest);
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
            Metric::LeakyBucketDelay => to_millis(total(leaky).latency.max()?),
            Metric::Peak => peak(selected(world)),
            Metric::Rejected => total(selected(world)).failed() as f64,
        })
    }
}
