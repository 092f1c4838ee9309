//! Hot shards: skewed traffic overloads one shard of a database while the others are nearly idle.

mod declaration;
mod explanation;
mod invariants;
mod loads;
mod offers;
mod outcome;
mod params;
#[cfg(test)]
mod random_tests;
pub mod scene;
mod setup;
mod moment;
#[cfg(test)]
mod tests;
mod views;
mod world;

pub use declaration::{LAB, Metric};
pub use loads::Loads;
pub use world::HotShard;
pub use views::views;
