//! Reads the state of an architecture diagram from a recording.
//!
//! Queues and the dots for busy workers are those at the end of a window, as in the charts. Rates and
//! percentages cover the whole window.

use std::{collections::BTreeMap, ops::Range};

use hb_diagram::{Activity, Contents, Diagram, Flow, Health, InstanceState, Load, Note, Role};
use hb_service_sim::{
    Change, ComponentId, ComponentKind, Counter, EdgeId, Failure, FaultKind, Scope, Stats,
};
use hb_sim::{Micros, capitalize};

use crate::{Recording, format, recording::update_faults};

/// The share of requests that must fail, or be retries, to be worth a note.
const NOTABLE: f64 = 0.02;
/// The shortest queue that counts as an overload, however few workers there are.
const LONG_QUEUE: u64 = 4;

/// The highest values in a run, which set the scale of a diagram's dots.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct Peaks {
    rate: f64,
    waiting: Vec<u64>,
}

impl Peaks {
    /// Scans a recording of the design that `diagram` shows.
    pub fn new(recording: &Recording, diagram: &Diagram) -> Self {
        let report = &recording.report;
        let rates = diagram.connections.iter().flat_map(|it| {
            let edges = edges(recording, &it.from, &it.to);
            (0..report.intervals.len()).map(move |index| {
                edges.iter().filter_map(|&edge| report.stats(edge, index)).map(Stats::offered).sum()
            })
        });
        let waiting = (0..diagram.components.len()).map(|index| {
            let series =
                units(recording, diagram, index).into_iter().flat_map(|it| report.series(it));
            series.map(|stats| stats.queued.last).max().unwrap_or(0)
        });
        Self { rate: rates.fold(0.0, f64::max), waiting: waiting.collect() }
    }
}

/// Returns the scope of each call from one component to another.
fn edges(recording: &Recording, from: &str, to: &str) -> Vec<Scope> {
    let topology = &recording.report.topology;
    let ends = topology.component(from).zip(topology.component(to));
    let edges = topology.edges.iter().enumerate().filter(|(_, it)| Some((it.from, it.to)) == ends);
    edges.map(|(index, _)| Scope::Edge(EdgeId(index))).collect()
}

/// Returns the scope of each shape that a component is drawn as.
fn units(recording: &Recording, diagram: &Diagram, index: usize) -> Vec<Scope> {
    match recording.report.topology.components.get(index) {
        Some(info) if diagram.components[index].kind.shows_instances() => (0..info.instances)
            .map(|instance| Scope::Instance(ComponentId(index), instance))
            .collect(),
        Some(_) => vec![Scope::Component(ComponentId(index))],
        None => Vec::new(),
    }
}

/// A part of a run.
#[derive(Clone, Debug)]
pub struct Moment<'a> {
    /// The run.
    pub recording: &'a Recording,
    /// Whole reporting intervals.
    pub window: Range<Micros>,
    /// The time at which to show faults, which can be in the interval after the window.
    pub at: Micros,
}

