//! A log-linear histogram of durations.
//!
//! Each power of two (octave) is divided into 1,024 bins, indexed by the high bits of the float
//! itself. A bin's width is therefore 0.049% to 0.098% of its values, and a value read back is off
//! by less than 0.1%. Zero has its own exact bin. Values below 10⁻⁶ ms or above 10¹² ms go in the
//! first or last bin. Memory depends only on the range of octaves seen, not the number of values:
//! 16 KB per octave, up to 960 KB.

use serde::Serialize;

use crate::cast;
use crate::stats::{Estimate, estimate_quantile, proportion};

/// The number of bins that each power of two is divided into.
const BINS_PER_OCTAVE: u64 = 1 << 10;
/// The number of low bits of a float that do not affect its bin: the 52 fraction bits minus 10.
const BIN_SHIFT: u32 = 42;
/// The bias of the exponent field of an `f64`.
const EXPONENT_BIAS: u64 = 1_023;
/// The first bin, which starts at 2⁻²⁰ ms.
const MIN_BIN: u64 = (EXPONENT_BIAS - 20) * BINS_PER_OCTAVE;
/// The last bin, which ends at 2⁴⁰ ms.
const MAX_BIN: u64 = (EXPONENT_BIAS + 40) * BINS_PER_OCTAVE - 1;

/// A bin's count and the first trial that fell into it.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
struct Cell {
    count: u64,
    trial: u64,
}

impl Cell {
    fn add(&mut self, other: Self) {
        if other.count > 0 {
            self.trial = if self.count == 0 { other.trial } else { self.trial.min(other.trial) };
            self.count += other.count;
        }
    }
}

/// A bin and its contents.
#[derive(Clone, Copy, Debug, PartialEq, Serialize)]
pub struct Bin {
    /// The inclusive lower bound, in ms.
    pub low: f64,
    /// The exclusive upper bound in ms, or 0 for the bin that holds exactly 0.
    pub high: f64,
    /// The number of values.
    pub count: u64,
    /// The number of the first trial in this bin.
    /// [`Study::trial_seed`](super::study::Study::trial_seed) converts it to the trial's seed.
    pub trial: u64,
}

/// A histogram of durations in ms.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Histogram {
    zero: Cell,
    /// The bin of the first cell. Cells cover whole octaves, from the lowest to the highest seen.
    first_bin: u64,
    cells: Vec<Cell>,
}

impl Histogram {
    /// Records a value, in ms, from the given trial. Anything that is not positive counts as 0.
    #[inline(always)]
    pub fn add(&mut self, value: f64, trial: u64) {
        let cell = if value > 0.0 {
            let bin = value.to_bits() >> BIN_SHIFT;
            let position = index(bin.wrapping_sub(self.first_bin));
            if position < self.cells.len() { &mut self.cells[position] } else { self.grow(bin) }
        } else {
            &mut self.zero
        };

        if cell.count == 0 {
            cell.trial = trial;
        }
        cell.count += 1;
    }

    /// Returns the nonempty bins in ascending order. `per_octave` is clamped to between 1 and 1,024
    /// and rounded down to a power of two.
    pub fn bins(&self, per_octave: u16) -> Vec<Bin> {
        let resolution = u64::from(per_octave.max(1)).min(BINS_PER_OCTAVE);
        let group_size = BINS_PER_OCTAVE >> resolution.ilog2();

        let mut bins = Vec::new();
        if self.zero.count > 0 {
            bins.push(make_bin(0.0, 0.0, self.zero));
        }

        for (group, cells) in (0..).zip(self.cells.chunks(index(group_size).max(1))) {
            let mut sum = Cell::default();
            for cell in cells {
                sum.add(*cell);
            }
            if sum.count > 0 {
                let start = self.first_bin + group * group_size;
                bins.push(make_bin(bin_start(start), bin_start(start + group_size), sum));
            }
        }
        bins
    }

    /// Returns the cumulative counts, for querying the distribution.
    pub fn cumulative(&self) -> CumulativeHistogram {
        let mut sum = self.zero.count;
        let mut sums = Vec::with_capacity(self.cells.len() + 1);
        sums.push(sum);
        for cell in &self.cells {
            sum += cell.count;
            sums.push(sum);
        }
        CumulativeHistogram { first_bin: self.first_bin, sums }
    }

    /// Returns the cell for a bin, allocating it if necessary.
    #[cold]
    fn grow(&mut self, bin: u64) -> &mut Cell {
        let bin = bin.clamp(MIN_BIN, MAX_BIN);
        let octave = bin - bin % BINS_PER_OCTAVE;

        if self.cells.is_empty() {
            self.first_bin = octave;
        }
        if octave < self.first_bin {
            let missing = index(self.first_bin - octave);
            self.cells.splice(0..0, std::iter::repeat_n(Cell::default(), missing));
            self.first_bin = octave;
        }

        let end = index(octave + BINS_PER_OCTAVE - self.first_bin);
        if self.cells.len() < end {
            self.cells.resize(end, Cell::default());
        }

        &mut self.cells[index(bin - self.first_bin)]
    }
}

/// The cumulative counts of a histogram.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct CumulativeHistogram {
    first_bin: u64,
    /// The number of zeros, followed by the cumulative count at the end of each cell.
    sums: Vec<u64>,
}

impl CumulativeHistogram {
    /// Returns the total number of values.
    pub fn total(&self) -> u64 {
        self.sums.last().copied().unwrap_or(0)
    }

