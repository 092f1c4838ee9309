//! What the reader can do to the group.

use hb_sim::protocol::{NodeId, faults};
use hb_sim::{ActionTarget, Offer, Run, offer};

use super::narration::Letter;
use super::params::MEMBERS;

/// Member D, which the scenarios crash or pause.
const USUAL_VICTIM: NodeId = 4;

/// Returns the offers for a selection.
pub(super) fn of(run: &Run, selection: ActionTarget) -> Vec<Offer> {
    if selection != ActionTarget::World {
        return offer::standard(run, selection);
    }

    let members = run.config.get(MEMBERS);
    let victim = USUAL_VICTIM.min(members);
    let name = Letter(victim);
    let first_half = ActionTarget::Nodes((1 << (members / 2)) - 1);
    vec![
        Offer::act(&faults::CRASH, ActionTarget::Node(victim)).labeled(format!("Crash {name}")),
        Offer::act(&faults::RESTART, ActionTarget::Node(victim)).labeled(format!("Restart {name}")),
        Offer::act(&faults::PARTITION, first_half).labeled("Split the network"),
        Offer::act(&faults::HEAL, selection).labeled("Heal the network"),
    ]
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::swim::Swim;

    hb_test_support::lab_helpers!(hb_sim::protocol::Cluster<Swim>);

    #[test]
    fn a_small_group_offers_a_member_that_exists() {
        let labels = hb_test_support::labels(&parse_run("members=3;do="), ActionTarget::World);
        assert_eq!(labels, ["Crash C", "Restart C", "Split the network", "Heal the network"]);
    }
}
