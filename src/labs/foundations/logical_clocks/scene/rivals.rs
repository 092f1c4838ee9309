//! Two concurrent writes in a short run, told as changes to one price.

use hb_diagram::scene::{Align, Canvas, Cell, Label, Pill, Point, Rect, Scene, Tone};

use super::TONES;
use super::focus::Focus;
use crate::logical_clocks::{ClockKind, LogicalClocks};

/// The most events that leave room for the prices.
const MAX_EVENTS: usize = 4;
const OLD_PRICE: &str = "$10";
const NEW_PRICE: &str = "$20";
/// The gap between the parts of a row, and the room for the arrow between its prices.
const GAP: f64 = 8.0;
const ARROW_WIDTH: f64 = 20.0;

/// The two writes, as indices in time order.
#[derive(Clone, Copy, Debug)]
pub(super) struct Rivals {
    earlier: usize,
    later: usize,
    /// Whether Lamport timestamps put them in the opposite of their real order.
    pub are_inverted: bool,
}

impl Rivals {
    /// Returns the events being compared, if both are writes in a short run on two processes.
    pub(super) fn of(world: &LogicalClocks) -> Option<Self> {
        let events = world.events();
        if world.names().len() != 2 || events.len() > MAX_EVENTS {
            return None;
        }
        let Focus::Concurrent { earlier, later } = Focus::of(world, 0..events.len()) else {
            return None;
        };

        let first = &events[earlier];
        let second = &events[later];
        let are_writes =
            [first, second].iter().all(|event| event.sends.is_none() && event.receives.is_empty());
        let are_inverted = world.clock_kind() == ClockKind::Lamport
            && first.at < second.at
            && second.stamps.lamport.0 < first.stamps.lamport.0;
        are_writes.then_some(Self { earlier, later, are_inverted })
    }

    /// Returns the price that an event sets, if it's one of the two.
    pub(super) fn price(self, event: usize) -> Option<&'static str> {
        (event == self.earlier).then_some(OLD_PRICE).or((event == self.later).then_some(NEW_PRICE))
    }

    /// Draws the real order of inverted writes above the order of their timestamps.
    pub(super) fn draw_orders(self, scene: &mut Scene, canvas: Canvas, world: &LogicalClocks) {
        let first_cell =
            canvas.pick(Rect::new(104.0, 194.0, 38.0, 22.0), Rect::new(262.0, 294.0, 60.0, 30.0));
        let rows = [
            ("Real order", [self.earlier, self.later]),
            ("By timestamp", [self.later, self.earlier]),
        ];

        let mut end = first_cell.right_center();
        for (row, (title, order)) in rows.into_iter().enumerate() {
            let y = first_cell.center().y + row as f64 * (first_cell.height() + GAP);
            let label = Label::new(title, Point::new(first_cell.left - GAP, y), Tone::Ink);
            let arrow = Point::new(first_cell.right + ARROW_WIDTH / 2.0, y);
            scene
                .add(format!("order/{row}"), label.align(Align::End).size(canvas.pick(13.0, 16.0)));
            scene.add(format!("order/{row}/arrow"), Label::note("→", arrow));

            for (column, event) in order.into_iter().enumerate() {
                let x = first_cell.center().x + column as f64 * (first_cell.width() + ARROW_WIDTH);
                let area = Rect::around(Point::new(x, y), first_cell.width(), first_cell.height());
                let tone = TONES[world.events()[event].process];
                let price = self.price(event).unwrap_or_default();
                scene.add(format!("order/{row}/{column}"), Cell::new(price, area, tone));
                end = area.right_center();
            }
        }

        let verdict = Pill::new("✗ Old price wins", end.offset(GAP, 0.0), Tone::Red);
        scene.add("verdict", verdict.filled().align(Align::Start));
    }
}
