//! Positions of nodes, messages, and partition lines in the cluster diagram. All lengths are in
//! SVG units.

use std::f64::consts::{FRAC_PI_2, TAU};
use std::slice;

use super::descriptions::{Partition, find_partition, isolated_nodes};
use crate::draw::scale::{extent, ratio};
use hb_sim::protocol::{Layout, MessageView, NodeId};
use hb_sim::{Micros, cast};

/// Below this width, the diagram uses smaller margins and shorter labels.
pub const NARROW_WIDTH: f64 = 480.0;
/// The smallest length that is safe to divide by.
pub const EPSILON: f64 = 1e-6;

/// The space above the centers of the top nodes, for the role.
const TOP_MARGIN: f64 = 52.0;
/// The space below the centers of the bottom nodes, for the state and clock.
const BOTTOM_MARGIN: f64 = 70.0;
/// The extra top margin needed when top-row nodes show their state above the box.
const STATE_LINE_HEIGHT: f64 = 14.0;
/// How far a node's labels reach above its box.
const LABELS_ABOVE: f64 = 20.0;
/// How far a node's labels reach below its box.
const LABELS_BELOW: f64 = 26.0;
/// How far a node's labels reach to each side of its center.
const LABELS_HALF_WIDTH: f64 = 32.0;
/// The approximate width of a character in a node's state.
const CHAR_WIDTH: f64 = 6.2;
/// The minimum spacing of nodes in a row.
const MIN_NODE_SPACING: f64 = 64.0;
/// Larger clusters don't fit on a circle and are laid out in rows.
const MAX_CIRCLE_NODES: usize = 16;

/// Half the size of a typical message.
const MESSAGE_HALF_SIZE: Point = Point { x: 26.0, y: 12.0 };
/// Messages keep this far to their right, so that opposing messages don't overlap.
const MESSAGE_OFFSET: f64 = 11.0;
/// The distance between messages that travel side by side.
const STACK_SPACING: f64 = 22.0;
/// The most messages that can push another sideways. Any further out would leave the diagram.
const MAX_STACK_INDEX: usize = 3;
/// The smallest gap between boxes in a row that fits a legible message.
const MIN_MESSAGE_GAP: f64 = 72.0;
/// Messages on the same link are drawn side by side if they are less than this fraction of the link
/// apart.
const OVERLAP_THRESHOLD: f64 = 0.16;

/// The fraction of its path that a message covers before it stops at an isolated node's border.
const ISOLATION_MARGIN: f64 = 0.05;
/// The fraction of its path that a lost message covers if its link isn't cut.
const LOST_PROGRESS: f64 = 0.5;
/// The number of points on a link at which to look for a partition.
const PARTITION_SAMPLES: u16 = 50;
/// Half the length of the line across a single cut link.
const CUT_HALF_LENGTH: f64 = 12.0;
/// The distance from the edge of the diagram at which a partition line ends.
const PARTITION_INSET: f64 = 4.0;

/// A point in the diagram.
#[derive(Clone, Copy, Debug, Default, PartialEq)]
pub struct Point {
    /// The distance from the left edge.
    pub x: f64,
    /// The distance from the top edge.
    pub y: f64,
}

impl Point {
    /// Returns the distance to `other`.
    pub fn distance(self, other: Self) -> f64 {
        (other.x - self.x).hypot(other.y - self.y)
    }

    fn lerp(self, other: Self, fraction: f64) -> Self {
        Self {
            x: self.x + (other.x - self.x) * fraction,
            y: self.y + (other.y - self.y) * fraction,
        }
    }

    /// Returns the unit vector toward `other`, or `None` if the points coincide.
    fn direction(self, other: Self) -> Option<Self> {
        let x = other.x - self.x;
        let y = other.y - self.y;
        let length = x.hypot(y);
        (length > EPSILON).then(|| Self { x: x / length, y: y / length })
    }

