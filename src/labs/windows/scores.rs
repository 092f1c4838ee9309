//! The nine scores from Akidau, Chernyak, and Lax, *Streaming Systems* (2018), chapter 2, and
//! event-time intervals. All times are in seconds after 12:00.

use serde::Serialize;

/// The start of the run, about half a minute before the first score arrives.
pub const START_TIME: i64 = 270;
/// The end of the stream, when all remaining windows close.
pub const END_TIME: i64 = 570;
/// The arrival delay of the 9 in *Streaming Systems*.
pub const DEFAULT_OFFLINE_DELAY: i64 = 413;
/// The heuristic watermark from *Streaming Systems*, as `(processing time, event time)` steps.
pub const HEURISTIC_WATERMARK: [(i64, i64); 3] = [(360, 120), (450, 240), (460, 360)];

/// A player's score.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
pub struct Score {
    /// The number of points.
    pub points: i64,
    /// The event time.
    #[serde(rename = "happened")]
    pub event_time: i64,
    /// The processing time.
    #[serde(rename = "arrives")]
    pub processing_time: i64,
}

/// A half-open interval of event time.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize)]
pub struct Span {
    /// The start, inclusive.
    pub from: i64,
    /// The end, exclusive.
    pub to: i64,
}

impl Span {
    /// Returns whether two sessions overlap or are adjacent. As in Flink, either is enough to merge
    /// them.
    pub fn touches(self, other: Self) -> bool {
        self.from <= other.to && other.from <= self.to
    }

    /// Returns the smallest interval that contains both.
    #[must_use]
    pub fn union(self, other: Self) -> Self {
        Self {
            from: self.from.min(other.from),
            to: self.to.max(other.to),
        }
    }

    /// Formats the interval, such as `12:00–12:02`, with seconds if needed.
    pub fn name(self) -> String {
        let format_time = if self.from % 60 == 0 && self.to % 60 == 0 {
            format_hm
        } else {
            format_hms
        };
        format!("{}–{}", format_time(self.from), format_time(self.to))
    }
}

/// Returns all scores, with the 9 delayed by `offline` seconds.
pub fn all(offline: i64) -> [Score; 9] {
    [
        (5, 26, 299),
        (7, 146, 339),
        (3, 219, 373),
        (4, 259, 399),
        (8, 186, 426),
        (3, 399, 439),
        (9, 86, 86 + offline),
        (8, 446, 519),
        (1, 466, 540),
    ]
    .map(|(points, event_time, processing_time)| Score {
        points,
        event_time,
        processing_time,
    })
}

/// Formats a time to the minute, such as `12:05`.
pub fn format_hm(time: i64) -> String {
    format!(
        "{}:{:02}",
        12 + time.div_euclid(3_600),
        time.rem_euclid(3_600) / 60
    )
}

/// Formats a time to the second, such as `12:05:39`.
pub fn format_hms(time: i64) -> String {
    format!("{}:{:02}", format_hm(time), time.rem_euclid(60))
}
