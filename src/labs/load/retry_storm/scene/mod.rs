//! The lab's scene: clients send new requests and retries to a service, above a chart of its load.

mod chart;
mod contention;
mod layout;
mod state;
#[cfg(test)]
mod tests;
mod wording;

use hb_diagram::scene::{
    Actor, Align, Callout, Canvas, Icon, Label, Link, Mark, Pill, Point, Queue, Rect, Route, Scene,
    Stat, Target, Tone,
};
use hb_service_sim::{FaultKind, Scope};
use hb_service_views::format;
use hb_service_views::scene::{Instance, Stream, crowd};
use hb_sim::{History, Micros, capitalize, cast};

use self::layout::Layout;
use self::state::State;
use super::params::{self, Discipline};
use super::setup::INVENTORY;
use super::world::World;

/// The color of a first attempt.
const NEW: Tone = Tone::Blue;
/// The color of a retry.
const RETRY: Tone = Tone::Gold;
/// The rate at which a lane is full of dots, as a multiple of the service's capacity.
const FULL_LANE: f64 = 1.4;
/// The most lines between two layers: three attempts at each of three.
const MAX_LINES: u64 = 27;

/// Draws the system at `at`, above the history of its load.
pub fn draw(history: &History<World>, at: Micros, canvas: Canvas) -> Scene {
    let Some(state) = State::read(history.last(), at.min(history.end())) else {
        return Scene::new(canvas, "These settings can’t be simulated.");
    };
    let layout = Layout::new(canvas);
    let mut scene = Scene::new(canvas, wording::description(&state));

    if state.is_contention() {
        contention::draw(&mut scene, &state, &layout);
    } else {
        clients(&mut scene, &state, &layout);
        service(&mut scene, &state, &layout);
        responses(&mut scene, &state, &layout);
        if state.proxies.is_empty() {
            queue(&mut scene, &state, &layout);
            lanes(&mut scene, &state, &layout);
        } else {
            layers(&mut scene, &state, &layout);
        }
    }

    if let Some(text) = wording::explanation(&state) {
        scene.add("callout", Callout::new(text, layout.callout(), canvas.bounds().width()));
    }
    chart::draw(&mut scene, &state, layout.chart());
    scene
}

/// Returns the load on the service, and what the clients get from it.
pub fn stats(history: &History<World>, at: Micros) -> Vec<Stat> {
    let at = at.min(history.end());
    let Some(state) = State::read(history.last(), at) else { return Vec::new() };
    let failed = history.last().recording().until(Scope::Overall, at).failed();

    let load = wording::amount(&state, state.service.started);
    let goodput = wording::amount(&state, state.requests.succeeded);
    let is_down = 2 * state.requests.succeeded < state.requests.started;
    let red_if = |is_bad| if is_bad { Tone::Red } else { Tone::Ink };
    vec![
        Stat::new("Attempts", load, red_if(state.is_overloaded())),
        Stat::new("Successes", goodput, if is_down { Tone::Red } else { Tone::Green }),
        Stat::new("Failed requests", format::number(failed as f64), red_if(failed > 0)),
    ]
}

fn clients(scene: &mut Scene, state: &State<'_>, layout: &Layout) {
    scene.add("clients", Actor::new(Icon::Person, layout.clients, Tone::Purple));
    scene.add("clients/name", Label::name("Clients", layout.clients));

    // With more layers, it's the last of them that times out.
    if layout.canvas == Canvas::Wide && state.proxies.is_empty() {
        let text = format!("wait up to {}", format::duration(state.config.get(params::TIMEOUT)));
        scene.add("clients/timeout", Label::note(text, layout.clients.below(27.0)));
    }
}

