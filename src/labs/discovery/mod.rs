//! An instance leaves (chapter 18), and fifty callers go on sending to its address until each has a new list.
//!
//! Every request to that address is worked out when the run begins: [`departure`] has the rules, [`tally`]
//! counts what came of the requests. A release is one such departure for each instance.

mod declaration;
pub mod departure;
#[cfg(not(target_arch = "wasm32"))]
mod drills;
mod narration;
pub mod params;
pub mod tally;
mod tasks;
#[cfg(test)]
mod tests;
#[cfg(feature = "views")]
pub mod view;
pub mod world;

pub use declaration::{LAB, Metric};
pub use departure::{Caller, Departure, Fate, Request};
pub use params::{Params, Way};
pub use tally::Tally;
pub use world::{Discovery, Event};
