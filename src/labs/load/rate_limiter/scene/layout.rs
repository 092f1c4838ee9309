//! Where the parts go. Requests flow from left to right, above a timeline of what became of them.

use hb_diagram::scene::{Canvas, Point, Rect, Route};

use super::state::State;
use crate::rate_limiter::params::Counting;

/// The places of the parts.
pub(super) struct Layout {
    pub canvas: Canvas,
    pub client: Rect,
    pub api: Rect,
    /// A lone gateway is a gate across the wire, and several are a column of servers.
    gateways: Vec<Rect>,
    /// The store of a count that several gateways share.
    pub store: Option<Rect>,
}

impl Layout {
    pub fn new(canvas: Canvas, state: &State<'_>) -> Self {
        let count = state.allowances.len();
        let x = canvas.bounds().center().x - if count == 1 { 0.0 } else { 24.0 };
        let is_shared = count > 1 && state.counting == Counting::Shared;

        let y = if count == 1 { canvas.pick(110.0, 166.0) } else { canvas.pick(94.0, 142.0) };
        let gateway = |index| {
            if count == 1 {
                let center = Point::new(x, y);
                return Rect::around(center, canvas.pick(8.0, 12.0), canvas.pick(34.0, 52.0));
            }
            let column = Rect::around(Point::new(x, y), 0.0, canvas.pick(126.0, 190.0));
            let row = column.row(index, count);
            let size = (0.72 * row.height()).min(canvas.pick(36.0, 56.0));
            Rect::around(row.center(), size, size)
        };

        let size = canvas.pick(40.0, 66.0);
        let store_size = canvas.pick(24.0, 36.0);
        let store_center = Point::new(x, canvas.pick(15.0, 23.0));
        Self {
            canvas,
            client: Rect::around(Point::new(canvas.pick(30.0, 62.0), y), size, size),
            api: Rect::around(Point::new(canvas.pick(306.0, 598.0), y), size, size),
            gateways: (0..count).map(gateway).collect(),
            store: is_shared.then_some(Rect::around(store_center, store_size, store_size)),
        }
    }

    pub fn gateway(&self, index: usize) -> Rect {
        self.gateways.get(index).copied().unwrap_or(self.api)
    }

    pub fn last_gateway(&self) -> Rect {
        self.gateways.last().copied().unwrap_or(self.api)
    }

    /// Returns the wire from the client to a gateway.
    pub fn inbound(&self, gateway: usize) -> Route {
        let from = self.client.right_center();
        let to = self.gateway(gateway).left_center();
        if self.has_gate() { Route::straight(from, to) } else { Route::horizontal(from, to) }
    }

    /// Returns the wire from a gateway to the API.
    pub fn outbound(&self, gateway: usize) -> Route {
        let from = self.gateway(gateway).right_center();
        let to = self.api.left_center();
        if self.has_gate() {
            return Route::straight(from, to);
        }
        // The wire stays level for long enough to carry the gateway's count.
        Route([from, Point::new(to.x, from.y), to.offset(0.35 * (from.x - to.x), 0.0), to])
    }

    /// Returns the center of the count of rejected requests.
    pub fn rejected(&self) -> Point {
        if self.has_gate() {
            self.canvas.pick(Point::new(88.0, 163.0), Point::new(230.0, 234.0))
        } else {
            Point::new(self.canvas.pick(48.0, 62.0), self.client.bottom + 34.0)
        }
    }

    /// Returns the path on which a rejected request falls away. A column of gateways leaves no room.
    pub fn rejection(&self) -> Option<Route> {
        let from = self.gateway(0).left_center().offset(-3.0, 6.0);
        let to = self.rejected().offset(16.0, -13.0);
        self.has_gate().then_some(Route([from, from.offset(-30.0, 2.0), to.offset(6.0, -20.0), to]))
    }

    fn has_gate(&self) -> bool {
        self.gateways.len() == 1
    }

    /// Returns the area that shows a lone limiter's state, above its gate.
    pub fn mechanism(&self) -> Rect {
        let center = Point::new(self.canvas.bounds().center().x, self.canvas.pick(50.0, 74.0));
        Rect::around(center, self.canvas.pick(104.0, 168.0), self.canvas.pick(56.0, 88.0))
    }

    pub fn callout(&self) -> Point {
        Point::new(self.canvas.bounds().center().x, self.canvas.pick(194.0, 280.0))
    }

    /// Returns the plot of the timeline.
    pub fn timeline(&self) -> Rect {
        self.canvas.pick(Rect::new(14.0, 236.0, 308.0, 35.0), Rect::new(34.0, 332.0, 592.0, 62.0))
    }
}
