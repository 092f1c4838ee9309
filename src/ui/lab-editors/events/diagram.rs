//! Renders the diagram: lanes, messages, timestamped events, the path between two events, and an
//! event's causal past and future.

use leptos::prelude::*;

use super::curve::Curve;
use super::geometry::{LANE_HEIGHT, Plot};
use super::signals::EditorState;
use hb_components::draw::drawing::Point;
use hb_components::draw::shape::svg;
use hb_diagram::scene::text_width;
use hb_labs::logical_clocks::analysis::{self, relate};
use hb_labs::logical_clocks::{LogicalClocks, Position, ProcessEvent, event_name};
use hb_sim::prose::count_of;
use hb_sim::{Micros, cast};
use hb_theory::causality::{Computation, EventId, Hop, Relation};

/// The size of a timestamp's text, relative to what [`text_width`] measures.
const TIMESTAMP_SCALE: f64 = 12.0 / 13.0;
/// The space that a timestamp needs besides its characters, in pixels.
const TIMESTAMP_PADDING: f64 = 8.0;
/// The radius of an event's mark, in pixels.
const RADIUS: f64 = 11.0;
/// The radius of an event's touch target, in pixels.
const TOUCH_RADIUS: f64 = 14.0;
/// How far a lane extends past each end of the time axis, in pixels.
const LANE_OVERHANG: f64 = 12.0;
/// The room that a message's label takes up horizontally, in pixels.
const LABEL_WIDTH: f64 = 24.0;
/// The room that a message's label takes up vertically, in pixels.
const LABEL_HEIGHT: f64 = 12.0;
/// The distance from an arrow's axis to each corner of its head, in pixels.
const ARROWHEAD_HALF_WIDTH: f64 = 4.5;

/// Returns the width of the widest timestamp.
pub fn max_timestamp_width(world: &LogicalClocks) -> f64 {
    let texts = world
        .events()
        .iter()
        .map(|event| event.timestamps.display(world.clock_kind(), world.names()));
    let widest = texts.map(|text| text_width(&text)).fold(0.0, f64::max);
    widest * TIMESTAMP_SCALE + TIMESTAMP_PADDING
}

/// The arrow from a message's send event to one of its receive events.
#[derive(Clone, Copy, Debug, PartialEq)]
pub struct Arrow {
    /// The message number, where 1 is m1.
    pub number: u32,
    /// The index of the send event.
    pub from: usize,
    /// The index of the receive event.
    pub to: usize,
}

/// Returns an arrow for every message in the run.
pub fn arrows(world: &LogicalClocks) -> Vec<Arrow> {
    let events = world.events().iter().enumerate();
    let arrows = events.flat_map(|(to, event)| {
        event.receives.iter().filter_map(move |message| {
            Some(Arrow { number: message.0, from: world.sender(*message)?, to })
        })
    });
    arrows.collect()
}

/// The parts of the diagram highlighted for the current selection.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct Highlight {
    /// The edges of the causal path between the two selected events.
    pub path: Vec<(usize, usize)>,
    /// The causal past and future of the first selected event, as labeled spans of the lanes.
    pub cones: Vec<LaneSpan>,
}

/// The part of one process's lane that lies in a cone.
#[derive(Clone, Copy, Debug, PartialEq)]
pub struct LaneSpan {
    /// The 0-based process index.
    pub process: usize,
    /// The cone, and how far it reaches on this lane.
    pub cone: Cone,
}

/// An event's causal past or future on one lane.
#[derive(Clone, Copy, Debug, PartialEq)]
pub enum Cone {
    /// The past, from the start of the lane to this time.
    PastUntil(Micros),
    /// The future, from this time to the end of the lane.
    FutureFrom(Micros),
}

impl Highlight {
    /// Highlights the path between two ordered events. For a single event or a concurrent pair,
    /// highlights the first event's past and future.
    pub fn for_selection(world: &LogicalClocks, selected: [Option<usize>; 2]) -> Self {
        let Some(computation) = analysis::computation(world) else {
            return Self::default();
        };

        match selected {
            [Some(a), Some(b)] => match relate(world, &computation, a, b) {
                Some(pair) if pair.relation != Relation::Concurrent => {
                    Self { path: pair.path.map(path_edges).unwrap_or_default(), cones: Vec::new() }
                }
                _ => Self::cones(world, &computation, a),
            },
            [Some(a), None] => Self::cones(world, &computation, a),
            _ => Self::default(),
        }
    }

