//! The inside of a lone limiter: its count, its log, or its bucket.

use hb_diagram::scene::{
    Align, Dot, Group, Label, Link, Mark, Point, Rect, Route, Scene, Timer, Tone,
};
use hb_service_views::scene::Stage;
use hb_sim::Micros;

use super::layout::Layout;
use super::state::{Allowance, State};
use super::{LIMITER, REQUEST, TOKEN, wording};
use crate::rate_limiter::params::Algorithm;
use crate::rate_limiter::world::WINDOW;

/// Places for a number of round things, in rows from the bottom up.
struct Slots {
    area: Rect,
    columns: usize,
    pitch: f64,
}

impl Slots {
    /// Makes the places as large as `area` allows, in rows of five or ten so that they count easily.
    fn new(area: Rect, count: usize) -> Self {
        let columns = if count > 15 { 10 } else { count.clamp(1, 5) };
        let rows = count.div_ceil(columns).max(1) as f64;
        let pitch = (area.width() / columns.max(5) as f64).min(area.height() / rows);
        Self {
            area: Rect::around(area.center(), columns as f64 * pitch, rows * pitch),
            columns,
            pitch,
        }
    }

    /// Lowers the places, as if they had settled on `floor`.
    fn resting_on(mut self, floor: f64) -> Self {
        self.area.bottom = floor;
        self
    }

    fn center(&self, index: usize) -> Point {
        let across = ((index % self.columns) as f64 + 0.5) * self.pitch;
        let up = ((index / self.columns) as f64 + 0.5) * self.pitch;
        Point::new(self.area.left + across, self.area.bottom - up)
    }

    fn dot(&self, index: usize, tone: Tone) -> Dot {
        Dot::new(self.center(index), 0.43 * self.pitch, tone)
    }
}

/// Adds the limiter's state above its gate, between its name and its count.
pub(super) fn draw(scene: &mut Scene, layout: &Layout, state: &State<'_>, allowance: &Allowance) {
    let bounds = layout.mechanism();
    let control = Route::straight(bounds.bottom_center(), layout.gateway(0).top_center());
    scene.add("control", Link::wire(control));

    match state.algorithm {
        Algorithm::FixedWindow | Algorithm::SlidingCounter => {
            counter(scene, bounds, state, allowance);
        }
        Algorithm::SlidingLog => log(scene, bounds, state.snapshot.at, allowance),
        Algorithm::TokenBucket => tokens(scene, bounds, allowance),
        Algorithm::LeakyBucket => backlog(scene, bounds, state, allowance),
    }

    let margin = layout.canvas.pick(7.0, 16.0);
    let size = layout.canvas.pick(13.0, 16.0);
    let left = bounds.left_center().offset(-margin, -9.0);
    let name = Label::new(state.algorithm.label(), left, Tone::Ink);
    let rule = Label::note(wording::rule(state), left.offset(0.0, size + 5.0));
    scene.add("limiter/name", name.size(size).align(Align::End));
    scene.add("limiter/rule", rule.align(Align::End));

    let right = bounds.right_center().offset(margin, -9.0);
    let count = Label::new(wording::count(state, allowance), right, super::tone(state, allowance));
    let detail = Label::note(wording::detail(state, allowance), right.offset(0.0, size + 5.0));
    scene.add("limiter/count", count.size(size).align(Align::Start));
    scene.add("limiter/detail", detail.align(Align::Start));
}

/// Adds a box with a place for each request that it can allow, and marks the unused places.
fn panel(scene: &mut Scene, bounds: Rect, allowance: &Allowance) -> Slots {
    scene.add("limiter", Group { bounds, tone: LIMITER });
    let slots = Slots::new(bounds.expanded(-5.0), allowance.size);
    for index in allowance.used()..allowance.size {
        scene.add(format!("slot/{index}"), slots.dot(index, Tone::Gray).hollow());
    }
    slots
}

/// Adds a dot for each counted request. Those estimated from the previous window are gray.
fn counter(scene: &mut Scene, bounds: Rect, state: &State<'_>, allowance: &Allowance) {
    let slots = panel(scene, bounds, allowance);
    let carried_over = allowance.carried_over(state.snapshot.at);
    for index in 0..allowance.used() {
        let tone = if index < carried_over { Tone::Gray } else { LIMITER };
        scene.add(format!("slot/{index}"), slots.dot(index, tone));
    }
}

/// Adds a stopwatch for each logged request, which runs out when the request stops counting.
fn log(scene: &mut Scene, bounds: Rect, at: Micros, allowance: &Allowance) {
    let slots = panel(scene, bounds, allowance);
    for (index, &time) in allowance.latest().iter().enumerate() {
        let timer = Timer {
            center: slots.center(index),
            radius: 0.36 * slots.pitch,
            remaining: 1.0 - at.progress(time, time.plus(WINDOW)),
            tone: LIMITER,
        };
        let serial = allowance.allowed_at.len() - allowance.latest().len() + index;
        scene.add(format!("entry/{serial}"), timer);
    }
}

/// Adds an open bucket, with room for `size` things.
fn bucket(scene: &mut Scene, bounds: Rect, size: usize, tone: Tone) -> Slots {
    let taper = 0.08 * bounds.width();
    let Rect { left, top, right, bottom } = bounds;
    let outline = format!(
        "M{left:.1} {top:.1}L{:.1} {bottom:.1}H{:.1}L{right:.1} {top:.1}",
        left + taper,
        right - taper
    );
    scene.add("bucket", Mark::path(outline, tone).width(2.5));

    let inside = Rect { left: left + taper + 2.0, right: right - taper - 2.0, ..bounds };
    Slots::new(inside, size).resting_on(bottom - 2.0)
}

/// Adds the tokens that are left, and the next one on its way down.
fn tokens(scene: &mut Scene, bounds: Rect, allowance: &Allowance) {
    let slots = bucket(scene, bounds, allowance.size, TOKEN);
    for index in 0..allowance.size {
        let token = if index < allowance.left {
            slots.dot(index, TOKEN)
        } else {
            slots.dot(index, Tone::Gray).hollow()
        };
        scene.add(format!("slot/{index}"), token);
    }

    let source = bounds.above(0.2 * bounds.height());
    let refill = Route::straight(source, source.offset(0.0, 0.45 * bounds.height()));
    if allowance.left < allowance.size {
        scene.add("refill", Link::dashed_arrow(refill, TOKEN));
        scene.add("refill/token", Dot::new(source, 0.43 * slots.pitch, TOKEN));
    }
}

/// Adds the requests that are waiting, from the one that leaves next.
fn backlog(scene: &mut Scene, bounds: Rect, state: &State<'_>, allowance: &Allowance) {
    let slots = bucket(scene, bounds, allowance.size, LIMITER);
    let waiting = state.snapshot.attempts.iter().filter(|attempt| attempt.stage == Stage::Queued);
    for (index, attempt) in waiting.enumerate() {
        scene.add(&attempt.key, slots.dot(index, REQUEST));
    }
}
