//! Message delay distributions: the shapes fitted to measurements, and mixtures of them.
//! Everything here is exact; [`QuantileTable`](super::table::QuantileTable) is the fast sampler.
//!
//! Durations are `f64` milliseconds. Quantiles are indexed by the *upper* tail probability q, the
//! chance that a delay is longer. This lab is about the tail, and floating point is much more
//! precise near 0 than near 1.

use serde::Serialize;

use crate::Random;
use crate::time::Micros;

/// The maximum duration for a shape parameter: 10⁹ ms, about eleven days.
pub const MAX_DELAY_MS: f64 = 1e9;

/// The maximum weight of a mixture component, which keeps the sum of the weights finite.
const MAX_WEIGHT: f64 = 1e9;

/// The smallest tail probability. Delays are unbounded as the probability approaches 0.
const MIN_TAIL: f64 = 1e-18;

/// A parametric delay distribution.
#[derive(Clone, Copy, Debug, PartialEq, Serialize)]
pub enum DelayShape {
    /// A fixed delay.
    Constant {
        /// The delay in ms, from 0 to [`MAX_DELAY_MS`].
        length: f64,
    },
    /// A uniform distribution between two delays.
    Uniform {
        /// The minimum in ms, from 0 to [`MAX_DELAY_MS`].
        low: f64,
        /// The maximum in ms, from `low` to [`MAX_DELAY_MS`].
        high: f64,
    },
    /// An exponential distribution: P(X > x) = e^(−rate·x).
    Exponential {
        /// The rate per millisecond, from 10⁻⁹ to 10⁹. The mean is 1/rate ms.
        rate: f64,
    },
    /// A Pareto distribution, which has a power-law tail: P(X > x) = (`scale`/x)^alpha for x ≥
    /// `scale`.
    Pareto {
        /// The minimum in ms, from 10⁻⁹ to [`MAX_DELAY_MS`]. Usually written xₘ.
        scale: f64,
        /// The tail index, from 0.1 to 1000. The mean is infinite at or below 1.
        alpha: f64,
    },
}

impl DelayShape {
    /// Clamps every parameter to its valid range. NaN becomes the lower bound.
    #[must_use]
    pub fn clamped(self) -> Self {
        match self {
            Self::Constant { length } => {
                Self::Constant { length: clamp_or_low(length, 0.0, MAX_DELAY_MS) }
            }
            Self::Uniform { low, high } => {
                let low = clamp_or_low(low, 0.0, MAX_DELAY_MS);
                let high = clamp_or_low(high, low, MAX_DELAY_MS);
                Self::Uniform { low, high }
            }
            Self::Exponential { rate } => Self::Exponential { rate: clamp_or_low(rate, 1e-9, 1e9) },
            Self::Pareto { scale, alpha } => Self::Pareto {
                scale: clamp_or_low(scale, 1e-9, MAX_DELAY_MS),
                alpha: clamp_or_low(alpha, 0.1, 1_000.0),
            },
        }
    }

    /// Returns P(X > x), for x in ms.
    pub fn survival(&self, x: f64) -> f64 {
        match *self {
            Self::Constant { length } => f64::from(u8::from(x < length)),
            Self::Uniform { low, high } if low < high => {
                clamp_or_low((high - x) / (high - low), 0.0, 1.0)
            }
            Self::Uniform { low, .. } => f64::from(u8::from(x < low)),
            Self::Exponential { rate } if x > 0.0 => libm::exp(-rate * x),
            Self::Pareto { scale, alpha } if x > scale => libm::pow(scale / x, alpha),
            Self::Exponential { .. } | Self::Pareto { .. } => 1.0,
        }
    }

    /// Returns the delay in ms that is exceeded with probability `q`, for `q` in (0, 1].
    pub fn upper_quantile(&self, q: f64) -> f64 {
        match *self {
            Self::Constant { length } => length,
            Self::Uniform { low, high } => high - q * (high - low),
            // Subtracting from zero gives 0 at q = 1, where negating would give −0.
            Self::Exponential { rate } => 0.0 - libm::log(q) / rate,
            Self::Pareto { scale, alpha } => scale * libm::pow(q, -1.0 / alpha),
        }
    }

    /// Returns the delays, in ms, at which the density is discontinuous.
    fn discontinuities(&self) -> Vec<f64> {
        match *self {
            Self::Constant { length } => vec![length],
            Self::Uniform { low, high } if low < high => vec![low, high],
            Self::Uniform { low, .. } => vec![low],
            Self::Exponential { .. } => vec![0.0],
            Self::Pareto { scale, .. } => vec![scale],
        }
    }

