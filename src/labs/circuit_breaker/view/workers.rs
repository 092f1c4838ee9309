//! Three tubes with a mark for each worker. Those who wait fill a tube from the left, those who work from the
//! right; the bulkhead is a wall in `product`, and is pulled.

use leptos::prelude::*;

use super::{Now, block};
use crate::circuit_breaker::params::{self, PRODUCT, SERVICES};
use crate::circuit_breaker::{Frame, Params, narration};
use hb_kit::controls::drag_handle::{DragHandle, DragRange, FIGURE_WIDTH};
use hb_kit::draw::drawing::{label, path};
use hb_kit::draw::scale::ratio;
use hb_kit::player::playback::Playback;
use hb_sim::Micros;
use hb_sim::prose::format_thousands;

const LEFT: u32 = 20;
const RIGHT: f64 = 340.0;
/// From one worker to the next.
const PITCH: u32 = 8;
/// So many workers stand above each other.
const ROWS: u32 = 5;
/// Where the tubes begin, from above.
const TOPS: [u32; 3] = [22, 94, 176];
/// Where the bar of pages begins, from above.
const BAR: f64 = 246.0;
const HEIGHT: f64 = 262.0;
/// Where the signs are explained: beside the shortest tube.
const KEY: (u32, u32) = (204, 181);

/// The figure.
pub(super) fn view(playback: Playback, now: Now) -> AnyView {
    let drawn = move || now.with(|now| drawing(now.world.params(), &now.world.now()));
    let rail = DragRange {
        range: (1, PRODUCT.workers.into()),
        step: 1,
        stride: ratio(PITCH.into(), ROWS.into()),
    };
    let place = move || {
        let across = rail.stride * f64::from(playback.value(params::BULKHEAD));
        (
            f64::from(LEFT) + across,
            f64::from(TOPS[1] + ROWS * PITCH + 12),
        )
    };
    view! {
        <figure class="panel">
            <svg
                translate="no"
                class="drawing circuit-breaker"
                role="group"
                aria-label=move || now.with(|now| narration::look(&now.world.now()))
                viewBox=format!("0 0 {FIGURE_WIDTH} {HEIGHT}")
            >
                {ground()}
                {drawn}
                <DragHandle playback parameter=params::BULKHEAD label="Bulkhead: maximum concurrent calls" drag_range=Signal::stored(rail) at=Signal::derive(place)>
                    <circle class="handle-mark" r="9" />
                    <path class="handle-lines" d="M-2 -4L-5 0L-2 4M2 -4L5 0L2 4" />
                </DragHandle>
            </svg>
        </figure>
    }
    .into_any()
}

/// What never changes: the tubes, who calls whom, and the signs.
fn ground() -> Vec<AnyView> {
    let (mut tubes, mut all) = (String::new(), Vec::new());
    for (service, top) in SERVICES.into_iter().zip(TOPS) {
        let (length, height) = (service.workers / ROWS * PITCH, ROWS * PITCH);
        tubes += &format!(
            "M{LEFT} {}h{length}q3 0 3 3v{height}q0 3-3 3h-{length}q-3 0-3-3v-{height}q0-3 3-3z",
            top - 3
        );
        let at = (f64::from(LEFT - 3), f64::from(top - 8));
        all.push(label(
            "circuit-breaker-name",
            at,
            "start",
            service.name.to_owned(),
        ));
    }
    all.push(path("circuit-breaker-tube", tubes));
    let calls = TOPS.windows(2).map(|pair| {
        let (from, to) = (pair[0] + 28, pair[1] + 12);
        format!("M17 {from}h-6q-5 0-5 5V{}q0 5 5 5h5m-4-4l4 4l-4 4", to - 5)
    });
    all.push(path("circuit-breaker-call", calls.collect()));
    for (words, row) in ["blocked on a call", "working", "idle"]
        .into_iter()
        .zip(0..)
    {
        let at = (f64::from(KEY.0 + 10), f64::from(KEY.1 + 4 + 15 * row));
        all.push(label("tick-label", at, "start", words.to_owned()));
    }
    all
}

