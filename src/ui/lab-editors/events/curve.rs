//! The editor's line between two events, which bends around the others.

use hb_components::draw::drawing::Point;

use super::diagram::point;
use super::geometry::Plot;
use hb_labs::logical_clocks::{LogicalClocks, ProcessEvent};

/// How far to pull a line at a right angle to get around an event, in pixels, best first.
const BENDS: [f64; 5] = [0.0, 40.0, -40.0, 70.0, -70.0];
/// The least distance from a line to the center of another event, in pixels.
const CLEARANCE: f64 = 16.0;
/// How many points of a line are checked against each event.
const SAMPLES: u32 = 48;

/// A quadratic Bézier curve.
#[derive(Clone, Copy, Debug)]
pub struct Curve {
    pub start: Point,
    pub control: Point,
    pub end: Point,
}

impl Curve {
    /// Returns a line that avoids the events on the lanes between its ends, if it can.
    pub fn between(
        plot: &Plot,
        world: &LogicalClocks,
        from: &ProcessEvent,
        to: &ProcessEvent,
    ) -> Self {
        let lanes = from.process.min(to.process) + 1..from.process.max(to.process);
        let obstacles = world.events().iter().filter(|event| lanes.contains(&event.process));
        let is_clear =
            |curve: &Self| !obstacles.clone().any(|event| curve.touches(point(plot, event)));

        let curves = BENDS.map(|bend| Self::bent(point(plot, from), point(plot, to), bend));
        curves.into_iter().find(is_clear).unwrap_or(curves[0])
    }

    /// Returns the point that is a `share` of the way along, from 0 to 1.
    pub fn point_at(self, share: f64) -> Point {
        let toward =
            |(x1, y1): Point, (x2, y2): Point| (x1 + (x2 - x1) * share, y1 + (y2 - y1) * share);
        toward(toward(self.start, self.control), toward(self.control, self.end))
    }

    /// Returns SVG path data.
    pub fn path(self) -> String {
        let [start, control, end] =
            [self.start, self.control, self.end].map(|(x, y)| format!("{x:.1} {y:.1}"));
        format!("M{start}Q{control} {end}")
    }

    fn bent(start: Point, end: Point, bend: f64) -> Self {
        let dx = end.0 - start.0;
        let dy = end.1 - start.1;
        let pull = bend / dx.hypot(dy).max(1.0);
        let control = (start.0 + dx / 2.0 + dy * pull, start.1 + dy / 2.0 - dx * pull);
        Self { start, control, end }
    }

    fn touches(self, (event_x, event_y): Point) -> bool {
        (0..=SAMPLES).any(|sample| {
            let (x, y) = self.point_at(f64::from(sample) / f64::from(SAMPLES));
            (x - event_x).hypot(y - event_y) < CLEARANCE
        })
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use hb_labs::logical_clocks::{LAB, edit};
    use hb_sim::link;

    #[test]
    fn a_message_bends_around_an_event_in_its_way() {
        let run = link::decode_strict(&LAB, "do=10ms:message:n3-n1:60ms,40ms:event:n2").unwrap();
        let world = edit::final_world(&run);
        let events = world.events();
        let plot = Plot::fit(events, 3, 660.0, 0.0);

        let curve = Curve::between(&plot, &world, &events[0], &events[2]);
        assert!(!curve.touches(point(&plot, &events[1])));
    }
}