    /// Highlights the spans of each lane that are in the past or the future of an event.
    fn cones(world: &LogicalClocks, computation: &Computation, index: usize) -> Self {
        let at = |id: &EventId| world.events().get(id.0).map(|event| event.at);
        let times_on = |ids: &[EventId], process: usize| -> Vec<Micros> {
            let local = ids
                .iter()
                .filter(|id| computation.event(**id).is_some_and(|event| event.process == process));
            local.filter_map(at).collect()
        };

        // Both cones include the event itself, so that they meet on its lane.
        let mut past = computation.past(EventId(index));
        let mut future = computation.future(EventId(index));
        past.push(EventId(index));
        future.push(EventId(index));

        let cones = (0..world.names().len()).flat_map(|process| {
            let past_end = times_on(&past, process).into_iter().max();
            let future_start = times_on(&future, process).into_iter().min();

            let cones = [past_end.map(Cone::PastUntil), future_start.map(Cone::FutureFrom)];
            cones.into_iter().flatten().map(move |cone| LaneSpan { process, cone })
        });
        Self { path: Vec::new(), cones: cones.collect() }
    }
}

/// Converts a path to a list of edges.
fn path_edges((start, hops): (EventId, Vec<Hop>)) -> Vec<(usize, usize)> {
    let targets = hops.iter().map(|hop| hop.to.0);
    let sources = std::iter::once(start.0).chain(targets.clone());
    sources.zip(targets).collect()
}

/// Renders the process lanes.
pub fn process_lanes(plot: &Plot, lanes: usize) -> impl IntoView + use<> {
    let left = plot.scale().start() - LANE_OVERHANG;
    let right = plot.scale().end() + LANE_OVERHANG;

    (0..lanes)
        .map(|lane| {
            let y = plot.y(lane);
            svg! {
                <g class={format!("lane-{}", lane + 1)}>
                    <line class="lane" x1=left x2=right y1=y y2=y />
                </g>
            }
        })
        .collect_view()
}

/// Renders the selected event's past and future.
pub fn cones(plot: &Plot, highlight: &Highlight) -> impl IntoView + use<> {
    let left = plot.scale().start() - LANE_OVERHANG;
    let right = plot.scale().end() + LANE_OVERHANG;

    highlight
        .cones
        .iter()
        .map(|span| {
            let (from, to) = match span.cone {
                Cone::PastUntil(at) => (left, plot.x(at)),
                Cone::FutureFrom(at) => (plot.x(at), right),
            };
            let width = (to - from).max(0.0);
            let y = plot.y(span.process);

            let (class, name) = match span.cone {
                Cone::PastUntil(_) => ("cone cone-past", "past"),
                Cone::FutureFrom(_) => ("cone cone-future", "future"),
            };
            let (text_x, anchor) = match span.cone {
                Cone::PastUntil(_) => (from, "start"),
                Cone::FutureFrom(_) => (to, "end"),
            };

            svg! {
                <rect class=class x=from y={y - 9.0} width=width height="18" rx="4" />
                <text class="cone-name" x=text_x y={y - 14.0} text-anchor=anchor>{name}</text>
            }
        })
        .collect_view()
}

/// Renders the message arrows with their numbers.
pub fn messages(state: EditorState, plot: &Plot, world: &LogicalClocks) -> impl IntoView + use<> {
    let mut labels = Vec::new();
    let mut views = Vec::new();

    for arrow in arrows(world) {
        let Some(from) = world.events().get(arrow.from) else { continue };
        let Some(to) = world.events().get(arrow.to) else { continue };

        let curve = Curve::between(plot, world, from, to);
        let (x, y) = label_position(curve, &labels);
        labels.push((x, y));

        let sent_at = from.at;
        let class = move || {
            if sent_at > state.playback().at() { "clock-message later" } else { "clock-message" }
        };
        views.push(view! {
            <g class=class>
                <path class="message" d=curve.path() />
                <path class="message-tip" d=arrowhead(curve.control, curve.end) />
                <text
                    class="message-name"
                    x=format!("{x:.1}")
                    y=format!("{:.1}", y + 4.0)
                    text-anchor="middle"
                >
                    {format!("m{}", arrow.number)}
                </text>
            </g>
        });
    }
    views
}

