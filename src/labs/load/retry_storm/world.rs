//! Measures whether the service recovers, and how much load the retries add.

use hb_service_sim::{Counter, Scope, Stats};
use hb_sim::{Config, Lab, Micros, Property, Violation, violated};

use super::params::Mode;
use super::setup::{self, FAULT_START, INSTANCES, INVENTORY};
use super::{LAB, Metric, params};
use hb_service_views::format::{duration, number};
use hb_service_views::{Recording, ServiceLab, ServiceWorld, Setup};

/// How long the service has to recover after the fault ends.
const GRACE_PERIOD: Micros = Micros::from_secs(3);

/// The lab's settings.
#[derive(Clone, Debug)]
pub struct RetryStorm(pub(super) Config);

pub(super) type World = ServiceWorld<RetryStorm>;

impl RetryStorm {
    /// Returns when the scheduled fault ends.
    pub(super) fn fault_end(&self) -> Micros {
        FAULT_START.plus(self.0.get(params::FAULT_DURATION))
    }
}

impl ServiceLab for RetryStorm {
    type Metric = Metric;

    const INVARIANTS: &[Property<World>] = &[
        Property::new("recovers", "Goodput recovers to 50%")
            .description("From three seconds after the fault ends, goodput is at least half of the offered load.")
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
        Self(config.clone())
    }

    fn setups(&self) -> Vec<Setup> {
        vec![match self.0.get(params::MODE) {
            Mode::Overload => setup::overload(&self.0),
            Mode::Contention => setup::contention(&self.0),
        }]
    }

    fn targets(&self) -> Vec<(&'static str, usize)> {
        vec![(INVENTORY, INSTANCES as usize)]
    }

    fn milestones(&self, recordings: &[Recording]) -> Vec<(Micros, String)> {
        // A burst starts in one interval and finishes in later ones, which isn't an outage.
        if self.0.get(params::MODE) == Mode::Contention || self.0.get(params::RATE) == 0 {
            return Vec::new();
        }
        let report = &recordings[0].report;
        let mut was_down = false;
        let intervals = report.intervals.iter().zip(report.series(Scope::Overall));
        let changes =
            intervals.filter(|(_, stats)| stats.started > 0).filter_map(|(interval, stats)| {
                let verb = if was_down { "returns to at least" } else { "falls below" };
                let has_changed =
                    std::mem::replace(&mut was_down, is_down(stats)) != is_down(stats);
                has_changed
                    .then(|| (interval.end, format!("goodput {verb} half of the offered load")))
            });
        changes.collect()
    }

    fn outcome(world: &World) -> String {
        let (now, fault_end) = (world.now(), world.params.fault_end());
        let Some(latest) = past(world, Scope::Overall).last() else {
            return "No requests have arrived yet.".to_owned();
        };
        if world.params.0.get(params::MODE) == Mode::Contention {
            return contention_outcome(world);
        }
        if world.params.0.get(params::RATE) == 0 {
            return format!(
                "At the peak, {} retries arrived within 100 ms.",
                number(peak_retries(world))
            );
        }
        let clients = last_second(world, Scope::Overall);
        let attempts = last_second(world, backend(world.recording()));
        let [goodput, offered, attempts] =
            [clients.goodput(), clients.offered(), attempts.offered()].map(number);
        match (is_down(latest), outage(world)) {
            (true, _) if now.minus(fault_end) < latest.duration => format!(
                "The service is down, with {} requests queued.",
                number(latest.queued.last as f64)
            ),
            (true, _) => format!(
                "Still down {} after the fault: {offered} requests per second cause {attempts} attempts, and {goodput} succeed.",
                duration(now.minus(fault_end))
            ),
            (false, _) if clients.goodput() < 0.9 * clients.offered() => {
                format!("Degraded: {goodput} of {offered} requests per second succeed.")
            }
            (false, Micros::ZERO) => {
                format!("No outage: {goodput} requests succeeded in the last second.")
            }
            (false, outage) => format!(
                "Recovered after an outage of {}. In the last second, {goodput} requests succeeded.",
                duration(outage)
            ),
        }
    }

    fn metric(world: &World, metric: Metric) -> Option<f64> {
        let (report, backend) = (&world.recording().report, backend(world.recording()));
        Some(match metric {
            Metric::ArrivalRate => last_second(world, backend).offered(),
            Metric::Goodput => last_second(world, Scope::Overall).goodput(),
            Metric::Outage => outage(world).0 as f64 / 1e3,
            Metric::Failed => report.total(Scope::Overall).failed() as f64,
            Metric::PeakRetries => peak_retries(world),
            Metric::Amplification => {
                report.total(backend).started as f64
                    / report.total(Scope::Overall).started.max(1) as f64
            }
        })
    }
}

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

fn is_down(stats: &Stats) -> bool {
    2 * stats.succeeded < stats.started
}

fn outage(world: &World) -> Micros {
    Micros(
        past(world, Scope::Overall)
            .filter(|stats| is_down(stats))
            .map(|stats| stats.duration.0)
            .sum(),
    )
}

fn peak_retries(world: &World) -> f64 {
    let intervals = past(world, backend(world.recording())).zip(past(world, Scope::Overall));
    let retries =
        intervals.map(|(backend, clients)| backend.started.saturating_sub(clients.started));
    retries.max().unwrap_or(0) as f64
}

fn recovers(world: &World) -> Result<(), Violation> {
    let elapsed = world.now().minus(world.params.fault_end());
    if elapsed >= GRACE_PERIOD && past(world, Scope::Overall).last().is_some_and(is_down) {
        return violated(format!(
            "goodput is below half of the offered load {} after the fault",
            duration(elapsed)
        ));
    }
    Ok(())
}

fn wastes_no_work(world: &World) -> Result<(), Violation> {
    match past(world, backend(world.recording()))
        .last()
        .map(|stats| (stats.count(Counter::Wasted), stats.duration))
    {
        Some((wasted @ 1.., interval)) => violated(format!(
            "{wasted} requests completed after their clients had timed out, in the {} that ended at {}",
            duration(interval),
            duration(world.now())
        )),
        _ => Ok(()),
    }
}
