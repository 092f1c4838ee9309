//! The lab's invariant, checked after every turn.

use hb_sim::{Property, violated};

use super::{Isolation, narration};

/// The ID of the lab's invariant.
pub(super) const SERIALIZABLE: &str = "serializable";

/// All invariants.
pub(super) const ALL: &[Property<Isolation>] = &[Property::new(SERIALIZABLE, "Serializable")
    .description(
        "The committed transactions have no dependency cycle and read nothing that was rolled \
         back.",
    )
    .tested_when(is_tested, "Two transactions have to overlap and finish.")
    .check(|world| match world.database().anomaly() {
        Some(anomaly) => violated(narration::describe_anomaly(&anomaly)),
        None => Ok(()),
    })];

fn is_tested(world: &Isolation) -> bool {
    let database = world.database();
    let finished = database.transactions().filter(|txn| !database.is_active(*txn));
    world.has_overlap() && finished.count() >= 2
}