/// Returns a point on an arrow for its label. It prefers the middle of a gap between lanes, where
/// there are no events, and avoids the other `labels` if possible.
fn label_position(curve: Curve, labels: &[Point]) -> Point {
    let dy = curve.end.1 - curve.start.1;

    // The share of the arrow that crosses one gap between lanes.
    let gap = (LANE_HEIGHT / dy.abs()).min(1.0);
    let candidates =
        [0.5 * gap, 1.0 - 0.5 * gap, 0.67 * gap, 0.33 * gap].map(|share| curve.point_at(share));

    let is_free = |&(x, y): &Point| {
        labels.iter().all(|&(other_x, other_y)| {
            (other_x - x).abs() > LABEL_WIDTH || (other_y - y).abs() > LABEL_HEIGHT
        })
    };
    candidates.into_iter().find(is_free).unwrap_or(candidates[0])
}

/// Renders the path between the two selected events.
pub fn path(plot: &Plot, world: &LogicalClocks, highlight: &Highlight) -> impl IntoView + use<> {
    let find = |index: usize| world.events().get(index);
    highlight
        .path
        .iter()
        .filter_map(|(from, to)| {
            let curve = Curve::between(plot, world, find(*from)?, find(*to)?);
            Some(svg! { <path class="causal-path" d={curve.path()} /> })
        })
        .collect_view()
}

/// Renders the messages in flight at the cursor.
pub fn in_flight(plot: &Plot, world: &LogicalClocks, now: Micros) -> impl IntoView + use<> {
    let find = |index: usize| world.events().get(index);
    arrows(world)
        .into_iter()
        .filter_map(|arrow| {
            let from = find(arrow.from)?;
            let to = find(arrow.to)?;
            if !(from.at..to.at).contains(&now) {
                return None;
            }

            let (x, y) =
                Curve::between(plot, world, from, to).point_at(now.progress(from.at, to.at));
            Some(svg! {
                <circle
                    class="message-head"
                    r="5"
                    cx={format!("{x:.1}")}
                    cy={format!("{y:.1}")}
                />
            })
        })
        .collect_view()
}

/// Returns the center of an event's mark.
pub fn point(plot: &Plot, event: &ProcessEvent) -> Point {
    (plot.x(event.at), plot.y(event.process))
}

/// Returns SVG path data for an arrowhead that touches the edge of an event's mark.
fn arrowhead((x1, y1): Point, (x2, y2): Point) -> String {
    let length = (x2 - x1).hypot(y2 - y1).max(1.0);
    let dx = (x2 - x1) / length;
    let dy = (y2 - y1) / length;

    let point_before_end = |distance: f64| (x2 - dx * distance, y2 - dy * distance);
    let (tip_x, tip_y) = point_before_end(RADIUS + 1.0);
    let (base_x, base_y) = point_before_end(RADIUS + 10.0);
    let side_x = -dy * ARROWHEAD_HALF_WIDTH;
    let side_y = dx * ARROWHEAD_HALF_WIDTH;

    format!(
        "M{tip_x:.1} {tip_y:.1}L{:.1} {:.1}L{:.1} {:.1}Z",
        base_x + side_x,
        base_y + side_y,
        base_x - side_x,
        base_y - side_y
    )
}

/// Renders the events in time order, as controls that can be focused, selected, moved, and removed.
pub fn marks(state: EditorState, plot: &Plot, world: &LogicalClocks) -> impl IntoView + use<> {
    let mut counts = vec![0_usize; world.names().len()];
    let mut marks = Vec::new();

    for (index, event) in world.events().iter().enumerate() {
        // Timestamps on one lane alternate between below and above it, to leave them more room.
        counts[event.process] += 1;
        let is_above = counts[event.process].is_multiple_of(2);

        let timestamp = event.timestamps.display(world.clock_kind(), world.names());
        marks.push(mark(state, plot, index, event, timestamp, is_above));
    }
    marks
}

