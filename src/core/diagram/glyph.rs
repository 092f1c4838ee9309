//! The shapes and colors of components in every kind of diagram, and the grid that their instances
//! form.

use std::fmt::Write;

use crate::scene::{Person, Tone};
use crate::{Component, Kind};

/// A position, or a width and a height.
pub type Point = (f64, f64);

/// The most instances to draw for one component.
const MAX_INSTANCES: usize = 32;
/// The space between two instances.
const GUTTER: f64 = 4.0;
/// The distance between the dots that stand for workers and waiting requests.
pub const DOT: f64 = 6.0;
/// Half the height of the load balancer that is attached to a service.
pub const BALANCER: f64 = 9.0;
/// The narrowest instance that has room for its role as a whole word.
const ROLE_WIDTH: f64 = 50.0;
/// The height of the line under an instance that names its role.
const ROLE_HEIGHT: f64 = 14.0;
/// The least distance between the centers of two globes, which get shorter as well as narrower.
const MIN_GLOBE_PITCH: f64 = 28.0;
/// The most rows of waiting requests above an instance, if the instances take several rows.
const MAX_WRAPPED_PILE_ROWS: usize = 2;
/// The space between a server's two rack units, as a share of its height.
const RACK_GAP: f64 = 0.12;

/// The path data of an icon.
pub struct Glyph {
    /// Its outer shape.
    pub outline: String,
    /// What is drawn inside the outline.
    pub detail: String,
}

/// Where a component's instances go, relative to the center of their rows.
#[derive(Clone, Copy, Debug, PartialEq)]
pub struct Grid {
    /// The number of instances that are drawn.
    pub count: usize,
    /// The size of one instance.
    pub unit: Point,
    /// The rows of waiting requests that fit above each instance.
    pub pile_rows: usize,
    /// How many consecutive instances share a column. Those are a shard's primary and replicas.
    stack: usize,
    columns: usize,
    /// Where instance 0 is drawn. The instances up to that column each move left by one.
    primary_column: usize,
    /// Where each stack's first instance is drawn. Those up to that row each move up by one.
    primary_row: usize,
    /// The space under each instance for its role.
    pub role_height: f64,
}

/// Returns how many steps fit in a length, but at least one.
#[expect(clippy::cast_possible_truncation, reason = "the quotient is rounded down on purpose")]
pub fn fit(length: f64, step: f64) -> usize {
    ((length / step) as usize).max(1)
}

/// Returns the position of item `index` in a list whose first item has moved to position `first`.
fn with_first_at(first: usize, index: usize) -> usize {
    if index == 0 { first } else { index - usize::from(index <= first) }
}

impl Grid {
    /// Arranges instances at least `min_pitch` apart, within `limit` if they can be. `scale`
    /// applies to their preferred size.
    pub fn new(
        component: &Component,
        scale: f64,
        limit: f64,
        min_pitch: f64,
        pile_rows: usize,
    ) -> Self {
        let kind = component.kind;
        let shard_size = component.replicas.saturating_add(1);
        let count = if kind.shows_instances() {
            component.instances.saturating_mul(shard_size).clamp(1, MAX_INSTANCES)
        } else {
            1
        };

        // Use as few rows of stacks as the limit allows, and fill them evenly.
        let stack = if component.instances > 1 { shard_size.min(count) } else { 1 };
        let stacks = count.div_ceil(stack);
        let min_pitch = if kind == Kind::Cdn { min_pitch.max(MIN_GLOBE_PITCH) } else { min_pitch };
        let rows = stacks.div_ceil(fit(limit + GUTTER, min_pitch));
        let columns = stacks.div_ceil(rows);

        // An instance shrinks to fit its column, and is never much taller than it is wide.
        let (width, height) = preferred_size(kind, count, shard_size);
        let width = (scale * width).min((limit + GUTTER) / columns as f64 - GUTTER);
        let is_round = matches!(kind, Kind::Client | Kind::Cdn);
        let height = if is_round { width } else { (scale * height).min(1.2 * width + 8.0) };

        let pile_rows = match kind {
            Kind::Client | Kind::Queue | Kind::Log | Kind::LoadBalancer => 0,
            _ if count > columns => pile_rows.min(MAX_WRAPPED_PILE_ROWS),
            _ => pile_rows,
        };
        let role_height = if shard_size > 1 && kind.shows_instances() { ROLE_HEIGHT } else { 0.0 };
        Self {
            count,
            unit: (width, height),
            pile_rows,
            stack,
            columns,
            primary_column: 0,
            primary_row: 0,
            role_height,
        }
    }

    /// Puts a lone primary between its replicas, so that an arrow from above points at it.
    pub fn with_primary_in_middle(self) -> Self {
        let has_lone_primary = self.shows_roles() && self.stack == 1;
        Self { primary_column: if has_lone_primary { (self.columns - 1) / 2 } else { 0 }, ..self }
    }

    /// Puts each shard's primary between its replicas, so that an arrow from the side points at it.
    pub fn with_primaries_in_middle_row(self) -> Self {
        Self { primary_row: (self.stack - 1) / 2, ..self }
    }

