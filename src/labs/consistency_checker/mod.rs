//! Checks a few operations on two objects against four consistency models (chapter 5).
//!
//! The user builds the history ([`operation`]), and [`order`] searches for an order that explains
//! it. If there is none, [`conflict`] finds a minimal set of conflicting operations and the cycle
//! they form.

pub mod conflict;
mod declaration;
#[cfg(not(target_arch = "wasm32"))]
mod drills;
mod narration;
pub mod operation;
pub mod order;
pub mod params;
mod tasks;
#[cfg(test)]
mod tests;
#[cfg(feature = "views")]
pub mod view;
pub mod world;

pub use declaration::{LAB, Metric};
pub use operation::{OpSet, Operation};
pub use order::Model;
pub use world::Checker;
