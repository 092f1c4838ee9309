//! Users read through a cache, whose misses queue for a database's connections.

mod layout;
mod state;
mod wording;

use hb_diagram::Kind;
use hb_diagram::scene::{
    Actor, Align, Callout, Canvas, Cell, Dot, Group, Icon, Label, Link, Pill, Point, Rect, Route,
    Scene, Stat, Timer, Tone,
};
use hb_service_sim::{Counter, Scope};
use hb_service_views::scene::{Instance, Stream};
use hb_service_views::{ServiceWorld, format};
use hb_sim::prose::format_thousands;
use hb_sim::{Micros, cast};

use self::layout::{LANES, Layout};
use self::state::{Contents, State};
use super::{CACHE, USER};
use crate::cache::Caching;
use crate::cache::params::{self, Pattern, Protection};
use crate::cache::world::{self, count, hit_ratio};

/// The color of a wait that hasn't become a failure.
const WAITING: Tone = Tone::Gold;
/// The numbers of the nodes in actions.
const CACHE_NODE: u16 = 1;
const DATABASE_NODE: u16 = 2;

/// Draws the system at `at`.
pub(super) fn draw(world: &ServiceWorld<Caching>, at: Micros, canvas: Canvas) -> Scene {
    let state = State::read(world, at);
    let layout = Layout::new(canvas);
    let mut scene = Scene::new(canvas, wording::description(&state));

    users(&mut scene, &layout, &state);
    cache(&mut scene, &layout, &state);
    entry(&mut scene, &layout, &state);
    database(&mut scene, &layout, &state);
    queues(&mut scene, &layout, &state);
    streams(&mut scene, &layout, &state);

    let text = wording::explanation(&state);
    scene.add("callout", Callout::new(text, layout.callout(), canvas.bounds().width()));
    scene
}

/// Returns the hit ratio, the queries, and the failures so far.
pub(super) fn stats(world: &ServiceWorld<Caching>, at: Micros) -> Vec<Stat> {
    let state = State::read(world, at);
    let ratio = hit_ratio(&state.cache_totals).map_or_else(|| "–".to_owned(), format::percent);
    let failed = state.user_totals.failed();
    vec![
        Stat::new("Hit ratio", ratio, Tone::Ink),
        Stat::new("Database queries", format_thousands(state.queries), Tone::Ink),
        Stat::new(
            "Failed",
            format_thousands(failed),
            if failed > 0 { Tone::Red } else { Tone::Ink },
        ),
    ]
}

/// Adds the users, and how they have fared.
fn users(scene: &mut Scene, layout: &Layout, state: &State<'_>) {
    scene.add("users", Actor::new(Icon::Person, layout.users, USER));
    scene.add("users/name", Label::name("Users", layout.users));
    let noun = if state.config.get(params::WRITES) > 0 { "requests" } else { "reads" };
    let rate = format!("{} {noun}/s", state.config.get(params::RATE));
    let note = |x| Label::note(&rate, layout.users.below(27.0).offset(x, 0.0));
    scene.add_first_that_fits("users/rate", [0.0, 12.0].map(note));
    scene.add("reads", Link::wire(layout.reads()));

    let (text, tone) = wording::waits(state);
    scene.add("waits", Pill::new(text, layout.outcome(0.0), tone).align(Align::Start));
    if let Some(text) = wording::harm(state) {
        let pill = Pill::new(text, layout.outcome(1.0), Tone::Red).filled();
        scene.add("harm", pill.align(Align::Start));
    }
}

/// Adds the cache's box, under its icon and name.
fn cache(scene: &mut Scene, layout: &Layout, state: &State<'_>) {
    let bounds = layout.cache.server;
    let tone = if state.cache.condition().is_some() { Tone::Red } else { CACHE };
    scene.add("cache", Group { bounds, tone });
    scene.add("cache/target", layout.cache.target(CACHE_NODE, "the cache"));

    let size = layout.canvas.pick(28.0, 38.0);
    let y = bounds.top.midpoint(layout.entry().top);
    let icon = Rect::around(Point::new(bounds.center().x - size, y), size, size);
    scene.add(
        "cache/icon",
        Actor::new(Icon::Component(Kind::Cache), icon, tone).fault(state.cache.fault()),
    );
    let name = Label::new("Cache", icon.right_center().offset(7.0, 0.0), Tone::Ink);
    scene.add("cache/name", name.size(layout.canvas.pick(13.0, 16.0)).align(Align::Start));
}

/// Adds what the cache holds, and how long that has left.
fn entry(scene: &mut Scene, layout: &Layout, state: &State<'_>) {
    let text = match state.config.get(params::PATTERN) {
        Pattern::HotKey => "Bestsellers".to_owned(),
        _ => {
            let cache = state.snapshot.recording.setup.design.caches.first();
            format!("{} slots", format_thousands(cache.map_or(0, |cache| cast(cache.capacity))))
        }
    };
    let cell = match state.contents {
        Contents::Fresh(_) => Cell::new(text, layout.entry(), CACHE).filled(),
        Contents::Many(_) => Cell::new(text, layout.entry(), CACHE),
        Contents::Stale => Cell::new(text, layout.entry(), Tone::Gray),
        Contents::Expired => Cell::new(text, layout.entry(), Tone::Red).struck(),
        Contents::Empty => Cell::new("empty", layout.entry(), Tone::Red).dashed(),
    };
    scene.add("entry", cell);

    let Some((text, tone)) = wording::age(state) else { return };
    let mut start = layout.age();
    if let Contents::Fresh(Some(left)) = state.contents {
        let remaining = left.progress(Micros::ZERO, state.config.get(params::TTL));
        scene.add(
            "entry/timer",
            Timer { center: start.offset(8.0, 0.0), radius: 7.0, remaining, tone },
        );
        start = start.offset(20.0, 0.0);
    }
    scene.add("entry/age", Label::new(text, start, tone).align(Align::Start));
}

