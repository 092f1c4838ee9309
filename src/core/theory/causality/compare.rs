//! Compares timestamp order with causal order for every pair of events.

use std::cmp::Ordering;

use serde::Serialize;

use super::computation::Computation;
use super::event::EventId;

/// A pair of events and the order of their timestamps.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
pub struct EventPair {
    /// The cause or, for concurrent events, the one listed first.
    pub first: EventId,
    /// The effect or, for concurrent events, the one listed second.
    pub second: EventId,
    /// Whether the events are concurrent.
    pub concurrent: bool,
    /// How the first timestamp compares to the second, or `None` if they are incomparable.
    #[serde(skip)]
    pub timestamps: Option<Ordering>,
}

/// Counts of event pairs, by causal order and timestamp order.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize)]
pub struct Comparison {
    /// Causally ordered pairs in which the cause has the smaller timestamp.
    pub agreeing: u64,
    /// Causally ordered pairs in which the effect has the smaller timestamp, contradicting
    /// causality.
    pub contradicting: u64,
    /// Causally ordered pairs with equal timestamps.
    pub tied: u64,
    /// Causally ordered pairs with incomparable timestamps.
    pub missed: u64,
    /// Concurrent pairs that the timestamps order anyway.
    pub invented: u64,
    /// Concurrent pairs with equal timestamps.
    pub concurrent_tied: u64,
    /// Concurrent pairs with incomparable timestamps.
    pub recognized: u64,
}

/// Returns an iterator over all unordered pairs of events. `timestamps` is indexed by event; pairs
/// with a missing timestamp are skipped.
///
/// Any comparable timestamp works: Lamport (with or without the process index as a tiebreaker),
/// hybrid, vector, or physical.
pub fn pairs<'a, S: PartialOrd>(
    computation: &'a Computation,
    timestamps: &'a [S],
) -> impl Iterator<Item = EventPair> + use<'a, S> {
    let count = computation.events().len();
    let id_pairs = computation.ids().flat_map(move |first| {
        (first.0.saturating_add(1)..count).map(move |second| (first, EventId(second)))
    });

    // Causes are listed before their effects, so `second` cannot have happened before `first`.
    id_pairs.filter_map(move |(first, second)| {
        Some(EventPair {
            first,
            second,
            concurrent: !computation.happens_before(first, second),
            timestamps: timestamps.get(first.0)?.partial_cmp(timestamps.get(second.0)?),
        })
    })
}

/// Counts the pairs in each category. See [`pairs`] for the meaning of `timestamps`.
pub fn compare<S: PartialOrd>(computation: &Computation, timestamps: &[S]) -> Comparison {
    let mut counts = Comparison::default();
    for pair in pairs(computation, timestamps) {
        let count = match (pair.concurrent, pair.timestamps) {
            (false, Some(Ordering::Less)) => &mut counts.agreeing,
            (false, Some(Ordering::Greater)) => &mut counts.contradicting,
            (false, Some(Ordering::Equal)) => &mut counts.tied,
            (false, None) => &mut counts.missed,
            (true, Some(Ordering::Equal)) => &mut counts.concurrent_tied,
            (true, Some(_)) => &mut counts.invented,
            (true, None) => &mut counts.recognized,
        };
        *count = count.saturating_add(1);
    }
    counts
}
