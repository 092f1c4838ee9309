//! Computes everything drawn at a given time, independent of the DOM.

use super::shapes::{
    BAR_HALF_HEIGHT, BarLayout, LABEL_OFFSET, LABEL_WIDTH, LEFT, arrow, arrowhead, bar_layouts,
    client_count, lane_y, time_scale,
};
use crate::draw::frame::Bounds;

use hb_components::draw::drawing::{Point, circle, polyline};
use hb_diagram::scene::Rect;
use hb_labs::consistency_checker::conflict::{Conflict, EdgeKind};
use hb_labs::consistency_checker::edit::axis_end;
use hb_labs::consistency_checker::operation::CLIENTS;
use hb_labs::consistency_checker::params::Client;
use hb_labs::consistency_checker::{Checker, OpSet, Operation, points};

/// The radius of a numbered point.
const POINT_RADIUS: f64 = 9.0;
/// The least distance between two points at which both numbers are easy to read.
const POINT_SPACING: f64 = 16.0;

/// What pressing a label does.
#[derive(Clone, Copy, Debug, PartialEq)]
pub enum Press {
    /// Shows this client's order.
    Client(Client),
    /// Selects the operation at this index and, if it is a read, changes its result.
    Operation(usize),
}

/// A boxed label that may be clickable.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct ButtonState {
    pub center: Point,
    pub width: f64,
    pub text: String,
    /// The label for screen readers.
    pub aria_label: String,
    /// The effect of a press, or `None` if it isn't clickable.
    pub on_press: Option<Press>,
    /// Whether it is selected, if it is one of several options.
    pub selected: Option<bool>,
}

/// An operation as drawn.
#[derive(Clone, Debug, PartialEq)]
pub struct Bar {
    pub operation: Operation,
    pub layout: BarLayout,
    pub button: ButtonState,
    /// Where the operation takes effect, if it's in the order shown.
    pub point: Option<OrderPoint>,
}

/// The instant at which an operation takes effect.
#[derive(Clone, Copy, Debug, PartialEq)]
pub struct OrderPoint {
    pub x: f64,
    pub y: f64,
    /// The operation's position in the order, from 1.
    pub number: usize,
}

/// A caption under the time axis.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct LegendEntry {
    /// Where the text starts.
    pub x: f64,
    pub text: String,
}

impl Bar {
    /// Returns how far the resize handle shifts to clear a point at the end of the bar.
    pub fn handle_offset(&self) -> f64 {
        let (center_x, _) = self.layout.center;
        let end = center_x + self.layout.half_width;
        let inside = self.point.filter(|point| point.x < end + 0.5);
        inside.map_or(0.0, |point| (point.x + 8.0 - end).max(0.0))
    }
}

/// The complete drawing. All marks of one kind share a single path.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct Drawing {
    pub clients: Vec<ButtonState>,
    pub bars: Vec<Bar>,
    /// The y coordinate of the time axis.
    pub axis_y: f64,
    /// The last time on the axis, in milliseconds.
    pub axis_end: i64,
    /// The path for the clients' timelines.
    pub timelines: String,
    /// Paths for the bars in the order, the bars in the conflict, and the remaining bars.
    pub ordered_bars: String,
    pub conflicting_bars: String,
    pub other_bars: String,
    /// Paths for the points, the line through them, and the connectors from bars to points outside
    /// them.
    pub points: String,
    pub order_line: String,
    pub connectors: String,
    /// Paths for the arrows given by the model, the arrows inferred from read results, and all
    /// arrowheads.
    pub direct_arrows: String,
    pub inferred_arrows: String,
    pub arrowheads: String,
    /// The left and center legend entries.
    pub legend: [LegendEntry; 2],
    /// The description for screen readers.
    pub aria_label: String,
}