    fn offset(self, direction: Self, length: f64) -> Self {
        Self { x: self.x + direction.x * length, y: self.y + direction.y * length }
    }

    fn dot(self, other: Self) -> f64 {
        self.x * other.x + self.y * other.y
    }

    /// Returns the perpendicular vector that points to the right of this direction.
    fn right(self) -> Self {
        Self { x: -self.y, y: self.x }
    }
}

/// The box drawn for a node.
#[derive(Clone, Copy, Debug, PartialEq)]
pub struct NodeBox {
    /// The center of the box.
    pub center: Point,
    /// Half the width.
    pub half_width: f64,
    /// Half the height.
    pub half_height: f64,
    /// The number of characters that fit below the box.
    pub max_chars: usize,
    /// Whether the node is in the top row. Its messages all leave downward and would cover a label,
    /// so its state goes above the box.
    pub is_topmost: bool,
}

/// The positions of all nodes.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct ClusterLayout {
    /// The diagram's width.
    pub width: f64,
    /// The diagram's height.
    pub height: f64,
    /// The nodes' boxes, starting with n1.
    pub boxes: Vec<NodeBox>,
}

/// The position and heading of a message.
#[derive(Clone, Copy, Debug, PartialEq)]
pub struct MessagePose {
    /// The center of the message.
    pub at: Point,
    /// The heading in degrees, clockwise from the positive x axis.
    pub angle: f64,
}

/// The straight path of a message between two nodes.
#[derive(Clone, Copy, Debug)]
struct Route {
    origin: Point,
    destination: Point,
    /// How far to the right of the line from `origin` to `destination` the message travels.
    lateral_offset: f64,
}

impl Route {
    /// Returns the route through the gap between two boxes.
    fn direct(start: NodeBox, end: NodeBox, direction: Point, stack_index: u32) -> Self {
        /// The most of a link that the clearances at its ends can take. Between close nodes, a
        /// message still needs some room to move.
        const MAX_CLEARANCE_SHARE: f64 = 0.85;

        let back = Point { x: -direction.x, y: -direction.y };
        let exit = clearance(start, direction);
        let entry = clearance(end, back);
        let length = start.center.distance(end.center);
        let scale = (MAX_CLEARANCE_SHARE * length / (exit + entry)).min(1.0);

        Self {
            origin: start.center.offset(direction, scale * exit),
            destination: end.center.offset(back, scale * entry),
            lateral_offset: MESSAGE_OFFSET + STACK_SPACING * f64::from(stack_index),
        }
    }

    /// Returns the route above or below a row, for boxes with no room between them.
    fn along_row(start: NodeBox, end: NodeBox, direction: Point) -> Self {
        /// The distance from the edge of the boxes to a message that passes next to them.
        const NEAR_GAP: f64 = 13.0;
        /// The distance for a message that also passes the labels below the boxes.
        const FAR_GAP: f64 = 34.0;

        // Leftward messages pass above the row, unless the state labels are there.
        let lateral_offset = if direction.x > 0.0 {
            start.half_height + FAR_GAP
        } else if start.is_topmost {
            -start.half_height - NEAR_GAP
        } else {
            start.half_height + NEAR_GAP
        };
        Self { origin: start.center, destination: end.center, lateral_offset }
    }
}

/// A straight edge that a partition line can't cross.
#[derive(Clone, Copy, Debug)]
struct Limit {
    /// Any point on the edge.
    point: Point,
    /// The unit vector toward the side that the line can't enter.
    normal: Point,
}

/// A dashed line across blocked links.
#[derive(Clone, Copy, Debug, PartialEq)]
pub struct Cut {
    /// The start of the line.
    pub from: Point,
    /// The end of the line.
    pub to: Point,
    /// For a one-way cut, the direction that remains open, in degrees clockwise from the positive x
    /// axis.
    pub open_angle: Option<f64>,
    /// The endpoints of the single link that the line crosses, or `None` for a partition line.
    pub link: Option<(Point, Point)>,
}

