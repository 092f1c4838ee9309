//! The reader's local time, and how dates are written. The time and the UTC offset are arguments so
//! that tests can control them.

use chrono::{DateTime, Datelike as _, Month, NaiveDate};

use hb_theory::prose;

pub(crate) const MINUTE_MS: u64 = 60_000;
const HOUR_MS: u64 = 60 * MINUTE_MS;
pub(crate) const DAY_MS: u64 = 24 * HOUR_MS;
const WEEK_MS: u64 = 7 * DAY_MS;
/// Ages are approximate, so every month has 30 days and every year has 365.
const MONTH_MS: u64 = 30 * DAY_MS;
const YEAR_MS: u64 = 365 * DAY_MS;

/// The last year that has four digits.
const MAX_YEAR: u16 = 9999;

/// The time at which the reader's day ends (4 a.m.), in seconds after midnight.
const DAY_ROLLOVER_SECS: i64 = 4 * 3_600;

/// The length of a day in seconds, ignoring changes of the UTC offset.
pub const DAY_SECS: i64 = 86_400;

/// A point in time in the reader's time zone.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct LocalTime {
    /// The time, in milliseconds since the Unix epoch.
    pub now: u64,
    /// The reader's offset from UTC, in minutes.
    pub utc_offset: i32,
}

impl LocalTime {
    /// Returns the current calendar date, in days since the Unix epoch.
    #[must_use]
    pub fn date(self) -> i64 {
        self.date_of(self.now / 1_000)
    }

    /// Returns the calendar date of a timestamp given in seconds since the Unix epoch.
    #[must_use]
    pub fn date_of(self, seconds: u64) -> i64 {
        self.local_seconds(seconds).div_euclid(DAY_SECS)
    }

    /// Returns the current review day, in days since the Unix epoch. It ends at 4 a.m., so a late
    /// session counts as one day.
    #[must_use]
    pub fn today(self) -> i64 {
        self.review_day_of(self.now / 1_000)
    }

    /// Returns the review day of a timestamp given in seconds since the Unix epoch.
    #[must_use]
    pub fn review_day_of(self, seconds: u64) -> i64 {
        (self.local_seconds(seconds) - DAY_ROLLOVER_SECS).div_euclid(DAY_SECS)
    }

    /// Shifts seconds since the Unix epoch into the reader's time zone, saturating on overflow.
    fn local_seconds(self, seconds: u64) -> i64 {
        let offset_secs = i64::from(self.utc_offset) * 60;
        offset_secs.saturating_add_unsigned(seconds)
    }
}

/// Formats the time since `then`, as in `just now` or `3 days ago`. Both arguments are in
/// milliseconds since the Unix epoch.
#[must_use]
pub fn format_age(then: u64, now: u64) -> String {
    let elapsed = now.saturating_sub(then);
    if elapsed < MINUTE_MS {
        return "just now".to_owned();
    }

    let (unit_ms, unit) = if elapsed < HOUR_MS {
        (MINUTE_MS, "minute")
    } else if elapsed < DAY_MS {
        (HOUR_MS, "hour")
    } else if elapsed < 2 * WEEK_MS {
        (DAY_MS, "day")
    } else if elapsed < 2 * MONTH_MS {
        (WEEK_MS, "week")
    } else if elapsed < 2 * YEAR_MS {
        (MONTH_MS, "month")
    } else {
        (YEAR_MS, "year")
    };

    format!("{} ago", prose::count_of(elapsed / unit_ms, unit))
}

/// Formats a timestamp as in `November 21, 2026, 14:07`.
///
/// `at` is in milliseconds since the Unix epoch, and `utc_offset` is the UTC offset in minutes.
#[must_use]
pub fn format_datetime(at: u64, utc_offset: i32) -> String {
    let (date, minutes) = to_civil(at, utc_offset);
    format!("{}, {:02}:{:02}", format_long_date(date), minutes / 60, minutes % 60)
}

/// Formats a timestamp's date as in `2026-11-21`, suitable for file names.
#[must_use]
pub fn format_iso_date(at: u64, utc_offset: i32) -> String {
    let (date, _) = to_civil(at, utc_offset);
    date.to_string()
}

/// Formats a day number as in `2026-11-21`. A day before 1970 becomes the first of that year.
#[must_use]
pub fn format_iso_day(number: i64) -> String {
    format_iso_date(start_of_day(number), 0)
}