    /// Returns the number of values up to `value` ms, interpolating within a bin. Exact at 0;
    /// elsewhere, the error is equivalent to changing `value` by up to 0.1%.
    pub fn count_at_most(&self, value: f64) -> f64 {
        if value.is_nan() || value < 0.0 {
            return 0.0;
        }

        let bin = value.to_bits() >> BIN_SHIFT;
        if bin < self.first_bin {
            let zeros = self.sums.first().copied().unwrap_or(0);
            return zeros as f64;
        }

        let position = index(bin - self.first_bin);
        match (self.sums.get(position), self.sums.get(position + 1)) {
            (Some(before), Some(after)) => {
                let low = bin_start(bin);
                let high = bin_start(bin + 1);
                let fraction = (value - low) / (high - low);
                *before as f64 + fraction * (after - before) as f64
            }
            _ => self.total() as f64,
        }
    }

    /// Returns the fraction of values up to `value` ms.
    pub fn cdf(&self, value: f64) -> Estimate {
        proportion(self.count_at_most(value), self.total() as f64)
    }

    /// Returns the p-quantile in ms with its order-statistic confidence interval, or `None` if
    /// there are no values. Binning adds less than 0.1% error to each of the three numbers.
    pub fn quantile(&self, p: f64) -> Option<Estimate> {
        if self.total() == 0 {
            return None;
        }

        let at_rank = |rank| self.value_at_rank(rank as u64);
        let estimate = estimate_quantile(usize::try_from(self.total()).ok()?, p, at_rank);
        // Durations have a lower bound however few there are.
        Some(estimate.map(|millis| millis.max(0.0)))
    }

    /// Returns the value with the given rank, from 1 to the total, assuming values are evenly
    /// spread within a bin.
    fn value_at_rank(&self, rank: u64) -> f64 {
        let position = self.sums.partition_point(|sum| *sum < rank);
        let Some(cell) = position.checked_sub(1) else {
            // The rank is among the zeros.
            return 0.0;
        };

        let bin = self.first_bin + cast::<u64>(cell);
        let before = self.sums[cell];
        let in_bin = self.sums[position] - before;
        let fraction = ((rank - before) as f64 - 0.5) / in_bin as f64;
        bin_start(bin) + fraction * (bin_start(bin + 1) - bin_start(bin))
    }
}

fn make_bin(low: f64, high: f64, cell: Cell) -> Bin {
    Bin { low, high, count: cell.count, trial: cell.trial }
}

/// Returns the lower bound of a bin, in ms.
fn bin_start(bin: u64) -> f64 {
    f64::from_bits(bin << BIN_SHIFT)
}

/// Converts to a cell index, saturating so that an oversized value is out of bounds.
#[inline(always)]
fn index(bin: u64) -> usize {
    usize::try_from(bin).unwrap_or(usize::MAX)
}

#[cfg(test)]
mod tests {
    use super::*;

    /// Builds a histogram of `count` evenly spaced values from just above 0 to 1,000 ms.
    fn uniform(count: u32) -> Histogram {
        let mut histogram = Histogram::default();
        for i in 1..=count {
            histogram.add(f64::from(i) * 1_000.0 / f64::from(count), u64::from(i));
        }
        histogram
    }

    #[test]
    fn quantile_error_is_within_a_thousandth() {
        let cumulative = uniform(100_000).cumulative();
        for p in [0.001, 0.25, 0.5, 0.9, 0.999, 1.0] {
            let actual = cumulative.quantile(p).unwrap().value;
            assert!((actual - 1_000.0 * p).abs() <= p, "{p}: {actual}");
        }
        assert!((cumulative.count_at_most(123.0) - 12_300.0).abs() < 12.3);
    }

    #[test]
    fn zero_has_exact_bin() {
        let mut histogram = uniform(10);
        for trial in 20..50 {
            histogram.add(0.0, trial);
        }

        let cumulative = histogram.cumulative();
        assert!((cumulative.count_at_most(0.0) - 30.0).abs() < f64::EPSILON);
        assert!((cumulative.count_at_most(f64::INFINITY) - 40.0).abs() < f64::EPSILON);
        assert_eq!(cumulative.quantile(0.75).map(|actual| actual.value), Some(0.0));

        let zeros = histogram.bins(1)[0];
        assert_eq!((zeros.count, zeros.trial), (30, 20));
    }

    #[test]
    fn coarse_bins_preserve_counts_and_first_trial() {
        let histogram = uniform(1_000);
        let total = |per_octave| -> u64 {
            let bins = histogram.bins(per_octave);
            bins.iter().map(|bin| bin.count).sum()
        };
        assert_eq!((total(1), total(8), total(1_024), total(0)), (1_000, 1_000, 1_000, 1_000));

        let bin = histogram.bins(1).into_iter().find(|bin| bin.low == 256.0);
        assert_eq!(bin.map(|bin| (bin.high, bin.count, bin.trial)), Some((512.0, 256, 256)));
    }

    #[test]
    fn extreme_values_stay_within_bounded_memory() {
        let mut histogram = Histogram::default();
        for (trial, value) in (0..).zip([1e-300, 1e300, f64::INFINITY, -1.0, f64::NAN]) {
            histogram.add(value, trial);
        }

        assert_eq!(histogram.cumulative().total(), 5);
        assert_eq!(histogram.cells.len(), 60 * 1_024);
        assert!(histogram.cumulative().quantile(1.0).unwrap().value.is_finite());
        assert_eq!(Histogram::default().cumulative().quantile(0.5), None);
    }
}
