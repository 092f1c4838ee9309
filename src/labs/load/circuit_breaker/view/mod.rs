//! The `circuit-breaker` lab's views.

mod timeline;

use hb_components::diagrams;
use hb_components::layout::shell::Shell;
use hb_components::player::playback::Player;
use hb_components::widgets::visualizations::Visualization;
use leptos::prelude::*;

use super::scene;
use super::world::Store;
use hb_service_views::{ServiceViews, chart};

/// Renders the lab with `run` loaded.
#[must_use]
pub fn view(run: &str, caption: AnyView) -> AnyView {
    let player = Player::<Store>::open(run);
    let views = ServiceViews::new(player);

    let visualizations = vec![
        diagrams::scene::visualization(player, "Services", scene::draw, scene::stats),
        Visualization::new("timeline", "Timeline", move || timeline::view(player)),
        views.system(&[chart::THROUGHPUT, chart::LATENCY, chart::QUEUE]),
        views.trace(),
    ];
    view! { <Shell playback=player.playback caption visualizations /> }.into_any()
}
