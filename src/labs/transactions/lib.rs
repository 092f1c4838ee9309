//! The labs on distributed transactions, isolation, and idempotency.

pub mod idempotency;
pub mod isolation;
pub mod outbox;
mod prose;
pub mod saga;
pub mod two_phase_commit;
