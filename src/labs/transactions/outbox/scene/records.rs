//! Draws what the database, the broker, and shipping have stored about each order.

use hb_diagram::Kind;
use hb_diagram::scene::{Actor, Align, Canvas, Cell, Group, Icon, Label, Sign, Symbol, Tone};

use super::{MESSAGE, Painter, SERVICE, SHIPMENT, wording};
use crate::outbox::order_number;
use crate::outbox::program::PublishStrategy;
use crate::outbox::report::OrderStatus;
use crate::outbox::state::{BROKER, DATABASE, OrderId};

/// A cardboard box, seen from one corner.
const PACKAGE: &str = "M 0 -1 L .9 -.55 L .9 .55 L 0 1 L -.9 .55 L -.9 -.55 Z \
    M -.9 -.55 L 0 -.1 L .9 -.55 M 0 -.1 L 0 1";
/// The most packages drawn for one order.
const MAX_PACKAGES: u8 = 2;

/// What shipping has to show for an order.
#[derive(Clone, Copy, PartialEq, Eq)]
enum Package {
    Right,
    /// Its order has already shipped.
    Repeat,
    /// Its order doesn't exist.
    Phantom,
    /// It will never be sent.
    Missing,
    /// Its order isn't saved yet, but still may be.
    Early,
}

