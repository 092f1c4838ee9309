//! Table of each order's database row, messages, and shipments.

use leptos::prelude::*;

use crate::outbox::orders::{OrderStatus, order_statuses};
use crate::outbox::{Outbox, order_number};
use hb_components::player::snapshot::WorldSnapshot;
use hb_components::reactive::shared::Shared;
use hb_sim::protocol::Cluster;

/// Shows every order's status at the cursor.
#[component]
pub fn Ledger(
    /// The world at the cursor.
    snapshot: Memo<Shared<WorldSnapshot<Cluster<Outbox>>>>,
) -> impl IntoView {
    let statuses = Memo::new(move |_| snapshot.with(|snapshot| order_statuses(&snapshot.world)));
    let rows = move || statuses.with(|statuses| statuses.iter().map(row).collect_view());
    view! {
        <table class="outbox-ledger">
            <thead>
                <tr>
                    <th scope="col">"Order"</th>
                    <th scope="col">"Database"</th>
                    <th scope="col">"Broker"</th>
                    <th scope="col">"Shipped"</th>
                </tr>
            </thead>
            <tbody>{rows}</tbody>
        </table>
    }
}

fn row(status: &OrderStatus) -> impl IntoView + use<> {
    let wrong = |is_wrong: bool| is_wrong.then_some("true");
    let phantom = wrong(status.is_phantom());
    let committed = if status.is_committed { "✓" } else { "–" };

    view! {
        <tr>
            <th scope="row">{order_number(status.order)}</th>
            <td data-wrong=phantom>{committed}</td>
            <td data-wrong=wrong(status.is_lost())>{count_label(status.messages)}</td>
            <td data-wrong=wrong(status.is_duplicated())>{count_label(status.shipments.into())}</td>
        </tr>
    }
}

/// Formats a count as `–`, `✓`, `✓✓`, or `3 times`.
fn count_label(count: usize) -> String {
    match count {
        0 => "–".to_owned(),
        1 => "✓".to_owned(),
        2 => "✓✓".to_owned(),
        count => format!("{count} times"),
    }
}

#[cfg(test)]
mod tests {
    use super::count_label;

    #[test]
    fn count_label_shows_duplicates() {
        assert_eq!([0, 1, 2, 5].map(count_label), ["–", "✓", "✓✓", "5 times"]);
    }
}
