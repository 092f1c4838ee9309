//! Where things go. One system fills the canvas, and two or three each get a band of it.

use hb_diagram::scene::{Canvas, Point, Rect};

/// The room that a worker's name and activity need beside its icon, in short and in full.
const CAPTION_WIDTH: f64 = 62.0;
const LONG_CAPTION_WIDTH: f64 = 104.0;
/// The distance from a broker's outline up to the middle of its note.
pub(super) const NOTE_RISE: f64 = 10.0;

/// The places of one system's parts.
#[derive(Clone, Copy)]
pub(super) struct Layout {
    /// The left end of the system's name.
    pub title: Point,
    /// The queue, the topic, or all the partitions side by side.
    pub broker: Rect,
    /// The producer, which only a system that is alone has room for.
    pub producer: Option<Rect>,
    /// The panel of processed messages. A phone that compares systems shows only their verdicts.
    pub results: Option<Rect>,
    /// The left end of the sentence that says why, or its center if the system is alone.
    pub reason: Option<Point>,
    /// The row of workers, which is as tall as their icons.
    workers: Rect,
}

impl Layout {
    /// Lays out the system at `index`, out of `count`.
    pub fn new(canvas: Canvas, index: usize, count: usize) -> Self {
        let top = canvas.bounds().row(index, count).top;
        match (canvas, count) {
            (Canvas::Narrow, 1) => Self {
                title: Point::new(8.0, 11.0),
                broker: Rect::new(8.0, 46.0, 252.0, 36.0),
                producer: Some(Rect::new(288.0, 46.0, 36.0, 36.0)),
                workers: Rect::new(20.0, 112.0, 288.0, 38.0),
                results: Some(Rect::new(8.0, 170.0, 320.0, 84.0)),
                reason: Some(Point::new(168.0, 274.0)),
            },
            (Canvas::Narrow, 2) => Self {
                title: Point::new(8.0, top + 13.0),
                broker: Rect::new(8.0, top + 42.0, 320.0, 28.0),
                producer: None,
                workers: Rect::new(8.0, top + 90.0, 320.0, 28.0),
                results: None,
                reason: Some(Point::new(8.0, top + 132.0)),
            },
            (Canvas::Narrow, _) => Self {
                title: Point::new(8.0, top + 12.0),
                broker: Rect::new(8.0, top + 25.0, 320.0, 25.0),
                producer: None,
                workers: Rect::new(8.0, top + 65.0, 320.0, 25.0),
                results: None,
                reason: None,
            },
            (Canvas::Wide, 1) => Self {
                title: Point::new(36.0, 20.0),
                broker: Rect::new(36.0, 64.0, 500.0, 52.0),
                producer: Some(Rect::new(572.0, 63.0, 54.0, 54.0)),
                workers: Rect::new(66.0, 168.0, 484.0, 60.0),
                results: Some(Rect::new(36.0, 262.0, 590.0, 112.0)),
                reason: Some(Point::new(330.0, 399.0)),
            },
            (Canvas::Wide, 2) => Self {
                title: Point::new(14.0, top + 20.0),
                broker: Rect::new(14.0, top + 56.0, 376.0, 42.0),
                producer: None,
                workers: Rect::new(14.0, top + 128.0, 376.0, 46.0),
                results: Some(Rect::new(408.0, top + 56.0, 240.0, 118.0)),
                reason: Some(Point::new(14.0, top + 193.0)),
            },
            (Canvas::Wide, _) => Self {
                title: Point::new(14.0, top + 15.0),
                broker: Rect::new(14.0, top + 46.0, 376.0, 32.0),
                producer: None,
                workers: Rect::new(14.0, top + 100.0, 376.0, 32.0),
                results: Some(Rect::new(408.0, top + 36.0, 240.0, 96.0)),
                reason: Some(Point::new(72.0, top + 15.0)),
            },
        }
    }

    /// Returns whether the system has the canvas to itself.
    pub fn is_alone(self) -> bool {
        self.producer.is_some()
    }

    /// Returns whether there is room for a line of text between the title and the broker.
    pub fn has_notes(self) -> bool {
        self.broker.top - self.title.y > 2.0 * NOTE_RISE
    }

    /// Returns the outline of one of `count` partitions.
    pub fn partition(self, index: usize, count: usize) -> Rect {
        let gap = (0.03 * self.broker.width()).min(0.12 * self.broker.width() / count as f64);
        let column = Rect { right: self.broker.right + gap, ..self.broker }.column(index, count);
        Rect { right: column.right - gap, ..column }
    }

    /// Returns whether each of `count` workers has room for its caption beside it.
    pub fn has_side_captions(self, count: usize) -> bool {
        self.workers.column(0, count).width() >= self.workers.height() + CAPTION_WIDTH
    }

    /// Returns whether those captions have room to be spelled out.
    pub fn has_long_captions(self, count: usize) -> bool {
        self.workers.column(0, count).width() >= self.workers.height() + LONG_CAPTION_WIDTH
    }

    /// Returns the icon of one of `count` workers.
    pub fn worker(self, index: usize, count: usize) -> Rect {
        let column = self.workers.column(index, count);
        if self.has_side_captions(count) {
            let caption =
                if self.has_long_captions(count) { LONG_CAPTION_WIDTH } else { CAPTION_WIDTH };
            let center = column.center().offset(-caption / 2.0, 0.0);
            return Rect::around(center, column.height(), column.height());
        }

        // A smaller icon leaves room for the name under it.
        let size = (0.64 * column.height()).min(0.8 * column.width());
        Rect::around(column.top_center().offset(0.0, size / 2.0 - 3.0), size, size)
    }
}

/// Returns the cell at `position` in a strip that has room for `count`.
pub(super) fn slot(strip: Rect, position: usize, count: usize) -> Rect {
    /// Cells shrink to fit, but are never more than this many times as wide as they are tall.
    const MAX_ASPECT_RATIO: f64 = 4.0;
    let pitch = (strip.width() / count.max(1) as f64).min(MAX_ASPECT_RATIO * strip.height());
    let gap = (0.08 * pitch).min(4.0);
    let left = strip.left + position as f64 * pitch + gap / 2.0;
    Rect::new(left, strip.top, pitch - gap, strip.height())
}
