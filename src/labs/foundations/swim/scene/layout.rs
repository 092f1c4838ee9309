//! Where the members go: the prober and its target on top, and the rest of the group in a row below.

use hb_diagram::scene::{Align, Canvas, Point, Rect, Route};
use hb_sim::protocol::NodeId;

use super::moment::Moment;

/// A place that arrows start and end at.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Place {
    Prober,
    Target,
    /// The box around the helpers, or else around the whole row.
    Others,
}

/// The positions of one moment on one canvas.
pub(super) struct Layout {
    pub canvas: Canvas,
    /// The bounds of each member of the row.
    pub row: Vec<(NodeId, Rect)>,
    /// The box in the row.
    pub others: Rect,
}

impl Layout {
    /// Lays out the row. Helpers move to its middle, and the others duck under their arrows.
    pub fn new(canvas: Canvas, moment: &Moment) -> Self {
        let area =
            canvas.pick(Rect::new(10.0, 150.0, 316.0, 92.0), Rect::new(40.0, 226.0, 580.0, 130.0));
        let helpers = moment.helpers();
        let rest: Vec<NodeId> = moment.others().filter(|other| !helpers.contains(other)).collect();
        let (left, right) = rest.split_at(rest.len() / 2);

        let pitch = area.width() / (helpers.len() + 2 * right.len()).max(6) as f64;
        let middle = Rect::around(area.center(), pitch * helpers.len() as f64, area.height());
        let size = canvas.pick(36.0_f64, 56.0).min(0.75 * pitch);
        let y = area.top + canvas.pick(29.0, 43.0);

        let mut row = Vec::new();
        let mut line_up = |members: &[NodeId], section: Rect, y, size| {
            for (index, member) in members.iter().enumerate() {
                let x = section.column(index, members.len()).center().x;
                row.push((*member, Rect::around(Point::new(x, y), size, size)));
            }
        };
        if helpers.is_empty() {
            line_up(&rest, area, y, size);
        } else {
            let low = y + canvas.pick(46.0, 60.0);
            line_up(&helpers, middle, y, size);
            line_up(left, Rect { right: middle.left, ..area }, low, 0.7 * size);
            line_up(right, Rect { left: middle.right, ..area }, low, 0.7 * size);
        }
        Self { canvas, row, others: if helpers.is_empty() { area } else { middle } }
    }

    pub fn bounds(&self, place: Place) -> Rect {
        let size = self.canvas.pick(46.0, 72.0);
        let inset = self.canvas.pick(42.0, 96.0);
        let x = match place {
            Place::Prober => inset,
            Place::Target => self.canvas.bounds().right - inset,
            Place::Others => return self.others,
        };
        Rect::around(Point::new(x, self.canvas.pick(58.0, 84.0)), size, size)
    }

    /// Returns the way from one place to another.
    pub fn route(&self, from: Place, to: Place) -> Route {
        const GAP: f64 = 8.0;

        if from == Place::Others {
            return self.route(to, from).reversed();
        }
        if to != Place::Others {
            let padded = |place| self.bounds(place).expanded(3.0);
            let Route(points) = Route::between(padded(from), padded(to));
            return Route(points.map(|point| point.offset(0.0, GAP)));
        }

        // The way leads straight down, and turns into the side of a box that isn't under it.
        let start = self.bounds(from).below(GAP);
        let sides = self.others.expanded(GAP);
        if (sides.left..sides.right).contains(&start.x) {
            return Route::straight(start, Point::new(start.x, sides.top));
        }
        let corner = Point::new(start.x, self.others.top + self.canvas.pick(24.0, 36.0));
        let end = Point::new(start.x.clamp(sides.left, sides.right), corner.y);
        Route([start, corner, corner, end])
    }

    /// Returns the anchor of a label beside the way between `place` and the row, `line` lines below
    /// its middle.
    pub fn beside(&self, place: Place, line: f64) -> (Point, Align) {
        let bounds = self.bounds(place);
        let y = bounds.bottom.midpoint(self.others.top) + line * self.canvas.pick(20.0, 26.0);
        let gap = self.canvas.pick(14.0, 20.0);
        match place {
            Place::Prober => (Point::new(bounds.center().x + gap, y), Align::Start),
            _ => (Point::new(bounds.center().x - gap, y), Align::End),
        }
    }

    pub fn callout(&self) -> Point {
        self.canvas.bounds().below(-self.canvas.pick(22.0, 30.0))
    }
}
