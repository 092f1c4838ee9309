//! The lab's scene: phones send scores to windows, which send their sums to a dashboard.

mod layout;
mod moment;
#[cfg(test)]
mod tests;
mod wording;

use hb_diagram::scene::{
    Actor, Align, Callout, Canvas, Cell, Group, Icon, Label, Link, Mark, Message, Pill, Point,
    Rect, Route, Scene, Stat, Tone,
};
use hb_sim::{History, Micros};

use self::layout::Layout;
use self::moment::{Moment, Phase};
use super::dashboard::Row;
use super::params::WindowKind;
use super::scores::{format_hm, format_hms};
use super::{Disposition, Score, Span, Timing, Windows};

/// The color of the scores, and of a window that is open for them.
const SCORE: Tone = Tone::Blue;
/// The color of the watermark.
const WATERMARK: Tone = Tone::Purple;
/// The color of a closed window that is kept, and of a late score that it counts.
const KEPT: Tone = Tone::Gold;

/// How long before its arrival a score is drawn leaving its phone, in seconds.
const TRAVEL_TIME: i64 = 15;
/// A bar chart.
const DASHBOARD_ICON: &str = "M -.8 .7 L .8 .7 M -.5 .7 L -.5 0 M 0 .7 L 0 -.7 M .5 .7 L .5 -.3";

/// Draws the scores, the windows, and the dashboard as of `at`.
pub fn draw(history: &History<Windows>, at: Micros, canvas: Canvas) -> Scene {
    let world = history.world_at(at);
    let moment = Moment::new(&world, at.min(history.end()));
    let layout = Layout::new(canvas, world.scores(), world.params().size);
    let windows = moment.windows(layout.end);

    // Every value has its place on the dashboard from the start, so that the others hold still.
    let mut columns: Vec<Span> = history.last().rows().iter().map(|row| row.span).collect();
    if world.params().kind != WindowKind::Session {
        columns.clone_from(&windows);
    }

    let scene = Scene::new(canvas, wording::description(&moment));
    let mut painter = Painter { scene, layout, moment: &moment };
    painter.frame();
    for score in world.scores().iter().filter(|score| score.event_time <= moment.now) {
        painter.score(*score);
    }
    painter.watermark();
    painter.label_scores();
    for (index, window) in windows.iter().enumerate() {
        painter.window(index, *window);
    }
    for (index, span) in columns.iter().enumerate() {
        let bounds = painter.layout.value(index, columns.len());
        painter.value(index, *span, bounds);
        if windows.contains(span) {
            painter.results(index, *span, bounds);
        }
    }
    painter.callout();
    painter.messages();
    painter.scene
}

/// Returns the time, when the first sum was sent, and how many points were dropped, as of `at`.
pub fn stats(history: &History<Windows>, at: Micros) -> Vec<Stat> {
    let world = history.world_at(at);
    let now = Moment::new(&world, at.min(history.end())).now;
    let first_sum = world.operator().panes.first().map(|pane| format_hms(pane.at));
    let dropped: i64 = world.dropped().iter().map(|score| score.points).sum();

    vec![
        Stat::new("Time now", format_hms(now), Tone::Ink),
        Stat::new("First sum sent at", first_sum.unwrap_or_else(|| "–".to_owned()), Tone::Ink),
        Stat::new(
            "Points dropped",
            dropped.to_string(),
            if dropped > 0 { Tone::Red } else { Tone::Ink },
        ),
    ]
}

/// Adds the parts of one moment to a scene.
struct Painter<'a> {
    scene: Scene,
    layout: Layout,
    moment: &'a Moment<'a>,
}

