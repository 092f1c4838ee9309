//! The slow call by itself, for a phone, where the whole waterfall would bury it.

use hb_diagram::scene::{
    Actor, Align, Cell, Dot, Icon, Label, Link, Pill, Point, Queue, Rect, Route, Scene, Tone,
};
use hb_service_views::format::duration;
use hb_sim::Micros;

use super::icons::icon;
use super::state::{Call, Checkout, Phase};
use super::wording;
use crate::trace_detective::params::Suspect;

const CUSTOMER: Rect = Rect::new(16.0, 10.0, 44.0, 44.0);
/// The row of the slow call: who makes it, where it waits, and who serves it.
const CALLER: Rect = Rect::new(16.0, 88.0, 44.0, 44.0);
const QUEUE: Rect = Rect::new(90.0, 97.0, 156.0, 26.0);
const CALLEE: Rect = Rect::new(276.0, 88.0, 44.0, 44.0);
/// The same call as its trace reports it.
const BAR: Rect = Rect::new(90.0, 178.0, 214.0, 28.0);
/// The distance from a shape to the middle of the text above or below it.
const TEXT_OFFSET: f64 = 13.0;
const CELL_SPACING: f64 = 3.0;

/// A call that was slow because of the time before its span.
pub(super) struct Gap<'a> {
    checkout: &'a Checkout,
    service: Suspect,
    call: &'a Call,
}

impl<'a> Gap<'a> {
    /// Returns `None` unless one such call explains a checkout that succeeded.
    pub fn read(checkout: &'a Checkout) -> Option<Self> {
        let row = checkout.slow_row().filter(|_| !checkout.has_failed)?;
        let [call] = row.calls.as_slice() else { return None };
        let delay = row.delay()?;
        let is_before_span =
            delay.phase == Phase::Gap && delay.start == call.segments.first()?.start;
        is_before_span.then_some(Self { checkout, service: row.service, call })
    }

    /// Draws the call's way to the service, above what the trace reports of it.
    pub fn draw(&self, scene: &mut Scene) {
        let waited = format!("✗ Customer waits {}", duration(self.checkout.latency));
        let outcome =
            Pill::new(waited, CUSTOMER.right_center().offset(TEXT_OFFSET, 0.0), Tone::Red);
        scene.add("customer", Actor::new(Icon::Person, CUSTOMER, Tone::Purple));
        scene.add("outcome", outcome.filled().align(Align::Start));

        for (service, bounds) in [(Suspect::Checkout, CALLER), (self.service, CALLEE)] {
            let key = service.id();
            scene.add(key, Actor::new(icon(service), bounds, Tone::Blue));
            scene.add(format!("{key}/name"), Label::name(wording::name(service), bounds));
        }
        for (index, [from, to]) in
            [[CUSTOMER, CALLER], [CALLER, QUEUE], [QUEUE, CALLEE]].into_iter().enumerate()
        {
            scene.add(
                format!("gap/arrow/{index}"),
                Link::arrow(Route::between(from, to), Tone::Blue),
            );
        }

        let last = draw_queue(scene, QUEUE);
        let ours = Point::new(last.x, QUEUE.below(TEXT_OFFSET).y);
        scene.add(
            "gap/queue/name",
            Label::new("Queue of calls", QUEUE.above(TEXT_OFFSET), Tone::Ink),
        );
        scene.add("gap/call", Label::new("this call", ours, Tone::Red));
        self.time_line(scene);
    }

    /// Splits the caller's wait into the gap and the span.
    fn time_line(&self, scene: &mut Scene) {
        let Call { latency, span, .. } = *self.call;
        let title = Point::new(CALLER.center().x, BAR.center().y);
        scene.add("gap/title", Label::new("Its trace", title, Tone::Ink));

        let gap = latency.minus(span);
        let split = BAR.left + BAR.width() * gap.progress(Micros::ZERO, latency);
        let waiting = Rect { right: split - CELL_SPACING, ..BAR };
        let text = format!("{} gap, in the queue", duration(gap));
        scene.add("gap/waiting", Cell::new(text, waiting, Tone::Red).dashed());
        scene.add("gap/service", Cell::new("", Rect { left: split, ..BAR }, Tone::Blue).filled());

        let anchor = Point::new(CALLEE.right, BAR.below(TEXT_OFFSET).y);
        let work = Label::new(format!("{} of work", duration(span)), anchor, Tone::Blue);
        scene.add("gap/service/name", work.align(Align::End));
    }
}

/// Draws a queue with the traced call behind the others, and returns where that call is.
///
/// A trace doesn't record a queue's length, so the others simply fill `bounds`.
pub(super) fn draw_queue(scene: &mut Scene, bounds: Rect) -> Point {
    let queue = Queue { bounds, tone: Tone::Red };
    scene.add("gap/queue", queue);

    let last = queue.capacity().saturating_sub(1);
    for position in 0..=last {
        let tone = if position == last { Tone::Red } else { Tone::Gray };
        let dot = Dot::new(queue.slot(position), queue.item_radius(), tone);
        scene.add(format!("gap/queue/{position}"), dot);
    }
    queue.slot(last)
}