impl Drawing {
    /// Lays out `world`. `selected` is `None` where operations can't be selected.
    pub fn new(bounds: Bounds, world: &Checker, selected: Option<usize>) -> Self {
        let ops = world.operations();
        let layouts = bar_layouts(bounds, ops);
        let bars = layouts
            .iter()
            .enumerate()
            .map(|(index, layout)| build_bar(world, index, *layout, selected));
        let mut drawing = Self {
            axis_end: axis_end(ops),
            clients: client_buttons(bounds, world),
            bars: bars.collect(),
            axis_y: bounds.height - 44.0,
            ..Self::default()
        };

        let right = time_scale(bounds, drawing.axis_end).end();
        let timeline = |name: &ButtonState| {
            let (_, y) = name.center;
            polyline([(LEFT, y), (right, y)])
        };
        drawing.timelines = drawing.clients.iter().map(timeline).collect();
        drawing.aria_label = describe_bars(&drawing.bars);

        let shown = match world.conflict() {
            Some(conflict) => drawing.draw_conflict(&conflict),
            None if world.model.is_session_guarantee() => world.checked_operations(),
            None => drawing.draw_order(bounds, world),
        };

        for (index, layout) in layouts.iter().enumerate() {
            let path = match (shown.contains(index), world.satisfies(world.model)) {
                (false, _) => &mut drawing.other_bars,
                (true, true) => &mut drawing.ordered_bars,
                (true, false) => &mut drawing.conflicting_bars,
            };
            path.push_str(&layout.bar_path());
        }
        drawing
    }

    /// Returns the baseline of the legend's text.
    pub fn legend_y(&self) -> f64 {
        self.axis_y + 38.0
    }

    /// Draws the order of a history that the model allows, and returns the operations in it.
    fn draw_order(&mut self, bounds: Bounds, world: &Checker) -> OpSet {
        let ops = world.operations();
        let checked = world.checked_operations();
        // The caller found no conflict, so an order exists.
        let order = world.model.find_order(ops, checked, world.shown_client).unwrap_or_default();
        let operations: Vec<_> = order.iter().map(|index| ops[*index]).collect();

        let time = time_scale(bounds, self.axis_end);
        let span = |start, end| Rect {
            left: time.map(start),
            right: time.map(end),
            top: 0.0,
            bottom: 0.0,
        };
        let spans: Vec<Rect> = operations.iter().map(|op| span(op.start, op.end)).collect();
        let placed = points::place(&spans, &[], span(0, self.axis_end));

        let mut positions: Vec<Point> = Vec::new();
        for ((index, span), x) in order.iter().zip(spans).zip(placed) {
            let bar = &mut self.bars[*index];
            let (center_x, y) = bar.layout.center;
            let is_outside = !points::spans(span, x);

            // Points that leave their bars can bunch up, so they also use a second row.
            let is_crowded =
                positions.iter().any(|&(left, row)| row == y && x - left < POINT_SPACING);
            let point_y = if is_outside && is_crowded { y + POINT_SPACING } else { y };
            positions.push((x, point_y));
            bar.point = Some(OrderPoint { x, y: point_y, number: positions.len() });
            self.points += &circle((x, point_y), POINT_RADIUS);

            if is_outside {
                // Alternating depths keep neighboring connectors apart.
                let depth = if index.is_multiple_of(2) { 6.0 } else { 12.0 };
                let edge = y + BAR_HALF_HEIGHT;
                let low = edge + depth;
                self.connectors +=
                    &polyline([(center_x, edge), (center_x, low), (x, low), (x, edge)]);
            }
        }
        self.order_line = polyline(positions);

        self.explain_order(world, &operations);
        world.model.visible_to(ops, checked, world.shown_client)
    }

    /// Adds the order's legend entries and its description for screen readers.
    fn explain_order(&mut self, world: &Checker, order: &[Operation]) {
        let order_name = if world.model.is_per_client() {
            format!("{}’s order", CLIENTS[world.shown_client])
        } else {
            "total order".to_owned()
        };
        if !order.is_empty() {
            self.legend[0] = LegendEntry { x: 2.0, text: format!("1, 2, 3 …: {order_name}") };
            let names: Vec<_> = order.iter().map(Operation::name).collect();
            self.aria_label += &format!(" Points show {order_name}: {}.", names.join(", "));
        }

        if !self.connectors.is_empty() {
            let y = self.legend_y() - 4.0;
            self.connectors += &polyline([(170.0, y), (194.0, y)]);
            self.legend[1] = LegendEntry { x: 200.0, text: "point outside its bar".to_owned() };
        }
    }

