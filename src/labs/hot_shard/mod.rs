//! Shards as buckets that fill for one second: one key, or one end of the keys, can be more than a shard takes
//! while the others stand nearly empty.
//!
//! [`loads`](mod@loads) works out what each shard is asked. These are rates, not single requests: chance decides only
//! where the popular keys lie.

mod declaration;
#[cfg(not(target_arch = "wasm32"))]
mod drills;
pub mod loads;
pub mod params;
mod tasks;
#[cfg(test)]
mod tests;
#[cfg(feature = "views")]
pub mod view;
pub mod world;

pub use declaration::{LAB, Metric};
pub use loads::{Load, Loads};
pub use params::{Crowd, Params, Scheme};
pub use world::{Event, HotShard};
