//! Draws a plot as SVG. All bars share one path, as do a curve's markers, so large plots stay cheap.

use leptos::prelude::*;

use super::layout::{LINE_HEIGHT, PlotLayout, bin_edges};
use super::plot_text::format_number;
use crate::draw::chart::{Chart, LineStyle, Series};
use crate::draw::drawing::{label, path, step_after};
use crate::draw::scale::Numeric;
use hb_sim::batch::{Curve, Marker, Plot};

/// Curves with more points than this are drawn without markers.
const MAX_MARKERS: usize = 60;
const COLOR_COUNT: u8 = 6;

/// Returns the plot's SVG elements, back to front.
pub(super) fn draw(plot: &Plot, layout: PlotLayout) -> Vec<AnyView> {
    let chart = layout.chart;
    let bars = plot
        .bins
        .iter()
        .map(|bin| chart.bar(bin_edges(plot, bin), bin.count.to_f64()));
    let curves = plot.curves.iter().zip((1..=COLOR_COUNT).cycle());
    let series: Vec<_> = curves
        .map(|(curve, color)| series(curve, color, layout.max_label_chars))
        .collect();
    let mut elements = vec![
        chart.y_axis().tick_labels(layout.y_ticks).render(),
        chart.x_axis().tick_labels(layout.x_ticks).render(),
        path("plot-bars", bars.collect()),
    ];
    elements.extend(chart.series(&series));
    let marks = plot
        .marks
        .iter()
        .filter(|mark| chart.x.map(mark.x).is_finite());
    elements.extend(
        marks
            .zip(1..)
            .flat_map(|(mark, row)| quantile(&chart, mark, row)),
    );
    elements
}

fn series(curve: &Curve, color: u8, max_label_chars: Option<usize>) -> Series {
    let finite = curve.points.iter().filter(|point| point.y.is_finite());
    let points = finite.clone().map(|point| (point.x, point.y));
    let band = finite.filter_map(|point| point.interval.map(|(low, high)| (point.x, low, high)));
    let (color, style) = if curve.theory {
        (0, LineStyle::Dashed)
    } else if curve.steps || curve.points.len() > MAX_MARKERS {
        (color, LineStyle::Solid)
    } else {
        (color, LineStyle::Markers)
    };
    Series {
        name: max_label_chars.map_or_else(String::new, |max| truncate(&curve.name, max)),
        color,
        style,
        points: if curve.steps {
            step_after(points)
        } else {
            points.collect()
        },
        band: band.collect(),
    }
}

/// Draws a vertical line at a quantile, over its confidence interval. The label goes in the given
/// row above the chart and extends toward the side with more space.
fn quantile(chart: &Chart, mark: &Marker, row: u32) -> [AnyView; 3] {
    let (x, y) = (chart.x.map(mark.x), LINE_HEIGHT * f64::from(row));
    let is_left = x < chart.x.start().midpoint(chart.x.end());
    let interval = mark.interval.map(|ends| chart.bar(ends, chart.y.max()));
    let line = chart.line([(mark.x, chart.y.min()), (mark.x, chart.y.max())]);
    let text = format!("{} {}", mark.name, format_number(mark.x));
    [
        path("band", interval.unwrap_or_default()),
        path("curve", line),
        label("", (x, y), if is_left { "start" } else { "end" }, text),
    ]
}

/// Truncates `name` to at most `max_chars` characters, including the ellipsis.
fn truncate(name: &str, max_chars: usize) -> String {
    if name.chars().count() <= max_chars {
        return name.to_owned();
    }
    let prefix: String = name.chars().take(max_chars.saturating_sub(1)).collect();
    format!("{prefix}…")
}

#[cfg(all(test, feature = "ssr"))]
mod tests {
    use super::*;
    use hb_sim::batch::{Bin, Point};

    fn render(plot: &Plot) -> String {
        draw(plot, PlotLayout::new(plot, 600.0, 200.0).unwrap()).to_html()
    }

    fn curves(points: &[(f64, f64)]) -> Plot {
        let points: Vec<Point> = points
            .iter()
            .map(|(x, y)| Point {
                x: *x,
                y: *y,
                ..Point::default()
            })
            .collect();
        let curve = |name: &str, theory| Curve {
            name: name.to_owned(),
            theory,
            points: points.clone(),
            ..Curve::default()
        };
        Plot {
            curves: vec![
                curve("measured", false),
                curve(
                    "a theory with a name that is much too long for the page",
                    true,
                ),
            ],
            ..Plot::default()
        }
    }

    #[test]
    fn scales_bars_by_count_and_labels_quantiles() {
        let bin = |from, count| Bin {
            from,
            to: from + 1.0,
            count,
            run: None,
        };
        let html = render(&Plot {
            integer_x: true,
            bins: vec![bin(0.0, 10), bin(1.0, 20), bin(2.0, 5)],
            marks: vec![Marker {
                name: "median".to_owned(),
                x: 1.0,
                ..Marker::default()
            }],
            ..Plot::default()
        });
        // The baseline is at 178, and the bars are 72.6, 145.3, and 36.3 high.
        let bars = "M26.0 105.4H212.7V178.0H26.0zM212.7 32.7H399.3V178.0H212.7zM399.3 141.7H586.0V178.0H399.3z";
        assert!(html.contains(bars), "{html}");
        assert!(html.contains(">median 1<"), "{html}");
    }

    #[test]
    fn dashes_theory_curves_and_truncates_long_names() {
        let html = render(&curves(&[(0.0, 0.0), (1.0, 1.0), (2.0, 4.0), (3.0, 9.0)]));
        for expected in [r#""curve""#, "curve-dashed", ">measured<", "…<"] {
            assert_eq!(html.matches(expected).count(), 1, "{expected}: {html}");
        }
    }

    #[test]
    fn tolerates_non_finite_values() {
        let mut plot = curves(&[
            (1.0, f64::NAN),
            (2.0, 1.0),
            (f64::INFINITY, 2.0),
            (3.0, 1e300),
        ]);
        plot.log_x = true;
        plot.curves[0].points[1].interval = Some((f64::NEG_INFINITY, f64::NAN));
        plot.marks = vec![Marker {
            x: -1.0,
            interval: Some((f64::NAN, 0.0)),
            ..Marker::default()
        }];
        let html = render(&plot);
        assert!(html.contains(">measured<"), "{html}");
        assert!(!html.contains("−1"), "the marker has no position: {html}");
    }
}