/// Parses a date such as `2026-11-21` into days since the Unix epoch. Returns `None` if the date is
/// invalid.
#[must_use]
pub fn parse_iso_date(date: &str) -> Option<i64> {
    let mut parts = date.splitn(3, '-').map(|part| part.parse::<u16>().ok());
    let year = parts.next()?.filter(|year| *year <= MAX_YEAR)?;
    let month = parts.next()??;
    let day_of_month = parts.next()??;

    let parsed = NaiveDate::from_ymd_opt(year.into(), month.into(), day_of_month.into())?;
    let number = i64::from(parsed.to_epoch_days());

    // Only the canonical form is accepted, so that a date has one spelling as a key.
    let at = u64::try_from(number).ok()? * DAY_MS;
    (format_iso_date(at, 0) == date).then_some(number)
}

/// Returns whether a day number is one that [`parse_iso_date`] can return.
pub(crate) fn is_date(number: &i64) -> bool {
    parse_iso_date(&format_iso_day(*number)) == Some(*number)
}

/// Formats a day number as in `January 14, 2027`.
#[must_use]
pub fn format_day(number: i64) -> String {
    let (date, _) = to_civil(start_of_day(number), 0);
    format_long_date(date)
}

/// Returns the name of the weekday for a day number.
#[must_use]
pub fn weekday(number: i64) -> &'static str {
    // January 1, 1970 was a Thursday.
    match number.rem_euclid(7) {
        0 => "Thursday",
        1 => "Friday",
        2 => "Saturday",
        3 => "Sunday",
        4 => "Monday",
        5 => "Tuesday",
        _ => "Wednesday",
    }
}

/// Formats a date as in `January 14, 2027`.
fn format_long_date(date: NaiveDate) -> String {
    let month = u8::try_from(date.month()).ok().and_then(|month| Month::try_from(month).ok());
    let month = month.map_or("", |month| month.name());
    format!("{month} {}, {}", date.day(), date.year())
}

/// Converts a day number to milliseconds since the Unix epoch. A day before 1970 becomes 0.
fn start_of_day(number: i64) -> u64 {
    u64::try_from(number).unwrap_or(0).saturating_mul(DAY_MS)
}

/// Returns the local date and the minutes since midnight. Out-of-range timestamps map to the last
/// representable date.
fn to_civil(at: u64, utc_offset: i32) -> (NaiveDate, i64) {
    // After the division, the value is too small to wrap.
    let minutes = (at / MINUTE_MS).cast_signed() + i64::from(utc_offset);
    let datetime = DateTime::from_timestamp(minutes * 60, 0);
    let date = datetime.map_or(NaiveDate::MAX, |datetime| datetime.date_naive());
    (date, minutes.rem_euclid(24 * 60))
}

/// Formats a duration as minutes and seconds: `4:05`.
#[must_use]
pub fn format_duration(seconds: u64) -> String {
    format!("{}:{:02}", seconds / 60, seconds % 60)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn age_uses_largest_elapsed_unit() {
        let now = 1_795_000_000_000;
        for (elapsed, expected) in [
            (0, "just now"),
            (59_999, "just now"),
            (MINUTE_MS, "1 minute ago"),
            (5 * HOUR_MS, "5 hours ago"),
            (3 * DAY_MS + HOUR_MS, "3 days ago"),
            (15 * DAY_MS, "2 weeks ago"),
            (70 * DAY_MS, "2 months ago"),
            (900 * DAY_MS, "2 years ago"),
        ] {
            assert_eq!(format_age(now - elapsed, now), expected);
        }
    }

    #[test]
    fn future_time_is_just_now() {
        assert_eq!(format_age(2_000, 1_000), "just now");
    }

    #[test]
    fn applies_utc_offset() {
        let at = 1_772_323_140_000;
        assert_eq!(format_datetime(at, 0), "February 28, 2026, 23:59");
        assert_eq!(format_datetime(at, 1), "March 1, 2026, 00:00");
        assert_eq!(format_datetime(0, -60), "December 31, 1969, 23:00");
        assert_eq!(format_iso_date(at, 60), "2026-03-01");
        assert_eq!(format_iso_date(1_709_164_800_000, 0), "2024-02-29");
    }

    #[test]
    fn parses_iso_dates() {
        for (date, number) in [("1970-01-01", 0), ("2000-03-01", 11_017), ("2027-01-14", 20_832)] {
            assert_eq!(parse_iso_date(date), Some(number), "{date}");
        }

        assert_eq!(format_day(20_832), "January 14, 2027");
        assert_eq!(weekday(20_832), "Thursday");

        for invalid in ["", "2027", "2027-02-30", "2027-13-01", "2027-1-4", "1969-12-31"] {
            assert_eq!(parse_iso_date(invalid), None, "{invalid}");
        }
    }
}
