//! The scene's text.

use hb_sim::prose::format_thousands;

use super::layout::COLUMNS;
use crate::merkle_sync::MerkleSync;
use crate::merkle_sync::world::{format_hashes, format_keys};

/// Returns the scene's text equivalent.
pub fn description(world: &MerkleSync) -> String {
    format!(
        "Replicas A and B have Merkle trees over {}. B missed writes to {}. {} {}",
        format_keys(world.params().keys),
        format_keys(world.params().differences),
        world.summary(),
        callout(world)
    )
}

/// Labels B's row, when it has too many keys to show their values.
pub fn stale_keys(world: &MerkleSync) -> String {
    let params = world.params();
    match params.differences {
        0 => "No key is stale".to_owned(),
        1 => format!("Key {} is stale", params.selected_key),
        count => format!("{} are stale", format_keys(count)),
    }
}

/// Labels the arrows from A to B.
pub fn copy(world: &MerkleSync) -> &'static str {
    if world.keys_sent() == 1 { "copy this key" } else { "copy" }
}

/// Says what the latest level showed, or why the repair cost what it did.
pub fn callout(world: &MerkleSync) -> String {
    let Some(level) = world.rounds().checked_sub(1) else {
        return "Each hash is a fingerprint of the keys below it.".to_owned();
    };
    if !world.is_done() {
        return match (level, world.keys_ruled_out()) {
            (0, _) => "The top hashes differ, so some key is stale.".to_owned(),
            (_, 0) => format!("Level {level}: every hash differs, so nothing is skipped."),
            (_, keys) => format!("Level {level}: matches have ruled out {}.", format_keys(keys)),
        };
    }

    let keys = world.params().keys;
    let stale = world.params().differences;
    let hashes = format_hashes(world.hashes_compared());
    if stale == 0 {
        format!("Same top hash: the replicas agree on all {}.", format_keys(keys))
    } else if world.hashes_compared() > keys {
        "Stale keys all over: the tree only adds work.".to_owned()
    } else if world.keys_sent() > stale {
        let sent = format_keys(world.keys_sent());
        format!("A leaf is sent whole: {sent} to repair {}.", format_thousands(stale.into()))
    } else if keys == COLUMNS {
        "Follow the hashes that differ, and skip the rest.".to_owned()
    } else {
        format!("The tree takes {hashes} instead of {}.", format_thousands(keys.into()))
    }
}
