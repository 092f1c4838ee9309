//! The lower half of the scene: how long the server takes over all calls, and where the timeout cuts
//! that off.

use hb_diagram::scene::{Align, Canvas, Dot, Label, Mark, Point, Rect, Scene, Tone};
use hb_sim::Micros;
use hb_sim::prose::format_thousands;

use crate::timeouts::slow_call::SlowCall;
use crate::timeouts::stats::{BUCKET_COUNT, BUCKET_WIDTH, TAIL_THRESHOLD, format_percent};
use crate::timeouts::{Params, Stats};

/// The height of a bar with very few calls, which would otherwise be invisible.
const MIN_BAR_HEIGHT: f64 = 2.0;

/// Draws the chart, and marks the slow call on it once that is over.
pub(super) fn draw(
    scene: &mut Scene,
    canvas: Canvas,
    params: &Params,
    stats: &Stats,
    call: Option<&SlowCall>,
) {
    let plot = Plot::new(canvas, params.timeout);
    axis(scene, plot, stats);
    cutoff(scene, plot, params);
    // With hedging, a late first reply says little about how its call ends.
    if params.effective_hedge_delay().is_none() {
        late_replies(scene, plot, params, stats);
    }
    bars(scene, plot, params.timeout, stats);

    // A phone has enough to show when there is a second request.
    let has_room = canvas == Canvas::Wide || params.mitigation().is_none();
    if let Some(request) = call.and_then(|call| call.requests.first()).filter(|_| has_room) {
        let tone = if request.is_in_time() { Tone::Green } else { Tone::Red };
        let point = plot.on_axis(request.latency);
        scene.add("marker", Dot::new(point.offset(0.0, -10.0), 5.0, tone));

        // The label stays on its own side of the timeout's line.
        let line = plot.on_axis(params.timeout).x;
        let labels = [Align::Middle, Align::Start, Align::End]
            .map(|align| Label::new("this call", point.offset(0.0, -24.0), tone).align(align));
        let clear = labels
            .into_iter()
            .filter(|label| !(label.bounds().left..label.bounds().right).contains(&line));
        scene.add_first_that_fits("marker/label", clear);
    }
}

/// The area of the bars, and its horizontal scale.
#[derive(Clone, Copy)]
struct Plot {
    canvas: Canvas,
    bounds: Rect,
    /// The latency at the right edge.
    limit: Micros,
}

impl Plot {
    /// Creates a plot that zooms out as the timeout grows, so that some of the tail stays beyond it.
    fn new(canvas: Canvas, timeout: Micros) -> Self {
        let bounds =
            canvas.pick(Rect::new(10.0, 192.0, 316.0, 62.0), Rect::new(40.0, 266.0, 580.0, 108.0));
        let longest = Micros(BUCKET_WIDTH.0 * BUCKET_COUNT as u64);
        let limit = Micros(timeout.0 * 8 / 5).clamp(TAIL_THRESHOLD, longest);
        Self { canvas, bounds, limit }
    }

    /// Returns a latency's position on the baseline.
    fn on_axis(self, latency: Micros) -> Point {
        let across = latency.progress(Micros::ZERO, self.limit);
        Point::new(self.bounds.left + across * self.bounds.width(), self.bounds.bottom)
    }
}

fn axis(scene: &mut Scene, plot: Plot, stats: &Stats) {
    let baseline = [plot.on_axis(Micros::ZERO), plot.on_axis(plot.limit)];
    scene.add("axis", Mark::lines([baseline], Tone::Gray).width(1.0));

    let step = if plot.limit < Micros::from_millis(200) { 50 } else { 100 };
    let ticks = (0..).map(|index| Micros::from_millis(index * step));
    for tick in ticks.take_while(|tick| *tick <= plot.limit) {
        let anchor = plot.on_axis(tick).offset(0.0, 11.0);
        let labels = [Align::Middle, Align::Start, Align::End]
            .map(|align| Label::note(tick.to_string(), anchor).align(align));
        scene.add_first_that_fits(format!("tick/{}", tick.0), labels);
    }

    let title = match stats.calls {
        0 => "Time to reply".to_owned(),
        calls => format!("Time to reply, for all {} calls", format_thousands(calls)),
    };
    scene.add("axis/title", Label::note(title, plot.bounds.below(plot.canvas.pick(28.0, 32.0))));
}

fn cutoff(scene: &mut Scene, plot: Plot, params: &Params) {
    let foot = plot.on_axis(params.timeout);
    let top = Point::new(foot.x, plot.bounds.top);
    scene.add("timeout/line", Mark::lines([[foot, top.offset(0.0, -3.0)]], Tone::Ink).width(2.0));

    let text = format!("Timeout: {}", params.timeout);
    let labels = [Align::Middle, Align::Start, Align::End]
        .map(|align| Label::new(&text, top.offset(0.0, -12.0), Tone::Ink).align(align));
    scene.add_first_that_fits("timeout/label", labels);
}

/// Draws an arrow over the tail, with the share of first requests that are answered there.
fn late_replies(scene: &mut Scene, plot: Plot, params: &Params, stats: &Stats) {
    const MIN_ARROW_LENGTH: f64 = 20.0;

    let y = plot.bounds.top + plot.canvas.pick(21.0, 32.0);
    let start = Point::new(plot.on_axis(params.timeout).x, y);
    let end = Point::new(plot.bounds.right, y);
    if end.x - start.x >= MIN_ARROW_LENGTH {
        scene.add("late/arrow", Mark::lines([[start, end]], Tone::Red).with_arrowhead(start, end));
    }

    let share = format_percent(stats.late_responses, stats.calls);
    let text = match params.retries {
        _ if stats.calls == 0 => "too late".to_owned(),
        0 => format!("{share} too late"),
        _ => format!("{share} need a retry"),
    };
    let label = |corner: Point| {
        let anchor = corner.offset(-8.0, -plot.canvas.pick(10.0, 13.0));
        Label::new(&text, anchor, Tone::Red).align(Align::End).size(plot.canvas.pick(13.0, 16.0))
    };
    let fits_over_arrow = label(end).bounds().left > start.x;
    scene.add("late/share", label(if fits_over_arrow { end } else { start }));
}

/// Draws a bar for each bucket. The one that the timeout falls in has both colors.
fn bars(scene: &mut Scene, plot: Plot, timeout: Micros, stats: &Stats) {
    const GAP: f64 = 1.0;

    let buckets = &stats.first_latencies.buckets;
    let tallest = buckets.iter().copied().max().unwrap_or(0).max(1);
    let cutoff = plot.on_axis(timeout).x;

    for (index, &count) in (0..).zip(buckets).filter(|(_, count)| **count > 0) {
        let left = plot.on_axis(Micros(BUCKET_WIDTH.0 * index)).x;
        let right = plot.on_axis(Micros(BUCKET_WIDTH.0 * (index + 1))).x - GAP;
        let height = (plot.bounds.height() * count as f64 / tallest as f64).max(MIN_BAR_HEIGHT);

        let parts = [(left, right.min(cutoff), Tone::Green), (left.max(cutoff), right, Tone::Red)];
        for (left, right, tone) in parts.into_iter().filter(|(left, right, _)| left < right) {
            let foot = Point::new(left.midpoint(right), plot.bounds.bottom);
            let bar = Mark::lines([[foot, foot.offset(0.0, -height)]], tone).width(right - left);
            scene.add(format!("bar/{index}/{}", tone.id()), bar);
        }
    }
}
