//! Estimates how long a part of the book takes to work through.

use crate::{Segment, word_count};

/// The assumed reading speed.
pub(crate) const WORDS_PER_MINUTE: usize = 220;
/// The assumed time to solve an exercise and check the solution.
pub(crate) const MINUTES_PER_EXERCISE: usize = 6;
/// The assumed time to try a live figure, or to answer a quiz or a prediction.
const SECONDS_PER_INTERACTION: usize = 30;

/// Returns the time for some text and its interactive blocks, rounded up to at least a minute. A
/// static figure counts for its labels and its caption.
#[must_use]
pub fn minutes(segments: &[Segment]) -> u16 {
    to_minutes(segments.iter().map(seconds).sum())
}

/// Returns the [`minutes`] from the start of each segment to the end of the last.
#[must_use]
pub fn minutes_left(segments: &[Segment]) -> Vec<u16> {
    // Counting words is slow enough to delay opening a chapter, so count each segment once.
    let times: Vec<usize> = segments.iter().map(seconds).collect();
    (0..times.len()).map(|start| to_minutes(times.iter().skip(start).sum())).collect()
}

fn seconds(segment: &Segment) -> usize {
    match segment {
        Segment::Html(markup) => (60 * word_count(markup.as_str())).div_ceil(WORDS_PER_MINUTE),
        Segment::Lab(_) => 0,
        Segment::Live(_) | Segment::Simulation(_) | Segment::Quiz(_) | Segment::Predict(_) => {
            SECONDS_PER_INTERACTION
        }
        Segment::Exercise(_) => 60 * MINUTES_PER_EXERCISE,
    }
}

fn to_minutes(seconds: usize) -> u16 {
    u16::try_from(seconds.div_ceil(60).max(1)).unwrap_or(u16::MAX)
}
