//! The same messages through a queue, a log and a plain topic (chapter 16): who gets each, when it is forgotten,
//! and what overtakes it.
//!
//! A run is worked out when it begins, in whole seconds: [`broker`] has what the three do differently, [`shop`] the
//! workers and their troubles, and [`tally`] reads off what has come of it by a moment.

pub mod broker;
mod declaration;
#[cfg(not(target_arch = "wasm32"))]
mod drills;
mod invariants;
pub mod params;
pub mod shop;
pub mod tally;
mod tasks;
#[cfg(test)]
mod tests;
#[cfg(feature = "views")]
pub mod view;
pub mod world;

pub use declaration::{LAB, Metric};
pub use params::{Model, Params};
pub use world::QueueVsLog;
