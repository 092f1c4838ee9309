//! CRDTs: phones accept edits during a network partition and then merge them.
//!
//! `counter`, `cart`, and `text` implement the data types, both correct and broken, and
//! `data_types` wraps any of them. `replicas` simulates the phones, and `invariants` checks each
//! phone's value against the edits it has received. `typing` stores the reader's text in the run.

mod cart;
mod counter;
mod declaration;
mod explanation;
mod invariants;
mod narration;
mod offers;
mod outcome;
pub mod params;
mod protocol;
#[cfg(test)]
mod random_tests;
mod replicas;
pub mod scene;
mod data_types;
mod moment;
mod steps;
mod tests;
mod text;
mod typing;
mod views;
mod world;

pub use declaration::LAB;
use declaration::Metric;
use replicas::{Event, EventKind, Replicas};
use data_types::{DataKind, State, Value};
pub use world::Crdt;
pub use views::views;
