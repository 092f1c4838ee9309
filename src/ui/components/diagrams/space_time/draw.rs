//! Renders the elements of a space-time diagram.

use leptos::prelude::*;

use super::grid::Grid;
use super::{Arrow, Diagram, Lane, Mark, Span, SpanKind, arrow_position, notes};
use crate::draw::hatching::hatch;
use crate::draw::scale::TimeScale;
use crate::draw::shape::svg;
use crate::player::playback::Playback;
use hb_sim::{Importance, Micros};

/// The width of a labeled mark, in pixels.
const LABEL_WIDTH: f64 = 18.0;
/// The width reserved for a band's label.
const BAND_LABEL_WIDTH: f64 = 56.0;
/// Half the height of the bar drawn while a node isn't running.
const SPAN_HALF_HEIGHT: f64 = 9.0;
/// Half the width and height of the cross at the end of a lost message.
const CROSS_HALF_SIZE: f64 = 5.0;
/// With more visible marks than this, marks are drawn as plain dots.
const MAX_MARKS: usize = 400;

/// How a message's line is drawn.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
enum LineStyle {
    Request,
    Reply,
    Duplicate,
}

impl LineStyle {
    /// Every style, in drawing order.
    const ALL: [Self; 3] = [Self::Request, Self::Reply, Self::Duplicate];

    /// Returns an arrow's style. A duplicated reply is styled as a duplicate.
    fn of(arrow: &Arrow) -> Self {
        if arrow.duplicate {
            Self::Duplicate
        } else if arrow.reply {
            Self::Reply
        } else {
            Self::Request
        }
    }

    fn class(self) -> &'static str {
        match self {
            Self::Request => "message",
            Self::Reply => "message message-reply",
            Self::Duplicate => "message message-duplicate",
        }
    }
}

/// What a mark reports about its event.
#[derive(Debug)]
struct MarkDescription {
    /// The text of the tooltip.
    title: String,
    /// Whether the log rates the event as a setback. Its mark is then crossed out.
    is_setback: bool,
}

/// Draws the nodes' timelines.
pub fn lanes(diagram: &Diagram, grid: &Grid) -> impl IntoView + use<> {
    let Grid { scale, .. } = *grid;
    diagram
        .lanes
        .iter()
        .enumerate()
        .map(|(index, lane)| {
            let y = grid.y(index);
            let ticks = lane
                .ticks
                .iter()
                .filter(|(at, _)| scale.contains(*at))
                .map(|(at, label)| tick(scale.map(*at), y, label.clone()))
                .collect_view();
            svg! {
                <g class={format!("lane-{}", lane.color)}>
                    <line class="lane" x1={scale.start()} x2={scale.end()} y1=y y2=y />
                    {ticks}
                </g>
            }
        })
        .collect_view()
}

/// Draws the lane names beside the lanes, or above them in the compact layout.
pub fn lane_names(diagram: &Diagram, grid: &Grid) -> impl IntoView + use<> {
    let class = if grid.is_compact { "lane-name is-close" } else { "lane-name" };
    let y_offset = if grid.is_compact { -7.0 } else { 5.0 };

    let lanes = diagram.lanes.iter().enumerate();
    lanes
        .map(|(index, lane)| {
            svg! {
                <g class={format!("lane-{}", lane.color)}>
                    <text class=class x="4" y={grid.y(index) + y_offset}>{lane.name.clone()}</text>
                </g>
            }
        })
        .collect_view()
}

fn tick(x: f64, y: f64, label: String) -> impl IntoView {
    let x = format!("{x:.1}");
    svg! {
        <line class="tick" x1={x.clone()} x2={x.clone()} y1={y - 5.0} y2={y + 5.0} />
        <text class="tick-label" x=x y={y - 16.0} text-anchor="middle">{label}</text>
    }
}

/// Draws the messages, using a single path for each line style.
pub fn arrows(diagram: &Diagram, grid: &Grid) -> impl IntoView + use<> {
    let scale = grid.scale;
    let is_visible = |arrow: &&Arrow| arrow.to.at >= scale.min() && arrow.from.at <= scale.max();
    let visible: Vec<&Arrow> = diagram.arrows.iter().filter(is_visible).collect();

    let lines = LineStyle::ALL
        .into_iter()
        .map(|style| {
            let with_style = visible.iter().filter(|arrow| LineStyle::of(arrow) == style);
            let path: String = with_style.map(|arrow| arrow_path(arrow, grid)).collect();
            (!path.is_empty()).then(|| svg! { <path class={style.class()} d=path /> })
        })
        .collect_view();

    let lost = visible.iter().filter(|arrow| arrow.lost);
    let crosses: String = lost.map(|arrow| small_cross(arrow, grid)).collect();
    view! {
        {lines}
        {(!crosses.is_empty())
            .then(|| {
                svg! {
                    <path class="lost" d=crosses />
                }
            })}
    }
}

