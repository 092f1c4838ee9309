//! Draws a lookup of a missing key as a line through the files' key ranges, to show their overlap.

use hb_diagram::scene::{
    Actor, Align, Canvas, Cell, Icon, Label, Mark, Pill, Point, Rect, Route, Scene, Tone,
};

use super::shelves::{Page, State};
use super::{USER, page, wording};
use crate::lsm_tree::LsmTree;
use crate::lsm_tree::params::Compaction;
use crate::lsm_tree::tree::Check;
use crate::lsm_tree::world::{Event, Step};

/// The most files that have room for a row each.
const MAX_ROWS: usize = 8;
/// The space between neighboring parts.
const GAP: f64 = 8.0;

/// Returns the key that a lookup has just missed, if this picture applies and its files fit.
pub fn missing_key(world: &LsmTree) -> Option<u32> {
    let Some(Step::Recorded(Event::LookedUp { key, value: None, .. })) = world.last_step else {
        return None;
    };
    let fits = world.tree.files().count() <= MAX_ROWS;
    (world.tree.compaction == Compaction::Off && fits).then_some(key)
}

/// Returns the panel around the files.
pub fn disk(canvas: Canvas) -> Rect {
    canvas.pick(Rect::new(8.0, 59.0, 320.0, 188.0), Rect::new(16.0, 92.0, 628.0, 280.0))
}

/// Adds the user, their lookup of `key`, and a row for each page.
pub fn draw(scene: &mut Scene, world: &LsmTree, pages: &[Page<'_>], key: u32, canvas: Canvas) {
    let axis =
        canvas.pick(Rect::new(120.0, 66.0, 194.0, 154.0), Rect::new(160.0, 102.0, 376.0, 236.0));
    let last_key = pages.iter().map(|page| page.file.key_range().1).fold(key.max(1), u32::max);
    let x_of = |key: u32| axis.left + axis.width() * f64::from(key) / f64::from(last_key);

    let icon_left = canvas.pick(19.0, 36.0);
    let icon_width = canvas.pick(12.0, 18.0);
    let marker_size = canvas.pick(15.0, 21.0);
    let bar_height = canvas.pick(10.0, 15.0);

    for (index, page) in pages.iter().enumerate() {
        let name = format!("range/{}", page.file.id);
        let row = axis.row(index, pages.len());
        let y = row.center().y;
        let range = page.file.key_range();

        let icon = Rect::new(icon_left, y - marker_size / 2.0, icon_width, marker_size);
        page::draw(scene, Page { state: State::Unreached, ..*page }, icon);
        let text = format!("Keys {}–{}", range.0, range.1);
        let label = Label::note(text, icon.right_center().offset(GAP, 0.0));
        scene.add(format!("{name}/keys"), label.align(Align::Start));

        let width = x_of(range.1) - x_of(range.0);
        let bar = Rect::new(x_of(range.0), y - bar_height / 2.0, width, bar_height);
        scene.add(&name, Mark::area(bar, bar_height / 2.0, USER));

        let was_read = page.state == State::Checked(Check::Missed);
        if was_read {
            let marker = Rect::around(Point::new(x_of(key), y), marker_size, marker_size);
            scene.add(format!("{name}/miss"), Cell::new("✗", marker, Tone::Red).filled());
        }
        if canvas == Canvas::Wide {
            let [status, _] = wording::status(*page);
            let tone = if was_read { Tone::Red } else { Tone::Gray };
            let label = Label::new(status, row.right_center().offset(2.0 * GAP, 0.0), tone);
            scene.add(format!("{name}/status"), label.align(Align::Start));
        }
    }

    lookup(scene, world, Rect { left: x_of(key), right: x_of(key), ..axis }, canvas);
}

/// Adds the user and their result, above the `line` that the key makes through the rows.
fn lookup(scene: &mut Scene, world: &LsmTree, line: Rect, canvas: Canvas) {
    let size = canvas.pick(40.0, 62.0);
    // The user stays far enough to the right for the words beside them.
    let x = line.left.clamp(canvas.pick(220.0, 260.0), canvas.pick(304.0, 600.0));
    let user = Rect::new(x - size / 2.0, canvas.pick(10.0, 16.0), size, size);
    scene.add("client", Actor::new(Icon::Person, user, USER));

    let approach = Route::vertical(user.bottom_center(), line.top_center()).path_data();
    scene.add("lookup", Mark::path(format!("{approach}V{:.1}", line.bottom), USER).width(2.0));

    let beside = user.left_center().offset(-GAP, 0.0);
    let half_line = canvas.pick(11.0, 15.0);
    let request = Label::new(wording::request(world), beside.offset(0.0, -half_line), USER);
    scene.add("request", request.size(canvas.pick(14.0, 17.0)).align(Align::End));
    if let Some((text, tone)) = wording::result(world) {
        let result = Pill::new(text, beside.offset(0.0, half_line), tone);
        scene.add("result", result.filled().align(Align::End));
    }
}
