//! The happens-before relation (Lamport, *Time, Clocks, and the Ordering of Events in a Distributed
//! System*, 1978) and how well each logical clock captures it.
//!
//! A [`Computation`] represents a whole space-time diagram, and the rest of this module queries it.
//! Nothing is simulated: editing a diagram produces a new computation.

pub mod check;
pub mod compare;
pub mod computation;
pub mod event;
pub mod order;
pub mod rules;

#[cfg(test)]
mod tests;

pub use check::{Grade, GradedTimestamp, check};
pub use compare::{Comparison, EventPair, compare, pairs};
pub use computation::Computation;
pub use event::{Event, EventId, MessageId};
pub use order::{CausalEdge, Hop, PairCounts, Relation};
pub use rules::{
    ClockRule, HybridRule, LamportRule, TimestampInput, VectorRule, VectorTimestamp, timestamps,
};
