//! Where the parts go: the services and the broker in a row, above what the services store.

use hb_diagram::scene::{Callout, Canvas, Point, Rect, Route};
use hb_sim::protocol::NodeId;

use super::story::MAX_ORDERS;
use crate::outbox::Params;
use crate::outbox::report::OrderStatus;
use crate::outbox::state::{BROKER, DATABASE, ORDERS, RELAY, SHIPPING};

/// The distance from the end of an arrow to what it connects.
const GAP: f64 = 3.0;
/// The room that an actor's name takes under it.
const NAME_HEIGHT: f64 = 19.0;

/// The positions for one run on one canvas.
#[derive(Clone, Copy)]
pub struct Layout {
    pub canvas: Canvas,
    /// How many messages the broker has room to show.
    pub message_slots: usize,
    /// How many orders the database has room to show.
    order_rows: usize,
    /// How many rows of packages there are. The inbox takes the place of a second one.
    package_rows: usize,
    has_relay: bool,
}

impl Layout {
    /// The most packages in a row.
    pub const PACKAGES_PER_ROW: usize = 2;

    /// Creates the layout for a run whose orders end up as `outcome`.
    pub fn new(canvas: Canvas, params: &Params, outcome: &[OrderStatus]) -> Self {
        let messages: usize = outcome.iter().map(|status| status.messages).sum();
        let order_rows = usize::from(params.orders).min(MAX_ORDERS);
        let overflows = order_rows > 1 && outcome.iter().any(OrderStatus::is_duplicated);

        Self {
            canvas,
            message_slots: messages.clamp(2, 3),
            order_rows,
            package_rows: if params.inbox || overflows { 2 } else { 1 },
            has_relay: params.strategy.has_relay(),
        }
    }

    /// Returns the area of a node.
    pub fn node(self, node: NodeId) -> Rect {
        let canvas = self.canvas;
        let size = canvas.pick(42.0, 70.0);
        let in_top_row = |x| Point::new(x, canvas.pick(51.0, 82.0));
        let middle = canvas.pick(190.0, 372.0);

        match node {
            ORDERS => Rect::around(in_top_row(canvas.pick(45.0, 118.0)), size, size),
            BROKER => {
                Rect::around(in_top_row(middle), canvas.pick(108.0, 192.0), canvas.pick(34.0, 54.0))
            }
            SHIPPING => Rect::around(in_top_row(self.shipments().center().x), size, size),
            RELAY => Rect::new(middle - size / 2.0, self.panel_top() + 6.0, size, size),
            _ => self.database(),
        }
    }

    fn panel_top(self) -> f64 {
        self.canvas.pick(130.0, 198.0)
            + if self.is_roomy() { self.canvas.pick(10.0, 16.0) } else { 0.0 }
    }

    /// Returns whether shipping's panel has only one row, which leaves room to spread out.
    const fn is_roomy(self) -> bool {
        self.package_rows == 1
    }

    fn database(self) -> Rect {
        let rows = self.order_rows as f64 * self.row_height();
        let height = self.header_height() + rows + self.canvas.pick(4.0, 7.0);
        let width = self.canvas.pick(124.0, 212.0);
        Rect::new(self.canvas.pick(4.0, 12.0), self.panel_top(), width, height)
    }

    /// Returns the height of the database's title, and of its tables' headings if it has two.
    fn header_height(self) -> f64 {
        self.canvas.pick(40.0, 58.0)
            + if self.has_relay { self.canvas.pick(14.0, 18.0) } else { 0.0 }
    }

    fn row_height(self) -> f64 {
        if self.order_rows == 1 {
            self.canvas.pick(32.0, 42.0)
        } else {
            self.canvas.pick(26.0, 34.0)
        }
    }

    /// Returns the area of the icon beside the database's name.
    pub fn cylinder(self) -> Rect {
        let size = self.canvas.pick(28.0, 40.0);
        let center = self.database().above(self.canvas.pick(-20.0, -30.0));
        Rect::around(center.offset(-32.0, 0.0), size, size)
    }

