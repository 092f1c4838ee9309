//! Positions, areas, and curves, in SVG units. The origin is at the top left.

use std::f64::consts::TAU;

/// One of the two sizes that every scene is laid out for. The page picks one and scales it to fit.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Canvas {
    /// 336 by 290 units, for a phone.
    Narrow,
    /// 660 by 420 units, for a chapter's column, a laptop, or a projector.
    Wide,
}

impl Canvas {
    /// Both sizes.
    pub const ALL: [Self; 2] = [Self::Narrow, Self::Wide];

    /// Returns the argument that is meant for this size.
    pub fn pick<T>(self, narrow: T, wide: T) -> T {
        match self {
            Self::Narrow => narrow,
            Self::Wide => wide,
        }
    }

    /// Returns the whole area. `style/lab-parts/scene.css` repeats these sizes.
    pub fn bounds(self) -> Rect {
        Rect {
            left: 0.0,
            top: 0.0,
            right: self.pick(336.0, 660.0),
            bottom: self.pick(290.0, 420.0),
        }
    }
}

/// A position on the canvas.
#[derive(Clone, Copy, Debug, PartialEq)]
pub struct Point {
    /// The distance from the left edge.
    pub x: f64,
    /// The distance from the top edge.
    pub y: f64,
}

impl Point {
    pub(super) const ORIGIN: Self = Self::new(0.0, 0.0);

    /// Creates a point from its coordinates.
    pub const fn new(x: f64, y: f64) -> Self {
        Self { x, y }
    }

    /// Returns the point that is this far to the right and down.
    #[must_use]
    pub const fn offset(self, right: f64, down: f64) -> Self {
        Self::new(self.x + right, self.y + down)
    }

    /// Returns the point that is `fraction` of the way to `other`.
    #[must_use]
    pub const fn toward(self, other: Self, fraction: f64) -> Self {
        self.offset((other.x - self.x) * fraction, (other.y - self.y) * fraction)
    }

    /// Returns a point on the circle around this one, `turns` clockwise from its top.
    #[must_use]
    pub fn on_circle(self, radius: f64, turns: f64) -> Self {
        let (sine, cosine) = libm::sincos(turns * TAU);
        self.offset(radius * sine, -radius * cosine)
    }

    /// Returns the length of the straight line to `other`.
    pub fn distance_to(self, other: Self) -> f64 {
        ((other.x - self.x).powi(2) + (other.y - self.y).powi(2)).sqrt()
    }
}

/// An upright rectangle.
#[derive(Clone, Copy, Debug, PartialEq)]
pub struct Rect {
    /// The smallest x coordinate.
    pub left: f64,
    /// The smallest y coordinate.
    pub top: f64,
    /// The largest x coordinate.
    pub right: f64,
    /// The largest y coordinate.
    pub bottom: f64,
}

impl Rect {
    /// Creates a rectangle from its top left corner and its size.
    pub const fn new(left: f64, top: f64, width: f64, height: f64) -> Self {
        Self { left, top, right: left + width, bottom: top + height }
    }

    /// Creates a rectangle from its center and its size.
    pub const fn around(center: Point, width: f64, height: f64) -> Self {
        Self {
            left: center.x - width / 2.0,
            top: center.y - height / 2.0,
            right: center.x + width / 2.0,
            bottom: center.y + height / 2.0,
        }
    }

    /// Returns the distance between its sides.
    pub const fn width(self) -> f64 {
        self.right - self.left
    }

    /// Returns the distance between its top and bottom.
    pub const fn height(self) -> f64 {
        self.bottom - self.top
    }

    /// Returns the point in its middle.
    pub const fn center(self) -> Point {
        Point::new(self.left.midpoint(self.right), self.top.midpoint(self.bottom))
    }

    /// Returns the middle of its top edge.
    pub const fn top_center(self) -> Point {
        Point::new(self.center().x, self.top)
    }

    /// Returns the middle of its bottom edge.
    pub const fn bottom_center(self) -> Point {
        Point::new(self.center().x, self.bottom)
    }

    /// Returns the middle of its left edge.
    pub const fn left_center(self) -> Point {
        Point::new(self.left, self.center().y)
    }

    /// Returns the middle of its right edge.
    pub const fn right_center(self) -> Point {
        Point::new(self.right, self.center().y)
    }

    /// Returns the point that is `distance` under the middle of its bottom edge.
    pub const fn below(self, distance: f64) -> Point {
        self.bottom_center().offset(0.0, distance)
    }

    /// Returns the point that is `distance` over the middle of its top edge.
    pub const fn above(self, distance: f64) -> Point {
        self.top_center().offset(0.0, -distance)
    }

    /// Moves each edge outward by `margin`, or inward if that is negative.
    #[must_use]
    pub const fn expanded(self, margin: f64) -> Self {
        Self::around(self.center(), self.width() + 2.0 * margin, self.height() + 2.0 * margin)
    }

    /// Returns one of `count` equal columns, counting from 0 on the left.
    #[must_use]
    pub fn column(self, index: usize, count: usize) -> Self {
        let width = self.width() / count.max(1) as f64;
        Self::new(self.left + index as f64 * width, self.top, width, self.height())
    }

