//! Text: plain labels, pills for state, and the callout.

use super::geometry::coordinates;
use super::{Layer, Part, Point, Rect, Tone, colored, path, placed, rectangle, text_line};
use crate::{Element, text};

/// The size of ordinary text, which is what [`text::width`] measures.
pub(super) const FONT_SIZE: f64 = 13.0;
/// The distance between the lines of a paragraph.
pub(super) const LINE_HEIGHT: f64 = 17.0;

/// Which part of a label or a pill is at its position.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Align {
    /// Its left edge.
    Start,
    /// Its center.
    Middle,
    /// Its right edge.
    End,
}

impl Align {
    fn bounds(self, anchor: Point, width: f64, height: f64) -> Rect {
        let shift = match self {
            Self::Start => width / 2.0,
            Self::Middle => 0.0,
            Self::End => -width / 2.0,
        };
        Rect::around(anchor.offset(shift, 0.0), width, height)
    }

    const fn text_anchor(self) -> &'static str {
        match self {
            Self::Start => "start",
            Self::Middle => "middle",
            Self::End => "end",
        }
    }
}

/// One line of text.
#[derive(Clone, Debug)]
#[must_use]
pub struct Label {
    text: String,
    anchor: Point,
    align: Align,
    tone: Tone,
    size: f64,
    is_bold: bool,
    has_halo: bool,
}

impl Label {
    /// Creates bold text, centered on `anchor`.
    pub fn new(text: impl Into<String>, anchor: Point, tone: Tone) -> Self {
        Self {
            text: text.into(),
            anchor,
            align: Align::Middle,
            tone,
            size: FONT_SIZE,
            is_bold: true,
            has_halo: false,
        }
    }

    /// Creates the name of the actor that fills `actor`, just under it.
    pub fn name(text: impl Into<String>, actor: Rect) -> Self {
        Self::new(text, actor.below(11.0), Tone::Ink)
    }

    /// Creates secondary text, centered on `anchor`.
    pub fn note(text: impl Into<String>, anchor: Point) -> Self {
        Self { is_bold: false, ..Self::new(text, anchor, Tone::Gray) }
    }

    /// Chooses which part of the text is at the anchor.
    pub fn align(self, align: Align) -> Self {
        Self { align, ..self }
    }

    /// Sets the font size, which is otherwise 13 units.
    pub fn size(self, size: f64) -> Self {
        Self { size, ..self }
    }

    /// Outlines it in the background's color, so that it's legible where a line runs through it.
    pub fn with_halo(self) -> Self {
        Self { has_halo: true, ..self }
    }

    /// Estimates the area that it covers.
    pub fn bounds(&self) -> Rect {
        let width = text::width(&self.text) * self.size / FONT_SIZE;
        self.align.bounds(self.anchor, width, self.size)
    }
}

impl From<Label> for Part {
    fn from(label: Label) -> Self {
        let footprint = Some(label.bounds());
        let class = if label.is_bold { "scene-label" } else { "scene-note" };
        let mut text = text_line(label.text, Point::ORIGIN)
            .with("text-anchor", label.align.text_anchor())
            .at("font-size", label.size);
        if label.has_halo {
            text = text.with("class", "scene-halo");
        }

        let element = placed(class, label.tone, label.anchor).containing([text]);
        Self { layer: Layer::Labels, element, footprint }
    }
}

/// A few words in a capsule, such as an actor's state.
#[derive(Clone, Debug)]
#[must_use]
pub struct Pill {
    text: String,
    anchor: Point,
    align: Align,
    tone: Tone,
    is_filled: bool,
}

impl Pill {
    /// The height of every pill, and of a message's label.
    pub const HEIGHT: f64 = 20.0;
    const PADDING: f64 = 7.0;

    /// Creates an outlined pill, centered on `anchor`.
    pub fn new(text: impl Into<String>, anchor: Point, tone: Tone) -> Self {
        Self { text: text.into(), anchor, align: Align::Middle, tone, is_filled: false }
    }

    /// Creates the state of the actor that fills `actor`, just under its [name](Label::name).
    pub fn status(text: impl Into<String>, actor: Rect, tone: Tone) -> Self {
        Self::new(text, actor.below(32.0), tone)
    }

