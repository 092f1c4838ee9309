//! Every request to s3 over time, a row for each caller. The callers that still have the address are a
//! triangle, and what s3's stop cuts off from it is lost: half the way leaves a quarter.

use leptos::prelude::*;

use super::{Run, circle, cross, path, text};
use crate::discovery::departure::LEAD;
use crate::discovery::params::{self, CALLERS, LONGEST_WAIT};
use crate::discovery::{Caller, Departure, Discovery, Tally, Way};
use hb_kit::controls::drag_handle::{DragHandle, DragRange, FIGURE_WIDTH};
use hb_kit::draw::axis::{DENSE_SPACING, time_axis};
use hb_kit::draw::overlay::view_box;
use hb_kit::draw::playhead::RevealedDrawing;
use hb_kit::draw::scale::{Scale, TimeScale, ratio};
use hb_kit::draw::shape::svg;
use hb_kit::player::snapshot::current_snapshot;
use hb_sim::Micros;
use hb_sim::prose::format_thousands;

/// Where the time before the run begins, and where the run ends.
const LEFT: f64 = 56.0;
const RIGHT: f64 = 345.0;
/// The middle of the bars of s3 and of the registry.
const INSTANCE: f64 = 35.0;
const REGISTRY: f64 = 57.0;
/// The upper edge of the callers' rows, the height of one, and their lower edge.
const TOP: f64 = 71.0;
const ROW: f64 = 2.8;
const BOTTOM: f64 = 213.0;
const SIZE: (f64, f64) = (FIGURE_WIDTH, BOTTOM + 21.0);
/// About how wide a letter is.
const LETTER: f64 = 6.4;
/// Up to so many lost requests are drawn large.
const FEW: u64 = 20;
/// By so much the stop is pulled, in microseconds.
const STEP: i64 = 200_000;

fn axis(departure: &Departure) -> TimeScale {
    let to = departure.end();
    Scale::linear(
        (Micros::ZERO, to),
        (
            LEFT + (RIGHT - LEFT) * ratio(LEAD.signed(), to.plus(LEAD).signed()),
            RIGHT,
        ),
    )
}

/// The callers, each with the upper edge of its row.
fn rows(departure: &Departure) -> impl Iterator<Item = (&Caller, f64)> {
    let edges = (0_u32..).map(|row| TOP + ROW * f64::from(row));
    departure.callers.iter().zip(edges)
}

/// The figure.
#[component]
pub fn Requests(
    /// The run on the page.
    player: Run,
) -> impl IntoView {
    let playback = player.playback;
    let now = current_snapshot(player);
    let drawn = move |draw: fn(&Departure) -> Vec<AnyView>| {
        move || {
            player
                .history
                .with(|history| draw(history.last().departure()))
        }
    };
    // The axis, and where s3 stops on it if that can be pulled.
    let scale = Memo::new(move |_| {
        player.history.with(|history| {
            let departure = history.last().departure();
            let is_planned = departure.params.way.is_planned();
            (axis(departure), is_planned.then_some(departure.stops))
        })
    });
    let has_grip = Memo::new(move |_| scale.get().1.is_some());
    let x = move |at| scale.get().0.map(at);
    let rail = Signal::derive(move || DragRange {
        range: (0, LONGEST_WAIT.signed()),
        step: STEP,
        stride: x(Micros::from_signed(STEP)) - x(Micros::ZERO),
    });
    let at = Signal::derive(move || (x(scale.get().1.unwrap_or_default()), INSTANCE));
    let grip = move || {
        view! {
            <DragHandle playback parameter=params::WAIT label="Shutdown delay of s3" drag_range=rail at>
                <g class="discovery-grip">
                    <circle class="handle-mark" r="10" />
                    <path d="M-2 -4L-5 0L-2 4M2 -4L5 0L2 4" />
                </g>
            </DragHandle>
        }
    };
    let past = svg! { <g class="discovery">{drawn(marks)}</g> };
    view! {
        <figure class="panel">
            <RevealedDrawing playback size=SIZE x past=past.into_any()>
                <svg translate="no" class="discovery" role="group" aria-label=move || now.with(|now| in_words(&now.world)) viewBox=view_box(SIZE.into())>
                    <g>{move || now.with(|now| counts(&now.world.tally()))}</g>
                    <g>{drawn(frame)}</g>
                    {move || has_grip.get().then(grip)}
                </svg>
            </RevealedDrawing>
            <figcaption>
                "Each row is a client. Each mark is a request it sends to s3."
            </figcaption>
        </figure>
    }
}

