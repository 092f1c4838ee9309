//! Parts that hold other things: groups of actors, logs, queues, and cells.

use super::label::LINE_HEIGHT;
use super::{Layer, Part, Point, Rect, Tone, colored, path, placed, rectangle, text_line};
use crate::{glyph, text};

const CORNER_RADIUS: f64 = 9.0;
const PADDING: f64 = 7.0;

/// The side of a group that its title goes on.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Edge {
    /// Above its members.
    Top,
    /// Below its members.
    Bottom,
}

/// A tinted box behind actors that belong together. Groups can overlap.
#[derive(Clone, Copy, Debug)]
pub struct Group {
    /// The box, including room for a title.
    pub bounds: Rect,
    /// The color of the box.
    pub tone: Tone,
}

impl From<Group> for Part {
    fn from(Group { bounds, tone }: Group) -> Self {
        let element = colored("scene-group", tone).containing([rectangle(bounds, CORNER_RADIUS)]);
        Self { layer: Layer::Groups, element, footprint: None }
    }
}

/// A large phone, whose screen holds other parts.
#[derive(Clone, Copy, Debug)]
pub struct PhoneFrame {
    /// The outline. Its speaker and its home bar take 12 units at each end.
    pub bounds: Rect,
    /// The color of the outline and its tint.
    pub tone: Tone,
}

impl From<PhoneFrame> for Part {
    fn from(PhoneFrame { bounds, tone }: PhoneFrame) -> Self {
        const INSET: f64 = 7.0;
        let left = bounds.center().x - 0.12 * bounds.width();
        let bar = |y: f64| format!("M{left:.1} {y:.1}h{:.1}", 0.24 * bounds.width());
        let bars = path("scene-detail", bar(bounds.top + INSET) + &bar(bounds.bottom - INSET));

        let element =
            colored("scene-group", tone).containing([rectangle(bounds, CORNER_RADIUS), bars]);
        Self { layer: Layer::Groups, element, footprint: None }
    }
}

/// A panel of one-line records under a title. If they don't all fit, it shows the newest.
#[derive(Clone, Debug)]
pub struct Log {
    /// The panel. Each line takes 17 units, and the padding takes 14.
    pub bounds: Rect,
    /// What the records are.
    pub title: String,
    /// The text and color of each record, oldest first.
    pub records: Vec<(String, Tone)>,
}

impl From<Log> for Part {
    fn from(Log { bounds, title, records }: Log) -> Self {
        let capacity = glyph::fit(bounds.height() - 2.0 * PADDING - LINE_HEIGHT, LINE_HEIGHT);
        let hidden = records.len().saturating_sub(capacity);
        let lines = [(title, Tone::Gray)].into_iter().chain(records.into_iter().skip(hidden));

        let mut footprint = bounds;
        let mut children = vec![rectangle(bounds, CORNER_RADIUS)];
        for (row, (line, tone)) in lines.enumerate() {
            let y = bounds.top + PADDING + (row as f64 + 0.5) * LINE_HEIGHT;
            let start = Point::new(bounds.left + PADDING, y);
            footprint.right = footprint.right.max(start.x + text::width(&line));
            children.push(text_line(line, start).with("data-color", tone.id()));
        }

        let element = colored("scene-log", Tone::Gray).containing(children);
        Self { layer: Layer::Actors, element, footprint: Some(footprint) }
    }
}

/// A tube that items wait in. Its head is on the right, or at the bottom if it's upright.
///
/// Add the items as [`Dot`](super::Dot)s at its [slots](Self::slot), so that each one moves forward
/// under its own key.
#[derive(Clone, Copy, Debug)]
pub struct Queue {
    /// The outline. Each slot is a square as large as its shorter side.
    pub bounds: Rect,
    /// The color of the outline.
    pub tone: Tone,
}

impl Queue {
    /// Returns how many items it has room to show.
    pub fn capacity(self) -> usize {
        let length = self.bounds.width().max(self.bounds.height());
        // Rounding must not cost a tube of exactly four slots its fourth.
        glyph::fit(length + 0.01, self.slot_size())
    }

    /// Returns the center of a slot. The head is position 0.
    pub fn slot(self, position: usize) -> Point {
        let distance = (position as f64 + 0.5) * self.slot_size();
        if self.bounds.width() >= self.bounds.height() {
            self.bounds.right_center().offset(-distance, 0.0)
        } else {
            self.bounds.bottom_center().offset(0.0, -distance)
        }
    }

    /// Returns the radius of an item.
    pub fn item_radius(self) -> f64 {
        0.36 * self.slot_size()
    }

    fn slot_size(self) -> f64 {
        self.bounds.width().min(self.bounds.height())
    }
}

impl From<Queue> for Part {
    fn from(queue: Queue) -> Self {
        let outline = rectangle(queue.bounds.at_origin(), queue.slot_size() / 2.0);
        let element =
            placed("scene-queue", queue.tone, queue.bounds.center()).containing([outline]);
        Self { layer: Layer::Marks, element, footprint: Some(queue.bounds) }
    }
}

/// A box around a short value, such as a log entry, a key, or a file.
#[derive(Clone, Debug)]
#[must_use]
pub struct Cell {
    text: String,
    bounds: Rect,
    tone: Tone,
    modifier: &'static str,
}

impl Cell {
    /// Creates a tinted cell.
    pub fn new(text: impl Into<String>, bounds: Rect, tone: Tone) -> Self {
        Self { text: text.into(), bounds, tone, modifier: "" }
    }

    /// Fills it with its color, for something that is final or must stand out.
    pub fn filled(self) -> Self {
        Self { modifier: " is-filled", ..self }
    }

    /// Leaves only a dashed outline, for something that is tentative or missing.
    pub fn dashed(self) -> Self {
        Self { modifier: " is-dashed", ..self }
    }

    /// Fades it and strikes out its text, for something that has been discarded.
    pub fn struck(self) -> Self {
        Self { modifier: " is-struck", ..self }
    }
}

impl From<Cell> for Part {
    fn from(Cell { text, bounds, tone, modifier }: Cell) -> Self {
        // Text that doesn't fit counts as part of the cell, so that it shows up as an overlap.
        let width = bounds.width().max(text::width(&text));
        let footprint = Rect::around(bounds.center(), width, bounds.height());

        let element = placed(&format!("scene-cell{modifier}"), tone, bounds.center())
            .containing([rectangle(bounds.at_origin(), 4.0), text_line(text, Point::ORIGIN)]);
        Self { layer: Layer::Actors, element, footprint: Some(footprint) }
    }
}
