//! Space-time diagram: one lane per node, time running left to right, and messages as arrows
//! between lanes.

mod draw;
mod grid;
mod notes;

use leptos::prelude::*;

use crate::draw::axis::{WIDE_SPACING, time_axis};
use crate::draw::frame::{Frame, Framed};
use crate::draw::overlay::{Overlay, Size, animated_mark, view_box};
use crate::draw::playhead::{ClipToCursor, Playhead};
use crate::draw::scale::ratio;
use crate::draw::shape::svg;
use crate::player::playback::Playback;
use crate::reactive::memo::scoped_memo;
use crate::reactive::shared::Shared;
use grid::Grid;
use hb_sim::{Micros, cast};

/// The contents of a diagram for a whole run. Everything is drawn, and the part after the cursor is
/// clipped.
#[derive(Clone, Debug, Default)]
pub struct Diagram {
    /// The lanes, from top to bottom.
    pub lanes: Vec<Lane>,
    /// The events on the lanes.
    pub marks: Vec<Mark>,
    /// The messages between lanes.
    pub arrows: Vec<Arrow>,
    /// The intervals that apply to all lanes.
    pub bands: Vec<Band>,
}

/// A node's timeline.
#[derive(Clone, Debug, Default)]
pub struct Lane {
    /// The node's name.
    pub name: String,
    /// The one-based index of the node's color, or 0 for none.
    pub color: u8,
    /// Ticks of the node's local clock, as `(true time, label)`.
    pub ticks: Vec<(Micros, String)>,
    /// The intervals in which the node wasn't running.
    pub spans: Vec<Span>,
}

/// An interval in which a node wasn't running.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Span {
    /// The start time.
    pub from: Micros,
    /// The end time.
    pub to: Micros,
    /// Why the node wasn't running.
    pub kind: SpanKind,
}

/// The reason a node isn't running.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum SpanKind {
    /// The node is down. Drawn hatched.
    Down,
    /// The node is paused. Drawn dimmed.
    Paused,
    /// The node is running, but a partition cuts it off. Drawn shaded.
    Isolated,
}

/// An interval in which a condition applied to all lanes.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Band {
    /// The start time.
    pub from: Micros,
    /// The end time.
    pub to: Micros,
    /// A one-word label for the condition, such as a partition.
    pub label: &'static str,
}

/// An event on a lane.
#[derive(Clone, Debug, Default)]
pub struct Mark {
    /// The lane index.
    pub lane: usize,
    /// The time of the event.
    pub at: Micros,
    /// The end time. Equals `at` for instantaneous events.
    pub until: Micros,
    /// The text inside the mark. If empty, the mark is drawn small.
    pub label: String,
    /// The text below the mark, shown if it fits.
    pub note: String,
    /// Whether the mark is struck out as lost.
    pub lost: bool,
    /// Whether the node initiated the event itself. Such small marks are filled.
    pub is_local: bool,
    /// The full description, shown as a tooltip.
    pub title: String,
    /// The index of the log event whose description is used if `title` is empty. This lets long
    /// runs format descriptions lazily.
    pub event_index: Option<usize>,
}

/// One end of an [`Arrow`].
#[derive(Clone, Copy, Debug)]
pub struct Endpoint {
    /// The zero-based lane index.
    pub lane: usize,
    /// The time at this end.
    pub at: Micros,
}

/// A message between two lanes.
#[derive(Clone, Copy, Debug)]
pub struct Arrow {
    /// The source lane and the send time.
    pub from: Endpoint,
    /// The destination lane and the time at which the arrow ends.
    pub to: Endpoint,
    /// The fraction of the way that the message traveled, or 1 if it arrived.
    pub progress: f64,
    /// Whether the message was lost. The arrow then ends in a cross.
    pub lost: bool,
    /// Whether the message is a reply. Drawn dashed.
    pub reply: bool,
    /// Whether the message is a duplicate. Drawn dotted.
    pub duplicate: bool,
}

impl Arrow {
    /// Creates a delivered message from two `(lane index, time)` endpoints.
    #[must_use]
    pub const fn new(
        (from_lane, sent_at): (usize, Micros),
        (to_lane, ends_at): (usize, Micros),
    ) -> Self {
        let from = Endpoint { lane: from_lane, at: sent_at };
        let to = Endpoint { lane: to_lane, at: ends_at };
        Self { from, to, progress: 1.0, lost: false, reply: false, duplicate: false }
    }
}

/// The zoom factors and their labels.
const ZOOM_LEVELS: [(u64, &str); 4] = [(1, "Full run"), (4, "4×"), (16, "16×"), (64, "64×")];
/// The default zoom aims to show at most about this many marks at a time.
const TARGET_MARKS_PER_PAGE: usize = 120;
/// This many marks are legible without zooming, so no zoom menu is needed.
const MAX_MARKS_WITHOUT_ZOOM: usize = 24;
/// The zoom factor for the first page of a run with a crowded start.
const CROWDED_START_ZOOM: u64 = 4;

