//! The scene's text.

use hb_sim::World as _;
use hb_sim::prose::format_thousands;

use crate::merkle_sync::MerkleSync;
use crate::merkle_sync::replicas::{KEYS, Side};
use crate::merkle_sync::world::{format_hashes, format_keys};

/// Returns the scene's text equivalent.
pub fn description(world: &MerkleSync) -> String {
    format!(
        "Replicas A and B have Merkle trees over 1,024 keys. B missed writes to {}. {} {}",
        format_keys(world.params().differences),
        world.outcome().unwrap_or_default(),
        callout(world)
    )
}

/// Returns the first three hexadecimal digits of a hash.
pub fn short_hash(hash: u64) -> String {
    format!("{:03x}", hash >> (u64::BITS - 12))
}

/// Labels a replica's row of keys.
pub fn keys(world: &MerkleSync, side: Side) -> String {
    let params = world.params();
    match (side, params.differences) {
        (Side::Fresh, _) => format!("1,024 keys, {} per leaf", params.keys_per_leaf()),
        (Side::Stale, 0) => "No stale keys".to_owned(),
        (Side::Stale, 1) => format!("Stale: key {}", params.selected_key),
        (Side::Stale, count) => format!("Stale: {}", format_keys(count)),
    }
}

/// Says what the latest level showed, or why the repair cost what it did.
pub fn callout(world: &MerkleSync) -> String {
    let Some(level) = world.rounds().checked_sub(1) else {
        return "Each hash covers all the keys below it.".to_owned();
    };
    let hashes = format_hashes(world.hashes_compared());
    let stale = world.params().differences;

    if !world.is_done() {
        return match (level, world.keys_ruled_out()) {
            (0, _) => "The roots differ, so some key below them differs.".to_owned(),
            (_, 0) => format!("Level {level}: every hash differs, so nothing is skipped."),
            (_, keys) => format!("Level {level}: matches have ruled out {}.", format_keys(keys)),
        };
    }
    if stale == 0 {
        "The roots match, so all 1,024 keys match.".to_owned()
    } else if world.hashes_compared() > KEYS {
        format!("✗ Little to skip: {hashes} for 1,024 keys.")
    } else if world.keys_sent() > stale {
        let sent = format_keys(world.keys_sent());
        format!("A leaf is sent whole: {sent} to repair {}.", format_thousands(stale.into()))
    } else if world.hashes_compared() > KEYS / 2 {
        format!("Only small branches match: {hashes}.")
    } else {
        format!("✓ Skipping matches takes {hashes}, not 1,024.")
    }
}
