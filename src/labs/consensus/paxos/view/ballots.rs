//! A table of each acceptor's responses per ballot, with the prepare response above the accept
//! response.

use leptos::prelude::*;

use super::PaxosPlayer;
use crate::paxos::ballots::{AcceptorResponses, BallotSummary, Rejected, ballot_summaries};
use crate::paxos::{Params, Value};
use hb_components::draw::shape::html;

/// The maximum number of ballots shown. Older ones are omitted.
const MAX_VISIBLE_BALLOTS: usize = 3;

/// A table of the ballots up to the playback cursor.
#[component]
pub fn BallotTable(player: PaxosPlayer) -> impl IntoView {
    let count = Memo::new(move |_| player.playback.event_count());
    let table = Memo::new(move |_| {
        player.history.with(|history| {
            let params = history.start().protocol().params().clone();
            let past = history.entries().get(..count.get());
            let summaries = ballot_summaries(&params, past.unwrap_or_default());
            (params, summaries)
        })
    });

    view! {
        <table class="paxos-ballots">
            {move || table.with(|(params, summaries)| render_table(params, summaries))}
        </table>
    }
}

/// Renders one column per acceptor, and the rows of the latest ballots.
fn render_table(params: &Params, summaries: &[BallotSummary]) -> impl IntoView + use<> {
    let headers = (1..=params.acceptors).map(|acceptor| {
        html! { <th scope="col">{hb_sim::prose::machine_letter(usize::from(acceptor - 1))}</th> }
    });

    let skipped = summaries.len().saturating_sub(MAX_VISIBLE_BALLOTS);
    let recent = summaries.iter().skip(skipped);
    let recent = recent.map(|summary| render_ballot(params, summary)).collect_view();
    let skipped_label = match skipped {
        0 => None,
        1 => Some("1 earlier ballot".to_owned()),
        _ => Some(format!("{skipped} earlier ballots")),
    };
    let columns = params.acceptors;

    html! {
        <thead>
            <tr>{headers.collect_view()}</tr>
        </thead>
        {skipped_label.map(|skipped_label| html! {
            <tbody><tr><td class="muted" colspan=columns>{skipped_label}</td></tr></tbody>
        })}
        {recent}
    }
}

/// Renders a ballot's heading, and one row of responses for each of its two phases.
fn render_ballot(params: &Params, summary: &BallotSummary) -> impl IntoView + use<> {
    let render_row = |to_cell: fn(&Params, &AcceptorResponses, Option<Value>) -> Cell| {
        let cells = summary.responses.iter().map(|responses| {
            let Cell { kind, symbol, text } = to_cell(params, responses, summary.value);
            html! { <td data-cell=kind><span aria-hidden="true">{symbol}</span> " " {text}</td> }
        });
        cells.collect_view()
    };

    html! {
        <tbody class={color_class(summary.value)} data-chosen={summary.is_chosen.to_string()}>
            <tr>
                <th scope="rowgroup" colspan={params.acceptors}>{title(params, summary)}</th>
            </tr>
            <tr>{render_row(prepare_cell)}</tr>
            <tr>{render_row(accept_cell)}</tr>
        </tbody>
    }
}

/// Formats a ballot's heading, such as `Ballot 3: Proposer 1 proposes blue, chosen`.
fn title(params: &Params, summary: &BallotSummary) -> String {
    let BallotSummary { ballot, proposer, .. } = summary;
    let chosen = if summary.is_chosen { ", chosen" } else { "" };
    match summary.value {
        Some(value) => {
            format!(
                "Ballot {ballot}: Proposer {proposer} proposes {}{chosen}",
                params.value_name(value)
            )
        }
        None => format!("Ballot {ballot}: Proposer {proposer} sends prepare"),
    }
}

/// Returns the CSS class for the color of the proposer that originated the value. Class 0 is for
/// no value, or one that no proposer originated.
fn color_class(value: Option<Value>) -> String {
    let proposer = value.and_then(Value::proposer).unwrap_or_default();
    format!("paxos-value-{proposer}")
}

/// The contents of a table cell.
#[derive(Debug, PartialEq, Eq)]
struct Cell {
    /// The cell's `data-cell` attribute, which selects its style.
    kind: &'static str,
    /// A decoration before the text, which screen readers skip.
    symbol: &'static str,
    text: String,
}

impl Cell {
    fn new(kind: &'static str, symbol: &'static str, text: impl Into<String>) -> Self {
        let text = text.into();
        Self { kind, symbol, text }
    }
}

/// Returns the cell for an acceptor's response to the prepare.
fn prepare_cell(params: &Params, responses: &AcceptorResponses, _value: Option<Value>) -> Cell {
    match responses.prepare {
        None => Cell::new("empty", "", ""),
        Some(Err(Rejected)) => Cell::new("rejected", "✕", "rejected"),
        Some(Ok(None)) => Cell::new("promised", "○", "promised"),
        Some(Ok(Some(proposal))) => {
            let text = format!("had {} {}", proposal.ballot, params.value_name(proposal.value));
            Cell::new("reported", "○", text)
        }
    }
}

/// Returns the cell for an acceptor's response to the accept request.
fn accept_cell(params: &Params, responses: &AcceptorResponses, value: Option<Value>) -> Cell {
    match responses.accept {
        None => Cell::new("empty", "", ""),
        Some(Err(Rejected)) => Cell::new("rejected", "✕", "rejected"),
        Some(Ok(())) => {
            let text = value.map_or("accepted", |value| params.value_name(value));
            Cell::new("accepted", "●", text)
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::paxos::{LAB, Paxos};
    use hb_sim::protocol::Cluster;
    use hb_sim::{History, Run};

    #[test]
    fn shows_reported_and_proposed_values() {
        let run = Run::scenario(&LAB, "competing-values").unwrap();
        let history: History<Cluster<Paxos>> = History::simulate(&run);
        let params = history.start().protocol().params().clone();
        let summaries = ballot_summaries(&params, history.entries());

        let titles: Vec<String> = summaries.iter().map(|summary| title(&params, summary)).collect();
        assert_eq!(
            titles,
            [
                "Ballot 1: Proposer 1 proposes gold",
                "Ballot 2: Proposer 2 proposes blue, chosen",
                "Ballot 3: Proposer 1 proposes blue, chosen",
            ]
        );

        let cells = summaries[2].responses.iter();
        let cells: Vec<String> =
            cells.map(|responses| prepare_cell(&params, responses, None).text).collect();
        assert_eq!(cells, ["had 1 gold", "had 2 blue", ""]);
    }
}
