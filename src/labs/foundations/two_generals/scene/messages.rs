//! The messages between the camps, one under the other, with a line for each messenger.

use hb_diagram::scene::{Dot, Label, Link, Point, Rect, Route, Scene, Tone};

use super::layout::Layout;
use super::moment::{CAPTURE_POINT, Dispatch, Fate, Moment};
use super::{tone_of, wording};
use crate::two_generals::protocol::{A, B};

/// The most messages that fit between the camps.
const MAX_ROWS: u8 = 4;
/// The least distance between the lines of two messengers. With less room, they share one line.
const MIN_SPACING: f64 = 11.0;
const MAX_SPACING: f64 = 24.0;

/// Draws the messages. Returns where the messenger on the lowest line was captured, if that happened.
pub(super) fn draw(scene: &mut Scene, layout: Layout, moment: &Moment) -> Option<Point> {
    let protocol = moment.world.protocol();
    let rows = match protocol.threshold {
        None => chain_rows(moment),
        Some(_) => round_rows(moment),
    };

    let mut capture = None;
    for (index, row) in rows.iter().enumerate() {
        let area = layout.road().row(index, rows.len());
        capture = None;
        match row {
            Row::Message(dispatch) => {
                capture = message(scene, layout, area, dispatch, protocol.copies);
            }
            Row::Earlier(count) => {
                scene.add(
                    "earlier",
                    Label::note(format!("Messages 1 to {count} arrived"), area.center()),
                );
            }
            Row::Empty => {}
        }
    }
    capture
}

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
fn round_rows(moment: &Moment) -> Vec<Row> {
    let newest_first =
        |from| moment.dispatches.iter().rev().filter(move |dispatch| dispatch.from == from);
    let delivered = [A, B].map(|from| {
        newest_first(from).skip(1).find(|dispatch| dispatch.fate() == Some(Fate::Arrived))
    });
    let latest = [A, B].map(|from| newest_first(from).next());

    let dispatches = delivered.into_iter().chain(latest);
    dispatches.map(|dispatch| dispatch.cloned().map_or(Row::Empty, Row::Message)).collect()
}

/// Draws one message in `area`. Returns where its last messenger was captured, if they all were.
fn message(
    scene: &mut Scene,
    layout: Layout,
    area: Rect,
    dispatch: &Dispatch,
    copies: u8,
) -> Option<Point> {
    let key = format!("message/{}/{}", dispatch.number(), dispatch.from);
    let tone = tone_of(dispatch.from);

    let label_gap = layout.canvas.pick(15.0, 19.0);
    let count = dispatch.messengers.len().max(copies.into());
    let spacing = ((area.height() - label_gap - 6.0) / count as f64).min(MAX_SPACING);
    let shares_line = count > 1 && spacing < MIN_SPACING;
    let spread = if shares_line { 0.0 } else { (count - 1) as f64 * spacing };
    let top = area.center().y + (label_gap - spread) / 2.0;

    let text = wording::message(dispatch.message, if shares_line { count } else { 1 });
    let anchor = Point::new(area.center().x, top - label_gap);
    let size = layout.canvas.pick(13.0, 15.0);
    let Some(fate) = dispatch.fate() else {
        scene.add(&key, Label::note(text, anchor).size(size));
        scene.add(format!("{key}/planned"), Link::idle(layout.crossing(dispatch.from, top)));
        return None;
    };
    scene.add(&key, Label::new(text, anchor, tone).size(size));

    let lines = if shares_line { &[fate][..] } else { &dispatch.messengers };
    for (index, &fate) in lines.iter().enumerate() {
        let route = layout.crossing(dispatch.from, top + index as f64 * spacing);
        messenger(scene, &format!("{key}/{index}"), route, fate, tone);
    }

    // One label says what the crosses mean.
    let last_captured = lines.iter().rposition(|fate| *fate == Fate::Captured)?;
    let route = layout.crossing(dispatch.from, top + last_captured as f64 * spacing);
    let beyond = route.point_at(CAPTURE_POINT + layout.canvas.pick(0.23, 0.13));
    scene.add_first_that_fits(
        format!("{key}/captured"),
        [Label::new("captured", beyond, Tone::Red)],
    );

    let lowest = layout.crossing(dispatch.from, top + spread);
    (fate == Fate::Captured).then(|| lowest.point_at(CAPTURE_POINT))
}

fn messenger(scene: &mut Scene, key: &str, route: Route, fate: Fate, tone: Tone) {
    match fate {
        Fate::Crossing(progress) => {
            scene.add(format!("{key}/way"), Link::idle(route));
            scene.add(key, Dot::new(route.point_at(progress), 6.0, tone).moving());
        }
        Fate::Arrived => scene.add(format!("{key}/arrow"), Link::arrow(route, tone)),
        Fate::Captured => scene.add(format!("{key}/lost"), Link::lost(route.until(CAPTURE_POINT))),
    }
}
