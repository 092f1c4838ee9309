//! The `lsm-tree` lab's view.

use leptos::prelude::*;

use super::{LsmTree, scene};
use hb_components::diagrams;
use hb_components::layout::shell::Shell;
use hb_components::player::playback::Player;

/// Renders the lab with the given run.
#[must_use]
pub fn view(run: &str, caption: AnyView) -> AnyView {
    let player = Player::<LsmTree>::open(run);
    let visualizations = vec![
        diagrams::scene::visualization(player, "Files", scene::draw, scene::stats)
            .with_hint("Select the user, the memory, or the disk to change what it does."),
    ];
    view! { <Shell playback=player.playback caption visualizations /> }.into_any()
}