/// Adds the service's instances, with its capacity or what is wrong with it.
fn service(scene: &mut Scene, state: &State<'_>, layout: &Layout) {
    for (node, (index, instance)) in (1..).zip(state.instances.iter().enumerate()) {
        let bounds = layout.instance(index, state.instances.len());
        let tone = if condition(instance).is_some() { Tone::Red } else { Tone::Blue };
        let server = Actor::new(Icon::Server, bounds, tone).fault(instance.fault());
        scene.add(format!("instance/{index}"), server);

        let action = format!("Select {}", format::instance(INVENTORY, Some(index)));
        let target = Target { node, action, bounds: bounds.expanded(4.0) };
        scene.add(format!("instance/{index}/target"), target);
    }
    scene.add("service/name", Label::new("Inventory", layout.service.below(7.0), Tone::Ink));

    let anchor = layout.service.below(23.0);
    let error_rate = state.config.get(params::ERROR_RATE);
    if let Some(word) = state.instances.iter().find_map(condition) {
        scene.add("service/state", Label::new(word, anchor, Tone::Red));
    } else if !state.is_contention() {
        let limit = layout.canvas.pick("≤", "handles");
        let label = match error_rate {
            0 => Label::note(format!("{limit} {}/s", format::number(state.capacity())), anchor),
            _ => Label::new(format!("{error_rate}% fail"), anchor, Tone::Red),
        };
        scene.add("service/state", label);
    }
}

/// Returns what is wrong with an instance, apart from random errors, which leave it usable.
fn condition(instance: &Instance) -> Option<&'static str> {
    let has_only_errors = matches!(instance.faults[..], [FaultKind::ErrorRate(_)]);
    instance.condition().filter(|_| !has_only_errors)
}

/// Adds the way back to the clients, labeled with how the attempts end.
fn responses(scene: &mut Scene, state: &State<'_>, layout: &Layout) {
    let route = layout.responses();
    let succeeded = state.requests.succeeded;
    let is_answering = state.is_burst || !state.is_stopped();
    let good = (succeeded > 0 && is_answering)
        .then(|| format!("✓ {}", wording::flow(state, succeeded, "served")));
    let bad = wording::bad_responses(state);

    let link = match (&good, &bad) {
        (None, None) => Link::idle(route),
        (Some(_), _) if !state.is_behind() => Link::dashed_arrow(route, Tone::Green),
        _ => Link::dashed_arrow(route, Tone::Red),
    };
    scene.add("responses", link);

    // Two pills go on either side of the middle.
    let is_shared = good.is_some() && bad.is_some();
    for (key, text, tone, align, shift) in [
        ("responses/good", good, Tone::Green, Align::End, -3.0),
        ("responses/bad", bad, Tone::Red, Align::Start, 3.0),
    ] {
        let Some(text) = text else { continue };
        let pill = Pill::new(text, route.point_at(0.5).offset(shift, 0.0), tone).filled();
        scene.add(key, if is_shared { pill.align(align) } else { pill });
    }
}

/// Adds the queue, in which the attempts that have already timed out are red.
fn queue(scene: &mut Scene, state: &State<'_>, layout: &Layout) {
    let station = layout.station();
    let outline = if state.abandoned() > 0 { Tone::Red } else { Tone::Gray };
    scene.add("queue", Queue { bounds: station.queue, tone: outline });

    // The tube is full at the queue's limit, or with twice the work that fits in a timeout.
    let timeout = state.config.get(params::TIMEOUT);
    let backlog = 2 * u64::from(state.config.get(params::CAPACITY)) * timeout.0 / 1_000_000;
    let limit = u64::from(state.config.get(params::QUEUE_LIMIT));
    let full = if limit > 0 { limit.min(backlog) } else { backlog }.max(state.queued()).max(1);
    let dots = |count: u64| -> usize { cast((count * station.capacity() as u64).div_ceil(full)) };

    // The oldest attempts are at the head, unless the newest go first.
    let all = dots(state.queued());
    let live = dots(state.queued() - state.abandoned());
    let (waiting, abandoned) = match state.config.get(params::DISCIPLINE) {
        Discipline::Lifo => (0..live, live..all),
        Discipline::Fifo | Discipline::Codel => (all - live..all, 0..all - live),
    };
    for (key, places, tone) in [("waiting", waiting, NEW), ("abandoned", abandoned, Tone::Red)] {
        let centers = places.map(|place| station.slot(place));
        scene.add(format!("queue/{key}"), crowd(centers, station.dot_radius(), tone));
    }

    let text = match state.queued() {
        0 => "Queue: empty".to_owned(),
        queued => format!("{} queued", format::number(queued as f64)),
    };
    scene.add("queue/name", Label::new(text, station.queue.above(12.0), Tone::Ink));
    if state.abandoned() > 0 {
        let fate = layout.canvas.pick("timed out", "have already timed out");
        let text = format!("{} {fate}", format::number(state.abandoned() as f64));
        let label = Label::new(text, station.queue.below(12.0), Tone::Red);
        scene.add_first_that_fits("queue/timed-out", [label]);
    }
}

