//! The fraction of calls with no response yet, by elapsed time, for this client and for a baseline
//! that only waits.

use leptos::prelude::*;

use super::{ChartSpec, LEFT, MAX_LATENCY, TICK_SPACING, drag_line, latency_scale};
use crate::timeouts::stats::{BUCKET_WIDTH, Histogram, TAIL_THRESHOLD, format_percent};
use crate::timeouts::{Params, Stats, params};
use hb_components::draw::axis::format_time;
use hb_components::draw::chart::Chart;
use hb_components::draw::drawing::{circle, label, path};
use hb_components::draw::frame::Bounds;
use hb_components::draw::scale::{Numeric, Scale};
use hb_sim::Micros;

/// The tail latency chart, whose line sets the hedge delay.
pub const SPEC: ChartSpec = ChartSpec {
    handle: (params::HEDGE, "Hedge delay"),
    draw,
    alt_text,
    caption: "Fraction with no response yet, on a log scale. The dashed line is a single attempt \
              with no timeout. Dots mark 100 ms.",
};

fn draw(bounds: Bounds, params: &Params, stats: &Stats) -> Vec<AnyView> {
    let chart = Chart {
        x: latency_scale(bounds),
        y: Scale::log_with_zero((1e-5, 1.0), (bounds.height - 22.0, 54.0), 14.0),
    };
    // Each tick is one call in this many.
    let y_ticks = [1, 10, 100, 1_000, 10_000, 100_000]
        .map(|total: u64| (1.0 / total.to_f64(), format_percent(1, total)));

    let title = format!("Fraction of {} with no response yet", params.unit_name());
    let hedge_label = match params.effective_hedge_delay() {
        Some(hedge) => format!("hedge after {hedge}"),
        None if params.hedge_delay.is_none() => "no hedge".to_owned(),
        None => "no hedge: timed out".to_owned(),
    };

    let mut elements = vec![
        label("timeouts-head", (LEFT, 14.0), "start", title),
        chart.y_axis().tick_labels(y_ticks).render(),
        chart.x_axis().ticks(TICK_SPACING, format_time).render(),
    ];
    // The reader turns hedging off by dragging the line to zero.
    let line_at = params.hedge_delay.unwrap_or(Micros::ZERO);
    elements.extend(drag_line(bounds, line_at, chart.y.start(), hedge_label));
    if stats.pages > 0 {
        elements.extend(curves(chart, stats));
    }
    elements
}

/// The latencies that one curve shows, with its name and CSS classes.
struct Curve<'a> {
    histogram: &'a Histogram,
    name: &'static str,
    line_class: &'static str,
    label_class: &'static str,
}

/// Draws both curves, each with a label at its end and a dot at the latency quoted in the summary.
fn curves(chart: Chart<Micros>, stats: &Stats) -> Vec<AnyView> {
    let pending =
        |histogram: &Histogram, time| histogram.count_above(time).to_f64() / stats.pages.to_f64();
    let curves = [
        Curve {
            histogram: &stats.observed,
            name: "this client",
            line_class: "timeouts-latency",
            label_class: "timeouts-run",
        },
        Curve {
            histogram: &stats.baseline,
            name: "baseline",
            line_class: "timeouts-plain",
            label_class: "timeouts-name",
        },
    ];
    let ends = curves.each_ref().map(|curve| pending(curve.histogram, MAX_LATENCY));
    let labels = chart.label_positions(ends);

    let mut elements = Vec::new();
    for (curve, label_at) in curves.into_iter().zip(labels) {
        let Curve { histogram, name, line_class, label_class } = curve;
        let edges = chart.x.ticks_every(BUCKET_WIDTH).into_iter();
        let points = edges.map(|time| (time, pending(histogram, time)));
        let dot = chart.point(TAIL_THRESHOLD, pending(histogram, TAIL_THRESHOLD));
        elements.extend([
            path(line_class, chart.line(points)),
            path("timeouts-mark", circle(dot, 4.0)),
            label(label_class, label_at, "start", name),
        ]);
    }
    elements
}

/// Describes the values at the two dots.
pub fn alt_text(params: &Params, stats: &Stats) -> String {
    let pending =
        |histogram: &Histogram| format_percent(histogram.count_above(TAIL_THRESHOLD), stats.pages);
    let baseline = pending(&stats.baseline);
    let observed = pending(&stats.observed);

    let cost = match params.mitigation() {
        Some(_) => {
            format!(" Cost: {} more requests.", format_percent(stats.extra_requests, stats.calls))
        }
        None => String::new(),
    };

    format!(
        "At {TAIL_THRESHOLD} (the dots), {observed} of {} have no response, vs. a baseline of \
         {baseline}.{cost}",
        params.unit_name()
    )
}
