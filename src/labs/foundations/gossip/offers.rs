//! What the reader can change about the cluster. The model has no setting for a single node.

use hb_sim::offer::change;
use hb_sim::{ActionTarget, Offer, Run};

use super::params::{ANTI_ENTROPY, LOSS};

/// Returns the offers for a selection.
pub(super) fn of(run: &Run, selection: ActionTarget) -> Vec<Offer> {
    if selection != ActionTarget::World {
        return Vec::new();
    }

    let loss = change(run, LOSS, 0, "Lose no calls")
        .or_else(|| change(run, LOSS, 50, "Lose half of the calls"));
    let sync = change(run, ANTI_ENTROPY, 0, "Never sync")
        .or_else(|| change(run, ANTI_ENTROPY, 10, "Sync every 10 rounds"));
    loss.into_iter().chain(sync).collect()
}

#[cfg(test)]
mod tests {
    use hb_test_support::labels;

    use super::*;
    use crate::gossip::Gossip;

    hb_test_support::lab_helpers!(Gossip);

    #[test]
    fn each_offer_switches_its_setting() {
        let labels = labels(&parse_run("scenario=lossy"), ActionTarget::World);
        assert_eq!(labels, ["Lose no calls", "Sync every 10 rounds"]);
    }
}
