//! Measures whether the service recovers, and how much load the retries add.

use hb_service_sim::{Counter, Scope, Stats};
use hb_sim::{Config, Lab, Micros, Property, Violation, violated};

use super::params::Mode;
use super::setup::{self, FAULT_START, INSTANCES, INVENTORY};
use super::{LAB, Metric, params};
use hb_service_views::format::{duration, number};
use hb_service_views::{Recording, ServiceLab, ServiceWorld, Setup, to_millis};

/// How long the service has to recover after the fault ends.
const GRACE_PERIOD: Micros = Micros::from_secs(3);
/// The service is degraded if its goodput is below this share of the offered load.
const HEALTHY_SHARE: f64 = 0.9;

/// The settings of a run, from which its clients and services are built.
#[derive(Clone, Debug)]
pub struct RetryStorm {
    pub(super) config: Config,
}

pub(super) type World = ServiceWorld<RetryStorm>;

impl RetryStorm {
    /// Returns when the scheduled fault ends.
    pub(super) fn fault_end(&self) -> Micros {
        FAULT_START.plus(self.config.get(params::FAULT_DURATION))
    }

    /// Returns whether the run has a scheduled fault.
    fn has_fault(&self) -> bool {
        self.config.get(params::MODE) == Mode::Overload
            && self.config.get(params::FAULT_DURATION) > Micros::ZERO
    }
}

impl ServiceLab for RetryStorm {
    type Metric = Metric;

    const INVARIANTS: &[Property<World>] = &[
        Property::new("recovers", "Goodput recovers to 50%")
            .description(
                "From three seconds after the fault ends, goodput is at least half of the offered \
                 load.",
            )
            .check(recovers),
        Property::new("no-wasted-work", "No wasted work")
            .description("The service never completes a request whose client has timed out.")
            .check(wastes_no_work),
    ];
    const EXPLAINED: &[&str] = &["recovers"];

    fn lab() -> &'static Lab {
        &LAB
    }

    fn new(config: &Config, _seed: u64) -> Self {
        Self { config: config.clone() }
    }

    fn setups(&self) -> Vec<Setup> {
        vec![match self.config.get(params::MODE) {
            Mode::Overload => setup::overload(&self.config),
            Mode::Contention => setup::contention(&self.config),
        }]
    }

    fn targets(&self) -> Vec<(&'static str, usize)> {
        vec![(INVENTORY, INSTANCES as usize)]
    }

    fn milestones(&self, recordings: &[Recording]) -> Vec<(Micros, String)> {
        // A burst starts in one interval and finishes in later ones, which isn't an outage.
        if self.config.get(params::MODE) == Mode::Contention || self.config.get(params::RATE) == 0 {
            return Vec::new();
        }

        let Some(Recording { report, .. }) = recordings.first() else { return Vec::new() };
        let mut milestones = Vec::new();
        let mut was_down = false;
        for (interval, stats) in report.intervals.iter().zip(report.series(Scope::Overall)) {
            if stats.started == 0 || is_down(stats) == was_down {
                continue;
            }

            let verb = if was_down { "returns to at least" } else { "falls below" };
            milestones.push((interval.end, format!("goodput {verb} half of the offered load")));
            was_down = !was_down;
        }
        milestones
    }

    fn outcome(world: &World) -> String {
        let Some(latest) = past(world, Scope::Overall).last() else {
            return "No requests have arrived yet.".to_owned();
        };

        let config = &world.params.config;
        if config.get(params::MODE) == Mode::Contention {
            contention_outcome(world)
        } else if config.get(params::RATE) == 0 {
            format!("At the peak, {} retries arrived within 100 ms.", number(peak_retries(world)))
        } else {
            overload_outcome(world, latest)
        }
    }

    fn metric(world: &World, metric: Metric) -> Option<f64> {
        let report = &world.recording().report;
        let backend = backend(world.recording());

        Some(match metric {
            Metric::ArrivalRate => last_second(world, backend).offered(),
            Metric::Goodput => last_second(world, Scope::Overall).goodput(),
            Metric::Outage => to_millis(outage(world)),
            Metric::Failed => report.total(Scope::Overall).failed() as f64,
            Metric::PeakRetries => peak_retries(world),
            Metric::Amplification => {
                let attempts = report.total(backend).started;
                let requests = report.total(Scope::Overall).started;
                (requests > 0).then(|| attempts as f64 / requests as f64)?
            }
        })
    }
}

