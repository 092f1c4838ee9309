//! Rate limiting: five algorithms limit the same client, on one gateway or several.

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
#[cfg(test)]
mod tests;
mod views;
mod world;

pub use declaration::{LAB, Metric};
pub use views::views;
pub use world::RateLimiter;
