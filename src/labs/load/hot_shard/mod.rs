//! Hot shards: skewed traffic overloads one shard of a database while the others are nearly idle.

mod declaration;
mod loads;
mod params;
mod scene;
mod setup;
mod state;
#[cfg(test)]
mod tests;
#[cfg(feature = "views")]
pub mod view;
mod world;

pub use declaration::{LAB, Metric};
pub use loads::Loads;
pub use world::HotShard;