    /// Returns whether each instance has its role under it.
    pub fn shows_roles(self) -> bool {
        self.role_height > 0.0
    }

    /// Returns whether the instances have roles, but room only for their initials.
    pub fn abbreviates_roles(self) -> bool {
        self.shows_roles() && self.unit.0 < ROLE_WIDTH
    }

    /// Returns the height of the waiting requests above the first row.
    pub fn pile_height(self) -> f64 {
        self.pile_rows as f64 * DOT
    }

    /// Returns how many waiting requests fit side by side above an instance.
    pub fn pile_columns(self) -> usize {
        fit(self.unit.0 + 2.0, DOT)
    }

    /// Returns how many waiting requests fit above an instance in all.
    pub fn pile_capacity(self) -> usize {
        self.pile_rows * self.pile_columns()
    }

    fn row_height(self) -> f64 {
        self.unit.1 + self.role_height + self.pile_height() + GUTTER
    }

    /// Returns the size of all rows, without the first one's pile or the last one's roles.
    pub fn size(self) -> Point {
        let (unit_width, unit_height) = self.unit;
        let rows = self.count.div_ceil(self.stack).div_ceil(self.columns) * self.stack;

        let width = self.columns as f64 * (unit_width + GUTTER) - GUTTER;
        let height = (rows - 1) as f64 * self.row_height() + unit_height;
        (width, height)
    }

    /// Returns the center of an instance.
    pub fn center(self, instance: usize) -> Point {
        let slot = with_first_at(self.primary_column, instance);
        let stack = slot / self.stack;
        let column = stack % self.columns;
        let row_in_stack = with_first_at(self.primary_row, slot % self.stack);
        let row = stack / self.columns * self.stack + row_in_stack;

        let (width, height) = self.size();
        let (unit_width, unit_height) = self.unit;
        let x = column as f64 * (unit_width + GUTTER) + (unit_width - width) / 2.0;
        let y = row as f64 * self.row_height() + (unit_height - height) / 2.0;
        (x, y)
    }
}

/// Returns the size of one of `count` instances, where there is room for it.
const fn preferred_size(kind: Kind, count: usize, shard_size: usize) -> Point {
    match kind {
        Kind::Client | Kind::Cdn | Kind::LoadBalancer => (40.0, 40.0),
        Kind::Queue | Kind::Log => (76.0, 28.0),
        Kind::Service | Kind::Cache if count > 1 => (34.0, 36.0),
        Kind::Database if shard_size > 1 => (58.0, 42.0),
        Kind::Database | Kind::ObjectStorage => (46.0, 44.0),
        Kind::Service => (44.0, 38.0),
        Kind::Cache | Kind::External => (58.0, 38.0),
    }
}

/// Returns a component's color. A client such as “Ana” or “Ana’s phone” has that person's.
pub fn color(kind: Kind, name: &str) -> &'static str {
    let tone = match kind {
        Kind::Client => {
            let owner = name.split_once(['’', '\'']).map_or(name, |(owner, _)| owner);
            Person::named(owner).map_or(Tone::Gray, |person| person.tone)
        }
        Kind::Service => Tone::Blue,
        Kind::Cache | Kind::Cdn => Tone::Gold,
        Kind::Database | Kind::ObjectStorage => Tone::Green,
        Kind::Queue | Kind::Log => Tone::Purple,
        Kind::LoadBalancer | Kind::External => Tone::Gray,
    };
    tone.color()
}

/// Returns path data for a shape's outline and for the lines inside it. They are drawn in a square
/// from −1 to 1, which is then stretched to `size`, except where corners must stay round.
pub fn outline(kind: Kind, size: Point) -> Glyph {
    let (width, height) = size;
    let half_width = width / 2.0;
    let half_height = height / 2.0;
    let stretched = |data| stretch(data, size);
    let rounded_box = |radius| rounded((0.0, 0.0), size, radius);

    let (outline, detail) = match kind {
        Kind::Client => return person(size),
        Kind::Service => return server(size),
        Kind::Cdn => (
            rounded_box(half_width),
            stretched("M -1 0 L 1 0 M 0 -1 C -.65 -.5 -.65 .5 0 1 C .65 .5 .65 -.5 0 -1"),
        ),
        Kind::LoadBalancer => (
            rounded_box(half_width),
            stretched("M -.6 0 L .6 0 M .6 -.42 L 0 -.42 L 0 .42 L .6 .42"),
        ),
        Kind::Cache => (rounded_box(half_width.min(18.0) / 2.0), String::new()),
        Kind::Database => (
            stretched("M -1 -.72 C -1 -1.1 1 -1.1 1 -.72 L 1 .72 C 1 1.1 -1 1.1 -1 .72 Z"),
            stretched("M -1 -.72 C -1 -.34 1 -.34 1 -.72"),
        ),
        Kind::Queue => (rounded_box(half_height), String::new()),
        Kind::Log => (
            rounded_box(2.0),
            stretched("M -.6 -1 L -.6 1 M -.2 -1 L -.2 1 M .2 -1 L .2 1 M .6 -1 L .6 1"),
        ),
        Kind::ObjectStorage => (
            stretched("M -1 -.72 C -1 -1.1 1 -1.1 1 -.72 L .7 .82 C .7 1.06 -.7 1.06 -.7 .82 Z"),
            stretched("M -1 -.72 C -1 -.34 1 -.34 1 -.72"),
        ),
        Kind::External => (
            stretched(
                "M -.55 .85 C -1.1 .85 -1.15 -.15 -.58 -.2 C -.55 -1.1 .35 -1.25 .5 -.35 \
                 C 1.15 -.35 1.15 .85 .55 .85 Z",
            ),
            String::new(),
        ),
    };
    Glyph { outline, detail }
}

