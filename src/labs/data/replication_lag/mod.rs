//! A leader and two followers: which servers have a write when it is acknowledged.
//!
//! Ana writes three times. Some time after the last acknowledgment, either she reloads or the
//! leader fails. [`leader_follower`](hb_sim::leader_follower) implements the replication model, and
//! `params` defines her actions.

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
pub use world::ReplicationLag;
