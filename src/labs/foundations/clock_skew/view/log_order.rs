//! Draws writes in true order (top) and log order (bottom). Crossing lines mark misordered pairs.

use std::collections::BTreeSet;
use std::sync::Arc;

use leptos::prelude::*;

use super::{Log, order_name};
use crate::clock_skew::{LogEntry, analysis};
use hb_components::draw::frame::{Bounds, Frame, Framed};
use hb_components::draw::overlay::view_box;
use hb_components::draw::shape::svg;
use hb_sim::cast;

/// The number of most recent writes to show.
const MAX_WRITES: usize = 12;
/// The height of the figure.
const HEIGHT: f64 = 150.0;
/// The y coordinate of the writes in true order.
const TRUE_ROW_Y: f64 = 44.0;
/// The y coordinate of the writes in log order.
const LOG_ROW_Y: f64 = 112.0;

/// The writes in true order, with the log position of each.
struct WritePositions {
    writes: Vec<Arc<LogEntry>>,
    log_indices: Vec<usize>,
    /// The IDs of each misordered pair of writes.
    misordered: BTreeSet<(u32, u32)>,
}

impl WritePositions {
    /// Reads the most recent writes from the log.
    fn from_log(log: Log) -> Self {
        let order = log.order.get();
        let mut writes: Vec<_> = log.entries.with(|entries| {
            entries.iter().filter(|entry| entry.operation.is_write()).cloned().collect()
        });
        writes.sort_by_key(|entry: &Arc<LogEntry>| entry.started_at);
        let writes = writes.split_off(writes.len().saturating_sub(MAX_WRITES));

        // Keys are unique, so a write's position in the log is the number of lower keys.
        let log_index = |write: &Arc<LogEntry>| {
            writes.iter().filter(|other| other.key_by(order) < write.key_by(order)).count()
        };
        let log_indices = writes.iter().map(log_index).collect();
        let misordered = analysis::misordered_pairs(&writes, order)
            .into_iter()
            .map(|pair| (pair.first, pair.second))
            .collect();

        Self { writes, log_indices, misordered }
    }

    fn is_misordered(&self, id: u32) -> bool {
        self.misordered.iter().any(|(first, second)| *first == id || *second == id)
    }

    /// Returns the figure's accessible description.
    fn describe(&self) -> String {
        if self.writes.is_empty() {
            return "No writes yet.".to_owned();
        }

        let mut writes: Vec<_> = self.writes.iter().zip(&self.log_indices).collect();
        let true_order: Vec<_> =
            writes.iter().map(|(write, _)| write.operation.value().to_string()).collect();

        writes.sort_by_key(|(_, index)| **index);
        let log_order: Vec<_> =
            writes.iter().map(|(write, _)| write.operation.value().to_string()).collect();

        format!(
            "True write order: {}. Log order: {}. Misordered pairs: {}.",
            true_order.join(", "),
            log_order.join(", "),
            self.misordered.len()
        )
    }
}

/// A figure comparing true order with log order.
#[component]
pub fn LogOrder(log: Log) -> impl IntoView {
    let frame = Frame::new(HEIGHT);
    let order = move || format!("log order, by {}", order_name(log.order.get()));
    let true_label_y = move || frame.get().y(TRUE_ROW_Y) - 24.0;
    let log_label_y = move || frame.get().y(LOG_ROW_Y) + 32.0;

    view! {
        <Framed frame>
            <svg
                translate="no"
                class="log-order"
                role="img"
                aria-label=move || WritePositions::from_log(log).describe()
                viewBox=view_box(frame.size())
            >
                <text class="tick-label" x="4" y=true_label_y>
                    "true order"
                </text>
                {move || lines(&WritePositions::from_log(log), frame.get())}
                <text class="tick-label" x="4" y=log_label_y>
                    {order}
                </text>
            </svg>
        </Framed>
        <p class="panel-text">{move || summary(&WritePositions::from_log(log))}</p>
    }
}

/// Says how many pairs of writes are out of order.
fn summary(positions: &WritePositions) -> String {
    match positions.misordered.len() {
        0 if positions.writes.is_empty() => "No writes yet.".to_owned(),
        0 if positions.writes.len() == 1 => "A single write can’t be out of order.".to_owned(),
        0 => "The writes are in order. Receipts are not shown.".to_owned(),
        1 => "One pair of writes is out of order.".to_owned(),
        pairs => format!("{pairs} pairs of writes are out of order."),
    }
}

/// Draws each write in both rows, with a line between its two positions.
fn lines(positions: &WritePositions, bounds: Bounds) -> impl IntoView + use<> {
    let count = cast::<u32>(positions.writes.len()).max(1);
    let gap = bounds.width / f64::from(count);
    let true_y = bounds.y(TRUE_ROW_Y);
    let log_y = bounds.y(LOG_ROW_Y);
    let x = move |index: usize| gap * (index as f64 + 0.5);

    positions
        .writes
        .iter()
        .zip(positions.log_indices.iter().copied())
        .enumerate()
        .map(|(index, (write, log_index))| {
            let class = if positions.is_misordered(write.id) { "link wrong" } else { "link" };
            let value = write.operation.value().to_string();

            svg! {
                <g class={format!("lane-{}", super::lane_color(write.machine))}>
                    <line
                        class=class
                        x1={format!("{:.1}", x(index))}
                        y1=true_y
                        x2={format!("{:.1}", x(log_index))}
                        y2=log_y
                    />
                    {dot(x(index), true_y, value.clone())}
                    {dot(x(log_index), log_y, value)}
                </g>
            }
        })
        .collect_view()
}

/// Draws a write as a circle around its value.
fn dot(x: f64, y: f64, value: String) -> impl IntoView {
    let x = format!("{x:.1}");
    svg! {
        <circle class="event" cx={x.clone()} cy=y r="11" />
        <text class="event-label" x=x y={y + 4.5} text-anchor="middle">{value}</text>
    }
}
