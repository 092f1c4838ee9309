//! Queueing and overload: latency as utilization rises, and what queue limits,
//! disciplines, and flow control do once load exceeds capacity.

mod declaration;
mod explanation;
mod invariants;
mod offers;
mod outcome;
mod params;
#[cfg(test)]
mod random_tests;
pub mod scene;
mod moment;
#[cfg(test)]
mod tests;
mod theory;
mod views;
mod world;

pub use declaration::LAB;
use declaration::Metric;
use params::Params;
pub use world::Backpressure;
pub use views::views;
