//! The `cache` lab's views: its scene, the shared service views, and a policy comparison.

mod comparison;

use hb_components::diagrams;
use hb_components::layout::shell::Shell;
use hb_components::player::playback::Player;
use hb_components::widgets::visualizations::Visualization;
use hb_service_sim::Scope;
use leptos::prelude::*;

use super::world::{CACHE, DATABASE, hit_ratio};
use super::{Caching, LAB, scene};
use hb_service_lab::ServiceWorld;
use hb_service_views::{ChartSpec, Series, ServiceViews, Tone, Unit, chart};

const QUERIES: ChartSpec = ChartSpec::new(
    "Database load",
    Unit::Count,
    &[
        Series::new("peak queries", Tone::Primary, |recording, index| {
            Some(recording.report.stats(DATABASE, index)?.in_flight.peak as f64)
        }),
        Series::new("connections", Tone::Limit, |recording, _| {
            Some(recording.setup.design.databases.first()?.connections.into())
        }),
    ],
);
const REQUESTS: ChartSpec = ChartSpec::new(
    "Requests",
    Unit::Percent,
    &[
        Series::new("hit ratio", Tone::Good, |recording, index| {
            hit_ratio(recording.report.stats(CACHE, index)?)
        }),
        Series::new("failed", Tone::Bad, |recording, index| {
            recording.report.stats(Scope::Overall, index)?.error_rate()
        }),
    ],
);
const CHARTS: &[ChartSpec] = &[QUERIES, REQUESTS, chart::LATENCY];

/// Renders the lab with `run` loaded.
#[must_use]
pub fn view(run: &str, caption: AnyView) -> AnyView {
    let player = Player::<ServiceWorld<Caching>>::open(run);
    let playback = player.playback;
    let views = ServiceViews::new(player);
    let comparison = comparison::Comparison::new();

    let visualizations = vec![
        diagrams::scene::visualization(player, "Cache", scene::draw, scene::stats),
        views.system(CHARTS),
        views.charts("load", "Database load", CHARTS),
        views.trace(),
        Visualization::new("policies", "Policy comparison", move || comparison.view())
            .with_summary(move || comparison.summary())
            .without_controls(LAB.key_parameters)
            .unmount_when_hidden(),
    ];
    view! { <Shell playback caption visualizations /> }.into_any()
}
