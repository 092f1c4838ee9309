//! The CRDT lab's phones, which the reader edits directly.

mod field;
mod phones;

use hb_components::player::playback::Player;
use hb_labs::crdt::EDITOR;

use crate::{Host, Pane};

/// Opens the editor.
pub fn open(host: Host) -> Vec<Pane> {
    let player = Player::new(host.playback);
    vec![Pane::new(EDITOR, move || phones::view(player))]
}
