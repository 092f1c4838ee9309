//! Draws one period of a diagram. Lines of one style share a part, and every label is optional, so
//! any number of lanes and messages fits.

use std::ops::RangeInclusive;

use hb_diagram::scene::{
    Align, Canvas, Label, Mark, Point, Rect, Route, Scene, Tone, text_width, wrap_text,
};
use hb_sim::Micros;

use super::{Arrow, Diagram, Ending, Event, Lane, Marker, OutageKind, Position};
use crate::chart::{Axis, Chart, ROW_HEIGHT};

/// The space around the lanes' names.
const GAP: f64 = 6.0;
/// The distance between two rows of labels.
const LINE_HEIGHT: f64 = 15.0;
/// The distance from a lane to the middle of its nearest labels.
const LABEL_OFFSET: f64 = 13.5;
/// The least space beside a label, so that two don't read as one.
const LABEL_MARGIN: f64 = 4.0;
/// The most rows of labels on each side of a lane.
const MAX_LABEL_ROWS: u8 = 3;
/// With more messages than this in view, they are hairlines.
const MAX_DETAILED_ARROWS: usize = 100;
/// With more labeled events than this in view, only actions keep their labels.
const MAX_LABELS: usize = 80;
/// Equal messages that arrive within this distance along the axis share a label, as in a broadcast.
const REPEAT_DISTANCE: f64 = 30.0;
const ARROW_WIDTH: f64 = 1.3;
const HAIRLINE_WIDTH: f64 = 0.5;
const HEAD_LENGTH: f64 = 7.0;
const HEAD_HALF_WIDTH: f64 = 3.0;
/// Half the size of a dot, a cross, or a tick.
const MARKER_RADIUS: f64 = 3.5;
const CROSS_WIDTH: f64 = 2.2;
/// The thickness of an event that takes time.
const BAR_WIDTH: f64 = 4.0;

/// Draws what has happened in `window` by `at`.
pub(super) fn draw(
    diagram: &Diagram,
    at: Micros,
    window: RangeInclusive<Micros>,
    canvas: Canvas,
) -> Scene {
    let mut scene = Scene::new(canvas, diagram.describe(at));
    let area = add_legend(&mut scene, diagram.legend, canvas.bounds());

    let widest_name = diagram.lanes.iter().map(|lane| text_width(&lane.name)).fold(0.0, f64::max);
    let name_width = widest_name.ceil().min(canvas.pick(80.0, 130.0));
    let lanes = Axis::linear("", 0.0..=1.0, |_| String::new());
    let mut chart = Chart::new(area, Axis::time("", window.clone()), lanes);
    chart.plot.left = name_width + 2.0 * GAP;
    chart.plot.top = area.top;
    chart.add_x_axis(&mut scene, &format!("page {}", window.start().0));

    let (start, end) = window.into_inner();
    let is_in_window = |arrow: &&Arrow| arrow.from.at <= end && arrow.to.at >= start;
    let arrows = diagram.arrows.iter().filter(is_in_window).collect();
    let painter = Painter { diagram, arrows, chart, start, end, now: at.min(end) };

    for (index, lane) in diagram.lanes.iter().enumerate() {
        painter.name(&mut scene, index, lane, name_width);
        painter.lane(&mut scene, index, lane.tone);
        painter.messages(&mut scene, index, lane.tone);
    }
    painter.losses(&mut scene);
    painter.outages(&mut scene);
    painter.labels(&mut scene, canvas.pick(130.0, 170.0));
    painter.ticks(&mut scene);
    if at <= end && at < diagram.end {
        scene.add("playhead", painter.chart.vertical(at.0 as f64, Tone::Gray).width(1.0));
    }
    scene
}

/// Adds the legend at the top of `area`, and returns the area below it.
fn add_legend(scene: &mut Scene, text: &str, mut area: Rect) -> Rect {
    for (row, line) in wrap_text(text, area.width()).into_iter().enumerate() {
        let anchor = area.top_center().offset(0.0, ROW_HEIGHT / 2.0);
        scene.add_first_that_fits(format!("legend {row}"), [Label::note(line, anchor)]);
        area.top += LINE_HEIGHT;
    }
    Rect { top: area.top + GAP, ..area }
}

struct Painter<'a> {
    diagram: &'a Diagram,
    /// The window's messages, including those that are yet to be sent.
    arrows: Vec<&'a Arrow>,
    chart: Chart,
    /// The first time in the window.
    start: Micros,
    /// The last time in the window.
    end: Micros,
    /// The last time that is drawn.
    now: Micros,
}

