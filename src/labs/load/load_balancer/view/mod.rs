//! The `load-balancer` lab's views.

mod staleness;

use hb_components::diagrams;
use hb_components::layout::shell::Shell;
use hb_components::player::playback::Player;
use hb_components::widgets::visualizations::Visualization;
use leptos::prelude::*;

use super::{LoadBalancer, scene};
use hb_service_lab::ServiceWorld;
use hb_service_views::{ServiceViews, chart};

/// Renders the lab with `run` loaded.
#[must_use]
pub fn view(run: &str, caption: AnyView) -> AnyView {
    let player = Player::<ServiceWorld<LoadBalancer>>::open(run);
    let playback = player.playback;
    let views = ServiceViews::new(player);

    let visualizations = vec![
        diagrams::scene::visualization(player, "Server pools", scene::draw, scene::stats),
        views.system(&[chart::LATENCY, chart::QUEUE, chart::ERRORS]),
        Visualization::new("staleness", "Stale load reports", move || staleness::view(playback))
            .unmount_when_hidden(),
        views.trace(),
    ];
    view! { <Shell playback caption visualizations /> }.into_any()
}
