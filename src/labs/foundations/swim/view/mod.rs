//! Visualizations for the `swim` lab: the scene, the messages in flight, and every member's list.

mod lists;

use leptos::prelude::*;

use super::{Swim, scene};
use hb_components::diagrams::cluster;
use hb_components::diagrams::scene::visualization;
use hb_components::layout::shell::GuideFooter;
use hb_components::player::playback::Player;
use hb_components::widgets::visualizations::Visualization;
use hb_sim::protocol::Cluster;

/// Renders the lab, opened with `run`.
#[must_use]
pub fn view(run: &str, caption: AnyView) -> AnyView {
    let player = Player::<Cluster<Swim>>::open(run);
    provide_context(GuideFooter(Callback::new(|()| {
        view! {
            <p class="lab-caption">
                "To see how gossip scales to thousands of nodes, open "
                <a href="lab/gossip/">"Gossip protocols"</a> "."
            </p>
        }
        .into_any()
    })));

    let [nodes, timeline] = cluster::default_visualizations(player);
    let visualizations = vec![
        visualization(player, "Probes", scene::draw, scene::stats),
        nodes.with_legend(legend).with_companion("lists"),
        Visualization::new("lists", "Member lists", move || lists::view(player))
            .with_nodes()
            .with_companion("nodes"),
        timeline,
    ];
    cluster::view_custom(player, caption, visualizations)
}

/// Renders the standard legend, plus the notation for piggybacked updates.
fn legend() -> AnyView {
    view! {
        {cluster::legend()}
        <ul>
            <li>
                <b>"ping D?"</b>
                " A ping with a piggybacked update: D is suspect (?), alive (✓), or dead (✗)."
            </li>
        </ul>
    }
    .into_any()
}
