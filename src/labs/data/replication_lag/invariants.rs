//! What Ana expects of a write once she has seen “saved.”

use hb_sim::leader_follower::{LeaderFollower, Store, WriteSet, quote_writes};
use hb_sim::{Property, Violation, violated};

use super::params::has_failure;
use super::world::{ReplicationLag, missing_on_reload};

pub(super) const READ_YOUR_WRITES: &str = "read-your-writes";
pub(super) const NOTHING_LOST: &str = "nothing-lost";

type LagProperty = Property<LeaderFollower<ReplicationLag>>;

/// The invariants, in display order.
pub(super) const ALL: &[LagProperty] = &[
    LagProperty::new(READ_YOUR_WRITES, "Read your writes")
        .description("Ana’s reload shows every write that was acknowledged to her.")
        .tested_when(|world| !world.store.pages.is_empty(), "Ana hasn’t reloaded.")
        .check(|world| {
            require_none_missing(&world.store, missing_on_reload(&world.store), "Ana’s page")
        }),
    LagProperty::new(NOTHING_LOST, "Acknowledged writes survive")
        .description("After a failure, the leader has every acknowledged write.")
        .applies_when(|world| has_failure(&world.store.plan))
        .tested_when(|world| world.store.new_leader().is_some(), "There has been no recovery.")
        .check(|world| {
            require_none_missing(&world.store, world.store.lost(), "the current leader")
        }),
];

/// Reports a violation if `subject` is missing any writes.
fn require_none_missing(store: &Store, missing: WriteSet, subject: &str) -> Result<(), Violation> {
    if missing.is_empty() {
        return Ok(());
    }
    violated(format!("{subject} is missing {}", quote_writes(store, missing)))
}
