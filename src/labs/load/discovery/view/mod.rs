//! The lab's visualizations.

mod requests;

use hb_components::diagrams;
use hb_components::layout::shell::Shell;
use hb_components::player::playback::Player;
use hb_components::widgets::visualizations::Visualization;
use leptos::prelude::*;

use super::{Discovery, scene};
use hb_service_views::{ChartSpec, ServiceViews, Unit, chart};

const LOST: ChartSpec = ChartSpec::new("Lost requests", Unit::Rate, &[chart::FAILED]);

/// Opens the lab with a run.
#[must_use]
pub fn view(run: &str, caption: AnyView) -> AnyView {
    let player = Player::<Discovery>::open(run);
    let playback = player.playback;
    let views = ServiceViews::new(player);

    let visualizations = vec![
        diagrams::scene::visualization(player, "Clients", scene::draw, scene::stats)
            .with_hint("Select a client or the instance that leaves to change what it does."),
        Visualization::new("requests", "Requests to Stock C", move || requests::requests(player)),
        views.system(&[LOST]),
        views.charts("errors", "Errors over time", &[LOST]),
        views.trace(),
    ];
    view! { <Shell playback caption visualizations /> }.into_any()
}
