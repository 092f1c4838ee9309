//! The upper rows of the scene: how long the client waits for one call, and how long the server takes.

use hb_diagram::scene::{
    Actor, Align, Cell, Icon, Label, Link, Mark, Pill, Point, Rect, Route, Scene, Tone, text_width,
};
use hb_sim::Micros;

use super::layout::Layout;
use super::wording;
use crate::timeouts::Params;
use crate::timeouts::slow_call::{Purpose, Request, SlowCall};

/// The space between a label and the line or bar that it names.
const GAP: f64 = 6.0;

/// Draws the client and the server.
pub(super) fn actors(scene: &mut Scene, layout: Layout, params: &Params) {
    let client = layout.client();
    scene.add("client", Actor::new(Icon::Person, client, Tone::Blue));
    scene.add("client/name", Label::name("Client", client));

    let server = layout.server();
    let name = if params.effective_hedge_delay().is_some() { "Replicas" } else { "Server" };
    scene.add("server", Actor::new(Icon::Server, server, Tone::Purple));
    scene.add("server/name", Label::name(name, server));

    let rows = [client, server]
        .map(|actor| [Micros::ZERO, layout.limit].map(|time| layout.point(time, actor.center().y)));
    scene.add("rows", Mark::lines(rows, Tone::Gray).faint());
}

/// Draws `call` as it is `now`, which counts from its start.
pub(super) fn draw(scene: &mut Scene, layout: Layout, call: &SlowCall, now: Micros) {
    let sent: Vec<Request> =
        call.requests.iter().copied().filter(|request| request.sent <= now).collect();
    let Some((first, further)) = sent.split_first() else { return };
    wait(scene, layout, call, *first, now);

    // Of several further requests, there is room for only the one that matters.
    let winner = call.winner().filter(|winner| further.contains(winner));
    let second = winner.or(further.last().copied()).filter(|second| second.sent < layout.limit);
    for request in second.into_iter().chain([*first]) {
        exchange(scene, layout, call, request, now);
    }
}

/// Draws the client's wait as a bar, and how it ended.
fn wait(scene: &mut Scene, layout: Layout, call: &SlowCall, first: Request, now: Micros) {
    let last_deadline = call.requests.last().unwrap_or(&first).deadline;
    let end = call.latency.min(last_deadline);
    let bounds = bar(layout, Micros::ZERO, end.min(now), layout.client().center().y);
    let duration = wording::milliseconds(end.min(now));

    let waiting = ([format!("waits {duration}"), "waits".to_owned()], Tone::Blue);
    let gives_up = Pill::new("✗ Gives up", bounds.right_center().offset(GAP, 0.0), Tone::Red);
    let (texts, tone) = if now < end {
        waiting
    } else if call.succeeds() {
        ([format!("✓ done in {duration}"), "✓".to_owned()], Tone::Green)
    } else if scene.add_first_that_fits("client/state", [gives_up.filled().align(Align::Start)]) {
        waiting
    } else {
        ([format!("✗ gives up after {duration}"), "✗".to_owned()], Tone::Red)
    };
    scene.add("client/wait", labeled_bar(texts, bounds, tone));
}

/// Draws a request, the server's work on it, and its reply.
fn exchange(scene: &mut Scene, layout: Layout, call: &SlowCall, request: Request, now: Micros) {
    let is_first = request.purpose == Purpose::First;
    let (key, tone) = if is_first { ("first", Tone::Purple) } else { ("second", Tone::Gold) };

    // The server works on both requests at once, so the second one's bar sits on the first.
    let y = layout.server().center().y - if is_first { 0.0 } else { bar_height(layout) + 2.0 };
    let end = request.answered().min(now);
    let work = bar(layout, request.sent, end, y);
    let duration = wording::milliseconds(end.minus(request.sent));
    scene.add(
        format!("{key}/work"),
        labeled_bar([format!("takes {duration}"), duration], work, tone),
    );

    let top = layout.client().center().y + bar_height(layout) / 2.0 + 3.0;
    let down = |x| Route::straight(Point::new(x, top), Point::new(x, work.top - 3.0));
    let beside = |text, x, tone, align| {
        let y = layout.client().center().y.midpoint(layout.server().center().y);
        let x = if align == Align::Start { x + GAP } else { x - GAP };
        Label::new(text, Point::new(x, y), tone).align(align).size(layout.canvas.pick(13.0, 15.0))
    };

    let (text, tone, align) = match request.purpose {
        Purpose::First => ("Request", Tone::Blue, Align::Start),
        Purpose::Retry => ("Retry", Tone::Gold, Align::End),
        Purpose::Hedge => ("Hedge", Tone::Gold, Align::End),
    };
    scene.add(format!("{key}/request/arrow"), Link::arrow(down(work.left), tone));
    scene.add_first_that_fits(format!("{key}/request"), [beside(text, work.left, tone, align)]);
    if request.answered() > now.min(layout.limit) {
        return;
    }

    let (text, tone) = if call.winner() == Some(request) {
        ("Reply", Tone::Green)
    } else if request.is_in_time() {
        ("Unused", Tone::Gray)
    } else {
        ("Late reply", Tone::Red)
    };
    scene.add(format!("{key}/reply/arrow"), Link::arrow(down(work.right).reversed(), tone));
    // The label of a second reply would run into the first one's arrow.
    if is_first {
        scene.add_first_that_fits("first/reply", [beside(text, work.right, tone, Align::Start)]);
    }
}

fn bar_height(layout: Layout) -> f64 {
    layout.canvas.pick(20.0, 26.0)
}

/// Returns the bounds of a span of time, in the row at `y`.
fn bar(layout: Layout, start: Micros, end: Micros, y: f64) -> Rect {
    let reach = bar_height(layout) / 2.0;
    let top_left = layout.point(start, y - reach);
    Rect { left: top_left.x, top: top_left.y, right: layout.point(end, y).x, bottom: y + reach }
}

/// Creates a bar with the first text that fits in it, if any does.
fn labeled_bar(texts: [String; 2], bounds: Rect, tone: Tone) -> Cell {
    let fitting = texts.into_iter().find(|text| text_width(text) + GAP <= bounds.width());
    Cell::new(fitting.unwrap_or_default(), bounds, tone)
}
