//! The lab's scene: three services in a chain, each above its workers, and the page that they serve.

mod call;
mod chart;
mod layout;
mod state;
#[cfg(test)]
mod tests;
mod wording;

use hb_diagram::scene::{
    Actor, Align, Callout, Canvas, Cell, Fault, Group, Icon, Label, Link, Point, Rect, Route,
    Scene, Stat, Target, Tone,
};
use hb_service_views::format;
use hb_service_views::scene::crowd;
use hb_sim::{History, Micros, capitalize, cast};

use self::layout::{Layout, POOL_COLUMNS};
use self::state::{Pages, Service, State};
use super::params::FailureMode;
use super::world::{self, Store};

/// The color of a bulkhead, of an open breaker, and of the fallback that they cause.
const PROTECTION: Tone = Tone::Gold;
/// Up to this many of product's workers can be waiting for delivery when all is well.
const NORMALLY_BLOCKED: u64 = 5;

/// Draws the store at `at`.
pub fn draw(history: &History<Store>, at: Micros, canvas: Canvas) -> Scene {
    let at = at.min(history.end());
    let store = history.world_at(at);
    let state = State::read(&store, at);
    let layout = Layout::new(canvas);
    let mut scene = Scene::new(canvas, wording::description(&state));

    customers(&mut scene, &state, &layout);
    for (node, (service, bounds)) in (1..).zip(state.services.iter().zip(layout.services)) {
        server(&mut scene, service, node, bounds);
        workers(&mut scene, service, &layout, layout.panel(bounds));
    }

    // The call to delivery goes first, because its labels matter most if there's no room for all.
    let [web, product, _] = &state.services;
    let [first, second, third] = layout.services;
    call::draw(&mut scene, &state, &layout, product, [second, third]);
    call::draw(&mut scene, &state, &layout, web, [first, second]);

    if let Some(text) = wording::explanation(&state) {
        scene.add("callout", Callout::new(text, layout.callout(), canvas.bounds().width()));
    }
    if let Some(bounds) = layout.chart() {
        chart::draw(&mut scene, &state, bounds);
    }
    scene
}

/// Returns what the failure has cost so far.
pub fn stats(history: &History<Store>, at: Micros) -> Vec<Stat> {
    let at = at.min(history.end());
    let store = history.world_at(at);
    let state = State::read(&store, at);

    let cost = |label, count: u64, harmless: u64| {
        let tone = if count > harmless { Tone::Red } else { Tone::Ink };
        Stat::new(label, format::number(count as f64), tone)
    };
    let blocked = state.blocked_history().into_iter().map(|(_, blocked)| blocked);
    let peak = cost("Peak blocked", blocked.max().unwrap_or(0), NORMALLY_BLOCKED);
    let timeouts = cost("Timeouts", world::timeouts(&store), 0);
    if store.params.recovery().is_some() {
        let needless = cost("Rejected after recovery", world::needless_rejections(&store), 0);
        return vec![peak, timeouts, needless];
    }

    let is_down = matches!(state.pages(), Pages::Slow | Pages::Failing | Pages::Stalled);
    let tone = if is_down { Tone::Red } else { Tone::Green };
    let pages = format!("{}/s", format::number(state.requests.goodput()));
    vec![Stat::new("Pages served", pages, tone), peak, timeouts]
}

/// Adds the customers and their call.
fn customers(scene: &mut Scene, state: &State<'_>, layout: &Layout) {
    let bounds = layout.customers;
    scene.add("customers", Actor::new(Icon::Person, bounds, Tone::Purple));
    scene.add("customers/name", Label::name("Customers", bounds));

    let [web, ..] = layout.services;
    let route = Route::between(bounds, web);
    scene.add("customers/call", Link::arrow(route, Tone::Blue));
    call::traffic(scene, state, layout, "customers/call", route, state.requests.offered());

    page(scene, state, layout, layout.panel(bounds));
}

