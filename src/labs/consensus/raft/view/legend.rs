//! The legends for the log visualization.

use leptos::prelude::*;

use hb_components::draw::shape::{Shape, html, svg};

/// The classes of an icon in the text's color.
const PLAIN: &str = "legend-icon";
/// The classes of an icon in a term's color.
const COLORED: &str = "legend-icon lane-2";

/// Renders the legend that explains every symbol.
pub fn full_legend() -> AnyView {
    let committed = item(
        COLORED,
        entry("legend-filled"),
        " Filled: the server knows the entry is committed. Each term has its own color; t2 means \
         term 2.",
    );
    let stored = item(
        COLORED,
        entry("legend-hollow"),
        " Outlined: the server has the entry but doesn’t know whether it is committed.",
    );
    let in_flight = item(
        COLORED,
        entry("legend-hollow is-dashed"),
        " Dashed: the entry is in flight to the server.",
    );

    let shade = svg! { <rect class="raft-common" width="16" height="16" rx="3" /> };
    let on_majority = item(PLAIN, shade, " Shaded: the entry is stored on a majority.");
    let timer = item(
        PLAIN,
        timer_bar(),
        " Bar under a server’s name: time left before it starts an election.",
    );

    view! {
        <ul>
            {committed}
            {stored}
            {in_flight}
            {on_majority}
            <li>
                <s class="legend-lost">"x=1"</s>
                " Struck out: an entry that a newer leader overwrote."
            </li>
            <li>
                <b>"↻"</b>
                " A duplicate command, retried because the client got no response. It is applied \
                 only once."
            </li>
            <li>
                <b>"▲"</b>
                " matchIndex: the last entry the leader knows is replicated on this server. "
                <b>"△"</b>
                " nextIndex: the next entry the leader will send."
            </li>
            {timer}
        </ul>
    }
    .into_any()
}

/// Renders a short form of [`full_legend`] for inline figures.
pub fn compact_legend() -> impl IntoView {
    view! {
        <ul class="raft-legend" aria-label="Legend">
            {item(PLAIN, entry("legend-hollow"), " entry and its term")}
            {item(PLAIN, entry("legend-hollow is-dashed"), " in flight")}
            {item(PLAIN, entry("raft-common"), " on a majority")}
            {item(PLAIN, entry("legend-filled"), " committed")}
            {item(PLAIN, timer_bar(), " election timer")}
        </ul>
    }
}

/// Renders an icon that contains `symbol`, followed by its meaning.
fn item(icon_class: &'static str, symbol: Shape, meaning: &'static str) -> Shape {
    let icon = svg! { <svg class=icon_class viewBox="0 0 16 16" aria-hidden="true">{symbol}</svg> };
    html! { <li>{icon}{meaning}</li> }
}

/// Returns the symbol for a log entry.
fn entry(class: &'static str) -> Shape {
    svg! { <rect class=class x="1" y="1" width="14" height="14" rx="3" /> }
}

/// Returns the symbol for an election timer.
fn timer_bar() -> Shape {
    svg! { <rect class="raft-timer" y="6" width="16" height="4" /> }
}
