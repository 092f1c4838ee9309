//! Every detector on the same heartbeats, with one timeline each. The chart ignores the cursor,
//! because a run ends as soon as its own detector notices the crash.

use leptos::prelude::*;

use super::{AXIS_HEIGHT, horizontal_line};
use crate::failure_detector::heartbeats::Heartbeats;
use crate::failure_detector::trace::{format_alarms, format_seconds};
use crate::failure_detector::{DetectorKind, DetectorTrace, Params};
use hb_components::diagrams::svg_figure::SvgFigure;
use hb_components::draw::axis::{Axis, format_time};
use hb_components::draw::drawing::label;
use hb_components::draw::frame::{Bounds, Frame};
use hb_components::draw::scale::{Scale, TimeScale};
use hb_components::draw::shape::svg;
use hb_components::player::playback::Playback;
use hb_sim::{Micros, Run};

/// The space on both sides of the timelines.
const MARGIN: f64 = 14.0;
/// The y coordinate of the first detector's row.
const TOP: f64 = 42.0;

/// One run's heartbeats, and what each detector concludes from them.
#[derive(PartialEq)]
struct Comparison {
    heartbeats: Heartbeats,
    crash_time: Micros,
    traces: [(DetectorKind, DetectorTrace); DetectorKind::ALL.len()],
}

impl Comparison {
    /// Simulates the run's heartbeats once, and runs every detector over them.
    fn simulate(run: &Run) -> Self {
        let params = Params::from_config(&run.config);
        let heartbeats = Heartbeats::simulate(&params, run.seed);
        let traces = DetectorKind::ALL.map(|kind| {
            let params = Params::for_detector(kind, &run.config);
            (kind, DetectorTrace::simulate(&params, &heartbeats))
        });
        Self { heartbeats, crash_time: params.crash_time(), traces }
    }

    /// Returns the chart's accessible description.
    fn describe(&self) -> String {
        let rows = self.traces.each_ref();
        rows.map(|(kind, trace)| format!("{}: {}.", kind.label(), describe_trace(trace))).join(" ")
    }

    /// Draws the heartbeats, a row for each detector, and the time axis.
    fn draw(&self, bounds: Bounds) -> AnyView {
        // The axis extends half a run past the crash, or to the slowest detection if that is later.
        let deadlines = self.traces.iter().map(|(_, trace)| trace.final_gap().deadline);
        let end = deadlines.fold(Micros(self.crash_time.0 * 3 / 2), Ord::max);
        let time = Scale::linear((Micros::ZERO, end), (MARGIN, bounds.width - MARGIN));

        let bottom = bounds.height - AXIS_HEIGHT;
        let row_height = (bottom - TOP) / self.traces.len() as f64;
        let rows: Vec<_> = (0..)
            .zip(&self.traces)
            .map(|(index, (kind, trace))| {
                row(*kind, trace, &time, TOP + (f64::from(index) + 0.5) * row_height)
            })
            .collect();

        let arrivals = self.heartbeats.arrivals.iter();
        let ticks: String =
            arrivals.map(|arrival| format!("M{:.1} 22v12", time.map(arrival.at))).collect();
        let time_axis =
            Axis::bottom(&time, bottom).ticks(bounds.x(56.0), format_time).title("time").render();

        svg! {
            {label("tick-label", (MARGIN, 14.0), "start", "heartbeats that arrive")}
            <path class="failure-detector-bars" d=ticks />
            {label("tick-label", (time.map(self.crash_time) + 8.0, 32.0), "start", "crash")}
            {rows}
            {time_axis}
        }
        .into_any()
    }
}

/// Describes a detector's false alarms and detection time.
fn describe_trace(trace: &DetectorTrace) -> String {
    format!(
        "{}, detects the crash in {}",
        format_alarms(trace.false_alarms()),
        format_seconds(trace.detection_time())
    )
}

/// Draws a detector's name, results, and timeline, centered on `middle`.
fn row(kind: DetectorKind, trace: &DetectorTrace, time: &TimeScale, middle: f64) -> AnyView {
    let y = middle + 18.0;
    let crash = time.map(trace.crash_time);
    let detected = time.map(trace.crash_time.plus(trace.detection_time()));

    let alarms = trace.gaps.iter().filter(|gap| gap.false_alarm.is_some());
    let crosses: String = alarms
        .map(|gap| format!("M{:.1} {y:.1}m-4 -4l8 8m0 -8l-8 8", time.map(gap.deadline)))
        .collect();

    svg! {
        {label("failure-detector-verdict", (MARGIN, middle - 11.0), "start", kind.label())}
        {label("tick-label", (MARGIN, middle + 7.0), "start", describe_trace(trace))}
        <path class="failure-detector-bars" d={horizontal_line(MARGIN, crash, y)} />
        <path class="failure-detector-crosses" d=crosses />
        <path class="failure-detector-undetected" d={horizontal_line(crash, detected, y)} />
        <path class="failure-detector-detected" d={horizontal_line(detected, time.end(), y)} />
    }
    .into_any()
}

/// Names the fastest detector that raises no false alarms.
pub fn summary(run: &Run) -> String {
    let traces = Comparison::simulate(run).traces.into_iter();
    let accurate = traces.filter(|(_, trace)| trace.false_alarms() == 0);
    match accurate.min_by_key(|(_, trace)| trace.detection_time()) {
        Some((kind, trace)) => format!(
            "Fastest with no false alarms: {}, at {}.",
            kind.label(),
            format_seconds(trace.detection_time())
        ),
        None => "Every detector raises a false alarm.".to_owned(),
    }
}

/// The timelines of all detectors.
#[component]
pub fn ComparisonChart(
    /// The playback state of the current run.
    playback: Playback,
) -> impl IntoView {
    let frame = Frame::new(300.0);
    let comparison = Memo::new(move |_| Comparison::simulate(&playback.spec()));
    view! {
        <SvgFigure class="failure-detector" frame label=move || comparison.read().describe()>
            {move || comparison.read().draw(frame.get())}
        </SvgFigure>
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::failure_detector::{FailureDetector, LAB, params};
    use hb_sim::History;

    #[test]
    fn each_row_matches_a_run_of_that_detector() {
        let run = Run::scenario(&LAB, "compare").unwrap();
        for (kind, trace) in Comparison::simulate(&run).traces {
            let alone = History::<FailureDetector>::simulate(&run.with(params::DETECTOR, kind));
            assert_eq!(alone.last().trace(), &trace, "{kind:?}");
        }
    }

    #[test]
    fn summary_skips_faster_detectors_with_false_alarms() {
        let summary = summary(&Run::scenario(&LAB, "pause").unwrap());
        assert!(summary.contains("Cassandra"), "{summary}");
    }
}