impl Painter<'_> {
    pub(super) fn database(&mut self) {
        let story = self.story;
        let cylinder = self.layout.cylinder();
        let actor = Actor::new(Icon::Component(Kind::Database), cylinder, SERVICE);
        let anchor = cylinder.right_center().offset(7.0, 0.0);
        let name = Label::new(wording::name(story, DATABASE), anchor, Tone::Ink);
        self.scene.add("database/box", Group { bounds: self.layout.node(DATABASE), tone: SERVICE });
        self.scene.add("database", actor.fault(story.world.status(DATABASE).fault()));
        self.scene.add("database/name", name.align(Align::Start));

        let headings: &[&str] = match story.params().strategy {
            PublishStrategy::Outbox => &["Orders", "Outbox"],
            PublishStrategy::ChangeDataCapture => &["Orders", "Log"],
            PublishStrategy::DatabaseFirst | PublishStrategy::BrokerFirst => &[],
        };
        for (column, (heading, tone)) in headings.iter().zip([SERVICE, MESSAGE]).enumerate() {
            let anchor = self.layout.cell(0, column).above(10.0);
            self.scene.add(format!("heading/{column}"), Label::new(*heading, anchor, tone));
        }

        for (row, status) in story.orders.iter().enumerate() {
            self.order_row(row, status);
        }
    }

    fn order_row(&mut self, row: usize, status: &OrderStatus) {
        let has_relay = self.story.params().strategy.has_relay();
        let is_tight = has_relay && self.layout.canvas == Canvas::Narrow;
        let number = order_number(status.order);
        let name = if is_tight { number.to_string() } else { format!("Order {number}") };

        let bounds = self.layout.cell(row, 0);
        let cell = if status.is_committed {
            Cell::new(name, bounds, SERVICE)
        } else if status.is_phantom() {
            let fate = if self.story.is_rejected(status.order) { "rejected" } else { "not saved" };
            Cell::new(format!("✗ {number} {fate}"), bounds, Tone::Red).dashed()
        } else if status.is_absent() {
            Cell::new(name, bounds, Tone::Gray).struck()
        } else {
            Cell::new(if is_tight { "not yet" } else { "not saved yet" }, bounds, Tone::Gray)
                .dashed()
        };
        self.scene.add(format!("order/{number}"), cell);

        if has_relay && status.is_committed {
            let bounds = self.layout.cell(row, 1);
            let cell = if self.story.is_marked_as_sent(status.order) {
                Cell::new("sent", bounds, MESSAGE)
            } else {
                Cell::new("unsent", bounds, MESSAGE).filled()
            };
            self.scene.add(format!("outbox/{number}"), cell);
        }
    }

    /// Draws the broker, with as many of its newest messages as fit.
    pub(super) fn broker(&mut self) {
        let bounds = self.layout.node(BROKER);
        self.scene.add("broker", Group { bounds, tone: MESSAGE });
        self.scene.add("broker/name", Label::name(wording::name(self.story, BROKER), bounds));

        let messages = self.story.messages();
        if messages.is_empty() {
            self.scene.add("broker/empty", Label::note("no messages", bounds.center()));
        }

        let has_room = self.layout.canvas == Canvas::Wide && self.layout.message_slots == 2;
        let hidden = messages.len().saturating_sub(self.layout.message_slots);
        for (slot, order) in messages.into_iter().skip(hidden).enumerate() {
            let number = order_number(order);
            let text = if has_room { format!("Order {number}") } else { number.to_string() };
            let cell = Cell::new(text, self.layout.message(slot), MESSAGE);
            self.scene.add(format!("broker/{slot}"), cell.filled());
        }
    }

    pub(super) fn shipments(&mut self) {
        let bounds = self.layout.shipments();
        let title = bounds.above(self.layout.canvas.pick(-12.0, -16.0));
        self.scene.add("shipments", Group { bounds, tone: SHIPMENT });
        self.scene.add("shipments/title", Label::new("Shipments", title, Tone::Ink));

        let packages: Vec<_> = self.story.orders.iter().flat_map(packages).collect();
        if packages.is_empty() {
            let center = self.layout.package(0, 1).below(-6.0);
            self.scene.add("shipments/empty", Label::note("none", center));
        }
        for (index, (order, package)) in packages.iter().enumerate() {
            self.package(index, packages.len(), *order, *package);
        }

        if self.story.params().inbox {
            self.inbox();
        }
    }

    fn package(&mut self, index: usize, count: usize, order: OrderId, package: Package) {
        let key = format!("package/{index}");
        let bounds = self.layout.package(index, count);
        let tone = match package {
            Package::Right => Tone::Green,
            Package::Repeat | Package::Phantom | Package::Missing => Tone::Red,
            Package::Early => SHIPMENT,
        };

        if package == Package::Missing {
            let size = 0.5 * bounds.width();
            let cross = Symbol { sign: Sign::Cross, center: bounds.center(), size, tone };
            self.scene.add(format!("{key}/gap"), Cell::new("", bounds, tone).dashed());
            self.scene.add(format!("{key}/cross"), cross);
        } else {
            self.scene.add(&key, Actor::new(Icon::Pictogram(PACKAGE), bounds, tone));
        }

        // On a phone, two marked names don't fit side by side.
        let has_room = count == 1 || self.layout.canvas == Canvas::Wide;
        let number = order_number(order);
        let name = match package {
            Package::Right if has_room => format!("✓ {number}"),
            Package::Phantom if has_room => format!("✗ {number}"),
            Package::Repeat if has_room => "✗ again".to_owned(),
            Package::Repeat => "again".to_owned(),
            Package::Missing if count == 1 => "not shipped".to_owned(),
            _ => number.to_string(),
        };
        self.scene.add(format!("{key}/name"), Label::new(name, bounds.below(10.0), tone));
    }

    /// Draws the IDs that shipping has handled, which commit with their shipments.
    fn inbox(&mut self) {
        let area = self.layout.package_row(1).expanded(self.layout.canvas.pick(-3.0, -8.0));
        self.scene.add("inbox/title", Label::new("Inbox", area.row(0, 2).center(), Tone::Ink));

        let orders = &self.story.orders;
        for (index, status) in orders.iter().enumerate().filter(|(_, status)| status.shipments > 0)
        {
            let number = order_number(status.order);
            let bounds = area.row(1, 2).column(index, orders.len()).expanded(-1.0);
            let cell = Cell::new(number.to_string(), bounds, SHIPMENT);
            let has_skipped = self.story.skipped == Some(status.order);
            self.scene
                .add(format!("inbox/{number}"), if has_skipped { cell.filled() } else { cell });
        }
    }
}

/// Returns the packages to draw for an order.
fn packages(status: &OrderStatus) -> Vec<(OrderId, Package)> {
    if status.is_lost() {
        return vec![(status.order, Package::Missing)];
    }

    let package = |index| match index {
        0 if status.is_committed => Package::Right,
        0 if status.is_pending => Package::Early,
        0 => Package::Phantom,
        _ => Package::Repeat,
    };
    (0..status.shipments.min(MAX_PACKAGES)).map(|index| (status.order, package(index))).collect()
}