/// All that goes with the run; always the same elements, so that only their attributes change.
fn drawing(params: &Params, frame: &Frame) -> Vec<AnyView> {
    let [waiting, working, free] = marks(frame);
    let mut all = vec![
        path("circuit-breaker-waits", waiting),
        path("circuit-breaker-works", working),
        path("circuit-breaker-free", free),
        path("circuit-breaker-wall", wall(params.bulkhead)),
    ];
    for ((service, busy), top) in SERVICES.into_iter().zip(frame.busy).zip(TOPS) {
        let y = f64::from(top - 8);
        let share = format!("{} of {} busy", busy.all(), service.workers);
        all.push(label("tick-label", (78.0, y), "start", share));
        let queued = match busy.queued {
            0 => String::new(),
            count => format!("+ {} queued", format_thousands(count.into())),
        };
        all.push(label(
            "circuit-breaker-queue",
            (f64::from(KEY.0 - 4), y),
            "start",
            queued,
        ));
    }
    for (words, row) in guards(params, frame).into_iter().zip(0..) {
        let at = (f64::from(KEY.0 - 4), f64::from(TOPS[1] + 10 + 15 * row));
        all.push(label("circuit-breaker-words", at, "start", words));
    }
    let state = match Micros::ZERO < frame.at && frame.at < params.well_at {
        true => params.fault.words(),
        false => "healthy",
    };
    let at = (112.0, f64::from(TOPS[2] + 24));
    all.push(label("circuit-breaker-name", at, "start", state.to_owned()));
    all.extend(pages(frame));
    all
}

/// The workers that wait, that work and that are free, each as a path of points, with its sign in the key.
fn marks(frame: &Frame) -> [String; 3] {
    let point = |x: u32, y: u32| format!("M{x} {y}h.01");
    let [mut waiting, mut working, mut free] = [0, 1, 2].map(|row| point(KEY.0, KEY.1 + 15 * row));
    for ((service, busy), top) in SERVICES.into_iter().zip(frame.busy).zip(TOPS) {
        for worker in 0..service.workers {
            let kind = match worker {
                _ if worker < busy.waiting => &mut waiting,
                _ if worker + busy.working >= service.workers => &mut working,
                _ => &mut free,
            };
            let (column, row) = (worker / ROWS, worker % ROWS);
            *kind += &point(
                LEFT + PITCH * column + PITCH / 2,
                top + PITCH * row + PITCH / 2,
            );
        }
    }
    [waiting, working, free]
}

/// The wall behind so many workers of `product`: it has a step where it ends within a column.
fn wall(places: u32) -> String {
    let (x, top) = (LEFT + places / ROWS * PITCH, TOPS[1]);
    let bottom = top + ROWS * PITCH + 6;
    match places % ROWS {
        0 => format!("M{x} {}V{bottom}", top - 3),
        rows => format!(
            "M{} {}V{}H{x}V{bottom}",
            x + PITCH,
            top - 3,
            top + rows * PITCH
        ),
    }
}

/// What stands around the call to `delivery`.
fn guards(params: &Params, frame: &Frame) -> [String; 3] {
    let bulkhead =
        (params.bulkhead < PRODUCT.workers).then(|| format!("{} at a time", params.bulkhead));
    [
        ("timeout", params.timeout.map(|timeout| timeout.to_string())),
        ("bulkhead", bulkhead),
        (
            "breaker",
            params.breaker.map(|_| frame.state.name().to_owned()),
        ),
    ]
    .map(|(guard, value)| format!("{guard}: {}", value.as_deref().unwrap_or("none")))
}

/// What has become of the pages so far, as one bar.
fn pages(frame: &Frame) -> [AnyView; 4] {
    let (whole, out) = (frame.pages.whole, frame.pages.all());
    let stuck = frame.queued() + frame.held();
    let left = f64::from(LEFT - 3);
    let x =
        |count: u32| left + (RIGHT + 3.0 - left) * ratio(count.into(), (out + stuck).max(1).into());
    let part = |class, from, to| match from < to {
        true => path(class, block((x(from), x(to)), (BAR, BAR + 12.0))),
        false => path(class, String::new()),
    };
    let [a, b, c] =
        [whole, frame.pages.lacking(), stuck].map(|count| format_thousands(count.into()));
    let words = format!("Pages: {a} full, {b} without a date, {c} waiting");
    [
        part("circuit-breaker-good", 0, whole),
        part("circuit-breaker-less", whole, out),
        part("circuit-breaker-bad", out, out + stuck),
        label("circuit-breaker-words", (left, BAR - 6.0), "start", words),
    ]
}
