//! The chart of product's blocked workers over time.

use hb_diagram::scene::{Align, Label, Mark, Point, Rect, Scene, Tone, Trend};
use hb_sim::Micros;

use super::state::State;
use super::{NORMALLY_BLOCKED, PROTECTION};
use crate::circuit_breaker::world::PRODUCT;

/// Adds the blocked workers so far, in front of the periods in which product's breaker was open.
pub(super) fn draw(scene: &mut Scene, state: &State<'_>, bounds: Rect) {
    let duration = state.snapshot.recording.setup.workload.duration;
    let history = state.blocked_history();
    let point = |&(at, blocked): &(Micros, u64)| {
        (at.progress(Micros::ZERO, duration), blocked as f64 / f64::from(PRODUCT.workers))
    };

    // The first of equal peaks keeps the label still.
    let peak = history.iter().rev().max_by_key(|(_, blocked)| blocked);
    let is_alarming = peak.is_some_and(|&(_, blocked)| blocked > NORMALLY_BLOCKED);
    let tone = if is_alarming { Tone::Red } else { Tone::Blue };
    let trend = Trend { bounds, points: history.iter().map(point).collect(), tone };
    let x = |at| trend.position(point(&(at, 0))).x;

    scene.add(
        "chart/title",
        Label::note("Blocked workers in product, over time", bounds.below(11.0)),
    );
    if let Some(peak) = peak.filter(|_| is_alarming) {
        let anchor = trend.position(point(peak)).offset(0.0, -9.0);
        let label = |align| Label::new(format!("peak: {}", peak.1), anchor, tone).align(align);
        scene.add_first_that_fits("chart/peak", [Align::Middle, Align::Start].map(label));
    }

    if let Some(left) = state.recovery.map(x) {
        let ends = [Point::new(left, bounds.top), Point::new(left, bounds.bottom)];
        let label = |align| {
            Label::new("delivery is back", ends[0].offset(0.0, -8.0), Tone::Green).align(align)
        };
        scene.add("chart/recovery", Mark::lines([ends], Tone::Green));
        scene.add_first_that_fits("chart/recovery/name", [Align::Middle, Align::Start].map(label));
    }

    let bands = state.open_periods(PRODUCT).into_iter().map(|period| {
        let [left, right] = period.map(x);
        Rect { left, right, ..bounds }
    });
    open_bands(scene, &bands.collect::<Vec<_>>());

    let ceiling = [0.0, 1.0].map(|across| trend.position((across, 1.0)));
    let limit = Label::note(format!("all {}", PRODUCT.workers), ceiling[0].offset(0.0, -9.0));
    scene.add("chart/limit", Mark::lines([ceiling], Tone::Gray).dashed());
    scene.add_first_that_fits("chart/limit/name", [limit.align(Align::Start)]);
    scene.add("chart", trend);
}

/// Shades each period in which the breaker was open, and names the first that has room.
fn open_bands(scene: &mut Scene, bands: &[Rect]) {
    let mut names = Vec::new();
    for (index, &band) in bands.iter().enumerate() {
        scene.add(format!("chart/open/{index}"), Mark::area(band, 0.0, PROTECTION));
        let labels =
            ["breaker open", "open"].map(|text| Label::new(text, band.center(), PROTECTION));
        names.extend(labels.into_iter().filter(|label| label.bounds().width() < band.width()));
    }
    scene.add_first_that_fits("chart/open", names);
}
