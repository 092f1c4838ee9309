//! Caching (chapter 20): stampedes, stale reads, and eviction policies.

mod declaration;
#[cfg(not(target_arch = "wasm32"))]
mod drills;
mod params;
mod scene;
mod sequence;
mod setup;
mod tasks;
#[cfg(test)]
mod tests;
#[cfg(feature = "views")]
pub mod view;
mod world;

pub use declaration::{LAB, Metric};
pub use world::Caching;