impl Moment<'_> {
    /// Returns the state of every part of the diagram of the recording's design.
    pub fn activity(&self, diagram: &Diagram, peaks: &Peaks) -> Activity {
        let count = diagram.components.len().min(self.recording.report.topology.components.len());
        let load = |index| Load {
            peak_waiting: peaks.waiting.get(index).copied().unwrap_or(0),
            ..self.load(diagram, ComponentId(index))
        };
        Activity {
            components: (0..count).map(load).collect(),
            connections: diagram.connections.iter().map(|it| self.flow(&it.from, &it.to)).collect(),
            peak_rate: peaks.rate,
        }
    }

    fn stats(&self, scope: Scope) -> Stats {
        self.recording.report.summary(scope, self.window.clone())
    }

    fn flow(&self, from: &str, to: &str) -> Flow {
        let mut stats = Stats::default();
        for edge in edges(self.recording, from, to) {
            stats.merge(&self.stats(edge));
        }
        let held_back = [
            (Failure::BreakerOpen, "breaker open"),
            (Failure::BulkheadFull, "bulkhead full"),
            (Failure::Throttled, "throttled"),
        ]
        .map(|(failure, text)| (stats.failed_with(failure), text));
        let unsent: u64 = held_back.iter().map(|it| it.0).sum();
        let (sent, failing) = (stats.started.saturating_sub(unsent), failing(&stats, unsent));
        let share_of_calls = |count| count as f64 / stats.started.max(1) as f64;
        let guard = held_back.into_iter().max().filter(|it| share_of_calls(it.0) >= NOTABLE);
        let notes = [
            guard.map(|(_, text)| Note::alarm(text)),
            share(share_of_calls(stats.count(Counter::Retries)), "retries"),
            share(failing, "fail"),
            Some(Note::plain(format!("{}/s", format::number(stats.rate(sent))))),
        ];
        Flow { rate: stats.rate(sent), failing, notes: notes.into_iter().flatten().collect() }
    }

    fn load(&self, diagram: &Diagram, id: ComponentId) -> Load {
        let (component, info) =
            (&diagram.components[id.0], &self.recording.report.topology.components[id.0]);
        let total = self.stats(Scope::Component(id));
        let all = self.instances(id, 1 + component.replicas);
        let workers = info.workers.map(|workers| workers as usize * info.instances);
        let busy = workers.map(|workers| total.average(total.busy) / workers as f64);

        let (hits, misses) = (total.count(Counter::Hits), total.count(Counter::Misses));
        let is_missing = misses > hits;
        let expiry = (is_missing && 2 * total.count(Counter::ExpiredMisses) > misses)
            .then(|| Note::alarm("Entry expired"));
        let rejections =
            [Failure::QueueFull, Failure::Shed, Failure::RateLimited, Failure::Expired];
        let rejected: u64 = rejections.into_iter().map(|it| total.failed_with(it)).sum();
        let passes_on = diagram.connections.iter().any(|it| it.from == component.name);
        let rejected =
            share(rejected as f64 / total.started.max(rejected).max(1) as f64, "dropped")
                .filter(|_| !passes_on);
        let is_overloaded = all.iter().any(|it| it.health == Health::Overloaded);
        let measurement = match (info.kind, busy) {
            (ComponentKind::Client, _) => {
                Note::plain(format!("{} req/s", format::number(total.offered())))
            }
            _ if total.queued.last > 0 || info.kind == ComponentKind::Broker => Note {
                text: format!("{} queued", format::number(total.queued.last as f64)),
                is_alarm: is_overloaded,
            },
            _ if hits + misses > 0 => Note {
                text: format!("{} hits", format::percent(hits as f64 / (hits + misses) as f64)),
                is_alarm: is_missing,
            },
            (_, Some(busy)) => Note::plain(format!("{} busy", format::percent(busy))),
            (_, None) => Note::plain(format!("{} req/s", format::number(total.offered()))),
        };
        let errors =
            share(failing(&total, 0), "fail").filter(|_| info.kind == ComponentKind::Client);
        let summary =
            component.note.lines().next().filter(|it| !it.starts_with('$')).map(Note::plain);
        let notes = [condition(&all).or(expiry), Some(measurement), rejected.or(errors), summary];

        let merged = || InstanceState {
            health: all
                .iter()
                .map(|it| it.health)
                .find(|&it| it != Health::Healthy)
                .unwrap_or_default(),
            role: None,
            workers: workers.and_then(|it| Some((total.busy.last, it.try_into().ok()?))),
            waiting: total.queued.last,
        };
        Load {
            instances: if component.kind.shows_instances() { all.clone() } else { vec![merged()] },
            peak_waiting: 0,
            contents: if is_missing { Contents::Missing } else { Contents::Present },
            notes: notes.into_iter().flatten().collect(),
        }
    }

    /// `shard_size` is the number of a database's instances that have the same data, or else 1.
    fn instances(&self, id: ComponentId, shard_size: usize) -> Vec<InstanceState> {
        let (report, design) = (&self.recording.report, &self.recording.setup.design);
        let info = &report.topology.components[id.0];
        let service = design.services.iter().find(|it| it.name == info.name);
        let registered = info.instances.saturating_sub(service.map_or(0, |it| it.standby));
        let status = |instance| Status { is_drained: instance >= registered, ..Status::default() };
        let mut statuses: Vec<_> = (0..info.instances).map(status).collect();
        let mut promoted = BTreeMap::new();
        let past = report.events.iter().take_while(|it| it.at <= self.at);
        for event in past.filter(|it| it.node.component == id) {
            let (instance, change) = (event.node.instance, event.change);
            let Some(status) = statuses.get_mut(instance) else { continue };
            update_faults(&mut status.faults, change);
            match change {
                Change::Promoted => _ = promoted.insert(instance / shard_size, instance),
                Change::Fault(FaultKind::Drain) => status.is_drained = true,
                Change::Fault(FaultKind::Register) => status.is_drained = false,
                Change::Unhealthy | Change::Healthy => {
                    status.is_unhealthy = change == Change::Unhealthy;
                }
                Change::Ejected(duration) => status.is_ejected = self.at < event.at.plus(duration),
                _ => {}
            }
        }
        let long_queue = info.workers.map_or(u64::MAX, |it| LONG_QUEUE.max(u64::from(it) / 2));
        let last = self.recording.completed(self.window.end).checked_sub(1);
        let state = |(instance, status): (usize, Status)| {
            let stats = last.and_then(|last| report.stats(Scope::Instance(id, instance), last));
            let (busy, waiting) = stats.map_or((0, 0), |it| (it.busy.last, it.queued.last));
            let health = match status.faults.iter().rev().find_map(|&fault| impairment(fault)) {
                _ if status.faults.contains(&FaultKind::Crash) => Health::Down,
                Some(fault) => Health::Impaired(fault),
                None if status.is_drained || status.is_unhealthy || status.is_ejected => {
                    Health::Idle
                }
                None if waiting >= long_queue => Health::Overloaded,
                None => Health::Healthy,
            };
            let role = match promoted.get(&(instance / shard_size)) {
                Some(&primary) if primary == instance => Role::Promoted,
                None if instance.is_multiple_of(shard_size) => Role::Primary,
                _ => Role::Replica,
            };
            let workers = info.workers.map(|workers| (busy, workers));
            InstanceState { health, role: (shard_size > 1).then_some(role), workers, waiting }
        };
        statuses.into_iter().enumerate().map(state).collect()
    }
}

