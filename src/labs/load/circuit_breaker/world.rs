//! The online store from the resilience chapter, and what happens to its pages.

use hb_service_sim::policy::breaker::Window;
use hb_service_sim::{
    Arrivals, BreakerConfig, BreakerState, Call, Change, Client, Counter, Design, Distribution,
    Failure, Fault, FaultKind, Keys, Node, Scope, Service, Stats, Step, Traffic, Workload,
};
use hb_sim::prose::{capitalize, format_thousands};
use hb_sim::{Config, Lab, Micros, Param, Property, Violation, violated};

use super::params::{self, FailureMode, Pattern, Placement, WindowType};
use super::{LAB, Metric};
use hb_service_views::{Recording, ServiceLab, ServiceWorld, Setup, format};

/// One service in the chain.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) struct Tier {
    pub name: &'static str,
    pub workers: u32,
    /// Its own processing time.
    work: Micros,
}

pub(super) const WEB: Tier = Tier { name: "web", workers: 200, work: Micros::from_millis(50) };
pub(super) const PRODUCT: Tier =
    Tier { name: "product", workers: 100, work: Micros::from_millis(30) };
pub(super) const DELIVERY: Tier =
    Tier { name: "delivery", workers: 50, work: Micros::from_millis(20) };
/// The services that the reader sees, in the order of their calls.
pub(super) const TIERS: [Tier; 3] = [WEB, PRODUCT, DELIVERY];

/// What `delivery` queries first. It responds instantly until it locks up.
pub(super) const DATABASE: Tier =
    Tier { name: "database", workers: DELIVERY.workers, work: Micros::ZERO };

const CUSTOMERS: &str = "customers";
pub(super) const PAGES_PER_SECOND: f64 = 500.0;
/// One page in this many shows a delivery date.
const PAGES_PER_DATE: u32 = 5;
/// How far back the outcome looks to judge whether pages are loading.
const RECENT: Micros = Micros::from_secs(2);
/// When `delivery` starts to fail.
const FAULT_AT: Micros = Micros::from_secs(1);
/// The most calls that may be rejected after `delivery` recovers: one second's worth.
pub(super) const MAX_NEEDLESS: u32 = 100;

impl Tier {
    /// Builds the service, which does its own work and then makes `call`, if there is one.
    fn service(self, call: Option<Call>) -> Service {
        let mut steps = vec![Step::Compute(Distribution::Constant(self.work))];
        if self == DELIVERY {
            steps.insert(0, Step::Call(Call::to(DATABASE.name)));
        }
        steps.extend(call.map(Step::Call));
        Service::new(self.name, 1, self.workers, steps)
    }

    /// Returns the scope of its call to the next tier.
    pub fn outgoing(self, recording: &Recording) -> Option<Scope> {
        [PRODUCT, DELIVERY, DATABASE]
            .iter()
            .find_map(|callee| recording.edge(self.name, callee.name))
    }
}

/// The settings of a run of the circuit breaker lab.
#[derive(Clone, Debug)]
pub struct CircuitBreaker {
    config: Config,
}

/// A simulated run of the online store.
pub(super) type Store = ServiceWorld<CircuitBreaker>;

impl CircuitBreaker {
    /// Returns the call that `caller` makes, with the protections that are placed on it.
    pub(super) fn call(&self, caller: Tier) -> Option<Call> {
        let config = &self.config;
        let (placement, call) = match caller {
            WEB => (Placement::Product, Call::to(PRODUCT.name)),
            PRODUCT => {
                let call = Call {
                    one_in: Some(PAGES_PER_DATE),
                    fallback: config.get(params::FALLBACK),
                    ..Call::to(DELIVERY.name)
                };
                (Placement::Delivery, call)
            }
            _ => return None,
        };

        let applies =
            |key: Param<Placement>| [placement, Placement::Both].contains(&config.get(key));
        let timeout = config.get(params::TIMEOUT);
        let bulkhead = config.get(params::BULKHEAD);
        let has_timeout = applies(params::TIMEOUT_ON) && timeout > Micros::ZERO;
        let has_bulkhead = applies(params::BULKHEAD_ON) && bulkhead < PRODUCT.workers;
        let has_breaker = applies(params::BREAKER_ON) && config.get(params::BREAKER);

        Some(Call {
            timeout: has_timeout.then_some(timeout),
            bulkhead: has_bulkhead.then_some(bulkhead),
            breaker: has_breaker.then(|| self.breaker()),
            ..call
        })
    }

    fn breaker(&self) -> BreakerConfig {
        let config = &self.config;
        BreakerConfig {
            window: match config.get(params::WINDOW_TYPE) {
                WindowType::Count => Window::Calls(config.get(params::WINDOW)),
                WindowType::Time => Window::Time(config.get(params::WINDOW_TIME)),
            },
            min_calls: config.get(params::MINIMUM),
            threshold: f64::from(config.get(params::THRESHOLD)) / 100.0,
            open_for: config.get(params::OPEN_FOR),
            trial_calls: config.get(params::TRIALS),
        }
    }