/// Says whether the service is down, degraded, or healthy, given the clients' `latest` interval.
fn overload_outcome(world: &World, latest: &Stats) -> String {
    let clients = last_second(world, Scope::Overall);
    let service = last_second(world, backend(world.recording()));
    let goodput = number(clients.goodput());
    let offered = number(clients.offered());
    let attempts = number(service.offered());

    if is_down(latest) {
        let since_fault = world.now().minus(world.params.fault_end());
        if since_fault < latest.duration {
            let queued = number(latest.queued.last as f64);
            return format!("The service is down, with {queued} requests queued.");
        }

        let status = if world.params.has_fault() {
            format!("Still down {} after the fault", duration(since_fault))
        } else {
            "The service is down".to_owned()
        };
        return format!(
            "{status}: {offered} requests per second cause {attempts} attempts, and {goodput} \
             succeed."
        );
    }

    if clients.goodput() < HEALTHY_SHARE * clients.offered() {
        return format!("Degraded: {goodput} of {offered} requests per second succeed.");
    }

    match outage(world) {
        Micros::ZERO => format!("No outage: {goodput} requests succeeded in the last second."),
        outage => format!(
            "Recovered after an outage of {}. In the last second, {goodput} requests succeeded.",
            duration(outage)
        ),
    }
}

/// Says how many of the competing updates have committed, and how many attempts that took.
fn contention_outcome(world: &World) -> String {
    let recording = world.recording();
    let Stats { started, succeeded, latency, .. } = recording.until(Scope::Overall, world.now());
    let attempts = number(recording.until(backend(recording), world.now()).started as f64);

    match latency.max().filter(|_| succeeded == started) {
        Some(slowest) => format!(
            "All {started} updates committed within {}, after {attempts} attempts.",
            duration(slowest)
        ),
        None => {
            format!("{succeeded} of {started} updates have committed, after {attempts} attempts.")
        }
    }
}

/// Returns the scope of the component that receives the retries.
pub(super) fn backend(recording: &Recording) -> Scope {
    // Both modes have this service. Only an invalid setup lacks it, and that measures nothing.
    recording.component(INVENTORY).unwrap_or(Scope::Overall)
}

/// Returns the intervals that have ended.
fn past(world: &World, scope: Scope) -> impl Iterator<Item = &Stats> {
    let recording = world.recording();
    recording.report.series(scope).take(recording.completed(world.now()))
}

fn last_second(world: &World, scope: Scope) -> Stats {
    world.recording().recent(scope, world.now(), Micros::from_secs(1))
}

/// Returns whether an interval's goodput is below half of its offered load.
fn is_down(stats: &Stats) -> bool {
    2 * stats.succeeded < stats.started
}

/// Returns the total time for which the service has been down.
fn outage(world: &World) -> Micros {
    let down = past(world, Scope::Overall).filter(|stats| is_down(stats));
    Micros(down.map(|stats| stats.duration.0).sum())
}

/// Returns the most retries that have reached the service in one interval.
fn peak_retries(world: &World) -> f64 {
    let intervals = past(world, backend(world.recording())).zip(past(world, Scope::Overall));
    let retries =
        intervals.map(|(backend, clients)| backend.started.saturating_sub(clients.started));
    retries.max().unwrap_or(0) as f64
}

fn recovers(world: &World) -> Result<(), Violation> {
    let elapsed = world.now().minus(world.params.fault_end());
    if elapsed >= GRACE_PERIOD && past(world, Scope::Overall).last().is_some_and(is_down) {
        let when = if world.params.has_fault() {
            format!("{} after the fault", duration(elapsed))
        } else {
            format!("{} into the run", duration(world.now()))
        };
        return violated(format!("goodput is below half of the offered load {when}"));
    }
    Ok(())
}

fn wastes_no_work(world: &World) -> Result<(), Violation> {
    let Some(latest) = past(world, backend(world.recording())).last() else { return Ok(()) };

    match latest.count(Counter::Wasted) {
        0 => Ok(()),
        wasted => violated(format!(
            "{wasted} requests completed after their clients had timed out, in the {} that ended \
             at {}",
            duration(latest.duration),
            duration(world.now())
        )),
    }
}
