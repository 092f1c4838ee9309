//! Random numbers that are reproducible across machines and releases.
//!
//! The generator is fixed (xoshiro256++), and distributions are implemented here with 64-bit
//! integers and `libm`. A link must produce the same run in ten years, and `rand` does not
//! guarantee that its ranges and distributions stay the same.

use rand::{Rng, SeedableRng};
use rand_xoshiro::Xoshiro256PlusPlus;

use super::time::Micros;

/// 2⁶⁴ divided by the golden ratio, made odd. Multiplying by it spreads consecutive stream IDs over
/// all 64 bits.
const STREAM_MULTIPLIER: u64 = 0x9E37_79B9_7F4A_7C15;

/// A deterministic random number generator. A clone produces the same sequence.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Random(Xoshiro256PlusPlus);

impl Random {
    /// Creates a generator from a seed.
    pub fn from_seed(seed: u64) -> Self {
        Self(Xoshiro256PlusPlus::seed_from_u64(seed))
    }

    /// Creates one of many independent streams for a seed. A world uses a separate stream for each
    /// purpose, so that one extra message does not change every later draw.
    pub fn stream(seed: u64, stream_id: u64) -> Self {
        let mut mixer = Self::from_seed(seed);
        Self::from_seed(mixer.next_u64() ^ stream_id.wrapping_mul(STREAM_MULTIPLIER))
    }

    /// Returns 64 random bits.
    pub fn next_u64(&mut self) -> u64 {
        self.0.next_u64()
    }

    /// Returns a uniform integer in `0..bound` (Lemire 2019), or 0 if `bound` is 0.
    #[inline]
    pub fn below(&mut self, bound: u64) -> u64 {
        if bound == 0 {
            return 0;
        }

        let (high, low) = widening_mul(self.next_u64(), bound);
        // Bias is possible only in this case, so the division is rarely needed.
        if low < bound {
            return self.below_with_rejection(bound, (high, low));
        }
        high
    }

    /// Redraws while the sample is one of the few that would bias the result.
    #[cold]
    fn below_with_rejection(&mut self, bound: u64, (mut high, mut low): (u64, u64)) -> u64 {
        let threshold = bound.wrapping_neg() % bound;
        while low < threshold {
            (high, low) = widening_mul(self.next_u64(), bound);
        }
        high
    }

    /// Returns a uniform integer in `low..=high`, or `low` if `high <= low`.
    #[inline]
    pub fn between(&mut self, low: i64, high: i64) -> i64 {
        if high <= low {
            return low;
        }
        match high.abs_diff(low).checked_add(1) {
            Some(choices) => low.wrapping_add_unsigned(self.below(choices)),
            None => self.next_u64().cast_signed(),
        }
    }

    /// Returns `true` with a probability of `percent` in 100. Always consumes a random number,
    /// whatever the percentage.
    #[inline]
    pub fn chance(&mut self, percent: i64) -> bool {
        self.below(100).cast_signed() < percent
    }

    /// Returns a number in [0, 1) with 53 random bits.
    pub fn unit(&mut self) -> f64 {
        let bits = self.next_u64() >> (u64::BITS - f64::MANTISSA_DIGITS);
        bits as f64 / (1_u64 << f64::MANTISSA_DIGITS) as f64
    }

    /// Returns an exponentially distributed duration, rounded to the microsecond.
    pub fn exponential(&mut self, mean: Micros) -> Micros {
        let sample = -libm::log(1.0 - self.unit());
        Micros(round_to_u64(sample * mean.0 as f64))
    }
}

/// Returns the high and low halves of the 128-bit product.
#[allow(clippy::cast_possible_truncation, reason = "the casts extract the high and low halves")]
#[inline]
fn widening_mul(a: u64, b: u64) -> (u64, u64) {
    // Nearly all bounds fit in 32 bits. WebAssembly has no widening multiply, and emulating one is
    // slow.
    if b >> 32 == 0 {
        let upper = (a >> 32) * b + (((a & 0xFFFF_FFFF) * b) >> 32);
        return (upper >> 32, a.wrapping_mul(b));
    }

    let product = u128::from(a) * u128::from(b);
    ((product >> 64) as u64, product as u64)
}

/// Rounds to the nearest integer. The cast saturates, so it cannot overflow.
#[allow(
    clippy::cast_possible_truncation,
    reason = "the value is nonnegative, and the cast saturates"
)]
fn round_to_u64(value: f64) -> u64 {
    // Equivalent to `round` for nonnegative values. WebAssembly has no instruction for `round`.
    let floor = value.floor();
    (floor as u64).saturating_add(u64::from(value - floor >= 0.5))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn seeded_sequence_is_stable() {
        let mut random = Random::from_seed(7);
        let drawn: Vec<u64> = (0..4).map(|_| random.below(1_000)).collect();
        assert_eq!(drawn, [55, 172, 717, 427]);
    }

    #[test]
    fn widening_mul_matches_u128() {
        let mut random = Random::from_seed(5);
        for bits in [1, 7, 31, 32, 33, 63] {
            for a in [0, u64::MAX, random.next_u64()] {
                for b in [(1 << bits) - 1, 1 << bits] {
                    let (high, low) = widening_mul(a, b);
                    let combined = u128::from(high) << 64 | u128::from(low);
                    assert_eq!(combined, u128::from(a) * u128::from(b), "{a} · {b}");
                }
            }
        }
    }

    #[test]
    fn exponential_has_expected_mean() {
        let mut random = Random::from_seed(1);
        let total: u64 = (0..20_000).map(|_| random.exponential(Micros::from_millis(30)).0).sum();
        let mean = total / 20_000;
        assert!(
            (29_100..30_900).contains(&mean),
            "mean {mean} µs, four standard errors are 850 µs"
        );
    }

    #[test]
    fn between_is_inclusive() {
        let mut random = Random::from_seed(3);
        let drawn: Vec<i64> = (0..200).map(|_| random.between(-2, 2)).collect();
        assert_eq!((drawn.iter().min(), drawn.iter().max()), (Some(&-2), Some(&2)));
        assert_eq!(random.between(5, 5), 5);
        let _any = random.between(i64::MIN, i64::MAX);
    }
}