    /// Returns the scheduled fault. Delivery hangs by way of its database, so it still takes calls.
    fn fault(&self) -> Fault {
        let slowdown = self.config.get(params::SLOW).0 as f64 / DELIVERY.work.0 as f64;
        let (kind, tier) = match self.config.get(params::FAULT) {
            FailureMode::Hung => (FaultKind::Pause, DATABASE),
            FailureMode::Slow => (FaultKind::Slow(slowdown), DELIVERY),
            FailureMode::Down => (FaultKind::Crash, DELIVERY),
        };

        let duration = Some(self.config.get(params::OUTAGE)).filter(|&time| time > Micros::ZERO);
        Fault { duration, ..Fault::new(FAULT_AT, kind, tier.name) }
    }

    /// Returns when the scheduled fault ends, if that's during the run.
    pub(super) fn recovery(&self) -> Option<Micros> {
        let end = FAULT_AT.plus(self.fault().duration?);
        (end < self.config.get(params::LENGTH)).then_some(end)
    }
}

/// Returns the worst thing that is wrong with a tier at `at`.
pub(super) fn failure_mode(recording: &Recording, tier: Tier, at: Micros) -> Option<FailureMode> {
    let component = recording.report.topology.component(tier.name)?;
    let faults = recording.active_faults(Node { component, instance: 0 }, at);
    let is_waiting_for_database =
        tier == DELIVERY && failure_mode(recording, DATABASE, at).is_some();

    if faults.contains(&FaultKind::Crash) {
        Some(FailureMode::Down)
    } else if faults.contains(&FaultKind::Pause) || is_waiting_for_database {
        Some(FailureMode::Hung)
    } else {
        (!faults.is_empty()).then_some(FailureMode::Slow)
    }
}

/// Returns the state at `at` of the breaker on the call that `caller` makes.
pub(super) fn breaker_state(recording: &Recording, caller: Tier, at: Micros) -> BreakerState {
    let call = caller.outgoing(recording);
    let latest = recording.report.events.iter().rev().find_map(|event| match event.change {
        Change::Breaker(edge, state) if event.at <= at && call == Some(Scope::Edge(edge)) => {
            Some(state)
        }
        _ => None,
    });

    // A breaker is closed until its first change.
    latest.unwrap_or(BreakerState::Closed)
}

/// Reads a value from the latest reporting interval, or returns 0 before the first or if the tier
/// has no such scope.
pub(super) fn latest(store: &Store, scope: Option<Scope>, read: fn(&Stats) -> u64) -> u64 {
    let recording = store.recording();
    let index = recording.completed(store.now()).checked_sub(1);
    let stats = scope.zip(index).and_then(|(scope, index)| recording.report.stats(scope, index));
    stats.map_or(0, read)
}

/// Returns how many of a tier's workers are waiting for the next tier.
pub(super) fn blocked(store: &Store, tier: Tier) -> u64 {
    latest(store, tier.outgoing(store.recording()), |stats| stats.in_flight.last)
}

/// Returns how many pages are waiting for a worker in web or product.
pub(super) fn queued(store: &Store) -> u64 {
    let queue_length = |tier: Tier| {
        latest(store, store.recording().component(tier.name), |stats| stats.queued.last)
    };
    queue_length(WEB) + queue_length(PRODUCT)
}

/// Counts the calls that have failed for one of these reasons since `start`.
fn failures(store: &Store, start: Micros, reasons: &[Failure]) -> u64 {
    let recording = store.recording();
    let count = |scope| {
        let past = recording.report.series(scope).take(recording.completed(store.now()));
        past.skip(recording.completed(start))
            .flat_map(|stats| reasons.iter().map(|&reason| stats.failed_with(reason)))
            .sum::<u64>()
    };
    let [outer, inner] = [WEB, PRODUCT].map(|tier| tier.outgoing(recording).map_or(0, count));

    // Without a fallback, the outer call already includes the inner call's failures.
    if store.params.config.get(params::FALLBACK) { outer + inner } else { outer }
}

/// Counts the calls that have timed out.
pub(super) fn timeouts(store: &Store) -> u64 {
    failures(store, Micros::ZERO, &[Failure::Timeout])
}

/// Counts the calls that were rejected after delivery had recovered.
pub(super) fn needless_rejections(store: &Store) -> u64 {
    let reasons = [Failure::BreakerOpen, Failure::BulkheadFull];
    store.params.recovery().map_or(0, |start| failures(store, start, &reasons))
}

impl ServiceLab for CircuitBreaker {
    type Metric = Metric;

