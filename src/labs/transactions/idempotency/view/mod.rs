//! Visualizations for the `idempotency` lab: its scene, and the standard protocol views.

use hb_components::diagrams::{self, cluster};
use hb_components::player::playback::Player;
use hb_sim::protocol::Cluster;
use leptos::prelude::*;

use super::{Payments, scene};

/// Renders the lab with `run` loaded.
#[must_use]
pub fn view(run: &str, caption: AnyView) -> AnyView {
    let player = Player::<Cluster<Payments>>::open(run);
    let scene = diagrams::scene::visualization(player, "Payment", scene::draw, scene::stats);
    cluster::view_with(player, caption, [scene])
}
