//! Per-node load: a bar chart against the mean and the theoretical spread, and a table.

use leptos::prelude::*;

use super::background_counter::BackgroundCounter;
use super::snapshot::{RingSnapshot, clicked_node};
use crate::hash_ring::names::server_name;
use crate::hash_ring::scene::server_tone;
use crate::hash_ring::{KeyStats, NodeLoad, SchemeStats, Share, format_thousands};
use hb_components::draw::chart::Chart;
use hb_components::draw::drawing::{format_coord, label, path};
use hb_components::draw::frame::{Bounds, Frame, Framed};
use hb_components::draw::overlay::view_box;
use hb_components::draw::scale::{Numeric, Scale};
use hb_components::draw::shape::svg;
use hb_components::layout::figure::FullLabOnly;
use hb_components::player::playback::Playback;
use hb_components::reactive::shared::Shared;
use hb_components::widgets::data_table::DataTable;
use hb_sim::ActionTarget;
use hb_theory::hashing::Popularity;

/// The height of the chart, in pixels.
const HEIGHT: f64 = 210.0;

// The margins around the plot, in pixels.
const TOP: f64 = 14.0;
const BOTTOM: f64 = 24.0;
const LEFT: f64 = 44.0;
const RIGHT: f64 = 12.0;

/// The y-axis reaches at least this multiple of the mean, so that even loads look even.
const MIN_AXIS_MULTIPLE: f64 = 1.5;
/// The factor by which the y-axis is extended, to leave room above the tallest bar.
const HEADROOM: f64 = 1.05;
/// The width that a server's label needs, in pixels.
const LABEL_WIDTH: f64 = 30.0;

/// The headers of the table, in the order of the cells in [`load_row`].
const COLUMNS: &[&str] = &["Server", "Weight", "Keys", "× mean", "Requests", "Gained", "Lost"];

/// The bar chart of keys per node.
#[component]
pub fn LoadChart(
    playback: Playback,
    snapshot: Memo<Shared<RingSnapshot>>,
    counter: BackgroundCounter,
) -> impl IntoView {
    let frame = Frame::new(HEIGHT);
    let skewed =
        move || snapshot.with(|snapshot| snapshot.params.popularity != Popularity::Uniform);
    let description = move || counter.stats.with(|stats| describe_loads(stats));
    let on_click = move |event: leptos::ev::MouseEvent| {
        if let Some(id) = clicked_node(&event) {
            playback.toggle_selection(ActionTarget::Node(id));
        }
    };
    let bars = move || {
        let chart = counter.stats.with(|stats| LoadBars::new(stats, frame.get(), skewed()));
        chart.map(|chart| chart.view(playback.selection.get()))
    };

    view! {
        <Framed frame>
            <svg
                translate="no"
                class="ring-loads"
                role="img"
                aria-label=description
                on:click=on_click
                viewBox=view_box(frame.size())
            >
                {bars}
            </svg>
        </Framed>
        <FullLabOnly>
            <p class="panel-text">{description}</p>
        </FullLabOnly>
    }
}

/// The chart's data and scale.
struct LoadBars {
    loads: Vec<NodeLoad>,
    /// The mean number of keys per serving node.
    mean: f64,
    /// The mean share of requests per node.
    mean_requests: f64,
    /// The coefficient of variation that theory predicts, if it's known.
    expected: Option<f64>,
    /// Node indexes against multiples of the mean.
    chart: Chart<usize>,
    /// Whether key popularity is skewed, which adds a bar for each node's requests.
    skewed: bool,
}