/// Adds what the customers get: the page, and the delivery date on it.
fn page(scene: &mut Scene, state: &State<'_>, layout: &Layout, panel: Rect) {
    let pick = |narrow, wide| layout.canvas.pick(narrow, wide);
    let row = |index| panel.expanded(2.0).row(index, 2).expanded(-2.0);
    let loaded = || Cell::new(pick("✓ Page", "✓ Page loads"), row(0), Tone::Green).filled();
    let broken = |text| Cell::new(text, panel, Tone::Red).filled();

    match state.pages() {
        Pages::Pending => scene.add("page", Cell::new("Loading", panel, Tone::Gray).dashed()),
        Pages::Complete => {
            let text = pick("✓ Date", "✓ Delivery date");
            scene.add("page", loaded());
            scene.add("page/date", Cell::new(text, row(1), Tone::Green));
        }
        Pages::NoDate => {
            let text = pick("No date", "No delivery date");
            scene.add("page", loaded());
            scene.add("page/date", Cell::new(text, row(1), PROTECTION));
        }
        Pages::DateHangs => {
            let text = pick("20% hang", "1 page in 5 hangs");
            scene.add("page", Cell::new(text, panel, Tone::Red));
        }
        Pages::Slow => scene.add("page", broken(pick("✗ Slow", "✗ Pages are slow"))),
        Pages::Failing => scene.add("page", broken(pick("✗ Errors", "✗ Error pages"))),
        Pages::Stalled => scene.add("page", broken(pick("✗ No page", "✗ No page loads"))),
    }

    if state.queued > 0 {
        let text = [format::number(state.queued as f64), "queued".to_owned()];
        caption(scene, layout, "queued", panel, text, Tone::Red);
    }
}

/// Adds a service's icon and name, with what is wrong with it.
fn server(scene: &mut Scene, service: &Service, node: u16, bounds: Rect) {
    let key = service.tier.name;
    let is_unwell = service.failure.is_some() || service.is_exhausted();
    let tone = if is_unwell { Tone::Red } else { Tone::Blue };
    let fault = service.failure.and_then(|mode| match mode {
        FailureMode::Hung => Some(Fault::Paused),
        FailureMode::Down => Some(Fault::Crashed),
        FailureMode::Slow => None,
    });
    scene.add(key, Actor::new(Icon::Server, bounds, tone).fault(fault));
    scene.add(format!("{key}/name"), Label::name(capitalize(key), bounds));

    let action = format!("Select {}", capitalize(key));
    scene.add(format!("{key}/target"), Target { node, action, bounds: bounds.expanded(4.0) });
    if let Some(mode) = service.failure {
        let label = Label::new(mode.id(), bounds.below(27.0), Tone::Red);
        scene.add(format!("{key}/failure"), label);
    }
}

/// Adds a service's pool, which fills from the left: first the stuck workers, then the busy ones.
fn workers(scene: &mut Scene, service: &Service, layout: &Layout, pool: Rect) {
    let rows = layout.pool_rows();
    let all = POOL_COLUMNS * rows;
    let key = format!("{}/workers", service.tier.name);
    let size = u64::from(service.tier.workers);
    let dots = |workers: u64| -> usize { cast((workers.min(size) * all as u64).div_ceil(size)) };

    let stuck = dots(service.stuck);
    let busy = dots(service.busy).max(stuck);
    let center = |dot| pool.column(dot / rows, POOL_COLUMNS).row(dot % rows, rows).center();
    let radius = 0.4 * pool.height() / rows as f64;
    scene.add(format!("{key}/stuck"), crowd((0..stuck).map(center), radius, Tone::Red));
    scene.add(format!("{key}/busy"), crowd((stuck..busy).map(center), radius, Tone::Blue));
    scene.add(format!("{key}/idle"), crowd((busy..all).map(center), radius, Tone::Gray).faint());

    if let Some(limit) = service.call.as_ref().and_then(|call| call.bulkhead) {
        let columns = dots(limit.into()).div_ceil(rows);
        let right = pool.column(columns, POOL_COLUMNS).left;
        let bounds = Rect { right, ..pool }.expanded(2.0);
        scene.add(format!("{key}/bulkhead"), Group { bounds, tone: PROTECTION });

        let label = Label::new("bulkhead", Point::new(bounds.left, bounds.top - 9.0), PROTECTION);
        scene.add_first_that_fits(format!("{key}/bulkhead/name"), [label.align(Align::Start)]);
    }

    let (count, word, tone) = match service.stuck {
        0 => (service.busy, "busy", Tone::Gray),
        stuck => (stuck, "blocked", Tone::Red),
    };
    let share = if count == size { "all".to_owned() } else { format!("{}%", 100 * count / size) };
    let text = ["Workers:".to_owned(), format!("{share} {word}")];
    caption(scene, layout, &key, pool, text, tone);
}

/// Adds two phrases under a panel. On a phone, each has its own line.
fn caption(
    scene: &mut Scene,
    layout: &Layout,
    key: &str,
    panel: Rect,
    text: [String; 2],
    tone: Tone,
) {
    let lines = layout.canvas.pick(text.to_vec(), vec![text.join(" ")]);
    for (row, line) in lines.into_iter().enumerate() {
        let anchor = panel.below(layout.canvas.pick(13.0, 15.0) + 15.0 * row as f64);
        let label = match tone {
            Tone::Gray => Label::note(line, anchor),
            _ => Label::new(line, anchor, tone),
        };
        scene.add(format!("{key}/caption/{row}"), label);
    }
}
