//! The lowest row of the scene: how long all calls take, and where the timeout cuts them off.

use hb_diagram::scene::{Align, Label, Mark, Point, Rect, Scene, Tone, text_width};
use hb_sim::Micros;

use super::layout::Layout;
use crate::timeouts::stats::{BUCKET_WIDTH, format_percent};
use crate::timeouts::{Params, Stats};

/// The height of a bar with very few calls, which would otherwise be invisible.
const MIN_BAR_HEIGHT: f64 = 2.0;

/// Draws the chart, and the timeout's line through every row.
pub(super) fn draw(scene: &mut Scene, layout: Layout, params: &Params, stats: &Stats) {
    axis(scene, layout);
    cutoff(scene, layout, params.timeout);
    late_replies(scene, layout, params, stats);
    bars(scene, layout, params.timeout, stats);
}

fn axis(scene: &mut Scene, layout: Layout) {
    let chart = layout.chart();
    let baseline = [Micros::ZERO, layout.limit].map(|time| layout.point(time, chart.bottom));
    scene.add("axis", Mark::lines([baseline], Tone::Gray).width(1.0));

    let title = Point::new(layout.server().center().x, chart.center().y);
    scene.add("chart/name", Label::new("All calls", title, Tone::Ink));

    let step =
        if layout.limit < Micros::from_millis(layout.canvas.pick(110, 200)) { 50 } else { 100 };
    let ticks = (0..).map(|index| Micros::from_millis(index * step));
    for tick in ticks.take_while(|tick| *tick <= layout.limit) {
        let label = Label::note(tick.to_string(), layout.point(tick, chart.bottom + 11.0));
        let align = if label.bounds().right > chart.right { Align::End } else { Align::Middle };
        scene.add_first_that_fits(format!("tick/{}", tick.0), [label.align(align)]);
    }
}

fn cutoff(scene: &mut Scene, layout: Layout, timeout: Micros) {
    let top = layout.point(timeout, layout.canvas.pick(26.0, 36.0));
    let foot = layout.point(timeout, layout.chart().bottom);
    scene.add("timeout/line", Mark::lines([[top, foot]], Tone::Ink).dashed());

    let label = Label::new(format!("Timeout: {timeout}"), top.offset(0.0, -10.0), Tone::Ink);
    let labels = [Align::Middle, Align::Start, Align::End]
        .map(|align| label.clone().size(layout.canvas.pick(13.0, 15.0)).align(align));
    scene.add_first_that_fits("timeout/label", labels);
}

/// Shades the tail, and gives the share of first requests that are answered there.
fn late_replies(scene: &mut Scene, layout: Layout, params: &Params, stats: &Stats) {
    let chart = layout.chart();
    let tail = Rect { left: layout.point(params.timeout, chart.top).x, ..chart };
    scene.add("late", Mark::area(tail, 0.0, Tone::Red));

    // With hedging, a late first reply says little about how its call ends.
    if params.effective_hedge_delay().is_some() {
        return;
    }
    let share = match stats.calls {
        0 => String::new(),
        calls => format_percent(stats.late_responses, calls),
    };
    let meaning = if params.retries == 0 { "too slow" } else { "need a retry" };

    let x = tail.center().x.min(chart.right - text_width(meaning) / 2.0);
    let center = Point::new(x, chart.center().y);
    let size = layout.canvas.pick(15.0, 20.0);
    scene.add(
        "late/share",
        Label::new(share, center.offset(0.0, -0.6 * size), Tone::Red).size(size),
    );
    scene.add("late/meaning", Label::new(meaning, center.offset(0.0, 8.0), Tone::Red));
}

/// Draws a bar for each bucket. The one that the timeout falls in has both colors.
fn bars(scene: &mut Scene, layout: Layout, timeout: Micros, stats: &Stats) {
    const GAP: f64 = 1.0;

    let chart = layout.chart();
    let x = |time| layout.point(time, chart.bottom).x;
    let buckets = &stats.first_latencies.buckets;
    let tallest = buckets.iter().copied().max().unwrap_or(0).max(1);
    let cutoff = x(timeout);

    for (index, &count) in (0..).zip(buckets).filter(|(_, count)| **count > 0) {
        let left = x(Micros(BUCKET_WIDTH.0 * index));
        let right = x(Micros(BUCKET_WIDTH.0 * (index + 1))) - GAP;
        let height = (chart.height() * count as f64 / tallest as f64).max(MIN_BAR_HEIGHT);

        let parts = [(left, right.min(cutoff), Tone::Green), (left.max(cutoff), right, Tone::Red)];
        for (left, right, tone) in parts.into_iter().filter(|(left, right, _)| left < right) {
            let foot = Point::new(left.midpoint(right), chart.bottom);
            let bar = Mark::lines([[foot, foot.offset(0.0, -height)]], tone).width(right - left);
            scene.add(format!("bar/{index}/{}", tone.id()), bar);
        }
    }
}