    /// Fills it with its color, for a result that must stand out.
    pub fn filled(self) -> Self {
        Self { is_filled: true, ..self }
    }

    /// Chooses which part of the pill is at the anchor.
    pub fn align(self, align: Align) -> Self {
        Self { align, ..self }
    }

    /// Returns the area that it covers.
    pub fn bounds(&self) -> Rect {
        let width = text::width(&self.text) + 2.0 * Self::PADDING;
        self.align.bounds(self.anchor, width, Self::HEIGHT)
    }
}

impl From<Pill> for Part {
    fn from(pill: Pill) -> Self {
        let bounds = pill.bounds();
        let element = capsule(pill.text, bounds, pill.tone, pill.is_filled);
        Self { layer: Layer::Labels, element, footprint: Some(bounds) }
    }
}

/// Draws a pill or a message.
pub(super) fn capsule(text: String, bounds: Rect, tone: Tone, is_filled: bool) -> Element {
    let class = if is_filled { "scene-pill is-filled" } else { "scene-pill" };
    let outline = rectangle(bounds.at_origin(), bounds.height() / 2.0);
    placed(class, tone, bounds.center()).containing([outline, text_line(text, Point::ORIGIN)])
}

/// A short sentence about the moment that matters. A scene has at most one.
#[derive(Clone, Debug)]
#[must_use]
pub struct Callout {
    lines: Vec<String>,
    center: Point,
    subject: Option<Point>,
    tone: Tone,
}

impl Callout {
    const PADDING_X: f64 = 6.0;
    const PADDING_Y: f64 = 5.0;

    /// Creates a box around `center`, and wraps the text so that the box fits `max_width`.
    pub fn new(text: &str, center: Point, max_width: f64) -> Self {
        let lines = text::wrap(text, max_width - 2.0 * Self::PADDING_X);
        Self { lines, center, subject: None, tone: Tone::Ink }
    }

    /// Moves the box, for a position that depends on its size.
    pub fn centered_on(self, center: Point) -> Self {
        Self { center, ..self }
    }

    /// Adds a line from the nearest edge of the box to what it's about.
    pub fn pointing_at(self, subject: Point) -> Self {
        Self { subject: Some(subject), ..self }
    }

    /// Sets the color of the box.
    pub fn tone(self, tone: Tone) -> Self {
        Self { tone, ..self }
    }

    /// Returns the area of the box.
    pub fn bounds(&self) -> Rect {
        let width = text::widest(&self.lines) + 2.0 * Self::PADDING_X;
        let height = self.lines.len() as f64 * LINE_HEIGHT + 2.0 * Self::PADDING_Y;
        Rect::around(self.center, width, height)
    }

    fn pointer(&self, subject: Point) -> [Element; 2] {
        // The line starts inside the box, so that it meets a round corner too.
        let bounds = self.bounds();
        let start = Point::new(
            subject.x.max(bounds.left + Self::PADDING_X).min(bounds.right - Self::PADDING_X),
            subject.y.max(bounds.top + Self::PADDING_Y).min(bounds.bottom - Self::PADDING_Y),
        );

        let line = format!("M{}L{}", coordinates(start), coordinates(subject));
        let tip = Element::new("circle").at("cx", subject.x).at("cy", subject.y).at("r", 3.0);
        [path("scene-pointer", line), tip]
    }
}

impl From<Callout> for Part {
    fn from(callout: Callout) -> Self {
        let bounds = callout.bounds();
        let pointer = callout.subject.map(|subject| callout.pointer(subject));
        let lines = callout.lines.into_iter().enumerate().map(|(row, line)| {
            let y = bounds.top + Callout::PADDING_Y + (row as f64 + 0.5) * LINE_HEIGHT;
            text_line(line, Point::new(callout.center.x, y))
        });

        let element = colored("scene-callout", callout.tone)
            .containing(pointer.into_iter().flatten())
            .containing([rectangle(bounds, 6.0)])
            .containing(lines);
        Self { layer: Layer::Callout, element, footprint: Some(bounds) }
    }
}
