//! The space between the rulers, which shows the one thing that decides the order of the writes.

use hb_diagram::scene::{Align, Canvas, Dot, Label, Link, Mark, Pill, Point, Rect, Route, Tone};
use hb_sim::{MS, Micros};
use hb_theory::clocks::Reading;

use super::contest::NEGLIGIBLE_ERROR;
use super::layout::Side;
use super::wording::{self, duration};
use super::{Painter, tone_of};
use crate::clock_skew::LogEntry;
use crate::clock_skew::names::{letter, milliseconds, person, price};

impl Painter<'_> {
    /// Draws a message, a commit wait, a clock's adjustment, or else the skew.
    pub(super) fn mechanism(&mut self) {
        let contest = self.contest;
        let Some(earlier) = contest.earlier.write else { return };
        if let Some(receipt) = contest.receipt {
            self.message(&earlier, &receipt);
        } else if earlier.commit_wait() > Micros::ZERO {
            self.commit_wait(&earlier);
        } else if let Some(change) = contest.adjustment(&contest.earlier) {
            self.adjustment(change);
        } else if contest.skew().abs() >= NEGLIGIBLE_ERROR {
            self.skew(&earlier);
        }
    }

    /// Draws the skew as the distance to where the other clock has the same reading.
    fn skew(&mut self, write: &LogEntry) {
        let skew = self.contest.skew();
        let start = self.layout.branch();
        let end = Point::new(self.layout.x_on_ruler(write.started_at, skew), start.y);
        self.scene.add("skew/arrow", Link::arrow(Route::straight(start, end), Tone::Red));
        self.caption(&format!("{} of clock skew", duration(skew.abs())), Tone::Red);
        self.landing(end, write.timestamps.wall, tone_of(write.machine));
    }

    /// Draws the message that carries the earlier write's timestamp to the other server.
    fn message(&mut self, sent: &LogEntry, receipt: &LogEntry) {
        let contest = self.contest;
        let start = self.layout.branch();
        let corner = Point::new(self.layout.x_on_ruler(receipt.started_at, 0), start.y);
        let end = Point::new(corner.x, self.layout.ruler(Side::Later).top);
        let progress = contest.now.progress(sent.started_at, receipt.started_at);
        let route = Route([start, corner, corner, end]).until(progress);
        if progress > 0.0 {
            self.scene.add("message", Link::arrow(route, tone_of(sent.machine)));
        }

        let price = price(sent.operation.value());
        let arrival = format!("{price} reaches {}", letter(receipt.machine));
        let writer = person(receipt.machine);
        if receipt.started_at > contest.now {
            self.caption(&format!("{price} is on its way"), tone_of(sent.machine));
        } else if contest.later.write.is_none() {
            self.caption(&arrival, tone_of(sent.machine));
        } else if receipt.started_at > contest.later.time {
            self.caption(&format!("{arrival} after {writer} writes"), Tone::Red);
        } else {
            self.caption(&format!("{arrival} before {writer} writes"), Tone::Green);
        }
    }

    /// Draws the margin that TrueTime adds, and a bar that grows until the timestamp has passed.
    fn commit_wait(&mut self, write: &LogEntry) {
        let layout = self.layout;
        let start = layout.branch();
        let margin = write.timestamps.truetime.latest.since(write.timestamps.wall);
        let anchor = layout.reading(Side::Earlier, start.x + layout.canvas.pick(26.0, 30.0));
        let sum = format!("+ {} margin = {}", duration(margin), write.timestamp);
        let label = Label::new(sum, anchor, tone_of(write.machine)).size(layout.text_size());
        self.scene.add_first_that_fits("margin", [label.align(Align::Start)]);

        let until = self.contest.now.min(write.committed_at);
        let waited = until.minus(write.started_at).signed();
        if waited == 0 {
            return;
        }
        let end = Point::new(layout.x_on_ruler(until, 0), start.y);
        self.scene.add("wait", Mark::lines([[start, end]], Tone::Green).width(9.0));

        if until < write.committed_at {
            self.caption(&format!("has waited {}", duration(waited)), Tone::Green);
        } else {
            self.caption(&wording::finished_wait(waited, margin), Tone::Green);
            self.landing(end, self.contest.later.reading(until), Tone::Green);
        }
    }

    /// Draws the top clock's last adjustment between the writes, as a hop along its ruler.
    fn adjustment(&mut self, change: i64) {
        let layout = self.layout;
        let lane = &self.contest.earlier;
        let last = lane.segments.iter().rfind(|segment| segment.at <= self.contest.later.time);
        let Some(last) = last else { return };
        let before = lane.clock(last.at.minus(Micros(1))).reading(last.at);
        let after = last.clock.reading(last.at);
        let jump = after.since(before);

        // A slewed clock changes its speed instead of jumping.
        if jump.abs() < NEGLIGIBLE_ERROR {
            self.caption(&format!("clock corrected by {}", duration(change.abs())), Tone::Green);
            return;
        }

        let ruler = layout.ruler(Side::Earlier);
        let from = Point::new(layout.x_on_ruler(last.at, -jump), ruler.bottom);
        let to = Point::new(layout.x_on_ruler(last.at, 0), ruler.bottom);
        let hop = Route::arch(from, to, layout.canvas.pick(-19.0, -30.0));
        self.scene.add("jump", Link::arrow(hop, Tone::Green));
        self.mark_reading(Side::Earlier, "jump/to", to.x, after, Tone::Green);
        self.mark_reading(Side::Earlier, "jump/from", from.x, before, Tone::Green);

        let direction = if jump < 0 { "back" } else { "ahead" };
        let text = format!("clock jumps {direction} {}", duration(jump.abs()));
        let y = hop.point_at(0.5).y + 13.0;
        let label = |x| Label::new(&text, Point::new(x, y), Tone::Green).size(layout.text_size());

        // The label is under the hop, but clear of the earlier write's line and of the edge.
        let reach = label(0.0).bounds().width() / 2.0;
        let x = from.x.midpoint(to.x).max(layout.branch().x + 8.0 + reach).min(ruler.right - reach);
        self.scene.add("mechanism", label(x));
    }

    /// Drops a guide from the end of a distance to the lower ruler, unless that is beyond it.
    fn landing(&mut self, end: Point, reading: Reading, tone: Tone) {
        let ruler = self.layout.ruler(Side::Later);
        if ruler.left < end.x && end.x < ruler.right {
            let foot = Point::new(end.x, ruler.top);
            self.scene.add("landing/line", Mark::lines([[end.offset(0.0, -4.5), foot]], tone));
            self.scene.add("landing/dot", Dot::new(foot, 4.0, tone));
            if self.layout.canvas == Canvas::Wide {
                self.mark_reading(Side::Later, "landing", end.x, reading, tone);
            }
        }
    }

    /// Highlights a reading if it's on the ruler and has room.
    fn mark_reading(&mut self, side: Side, key: &str, x: f64, reading: Reading, tone: Tone) {
        // A fraction of a millisecond is too small to see on most rulers.
        let unit = if self.layout.gap >= Micros::from_millis(10) { MS } else { 1 };
        let text = milliseconds((reading.since(Reading::START) + unit / 2).div_euclid(unit) * unit);
        let center = self.layout.reading(side, x);
        if self.layout.ruler(side).contains(Rect::around(center, 1.0, 1.0)) {
            self.scene.add_first_that_fits(key, [Pill::new(text, center, tone)]);
        }
    }

    /// Names the mechanism, just above it. The longest names and prices need smaller text.
    fn caption(&mut self, text: &str, tone: Tone) {
        let size = self.layout.text_size();
        let label = Label::new(text, self.layout.branch().offset(9.0, -1.1 * size), tone);
        let labels = [size, 12.0].map(|size| label.clone().align(Align::Start).size(size));
        self.scene.add_first_that_fits("mechanism", labels);
    }
}
