//! The `rate-limiter` lab's views: its scene, and a chart with a lane per algorithm, which has
//! allowed requests above its baseline and rejected ones below.

use hb_components::diagrams;
use hb_components::diagrams::svg_figure::SvgFigure;
use hb_components::draw::axis::{Axis, format_time};
use hb_components::draw::chart::Chart;
use hb_components::draw::drawing::{label, path, polyline};
use hb_components::draw::frame::{Bounds, Frame};
use hb_components::draw::scale::{Scale, TimeScale};
use hb_components::layout::shell::Shell;
use hb_components::player::playback::Player;
use hb_components::player::snapshot::current_snapshot;
use hb_components::widgets::visualizations::Visualization;
use hb_service_sim::Scope;
use hb_sim::Micros;
use leptos::prelude::*;

use super::moment::{Moment, Verdict};
use super::params::Algorithm;
use super::world::{Peak, WINDOW};
use super::{RateLimiter, scene};
use hb_service_lab::{Recording, ServiceWorld};
use hb_service_views::lanes::{bars, legend};
use hb_service_views::offer_sandbox;

type World = ServiceWorld<RateLimiter>;

/// The height of the tallest bar, as a share of its lane's.
const BAR_EXTENT: f64 = 0.44;

/// Renders the lab with `run` loaded.
#[must_use]
pub fn view(run: &str, caption: AnyView) -> AnyView {
    let player = Player::<World>::open(run);
    offer_sandbox(player);

    let visualizations = vec![
        diagrams::scene::visualization(player, "Limiter", scene::draw, scene::stats)
            .with_hint("Select the client or a limiter to change what it does."),
        Visualization::new("algorithms", "All algorithms", move || algorithms(player))
            .unmount_when_hidden(),
    ];
    view! { <Shell playback=player.playback caption visualizations /> }.into_any()
}

/// Renders the chart that compares all the algorithms.
fn algorithms(player: Player<World>) -> AnyView {
    let frame = Frame::new(320.0);
    let snapshot = current_snapshot(player);
    view! {
        <SvgFigure frame class="rate-limiter" label=move || describe(&snapshot.get().world)>
            {move || draw(&snapshot.get().world, frame.get())}
        </SvgFigure>
    }
    .into_any()
}

fn draw(world: &World, bounds: Bounds) -> Vec<AnyView> {
    let recordings = world.recordings();
    let bottom = bounds.height - 42.0;
    let duration = world.recording().setup.workload.duration;
    let x = Scale::linear((Micros::ZERO, duration), (120.0, bounds.width - 10.0)).clamped();

    let intervals = recordings.iter().flat_map(|recording| recording.report.series(Scope::Overall));
    let tallest =
        intervals.map(|stats| stats.started.max(stats.succeeded)).fold(2, u64::max) as f64;
    let lanes = Lanes { x, pitch: bottom / recordings.len() as f64, tallest };

    let mut parts = legend(
        bounds.height - 3.0,
        &[
            (0.0, "limiter-allowed", "allowed (up)"),
            (104.0, "limiter-rejected", "rejected (down)"),
            (228.0, "limiter-window", "busiest second"),
        ],
    );
    for (row, recording) in recordings.iter().enumerate() {
        parts.extend(lanes.draw(world, recording, row));
    }

    let seconds = x.ticks_every(WINDOW);
    let boundaries = seconds.iter().map(|&at| polyline([(x.map(at), 0.0), (x.map(at), bottom)]));
    parts.push(path("limiter-boundary", boundaries.collect()));
    parts.push(Axis::bottom(&x, bottom).tick_values(seconds, format_time).render());
    parts
}

/// The scales that all the lanes share.
struct Lanes {
    x: TimeScale,
    /// The height of one lane.
    pitch: f64,
    /// The number of requests in the tallest bar.
    tallest: f64,
}

impl Lanes {
    /// Draws one algorithm's bars, its busiest second, and its labels.
    fn draw(&self, world: &World, recording: &Recording, row: usize) -> Vec<AnyView> {
        let Self { x, pitch, tallest } = *self;
        let now = world.now();
        let baseline = pitch * (row as f64 + 0.5);
        let [above, below] = [-BAR_EXTENT, BAR_EXTENT].map(|extent| Chart {
            x,
            y: Scale::linear((0.0, tallest), (baseline, baseline + extent * pitch)),
        });

        let allowed_bars =
            bars(&above, recording, Scope::Overall, now, |stats| stats.succeeded as f64);
        let rejected_bars =
            bars(&below, recording, Scope::Overall, now, |stats| stats.failed() as f64);

        let Peak { start, requests } = Peak::of(recording, now);
        let window = (requests > 0).then(|| above.bar((start, start.plus(WINDOW)), tallest));
        let is_intended = row == Algorithm::TokenBucket as usize
            && Moment::of(world, Algorithm::TokenBucket, now).verdict() == Verdict::Burst;
        let is_over = requests > world.params.limit() && !is_intended;
        let class = if is_over { "limiter-over" } else { "tick-label" };

        vec![
            path("limiter-window", window.unwrap_or_default()),
            path("limiter-allowed", allowed_bars),
            path("limiter-rejected", rejected_bars),
            path("axis", above.horizontal_line(0.0)),
            label("limiter-title", (0.0, baseline - 11.0), "start", &recording.setup.label),
            label(class, (0.0, baseline + 4.0), "start", format!("peak {requests}/s")),
            label("tick-label", (0.0, baseline + 19.0), "start", allowed(recording, now)),
        ]
    }
}

/// Says how many of the requests so far an algorithm has allowed.
fn allowed(recording: &Recording, now: Micros) -> String {
    let stats = recording.until(Scope::Overall, now);
    format!("{} of {} allowed", stats.succeeded, stats.started)
}

/// Returns the chart's text equivalent.
fn describe(world: &World) -> String {
    let sentences = world.recordings().iter().map(|recording| {
        let peak = Peak::of(recording, world.now()).requests;
        format!(
            "{}: {}, at most {peak} in one second.",
            recording.setup.label,
            allowed(recording, world.now())
        )
    });
    sentences.collect::<Vec<_>>().join(" ")
}