/// Renders one event, with its timestamp above or below it. Practice mode hides the timestamp.
fn mark(
    state: EditorState,
    plot: &Plot,
    index: usize,
    event: &ProcessEvent,
    timestamp: String,
    is_above: bool,
) -> impl IntoView + use<> {
    let position = Position::from_event(event);
    let (x, y) = point(plot, event);
    let cx = format!("{x:.1}");
    let cy = format!("{y:.1}");

    // Near an edge of the diagram, the timestamp shifts inward so that it isn't cut off.
    let half_width = text_width(&timestamp) * TIMESTAMP_SCALE / 2.0;
    let timestamp_x = x.clamp(half_width.min(x), (plot.width() - half_width).max(x));
    let timestamp_y = if is_above { y - RADIUS - 7.0 } else { y + RADIUS + 15.0 };

    let class = move || {
        let is_future = position.at > state.playback().at();
        let selected = state.is_selected(position);
        format!(
            "clock-event lane-{}{}{}",
            position.process + 1,
            if is_future { " later" } else { "" },
            if selected { " picked" } else { "" }
        )
    };

    let is_practicing = move || state.practice_mode.get();
    let spoken = timestamp.clone();
    let label = Signal::derive(move || {
        let description = state.describe_event(index).unwrap_or_default();
        if is_practicing() { description } else { format!("{description}; timestamp {spoken}") }
    });
    let shown_timestamp = move || if is_practicing() { "?".to_owned() } else { timestamp.clone() };

    view! {
        <g
            class=class
            id=state.mark_id(position)
            tabindex="0"
            role="button"
            aria-pressed=move || state.is_selected(position).to_string()
            aria-label=label
        >
            <title>{label}</title>
            <circle class="clock-hit-area" r=TOUCH_RADIUS cx=cx.clone() cy=cy.clone() />
            <circle class="clock-mark" r=RADIUS cx=cx.clone() cy=cy.clone() />
            <text class="event-label" x=cx y=y + 4.5 text-anchor="middle">
                {event_name(index)}
            </text>
            <text
                class="clock-timestamp"
                x=format!("{timestamp_x:.1}")
                y=format!("{timestamp_y:.1}")
                text-anchor="middle"
            >
                {shown_timestamp}
            </text>
        </g>
    }
}

/// Returns the diagram's accessible description.
pub fn describe(world: &LogicalClocks) -> String {
    format!(
        "Space-time diagram of {} processes with {} and {}, showing {} \
         timestamps. Each event is a button: Enter selects it, arrow keys move it, and Delete \
         removes it.",
        world.names().len(),
        count_of(cast(world.events().len()), "event"),
        count_of(cast(arrows(world).len()), "message"),
        world.clock_kind().label()
    )
}

#[cfg(test)]
mod tests {
    use super::*;
    use hb_labs::logical_clocks::LAB;
    use hb_labs::logical_clocks::edit::final_world;
    use hb_sim::{Run, link};

    fn world(run: &str) -> LogicalClocks {
        final_world(&link::decode(&LAB, run).run)
    }

    #[test]
    fn ordered_pair_highlights_only_path() {
        let highlight =
            Highlight::for_selection(&world("scenario=three-processes"), [Some(5), Some(0)]);

        assert_eq!(highlight.path, [(0, 2), (2, 3), (3, 5)]);
        assert_eq!(highlight.cones, []);
    }

    #[test]
    fn concurrent_pair_highlights_cones_of_first() {
        let highlight =
            Highlight::for_selection(&world("scenario=three-processes"), [Some(3), Some(4)]);

        assert_eq!(highlight.path, []);
        let ms = Micros::from_millis;
        let spans: Vec<_> = highlight.cones.iter().map(|span| (span.process, span.cone)).collect();

        assert_eq!(
            spans,
            [
                (0, Cone::PastUntil(ms(55))),
                (0, Cone::FutureFrom(ms(55))),
                (1, Cone::PastUntil(ms(10))),
                (2, Cone::FutureFrom(ms(95))),
            ]
        );
    }

    #[test]
    fn broadcast_has_arrow_per_receiver() {
        let arrows = arrows(&world("do=10ms:message:n1-n2:10ms,10ms:message:n1-n3:20ms"));

        let actual: Vec<_> =
            arrows.iter().map(|arrow| (arrow.number, arrow.from, arrow.to)).collect();
        assert_eq!(actual, [(1, 0, 1), (1, 0, 2)]);
    }

    #[test]
    fn empty_diagram_has_no_highlight() {
        let empty = world("do=");

        assert_eq!(Highlight::for_selection(&empty, [Some(0), None]), Highlight::default());
        assert!(describe(&empty).contains("0 events"));
        assert_eq!(final_world(&Run::new(&LAB)).names().len(), 3);
    }
}
