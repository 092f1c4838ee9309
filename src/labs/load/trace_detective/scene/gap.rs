//! The slow call by itself, for a phone, where the whole waterfall would bury it.

use hb_diagram::scene::{
    Actor, Align, Cell, Group, Icon, Label, Link, Mark, Pill, Point, Rect, Route, Scene, Tone,
};
use hb_service_views::format::duration;
use hb_sim::Micros;

use super::icons::icon;
use super::state::{Call, Checkout, Phase};
use super::wording;
use crate::trace_detective::params::Suspect;

/// The row of the customer and the three services on the way to the slow call.
const CHAIN: Rect = Rect::new(4.0, 38.0, 328.0, 44.0);
/// The enlargement of that call, and the time line in it.
const PANEL: Rect = Rect::new(12.0, 126.0, 312.0, 116.0);
const BAR: Rect = Rect::new(26.0, 174.0, 284.0, 34.0);
/// The distance from a shape to the middle of the text above or below it.
const TEXT_OFFSET: f64 = 15.0;
const BRACKET_HEIGHT: f64 = 6.0;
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

    pub fn draw(&self, scene: &mut Scene) {
        let icons = [0, 1, 2, 3].map(|index| {
            Rect::around(CHAIN.column(index, 4).center(), CHAIN.height(), CHAIN.height())
        });
        let [customer, _, caller, callee] = icons;
        let waited = format!("✗ {}", duration(self.checkout.latency));
        scene.add("customer", Actor::new(Icon::Person, customer, Tone::Purple));
        scene.add("customer/name", Label::name("Customer", customer));
        scene.add("outcome", Pill::new(waited, customer.above(TEXT_OFFSET), Tone::Red).filled());

        let services = [Suspect::Gateway, Suspect::Checkout, self.service];
        for (service, pair) in services.into_iter().zip(icons.windows(2)) {
            let &[from, to] = pair else { continue };
            let key = service.id();
            let tone = if service == self.service { Tone::Red } else { Tone::Blue };
            scene.add(key, Actor::new(icon(service), to, Tone::Blue));
            scene.add(format!("{key}/name"), Label::name(wording::name(service), to));
            scene.add(format!("{key}/arrow"), Link::arrow(Route::between(from, to), tone));
        }

        let middle = Route::between(caller, callee).point_at(0.5);
        let label =
            Label::new("slow call", Point::new(middle.x, CHAIN.top - TEXT_OFFSET), Tone::Red);
        let leader = [middle, Point::new(middle.x, PANEL.top)];
        scene.add("gap/call", label);
        scene.add("gap/leader", Mark::lines([leader], Tone::Red).dashed());
        self.time_line(scene);
    }

    /// Splits the caller's wait into the gap and the span.
    fn time_line(&self, scene: &mut Scene) {
        let name = wording::name(self.service);
        let Call { latency, span, .. } = *self.call;
        scene.add("gap/panel", Group { bounds: PANEL, tone: Tone::Gray });

        let top = BAR.above(2.0 * BRACKET_HEIGHT);
        let path = format!(
            "M{} {}v-{BRACKET_HEIGHT}H{}v{BRACKET_HEIGHT}",
            BAR.left,
            top.y + BRACKET_HEIGHT,
            BAR.right
        );
        let title = format!("Checkout waits {} for {name}", duration(latency));
        scene.add("gap/bracket", Mark::path(path, Tone::Gray));
        scene.add("gap/title", Label::new(title, top.offset(0.0, -TEXT_OFFSET), Tone::Ink));

        let gap = latency.minus(span);
        let split = BAR.left + BAR.width() * gap.progress(Micros::ZERO, latency);
        let waiting = Cell::new(
            format!("{} gap", duration(gap)),
            Rect { right: split - CELL_SPACING, ..BAR },
            Tone::Red,
        );
        scene.add("gap/waiting", waiting.dashed());
        scene.add("gap/service", Cell::new("", Rect { left: split, ..BAR }, Tone::Blue).filled());

        let y = BAR.below(TEXT_OFFSET).y;
        let before =
            Label::new(format!("{name} hasn’t started"), Point::new(BAR.left, y), Tone::Red);
        let work =
            Label::new(format!("{} of work", duration(span)), Point::new(BAR.right, y), Tone::Blue);
        scene.add("gap/waiting/name", before.align(Align::Start));
        scene.add("gap/service/name", work.align(Align::End));
    }
}
