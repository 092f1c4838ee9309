//! The lab's scene: clients copy the registry's list, and keep calling an instance that has left it.

mod layout;
mod state;
#[cfg(test)]
mod tests;
mod wording;

use hb_diagram::Kind;
use hb_diagram::scene::{
    Actor, Align, Callout, Canvas, Cell, Dot, Icon, Label, Link, Mark, Pill, Point, Rect, Scene,
    Stat, Target, Timer, Tone, Trend,
};
use hb_service_views::format;
use hb_sim::prose::format_thousands;
use hb_sim::{History, Micros, cast};

use self::layout::{Holder, Layout};
use self::state::{Client, LEAVING, State};
use super::Discovery;
use super::world::{CLIENTS, START, TIMEOUT};

const REGISTRY: Tone = Tone::Purple;
/// The color of the clients, their requests, and the instances that serve them.
const TRAFFIC: Tone = Tone::Blue;
/// The color of a failure that a retry makes up for.
const RETRY: Tone = Tone::Gold;
/// The names of the clients in the picture, and their places in the order of refreshes.
const SAMPLES: [(&str, usize); 2] = [("Client A", CLIENTS / 5), ("Client B", CLIENTS - 1)];
/// How long a request takes to cross a wire, so that the eye can follow it.
const TRIP: Micros = Micros::from_secs(1);

/// Draws two of the clients and three of the instances at `at`.
pub fn draw(history: &History<Discovery>, at: Micros, canvas: Canvas) -> Scene {
    let state = State::read(history.last(), at.min(history.end()));
    let layout = Layout { canvas };
    let mut scene = Scene::new(canvas, wording::description(&state));

    registry(&mut scene, layout, &state);
    instances(&mut scene, layout, &state);
    for (row, (name, rank)) in SAMPLES.into_iter().enumerate() {
        let Some(&sample) = state.clients.get(rank) else { continue };
        client(&mut scene, layout, &state, row, name, sample);
        wires(&mut scene, layout, &state, row, sample);
    }

    let text = wording::explanation(&state);
    scene.add("callout", Callout::new(&text, layout.callout(), canvas.bounds().width()));
    if let Some(bounds) = layout.chart() {
        chart(&mut scene, bounds, &state);
    }
    scene
}

/// Returns how many clients call the leaving instance, and what that has cost so far.
pub fn stats(history: &History<Discovery>, at: Micros) -> Vec<Stat> {
    let state = State::read(history.last(), at.min(history.end()));
    let callers = format!("{} of {CLIENTS}", state.callers_at(state.now));
    let stat = |label, count: u64, tone| {
        Stat::new(label, format_thousands(count), if count > 0 { tone } else { Tone::Ink })
    };
    vec![
        Stat::new(format!("Clients calling {}", wording::leaving(&state)), callers, Tone::Ink),
        stat("Retried", state.retried, RETRY),
        stat("Lost requests", state.lost, Tone::Red),
    ]
}

/// Adds a list of the instances, in which the leaving one is `last`.
fn list(scene: &mut Scene, key: &str, holder: Holder, state: &State<'_>, tone: Tone, last: Entry) {
    for (slot, &instance) in state.instances.iter().enumerate() {
        let cell = |tone| Cell::new(wording::name(instance), holder.entry(slot), tone);
        let cell = match last {
            _ if slot != LEAVING => cell(tone),
            Entry::Listed => cell(tone),
            Entry::Stale(tone) => cell(tone).filled(),
            Entry::Removed => cell(Tone::Gray).struck(),
        };
        scene.add(format!("{key}/{slot}"), cell);
    }
}

/// How a list shows the leaving instance.
#[derive(Clone, Copy)]
enum Entry {
    Listed,
    /// It's still listed, although it's down or has deregistered.
    Stale(Tone),
    Removed,
}

/// Adds the registry, its list, and its load.
fn registry(scene: &mut Scene, layout: Layout, state: &State<'_>) {
    let holder = layout.registry();
    scene.add("registry", Actor::new(Icon::Component(Kind::Database), holder.icon, REGISTRY));
    scene.add("registry/name", Label::name("Registry", holder.icon));

    let entry = match state.fault() {
        _ if !state.is_registered() => Entry::Removed,
        Some(_) => Entry::Stale(Tone::Red),
        None => Entry::Listed,
    };
    list(scene, "registry/list", holder, state, REGISTRY, entry);

    // On a phone, the load makes way for the shutdown.
    if layout.canvas == Canvas::Wide || wording::condition(state).is_none() {
        let load = format!("{} lookups/s", format::number(state.params.lookup_rate()));
        scene.add("registry/load", Label::note(load, holder.list.below(12.0)));
    }
}

/// Adds the instances, and the result of the shutdown under the one that leaves.
fn instances(scene: &mut Scene, layout: Layout, state: &State<'_>) {
    for (slot, &instance) in state.instances.iter().enumerate() {
        let bounds = layout.instance(slot);
        let name = wording::name(instance);
        let slowness = state.is_slow(instance).then_some(("slow", Tone::Red));
        let condition = wording::condition(state).filter(|_| slot == LEAVING).or(slowness);

        let label = match condition {
            Some((word, tone)) => Label::new(format!("{name} {word}"), bounds.below(11.0), tone),
            None => Label::name(&name, bounds),
        };
        let tone = condition.map_or(TRAFFIC, |(_, tone)| tone);
        let fault = state.fault().filter(|_| slot == LEAVING);
        scene.add(format!("instance/{slot}"), Actor::new(Icon::Server, bounds, tone).fault(fault));
        scene.add(format!("instance/{slot}/name"), label);

        let action = format!("Select {name}");
        let target = Target { node: cast(instance + 1), action, bounds: bounds.expanded(3.0) };
        scene.add(format!("instance/{slot}/target"), target);
    }

    if let Some((text, tone)) = wording::result(state) {
        let server = layout.instance(LEAVING);
        let anchor = layout
            .canvas
            .pick(Point::new(332.0, server.bottom + 34.0), server.below(11.0).offset(-62.0, 0.0));
        scene.add("result", Pill::new(text, anchor, tone).filled().align(Align::End));
    }
}