    const INVARIANTS: &'static [Property<Store>] = &[
        Property::new("no-cascade", "No cascading failure")
            .description("No page has to queue for a worker in web or product.")
            .check(no_cascade),
        Property::new("dates-return", "Delivery dates return")
            .description(
                "After delivery recovers, at most 100 calls (one second’s worth) are rejected.",
            )
            .skip_reason(|store: &Store| {
                store.params.recovery().is_none().then_some("Delivery doesn’t recover in this run.")
            })
            .check(dates_return),
    ];

    const EXPLAINED: &'static [&'static str] = &["no-cascade"];

    fn lab() -> &'static Lab {
        &LAB
    }

    fn new(config: &Config, _seed: u64) -> Self {
        Self { config: config.clone() }
    }

    fn setups(&self) -> Vec<Setup> {
        let traffic = match self.config.get(params::TRAFFIC) {
            Pattern::Constant => Traffic::new(CUSTOMERS, Arrivals::Constant(PAGES_PER_SECOND)),
            Pattern::Random => Traffic {
                keys: Keys::Uniform(1_000),
                ..Traffic::new(CUSTOMERS, Arrivals::Poisson(PAGES_PER_SECOND))
            },
        };
        let services = [WEB, PRODUCT, DELIVERY, DATABASE].map(|tier| tier.service(self.call(tier)));

        vec![Setup {
            design: Design {
                clients: vec![Client::new(CUSTOMERS, vec![Step::Call(Call::to(WEB.name))])],
                services: services.into(),
                ..Design::default()
            },
            workload: Workload::new(self.config.get(params::LENGTH), vec![traffic]),
            faults: vec![self.fault()],
            ..Setup::default()
        }]
    }

    fn targets(&self) -> Vec<(&'static str, usize)> {
        TIERS.map(|tier| (tier.name, 1)).into()
    }

    fn milestones(&self, recordings: &[Recording]) -> Vec<(Micros, String)> {
        let exhausted = |tier: &Tier| {
            let recording = recordings.first()?;
            let scope = recording.component(tier.name)?;
            let index = recording.report.series(scope).position(|stats| stats.queued.last > 0)?;
            let sentence =
                format!("{} has run out of workers, so new requests queue", capitalize(tier.name));
            Some((recording.report.intervals[index].end, sentence))
        };
        TIERS.iter().filter_map(exhausted).collect()
    }

    fn outcome(store: &Store) -> String {
        let pages = store.recording().until(Scope::Overall, store.now());
        let recent = store.recording().recent(Scope::Overall, store.now(), RECENT);
        let [timed_out, degraded, failed] =
            [timeouts(store), pages.count(Counter::Degraded), pages.failed()].map(format_thousands);
        let queued = queued(store);
        let blocked = blocked(store, PRODUCT);
        let workers = PRODUCT.workers;

        if queued > 0 {
            let result = if recent.succeeded == 0 {
                "The store is down"
            } else {
                "The failure has cascaded"
            };
            let effect = match pages.failed() {
                0 => format!("the backlog has reached {}", format_thousands(queued)),
                _ => format!("{failed} pages have failed"),
            };
            format!(
                "{result}: {blocked} of product’s {workers} workers are blocked on delivery, and \
                 {effect}."
            )
        } else if let Some(rate) = recent.error_rate().filter(|&rate| rate > 0.0) {
            format!(
                "{} of pages are failing, {failed} so far. Delivery ties up {blocked} of product’s \
                 {workers} workers.",
                format::percent(rate)
            )
        } else if store.params.recovery().is_some_and(|at| at < store.now()) {
            format!(
                "{timed_out} calls timed out, and {} were rejected after delivery had recovered.",
                format_thousands(needless_rejections(store))
            )
        } else if pages.count(Counter::Degraded) > 0 {
            format!(
                "The store stays up: delivery ties up {blocked} of {workers} workers. {degraded} \
                 pages had no date, {timed_out} of them after a timeout."
            )
        } else {
            format!(
                "Delivery ties up {blocked} of product’s {workers} workers. Pages that need no \
                 date are unaffected."
            )
        }
    }

    fn metric(store: &Store, metric: Metric) -> Option<f64> {
        let report = &store.recording().report;
        let count = match metric {
            Metric::Pages => report.total(Scope::Overall).succeeded,
            Metric::Errors => report.total(Scope::Overall).failed(),
            Metric::NoDate => report.total(Scope::Overall).count(Counter::Degraded),
            Metric::Blocked => blocked(store, PRODUCT),
            Metric::Queued => queued(store),
            Metric::TimedOut => timeouts(store),
            Metric::Needless => needless_rejections(store),
            Metric::Opened => times_opened(store.recording()),
        };
        Some(count as f64)
    }
}

/// Counts the times that any breaker opens in the whole run.
fn times_opened(recording: &Recording) -> u64 {
    let events = recording.report.events.iter();
    let openings =
        events.filter(|event| matches!(event.change, Change::Breaker(_, BreakerState::Open)));
    openings.count() as u64
}

fn no_cascade(store: &Store) -> Result<(), Violation> {
    if queued(store) == 0 {
        return Ok(());
    }
    violated("the workers were exhausted, so even pages that need no date had to queue")
}

fn dates_return(store: &Store) -> Result<(), Violation> {
    let count = needless_rejections(store);
    if count <= u64::from(MAX_NEEDLESS) {
        return Ok(());
    }
    violated(format!("{count} calls were rejected after delivery had recovered"))
}