    /// Returns one of `count` equal rows, counting from 0 at the top.
    #[must_use]
    pub fn row(self, index: usize, count: usize) -> Self {
        let height = self.height() / count.max(1) as f64;
        Self::new(self.left, self.top + index as f64 * height, self.width(), height)
    }

    /// Returns where the line from its center toward `target` crosses its edge.
    pub fn edge_toward(self, target: Point) -> Point {
        let center = self.center();
        let across = (target.x - center.x).abs() / (self.width() / 2.0);
        let down = (target.y - center.y).abs() / (self.height() / 2.0);
        center.toward(target, 1.0 / across.max(down).max(f64::EPSILON))
    }

    pub(super) const fn at_origin(self) -> Self {
        Self::around(Point::ORIGIN, self.width(), self.height())
    }

    /// Returns whether all of `other` is inside it.
    pub fn contains(self, other: Self) -> bool {
        self.left <= other.left
            && other.right <= self.right
            && self.top <= other.top
            && other.bottom <= self.bottom
    }

    /// Returns whether it shares more than an edge with `other`.
    pub fn overlaps(self, other: Self) -> bool {
        self.left < other.right
            && other.left < self.right
            && self.top < other.bottom
            && other.top < self.bottom
    }
}

/// The path of a link and its messages, as the four control points of a cubic Bézier curve.
#[derive(Clone, Copy, Debug, PartialEq)]
pub struct Route(pub [Point; 4]);

impl Route {
    /// Creates a straight line.
    pub const fn straight(from: Point, to: Point) -> Self {
        Self([from, from.toward(to, 1.0 / 3.0), from.toward(to, 2.0 / 3.0), to])
    }

    /// Creates a straight line from the edge of one actor to the edge of another.
    pub fn between(from: Rect, to: Rect) -> Self {
        const GAP: f64 = 3.0;
        let start = from.expanded(GAP).edge_toward(to.center());
        let end = to.expanded(GAP).edge_toward(from.center());
        Self::straight(start, end)
    }

    /// Creates a curve that leaves and arrives vertically.
    pub const fn vertical(from: Point, to: Point) -> Self {
        let bend = 0.65 * (to.y - from.y);
        Self([from, from.offset(0.0, bend), to.offset(0.0, -bend), to])
    }

    /// Creates a curve that leaves and arrives horizontally.
    pub const fn horizontal(from: Point, to: Point) -> Self {
        let bend = 0.65 * (to.x - from.x);
        Self([from, from.offset(bend, 0.0), to.offset(-bend, 0.0), to])
    }

    /// Creates an arch that rises by `height` in the middle, or dips if that is negative.
    pub const fn arch(from: Point, to: Point, height: f64) -> Self {
        // A cubic curve gets three quarters of the way to its control points.
        let lift = height / 0.75;
        Self([from, from.offset(0.0, -lift), to.offset(0.0, -lift), to])
    }

    /// Returns the same curve in the other direction.
    #[must_use]
    pub const fn reversed(mut self) -> Self {
        self.0.reverse();
        self
    }

    /// Moves it to the left of its direction of travel, so that a request and its reply each have
    /// a lane.
    #[must_use]
    pub fn in_lane(self, distance: f64) -> Self {
        let [start, .., end] = self.0;
        let scale = distance / start.distance_to(end).max(f64::EPSILON);
        let right = (end.y - start.y) * scale;
        let down = (start.x - end.x) * scale;
        Self(self.0.map(|point| point.offset(right, down)))
    }

    /// Returns the part from its start to `progress`, by De Casteljau's algorithm.
    #[must_use]
    pub const fn until(self, progress: f64) -> Self {
        let [start, first, second, _] = self.0;
        let new_first = start.toward(first, progress);
        let new_second = new_first.toward(first.toward(second, progress), progress);
        Self([start, new_first, new_second, self.point_at(progress)])
    }

    /// Returns the smallest rectangle around the four points, which the curve never leaves.
    pub fn bounds(self) -> Rect {
        let (xs, ys) = (self.0.map(|point| point.x), self.0.map(|point| point.y));
        let min = |values: [f64; 4]| values.into_iter().fold(f64::INFINITY, f64::min);
        let max = |values: [f64; 4]| values.into_iter().fold(f64::NEG_INFINITY, f64::max);
        Rect { left: min(xs), top: min(ys), right: max(xs), bottom: max(ys) }
    }

    /// Formats it as SVG path data.
    pub fn path_data(self) -> String {
        let [start, first, second, end] = self.0.map(coordinates);
        format!("M{start}C{first} {second} {end}")
    }

    /// Returns the point at `progress`, from 0 at the start to 1 at the end, by De Casteljau's
    /// algorithm.
    pub const fn point_at(self, progress: f64) -> Point {
        let [start, first, second, end] = self.0;
        let middle = first.toward(second, progress);
        let early = start.toward(first, progress).toward(middle, progress);
        let late = middle.toward(second.toward(end, progress), progress);
        early.toward(late, progress)
    }
}

/// Formats a point for path data.
pub(super) fn coordinates(point: Point) -> String {
    format!("{:.1} {:.1}", point.x, point.y)
}
