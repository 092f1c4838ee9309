//! The messages that mattered, as labeled arrows.

use hb_diagram::scene::{Canvas, Label, Link, Pill, Point, Rect, Route, Scene, Tone};
use hb_sim::protocol::NodeId;

use super::layout::Layout;
use super::story::Hop;
use super::{ACK, GOSSIP, Moment, PING};
use crate::swim::protocol::MessageKind;

/// The most broken links to draw. A partition of a large group has far more.
const MAX_BROKEN_LINKS: usize = 18;

/// A line between two members, and what travels on it.
struct Arrow {
    key: String,
    route: Route,
    link: Link,
    text: String,
    tone: Tone,
}

/// Draws the probe and the gossip about it, and labels one arrow of each kind.
pub(super) fn add(scene: &mut Scene, moment: &Moment, layout: Layout) {
    let gossip = gossip(moment, layout);
    let mut arrows = Vec::new();
    if moment.comeback().is_none() {
        // The indirect paths give way to the gossip that follows them.
        arrows.extend(probe(moment, layout, gossip.is_empty()));
    }
    arrows.extend(gossip);
    if !moment.story.has_doubt() {
        arrows.extend(broken_links(moment, layout));
    }

    let mut labeled = Vec::new();
    for arrow in &arrows {
        scene.add(&arrow.key, arrow.link);
        if !labeled.contains(&&arrow.text) && add_label(scene, arrow, &arrows) {
            labeled.push(&arrow.text);
        }
    }
}

fn probe(moment: &Moment, layout: Layout, shows_helpers: bool) -> Vec<Arrow> {
    const LOSS_POINT: f64 = 0.95;
    const LANE_OFFSET: f64 = 4.8;

    let Some(probe) = moment.story.probe() else { return Vec::new() };
    let ends = [probe.origin, probe.target];
    let is_direct = |hop: &Hop| ends.contains(&hop.from) && ends.contains(&hop.to);
    let hops = moment.story.hops();

    let arrow = |hop: &Hop| {
        let has_return = hops.iter().any(|other| other.from == hop.to && other.to == hop.from);
        let lane = if has_return { LANE_OFFSET } else { 0.0 };
        let route = layout.route(hop.from, hop.to).in_lane(lane);
        let is_overdue = is_direct(hop) && moment.story.has_doubt() && !has_return;

        let (text, tone) = match hop.kind {
            MessageKind::Ack if hop.is_lost => ("ack lost", Tone::Red),
            MessageKind::Ack => ("ack", ACK),
            MessageKind::Ping if hop.is_lost => ("ping lost", Tone::Red),
            MessageKind::Ping if is_overdue => ("ping, no ack", PING),
            MessageKind::Ping => ("ping", PING),
            MessageKind::PingReq if hop.is_lost => ("request lost", Tone::Red),
            MessageKind::PingReq => (layout.canvas.pick("ask", "“ping it for me”"), PING),
        };
        let link = if hop.is_lost {
            Link::lost(route.until(LOSS_POINT))
        } else if moment.is_in_flight(hop) {
            Link::dashed_arrow(route, tone)
        } else {
            Link::arrow(route, tone)
        };
        Arrow { key: format!("hop/{}/{}", hop.from, hop.to), route, link, text: text.into(), tone }
    };
    hops.iter().filter(|hop| shows_helpers || is_direct(hop)).map(arrow).collect()
}

fn gossip(moment: &Moment, layout: Layout) -> Vec<Arrow> {
    let text = match moment.comeback().map(|entry| entry.incarnation) {
        Some(number @ 1..) if layout.canvas == Canvas::Wide => {
            format!("alive, incarnation {number}")
        }
        _ => "gossip".to_owned(),
    };

    let arrow = |(from, to): (NodeId, NodeId)| {
        let route = layout.route(from, to);
        let link = Link::arrow(route, GOSSIP);
        Arrow { key: format!("gossip/{to}"), route, link, text: text.clone(), tone: GOSSIP }
    };
    moment.gossip().into_iter().map(arrow).collect()
}

fn broken_links(moment: &Moment, layout: Layout) -> Vec<Arrow> {
    let arrow = |(from, to): (NodeId, NodeId)| {
        let route = layout.route(from, to);
        let key = format!("cut/{from}/{to}");
        Arrow { key, route, link: Link::cut(route), text: "bad link".to_owned(), tone: Tone::Red }
    };
    moment.world.network().blocked_links().into_iter().take(MAX_BROKEN_LINKS).map(arrow).collect()
}

/// Puts an arrow's label on it, or else beside it, clear of the other arrows. Returns whether there
/// was room.
fn add_label(scene: &mut Scene, arrow: &Arrow, arrows: &[Arrow]) -> bool {
    /// Where to try along the arrow, best first.
    const POSITIONS: [f64; 5] = [0.5, 0.36, 0.64, 0.24, 0.74];
    /// The length of an arrow that its label must leave visible.
    const MIN_VISIBLE: f64 = 30.0;

    let key = format!("{}/label", arrow.key);
    let is_clear = |area: Rect| {
        let mut others = arrows.iter().filter(|other| other.key != arrow.key);
        scene.has_room_for(area.expanded(6.0)) && !others.any(|other| crosses(other.route, area))
    };

    let [start, .., end] = arrow.route.0;
    let pill = |position| Pill::new(&arrow.text, arrow.route.point_at(position), arrow.tone);
    let is_long = start.distance_to(end) > pill(0.5).bounds().width() + MIN_VISIBLE;
    let on_line = POSITIONS.into_iter().map(pill).find(|pill| is_long && is_clear(pill.bounds()));
    if let Some(pill) = on_line {
        scene.add(key, pill);
        return true;
    }

    let lanes = [12.0, 18.0, 25.0, -12.0, -18.0].map(|distance| arrow.route.in_lane(distance));
    let anchors = lanes.iter().flat_map(|lane| POSITIONS.map(|position| lane.point_at(position)));
    let beside = anchors
        .map(|anchor| Label::new(&arrow.text, anchor, arrow.tone))
        .find(|label| is_clear(label.bounds()) && !crosses(arrow.route, label.bounds()));
    beside.is_some_and(|label| scene.add_first_that_fits(key, [label]))
}

/// Returns whether a straight route runs through an area.
fn crosses(route: Route, area: Rect) -> bool {
    let [start, .., end] = route.0;
    let span =
        Rect::around(start.toward(end, 0.5), (end.x - start.x).abs(), (end.y - start.y).abs());

    // The line misses the area if all four corners are on one side of it.
    let is_left = |corner: Point| {
        (end.x - start.x) * (corner.y - start.y) < (end.y - start.y) * (corner.x - start.x)
    };
    let sides =
        [area.left, area.right].map(|x| [area.top, area.bottom].map(|y| is_left(Point::new(x, y))));
    let sides = sides.as_flattened();
    span.expanded(1.0).overlaps(area) && sides.contains(&true) && sides.contains(&false)
}
