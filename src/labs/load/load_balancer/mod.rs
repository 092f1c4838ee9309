//! Load balancing: two identical server pools get the same arrivals under different
//! policies. Every request is followed to its response, even past the end of the run.

mod declaration;
mod explanation;
mod invariants;
mod offers;
mod outcome;
mod params;
mod moment;
#[cfg(test)]
mod random_tests;
pub mod scene;
#[cfg(test)]
mod tests;
mod views;
mod world;

pub use declaration::LAB;
use declaration::Metric;
pub use world::LoadBalancer;
pub use views::views;
