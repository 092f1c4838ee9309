//! The lab's scene: an order's way to the database, and its message's way to shipping.

mod layout;
mod records;
mod story;
#[cfg(test)]
mod tests;
mod wording;

use hb_diagram::scene::{
    Actor, Align, Canvas, Dot, Icon, Label, Link, Pill, Point, Route, Scene, Stat, Target, Tone,
};
use hb_sim::protocol::{Cluster, NodeId, Status};
use hb_sim::{History, Micros};

use self::layout::Layout;
use self::story::Story;
use self::wording::Subject;
use super::Outbox;
use super::report::{OrderStatus, order_statuses};
use super::state::{BROKER, DATABASE, Message, ORDERS, RELAY, SHIPPING};

/// The color of the order service, its database, and the orders in it.
const SERVICE: Tone = Tone::Blue;
/// The color of messages, and of everything that carries them.
const MESSAGE: Tone = Tone::Gold;
/// The color of shipping and what it stores.
const SHIPMENT: Tone = Tone::Purple;

/// Half the distance between two arrows that connect the same nodes.
const LANE: f64 = 6.0;

/// Draws the system as of `at`.
pub fn draw(history: &History<Cluster<Outbox>>, at: Micros, canvas: Canvas) -> Scene {
    let story = Story::at(history, at);
    let outcome = order_statuses(history.last());

    let mut painter = Painter {
        scene: Scene::new(canvas, wording::description(&story)),
        layout: Layout::new(canvas, story.params(), &outcome),
        story: &story,
    };
    painter.processes();
    painter.database();
    painter.broker();
    painter.shipments();
    painter.writes();
    painter.deliveries();
    painter.callout();
    for node in (ORDERS..).take(story.world.members().len()) {
        painter.crash(node);
        painter.target(node);
    }
    painter.messages();
    painter.scene
}

/// Returns how many orders, messages, and shipments there are as of `at`. They should be equal.
pub fn stats(history: &History<Cluster<Outbox>>, at: Micros) -> Vec<Stat> {
    let orders = order_statuses(&history.world_at(at.min(history.end())));
    let stat = |label, count: fn(&OrderStatus) -> usize, is_wrong: fn(&OrderStatus) -> bool| {
        let total: usize = orders.iter().map(count).sum();
        let tone = if orders.iter().any(is_wrong) { Tone::Red } else { Tone::Ink };
        Stat::new(label, total.to_string(), tone)
    };

    vec![
        stat("Orders saved", |status| status.is_committed.into(), OrderStatus::is_phantom),
        stat("Messages published", |status| status.messages, OrderStatus::is_lost),
        stat("Shipments", |status| status.shipments.into(), OrderStatus::is_wrong),
    ]
}

/// What has traveled from one node to another.
#[derive(Clone, Copy, Default)]
struct Traffic {
    has_arrived: bool,
    /// Whether something that was due will never come.
    is_missing: bool,
    /// Whether the same thing came more than once.
    is_repeated: bool,
}

/// Adds the parts of one moment to a scene.
struct Painter<'a> {
    scene: Scene,
    layout: Layout,
    story: &'a Story,
}