impl ClusterLayout {
    /// Lays out the named nodes to fill `width` and `height`. The diagram is taller if they
    /// need more room.
    pub fn new(layout: &Layout, names: &[String], width: f64, height: f64) -> Self {
        let count = names.len();
        let mut centers = match layout {
            Layout::Circle if count <= MAX_CIRCLE_NODES => circle_positions(count, width),
            Layout::Circle => row_positions(&[], count, width),
            Layout::Ring(order) if count <= MAX_CIRCLE_NODES => {
                ring_positions(&circle_positions(count, width), order)
            }
            Layout::Ring(order) => row_positions(slice::from_ref(order), count, width),
            Layout::Rows(rows) => row_positions(rows, count, width),
        };

        if centers.iter().any(|&center| is_topmost(center, &centers)) {
            for center in &mut centers {
                center.y += STATE_LINE_HEIGHT;
            }
        }

        // A cluster without nodes takes no space.
        let (top, bottom) = extent(centers.iter().map(|center| center.y)).unwrap_or_default();
        let spare = (height - bottom - BOTTOM_MARGIN).max(0.0);
        for center in &mut centers {
            // Spread the rows out, or center the only one.
            let share = if bottom - top < 1.0 { 0.5 } else { (center.y - top) / (bottom - top) };
            center.y += spare * share;
        }

        let boxes = centers
            .iter()
            .zip(names)
            .enumerate()
            .map(|(index, (&center, name))| fit_box(center, index, &centers, name, width))
            .collect();
        Self { width, height: bottom + spare + BOTTOM_MARGIN, boxes }
    }

    /// Returns a node's box, or an empty box at the origin for an unknown node. The view of a
    /// removed node can update once more before it is unmounted.
    pub fn node_box(&self, node: NodeId) -> NodeBox {
        let index = usize::from(node).checked_sub(1);
        let found = index.and_then(|index| self.boxes.get(index));
        found.copied().unwrap_or(NodeBox {
            center: Point::default(),
            half_width: 0.0,
            half_height: 0.0,
            max_chars: 0,
            is_topmost: false,
        })
    }

    /// Returns the pose of a message that has covered the given fraction of its path.
    /// `stack_index` is the number of messages between it and the link's center line.
    pub fn message_pose(
        &self,
        from: NodeId,
        to: NodeId,
        fraction: f64,
        stack_index: u32,
    ) -> MessagePose {
        let start = self.node_box(from);
        let end = self.node_box(to);
        let Some(direction) = start.center.direction(end.center) else {
            return self_message_pose(start, fraction);
        };

        let route = if self.is_blocked(start, end) {
            Route::along_row(start, end, direction)
        } else {
            Route::direct(start, end, direction, stack_index)
        };

        let on_center_line = route.origin.lerp(route.destination, fraction);
        MessagePose {
            at: on_center_line.offset(direction.right(), route.lateral_offset),
            angle: degrees(direction),
        }
    }

    /// Returns whether two boxes are in the same row and are either too close or separated by
    /// another box.
    fn is_blocked(&self, first: NodeBox, other: NodeBox) -> bool {
        let is_in_row = |node_box: &NodeBox| (node_box.center.y - first.center.y).abs() < 1.0;
        let left = first.center.x.min(other.center.x);
        let right = first.center.x.max(other.center.x);
        let is_between = |node_box: &NodeBox| left < node_box.center.x && node_box.center.x < right;

        let gap = (first.center.x - other.center.x).abs() - first.half_width - other.half_width;
        let mut row = self.boxes.iter().filter(|node_box| is_in_row(node_box));
        is_in_row(&other) && (gap < MIN_MESSAGE_GAP || row.any(is_between))
    }

