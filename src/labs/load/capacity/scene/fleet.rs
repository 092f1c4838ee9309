//! The provisioned servers in their three zones, before and after one zone fails.

use hb_diagram::scene::{
    Align, Canvas, Group, Label, Link, Meter, Pill, Point, Rect, Route, Scene, Tone,
};
use hb_sim::prose::format_thousands;

use super::rack::Rack;
use super::{callout, crowd};
use crate::capacity::Capacity;
use crate::capacity::designs::{ALL_ZONES, ZONE_DOWN};
use crate::capacity::estimate::Quantity;

/// The zones' names. The last one fails.
pub(super) const ZONES: [&str; 3] = ["Zone A", "Zone B", "Zone C"];
/// How many servers fill a zone at their largest size.
const MIN_PLACES: u64 = 2;

pub(super) fn tone(utilization: Quantity) -> Tone {
    if is_overloaded(utilization) { Tone::Red } else { Tone::Green }
}

fn is_overloaded(utilization: Quantity) -> bool {
    utilization.0 > 1.0
}

pub(super) fn draw(scene: &mut Scene, canvas: Canvas, world: &Capacity) {
    let Some(load) = world.sizing_estimates().next() else { return };
    let outage = world.computed_result(ZONE_DOWN);
    let utilization = outage.or_else(|| world.computed_result(ALL_ZONES));
    let zones_up = ZONES.len() - usize::from(outage.is_some());
    let share = Quantity(load.result.0 / zones_up as f64, load.result.1);

    let top_center = canvas.bounds().top_center();
    let title = format!("{}: {}", load.name, load.result);
    let users = Rect::around(
        top_center.offset(0.0, canvas.pick(38.0, 56.0)),
        canvas.pick(165.0, 260.0),
        canvas.pick(33.0, 52.0),
    );
    crowd(scene, users, 5, 1);
    scene.add(
        "traffic",
        Label::new(title, users.above(canvas.pick(12.0, 16.0)), Tone::Purple)
            .size(canvas.pick(13.0, 16.0)),
    );

    let row =
        canvas.pick(Rect::new(-2.0, 120.0, 340.0, 136.0), Rect::new(0.0, 176.0, 660.0, 204.0));
    for (index, name) in ZONES.into_iter().enumerate() {
        let column = row.column(index, ZONES.len());
        let bounds =
            Rect::around(column.center(), column.width() - canvas.pick(7.0, 20.0), column.height());
        let is_up = index < zones_up;
        let zone = Zone {
            name,
            canvas,
            bounds,
            servers: world.servers_per_zone().into(),
            is_up,
            utilization,
        };
        zone.draw(scene);

        let route = Route::vertical(users.below(3.0), bounds.above(2.0));
        if is_up {
            let anchor = route.point_at(0.68);
            scene.add(format!("{name}/traffic"), Link::arrow(route, Tone::Purple));
            scene.add_first_that_fits(
                format!("{name}/share"),
                [Pill::new(share.to_string(), anchor, Tone::Purple)],
            );
        } else {
            scene.add(format!("{name}/traffic"), Link::cut(route));
        }
    }

    if let Some(utilization) = utilization {
        let capacity = Quantity(share.0 / utilization.0, share.1);
        let verdict = match (outage.is_some(), is_overloaded(utilization)) {
            (false, false) => "Three zones share the traffic, and keep up.",
            (false, true) => "Even three zones can’t keep up.",
            (true, false) => "Two zones have the headroom for all the traffic.",
            (true, true) => "Two zones get all the traffic, and can’t keep up.",
        };
        let detailed = format!("{verdict} Each can handle {capacity}.");
        callout(scene, canvas, &[detailed, verdict.to_owned()]);
    }
}

/// One zone's box.
struct Zone {
    name: &'static str,
    canvas: Canvas,
    bounds: Rect,
    servers: u64,
    is_up: bool,
    /// How busy the servers that are up are, once that is computed.
    utilization: Option<Quantity>,
}

impl Zone {
    fn draw(&self, scene: &mut Scene) {
        let Self { name, canvas, bounds, .. } = *self;
        let tone = if self.is_up { self.utilization.map_or(Tone::Blue, tone) } else { Tone::Gray };
        scene.add(name, Group { bounds, tone });

        let inner = bounds.expanded(-canvas.pick(7.0, 14.0));
        let heading = inner.top_center().offset(0.0, 6.0);
        self.heading(scene, heading, inner);

        let floor = Rect {
            top: heading.y + canvas.pick(10.0, 16.0),
            bottom: inner.bottom - canvas.pick(38.0, 46.0),
            ..inner
        };
        let rack = Rack::fitting(self.servers.max(MIN_PLACES), floor.expanded(-2.0));
        let start = floor.center().offset(-rack.width(self.servers) / 2.0, 0.0);
        rack.draw(scene, &format!("{name}/server"), start, self.servers, tone);

        let status = inner.below(-Pill::HEIGHT / 2.0);
        if !self.is_up {
            return scene
                .add(format!("{name}/status"), Pill::new("✗ Down", status, Tone::Gray).filled());
        }
        let meter = Rect::around(status.offset(0.0, -canvas.pick(20.0, 25.0)), inner.width(), 9.0);
        let fraction = self.utilization.map_or(0.0, |utilization| utilization.0);
        scene.add(format!("{name}/meter"), Meter { bounds: meter, fraction, tone });

        let Some(utilization) = self.utilization else { return };
        let sign = if is_overloaded(utilization) { '✗' } else { '✓' };
        // Far beyond capacity, the number is too long for the zone.
        let text = if utilization.0 < 10.0 {
            format!("{sign} {utilization} busy")
        } else {
            format!("{sign} Overloaded")
        };
        scene.add(format!("{name}/status"), Pill::new(text, status, tone).filled());
    }

    /// Adds the zone's name and, on the wide canvas, how many servers it has.
    fn heading(&self, scene: &mut Scene, center: Point, inner: Rect) {
        let key = format!("{}/name", self.name);
        if self.canvas == Canvas::Narrow {
            return scene.add(key, Label::new(self.name, center, Tone::Ink));
        }

        let name = Label::new(self.name, Point::new(inner.left, center.y), Tone::Ink);
        scene.add(key, name.align(Align::Start));
        let noun = if self.servers == 1 { "server" } else { "servers" };
        let count = Label::note(
            format!("{} {noun}", format_thousands(self.servers)),
            Point::new(inner.right, center.y),
        );
        scene.add(format!("{}/count", self.name), count.align(Align::End));
    }
}
