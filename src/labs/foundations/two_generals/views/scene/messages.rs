//! The messages, as arches over the valley.

use hb_diagram::scene::{Actor, Align, Dot, Icon, Label, Link, Rect, Route, Scene, Target, Tone};
use hb_sim::ActionTarget;
use hb_sim::protocol::Transit;

use super::layout::Layout;
use super::{tone_of, wording};
use crate::two_generals::explanation::moment::{CAPTURE_POINT, Dispatch, Messenger, Moment};
use crate::two_generals::model::generals::{A, B, Message};

/// The most messages that fit between the camps.
const MAX_ROWS: u8 = 4;
/// The most lanes that are far enough apart for an envelope on each.
const MAX_ENVELOPES: usize = 6;
/// The side of the square that selects a messenger.
const TARGET_SIZE: f64 = 36.0;
/// The icon of a message: a box with an envelope's flap.
const ENVELOPE: Icon = Icon::Pictogram("M -1.7 -1 L 0 .35 L 1.7 -1");

/// Draws the messages, from the highest arch to the lowest.
pub(super) fn draw(scene: &mut Scene, layout: Layout, moment: &Moment) {
    let rows = match moment.world.protocol().threshold {
        None => chain_rows(moment),
        Some(_) => round_rows(moment),
    };

    for (lane, row) in rows.iter().enumerate() {
        match row {
            Row::Message(dispatch) => {
                let text = match first_lost_round(moment, dispatch) {
                    Some(first) => format!("Rounds {first} to {}", dispatch.number()),
                    None => wording::message(dispatch, rows.len() > 1),
                };
                message(scene, layout, dispatch, text, lane, rows.len());
            }
            Row::Earlier(count) => {
                let anchor = layout.crossing(A, lane, rows.len()).point_at(0.5).offset(0.0, -8.0);
                scene.add("earlier", Label::note(format!("Messages 1 to {count} arrived"), anchor));
            }
            Row::Empty => {}
        }
    }
}

/// What one lane between the camps shows.
enum Row {
    Message(Dispatch),
    /// This many messages at the start of a long chain.
    Earlier(u8),
    Empty,
}

/// Returns the whole chain if it fits, and otherwise the part up to the latest message.
fn chain_rows(moment: &Moment) -> Vec<Row> {
    let row = |number| {
        let sent = moment.dispatches.iter().find(|dispatch| dispatch.number() == number);
        Row::Message(sent.cloned().unwrap_or_else(|| Dispatch::planned(number)))
    };

    let latest = moment.dispatches.iter().map(Dispatch::number).max().unwrap_or(1);
    if latest <= MAX_ROWS {
        return (1..=moment.world.protocol().length.min(MAX_ROWS)).map(row).collect();
    }
    let hidden = latest - (MAX_ROWS - 1);
    [Row::Earlier(hidden)].into_iter().chain((hidden + 1..=latest).map(row)).collect()
}

/// Returns each general's last message that got through in an earlier round, and then their latest.
/// If none got through, the previous round's takes its place.
fn round_rows(moment: &Moment) -> Vec<Row> {
    let newest_first =
        |from| moment.dispatches.iter().rev().filter(move |dispatch| dispatch.from == from);
    let earlier = [A, B].map(|from| {
        let delivered = newest_first(from).skip(1).find(|dispatch| {
            dispatch.best_messenger().is_some_and(|best| best.transit == Transit::Arrived)
        });
        delivered.or_else(|| newest_first(from).nth(1))
    });
    let latest = [A, B].map(|from| newest_first(from).next());

    let dispatches = earlier.into_iter().chain(latest);
    dispatches.map(|dispatch| dispatch.cloned().map_or(Row::Empty, Row::Message)).collect()
}

