//! Mean latency against load: the formula as a line, and the run as a draggable point.

use hb_components::controls::drag_handle::{DragHandle, DragRange};
use hb_components::diagrams::svg_figure::SvgFigure;
use hb_components::draw::axis::Axis;
use hb_components::draw::drawing::{label, path, polyline, rectangle};
use hb_components::draw::frame::{Bounds, Frame};
use hb_components::draw::scale::Scale;
use hb_components::player::playback::Player;
use hb_components::player::snapshot::current_snapshot;
use hb_service_sim::Scope;
use leptos::prelude::*;

use crate::backpressure::{Backpressure, Params, params, theory};
use hb_service_lab::format;

/// Higher loads, in percent, are drawn at the right edge.
const MAX_LOAD: f64 = 125.0;
/// Higher latencies are drawn at the top. Like the ticks, it's in [`time_unit`]s.
const MAX_LATENCY: f64 = 250.0;
/// Up to this load, in percent, the point's label has no room on its left, so it goes above.
const MAX_LOAD_LABELED_ABOVE: u32 = 45;

/// Returns the microseconds in a unit of the latency axis: 1 ms at the default capacity, and more
/// for a slower server, so that the curve keeps its shape.
fn time_unit(params: &Params) -> f64 {
    1e5 / f64::from(params.capacity)
}

/// Returns the scales of the load axis and the latency axis.
fn scales(bounds: Bounds) -> (Scale, Scale) {
    (
        Scale::linear((0.0, MAX_LOAD), (52.0, bounds.width - 14.0)).clamped(),
        Scale::linear((0.0, MAX_LATENCY), (bounds.height - 40.0, 28.0)).clamped(),
    )
}

/// Renders the plot. Dragging its point changes the load.
pub(super) fn curve(player: Player<Backpressure>) -> AnyView {
    let playback = player.playback;
    let frame = Frame::new(246.0);
    let snapshot = current_snapshot(player);
    let settings = Memo::new(move |_| snapshot.get().world.params.clone());
    let mean = Memo::new(move |_| {
        snapshot.with(|now| {
            let stats = now.world.recording().until(Scope::Overall, now.world.now());
            stats.latency.mean()
        })
    });

    let at = Signal::derive(move || {
        let (x, y) = scales(frame.get());
        // Until there is a response, the point rests on the axis, so that it can be dragged.
        let latency = mean.get().unwrap_or_default().0 as f64 / time_unit(&settings.get());
        (x.map(settings.get().load.into()), y.map(latency))
    });
    let drag_range = Signal::derive(move || {
        let (x, _) = scales(frame.get());
        DragRange { range: params::LOAD_RANGE, step: 1, stride: x.distance(1.0) }
    });

    let reading = move || {
        let latency = mean.get().map_or_else(|| "no responses yet".to_owned(), format::duration);
        format!("{}%: {latency}", settings.get().load)
    };
    let point_label = move || {
        let (x, y) = at.get();
        if settings.get().load > MAX_LOAD_LABELED_ABOVE {
            label("backpressure-value", (x - 14.0, y - 8.0), "end", reading())
        } else {
            label("backpressure-value", (x, y - 16.0), "start", reading())
        }
    };
    let description =
        move || format!("Mean latency rises steeply as load approaches 100%. At {}.", reading());

    view! {
        <SvgFigure
            frame
            class="backpressure"
            interactive=true
            label=description
            caption="Mean latency. The line is the formula for an unbounded queue, and the point \
            is this run."
        >
            <g>{move || background(&settings.get(), frame.get())}</g>
            <g>{point_label}</g>
            <DragHandle playback parameter=params::LOAD label="Load" drag_range at>
                <circle class="handle-mark" r="9" />
                <path class="handle-lines" d="M-2 -4L-5 0L-2 4M2 -4L5 0L2 4" />
            </DragHandle>
        </SvgFigure>
    }
    .into_any()
}

/// Draws the overload region, the axes, and the formula's line.
fn background(params: &Params, bounds: Bounds) -> Vec<AnyView> {
    let (x, y) = scales(bounds);
    let unit = time_unit(params);

    // The line is sampled every half percent, until it leaves the top of the plot.
    let loads = (0..200).map(|step| f64::from(step) / 2.0);
    let formula = loads.map_while(|load| {
        let latency = theory::mean_latency(params, load / 100.0)? / unit;
        (latency <= MAX_LATENCY).then(|| (x.map(load), y.map(latency)))
    });

    let capacity = x.map(100.0);
    vec![
        path("backpressure-overload", rectangle((capacity, y.end()), (x.end(), y.start()))),
        label("tick-label", (capacity.midpoint(x.end()), y.start() - 8.0), "middle", "overload"),
        Axis::grid(&y, (x.start(), x.end()))
            .tick_values([50.0, 100.0, 150.0, 200.0], |tick| format!("{:.0} ms", tick * unit / 1e3))
            .render(),
        Axis::bottom(&x, y.start())
            .tick_values([0.0, 20.0, 40.0, 60.0, 80.0, 100.0], |load| format!("{load}%"))
            .title("load")
            .render(),
        path("backpressure-formula", polyline(formula)),
    ]
}
