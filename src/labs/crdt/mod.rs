//! CRDTs (chapter 9): phones accept edits during a network partition and then merge them.
//!
//! [`counter`] and [`cart`] implement the data types, both correct and broken, and [`state`] wraps
//! either one. [`world`] simulates the phones, and [`invariants`] checks each phone's value against
//! the edits it has received.

pub mod cart;
pub mod counter;
mod declaration;
#[cfg(not(target_arch = "wasm32"))]
mod drills;
pub mod invariants;
pub mod narration;
pub mod params;
pub mod state;
mod tasks;
mod tests;
#[cfg(feature = "views")]
pub mod view;
pub mod world;

pub use declaration::{LAB, Metric};
pub use state::{DataKind, Edit, State, Value};
pub use world::{Crdt, Event, EventKind};
