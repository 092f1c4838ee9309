//! Turns a sequence diagram's layout into SVG elements.

use std::fmt::Write;

use super::{
    Event, Message, Participant, Tone,
    layout::{ARROW_RADIUS, Column, ICON_SIZE, Layout, Row, TextBox},
};
use crate::{
    Element, Kind,
    draw::{BACKGROUND, ERROR, INK, MUTED, WIRE, group, line, path, svg, text, tinted},
    glyph::{self, Glyph},
    scene::{Point, Sign},
    text::LINE,
};

const SUCCESS: &str = "var(--success)";
const PANEL: &str = "var(--panel)";

/// The distance from the middle of a line of text down to its baseline.
const BASELINE: f64 = 4.4;
const ARROW_LENGTH: f64 = 8.0;
const SIGN_SIZE: f64 = 11.0;
const CORNER_RADIUS: f64 = 6.0;
/// The messages in a queue's icon, from -1 to 1.
const QUEUED: &str = "M .1 -.4 L .1 .4 M .35 -.4 L .35 .4 M .6 -.4 L .6 .4";

pub(super) fn diagram(layout: &Layout<'_>) -> Element {
    let time = layout.columns.first().map(|column| {
        text("time", layout.bottom, MUTED).at("x", column.icon.x - 8.0).with("text-anchor", "end")
    });

    svg((layout.frame.width(), layout.frame.height()))
        .containing(layout.columns.iter().map(|column| lifeline(layout, column)))
        .containing(time.map(|time| Element::new("g").containing([time])))
        .containing(layout.columns.iter().map(participant))
        .containing(layout.rows.iter().map(step))
}

fn lifeline(layout: &Layout<'_>, column: &Column<'_>) -> Element {
    let x = column.icon.x;
    let mut data = String::new();
    for [top, bottom] in layout.lifeline(column) {
        _ = write!(data, "M{x:.1} {top:.1}V{bottom:.1}");
    }

    // An arrowhead at the bottom shows the direction of time.
    data.push_str("m-3.5 -5l3.5 5l3.5 -5");
    line(data, WIRE, 1.2).with("stroke-opacity", 0.55)
}

fn participant(column: &Column<'_>) -> Element {
    let icon = group((column.icon.x, column.icon.y)).containing(icon(column.participant));
    Element::new("g")
        .with("font-weight", 700)
        .containing([icon])
        .containing(lines(&column.name, INK))
}

fn icon(participant: &Participant) -> [Element; 2] {
    let kind = participant.kind;
    let size = match kind {
        Kind::Queue | Kind::Log => (1.6 * ICON_SIZE, 0.7 * ICON_SIZE),
        Kind::Cache | Kind::External => (1.35 * ICON_SIZE, 0.95 * ICON_SIZE),
        _ => (ICON_SIZE, ICON_SIZE),
    };
    let Glyph { outline, detail } = match kind {
        Kind::Cache => Glyph { detail: glyph::bolt(size), ..glyph::outline(kind, size) },
        Kind::Queue => Glyph { detail: glyph::stretch(QUEUED, size), ..glyph::outline(kind, size) },
        _ => glyph::outline(kind, size),
    };

    let color = glyph::color(kind, &participant.name);
    let detail = match kind {
        Kind::Client | Kind::Cache => path(detail).with("fill", color),
        Kind::Queue => line(detail, color, 3.5),
        _ => line(detail, color, 1.5),
    };
    [tinted(outline, color, 0.13).with("stroke-width", 1.5), detail]
}

/// Draws a note in a box, which its tone fills, or a message with its label in its tone's color.
fn step(Row { step, label, arrow: ends }: &Row<'_>) -> Element {
    let (shape, ink) = match (step.event, step.tone) {
        (Event::Message(message), tone) => {
            (ends.map(|ends| arrow(message, ends, tone)), tone.map_or(INK, color))
        }
        (Event::Note(_), Some(tone)) => {
            (Some(path(outline(label)).with("fill", color(tone))), BACKGROUND)
        }
        (Event::Note(_), None) => (Some(line(outline(label), WIRE, 1.0).with("fill", PANEL)), INK),
    };
    Element::new("g")
        .with("font-weight", if step.tone.is_some() { 700 } else { 500 })
        .containing(shape)
        .containing(step.tone.map(|tone| sign(tone, label.sign_center(), ink)))
        .containing(lines(label, ink))
}

fn outline(TextBox { bounds, .. }: &TextBox) -> String {
    let center = bounds.center();
    glyph::rounded((center.x, center.y), (bounds.width(), bounds.height()), CORNER_RADIUS)
}

/// Draws a message with a dot on its sender, so that it can't be read as starting at a lifeline
/// that it only crosses.
fn arrow(message: Message, [start, end]: [Point; 2], tone: Option<Tone>) -> Element {
    let ink = tone.map_or(MUTED, color);
    let back = ARROW_LENGTH.copysign(start.x - end.x);
    let shaft = format!("M{:.1} {:.1}H{:.1}", start.x, start.y, end.x + back);
    let mut shaft = line(shaft, ink, if tone.is_some() { 2.2 } else { 1.5 });
    if message.is_reply {
        shaft = shaft.with("stroke-dasharray", "4 5");
    }

    let side = 2.0 * ARROW_RADIUS;
    let head = if message.is_lost {
        let cross = glyph::stretch("M -1 -1 L 1 1 M -1 1 L 1 -1", (side, side));
        line(cross, tone.map_or(ERROR, color), 2.4)
    } else {
        path(format!("M0 0l{back} -{ARROW_RADIUS}v{side}Z")).with("fill", ink)
    };
    let dot = Element::new("circle").at("cx", start.x).at("cy", start.y).at("r", 3.0);
    let head = group((end.x, end.y)).containing([head]);
    Element::new("g").containing([shaft, dot.with("fill", ink), head])
}

fn sign(tone: Tone, center: Point, ink: &'static str) -> Element {
    let sign = match tone {
        Tone::Bad => Sign::Cross,
        Tone::Good => Sign::Check,
    };
    let [_, strokes] = sign.drawing();
    let strokes = glyph::stretch(strokes, (SIGN_SIZE, SIGN_SIZE));
    group((center.x, center.y)).containing([line(strokes, ink, 2.0)])
}

const fn color(tone: Tone) -> &'static str {
    match tone {
        Tone::Bad => ERROR,
        Tone::Good => SUCCESS,
    }
}

fn lines(text_box: &TextBox, color: &'static str) -> impl Iterator<Item = Element> {
    let TextBox { lines, center, .. } = text_box;
    let first = center.y - (lines.len() as f64 - 1.0) * LINE / 2.0 + BASELINE;
    let rows = lines.iter().enumerate();
    rows.map(move |(row, words)| text(words, first + row as f64 * LINE, color).at("x", center.x))
}
