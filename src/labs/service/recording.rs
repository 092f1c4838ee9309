//! The inputs and results of simulating one design.

use std::mem;
use std::ops::Range;

use hb_service_sim::{
    Design, DesignFile, Drain, Event, Fault, Halt, Node, Report, RequestId, Sampling, Scope,
    Simulation, Stats, Trace, Workload,
};
use hb_sim::Micros;
use hb_sim::prose::format_thousands;

use crate::format;

/// The most simulator events per design. Labs run on the main thread, so this bounds how long any
/// setting can block the page.
const MAX_EVENTS: u64 = 1_500_000;
/// The number of events that one call to [`Recorder::advance`] simulates.
const SLICE_EVENTS: u64 = 2_000;
/// How far a total can trail the picture before it has to say so.
const UNNOTICED_LAG: Micros = Micros::from_millis(100);

/// A design and the conditions to run it under.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct Setup {
    /// The design's name in a comparison, such as “Round robin.” Empty if there is only one.
    pub label: String,
    /// The components and the calls between them.
    pub design: Design,
    /// The traffic, and how long it lasts.
    pub workload: Workload,
    /// The scheduled faults.
    pub faults: Vec<Fault>,
    /// The requests to keep in [`Recording::traces`].
    pub sampling: Sampling,
    /// Whether to compute [`Recording::drained`].
    pub drain: bool,
}

impl Setup {
    /// Returns the part that a design file holds.
    pub fn design_file(&self) -> DesignFile {
        DesignFile {
            design: self.design.clone(),
            workload: self.workload.clone(),
            faults: self.faults.clone(),
        }
    }
}

/// A completed simulation.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct Recording {
    /// What was simulated, including the reader's faults.
    pub setup: Setup,
    /// The measurements of the whole run. An invalid setup is reported as a halt at time zero.
    pub report: Report,
    /// The sampled traces.
    pub traces: Vec<Trace>,
    /// What clients saw once the requests in flight at the end had finished, if the setup asks.
    pub drained: Option<Stats>,
    seed: u64,
}

impl Recording {
    /// Simulates a setup.
    pub fn new(setup: Setup, seed: u64) -> Self {
        Recorder::new(setup, seed).finish()
    }

    /// Wraps the report of a setup that was simulated elsewhere, such as in the web worker.
    pub fn from_report(setup: Setup, seed: u64, report: Report) -> Self {
        Self { setup, report, seed, ..Self::default() }
    }

    /// Recovers the spans of any request by simulating the setup again.
    pub fn trace(&self, request: RequestId) -> Option<Trace> {
        let setup = Setup { sampling: Sampling::Only(vec![request]), ..self.setup.clone() };
        Self::new(setup, self.seed).traces.pop()
    }

    /// Returns the scope of the component with this name.
    pub fn component(&self, name: &str) -> Option<Scope> {
        self.report.topology.component(name).map(Scope::Component)
    }

    /// Returns the scope of the first call between two components.
    pub fn edge(&self, from: &str, to: &str) -> Option<Scope> {
        self.report.topology.edge(from, to).map(Scope::Edge)
    }

