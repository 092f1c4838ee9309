//! Groups the files into rows, in lookup order, and picks the keys that a row has room for.

use std::collections::BTreeSet;

use crate::lsm_tree::LsmTree;
use crate::lsm_tree::params::Compaction;
use crate::lsm_tree::tree::{Check, File};
use crate::lsm_tree::world::{Event, Step};

/// A file, and what has just happened to it.
pub struct FileState<'a> {
    pub file: &'a File,
    /// What a lookup has just done with it.
    pub check: Option<Check>,
    /// Whether a flush or a merge has just written it.
    pub is_new: bool,
    /// Its keys that have a newer entry in the memtable or in another file.
    pub stale_keys: Vec<u32>,
}

/// What a row stands for.
#[derive(Clone, Copy, PartialEq, Eq)]
pub enum RowKind {
    /// One file in this level or tier.
    File(usize),
    /// This whole level, whose files have separate key ranges.
    Level(usize),
    /// The oldest files, which have no room for a row each.
    Rest,
    /// One file that compaction has just replaced.
    Deleted,
}

/// One row on the disk.
pub struct Row<'a> {
    pub kind: RowKind,
    pub files: Vec<FileState<'a>>,
}

impl<'a> Row<'a> {
    /// Returns the row's file, if the row shows keys rather than files.
    pub fn single_file(&self) -> Option<&FileState<'a>> {
        self.files.first().filter(|_| matches!(self.kind, RowKind::File(_) | RowKind::Deleted))
    }

    /// Returns whether a flush or a merge has just written any of its files.
    pub fn has_new_file(&self) -> bool {
        self.files.iter().any(|state| state.is_new)
    }

    /// Returns whether a lookup has just come this far.
    pub fn is_reached(&self) -> bool {
        self.checks().next().is_some()
    }

    /// Returns what a lookup has just done with each of the files that it reached.
    pub fn checks(&self) -> impl Iterator<Item = Check> {
        self.files.iter().filter_map(|state| state.check)
    }
}

/// Returns at most `max_rows` rows that hold all the files.
pub fn arrange(world: &LsmTree, max_rows: usize) -> Vec<Row<'_>> {
    let tree = &world.tree;
    let has_written =
        matches!(world.last_step, Some(Step::Recorded(Event::Flushed | Event::Merged(_))));
    let mut checks = world.checks.iter().copied().filter(|_| world.is_looking_up());
    let mut seen: BTreeSet<u32> = tree.memtable.keys().copied().collect();

    let mut rows = Vec::new();
    for (level, files) in tree.levels.iter().enumerate().filter(|(_, files)| !files.is_empty()) {
        let states = files.iter().map(|file| FileState {
            file,
            check: checks.next(),
            is_new: has_written && tree.is_new(file),
            stale_keys: file.keys().filter(|key| !seen.insert(*key)).collect(),
        });
        if tree.compaction == Compaction::Leveled && level > 0 {
            rows.push(Row { kind: RowKind::Level(level), files: states.collect() });
        } else {
            rows.extend(states.map(|state| Row { kind: RowKind::File(level), files: vec![state] }));
        }
    }

    // If there is room, the inputs of a merge stay above its output.
    let has_merged = matches!(world.last_step, Some(Step::Recorded(Event::Merged(_))));
    if has_merged && rows.len() + tree.merged_files.len() <= max_rows {
        let output = rows.iter().take_while(|row| !row.has_new_file()).count();
        rows.splice(output..output, tree.merged_files.iter().map(|file| deleted_row(file)));
    }

    if rows.len() > max_rows {
        let files = rows.split_off(max_rows - 1).into_iter().flat_map(|row| row.files).collect();
        rows.push(Row { kind: RowKind::Rest, files });
    }
    rows
}

fn deleted_row(file: &File) -> Row<'_> {
    let state = FileState { file, check: None, is_new: false, stale_keys: file.keys().collect() };
    Row { kind: RowKind::Deleted, files: vec![state] }
}

/// Fits sorted keys into `slots` cells, of which there are at least five. It keeps the lowest keys,
/// the highest, and `subject`. `None` stands for the keys that it leaves out.
pub fn abridge(keys: &[u32], slots: usize, subject: Option<u32>) -> Vec<Option<u32>> {
    let last = keys.len().saturating_sub(1);
    let subject = keys.iter().position(|key| Some(*key) == subject);

    // A subject in the middle takes a slot, and so does each gap.
    let leading = match subject {
        _ if keys.len() <= slots => slots,
        Some(index) if index + 1 == last => slots - 3,
        Some(index) if (slots - 2..last).contains(&index) => slots - 4,
        _ => slots - 2,
    };
    let is_kept = |index: usize| index < leading || index == last || Some(index) == subject;

    let mut cells: Vec<_> =
        keys.iter().enumerate().map(|(index, key)| is_kept(index).then_some(*key)).collect();
    cells.dedup();
    cells
}
