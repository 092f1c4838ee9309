//! The leader timeline: one lane per node, with a bar for each interval in which it was leader or
//! thought it was.

use leptos::prelude::*;

use super::ElectionPlayer;
use crate::election::timeline::{AcceptedWrite, Interval, IntervalKind, LeaderTimeline};
use hb_components::draw::axis::{WIDE_SPACING, time_axis};
use hb_components::draw::drawing::format_coord;
use hb_components::draw::frame::{Bounds, Frame, Framed};
use hb_components::draw::overlay::view_box;
use hb_components::draw::playhead::{ClipToCursor, Playhead};
use hb_components::draw::scale::{Numeric, Scale, TimeScale};
use hb_components::draw::shape::svg;
use hb_components::reactive::shared::Shared;
use hb_sim::protocol::NodeId;
use hb_sim::{Micros, cast};

/// Leaves room above the lanes for the partition and split-brain markers.
const MARGIN_TOP: f64 = 42.0;
const MARGIN_BOTTOM: f64 = 26.0;
const MARGIN_LEFT: f64 = 40.0;
const MARGIN_RIGHT: f64 = 24.0;
const BAR_HALF_HEIGHT: f64 = 9.0;
/// Approximate width of a character in a bar label.
const CHAR_WIDTH: f64 = 6.4;
/// With more nodes than this, lanes are packed closer and writes are hidden.
const COMPACT_THRESHOLD: usize = 7;
/// The number of `lane-N` color classes. Further lanes reuse them.
const COLOR_COUNT: NodeId = 6;

/// The vertical layout of the lanes.
#[derive(Clone, Copy, Debug)]
struct Lanes {
    spacing: f64,
    bottom: f64,
}

impl Lanes {
    /// Returns the height of a figure that has room for `count` lanes.
    fn min_height(count: usize) -> f64 {
        let spacing = if count > COMPACT_THRESHOLD { 22.0 } else { 36.0 };
        MARGIN_TOP + spacing * count.to_f64() + MARGIN_BOTTOM
    }

    fn new(bounds: Bounds, count: usize) -> Self {
        let bottom = bounds.height - MARGIN_BOTTOM;
        Self { spacing: (bottom - MARGIN_TOP) / count.max(1).to_f64(), bottom }
    }

    /// Returns the y coordinate of a node's bars, which leaves room for its writes below.
    fn y(self, node: NodeId) -> f64 {
        MARGIN_TOP + self.spacing * (f64::from(node) - 0.65)
    }
}

/// The leader timeline figure.
#[component]
pub fn TimelineFigure(player: ElectionPlayer) -> impl IntoView {
    let playback = player.playback;

    let timeline = Memo::new(move |_| {
        Shared::new(player.history.with(|history| LeaderTimeline::from_history(history)))
    });
    let lane_count = Memo::new(move |_| timeline.with(|timeline| timeline.names.len()));
    let frame = Frame::new(Signal::derive(move || Lanes::min_height(lane_count.get())));

    let width = frame.width();
    let lanes = move || Lanes::new(frame.get(), lane_count.get());
    let scale = Memo::new(move |_| {
        let end = playback.history_handle.with(|history| history.end);
        Scale::linear((Micros::ZERO, end), (MARGIN_LEFT, width.get() - MARGIN_RIGHT))
    });
    let view_box = view_box(frame.size());

    let alt_text = move || timeline.with(|timeline| timeline.alt_text());
    let axis = move || time_axis(&scale.get(), lanes().bottom, WIDE_SPACING);
    let lane_lines = move || timeline.with(|timeline| node_lanes(lanes(), timeline, &scale.get()));
    let marks = move || timeline.with(|timeline| timeline_marks(lanes(), timeline, &scale.get()));

    view! {
        <figure class="panel">
            <Framed frame class="chart-frame">
                <Playhead playback scale width />
                <svg translate="no" class="chart" role="img" aria-label=alt_text viewBox=view_box>
                    <g>{axis}</g>
                    <g>{lane_lines}</g>
                </svg>
                <ClipToCursor playback scale width>
                    <svg translate="no" class="chart" aria-hidden="true" viewBox=view_box>
                        {marks}
                    </svg>
                </ClipToCursor>
            </Framed>
            <figcaption>
                "A solid bar is an active leader. A dashed bar is a node that thinks it is leader \
                 but has too few followers."
            </figcaption>
        </figure>
    }
}

/// Renders each node's name and lane.
fn node_lanes(lanes: Lanes, timeline: &LeaderTimeline, scale: &TimeScale) -> impl IntoView + use<> {
    let left = scale.start();
    let right = scale.end();
    let nodes = (1..).zip(timeline.names.clone());
    let lane = move |(node, name): (NodeId, String)| {
        let y = lanes.y(node);
        svg! {
            <g class={color_class(node)}>
                <text class="lane-name" x="4" y={y + 5.0}>{name}</text>
                <line class="grid" x1=left x2=right y1=y y2=y />
            </g>
        }
    };
    nodes.map(lane).collect_view()
}

