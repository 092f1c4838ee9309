//! Layout constants and SVG path helpers.

use super::hit_areas::HitAreas;
use crate::draw::frame::Bounds;
use hb_components::draw::drawing::{Point, polygon, polyline, rectangle};
use hb_components::draw::scale::{Scale, ratio};
use hb_labs::consistency_checker::Operation;
use hb_labs::consistency_checker::edit::{MIN_AXIS, axis_end};

/// The left end of the time axis.
pub const LEFT: f64 = 54.0;
/// The width of a bar's label.
pub const LABEL_WIDTH: f64 = 62.0;
/// The distance from a bar's center up to its label's center.
pub const LABEL_OFFSET: f64 = 23.0;
/// The least distance between the centers of two labels on one timeline.
const LABEL_SPACING: f64 = LABEL_WIDTH + 3.0;
/// Half the height of a bar.
pub const BAR_HALF_HEIGHT: f64 = 9.0;
/// Half the height of a boxed label.
pub const BUTTON_HALF_HEIGHT: f64 = 12.0;
/// The width of a millisecond on an axis that is long enough to scroll.
const MILLISECOND_WIDTH: f64 = 2.25;
/// The minimum distance between two clients' timelines.
const LANE_HEIGHT: f64 = 62.0;

/// Maps times up to `end` milliseconds to x coordinates.
pub fn time_scale(bounds: Bounds, end: i64) -> Scale<i64> {
    Scale::linear((0, end), (LEFT, bounds.width - 14.0))
}

/// Returns the height that the timelines of `clients` clients need.
pub fn min_height(clients: usize) -> f64 {
    50.0 + LANE_HEIGHT * clients as f64
}

/// Returns the width that an axis of `end` milliseconds needs, or 0 if it fits any frame.
pub fn min_width(end: i64) -> f64 {
    if end > MIN_AXIS { LEFT + MILLISECOND_WIDTH * end as f64 } else { 0.0 }
}

/// Returns the y coordinate of a client's timeline.
pub fn lane_y(bounds: Bounds, client: usize) -> f64 {
    bounds.y(42.0 + LANE_HEIGHT * client as f64)
}

/// The layout of one operation.
#[derive(Clone, Copy, Debug, Default, PartialEq)]
pub struct BarLayout {
    pub center: Point,
    pub half_width: f64,
    /// The x coordinate of the label's center.
    pub label_x: f64,
    /// The touch targets.
    pub hit_areas: HitAreas,
}

impl BarLayout {
    /// Returns the path data for the bar's outline.
    pub fn bar_path(&self) -> String {
        let (x, y) = self.center;
        rectangle(
            (x - self.half_width, y - BAR_HALF_HEIGHT),
            (x + self.half_width, y + BAR_HALF_HEIGHT),
        )
    }

    /// Returns the position of the resize handle.
    pub fn handle_position(&self) -> Point {
        let (x, y) = self.center;
        (x + self.half_width + 8.0, y)
    }

    /// Returns whether a point is on or near the bar, its handle, or its label.
    fn covers(&self, (x, y): Point) -> bool {
        let (dx, dy) = displacement(self.center, (x, y));
        let is_on_bar = (-self.half_width - 3.0..self.half_width + 9.0).contains(&dx)
            && dy.abs() < BAR_HALF_HEIGHT + 3.0;
        let is_on_label = (x - self.label_x).abs() < LABEL_WIDTH / 2.0 + 2.0
            && (dy + LABEL_OFFSET).abs() < BUTTON_HALF_HEIGHT + 2.0;
        is_on_bar || is_on_label
    }
}

/// Returns the number of clients to draw. The first three always appear.
pub fn client_count(ops: &[Operation]) -> usize {
    ops.iter().map(|op| op.client).fold(2, usize::max) + 1
}

/// Lays out the operations, shifting labels that would overlap each other or the edge.
pub fn bar_layouts(bounds: Bounds, ops: &[Operation]) -> Vec<BarLayout> {
    let time = time_scale(bounds, axis_end(ops));
    let min_x = LEFT + LABEL_WIDTH / 2.0 - 6.0;
    let max_x = bounds.width - LABEL_WIDTH / 2.0 - 1.0;
    let center_x = |op: &Operation| f64::midpoint(time.map(op.start), time.map(op.end));

    let layout = |op: &Operation| {
        let mut lane: Vec<_> = ops.iter().filter(|other| other.client == op.client).collect();
        lane.sort_by_key(|other| other.start);
        let rank = lane.partition_point(|other| other.start < op.start);
        let previous = lane[..rank].last().copied();
        let next = lane.get(rank + 1).copied();

        // Average the positions from pushing crowded labels to the right and to the left.
        let pushed_right =
            lane[..=rank].iter().fold(f64::MIN, |x, op| center_x(op).max(x + LABEL_SPACING));
        let pushed_left =
            lane[rank..].iter().rfold(f64::MAX, |x, op| center_x(op).min(x - LABEL_SPACING));
        let label_x = f64::midpoint(pushed_left, pushed_right)
            .max(min_x + LABEL_SPACING * rank as f64)
            .min(max_x - LABEL_SPACING * (lane.len() - 1 - rank) as f64);

        BarLayout {
            center: (center_x(op), lane_y(bounds, op.client)),
            half_width: time.map(op.end) - center_x(op),
            label_x,
            hit_areas: HitAreas::new(bounds, &time, op, previous, next),
        }
    };
    ops.iter().map(layout).collect()
}

/// Returns the shaft and head of an arrow between two operations. It curves to its right, so
/// opposite arrows form a loop. Along a single timeline, it curves downward to avoid the labels.
pub fn arrow(from: &BarLayout, to: &BarLayout) -> (String, String) {
    /// The number of line segments in the whole curve.
    const STEPS: i64 = 48;

    let (start_x, start_y) = from.center;
    let (dx, dy) = displacement(from.center, to.center);
    let length = (dx * dx + dy * dy).sqrt().max(1.0);
    let is_level = dy.abs() < 1.0;
    let (bend_x, bend_y) = match (is_level, dx > 0.0) {
        (true, true) => (0.0, 42.0),
        (true, false) => (0.0, 60.0),
        (false, _) => (-50.0 * dy / length, 50.0 * dx / length),
    };

    // A quadratic Bézier curve, whose control point is offset from the midpoint by the bend.
    let point_at = |step| {
        let t = ratio(step, STEPS);
        let weight = 2.0 * t * (1.0 - t);
        (start_x + dx * t + bend_x * weight, start_y + dy * t + bend_y * weight)
    };

    // Draw only the part that is clear of both operations.
    let first = (0..STEPS).rfind(|step| from.covers(point_at(*step))).unwrap_or(0);
    let last = (first + 2..STEPS).find(|step| to.covers(point_at(*step))).unwrap_or(STEPS);
    let points = (first..last).map(point_at);
    (polyline(points), arrowhead(point_at(last - 4), point_at(last)))
}

/// Returns an arrowhead at `tip` that points away from `from`.
pub fn arrowhead(from: Point, tip: Point) -> String {
    let (dx, dy) = displacement(from, tip);
    let length = (dx * dx + dy * dy).sqrt().max(0.1);
    let unit_x = dx / length;
    let unit_y = dy / length;

    let (x, y) = tip;
    let corner = |side: f64| (x - 9.0 * unit_x - side * unit_y, y - 9.0 * unit_y + side * unit_x);
    polygon([tip, corner(4.5), corner(-4.5)])
}

/// Returns the vector from one point to another.
fn displacement((from_x, from_y): Point, (to_x, to_y): Point) -> Point {
    (to_x - from_x, to_y - from_y)
}
