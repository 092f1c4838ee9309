//! The lab's scene: the memtable above the files, newest first, and a lookup's way down them.

mod layout;
mod rows;
#[cfg(test)]
mod tests;
mod wording;

use hb_diagram::scene::{
    Actor, Align, Callout, Canvas, Cell, Dot, Group, Icon, Label, Link, Mark, Pill, Point, Rect,
    Route, Scene, Stat, Tone,
};
use hb_sim::{History, Micros};

use self::layout::Layout;
use self::rows::{FileState, Row, RowKind};
use super::LsmTree;
use super::tree::Check;
use super::world::{Event, Step};

/// A page with a folded corner.
const PAGE: &str =
    "M -.7 -.95 L .15 -.95 L .7 -.4 L .7 .95 L -.7 .95 Z M .15 -.95 L .15 -.4 L .7 -.4";
/// The narrowest file that has room for its key range.
const RANGE_WIDTH: f64 = 56.0;
/// The color of what a flush or a merge has just written.
const WRITTEN: Tone = Tone::Purple;
/// The color of what a Bloom filter does.
const FILTER: Tone = Tone::Gold;

/// Draws the tree as of `at`, and the write, flush, merge, or lookup that it has just done.
pub fn draw(history: &History<LsmTree>, at: Micros, canvas: Canvas) -> Scene {
    let world = history.world_at(at);
    let layout = Layout { canvas };
    let rows = rows::arrange(&world, layout.max_rows());

    let scene = Scene::new(canvas, wording::description(&world));
    let mut painter = Painter { scene, layout, world: &world };
    painter.client();
    painter.memtable();
    painter.disk(&rows);
    painter.path(&rows);

    let callout =
        Callout::new(&wording::callout(&world), layout.callout(), canvas.bounds().width());
    painter.scene.add("callout", callout);
    painter.scene
}

/// Returns the costs in writes, reads, and space as of `at`.
pub fn stats(history: &History<LsmTree>, at: Micros) -> Vec<Stat> {
    let world = history.world_at(at);
    let times = |factor: f64| format!("{factor:.1}×");
    let costs = [
        ("Write amplification", world.tree.write_amplification().map(times)),
        ("Files per lookup", world.files_per_lookup().map(|files| format!("{files:.2}"))),
        ("Space amplification", world.tree.space_amplification().map(times)),
    ];
    let stat = |(label, value): (&str, Option<String>)| {
        Stat::new(label, value.unwrap_or_else(|| "–".to_owned()), Tone::Ink)
    };
    costs.map(stat).into()
}

/// Adds the parts of one moment to a scene.
struct Painter<'a> {
    scene: Scene,
    layout: Layout,
    world: &'a LsmTree,
}