/// Adds a client, its copy of the list, and the time until it refreshes that.
fn client(
    scene: &mut Scene,
    layout: Layout,
    state: &State<'_>,
    row: usize,
    name: &str,
    client: Client,
) {
    let key = format!("client/{row}");
    let holder = layout.client(row);
    scene.add(&key, Actor::new(Icon::Person, holder.icon, TRAFFIC));
    scene.add(format!("{key}/name"), Label::name(name, holder.icon));

    let entry = match state.fault() {
        _ if state.now >= client.stops_calling_at() => Entry::Removed,
        Some(_) => Entry::Stale(Tone::Red),
        None if state.is_registered() => Entry::Listed,
        None => Entry::Stale(Tone::Gold),
    };
    list(scene, &format!("{key}/list"), holder, state, TRAFFIC, entry);

    let left = state.until_refresh(client);
    let remaining = left.progress(Micros::ZERO, state.params.refresh);
    let center = Point::new(holder.list.left + 9.0, holder.list.bottom + 13.0);
    let text = format!("refresh in {} s", left.0.div_ceil(1_000_000));
    scene.add(format!("{key}/timer"), Timer { center, radius: 6.0, remaining, tone: REGISTRY });
    scene.add(
        format!("{key}/refresh"),
        Label::note(text, center.offset(10.0, 0.0)).align(Align::Start),
    );

    let has_just_refreshed = remaining > 0.75;
    let route = layout.lookup(row);
    let link = if has_just_refreshed { Link::arrow(route, REGISTRY) } else { Link::idle(route) };
    scene.add(format!("{key}/lookup"), link);
}

/// Adds a client's wires to the instances that it calls, and its requests on them.
fn wires(scene: &mut Scene, layout: Layout, state: &State<'_>, row: usize, client: Client) {
    for slot in 0..LEAVING {
        scene.add(format!("wire/{row}/{slot}"), Link::wire(layout.wire(row, slot)));
    }

    let is_calling = state.now < client.stops_calling_at();
    if is_calling {
        let route = layout.wire(row, LEAVING);
        let link = match state.fault() {
            Some(_) => Link::lost(route),
            None if state.is_registered() => Link::wire(route),
            None => Link::arrow(route, Tone::Green),
        };
        scene.add(format!("wire/{row}/{LEAVING}"), link);
    }

    // One arrow stands for all the retries, and goes with the client that is the last to refresh.
    if is_calling
        && row + 1 == SAMPLES.len()
        && state.fault().is_some()
        && state.retries_new_requests()
    {
        let route = layout.wire(row, LEAVING - 1);
        scene.add("retry", Link::arrow(route, RETRY));
        scene.add("retry/name", Pill::new("retry", route.point_at(0.5), RETRY).filled());
    }

    for call in state.upcoming(TRIP).filter(|call| call.client == client.index) {
        // The first instances of the traced shutdown are in the slots with their own indexes.
        if call.instance < LEAVING || (call.instance == LEAVING && is_calling) {
            let progress = 1.0 - call.span.start.minus(state.now).progress(Micros::ZERO, TRIP);
            let center = layout.wire(row, call.instance).point_at(0.05 + 0.85 * progress);
            let dot = Dot::new(center, layout.canvas.pick(4.5, 6.5), TRAFFIC).moving();
            scene.add(format!("request/{}", call.request), dot);
        }
    }
}

/// Adds a chart of the clients that call the leaving instance, which is red once it's down.
fn chart(scene: &mut Scene, bounds: Rect, state: &State<'_>) {
    const STEPS: u64 = 60;
    let duration = START.plus(state.params.shutdown_time()).plus(TIMEOUT);
    let trend = |start: Micros, end: Micros, tone| {
        let point = |step| {
            let time = start.plus(Micros(end.minus(start).0 * step / STEPS));
            (time.progress(Micros::ZERO, duration), state.callers_at(time) as f64 / CLIENTS as f64)
        };
        Trend { bounds, points: (0..=STEPS).map(point).collect(), tone }
    };

    let name = wording::leaving(state);
    let stop = state.params.stopped_at();
    let title = format!("Clients calling {name} over time");
    scene.add("chart/title", Label::note(title, bounds.below(12.0)));
    scene.add("chart/served", trend(Micros::ZERO, stop.min(state.now), TRAFFIC));
    let Some((word, tone)) = wording::condition(state).filter(|_| state.fault().is_some()) else {
        return;
    };

    let failing = trend(stop, state.now, if state.retries_new_requests() { RETRY } else { tone });
    let top = failing.position((stop.progress(Micros::ZERO, duration), 1.0)).offset(0.0, -6.0);
    scene.add("chart/failing", failing);
    scene.add("chart/stop", Mark::lines([[top, Point::new(top.x, bounds.bottom)]], Tone::Ink));
    let label = Label::new(format!("{name} {word}"), top.offset(0.0, -10.0), Tone::Ink);
    scene.add("chart/stop/name", label);
}
