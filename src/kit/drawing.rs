//! What most drawings are made of: paths, words and rectangles. One function for all labs, so that none brings
//! its own for them.

use leptos::prelude::*;

use super::shape::svg;

/// A coordinate with one decimal. `{:.1}` has to get every tie right, and takes long over it.
#[must_use]
pub fn tenths(length: f64) -> String {
    let mut text = String::new();
    write_tenths(&mut text, length);
    text
}

/// Adds a command with its coordinates to the `d` of a path: for paths with thousands of them.
pub fn step(path: &mut String, command: char, coordinates: &[f64]) {
    for (place, length) in coordinates.iter().enumerate() {
        path.push(if place == 0 { command } else { ' ' });
        write_tenths(path, *length);
    }
}

/// Lines or areas, as the `d` of an SVG path.
pub fn path(class: &'static str, d: String) -> AnyView {
    svg! { <path class=class d=d /> }.into_any()
}

/// Words whose baseline goes through a place, in the drawing's units. `anchor` says which part of them stands there:
/// `start`, `middle` or `end`.
pub fn label(
    class: &'static str,
    (x, y): (f64, f64),
    anchor: &'static str,
    words: String,
) -> AnyView {
    let (x, y) = (tenths(x), tenths(y));
    svg! { <text class=class x=x y=y text-anchor=anchor>{words}</text> }.into_any()
}

/// A rectangle between two opposite corners, for the `d` of a path.
#[must_use]
pub fn rectangle((left, top): (f64, f64), (right, bottom): (f64, f64)) -> String {
    let [left, top, right, bottom] = [left, top, right, bottom].map(tenths);
    format!("M{left} {top}H{right}V{bottom}H{left}z")
}

/// A rectangle with round corners of radius `r`, by its upper left corner and its size.
#[must_use]
pub fn rounded((x, y): (f64, f64), (width, height): (f64, f64), r: f64) -> String {
    let (across, down) = (width - 2.0 * r, height - 2.0 * r);
    format!(
        "M{:.1} {y:.1}h{across:.1}q{r} 0 {r} {r}v{down:.1}q0 {r} -{r} {r}h-{across:.1}q-{r} 0 -{r} -{r}v-{down:.1}q0 -{r} {r} -{r}z",
        x + r
    )
}

#[expect(clippy::cast_possible_truncation, reason = "no drawing is that large")]
fn write_tenths(text: &mut String, length: f64) {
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
    fn a_coordinate_has_one_decimal_and_its_sign() {
        let written = [0.0, 12.26, -0.5, -0.04, 99.96].map(tenths);
        assert_eq!(written, ["0.0", "12.3", "-0.5", "0.0", "100.0"]);
    }

    #[test]
    fn a_path_is_written_step_by_step() {
        let mut path = String::new();
        step(&mut path, 'M', &[1.0, -20.56]);
        step(&mut path, 'H', &[300.0]);
        assert_eq!(path, "M1.0 -20.6H300.0");
    }

    #[test]
    fn a_rectangle_goes_through_both_of_its_corners() {
        assert_eq!(
            rectangle((1.0, 2.0), (30.04, 4.0)),
            "M1.0 2.0H30.0V4.0H1.0z"
        );
    }

    #[test]
    fn round_corners_are_taken_from_the_sides() {
        assert_eq!(
            rounded((1.0, 2.0), (30.0, 20.0), 4.0),
            "M5.0 2.0h22.0q4 0 4 4v12.0q0 4 -4 4h-22.0q-4 0 -4 -4v-12.0q0 -4 4 -4z"
        );
    }
}