impl Painter<'_> {
    /// Draws the user, with their request and its result.
    fn client(&mut self) {
        let bounds = self.layout.client();
        self.scene.add("client", Actor::new(Icon::Person, bounds, Tone::Blue));

        let anchor = bounds.right_center().offset(8.0, 0.0);
        let request =
            Label::new(wording::request(self.world), anchor, Tone::Ink).align(Align::Start);
        let result_anchor = request.bounds().right_center().offset(8.0, 0.0);
        self.scene.add("request", request);

        if let Some((text, tone)) = wording::result(self.world) {
            self.scene
                .add("result", Pill::new(text, result_anchor, tone).align(Align::Start).filled());
        }
    }

    fn memtable(&mut self) {
        let tree = &self.world.tree;
        let row = self.layout.memtable_row();
        self.panel("Memory", self.layout.memory(), Tone::Blue);

        let anchor = self.layout.icon(row).left_center();
        self.scene.add("memtable", Label::new("Memtable", anchor, Tone::Ink).align(Align::Start));
        self.status("memtable", row, wording::memtable_status(self.world));

        // The cells take the ID of the file that they will become, so a flush moves them to disk.
        let name = format!("file/{}", tree.next_file_id());
        let keys: Vec<u32> = tree.memtable.keys().copied().collect();
        let used = self.keys(&name, row, &keys, Tone::Blue, &[]);
        for slot in used..self.layout.slots() {
            let cell = Cell::new("", self.layout.slot(row, slot), Tone::Gray).dashed();
            self.scene.add(format!("memtable/free/{slot}"), cell);
        }
    }

    fn disk(&mut self, rows: &[Row<'_>]) {
        let canvas = self.layout.canvas;
        self.panel("Disk", self.layout.disk(), Tone::Gray);
        if rows.is_empty() {
            self.scene.add("no-files", Label::note("No files yet", self.layout.disk().center()));
        }

        for (index, row) in rows.iter().enumerate() {
            let bounds = self.layout.disk_row(index, rows.len());
            let name = match row.single_file() {
                Some(state) => {
                    let name = format!("file/{}", state.file.id);
                    let keys: Vec<u32> = state.file.keys().collect();
                    self.keys(&name, bounds, &keys, tone_of(state), &state.stale_keys);
                    name
                }
                None => {
                    self.files(bounds, &row.files);
                    format!("row/{index}")
                }
            };

            let icon = self.layout.icon(bounds);
            let anchor = icon.right_center().offset(canvas.pick(4.0, 7.0), 0.0);
            let label = Label::new(wording::row_name(self.world, row, canvas), anchor, Tone::Ink);
            self.scene
                .add(format!("{name}/icon"), Actor::new(Icon::Pictogram(PAGE), icon, Tone::Gray));
            self.scene.add(format!("{name}/name"), label.align(Align::Start));
            self.status(&name, bounds, wording::row_status(self.world, row, canvas));
        }
    }

    fn panel(&mut self, title: &str, bounds: Rect, tone: Tone) {
        let left = self.layout.icon(self.layout.memtable_row()).left;
        let anchor = Point::new(left, bounds.top + self.layout.canvas.pick(11.0, 14.0));
        self.scene.add(title, Group { bounds, tone });
        self.scene.add(format!("{title}/title"), Label::note(title, anchor).align(Align::Start));
    }

    fn status(&mut self, name: &str, row: Rect, (text, tone): (String, Tone)) {
        let anchor = self.layout.status(row);
        let label = if tone == Tone::Gray {
            Label::note(text, anchor)
        } else {
            Label::new(text, anchor, tone)
        };
        self.scene.add(format!("{name}/status"), label.align(Align::Start));
    }

    /// Draws as many of the sorted `keys` as fit in a row, and returns how many slots that took.
    fn keys(&mut self, name: &str, row: Rect, keys: &[u32], tone: Tone, stale: &[u32]) -> usize {
        let (subject, subject_tone) = match self.world.last_step {
            Some(Step::Wrote(key)) => (Some(key), Tone::Blue),
            Some(Step::Recorded(Event::LookedUp { key, .. })) => (Some(key), Tone::Green),
            _ => (None, tone),
        };
        let shown = rows::abridge(keys, self.layout.slots(), subject);

        for (slot, key) in shown.iter().enumerate() {
            let bounds = self.layout.slot(row, slot);
            let cell = match key {
                None => Cell::new("…", bounds, tone),
                Some(key)
                    if stale.contains(key)
                        && (!self.world.is_looking_up() || Some(*key) == subject) =>
                {
                    Cell::new(key.to_string(), bounds, Tone::Gray).struck()
                }
                Some(key) if Some(*key) == subject => {
                    Cell::new(key.to_string(), bounds, subject_tone).filled()
                }
                Some(key) => Cell::new(key.to_string(), bounds, tone),
            };
            self.scene.add(format!("{name}/{slot}"), cell);
        }
        shown.len()
    }

    /// Draws several files side by side, as key ranges, icons, or bars, depending on the room.
    fn files(&mut self, row: Rect, files: &[FileState<'_>]) {
        let area = self.layout.contents(row);
        for (index, state) in files.iter().enumerate() {
            let column = area.column(index, files.len());
            let key = format!("file/{}", state.file.id);
            let tone = tone_of(state);

            if column.width() >= RANGE_WIDTH {
                let (lowest, highest) = state.file.key_range();
                let bounds = Rect::around(column.center(), column.width() - 4.0, column.height());
                self.scene.add(key, Cell::new(format!("{lowest}-{highest}"), bounds, tone));
            } else if column.width() > column.height() {
                let side = column.height() - 2.0;
                let bounds = Rect::around(column.center(), side, side);
                self.scene.add(key, Actor::new(Icon::Pictogram(PAGE), bounds, tone));
            } else {
                let spine = Mark::lines([[column.top_center(), column.bottom_center()]], tone);
                let spine = spine.width(0.65 * column.width());
                self.scene.add(key, if tone == Tone::Gray { spine.faint() } else { spine });
            }
        }
    }

    /// Draws an arrow to where the latest step ended, with a dot at each stop.
    fn path(&mut self, rows: &[Row<'_>]) {
        let layout = self.layout;
        let client = layout.client().below(2.0);
        let memtable = layout.stop(layout.memtable_row());
        let stop_at = |index| layout.stop(layout.disk_row(index, rows.len()));

        let (start, end, tone) = match self.world.last_step {
            Some(Step::Wrote(_)) => (client, memtable, Tone::Blue),
            Some(Step::Recorded(Event::Flushed)) => {
                self.scene.add("stop/0", Dot::new(memtable, 4.0, WRITTEN));
                (memtable, stop_at(0), WRITTEN)
            }
            Some(Step::Recorded(Event::LookedUp { .. })) => {
                let reached = rows.iter().take_while(|row| row.is_reached()).count();
                let stops: Vec<Point> =
                    [memtable].into_iter().chain((0..reached).map(stop_at)).collect();
                let Some((last, earlier)) = stops.split_last() else { return };
                for (index, stop) in earlier.iter().enumerate() {
                    self.scene.add(format!("stop/{index}"), Dot::new(*stop, 4.0, Tone::Blue));
                }
                (client, *last, Tone::Blue)
            }
            Some(Step::Recorded(Event::Merged(merge))) => {
                let Some(first) = rows.iter().position(|row| row.kind == RowKind::Deleted) else {
                    return;
                };
                for input in 0..merge.inputs {
                    self.scene.add(
                        format!("stop/{input}"),
                        Dot::new(stop_at(first + input), 4.0, WRITTEN),
                    );
                }
                (stop_at(first), stop_at(first + merge.inputs), WRITTEN)
            }
            None => return,
        };
        self.scene.add("path", Link::arrow(Route::straight(start, end.offset(0.0, 4.0)), tone));
    }
}

/// Returns the color for what has just happened to a file.
const fn tone_of(state: &FileState<'_>) -> Tone {
    match state.check {
        Some(Check::Found(_)) => Tone::Green,
        Some(Check::Missed) => Tone::Red,
        _ if state.is_new => WRITTEN,
        _ => Tone::Gray,
    }
}
