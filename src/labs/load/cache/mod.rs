//! Caching: stampedes, stale reads, and eviction policies.

mod declaration;
mod params;
mod scene;
mod sequence;
mod setup;
#[cfg(test)]
mod tests;
#[cfg(feature = "views")]
pub mod view;
mod world;

pub use declaration::{LAB, Metric};
pub use world::Caching;
