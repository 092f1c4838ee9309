//! TrueTime, a clock with bounded uncertainty (Corbett et al., *Spanner*, OSDI 2012, section 3),
//! and commit wait (section 4.1.2).

use serde::Serialize;

use super::physical::{Clock, Reading};
use crate::time::Micros;

/// An interval of readings that is expected to contain true time.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
pub struct Interval {
    /// The lower bound on true time.
    pub earliest: Reading,
    /// The upper bound on true time.
    pub latest: Reading,
}

impl Interval {
    /// Returns whether `reading` has definitely passed (`TT.after`).
    pub fn after(&self, reading: Reading) -> bool {
        self.earliest > reading
    }

    /// Returns whether `reading` has definitely not arrived (`TT.before`).
    pub fn before(&self, reading: Reading) -> bool {
        self.latest < reading
    }

    /// Returns whether `reading` could be the current time.
    pub fn contains(&self, reading: Reading) -> bool {
        !self.after(reading) && !self.before(reading)
    }

    /// Returns ε, half the interval's width, in microseconds.
    pub const fn uncertainty(&self) -> i64 {
        self.latest.since(self.earliest) / 2
    }
}

/// A machine's bound on its clock error: the last known bound plus 200 µs for each second since.
///
/// Elapsed time is measured in true time. Using the machine's own clock would change the result
/// only by the drift, 200 ppm of 200 ppm.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
pub struct ErrorBound {
    /// The time at which the bound was last known.
    since: Micros,
    /// The bound at that time, in microseconds.
    then: i64,
}

impl ErrorBound {
    /// The assumed worst-case clock drift, in parts per million (Corbett et al., section 3).
    pub const DRIFT_PPM: i64 = 200;

    /// Creates a bound of `error` µs at time `since`.
    pub const fn new(since: Micros, error: i64) -> Self {
        Self { since, then: error }
    }

    /// Returns the bound at a later time, in microseconds, for a clock with no pending correction.
    pub fn at_time(&self, at: Micros) -> i64 {
        let elapsed = at.minus(self.since).0;
        let drift_ppm = Self::DRIFT_PPM.unsigned_abs();
        let growth = Micros(elapsed.saturating_mul(drift_ppm).div_ceil(1_000_000));
        self.then.saturating_add(growth.signed())
    }

    /// Returns ε for `clock` in microseconds, including the full amount of any pending correction.
    pub fn epsilon(&self, clock: &Clock, at: Micros) -> i64 {
        self.at_time(at).saturating_add(clock.remaining(at).saturating_abs())
    }

    /// Returns the clock's reading ± ε (`TT.now()`).
    pub fn interval(&self, clock: &Clock, at: Micros) -> Interval {
        let reading = clock.reading(at);
        let error = self.epsilon(clock, at);
        Interval { earliest: reading.plus(-error), latest: reading.plus(error) }
    }

    /// Returns the end of the commit wait: the earliest time at or after `from` at which
    /// `timestamp` has definitely passed, assuming that the clock is not adjusted in the meantime.
    pub fn commit_wait_end(&self, clock: &Clock, timestamp: Reading, from: Micros) -> Micros {
        /// The first step of the search, in microseconds. Commit waits take a few milliseconds.
        const FIRST_STRIDE: u64 = 1_000;

        let has_passed = |at| self.interval(clock, at).after(timestamp);

        // Double the stride until the end of the wait is between `low` and `high`, then bisect.
        let mut low = from;
        let mut high = from;
        let mut stride = FIRST_STRIDE;
        while !has_passed(high) {
            if high == Micros::END {
                return high;
            }
            low = high;
            high = high.plus(Micros(stride));
            stride = stride.saturating_mul(2);
        }

        while low.next() < high {
            let mid = Micros(low.0.midpoint(high.0));
            if has_passed(mid) {
                high = mid;
            } else {
                low = mid;
            }
        }
        high
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn bound_grows_6_ms_in_30_s() {
        let bound = ErrorBound::new(Micros::ZERO, 1_000);
        assert_eq!(bound.at_time(Micros::from_secs(30)), 7_000);
        assert_eq!(bound.at_time(Micros(1)), 1_001);
    }

    #[test]
    fn commit_wait_is_twice_epsilon() {
        let clock = Clock::new(0, 0);
        let bound = ErrorBound::new(Micros::ZERO, 4_000);
        let timestamp = bound.interval(&clock, Micros::ZERO).latest;

        let wait_end = bound.commit_wait_end(&clock, timestamp, Micros::ZERO);

        assert_eq!(wait_end, Micros(8_003), "8 ms, and what the bound grows meanwhile");
        assert!(bound.interval(&clock, wait_end).after(timestamp));
        assert!(!bound.interval(&clock, Micros(wait_end.0 - 1)).after(timestamp));
    }
}
