//! Where everything goes: a camp on each hill, the enemy between them, and the messages overhead.

use hb_diagram::scene::{Canvas, Point, Rect, Route};
use hb_sim::protocol::NodeId;

use crate::two_generals::model::generals::{A, B};

/// The positions on one canvas. Coordinates are for A's side, and B's side mirrors them.
#[derive(Clone, Copy)]
pub(super) struct Layout {
    pub canvas: Canvas,
}

impl Layout {
    /// Returns the area of the ground, from the hilltops down.
    pub fn ground(self) -> Rect {
        Rect { top: self.canvas.pick(178.0, 250.0), ..self.canvas.bounds().expanded(-6.0) }
    }

    /// Returns a hillside, from its top to the floor of the valley.
    pub fn slope(self, node: NodeId) -> Route {
        let top = self.mirror(node, self.canvas.pick(96.0, 176.0), self.ground().top);
        let foot = self.mirror(node, self.canvas.pick(152.0, 296.0), self.fort().bottom);
        Route::horizontal(top, foot)
    }

    /// Returns the bounds of the enemy's fort, which stands on the floor of the valley.
    pub fn fort(self) -> Rect {
        let size = self.canvas.pick(40.0, 72.0);
        Rect::around(self.ground().above(-self.canvas.pick(20.0, 42.0)), size, size)
    }

    /// Returns the bounds of a tent and its flag.
    pub fn tent(self, node: NodeId) -> Rect {
        let size = self.canvas.pick(56.0, 96.0);
        let center =
            self.mirror(node, self.canvas.pick(38.0, 72.0), self.ground().top - size / 2.0);
        Rect::around(center, size, size)
    }

    /// Returns the bounds of a general, who stands in front of the tent.
    pub fn general(self, node: NodeId) -> Rect {
        let height = self.canvas.pick(40.0, 68.0);
        let x = self.canvas.pick(82.0, 150.0);
        Rect::around(self.mirror(node, x, self.ground().top - height / 2.0), 0.6 * height, height)
    }

    /// Returns the tent and the general together, for the labels under them.
    pub fn camp(self, node: NodeId) -> Rect {
        let tent = self.tent(node);
        let center = self.mirror(node, self.canvas.pick(68.0, 98.0), tent.center().y);
        Rect::around(center, self.canvas.pick(110.0, 150.0), tent.height())
    }

    /// Returns the arch of one of `count` lanes between the camps, counting from 0 at the top.
    pub fn crossing(self, from: NodeId, lane: usize, count: usize) -> Route {
        // Fewer than three lanes stay near the middle of the sky.
        let inward = 0.5 + (lane as f64 - (count as f64 - 1.0) / 2.0) / (count.max(3) - 1) as f64;
        let outermost = self.tent(A).above(9.0).offset(self.canvas.pick(6.0, 10.0), 0.0);
        let innermost = self.general(A).top_center().offset(self.canvas.pick(16.0, 26.0), -3.0);
        let start = outermost.toward(innermost, inward);
        let end = self.mirror(B, start.x, start.y);

        // A cubic curve gets three quarters of the way to its control points.
        let apex = self.canvas.pick(28.0, 42.0) + inward * self.canvas.pick(102.0, 128.0);
        let control = |share| start.toward(end, share).offset(0.0, (apex - start.y) / 0.75);
        // A narrow arch needs a flatter top to clear the ends of the label under it.
        let inset = self.canvas.pick(0.04, 0.16);
        let eastward = Route([start, control(inset), control(1.0 - inset), end]);
        if from == A { eastward } else { eastward.reversed() }
    }

    /// Returns the way from a general down to the fort, just above the hillside.
    pub fn attack(self, node: NodeId) -> Route {
        let start = self.general(A).right_center().offset(self.canvas.pick(8.0, 14.0), 8.0);
        let end = self.fort().left_center().offset(-5.0, -self.canvas.pick(6.0, 8.0));
        let bend = Point::new(start.toward(end, 0.45).x, start.y);
        let points = [start, bend, bend.toward(end, 0.6), end];
        Route(points.map(|point| self.mirror(node, point.x, point.y)))
    }

    /// Returns the center of the callout.
    pub fn callout(self) -> Point {
        self.ground().below(-self.canvas.pick(21.0, 28.0))
    }

    /// Converts coordinates on A's side to a point on the side of `node`.
    fn mirror(self, node: NodeId, x: f64, y: f64) -> Point {
        Point::new(if node == A { x } else { self.canvas.bounds().right - x }, y)
    }
}