/// Adds the database, and its connections as wires that each carry a query while they are busy.
fn database(scene: &mut Scene, layout: &Layout, state: &State<'_>) {
    let Instance { busy, queued, .. } = state.database;
    let bounds = layout.database.server;
    let tone = match busy {
        _ if queued > 0 || state.database.condition().is_some() => Tone::Red,
        0 => Tone::Gray,
        _ => USER,
    };
    let actor = Actor::new(Icon::Component(Kind::Database), bounds, tone);
    scene.add("database", actor.fault(state.database.fault()));
    scene.add("database/name", Label::name("Database", bounds));
    scene.add("database/target", layout.database.target(DATABASE_NODE, "the database"));

    let note = |anchor| Label::note(wording::connections(state), anchor);
    let centered = bounds.below(27.0);
    let edge = Point::new(layout.canvas.bounds().right - 3.0, centered.y);
    scene.add_first_that_fits("connections", [note(centered), note(edge).align(Align::End)]);

    let busy_lanes = (busy * LANES).div_ceil(cast::<usize>(state.connections()).max(1));
    // An idle database has a single wire.
    for index in 0..if busy > 0 { LANES } else { 1 } {
        let lane = layout.lane(index);
        scene.add(format!("lane/{index}"), Link::wire(lane));
        if index < busy_lanes {
            let dot = Dot::new(lane.point_at(0.87), layout.canvas.pick(4.5, 7.0), USER);
            scene.add(format!("lane/{index}/query"), dot);
        }
    }
}

/// Adds the database's queue, and the reads that wait at the cache for a shared query.
fn queues(scene: &mut Scene, layout: &Layout, state: &State<'_>) {
    let tube = layout.database.queue;
    let queued = state.database.queued;
    let route = layout.queries(queued > 0);
    let is_feeding = state.database.busy > 0;
    scene.add("queries", if is_feeding { Link::arrow(route, USER) } else { Link::wire(route) });

    if state.queries > 0 {
        let text = count(state.queries, "query", "queries") + layout.canvas.pick("", " sent");
        let anchor = Point::new(route.point_at(0.0).x + 18.0, tube.top - 16.0);
        scene.add("queries/count", Label::new(text, anchor, USER).align(Align::Start));
    }

    // The labels have the totals, so a full tube needs no count of the rest.
    if queued > 0 {
        let text = format!("{} queued", format_thousands(cast(queued)));
        scene.add("database/queued", Label::new(text, tube.below(12.0), Tone::Red));

        let queued = queued.min(layout.database.capacity());
        layout.database.draw_queue(scene, &Instance { queued, ..state.database.clone() }, true);
    }
    if is_sharing(state) {
        let queued = cast::<usize>(state.waiting).min(layout.cache.capacity());
        layout.cache.draw_queue(scene, &Instance { queued, ..state.cache.clone() }, false);
    }
}

/// Returns whether reads are waiting at the cache for another read's query.
fn is_sharing(state: &State<'_>) -> bool {
    state.protection() == Protection::Coalescing && state.has_one_key() && state.waiting > 1
}

/// Adds dots in proportion to the latest rates, and the hits' way back to the users.
fn streams(scene: &mut Scene, layout: &Layout, state: &State<'_>) {
    let latest = |scope| state.snapshot.latest(scope);
    let requests = latest(Scope::Overall).map_or(1, |stats| stats.started.max(1));
    let hits = latest(world::CACHE).map_or(1, |stats| stats.count(Counter::Hits));
    let queries = latest(world::DATABASE).map_or(0, |stats| stats.started);

    // A wire holds few dots, so it takes a much higher rate to fill it.
    let fullness = (f64::from(state.config.get(params::RATE)) / 100.0).sqrt().clamp(0.5, 1.0);
    let radius = layout.canvas.pick(4.0, 6.0);
    let mut stream = |key, route: Route, count: u64, tone| {
        let density = fullness * count as f64 / requests as f64;
        Stream { route, density, radius, tone }.draw(scene, key, &state.snapshot);
    };
    if !is_sharing(state) {
        stream("reads", layout.reads(), requests, USER);
    }
    // The dots stop short of the arrowhead.
    stream("queries", layout.queries(state.database.queued > 0).until(0.6), queries, USER);
    stream("hits", layout.hits(), hits, Tone::Green);

    if hits > 0 {
        scene.add("hits", Link::dashed_arrow(layout.hits(), Tone::Green));
        let anchor = layout.hits().point_at(0.5).offset(0.0, layout.canvas.pick(15.0, 18.0));
        scene.add_first_that_fits("hits/name", [Label::new("hits", anchor, Tone::Green)]);
    }
}
