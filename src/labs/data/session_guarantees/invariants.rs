//! The four guarantees, checked against the pages served in a run.

use hb_sim::leader_follower::{Guarantee, LeaderFollower, Step, Store, quote_writes};
use hb_sim::{Property, Violation, violated};

use super::world::{SessionGuarantees, first_violation, last_page};

const READ_YOUR_WRITES: &str = "read-your-writes";
const MONOTONIC_READS: &str = "monotonic-reads";
const MONOTONIC_WRITES: &str = "monotonic-writes";
const WRITES_FOLLOW_READS: &str = "writes-follow-reads";
/// The IDs of the invariants, in example order.
pub(super) const IDS: &[&str] =
    &[READ_YOUR_WRITES, MONOTONIC_READS, MONOTONIC_WRITES, WRITES_FOLLOW_READS];

const UNTESTED: &str = "The last page of its example hasn’t loaded.";

type SessionProperty = Property<LeaderFollower<SessionGuarantees>>;

/// The invariants, in example order.
pub(super) const ALL: &[SessionProperty] = &[
    SessionProperty::new(READ_YOUR_WRITES, "Read your writes")
        .description(
            "A page includes its reader’s own writes. This lab checks that per user; a real store \
             guarantees it only per session.",
        )
        .applies_when(|world| is_planned(&world.store, Guarantee::ReadYourWrites))
        .tested_when(|world| is_tested(&world.store, Guarantee::ReadYourWrites), UNTESTED)
        .check(|world| check(&world.store, Guarantee::ReadYourWrites, "her own write")),
    SessionProperty::new(MONOTONIC_READS, "Monotonic reads")
        .description("A page includes everything its reader has already seen.")
        .applies_when(|world| is_planned(&world.store, Guarantee::MonotonicReads))
        .tested_when(|world| is_tested(&world.store, Guarantee::MonotonicReads), UNTESTED)
        .check(|world| {
            check(&world.store, Guarantee::MonotonicReads, "which she has already seen")
        }),
    SessionProperty::new(MONOTONIC_WRITES, "Monotonic writes")
        .description("A page that shows a write also shows that author’s earlier writes.")
        .applies_when(|world| is_planned(&world.store, Guarantee::MonotonicWrites))
        .tested_when(|world| is_tested(&world.store, Guarantee::MonotonicWrites), UNTESTED)
        .check(|world| {
            check(
                &world.store,
                Guarantee::MonotonicWrites,
                "but shows the same author’s next write",
            )
        }),
    SessionProperty::new(WRITES_FOLLOW_READS, "Writes follow reads")
        .description(
            "A page that shows a write also shows what the author had read before writing it.",
        )
        .applies_when(|world| is_planned(&world.store, Guarantee::WritesFollowReads))
        .tested_when(|world| is_tested(&world.store, Guarantee::WritesFollowReads), UNTESTED)
        .check(|world| {
            check(&world.store, Guarantee::WritesFollowReads, "but shows the reply to it")
        }),
];

/// Reports the first page that violates `guarantee`. `detail` completes the sentence about it.
fn check(store: &Store, guarantee: Guarantee, detail: &str) -> Result<(), Violation> {
    let Some(page) = first_violation(store, guarantee) else {
        return Ok(());
    };

    let reader = page.request.user.name;
    let missing = quote_writes(store, page.missing_for(guarantee));
    violated(format!("{reader}’s page is missing {missing}, {detail}"))
}

/// Returns whether the run plays the guarantee's example.
fn is_planned(store: &Store, guarantee: Guarantee) -> bool {
    let mut script = store.plan.script.iter();
    script.any(|(_, step)| matches!(step, Step::Post(post) if post.topic == guarantee as usize))
}

fn is_tested(store: &Store, guarantee: Guarantee) -> bool {
    last_page(store, guarantee as usize).is_some()
}
