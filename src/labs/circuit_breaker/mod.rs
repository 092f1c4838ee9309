//! Three services in a chain (chapter 15): the last one hangs, and what keeps the first one alive.
//!
//! A run is worked out when it begins: [`shop`] has the rules of the chain, a [`pool`] the workers of one service,
//! [`breaker`] the state machine. What is kept of it are about a hundred [`frame`]s, which the [`world`] plays.

pub mod breaker;
mod declaration;
#[cfg(not(target_arch = "wasm32"))]
mod drills;
pub mod frame;
mod narration;
pub mod params;
pub mod pool;
pub mod shop;
mod tasks;
#[cfg(test)]
mod tests;
#[cfg(feature = "views")]
pub mod view;
pub mod world;

pub use declaration::{LAB, Metric};
pub use frame::{Cause, Frame};
pub use params::Params;
pub use world::Chain;
