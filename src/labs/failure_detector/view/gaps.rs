//! A timeline strip of heartbeats, above a chart with one bar per gap between arrivals. The bar for
//! the crash starts like any other, and a single deadline line has to tell them apart.

use leptos::prelude::*;

use super::{DetectorPlayer, LEFT, RIGHT, TICK_SPACING, timeout_handle, wait_scale};
use crate::failure_detector::params::LAST_SEQ;
use crate::failure_detector::trace::{format_alarms, format_seconds};
use crate::failure_detector::{DetectorTrace, FailureDetector, Gap};
use hb_kit::diagrams::svg_figure::SvgFigure;
use hb_kit::draw::axis::{Axis, format_time};
use hb_kit::draw::scale::{Scale, TimeScale};
use hb_kit::draw::shape::svg;
use hb_sim::Micros;

/// The y coordinate of the strip's center.
const STRIP_Y: f64 = 25.0;
/// The y coordinates of the first bar, the last bar before the crash, and the crash's bar.
const TOP: f64 = 68.0;
const BOTTOM: f64 = 206.0;
const CRASH_Y: f64 = 218.0;
const AXIS_Y: f64 = 246.0;
/// Maps a heartbeat's sequence number to the bar that starts with it.
const ROWS: Scale<u64> = Scale::linear((0, LAST_SEQ), (TOP, BOTTOM));

/// Everything drawn up to a point in time. All strings except `crash_label` are SVG path data.
#[derive(Clone, Debug, Default, PartialEq)]
struct ChartData {
    /// One tick in the strip per arrival.
    heartbeats: String,
    /// The gaps, for as long as n1 has waited.
    bars: String,
    /// The parts of gaps that overran the deadline, in both the bars and the strip, and a cross per
    /// false alarm.
    overruns: String,
    crosses: String,
    /// The period when n2 had crashed but wasn't suspected.
    undetected: String,
    /// The period when n2 had crashed and was suspected.
    detected: String,
    /// The line that traces n1's timeout from bar to bar.
    deadline_line: String,
    /// The current timeout.
    wait: Micros,
    false_alarms: u64,
    /// The label under the last bar.
    crash_label: String,
}

/// The chart's time scales.
struct Scales {
    /// The strip's scale, which spans the whole run.
    run: TimeScale,
    /// The bars' scale.
    gaps: TimeScale,
}

impl ChartData {
    fn at(world: &FailureDetector, now: Micros) -> Self {
        let (trace, gaps) = (world.trace(), wait_scale(world.params()));
        let end = trace.crash_time.plus(gaps.max());
        let run = Scale::linear((Micros::ZERO, end), (LEFT, RIGHT)).clamped();
        let scales = Scales { run, gaps };
        let mut chart = Self {
            wait: trace.gaps.first().map_or(Micros::ZERO, Gap::timeout),
            ..Self::default()
        };
        chart.deadline_line = format!("M{:.1} {}", gaps.map(chart.wait), TOP - 5.0);
        for gap in trace.gaps.iter().take_while(|gap| gap.from <= now) {
            chart.add_gap(&scales, trace, gap, now);
        }
        chart.deadline_line.push_str(&format!("V{}", CRASH_Y + 8.0));
        if now >= trace.crash_time {
            chart.add_crash(&scales, trace, now);
        }
        chart
    }

    fn add_gap(&mut self, scales: &Scales, trace: &DetectorTrace, gap: &Gap, now: Micros) {
        let is_last = gap.until == Micros::END;
        let y = if is_last { CRASH_Y } else { ROWS.map(gap.seq) };
        let x = |at: Micros| scales.gaps.map(at.minus(gap.from));
        let (end, deadline_x) = (gap.until.min(now), x(gap.deadline));
        self.wait = gap.timeout();
        self.deadline_line
            .push_str(&format!("V{:.1}H{deadline_x:.1}", ROWS.map(gap.seq) - 1.0));
        self.heartbeats.push_str(&format!(
            "M{:.1} {}v12",
            scales.run.map(gap.from),
            STRIP_Y - 6.0
        ));
        self.bars.push_str(&horizontal_line(LEFT, x(end), y));
        if trace.is_false_alarm(gap) && gap.deadline <= now {
            let end = if is_last {
                end.min(trace.crash_time)
            } else {
                end
            };
            let (from, to) = (scales.run.map(gap.deadline), scales.run.map(end));
            self.false_alarms += 1;
            self.overruns
                .push_str(&horizontal_line(deadline_x, x(end), y));
            self.overruns
                .push_str(&horizontal_line(from, to.max(from + 2.0), STRIP_Y + 9.0));
            self.crosses.push_str(&format!(
                "M{:.1} {:.1}l6 6m0 -6l-6 6",
                x(end) + 3.0,
                y - 3.0
            ));
        }
    }