    /// Draws the cycle and returns the conflicting operations.
    fn draw_conflict(&mut self, conflict: &Conflict) -> OpSet {
        for edge in &conflict.cycle {
            let from = &self.bars[edge.from];
            let to = &self.bars[edge.to];
            let (shaft, tip) = arrow(&from.layout, &to.layout);
            self.aria_label +=
                &format!(" {} must precede {}.", from.operation.name(), to.operation.name());
            self.arrowheads += &tip;

            // If a read overlaps the write that it observed, only its result puts them in order.
            let reads_concurrent_write = from.operation.is_read_by(&to.operation)
                && from.operation.end >= to.operation.start;
            match edge.kind {
                EdgeKind::Direct if reads_concurrent_write => self.inferred_arrows += &shaft,
                EdgeKind::Direct => self.direct_arrows += &shaft,
                EdgeKind::MissedWrite | EdgeKind::Overwritten(_) => self.inferred_arrows += &shaft,
            }
        }

        self.explain_arrows();
        conflict.operations
    }

    /// Adds a legend entry for each kind of arrow that is drawn.
    fn explain_arrows(&mut self) {
        let y = self.legend_y() - 4.0;
        let kinds = [
            (&mut self.direct_arrows, 2.0, "precedes"),
            (&mut self.inferred_arrows, 132.0, "required by a read’s result"),
        ];
        for ((path, left, text), entry) in kinds.into_iter().zip(&mut self.legend) {
            if !path.is_empty() {
                *path += &polyline([(left, y), (left + 20.0, y)]);
                self.arrowheads += &arrowhead((left, y), (left + 26.0, y));
                *entry = LegendEntry { x: left + 30.0, text: text.to_owned() };
            }
        }
    }
}

/// Lists the operations and their times for screen readers.
fn describe_bars(bars: &[Bar]) -> String {
    let describe = |bar: &Bar| {
        let Operation { start, end, .. } = bar.operation;
        format!("{} from {start} to {end} ms", bar.button.aria_label)
    };
    let labels: Vec<_> = bars.iter().map(describe).collect();
    format!("Timeline with one bar per operation: {}.", labels.join("; "))
}

fn build_bar(world: &Checker, index: usize, layout: BarLayout, selected: Option<usize>) -> Bar {
    let operation = world.operations()[index];
    let text = if operation.is_write || world.returned.contains(index) {
        operation.notation()
    } else {
        format!("R({}) = ?", operation.object_name())
    };

    let (_, y) = layout.center;
    let button = ButtonState {
        center: (layout.label_x, y - LABEL_OFFSET),
        width: LABEL_WIDTH,
        aria_label: format!("{}’s {text}", CLIENTS[operation.client]),
        text,
        on_press: (selected.is_some() || !operation.is_write).then_some(Press::Operation(index)),
        selected: selected.map(|selected| selected == index),
    };
    Bar { operation, layout, button, point: None }
}

/// Returns the client names, which are buttons when each client has its own order to show.
fn client_buttons(bounds: Bounds, world: &Checker) -> Vec<ButtonState> {
    let client_count = client_count(world.operations());
    let has_orders = world.model.is_per_client() && world.satisfies(world.model);
    let button = |(client, value): (usize, Client)| ButtonState {
        center: (21.0, lane_y(bounds, client)),
        width: 40.0,
        text: CLIENTS[client].to_owned(),
        aria_label: format!("{}’s order", CLIENTS[client]),
        on_press: has_orders.then_some(Press::Client(value)),
        selected: has_orders.then_some(client == world.shown_client),
    };
    (0..client_count).zip(Client::ALL).map(button).collect()
}

#[cfg(test)]
mod tests {
    use hb_labs::consistency_checker::{LAB, Model, params};
    use hb_sim::{History, Run};

    use super::*;

    /// Numbers that are any closer would run together.
    const MIN_DISTANCE: f64 = 10.0;

    fn assert_legible(run: &Run) {
        let history = History::<Checker>::simulate(run);
        let drawing = Drawing::new(Bounds::minimum(236.0), history.last(), None);
        let points: Vec<OrderPoint> = drawing.bars.iter().filter_map(|bar| bar.point).collect();

        for (index, point) in points.iter().enumerate() {
            let distance = |other: &OrderPoint| libm::hypot(point.x - other.x, point.y - other.y);
            assert!(
                points[..index].iter().all(|other| distance(other) >= MIN_DISTANCE),
                "{points:?}"
            );
        }
    }

    #[test]
    fn every_scenario_has_legible_numbers_on_a_phone() {
        for scenario in LAB.scenarios {
            for model in Model::HIERARCHY {
                let run = Run::scenario(&LAB, scenario.id).unwrap().with(params::MODEL, model);
                for client in Client::ALL {
                    assert_legible(&run.with(params::CLIENT, client));
                }
            }
        }
    }
}
