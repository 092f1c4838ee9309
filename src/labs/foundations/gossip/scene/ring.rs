//! A small cluster: each node with its version, and each call as an arrow.

use hb_diagram::Kind;
use hb_diagram::scene::{
    Actor, Canvas, Icon, Label, Link, Message, Point, Rect, Route, Scene, Tone,
};

use super::moment::Moment;
use super::{SPREADING, SYNC, tone_of};
use crate::gossip::NodeState;
use crate::gossip::protocol::{Transfer, TransferKind};

/// The most calls to draw in one round.
const MAX_CALLS: usize = 32;

/// Where the nodes go: clockwise from the origin, at the top.
#[derive(Clone, Copy)]
struct Ring {
    canvas: Canvas,
    nodes: usize,
}

impl Ring {
    fn center(self) -> Point {
        self.canvas.pick(Point::new(168.0, 129.0), Point::new(330.0, 190.0))
    }

    fn direction(self, node: usize) -> Point {
        Point::new(0.0, 0.0).on_circle(1.0, node as f64 / self.nodes as f64)
    }

    fn node(self, node: usize) -> Rect {
        let direction = self.direction(node);
        let across = direction.x * self.canvas.pick(108.0, 210.0);
        let down = direction.y * self.canvas.pick(88.0, 134.0);
        let size = self.canvas.pick(34.0, 56.0);
        Rect::around(self.center().offset(across, down), size, size)
    }

    /// Creates a label just outside the ring, beside a node.
    fn label(self, node: usize, text: &str, tone: Tone) -> Label {
        let bounds = self.node(node);
        let direction = self.direction(node);
        let size = Label::new(text, bounds.center(), tone).bounds();

        let anchor = if direction.x.abs() < 0.1 {
            let down = (bounds.height() / 2.0 + 11.0).copysign(direction.y);
            bounds.center().offset(0.0, down)
        } else {
            let across = (bounds.width() + size.width()) / 2.0 + 4.0;
            bounds.center().offset(across.copysign(direction.x), 0.0)
        };
        Label::new(text, anchor, tone)
    }

    /// Returns a curve that bends toward the center, so that it clears the nodes in between.
    fn route(self, from: usize, to: usize) -> Route {
        const BEND: f64 = 0.3;
        let from = self.node(from).expanded(2.0);
        let to = self.node(to).expanded(3.0);
        let middle = from.center().toward(to.center(), 0.5).toward(self.center(), BEND);

        let start = from.edge_toward(middle);
        let end = to.edge_toward(middle);
        Route([start, start.toward(middle, 0.67), end.toward(middle, 0.67), end])
    }
}

pub(super) fn add(scene: &mut Scene, moment: &Moment<'_>, canvas: Canvas) {
    let ring = Ring { canvas, nodes: moment.epidemic.nodes.len() };
    for (index, node) in moment.epidemic.nodes.iter().enumerate() {
        let state = moment.state(node);
        let version = if state == NodeState::Susceptible { "v1" } else { "v2" };
        let actor =
            Actor::new(Icon::Component(Kind::Database), ring.node(index), tone_of(state, moment));
        scene.add(format!("node/{index}"), actor.value(version));
    }
    add_labels(scene, moment, ring);

    match moment.progress {
        Some(progress) => add_calls_in_flight(scene, moment, ring, progress),
        None if moment.is_over || moment.round.calls == 0 => add_paths(scene, moment, ring),
        None => add_calls(scene, moment, ring),
    }
}

/// Names the origin, and each node that was missed, was repaired, or has stopped before others.
fn add_labels(scene: &mut Scene, moment: &Moment<'_>, ring: Ring) {
    let nodes = moment.epidemic.nodes.iter().enumerate();
    let in_state = |state| {
        nodes.clone().filter(move |(_, node)| moment.state(node) == state).map(|(index, _)| index)
    };

    if moment.is_over {
        for index in in_state(NodeState::Susceptible) {
            let labels =
                ["✗ never told", "✗ missed", "✗"].map(|text| ring.label(index, text, Tone::Red));
            scene.add_first_that_fits(format!("node/{index}/missed"), labels);
        }
    }
    for transfer in first_deliveries(moment).filter(|transfer| transfer.kind == TransferKind::Sync)
    {
        let labels = ["✓ synced", "✓"].map(|text| ring.label(transfer.to, text, SYNC));
        scene.add_first_that_fits(format!("node/{}/synced", transfer.to), labels);
    }

    scene.add_first_that_fits("origin", [ring.label(0, "v2 started here", Tone::Ink)]);
    if moment.round.infective > 0 {
        for index in in_state(NodeState::Removed) {
            let label = ring.label(index, "stopped", Tone::Green);
            scene.add_first_that_fits(format!("node/{index}/stopped"), [label]);
        }
    }
}

/// Draws the next round's calls on their way, before anyone knows what they will find.
fn add_calls_in_flight(scene: &mut Scene, moment: &Moment<'_>, ring: Ring, progress: f64) {
    let round = moment.round.number + 1;
    for (index, transfer) in moment.transfers(round).take(MAX_CALLS).enumerate() {
        let route = ring.route(transfer.from, transfer.to);
        scene.add(format!("call/{round}/{index}/path"), Link::idle(route));
        if transfer.kind != TransferKind::Lost {
            let message = Message::new("v2", route, progress, transfer_tone(transfer));
            scene.add_message(format!("call/{round}/{index}/message"), message);
        }
    }
}

/// Draws the latest round's calls, and fades the ones that found the update already there.
fn add_calls(scene: &mut Scene, moment: &Moment<'_>, ring: Ring) {
    let round = moment.round.number;
    let mut transfers: Vec<&Transfer> = moment.transfers(round).collect();
    transfers.sort_by_key(|transfer| !transfer.is_news);

    for (index, transfer) in transfers.into_iter().take(MAX_CALLS).enumerate() {
        let route = ring.route(transfer.from, transfer.to);
        let key = format!("call/{round}/{index}");
        if transfer.kind == TransferKind::Lost {
            scene.add(key, Link::lost(route.until(0.6)));
        } else if transfer.is_news {
            scene.add(key, Link::arrow(route, transfer_tone(transfer)));
        } else {
            scene.add(key, Link::idle(route));
        }
    }
}

/// Draws who has told whom. After a sync, the rumor's paths fade so that the repairs stand out.
fn add_paths(scene: &mut Scene, moment: &Moment<'_>, ring: Ring) {
    let has_repairs = first_deliveries(moment).any(|transfer| transfer.kind == TransferKind::Sync);

    for transfer in first_deliveries(moment) {
        let route = ring.route(transfer.from, transfer.to);
        let key = format!("path/{}", transfer.to);
        if transfer.kind == TransferKind::Rumor && has_repairs {
            scene.add(key, Link::wire(route));
        } else {
            scene.add(key, Link::arrow(route, transfer_tone(transfer)));
        }
    }
}

/// Iterates over the transfers so far that gave a node the update.
fn first_deliveries<'a>(moment: &'a Moment<'_>) -> impl Iterator<Item = &'a Transfer> {
    let transfers = moment.epidemic.transfers.iter();
    transfers.filter(|transfer| transfer.is_news && transfer.round <= moment.round.number)
}

fn transfer_tone(transfer: &Transfer) -> Tone {
    if transfer.kind == TransferKind::Sync { SYNC } else { SPREADING }
}
