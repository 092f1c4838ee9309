//! Retry storms: a service stalls briefly, and retries keep it overloaded.

mod declaration;
mod params;
mod scene;
mod setup;
mod state;
#[cfg(test)]
mod tests;
#[cfg(feature = "views")]
pub mod view;
mod world;

pub use declaration::{LAB, Metric};
pub use world::RetryStorm;
