//! Time series under one cursor.
//!
//! Text is HTML and only the lines are SVG, stretched to fit, so a chart needs no measuring.

use hb_components::draw::drawing::{push_command, rectangle};
use hb_components::draw::scale::{Scale, nice_step};
use hb_components::draw::shape::{Shape, html, svg};
use hb_service_sim::{Change, FaultKind, Node, Scope, Stats};
use hb_sim::Micros;
use leptos::ev::{KeyboardEvent, PointerEvent};
use leptos::html::Div;
use leptos::prelude::*;

use super::{Source, percent_of};
use hb_service_lab::{Recording, format, to_millis};

/// The most round steps that a new y axis takes to reach the peak.
const AXIS_STEPS: f64 = 5.0;
/// How many times as high as the peak the y axis must be before it shrinks.
const MAX_HEADROOM: f64 = 4.0;
/// How many reporting intervals Page Up and Page Down move the cursor by.
const PAGE_INTERVALS: isize = 10;
/// The `buttons` of a pointer event while only a finger or the left mouse button is down.
const PRIMARY_BUTTON: u16 = 1;

/// Goodput, offered load, and errors, as clients see them.
pub const THROUGHPUT: ChartSpec =
    ChartSpec::new("Throughput", Unit::Rate, &[GOODPUT, OFFERED, FAILED]);
/// The p99 and p50 of successful requests. Show it with the errors.
pub const LATENCY: ChartSpec = ChartSpec::new(
    "Success latency",
    Unit::Millis,
    &[P99, Series::new("p50", Tone::Muted, |recording, index| latency(recording, index, 0.5))],
);
/// The requests waiting in all queues.
pub const QUEUE: ChartSpec = ChartSpec::new(
    "Queue depth",
    Unit::Count,
    &[Series::new("all queues", Tone::Waiting, |recording, index| {
        Some(overall(recording, index)?.queued.last as f64)
    })],
);
/// The fraction of requests that failed.
pub const ERRORS: ChartSpec = ChartSpec::new(
    "Error rate",
    Unit::Percent,
    &[Series::new("failed", Tone::Bad, |recording, index| overall(recording, index)?.error_rate())],
);

/// The 99th percentile of the latency of successes.
pub const P99: Series =
    Series::new("p99", Tone::Primary, |recording, index| latency(recording, index, 0.99));
/// Successes per second.
pub const GOODPUT: Series = Series::new("goodput", Tone::Good, |recording, index| {
    overall(recording, index).map(Stats::goodput)
});
/// New requests per second, excluding retries.
pub const OFFERED: Series = Series::new("offered", Tone::Muted, |recording, index| {
    overall(recording, index).map(Stats::offered)
});
/// Failures per second.
pub const FAILED: Series = Series::new("errors", Tone::Bad, |recording, index| {
    overall(recording, index).map(|stats| stats.rate(stats.failed()))
});

fn overall(recording: &Recording, index: usize) -> Option<&Stats> {
    recording.report.stats(Scope::Overall, index)
}

/// Returns a quantile of the latency of successes in one interval, in milliseconds.
fn latency(recording: &Recording, index: usize, quantile: f64) -> Option<f64> {
    overall(recording, index)?.latency.quantile(quantile).map(to_millis)
}

/// What a chart's values measure.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Unit {
    /// Events per second.
    Rate,
    /// Milliseconds.
    Millis,
    /// A number of things.
    Count,
    /// A fraction from 0 to 1.
    Percent,
}

impl Unit {
    #[expect(clippy::cast_possible_truncation, reason = "fractions of a microsecond aren't shown")]
    fn format(self, value: f64) -> String {
        match self {
            Self::Rate => format!("{}/s", format::number(value)),
            Self::Millis => format::duration(Micros((value * 1e3) as u64)),
            Self::Count => format::number(value),
            Self::Percent => format::percent(value),
        }
    }
}

/// A line's meaning, which sets its color and dash pattern.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Tone {
    /// The main measurement.
    Primary,
    /// Context for another line.
    Muted,
    /// Useful work.
    Good,
    /// Failures or waste.
    Bad,
    /// Queued work.
    Waiting,
    /// A capacity or threshold.
    Limit,
}

impl Tone {
    const fn name(self) -> &'static str {
        match self {
            Self::Primary => "primary",
            Self::Muted => "muted",
            Self::Good => "good",
            Self::Bad => "bad",
            Self::Waiting => "waiting",
            Self::Limit => "limit",
        }
    }
}

