//! A shelf with few places (chapter 20), and who is thrown out for the next: the same books are asked for at
//! two shelves, each with a policy of its own.
//!
//! [`shelf`] has the policies, [`requests`] what is asked for, and [`world`] the two shelves side by side.

mod declaration;
#[cfg(not(target_arch = "wasm32"))]
mod drills;
mod invariants;
pub mod params;
pub mod requests;
pub mod shelf;
mod tasks;
mod tests;
#[cfg(feature = "views")]
pub mod view;
pub mod world;

pub use declaration::{LAB, Metric};
pub use shelf::{Book, Policy, Shelf, Turn};
pub use world::{Cache, Event};