    /// Returns the dashed lines that mark blocked links. Isolated nodes get none, since they have
    /// their own border.
    pub fn cuts(&self, cuts: &[(NodeId, NodeId)]) -> Vec<Cut> {
        let isolated = isolated_nodes(self.boxes.len(), cuts);
        let partition = find_partition(self.boxes.len(), cuts).filter(|_| isolated.is_empty());
        if let Some(sides) = partition {
            return self.boundary(&sides);
        }

        let mut lines = Vec::new();
        let mut occupied = Vec::new();
        for &(from, to) in cuts {
            let has_isolated_end = isolated.contains(&from) || isolated.contains(&to);
            let is_bidirectional = cuts.contains(&(to, from));
            // A link that is cut in both directions is listed twice, but gets one line.
            let is_first = from < to || !is_bidirectional;
            if is_first && !has_isolated_end {
                lines.extend(self.link_cut(from, to, is_bidirectional, &mut occupied));
            }
        }
        lines
    }

    /// Returns the lines that are equally far from the nearest node on each side, which keeps them
    /// as far from all nodes as possible. They are edges of the nodes' Voronoi diagram.
    fn boundary(&self, sides: &Partition) -> Vec<Cut> {
        let pairs = sides.from.iter().flat_map(|&from| sides.to.iter().map(move |&to| (from, to)));
        let mut cuts: Vec<Cut> = pairs.filter_map(|(from, to)| self.bisector(from, to)).collect();

        // A one-way partition has a single arrow, on its longest line. A two-way one has none.
        let length = |cut: &Cut| cut.from.distance(cut.to);
        cuts.sort_by(|first, second| length(second).total_cmp(&length(first)));
        for cut in cuts.iter_mut().skip(usize::from(sides.one_way)) {
            cut.open_angle = None;
        }
        cuts
    }

    /// Returns the part of the line between two nodes that no other node is closer to, if any.
    fn bisector(&self, from: NodeId, to: NodeId) -> Option<Cut> {
        /// A limit with a smaller slope than this counts as parallel to the line.
        const MIN_SLOPE: f64 = 1e-9;

        let start = self.node_box(from).center;
        let end = self.node_box(to).center;
        let middle = start.lerp(end, 0.5);
        let direction = start.direction(end)?;
        let along = direction.right();

        // The line ends at the edge of the diagram, or where another node becomes the nearest.
        let centers = self.boxes.iter().map(|node_box| node_box.center);
        let other_nodes = centers.filter(|&center| center != start && center != end);
        let node_limits = other_nodes.filter_map(|other| {
            Some(Limit { point: start.lerp(other, 0.5), normal: start.direction(other)? })
        });

        // Narrow the range of distances from `middle` until it is within every limit.
        let mut min = f64::NEG_INFINITY;
        let mut max = f64::INFINITY;
        for Limit { point, normal } in node_limits.chain(self.edge_limits()) {
            let slope = along.dot(normal);
            let room = point.dot(normal) - middle.dot(normal);
            if slope > MIN_SLOPE {
                max = max.min(room / slope);
            } else if slope < -MIN_SLOPE {
                min = min.max(room / slope);
            } else if room < 0.0 {
                return None;
            }
        }

        (max - min > 1.0).then(|| Cut {
            from: middle.offset(along, min),
            to: middle.offset(along, max),
            open_angle: Some(degrees(direction) + 180.0),
            link: None,
        })
    }

    /// Returns the limits that keep a partition line inside the diagram.
    fn edge_limits(&self) -> [Limit; 4] {
        let top_left = Point { x: PARTITION_INSET, y: PARTITION_INSET };
        let bottom_right =
            Point { x: self.width - PARTITION_INSET, y: self.height - PARTITION_INSET };
        [
            Limit { point: top_left, normal: Point { x: -1.0, y: 0.0 } },
            Limit { point: top_left, normal: Point { x: 0.0, y: -1.0 } },
            Limit { point: bottom_right, normal: Point { x: 1.0, y: 0.0 } },
            Limit { point: bottom_right, normal: Point { x: 0.0, y: 1.0 } },
        ]
    }