/// Returns the value in the interval with this index, or `None` to leave a gap.
pub type Measure = fn(&Recording, usize) -> Option<f64>;

/// One line of a chart.
#[derive(Clone, Copy, Debug)]
pub struct Series {
    label: &'static str,
    tone: Tone,
    measure: Measure,
}

impl Series {
    /// Creates a series with a short, lowercase label.
    pub const fn new(label: &'static str, tone: Tone, measure: Measure) -> Self {
        Self { label, tone, measure }
    }
}

/// What a chart shows. With several designs, it shows only its first series, once for each.
#[derive(Clone, Copy, Debug)]
pub struct ChartSpec {
    title: &'static str,
    unit: Unit,
    series: &'static [Series],
}

/// One series, measured on one design.
#[derive(Clone, Debug, PartialEq)]
struct Line {
    label: String,
    /// The value of `data-line`, which selects the color and the dash pattern.
    style: String,
    /// Each interval's end and value.
    points: Vec<(Micros, Option<f64>)>,
}

impl ChartSpec {
    /// Creates a chart whose series all have the same unit.
    pub const fn new(title: &'static str, unit: Unit, series: &'static [Series]) -> Self {
        Self { title, unit, series }
    }

    fn heading(self, designs: usize) -> String {
        match self.series {
            [first, _, ..] if designs > 1 => format!("{} ({})", self.title, first.label),
            _ => self.title.to_owned(),
        }
    }

    fn lines(self, recordings: &[Recording]) -> Vec<Line> {
        let line = |recording: &Recording, series: &Series, label: &str, style| {
            let value =
                |index| (series.measure)(recording, index).filter(|value| value.is_finite());
            let intervals = recording.report.intervals.iter().enumerate();
            Line {
                label: label.to_owned(),
                style,
                points: intervals.map(|(index, interval)| (interval.end, value(index))).collect(),
            }
        };

        match (recordings, self.series) {
            ([only], all) => all
                .iter()
                .map(|series| line(only, series, series.label, series.tone.name().to_owned()))
                .collect(),
            (all, [first, ..]) => all
                .iter()
                .zip(1..)
                .map(|(recording, number)| {
                    line(recording, first, &recording.setup.label, format!("design-{number}"))
                })
                .collect(),
            _ => Vec::new(),
        }
    }
}

impl Line {
    /// Formats the value of the last interval that has ended by `at`.
    fn reading(&self, at: Micros, unit: Unit) -> String {
        let latest = self.points.iter().rfind(|(end, _)| *end <= at);
        latest
            .and_then(|(_, value)| *value)
            .map_or_else(|| "none".to_owned(), |value| unit.format(value))
    }

    /// Returns path data in a 100 × 100 box, with a level step for an isolated value.
    fn path(&self, duration: Micros, top: f64) -> String {
        let mut path = String::new();
        let mut start = Micros::ZERO;
        let mut is_after_gap = true;

        for &(end, value) in &self.points {
            if let Some(value) = value {
                let y = 100.0 * (1.0 - value / top);
                if is_after_gap {
                    push_command(&mut path, 'M', &[percent_of(start, duration), y]);
                }
                push_command(&mut path, 'L', &[percent_of(end, duration), y]);
            }
            start = end;
            is_after_gap = value.is_none();
        }
        path
    }

    /// Draws a sample of the line, with its label and its value at `at`.
    fn legend_entry(&self, at: Micros, unit: Unit) -> Shape {
        let sample = svg! {
            <svg aria-hidden="true" viewBox="0 0 16 8">
                <path data-line={self.style.clone()} d="M0 4H16" />
            </svg>
        };
        html! {
            <li>
                {sample}
                <span>{self.label.clone()}</span>
                <b>{self.reading(at, unit)}</b>
            </li>
        }
    }
}

/// Returns the top of the y axis. It keeps its previous value while the data fits reasonably well,
/// so that dragging a slider moves the lines and not the axis.
fn axis_top(peak: f64, previous: Option<f64>) -> f64 {
    let peak = peak.max(1.0);
    let step = nice_step::<f64>(peak / AXIS_STEPS).max(1.0);
    let rounded_up = (peak / step).ceil() * step;

    previous.filter(|top| (peak..MAX_HEADROOM * peak).contains(top)).unwrap_or(rounded_up)
}