impl LoadBars {
    /// Returns `None` if the run's scheme hasn't been counted yet or no node is serving.
    fn new(stats: &KeyStats, bounds: Bounds, skewed: bool) -> Option<Self> {
        let row = stats.rows.first()?;
        let serving = stats.loads.iter().filter(|load| load.node.is_serving()).count();
        if serving == 0 {
            return None;
        }

        let mean_requests = 1.0 / serving as f64;
        let heights = stats.loads.iter().map(|load| {
            let keys = load.keys as f64 / row.keys.mean;
            if skewed { keys.max(load.requests / mean_requests) } else { keys }
        });
        let axis_max = heights.fold(MIN_AXIS_MULTIPLE, f64::max) * HEADROOM;
        let chart = Chart {
            x: Scale::linear((0, stats.loads.len()), (LEFT, bounds.width - RIGHT)),
            y: Scale::linear((0.0, axis_max), (bounds.height - BOTTOM, TOP)),
        };

        Some(Self {
            loads: stats.loads.clone(),
            mean: row.keys.mean,
            mean_requests,
            expected: row.expected_variation,
            chart,
            skewed,
        })
    }

    fn view(self, selection: ActionTarget) -> impl IntoView + use<> {
        let slot = self.chart.x.distance(1);
        let label_every = (LABEL_WIDTH / slot).ceil().max(1.0);
        let bars = self.loads.iter().enumerate().map(|(index, load)| {
            let labeled = index as f64 % label_every == 0.0;
            self.bar(selection, load, self.chart.x.map(index), labeled)
        });
        let bars = bars.collect_view();

        view! {
            {self.theory_band()}
            {self.chart.y_axis().ticks(24.0, |multiple| format!("{multiple:.1}×")).render()}
            {bars}
            {self.mean_line()}
        }
    }

    /// Draws one node's bars in the slot that starts at `x`.
    fn bar(
        &self,
        selection: ActionTarget,
        load: &NodeLoad,
        x: f64,
        labeled: bool,
    ) -> impl IntoView + use<> {
        let id = load.node.id;
        let slot = self.chart.x.distance(1);
        let bottom = self.chart.y.start();
        let gap = if slot > 6.0 { 2.0 } else { 0.0 };
        let width = if self.skewed { (slot - gap) / 2.0 } else { slot - gap };

        let rectangle = |class: &'static str, left: f64, multiple_of_mean: f64| {
            let top = self.chart.y.map(multiple_of_mean);
            svg! {
                <rect
                    class=class
                    x={format_coord(left)}
                    width={format_coord(width)}
                    y={format_coord(top)}
                    height={format_coord(bottom - top)}
                />
            }
        };
        let keys = rectangle("ring-bar-keys", x, load.keys as f64 / self.mean);
        let requests = self
            .skewed
            .then(|| rectangle("ring-bar-requests", x + width, load.requests / self.mean_requests));

        let name = labeled.then(|| {
            let state = if load.node.up { "" } else { " ✗" };
            let center = format_coord(x + slot / 2.0);
            svg! {
                <text class="tick-label" x=center y={bottom + 15.0} text-anchor="middle">
                    {format!("{}{state}", server_name(id))}
                </text>
            }
        });
        let title = format!(
            "{}: {} keys, {} of requests",
            server_name(id),
            load.keys,
            format_percent(load.requests)
        );

        let class = if selection == ActionTarget::Node(id) { "ring-bar lit" } else { "ring-bar" };
        svg! {
            <g class=class data-color={server_tone(id).id()} data-node=id>
                <title>{title}</title>
                <rect
                    class="ring-bar-hit-area"
                    x={format_coord(x)}
                    width={format_coord(slot)}
                    y=TOP
                    height={bottom - TOP}
                />
                {keys}
                {requests}
                {name}
            </g>
        }
    }

    fn mean_line(&self) -> impl IntoView + use<> {
        let text = format!("― mean: {} keys", format_rounded(self.mean));
        (
            path("ring-mean", self.chart.horizontal_line(1.0)),
            label("tick-label", (self.chart.x.end(), TOP - 3.0), "end", text),
        )
    }

    /// Draws a band one theoretical standard deviation either side of the mean.
    fn theory_band(&self) -> Option<impl IntoView + use<>> {
        let expected = self.expected?;
        let low = (1.0 - expected).max(0.0);
        let high = 1.0 + expected;

        let chart = &self.chart;
        let band = chart.area(&[(0, low, high), (chart.x.max(), low, high)]);
        let edges = chart.horizontal_line(low) + &chart.horizontal_line(high);
        let text = format!("┄ theory: ±{}", format_percent(expected));
        Some((
            path("ring-band", band),
            path("ring-theory", edges),
            label("tick-label", (LEFT + 4.0, TOP - 3.0), "start", text),
        ))
    }
}

