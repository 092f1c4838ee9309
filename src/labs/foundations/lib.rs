//! The labs on clocks, failure models, and failure detection.

pub mod byzantine_generals;
pub mod clock_skew;
pub mod failure_detector;
pub mod gossip;
pub mod logical_clocks;
pub mod swim;
pub mod timeouts;
pub mod two_generals;
