//! A time series chart with uncertainty bands.

use leptos::prelude::*;

use crate::draw::axis::{WIDE_SPACING, format_time};
use crate::draw::chart::{Chart, Series};
use crate::draw::drawing::path;
use crate::draw::frame::{Frame, Framed};
use crate::draw::overlay::view_box;
use crate::draw::playhead::Playhead;
use crate::draw::scale::{Scale, TimeScale};
use crate::player::playback::Playback;
use crate::reactive::shared::Shared;
use hb_sim::Micros;
use hb_theory::time::format_signed_duration;

/// The chart's minimum height, in SVG units.
const HEIGHT: f64 = 190.0;
/// The minimum distance between ticks on the y axis, in SVG units.
const Y_TICK_SPACING: f64 = 30.0;
/// The least that the y axis covers, in microseconds. It includes zero, and gives a flat chart some
/// height.
const MIN_DOMAIN: (i64, i64) = (0, 10);

// The margins around the plot, in SVG units.
const TOP_MARGIN: f64 = 12.0;
const BOTTOM_MARGIN: f64 = 26.0;
const LEFT_MARGIN: f64 = 62.0;
const RIGHT_MARGIN: f64 = 28.0;

/// A chart of durations over the course of the run.
#[component]
pub fn LineChart(
    /// The playback state.
    playback: Playback,
    /// The series to plot.
    series: Memo<Shared<Vec<Series<Micros, i64>>>>,
    /// A description of the chart for screen readers.
    #[prop(into)]
    label: Signal<String>,
) -> impl IntoView {
    let frame = Frame::new(HEIGHT);
    let width = frame.width();
    let scale = Memo::new(move |_| {
        let end = playback.history_handle.with(|history| history.end);
        Scale::linear((Micros::ZERO, end), (LEFT_MARGIN, width.get() - RIGHT_MARGIN))
    });

    view! {
        <Framed frame class="chart-frame">
            <svg
                translate="no"
                class="chart"
                role="img"
                aria-label=label
                viewBox=view_box(frame.size())
            >
                {move || series.with(|series| draw(series, scale.get(), frame.get().height))}
            </svg>
            <Playhead playback scale width />
        </Framed>
    }
}

/// Draws the axes, the zero line, and the series.
fn draw(series: &[Series<Micros, i64>], x: TimeScale, height: f64) -> Vec<AnyView> {
    let values = series.iter().flat_map(|series| {
        let band = series.band.iter().flat_map(|&(_, low, high)| [low, high]);
        band.chain(series.points.iter().map(|&(_, value)| value))
    });
    let domain = values.fold(MIN_DOMAIN, |(min, max), value| (value.min(min), value.max(max)));
    let y = Scale::linear(domain, (height - BOTTOM_MARGIN, TOP_MARGIN));
    let chart = Chart { x, y };

    let mut elements = vec![
        chart.y_axis().ticks(Y_TICK_SPACING, format_signed_duration).render(),
        chart.x_axis().ticks(WIDE_SPACING, format_time).render(),
        path("axis", chart.horizontal_line(0)),
    ];
    elements.extend(chart.series(series));
    elements
}
