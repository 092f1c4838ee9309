//! A retry storm (chapter 14): a service with a limit, clients that try again, and one second of trouble.
//!
//! Requests are counted, not followed: in steps of ten milliseconds they arrive, wait in one queue, are
//! worked on, and are given up. [`service`] is the queue, [`clients`] what becomes of a request that
//! failed, [`world`] the two together, and [`report`] what came of it.

pub mod clients;
mod declaration;
#[cfg(not(target_arch = "wasm32"))]
mod drills;
pub mod event;
pub mod params;
pub mod report;
pub mod service;
mod tasks;
#[cfg(test)]
mod tests;
#[cfg(feature = "views")]
pub mod view;
pub mod world;

pub use declaration::{LAB, Metric};
pub use event::{Event, Tally};
pub use params::Params;
pub use world::RetryStorm;
