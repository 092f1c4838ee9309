//! Plot of hashes compared against differing keys, showing the expected value for scattered keys, a
//! flat hash list, and the current run.

use leptos::prelude::*;

use crate::merkle_sync::MerkleSync;
use crate::merkle_sync::world::{format_hashes, format_keys};
use hb_components::diagrams::svg_figure::SvgFigure;
use hb_components::draw::chart::Chart;
use hb_components::draw::drawing::{circle, label, path, rectangle};
use hb_components::draw::frame::{Bounds, Frame};
use hb_components::draw::scale::Scale;
use hb_components::player::playback::Player;
use hb_components::player::snapshot::current_snapshot;
use hb_sim::prose::format_thousands;

/// The margin above the plot, in pixels, which holds the legend.
const TOP: f64 = 28.0;
/// The margin to the left of the plot, in pixels, which holds the y-axis labels.
const LEFT: f64 = 44.0;
/// The difference counts at which the formula is evaluated.
const POINTS: [u32; 20] =
    [0, 1, 3, 5, 10, 15, 20, 30, 45, 70, 100, 150, 200, 300, 400, 500, 650, 800, 900, 1_024];

/// Renders the cost curve.
pub(super) fn view(player: Player<MerkleSync>) -> AnyView {
    let frame = Frame::new(265.0);
    let snapshot = current_snapshot(player);
    let keys = Memo::new(move |_| snapshot.with(|snapshot| snapshot.world.params().keys));

    let description = move || snapshot.with(|snapshot| describe(&snapshot.world));
    let background = move || axes(chart(frame.get(), keys.get()), keys.get());
    let data =
        move || snapshot.with(|snapshot| draw(chart(frame.get(), keys.get()), &snapshot.world));

    view! {
        <SvgFigure class="merkle-sync" frame label=description>
            {background}
            {data}
        </SvgFigure>
    }
    .into_any()
}

/// Creates the scales. A full tree has fewer than twice as many hashes as keys.
fn chart(bounds: Bounds, keys: u32) -> Chart<u32> {
    Chart {
        x: Scale::log_with_zero((1, keys), (LEFT, bounds.width - 20.0), 30.0),
        y: Scale::linear((0.0, 2.0 * f64::from(keys)), (bounds.height - 39.0, TOP)),
    }
}

/// Draws the axes, the legend, and the region where a flat list is cheaper.
fn axes(chart: Chart<u32>, keys: u32) -> Vec<AnyView> {
    let note = |at, text| label("merkle-sync-note", at, "start", text);
    let flat_list_y = chart.y.map(keys.into());

    let x_ticks = [0, 1, 10, 100].into_iter().filter(|tick| *tick < keys).chain([keys]);
    let x_ticks = x_ticks.map(|tick| (tick, format_thousands(tick.into())));
    let y_ticks =
        [0, keys, 2 * keys].map(|hashes| (f64::from(hashes), format_thousands(hashes.into())));

    vec![
        path("merkle-sync-costlier", rectangle((LEFT, TOP), (chart.x.end(), flat_list_y))),
        chart.y_axis().tick_labels(y_ticks).title("hashes compared").render(),
        chart.x_axis().tick_labels(x_ticks).title("differing keys").render(),
        note((LEFT + 6.0, flat_list_y - 7.0), "costlier than a flat hash list"),
        path("merkle-sync-formula", "M168 10h24".to_owned()),
        note((198.0, 14.0), "mean for scattered keys"),
    ]
}

/// Draws the expected cost as a line, and the current run as a labeled point.
fn draw(chart: Chart<u32>, world: &MerkleSync) -> Vec<AnyView> {
    let params = world.params();
    let expected = POINTS
        .map(|differences| differences.min(params.keys))
        .map(|differences| (differences, params.expected_hashes(differences)));

    let (x, y) = chart.point(params.differences, world.hashes_compared().into());
    let text = format_thousands(world.hashes_compared().into());
    let (offset, anchor) = if x < LEFT + 20.0 { (6.0, "start") } else { (-7.0, "end") };

    vec![
        path("merkle-sync-formula", chart.line(expected)),
        path("merkle-sync-differs", circle((x, y), 5.0)),
        label("merkle-sync-value", (x + offset, (y - 7.0).max(TOP + 13.0)), anchor, text),
    ]
}

/// Describes the plot for screen readers.
fn describe(world: &MerkleSync) -> String {
    let params = world.params();
    format!(
        "{} compared to find differences in {}. \
         The mean for scattered keys is {:.0}; a flat list has {}.",
        format_hashes(world.hashes_compared()),
        format_keys(params.differences),
        params.expected_hashes(params.differences),
        format_thousands(params.keys.into())
    )
}
