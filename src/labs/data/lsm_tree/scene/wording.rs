//! The scene's text.

use hb_diagram::scene::Tone;
use hb_sim::World as _;

use super::shelves::{Page, Shelf, State};
use crate::lsm_tree::LsmTree;
use crate::lsm_tree::params::Compaction;
use crate::lsm_tree::tree::{Check, MEMTABLE_ENTRIES};
use crate::lsm_tree::world::{Event, Step, format_files};

/// The most files that a lookup of a missing key can read without being marked as slow.
const FEW_READS: usize = 3;

/// Returns the scene's text equivalent.
pub fn description(world: &LsmTree) -> String {
    let step = match world.last_step {
        Some(Step::Wrote(key)) => format!("Key {key} is written to the memtable. "),
        Some(Step::Recorded(event)) => format!("{} ", world.describe(&event)),
        None => String::new(),
    };
    format!(
        "The memtable holds {} of {MEMTABLE_ENTRIES} keys, and the disk has {}. {step}{}",
        world.tree.memtable.len(),
        format_files(world.tree.files().count()),
        callout(world)
    )
}

/// Says what the user is doing.
pub fn request(world: &LsmTree) -> String {
    match world.last_step {
        Some(Step::Wrote(key)) => format!("Write key {key}"),
        Some(Step::Recorded(Event::LookedUp { key, .. })) => format!("Look up key {key}"),
        _ => format!("{} writes so far", world.writes_done),
    }
}

/// Returns the result of a lookup that has just finished.
pub fn result(world: &LsmTree) -> Option<(String, Tone)> {
    let Some(Step::Recorded(Event::LookedUp { value, files_read, .. })) = world.last_step else {
        return None;
    };
    let files = format_files(files_read);
    Some(match (value, files_read) {
        (Some(_), _) => (format!("✓ Found: {files} read"), Tone::Green),
        (None, 0..=FEW_READS) => (format!("✓ Ruled out: {files} read"), Tone::Green),
        (None, _) => (format!("✗ {files} read for nothing"), Tone::Red),
    })
}

/// Returns the disk's title.
pub fn disk(world: &LsmTree) -> String {
    let count = world.tree.files().count();
    let is_by_age = world.tree.compaction == Compaction::Off && count > 1;
    format!("Disk: {}{}", format_files(count), if is_by_age { ", newest first" } else { "" })
}

/// Names a shelf, if there is compaction.
pub fn shelf_name(world: &LsmTree, shelf: &Shelf<'_>) -> Option<String> {
    if shelf.has(State::Deleted) {
        return Some("Old".to_owned());
    }
    if shelf.has(State::Written)
        && matches!(world.last_step, Some(Step::Recorded(Event::Merged(_))))
    {
        return Some("New".to_owned());
    }
    let noun = if world.tree.compaction == Compaction::Leveled { "Level" } else { "Tier" };
    shelf.level.map(|level| format!("{noun} {level}"))
}

/// Says what has just happened to a file, or else what it holds, in a long and a short form.
pub fn status(page: Page<'_>) -> [String; 2] {
    let keys = page.file.entries.len();
    let texts = match page.state {
        State::Checked(Check::Found(_)) => ["✓ Found", "✓"],
        State::Checked(Check::Missed) => ["✗ Not here", "✗"],
        State::Checked(Check::Filtered) => ["Filter: skip", "Skip"],
        State::Checked(Check::OutOfRange) => ["Out of range", "Skip"],
        State::Unreached => ["Not read", "Unread"],
        State::Idle { stale_keys: stale @ 1.. } => {
            return [format!("{stale} of {keys} stale"), format!("{stale} stale")];
        }
        State::Idle { stale_keys: 0 } | State::Written | State::Deleted => {
            return [format!("{keys} keys"), String::new()];
        }
    };
    texts.map(str::to_owned)
}

/// Explains the latest step, in one line on a phone.
pub fn callout(world: &LsmTree) -> String {
    let event = match world.last_step {
        Some(Step::Recorded(event)) => event,
        Some(Step::Wrote(_)) | None => {
            return "Writes collect in memory, sorted by key.".to_owned();
        }
    };
    let filtered = world.checks.iter().filter(|check| **check == Check::Filtered).count();
    let is_miss = |check: &Check| *check == Check::Missed;

    match event {
        Event::Flushed => "A full memtable becomes a new sorted file.".to_owned(),
        Event::Merged(merge) if merge.outputs < merge.inputs => {
            format!("Merging {} files into {} leaves fewer to search.", merge.inputs, merge.outputs)
        }
        Event::Merged(merge) => {
            format!("Compaction rewrites {} as {}.", format_files(merge.inputs), merge.outputs)
        }
        Event::LookedUp { .. } if filtered > 0 => {
            format!("Bloom filters rule out {} without a read.", format_files(filtered))
        }
        Event::LookedUp { value: Some(_), files_read: 0, .. } => {
            "The newest writes are still in memory.".to_owned()
        }
        Event::LookedUp { .. } if world.tree.compaction == Compaction::Leveled => {
            "Below level 0, a level’s files never overlap.".to_owned()
        }
        Event::LookedUp { value: Some(_), .. } => {
            "A lookup tries memory, then each file in turn.".to_owned()
        }
        Event::LookedUp { key, files_read: 2.., .. } if world.checks.iter().all(is_miss) => {
            format!("Every file’s range covers {key}, so all are read.")
        }
        Event::LookedUp { key, value: None, .. } => {
            format!("Any file whose range covers {key} must be read.")
        }
    }
}
