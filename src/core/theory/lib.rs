//! Algorithms from the literature, as plain functions, and the primitives that other crates build
//! on.
//!
//! # Example
//!
//! Vector clocks tell which of two events could have caused the other:
//!
//! ```
//! use hb_theory::clocks::VectorClock;
//!
//! let mut sender = VectorClock::default();
//! let mut receiver = VectorClock::default();
//!
//! // Process 0 sends a message. Process 1 has a local event, and then receives the message.
//! let send = sender.local(0);
//! let local = receiver.local(1);
//! let receive = receiver.receive(1, &send);
//!
//! // The send happens before the receive, but is concurrent with the local event.
//! assert!(send.before(&receive));
//! assert_eq!(send.partial_cmp(&local), None);
//! ```
//!
//! # Code map
//!
//! - `clocks/`, `causality/`, and `hashing/` have clocks, causal order, and consistent hashing.
//! - `histories/` checks linearizability, and reduces a counterexample to the operations that prove
//!   it.
//! - `pbs/` computes probabilistically bounded staleness.
//! - `stats.rs` has the quantiles and confidence intervals that the page and the CLI report.
//! - `Micros` is simulated time in integer microseconds, and `Random` is the portable random number
//!   generator.
//! - `text.rs` decodes user-supplied files, and `prose.rs` formats counts.
//!
//! # Invariants
//!
//! - This crate knows nothing about the engine, Leptos, the browser, or any specific lab.

mod cast;
pub mod causality;
pub mod clocks;
#[doc(hidden)]
#[cfg(not(target_arch = "wasm32"))]
pub mod corpus;
pub mod hashing;
pub mod histories;
pub mod pbs;
pub mod prose;
pub mod random;
pub mod stats;
pub mod text;
pub mod time;

pub use cast::cast;
pub use random::Random;
pub use time::Micros;