    /// Like [`progress`], but a message on a blocked link stops where the link is cut.
    pub fn progress(&self, message: &MessageView, at: Micros, cuts: &[(NodeId, NodeId)]) -> f64 {
        let unblocked = progress(message, at);
        if !cuts.contains(&(message.from, message.to)) {
            return unblocked;
        }

        let stop = self.cut_fraction(message.from, message.to, cuts);
        // A lost message's progress is scaled to end at the cut.
        if message.lost { unblocked / LOST_PROGRESS * stop } else { unblocked.min(stop) }
    }

    /// Returns the fraction of a blocked link that lies before its cut.
    fn cut_fraction(&self, from: NodeId, to: NodeId, cuts: &[(NodeId, NodeId)]) -> f64 {
        let count = self.boxes.len();
        let isolated = isolated_nodes(count, cuts);
        if isolated.contains(&from) {
            return ISOLATION_MARGIN;
        }
        if isolated.contains(&to) {
            return 1.0 - ISOLATION_MARGIN;
        }
        if find_partition(count, cuts).is_none() {
            return 0.5;
        }

        // The message crosses the partition line when its nearest node is on the other side.
        let is_reachable = |&fraction: &f64| {
            let at = self.message_pose(from, to, fraction, 0).at;
            let distance = |node: &NodeId| self.node_box(*node).center.distance(at);
            let nodes = (1..).take(count);
            let nearest =
                nodes.min_by(|first, second| distance(first).total_cmp(&distance(second)));
            nearest.is_some_and(|node| !cuts.contains(&(from, node)))
        };
        let samples =
            (0..PARTITION_SAMPLES).map(|index| f64::from(index) / f64::from(PARTITION_SAMPLES));
        samples.take_while(is_reachable).last().unwrap_or(0.0)
    }

    /// Returns a short line across the link between two nodes, at its midpoint unless that position
    /// is in `occupied`.
    fn link_cut(
        &self,
        from: NodeId,
        to: NodeId,
        bidirectional: bool,
        occupied: &mut Vec<Point>,
    ) -> Option<Cut> {
        /// The fractions of the link at which to try placing the line, in order of preference.
        const POSITIONS: [f64; 3] = [0.5, 0.68, 0.32];

        let start = self.node_box(from).center;
        let end = self.node_box(to).center;
        let direction = start.direction(end)?;

        let candidates = POSITIONS.map(|fraction| start.lerp(end, fraction));
        let is_free = |candidate: &Point| {
            occupied.iter().all(|other| other.distance(*candidate) >= 2.0 * CUT_HALF_LENGTH)
        };
        let center = candidates.into_iter().find(is_free).unwrap_or(start.lerp(end, 0.5));
        occupied.push(center);

        Some(Cut {
            from: center.offset(direction.right(), -CUT_HALF_LENGTH),
            to: center.offset(direction.right(), CUT_HALF_LENGTH),
            link: Some((start, end)),
            open_angle: (!bidirectional).then(|| degrees(direction) + 180.0),
        })
    }
}

/// Returns the fraction of its path that a message has covered. A lost message only gets halfway.
pub fn progress(message: &MessageView, at: Micros) -> f64 {
    let duration = message.arrives_at.minus(message.sent).signed().max(1);
    let elapsed = at.minus(message.sent).signed().min(duration);
    let max_progress = if message.lost { LOST_PROGRESS } else { 1.0 };
    ratio(elapsed, duration) * max_progress
}

/// Counts the earlier messages on the same link that are close enough to push this one sideways.
pub fn stack_index(messages: &[MessageView], message: &MessageView) -> u32 {
    let overlaps = |other: &&MessageView| {
        let duration = message.arrives_at.minus(message.sent).signed().max(1);
        let gap = message.sent.signed().abs_diff(other.sent.signed());
        let gap = i64::try_from(gap).unwrap_or(i64::MAX);
        other.id < message.id
            && (other.from, other.to) == (message.from, message.to)
            && ratio(gap, duration) < OVERLAP_THRESHOLD
    };
    cast::<u32>(messages.iter().filter(overlaps).count().min(MAX_STACK_INDEX))
}