    fn add_crash(&mut self, scales: &Scales, trace: &DetectorTrace, now: Micros) {
        let x = |at: Micros| scales.gaps.map(at.minus(trace.final_gap().from));
        let in_strip = |at| scales.run.map(at);
        let detection_time = trace.detection_time();
        let detected_at = trace.crash_time.plus(detection_time);
        let end = detected_at.min(now);
        self.undetected = horizontal_line(x(trace.crash_time), x(end), CRASH_Y)
            + &horizontal_line(in_strip(trace.crash_time), in_strip(end), STRIP_Y);
        if now < detected_at {
            "n2 crashed".clone_into(&mut self.crash_label);
            return;
        }
        self.detected = horizontal_line(x(detected_at), RIGHT, CRASH_Y)
            + &horizontal_line(in_strip(detected_at), RIGHT, STRIP_Y);
        self.crash_label = format!(
            "n2 crashed: undetected for {}",
            format_seconds(detection_time)
        );
    }

    /// Returns the chart's accessible description.
    fn describe(&self) -> String {
        format!(
            "Bar chart of the gaps between heartbeats. n1 waits {}, which causes {}. {}",
            format_seconds(self.wait),
            format_alarms(self.false_alarms),
            self.crash_label
        )
    }
}

fn horizontal_line(from: f64, to: f64, y: f64) -> String {
    format!("M{from:.1} {y:.1}H{to:.1}")
}

/// The heartbeat gap chart.
#[component]
pub fn GapChart(
    /// The player for the current run.
    player: DetectorPlayer,
) -> impl IntoView {
    let playback = player.playback;
    let chart = Memo::new(move |_| {
        player
            .history
            .with(|history| ChartData::at(history.last(), playback.at()))
    });
    let scale = Memo::new(move |_| {
        player
            .history
            .with(|history| wait_scale(history.last().params()))
    });
    let handle_position = move || {
        (
            scale.get().map(chart.with(|chart| chart.wait)),
            BOTTOM - 12.0,
        )
    };
    let path = move |class: &'static str, select: fn(&ChartData) -> &String| {
        view! { <path class=class d=move || chart.with(|chart| select(chart).clone()) /> }
    };
    let text = move |class: &'static str, (x, y): (f64, f64), content: fn(&ChartData) -> String| {
        svg! { <text class=class x=x y=y>{move || chart.with(content)}</text> }
    };
    let time_labels = [0, 20, 40].map(|second| {
        svg! { <text class="tick-label" x={LEFT - 4.0} y={ROWS.map(second) + 4.0} text-anchor="end">{format!("at {second} s")}</text> }
    });
    view! {
        <SvgFigure class="failure-detector" height={AXIS_Y + 38.0} interactive=true label=move || chart.with(ChartData::describe)>
            <text class="tick-label" x=LEFT y="12">"one minute of n2’s heartbeats arriving at n1"</text>
            {time_labels.collect_view()}
            <text class="tick-label" x=LEFT - 4.0 y=CRASH_Y + 4.0 text-anchor="end">"last"</text>
            {move || Axis::bottom(&scale.get(), AXIS_Y).ticks(TICK_SPACING, format_time).title("each bar: the gap after a heartbeat").render()}
            {path("failure-detector-bars", |chart| &chart.heartbeats)}
            {path("failure-detector-bars", |chart| &chart.bars)}
            {path("failure-detector-over-threshold", |chart| &chart.overruns)}
            {path("failure-detector-crosses", |chart| &chart.crosses)}
            {path("failure-detector-undetected", |chart| &chart.undetected)}
            {path("failure-detector-detected", |chart| &chart.detected)}
            {path("failure-detector-line", |chart| &chart.deadline_line)}
            {text("failure-detector-wait", (LEFT, TOP - 11.0), |chart| format!("n1 waits {}", format_seconds(chart.wait)))}
            {text("failure-detector-alarms", (RIGHT, TOP - 11.0), |chart| match chart.false_alarms {
                0 => String::new(),
                count => format!("× {}", format_alarms(count)),
            })}
            {text("failure-detector-verdict", (LEFT, CRASH_Y + 21.0), |chart| chart.crash_label.clone())}
            {timeout_handle(playback, Signal::derive(handle_position))}
        </SvgFigure>
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::failure_detector::LAB;
    use hb_sim::{History, Run};

    #[test]
    fn shows_only_events_up_to_cursor() {
        let run = Run::scenario(&LAB, "pause").unwrap();
        let history = History::<FailureDetector>::simulate(&run);
        let early = ChartData::at(history.last(), Micros::from_secs(33));
        assert!(early.crosses.is_empty() && early.crash_label.is_empty());
        let description = ChartData::at(history.last(), history.end()).describe();
        assert!(
            description.contains("1 false alarm. n2 crashed: undetected for 3.1"),
            "{description}"
        );
    }
}
