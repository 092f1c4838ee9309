//! Election messages drawn as rows of squares.

use leptos::prelude::*;

use super::ElectionPlayer;
use crate::election::cost;
use crate::election::traffic::{self, MessageKind, Row};
use hb_components::draw::shape::html;
use hb_components::layout::figure::FullLabOnly;
use hb_components::player::snapshot::current_snapshot;

/// Shows one square per message sent up to the cursor, along with the theoretical count.
#[component]
pub fn Messages(player: ElectionPlayer) -> impl IntoView {
    let snapshot = current_snapshot(player);
    let until = Memo::new(move |_| snapshot.with(|snapshot| snapshot.from));
    let rows = Memo::new(move |_| {
        let until = until.get();
        player.history.with(|history| traffic::rows(history, until))
    });
    let summary = Memo::new(move |_| {
        let until = until.get();
        player.history.with(|history| {
            let protocol = history.start().protocol();
            cost::describe_message_counts(protocol, cost::count_messages(history, until))
        })
    });

    let row_views = move || rows.with(|rows| rows.iter().map(row).collect_view());

    view! {
        <figure class="panel">
            <ol class="cells-rows" aria-label="Election messages">
                {row_views}
            </ol>
            <FullLabOnly>
                <p class="panel-text">{move || summary.get()}</p>
            </FullLabOnly>
            <figcaption>
                "Each square is a message, labeled with its recipient. Filled squares are election \
                 requests, "
                "hollow ones are responses, and double borders announce the winner. On a ring, \
                 each row " "traces one ID. Otherwise, each row shows what one node sends."
            </figcaption>
        </figure>
    }
}

/// Renders a row's name and one square for each of its messages.
fn row(row: &Row) -> impl IntoView + use<> {
    let squares = row.sent.iter().map(|(to, kind)| {
        let (kind_attr, title) = match kind {
            MessageKind::Request => ("filled", "election request"),
            MessageKind::Response => ("hollow", "response"),
            MessageKind::Announcement => ("double", "leader announcement"),
        };
        html! { <li class="cell" data-kind=kind_attr title=title>{to.clone()}</li> }
    });

    let squares = squares.collect_view();
    let label = format!("{}: {} messages", row.name, row.sent.len());
    html! {
        <li class="cells-row">
            <strong>{row.name.clone()}</strong>
            <ul class="cells" aria-label=label>{squares}</ul>
        </li>
    }
}
