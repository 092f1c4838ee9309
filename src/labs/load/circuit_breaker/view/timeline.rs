//! The state of `delivery` and of each breaker over time, above blocked workers and page results.

use hb_components::diagrams::svg_figure::SvgFigure;
use hb_components::draw::axis::time_axis;
use hb_components::draw::chart::Chart;
use hb_components::draw::drawing::{label, path, rectangle};
use hb_components::draw::frame::{Bounds, Frame};
use hb_components::draw::scale::{Scale, TimeScale};
use hb_components::player::playback::Player;
use hb_components::player::snapshot::current_snapshot;
use hb_service_sim::{BreakerState, Counter, Scope, Stats};
use hb_sim::Micros;
use leptos::prelude::*;

use crate::circuit_breaker::world::{
    DELIVERY, PAGES_PER_SECOND, PRODUCT, Store, Tier, WEB, breaker_state, failure_mode,
};
use hb_service_lab::format;
use hb_service_views::lanes::{bars, legend};

/// The left edge of the bands and charts, which leaves room for tick labels.
const LEFT: f64 = 34.0;
/// The height of a state band with its title.
const BAND: f64 = 40.0;

/// The approximate width of a character in a state's name.
const CHARACTER_WIDTH: f64 = 5.8;
/// A chart's top as a multiple of its normal value, which leaves room for spikes.
const HEADROOM: f64 = 1.15;

/// How a state appears in a band.
#[derive(Clone, Copy, PartialEq, Eq)]
struct State {
    /// The CSS class that colors it.
    class: &'static str,
    name: &'static str,
}

/// Renders the timeline up to the playhead.
pub(super) fn view(player: Player<Store>) -> AnyView {
    let frame = Frame::new(290.0);
    let snapshot = current_snapshot(player);
    let description = move || {
        let at = snapshot.get().world.now();
        let explanation = player.history.with(|history| hb_service_lab::explain(history, at));
        format!("Breaker state, blocked workers, and pages over time. {}", explanation.headline)
    };

    view! {
        <SvgFigure frame class="circuit-breaker" label=description>
            {move || draw(&snapshot.get().world, frame.get())}
        </SvgFigure>
    }
    .into_any()
}

fn draw(store: &Store, bounds: Bounds) -> Vec<AnyView> {
    let duration = store.recording().setup.workload.duration;
    let x = Scale::linear((Micros::ZERO, duration), (LEFT, bounds.width - 14.0));

    let mut parts = delivery_band(store, x);
    let mut top = BAND;
    for caller in [PRODUCT, WEB] {
        if let Some(band) = breaker_band(store, x, top, caller) {
            parts.extend(band);
            top += BAND;
        }
    }

    parts.extend(charts(store, x, top, bounds.height - 42.0));
    parts.extend(legend(
        bounds.height - 3.0,
        &[
            (LEFT, "store-good", "complete"),
            (LEFT + 86.0, "store-degraded", "no delivery date"),
            (LEFT + 212.0, "store-bad", "failed"),
        ],
    ));
    parts
}

/// Draws the band at the top, which shows when delivery is healthy.
fn delivery_band(store: &Store, x: TimeScale) -> Vec<AnyView> {
    let state_at = |at: Micros| match failure_mode(store.recording(), DELIVERY, at) {
        Some(mode) => State { class: "store-failing", name: mode.id() },
        None => State { class: "store-good", name: "healthy" },
    };
    band(store, x, 0.0, "Delivery", &state_at)
}

/// Draws the band of the breaker on the call that `caller` makes, if there is one.
fn breaker_band(store: &Store, x: TimeScale, top: f64, caller: Tier) -> Option<Vec<AnyView>> {
    let call = store.params.call(caller).filter(|call| call.breaker.is_some())?;
    let title = format!("Breaker on {} → {}", caller.name, call.to);

    let state_at = |at: Micros| {
        let state = breaker_state(store.recording(), caller, at);
        let class = match state {
            BreakerState::Closed => "store-good",
            BreakerState::Open => "store-failing",
            BreakerState::HalfOpen => "store-trial",
        };
        State { class, name: state.name() }
    };
    Some(band(store, x, top, &title, &state_at))
}

/// Draws the chart of blocked workers above the chart of pages, and their shared time axis.
fn charts(store: &Store, x: TimeScale, top: f64, bottom: f64) -> Vec<AnyView> {
    let recording = store.recording();
    let now = store.now();

    let delivery_call = PRODUCT.outgoing(recording);
    let past = delivery_call
        .into_iter()
        .flat_map(|call| recording.report.series(call).take(recording.completed(now)));
    let peak = past.map(|stats| stats.in_flight.last).max().unwrap_or(0);

    let mut parts = Vec::new();
    let mut add_chart = |title: &str, normal: f64, top: f64, bottom: f64| {
        let y = Scale::linear((0.0, HEADROOM * normal), (bottom, top + 20.0)).clamped();
        let chart = Chart { x, y };
        parts.push(label("store-title", (LEFT, top + 17.0), "start", title));
        parts.push(chart.y_axis().tick_values([0.0, normal], format::number).render());
        chart
    };
    let middle = top + 0.42 * (bottom - top);
    let title = format!("Blocked workers in product (peak: {peak})");
    let workers = add_chart(&title, PRODUCT.workers.into(), top, middle);
    let pages = add_chart("Pages per second", PAGES_PER_SECOND, middle, bottom);

    if let Some(call) = delivery_call {
        let blocked = bars(&workers, recording, call, now, |stats| stats.average(stats.in_flight));
        parts.push(path("store-failing", blocked));
    }

    // Each layer covers the lower part of the one before it, which stacks the three results.
    let layer = |class, count: fn(&Stats) -> u64| {
        path(class, bars(&pages, recording, Scope::Overall, now, |stats| stats.rate(count(stats))))
    };
    parts.extend([
        layer("store-bad", |stats| stats.succeeded + stats.failed()),
        layer("store-degraded", |stats| stats.succeeded),
        layer("store-good", |stats| stats.succeeded - stats.count(Counter::Degraded)),
        time_axis(&x, bottom, 50.0),
    ]);
    parts
}

/// Draws a labeled segment for each period in which `state_at` stays the same.
fn band(
    store: &Store,
    x: TimeScale,
    top: f64,
    title: &str,
    state_at: &dyn Fn(Micros) -> State,
) -> Vec<AnyView> {
    let event_times = store.recording().report.events.iter().map(|event| event.at);
    let changes = event_times.take_while(|&at| at < store.now());
    let mut periods: Vec<_> =
        std::iter::once(Micros::ZERO).chain(changes).map(|at| (at, state_at(at))).collect();
    periods.dedup_by_key(|(_, state)| *state);
    let ends = periods.iter().skip(1).map(|&(at, _)| at).chain([store.now()]);

    let mut parts = vec![label("store-title", (LEFT, top + 14.0), "start", title)];
    for (&(start, State { class, name }), end) in periods.iter().zip(ends) {
        let left = x.map(start);
        let right = x.map(end);
        parts.push(path(class, rectangle((left, top + 20.0), (right, top + BAND - 2.0))));
        if right - left > CHARACTER_WIDTH * name.len() as f64 {
            parts.push(label("store-state", (left.midpoint(right), top + 33.0), "middle", name));
        }
    }
    parts
}
