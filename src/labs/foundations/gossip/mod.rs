//! Gossip: one node has an update, and nodes call random peers. The lab shows how many
//! rounds the update takes to spread and which nodes it misses.
//!
//! Each run is computed up front. `protocol` implements the protocol, and `world` replays the
//! rounds one at a time.

mod charts;
mod declaration;
mod explanation;
mod invariants;
mod moment;
mod offers;
mod outcome;
mod params;
mod protocol;
#[cfg(test)]
mod random_tests;
pub mod scene;
#[cfg(test)]
mod tests;
mod views;
mod world;

pub use declaration::LAB;
use declaration::Metric;
use params::GossipMode;
pub use params::Params;
pub use protocol::Epidemic;
use protocol::{NodeState, Round};
pub use views::views;
pub use world::Gossip;
