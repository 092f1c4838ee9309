//! Retry storms (chapter 14): a service stalls briefly, and retries keep it overloaded.

mod declaration;
#[cfg(not(target_arch = "wasm32"))]
mod drills;
mod params;
mod scene;
mod setup;
mod tasks;
#[cfg(test)]
mod tests;
#[cfg(feature = "views")]
pub mod view;
mod world;

pub use declaration::{LAB, Metric};
pub use world::RetryStorm;