/// How long each caller has the address, and what it sends there.
fn marks(departure: &Departure) -> Vec<AnyView> {
    let axis = axis(departure);
    let per_micro = (axis.end() - axis.start()) / ratio(axis.max().signed(), 1);
    // Where requests stand close, large marks would run into one blot.
    let is_dense = per_micro * ratio(departure.params.gap().signed(), 1) < 12.0;
    let size = if is_dense { 2.4 } else { 3.6 };
    // A few losses are large, or the line of the stop would hide those that it cuts off.
    let are_few = Tally::of(departure, Micros::END).lost() <= FEW;
    let lost_size = if are_few { 7.0 } else { size };
    let stops = axis.map(departure.stops);
    let (mut stairs, mut stale) = (String::new(), format!("M{stops:.1} {TOP}"));
    let [mut answered, mut repeated, mut lost] = [const { String::new() }; 3];
    for (caller, y) in rows(departure) {
        let learns = axis.map(caller.learns);
        stairs.push_str(&format!("H{learns:.1}v{ROW}"));
        stale.push_str(&format!("H{:.1}v{ROW}", learns.max(stops)));
        for request in &caller.requests {
            let at = (
                axis.start() + per_micro * ratio(request.sent, 1),
                y + ROW / 2.0,
            );
            if request.is_lost() {
                lost.push_str(&cross(at, lost_size));
            } else if request.is_repeated {
                repeated.push_str(&circle(at, size / 2.0));
            } else {
                answered.push_str(&circle(at, 1.0));
            }
        }
    }
    vec![
        path("discovery-known", format!("M{LEFT} {TOP}{stairs}H{LEFT}z")),
        path("discovery-stale", format!("{stale}H{stops:.1}z")),
        path(
            "discovery-stairs",
            format!("M{:.1} {TOP}{stairs}", axis.map(departure.unlisted)),
        ),
        path("discovery-answered", answered),
        path("discovery-repeated", repeated),
        path("discovery-lost", lost),
    ]
}

/// What s3 and the registry do, the names of the rows, and the time.
fn frame(departure: &Departure) -> Vec<AnyView> {
    let axis = axis(departure);
    let (stops, unlisted) = (axis.map(departure.stops), axis.map(departure.unlisted));
    let gone = match departure.params.way {
        Way::ListFirst | Way::ListLast => "stopped",
        Way::Killed => "killed",
        Way::Hangs => "hung",
    };
    let mut parts = vec![
        text("discovery-name", (0.0, TOP + 62.0), CALLERS.to_string()),
        text("discovery-name", (0.0, TOP + 77.0), "clients".to_owned()),
        path("discovery-stop", format!("M{stops:.1} {INSTANCE}V{BOTTOM}")),
        time_axis(&axis, BOTTOM, DENSE_SPACING),
    ];
    parts.extend(bar("s3", INSTANCE, stops, ["serving", gone]));
    parts.extend(bar(
        "registry",
        REGISTRY,
        unlisted,
        ["s3 listed", "s3 removed"],
    ));
    // Beside the stairs, on whichever side of the stop there is room.
    let beside = axis.map(
        departure
            .callers
            .get(14)
            .map_or(axis.max(), |caller| caller.learns),
    ) + 6.0;
    let words = ["clients", "refresh"];
    let is_crossed = (beside - 4.0..beside + width(words[1])).contains(&stops);
    let from = if is_crossed { stops + 6.0 } else { beside };
    if from + width(words[1]) <= FIGURE_WIDTH {
        let lines = words.into_iter().zip([TOP + 19.0, TOP + 33.0]);
        parts.extend(lines.map(|(words, y)| text("discovery-note", (from, y), words.to_owned())));
    }
    parts
}

/// A bar that is filled up to a place, with a word for before and after where it has room.
fn bar(name: &str, y: f64, until: f64, [before, after]: [&str; 2]) -> Vec<AnyView> {
    let top = y - 9.0;
    let part = |from: f64, to: f64| format!("M{from:.1} {top}H{to:.1}v18H{from:.1}z");
    let mut parts = vec![
        text("discovery-name", (0.0, y + 4.5), name.to_owned()),
        path("discovery-gone", part(until, RIGHT)),
        path("discovery-there", part(LEFT, until)),
    ];
    if LEFT + width(before) + 16.0 < until {
        parts.push(text("", (LEFT + 5.0, y + 4.5), before.to_owned()));
    }
    if until + width(after) + 16.0 < RIGHT {
        parts.push(text(
            "discovery-note",
            (until + 14.0, y + 4.5),
            after.to_owned(),
        ));
    }
    parts
}

fn width(words: &str) -> f64 {
    words.chars().map(|_| LETTER).sum()
}

/// What the marks mean, and how many there are of each.
fn counts(tally: &Tally) -> Vec<AnyView> {
    let count = |x: f64, count: u64, what: &str| {
        text("", (x, 15.0), format!("{} {what}", format_thousands(count)))
    };
    let mut parts = vec![
        path("discovery-lost discovery-key", cross((5.0, 10.0), 8.0)),
        text(
            "discovery-count",
            (15.0, 15.0),
            format!("{} lost", format_thousands(tally.lost())),
        ),
        path("discovery-answered", circle((112.0, 10.5), 2.5)),
        count(120.0, tally.answered, "served"),
    ];
    if tally.repeated > 0 {
        parts.push(path(
            "discovery-repeated discovery-key",
            circle((236.0, 10.5), 3.5),
        ));
        parts.push(count(245.0, tally.repeated, "retried"));
    }
    parts
}

/// The picture for those who cannot see it.
fn in_words(world: &Discovery) -> String {
    let (departure, tally) = (world.departure(), world.tally());
    let last = departure.callers.last().map(|caller| caller.learns);
    format!(
        "s3 serves until {}, stays registered until {}, and stays on the last client’s list until {}. Requests so far: {} served, {} retried on another instance, {} lost.",
        departure.stops,
        departure.unlisted.rounded(),
        last.unwrap_or_default().rounded(),
        tally.answered,
        tally.repeated,
        tally.lost()
    )
}