    /// Returns the instances of the component with this name, if the design has it.
    pub fn nodes(&self, name: &str) -> impl Iterator<Item = Node> + use<'_> {
        let topology = &self.report.topology;
        topology.component(name).into_iter().flat_map(move |component| {
            let count = topology.components[component.0].instances;
            (0..count).map(move |instance| Node { component, instance })
        })
    }

    /// Names an instance as a lab does: `Server B`, or `Server` if there is only one.
    pub fn name(&self, node: Node) -> String {
        let info = &self.report.topology.components[node.component.0];
        format::instance(&info.name, (info.instances > 1).then_some(node.instance))
    }

    /// Returns the faults and other state changes at or before `at`, in order.
    pub fn events_until(&self, at: Micros) -> &[Event] {
        let events = &self.report.events;
        &events[..events.partition_point(|event| event.at <= at)]
    }

    /// Returns the number of reporting intervals that have ended by `at`.
    pub fn completed(&self, at: Micros) -> usize {
        self.report.intervals.partition_point(|interval| interval.end <= at)
    }

    /// Returns a phrase such as “by 6 s” for the totals at `at`, if they can visibly trail a picture
    /// of that moment. They count only the intervals that have ended.
    pub fn totals_cutoff(&self, at: Micros) -> Option<String> {
        let current = self.report.intervals.get(self.completed(at))?;
        let length = current.end.minus(current.start);

        // A fixed number of decimals keeps the text still during playback.
        let decimals = usize::from(length < Micros::from_secs(1));
        let seconds = current.start.0 as f64 / 1e6;
        (at > current.start && length > UNNOTICED_LAG).then(|| format!("by {seconds:.decimals$} s"))
    }

    /// Returns the last interval that has ended by `at`, and its end or the time of the last change
    /// by `at`, whichever is later. Until the first interval ends, the range is empty.
    pub fn moment(&self, at: Micros) -> (Range<Micros>, Micros) {
        let last = self.report.intervals[..self.completed(at)].last();
        let window = last.map(|interval| interval.start..interval.end).unwrap_or_default();

        let past = self.events_until(at);
        let changed = past.last().map_or(window.end, |event| event.at.max(window.end));
        (window, changed)
    }

    /// Combines the intervals that have ended by `at`.
    pub fn until(&self, scope: Scope, at: Micros) -> Stats {
        self.report.summary(scope, Micros::ZERO..at)
    }

    /// Combines the last `window` of intervals that have ended by `at`.
    pub fn recent(&self, scope: Scope, at: Micros, window: Micros) -> Stats {
        let last = self.report.intervals[..self.completed(at)].last();
        let end = last.map_or(Micros::ZERO, |interval| interval.end);
        self.report.summary(scope, end.minus(window)..end)
    }
}

/// A simulation in progress.
pub(crate) struct Recorder {
    /// The setup, and the results of the stages that are over.
    recording: Recording,
    stage: Stage,
}

enum Stage {
    Running { simulation: Box<Simulation>, slices_left: u64 },
    Draining(Box<Drain>),
    Finished,
}

impl Recorder {
    /// Prepares a simulation without running any of it.
    pub fn new(setup: Setup, seed: u64) -> Self {
        let mut report = Report::default();
        let stage = match Simulation::new(&setup.design, &setup.workload, &setup.faults, seed) {
            Ok(mut simulation) => {
                simulation.sample(setup.sampling.clone());
                let slices_left = MAX_EVENTS / SLICE_EVENTS;
                Stage::Running { simulation: Box::new(simulation), slices_left }
            }
            Err(error) => {
                report.halt = Some(Halt { at: Micros::ZERO, reason: error.to_string() });
                Stage::Finished
            }
        };
        Self { recording: Recording::from_report(setup, seed, report), stage }
    }

    /// Simulates one more slice. Returns false if there was none left.
    pub fn advance(&mut self) -> bool {
        self.stage = match mem::replace(&mut self.stage, Stage::Finished) {
            Stage::Running { mut simulation, slices_left }
                if slices_left > 0 && !simulation.is_finished() =>
            {
                simulation.advance_by(SLICE_EVENTS);
                Stage::Running { simulation, slices_left: slices_left - 1 }
            }
            Stage::Running { simulation, .. } => self.end_run(*simulation),
            Stage::Draining(mut drain) if !drain.is_finished() => {
                drain.advance_by(SLICE_EVENTS);
                Stage::Draining(drain)
            }
            Stage::Draining(drain) => {
                self.recording.drained = Some(drain.finish());
                Stage::Finished
            }
            Stage::Finished => return false,
        };
        true
    }

    /// Simulates the rest of the run.
    pub fn finish(mut self) -> Recording {
        while self.advance() {}
        self.recording
    }

    /// Keeps the run's results, and returns the stage that follows it.
    fn end_run(&mut self, mut simulation: Simulation) -> Stage {
        // This has no effect on a run that has already ended.
        let limit = format_thousands(MAX_EVENTS);
        simulation.halt(format!(
            "it reached the limit of {limit} events. Lower the load or shorten the run."
        ));

        self.recording.report = simulation.report().clone();
        self.recording.traces = simulation.traces().to_vec();

        if self.recording.setup.drain && self.recording.report.halt.is_none() {
            Stage::Draining(Box::new(simulation.drain(MAX_EVENTS)))
        } else {
            Stage::Finished
        }
    }
}
