//! Ana pings Server A over a lossy network, and retries on timeout.

mod declaration;
mod explanation;
mod invariants;
mod outcome;
mod params;
mod protocol;
#[cfg(test)]
mod random_tests;
mod scene;
#[cfg(test)]
mod tests;
mod views;

pub use declaration::LAB;
pub use protocol::Ping;
pub use views::views;
