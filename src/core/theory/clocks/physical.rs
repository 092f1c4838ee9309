//! A physical clock with an initial offset and drift, adjustable manually or by NTP.

use std::fmt;

use serde::Serialize;

use crate::time::Micros;

/// The number of microseconds in a second.
const SECOND: i64 = 1_000_000;

/// The denominator of a rate in parts per million.
const MILLION: i64 = 1_000_000;

/// A clock reading, in microseconds since midnight on the day of the run.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize)]
pub struct Reading(pub i64);

impl Reading {
    /// The reading of a perfect clock at the start of a run: 13:59:59.900, so that the hour rolls
    /// over 100 ms into the run.
    pub const START: Self = Self(14 * 60 * 60 * SECOND - SECOND / 10);

    /// Returns the reading of a perfect clock at simulated time `at`.
    pub const fn perfect(at: Micros) -> Self {
        Self(Self::START.0.saturating_add(at.signed()))
    }

    /// Returns this reading shifted by `micros`, which may be negative.
    #[must_use]
    pub const fn plus(self, micros: i64) -> Self {
        Self(self.0.saturating_add(micros))
    }

    /// Returns the microseconds from `other` to this reading, negative if this one is earlier.
    pub const fn since(self, other: Self) -> i64 {
        self.0.saturating_sub(other.0)
    }
}

impl fmt::Display for Reading {
    /// Formats as `14:00:00.040`, with six fractional digits if three are not exact.
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let time_of_day = self.0.rem_euclid(24 * 60 * 60 * SECOND);
        let seconds = time_of_day / SECOND;
        let micros = time_of_day % SECOND;

        write!(f, "{:02}:{:02}:{:02}.", seconds / 3_600, seconds / 60 % 60, seconds % 60)?;
        if micros % 1_000 == 0 {
            write!(f, "{:03}", micros / 1_000)
        } else {
            write!(f, "{micros:06}")
        }
    }
}

/// A clock with constant drift and, optionally, a correction being slewed in.
///
/// It stores its reading at the last adjustment and derives later readings from that with integer
/// arithmetic.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
pub struct Clock {
    /// The time of the last adjustment.
    set_at: Micros,
    /// The reading just after the last adjustment.
    set_to: Reading,
    /// How fast the clock runs relative to true time, in parts per million. Positive is fast.
    drift: i64,
    /// The correction that was pending at the last adjustment, in microseconds.
    correction: i64,
}

impl Clock {
    /// The slew rate in parts per million. This is the limit of `adjtime` and of the Linux kernel's
    /// NTP discipline.
    pub const SLEW_PPM: i64 = 500;

    /// Creates a clock that starts `offset` µs ahead and runs `drift` ppm fast.
    pub const fn new(offset: i64, drift: i64) -> Self {
        Self { set_at: Micros::ZERO, set_to: Reading::START.plus(offset), drift, correction: 0 }
    }

    /// Returns the reading at time `at`, which must not precede the last adjustment.
    pub fn reading(&self, at: Micros) -> Reading {
        let elapsed = at.minus(self.set_at).signed();
        let nominal = self.set_to.plus(elapsed);
        if self.drift == 0 && self.correction == 0 {
            return nominal;
        }

        let drifted = scale_ppm(elapsed, self.drift);
        let slewed = self.correction - self.remaining(at);
        nominal.plus(drifted).plus(slewed)
    }

    /// Returns the true time it takes this clock to advance by `duration`, ignoring corrections.
    pub fn true_duration(&self, duration: Micros) -> Micros {
        if self.drift == 0 {
            return duration;
        }
        let rate = i128::from(MILLION.saturating_add(self.drift).max(1));
        let true_micros = i128::from(duration.0) * i128::from(MILLION) / rate;
        Micros(u64::try_from(true_micros).unwrap_or(u64::MAX))
    }

    /// Returns the clock's offset from true time in microseconds, negative if it is behind.
    pub fn error(&self, at: Micros) -> i64 {
        self.reading(at).since(Reading::perfect(at))
    }

    /// Returns the correction that remains to be slewed in, in microseconds.
    pub fn remaining(&self, at: Micros) -> i64 {
        let elapsed = at.minus(self.set_at).signed();
        let slewed = scale_ppm(elapsed, Self::SLEW_PPM).min(self.correction.saturating_abs());
        self.correction - self.correction.signum() * slewed
    }

    /// Returns the time at which the correction completes, or `None` if there is no correction.
    pub fn corrected_at(&self) -> Option<Micros> {
        let magnitude = self.correction.saturating_abs();
        let slew_time = magnitude.saturating_mul(MILLION / Self::SLEW_PPM);
        (magnitude > 0).then(|| self.set_at.plus(Micros::from_signed(slew_time)))
    }

    /// Steps the clock by `delta` µs immediately, canceling any pending correction.
    pub fn step(&mut self, at: Micros, delta: i64) {
        *self = Self { set_at: at, set_to: self.reading(at).plus(delta), correction: 0, ..*self };
    }

    /// Speeds up or slows down the clock until it has gained `delta` µs relative to its own rate.
    /// Replaces any pending correction.
    pub fn slew(&mut self, at: Micros, delta: i64) {
        *self = Self { set_at: at, set_to: self.reading(at), correction: delta, ..*self };
    }

    /// Shifts the clock by `delta` µs, as when it is set manually. Any pending correction
    /// continues.
    pub fn jump(&mut self, at: Micros, delta: i64) {
        *self = Self {
            set_at: at,
            set_to: self.reading(at).plus(delta),
            correction: self.remaining(at),
            ..*self
        };
    }
}

/// Returns `ppm` millionths of a duration, rounded toward zero.
fn scale_ppm(micros: i64, ppm: i64) -> i64 {
    micros.saturating_mul(ppm) / MILLION
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn formats_reading_as_time_of_day() {
        assert_eq!(Reading::START.to_string(), "13:59:59.900");
        assert_eq!(Reading::perfect(Micros(140_123)).to_string(), "14:00:00.040123");
    }

    #[test]
    fn drift_of_40_ppm_gains_40_us_per_second() {
        let clock = Clock::new(-50_000, 40);
        assert_eq!(clock.error(Micros::ZERO), -50_000);
        assert_eq!(clock.error(Micros::from_secs(10)), -49_600);
    }

    #[test]
    fn step_is_immediate_and_slew_is_gradual() {
        let at = Micros::from_secs(1);
        let mut stepped = Clock::new(50_000, 0);
        stepped.step(at, -50_000);
        assert_eq!(stepped.error(at), 0);

        let mut slewed = Clock::new(50_000, 0);
        slewed.slew(at, -50_000);
        assert_eq!(slewed.error(at), 50_000);
        assert_eq!(slewed.error(at.plus(Micros::from_secs(50))), 25_000);
        assert_eq!(slewed.corrected_at(), Some(Micros::from_secs(101)));
        assert_eq!(slewed.error(Micros::from_secs(101)), 0);
        assert_eq!(slewed.error(Micros::from_secs(200)), 0);
    }

    #[test]
    fn jump_preserves_pending_correction() {
        let mut clock = Clock::new(1_000, 0);
        clock.slew(Micros::ZERO, -1_000);
        clock.jump(Micros::from_secs(1), 10_000);

        assert_eq!(clock.remaining(Micros::from_secs(1)), -500);
        assert_eq!(clock.error(Micros::from_secs(3)), 10_000);
    }
}