    /// Returns the delay in ms if only one is possible, which makes the shape a point mass.
    fn fixed_delay(&self) -> Option<f64> {
        match *self {
            Self::Constant { length } => Some(length),
            Self::Uniform { low, high } if low < high => None,
            Self::Uniform { low, .. } => Some(low),
            Self::Exponential { .. } | Self::Pareto { .. } => None,
        }
    }
}

/// A delay distribution: a weighted mixture of shapes.
#[derive(Clone, Debug, PartialEq, Serialize)]
pub struct Delay {
    parts: Vec<(f64, DelayShape)>,
}

impl Delay {
    /// Creates a distribution with a single shape.
    pub fn from_shape(shape: DelayShape) -> Self {
        Self::mixture(&[(1.0, shape)])
    }

    /// Creates a mixture that picks one of the shapes for each sample. The weights need not sum to
    /// 1.
    ///
    /// Out-of-range parameters are [clamped](DelayShape::clamped), and a negative or NaN weight
    /// counts as 0. If all weights are 0, the delay is always 0.
    pub fn mixture(parts: &[(f64, DelayShape)]) -> Self {
        let weighted: Vec<(f64, DelayShape)> = parts
            .iter()
            .map(|(weight, shape)| (clamp_or_low(*weight, 0.0, MAX_WEIGHT), shape.clamped()))
            .filter(|(weight, _)| *weight > 0.0)
            .collect();

        let total: f64 = weighted.iter().map(|(weight, _)| weight).sum();
        let mut parts: Vec<(f64, DelayShape)> =
            weighted.into_iter().map(|(weight, shape)| (weight / total, shape)).collect();
        if parts.is_empty() {
            parts.push((1.0, DelayShape::Constant { length: 0.0 }));
        }
        Self { parts }
    }

    /// Returns the shapes and their weights, which sum to 1.
    pub fn components(&self) -> &[(f64, DelayShape)] {
        &self.parts
    }

    /// Returns the smallest delay in ms that is exceeded with probability at most `q`, which is
    /// clamped to [10⁻¹⁸, 1].
    ///
    /// A single shape uses its closed form. A mixture bisects between the smallest and largest of
    /// its components' quantiles, to a relative error of 10⁻¹².
    pub fn upper_quantile(&self, q: f64) -> f64 {
        let q = clamp_or_low(q, MIN_TAIL, 1.0);

        let mut low = f64::INFINITY;
        let mut high = 0.0_f64;
        for (_, shape) in &self.parts {
            let x = shape.upper_quantile(q);
            low = low.min(x);
            high = high.max(x);
        }

        if q >= 1.0 {
            return low;
        }
        self.bisect(low, high, q)
    }

    /// Samples a delay in ms by exact inversion. Always consumes one random number.
    pub fn sample(&self, random: &mut Random) -> f64 {
        self.upper_quantile(1.0 - random.unit())
    }

    /// Returns the tail probabilities in (0, 1) at which the quantile function has a kink or a
    /// jump, in descending order.
    pub fn breakpoints(&self) -> Vec<f64> {
        let mut breakpoints: Vec<f64> = Vec::new();
        for (_, shape) in &self.parts {
            for x in shape.discontinuities() {
                let q = self.survival(x);
                breakpoints.push(q);
                if shape.fixed_delay().is_some() {
                    breakpoints.push(q + self.point_mass(x));
                }
            }
        }

        breakpoints.retain(|q| *q > 0.0 && *q < 1.0);
        breakpoints.sort_by(|a, b| b.total_cmp(a));
        breakpoints.dedup();
        breakpoints
    }

    /// Returns P(X > x), for x in ms.
    fn survival(&self, x: f64) -> f64 {
        self.parts.iter().map(|(weight, shape)| weight * shape.survival(x)).sum()
    }

    /// Returns the probability of exactly this delay.
    fn point_mass(&self, x: f64) -> f64 {
        self.parts
            .iter()
            .filter(|(_, shape)| shape.fixed_delay() == Some(x))
            .map(|(weight, _)| weight)
            .sum()
    }

