//! The numbers under the scene: how the order stands, and where the money went.

use hb_components::player::playback::Player;
use hb_components::player::snapshot::current_snapshot;
use hb_diagram::scene::{Stat, Tone};
use hb_sim::capitalize;
use hb_sim::protocol::Cluster;
use leptos::prelude::*;

use crate::saga::Saga;
use crate::saga::invariants::sagas;
use crate::saga::report::{self, SagaStatus, dollars};
use crate::saga::scene::{DONE, FAILED, FIRST_ORDER, UNDONE};

/// Returns the numbers at the cursor.
pub(super) fn track(player: Player<Cluster<Saga>>) -> Memo<Vec<Stat>> {
    let snapshot = current_snapshot(player);
    Memo::new(move |_| stats(&snapshot.read().world))
}

fn stats(world: &Cluster<Saga>) -> Vec<Stat> {
    let bill = report::bill(world);
    vec![
        order_status(world, bill.is_correct),
        Stat::new("Charged", dollars(bill.paid + bill.refunded), Tone::Ink),
        Stat::new("Refunded", dollars(bill.refunded), Tone::Ink),
    ]
}

fn order_status(world: &Cluster<Saga>, is_bill_correct: bool) -> Stat {
    let label = if sagas(world).len() > 1 { "Order 1" } else { "Order" };
    if !is_bill_correct {
        return Stat::new(label, "Wrong bill", FAILED);
    }

    let status = report::status(world, FIRST_ORDER);
    let tone = match status {
        SagaStatus::Running => Tone::Ink,
        SagaStatus::Committed => DONE,
        SagaStatus::Compensated => UNDONE,
        SagaStatus::Stuck => FAILED,
    };
    Stat::new(label, capitalize(status.label()), tone)
}
