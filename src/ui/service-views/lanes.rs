//! Parts for a lab's own diagram of lanes that share a time axis.

use hb_components::draw::chart::Chart;
use hb_components::draw::drawing::{label, path, rectangle};
use hb_service_sim::{Scope, Stats};
use hb_sim::Micros;
use leptos::prelude::*;

use hb_service_lab::Recording;

/// Returns path data for one bar per reporting interval that has ended by `at`.
pub fn bars(
    chart: &Chart<Micros>,
    recording: &Recording,
    scope: Scope,
    at: Micros,
    value: impl Fn(&Stats) -> f64,
) -> String {
    let report = &recording.report;
    let past = report.intervals.iter().zip(report.series(scope)).take(recording.completed(at));
    past.map(|(interval, stats)| ((interval.start, interval.end), value(stats)))
        .filter(|&(_, height)| height > 0.0)
        .map(|(period, height)| chart.bar(period, height))
        .collect()
}

/// Draws a row of swatches with its baseline at `y`. Each entry is an x position, class, and label.
pub fn legend(y: f64, entries: &[(f64, &'static str, &str)]) -> Vec<AnyView> {
    let entry = |&(x, class, text): &(f64, &'static str, &str)| {
        [
            path(class, rectangle((x, y - 9.0), (x + 10.0, y + 1.0))),
            label("tick-label", (x + 14.0, y), "start", text),
        ]
    };
    entries.iter().flat_map(entry).collect()
}
