//! Views of the services' balances and the orchestrator's log.

use leptos::prelude::*;

use super::Run;
use crate::saga::report::{self, Account, euros};
use hb_kit::widgets::data_table::DataTable;

/// Shows each service's balance and stock at the cursor.
#[component]
pub fn Ledger(
    /// The run to display.
    player: Run,
    /// Whether to also list individual charges and refunds.
    #[prop(optional)]
    detailed: bool,
) -> impl IntoView {
    let at = player.playback.at_on_event();
    let ledger = Memo::new(move |_| {
        player
            .history
            .with(|history| report::ledger(&history.world_at(at())))
    });
    let rows = move || {
        ledger.with(|ledger| {
            let shown = ledger.iter().filter(|account| has_money_or_stock(account));
            shown.map(|account| row(account, detailed)).collect_view()
        })
    };
    view! { <ul class="saga-ledger" aria-label="Service balances">{rows}</ul> }
}

/// Returns whether the service has a balance or stock to show.
fn has_money_or_stock(account: &Account) -> bool {
    account.price > 0 || account.stock.is_some()
}

fn row(account: &Account, detailed: bool) -> impl IntoView + use<> {
    let class = match account.balance == account.expected_balance {
        true => "saga-account",
        false => "saga-account broken",
    };
    view! {
        <li class=class>
            <span class="saga-owner">{account.service}</span>
            " "
            <span class="chip">{balance_label(account)}</span>
            {(account.balance != account.expected_balance)
                .then(|| format!(" but should be {}", euros(account.expected_balance)))}
            {detailed.then(|| view! { <span class="saga-transfers">{transfers(account).into_iter().map(transfer_view).collect_view()}</span> })}
        </li>
    }
}

/// Formats a balance and stock, such as `€80`, `5 left`, or `€400 · 5 left`.
fn balance_label(account: &Account) -> String {
    let money = (account.price > 0).then(|| euros(account.balance));
    let left = account.stock.map(|left| format!("{left} left"));
    let parts: Vec<String> = money.into_iter().chain(left).collect();
    parts.join(" · ")
}

/// The maximum number of charges or refunds to list. The last item groups any remaining ones.
const MAX_TRANSFERS: i64 = 3;

/// Returns a label and amount for each charge and refund, since a zero balance would otherwise hide
/// that money moved.
fn transfers(account: &Account) -> Vec<(&'static str, String)> {
    let expand = |label: &'static str, total: i64| {
        let count = total.checked_div(account.price).unwrap_or_default();
        (1..=count.min(MAX_TRANSFERS)).map(move |index| {
            let rest = if index == MAX_TRANSFERS {
                count - index + 1
            } else {
                1
            };
            let multiplier = if rest > 1 {
                format!("{rest} × ")
            } else {
                String::new()
            };
            (label, format!("{multiplier}{}", euros(account.price)))
        })
    };
    let (charged, refunded) = account.totals;
    expand("charged", charged)
        .chain(expand("refunded", refunded))
        .collect()
}

fn transfer_view((label, amount): (&'static str, String)) -> impl IntoView {
    view! { " " <span class="saga-transfer" data-direction=label>{label} " " <strong>{amount}</strong></span> }
}

/// Shows the orchestrator's log at the cursor.
#[component]
pub fn LogTable(
    /// The run to display.
    player: Run,
) -> impl IntoView {
    let at = player.playback.at_on_event();
    let entries = Memo::new(move |_| {
        let world = player.history.with(|history| history.world_at(at()));
        report::log(&world).map(|log| {
            let entries = log.entries().iter();
            entries
                .map(|entry| world.protocol().entry_label(*entry))
                .collect::<Vec<_>>()
        })
    });
    let rows = move || {
        entries.with(|entries| {
            let lines = (1..).zip(entries.iter().flatten());
            lines
                .map(|(number, line): (u32, &String)| {
                    view! {
                        <tr>
                            <th scope="row">{number}</th>
                            <td>{line.clone()}</td>
                        </tr>
                    }
                })
                .collect_view()
        })
    };
    let caption = Signal::derive(move || {
        entries.with(|entries| match entries {
            None => {
                "Choreography has no central log: each service knows only its own step.".to_owned()
            }
            Some(entries) if entries.is_empty() => "The log is empty.".to_owned(),
            Some(_) => {
                "Each entry is written to disk before the messages it triggers are sent.".to_owned()
            }
        })
    });
    view! {
        <DataTable label="Orchestrator log" columns=&["Line", "Entry"] caption>
            {rows}
        </DataTable>
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    const PAYMENT: Account = Account {
        service: "payment",
        price: 80,
        balance: -80,
        totals: (80, 160),
        stock: None,
        expected_balance: 0,
    };

    #[test]
    fn formats_balance_and_stock() {
        assert_eq!(balance_label(&PAYMENT), "−€80");
        let in_transit = Account {
            service: "flight",
            price: 400,
            balance: 400,
            totals: (400, 0),
            stock: Some(4),
            expected_balance: 400,
        };
        assert_eq!(balance_label(&in_transit), "€400 · 4 left");
    }

    #[test]
    fn lists_charges_and_refunds() {
        let labels = |moved| {
            let transfers = transfers(&Account {
                totals: moved,
                ..PAYMENT
            })
            .into_iter();
            transfers
                .map(|(label, amount)| format!("{label} {amount}"))
                .collect::<Vec<_>>()
        };
        assert_eq!(
            labels((80, 160)),
            ["charged €80", "refunded €80", "refunded €80"]
        );
        assert_eq!(
            labels((400, 0)),
            ["charged €80", "charged €80", "charged 3 × €80"]
        );
        assert_eq!(labels((0, 0)), [""; 0]);
    }

    #[test]
    fn hides_service_without_money_or_stock() {
        assert!(has_money_or_stock(&PAYMENT));
        assert!(!has_money_or_stock(&Account {
            price: 0,
            ..PAYMENT
        }));
    }
}
