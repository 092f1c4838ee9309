//! The end of each server's log. Entries with the same index are side by side.

use std::cmp::Reverse;
use std::ops::RangeInclusive;

use hb_diagram::scene::{Cell, Label, Mark, Pill, Point, Rect, Scene, Tone};

use super::layout::Layout;
use super::moment::{Moment, Replica};
use super::{LEADER, wording};
use crate::raft::log::{Command, EntryId, Index};

/// Adds every log to the scene, with captions that say which entries are committed.
pub fn draw(scene: &mut Scene, layout: &Layout, moment: &Moment<'_>) {
    let ends = moment.replicas.iter().map(|replica| replica.server.log.last().index);
    let newest = ends.max().unwrap_or(0);
    let first = (newest + 1).saturating_sub(layout.rows).max(moment.contents.first_index);
    let shown = first..=first + layout.rows - 1;

    for replica in &moment.replicas {
        let log = LogPainter { layout, moment, replica, shown: shown.clone() };
        log.panel(scene);
        log.snapshot(scene);
        log.entries(scene);
    }
    captions(scene, layout, moment);
}

/// Draws one server's log.
struct LogPainter<'a> {
    layout: &'a Layout,
    moment: &'a Moment<'a>,
    replica: &'a Replica<'a>,
    /// The indexes that there is room for.
    shown: RangeInclusive<Index>,
}

impl LogPainter<'_> {
    fn key(&self, part: impl std::fmt::Display) -> String {
        format!("{}/log/{part}", self.replica.name())
    }

    fn place(&self, index: Index) -> Option<Rect> {
        let row = self.shown.contains(&index).then(|| index - self.shown.start())?;
        Some(self.layout.entry(self.replica.column, row))
    }

    fn panel(&self, scene: &mut Scene) {
        let column = self.replica.column;
        scene.add(self.key("panel"), Mark::area(self.layout.log(column), 6.0, Tone::Gray));

        let first = *self.shown.start();
        let last = self.replica.server.log.last().index;
        let has_scrolled = first > self.moment.contents.first_index;
        if let Some(anchor) = self.layout.log_title(column) {
            let long_title = has_scrolled.then(|| format!("log, from entry {first}"));
            let titles = long_title.into_iter().chain(["log".to_owned()]);
            let label = self.layout.fitting(titles.map(|title| Label::note(title, anchor)));
            scene.add_first_that_fits(self.key("title"), label);
        }

        // Without a note, a log that ends before the first row would look empty.
        if has_scrolled && (1..first).contains(&last) {
            let anchor = self.layout.entry(column, 0).center();
            let notes = [format!("ends at entry {last}"), "behind".to_owned()]
                .map(|note| Label::note(note, anchor));
            scene.add_first_that_fits(self.key("behind"), self.layout.fitting(notes));
        }
    }

    /// Draws one cell over all the rows that the server has compacted.
    fn snapshot(&self, scene: &mut Scene) {
        let compacted = self.replica.server.log.last_included().index;
        let Some(last) = self.place(compacted) else { return };

        let bounds = Rect { top: self.layout.entry(self.replica.column, 0).top, ..last };
        let text = fitting(["snapshot".to_owned()], bounds);
        scene.add(self.key("snapshot"), Cell::new(text, bounds, Tone::Green));
    }

    fn entries(&self, scene: &mut Scene) {
        let log = &self.replica.server.log;
        let overwrite = self.moment.overwrites.iter().find(|old| old.node == self.replica.node);

        // An overwritten entry goes beside its replacement, or else drops off the end of the log.
        let mut old_place = overwrite.and_then(|_| self.place(log.last().index + 1));
        for index in self.shown.clone() {
            let Some((entry, mut bounds)) = log.get(index).zip(self.place(index)) else { continue };
            if self.layout.is_roomy() && overwrite.is_some_and(|old| old.index == index) {
                let middle = bounds.center().x + 3.0;
                old_place = Some(Rect { right: middle - 1.5, ..bounds });
                bounds.left = middle + 1.5;
            }

            let is_committed = self.moment.is_committed(EntryId { term: entry.term, index });
            scene.add(self.key(index), cell(entry.command, is_committed, bounds));
        }

        if let Some((old, bounds)) = overwrite.zip(old_place) {
            let text = fitting(wording::commands(old.entry.command), bounds);
            scene.add(self.key("overwritten"), Cell::new(text, bounds, Tone::Red).struck());
        }
    }
}

fn cell(command: Command, is_committed: bool, bounds: Rect) -> Cell {
    let texts = wording::commands(command);
    if !is_committed {
        return Cell::new(fitting(texts, bounds), bounds, LEADER).dashed();
    }

    let checked = texts.first().map(|text| format!("✓ {text}"));
    let cell = Cell::new(fitting(checked.into_iter().chain(texts), bounds), bounds, Tone::Green);
    if command == Command::Noop { cell } else { cell.filled() }
}

/// Returns the first text that fits in a cell. If none does, the cell stays blank.
fn fitting(texts: impl IntoIterator<Item = String>, cell: Rect) -> String {
    let width = |text: &str| Label::note(text, cell.center()).bounds().width();
    texts.into_iter().find(|text| width(text) + 2.0 <= cell.width()).unwrap_or_default()
}

/// Flags the overwritten entries, and counts the copies of an uncommitted and a committed one.
fn captions(scene: &mut Scene, layout: &Layout, moment: &Moment<'_>) {
    let pill = |text: &str, replica: &Replica<'_>, tone| {
        let width = Pill::new(text, Point::new(0.0, 0.0), tone).bounds().width();
        let anchor = layout.caption(replica.column);
        Pill::new(text, layout.within(moment.side_columns(replica), anchor, width), tone)
    };

    for replica in &moment.replicas {
        if moment.overwrites.iter().any(|old| old.node == replica.node) {
            let flag = pill("✗ overwritten", replica, Tone::Red).filled();
            scene.add_first_that_fits(format!("{}/log/flag", replica.name()), [flag]);
        }
    }

    // The leaders' logs come first, because they do the counting.
    let mut replicas: Vec<&Replica<'_>> = moment.replicas.iter().collect();
    replicas.sort_by_key(|replica| {
        Reverse((replica.is_leader(), replica.server.current_term, replica.is_up()))
    });
    let spreads: Vec<_> = (replicas.into_iter())
        .filter_map(|replica| Some((replica, moment.newest_command(replica)?)))
        .collect();

    for (key, is_committed, tone) in
        [("uncommitted", false, LEADER), ("committed", true, Tone::Green)]
    {
        let Some((replica, spread)) =
            spreads.iter().find(|(_, spread)| spread.is_committed == is_committed)
        else {
            continue;
        };
        let copies = spread.holders.count();
        let members = replica.server.members.all().count();
        let texts = [format!("{key}: {copies} of {members}"), key.to_owned()];
        scene.add_first_that_fits(key, texts.map(|text| pill(&text, replica, tone)));
    }
}
