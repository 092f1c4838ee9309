//! A leader and two followers: which servers have a write when it is acknowledged.
//!
//! Ana writes three times. Some time after the last acknowledgment, either she reloads or the
//! leader fails. [`leader_follower`](hb_sim::leader_follower) implements the replication model, and
//! `narration` defines her actions and describes the outcome.

mod declaration;
mod narration;
mod params;
mod scene;
#[cfg(test)]
mod tests;
#[cfg(feature = "views")]
pub mod view;

pub use declaration::LAB;
use declaration::Metric;
pub use narration::ReplicationLag;
