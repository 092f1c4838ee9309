//! A shop with one hidden fault (chapter 22): the reader looks at traces, charts and logs, and names it.
//!
//! [`case`] draws the fault from the seed, [`shop`] plays four seconds of checkouts with it, [`evidence`] is what
//! monitors show of them. The time of a run is that of the search.

pub mod case;
mod declaration;
#[cfg(not(target_arch = "wasm32"))]
mod drills;
pub mod evidence;
pub mod params;
pub mod shop;
mod tasks;
#[cfg(test)]
mod tests;
#[cfg(feature = "views")]
pub mod view;
pub mod world;

pub use case::{Case, Fault, SERVICES};
pub use declaration::{LAB, Metric};
pub use evidence::Look;
pub use shop::Shop;
pub use world::Inquiry;
