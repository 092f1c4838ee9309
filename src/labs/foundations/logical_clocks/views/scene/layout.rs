//! Where the processes, events, and messages go.
//!
//! Events are in time order, but spaced for their timestamps instead of to scale.

use std::ops::Range;

use hb_diagram::scene::{Canvas, Point, Rect, Route, text_width};

use super::hops::Hop;
use super::rivals::Rivals;
use super::wording;
use crate::logical_clocks::model::{ClockKind, LogicalClocks, ProcessEvent};

/// The most events shown at once.
const MAX_EVENTS: usize = 20;
/// A shorter run leaves room on the right.
const MIN_COLUMNS: usize = 3;
/// The least distance between consecutive events.
const MIN_STEP: f64 = 16.0;
/// The least gap between two events on one line.
const MIN_GAP: f64 = 8.0;
/// The room on a phone for messages from earlier events that aren't shown.
const GUTTER: f64 = 24.0;
/// The room that a process's name needs under its icon.
const NAME_HEIGHT: f64 = 28.0;
/// The size below which a process's icon doesn't shrink, however many processes there are.
const MIN_ICON_SIZE: f64 = 14.0;
/// How far to pull a line sideways to get around an event, in event widths, best first.
const BENDS: [f64; 8] = [-0.6, 0.6, -1.2, 1.2, -2.0, 2.0, -2.8, 2.8];
/// The share of its height that a line covers before it turns to run between two timelines.
const ELBOW_DEPTH: f64 = 0.8;
/// The least distance between a line and the right edge of the canvas.
const EDGE_MARGIN: f64 = 2.0;

/// The area of the events in a diagram without timestamps, which has no heading or callout.
const UNSTAMPED_PLOT: Rect = Rect::new(66.0, 4.0, 256.0, 174.0);
/// The width of an event that shows only its name.
const UNSTAMPED_EVENT_WIDTH: f64 = 22.0;

/// The positions of a run's events on one canvas.
pub(super) struct Layout<'a> {
    pub canvas: Canvas,
    /// The events that there is room for.
    pub shown: Range<usize>,
    /// Whether there is room under the timelines for [`Rivals::draw_table`].
    pub has_table: bool,
    /// All of the run's events, so that they don't move as more of them happen.
    events: &'a [ProcessEvent],
    process_count: usize,
    /// Whether a vector's counters are stacked. See [`wording::names_counters`].
    is_stacked: bool,
    /// The area of the events.
    plot: Rect,
    event_width: f64,
    /// The x coordinate of each event that is shown.
    centers: Vec<f64>,
}

impl<'a> Layout<'a> {
    /// Lays out a finished run. If it's too long, shows `anchor` and the events that lead up to it.
    /// The event that it's compared with, `counterpart`, gets room first.
    pub(super) fn new(
        canvas: Canvas,
        run: &'a LogicalClocks,
        anchor: usize,
        counterpart: Option<usize>,
    ) -> Self {
        let has_table = Rivals::of(run).is_some_and(|rivals| rivals.has_table(canvas, run));
        let layout = Self {
            canvas,
            shown: 0..0,
            has_table,
            events: run.events(),
            process_count: run.names().len(),
            is_stacked: canvas == Canvas::Narrow && wording::names_counters(run),
            plot: plot(canvas, has_table, run.names().len()),
            event_width: event_width(canvas, run),
            centers: Vec::new(),
        };
        layout.with_events_placed(anchor, counterpart)
    }

    /// Lays out a finished run on the narrow canvas, with room for names instead of timestamps.
    pub(super) fn unstamped(run: &'a LogicalClocks) -> Self {
        let layout = Self {
            canvas: Canvas::Narrow,
            shown: 0..0,
            has_table: false,
            events: run.events(),
            process_count: run.names().len(),
            is_stacked: false,
            plot: UNSTAMPED_PLOT,
            event_width: UNSTAMPED_EVENT_WIDTH,
            centers: Vec::new(),
        };
        layout.with_events_placed(0, None)
    }