/// A space-time diagram of a run.
#[component]
pub fn SpaceTime(
    /// The playback state.
    playback: Playback,
    /// The diagram's contents.
    diagram: Memo<Shared<Diagram>>,
    /// A description of the diagram for screen readers.
    #[prop(into)]
    label: Signal<String>,
    /// The zoom factor to start with. By default, it depends on how crowded the diagram is.
    #[prop(optional)]
    zoom: Option<u64>,
) -> impl IntoView {
    let frame =
        Frame::new(Memo::new(move |_| diagram.with(|diagram| Grid::min_height(&diagram.lanes))));
    let size = frame.size();
    let width = frame.width();

    let selected = RwSignal::new(zoom);
    let end = move || playback.history_handle.with(|history| history.end);
    let is_crowded =
        Memo::new(move |_| diagram.with(|diagram| has_crowded_start(&diagram.marks, end())));
    let auto_zoom = Memo::new(move |_| {
        // Zoom in on a crowded start, since the rest of the timeline is still empty.
        let needs_zoom = is_crowded.get() && playback.at().0 < end().0 / CROWDED_START_ZOOM;
        let by_marks = diagram.with(|diagram| default_zoom(diagram.marks.len()));
        by_marks.max(if needs_zoom { CROWDED_START_ZOOM } else { 1 })
    });
    let zoom = Signal::derive(move || selected.get().unwrap_or_else(|| auto_zoom.get()));
    let show_zoom_menu = Memo::new(move |_| {
        zoom.get() > 1
            || is_crowded.get()
            || diagram.with(|diagram| diagram.marks.len() > MAX_MARKS_WITHOUT_ZOOM)
    });

    let window = Memo::new(move |_| visible_range(playback, zoom.get()));
    let grid = Memo::new(move |_| {
        diagram.with(|diagram| Grid::new(&diagram.lanes, frame.get(), window.get()))
    });
    let bottom = Memo::new(move |_| diagram.with(|diagram| grid.get().bottom(diagram.lanes.len())));
    let scale = Signal::derive(move || grid.get().scale);
    let marks = move || diagram.with(|diagram| draw::marks(playback, diagram, &grid.get()));

    view! {
        <Framed frame class="space-time-frame">
            <Playhead playback scale width />
            <svg
                translate="no"
                class="space-time"
                role="img"
                aria-label=label
                viewBox=view_box(size)
            >
                <g>{move || time_axis(&grid.get().scale, bottom.get(), WIDE_SPACING)}</g>
                <g>{move || diagram.with(|diagram| draw::lanes(diagram, &grid.get()))}</g>
            </svg>
            <ClipToCursor playback scale width lookahead=10.0>
                <svg translate="no" class="space-time" aria-hidden="true" viewBox=view_box(size)>
                    <g>{move || diagram.with(|diagram| draw::bands(diagram, &grid.get()))}</g>
                    <g>{move || diagram.with(|diagram| draw::spans(diagram, &grid.get()))}</g>
                    <g>{move || diagram.with(|diagram| draw::arrows(diagram, &grid.get()))}</g>
                    <g>{marks}</g>
                </svg>
            </ClipToCursor>
            // Drawn above the messages, which would otherwise cross out the names.
            <svg translate="no" class="space-time-names" aria-hidden="true" viewBox=view_box(size)>
                {move || diagram.with(|diagram| draw::lane_names(diagram, &grid.get()))}
            </svg>
            <Overlay size>
                <InFlightMessages playback diagram grid size />
            </Overlay>
        </Framed>
        <Show when=move || show_zoom_menu.get()>
            <ZoomMenu zoom selected />
        </Show>
    }
}

/// Returns the default zoom factor for a run with `marks` marks.
fn default_zoom(marks: usize) -> u64 {
    let fits = |(zoom, _): &&(u64, &str)| {
        let pages = cast::<usize>(*zoom);
        marks / pages <= TARGET_MARKS_PER_PAGE
    };
    ZOOM_LEVELS.iter().find(fits).or(ZOOM_LEVELS.last()).map_or(1, |(zoom, _)| *zoom)
}

/// Returns whether the first eighth of a run has more than a few marks and over a quarter of the
/// total.
fn has_crowded_start(marks: &[Mark], end: Micros) -> bool {
    let early = marks.iter().filter(|mark| mark.at.0 < end.0 / 8).count();
    early > MAX_MARKS_WITHOUT_ZOOM / 4 && 4 * early > marks.len()
}

