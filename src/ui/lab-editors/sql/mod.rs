//! The isolation lab's statements, which the reader interleaves and edits.

mod editor;
mod statements;
mod versions;

use hb_components::player::playback::Player;
use hb_components::reactive::shared::Shared;
use hb_labs::isolation::Isolation;
use leptos::prelude::*;

use self::statements::Statements;
use crate::snapshot::{WorldSnapshot, current_snapshot};
use crate::{Host, Pane};

/// The world at the cursor.
type Current = Memo<Shared<WorldSnapshot<Isolation>>>;

/// Returns the `statements` pane.
pub fn open(host: Host) -> Vec<Pane> {
    let Host { playback, placement, .. } = host;
    let current = current_snapshot(Player::<Isolation>::new(playback));
    let render = move || view! { <Statements playback placement current /> }.into_any();
    vec![Pane::new("statements", render)]
}
