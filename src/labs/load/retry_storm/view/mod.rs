//! The `retry-storm` lab's views: its scene, and the shared service views.

use hb_components::diagrams;
use hb_components::layout::shell::Shell;
use hb_components::player::playback::Player;
use leptos::prelude::*;

use super::world::backend;
use super::{RetryStorm, scene};
use hb_service_lab::ServiceWorld;
use hb_service_views::{ChartSpec, Series, ServiceViews, Tone, Unit, chart};

/// The requests per second that reach the service, including retries.
const ATTEMPTS: Series = Series::new("attempts", Tone::Primary, |recording, index| {
    Some(recording.report.stats(backend(recording), index)?.offered())
});
/// The chart that compares those attempts with the users' requests and their results.
const LOAD: ChartSpec =
    ChartSpec::new("Load", Unit::Rate, &[ATTEMPTS, chart::GOODPUT, chart::OFFERED, chart::FAILED]);

/// Renders the lab with `run` loaded.
#[must_use]
pub fn view(run: &str, caption: AnyView) -> AnyView {
    let player = Player::<ServiceWorld<RetryStorm>>::open(run);
    let playback = player.playback;
    let views = ServiceViews::new(player);
    let visualizations = vec![
        diagrams::scene::visualization(player, "Retries", scene::draw, scene::stats),
        views.system(&[LOAD, chart::LATENCY, chart::QUEUE]),
        views.charts("load", "Load", &[LOAD]),
        views.trace(),
    ];
    view! { <Shell playback caption visualizations /> }.into_any()
}
