//! One queue before its workers (chapter 14): how busy they are, and how long a request waits.
//!
//! Every request of a run is worked out when the run begins: [`line`](mod@line) has the rules, [`tally`] counts
//! what came of the requests in a stretch of time, [`theory`] has the formulas that they are held against.

mod declaration;
#[cfg(not(target_arch = "wasm32"))]
mod drills;
pub mod line;
pub mod params;
pub mod tally;
mod tasks;
#[cfg(test)]
mod tests;
pub mod theory;
#[cfg(feature = "views")]
pub mod view;
pub mod world;

pub use declaration::{LAB, Metric};
pub use line::{Fate, Request};
pub use params::Params;
pub use tally::Tally;
pub use world::{Backpressure, Event};
