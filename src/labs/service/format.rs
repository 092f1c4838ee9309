//! Formats the simulator's names and measurements for readers.

use std::ops::Range;

use hb_sim::prose::{format_thousands, machine_letter};
use hb_sim::{Micros, capitalize};

/// The distances from 0% or 100% at which a percentage needs a decimal place: those that round to
/// 0.1 through 0.9 percentage points.
const NEAR_LIMIT: Range<f64> = 0.0005..0.0095;

/// Rounds a nonnegative number to an integer with thousands separators: `2,100`.
#[expect(clippy::cast_possible_truncation, reason = "the value is rounded, and the cast saturates")]
pub fn number(value: f64) -> String {
    format_thousands(value.round() as u64)
}

/// Formats a fraction as a percentage, with a decimal place near 0% and 100%.
pub fn percent(fraction: f64) -> String {
    let is_near_limit = NEAR_LIMIT.contains(&fraction.min(1.0 - fraction));
    format!("{:.*}%", usize::from(is_near_limit), fraction * 100.0)
}

/// Like [`percent`], but never rounds a few failures to none, or a few successes to none.
pub fn error_rate(fraction: f64) -> String {
    if 0.0 < fraction && fraction < NEAR_LIMIT.start {
        "under 0.1%".to_owned()
    } else if 1.0 - NEAR_LIMIT.start < fraction && fraction < 1.0 {
        "over 99.9%".to_owned()
    } else {
        percent(fraction)
    }
}

/// Formats a duration with two or three significant digits: `8.5 ms`, `140 ms`, or `1.2 s`.
pub fn duration(duration: Micros) -> String {
    let millis = crate::to_millis(duration);
    // From 999.5 ms, the milliseconds would round up to four digits.
    let text = match duration.0 {
        ..10_000 => format!("{millis:.1} ms"),
        10_000..999_500 => format!("{millis:.0} ms"),
        _ => format!("{:.1} s", millis / 1e3),
    };
    text.replace(".0 ", " ")
}

/// Names a component, or one of its instances as a lab does: `Server B`.
pub fn instance(component: &str, index: Option<usize>) -> String {
    let name = capitalize(component);
    match index {
        Some(index) => format!("{name} {}", machine_letter(index)),
        None => name,
    }
}

/// Like [`instance`], but counts from 1, as a design file does: `Server 2`.
pub fn numbered_instance(component: &str, index: Option<usize>) -> String {
    let name = capitalize(component);
    match index {
        Some(index) => format!("{name} {}", index + 1),
        None => name,
    }
}
