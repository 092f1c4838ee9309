//! Draws any number of machines in a fixed area, so that twice as many take twice the room.

use hb_diagram::scene::{Actor, Icon, Mark, Point, Rect, Scene, Tone};
use hb_sim::cast;

/// The least distance between machines that are drawn as servers instead of as small blocks.
const MIN_ICON_PITCH: f64 = 16.0;
/// The most lines of blocks. With more, they would blur together.
const MAX_LINES: u64 = 16;
/// The least distance between blocks. Below it, each block stands for several machines.
const MIN_PITCH: f64 = 3.0;

/// An upright server. A row of [`Icon::Server`], with two units each, would look like twice as many.
const MACHINE: Icon = Icon::Pictogram(
    "M -1.42 -.63 L 1.42 -.63 M -1.42 .63 L 1.42 .63 M -.8 -1.24 L -.72 -1.24 \
    M .1 -1.24 L .8 -1.24 M -.8 0 L -.72 0 M .1 0 L .8 0 M -.8 1.24 L -.72 1.24 M .1 1.24 L .8 1.24",
);

/// A grid that fills one column at a time, from the left.
#[derive(Clone, Copy, Debug)]
pub(super) struct Rack {
    lines: u64,
    pitch: f64,
    /// How many machines each one that is drawn stands for.
    pub scale: u64,
}

impl Rack {
    /// Returns the grid with the largest machines that fits `most` of them in `area`.
    pub fn fitting(most: u64, area: Rect) -> Self {
        let grid = |scale: u64, lines: u64| {
            let columns = most.div_ceil(scale).div_ceil(lines).max(1);
            let pitch = (area.height() / lines as f64).min(area.width() / columns as f64);
            Self { lines, pitch, scale }
        };
        let best_grid = |scale| {
            let grids = (1..=MAX_LINES).map(|lines| grid(scale, lines));
            grids.reduce(|best, other| if other.pitch > best.pitch { other } else { best })
        };

        let scales = (0..=u64::MAX.ilog10()).map(|exponent| 10_u64.pow(exponent));
        let legible = scales.filter_map(best_grid).find(|rack| rack.pitch >= MIN_PITCH);
        legible.unwrap_or_else(|| grid(most.max(1), 1))
    }

    /// Returns the width that `count` machines take.
    pub fn width(self, count: u64) -> f64 {
        count.div_ceil(self.scale).div_ceil(self.lines) as f64 * self.pitch
    }

    /// Adds `count` machines, to the right of `start` and centered on it vertically.
    pub fn draw(self, scene: &mut Scene, key: &str, start: Point, count: u64, tone: Tone) {
        let shown = count.div_ceil(self.scale);
        let lines = self.lines.min(shown);
        let center = |column: u64, line: u64| {
            let down = line as f64 + 0.5 - lines as f64 / 2.0;
            start.offset((column as f64 + 0.5) * self.pitch, down * self.pitch)
        };

        if self.pitch >= MIN_ICON_PITCH {
            for index in 0..shown {
                let bounds = Rect::around(
                    center(index / lines, index % lines),
                    0.68 * self.pitch,
                    0.9 * self.pitch,
                );
                scene.add(format!("{key}/{index}"), Actor::new(MACHINE, bounds, tone));
            }
            return;
        }

        // Hundreds of parts would be slow to draw, so the blocks are the dashes of one path.
        let dash = format!("h{:.2}m{:.2} 0", 0.78 * self.pitch, 0.22 * self.pitch);
        let line = |line: u64| {
            let first = center(0, line).offset(-self.pitch / 2.0, 0.0);
            let dashes: String =
                (line..shown).step_by(cast(lines)).map(|_| dash.as_str()).collect();
            format!("M{:.1} {:.1}{dashes}", first.x, first.y)
        };
        scene.add(key, Mark::path((0..lines).map(line).collect(), tone).width(0.66 * self.pitch));
    }
}
