//! The lab's scene: a producer's requests wait in a queue for a server, which responds to each.

mod layout;
mod state;
#[cfg(test)]
mod tests;
mod wording;

use hb_diagram::scene::{
    Actor, Align, Callout, Canvas, Dot, Icon, Label, Link, Mark, Pill, Point, Scene, Stat, Tone,
    Trend,
};
use hb_service_sim::Scope;
use hb_service_views::format;
use hb_service_views::scene::{Stage, Stream};
use hb_sim::{History, Micros, capitalize};

use self::layout::Layout;
use self::state::State;
use self::wording::Subject;
use super::Backpressure;
use super::world::{LATENCY_TARGET, served_in_time};

/// The color of the producer's credits.
const CREDIT: Tone = Tone::Gold;
/// The server's number in actions.
const SERVER_NODE: u16 = 1;

/// Draws the system at `at`, above the history of its queue.
pub fn draw(history: &History<Backpressure>, at: Micros, canvas: Canvas) -> Scene {
    let Some(state) = State::read(history.last(), at.min(history.end())) else {
        return Scene::new(canvas, "These settings can’t be simulated.");
    };
    let mut painter = Painter {
        scene: Scene::new(canvas, wording::description(&state)),
        layout: Layout::new(canvas, &state),
        state,
    };

    painter.producer();
    painter.server();
    painter.credits();
    painter.responses();
    painter.rejections();
    if painter.state.snapshot.is_traced() {
        painter.requests();
    } else {
        painter.streams();
    }
    painter.chart();
    painter.callout();
    painter.scene
}

/// Returns what has become of the requests so far.
pub fn stats(history: &History<Backpressure>, at: Micros) -> Vec<Stat> {
    let totals = history.last().recording().until(Scope::Overall, at.min(history.end()));
    let in_time = served_in_time(&totals);
    let stat = |label, count: u64, tone| {
        Stat::new(label, format::number(count as f64), if count > 0 { tone } else { Tone::Ink })
    };
    vec![
        stat("Served within 1 s", in_time, Tone::Green),
        stat("Served late", totals.succeeded.saturating_sub(in_time), Tone::Red),
        stat("Rejected", totals.failed(), Tone::Red),
    ]
}

/// Adds the parts of one moment to a scene.
struct Painter<'a> {
    scene: Scene,
    layout: Layout,
    state: State<'a>,
}

