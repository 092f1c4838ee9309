//! Where things go: the lock on the left, the clients in the middle, and the account on the right.
//! Client c1 is above the center line, and c2 mirrors it below.

use hb_diagram::scene::{Callout, Canvas, Point, Rect, Route};
use hb_sim::protocol::NodeId;

use crate::fencing::C1;
use crate::fencing::protocol::{INSTANCES, LOCK};

/// The distance between two lines of text.
pub const LINE: f64 = 16.0;
/// The gap between an actor and the end of a link.
const GAP: f64 = 4.0;

/// The positions on one canvas.
#[derive(Clone, Copy)]
pub struct Layout(pub Canvas);

/// The way that a request takes.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Lane {
    /// Straight to the account.
    Direct,
    /// To the wall, where it's rejected.
    ToWall,
    /// To the account, inside an earlier request that was rejected.
    Retry,
}

/// Returns the vertical direction from the center line toward a client.
pub fn outward(client: NodeId) -> f64 {
    if client == C1 { -1.0 } else { 1.0 }
}

impl Layout {
    /// Returns the point on the center line at the canvas's own x coordinate.
    fn on_center_line(self, narrow_x: f64, wide_x: f64) -> Point {
        self.0.pick(Point::new(narrow_x, 122.0), Point::new(wide_x, 184.0))
    }

    /// Returns the area of the lock service's icon.
    pub fn lock_service(self) -> Rect {
        let size = self.0.pick(40.0, 64.0);
        Rect::around(self.on_center_line(46.0, 84.0), size, size)
    }

    /// Returns the area of a Redis instance's icon.
    pub fn instance(self, node: NodeId) -> Rect {
        let size = self.0.pick(26.0, 42.0);
        let column = Rect::around(self.on_center_line(32.0, 72.0), size, self.0.pick(170.0, 280.0));
        let row = column.row(node.saturating_sub(LOCK).into(), INSTANCES.len());
        Rect::around(row.center(), size, size)
    }

    /// Returns the area of a client's icon.
    pub fn client(self, client: NodeId) -> Rect {
        let size = self.0.pick(42.0, 64.0);
        let rise = outward(client) * self.0.pick(63.0, 100.0);
        Rect::around(self.on_center_line(116.0, 250.0).offset(0.0, rise), size, size)
    }

    /// Returns the center of one of the two lines of text on a client's outer side. Line 0 is the
    /// upper one.
    pub fn client_line(self, client: NodeId, line: f64) -> Point {
        let bounds = self.client(client);
        let first = if client == C1 { bounds.above(12.0 + LINE) } else { bounds.below(12.0) };
        first.offset(0.0, line * LINE)
    }

    /// Returns the area of the account's icon.
    pub fn account(self) -> Rect {
        let center = self.on_center_line(291.0, 588.0);
        Rect::around(center, self.0.pick(62.0, 104.0), self.0.pick(76.0, 116.0))
    }

    /// Returns the area of the wall that stands for the account's check.
    pub fn wall(self) -> Rect {
        let account = self.account();
        let center = account.left_center().offset(-self.0.pick(16.0, 34.0), 0.0);
        Rect::around(center, self.0.pick(5.0, 8.0), 1.2 * account.height())
    }

    /// Returns the link from the lock service to a client.
    pub fn grant(self, client: NodeId) -> Route {
        let service = self.lock_service();
        let start = service.center().offset(0.0, outward(client) * (service.height() / 2.0 + GAP));
        let end = self.client(client).left_center().offset(-GAP, 0.0);

        let corner = Point::new(start.x, end.y);
        Route([start, start.toward(corner, 0.9), end.toward(corner, 0.9), end])
    }

    /// Returns the center of the label on a grant.
    pub fn grant_label(self, client: NodeId) -> Point {
        self.lock_service().center().offset(0.0, outward(client) * self.0.pick(41.0, 62.0))
    }

    /// Returns the link from a Redis instance to the client whose key it holds.
    pub fn key(self, instance: NodeId, client: NodeId) -> Route {
        let start = self.instance(instance).right_center().offset(GAP, 0.0);
        Route::horizontal(start, self.client(client).left_center().offset(-GAP, 0.0))
    }

    /// Returns the link from a client to the account, or to its wall.
    pub fn request(self, client: NodeId, lane: Lane) -> Route {
        let bounds = self.client(client);
        let account = self.account();
        let at_height = |x, share: f64| {
            Point::new(x, account.center().y + outward(client) * share * account.height())
        };

        let start = bounds.right_center().offset(GAP, 0.0);
        match lane {
            Lane::Direct => Route::straight(start, at_height(account.left - 2.0, 0.3)),
            Lane::ToWall => Route::straight(start, at_height(self.wall().left - 2.0 * GAP, 0.52)),
            Lane::Retry => {
                let start = start.offset(-2.0 * GAP, -outward(client) * 0.4 * bounds.height());
                let end = at_height(account.left - 2.0, 0.12);
                let corner = Point::new(start.x, end.y);
                Route([
                    start,
                    start.toward(corner, 0.6).offset(18.0, 0.0),
                    corner.toward(end, 0.4),
                    end,
                ])
            }
        }
    }

    /// Returns the center of a request's label, halfway between the client and the wall.
    pub fn request_label(self, client: NodeId, lane: Lane) -> Point {
        let position = match lane {
            Lane::Direct => self.0.pick(0.43, 0.47),
            Lane::ToWall => 0.48,
            Lane::Retry => self.0.pick(0.67, 0.66),
        };
        self.request(client, lane).point_at(position)
    }

    /// Places the callout, on one line if it fits and otherwise on two of similar length.
    pub fn callout(self, text: &str) -> Callout {
        const LONG_WORD: f64 = 56.0;

        let canvas = self.0.bounds();
        let center = Point::new(canvas.center().x, self.0.pick(267.0, 394.0));
        let one_line = Callout::new(text, center, f64::INFINITY);
        let width = one_line.bounds().width();
        if width <= canvas.width() {
            return one_line;
        }
        Callout::new(text, center, width / 2.0 + LONG_WORD)
    }
}
