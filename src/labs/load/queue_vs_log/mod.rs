//! The same messages through a queue, a log, and a plain topic (chapter 16): what each one delays,
//! reorders, duplicates, or loses.

mod declaration;
pub mod deliveries;
#[cfg(not(target_arch = "wasm32"))]
mod drills;
mod invariants;
mod params;
mod scene;
mod tasks;
#[cfg(test)]
mod tests;
#[cfg(feature = "views")]
pub mod view;
mod world;

pub use declaration::LAB;
use declaration::Metric;
pub use params::Model;
use params::Params;
pub use world::QueueVsLog;
