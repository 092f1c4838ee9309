//! Every request to Stock C, with a row per client. The clients that still list Stock C form a
//! triangle, and the part of it after Stock C stops is lost.

use hb_components::controls::drag_handle::{DragHandle, DragRange};
use hb_components::draw::axis::{DENSE_SPACING, time_axis};
use hb_components::draw::drawing::{circle, label, path, polygon, polyline, rectangle};
use hb_components::draw::frame::{Bounds, Frame, Framed};
use hb_components::draw::overlay::view_box;
use hb_components::draw::playhead::RevealedDrawing;
use hb_components::draw::scale::{Scale, TimeScale};
use hb_components::player::playback::Player;
use hb_sim::Micros;
use leptos::prelude::*;

use crate::discovery::params::{self, MAX_DELAY, Mode};
use crate::discovery::world::{CLIENTS, FIRST_TO_LEAVE, START};
use crate::discovery::{Discovery, Params};

/// The y coordinates of the two status bars and of the first row.
const INSTANCE: f64 = 35.0;
const REGISTRY: f64 = 57.0;
const TOP: f64 = 71.0;
/// How much the shutdown delay changes with each step of a drag.
const DRAG_STEP: Micros = Micros::from_millis(200);
/// The least width of a part of a status bar that has room for its label.
const MIN_LABELED_WIDTH: f64 = 90.0;

/// Returns the horizontal scale. It ignores the shutdown delay, so it stays still during a drag.
fn time_scale(params: &Params, bounds: Bounds) -> TimeScale {
    let span = match params.mode {
        Mode::DeregisterFirst => MAX_DELAY,
        Mode::DeregisterLast => MAX_DELAY.plus(params.refresh),
        Mode::Killed | Mode::Hung => params.shutdown_time(),
    };
    Scale::linear((Micros::ZERO, START.plus(span)), (58.0, bounds.width - 15.0))
}

/// Returns the y coordinate of the end of the last row.
fn bottom(bounds: Bounds) -> f64 {
    bounds.height - 23.0
}

/// Renders the figure. In a planned shutdown, dragging the time that Stock C stops changes the
/// delay.
pub(super) fn requests(player: Player<Discovery>) -> AnyView {
    let Player { playback, history } = player;
    let frame = Frame::new(236.0);
    let settings = Memo::new(move |_| history.get().last().params.clone());
    let scale = move || time_scale(&settings.get(), frame.get());
    let x = move |at| scale().map(at);

    let is_planned = Memo::new(move |_| settings.get().mode.is_planned());
    let drag_range = Signal::derive(move || DragRange {
        range: (0, MAX_DELAY.signed()),
        step: DRAG_STEP.signed(),
        stride: scale().distance(DRAG_STEP),
    });
    let at = Signal::derive(move || (x(settings.get().stopped_at()), INSTANCE));
    let handle = move || {
        view! {
            <DragHandle playback parameter=params::DELAY label="Shutdown delay" drag_range at>
                <circle class="handle-mark" r="10" />
                <path class="handle-lines" d="M-2 -4L-5 0L-2 4M2 -4L5 0L2 4" />
            </DragHandle>
        }
    };

    let description = move || settings.with(describe);
    let past =
        view! { <g class="discovery">{move || marks(history.get().last(), frame.get())}</g> };

    view! {
        <figure class="panel">
            <Framed frame>
                <RevealedDrawing playback size=frame.size() x past=past.into_any()>
                    <svg
                        translate="no"
                        class="discovery"
                        role="group"
                        aria-label=description
                        viewBox=view_box(frame.size())
                    >
                        <g>{move || annotations(&settings.get(), frame.get())}</g>
                        {move || is_planned.get().then(handle)}
                    </svg>
                </RevealedDrawing>
            </Framed>
            <figcaption>
                "Each row shows one client’s requests to Stock C, until a refresh removes it from \
                 the list."
            </figcaption>
        </figure>
    }
    .into_any()
}

/// Draws the requests, over the regions in which clients still list Stock C.
fn marks(world: &Discovery, bounds: Bounds) -> Vec<AnyView> {
    let x = time_scale(&world.params, bounds);
    let y = Scale::linear((0.0, 1.0), (TOP, bottom(bounds)));

    let mut parts = regions(&world.params, x, y);
    parts.extend(request_marks(world, x, y));
    parts
}

/// Shades the time for which each client lists Stock C, and the part of it after Stock C has
/// stopped.
fn regions(params: &Params, x: TimeScale, y: Scale) -> Vec<AnyView> {
    // The first client drops Stock C as it's deregistered, and the last one a refresh interval
    // later.
    let first = params.deregistered_at();
    let last = first.plus(params.refresh);
    let first_drop = (x.map(first), y.start());
    let last_drop = (x.map(last), y.end());

    let listed_after = |time: Micros| {
        let top = y.map(time.minus(first).0 as f64 / params.refresh.0 as f64);
        polygon([
            (x.map(time), top),
            (x.map(time.max(first)), top),
            last_drop,
            (x.map(time), y.end()),
        ])
    };
    vec![
        path("discovery-listed", listed_after(Micros::ZERO)),
        path("discovery-stale", listed_after(params.stopped_at().min(last))),
        path("discovery-line", polyline([first_drop, last_drop])),
    ]
}

