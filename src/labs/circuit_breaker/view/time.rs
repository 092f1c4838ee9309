//! The run over time: how `delivery` is and what the breaker believes, what it goes by, who waits meanwhile,
//! and the pages that go out.

use leptos::prelude::*;

use super::{Now, block};
use crate::circuit_breaker::breaker::State;
use crate::circuit_breaker::frame::Pages;
use crate::circuit_breaker::params::PAGES;
use crate::circuit_breaker::{Cause, Chain, Frame, narration};
use hb_kit::controls::drag_handle::FIGURE_WIDTH;
use hb_kit::draw::drawing::{label, path};
use hb_kit::draw::scale::{Scale, TimeScale, ratio};
use hb_sim::Micros;
use hb_sim::prose::format_thousands;

const LEFT: f64 = 52.0;
const RIGHT: f64 = 346.0;
/// The top and the bottom of each row.
const DELIVERY: (f64, f64) = (2.0, 21.0);
const BREAKER: (f64, f64) = (25.0, 44.0);
const FAILED: (f64, f64) = (68.0, 100.0);
const HELD: (f64, f64) = (124.0, 164.0);
const OUT: (f64, f64) = (188.0, 242.0);
const HEIGHT: f64 = 262.0;
/// About so wide is a letter in a band.
const LETTER: f64 = 6.2;

/// The figure.
pub(super) fn view(now: Now) -> AnyView {
    view! {
        <figure class="panel">
            <svg
                translate="no"
                class="drawing circuit-breaker"
                role="img"
                aria-label=move || now.with(|now| in_words(&now.world))
                viewBox=format!("0 0 {FIGURE_WIDTH} {HEIGHT}")
            >
                {move || now.with(|now| drawing(&now.world))}
            </svg>
        </figure>
    }
    .into_any()
}

/// The picture for those who cannot see it.
fn in_words(world: &Chain) -> String {
    let turns = stretches(world.past()).into_iter();
    let turns = turns.map(|(state, from, _)| format!("{} from {}", state.name(), from.rounded()));
    let breaker = match world.params().breaker {
        Some(_) => format!(
            "The breaker is {}.",
            turns.take(12).collect::<Vec<_>>().join(", ")
        ),
        None => "There is no circuit breaker.".to_owned(),
    };
    format!(
        "Timeline of the run. {breaker} {}",
        narration::look(&world.now())
    )
}

/// What is always there comes first, so that a pull changes its attributes only.
fn drawing(world: &Chain) -> Vec<AnyView> {
    let axis = Scale::linear((Micros::ZERO, world.params().length), (LEFT, RIGHT));
    let mut all = Vec::new();
    all.extend(failed(world, &axis));
    all.extend(held(world, &axis));
    all.extend(out(world, &axis));
    let mut lines = format!(
        "M{LEFT} {}H{RIGHT}M{LEFT} {}H{RIGHT}M{LEFT} {}H{RIGHT}",
        FAILED.1, HELD.1, OUT.1
    );
    for at in axis.ticks(44.0) {
        let words = if at == Micros::ZERO {
            "0".to_owned()
        } else {
            at.to_string()
        };
        all.push(label(
            "tick-label",
            (axis.map(at), OUT.1 + 17.0),
            "middle",
            words,
        ));
        lines += &format!("M{:.1} {}v4", axis.map(at), OUT.1);
    }
    all.push(path("axis", lines));
    all.extend(bands(world, &axis));
    all
}

/// The states of the breaker, each with its beginning and its end.
fn stretches(frames: &[Frame]) -> Vec<(State, Micros, Micros)> {
    let mut all: Vec<(State, Micros, Micros)> = Vec::new();
    for frame in frames {
        if let Some((_, _, to)) = all.last_mut() {
            *to = frame.at;
        }
        if all.last().is_none_or(|(state, ..)| *state != frame.state) {
            all.push((frame.state, frame.at, frame.at));
        }
    }
    all
}

/// How `delivery` is, and right below it what the breaker does: where the two differ, somebody pays.
fn bands(world: &Chain, axis: &TimeScale) -> Vec<AnyView> {
    let (params, now) = (world.params(), world.now().at);
    let (mut areas, mut names) = ([String::new(), String::new(), String::new()], Vec::new());
    let mut band = |row: (f64, f64), kind: usize, (from, to): (Micros, Micros), name: &str| {
        let (left, right) = (axis.map(from), axis.map(to));
        if from < to {
            areas[kind] += &block((left, right), row);
        }
        let fits = |name: &str| right - left > name.chars().map(|_| LETTER).sum();
        let name = if name == State::HalfOpen.name() && !fits(name) {
            "trials"
        } else {
            name
        };
        if fits(name) && names.len() < 12 {
            let at = (left.midpoint(right), row.1 - 5.5);
            names.push(label(
                "circuit-breaker-words",
                at,
                "middle",
                name.to_owned(),
            ));
        }
    };
    band(
        DELIVERY,
        1,
        (Micros::ZERO, params.well_at.min(now)),
        params.fault.words(),
    );
    band(DELIVERY, 0, (params.well_at.min(now), now), "healthy");
    for (state, from, to) in stretches(world.past()) {
        match params.breaker {
            Some(_) => band(BREAKER, state as usize, (from, to), state.name()),
            None => band(BREAKER, 2, (from, to), "none"),
        }
    }
    let [good, bad, between] = areas;
    let mut all = vec![
        path("circuit-breaker-good", good),
        path("circuit-breaker-alarm", bad),
        path("circuit-breaker-less", between),
        beside(DELIVERY.1 - 5.5, "delivery".to_owned()),
        beside(BREAKER.1 - 5.5, "breaker".to_owned()),
    ];
    all.extend(names);
    all
}

