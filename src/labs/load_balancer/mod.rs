//! The same requests into two halls of servers (chapter 19): only the balancer's rule differs.
//!
//! Every request of a run is worked out when the run begins: [`hall`] has the rules, [`script`] makes
//! events of what came of them, and [`tally`] counts.

mod declaration;
#[cfg(not(target_arch = "wasm32"))]
mod drills;
pub mod hall;
mod narration;
pub mod params;
pub mod script;
pub mod tally;
mod tasks;
#[cfg(test)]
mod tests;
#[cfg(feature = "views")]
pub mod view;
pub mod world;

pub use declaration::{LAB, Metric};
pub use hall::Request;
pub use params::{Params, Rule};
pub use script::Event;
pub use tally::Tally;
pub use world::LoadBalancer;
