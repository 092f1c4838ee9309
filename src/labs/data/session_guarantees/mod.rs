//! The four session guarantees: four pages that each miss a write, and the mitigations
//! that fix them.
//!
//! A run plays one short example per guarantee. [`leader_follower`](hb_sim::leader_follower)
//! implements the replication model, and `invariants` checks the pages.

mod declaration;
mod explanation;
mod invariants;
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
pub use world::SessionGuarantees;