    /// Returns a cell of the database. Column 0 is the order, and column 1 is its message.
    pub fn cell(self, row: usize, column: usize) -> Rect {
        let inside = self.database().expanded(self.canvas.pick(-3.0, -6.0));
        let top = self.database().top + self.header_height() + row as f64 * self.row_height();
        let line = Rect::new(inside.left, top, inside.width(), self.row_height());
        line.column(column, if self.has_relay { 2 } else { 1 })
            .expanded(self.canvas.pick(-2.0, -3.0))
    }

    /// Returns the place of a message in the broker. The oldest is nearest to shipping.
    pub fn message(self, slot: usize) -> Rect {
        let inside = self.node(BROKER).expanded(self.canvas.pick(-3.0, -6.0));
        let column = self.message_slots.saturating_sub(slot + 1);
        inside.column(column, self.message_slots).expanded(self.canvas.pick(-1.5, -3.0))
    }

    /// Returns the panel of what shipping stores.
    pub fn shipments(self) -> Rect {
        let rows = self.package_rows as f64 * self.package_row_height();
        let height = self.canvas.pick(24.0, 32.0) + rows;
        Rect::new(
            self.canvas.pick(244.0, 504.0),
            self.panel_top(),
            self.canvas.pick(88.0, 144.0),
            height,
        )
    }

    fn package_row_height(self) -> f64 {
        if self.is_roomy() { self.canvas.pick(64.0, 90.0) } else { self.canvas.pick(48.0, 66.0) }
    }

    /// Returns a row under the title of shipping's panel.
    pub fn package_row(self, row: usize) -> Rect {
        let panel = self.shipments();
        let height = self.package_row_height();
        let top = panel.bottom - self.package_rows.saturating_sub(row) as f64 * height;
        Rect::new(panel.left, top, panel.width(), height)
    }

    /// Returns the area of one of `count` packages, which leaves room for its name.
    pub fn package(self, index: usize, count: usize) -> Rect {
        let row = self.package_row(index / Self::PACKAGES_PER_ROW);
        let place = row.column(index % Self::PACKAGES_PER_ROW, count.min(Self::PACKAGES_PER_ROW));
        let size = (row.height() - NAME_HEIGHT - 4.0).min(self.canvas.pick(36.0, 56.0));
        Rect::around(place.center().offset(0.0, -NAME_HEIGHT / 2.0 - 1.0), size, size)
    }

    /// Returns the line from one node to the next.
    pub fn route(self, from: NodeId, to: NodeId) -> Route {
        let start = self.node(from);
        let end = self.node(to);
        match (from, to) {
            (ORDERS, DATABASE) => Self::down_to(start, end.top),
            (RELAY, BROKER) => Self::down_to(end, start.top).reversed(),
            (DATABASE, RELAY) => {
                let tip = end.left_center().offset(-GAP, 0.0);
                Route::straight(Point::new(start.right + GAP, tip.y), tip)
            }
            _ => Route::between(start, end),
        }
    }

    /// Returns the line from shipping to its panel.
    pub fn shipping_route(self) -> Route {
        Self::down_to(self.node(SHIPPING), self.panel_top())
    }

    /// Returns a line from under an actor's name, straight down to `bottom`.
    fn down_to(actor: Rect, bottom: f64) -> Route {
        let start = actor.below(NAME_HEIGHT + GAP);
        Route::straight(start, Point::new(start.x, bottom - GAP))
    }

    /// Places the callout under the panels, as close to `subject` as fits.
    pub fn callout(self, text: &str, subject: Option<Point>) -> Callout {
        let area = self.canvas.bounds().expanded(self.canvas.pick(-4.0, -12.0));
        let callout = Callout::new(text, area.center(), area.width());
        let size = callout.bounds();

        let panels_bottom = self.database().bottom.max(self.shipments().bottom);
        let relay_bottom = self.node(RELAY).bottom + 3.0 * NAME_HEIGHT;
        let top = panels_bottom.max(relay_bottom) + self.canvas.pick(12.0, 24.0);
        let y = (top + size.height() / 2.0).min(self.canvas.bounds().bottom - size.height() / 2.0);

        let x = subject.unwrap_or(area.center()).x;
        let x = x.min(area.right - size.width() / 2.0).max(area.left + size.width() / 2.0);
        let callout = callout.centered_on(Point::new(x, y));
        match subject {
            Some(subject) => callout.pointing_at(subject),
            None => callout,
        }
    }
}
