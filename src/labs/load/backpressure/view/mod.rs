//! The lab's visualizations.

mod curve;

use hb_components::diagrams;
use hb_components::layout::shell::Shell;
use hb_components::player::playback::Player;
use hb_components::widgets::visualizations::Visualization;
use hb_service_sim::Scope;
use leptos::prelude::*;

use super::world::served_in_time;
use super::{Backpressure, scene};
use hb_service_views::{ChartSpec, Series, ServiceViews, Tone, Unit, chart};

const IN_TIME: Series = Series::new("within 1 s", Tone::Good, |recording, interval| {
    let stats = recording.report.stats(Scope::Overall, interval)?;
    Some(stats.rate(served_in_time(stats)))
});
const THROUGHPUT: ChartSpec =
    ChartSpec::new("Throughput", Unit::Rate, &[IN_TIME, chart::OFFERED, chart::FAILED]);

/// Opens the lab with a run.
#[must_use]
pub fn view(run: &str, caption: AnyView) -> AnyView {
    let player = Player::<Backpressure>::open(run);
    let playback = player.playback;
    let views = ServiceViews::new(player);

    let visualizations = vec![
        diagrams::scene::visualization(player, "Requests", scene::draw, scene::stats),
        views.system(&[THROUGHPUT, chart::LATENCY, chart::QUEUE]),
        Visualization::new("curve", "Latency vs. load", move || curve::curve(player)),
        views.charts("queue", "Charts", &[THROUGHPUT, chart::QUEUE, chart::LATENCY]),
        views.trace(),
    ];
    view! { <Shell playback caption visualizations /> }.into_any()
}
