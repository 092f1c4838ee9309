//! Failure detectors: one node monitors another's heartbeats, trading false alarms
//! against detection time.
//!
//! Each run is computed up front. `heartbeats` simulates heartbeat delivery, `detector` decides how
//! long n1 waits for the next heartbeat, and `trace` combines the two into a sequence of gaps.

mod declaration;
pub mod detector;
pub mod heartbeats;
mod params;
mod scene;
#[cfg(test)]
mod tests;
pub mod trace;
#[cfg(feature = "views")]
pub mod view;
mod world;

pub use declaration::LAB;
use declaration::Metric;
use params::DetectorKind;
pub use params::Params;
pub use trace::DetectorTrace;
use world::FailureDetector;
