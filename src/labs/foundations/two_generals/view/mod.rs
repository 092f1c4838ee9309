//! Visualizations for the `two-generals` lab: its scene, and the standard protocol views.

use hb_components::diagrams::{self, cluster};
use hb_components::player::playback::Player;
use leptos::prelude::*;

use super::scene;

/// Renders the lab, starting with `run`.
#[must_use]
pub fn view(run: &str, caption: AnyView) -> AnyView {
    let player = Player::open(run);
    let scene = diagrams::scene::visualization(player, "Generals", scene::draw, scene::stats);
    cluster::view_with(player, caption, [scene])
}
