//! The lab's scene: the users, the loads that they create, and the machines that each load needs.
//!
//! While only one load is computed, that one fills the picture. Once servers are provisioned and
//! the estimate is done, it shows those servers in their zones.

mod fleet;
mod loads;
mod rack;
#[cfg(test)]
mod tests;
mod traffic;

use hb_diagram::scene::{
    Actor, Callout, Canvas, Icon, Label, Point, Rect, Scene, Stat, Target, Tone,
};
use hb_sim::prose::{count_of, format_thousands};
use hb_sim::{History, Micros};

use super::estimate::{Estimate, Role, format_number, rate};
use super::outcome::Outcome;
use super::world::{describe_estimate, largest};
use super::{Capacity, offers};

const UNKNOWN: &str = "–";
/// The color of the users and their traffic.
const USERS: Tone = Tone::Purple;

/// Draws the estimates that are computed by `at`.
pub fn draw(history: &History<Capacity>, at: Micros, canvas: Canvas) -> Scene {
    let world = history.world_at(at);
    let explanation = Outcome::at(history, at).explain();
    let mut sentences =
        vec![explanation.headline, format!("The service has {}.", world.audience())];
    sentences.extend(world.computed().iter().map(describe_estimate));
    let mut scene = Scene::new(canvas, sentences.join(" "));

    if let Some(servers_per_zone) = world.servers_per_zone()
        && world.is_sized()
    {
        fleet::draw(&mut scene, canvas, &world, servers_per_zone);
    } else if let Some(load) = world.only_load() {
        traffic::draw(&mut scene, canvas, &world, load);
    } else {
        loads::draw(&mut scene, canvas, &world);
    }

    if let Some(text) = explanation.callout {
        scene.add_first_that_fits("callout", [callout(&text, canvas, &world)]);
    }
    scene
}

/// Returns the fleet's utilization if there is a fleet, and otherwise the bottleneck.
pub fn stats(history: &History<Capacity>, at: Micros) -> Vec<Stat> {
    let world = history.world_at(at);
    if let Some(servers_per_zone) = world.servers_per_zone() {
        let servers = u64::from(servers_per_zone) * fleet::ZONES.len() as u64;
        let busy = world
            .computed_result(Role::AllZones)
            .map_or(UNKNOWN.to_owned(), |load| load.to_string());
        return vec![
            Stat::new("Servers", format_thousands(servers), Tone::Ink),
            Stat::new("Busy with three zones", busy, Tone::Ink),
        ];
    }

    if let Some(load) = world.only_load()
        && let Some(capacity) = load.per_machine
    {
        return vec![
            Stat::new("Traffic", rate(load.result), USERS),
            Stat::new("One machine handles", rate(capacity), Tone::Blue),
        ];
    }

    let needed = world.computed().iter().filter(|estimate| !estimate.is_rejected);
    let total: u64 = needed.filter_map(Estimate::machines).sum();
    let total = if total == 0 { UNKNOWN.to_owned() } else { format_thousands(total) };
    let bottleneck =
        largest(world.computed()).filter(|load| world.is_sized() && load.machines() > Some(1));
    let total_label = if world.is_sized() { "Total machines" } else { "Machines so far" };
    vec![
        Stat::new(total_label, total, Tone::Ink),
        Stat::new("Bottleneck", bottleneck.map_or(UNKNOWN, |load| load.name), loads::BOTTLENECK),
    ]
}

fn machine_count(count: u64) -> String {
    count_of(count, "machine")
}

fn text_size(canvas: Canvas) -> f64 {
    canvas.pick(13.0, 16.0)
}

/// Says how many users there are, on two lines that start at `anchor`.
fn audience(scene: &mut Scene, canvas: Canvas, world: &Capacity, anchor: Point) {
    let audience = world.audience();
    let size = text_size(canvas);
    let unit = Label::note(audience.unit, anchor.offset(0.0, 1.3 * size));
    scene.add("audience", Label::new(format_number(audience.count), anchor, USERS).size(size));
    scene.add("audience/unit", unit.size(size));
}

/// Fills `bounds` with people.
fn crowd(scene: &mut Scene, bounds: Rect, columns: usize, rows: usize) {
    scene.add_target(Target::node(offers::AUDIENCE, "Users", bounds));
    for index in 0..columns * rows {
        let place = bounds.row(index / columns, rows).column(index % columns, columns);
        let size = 0.86 * place.width().min(place.height());
        let person = Actor::new(Icon::Person, Rect::around(place.center(), size, size), USERS);
        scene.add(format!("user/{index}"), person);
    }
}

/// Places the callout at the bottom. Only the first load's picture has room for several lines.
fn callout(text: &str, canvas: Canvas, world: &Capacity) -> Callout {
    if world.only_load().is_some() {
        let center = canvas.bounds().below(-canvas.pick(44.0, 50.0));
        Callout::new(text, center, canvas.pick(290.0, 620.0))
    } else {
        Callout::new(text, canvas.bounds().below(-22.0), f64::INFINITY)
    }
}
