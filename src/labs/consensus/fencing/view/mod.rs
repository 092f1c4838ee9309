//! Visualizations for the `fencing` lab: its scene, and the standard protocol views.

use hb_components::diagrams::{self, cluster};
use hb_components::player::playback::Player;
use hb_sim::protocol::Cluster;
use leptos::prelude::*;

use crate::fencing::{Fencing, scene};

/// Renders the lab with the given run.
#[must_use]
pub fn view(run: &str, caption: AnyView) -> AnyView {
    let player = Player::<Cluster<Fencing>>::open(run);
    let scene = diagrams::scene::visualization(player, "Deposits", scene::draw, scene::stats);
    cluster::view_with(player, caption, [scene])
}
