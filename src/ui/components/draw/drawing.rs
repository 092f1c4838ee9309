//! SVG primitives: labels, paths, and builders for path data.
//!
//! The builders skip points that aren't finite, such as zero on a log scale.

use leptos::prelude::*;

use super::shape::svg;

/// An `(x, y)` position, in SVG units.
pub type Point = (f64, f64);

/// Formats a coordinate with one decimal. This is faster than `{:.1}`, which must round every tie
/// exactly.
#[must_use]
fn format_coord(length: f64) -> String {
    let mut text = String::new();
    write_coord(&mut text, length);
    text
}

/// Appends a command and its coordinates to SVG path data. Intended for paths with thousands of
/// commands.
fn push_command(path: &mut String, command: char, coordinates: &[f64]) {
    for (index, length) in coordinates.iter().enumerate() {
        path.push(if index == 0 { command } else { ' ' });
        write_coord(path, *length);
    }
}

/// Renders a `<path>` with the given path data.
pub fn path(class: &'static str, d: String) -> AnyView {
    svg! { <path class=class d=d /> }.into_any()
}

/// Renders text with its baseline at the given point, in SVG units. `anchor` is the text anchor:
/// start, middle, or end.
pub fn label(
    class: &'static str,
    (x, y): Point,
    anchor: &'static str,
    text: impl Into<String>,
) -> AnyView {
    let x = format_coord(x);
    let y = format_coord(y);
    let text: String = text.into();
    svg! { <text class=class x=x y=y text-anchor=anchor>{text}</text> }.into_any()
}

/// Returns the path data for a line through the points.
#[must_use]
pub fn polyline(points: impl IntoIterator<Item = Point>) -> String {
    let mut path = String::new();
    for (x, y) in points.into_iter().filter(|point| is_finite(*point)) {
        let command = if path.is_empty() { 'M' } else { 'L' };
        push_command(&mut path, command, &[x, y]);
    }
    path
}

/// Returns the path data for a closed shape with the given corners.
#[must_use]
pub fn polygon(points: impl IntoIterator<Item = Point>) -> String {
    let path = polyline(points);
    if path.is_empty() { path } else { path + "z" }
}

/// Adds the corners of a step function, in which each y value holds until the next point.
#[must_use]
pub fn step_after<X: Copy, Y: Copy>(points: impl IntoIterator<Item = (X, Y)>) -> Vec<(X, Y)> {
    let mut corners = Vec::new();
    for (x, y) in points {
        if let Some(&(_, previous)) = corners.last() {
            corners.push((x, previous));
        }
        corners.push((x, y));
    }
    corners
}

/// Returns the path data for a circle.
#[must_use]
pub fn circle((x, y): Point, radius: f64) -> String {
    if !is_finite((x, y)) {
        return String::new();
    }
    let [left, y, diameter] = [x - radius, y, 2.0 * radius].map(format_coord);
    // SVG scales up an arc's radius until it reaches the end point.
    format!("M{left} {y}a1 1 0 0 0 {diameter} 0a1 1 0 0 0 -{diameter} 0")
}

/// Returns the path data for a rectangle with the given opposite corners.
#[must_use]
pub fn rectangle((left, top): Point, (right, bottom): Point) -> String {
    if !is_finite((left, top)) || !is_finite((right, bottom)) {
        return String::new();
    }
    let [left, top, right, bottom] = [left, top, right, bottom].map(format_coord);
    format!("M{left} {top}H{right}V{bottom}H{left}z")
}

fn is_finite((x, y): Point) -> bool {
    x.is_finite() && y.is_finite()
}

#[expect(clippy::cast_possible_truncation, reason = "no drawing is that large")]
fn write_coord(text: &mut String, length: f64) {
    let tenths = (length * 10.0).round_ties_even() as i32;
    if tenths < 0 {
        text.push('-');
    }
    write_digits(text, tenths.unsigned_abs() / 10);
    text.push('.');
    write_digits(text, tenths.unsigned_abs() % 10);
}

fn write_digits(text: &mut String, number: u32) {
    if number >= 10 {
        write_digits(text, number / 10);
    }
    text.push(char::from(b'0' + (number % 10) as u8));
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn formats_coordinates_to_one_decimal() {
        let formatted = [0.0, 12.26, -0.5, -0.04, 99.96].map(format_coord);
        assert_eq!(formatted, ["0.0", "12.3", "-0.5", "0.0", "100.0"]);
    }

    #[test]
    fn appends_path_commands() {
        let mut path = String::new();
        push_command(&mut path, 'M', &[1.0, -20.56]);
        push_command(&mut path, 'H', &[300.0]);
        assert_eq!(path, "M1.0 -20.6H300.0");
    }

    #[test]
    fn skips_non_finite_points() {
        let missing = (f64::NEG_INFINITY, 1.0);
        let points = [missing, (1.0, 2.0), (2.0, f64::NAN), (3.0, 4.0)];
        assert_eq!(polyline(points), "M1.0 2.0L3.0 4.0");
        assert_eq!(circle(missing, 1.0), "");
        assert_eq!(rectangle(missing, (1.0, 2.0)), "");
    }

    #[test]
    fn steps_hold_value_until_next_point() {
        assert_eq!(step_after([(0, 1), (2, 3)]), [(0, 1), (2, 1), (2, 3)]);
    }

    #[test]
    fn rectangle_spans_given_corners() {
        assert_eq!(rectangle((1.0, 2.0), (30.04, 4.0)), "M1.0 2.0H30.0V4.0H1.0z");
    }
}