fn color_class(node: NodeId) -> String {
    format!("lane-{}", node.saturating_sub(1) % COLOR_COUNT + 1)
}

/// Renders the whole run. The part after the cursor is masked separately.
fn timeline_marks(
    lanes: Lanes,
    timeline: &LeaderTimeline,
    scale: &TimeScale,
) -> impl IntoView + use<> {
    let cluster_wide = timeline.intervals.iter().filter(|interval| interval.node.is_none());
    let cluster_wide = cluster_wide.map(|interval| cluster_band(interval, lanes, scale));
    let per_node = timeline
        .intervals
        .iter()
        .filter_map(|interval| interval.node.map(|node| bar(node, interval, lanes, scale)));

    let writes = timeline.writes.iter().filter(|_| timeline.names.len() <= COMPACT_THRESHOLD);
    let writes = writes.map(|write| write_marker(write, lanes, scale));
    svg! {
        <g>{cluster_wide.collect_view()}</g>
        <g>{per_node.collect_view()}</g>
        <g>{writes.collect_view()}</g>
    }
}

/// Renders a partition or split brain as a line above the lanes, shading them for a split brain.
fn cluster_band(interval: &Interval, lanes: Lanes, scale: &TimeScale) -> impl IntoView + use<> {
    let (x, width) = x_and_width(interval, scale);

    let (class, y) = match interval.kind {
        IntervalKind::SplitBrain => ("leadership-overlap", 32.0),
        _ => ("leadership-partition", 14.0),
    };
    let shade = (interval.kind == IntervalKind::SplitBrain).then(|| {
        let height = lanes.bottom - MARGIN_TOP + 4.0;
        svg! {
            <rect
                x={format_coord(x)}
                y={MARGIN_TOP - 4.0}
                width={format_coord(width)}
                height={format_coord(height)}
            />
        }
    });

    // Keep the label inside the figure even if the interval starts late.
    let label = interval.kind.label();
    let label_x = (scale.end() - text_width(label)).min(x).max(0.0);
    svg! {
        <g class=class>
            {shade}
            <line x1={format_coord(x)} x2={format_coord(x + width)} y1={y + 5.0} y2={y + 5.0} />
            <text x={format_coord(label_x)} y=y>{label}</text>
        </g>
    }
}

/// Renders a node's interval as a bar, with the longest label that fits in it.
fn bar(
    node: NodeId,
    interval: &Interval,
    lanes: Lanes,
    scale: &TimeScale,
) -> impl IntoView + use<> {
    let (x, width) = x_and_width(interval, scale);
    let y = lanes.y(node);
    let (kind, short_label) = match interval.kind {
        IntervalKind::ActiveLeader => ("leader", "leader"),
        IntervalKind::InactiveLeader => ("inactive", "stale"),
        _ => ("stopped", "stopped"),
    };

    let labels = [interval.kind.label(), short_label];
    let label = labels.into_iter().find(|label| text_width(label) < width);
    let label = label.map(|label| {
        svg! { <text x={format_coord(x + 6.0)} y={format_coord(y + 4.0)}>{label}</text> }
    });

    svg! {
        <g class={format!("leadership {}", color_class(node))} data-kind=kind>
            <rect
                x={format_coord(x)}
                y={format_coord(y - BAR_HALF_HEIGHT)}
                width={format_coord(width)}
                height={2.0 * BAR_HALF_HEIGHT}
                rx="3"
            />
            {label}
        </g>
    }
}

/// Renders a write and its acknowledgment status below the leader's bar.
fn write_marker(write: &AcceptedWrite, lanes: Lanes, scale: &TimeScale) -> impl IntoView + use<> {
    let x = scale.map(write.at);
    let y = lanes.y(write.node);
    let top = y + BAR_HALF_HEIGHT - 3.0;
    let bottom = y + BAR_HALF_HEIGHT + 12.0;

    let (label, class) = if write.is_acked {
        ("✓ acked", "leadership-write")
    } else {
        ("✗ not acked", "leadership-write leadership-rolled-back")
    };
    let text = format!("x = {} {label}", write.value);
    // Put the label before the marker, since everything after the cursor is masked.
    let text_end = (x - 4.0).max(text_width(&text));

    svg! {
        <g class=class>
            <line
                x1={format_coord(x)}
                x2={format_coord(x)}
                y1={format_coord(top)}
                y2={format_coord(bottom)}
            />
            <text x={format_coord(text_end)} y={format_coord(bottom)} text-anchor="end">
                {text}
            </text>
        </g>
    }
}

/// Returns an interval's x coordinate and width, with a minimum width to keep it visible.
fn x_and_width(interval: &Interval, scale: &TimeScale) -> (f64, f64) {
    let x = scale.map(interval.from);
    (x, (scale.map(interval.to) - x).max(2.0))
}

/// Estimates the rendered width of `text`.
fn text_width(text: &str) -> f64 {
    f64::from(cast::<u32>(text.chars().count())) * CHAR_WIDTH + 8.0
}
