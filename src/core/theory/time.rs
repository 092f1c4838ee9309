//! Simulated time, in integer microseconds since the start of the run.

use std::fmt;

use serde::{Deserialize, Serialize};

/// A simulated time or duration, in microseconds. A run starts at `Micros(0)`.
///
/// This is an integer because floating-point sums depend on the order of addition.
#[derive(
    Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize, Deserialize,
)]
pub struct Micros(pub u64);

impl Micros {
    /// The start of the run.
    pub const ZERO: Self = Self(0);
    /// A cursor position meaning the end of the run, whenever that is.
    pub const END: Self = Self(u64::MAX);
    /// The latest time that a link or user action may specify: one day.
    pub const LATEST: Self = Self::from_secs(86_400);

    /// Creates a value from milliseconds.
    pub const fn from_millis(millis: u64) -> Self {
        Self(millis.saturating_mul(1_000))
    }

    /// Creates a value from seconds.
    pub const fn from_secs(secs: u64) -> Self {
        Self(secs.saturating_mul(1_000_000))
    }

    /// Creates a value from signed microseconds. Negative values become zero.
    pub const fn from_signed(micros: i64) -> Self {
        if micros < 0 { Self(0) } else { Self(micros.unsigned_abs()) }
    }

    /// Converts to signed microseconds, saturating at `i64::MAX`.
    pub const fn signed(self) -> i64 {
        if self.0 > i64::MAX as u64 { i64::MAX } else { self.0.cast_signed() }
    }

    /// Adds `duration`, saturating at [`Micros::END`].
    #[must_use]
    pub const fn plus(self, duration: Self) -> Self {
        Self(self.0.saturating_add(duration.0))
    }

    /// Subtracts `duration`, saturating at zero. For two times, this is the time elapsed from
    /// `duration` to `self`.
    #[must_use]
    pub const fn minus(self, duration: Self) -> Self {
        Self(self.0.saturating_sub(duration.0))
    }

    /// Rounds for display: to 10 µs below 10 ms, to 100 µs below a second, and to a millisecond
    /// beyond that. Values under a millisecond are unchanged.
    #[must_use]
    pub const fn rounded(self) -> Self {
        let step = match self.0 {
            0..1_000 => 1,
            1_000..10_000 => 10,
            10_000..1_000_000 => 100,
            _ => 1_000,
        };
        Self(self.0.saturating_add(step / 2) / step * step)
    }

    /// Returns how far this time is from `start` to `end`, from 0 to 1. An empty interval counts as
    /// finished from its start.
    pub fn progress(self, start: Self, end: Self) -> f64 {
        if self >= end {
            return 1.0;
        }
        self.minus(start).0 as f64 / end.minus(start).0.max(1) as f64
    }

    /// Returns the next microsecond.
    #[must_use]
    pub const fn next(self) -> Self {
        Self(self.0.saturating_add(1))
    }
}

/// Shows at most three decimal places. Simultaneous events are a microsecond apart, which is noise
/// in a number of seconds. [`span`] is exact.
impl fmt::Display for Micros {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        if *self == Self::END {
            return f.pad("the end");
        }

        let shown = if *self < Self::from_secs(1) { *self } else { self.rounded() };
        f.pad(&span(shown.signed()))
    }
}

/// Formats a duration exactly: `345 µs`, `12.345 ms`, `1.5 s`, `−30 ms`.
pub fn span(micros: i64) -> String {
    let sign = if micros < 0 { "−" } else { "" };
    let magnitude = micros.unsigned_abs();
    match magnitude {
        0 => "0 ms".to_owned(),
        1..1_000 => format!("{sign}{magnitude} µs"),
        1_000..1_000_000 => format!("{sign}{} ms", decimal(magnitude, 1_000)),
        _ => format!("{sign}{} s", decimal(magnitude, 1_000_000)),
    }
}

/// Like [`span`], but with a plus sign for positive values: `+50 ms`.
pub fn format_signed_duration(micros: i64) -> String {
    if micros > 0 { format!("+{}", span(micros)) } else { span(micros) }
}

/// Formats `value / unit` as a decimal without trailing zeros. `unit` must be a power of ten.
fn decimal(value: u64, unit: u64) -> String {
    let whole = value / unit;
    let fraction = value % unit;
    if fraction == 0 {
        return whole.to_string();
    }

    let digits = unit.ilog10() as usize;
    format!("{whole}.{fraction:0digits$}").trim_end_matches('0').to_owned()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn formats_durations() {
        let cases = [
            (0, "0 ms"),
            (345, "345 µs"),
            (12_345, "12.345 ms"),
            (50_000, "50 ms"),
            (1_500_000, "1.5 s"),
            (-30_000, "−30 ms"),
        ];
        for (micros, expected) in cases {
            assert_eq!(span(micros), expected);
        }

        let display = |micros| Micros(micros).rounded().to_string();
        assert_eq!(
            [345, 2_164, 269_342, 1_047_499].map(display),
            ["345 µs", "2.16 ms", "269.3 ms", "1.047 s"]
        );
        assert_eq!(format_signed_duration(50_000), "+50 ms");
        assert_eq!(Micros::from_secs(64).to_string(), "64 s");
        assert_eq!(Micros(87_000_002).to_string(), "87 s");
    }
}
