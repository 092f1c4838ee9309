//! The mean time to an answer over utilisation: the formula as a line, the run as a point that is pulled
//! along it, and behind it what the same run gives where the workers are less busy.

use leptos::prelude::*;

use super::Run;
use crate::backpressure::{Params, Tally, line, params, theory};
use hb_kit::controls::drag_handle::{DragHandle, DragRange, FIGURE_WIDTH};
use hb_kit::draw::scale::ratio;
use hb_kit::draw::shape::svg;
use hb_sim::Micros;

const TOP: f64 = 28.0;
const BOTTOM: f64 = 206.0;
const LEFT: f64 = 46.0;
const RIGHT: f64 = 352.0;
/// The utilisation on the right, in percent.
const MOST: i64 = 120;
/// The time at the top, in microseconds; longer ones stand there as well.
const LONGEST: i64 = 250_000;
/// Where the run is played to be compared, in percent.
const COMPARED: [u64; 10] = [10, 20, 30, 40, 50, 60, 70, 80, 90, 95];

fn x(percent: i64) -> f64 {
    LEFT + (RIGHT - LEFT) * ratio(percent, MOST)
}

fn y(time: Micros) -> f64 {
    BOTTOM - (BOTTOM - TOP) * ratio(time.signed().min(LONGEST), LONGEST)
}

/// What an answer takes by the formula, as a line that ends at the top.
fn formula(params: &Params) -> String {
    let mut path = String::new();
    for percent in 0..100_u32 {
        let Some(mean) = theory::mean(params, percent) else {
            break;
        };
        let height = (BOTTOM - TOP) * mean / ratio(LONGEST, 1);
        let begins = if percent == 0 { 'M' } else { 'L' };
        path.push_str(&format!(
            "{begins}{:.1} {:.1}",
            x(percent.into()),
            (BOTTOM - height).max(TOP)
        ));
        if BOTTOM - height < TOP {
            break;
        }
    }
    path
}

/// What an answer takes in the same run at other loads: the load in percent, and the mean.
fn compared(params: &Params, seed: u64) -> Vec<(u64, Micros)> {
    let means = COMPARED.into_iter().filter_map(|load| {
        let params = Params {
            load,
            ..params.clone()
        };
        let requests = line::requests(&params, seed);
        let tally = Tally::of(&requests, Micros::ZERO, params.length);
        Some((load, tally.mean()?))
    });
    means.collect()
}

/// The picture for those who cannot see it.
fn in_words(load: i64, mean: Option<Micros>, others: &[(u64, Micros)]) -> String {
    let now = match mean {
        Some(mean) => format!("mean latency is {}", mean.rounded()),
        None => "no request has completed yet".to_owned(),
    };
    let others = others
        .iter()
        .map(|(load, mean)| format!("{} at {load}%", mean.rounded()));
    format!(
        "At {load}% load, {now}. The same run at other loads: {}.",
        others.collect::<Vec<_>>().join(", ")
    )
}