/// Draws charts that share a cursor. `open_trace` is called to trace a request at the cursor.
pub fn charts(
    source: Source,
    specs: &'static [ChartSpec],
    open_trace: Option<Callback<()>>,
) -> AnyView {
    let cards = specs
        .iter()
        .enumerate()
        .map(|(index, spec)| chart(source, *spec, open_trace.filter(|_| index == 0)));

    view! {
        <div
            class="metric-charts"
            class:is-seen=move || source.shows_future.get()
            class:is-playing=move || source.playing.get()
        >
            {cards.collect_view()}
        </div>
    }
    .into_any()
}

/// Says how long a reporting interval is, as in `250 ms intervals`.
fn interval_label(recording: &Recording) -> String {
    let Some(first) = recording.report.intervals.first() else {
        return String::new();
    };
    format!("{} intervals", format::duration(first.end.minus(first.start)))
}

/// Draws one chart with its title, legend, and axes.
fn chart(source: Source, spec: ChartSpec, open_trace: Option<Callback<()>>) -> AnyView {
    let lines = Memo::new(move |_| spec.lines(&source.recordings.get()));
    let top = Memo::new(move |previous: Option<&f64>| {
        let lines = lines.read();
        let values = lines.iter().flat_map(|line| &line.points).filter_map(|(_, value)| *value);
        axis_top(values.fold(0.0, f64::max), previous.copied())
    });

    let legend = move || {
        let entry = |line: &Line| line.legend_entry(source.at.get(), spec.unit);
        lines.with(|lines| lines.iter().map(entry).collect_view())
    };
    let readings = Signal::derive(move || {
        let at = source.at.get();
        let reading = |line: &Line| format!(", {} {}", line.label, line.reading(at, spec.unit));
        format::duration(at) + &lines.with(|lines| lines.iter().map(reading).collect::<String>())
    });
    let drawing = move || plot(source, lines, top);
    let middle = axis_caption(source, open_trace);

    view! {
        <div class="metric-chart">
            <div class="metric-title">
                <b>{move || spec.heading(source.recordings.get().len())}</b>
                <span>{move || format!("at {}", format::duration(source.at.get()))}</span>
            </div>
            <ul class="metric-legend">{legend}</ul>
            <div class="metric-area">
                <div class="metric-ticks" aria-hidden="true">
                    <span>{move || spec.unit.format(top.get())}</span>
                    <span>"0"</span>
                </div>
                {scrubber(source, spec.title, readings, drawing.into_any())}
            </div>
            <div class="metric-axis">
                <span>"0 s"</span>
                {middle}
                <span>{move || format::duration(source.duration())}</span>
            </div>
        </div>
    }
    .into_any()
}

/// Draws a chart's lines over its faults. `top` is the top of the y axis.
fn plot(source: Source, lines: Memo<Vec<Line>>, top: Memo<f64>) -> (Vec<AnyView>, Shape) {
    let path = |line: &Line| {
        let commands = line.path(source.duration(), top.get());
        svg! { <path data-line={line.style.clone()} d=commands /> }
    };

    // The first line is drawn last, so that it's in front.
    let drawing = svg! {
        <svg aria-hidden="true" viewBox="0 0 100 100" preserveAspectRatio="none">
            <path class="metric-fault" d={source.with_recording(fault_bands)} />
            {lines.with(|lines| lines.iter().rev().map(path).collect_view())}
        </svg>
    };
    (source.with_recording(flush_markers), drawing)
}

/// Renders the middle of the time axis: a button that opens a trace, or else the interval's length.
fn axis_caption(source: Source, open_trace: Option<Callback<()>>) -> AnyView {
    let Some(open_trace) = open_trace else {
        // A headline may count a whole second, so say what the readings cover.
        return view! { <span>{move || source.with_recording(interval_label)}</span> }.into_any();
    };

    let on_click = move |_| open_trace.run(());
    view! {
        <button type="button" class="needs-wasm" data-command="trace" on:click=on_click>
            {move || format!("Trace a request at {}", format::duration(source.at.get()))}
        </button>
    }
    .into_any()
}

