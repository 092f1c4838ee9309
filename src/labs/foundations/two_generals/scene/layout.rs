//! Where everything goes: a camp on each hill, the messengers between them, and the enemy below.

use hb_diagram::scene::{Canvas, Point, Rect, Route};
use hb_sim::protocol::NodeId;

use crate::two_generals::protocol::A;

/// The positions on one canvas.
#[derive(Clone, Copy)]
pub(super) struct Layout {
    pub canvas: Canvas,
}

impl Layout {
    /// Returns the box around a general, where messages start and end.
    pub fn camp(self, node: NodeId) -> Rect {
        let west =
            self.canvas.pick(Rect::new(4.0, 4.0, 78.0, 196.0), Rect::new(16.0, 16.0, 150.0, 258.0));
        let east_left = self.canvas.bounds().right - west.right;
        if node == A { west } else { Rect::new(east_left, west.top, west.width(), west.height()) }
    }

    /// Returns the bounds of a general.
    pub fn general(self, node: NodeId) -> Rect {
        let size = self.canvas.pick(52.0, 72.0);
        let center = self.camp(node).center().offset(0.0, self.canvas.pick(-18.0, -40.0));
        Rect::around(center, size, size)
    }

    /// Returns the space between the camps that the messages share.
    pub fn road(self) -> Rect {
        let camp = self.camp(A);
        let left = camp.right + 3.0;
        let height = self.canvas.pick(132.0, 200.0);
        Rect {
            left,
            right: self.canvas.bounds().right - left,
            top: camp.top,
            bottom: camp.top + height,
        }
    }

    /// Returns a messenger's way from one camp to the other.
    pub fn crossing(self, from: NodeId, y: f64) -> Route {
        let road = self.road();
        let eastward = Route::straight(Point::new(road.left, y), Point::new(road.right, y));
        if from == A { eastward } else { eastward.reversed() }
    }

    /// Returns the center of the callout, between the messages and the enemy.
    pub fn callout(self) -> Point {
        self.road().below(self.canvas.pick(33.0, 42.0))
    }

    /// Returns the area of the hills, from the camps to the bottom of the canvas.
    pub fn terrain(self) -> Rect {
        let canvas = self.canvas.bounds();
        Rect { top: self.camp(A).bottom, bottom: canvas.bottom - 2.0, ..canvas }
    }

    /// Returns the bounds of the enemy's fort, which stands on the floor of the valley.
    pub fn enemy(self) -> Rect {
        let size = self.canvas.pick(44.0, 64.0);
        let floor = self.terrain().below(-self.canvas.pick(24.0, 32.0));
        Rect::around(floor.offset(0.0, -size / 2.0), size, size)
    }

    /// Returns the center of the pill that says what a general does.
    pub fn stance(self, node: NodeId) -> Point {
        // On a phone, the pill is wider than the camp.
        let inward = self.canvas.pick(16.0, 0.0) * direction(node);
        self.camp(node).below(self.canvas.pick(20.0, 30.0)).offset(inward, 0.0)
    }

    /// Returns the way from a camp down to the enemy.
    pub fn attack(self, node: NodeId) -> Route {
        let start = Point::new(self.stance(node).x, self.camp(node).bottom);
        let enemy = self.enemy();
        let end = enemy.center().offset(-direction(node) * (enemy.width() / 2.0 + 4.0), 6.0);
        let corner = Point::new(start.x, end.y);
        Route([start, start.toward(corner, 0.9), end.toward(corner, 0.9), end])
    }
}

/// Returns the sign of the direction from a general to the other one.
const fn direction(node: NodeId) -> f64 {
    if node == A { 1.0 } else { -1.0 }
}
