//! The trade-off between false alarms (y-axis) and detection time (x-axis) over many runs. Each
//! detector is a curve, and its timeout or margin selects a point on that curve.

use leptos::prelude::*;

use super::{AXIS_HEIGHT, DRAG_STEP, TICK_SPACING, timeout_handle, wait_scale};
use crate::failure_detector::heartbeats::Heartbeats;
use crate::failure_detector::params::ONE_MINUTE_LAST_SEQ;
use crate::failure_detector::trace::{format_alarms, format_seconds};
use crate::failure_detector::{DetectorKind, DetectorTrace, Params};
use hb_components::diagrams::svg_figure::SvgFigure;
use hb_components::draw::axis::{Axis, format_time};
use hb_components::draw::chart::Chart;
use hb_components::draw::frame::{Bounds, Frame};
use hb_components::draw::scale::Scale;
use hb_components::draw::shape::svg;
use hb_components::player::playback::Playback;
use hb_sim::prose::format_thousands;
use hb_sim::{Micros, Run, capitalize};

/// The number of one-minute runs, which add up to an hour.
const RUNS: u64 = 60;

/// Statistics aggregated over all runs.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
struct HourStats {
    false_alarms: u64,
    /// The mean time from a crash to its detection.
    detection_time: Micros,
}

impl HourStats {
    /// Runs the detector over the heartbeats of each of [`RUNS`] runs.
    fn measure(params: &Params, runs: &[Heartbeats]) -> Self {
        let mut false_alarms = 0;
        let mut total_detection_time = 0;
        for heartbeats in runs {
            let trace = DetectorTrace::simulate(params, heartbeats);
            false_alarms += trace.false_alarms();
            total_detection_time += trace.detection_time().0;
        }

        Self { false_alarms, detection_time: Micros(total_detection_time / RUNS) }
    }

    /// Measures the detector of `run`, starting from its seed.
    fn for_run(run: &Run) -> Self {
        let params = one_minute_params(run);
        Self::measure(&params, &simulate_runs(&params, run.seed))
    }

    /// Describes the statistics in two sentences.
    fn describe(self) -> String {
        format!(
            "{} in {RUNS} one-minute runs. Mean detection time is {}.",
            capitalize(&format_alarms(self.false_alarms)),
            format_seconds(self.detection_time)
        )
    }
}

/// Describes the run's point on the chart in a sentence.
pub fn summary(run: &Run) -> String {
    HourStats::for_run(run).describe()
}

/// Returns the parameters of `run`, but for a full minute, so that the runs add up to an hour.
fn one_minute_params(run: &Run) -> Params {
    Params { last_seq: ONE_MINUTE_LAST_SEQ, ..Params::from_config(&run.config) }
}

/// Simulates the heartbeats for consecutive seeds, starting at `seed`.
fn simulate_runs(params: &Params, seed: u64) -> Vec<Heartbeats> {
    let seeds = (0..RUNS).map(|offset| seed.wrapping_add(offset));
    seeds.map(|seed| Heartbeats::simulate(params, seed)).collect()
}

/// Returns the scales of mean detection time and false alarms.
fn chart(bounds: Bounds, params: &Params) -> Chart<Micros, u64> {
    // At worst, every gap between heartbeats raises a false alarm.
    let max_alarms = RUNS * ONE_MINUTE_LAST_SEQ;
    Chart {
        x: wait_scale(bounds, params),
        y: Scale::log_with_zero((1, max_alarms), (bounds.height - AXIS_HEIGHT - 14.0, 50.0), 24.0),
    }
}

/// Returns the SVG path that a detector traces as its timeout or margin grows.
fn curve(params: &Params, runs: &[Heartbeats], chart: &Chart<Micros, u64>) -> String {
    let (min, max) = params.kind.timeout_parameter().range();

    let mut points = Vec::new();
    for steps in min / DRAG_STEP..=max / DRAG_STEP {
        let timeout = Micros::from_signed(steps * DRAG_STEP);
        let stats = HourStats::measure(&Params { timeout, ..*params }, runs);
        points.push((stats.detection_time, stats.false_alarms));

        // Beyond this point, waiting longer only delays detection.
        if stats.false_alarms == 0 {
            points.push((chart.x.max(), 0));
            break;
        }
    }
    chart.line(points)
}

/// Draws the curve of the run's detector, plus the fixed timeout's curve if the detector is
/// adaptive.
fn curves(bounds: Bounds, params: &Params, seed: u64) -> AnyView {
    let runs = simulate_runs(params, seed);
    let chart = chart(bounds, params);

    let fixed = Params { kind: DetectorKind::Fixed, ..*params };
    let baseline = (*params != fixed).then(|| {
        svg! {
            <path class="failure-detector-fixed" d={curve(&fixed, &runs, &chart) + "M226 32h26"} />
            <text class="tick-label" x="258" y="36">"fixed timeout"</text>
        }
    });

    let y_axis = chart.y_axis().ticks(20.0, format_thousands).title("false alarms").render();
    let x_axis = Axis::bottom(&chart.x, bounds.height - AXIS_HEIGHT)
        .ticks(bounds.x(TICK_SPACING), format_time)
        .title("mean detection time")
        .render();

    svg! {
        {y_axis}
        {x_axis}
        {baseline}
        <path class="failure-detector-line" d={curve(params, &runs, &chart)} />
    }
    .into_any()
}

/// The chart of false alarms against detection time, with a handle that adjusts the wait.
#[component]
pub fn TradeoffChart(
    /// The playback state of the current run.
    playback: Playback,
) -> impl IntoView {
    let frame = Frame::new(268.0);

    // Exclude the timeout and margin so that dragging moves the point without recomputing the
    // curves.
    let curve_inputs = Memo::new(move |_| {
        let run = playback.spec();
        let params = Params { timeout: Micros::ZERO, ..one_minute_params(&run) };
        (params, run.seed)
    });

    let stats = Memo::new(move |_| HourStats::for_run(&playback.spec()));
    let position = move || {
        let stats = stats.get();
        let (params, _) = curve_inputs.get();
        chart(frame.get(), &params).point(stats.detection_time, stats.false_alarms)
    };
    let description = move || stats.get().describe();
    let headline = move || {
        let stats = stats.get();
        let alarms = format_alarms(stats.false_alarms);
        format!("{alarms}/hour, {} to detect", format_seconds(stats.detection_time))
    };

    view! {
        <SvgFigure class="failure-detector" frame interactive=true label=description>
            <text class="failure-detector-wait" x="4" y="16">
                {headline}
            </text>
            {move || curve_inputs.with(|(params, seed)| curves(frame.get(), params, *seed))}
            // The drag handle requires WASM, so this point replaces it in print.
            <circle
                class="failure-detector-point"
                cx=move || format!("{:.1}", position().0)
                cy=move || format!("{:.1}", position().1)
                r="5"
            />
            {timeout_handle(frame, playback, Signal::derive(position))}
        </SvgFigure>
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::failure_detector::{LAB, params};

    #[test]
    fn longer_timeout_helps_with_loss_but_not_with_long_pause() {
        let alarms = |scenario, timeout| {
            let run = Run::scenario(&LAB, scenario).unwrap();
            HourStats::for_run(&run.with(params::TIMEOUT, Micros(timeout))).false_alarms
        };

        assert!(alarms("lossy", 1_500_000) > 8 * alarms("lossy", 2_500_000));
        assert_eq!(alarms("pause", 2_500_000), alarms("pause", 5_500_000));
    }
}