/// What the events so far say about an instance.
#[derive(Default)]
struct Status {
    faults: Vec<FaultKind>,
    is_drained: bool,
    is_unhealthy: bool,
    is_ejected: bool,
}

/// Returns the share of finished requests that failed, besides `unsent` ones.
///
/// A conflict is a conditional write doing its
/// job, and a request is canceled only when its caller no longer needs it.
fn failing(stats: &Stats, unsent: u64) -> f64 {
    let excused =
        [Failure::Conflict, Failure::Exists, Failure::Canceled].map(|it| stats.failed_with(it));
    let failed = stats.failed() - unsent - excused.iter().sum::<u64>();
    failed as f64 / (stats.succeeded + stats.failed() - unsent).max(1) as f64
}

fn share(share: f64, text: &str) -> Option<Note> {
    (share >= NOTABLE).then(|| Note::alarm(format!("{} {text}", format::percent(share))))
}

/// Sums up the instances that have a fault, or a failover.
fn condition(instances: &[InstanceState]) -> Option<Note> {
    let any = |test: fn(&InstanceState) -> bool| instances.iter().any(test);
    if any(|it| {
        it.health == Health::Down && matches!(it.role, Some(Role::Primary | Role::Promoted))
    }) {
        return Some(Note::alarm("Primary down"));
    }
    let is_impaired = any(|it| matches!(it.health, Health::Impaired(_)));
    if any(|it| it.role == Some(Role::Promoted)) && !is_impaired {
        return Some(Note::plain("Failed over"));
    }
    let faulty = instances
        .iter()
        .map(|it| it.health)
        .filter(|it| matches!(it, Health::Down | Health::Impaired(_)));
    let worst = faulty.max_by_key(|&it| it != Health::Down)?;
    let (count, label) = (instances.iter().filter(|it| it.health == worst).count(), worst.label()?);
    Some(Note::alarm(match instances.len() {
        all if count == all => capitalize(label),
        all => format!("{count} of {all} {label}"),
    }))
}

/// Returns a word for a fault that leaves an instance running badly.
pub(crate) const fn impairment(fault: FaultKind) -> Option<&'static str> {
    Some(match fault {
        FaultKind::Pause => "paused",
        FaultKind::Stall => "stalled",
        FaultKind::Slow(_) | FaultKind::Delay(_) | FaultKind::LateResponses { .. } => "slow",
        FaultKind::Partition => "cut off",
        FaultKind::Lag(_) => "lagging",
        FaultKind::Reorder(_) => "reordering",
        FaultKind::ErrorRate(_) | FaultKind::LostResponses(_) => "failing",
        _ => return None,
    })
}
