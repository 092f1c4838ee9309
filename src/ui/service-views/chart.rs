//! Time series under one cursor, which the reader can drag.
//!
//! Text is HTML and only the lines are SVG, stretched to fit, so a chart needs no measuring.

use hb_components::draw::drawing::rectangle;
use hb_components::draw::scale::{Scale, nice_step};
use hb_components::draw::shape::{Shape, html, svg};
use hb_lab_views::service::{ChartSpec, Line, Role, Unit, fault_periods, flush_times};
use hb_service_lab::{Recording, format};
use hb_sim::Micros;
use leptos::ev::{KeyboardEvent, PointerEvent};
use leptos::html::Div;
use leptos::prelude::*;

use super::{Source, percent_of};

/// The most round steps that a new y axis takes to reach the peak.
const AXIS_STEPS: f64 = 5.0;
/// How many times as high as the peak the y axis must be before it shrinks.
const MAX_HEADROOM: f64 = 4.0;
/// How many reporting intervals Page Up and Page Down move the cursor by.
const PAGE_INTERVALS: isize = 10;
/// The `buttons` of a pointer event while only a finger or the left mouse button is down.
const PRIMARY_BUTTON: u16 = 1;

/// Returns the value of `data-line`, which selects a line's color and dash pattern.
fn line_style(role: Role) -> String {
    let name = match role {
        Role::Primary => "primary",
        Role::Muted => "muted",
        Role::Good => "good",
        Role::Bad => "bad",
        Role::Waiting => "waiting",
        Role::Limit => "limit",
        Role::Design(index) => return format!("design-{}", index + 1),
    };
    name.to_owned()
}

/// Draws a sample of a line, with its label and its value at `at`.
fn legend_entry(line: &Line, at: Micros, unit: Unit) -> Shape {
    let sample = svg! {
        <svg aria-hidden="true" viewBox="0 0 16 8">
            <path data-line={line_style(line.role)} d="M0 4H16" />
        </svg>
    };
    html! {
        <li>
            {sample}
            <span>{line.label.clone()}</span>
            <b>{line.reading(at, unit)}</b>
        </li>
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
        let peak = lines.read().iter().map(Line::peak).fold(0.0, f64::max);
        axis_top(peak, previous.copied())
    });

    let legend = move || {
        let entry = |line: &Line| legend_entry(line, source.at.get(), spec.unit);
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
    let duration = source.duration();
    let top = top.get();
    let place = |at, value: f64| (percent_of(at, duration), 100.0 * (1.0 - value / top));
    let path = |line: &Line| {
        let commands = line.path_data(Micros::END, place);
        svg! { <path data-line={line_style(line.role)} d=commands /> }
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
    let duration = recording.setup.workload.duration;
    flush_times(recording)
        .map(|at| {
            let style = format!("width:{:.2}%", percent_of(at, duration));
            view! {
                <div class="metric-marker" style=style aria-hidden="true">
                    "flush"
                </div>
            }
            .into_any()
        })
        .collect()
}

/// Returns path data that covers the periods in which a fault is in effect.
fn fault_bands(recording: &Recording) -> String {
    let x = |at| percent_of(at, recording.setup.workload.duration);
    let periods = fault_periods(recording, Micros::END).into_iter();
    periods.map(|period| rectangle((x(period.start), 0.0), (x(period.end), 100.0))).collect()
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
}
