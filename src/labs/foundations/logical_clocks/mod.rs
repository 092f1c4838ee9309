//! An editable space-time diagram of two to six processes, timestamped by Lamport, vector, and
//! hybrid logical clocks.
//!
//! Every event and message in the diagram is an action in the run, so each edit produces a new run.
//! `world` executes and timestamps the actions, `edit` modifies them, and `analysis`
//! compares timestamp order with causal order.

pub mod analysis;
mod answers;
mod declaration;
pub mod edit;
mod event;
mod explanation;
mod generator;
mod invariants;
mod offers;
mod outcome;
pub mod params;
#[cfg(test)]
mod random_tests;
pub mod scene;
#[cfg(test)]
mod tests;
mod timestamps;
mod views;
mod world;

use answers::GradedAnswer;
pub use answers::grade;
pub use declaration::LAB;
use declaration::Metric;
use edit::EditResult;
pub use edit::Position;
use timestamps::ClockKind;
pub use timestamps::Timestamps;
pub use world::LogicalClocks;
pub use views::views;
use world::ProcessEvent;