    fn with_events_placed(mut self, anchor: usize, counterpart: Option<usize>) -> Self {
        // Extend the range from the anchor into the past, and then into the future.
        let pair = counterpart.map(|other| anchor.min(other)..anchor.max(other) + 1);
        let pair = pair.filter(|pair| self.has_room_for(pair.clone()));
        let mut shown = pair.unwrap_or(anchor..self.events.len().min(anchor + 1));
        while shown.start > 0 && self.has_room_for(shown.start - 1..shown.end) {
            shown.start -= 1;
        }
        while shown.end < self.events.len() && self.has_room_for(shown.start..shown.end + 1) {
            shown.end += 1;
        }

        // Share the leftover width evenly among the gaps between events.
        let packed = self.pack(shown.clone());
        let slack = self.span() - packed.last().unwrap_or(&0.0);
        let share = slack / (packed.len().max(MIN_COLUMNS) - 1) as f64;
        let left = self.plot.left + self.event_width / 2.0;
        let spread = |(column, offset): (usize, &f64)| left + offset + share * column as f64;
        self.centers = packed.iter().enumerate().map(spread).collect();
        self.shown = shown;
        self
    }

    /// Returns whether there are few enough events to label them and their messages with words.
    pub(super) fn is_sparse(&self) -> bool {
        self.events.len() <= self.canvas.pick(10, 20) / self.process_count
    }

    fn has_room_for(&self, events: Range<usize>) -> bool {
        events.len() <= MAX_EVENTS && self.pack(events).iter().all(|offset| *offset <= self.span())
    }

    /// Returns each event's least distance from the first column.
    fn pack(&self, events: Range<usize>) -> Vec<f64> {
        let mut next_on_line = vec![0.0; self.process_count];
        let mut next = if events.start > 0 { self.canvas.pick(GUTTER, 0.0) } else { 0.0 };
        let mut offsets = Vec::new();
        for event in &self.events[events] {
            let offset = next.max(next_on_line[event.process]);
            next = offset + MIN_STEP;
            next_on_line[event.process] = offset + self.event_width + MIN_GAP;
            offsets.push(offset);
        }
        offsets
    }

    /// Returns the greatest distance between the centers of two events.
    fn span(&self) -> f64 {
        self.plot.width() - self.event_width
    }

    /// Returns the area of a process's icon.
    pub(super) fn process(&self, process: usize) -> Rect {
        let row = self.plot.row(process, self.process_count);
        let size = (row.height() - NAME_HEIGHT).clamp(MIN_ICON_SIZE, self.canvas.pick(42.0, 64.0));
        Rect::around(Point::new(self.canvas.pick(38.0, 58.0), row.center().y), size, size)
    }

    /// Returns a process's timeline, from its icon to the right edge.
    pub(super) fn timeline(&self, process: usize) -> Route {
        let start = self.process(process).right_center().offset(3.0, 0.0);
        Route::straight(start, Point::new(self.right(), start.y))
    }

    /// Returns the x coordinate where the processes' icons and names end.
    fn names_right(&self) -> f64 {
        let icon = self.process(0);
        icon.right.max(icon.center().x + text_width("Server 1") / 2.0)
    }

    /// Returns the x coordinate where the timelines end.
    pub(super) fn right(&self) -> f64 {
        self.canvas.bounds().right - self.canvas.pick(8.0, 20.0)
    }

    /// Returns the area of an event's timestamp. One that isn't shown is at an end of its line.
    pub(super) fn event(&self, index: usize) -> Rect {
        let timeline = self.timeline(self.events[index].process);
        let Some(column) = index.checked_sub(self.shown.start) else {
            let start = Point::new(self.names_right() + MIN_GAP, timeline.point_at(0.0).y);
            return Rect::around(start, 1.0, 1.0);
        };
        let end = timeline.point_at(1.0);
        match self.centers.get(column) {
            Some(&x) => Rect::around(Point::new(x, end.y), self.event_width, self.event_height()),
            None => Rect::around(end, 1.0, 1.0),
        }
    }

    fn event_height(&self) -> f64 {
        if self.is_stacked {
            return 44.0;
        }

        match self.process_count {
            2 => self.canvas.pick(32.0, 42.0),
            _ => self.canvas.pick(24.0, 32.0),
        }
    }

    /// Returns the area of one process's counter in an event's vector.
    pub(super) fn counter(&self, event: usize, process: usize) -> Rect {
        let share = if self.is_stacked { Rect::row } else { Rect::column };
        // A sliver between the cells keeps both of their borders visible.
        share(self.event(event), process, self.process_count).expanded(-0.7)
    }