/// The share of failures among the calls that the breaker counts, and its threshold.
fn failed(world: &Chain, axis: &TimeScale) -> [AnyView; 4] {
    let share = |frame: &Frame| ratio(frame.count.failed.into(), frame.count.of.max(1).into());
    let steps = world.past().iter().map(|frame| (frame.at, share(frame)));
    let (line, mark) = world
        .params()
        .breaker
        .map_or_else(Default::default, |rules| {
            let y = height(FAILED, ratio(rules.threshold.into(), 100));
            (
                format!("M{LEFT} {y:.1}H{RIGHT}"),
                (y, format!("{}%", rules.threshold)),
            )
        });
    let words = match world.params().breaker {
        Some(_) => "Failure rate in the sliding window",
        None => "Failure rate (not tracked)",
    };
    [
        path(
            "circuit-breaker-alarm",
            area(axis, FAILED, steps, world.now().at),
        ),
        path("circuit-breaker-threshold", line),
        beside(mark.0 + 4.0, mark.1),
        title(FAILED, words),
    ]
}

/// The workers of `product` that wait for `delivery`.
fn held(world: &Chain, axis: &TimeScale) -> [AnyView; 4] {
    let most = world.frames().iter().map(Frame::held).fold(20, u32::max);
    let steps = world
        .past()
        .iter()
        .map(|frame| (frame.at, ratio(frame.held().into(), most.into())));
    [
        path(
            "circuit-breaker-bad",
            area(axis, HELD, steps, world.now().at),
        ),
        beside(HELD.0 + 8.0, most.to_string()),
        beside(HELD.1, "0".to_owned()),
        title(HELD, "Blocked product workers"),
    ]
}

/// The pages a second: the whole ones, and on top of them those without their date.
fn out(world: &Chain, axis: &TimeScale) -> [AnyView; 7] {
    let most = rates(world.frames(), Pages::all)
        .map(|(_, rate)| rate)
        .fold(PAGES, u64::max);
    let end = looks(world.past())
        .last()
        .map_or(Micros::ZERO, |frame| frame.at);
    let layer = |class, count: fn(Pages) -> u32| {
        let steps = rates(world.past(), count)
            .map(|(at, rate)| (at, ratio(rate.cast_signed(), most.cast_signed())));
        path(class, area(axis, OUT, steps, end))
    };
    [
        layer("circuit-breaker-less", Pages::all),
        layer("circuit-breaker-good", |pages| pages.whole),
        beside(OUT.0 + 8.0, format_thousands(most)),
        beside(OUT.1, "0".to_owned()),
        title(OUT, "Pages per second"),
        path(
            "circuit-breaker-less",
            block((246.0, 256.0), (OUT.0 - 15.0, OUT.0 - 5.0)),
        ),
        label(
            "tick-label",
            (260.0, OUT.0 - 6.0),
            "start",
            "without a date".to_owned(),
        ),
    ]
}

/// The frames at even distances.
fn looks(frames: &[Frame]) -> impl Iterator<Item = &Frame> {
    frames
        .iter()
        .filter(|frame| matches!(frame.cause, Cause::Trouble | Cause::Look(_)))
}

/// How many of some pages go out in a second, from each look to the next.
fn rates(frames: &[Frame], count: fn(Pages) -> u32) -> impl Iterator<Item = (Micros, u64)> {
    looks(frames)
        .zip(looks(frames).skip(1))
        .map(move |(from, to)| {
            let pages = u64::from(count(to.pages) - count(from.pages));
            (from.at, pages * 1_000_000 / to.at.minus(from.at).0.max(1))
        })
}

/// The area under shares of a row's height, each of which holds from its moment on.
fn area(
    axis: &TimeScale,
    row: (f64, f64),
    steps: impl Iterator<Item = (Micros, f64)>,
    end: Micros,
) -> String {
    let (mut path, mut before) = (format!("M{LEFT} {}", row.1), 0.0);
    for (at, share) in steps {
        if share != before {
            path += &format!("H{:.1}V{:.1}", axis.map(at), height(row, share));
            before = share;
        }
    }
    path + &format!("H{:.1}V{}z", axis.map(end), row.1)
}

fn height((top, bottom): (f64, f64), share: f64) -> f64 {
    bottom - (bottom - top) * share
}

/// Words to the left of a row.
fn beside(y: f64, words: String) -> AnyView {
    label("tick-label", (LEFT - 5.0, y), "end", words)
}

/// Words above a row.
fn title(row: (f64, f64), words: &str) -> AnyView {
    label(
        "circuit-breaker-words",
        (LEFT, row.0 - 6.0),
        "start",
        words.to_owned(),
    )
}