/// Places nodes on a circle, starting at the top. Two nodes go side by side.
fn circle_positions(count: usize, width: f64) -> Vec<Point> {
    let nodes = f64::from(cast::<u32>(count));

    // The circle is stretched into an ellipse. Its height depends on the number of nodes, and its
    // width on the available space.
    let height = match count {
        0..=2 => 30.0,
        3..=5 => 158.0,
        6 => 210.0,
        _ => 138.0 + 14.0 * nodes,
    };
    let center = Point { x: width / 2.0, y: TOP_MARGIN + height / 2.0 };
    let margin = if width < NARROW_WIDTH { 50.0 } else { 76.0 };
    let radius_x = (width / 2.0 - margin).clamp(20.0, 300.0);
    let radius_y = if count <= 2 { 0.0 } else { height / 2.0 };

    let start_angle = if count == 2 { -2.0 * FRAC_PI_2 } else { -FRAC_PI_2 };
    let points = (0..count).map(|index| {
        let slot = f64::from(cast::<u32>(index));
        let angle = start_angle + TAU * slot / nodes;
        Point {
            x: center.x + if count == 1 { 0.0 } else { radius_x * angle.cos() },
            y: center.y + radius_y * angle.sin(),
        }
    });
    points.collect()
}

/// Assigns positions to nodes in the given order and returns them by node, starting with n1. A node
/// missing from `order` gets the position for its own number.
fn ring_positions(positions: &[Point], order: &[NodeId]) -> Vec<Point> {
    let nodes = (1..).take(positions.len());
    let position_of = |node: NodeId| {
        let slot = order.iter().position(|other| *other == node);
        let slot = slot.unwrap_or(usize::from(node).saturating_sub(1));
        // The slot is out of range only if `order` lists more nodes than the cluster has.
        positions.get(slot).copied().unwrap_or_default()
    };
    nodes.map(position_of).collect()
}

/// Places nodes in rows from the top, wrapping long rows. Unlisted nodes go in the last row.
fn row_positions(rows: &[Vec<NodeId>], count: usize, width: f64) -> Vec<Point> {
    let placed: Vec<NodeId> = rows.iter().flatten().copied().collect();
    let rest: Vec<NodeId> = (1..).take(count).filter(|node| !placed.contains(node)).collect();

    #[expect(
        clippy::cast_possible_truncation,
        clippy::cast_sign_loss,
        reason = "a row holds at most a few hundred nodes"
    )]
    let per_row = ((width / MIN_NODE_SPACING) as usize).max(1);
    let lines: Vec<&[NodeId]> =
        rows.iter().chain([&rest]).flat_map(|row| row.chunks(per_row)).collect();

    // Two rows are further apart, to leave room for messages.
    let row_spacing = if lines.len() <= 2 { 130.0 } else { 103.0 };
    let mut points = vec![Point::default(); count];
    let mut y = TOP_MARGIN;
    for line in &lines {
        let spacing = width / f64::from(cast::<u32>(line.len()).max(1));
        let mut x = spacing / 2.0;
        for node in *line {
            let index = usize::from(*node).checked_sub(1);
            if let Some(point) = index.and_then(|index| points.get_mut(index)) {
                *point = Point { x, y };
            }
            x += spacing;
        }
        y += row_spacing;
    }
    points
}