/// Adds the new requests and the retries on their way to the queue.
fn lanes(scene: &mut Scene, state: &State<'_>, layout: &Layout) {
    let gap = layout.canvas.pick(17.0, 22.0);
    for (noun, route, count, tone, shift) in [
        ("new", layout.new_requests(), state.requests.started, NEW, -gap),
        ("retries", layout.retries(), state.retries(), RETRY, gap),
    ] {
        let anchor = route.point_at(0.5).offset(0.0, shift);
        if count == 0 {
            scene.add(noun, Link::idle(route));
            scene.add(format!("{noun}/rate"), Label::note(wording::flow(state, 0, noun), anchor));
            continue;
        }
        scene.add(noun, Link::arrow(route, tone));
        let label = Label::new(wording::flow(state, count, noun), anchor, tone);
        scene.add_first_that_fits(format!("{noun}/rate"), [label]);

        if !state.is_burst {
            let density = state.requests.rate(count) / (FULL_LANE * state.capacity());
            // The dots stay clear of the clients and of the arrowhead.
            let route = Route::straight(route.point_at(0.07), route.point_at(0.92));
            let stream = Stream { route, density, radius: layout.dot_radius(), tone };
            stream.draw(scene, noun, &state.snapshot);
        }
    }

    if let Some(policy) = wording::retry_policy(state) {
        let anchor = layout.retries().point_at(0.5).offset(0.0, gap + 22.0);
        scene.add("retries/policy", Pill::new(policy, anchor, RETRY));
    }
}

/// Adds the layers between the clients and the service, and the attempts that each one gets.
fn layers(scene: &mut Scene, state: &State<'_>, layout: &Layout) {
    let mut caller = layout.clients;
    for (index, (name, received)) in state.proxies.iter().enumerate() {
        let bounds = layout.proxy(index, state.proxies.len());
        scene.add(name, Actor::new(Icon::Server, bounds, Tone::Blue));
        scene.add(format!("{name}/name"), Label::name(capitalize(name), bounds));
        fan(scene, state, name, [caller, bounds], received.started);
        caller = bounds;
    }
    fan(scene, state, INVENTORY, [caller, layout.service], state.service.started);
}

/// Adds a line from a caller to its callee for each attempt that one request causes there.
fn fan(scene: &mut Scene, state: &State<'_>, key: &str, [from, to]: [Rect; 2], attempts: u64) {
    let requests = state.requests.started.max(1);
    let multiple = ((attempts + requests / 2) / requests).max(1);
    let lines: usize = cast(multiple.min(MAX_LINES));

    let start = from.right_center().offset(3.0, 0.0);
    let end = |line| to.row(line, lines).left_center().offset(-3.0, 0.0);
    let curves = (0..lines).map(|line| Route::horizontal(start, end(line)).path_data());
    let tone = if multiple > 1 { RETRY } else { NEW };
    scene.add(format!("{key}/attempts"), Mark::path(curves.collect(), tone).width(1.2));

    let anchor = Point::new(from.right.midpoint(to.left), to.top - 9.0);
    let label = Label::new(format!("{multiple}×"), anchor, tone).size(16.0);
    scene.add(format!("{key}/multiple"), label);
}
