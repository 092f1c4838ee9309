//! All checkouts by their time, and below them the waterfall of one: each call as its caller measured it, and
//! inside it the span of the service.

use leptos::prelude::*;

use super::{HEIGHT, Sheet, name};
use crate::trace_detective::evidence::{Trace, millis};
use crate::trace_detective::shop::{ENTRANCE, HOP, MS};
use crate::trace_detective::{Inquiry, SERVICES};
use hb_kit::controls::drag_handle::FIGURE_WIDTH;
use hb_kit::draw::drawing::{label, path, rectangle};
use hb_kit::draw::scale::{Scale, ratio};

/// The look.
pub(super) const SHEET: Sheet = Sheet { marks, words };
/// From one percentile to the next.
pub(super) const STRIDE: f64 = (FIGURE_WIDTH - 2.0 * EDGE) / 99.0;

/// Room for the grip at both ends.
const EDGE: f64 = 10.0;
/// The ground on which the checkouts stand, and how high the slowest is.
const GROUND: f64 = 44.0;
const TALLEST: f64 = 28.0;
/// Where the waterfall's time begins and ends.
const LEFT: f64 = 64.0;
const RIGHT: f64 = 286.0;
/// The right edge of the callers' times.
const CALLED: f64 = 322.0;
/// The upper edge of the first bar, from one to the next, and the height of one.
const TOP: f64 = 82.0;
const ROW: f64 = 21.0;
const BAR: f64 = 16.0;
/// A gap that is so wide has room for its words.
const WORDS: f64 = 108.0;

/// Where the grip stands.
pub(super) fn grip_at(percentile: i64) -> (f64, f64) {
    (EDGE + STRIDE * ratio(percentile - 1, 1), GROUND + 7.0)
}

fn slowest(world: &Inquiry) -> u32 {
    world.shop.checkouts[world.shop.place_of(100)].took.max(1)
}

/// A column for each percentile, as high as its checkout took; those that failed are dotted.
pub(super) fn crowd(world: &Inquiry) -> Vec<AnyView> {
    let (shop, slowest) = (&world.shop, f64::from(slowest(world)));
    let [mut answered, mut failed, mut chosen] = [const { String::new() }; 3];
    for (percentile, place) in (1..=100).zip(1..) {
        let checkout = shop.checkouts[shop.place_of(percentile)];
        let height = TALLEST * f64::from(checkout.took) / slowest;
        let x = grip_at(place).0;
        let column = format!("M{x:.1} {GROUND}v{:.1}", -height);
        if percentile == world.percentile {
            chosen.clone_from(&column);
        }
        match checkout.failed {
            true => failed.push_str(&column),
            false => answered.push_str(&column),
        }
    }
    vec![
        path("trace-detective-crowd", answered),
        path("trace-detective-failed", failed),
        path("trace-detective-chosen", chosen),
        path(
            "trace-detective-rail",
            format!("M{EDGE} {}H{}", GROUND + 7.0, FIGURE_WIDTH - EDGE),
        ),
        label(
            "trace-detective-note",
            (0.0, 12.0),
            "start",
            "all checkouts, fastest first".to_owned(),
        ),
    ]
}

/// Which checkout it is, what came of it, and how often it called a service that it called more than once.
pub(super) fn title(world: &Inquiry, trace: &Trace) -> String {
    let how = if trace.checkout.failed {
        "failed after "
    } else {
        ""
    };
    let most = (0..SERVICES.len())
        .map(|service| trace.to(service).count())
        .max();
    let many = most
        .filter(|most| *most > 1)
        .map_or(String::new(), |most| format!(", {most} calls"));
    format!(
        "p{}: {how}{} ms{many}",
        world.percentile,
        millis(trace.checkout.took)
    )
}

/// The baseline of the words in a row; `gateway` is row 0.
fn baseline(row: u32) -> f64 {
    TOP + ROW * f64::from(row) + 12.5
}