/// Makes a drawing a slider that moves the cursor.
fn scrubber(
    source: Source,
    title: &'static str,
    readings: Signal<String>,
    drawing: AnyView,
) -> AnyView {
    let element = NodeRef::<Div>::new();
    let seek_to = move |x: f64| {
        if let Some(element) = element.get_untracked() {
            let rect = element.get_bounding_client_rect();
            let domain = (Micros::ZERO, untrack(|| source.duration()));
            let scale = Scale::linear(domain, (rect.left(), rect.right())).clamped();
            source.seek.run(scale.invert(x));
        }
    };

    let on_drag = move |event: PointerEvent| {
        // A mostly vertical move is the start of a scroll.
        if event.buttons() == PRIMARY_BUTTON && event.movement_x().abs() > event.movement_y().abs()
        {
            seek_to(f64::from(event.client_x()));
        }
    };

    let on_key = move |event: KeyboardEvent| {
        let target = untrack(|| {
            source.with_recording(|recording| key_target(&event.key(), recording, source.at.get()))
        });
        if let Some(at) = target {
            event.prevent_default();
            event.stop_propagation();
            source.seek.run(at);
        }
    };

    let position = move || percent_of(source.at.get(), source.duration());
    let transform = move || format!("translateX({:.2}%)", position());
    view! {
        <div
            class="metric-plot"
            node_ref=element
            role="slider"
            tabindex="0"
            aria-label=format!("{title} over time")
            aria-valuenow=move || format!("{:.0}", position())
            aria-valuetext=move || readings.get()
            on:click=move |event| seek_to(f64::from(event.client_x()))
            on:pointermove=on_drag
            on:keydown=on_key
        >
            {drawing}
            <div class="metric-cursor" style:transform=transform></div>
        </div>
    }
    .into_any()
}

/// Returns the end of the interval that a key moves the cursor to.
fn key_target(key: &str, recording: &Recording, at: Micros) -> Option<Micros> {
    let step = match key {
        "ArrowRight" | "ArrowUp" => 1,
        "ArrowLeft" | "ArrowDown" => -1,
        "PageUp" => PAGE_INTERVALS,
        "PageDown" => -PAGE_INTERVALS,
        "End" => isize::MAX,
        "Home" => isize::MIN,
        _ => return None,
    };

    let count = recording.completed(at).saturating_add_signed(step);
    let last = recording.report.intervals.iter().take(count).next_back();
    Some(last.map_or(Micros::ZERO, |interval| interval.end))
}

/// Marks each cache flush, which has no duration to shade.
fn flush_markers(recording: &Recording) -> Vec<AnyView> {
    let setup = &recording.setup;
    let flushes = setup.faults.iter().filter(|fault| fault.kind == FaultKind::Flush);
    flushes
        .map(|flush| {
            let style = format!("width:{:.2}%", percent_of(flush.at, setup.workload.duration));
            view! {
                <div class="metric-marker" style=style aria-hidden="true">
                    "flush"
                </div>
            }
            .into_any()
        })
        .collect()
}

/// Returns path data that covers the periods in which a fault is in effect. A fault that is there
/// from the start is part of the scenario, and would only tint the whole chart.
pub fn fault_bands(recording: &Recording) -> String {
    let events = &recording.report.events;
    let duration = recording.setup.workload.duration;
    let end_of = |node: Node, start, change| {
        let recovery = events
            .iter()
            .find(|event| event.at >= start && (event.node, event.change) == (node, change));
        recovery.map_or(duration, |event| event.at)
    };

    let mut path = String::new();
    for event in events.iter().filter(|event| event.at > Micros::ZERO) {
        if let Change::Fault(kind) = event.change
            && let Some(recovery) = kind.recovery()
        {
            let end = end_of(event.node, event.at, Change::Fault(recovery));
            let left = percent_of(event.at, duration);
            let right = percent_of(end, duration);
            path += &rectangle((left, 0.0), (right, 100.0));
        }
    }
    path
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn axis_holds_still_while_the_data_fits() {
        assert_eq!(axis_top(2_100.0, None), 2_500.0);
        assert_eq!(axis_top(1_000.0, Some(2_500.0)), 2_500.0);
        assert_eq!(axis_top(2_800.0, Some(2_500.0)), 3_000.0);
        assert_eq!(axis_top(0.0, Some(2_500.0)), 1.0);
    }

    #[test]
    fn missing_values_leave_a_gap() {
        let points = vec![(Micros(1), Some(1.0)), (Micros(2), None), (Micros(4), Some(2.0))];
        let line = Line { label: String::new(), style: String::new(), points };

        assert_eq!(line.path(Micros(4), 2.0), "M0.0 50.0L25.0 50.0M50.0 0.0L100.0 0.0");
        assert_eq!(line.reading(Micros(3), Unit::Count), "none");
    }
}