impl Painter<'_> {
    /// Draws what never changes: the event times, the dashboard's box, and the name of each row.
    fn frame(&mut self) {
        for time in self.layout.ticks() {
            self.scene
                .add(format!("tick/{time}"), Label::note(format_hm(time), self.layout.tick(time)));
        }

        let dashboard = self.layout.dashboard();
        self.scene.add("dashboard/box", Group { bounds: dashboard, tone: Tone::Gray });
        if self.layout.canvas == Canvas::Narrow {
            let corner = Point::new(dashboard.right - 9.0, dashboard.bottom - 11.0);
            self.scene.add(
                "dashboard/name",
                Label::new("Dashboard", corner, Tone::Ink).align(Align::End),
            );
            return;
        }

        for (key, name, icon, row) in [
            ("players", "Players", Icon::Person, self.layout.phones()),
            ("windows", "Windows", Icon::Server, self.layout.band()),
            ("dashboard", "Dashboard", Icon::Pictogram(DASHBOARD_ICON), dashboard),
        ] {
            let bounds = Layout::row_icon(row);
            self.scene.add(key, Actor::new(icon, bounds, Tone::Gray));
            self.scene.add(format!("{key}/name"), Label::name(name, bounds));
        }
    }

    /// Draws a score on its phone until it's sent, and then in its window.
    fn score(&mut self, score: Score) {
        let key = format!("score/{}", score.index);
        let points = format!("+{}", score.points);
        let token = self.layout.token(score);
        let route = self.route(score);
        let phone = |tone| Actor::new(Icon::Phone, self.layout.phone(score), tone);
        let is_focus = self.moment.focus().is_some_and(|(focus, _)| focus == score);

        let (phone, link) = match self.moment.world.disposition(score) {
            None if self.travel_progress(score).is_some() => {
                (phone(SCORE), Some(Link::idle(route)))
            }
            None => (phone(SCORE).value(points), None),
            Some(Disposition::OnTime) => {
                // Boxes would crowd a window on a phone.
                match self.layout.canvas {
                    Canvas::Narrow => {
                        self.scene.add(&key, Label::new(points, token.center(), SCORE));
                    }
                    Canvas::Wide => self.scene.add(&key, Cell::new(points, token, SCORE)),
                }
                if !is_focus {
                    return;
                }
                (phone(SCORE), Some(Link::arrow(route, SCORE)))
            }
            Some(Disposition::Late) => {
                self.scene.add(&key, Cell::new(points, token, KEPT).filled());
                (phone(KEPT), Some(Link::arrow(route, KEPT)))
            }
            Some(Disposition::Dropped) => {
                let edge = Point::new(token.center().x, self.layout.band().top);
                let stopped = Route::straight(route.point_at(0.0), edge);
                (phone(Tone::Red).value(points), Some(Link::lost(stopped)))
            }
        };

        self.scene.add(format!("{key}/phone"), phone);
        if let Some(link) = link {
            self.scene.add(format!("{key}/link"), link);
        }
    }

    /// Returns the path from a score's phone to its place in its window.
    fn route(&self, score: Score) -> Route {
        Route::straight(self.layout.phone(score).below(2.0), self.layout.token(score).above(2.0))
    }

    /// Returns how far a score has traveled, if it's about to arrive.
    fn travel_progress(&self, score: Score) -> Option<f64> {
        let remaining = score.processing_time - self.moment.now;
        let is_traveling =
            remaining < TRAVEL_TIME && self.moment.world.disposition(score).is_none();
        is_traveling.then(|| 1.0 - remaining as f64 / TRAVEL_TIME as f64)
    }

    /// Labels the score that matters most if it was late, and otherwise one that is still waiting.
    fn label_scores(&mut self) {
        let beside = |score| self.layout.phone(score).right_center().offset(6.0, 0.0);
        let late =
            self.moment.focus().filter(|(_, disposition)| *disposition != Disposition::OnTime);
        let Some((score, disposition)) = late else {
            let mut waiting = self.moment.world.scores_where(|disposition| disposition.is_none());
            waiting.retain(|score| {
                score.event_time <= self.moment.now && self.travel_progress(*score).is_none()
            });
            let labels = waiting
                .into_iter()
                .map(|score| Label::note("Not sent yet", beside(score)).align(Align::Start));
            self.scene.add_first_that_fits("waiting", labels);
            return;
        };

        let text = format!("Arrived at {}", format_hm(score.processing_time));
        let arrival = Label::note(text, beside(score)).align(Align::Start);
        self.scene.add_first_that_fits("arrival", [arrival]);

        if disposition == Disposition::Dropped {
            let anchor = Point::new(self.layout.phone(score).center().x, self.layout.gap_y() - 3.0);
            let pills = [Align::Middle, Align::Start, Align::End]
                .map(|align| Pill::new("Dropped", anchor, Tone::Red).filled().align(align));
            self.scene.add_first_that_fits("dropped", pills);
        }
    }

    fn messages(&mut self) {
        for &score in self.moment.world.scores() {
            let Some(progress) = self.travel_progress(score) else { continue };
            if score.event_time <= self.moment.now {
                let message =
                    Message::new(format!("+{}", score.points), self.route(score), progress, SCORE);
                self.scene.add_message(format!("score/{}/message", score.index), message);
            }
        }
    }

    /// Draws the watermark as a flag. When the stream ends, it passes every window.
    fn watermark(&mut self) {
        let Some(time) = self.moment.watermark else { return };
        let band = self.layout.band();
        let top = Point::new(self.layout.x(time), self.layout.gap_y());
        let pole = Mark::lines([[top, Point::new(top.x, band.bottom + 2.0)]], WATERMARK);
        self.scene.add("watermark/line", pole.width(2.6));

        let text = match (self.moment.moving_watermark(), self.layout.canvas) {
            (Some(time), Canvas::Wide) => format!("Watermark {}", format_hms(time)),
            _ => "Watermark".to_owned(),
        };
        let flag = |x| Pill::new(&text, Point::new(x, top.y), WATERMARK).filled();
        let half_width = flag(0.0).bounds().right;

        // The flag flies away from the arrow of the score that matters most.
        let arrow = self.moment.focus().map(|(score, _)| self.layout.phone(score).center().x);
        let reach = half_width - Pill::HEIGHT / 2.0;
        let x = if arrow.is_some_and(|x| x > top.x) { top.x - reach } else { top.x + reach };
        let limit = self.layout.canvas.bounds().right - half_width - 1.0;
        self.scene.add("watermark", flag(x.clamp(band.left + half_width, limit)));
    }

    fn window(&mut self, index: usize, span: Span) {
        let key = format!("window/{}", span.from);
        let mut bounds = self.layout.window(span);
        let mut anchor = self.layout.caption(bounds);
        if self.moment.world.params().kind == WindowKind::Sliding {
            bounds = self.layout.lane(bounds, index);
            anchor = bounds.center();
        }

        let (texts, tone) = match self.moment.phase(span) {
            Phase::Open => (["Open window", "Open"], SCORE),
            Phase::Retained => (["Closed, but kept", "Kept"], KEPT),
            Phase::Expired => (["Closed window", "Closed"], Tone::Gray),
        };
        self.scene.add(&key, Group { bounds, tone });

        // A caption stays on the roomier side of the watermark.
        let mut room = bounds;
        if let Some(x) = self.moment.watermark.map(|time| self.layout.x(time))
            && (bounds.left..bounds.right).contains(&x)
        {
            room = if x < anchor.x { Rect { left: x, ..room } } else { Rect { right: x, ..room } };
            anchor.x = room.center().x;
        }
        let labels = texts.map(|text| Label::new(text, anchor, tone));
        let fitting = labels.into_iter().filter(|label| {
            label.bounds().width() + 10.0 < room.width() && label.bounds().height() < room.height()
        });
        self.scene.add_first_that_fits(format!("{key}/phase"), fitting);
    }

    /// Draws what the dashboard shows for a window, and a note under it.
    fn value(&mut self, index: usize, span: Span, bounds: Rect) {
        let key = format!("value/{index}");
        let row = self.moment.row(span);
        let Some(row) = row.filter(|row| !row.panes.is_empty() || self.moment.is_wrong(row)) else {
            if self.moment.world.params().kind != WindowKind::Session {
                let text = if bounds.width() > 80.0 { "No sum yet" } else { "" };
                self.scene.add(key, Cell::new(text, bounds, Tone::Gray).dashed());
            }
            return;
        };
        self.scene.add(&key, self.value_cell(row, bounds));

        let anchor = bounds.below(self.layout.canvas.pick(11.0, 17.0));
        let size = self.layout.canvas.pick(12.0, 13.0);
        let is_wrong = self.moment.is_wrong(row);
        let note = wording::note(row, is_wrong).map(|text| {
            let label = if is_wrong {
                Label::new(text, anchor, Tone::Red)
            } else {
                Label::note(text, anchor)
            };
            label.size(size)
        });
        let fitting = note.filter(|label| label.bounds().width() <= 1.3 * bounds.width());
        self.scene.add_first_that_fits(format!("{key}/note"), fitting);
    }

    fn value_cell(&self, row: &Row, bounds: Rect) -> Cell {
        let last = row.panes.last();
        let sum = row.shown.or(last.map(|pane| pane.value)).unwrap_or_default();
        let cell = |mark: &str, tone| {
            let texts = [format!("{mark}Sum {sum}"), format!("{mark}{sum}"), sum.to_string()];
            let fits = |text: &String| {
                Label::note(text, bounds.center()).bounds().width() <= bounds.width()
            };
            Cell::new(texts.into_iter().find(fits).unwrap_or_default(), bounds, tone)
        };

        if self.moment.is_wrong(row) {
            cell("✗ ", Tone::Red).filled()
        } else if row.shown.is_none() {
            cell("", Tone::Gray).struck()
        } else if last.is_some_and(|pane| pane.timing == Timing::Early) {
            cell("", SCORE).dashed()
        } else if self.moment.has_counted_straggler(row) {
            cell("✓ ", Tone::Green).filled()
        } else {
            cell("", Tone::Gray)
        }
    }

    /// Draws an arrow from a window to its value, and lists its results if it has sent several.
    fn results(&mut self, index: usize, span: Span, value: Rect) {
        let Some(row) = self.moment.row(span).filter(|row| !row.panes.is_empty()) else { return };
        let texts = wording::results(self.moment, row);

        let route = Route::vertical(self.layout.outlet(span), value.above(2.0));
        self.scene.add(format!("results/{index}"), Link::arrow(route, Tone::Gray));

        let anchor = Point::new(route.point_at(0.5).x, self.layout.results_y());
        let pills = texts.into_iter().map(|text| Pill::new(text, anchor, Tone::Ink));
        self.scene.add_first_that_fits(format!("results/{index}/values"), pills);
    }

    fn callout(&mut self) {
        let (text, subject) = wording::callout(self.moment);
        let mut callout =
            Callout::new(&text, self.layout.callout(), self.layout.canvas.pick(336.0, 548.0));
        if let Some(score) = subject {
            let tip = self.layout.phone(score).top_center();
            let margin = callout.bounds().width() / 2.0 + 0.5;
            let left = self.layout.canvas.pick(0.0, self.layout.band().left);
            let x = tip.x.max(left + margin).min(self.layout.canvas.bounds().right - margin);
            callout = callout.centered_on(Point::new(x, self.layout.callout().y)).pointing_at(tip);
        }
        self.scene.add("callout", callout);
    }
}
