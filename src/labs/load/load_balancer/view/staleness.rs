//! Mean latency by load report interval, for both pools' policies and for random selection.

use hb_components::diagrams::svg_figure::SvgFigure;
use hb_components::draw::axis::format_time;
use hb_components::draw::chart::{Chart, Series};
use hb_components::draw::drawing::path;
use hb_components::draw::frame::{Bounds, Frame};
use hb_components::draw::scale::Scale;
use hb_components::player::playback::Playback;
use hb_sim::Micros;
use leptos::prelude::*;

use crate::load_balancer::LoadBalancer;
use crate::load_balancer::params::{self, Policy};
use hb_service_lab::{Recording, Setup, format};

/// The report intervals to simulate, in milliseconds.
const INTERVALS: [u64; 4] = [0, 200, 500, 1_000];
/// Each point is a simulation, so only the first minute of a long run is used.
const MAX_DURATION: Micros = Micros::from_secs(60);
/// The palette index of each curve, starting with random selection.
const COLORS: [u8; 3] = [0, 4, 3];

/// How one policy's latency depends on the report interval.
#[derive(PartialEq)]
struct Curve {
    policy_name: String,
    /// The mean latency at each of [`INTERVALS`], unless no request succeeded.
    means: [Option<Micros>; INTERVALS.len()],
}

impl Curve {
    /// Returns each report interval that has a mean latency, with that mean.
    fn points(&self) -> impl Iterator<Item = (Micros, Micros)> {
        let samples = INTERVALS.into_iter().zip(self.means);
        samples.filter_map(|(millis, mean)| Some((Micros::from_millis(millis), mean?)))
    }
}

/// Renders the chart, with a line at the run's report interval.
pub(super) fn view(playback: Playback) -> AnyView {
    // These don't depend on the report interval, so dragging it doesn't repeat the sweep.
    let inputs = Memo::new(move |_| {
        let spec = playback.spec();
        let lab = LoadBalancer { config: spec.config.clone() };
        (setups(&lab), spec.seed)
    });
    let curves = Memo::new(move |_| {
        inputs.with(|(setups, seed)| {
            setups.iter().map(|(policy, setup)| sweep(*policy, setup, *seed)).collect::<Vec<_>>()
        })
    });

    let frame = Frame::new(260.0);
    view! {
        <SvgFigure frame class="load-balancer" label=move || describe(&curves.read())>
            {move || draw(&curves.read(), playback.value(params::REPORTS), frame.get())}
        </SvgFigure>
    }
    .into_any()
}

/// Returns a pool for random selection, as a baseline, and one for each other policy in use.
fn setups(lab: &LoadBalancer) -> Vec<(Policy, Setup)> {
    let mut policies = lab.policies().to_vec();
    policies.retain(|&policy| policy != Policy::Random);
    policies.dedup();
    policies.insert(0, Policy::Random);

    policies.into_iter().map(|policy| (policy, sweep_point(lab.setup(policy), 0))).collect()
}

/// Adapts a pool to measure one point: a short run with a load report every `millis` ms.
fn sweep_point(mut setup: Setup, millis: u64) -> Setup {
    setup.workload.duration = setup.workload.duration.min(MAX_DURATION);
    setup.workload.interval = Some(setup.workload.duration);
    for service in &mut setup.design.services {
        service.balancer.load_interval = Micros::from_millis(millis);
    }
    setup
}

/// Simulates a pool at each report interval, or only once if its policy ignores the reports.
fn sweep(policy: Policy, setup: &Setup, seed: u64) -> Curve {
    let mean = |millis| {
        let results = Recording::new(sweep_point(setup.clone(), millis), seed).drained;
        results.and_then(|stats| stats.latency.mean())
    };

    let means = match policy {
        Policy::LeastConnections | Policy::PowerOfChoices => INTERVALS.map(mean),
        Policy::RoundRobin | Policy::Random | Policy::SharedQueue => [mean(0); INTERVALS.len()],
    };
    Curve { policy_name: setup.label.to_lowercase(), means }
}

fn draw(curves: &[Curve], selected: Micros, bounds: Bounds) -> Vec<AnyView> {
    let means = curves.iter().flat_map(|curve| curve.means).flatten();
    let highest = means.fold(Micros::from_millis(10), Micros::max);
    let chart = Chart {
        x: Scale::linear((Micros::ZERO, Micros::from_secs(1)), (52.0, bounds.width - 120.0)),
        y: Scale::linear((Micros::ZERO, highest), (bounds.height - 42.0, 28.0)),
    };

    let series = curves.iter().zip(COLORS).map(|(curve, color)| Series {
        name: curve.policy_name.clone(),
        color,
        points: curve.points().collect(),
        band: Vec::new(),
    });

    let mut parts = vec![
        chart.y_axis().ticks(36.0, format_time).title("mean latency").render(),
        chart.x_axis().ticks(70.0, format_time).title("load report interval").render(),
        path("pool-selected", chart.line([(selected, Micros::ZERO), (selected, highest)])),
    ];
    parts.extend(chart.series(&series.collect::<Vec<_>>()));
    parts
}

/// Returns the chart's text equivalent.
fn describe(curves: &[Curve]) -> String {
    let latency = |mean: Option<Micros>| mean.map_or_else(|| "none".to_owned(), format::duration);
    let ends = curves.iter().map(|curve| {
        let [live, .., stale] = curve.means;
        let name = &curve.policy_name;
        format!("{name}, {} vs. {}", latency(live), latency(stale))
    });
    format!(
        "Mean latency with live load data vs. one report per second: {}.",
        ends.collect::<Vec<_>>().join("; ")
    )
}
