//! Where things go: the author and the leader on top, and the reader's phone between the followers.

use hb_diagram::scene::{Callout, Canvas, Point, Rect, Route};
use hb_sim::leader_follower::Node;

use super::moment::FIRST_LEADER;

/// The space between an arrow and what it connects.
const ARROW_GAP: f64 = 4.0;

#[derive(Clone, Copy, Debug)]
pub(super) struct Layout {
    pub canvas: Canvas,
}

impl Layout {
    pub fn author(self) -> Rect {
        let y = self.server(FIRST_LEADER).center().y;
        let diameter = self.canvas.pick(34.0, 56.0);
        Rect::around(Point::new(self.canvas.pick(38.0, 105.0), y), diameter, diameter)
    }

    pub fn server(self, node: Node) -> Rect {
        let canvas = self.canvas;
        let x = canvas.bounds().center().x + side(node) * canvas.pick(122.0, 225.0);
        let y = match node {
            FIRST_LEADER => canvas.pick(25.0, 42.0),
            _ => canvas.pick(138.0, 196.0),
        };
        Rect::around(Point::new(x, y), canvas.pick(42.0, 64.0), canvas.pick(42.0, 66.0))
    }

    /// Returns the place of a server's `row`th post: beside the leader, and under a follower.
    pub fn post(self, node: Node, row: usize) -> Rect {
        let canvas = self.canvas;
        let server = self.server(node);
        let width = canvas.pick(84.0, 112.0);
        let height = canvas.pick(20.0, 24.0);
        let first = match node {
            FIRST_LEADER => Point::new(server.right + canvas.pick(10.0, 16.0), server.top),
            _ => server.below(canvas.pick(22.0, 25.0)).offset(-width / 2.0, 0.0),
        };
        Rect::new(first.x, first.y + row as f64 * (height + 3.0), width, height)
    }

    /// Returns the place of the note under a server's `rows` posts.
    pub fn note(self, node: Node, rows: usize) -> Point {
        self.post(node, rows).center()
    }

    pub fn phone(self) -> Rect {
        let canvas = self.canvas;
        let center = Point::new(canvas.bounds().center().x, canvas.pick(159.0, 242.0));
        Rect::around(center, canvas.pick(82.0, 108.0), canvas.pick(110.0, 184.0))
    }

    pub fn write_route(self) -> Route {
        Route::between(self.author(), self.server(FIRST_LEADER))
    }

    /// Returns the curve from under the leader's name to a follower.
    pub fn replication_route(self, follower: Node) -> Route {
        let start = self.below_leader().offset(side(follower) * 12.0, 0.0);
        let end = self.server(follower).above(ARROW_GAP);
        let drop = end.y - start.y;
        // It ends steeply, so that its arrowhead points at the follower.
        Route([start, start.offset(0.0, 0.6 * drop), end.offset(0.0, -0.9 * drop), end])
    }

    /// Returns the line on which a page goes from a server to the phone.
    pub fn page_route(self, node: Node) -> Route {
        let phone = self.phone();
        if node == FIRST_LEADER {
            return Route::straight(self.below_leader(), phone.above(ARROW_GAP));
        }

        let start = self.server(node).expanded(ARROW_GAP);
        let end = Point::new(phone.center().x, start.center().y);
        let reach = side(node) * (phone.width() / 2.0 + ARROW_GAP);
        Route::straight(start.edge_toward(end), end.offset(reach, 0.0))
    }

    /// Places the callout at the bottom, as close to `node` as it fits.
    pub fn callout(self, text: &str, node: Node) -> Callout {
        const MARGIN: f64 = 2.0;
        let bounds = self.canvas.bounds();
        let is_beside_phone = self.canvas == Canvas::Wide && node != FIRST_LEADER;
        let max_width = if is_beside_phone { 176.0 } else { bounds.width() - 2.0 * MARGIN };
        let callout = Callout::new(text, bounds.center(), max_width);

        let reach = callout.bounds().width() / 2.0 + MARGIN;
        let x = self.server(node).center().x.max(reach).min(bounds.right - reach);
        let y = bounds.bottom - callout.bounds().height() / 2.0 - MARGIN;
        callout.centered_on(Point::new(x, y))
    }

    fn below_leader(self) -> Point {
        self.server(FIRST_LEADER).below(22.0)
    }
}

/// Returns −1 for the server on the left, 0 for the one in the middle, and 1 for the other.
const fn side(node: Node) -> f64 {
    match node {
        FIRST_LEADER => 0.0,
        1 => -1.0,
        _ => 1.0,
    }
}