impl Painter<'_> {
    fn processes(&mut self) {
        for (node, tone) in [(ORDERS, SERVICE), (SHIPPING, SHIPMENT), (RELAY, MESSAGE)] {
            if self.story.process(node).is_none() {
                continue;
            }

            let bounds = self.layout.node(node);
            let actor = Actor::new(Icon::Server, bounds, tone);
            let name = Label::name(wording::name(self.story, node), bounds);
            self.scene
                .add(format!("node/{node}"), actor.fault(self.story.world.status(node).fault()));
            self.scene.add(format!("node/{node}/name"), name);
        }
    }

    /// Draws the write to the database and the write to the broker.
    fn writes(&mut self) {
        let story = self.story;
        let [save_text, publish_text] = wording::writes(story, self.layout.canvas);
        let save = Traffic {
            has_arrived: story.any(|status| status.is_committed),
            is_missing: story.any(OrderStatus::is_phantom),
            is_repeated: false,
        };
        self.link(ORDERS, DATABASE, save, SERVICE);
        self.label("save", save_text, self.layout.route(ORDERS, DATABASE), save, SERVICE);

        let publisher = if story.params().strategy.has_relay() { RELAY } else { ORDERS };
        let publish = Traffic {
            has_arrived: story.any(|status| status.messages > 0),
            is_missing: story.any(OrderStatus::is_lost),
            is_repeated: story.any(|status| status.messages > 1),
        };
        self.link(publisher, BROKER, publish, MESSAGE);
        self.label("publish", publish_text, self.layout.route(publisher, BROKER), publish, MESSAGE);

        if let Some(relay) = story.process(RELAY) {
            let has_arrived = relay.order > 0 || publish.has_arrived;
            let read = Traffic { has_arrived, ..Traffic::default() };
            self.link(DATABASE, RELAY, read, MESSAGE);
            if self.layout.canvas == Canvas::Wide {
                self.label("read", "read", self.layout.route(DATABASE, RELAY), read, MESSAGE);
            }
        }
    }

    /// Draws the way from the broker to a shipment.
    fn deliveries(&mut self) {
        let story = self.story;
        let has_shipped = story.any(|status| status.shipments > 0);
        let is_working = story.process(SHIPPING).is_some_and(|process| process.order > 0);
        let delivery = Traffic {
            has_arrived: has_shipped || is_working,
            is_missing: false,
            is_repeated: story.skipped.is_some() || story.any(OrderStatus::is_duplicated),
        };
        self.link(BROKER, SHIPPING, delivery, MESSAGE);

        let route = self.layout.shipping_route();
        let link = if has_shipped { Link::arrow(route, SHIPMENT) } else { Link::wire(route) };
        self.scene.add("ship", link);
    }

    /// Draws one line, or two if both something right and something wrong happened on it.
    fn link(&mut self, from: NodeId, to: NodeId, traffic: Traffic, tone: Tone) {
        const LOST_AT: f64 = 0.6;
        let key = format!("link/{from}/{to}");
        let route = self.layout.route(from, to);
        let network = self.story.world.network();
        if !network.can_reach(from, to) || !network.can_reach(to, from) {
            return self.scene.add(key, Link::cut(route));
        }

        let has_two_lines = traffic.has_arrived && (traffic.is_missing || traffic.is_repeated);
        let lane = if has_two_lines { LANE } else { 0.0 };
        let first = route.in_lane(lane);
        let link = match traffic {
            Traffic { is_missing: true, .. } => Link::lost(first.until(LOST_AT)),
            Traffic { has_arrived: true, .. } => Link::arrow(first, tone),
            _ => Link::wire(first),
        };
        self.scene.add(&key, link);
        if has_two_lines {
            self.scene.add(format!("{key}/second"), Link::arrow(route.in_lane(-lane), tone));
        }
    }

    /// Labels a line: under it if it's level, and otherwise on its right.
    fn label(&mut self, key: &str, text: &str, route: Route, traffic: Traffic, tone: Tone) {
        let Route([start, .., end]) = route;
        let middle = route.point_at(0.5);
        let tone = if traffic.is_missing && !traffic.has_arrived { Tone::Red } else { tone };

        let label = if (end.x - start.x).abs() > (end.y - start.y).abs() {
            Label::new(text, middle.offset(0.0, LANE + 11.0), tone)
        } else {
            Label::new(text, middle.offset(LANE + 10.0, 0.0), tone).align(Align::Start)
        };
        self.scene.add(key, label);
    }

    /// Marks a node that has crashed. The mark stays after a restart, because it's the cause.
    fn crash(&mut self, node: NodeId) {
        // The broker has no icon to carry a pause symbol.
        let is_paused = node == BROKER && self.story.world.status(node) == Status::Paused;
        if node == DATABASE || !(is_paused || self.story.crashed.contains(&node)) {
            return;
        }

        let key = format!("node/{node}/crash");
        let bounds = self.layout.node(node);
        let point = wording::crash_point(self.story, node);
        let (short, tone) = match self.story.world.status(node) {
            Status::Paused if is_paused => ("paused", Tone::Gray),
            Status::Up if point.is_none() => ("restarted", Tone::Gray),
            _ => ("✗ crashed", Tone::Red),
        };

        if node == RELAY {
            self.scene.add(&key, Pill::status(short, bounds, tone));
            if let Some(point) = point {
                let label = Label::new(point, bounds.below(52.0), Tone::Red);
                self.scene.add(format!("{key}/point"), label);
            }
            return;
        }

        let texts = point.map(|point| format!("{short} {point}")).into_iter().chain([short.into()]);
        let anchor = bounds.above(self.layout.canvas.pick(15.0, 19.0));
        let area = self.layout.canvas.bounds().expanded(-2.0);
        let pills = texts.map(|text| {
            let half_width = Pill::new(&text, anchor, tone).bounds().width() / 2.0;
            let x = anchor.x.max(area.left + half_width).min(area.right - half_width);
            Pill::new(text, Point::new(x, anchor.y), tone)
        });
        self.scene.add_first_that_fits(key, pills);
    }

    fn target(&mut self, node: NodeId) {
        let action = format!("Select {}", wording::name(self.story, node));
        let bounds = self.layout.node(node).expanded(4.0);
        self.scene.add(format!("node/{node}/target"), Target { node, action, bounds });
    }

    /// Draws the orders and messages in flight, but not the replies to them.
    fn messages(&mut self) {
        const MAX_DOTS: usize = 12;
        for (due, envelope) in self.story.world.in_flight().take(MAX_DOTS) {
            let tone = match envelope.message {
                Message::Commit(_) => SERVICE,
                Message::Row(1..) | Message::Publish(_) | Message::Deliver(..) => MESSAGE,
                _ => continue,
            };
            let route = self.layout.route(envelope.from, envelope.to);
            let center = route.point_at(self.story.at.progress(envelope.sent, due));
            self.scene
                .add(format!("message/{}", envelope.id), Dot::new(center, 6.0, tone).moving());
        }
    }

    fn callout(&mut self) {
        let Some((text, subject)) = wording::callout(self.story) else { return };
        let database = self.layout.node(DATABASE);
        let subject = subject.map(|subject| match subject {
            Subject::Database => database.bottom_center(),
            Subject::Outbox => Point::new(self.layout.cell(0, 1).center().x, database.bottom),
            Subject::Shipments => self.layout.shipments().bottom_center(),
        });
        self.scene.add("callout", self.layout.callout(&text, subject));
    }
}
