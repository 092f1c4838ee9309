//! Retry storms: a service stalls briefly, and retries keep it overloaded.

mod declaration;
mod explanation;
mod invariants;
mod offers;
mod outcome;
mod params;
#[cfg(test)]
mod random_tests;
pub mod scene;
mod setup;
mod moment;
#[cfg(test)]
mod tests;
mod views;
mod world;

pub use declaration::{LAB, Metric};
pub use world::RetryStorm;
pub use views::views;
