//! The mean time to an answer by how far the reports are apart: a line for each hall, and one for choosing
//! at random, which needs no reports.

use leptos::prelude::*;

use super::{Run, label, path, short_name};
use crate::load_balancer::{Params, Rule, hall, params, script};
use hb_kit::controls::drag_handle::{DragHandle, DragRange, FIGURE_WIDTH};
use hb_kit::draw::scale::{Scale, ratio};
use hb_sim::{MS, Micros};
use hb_theory::time::span;

const TOP: f64 = 26.0;
const BOTTOM: f64 = 216.0;
const LEFT: f64 = 50.0;
const RIGHT: f64 = 272.0;
/// The time between reports on the right, in microseconds.
const MOST: i64 = 1_000 * MS;
/// Where the run is played to be compared, in milliseconds between reports.
const COMPARED: [u64; 8] = [0, 100, 200, 300, 400, 500, 750, 1_000];
/// The names of two lines are at least so far apart.
const APART: f64 = 14.0;

/// The same requests with reports of every age.
#[derive(Clone, Debug, PartialEq)]
struct Sweep {
    /// The rules of the halls and then random choice, each with its means at [`COMPARED`].
    lines: Vec<(Rule, [Micros; COMPARED.len()])>,
    /// The time at the top, in microseconds.
    longest: i64,
}

impl Sweep {
    fn of(params: &Params, seed: u64) -> Self {
        let arrivals = hall::arrivals(params, seed);
        let mean = |rule, millis| {
            let params = Params {
                reports: Micros::from_millis(millis),
                ..params.clone()
            };
            script::mean(&params, &hall::serve(&params, rule, &arrivals, seed)).unwrap_or_default()
        };
        let blind = Some(Rule::Random).filter(|rule| !params.rules.contains(rule));
        let lines = params
            .rules
            .into_iter()
            .chain(blind)
            .map(|rule| match rule {
                Rule::Fewest | Rule::Two => (rule, COMPARED.map(|millis| mean(rule, millis))),
                Rule::Turns | Rule::Random | Rule::Queue => (rule, [mean(rule, 0); COMPARED.len()]),
            });
        let lines: Vec<_> = lines.collect();
        let longest = lines
            .iter()
            .flat_map(|(_, means)| *means)
            .max()
            .unwrap_or_default();
        Self {
            lines,
            longest: (longest.signed() * 11 / 10).max(10 * MS),
        }
    }

    fn y(&self, time: Micros) -> f64 {
        BOTTOM - (BOTTOM - TOP) * ratio(time.signed().min(self.longest), self.longest)
    }

    /// Where the name of each line stands: at its end, or above the name of a lower one.
    fn names(&self) -> Vec<f64> {
        let ends: Vec<Micros> = self.lines.iter().map(|(_, [.., last])| *last).collect();
        let mut names = vec![f64::NAN; ends.len()];
        let mut below = BOTTOM + APART;
        while let Some(lowest) = (0..ends.len())
            .filter(|line| names[*line].is_nan())
            .min_by_key(|line| ends[*line])
        {
            below = (self.y(ends[lowest]) + 4.0).min(below - APART);
            names[lowest] = below;
        }
        names
    }

    fn draw(&self) -> Vec<AnyView> {
        const CLASSES: [&str; 3] = [
            "load-balancer-upper",
            "load-balancer-lower",
            "load-balancer-blind",
        ];
        let mut parts = vec![
            label(
                "tick-label",
                (0.0, 12.0),
                "start",
                "mean latency".to_owned(),
            ),
            label(
                "tick-label",
                (x(MOST / 2), BOTTOM + 36.0),
                "middle",
                "load report interval".to_owned(),
            ),
            path("axis", format!("M{LEFT} {BOTTOM}H{RIGHT}")),
        ];
        for time in Scale::linear((0, self.longest), (0.0, 5.0))
            .ticks(1.0)
            .into_iter()
            .skip(1)
        {
            let y = self.y(Micros::from_signed(time));
            parts.push(path("grid", format!("M{LEFT} {y:.1}H{RIGHT}")));
            parts.push(label(
                "tick-label",
                (LEFT - 8.0, y + 4.0),
                "end",
                span(time),
            ));
        }
        for (age, words) in [(0, "live"), (MOST / 2, "0.5 s"), (MOST, "1 s")] {
            parts.push(label(
                "tick-label",
                (x(age), BOTTOM + 21.0),
                "middle",
                words.to_owned(),
            ));
        }
        for (((rule, means), class), name) in self.lines.iter().zip(CLASSES).zip(self.names()) {
            let points = COMPARED.iter().zip(means).map(|(millis, mean)| {
                let begins = if *millis == 0 { 'M' } else { 'L' };
                format!(
                    "{begins}{:.1} {:.1}",
                    x(millis.cast_signed() * MS),
                    self.y(*mean)
                )
            });
            parts.push(path(class, points.collect()));
            parts.push(label(
                class,
                (RIGHT + 9.0, name),
                "start",
                short_name(*rule).to_owned(),
            ));
        }
        parts
    }

    /// The picture for those who cannot see it.
    fn in_words(&self) -> String {
        let lines = self.lines.iter().map(|(rule, [fresh, .., old])| {
            format!("{}, {} vs. {}", rule.name(), fresh.rounded(), old.rounded())
        });
        format!(
            "Mean latency with live load data vs. one load report per second: {}.",
            lines.collect::<Vec<_>>().join("; ")
        )
    }
}

fn x(age: i64) -> f64 {
    LEFT + (RIGHT - LEFT) * ratio(age, MOST)
}

/// The figure.
#[component]
pub fn Curve(
    /// The run on the page.
    player: Run,
) -> impl IntoView {
    let playback = player.playback;
    // All but the reports, so that pulling them makes one run and not seventeen.
    let others = Memo::new(move |_| {
        let plan = playback.spec();
        (
            Params {
                reports: Micros::ZERO,
                ..Params::of(&plan.config)
            },
            plan.seed,
        )
    });
    let sweep = Memo::new(move |_| others.with(|(params, seed)| Sweep::of(params, *seed)));
    let place = move || (x(playback.value(params::REPORTS).signed()), BOTTOM);
    let marks = move || {
        let (x, _) = place();
        let tallies = player.history.with(|history| history.last().tallies());
        let dots = tallies.iter().filter_map(|tally| tally.mean()).map(|mean| {
            let y = sweep.with(|sweep| sweep.y(mean));
            format!("M{:.1} {y:.1}a4 4 0 1 0 8 0a4 4 0 1 0-8 0", x - 4.0)
        });
        vec![
            path("load-balancer-here", format!("M{x:.1} {TOP}V{BOTTOM}")),
            path("load-balancer-dots", dots.collect()),
        ]
    };
    let rail = DragRange {
        range: (0, MOST),
        step: 50 * MS,
        stride: (RIGHT - LEFT) / ratio(MOST, 50 * MS),
    };
    view! {
        <figure class="panel">
            <svg translate="no" class="drawing load-balancer" role="group" aria-label=move || sweep.with(Sweep::in_words) viewBox=format!("0 0 {FIGURE_WIDTH} {}", BOTTOM + 42.0)>
                {move || sweep.with(Sweep::draw)}
                {marks}
                <DragHandle playback parameter=params::REPORTS label="Load report interval" drag_range=Signal::stored(rail) at=Signal::derive(place)>
                    <g class="load-balancer-grip">
                        <circle class="handle-mark" r="9" />
                        <path d="M-2 -4L-5 0L-2 4M2 -4L5 0L2 4" />
                    </g>
                </DragHandle>
            </svg>
        </figure>
    }
}
