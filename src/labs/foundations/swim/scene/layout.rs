//! Where the members go: on a ring, clockwise from n1 on the left.

use hb_diagram::scene::{Canvas, Pill, Point, Rect, Route};
use hb_sim::protocol::NodeId;

/// The largest group in which there is room for what each member believes.
const MAX_DETAILED: usize = 6;

#[derive(Clone, Copy)]
pub(super) struct Layout {
    pub canvas: Canvas,
    pub members: usize,
}

impl Layout {
    /// Returns whether each member has a status under or over its name.
    pub const fn is_detailed(self) -> bool {
        self.members <= MAX_DETAILED
    }

    pub fn server(self, member: NodeId) -> Rect {
        let direction = self.direction(member);
        let (size, across, down) = if self.is_detailed() {
            // Pinching the ring keeps arrows clear of the labels of the members at its sides.
            let pinched = direction.x * direction.x.abs().sqrt();
            let down = direction.y.clamp(-0.87, 0.87) * self.canvas.pick(77.0, 130.0);
            (self.canvas.pick(34.0, 56.0), pinched * self.canvas.pick(138.0, 262.0), down)
        } else {
            let across = direction.x * self.canvas.pick(124.0, 250.0);
            (self.canvas.pick(20.0, 34.0), across, direction.y * self.canvas.pick(92.0, 142.0))
        };
        Rect::around(self.center().offset(across, down), size, size)
    }

    /// Returns the center of a member's name, which is outside the ring.
    pub fn name(self, member: NodeId) -> Point {
        if self.is_detailed() {
            return self.beside(member, 11.0);
        }
        let server = self.server(member);
        let direction = self.direction(member);
        let outside = Rect::around(server.center(), server.width() + 32.0, server.height() + 20.0);
        outside.edge_toward(server.center().offset(direction.x, direction.y))
    }

    /// Returns the center of the pill for a member's condition, whose text is `width` wide.
    pub fn condition(self, member: NodeId, width: f64) -> Point {
        self.inside(self.beside(member, 30.0), width + Pill::HEIGHT)
    }

    /// Returns the center of what a member believes, which is `width` wide.
    pub fn belief(self, member: NodeId, width: f64) -> Point {
        self.inside(self.beside(member, 27.0), width)
    }

    /// Returns the center of a member's suspicion timer, on a side that arrows don't use.
    pub fn timer(self, member: NodeId) -> Point {
        let server = self.server(member);
        let direction = self.direction(member);
        let gap = self.canvas.pick(13.0, 18.0);
        if direction.y.abs() < 0.1 {
            return server.above(gap);
        }
        let across = (server.width() / 2.0 + gap).copysign(direction.x);
        server.center().offset(across, (server.height() / 4.0).copysign(direction.y))
    }

    pub fn route(self, from: NodeId, to: NodeId) -> Route {
        Route::between(self.server(from), self.server(to))
    }

    pub fn callout(self) -> Point {
        Point::new(self.center().x, self.canvas.pick(274.0, 402.0))
    }

    fn center(self) -> Point {
        self.canvas.pick(Point::new(168.0, 126.0), Point::new(330.0, 188.0))
    }

    /// Moves the center of something that is `width` wide, so that all of it is on the canvas.
    fn inside(self, center: Point, width: f64) -> Point {
        let reach = width / 2.0 + 1.0;
        Point::new(center.x.min(self.canvas.bounds().right - reach).max(reach), center.y)
    }

    /// Returns a point over a member in the top half, and under any other.
    fn beside(self, member: NodeId, distance: f64) -> Point {
        let server = self.server(member);
        let is_on_top = self.direction(member).y < -0.1;
        if is_on_top { server.above(distance) } else { server.below(distance) }
    }

    /// Returns a member's position on the unit circle.
    fn direction(self, member: NodeId) -> Point {
        let turns = (f64::from(member) - 1.0) / self.members as f64 - 0.25;
        Point::new(0.0, 0.0).on_circle(1.0, turns)
    }
}