/// Returns a text description of the chart.
fn describe_loads(stats: &KeyStats) -> String {
    let Some(row) = stats.rows.first() else {
        return "Counting keys…".to_owned();
    };
    let most_loaded = stats.loads.iter().max_by_key(|load| load.keys);
    let Some(most_loaded) = most_loaded.filter(|load| load.keys > 0) else {
        return "No server is serving keys.".to_owned();
    };

    format!(
        "Server {} holds the most keys: {}, or {:.2} times the mean of {}. \
         The standard deviation is {} of the mean{}.",
        server_name(most_loaded.node.id),
        format_thousands(most_loaded.keys),
        row.keys.max_over_mean,
        format_rounded(row.keys.mean),
        format_ratio(row.keys.variation),
        theory_clause(row)
    )
}

/// Describes the node with the most requests, which matters when key popularity is skewed.
/// Returns `None` if no node gets any.
pub fn describe_hottest(stats: &KeyStats) -> Option<String> {
    let loads = stats.loads.iter().filter(|load| load.requests > 0.0);
    let load = loads.max_by(|left, right| left.requests.total_cmp(&right.requests))?;
    let share = format_ratio(load.requests);
    Some(format!(
        "Server {} is the hottest, with {share} of all requests.",
        server_name(load.node.id)
    ))
}

fn theory_clause(row: &SchemeStats) -> String {
    row.expected_variation.map_or_else(String::new, |expected| {
        format!("; theory predicts {}", format_ratio(expected))
    })
}

/// Formats a mean as a whole number of keys.
fn format_rounded(mean: f64) -> String {
    format_thousands(u64::from_f64(mean))
}

/// Formats a share from 0 to 1 as a percentage with only significant digits.
fn format_percent(share: f64) -> String {
    #[expect(
        clippy::cast_possible_truncation,
        clippy::cast_sign_loss,
        reason = "a share is from 0 to 1"
    )]
    let millionths = (share * 1e6).round() as u128;
    Share::from_ratio(millionths, 1_000_000).to_string()
}

/// Formats a ratio, which may exceed 1, as a percentage.
pub fn format_ratio(ratio: f64) -> String {
    format!("{:.1}%", ratio * 100.0)
}

/// A table of the chart's data.
#[component]
pub fn LoadTable(counter: BackgroundCounter) -> impl IntoView {
    let rows = move || {
        counter.stats.with(|stats| {
            let mean = stats.rows.first().map(|row| row.keys.mean).filter(|mean| *mean > 0.0);
            stats.loads.iter().map(|load| load_row(load, mean)).collect_view()
        })
    };

    view! {
        <DataTable label="Keys and requests by server" columns=COLUMNS>
            {rows}
        </DataTable>
    }
}

/// Renders one node's row. `mean` is the keys per serving node, or `None` if no node has any.
fn load_row(load: &NodeLoad, mean: Option<f64>) -> impl IntoView + use<> {
    let state = if load.node.up { "" } else { " (failed)" };
    let ratio =
        mean.map_or_else(|| "–".to_owned(), |mean| format!("{:.2}", load.keys as f64 / mean));

    view! {
        <tr>
            <th scope="row">{format!("{}{state}", server_name(load.node.id))}</th>
            <td>{format!("{}%", load.node.weight)}</td>
            <td>{format_thousands(load.keys)}</td>
            <td>{ratio}</td>
            <td>{format_percent(load.requests)}</td>
            <td>{format_thousands(load.gained)}</td>
            <td>{format_thousands(load.lost)}</td>
        </tr>
    }
}
