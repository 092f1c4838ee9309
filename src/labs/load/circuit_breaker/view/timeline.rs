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

use crate::circuit_breaker::CircuitBreaker;
use crate::circuit_breaker::world::{
    DELIVERY, PAGES_PER_SECOND, PRODUCT, Store, WEB, breaker_state, failure_mode,
};
use hb_service_views::view::lanes::{bars, legend};
use hb_service_views::{ServiceLab, format};

const LEFT: f64 = 34.0;
/// The height of a state band with its title.
const BAND: f64 = 40.0;

/// A state's class and label.
type State = (&'static str, &'static str);

pub(super) fn view(player: Player<Store>) -> AnyView {
    let (frame, snapshot) = (Frame::new(290.0), current_snapshot(player));
    let description = move || {
        format!(
            "Breaker state, blocked workers, and pages over time. {}",
            CircuitBreaker::outcome(&snapshot.get().world)
        )
    };
    view! {
        <SvgFigure frame class="circuit-breaker" label=description>
            {move || draw(&snapshot.get().world, frame.get())}
        </SvgFigure>
    }
    .into_any()
}

fn draw(store: &Store, bounds: Bounds) -> Vec<AnyView> {
    let (recording, now) = (store.recording(), store.now());
    let x = Scale::linear(
        (Micros::ZERO, recording.setup.workload.duration),
        (LEFT, bounds.width - 14.0),
    );
    let mut parts = band(store, x, 0.0, "Delivery", &|at| {
        failure_mode(recording, DELIVERY, at)
            .map_or(("store-good", "healthy"), |mode| ("store-failing", mode.id()))
    });
    let mut top = BAND;
    for caller in [PRODUCT, WEB] {
        if let Some(call) = store.params.call(caller).filter(|call| call.breaker.is_some()) {
            let title = format!("Breaker on {} → {}", caller.name, call.to);
            parts.extend(band(store, x, top, &title, &|at| match breaker_state(
                recording, caller, at,
            ) {
                state @ BreakerState::Closed => ("store-good", state.name()),
                state @ BreakerState::Open => ("store-failing", state.name()),
                state @ BreakerState::HalfOpen => ("store-trial", state.name()),
            }));
            top += BAND;
        }
    }

    let bottom = bounds.height - 42.0;
    let middle = top + 0.42 * (bottom - top);
    let mut plot = |title: &str, normal: f64, (top, bottom): (f64, f64)| {
        let chart =
            Chart { x, y: Scale::linear((0.0, 1.15 * normal), (bottom, top + 20.0)).clamped() };
        parts.push(label("store-title", (LEFT, top + 17.0), "start", title));
        parts.push(chart.y_axis().tick_values([0.0, normal], format::number).render());
        chart
    };
    let calls = PRODUCT.outgoing(recording).into_iter();
    let past = calls.flat_map(|call| recording.report.series(call).take(recording.completed(now)));
    let peak = past.map(|stats| stats.in_flight.last).max().unwrap_or(0);
    let title = format!("Blocked workers in product (peak: {peak})");
    let workers = plot(&title, PRODUCT.workers.into(), (top, middle));
    let pages = plot("Pages per second", PAGES_PER_SECOND, (middle, bottom));
    parts.extend(PRODUCT.outgoing(recording).map(|call| {
        path(
            "store-failing",
            bars(&workers, recording, call, now, |stats| stats.average(stats.in_flight)),
        )
    }));
    let layer = |class, count: fn(&Stats) -> u64| {
        path(class, bars(&pages, recording, Scope::Overall, now, |stats| stats.rate(count(stats))))
    };
    parts.extend([
        layer("store-bad", |stats| stats.succeeded + stats.failed()),
        layer("store-degraded", |stats| stats.succeeded),
        layer("store-good", |stats| stats.succeeded - stats.count(Counter::Degraded)),
        time_axis(&x, bottom, 50.0),
    ]);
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

/// Draws a labeled segment for each period in which `state_at` stays the same.
fn band(
    store: &Store,
    x: TimeScale,
    top: f64,
    title: &str,
    state_at: &dyn Fn(Micros) -> State,
) -> Vec<AnyView> {
    let changes = store
        .recording()
        .report
        .events
        .iter()
        .map(|event| event.at)
        .take_while(|&at| at < store.now());
    let mut periods: Vec<_> =
        std::iter::once(Micros::ZERO).chain(changes).map(|at| (at, state_at(at))).collect();
    periods.dedup_by_key(|(_, state)| *state);
    let ends = periods.iter().skip(1).map(|&(at, _)| at).chain([store.now()]);
    let mut parts = vec![label("store-title", (LEFT, top + 14.0), "start", title)];
    for (&(start, (class, name)), end) in periods.iter().zip(ends) {
        let (left, right) = (x.map(start), x.map(end));
        parts.push(path(class, rectangle((left, top + 20.0), (right, top + BAND - 2.0))));
        if right - left > 5.8 * name.len() as f64 {
            parts.push(label("store-state", (left.midpoint(right), top + 33.0), "middle", name));
        }
    }
    parts
}