impl Painter<'_> {
    fn row(&self, lane: usize) -> Rect {
        self.chart.plot.row(lane, self.diagram.lanes.len())
    }

    fn x(&self, at: Micros) -> f64 {
        self.chart.x(at.0 as f64)
    }

    fn point(&self, Position { lane, at }: Position) -> Point {
        Point::new(self.x(at), self.row(lane).center().y)
    }

    fn is_shown(&self, at: Micros) -> bool {
        (self.start..=self.now).contains(&at)
    }

    fn is_crowded(&self) -> bool {
        self.arrows.len() > MAX_DETAILED_ARROWS
    }

    /// Returns a label's key. Each page has its own, so that labels don't glide when it turns.
    fn key(&self, role: &str, index: usize) -> String {
        format!("page {} {role} {index}", self.start.0)
    }

    /// Returns the ends of the part of a message's path from the start of the window to `until`.
    fn segment(&self, arrow: &Arrow, until: Micros) -> [Point; 2] {
        let Arrow { from, to, ending, .. } = *arrow;
        let reach = match ending {
            Ending::Delivered => 1.0,
            Ending::Dropped => 0.45,
            Ending::Refused => 0.86,
        };
        let point_at = |at: Micros| {
            let progress = reach * at.progress(from.at, to.at);
            Point::new(self.x(at), self.point(from).toward(self.point(to), progress).y)
        };

        let tail = if from.at < self.start { point_at(self.start) } else { self.point(from) };
        [tail, point_at(until.min(to.at))]
    }

    fn name(&self, scene: &mut Scene, index: usize, lane: &Lane, width: f64) {
        let row = self.row(index);
        let mut lines = wrap_text(&lane.name, width);
        if lines.len() as f64 * LINE_HEIGHT > row.height() {
            // The end of a name, such as a letter, is what tells it from the others.
            lines = Vec::from_iter(lines.pop());
        }

        let rise = (lines.len() as f64 - 1.0) * LINE_HEIGHT / 2.0;
        for (line, text) in lines.into_iter().enumerate() {
            let anchor = row.left_center().offset(-GAP, line as f64 * LINE_HEIGHT - rise);
            let label = Label::new(text, anchor, lane.tone).align(Align::End);
            scene.add_first_that_fits(format!("lane {index} name {line}"), [label]);
        }
    }

    /// Draws a lane's line and its events.
    fn lane(&self, scene: &mut Scene, index: usize, tone: Tone) {
        let row = self.row(index);
        let line = Mark::lines([[row.left_center(), row.right_center()]], tone);
        scene.add(format!("lane {index}"), line.width(BAR_WIDTH).faint());

        let mut dots = String::new();
        let mut bars = Vec::new();
        let radius = if self.is_crowded() { MARKER_RADIUS / 2.0 } else { MARKER_RADIUS };
        for event in self.diagram.events.iter().filter(|event| event.start.lane == index) {
            let point = self.point(event.start);
            let has_dot = event.marker != Marker::Receipt && !event.is_lost_by(self.now);
            if has_dot && self.is_shown(event.start.at) {
                dots += &circle(point, radius);
            }

            let right = self.x(event.until.min(self.now));
            if right > point.x {
                bars.push([point, Point::new(right, point.y)]);
            }
        }
        scene.add(format!("lane {index} dots"), Mark::path(dots, tone).filled());
        scene.add(format!("lane {index} bars"), Mark::lines(bars, tone).width(BAR_WIDTH));
    }

    /// Draws the messages that a lane has sent.
    fn messages(&self, scene: &mut Scene, index: usize, tone: Tone) {
        let mut requests = Vec::new();
        let mut replies = Vec::new();
        let mut heads = String::new();
        let sent = self.arrows.iter().filter(|arrow| arrow.from.at <= self.now);
        for arrow in sent.filter(|arrow| arrow.from.lane == index) {
            let segment = self.segment(arrow, self.now);
            let lines = if arrow.is_reply { &mut replies } else { &mut requests };
            lines.push(segment);
            if !self.is_crowded() && !self.is_lost(arrow) {
                heads += &arrowhead(segment);
            }
        }

        let width = if self.is_crowded() { HAIRLINE_WIDTH } else { ARROW_WIDTH };
        scene.add(format!("lane {index} requests"), Mark::lines(requests, tone).width(width));
        scene
            .add(format!("lane {index} replies"), Mark::lines(replies, tone).width(width).dashed());
        scene.add(format!("lane {index} heads"), Mark::path(heads, tone).filled());
    }

    fn is_lost(&self, arrow: &Arrow) -> bool {
        arrow.ending != Ending::Delivered && arrow.to.at <= self.now
    }

    /// Puts a cross on each lost message and action.
    fn losses(&self, scene: &mut Scene) {
        let messages = self.arrows.iter().filter(|arrow| self.is_lost(arrow));
        let tips = messages.map(|arrow| self.segment(arrow, self.now)[1]);
        let events = self.diagram.events.iter().filter(|event| self.is_shown(event.start.at));
        let actions = events.filter(|event| event.is_lost_by(self.now));

        let centers = tips.chain(actions.map(|event| self.point(event.start)));
        let strokes = centers.flat_map(|center| {
            [MARKER_RADIUS, -MARKER_RADIUS].map(|rise| {
                [center.offset(-MARKER_RADIUS, rise), center.offset(MARKER_RADIUS, -rise)]
            })
        });
        scene.add("losses", Mark::lines(strokes, Tone::Red).width(CROSS_WIDTH));
    }

    /// Tints a lane for a node's fault, and the whole plot for a partition.
    fn outages(&self, scene: &mut Scene) {
        for (index, outage) in self.diagram.outages.iter().enumerate() {
            if outage.from > self.now || outage.until <= self.start {
                continue;
            }

            let strip = outage.kind.lane().map_or(self.chart.plot, |lane| {
                let row = self.row(lane);
                Rect::around(row.center(), row.width(), row.height().min(ROW_HEIGHT))
            });
            let left = self.x(outage.from);
            let right = self.x(outage.until.min(self.now)).max(left + BAR_WIDTH);
            let tone = match outage.kind {
                OutageKind::Down(_) | OutageKind::CutOff(_) => Tone::Red,
                OutageKind::Paused(_) => Tone::Gold,
                OutageKind::Partition => Tone::Gray,
            };
            scene.add(
                format!("outage {index}"),
                Mark::area(Rect { left, right, ..strip }, 0.0, tone),
            );

            let anchor = Point::new(left, strip.top + strip.height().min(ROW_HEIGHT) / 2.0);
            let labels = [(LABEL_MARGIN, Align::Start), (-LABEL_MARGIN, Align::End)].map(
                |(shift, align)| {
                    Label::new(outage.kind.adjective(), anchor.offset(shift, 0.0), tone)
                        .align(align)
                },
            );
            scene.add_first_that_fits(self.key("outage", index), labels.map(Label::with_halo));
        }
    }

    /// Labels each event where the fewest messages cross the text. Later messages count too, so that
    /// a label holds still.
    fn labels(&self, scene: &mut Scene, max_width: f64) {
        let detailed = self.arrows.iter().filter(|_| !self.is_crowded());
        let segments = Vec::from_iter(detailed.map(|arrow| self.segment(arrow, self.end)));

        let labeled = self.diagram.events.iter().filter(|event| !event.label.is_empty());
        let window = self.start..=self.end;
        let in_window = labeled.filter(|event| window.contains(&event.start.at)).count();

        let mut placed: Vec<&Event> = Vec::new();
        for (index, event) in self.diagram.events.iter().enumerate() {
            let is_receipt = event.marker == Marker::Receipt;
            if !self.is_shown(event.start.at) || (is_receipt && in_window > MAX_LABELS) {
                continue;
            }
            if is_receipt && placed.iter().any(|earlier| self.repeats(event, earlier)) {
                continue;
            }
            let Some(text) = truncate(&event.label, max_width) else { continue };

            let places = self.label_places(event, &text).into_iter();
            let free = places.filter(|(_, label)| self.has_room(scene, label));
            let best = free.min_by_key(|(row, label)| {
                let bounds = label.bounds();
                (*row, segments.iter().filter(|segment| crosses(**segment, bounds)).count())
            });
            if let Some((_, label)) = best {
                scene.add(self.key("event", index), label.with_halo());
                placed.push(event);
            }
        }
    }

    fn repeats(&self, event: &Event, earlier: &Event) -> bool {
        event.label == earlier.label
            && self.x(event.start.at) - self.x(earlier.start.at) < REPEAT_DISTANCE
    }

    /// Returns where an event's label can go, each with a rank. The lowest is the best.
    fn label_places(&self, event: &Event, text: &str) -> Vec<(u8, Label)> {
        let Some(lane) = self.diagram.lanes.get(event.start.lane) else { return Vec::new() };
        let tone = if event.is_lost_by(self.now) { Tone::Red } else { lane.tone };
        let rows = if event.marker == Marker::Receipt { 1 } else { MAX_LABEL_ROWS };

        let mut places = Vec::new();
        for row in 0..rows {
            // Any farther, and it would seem to belong to the next lane.
            let distance = LABEL_OFFSET + f64::from(row) * LINE_HEIGHT;
            if distance > self.row(event.start.lane).height() / 2.0 {
                break;
            }

            for (shift, align) in
                [(0.0, Align::Middle), (LABEL_MARGIN, Align::Start), (-LABEL_MARGIN, Align::End)]
            {
                places.extend([-distance, distance].map(|down| {
                    let anchor = self.point(event.start).offset(shift, down);
                    (row, Label::new(text, anchor, tone).align(align))
                }));
            }
        }

        // The last resort is the lane itself.
        let beside = self.point(event.start).offset(GAP, 0.0);
        places.push((rows, Label::new(text, beside, tone).align(Align::Start)));
        places
    }

    /// Returns whether a label is clear of the others, and of the column of names.
    fn has_room(&self, scene: &Scene, label: &Label) -> bool {
        let bounds = label.bounds();
        let padded =
            Rect { left: bounds.left - LABEL_MARGIN, right: bounds.right + LABEL_MARGIN, ..bounds };
        bounds.left >= self.chart.plot.left && scene.has_room_for(padded)
    }

    /// Marks the readings of each node's own clock that have room.
    fn ticks(&self, scene: &mut Scene) {
        let lanes = self.diagram.lanes.iter().enumerate();
        let ticks = lanes.flat_map(|(lane, Lane { ticks, .. })| {
            ticks.iter().map(move |(at, reading)| (Position { lane, at: *at }, reading))
        });

        let mut lines = Vec::new();
        for (index, (position, reading)) in ticks.enumerate() {
            let point = self.point(position);
            let label = Label::note(reading, point.offset(0.0, LABEL_OFFSET));
            if self.is_shown(position.at) && self.has_room(scene, &label) {
                scene.add(self.key("tick", index), label.with_halo());
                lines.push([point.offset(0.0, -MARKER_RADIUS), point.offset(0.0, MARKER_RADIUS)]);
            }
        }
        scene.add("ticks", Mark::lines(lines, Tone::Gray));
    }
}