/// If `dispatch` ends a streak of lost rounds that follows a delivery, returns the streak's first
/// round. Those rounds share one lane.
fn first_lost_round(moment: &Moment, dispatch: &Dispatch) -> Option<u8> {
    let (round, transit) = moment
        .dispatches
        .iter()
        .rev()
        .filter(|sent| sent.from == dispatch.from && matches!(sent.message, Message::Level(..)))
        .filter_map(|sent| Some((sent.number(), sent.best_messenger()?.transit)))
        .find(|(_, transit)| *transit != Transit::Lost)?;

    let first = round + 1;
    (transit == Transit::Arrived && first < dispatch.number()).then_some(first)
}

/// Draws a message in its lane. If it's the only one, each of its copies gets a lane.
fn message(
    scene: &mut Scene,
    layout: Layout,
    dispatch: &Dispatch,
    text: String,
    lane: usize,
    row_count: usize,
) {
    let key = format!("message/{}/{}", dispatch.number(), dispatch.from);
    let tone = tone_of(dispatch.from);
    let (lane_count, messengers) = match row_count {
        1 => (dispatch.messengers.len(), dispatch.messengers.clone()),
        count => (count, Vec::from_iter(dispatch.best_messenger())),
    };
    let route = |copy| layout.crossing(dispatch.from, lane + copy, lane_count.max(1));
    scene.add_target(Target::link(A, B, "Road between A and B", route(0)));

    let anchor = route(0).point_at(0.5).offset(0.0, -layout.canvas.pick(15.0, 22.0));
    let label = if messengers.is_empty() {
        scene.add(format!("{key}/planned"), Link::idle(route(0)));
        Label::note(text, anchor)
    } else {
        Label::new(text, anchor, tone)
    };
    scene.add(&key, label.size(layout.canvas.pick(13.0, 15.0)));

    for (copy, carrier) in messengers.into_iter().enumerate() {
        let key = format!("{key}/{copy}");
        messenger(scene, &key, route(copy), carrier, tone);
        if lane_count <= MAX_ENVELOPES {
            envelope(scene, &key, layout, route(copy), carrier.transit, tone);
        }
    }
}

/// Draws how far a messenger has come.
fn messenger(
    scene: &mut Scene,
    key: &str,
    route: Route,
    Messenger { id, transit }: Messenger,
    tone: Tone,
) {
    match transit {
        Transit::InFlight(progress) => {
            scene.add(format!("{key}/way"), Link::idle(route));
            scene.add(key, Dot::new(route.point_at(progress), 6.0, tone).moving());

            let bounds = Rect::around(route.point_at(progress), TARGET_SIZE, TARGET_SIZE);
            let name = format!("Messenger {id}");
            scene.add_target(Target::area(ActionTarget::Message(id), name, bounds));
        }
        Transit::Arrived => scene.add(format!("{key}/arrow"), Link::arrow(route, tone)),
        Transit::Lost => scene.add(format!("{key}/lost"), Link::lost(route.until(CAPTURE_POINT))),
    }
}

/// Draws the envelope of a message that has arrived or been captured.
fn envelope(
    scene: &mut Scene,
    key: &str,
    layout: Layout,
    route: Route,
    transit: Transit,
    tone: Tone,
) {
    let height = layout.canvas.pick(14.0, 20.0);
    let bounds = Rect::around(route.point_at(CAPTURE_POINT), 1.5 * height, height);
    let tone = match transit {
        Transit::InFlight(_) => return,
        Transit::Arrived => tone,
        Transit::Lost => Tone::Red,
    };
    scene.add(format!("{key}/envelope"), Actor::new(ENVELOPE, bounds, tone));

    if transit == Transit::Lost {
        // The label goes on the side that the messenger never reached.
        let (anchor, align) = if route.point_at(0.0).x < bounds.left {
            (bounds.right_center().offset(5.0, 0.0), Align::Start)
        } else {
            (bounds.left_center().offset(-5.0, 0.0), Align::End)
        };
        scene.add(format!("{key}/captured"), Label::new("✗ captured", anchor, tone).align(align));
    }
}
