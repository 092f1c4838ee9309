//! The upper half of the scene: the client, the server, and the requests and replies of one call.

use hb_diagram::scene::{
    Actor, Canvas, Dot, Icon, Label, Link, Pill, Point, Rect, Route, Scene, Timer, Tone,
};
use hb_sim::Micros;

use super::wording;
use crate::timeouts::Params;
use crate::timeouts::slow_call::{Purpose, Request, SlowCall};

/// The share of a request's latency that it, and then its reply, is drawn in transit.
const TRANSIT_SHARE: f64 = 0.15;

/// Draws `call` as it is `now`, which counts from its start.
pub(super) fn draw(
    scene: &mut Scene,
    canvas: Canvas,
    params: &Params,
    call: Option<&SlowCall>,
    now: Micros,
) {
    let layout = Layout {
        canvas,
        has_second_request: params.mitigation().is_some(),
        has_replica: params.effective_hedge_delay().is_some(),
    };
    actors(scene, layout);

    let Some(call) = call else { return };
    let sent: Vec<Request> =
        call.requests.iter().copied().filter(|request| request.sent <= now).collect();
    let Some((first, further)) = sent.split_first() else { return };
    let latest = further.last().unwrap_or(first);
    client_state(scene, layout, params, call, *latest, now);

    // Of several further requests, there is room for only the one that matters.
    let winner = call.winner().filter(|winner| further.contains(winner));
    let shown = [*first].into_iter().chain(winner.or(further.last().copied()));
    for (row, request) in shown.enumerate() {
        exchange(scene, layout, call, row, request, now);
    }
}

fn actors(scene: &mut Scene, layout: Layout) {
    let client = layout.client();
    scene.add("client", Actor::new(Icon::Person, client, Tone::Blue));
    scene.add("client/name", Label::name("Client", client));

    let servers = if layout.has_replica { &["Server", "Replica"][..] } else { &["Server"] };
    for (row, name) in servers.iter().enumerate() {
        let bounds = layout.server(row);
        scene.add(name, Actor::new(Icon::Server, bounds, Tone::Purple));
        scene.add(format!("{name}/name"), Label::name(*name, bounds));
    }
}

/// Draws the timer of the client's latest attempt, and how the call has ended.
fn client_state(
    scene: &mut Scene,
    layout: Layout,
    params: &Params,
    call: &SlowCall,
    latest: Request,
    now: Micros,
) {
    let client = layout.client();
    let (text, tone) = if call.latency <= now {
        ("✓ Success", Tone::Green)
    } else if latest.deadline <= now {
        ("✗ Gave up", Tone::Red)
    } else {
        ("Waiting", Tone::Gray)
    };
    let pill = Pill::status(text, client, tone);
    scene.add("client/state", if tone == Tone::Gray { pill } else { pill.filled() });

    let start = latest.deadline.minus(params.timeout);
    let remaining = 1.0 - now.min(call.latency).progress(start, latest.deadline);
    let text =
        layout.canvas.pick(params.timeout.to_string(), format!("{} timeout", params.timeout));
    let label = Label::new(text, client.above(15.0).offset(10.0, 0.0), Tone::Ink);
    let center = label.bounds().left_center().offset(-11.0, 0.0);
    scene.add("timer", Timer { center, radius: 7.0, remaining, tone: Tone::Ink });
    scene.add("timer/label", label);
}

/// Draws a request and its reply.
fn exchange(
    scene: &mut Scene,
    layout: Layout,
    call: &SlowCall,
    row: usize,
    request: Request,
    now: Micros,
) {
    let outbound = layout.lane(row, -1.0);
    let inbound = layout.lane(row, 1.0).reversed();
    let tone = if request.purpose == Purpose::First { Tone::Blue } else { Tone::Gold };
    let text = wording::request(request);
    scene.add(format!("request/{row}/arrow"), Link::arrow(outbound, tone));
    scene.add(format!("request/{row}"), Pill::new(text, outbound.point_at(0.5), tone));

    if now < request.answered() {
        scene.add(format!("reply/{row}/way"), Link::idle(inbound));

        // The model has only a total latency. Most of it is drawn as time spent in the server.
        let progress = now.progress(request.sent, request.answered());
        let returned = (progress - (1.0 - TRANSIT_SHARE)) / TRANSIT_SHARE;
        let position = if returned > 0.0 {
            inbound.point_at(returned)
        } else {
            outbound.point_at((progress / TRANSIT_SHARE).min(1.0))
        };
        scene.add(format!("request/{row}/dot"), Dot::new(position, 6.0, tone).moving());
        return;
    }

    let latency = wording::milliseconds(request.latency);
    let (text, tone) = if !request.is_in_time() {
        let text = if layout.canvas == Canvas::Narrow && layout.has_second_request {
            format!("✗ Too late: {latency}")
        } else {
            format!("✗ Reply in {latency}, too late")
        };
        (text, Tone::Red)
    } else if call.winner() == Some(request) {
        (format!("✓ Reply in {latency}"), Tone::Green)
    } else {
        (format!("Unused: {latency}"), Tone::Gray)
    };
    scene.add(format!("reply/{row}/arrow"), Link::dashed_arrow(inbound, tone));
    scene.add(format!("reply/{row}"), Pill::new(text, inbound.point_at(0.5), tone));
}

/// The positions of the actors and of the lines between them.
#[derive(Clone, Copy)]
struct Layout {
    canvas: Canvas,
    /// Whether to leave room for a retry or a hedged request.
    has_second_request: bool,
    /// Whether that request goes to a second server.
    has_replica: bool,
}

impl Layout {
    fn client(self) -> Rect {
        let size = self.canvas.pick(46.0, 70.0);
        Rect::around(self.canvas.pick(Point::new(45.0, 58.0), Point::new(84.0, 96.0)), size, size)
    }

    /// Returns the bounds of the server that gets the first (0) or the second (1) request.
    fn server(self, row: usize) -> Rect {
        let client = self.client();
        let x = self.canvas.pick(307.0, 576.0);
        if !self.has_replica {
            return Rect::around(Point::new(x, client.center().y), client.width(), client.height());
        }
        let size = self.canvas.pick(32.0, 54.0);
        Rect::around(Point::new(x, client.center().y + self.row_offset(row)), size, size)
    }

    /// Returns how far below the client the middle of a request and its reply is.
    fn row_offset(self, row: usize) -> f64 {
        let distance = if self.has_second_request { self.canvas.pick(29.0, 42.0) } else { 0.0 };
        if row == 0 { -distance } else { distance }
    }

    /// Returns the line from the client to a server, on the upper (−1) or lower (1) side of a row.
    fn lane(self, row: usize, side: f64) -> Route {
        const GAP: f64 = 4.0;
        /// How much closer together the lines are where they meet an actor.
        const CONVERGENCE: f64 = 0.4;

        let half_width = if self.has_second_request {
            self.canvas.pick(13.0, 17.0)
        } else {
            self.canvas.pick(20.0, 30.0)
        };
        let middle = self.client().center().y + self.row_offset(row) + side * half_width;
        let near = |actor: Point| actor.offset(0.0, CONVERGENCE * (middle - actor.y));
        let start = near(self.client().right_center().offset(GAP, 0.0));
        let end = near(self.server(row).left_center().offset(-GAP, 0.0));

        // A cubic curve gets three quarters of the way to its control points.
        let chord = start.y.midpoint(end.y);
        let control =
            |share| Point::new(start.toward(end, share).x, chord + (middle - chord) / 0.75);
        Route([start, control(0.2), control(0.8), end])
    }
}
