//! The chart of the load on the service over time.

use hb_diagram::scene::{Align, Dot, Label, Mark, Point, Rect, Scene, Tone, Trend};
use hb_service_sim::{Scope, Stats};
use hb_sim::Micros;

use super::state::State;
use super::{NEW, RETRY, wording};
use crate::retry_storm::params::{self, FailureMode};

/// The least height of the chart, as a multiple of the capacity. It has room for the default storm,
/// so that the scale doesn't hint at whether one is coming.
const MIN_SCALE: f64 = 2.1;

/// Adds the load so far, with and without the retries.
pub(super) fn draw(scene: &mut Scene, state: &State<'_>, bounds: Rect) {
    let recording = state.snapshot.recording;
    let report = &recording.report;
    let across = |at: Micros| at.progress(Micros::ZERO, recording.setup.workload.duration);

    let peak = report.series(state.service_scope).map(Stats::offered).fold(0.0, f64::max);
    let scale = if state.is_contention() { peak } else { peak.max(MIN_SCALE * state.capacity()) };
    let trend = |scope, tone| {
        let intervals = report.intervals.iter().zip(report.series(scope));
        let past = intervals.take(recording.completed(state.snapshot.at));
        let points = past.map(|(interval, stats)| (across(interval.end), stats.offered() / scale));
        Trend { bounds, points: points.collect(), tone }
    };
    let load = trend(state.service_scope, RETRY);

    if let Some(period) = state.fault {
        let [left, right] = period.map(|at| load.position((across(at), 0.0)).x);
        fault(scene, state, Rect { left, right, ..bounds });
    }
    let corner = Point::new(bounds.right, bounds.bottom + 12.0);
    let title = Label::note("Load over time", corner).align(Align::End);
    scene.add_first_that_fits("chart/title", [title]);

    if !state.is_contention() {
        let ends = [0.0, 1.0].map(|across| load.position((across, state.capacity() / scale)));
        scene.add("chart/capacity", Mark::lines([ends], Tone::Ink).dashed());
        let label = Label::note("capacity", ends[1].offset(8.0, 0.0));
        scene.add("chart/capacity/name", label.align(Align::Start));
    }
    if let Some(&latest) = load.points.last().filter(|_| !state.is_burst) {
        tip(scene, state, load.position(latest));
    }

    scene.add("chart/load", load);
    scene.add("chart/new", trend(Scope::Overall, NEW));
}

/// Shades the period of the scheduled fault.
fn fault(scene: &mut Scene, state: &State<'_>, band: Rect) {
    let name = match state.config.get(params::FAILURE_MODE) {
        FailureMode::Stall => "stall",
        FailureMode::Crash => "crash",
    };
    scene.add("chart/fault", Mark::area(band, 0.0, Tone::Red));
    let label = |align| Label::new(name, band.below(12.0), Tone::Red).align(align);
    scene.add_first_that_fits("chart/fault/name", [Align::Middle, Align::Start].map(label));
}

/// Labels the end of the line with the current load.
fn tip(scene: &mut Scene, state: &State<'_>, end: Point) {
    let tone = if state.retries() > 0 { RETRY } else { NEW };
    scene.add("chart/tip", Dot::new(end, 4.0, tone));

    let text = wording::amount(state, state.service.started);
    let label = |down| Label::new(&text, end.offset(8.0, down), tone).align(Align::Start);
    let away_from_capacity = if state.is_overloaded() { -1.0 } else { 1.0 };
    let places = [3.0, 8.0, 14.0].map(|distance| label(distance * away_from_capacity));
    scene.add_first_that_fits("chart/tip/rate", places);
}
