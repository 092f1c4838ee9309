//! Links between actors, and the messages that travel along them.

use super::geometry::coordinates;
use super::label::capsule;
use super::{ActionTarget, Layer, Part, Pill, Point, Rect, Route, Target, Tone, colored, path};
use crate::glyph;

const ARROW_LENGTH: f64 = 8.0;
const ARROW_HALF_WIDTH: f64 = 4.5;
/// The diameter of a message that has no room for its label.
const DOT_SIZE: f64 = 8.0;
/// How far around a message a tap still selects it.
const TARGET_MARGIN: f64 = 7.0;
/// The share of a route at each end that a message skips, so that it stays clear of the actors.
const END_MARGIN: f64 = 0.22;
/// An arrowhead points away from the place that is this share of the way along its route.
const ARROW_AIM: f64 = 0.93;
/// The share of the way along a route at which a cut link has its cross.
const CUT_POSITION: f64 = 0.65;
/// The width and height of a cross.
const CROSS_SIZE: f64 = 7.0;

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
enum Style {
    Idle,
    Wire,
    Arrow,
    DashedArrow,
    Cut,
    Lost,
}

/// A line between two actors.
#[derive(Clone, Copy, Debug)]
#[must_use]
pub struct Link {
    route: Route,
    style: Style,
    tone: Tone,
}

impl Link {
    /// Creates a faint dashed line, on which nothing has been delivered.
    pub const fn idle(route: Route) -> Self {
        Self { route, style: Style::Idle, tone: Tone::Gray }
    }

    /// Creates a pale solid line: a connection that traffic moves along.
    pub const fn wire(route: Route) -> Self {
        Self { route, style: Style::Wire, tone: Tone::Gray }
    }

    /// Creates a solid line with an arrowhead at its end.
    pub const fn arrow(route: Route, tone: Tone) -> Self {
        Self { route, style: Style::Arrow, tone }
    }

    /// Creates a dashed line with an arrowhead, for a reply or for something asynchronous.
    pub const fn dashed_arrow(route: Route, tone: Tone) -> Self {
        Self { route, style: Style::DashedArrow, tone }
    }

    /// Creates a line with a cross on it, for a connection that is down.
    pub const fn cut(route: Route) -> Self {
        Self { route, style: Style::Cut, tone: Tone::Red }
    }

    /// Returns the area of the cross that [`Self::cut`] draws on `route`.
    pub fn cross_bounds(route: Route) -> Rect {
        Rect::around(route.point_at(CUT_POSITION), CROSS_SIZE, CROSS_SIZE)
    }

    /// Creates a line that ends in a cross, for a message that got only that far. See
    /// [`Route::until`].
    pub const fn lost(route: Route) -> Self {
        Self { route, style: Style::Lost, tone: Tone::Red }
    }
}

impl From<Link> for Part {
    fn from(Link { route, style, tone }: Link) -> Self {
        let head = || arrowhead(route.point_at(ARROW_AIM), route.point_at(1.0));
        let (class, mark) = match style {
            Style::Idle => ("scene-link is-idle", String::new()),
            Style::Wire => ("scene-link is-wire", String::new()),
            Style::Arrow => ("scene-link", head()),
            Style::DashedArrow => ("scene-link is-dashed", head()),
            Style::Cut => ("scene-link is-cut", cross(route.point_at(CUT_POSITION))),
            Style::Lost => ("scene-link is-lost", cross(route.point_at(1.0))),
        };
        let line = path("scene-line", route.path_data());

        let element = colored(class, tone).containing([line, path("scene-mark", mark)]);
        let layer = match style {
            Style::Idle | Style::Wire => Layer::IdleLinks,
            _ => Layer::Links,
        };
        Self { layer, element, footprint: None }
    }
}

/// A jagged line where the network is split. Label it, and keep links from crossing it.
#[derive(Clone, Copy, Debug)]
pub struct Partition {
    /// One end.
    pub from: Point,
    /// The other end.
    pub to: Point,
}

