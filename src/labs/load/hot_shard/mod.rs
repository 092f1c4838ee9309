//! Hot shards: skewed traffic overloads one shard of a database while the others are nearly idle.

mod declaration;
mod explanation;
mod invariants;
mod loads;
mod moment;
mod offers;
mod outcome;
mod params;
#[cfg(test)]
mod random_tests;
pub mod scene;
mod setup;
#[cfg(test)]
mod tests;
mod views;
mod world;

pub use declaration::{LAB, Metric};
pub use loads::Loads;
pub use views::views;
pub use world::HotShard;
