//! The lab's scene: n2 sends heartbeats to n1, above a chart of the silence between them.

mod chart;
mod moment;
#[cfg(test)]
mod tests;

use hb_diagram::scene::{
    Actor, Callout, Canvas, Fault, Icon, Label, Link, Mark, Pill, Point, Rect, Route, Scene, Stat,
    Timer, Tone,
};
use hb_sim::{History, Micros};

use self::chart::Chart;
use self::moment::{Moment, Truth};
use super::FailureDetector;
use super::trace::format_seconds;

/// The color of n2 and its heartbeats.
const SERVER: Tone = Tone::Purple;
/// The color of n1 and the silence that it measures.
const MONITOR: Tone = Tone::Blue;

/// Draws both nodes as of `at`, and the run so far.
pub fn draw(history: &History<FailureDetector>, at: Micros, canvas: Canvas) -> Scene {
    let moment = Moment::new(history, at);
    let size = canvas.pick(44.0, 68.0);
    let y = canvas.pick(28.0, 50.0);
    let server = Rect::around(Point::new(canvas.pick(50.0, 140.0), y), size, size);
    let monitor = Rect::around(Point::new(canvas.pick(266.0, 500.0), y), size, size);

    let mut scene = Scene::new(canvas, moment.description());
    add_server(&mut scene, &moment, server);
    add_monitor(&mut scene, &moment, monitor);
    add_link(&mut scene, &moment, Route::between(server.expanded(3.0), monitor), canvas);

    let chart = Chart::new(&moment, history.end(), canvas);
    chart.add_to(&mut scene);

    let center = Point::new(canvas.bounds().center().x, canvas.pick(116.0, 164.0));
    if let Some((text, gap)) = moment.callout() {
        let callout = Callout::new(&text, center, canvas.bounds().width());
        scene.add("callout", above(callout, chart.verdict_top(gap), canvas));
    } else {
        scene.add("rule", Label::note("Each heartbeat resets n1’s timer.", center));
    }
    scene
}

/// Returns the timeout, the false alarms so far, and the detection time.
pub fn stats(history: &History<FailureDetector>, at: Micros) -> Vec<Stat> {
    let moment = Moment::new(history, at);
    let seconds = |time: Option<Micros>| time.map_or("–".to_owned(), format_seconds);
    let alarms = moment.false_alarms().count();
    let alarm_tone = if alarms == 0 { Tone::Ink } else { Tone::Red };

    vec![
        Stat::new("Timeout", seconds(moment.gaps.last().map(|gap| gap.timeout())), Tone::Ink),
        Stat::new("False alarms", alarms.to_string(), alarm_tone),
        Stat::new("Detection time", seconds(moment.detection_time()), Tone::Ink),
    ]
}

/// Draws n2, with what it's really doing.
fn add_server(scene: &mut Scene, moment: &Moment<'_>, bounds: Rect) {
    let (fault, status, tone) = match moment.truth() {
        Truth::Running => (None, "Running", SERVER),
        Truth::Paused => (Some(Fault::Paused), "Paused", Tone::Gold),
        Truth::Crashed => (Some(Fault::Crashed), "Crashed", Tone::Gray),
    };
    scene.add("n2", Actor::new(Icon::Server, bounds, SERVER).fault(fault));
    scene.add("n2/name", Label::name("Server n2", bounds));
    scene.add("n2/status", Pill::status(status, bounds, tone));
}

/// Draws n1, with its timer and what it believes.
fn add_monitor(scene: &mut Scene, moment: &Moment<'_>, bounds: Rect) {
    scene.add("n1", Actor::new(Icon::Server, bounds, MONITOR));
    scene.add("n1/name", Label::name("Monitor n1", bounds));

    let belief = match (moment.is_suspected(), moment.truth()) {
        (false, _) => Pill::status("“n2 is alive”", bounds, MONITOR),
        (true, Truth::Crashed) => Pill::status("✓ “n2 is dead”", bounds, Tone::Green).filled(),
        (true, _) => Pill::status("✗ “n2 is dead”", bounds, Tone::Red).filled(),
    };
    scene.add("n1/belief", belief);

    let elapsed = moment.gaps.last().map_or(0.0, |gap| moment.now.progress(gap.from, gap.deadline));
    let radius = bounds.width() / 4.0;
    let center = bounds.right_center().offset(2.0 * radius, 0.0);
    scene.add("n1/timer", Timer { center, radius, remaining: 1.0 - elapsed, tone: MONITOR });
}

/// Draws what became of the latest heartbeat.
fn add_link(scene: &mut Scene, moment: &Moment<'_>, route: Route, canvas: Canvas) {
    let is_lost = moment.gaps.last().is_some_and(|gap| moment.losses_in(gap) > 0);
    let heart = route.point_at(0.5);
    let heart_radius = canvas.pick(11.0, 17.0);
    let caption = heart.offset(0.0, heart_radius + 12.0);

    if moment.truth() != Truth::Running {
        scene.add("link/idle", Link::idle(route));
        scene.add("link/label", Label::note("no heartbeats", heart.offset(0.0, 14.0)));
    } else if is_lost {
        scene.add("link/lost", Link::lost(route.until(0.75)));
        scene.add("link/heart", hearts([heart], heart_radius, Tone::Red));
        scene.add("link/label", Label::new("heartbeat lost", caption, Tone::Red));
    } else {
        let text = canvas.pick("“I’m alive”", "“I’m alive,” once a second");
        scene.add("link/arrow", Link::arrow(route, SERVER));
        scene.add("link/heart", hearts([heart], heart_radius, SERVER));
        scene.add("link/label", Label::new(text, caption, SERVER));
    }
}

/// Slides a callout sideways to be over `subject`, as far as the canvas allows, and points at it.
fn above(callout: Callout, subject: Point, canvas: Canvas) -> Callout {
    let bounds = callout.bounds();
    let reach = bounds.width() / 2.0 + 4.0;
    let x = subject.x.min(canvas.bounds().right - reach).max(reach);
    callout.centered_on(Point::new(x, bounds.center().y)).pointing_at(subject)
}

/// Draws a solid heart around each center.
fn hearts(centers: impl IntoIterator<Item = Point>, radius: f64, tone: Tone) -> Mark {
    // A mark has no fill, so the heart is nested outlines whose strokes overlap.
    const SCALES: [f64; 3] = [0.85, 0.55, 0.2];

    let outline = |center: Point, scale: f64| {
        let corner = |(x, y): (f64, f64)| {
            let point = center.offset(x * scale * radius, y * scale * radius);
            format!("{:.1} {:.1}", point.x, point.y)
        };
        let left = [(-1.9, -0.3), (-0.55, -1.45), (0.0, -0.45)].map(corner).join(" ");
        let right = [(0.55, -1.45), (1.9, -0.3), (0.0, 0.95)].map(corner).join(" ");
        format!("M{}C{left}C{right}Z", corner((0.0, 0.95)))
    };
    let outlines =
        centers.into_iter().flat_map(|center| SCALES.map(|scale| outline(center, scale)));
    Mark::path(outlines.collect(), tone).width(0.4 * radius)
}
