//! Measures whether the service recovers, and how much load the retries add.

use hb_service_lab::{Period, Recording};
use hb_service_sim::{Change, FaultKind, Scope};
use hb_sim::Micros;

use super::design::{CLIENTS, INTERVAL, INVENTORY, PROXIES, World};

/// The period that rates are measured over.
pub(crate) const WINDOW: Micros = Micros::from_millis(500);

/// Returns the scope of the component that receives the retries.
pub(crate) fn backend(recording: &Recording) -> Scope {
    // Both modes have this service. Only an invalid setup lacks it, and that measures nothing.
    recording.component(INVENTORY).unwrap_or(Scope::Overall)
}

/// Returns the scope of the attempts on that component, as their caller sees them.
pub(crate) fn calls(recording: &Recording) -> Option<Scope> {
    PROXIES.into_iter().chain([CLIENTS]).find_map(|caller| recording.edge(caller, INVENTORY))
}

/// Counts the requests that are still backing off at `at`, once attempts have stopped failing.
pub(crate) fn postponed(recording: &Recording, at: Micros) -> u64 {
    let Some(calls) = calls(recording) else { return 0 };
    let attempts = recording.recent(calls, at, WINDOW);
    if attempts.failed() > 0 {
        return 0;
    }

    let requests = recording.recent(Scope::Overall, at, WINDOW);
    requests.in_flight.last.saturating_sub(attempts.in_flight.last)
}

/// Returns the intervals that have ended.
pub(crate) fn past(world: &World) -> Period<'_> {
    Period::so_far(world.recording(), world.now())
}

/// Returns whether goodput was below half of the offered load in the last interval to end by `at`.
/// One interval can be that low by chance, so without a fault, a whole [`WINDOW`] must be too.
pub(crate) fn is_down(recording: &Recording, at: Micros) -> bool {
    let is_low = |period: &Period<'_>| {
        let succeeded = period.sum(Scope::Overall, |stats| stats.succeeded);
        2 * succeeded < period.sum(Scope::Overall, |stats| stats.started)
    };

    let latest = Period::recent(recording, at, INTERVAL);
    let has_lasted = || at >= WINDOW && is_low(&Period::recent(recording, at, WINDOW));
    let has_fault = || Disruption::at(recording, latest.times().start) == Disruption::Ongoing;
    is_low(&latest) && (has_lasted() || has_fault())
}

/// The times that the service has been down.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) struct Outages {
    /// How many there were. Two that are less than a [`WINDOW`] apart count as one.
    pub count: u64,
    pub total: Micros,
}

impl Outages {
    /// Reads the intervals that have ended.
    pub fn so_far(world: &World) -> Self {
        let recording = world.recording();
        let intervals = recording.report.intervals.iter().take(recording.completed(world.now()));

        let mut outages = Self { count: 0, total: Micros::ZERO };
        let mut last_down = None;
        for interval in intervals.filter(|interval| is_down(recording, interval.end)) {
            if last_down.is_none_or(|end| interval.start.minus(end) >= WINDOW) {
                outages.count += 1;
            }
            outages.total = outages.total.plus(interval.end.minus(interval.start));
            last_down = Some(interval.end);
        }
        outages
    }
}

/// Returns how long every instance has been crashed or stalled, whether or not requests arrived.
pub(crate) fn time_stopped(world: &World) -> Micros {
    let recording = world.recording();
    let is_stopped = |at| {
        recording.nodes(INVENTORY).all(|node| {
            let faults = recording.active_faults(node, at);
            faults.contains(&FaultKind::Crash) || faults.contains(&FaultKind::Stall)
        })
    };

    let events = recording.events_until(world.now()).iter();
    let starts =
        events.filter(|event| matches!(event.change, Change::Fault(_))).map(|event| event.at);
    let ends = starts.clone().skip(1).chain([world.now()]);
    let stops = starts.zip(ends).filter(|&(start, _)| is_stopped(start));
    Micros(stops.map(|(start, end)| end.minus(start).0).sum())
}

/// Returns the most retries that have reached the service in one interval.
pub(crate) fn peak_retries(world: &World) -> f64 {
    let past = past(world);
    let intervals = past.series(backend(world.recording())).zip(past.series(Scope::Overall));
    let retries =
        intervals.map(|(backend, clients)| backend.started.saturating_sub(clients.started));
    retries.max().unwrap_or(0) as f64
}

/// Where a run stands with its faults, whether scheduled or injected. Random errors don't count,
/// because they last for the whole run.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Disruption {
    NoneYet,
    Ongoing,
    EndedAt(Micros),
}

impl Disruption {
    /// Reads the faults that were recorded by `at`.
    pub fn at(recording: &Recording, at: Micros) -> Self {
        let counts = |fault: FaultKind| !matches!(fault, FaultKind::ErrorRate(_));
        if recording.faults_at(at).into_values().flatten().any(counts) {
            return Self::Ongoing;
        }

        let mut events = recording.events_until(at).iter();
        let last =
            events.rfind(|event| matches!(event.change, Change::Fault(kind) if counts(kind)));
        last.map_or(Self::NoneYet, |event| Self::EndedAt(event.at))
    }
}
