//! Queueing and overload: latency as utilization rises, and what queue limits,
//! disciplines, and flow control do once load exceeds capacity.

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
mod theory;
mod views;
mod world;

pub use declaration::LAB;
use declaration::Metric;
use params::Params;
pub use views::views;
pub use world::Backpressure;
