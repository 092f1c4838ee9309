//! A payment whose response is lost: how a retry affects the customer's balance, with
//! and without an idempotency key.
//!
//! `protocol` defines the phone and the messages, `bank` processes payments and stores keys, and
//! `report` derives the balance and metrics. `scene` draws a run.

mod bank;
mod declaration;
mod explanation;
mod invariants;
mod note;
mod offers;
mod outcome;
mod params;
mod protocol;
#[cfg(test)]
mod random_tests;
mod report;
pub mod scene;
#[cfg(test)]
mod tests;
mod views;

pub use declaration::LAB;
pub use views::views;
use declaration::Metric;
use protocol::Payments;
