//! The numbers measured from a whole run.

use std::cmp::Ordering;

use hb_sim::prose::concat_digits;
use hb_theory::causality::pairs;

use super::analysis::{compare_pairs, computation};
use super::{ClockKind, LogicalClocks, Metric};

/// Returns the named metric for a finished run.
pub(super) fn metric(world: &LogicalClocks, metric: Metric) -> Option<f64> {
    let computation = computation(world)?;
    let pair_counts = computation.pair_counts();

    Some(match metric {
        Metric::Events => world.events().len() as f64,
        Metric::OrderedPairs => pair_counts.ordered as f64,
        Metric::ConcurrentPairs => pair_counts.concurrent as f64,
        Metric::LamportFalseOrders => {
            compare_pairs(world, &computation, ClockKind::Lamport).invented as f64
        }
        Metric::HybridFalseOrders => {
            compare_pairs(world, &computation, ClockKind::Hybrid).invented as f64
        }
        Metric::LamportInversions => {
            let timestamps: Vec<_> =
                world.events().iter().map(|event| event.timestamps.lamport).collect();
            // In a concurrent pair, the first event is the earlier one in true time.
            let inversions = pairs(&computation, &timestamps)
                .filter(|pair| pair.concurrent && pair.timestamps == Some(Ordering::Greater));
            inversions.count() as f64
        }
        Metric::LongestPath => {
            // A Lamport timestamp counts the events on the longest path that ends at its event.
            let lengths = world.events().iter().map(|event| event.timestamps.lamport.0);
            lengths.max().unwrap_or(0) as f64
        }
        // Flashcards need a single number, so [2,3,1] is encoded as 231.
        Metric::Vector => {
            let event = world.events().get(world.selected_event()?)?;
            concat_digits(event.timestamps.vector.0.iter().copied())? as f64
        }
    })
}