/// Returns the words that fit on one line, or `None` if there are none.
fn truncate(text: &str, width: f64) -> Option<String> {
    let mut lines = wrap_text(text, width).into_iter();
    let first = lines.next()?;
    Some(if lines.next().is_some() {
        format!("{}…", first.trim_end_matches('…'))
    } else {
        first
    })
}

/// Returns whether a segment that runs from left to right passes through `area`.
fn crosses([from, to]: [Point; 2], area: Rect) -> bool {
    let width = (to.x - from.x).max(f64::EPSILON);
    let y_at = |x: f64| from.toward(to, ((x - from.x) / width).clamp(0.0, 1.0)).y;
    let [entry, exit] = [area.left, area.right].map(y_at);
    Rect { left: from.x, right: to.x, top: entry.min(exit), bottom: entry.max(exit) }.overlaps(area)
}

/// Returns the path data of a circle.
fn circle(Point { x, y }: Point, radius: f64) -> String {
    let half = |across: f64| format!("a{radius} {radius} 0 0 0 {across} 0");
    format!("M{:.1} {y:.1}{}{}", x - radius, half(2.0 * radius), half(-2.0 * radius))
}

/// Returns the path data of a triangle at the end of a segment.
fn arrowhead([tail, tip]: [Point; 2]) -> String {
    let base = tip.toward(tail, HEAD_LENGTH / tip.distance_to(tail).max(HEAD_LENGTH));
    let corner = |side| Route::straight(base, tip).in_lane(side).point_at(0.0);
    let corners = [tip, corner(HEAD_HALF_WIDTH), corner(-HEAD_HALF_WIDTH)];
    format!("M{}Z", corners.map(|Point { x, y }| format!("{x:.1} {y:.1}")).join("L"))
}
