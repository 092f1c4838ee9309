//! What the reader can do. Paxos has no clients, so the reader plays the network.

use hb_sim::protocol::faults;
use hb_sim::{ActionTarget, Offer, Run, offer};

/// Returns the offers for a selection.
pub fn offers(run: &Run, selection: ActionTarget) -> Vec<Offer> {
    if selection != ActionTarget::World {
        return offer::standard(run, selection);
    }

    vec![
        Offer::act(&faults::HOLD, selection).labeled("Hold all messages"),
        Offer::act(&faults::RELEASE, selection).labeled("Release messages"),
        Offer::act(&faults::HEAL, selection).labeled("Heal the network"),
    ]
}

#[cfg(test)]
mod tests {
    use hb_diagram::scene::Canvas;
    use hb_sim::protocol::Cluster;
    use hb_test_support::{accept, offers_at};

    use super::*;
    use crate::paxos::{Paxos, scene};

    hb_test_support::lab_helpers!(Cluster<Paxos>);

    #[test]
    fn nodes_links_and_messages_have_offers() {
        let link = "scenario=manual-delivery;at=end";
        let run = parse_run(link);
        let history = simulate(link);
        let scene = scene::draw(&history, history.end(), Canvas::Narrow);
        let subjects = || scene.targets().iter().map(|target| target.subject);

        assert!(subjects().any(|subject| matches!(subject, ActionTarget::Link(..))));
        assert!(subjects().any(|subject| matches!(subject, ActionTarget::Message(_))));
        assert!(subjects().all(|subject| !offers_at(&run, subject).is_empty()));
    }

    #[test]
    fn held_messages_can_be_released() {
        let held = parse_run("scenario=manual-delivery;at=end");
        let released = accept(&held, ActionTarget::World, "Release messages");
        assert_eq!(released.actions.last().unwrap().kind, faults::RELEASE.id);
    }
}
