//! The lab's scene: the users, the loads that they create, and the machines that each load needs.
//!
//! Once servers are provisioned and the estimate is done, it shows those servers in their zones.

mod fleet;
mod loads;
mod rack;
#[cfg(test)]
mod tests;

use hb_diagram::scene::{Actor, Callout, Canvas, Icon, Point, Rect, Scene, Stat, Tone};
use hb_sim::prose::format_thousands;
use hb_sim::{History, Micros};

use super::Capacity;
use super::designs::{ALL_ZONES, ZONE_DOWN};
use super::estimate::Estimate;
use super::world::{describe_estimate, largest};

const UNKNOWN: &str = "–";

/// Draws the estimates that are computed by `at`.
pub fn draw(history: &History<Capacity>, at: Micros, canvas: Canvas) -> Scene {
    let world = history.world_at(at.min(history.end()));
    let mut sentences = vec![format!("The service has {}.", world.audience())];
    sentences.extend(world.computed().iter().map(describe_estimate));
    let mut scene = Scene::new(canvas, sentences.join(" "));

    if world.servers_per_zone() > 0 && world.is_sized() {
        fleet::draw(&mut scene, canvas, &world);
    } else {
        loads::draw(&mut scene, canvas, &world);
    }
    scene
}

/// Returns the fleet's utilization if there is a fleet, and otherwise the bottleneck.
pub fn stats(history: &History<Capacity>, at: Micros) -> Vec<Stat> {
    let world = history.world_at(at.min(history.end()));
    if world.servers_per_zone() > 0 {
        let utilization = |label, name| match world.computed_result(name) {
            Some(load) => Stat::new(label, load.to_string(), fleet::tone(load)),
            None => Stat::new(label, UNKNOWN, Tone::Ink),
        };
        let servers = u64::from(world.servers_per_zone()) * fleet::ZONES.len() as u64;
        return vec![
            Stat::new("Servers", format_thousands(servers), Tone::Ink),
            utilization("Busy, all zones", ALL_ZONES),
            utilization("Busy, one zone down", ZONE_DOWN),
        ];
    }

    let needed = world.computed().iter().filter(|estimate| !estimate.is_rejected);
    let total: u64 = needed.filter_map(Estimate::machines).sum();
    let total = if total == 0 { UNKNOWN.to_owned() } else { format_thousands(total) };
    let bottleneck = largest(world.computed()).filter(|_| world.is_sized());
    vec![
        Stat::new("Total machines", total, Tone::Ink),
        Stat::new("Bottleneck", bottleneck.map_or(UNKNOWN, |load| load.name), loads::BOTTLENECK),
    ]
}

/// Fills `bounds` with people.
fn crowd(scene: &mut Scene, bounds: Rect, columns: usize, rows: usize) {
    for index in 0..columns * rows {
        let place = bounds.row(index / columns, rows).column(index % columns, columns);
        let size = 0.92 * place.width().min(place.height());
        let person =
            Actor::new(Icon::Person, Rect::around(place.center(), size, size), Tone::Purple);
        scene.add(format!("user/{index}"), person);
    }
}

/// Adds the first of `wordings` that fits on one line at the bottom.
fn callout(scene: &mut Scene, canvas: Canvas, wordings: &[String]) {
    let bounds = canvas.bounds();
    let center = Point::new(bounds.center().x, bounds.bottom - 15.0);
    let callouts = wordings.iter().map(|text| Callout::new(text, center, bounds.width() - 2.0));
    scene.add_first_that_fits("callout", callouts);
}