    /// Bisects on the floats' bit patterns, which are ordered for nonnegative values. Each step
    /// halves the relative distance, so a bracket spanning many orders of magnitude takes no
    /// longer. Maintains P(X > `high`) ≤ `q`.
    fn bisect(&self, low: f64, high: f64, q: f64) -> f64 {
        /// The final width of the bracket in units in the last place: a relative error of 2⁻⁴⁰.
        const TOLERANCE_ULPS: u64 = 1 << 12;

        let mut low = low.to_bits();
        let mut high = high.to_bits();
        while high.saturating_sub(low) > TOLERANCE_ULPS {
            let mid = low.midpoint(high);
            if self.survival(f64::from_bits(mid)) > q {
                low = mid;
            } else {
                high = mid;
            }
        }
        f64::from_bits(high)
    }
}

/// Converts milliseconds to the nearest microsecond. Negative values and NaN become 0.
pub fn millis_to_micros(millis: f64) -> Micros {
    #[expect(
        clippy::cast_possible_truncation,
        reason = "the cast saturates, so that no length can overflow"
    )]
    let rounded = libm::round(millis * 1_000.0) as u64;
    Micros(rounded)
}

/// Clamps `value` to between `low` and `high`, mapping NaN to `low`.
pub(super) const fn clamp_or_low(value: f64, low: f64, high: f64) -> f64 {
    if value > low { value.min(high) } else { low }
}

#[cfg(test)]
mod tests {
    use super::*;

    const EXPONENTIAL: DelayShape = DelayShape::Exponential { rate: 0.5 };
    const PARETO: DelayShape = DelayShape::Pareto { scale: 2.0, alpha: 3.0 };
    const UNIFORM: DelayShape = DelayShape::Uniform { low: 1.0, high: 5.0 };

    fn check_quantile(delay: &Delay, p: f64, expected: f64) {
        let actual = delay.upper_quantile(1.0 - p);
        assert!(
            (actual - expected).abs() <= 1e-11 * expected.max(1.0),
            "{delay:?} at {p}: {actual}, expected {expected}"
        );
    }

    #[test]
    fn quantiles_match_closed_forms() {
        check_quantile(&Delay::from_shape(EXPONENTIAL), 0.5, 2.0 * libm::log(2.0));
        check_quantile(&Delay::from_shape(PARETO), 0.999, 20.0);
        check_quantile(&Delay::from_shape(UNIFORM), 0.25, 2.0);
        check_quantile(&Delay::from_shape(DelayShape::Constant { length: 7.0 }), 0.3, 7.0);
    }

    #[test]
    fn cdf_inverts_quantile() {
        let mixture = Delay::mixture(&[(2.0, EXPONENTIAL), (1.0, PARETO), (1.0, UNIFORM)]);
        for p in [0.001, 0.1, 0.5, 0.9, 0.999, 0.99999] {
            let round_trip = 1.0 - mixture.survival(mixture.upper_quantile(1.0 - p));
            assert!((round_trip - p).abs() < 1e-12, "{p} came back as {round_trip}");
        }
    }

    #[test]
    fn constant_component_is_point_mass() {
        let delay = Delay::mixture(&[
            (0.5, DelayShape::Constant { length: 3.0 }),
            (0.5, DelayShape::Uniform { low: 0.0, high: 4.0 }),
        ]);
        // 3/8 of the mass is below 3 ms, and another half is at exactly 3 ms.
        check_quantile(&delay, 0.375 - 1e-9, 3.0 - 8e-9);
        check_quantile(&delay, 0.4, 3.0);
        check_quantile(&delay, 0.874, 3.0);
        check_quantile(&delay, 0.9375, 3.5);
        assert_eq!(delay.breakpoints(), [0.625, 0.125]);
    }

    #[test]
    fn clamps_invalid_parameters() {
        let no_weight = Delay::mixture(&[(-1.0, PARETO), (f64::NAN, UNIFORM)]);
        check_quantile(&no_weight, 0.9, 0.0);

        let inverted = DelayShape::Uniform { low: 5.0, high: 1.0 };
        check_quantile(&Delay::from_shape(inverted), 0.9, 5.0);

        let nan_rate = Delay::from_shape(DelayShape::Exponential { rate: f64::NAN });
        assert!(nan_rate.upper_quantile(0.001).is_finite());

        let out_of_range = DelayShape::Pareto { scale: f64::INFINITY, alpha: -3.0 };
        assert!(Delay::from_shape(out_of_range).upper_quantile(0.0).is_finite());

        assert_eq!(millis_to_micros(f64::NAN), Micros::ZERO);
    }
}