/// Returns path data for a circle, and for the head and shoulders inside it.
pub fn person(size: Point) -> Glyph {
    let (diameter, _) = size;
    let head = rounded((0.0, -0.13 * diameter), (0.3 * diameter, 0.3 * diameter), 0.15 * diameter);
    let shoulders = stretch("M -.54 .56 C -.5 -.02 .5 -.02 .54 .56 Z", size);
    Glyph { outline: rounded((0.0, 0.0), size, diameter / 2.0), detail: head + &shoulders }
}

/// Returns path data for two rack units, and for the light and the slot on each.
pub fn server(size: Point) -> Glyph {
    server_with_gap(size, RACK_GAP)
}

/// Like [`server`], with this share of its height between the rack units.
pub fn server_with_gap(size: Point, gap: f64) -> Glyph {
    let (width, height) = size;
    let unit_size = (width, (1.0 - gap) / 2.0 * height);
    let unit = |y: f64| rounded((0.0, y * height / 2.0), unit_size, 0.08 * width);
    let front = |y: f64| stretch(&format!("M -.62 {y} L -.56 {y} M 0 {y} L .62 {y}"), size);

    let middle = gap.midpoint(1.0);
    Glyph { outline: unit(-middle) + &unit(middle), detail: front(-middle) + &front(middle) }
}

/// Returns path data for a cache's lightning bolt.
pub fn bolt((width, height): Point) -> String {
    let height = (0.62 * height).min(1.1 * width);
    stretch("M .35 -1 L -1 .2 L -.1 .2 L -.35 1 L 1 -.25 L .1 -.25 Z", (0.6 * height, height))
}

/// Scales path data in which commands and coordinates are separated by spaces.
pub fn stretch(data: &str, (width, height): Point) -> String {
    let mut path = String::new();
    let mut is_x = true;
    for token in data.split(' ') {
        match parse_coordinate(token) {
            Some(value) => {
                let length = if is_x { width } else { height };
                _ = write!(path, "{:.1} ", value * length / 2.0);
                is_x = !is_x;
            }
            None => path.push_str(token),
        }
    }
    path
}

/// Parses a decimal such as `-.25`. Parsing it as an `f64` would add 13 kB to every lab's download.
fn parse_coordinate(token: &str) -> Option<f64> {
    let (whole, fraction) = token.split_once('.').unwrap_or((token, ""));
    let digits: i64 = format!("{whole}{fraction}").parse().ok()?;
    let scale = fraction.bytes().fold(1.0_f64, |scale, _| scale * 10.0);
    Some(digits as f64 / scale)
}

/// Returns path data for a rectangle with round corners.
pub fn rounded((x, y): Point, (width, height): Point, radius: f64) -> String {
    let straight_width = width - 2.0 * radius;
    let straight_height = height - 2.0 * radius;
    let corner = |dx: f64, dy: f64| {
        format!("a{radius:.1} {radius:.1} 0 0 1 {:.1} {:.1}", dx * radius, dy * radius)
    };

    // The outline runs clockwise from the left end of the top side.
    let start = format!("M{:.1} {:.1}", x - straight_width / 2.0, y - height / 2.0);
    let top = format!("h{straight_width:.1}{}", corner(1.0, 1.0));
    let right = format!("v{straight_height:.1}{}", corner(-1.0, 1.0));
    let bottom = format!("h{:.1}{}", -straight_width, corner(-1.0, -1.0));
    let left = format!("v{:.1}{}", -straight_height, corner(1.0, -1.0));
    format!("{start}{top}{right}{bottom}{left}Z")
}

/// Returns path data that round line caps turn into some of `total` dots. They fill centered rows,
/// starting with the one at `bottom`.
pub fn dots(range: std::ops::Range<usize>, total: usize, columns: usize, bottom: f64) -> String {
    let mut path = String::new();
    for index in range {
        let row = index / columns;
        let row_length = columns.min(total - row * columns);

        let x = ((index % columns) as f64 - (row_length - 1) as f64 / 2.0) * DOT;
        let y = bottom - row as f64 * DOT;
        _ = write!(path, "M{x:.1} {y:.1}h0");
    }
    path
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn coordinates_parse_as_floats_do() {
        for token in ["0", "-1", ".35", "-.02", "1.06", "-0.5700000000000001", "M", ""] {
            assert_eq!(parse_coordinate(token), token.parse::<f64>().ok(), "{token}");
        }
    }
}