/// Draws a mark for each request whose first attempt went to Stock C, with one path for each
/// result.
fn request_marks(world: &Discovery, x: TimeScale, y: Scale) -> [AnyView; 3] {
    let params = &world.params;
    let unlisted_at = params.deregistered_at().plus(params.refresh);
    let size = x.distance(Micros::from_millis(200)).clamp(2.4, 5.0);

    // Refreshes are evenly staggered. The rows start with the first one after Stock C is
    // deregistered, so a client that refreshes at that very moment is last.
    let phase = (params.deregistered_at().0 + 1) as f64 / params.refresh.0 as f64;
    let row =
        |client: usize| y.map(((client as f64 + 0.5) / CLIENTS as f64 - phase).rem_euclid(1.0));

    let mut served = String::new();
    let mut retried = String::new();
    let mut lost = String::new();
    for trace in &world.recording().traces {
        if let [request, attempt, ..] = trace.spans.as_slice()
            && let Some((client, server)) = request.node.zip(attempt.node)
            && server.instance == FIRST_TO_LEAVE
            && attempt.start < unlisted_at
        {
            let point = (x.map(attempt.start), row(client.instance));
            match (request.failure, attempt.failure) {
                (Some(_), _) => lost += &cross(point, size),
                (None, Some(_)) => retried += &circle(point, size / 2.0),
                (None, None) => served += &circle(point, size / 3.0),
            }
        }
    }

    [
        path("discovery-served", served),
        path("discovery-retried", retried),
        path("discovery-lost", lost),
    ]
}

/// Draws the legend, the status bars, and the axes.
fn annotations(params: &Params, bounds: Bounds) -> Vec<AnyView> {
    let x = time_scale(params, bounds);
    let stop = x.map(params.stopped_at());
    let middle = TOP.midpoint(bottom(bounds));

    let mut parts = vec![
        path("discovery-served", circle((62.0, 10.5), 2.5)),
        label("", (71.0, 15.0), "start", "served"),
        path("discovery-lost", cross((137.0, 10.5), 7.0)),
        label("", (146.0, 15.0), "start", "lost"),
        path("discovery-retried", circle((192.0, 10.5), 3.5)),
        label("", (201.0, 15.0), "start", "retried"),
        label("discovery-name", (0.0, middle - 3.0), "start", CLIENTS.to_string()),
        label("discovery-name", (0.0, middle + 12.0), "start", "clients"),
        path("discovery-line", polyline([(stop, INSTANCE), (stop, bottom(bounds))])),
        time_axis(&x, bottom(bounds), DENSE_SPACING),
    ];

    let down = match params.mode {
        Mode::DeregisterFirst | Mode::DeregisterLast => "stopped",
        Mode::Killed => "killed",
        Mode::Hung => "hung",
    };
    let removal = x.map(params.deregistered_at());
    let instance =
        StatusBar { name: "Stock C", y: INSTANCE, change: stop, before: "serving", after: down };
    let registry = StatusBar {
        name: "registry",
        y: REGISTRY,
        change: removal,
        before: "listed",
        after: "removed",
    };
    parts.extend(instance.draw(x));
    parts.extend(registry.draw(x));
    parts
}

/// A bar along the time axis, for a status that changes once.
struct StatusBar {
    name: &'static str,
    y: f64,
    /// The x coordinate at which the status changes.
    change: f64,
    before: &'static str,
    after: &'static str,
}

impl StatusBar {
    fn draw(&self, x: TimeScale) -> Vec<AnyView> {
        let Self { name, y, change, before, after } = *self;
        let mut parts = vec![label("discovery-name", (0.0, y + 4.5), "start", name)];

        let mut add_segment = |class: &'static str, left: f64, right: f64, text: &'static str| {
            parts.push(path(class, rectangle((left, y - 9.0), (right, y + 9.0))));
            if right - left > MIN_LABELED_WIDTH {
                parts.push(label("", (left + 14.0, y + 4.5), "start", text));
            }
        };
        add_segment("discovery-down", change, x.end(), after);
        add_segment("discovery-up", x.start(), change, before);
        parts
    }
}

/// Returns path data for a diagonal cross that is `size` wide.
fn cross((x, y): (f64, f64), size: f64) -> String {
    let arm = size / 2.0;
    polyline([(x - arm, y - arm), (x + arm, y + arm)])
        + &polyline([(x - arm, y + arm), (x + arm, y - arm)])
}

/// Returns the figure's text equivalent.
fn describe(params: &Params) -> String {
    format!(
        "Stock C serves until {}, stays registered until {}, and stays on some clients’ lists for \
         another {}.",
        params.stopped_at(),
        params.deregistered_at().rounded(),
        params.refresh
    )
}
