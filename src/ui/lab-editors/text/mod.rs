//! Visualizations for the `crdt` lab: the scene, the editable phones, and a step-by-step history.

mod editor;
mod phones;
mod steps;

use leptos::prelude::*;

use super::{Crdt, scene};
use hb_components::diagrams;
use hb_components::layout::shell::Shell;
use hb_components::player::playback::Player;
use hb_components::widgets::visualizations::Visualization;

/// Renders the lab, opened with `run`.
#[must_use]
pub fn view(run: &str, caption: AnyView) -> AnyView {
    let player = Player::<Crdt>::open(run);
    // The legend takes no arguments, so it reads the player from context.
    provide_context(player);
    let visualizations = vec![
        diagrams::scene::visualization(player, "Phones", scene::draw, scene::stats),
        Visualization::new("replicas", "Editor", move || phones::view(player))
            .with_legend(phones::legend)
            .with_companion("steps"),
        Visualization::new("steps", "Step by step", move || steps::view(player)),
    ];
    view! { <Shell playback=player.playback caption visualizations /> }.into_any()
}
