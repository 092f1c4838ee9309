//! Visualizations for the `merkle-sync` lab: the scene, and the cost by number of differences.

mod curve;

use leptos::prelude::*;

use super::{MerkleSync, scene};
use hb_components::diagrams;
use hb_components::layout::shell::Shell;
use hb_components::player::playback::Player;
use hb_components::widgets::visualizations::Visualization;

/// Renders the lab with the given run.
#[must_use]
pub fn view(run: &str, caption: AnyView) -> AnyView {
    let player = Player::<MerkleSync>::open(run);
    let visualizations = vec![
        diagrams::scene::visualization(player, "Trees", scene::draw, scene::stats)
            .with_hint("Select a replica or the tree to change it."),
        Visualization::new("curve", "Cost curve", move || curve::view(player)),
    ];
    view! { <Shell playback=player.playback caption visualizations /> }.into_any()
}
