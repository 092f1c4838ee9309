//! Table comparing all schemes on the same keys.

use leptos::prelude::*;

use super::background_counter::BackgroundCounter;
use super::loads::format_ratio;
use super::snapshot::RingSnapshot;
use crate::hash_ring::outcome::{compared_schemes, moved};
use crate::hash_ring::params::{scheme_name, schemes};
use crate::hash_ring::{SchemeStats, Share, format_thousands};
use hb_components::reactive::shared::Shared;
use hb_components::widgets::data_table::DataTable;
use hb_theory::hashing::Scheme;

/// The headers of the table, in the order of the cells in [`scheme_row`].
const COLUMNS: &[&str] = &[
    "Scheme",
    "Moved by last change",
    "Max keys",
    "Variation",
    "Expected variation",
    "Max requests",
    "Time",
];

/// The comparison table and its progress indicator.
#[component]
pub fn Comparison(
    snapshot: Memo<Shared<RingSnapshot>>,
    counter: BackgroundCounter,
) -> impl IntoView {
    let summary_moves = Memo::new(move |_| snapshot.with(|snapshot| moves_in_summary(snapshot)));

    let rows = move || {
        let params = snapshot.with(|snapshot| snapshot.params);
        let times = counter.times.get();
        let moves = summary_moves.get();

        counter.stats.with(|stats| {
            let table_rows = schemes(params.slack).into_iter().map(|scheme| {
                let row = stats.rows.iter().find(|row| row.scheme == scheme).copied();
                let time = value_for(&times, scheme);
                let summary_share = value_for(&moves, scheme);
                scheme_row(scheme, row, time, scheme == params.scheme, summary_share)
            });
            table_rows.collect_view()
        })
    };

    view! {
        <Progress snapshot counter />
        <DataTable label="All schemes compared on the same keys" columns=COLUMNS>
            {rows}
        </DataTable>
    }
}

/// Returns the share of keys moved under each scheme that the summary names. The table reuses these
/// figures, since counting keys gives slightly different ones.
fn moves_in_summary(snapshot: &RingSnapshot) -> Vec<(Scheme, Share)> {
    let Some(event) = &snapshot.event else { return Vec::new() };
    let Some(before) = &snapshot.before else { return Vec::new() };

    let params = &snapshot.params;
    let moved_under = |scheme: Scheme| moved(params, event, before, &snapshot.ring, scheme);
    compared_schemes(params).into_iter().map(|scheme| (scheme, moved_under(scheme))).collect()
}

/// Returns the value listed for `scheme`, if any.
fn value_for<T: Copy>(values: &[(Scheme, T)], scheme: Scheme) -> Option<T> {
    values.iter().find(|(candidate, _)| *candidate == scheme).map(|(_, value)| *value)
}

/// Renders one scheme's row. `row` is `None` until the scheme has been counted.
fn scheme_row(
    scheme: Scheme,
    row: Option<SchemeStats>,
    time: Option<f64>,
    is_current: bool,
    summary_share: Option<Share>,
) -> impl IntoView {
    let cell = |text: Option<String>| text.unwrap_or_else(|| "…".to_owned());
    let moved = row.map(|row| match (summary_share, row.moved) {
        (Some(share), _) => share.to_string(),
        (None, Some(share)) => format_ratio(share),
        (None, None) => "–".to_owned(),
    });
    let theory = row.map(|row| row.expected_variation.map_or("–".to_owned(), format_ratio));

    view! {
        <tr aria-current=is_current.then_some("true") data-scheme=scheme_name(scheme)>
            <th scope="row">{scheme_name(scheme)}</th>
            <td>{cell(moved)}</td>
            <td>{cell(row.map(|row| format!("{:.2} × mean", row.keys.max_over_mean)))}</td>
            <td>{cell(row.map(|row| format_ratio(row.keys.variation)))}</td>
            <td>{cell(theory)}</td>
            <td>{cell(row.map(|row| format!("{:.2} × mean", row.requests.max_over_mean)))}</td>
            <td>{time.map_or("–".to_owned(), format_millis)}</td>
        </tr>
    }
}

fn format_millis(time: f64) -> String {
    if time < 10.0 { format!("{time:.1} ms") } else { format!("{time:.0} ms") }
}

/// The counting progress. It is always rendered, to avoid layout shift.
#[component]
fn Progress(snapshot: Memo<Shared<RingSnapshot>>, counter: BackgroundCounter) -> impl IntoView {
    let done = move || counter.progress.get() >= 1.0;
    let status = move || {
        let keys = snapshot.with(|snapshot| format_thousands(u64::from(snapshot.params.keys)));
        if done() {
            format!("Counted {keys} keys under five schemes.")
        } else {
            format!("Counting {keys} keys under five schemes…")
        }
    };
    let progress = move || format!("{:.3}", counter.progress.get());

    view! {
        <p class="ring-progress" data-done=move || done().to_string()>
            <span>{status}</span>
            " "
            <button
                type="button"
                class="needs-wasm"
                data-command="ring-time"
                title="Recounts the keys and reports how long each scheme takes on this machine."
                on:click=move |_| snapshot.with_untracked(|snapshot| counter.restart(snapshot))
            >
                "Benchmark"
            </button>
            " "
            <progress aria-label="Keys counted" max="1" value=progress></progress>
        </p>
    }
}
