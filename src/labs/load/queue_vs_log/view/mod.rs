//! The lab's visualizations.

mod partitions;

use hb_components::diagrams::scene::visualization;
use hb_components::draw::frame::Bounds;
use hb_components::draw::scale::{Scale, TimeScale};
use hb_components::layout::shell::Shell;
use hb_components::player::playback::Player;
use hb_components::widgets::visualizations::Visualization;
use hb_sim::Micros;
use leptos::prelude::*;

use super::world::DURATION;
use super::{QueueVsLog, scene};
use hb_service_views::{ServiceViews, chart, panel};

/// The room for the time axis under a chart, in SVG units.
const AXIS_HEIGHT: f64 = 24.0;

/// Opens the lab with a run.
#[must_use]
pub fn view(run: &str, caption: AnyView) -> AnyView {
    let player = Player::<QueueVsLog>::open(run);
    let playback = player.playback;
    let views = ServiceViews::new(player);

    // The partitions are redrawn once per simulated second.
    let now = Memo::new(move |_| Micros::from_secs(playback.at().min(DURATION).0 / 1_000_000));
    // The scene already shows every delivery, so the chart doesn't link to traces.
    let backlog = move || {
        panel(vec![
            views.design_picker(),
            views.diagram(),
            chart::charts(views.source, &[chart::QUEUE], None),
        ])
    };

    let visualizations = vec![
        visualization(player, "Messages", scene::draw, scene::stats),
        Visualization::new("partitions", "Partition assignment", move || {
            partitions::partitions(player, now)
        }),
        Visualization::new("backlog", "Backlog", backlog).with_nodes().unmount_when_hidden(),
    ];
    view! { <Shell playback caption visualizations /> }.into_any()
}

/// Maps the whole run to the width of a chart, leaving room for row names on the left.
fn time_scale(bounds: Bounds) -> TimeScale {
    Scale::linear((Micros::ZERO, DURATION), (36.0, bounds.width - 18.0)).clamped()
}

/// Returns the class that colors a worker's boxes.
fn color(index: usize) -> &'static str {
    const CLASSES: [&str; 4] = [
        "queue-vs-log-box",
        "queue-vs-log-box queue-vs-log-second",
        "queue-vs-log-box queue-vs-log-third",
        "queue-vs-log-box queue-vs-log-fourth",
    ];
    CLASSES[index % CLASSES.len()]
}