/// The figure.
#[component]
pub fn Curve(
    /// The run on the page.
    player: Run,
) -> impl IntoView {
    let playback = player.playback;
    let at = playback.at_on_event();
    let mean = Memo::new(move |_| {
        player
            .history
            .with(|history| history.world_at(at()).tally().mean())
    });
    let load = Memo::new(move |_| playback.value(params::LOAD).cast_signed());
    // All but the load, so that pulling it makes one run and not eleven.
    let others = Memo::new(move |_| {
        let plan = playback.spec();
        let params = Params {
            load: 0,
            ..Params::of(&plan.config)
        };
        (params, plan.seed)
    });
    let trail = Memo::new(move |_| others.with(|(params, seed)| compared(params, *seed)));
    let place = move || (x(load.get()), y(mean.get().unwrap_or_default()));
    let rail = DragRange {
        range: (5, MOST),
        step: 1,
        stride: (RIGHT - LEFT) / ratio(MOST, 1),
    };
    let words = move || match mean.get() {
        Some(mean) => format!("{}%: {}", load.get(), mean.rounded()),
        None => format!("{}%", load.get()),
    };
    let is_right = move || load.get() > 45;
    view! {
        <figure class="panel">
            <svg
                translate="no"
                class="drawing busy"
                role="group"
                aria-label=move || trail.with(|trail| in_words(load.get(), mean.get(), trail))
                viewBox=format!("0 0 {FIGURE_WIDTH} {}", BOTTOM + 40.0)
            >
                {axes()}
                <path class="busy-formula" d=move || others.with(|(params, _)| formula(params)) />
                {move || trail.with(|trail| dots(trail, load.get()))}
                <text
                    class="busy-value"
                    x=move || format!("{:.1}", place().0 + if is_right() { -14.0 } else { 0.0 })
                    y=move || format!("{:.1}", place().1 - if is_right() { 8.0 } else { 16.0 })
                    text-anchor=move || if is_right() { "end" } else { "start" }
                >
                    {words}
                </text>
                <DragHandle playback parameter=params::LOAD label="Load" drag_range=Signal::stored(rail) at=Signal::derive(place)>
                    <g class="busy-grip">
                        <circle class="handle-mark" r="9" />
                        <path d="M-2 -4L-5 0L-2 4M2 -4L5 0L2 4" />
                    </g>
                </DragHandle>
            </svg>
            <figcaption>
                "Mean latency. Line: the formula for an unbounded queue. Dots: this run."
            </figcaption>
        </figure>
    }
}

/// What the run gave on the way to the present load.
fn dots(trail: &[(u64, Micros)], load: i64) -> impl IntoView + use<> {
    let passed = trail.iter().map(|(at, mean)| (at.cast_signed(), *mean));
    let passed = passed.filter(|(at, _)| *at < load);
    passed
        .map(|(at, mean)| svg! { <circle class="busy-dot" cx={x(at)} cy={y(mean)} r="3.5" /> })
        .collect_view()
}

fn axes() -> impl IntoView {
    let times = [50, 100, 150, 200].map(|millis| {
        let height = y(Micros::from_millis(millis));
        svg! {
            <path class="busy-rule" d={format!("M{LEFT} {height:.1}H{RIGHT}")} />
            <text class="tick-label" x={LEFT - 5.0} y={height + 4.0} text-anchor="end">{format!("{millis} ms")}</text>
        }
    });
    let shares = [0, 20, 40, 60, 80, 100].map(|percent| {
        svg! {
            <text class="tick-label" x={x(percent)} y={BOTTOM + 16.0} text-anchor="middle">{format!("{percent}%")}</text>
        }
    });
    let full = x(100);
    svg! {
        <path class="busy-over" d={format!("M{full} {TOP}H{RIGHT}V{BOTTOM}H{full}z")} />
        <text class="tick-label" x={(full + RIGHT) / 2.0} y={BOTTOM - 8.0} text-anchor="middle">"overload"</text>
        {times.collect_view()}
        {shares.collect_view()}
        <path class="axis" d={format!("M{LEFT} {BOTTOM}H{RIGHT}")} />
        <text class="tick-label" x={(LEFT + RIGHT) / 2.0} y={BOTTOM + 33.0} text-anchor="middle">"load"</text>
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::backpressure::LAB;
    use hb_sim::Config;

    #[test]
    fn the_formula_ends_at_the_top_and_the_run_stays_near_it() {
        let params = Params::of(&Config::defaults(LAB.parameters));
        let path = formula(&params);
        assert!(path.starts_with("M46.0 198.9"), "{path}");
        assert!(path.ends_with(&format!(" {TOP:.1}")), "{path}");
        let trail = compared(&params, 1);
        let at_half = trail.iter().find(|(load, _)| *load == 50).unwrap().1;
        assert!((18_000..22_000).contains(&at_half.0), "{at_half}");
        let words = in_words(50, Some(Micros(20_100)), &trail);
        assert!(
            words.starts_with("At 50% load, mean latency is 20.1 ms"),
            "{words}"
        );
    }
}
