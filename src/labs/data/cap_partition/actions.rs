//! The requests and faults that the user can add to a run. Nodes 1 to 3 are West, North, and East.

use super::{Bank, Site};
use hb_sim::{ActionKind, ActionTarget, QuickAction, TargetKind};

// Action IDs have their own constants so that they can be used as patterns.
pub(super) const PAY_ACTION: &str = "pay";
pub(super) const READ_ACTION: &str = "read";
pub(super) const ISOLATE_ACTION: &str = "isolate";
pub(super) const HEAL_ACTION: &str = "heal";

pub(super) const PAY: ActionKind = ActionKind::new(PAY_ACTION, "Pay", TargetKind::Node)
    .help("The client at this site requests a $200 payment.");
pub(super) const READ: ActionKind = ActionKind::new(READ_ACTION, "Read", TargetKind::Node)
    .help("The client at this site requests the balance.");
pub(super) const ISOLATE: ActionKind = ActionKind::new(ISOLATE_ACTION, "Isolate", TargetKind::Node)
    .help("Takes down both of this site’s links. Messages already in flight still arrive.");
pub(super) const HEAL: ActionKind = ActionKind::new(HEAL_ACTION, "Heal", TargetKind::None)
    .help("Restores every link, and the sites sync their replicas.");

/// Returns the actions for partitioning East and sending requests to either side.
pub fn quick_actions(bank: &Bank) -> Vec<QuickAction> {
    let [west, east] = [Site::West, Site::East].map(|site| Ok(ActionTarget::Node(site.node())));
    let isolate =
        if bank.is_isolated(Site::East) { Err("East is already isolated.") } else { east };
    let heal = if bank.is_partitioned() {
        Ok(ActionTarget::World)
    } else {
        Err("There’s no partition to heal.")
    };

    let action = |kind, label: &str, target| QuickAction {
        kind,
        label: label.to_owned(),
        target,
        is_suggested: false,
    };
    vec![
        action(&PAY, "Pay at West", west),
        action(&READ, "Read at West", west),
        action(&ISOLATE, "Isolate East", isolate),
        action(&HEAL, "Heal", heal),
        action(&PAY, "Pay at East", east),
        action(&READ, "Read at East", east),
    ]
}