impl From<Partition> for Part {
    fn from(Partition { from, to }: Partition) -> Self {
        const TOOTH_LENGTH: f64 = 9.0;
        const TOOTH_DEPTH: f64 = 3.5;
        let teeth = glyph::fit(from.distance_to(to), TOOTH_LENGTH);
        let corner = |index: usize| {
            let side = if index.is_multiple_of(2) { TOOTH_DEPTH } else { -TOOTH_DEPTH };
            let edge = Route::straight(from, to).in_lane(side);
            coordinates(edge.point_at(index as f64 / teeth as f64))
        };
        let corners: Vec<String> = (0..=teeth).map(corner).collect();

        let line = path("scene-line", format!("M{}", corners.join("L")));
        let element = colored("scene-partition", Tone::Red).containing([line]);
        Self { layer: Layer::Marks, element, footprint: None }
    }
}

/// Returns path data for a triangle at `tip` that points away from `behind`.
pub(super) fn arrowhead(behind: Point, tip: Point) -> String {
    let distance = tip.distance_to(behind).max(f64::EPSILON);
    let base = tip.toward(behind, ARROW_LENGTH / distance);
    let across_x = (tip.y - behind.y) / distance * ARROW_HALF_WIDTH;
    let across_y = (behind.x - tip.x) / distance * ARROW_HALF_WIDTH;

    let corners = [tip, base.offset(across_x, across_y), base.offset(-across_x, -across_y)];
    format!("M{}Z", corners.map(coordinates).join("L"))
}

/// Returns path data for a small diagonal cross.
pub(super) fn cross(center: Point) -> String {
    let size = CROSS_SIZE;
    let half = size / 2.0;
    format!("M{}m-{half} -{half}l{size} {size}m0 -{size}l-{size} {size}", coordinates(center))
}

/// A message in flight, labeled with what it carries. See
/// [`Scene::add_message`](super::Scene::add_message).
#[derive(Clone, Debug)]
#[must_use]
pub struct Message {
    text: String,
    center: Point,
    tone: Tone,
    is_reply: bool,
    id: Option<u32>,
}

impl Message {
    /// Creates a request. `progress` is 0 when it's sent and 1 when it arrives.
    pub fn new(text: impl Into<String>, route: Route, progress: f64, tone: Tone) -> Self {
        let position = END_MARGIN + progress.clamp(0.0, 1.0) * (1.0 - 2.0 * END_MARGIN);
        Self::at(text, route.point_at(position), tone)
    }

    /// Creates a request at a position that the lab has worked out.
    pub fn at(text: impl Into<String>, center: Point, tone: Tone) -> Self {
        Self { text: text.into(), center, tone, is_reply: false, id: None }
    }

    /// Makes it a reply, which is outlined instead of filled.
    pub fn reply(self) -> Self {
        Self { is_reply: true, ..self }
    }

    /// Lets the reader select it, as the message that has this ID in the model.
    pub fn selectable(self, id: u32) -> Self {
        Self { id: Some(id), ..self }
    }

    pub(super) fn target(&self, shows_label: bool) -> Option<Target> {
        let subject = ActionTarget::Message(self.id?);
        let dot = Rect::around(self.center, DOT_SIZE, DOT_SIZE);
        let bounds = if shows_label { self.bounds() } else { dot };
        let name = format!("Message {}", self.text);
        Some(Target::area(subject, name.trim_end(), bounds.expanded(TARGET_MARGIN)))
    }

    pub(super) fn bounds(&self) -> Rect {
        Pill::new(&self.text, self.center, self.tone).bounds()
    }

    pub(super) fn into_part(self, shows_label: bool) -> Part {
        let footprint = shows_label.then(|| self.bounds());
        let bounds = footprint.unwrap_or(Rect::around(self.center, DOT_SIZE, DOT_SIZE));
        let text = if shows_label { self.text } else { String::new() };

        let element = capsule(text, bounds, self.tone, !self.is_reply).with("data-moving", "");
        // A dot passes behind whatever left no room for its label.
        let layer = if shows_label { Layer::Messages } else { Layer::Links };
        Part { layer, element, footprint }
    }
}