    /// Returns the corners of a bracket between two events, which turns just above the lower one.
    pub(super) fn bracket(&self, first: usize, second: usize) -> [Point; 4] {
        let from = self.event(first);
        let to = self.event(second);
        let lower = self.events[first].process.max(self.events[second].process);
        let y = self.plot.row(lower, self.process_count).top;

        let start = from.edge_toward(Point::new(from.center().x, y));
        let end = to.edge_toward(Point::new(to.center().x, y));
        [start, Point::new(start.x, y), Point::new(end.x, y), end]
    }

    /// Returns a line between two events, which bends around the others if it can.
    pub(super) fn route(&self, hop: Hop) -> Route {
        let from = self.event(hop.from);
        let to = self.event(hop.to);
        let straight = Route::between(from, to);

        // A curve uses the sides that face each other, to stay clear of the events' neighbors.
        let Route([start, first, second, end]) = if from.top < to.top {
            Route::straight(from.below(3.0), to.above(3.0))
        } else {
            Route::straight(from.above(3.0), to.below(3.0))
        };
        let curves = BENDS.map(|bend| {
            let shift = bend * self.event_width;
            Route([start, first.offset(shift, 0.0), second.offset(shift, 0.0), end])
        });

        // A long line can instead cross the timelines near one end, and run between two of them.
        let corners = [
            Point::new(start.x, start.toward(end, ELBOW_DEPTH).y),
            Point::new(end.x, end.toward(start, ELBOW_DEPTH).y),
        ];
        let elbows = corners.map(|corner| Route([start, corner, corner, end]));

        let others = self.shown.clone().filter(|index| ![hop.from, hop.to].contains(index));
        let icons = Rect { right: self.names_right(), ..self.canvas.bounds() };
        let margin =
            Rect { left: self.canvas.bounds().right - EDGE_MARGIN, right: f64::MAX, ..icons };
        let obstacles: Vec<Rect> =
            others.map(|index| self.event(index).expanded(1.0)).chain([icons, margin]).collect();
        let is_clear = |route: &Route| !crosses(*route, &obstacles);
        [straight].into_iter().chain(curves).chain(elbows).find(is_clear).unwrap_or(straight)
    }
}

/// Returns whether a line passes through any of `areas`.
pub(super) fn crosses(route: Route, areas: &[Rect]) -> bool {
    /// Enough that a line across the canvas can't step over one letter.
    const SAMPLES: u32 = 64;
    const LINE_WIDTH: f64 = 4.0;

    let touches = |part: Rect| areas.iter().any(|area| area.overlaps(part));
    let mut points =
        (0..=SAMPLES).map(|sample| route.point_at(f64::from(sample) / f64::from(SAMPLES)));

    // Most lines are nowhere near.
    touches(route.bounds().expanded(LINE_WIDTH / 2.0))
        && points.any(|point| touches(Rect::around(point, LINE_WIDTH, LINE_WIDTH)))
}

/// Returns the area of the events, between the heading and the callout.
const fn plot(canvas: Canvas, has_table: bool, process_count: usize) -> Rect {
    match canvas {
        Canvas::Narrow if has_table => Rect::new(84.0, 28.0, 222.0, 148.0),
        Canvas::Wide if has_table => Rect::new(150.0, 42.0, 470.0, 216.0),
        Canvas::Narrow if process_count == 2 => Rect::new(86.0, 24.0, 230.0, 212.0),
        Canvas::Narrow => Rect::new(70.0, 30.0, 252.0, 196.0),
        Canvas::Wide => Rect::new(150.0, 40.0, 460.0, 312.0),
    }
}

/// Returns the width that the run's longest timestamp needs.
fn event_width(canvas: Canvas, run: &LogicalClocks) -> f64 {
    if run.clock_kind() != ClockKind::Vector {
        let widths = (0..run.events().len())
            .map(|event| text_width(&wording::event_text(run, canvas, event)));
        let widest = widths.fold(0.0, f64::max) + canvas.pick(4.0, 20.0);
        return widest.max(canvas.pick(30.0, 42.0));
    }

    let counters = run.events().iter().flat_map(|event| &event.timestamps.vector.0);
    let widest = text_width(&wording::counter(run, 0, *counters.max().unwrap_or(&0)));
    if canvas == Canvas::Narrow && wording::names_counters(run) {
        widest + 16.0
    } else {
        (widest + canvas.pick(10.0, 17.0)) * run.names().len() as f64
    }
}
