//! The labs on distributed transactions, isolation, and idempotency.

// Views are deeply nested types.
#![recursion_limit = "256"]
#![cfg_attr(
    not(feature = "views"),
    allow(dead_code, unused_imports, reason = "some items are only for the views")
)]

pub mod idempotency;
pub mod isolation;
pub mod outbox;
mod prose;
pub mod saga;
pub mod two_phase_commit;
