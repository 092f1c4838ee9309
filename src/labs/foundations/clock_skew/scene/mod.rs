//! The lab's scene: two servers timestamp writes with their own clocks, and a database keeps one.
//!
//! Every server holds a replica. The scene draws them as one database, with the price that they all
//! end up with.

mod contest;
mod database;
mod layout;
mod mechanism;
#[cfg(test)]
mod tests;
mod timeline;
mod wording;

use hb_diagram::scene::{Canvas, Rect, Scene, Stat, Tone};
use hb_sim::{History, Micros};
use hb_theory::time::format_signed_duration;

pub use self::contest::Contest;
use self::contest::Lane;
use self::layout::{Layout, Side};
use super::ClockSkew;
use super::analysis::lost_updates;
use super::chart::spread;
use super::names::{SERVER_A, SERVER_B, letter};

/// Draws the latest write as of `at`, and the earlier write that it has to beat.
pub fn draw(history: &History<ClockSkew>, at: Micros, canvas: Canvas) -> Scene {
    Contest::at(history, at).draw(canvas)
}

/// Returns the numbers under the picture, and any clock jumps that NTP hasn't corrected.
pub fn stats(history: &History<ClockSkew>, at: Micros) -> Vec<Stat> {
    let contest = Contest::at(history, at);
    let world = history.world_at(at);
    let gap = contest.time_between_writes().unwrap_or_else(|| "–".to_owned());
    let lost = lost_updates(world.log(), world.order()).len();
    let mut stats = vec![
        Stat::new("Time between writes", gap, Tone::Ink),
        skew(&contest, &world),
        Stat::new("Lost writes", lost.to_string(), if lost > 0 { Tone::Red } else { Tone::Ink }),
    ];

    let jumped = world.machines().iter().filter(|machine| machine.jump_since_sync != 0);
    let jumps = Vec::from_iter(jumped.map(|machine| {
        format!("{} {}", letter(machine.number), format_signed_duration(machine.jump_since_sync))
    }));
    if !jumps.is_empty() {
        stats.push(Stat::new("Clock jumps", jumps.join(", "), Tone::Red));
    }
    stats
}

/// Returns the skew between the two pictured clocks, or among all if only one is pictured.
fn skew(contest: &Contest, world: &ClockSkew) -> Stat {
    let Contest { earlier, later, now, .. } = contest;
    if earlier.machine == later.machine {
        let errors = world.machines().iter().map(|machine| machine.clock.error(*now));
        return Stat::new("Skew, all servers", wording::duration(spread(errors)), Tone::Ink);
    }

    let current = wording::duration((earlier.current_error - later.current_error).abs());
    let is_as_drawn = earlier.write.is_none() || current == wording::duration(contest.skew().abs());
    Stat::new(if is_as_drawn { "Clock skew" } else { "Clock skew now" }, current, Tone::Ink)
}

/// Where the reader can drag a server's clock.
#[derive(Clone, Copy, Debug, PartialEq)]
pub struct DraggableClock {
    /// The bounds of the clock's ruler.
    pub ruler: Rect,
    /// Whether that is the upper ruler.
    pub is_on_top: bool,
    /// The scale of the ruler, in canvas units per microsecond.
    pub units_per_micro: f64,
}

impl Contest {
    /// Draws the two writes and the database.
    pub fn draw(&self, canvas: Canvas) -> Scene {
        let mut painter = Painter {
            scene: Scene::new(canvas, wording::description(self)),
            layout: self.layout(canvas),
            contest: self,
        };

        // Labels that can be left out come last, and take the room that remains.
        painter.database();
        for side in Side::BOTH {
            painter.server(side);
            painter.write(side);
            painter.timestamp(side);
            painter.outcome(side);
        }
        painter.verdict();
        painter.true_time();
        painter.mechanism();
        for side in Side::BOTH {
            painter.ruler(side);
        }
        painter.scene
    }

    /// Returns a machine's clock, if it has either timeline.
    pub fn draggable_clock(&self, machine: u8, canvas: Canvas) -> Option<DraggableClock> {
        let side = Side::BOTH.into_iter().find(|side| self.lane(*side).machine == machine)?;
        let layout = self.layout(canvas);
        Some(DraggableClock {
            ruler: layout.ruler(side),
            is_on_top: side == Side::Earlier,
            units_per_micro: layout.units_per_micro(),
        })
    }

    /// Formats the time between the two writes, once both have started.
    fn time_between_writes(&self) -> Option<String> {
        self.later.write.map(|_| wording::duration(self.gap().signed()))
    }

    fn lane(&self, side: Side) -> &Lane {
        side.pick(&self.earlier, &self.later)
    }

    fn layout(&self, canvas: Canvas) -> Layout {
        Layout { canvas, start: self.earlier.time, gap: self.gap() }
    }
}

/// Adds the parts of one moment to a scene.
struct Painter<'a> {
    scene: Scene,
    layout: Layout,
    contest: &'a Contest,
}

/// Returns the color of a server, its user, and their writes.
const fn tone_of(machine: u8) -> Tone {
    match machine {
        SERVER_A => Tone::Blue,
        SERVER_B => Tone::Purple,
        3 => Tone::Gold,
        4 => Tone::Olive,
        _ => Tone::Navy,
    }
}
