//! Caching: stampedes, stale reads, and eviction policies.

mod charts;
mod declaration;
mod explanation;
mod invariants;
mod moment;
mod offers;
mod outcome;
mod params;
#[cfg(test)]
mod random_tests;
pub mod scene;
mod sequence;
mod setup;
#[cfg(test)]
mod tests;
mod views;
mod world;

pub use declaration::{LAB, Metric};
pub use params::{Baseline, Policy};
pub use views::views;
pub use world::Caching;