fn arrow_path(arrow: &Arrow, grid: &Grid) -> String {
    let x = grid.scale.map(arrow.from.at);
    let y = grid.y(arrow.from.lane);
    let (to_x, to_y) = arrow_position(arrow, grid, arrow.to.at);
    format!("M{x:.1} {y:.1}L{to_x:.1} {to_y:.1}")
}

/// Returns the path of the cross at the end of a lost message.
fn small_cross(arrow: &Arrow, grid: &Grid) -> String {
    let (x, y) = arrow_position(arrow, grid, arrow.to.at);
    let left = x - CROSS_HALF_SIZE;
    let right = x + CROSS_HALF_SIZE;
    let top = y - CROSS_HALF_SIZE;
    let bottom = y + CROSS_HALF_SIZE;
    format!("M{left:.1} {top:.1}L{right:.1} {bottom:.1}M{left:.1} {bottom:.1}L{right:.1} {top:.1}")
}

/// Draws the intervals that apply to all lanes.
pub fn bands(diagram: &Diagram, grid: &Grid) -> impl IntoView + use<> {
    let Grid { scale, top, .. } = *grid;
    let height = grid.bottom(diagram.lanes.len()) - top;
    let visible =
        diagram.bands.iter().filter(|band| band.to >= scale.min() && band.from <= scale.max());

    let mut views = Vec::new();
    let mut free_from = 0.0;
    for band in visible {
        let (x, width) = x_extent(band.from, band.to, &scale);

        // Omit a label that would overlap the previous one.
        let label_x = (x + 4.0).min(scale.end() - BAND_LABEL_WIDTH);
        let has_room = label_x >= free_from;
        if has_room {
            free_from = label_x + BAND_LABEL_WIDTH;
        }
        let label = has_room.then_some(band.label);

        views.push(svg! {
            <rect
                class="partition-band"
                x={format!("{x:.1}")}
                y=top
                width={format!("{width:.1}")}
                height=height
            />
            <text class="tick-label" x={format!("{label_x:.1}")} y={top - 4.0}>{label}</text>
        });
    }
    views.collect_view()
}

/// Draws the intervals in which nodes weren't running.
pub fn spans(diagram: &Diagram, grid: &Grid) -> impl IntoView + use<> {
    let scale = grid.scale;
    let lane_view = |(index, lane): (usize, &Lane)| {
        let visible = lane.spans.iter();
        visible
            .filter(|span| span.to >= scale.min() && span.from <= scale.max())
            .map(|span| span_view(span, grid.y(index), &scale))
            .collect_view()
    };
    diagram.lanes.iter().enumerate().map(lane_view).collect_view()
}

fn span_view(span: &Span, y: f64, scale: &TimeScale) -> impl IntoView + use<> {
    let (x, width) = x_extent(span.from, span.to, scale);
    let class = match span.kind {
        SpanKind::Down => "span-down",
        SpanKind::Paused => "span-paused",
        SpanKind::Isolated => "span-isolated",
    };
    let transform = format!("translate({x:.1} {:.1})", y - SPAN_HALF_HEIGHT);
    let hatching = (span.kind == SpanKind::Down).then(|| hatch(width, 2.0 * SPAN_HALF_HEIGHT));

    svg! {
        <g class=class transform=transform>
            <rect width={format!("{width:.1}")} height={2.0 * SPAN_HALF_HEIGHT} />
            {hatching.map(|hatching| svg! { <path d=hatching /> })}
        </g>
    }
}

/// Returns the x position and width of a time interval, clipped to the axis.
fn x_extent(from: Micros, to: Micros, scale: &TimeScale) -> (f64, f64) {
    let x = scale.map(from.max(scale.min()));
    (x, (scale.map(to.min(scale.max())) - x).max(1.0))
}

/// Draws the events on the lanes.
pub fn marks(playback: Playback, diagram: &Diagram, grid: &Grid) -> AnyView {
    let scale = grid.scale;
    let visible: Vec<&Mark> = diagram
        .marks
        .iter()
        .filter(|mark| mark.until >= scale.min() && mark.at <= scale.max())
        .collect();
    if visible.len() > MAX_MARKS {
        return dots(diagram, &visible, grid).into_any();
    }

    visible
        .iter()
        .zip(notes::layout(&visible, grid))
        .map(|(mark, note)| {
            let color = diagram.lanes.get(mark.lane).map_or(0, |lane| lane.color);
            let shows_label = label_fits(mark, &visible, &scale);
            (
                mark_view(mark, describe_mark(playback, mark), color, grid, shows_label),
                note.map(|end_x| note_view(playback, mark, end_x, grid)),
            )
        })
        .collect_view()
        .into_any()
}

