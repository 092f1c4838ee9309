//! Rate limiting (chapter 14): five algorithms limit the same client, on one gateway or several.

mod declaration;
#[cfg(not(target_arch = "wasm32"))]
mod drills;
mod params;
mod scene;
mod tasks;
#[cfg(test)]
mod tests;
#[cfg(feature = "views")]
pub mod view;
mod world;

pub use declaration::{LAB, Metric};
pub use world::RateLimiter;