/// Returns the visible time range: the page of the run that contains the cursor.
fn visible_range(playback: Playback, zoom: u64) -> (Micros, Micros) {
    let end = playback.history_handle.with(|history| history.end.0).max(1);
    let length = end.div_ceil(zoom.max(1));
    let at = playback.at().0.min(end - 1);
    let from = at / length * length;
    (Micros(from), Micros(from + length))
}

/// Returns the position of a message at time `at`, between the start and end of its arrow.
fn arrow_position(arrow: &Arrow, grid: &Grid, at: Micros) -> (f64, f64) {
    let Arrow { from, to, progress, .. } = *arrow;
    let fraction = ratio(at.minus(from.at).signed(), to.at.minus(from.at).signed().max(1));

    let from_y = grid.y(from.lane);
    let to_y = grid.y(to.lane);
    (grid.scale.map(at), from_y + (to_y - from_y) * fraction * progress)
}

/// The dots for the messages currently in flight.
#[component]
fn InFlightMessages(
    playback: Playback,
    diagram: Memo<Shared<Diagram>>,
    grid: Memo<Grid>,
    size: Size,
) -> impl IntoView {
    let in_flight = Memo::new(move |_| {
        let now = playback.at();
        diagram.with(|diagram| {
            let arrows = diagram.arrows.iter().enumerate();
            arrows
                .filter(|(_, arrow)| arrow.from.at <= now && now < arrow.to.at)
                .map(|(index, _)| index)
                .collect::<Vec<_>>()
        })
    });

    view! {
        <For each=move || in_flight.get() key=|index| *index let:index>
            <MessageDot playback diagram grid size index />
        </For>
    }
}

/// The animated dot for the arrow at `index`.
#[component]
fn MessageDot(
    playback: Playback,
    diagram: Memo<Shared<Diagram>>,
    grid: Memo<Grid>,
    size: Size,
    index: usize,
) -> impl IntoView {
    // If a new run has no such arrow, the dot is about to be unmounted, so any position will do.
    let position = move |at: Micros| {
        scoped_memo(diagram).with(|diagram| {
            let arrow = diagram.arrows.get(index);
            arrow.map_or((0.0, 0.0), |arrow| arrow_position(arrow, &scoped_memo(grid).get(), at))
        })
    };
    let time_range = move || {
        let times =
            |arrow: &Arrow| (arrow.from.at, arrow.to.at.min(scoped_memo(grid).get().scale.max()));
        scoped_memo(diagram)
            .with(|diagram| diagram.arrows.get(index).map(times).unwrap_or_default())
    };

    let dot = svg! { <circle class="message-head" r="5" /> };
    animated_mark(playback, size, time_range, position, dot)
}

/// A menu that shows the zoom factor in effect and stores the reader's choice in `selected`.
#[component]
fn ZoomMenu(#[prop(into)] zoom: Signal<u64>, selected: RwSignal<Option<u64>>) -> impl IntoView {
    let items = ZOOM_LEVELS
        .into_iter()
        .map(|(factor, name)| {
            let is_selected = move || zoom.get() == factor;
            view! {
                <option
                    value=factor.to_string()
                    selected=untrack(is_selected)
                    prop:selected=is_selected
                >
                    {name}
                </option>
            }
        })
        .collect_view();

    let on_change = move |event: leptos::ev::Event| {
        if let Ok(factor) = event_target_value(&event).parse() {
            selected.set(Some(factor));
        }
    };

    view! {
        <label class="lab-zoom needs-wasm">
            "Zoom " <select data-set="zoom" on:change=on_change>
                {items}
            </select>
        </label>
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn default_zoom_grows_with_mark_count() {
        let cases = [(0, 1), (120, 1), (400, 4), (1_500, 16), (100_000, 64)];
        for (marks, zoom) in cases {
            assert_eq!(default_zoom(marks), zoom, "{marks} marks");
        }
    }

    #[test]
    fn detects_crowded_start() {
        let mark = |at| Mark { at: Micros(at), ..Mark::default() };
        let spaced_marks =
            |step: u64, count| (0..count).map(|index| mark(index * step)).collect::<Vec<_>>();

        assert!(has_crowded_start(&spaced_marks(1, 8), Micros(100)));
        assert!(!has_crowded_start(&spaced_marks(1, 4), Micros(100)));
        assert!(!has_crowded_start(&spaced_marks(1, 100), Micros(100)));
    }

    #[test]
    fn interpolates_partially_delivered_message() {
        let grid = grid::tests::grid(&["n1", "n2"], 700.0);
        let arrow = Arrow { progress: 0.5, ..Arrow::new((0, Micros(20)), (1, Micros(40))) };

        let (x, y) = arrow_position(&arrow, &grid, Micros(30));

        assert!((x - grid.scale.map(Micros(30))).abs() < 1e-9);
        assert!((y - (grid.y(0) + grid.lane_height * 0.25)).abs() < 1e-9);
    }
}