/// Describes a mark with its own title or, if it has none, with its event in the log.
fn describe_mark(playback: Playback, mark: &Mark) -> MarkDescription {
    let Some(index) = mark.event_index.filter(|_| mark.title.is_empty()) else {
        return MarkDescription { title: mark.title.clone(), is_setback: false };
    };
    playback.history_handle.with_untracked(|history| MarkDescription {
        title: history.describe(index).unwrap_or_default(),
        is_setback: history.importance(index) == Importance::Setback,
    })
}

/// Draws unlabeled marks, using a single path for each lane.
fn dots(diagram: &Diagram, marks: &[&Mark], grid: &Grid) -> impl IntoView + use<> {
    let lane_view = |(index, lane): (usize, &Lane)| {
        let lane_marks = marks.iter().filter(|mark| mark.lane == index);
        let path: String = lane_marks
            .map(|mark| format!("M{:.1} {:.1}h0", grid.scale.map(mark.at), grid.y(index)))
            .collect();
        svg! { <path class={format!("dots lane-{}", lane.color)} d=path /> }
    };
    diagram.lanes.iter().enumerate().map(lane_view).collect_view()
}

/// Draws a mark's note. It starts to the left of the mark, so clipping at the cursor doesn't hide
/// it.
fn note_view(playback: Playback, mark: &Mark, end_x: f64, grid: &Grid) -> AnyView {
    let at = mark.at;
    let text = mark.note.clone();
    let x = format!("{end_x:.1}");
    let y = grid.y(mark.lane) + (grid.lane_height / 2.0 - 4.0).clamp(15.0, 26.0);
    let visibility = move || (playback.at() < at).then_some("hidden");

    view! {
        <text class="event-note" x=x y=y text-anchor="end" visibility=visibility>
            {text}
        </text>
    }
    .into_any()
}

/// Returns whether `mark` has a label and no other labeled mark is nearby on the same lane.
fn label_fits(mark: &Mark, marks: &[&Mark], scale: &TimeScale) -> bool {
    let is_near = |other: &Mark| {
        other.lane == mark.lane && (scale.map(other.at) - scale.map(mark.at)).abs() < LABEL_WIDTH
    };
    let mut others = marks.iter().filter(|other| !std::ptr::eq(**other, mark));
    !mark.label.is_empty() && !others.any(|other| !other.label.is_empty() && is_near(other))
}

/// Draws a mark, with a bar behind it if its event has a duration.
fn mark_view(
    mark: &Mark,
    MarkDescription { title, is_setback }: MarkDescription,
    color: u8,
    grid: &Grid,
    shows_label: bool,
) -> impl IntoView + use<> {
    let scale = grid.scale;
    let x = scale.map(mark.at);
    let y = grid.y(mark.lane);
    let x_attr = format!("{x:.1}");

    let (class, radius) = if !mark.label.is_empty() {
        let class = if mark.lost { "event event-lost" } else { "event" };
        (class, if shows_label { "10" } else { "6" })
    } else if is_setback {
        ("event event-failure", "7")
    } else if mark.is_local {
        ("event", "4")
    } else {
        ("event event-apply", "4")
    };
    // If it's too crowded for the label, the tooltip still identifies the mark.
    let label = if shows_label { mark.label.clone() } else { String::new() };

    let duration_bar = (mark.until > mark.at).then(|| {
        let width = format!("{:.1}", scale.map(mark.until) - x);
        svg! { <rect class="wait" x={x_attr.clone()} y={y - 7.0} width=width height="14" /> }
    });
    let strike = mark.lost.then(|| svg! { <path class="lost" d={strike_through(x, y)} /> });
    let failure_cross = is_setback.then(|| {
        let path = format!("M{x:.1} {y:.1}m-3 -3l6 6m0 -6l-6 6");
        svg! { <path class="failure-cross" d=path /> }
    });

    svg! {
        <g class={format!("lane-{color}")}>
            {duration_bar}
            <circle class=class cx={x_attr.clone()} cy=y r=radius>
                <title>{title}</title>
            </circle>
            {strike}
            {failure_cross}
            <text class="event-label" x={x_attr.clone()} y={y + 4.5} text-anchor="middle">
                {label}
            </text>
        </g>
    }
}

/// Returns the path that strikes out a mark.
fn strike_through(x: f64, y: f64) -> String {
    format!("M{:.1} {:.1}L{:.1} {:.1}", x - 13.0, y + 9.0, x + 13.0, y - 9.0)
}
