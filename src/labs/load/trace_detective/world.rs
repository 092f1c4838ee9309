//! Grades the reader's diagnosis.

use hb_service_sim::{BalancerPolicy, Trace};
use hb_sim::{
    ActionTarget, Choices, Config, Explanation, History, Lab, Micros, Offer, Property, Run,
};

use super::invariants;
use super::outcome::Outcome;
use super::params::{self, Cause, Evidence, IncidentSource, Suspect};
use super::telemetry::latency;
use super::{Incident, LAB, Metric, Telemetry, offers};
use hb_service_lab::{ServiceLab, ServiceWorld, Setup, to_millis};

/// An incident and the reader's progress on it.
#[derive(Clone, Debug)]
pub struct Investigation {
    pub(super) incident: Incident,
    pub(super) config: Config,
    seed: u64,
}

/// The grade of a submitted diagnosis.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Verdict {
    /// Both the service and the fault match the root cause.
    Correct,
    /// The service or the fault doesn't match.
    Wrong,
}

/// The simulation state of the `trace-detective` lab.
pub type World = ServiceWorld<Investigation>;

impl Investigation {
    /// Returns whether this is the chapter's incident, whose cause is no secret.
    pub(super) fn is_from_chapter(&self) -> bool {
        self.config.get(params::INCIDENT) == IncidentSource::Chapter
    }

    /// Returns whether the reader has applied the fix for the chapter's incident.
    pub(super) fn is_fixed(&self) -> bool {
        self.is_from_chapter() && self.config.get(params::SPLIT)
    }

    /// Returns whether the reader has opened evidence about Stock's instances in that incident.
    pub(super) fn compares_instances(&self) -> bool {
        self.is_from_chapter()
            && (self.config.get(params::METRICS) || self.config.get(params::HEATMAP))
    }

    /// Returns the time spent on evidence.
    pub(super) fn minutes(&self) -> u32 {
        let opened = Evidence::ALL.into_iter().filter(|evidence| self.config.get(evidence.key()));
        opened.map(Evidence::minutes).sum()
    }

    /// Returns whether the reader has submitted a complete diagnosis.
    pub fn is_over(&self) -> bool {
        self.verdict().is_some()
    }

    /// Grades the diagnosis, or returns `None` until a complete one is submitted.
    pub(super) fn verdict(&self) -> Option<Verdict> {
        let service = self.config.get(params::SERVICE);
        let cause = self.config.get(params::CAUSE);

        let is_submitted = self.config.get(params::SUBMIT)
            && service != Suspect::Unknown
            && cause != Cause::Unknown;
        let is_correct = service == self.incident.service && cause == self.incident.cause;
        is_submitted.then_some(if is_correct { Verdict::Correct } else { Verdict::Wrong })
    }

    /// Names the root cause, such as “a hot key in the stock service.”
    pub(super) fn root_cause(&self) -> String {
        let Incident { cause, service, .. } = self.incident;
        format!("{} in the {} service", Cause::OPTIONS[cause.index()].label, service.id())
    }
}

/// Returns what the reader can observe of the incident.
pub fn telemetry(world: &World) -> Telemetry<'_> {
    Telemetry::new(world.recording(), world.params.config.get(params::SPAN_START))
}

/// Returns the checkout at the percentile that the reader has selected.
pub fn selected_checkout(world: &World) -> Option<&Trace> {
    telemetry(world).checkout(world.params.config.get(params::PERCENTILE))
}

impl ServiceLab for Investigation {
    type Metric = Metric;

    const INVARIANTS: &[Property<World>] = invariants::ALL;
    const HIDES_FAULTS: bool = true;

    fn lab() -> &'static Lab {
        &LAB
    }

    fn new(config: &Config, seed: u64) -> Self {
        let incident = match config.get(params::INCIDENT) {
            IncidentSource::Random => Incident::random(seed),
            IncidentSource::Chapter => Incident::CHAPTER,
        };
        Self { incident, config: config.clone(), seed }
    }

    fn setups(&self) -> Vec<Setup> {
        let mut setup = self.incident.setup();
        if self.is_fixed() {
            // The traffic is the same, but a key no longer decides which instance gets a call.
            for service in &mut setup.design.services {
                service.balancer.policy = BalancerPolicy::Random;
            }
        }
        vec![setup]
    }

    fn targets(&self) -> Vec<(&'static str, usize)> {
        Vec::new()
    }

    fn explain(history: &History<World>, at: Micros) -> Explanation {
        Outcome::at(history, at).explain(&history.last().params)
    }

    fn offers(_: &World, run: &Run, selection: ActionTarget) -> Vec<Offer> {
        offers::offers(run, selection)
    }

    fn metric(world: &World, metric: Metric) -> Option<f64> {
        let telemetry = telemetry(world);
        let config = &world.params.config;

        Some(match metric {
            Metric::Slow => 100.0 * telemetry.slow_share(),
            Metric::Failed => 100.0 * telemetry.failed_share(),
            Metric::StockUtilization => 100.0 * telemetry.dashboard(Suspect::Stock)?.utilization,
            Metric::StockSpan => {
                let trace = selected_checkout(world)?;
                let calls = telemetry.calls(trace, Suspect::Stock);
                to_millis(calls.first()?.span)
            }
            Metric::Latency => {
                let trace = selected_checkout(world)?;
                to_millis(latency(trace.spans.first()?))
            }
            Metric::Seed => world.params.seed as f64,
            Metric::Minutes => world.params.minutes().into(),
            Metric::Solved => (world.params.verdict() == Some(Verdict::Correct)
                && !config.get(params::REVEALED))
            .into(),
        })
    }
}
