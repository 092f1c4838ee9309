//! The scene's text.

use hb_diagram::scene::{Canvas, Tone};
use hb_sim::World as _;

use super::rows::{Row, RowKind};
use super::{FILTER, WRITTEN};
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
    let (outcome, tone) = match (value, files_read) {
        (Some(_), _) => ("✓ Found", Tone::Green),
        (None, 0..=FEW_READS) => ("✓ Ruled out", Tone::Green),
        (None, _) => ("✗ Not found", Tone::Red),
    };
    Some((format!("{outcome}: {} read", format_files(files_read)), tone))
}

/// Says how full the memtable is, or whether a lookup found its key there.
pub fn memtable_status(world: &LsmTree) -> (String, Tone) {
    let memtable = &world.tree.memtable;
    match world.last_step {
        Some(Step::Recorded(Event::LookedUp { key, .. })) if memtable.contains_key(&key) => {
            ("✓ Found".to_owned(), Tone::Green)
        }
        Some(Step::Recorded(Event::LookedUp { .. })) => ("Not here".to_owned(), Tone::Gray),
        _ => (format!("{} of {MEMTABLE_ENTRIES} keys", memtable.len()), Tone::Gray),
    }
}

/// Names a row.
pub fn row_name(world: &LsmTree, row: &Row<'_>, canvas: Canvas) -> String {
    match (row.kind, world.tree.compaction) {
        (RowKind::Deleted, _) => "Old file".to_owned(),
        (RowKind::Rest, _) => format!("{} {}", row.files.len(), canvas.pick("more", "more files")),
        (RowKind::Level(level), _) | (RowKind::File(level), Compaction::Leveled) => {
            format!("Level {level}")
        }
        (RowKind::File(tier), Compaction::SizeTiered) => {
            format!("Tier {tier}{}", canvas.pick("", " file"))
        }
        (RowKind::File(_), Compaction::Off) => {
            format!("File {}", row.single_file().map_or(0, |state| state.file.id + 1))
        }
    }
}

/// Says what has just happened to a row's files, or else what they hold.
pub fn row_status(world: &LsmTree, row: &Row<'_>, canvas: Canvas) -> (String, Tone) {
    if world.is_looking_up() {
        return lookup_status(row, canvas);
    }

    let tone = if row.has_new_file() { WRITTEN } else { Tone::Gray };
    let text = match row.single_file() {
        None => format_files(row.files.len()),
        Some(_) if row.kind == RowKind::Deleted => "Deleted".to_owned(),
        Some(state) if state.is_new => {
            format!("{}{} keys", canvas.pick("", "New: "), state.file.entries.len())
        }
        Some(state) if state.stale_keys.is_empty() => format!("{} keys", state.file.entries.len()),
        Some(state) => format!("{} stale", state.stale_keys.len()),
    };
    (text, tone)
}

fn lookup_status(row: &Row<'_>, canvas: Canvas) -> (String, Tone) {
    let misses = row.checks().filter(|check| *check == Check::Missed).count();
    let is_found = row.checks().any(|check| matches!(check, Check::Found(_)));

    let (text, tone) = if is_found {
        ("✓ Found", Tone::Green)
    } else if misses > 0 && row.single_file().is_none() {
        let text =
            canvas.pick(format!("✗ Read {misses}"), format!("✗ Read {}", format_files(misses)));
        return (text, Tone::Red);
    } else if misses > 0 {
        (canvas.pick("✗ Not here", "✗ Read, not here"), Tone::Red)
    } else if row.checks().any(|check| check == Check::Filtered) {
        (canvas.pick("Filter: skip", "Bloom filter: skip"), FILTER)
    } else if row.is_reached() {
        (canvas.pick("Out of range", "Out of range: skip"), Tone::Gray)
    } else {
        ("Not needed", Tone::Gray)
    };
    (text.to_owned(), tone)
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

    match event {
        Event::Flushed => "A full memtable becomes a new sorted file.".to_owned(),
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
            "A lookup tries the newest file first.".to_owned()
        }
        Event::LookedUp { value: None, .. } => {
            "Every file whose range fits must be read.".to_owned()
        }
    }
}