impl Painter<'_> {
    /// Adds the producer and its wire.
    fn producer(&mut self) {
        let Self { scene, layout, state } = self;
        let bounds = layout.producer;
        scene.add("producer", Actor::new(Icon::Person, bounds, Tone::Purple));
        scene.add("producer/name", Label::name("Producer", bounds));
        scene.add("requests", Link::wire(layout.requests()));

        let verb = if state.params.credits.is_some() { "wants" } else { "sends" };
        let rate = format!("{verb} {}", wording::rate(state.params.rate(100)));
        scene.add("producer/rate", Label::note(rate, bounds.below(27.0)));

        if layout.canvas == Canvas::Wide && state.params.credits.is_none() {
            let anchor = layout.requests().point_at(0.5).offset(0.0, -20.0);
            scene.add("requests/name", Label::note("requests", anchor));
        }
    }

    /// Adds the producer's credits, with a barrier on its wire while it has none.
    fn credits(&mut self) {
        let Self { scene, layout, state } = self;
        let Some(left) = state.credits_left() else { return };
        let bounds = layout.producer;
        let text = if left == 1 { "1 credit".to_owned() } else { format!("{left} credits") };
        let text = text + layout.canvas.pick("", " left");
        let pill = Pill::new(text, Point::new(bounds.center().x + 3.0, layout.status_y()), CREDIT);
        scene.add("credits", if left == 0 { pill.filled() } else { pill });

        let barrier = bounds.right_center().offset(9.0, 0.0);
        if left == 0 {
            let reach = 0.3 * bounds.height();
            let ends = [barrier.offset(0.0, -reach), barrier.offset(0.0, reach)];
            scene.add("barrier", Mark::lines([ends], CREDIT).width(5.0));
        }
        if state.is_held_back {
            let text = format!("sends {}", wording::rate(state.sending_rate().round()));
            let label = Label::new(text, barrier.offset(8.0, -layout.dot_radius() - 9.0), CREDIT);
            scene.add_first_that_fits("sending-rate", [label.align(Align::Start)]);
        }
    }

    /// Adds the server and its queue.
    fn server(&mut self) {
        let Self { scene, layout, state } = self;
        let station = &layout.station;
        station.draw(scene, &state.server, state.is_backed_up());
        scene.add("server/target", station.target(SERVER_NODE, "the server"));

        if let Some(word) = state.server.condition().map(capitalize) {
            let label = |text| Label::new(text, station.server.below(11.0), Tone::Red);
            scene.add_first_that_fits("server/name", [format!("{word} server"), word].map(label));
        } else {
            scene.add("server/name", Label::name("Server", station.server));
        }
        let limit = layout.canvas.pick("up to", "handles up to");
        let rate = format!("{limit} {}", wording::rate(state.service_rate()));
        scene.add("server/rate", Label::note(rate, station.server.below(27.0)));

        let anchor = Point::new(station.queue.right, station.queue.top - 12.0);
        let label = Label::new(wording::queue(state), anchor, Tone::Ink);
        scene.add_first_that_fits("queue/name", [label.align(Align::End)]);
    }

    /// Adds the way back to the producer, labeled with how long the latest responses took.
    fn responses(&mut self) {
        let route = self.layout.responses();
        let Some(latency) = self.state.latency.filter(|_| self.state.server.fault().is_none())
        else {
            return self.scene.add("responses", Link::idle(route));
        };

        let tone = latency_tone(latency);
        self.scene.add("responses", Link::dashed_arrow(route, tone));
        let text = wording::response(latency);
        self.scene.add("latency", Pill::new(text, route.point_at(0.5), tone).filled());
    }

    /// Adds the way out for rejected requests, once there are any.
    fn rejections(&mut self) {
        let rejected = self.state.totals.failed();
        if rejected == 0 {
            return;
        }
        let route = self.layout.rejections();
        self.scene.add("rejections", Link::dashed_arrow(route, Tone::Red));

        let text = format!("✗ {} rejected", format::number(rejected as f64));
        let anchor = Point::new(route.point_at(1.0).x, self.layout.status_y());
        let centered = Pill::new(&text, anchor, Tone::Red);
        let shifted = Pill::new(&text, anchor.offset(-12.0, 0.0), Tone::Red).align(Align::Start);
        self.scene.add_first_that_fits("rejected", [centered, shifted]);
    }

    /// Adds each traced request that is arriving, returning, or falling away.
    fn requests(&mut self) {
        let Self { scene, layout, state } = self;
        for attempt in &state.server.attempts {
            let (center, tone) = match attempt.stage {
                Stage::Traveling(progress) => {
                    // A request can't set out before it has a credit, so it waits at the producer.
                    let progress = if state.credits_left() == Some(0) { 0.0 } else { progress };
                    (layout.requests().point_at(progress), Tone::Blue)
                }
                Stage::Succeeded(progress) => {
                    let latency =
                        attempt.span.finished.unwrap_or_default().minus(attempt.span.start);
                    (layout.responses().point_at(progress), latency_tone(latency))
                }
                Stage::Failed(_, progress) => (layout.rejections().point_at(progress), Tone::Red),
                Stage::Queued | Stage::Serving(_) => continue,
            };
            scene.add(&attempt.key, Dot::new(center, layout.dot_radius(), tone).moving());
        }
    }

    /// Adds dots in proportion to the latest rates, for a run that is too large to trace.
    fn streams(&mut self) {
        let Self { scene, layout, state } = self;
        let Some(stats) = state.snapshot.latest(Scope::Overall) else { return };
        let response_tone = state.latency.map_or(Tone::Green, latency_tone);

        // A wire is full at the highest load, which is twice the capacity.
        for (key, route, count, tone) in [
            ("requests", layout.requests(), stats.started, Tone::Blue),
            ("responses", layout.responses(), stats.succeeded, response_tone),
            ("rejections", layout.rejections(), stats.failed(), Tone::Red),
        ] {
            let density = stats.rate(count) / f64::from(2 * state.params.capacity);
            let stream = Stream { route, density, radius: layout.dot_radius(), tone };
            stream.draw(scene, key, &state.snapshot);
        }
    }

    /// Adds a chart of the queue's length so far.
    fn chart(&mut self) {
        let Self { scene, layout, state } = self;
        let bounds = layout.chart();
        let duration = state.params.length.0 as f64;
        // The least scale keeps a queue that does no harm from looking tall.
        let scale = state.longest_queue().max(2 * u64::from(state.params.capacity)) as f64;

        let past = state.queue_lengths().take_while(|(end, _)| *end <= state.snapshot.at);
        let points = past.map(|(end, length)| (end.0 as f64 / duration, length as f64 / scale));
        let tone = if state.is_backed_up() { Tone::Red } else { Tone::Blue };
        let trend =
            Trend { bounds, points: [(0.0, 0.0)].into_iter().chain(points).collect(), tone };

        let title = Label::note("Queue length over time", bounds.below(11.0));
        scene.add("chart/title", title);
        if let Some(&latest) = trend.points.last() {
            let tip = trend.position(latest);
            let text = format!("{} waiting", format::number(state.server.queued as f64));
            let label = |align| Label::new(&text, tip.offset(0.0, -12.0), tone).align(align);
            scene.add("chart/tip", Dot::new(tip, 4.0, tone));
            scene.add_first_that_fits(
                "chart/length",
                [Align::Middle, Align::End, Align::Start].map(label),
            );
        }
        scene.add("chart", trend);
    }

    fn callout(&mut self) {
        let Some((text, subject)) = wording::explanation(&self.state) else { return };
        let width = self.layout.canvas.bounds().width() - 4.0;
        let mut callout = Callout::new(text, self.layout.callout(), width);

        // The pointer would cross the count of rejected requests.
        if subject == Subject::Queue && self.state.totals.failed() == 0 {
            callout = callout.pointing_at(self.layout.station.queue.below(2.0));
        }
        self.scene.add("callout", callout);
    }
}

/// Agrees with [`served_in_time`], whose histogram counts a response right on the target as late.
fn is_late(latency: Micros) -> bool {
    latency >= LATENCY_TARGET
}

fn latency_tone(latency: Micros) -> Tone {
    if is_late(latency) { Tone::Red } else { Tone::Green }
}
