//! Reads from a recording where each request is at one time.

use hb_diagram::scene::Fault;
use hb_service_sim::{
    Discipline, Failure, FaultKind, Node, RequestId, Sampling, Scope, Span, Stats,
};
use hb_sim::{Micros, cast};

use crate::Recording;
use crate::faults::impairment;

/// Where an attempt is. Each `f64` is its progress through that stage, from 0 to 1.
#[derive(Clone, Copy, Debug, PartialEq)]
pub enum Stage {
    /// On its way to the instance.
    Traveling(f64),
    /// Waiting for a worker.
    Queued,
    /// Holding a worker.
    Serving(f64),
    /// It has just succeeded.
    Succeeded(f64),
    /// It has just failed, been dropped, or ended after its caller timed out.
    Failed(Failure, f64),
}

/// One attempt at a call, while it's in the picture.
#[derive(Clone, Debug, PartialEq)]
pub struct Attempt {
    /// The key of its dot, which is the same in every stage and differs between recordings.
    pub key: String,
    /// The client's request that caused it.
    pub request: RequestId,
    /// Its call, instance, attempt number, and times, including those that are still to come.
    pub span: Span,
    /// The stage that it has reached.
    pub stage: Stage,
    /// Whether its caller has timed out or canceled it. The instance still works on it.
    pub is_abandoned: bool,
}

/// A recording at one time.
#[derive(Clone, Debug)]
pub struct Snapshot<'a> {
    /// The run to read from.
    pub recording: &'a Recording,
    /// The simulated time that is shown.
    pub at: Micros,
    /// The traced attempts that are in the picture, in the order of their requests.
    pub attempts: Vec<Attempt>,
}

impl<'a> Snapshot<'a> {
    /// Reads `recording` at `at`. Networks often have no delay, so an attempt sets out `lead`
    /// before it's sent, and stays in the picture for `lead` after it ends.
    pub fn new(recording: &'a Recording, at: Micros, lead: Micros) -> Self {
        let horizon = recording.setup.workload.duration.plus(lead);
        let mut attempts = Vec::new();
        for trace in &recording.traces {
            // The first span is the client's own, and not a call.
            for (index, span) in trace.spans.iter().enumerate().skip(1) {
                let Some(stage) = stage(span, at, lead, horizon) else { continue };
                let has_given_up =
                    matches!(span.failure, Some(Failure::Timeout | Failure::Canceled));
                attempts.push(Attempt {
                    key: format!("request/{}/{}/{index}", recording.setup.label, trace.id.0),
                    request: trace.id,
                    span: *span,
                    stage,
                    is_abandoned: has_given_up && span.end.is_some_and(|end| end <= at),
                });
            }
        }
        Self { recording, at, attempts }
    }

    /// Returns whether every request is traced. If not, draw rates from [`Self::latest`].
    pub fn is_traced(&self) -> bool {
        self.recording.setup.sampling == Sampling::OneIn(1)
    }

    /// Returns the statistics of the last reporting interval that has ended, if any has.
    pub fn latest(&self, scope: Scope) -> Option<&'a Stats> {
        let interval = self.recording.completed(self.at).checked_sub(1)?;
        self.recording.report.stats(scope, interval)
    }

    /// Returns the state of one instance.
    pub fn instance(&self, node: Node) -> Instance {
        let own = self.attempts.iter().filter(|attempt| attempt.span.node == Some(node));
        let mut attempts: Vec<Attempt> = own.cloned().collect();
        attempts.sort_by_key(|attempt| attempt.span.arrived);
        if self.is_lifo(node) {
            attempts.reverse();
        }

        let faults = self.recording.active_faults(node, self.at);
        let mut instance = Instance { node, queued: 0, busy: 0, attempts, faults };
        if self.is_traced() {
            instance.queued = instance.waiting().count();
            instance.busy = instance.serving().count();
        } else if let Some(stats) = self.latest(Scope::Instance(node.component, node.instance))
            // A crash empties the instance, and the statistics can be from before it.
            && instance.fault() != Some(Fault::Crashed)
        {
            instance.queued = cast(stats.queued.last);
            instance.busy = cast(stats.busy.last);
        }
        instance
    }

    fn is_lifo(&self, node: Node) -> bool {
        let topology = &self.recording.report.topology;
        self.recording.setup.design.services.iter().any(|service| {
            service.queue.discipline == Discipline::Lifo
                && topology.component(&service.name) == Some(node.component)
        })
    }
}

/// Returns where a span is at `at`, if it's in the picture. `horizon` stands in for the times that
/// the run ended too early to record.
fn stage(span: &Span, at: Micros, lead: Micros, horizon: Micros) -> Option<Stage> {
    if at.plus(lead) <= span.start {
        return None;
    }

    // An attempt that never arrives, such as one that a circuit breaker rejects, ends on the way.
    let arrival = span.arrived.or(span.end).unwrap_or(horizon);
    if at < arrival {
        // Both ends are shifted by `lead`, because the trip can start before time zero.
        return Some(Stage::Traveling(at.plus(lead).progress(span.start, arrival.plus(lead))));
    }

    let departure = if span.arrived.is_some() { span.finished.unwrap_or(horizon) } else { arrival };
    if at < departure {
        let served = span.served.filter(|&served| served <= at);
        return Some(
            served.map_or(Stage::Queued, |start| Stage::Serving(at.progress(start, departure))),
        );
    }

    let gone = departure.plus(lead);
    let progress = at.progress(departure, gone);
    let outcome = match span.failure {
        Some(failure) => Stage::Failed(failure, progress),
        None => Stage::Succeeded(progress),
    };
    (at < gone).then_some(outcome)
}

/// One instance at one time.
#[derive(Clone, Debug, PartialEq)]
pub struct Instance {
    /// Its component, and its index among that component's instances.
    pub node: Node,
    /// The length of its queue.
    pub queued: usize,
    /// The number of its workers that are busy.
    pub busy: usize,
    /// Its traced attempts in every stage, oldest first, or newest first if its queue is LIFO.
    pub attempts: Vec<Attempt>,
    /// The faults that are in effect on it.
    pub faults: Vec<FaultKind>,
}

impl Instance {
    /// Returns the traced attempts in its queue, from the head. Traces don't record priorities.
    pub fn waiting(&self) -> impl Iterator<Item = &Attempt> {
        self.attempts.iter().filter(|attempt| attempt.stage == Stage::Queued)
    }

    /// Returns the traced attempts that hold a worker, with their progress.
    pub fn serving(&self) -> impl Iterator<Item = (&Attempt, f64)> {
        self.attempts.iter().filter_map(|attempt| match attempt.stage {
            Stage::Serving(progress) => Some((attempt, progress)),
            _ => None,
        })
    }

    /// Returns why it isn't running, for its actor's badge.
    pub fn fault(&self) -> Option<Fault> {
        if self.faults.contains(&FaultKind::Crash) {
            return Some(Fault::Crashed);
        }
        let is_frozen = |kind: &FaultKind| matches!(kind, FaultKind::Pause | FaultKind::Stall);
        self.faults.iter().any(is_frozen).then_some(Fault::Paused)
    }

    /// Returns a word for what is wrong with it, such as "slow."
    pub fn condition(&self) -> Option<&'static str> {
        if self.fault() == Some(Fault::Crashed) {
            return Some("crashed");
        }
        self.faults.iter().rev().copied().find_map(impairment)
    }
}
