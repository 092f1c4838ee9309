//! Retry storms: a service stalls briefly, and retries keep it overloaded.

mod charts;
mod declaration;
mod explanation;
mod invariants;
mod moment;
mod offers;
mod outcome;
mod params;
#[cfg(test)]
mod random_tests;
pub mod scene;
mod setup;
#[cfg(test)]
mod tests;
mod views;
mod world;

pub use declaration::{LAB, Metric};
pub use views::views;
pub use world::RetryStorm;
