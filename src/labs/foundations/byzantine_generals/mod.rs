//! The oral and signed message algorithms from Lamport, Shostak, and Pease, “The Byzantine Generals
//! Problem” (1982), with the user playing the traitors (chapter “Failure models”).
//!
//! `params` defines who lies to whom, `protocol` implements the algorithms, and `world`
//! replays them step by step.

mod declaration;
mod explanation;
mod invariants;
mod moment;
mod narration;
mod offers;
mod outcome;
pub mod params;
mod protocol;
#[cfg(test)]
mod random_tests;
pub mod scene;
#[cfg(test)]
mod tests;
mod views;
mod world;

pub use declaration::LAB;
use declaration::Metric;
pub use params::{Params, Strategy};
pub use protocol::Execution;
pub use views::views;
use world::Generals;
