//! Cascading failure: the last of three services hangs, and timeouts, bulkheads, and
//! circuit breakers on either call try to contain it.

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

pub use declaration::LAB;
use declaration::Metric;
pub use views::views;
pub use world::CircuitBreaker;
