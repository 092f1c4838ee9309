//! Where things go: phones above windows, both placed by event time, and the dashboard under them.

use hb_diagram::scene::{Canvas, Point, Rect};

use crate::windows::{Score, Span};

/// The event time that each score has to itself, in seconds. Every fixed window is a whole number
/// of these slots.
const SLOT: i64 = 30;
/// The end of the axis, and its end if the reader has moved a score past that.
const AXIS_END: i64 = 480;
const LONG_AXIS_END: i64 = 540;
/// The least event time between two labels on the axis, and half of a label's width.
const TICK_INTERVAL: i64 = 120;
const TICK_HALF_WIDTH: f64 = 17.0;

/// The positions for one canvas and one run.
pub(super) struct Layout {
    pub canvas: Canvas,
    /// The event time at the right edge.
    pub end: i64,
    /// The event time between the starts of two windows.
    step: i64,
    /// The start of each score's slot, by its index.
    slots: Vec<i64>,
}

impl Layout {
    /// Gives each score the free slot nearest its event time, in the same window step if possible.
    pub fn new(canvas: Canvas, scores: &[Score], step: i64) -> Self {
        let is_long = scores.iter().any(|score| score.event_time >= AXIS_END);
        let end = if is_long { LONG_AXIS_END } else { AXIS_END };

        let mut slots = Vec::new();
        for score in scores {
            let time = score.event_time;
            let free = (0..end / SLOT).map(|slot| slot * SLOT).filter(|slot| !slots.contains(slot));
            let nearest = free.min_by_key(|slot| {
                (slot / step != time / step, (2 * slot + SLOT - 1).abs_diff(2 * time))
            });
            slots.extend(nearest);
        }
        Self { canvas, end, step, slots }
    }

    /// Returns the band that the windows are in.
    pub fn band(&self) -> Rect {
        self.canvas.pick(Rect::new(4.0, 114.0, 328.0, 52.0), Rect::new(100.0, 160.0, 548.0, 78.0))
    }

    /// Returns the x coordinate of an event time.
    pub fn x(&self, time: i64) -> f64 {
        self.band().left + self.band().width() * time.clamp(0, self.end) as f64 / self.end as f64
    }

    /// Returns a window's box. A session is rounded to whole slots, so that it holds its scores.
    pub fn window(&self, span: Span) -> Rect {
        const GAP: f64 = 2.0;
        let edge = |time: i64| self.x(time - time.rem_euclid(SLOT));
        Rect { left: edge(span.from) + GAP, right: edge(span.to) - GAP, ..self.band() }
    }

    /// Turns a sliding window's box into a bar under the scores. Neighbors overlap, so they alternate
    /// between two lanes.
    pub fn lane(&self, window: Rect, index: usize) -> Rect {
        let lanes = Rect { top: window.bottom - self.canvas.pick(24.0, 38.0), ..window };
        let lane = lanes.row(index % 2, 2);
        Rect { top: lane.top + 2.0, ..lane }
    }

    /// Returns the center of a window's caption.
    pub fn caption(&self, window: Rect) -> Point {
        window.below(self.canvas.pick(-12.0, -17.0))
    }

    /// Returns a score's slot, moved a little away from the edges of the default windows.
    fn column(&self, score: Score) -> Rect {
        const WINDOW: i64 = 120;
        const SQUEEZE: f64 = 0.08;

        let slot = self.slots.get(score.index).copied().unwrap_or_default();
        let middle = self.x(slot - slot % WINDOW + WINDOW / 2);
        let edge = |time| self.x(time) + SQUEEZE * (middle - self.x(time));
        Rect { left: edge(slot), right: edge(slot + SLOT), ..self.band() }
    }

    pub fn phone(&self, score: Score) -> Rect {
        let column = self.column(score);
        let center = Point::new(column.center().x, self.phones().center().y);
        Rect::around(center, self.canvas.pick(0.94, 0.9) * column.width(), self.phones().height())
    }

    /// Returns where a score rests in its window.
    pub fn token(&self, score: Score) -> Rect {
        let column = self.column(score);
        let center = column.above(self.canvas.pick(-16.0, -24.0));
        Rect::around(
            center,
            self.canvas.pick(0.98, 0.84) * column.width(),
            self.canvas.pick(20.0, 28.0),
        )
    }

    /// Returns the y coordinate of the labels between the phones and the windows.
    pub fn gap_y(&self) -> f64 {
        self.canvas.pick(96.0, 134.0)
    }

    /// Iterates over the event times that are labeled.
    pub fn ticks(&self) -> impl Iterator<Item = i64> + use<> {
        let interval = self.step.max(TICK_INTERVAL);
        (0..=self.end / interval).map(move |tick| tick * interval)
    }

    /// Returns where a window's results leave it, which is below any label in their way.
    pub fn outlet(&self, span: Span) -> Point {
        let outlet = self.window(span).below(1.0);
        let mut labels = self.ticks().map(|time| self.tick(time));
        match labels.find(|label| (label.x - outlet.x).abs() < TICK_HALF_WIDTH + 3.0) {
            Some(label) => Point::new(outlet.x, label.y + 9.0),
            None => outlet,
        }
    }

    /// Returns the center of the label for an event time.
    pub fn tick(&self, time: i64) -> Point {
        let x = self.x(time).clamp(TICK_HALF_WIDTH, self.canvas.bounds().right - TICK_HALF_WIDTH);
        Point::new(x, self.band().bottom + self.canvas.pick(10.0, 13.0))
    }

    pub fn dashboard(&self) -> Rect {
        let band = self.band();
        Rect { top: self.canvas.pick(220.0, 320.0), bottom: self.canvas.pick(288.0, 406.0), ..band }
    }

    /// Returns one of the dashboard's `count` values.
    pub fn value(&self, index: usize, count: usize) -> Rect {
        let column = self.dashboard().column(index, count);
        let width = (0.8 * column.width()).min(self.canvas.pick(66.0, 96.0));
        Rect::around(
            column.above(self.canvas.pick(-20.0, -32.0)),
            width,
            self.canvas.pick(26.0, 38.0),
        )
    }

    /// Returns the y coordinate of the labels on the arrows to the dashboard.
    pub fn results_y(&self) -> f64 {
        self.canvas.pick(198.0, 284.0)
    }

    /// Returns the icon at the start of a row, which only the wide canvas has room for.
    pub fn row_icon(row: Rect) -> Rect {
        Rect::around(Point::new(48.0, row.center().y - 6.0), 50.0, 50.0)
    }

    /// Returns the band that the phones are in.
    pub fn phones(&self) -> Rect {
        let top = self.canvas.pick(43.0, 56.0);
        Rect { top, bottom: top + self.canvas.pick(32.0, 52.0), ..self.band() }
    }

    pub fn callout(&self) -> Point {
        Point::new(self.band().center().x, self.canvas.pick(16.0, 20.0))
    }
}
