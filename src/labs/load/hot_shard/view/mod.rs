//! The `hot-shard` lab's views: its scene, and the shared service views.

use hb_components::diagrams;
use hb_components::layout::shell::Shell;
use hb_components::player::playback::Player;
use leptos::prelude::*;

use super::{HotShard, scene};
use hb_service_lab::ServiceWorld;
use hb_service_views::{ChartSpec, ServiceViews, chart};

const CHARTS: &[ChartSpec] = &[chart::THROUGHPUT, chart::LATENCY, chart::QUEUE];

/// Renders the lab with `run` loaded.
#[must_use]
pub fn view(run: &str, caption: AnyView) -> AnyView {
    let player = Player::<ServiceWorld<HotShard>>::open(run);
    let playback = player.playback;
    let views = ServiceViews::new(player);

    let visualizations = vec![
        diagrams::scene::visualization(player, "Shards", scene::draw, scene::stats),
        views.charts("charts", "Throughput and latency", CHARTS),
        views.system(CHARTS),
        views.trace(),
    ];
    view! { <Shell playback caption visualizations /> }.into_any()
}