fn marks(world: &Inquiry) -> Vec<AnyView> {
    let trace = world.trace();
    let (arrival, took) = (trace.checkout.arrival, trace.checkout.took);
    // One scale for all checkouts of a case, so that a pull shows which bar grows.
    let scale = (RIGHT - LEFT) / f64::from(slowest(world));
    let x = |at: u32| LEFT + scale * f64::from(at - arrival);
    let stretch = |row: u32, from: u32, to: u32| {
        let top = TOP + ROW * f64::from(row);
        rectangle((x(from), top), (x(to).max(x(from) + 1.0), top + BAR))
    };
    let mut all = crowd(world);
    all.extend(axis(slowest(world), scale));
    let outer = [("gateway", 0), ("checkout", ENTRANCE)];
    let [mut parents, mut calls, mut spans, mut crosses] = [const { String::new() }; 4];
    let mut texts = vec![
        label(
            "trace-detective-title",
            (0.0, TOP - 7.0),
            "start",
            title(world, &trace),
        ),
        label(
            "trace-detective-note",
            (CALLED, TOP - 7.0),
            "end",
            "call".to_owned(),
        ),
        label(
            "trace-detective-note",
            (FIGURE_WIDTH, TOP - 7.0),
            "end",
            "span".to_owned(),
        ),
    ];
    for (row, (service, inset)) in (0..).zip(outer) {
        parents += &stretch(row, arrival + inset, arrival + took - inset);
        let (y, time) = (baseline(row), millis(took - 2 * inset));
        texts.push(label(
            "trace-detective-name",
            (0.0, y),
            "start",
            service.to_owned(),
        ));
        texts.push(label(
            "trace-detective-name",
            (FIGURE_WIDTH, y),
            "end",
            time.to_string(),
        ));
    }
    for (row, service) in (2..).zip(0..SERVICES.len()) {
        let y = baseline(row);
        for call in trace.to(service) {
            calls += &stretch(row, call.sent, call.ended + HOP);
            spans += &stretch(row, world.spans.begin(call), call.ended);
            if call.failed {
                crosses += &format!(
                    "M{:.1} {:.1}l8 8m0 -8l-8 8",
                    x(call.ended + HOP) + 4.0,
                    y - 8.5
                );
            }
        }
        texts.push(name(world, service, y));
        texts.extend(numbers(world, &trace, service, y, &x));
    }
    all.extend([
        path("trace-detective-parent", parents),
        path("trace-detective-call", calls),
        path("trace-detective-span", spans),
        path("trace-detective-cross", crosses),
    ]);
    all.extend(texts);
    all
}

/// The two times of a service, and the words in its gap, if it has a wide one.
fn numbers(
    world: &Inquiry,
    trace: &Trace,
    service: usize,
    y: f64,
    x: &dyn Fn(u32) -> f64,
) -> [AnyView; 3] {
    let (called, spanned) = (trace.called(service), trace.spanned(service, world.spans));
    let (first, count) = (trace.to(service).next(), trace.to(service).count());
    let (from, to) = first.map_or((LEFT, LEFT), |call| {
        (x(call.sent), x(world.spans.begin(call)))
    });
    let has_gap = count == 1 && to - from >= WORDS;
    let note = if has_gap { "missing time" } else { "" };
    let class = match service == trace.longest() {
        true => "trace-detective-title",
        false => "trace-detective-name",
    };
    let number = |time: u32| first.map_or("–".to_owned(), |_| time.to_string());
    [
        label(
            "trace-detective-name",
            ((from + to) / 2.0, y),
            "middle",
            note.to_owned(),
        ),
        label(class, (CALLED, y), "end", number(called)),
        label(class, (FIGURE_WIDTH, y), "end", number(spanned)),
    ]
}

fn axis(slowest: u32, scale: f64) -> Vec<AnyView> {
    let most = i64::from(slowest / MS);
    let mut rules = String::new();
    let mut all = vec![label(
        "trace-detective-note",
        (FIGURE_WIDTH, HEIGHT - 3.0),
        "end",
        "ms".to_owned(),
    )];
    for time in Scale::linear((0, most), (0.0, 5.0)).ticks(1.0) {
        let x = LEFT + scale * ratio(time, 1) * f64::from(MS);
        rules += &format!("M{x:.1} {}V{}", TOP - 2.0, HEIGHT - 17.0);
        all.push(label(
            "trace-detective-note",
            (x, HEIGHT - 3.0),
            "middle",
            time.to_string(),
        ));
    }
    all.push(path("trace-detective-rule", rules));
    all
}

fn words(world: &Inquiry) -> String {
    let trace = world.trace();
    let mut words = format!("Trace of one checkout. {}.", title(world, &trace));
    for (service, one) in SERVICES.iter().enumerate() {
        let (called, spanned) = (trace.called(service), trace.spanned(service, world.spans));
        words += &match trace.to(service).count() {
            0 => format!(" No call to {}.", one.name),
            1 => format!(
                " The call to {} takes {called} ms, and its span is {spanned} ms.",
                one.name
            ),
            count => format!(
                " {count} calls to {} take {called} ms, and their spans total {spanned} ms.",
                one.name
            ),
        };
    }
    words
}

/// The subtraction for the longest call of the open trace.
pub(super) fn longest_call(world: &Inquiry) -> String {
    let trace = world.trace();
    if let Some(call) = trace.calls.last().filter(|call| call.failed) {
        let (service, took) = (SERVICES[call.service].name, millis(trace.checkout.took));
        return format!("This checkout fails after {took} ms: {service} returned an error.");
    }
    let service = trace.longest();
    let (called, spanned) = (trace.called(service), trace.spanned(service, world.spans));
    format!(
        "The longest call, to {}, takes {called} ms, and its span is {spanned} ms. Missing time: {} ms.",
        SERVICES[service].name,
        called.saturating_sub(spanned)
    )
}