/// Sizes the box at `center` to fit its name without touching its neighbors. `index` is its place
/// in `centers`.
fn fit_box(center: Point, index: usize, centers: &[Point], name: &str, width: f64) -> NodeBox {
    /// The limits on half a box's height. The minimum also applies to half its width.
    const MIN_HALF_SIZE: f64 = 9.0;
    const MAX_HALF_HEIGHT: f64 = 25.0;
    /// Half a box's height and width, at most, as fractions of the distance to the nearest node.
    const HEIGHT_SHARE: f64 = 0.4;
    const WIDTH_SHARE: f64 = 0.46;
    /// Half the approximate width of a character in a node's name.
    const NAME_CHAR_HALF_WIDTH: f64 = 4.4;
    /// The space on each side of the name.
    const NAME_PADDING: f64 = 8.0;
    /// The labels of nodes that are less than this far apart vertically can collide.
    const LABEL_COLLISION_HEIGHT: f64 = 60.0;

    let others =
        centers.iter().enumerate().filter(|(other, _)| *other != index).map(|(_, other)| *other);
    let nearest = others.clone().map(|other| other.distance(center)).fold(f64::INFINITY, f64::min);

    let half_height = (nearest * HEIGHT_SHARE).clamp(MIN_HALF_SIZE, MAX_HALF_HEIGHT);
    let name_chars = f64::from(cast::<u32>(name.chars().count()));
    let preferred_half_width = (name_chars * NAME_CHAR_HALF_WIDTH + NAME_PADDING).max(half_height);
    let half_width = preferred_half_width.min((nearest * WIDTH_SHARE).max(MIN_HALF_SIZE));

    // The label can extend to its neighbor's label or to the edge of the diagram.
    let neighbor_gaps = others
        .filter(|other| (other.y - center.y).abs() < LABEL_COLLISION_HEIGHT)
        .map(|other| (other.x - center.x).abs());
    let label_width = neighbor_gaps.fold(2.0 * center.x.min(width - center.x), f64::min);
    #[expect(
        clippy::cast_possible_truncation,
        clippy::cast_sign_loss,
        reason = "the character count is small"
    )]
    let max_chars = (label_width / CHAR_WIDTH).max(0.0) as usize;

    NodeBox { center, half_width, half_height, max_chars, is_topmost: is_topmost(center, centers) }
}

/// Returns whether no node is above this one and at least one is below.
fn is_topmost(center: Point, centers: &[Point]) -> bool {
    let y = center.y;
    centers.iter().all(|other| other.y > y - 1.0) && centers.iter().any(|other| other.y > y + 1.0)
}

/// Returns how far from a box's center a message must be to cover neither the box nor its labels.
fn clearance(node_box: NodeBox, direction: Point) -> f64 {
    let labels = match (direction.y > 0.0, node_box.is_topmost) {
        (true, true) => 0.0,
        (true, false) => LABELS_BELOW,
        (false, _) => LABELS_ABOVE,
    };
    let half_width = node_box.half_width.max(LABELS_HALF_WIDTH) + MESSAGE_HALF_SIZE.x;
    let half_height = node_box.half_height + labels + MESSAGE_HALF_SIZE.y;

    let to_side = half_width / direction.x.abs().max(EPSILON);
    let to_top_or_bottom = half_height / direction.y.abs().max(EPSILON);
    to_side.min(to_top_or_bottom)
}

/// Returns the pose of a message that a node sends to itself, which loops around the top right
/// corner.
fn self_message_pose(node_box: NodeBox, fraction: f64) -> MessagePose {
    const LOOP_RADIUS: f64 = 18.0;
    /// How far the loop's center is above and to the right of the corner.
    const CORNER_OFFSET: f64 = 4.0;

    // The loop covers three quarters of a turn.
    let angle = TAU * (0.5 + 0.75 * fraction) + FRAC_PI_2 / 2.0;
    MessagePose {
        at: Point {
            x: node_box.center.x + node_box.half_width + CORNER_OFFSET + LOOP_RADIUS * angle.cos(),
            y: node_box.center.y - node_box.half_height - CORNER_OFFSET + LOOP_RADIUS * angle.sin(),
        },
        angle: angle.to_degrees() + 90.0,
    }
}

fn degrees(direction: Point) -> f64 {
    direction.y.atan2(direction.x).to_degrees()
}

#[cfg(test)]
mod tests;
