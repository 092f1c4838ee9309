//! Text formatting helpers shared by labs.

use std::borrow::Borrow;

pub use hb_theory::prose::{count_of, format_thousands};

/// Capitalizes the first letter of `text`, if it's ASCII. Unicode's table would be in every bundle.
pub fn capitalize(text: &str) -> String {
    let mut chars = text.chars();
    let first = chars.next().into_iter().map(|letter| letter.to_ascii_uppercase());
    first.chain(chars).collect()
}

/// Turns an event or violation description into a standalone sentence by adding a capital letter
/// and a period. Identifiers such as `n2` and `x` are not capitalized.
pub fn as_sentence(fragment: &str) -> String {
    let first = fragment.split(' ').next().unwrap_or_default();
    let is_word = first.len() > 1 && first.chars().all(|c| c.is_ascii_lowercase());
    let sentence = if is_word { capitalize(fragment) } else { fragment.to_owned() };
    if sentence.ends_with(['.', '?', '!', '”']) { sentence } else { format!("{sentence}.") }
}

/// Joins names into an English list: "r1", "r1 and r3", or "r1, r2, and r3". Returns "nobody" for
/// an empty list.
pub fn join_names<S: Borrow<str>>(names: &[S]) -> String {
    match names {
        [] => "nobody".to_owned(),
        [only] => only.borrow().to_owned(),
        [first, second] => format!("{} and {}", first.borrow(), second.borrow()),
        [others @ .., last] => format!("{}, and {}", others.join(", "), last.borrow()),
    }
}

/// Returns the letters that name the machine at a zero-based index: A to Z, and then AA, AB, and
/// so on.
pub fn machine_letter(index: usize) -> String {
    const LETTERS: usize = 26;
    let mut name = (index / LETTERS).checked_sub(1).map(machine_letter).unwrap_or_default();
    name.extend(('A'..='Z').nth(index % LETTERS));
    name
}

/// Formats an amount in dollars: `$1,200`, or `−$5`.
pub fn dollars(amount: i64) -> String {
    let sign = if amount < 0 { "−" } else { "" };
    format!("{sign}${}", format_thousands(amount.unsigned_abs()))
}

/// Formats a metric with two decimal places, or none if both would be zero. A small one gets more.
pub fn format_metric(value: f64) -> String {
    let places = decimal_places(value);
    format!("{value:.places$}").trim_end_matches(".00").to_owned()
}

/// Returns two, or as many decimal places as it takes to reach a small value's first digit. A value
/// under one millionth counts as zero.
pub(crate) fn decimal_places(value: f64) -> usize {
    const PLACE_VALUES: [f64; 5] = [1e-2, 1e-3, 1e-4, 1e-5, 1e-6];
    2 + PLACE_VALUES.iter().position(|place| value.abs() >= *place).unwrap_or(0)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_small_metric_is_not_shown_as_zero() {
        assert_eq!([0.0, 0.004, 0.5, 3.001].map(format_metric), ["0", "0.004", "0.50", "3"]);
    }

    #[test]
    fn letters_continue_after_z() {
        assert_eq!([0, 25, 26, 53].map(machine_letter), ["A", "Z", "AA", "BB"]);
    }

    #[test]
    fn formats_sentence_without_changing_names() {
        for (fragment, expected) in [
            ("order 2 was refused", "Order 2 was refused."),
            ("n2 crashes", "n2 crashes."),
            ("x = 1 is lost", "x = 1 is lost."),
            ("S1 starts again.", "S1 starts again."),
        ] {
            assert_eq!(as_sentence(fragment), expected);
        }
    }

    #[test]
    fn joins_names_with_oxford_comma() {
        let names = ["r1", "r2", "r3"];
        let lists = [0, 1, 2, 3].map(|count| join_names(&names[..count]));
        assert_eq!(lists, ["nobody", "r1", "r1 and r2", "r1, r2, and r3"]);
    }
}
