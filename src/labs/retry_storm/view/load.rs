//! The load over time: what is meant, what arrives with all retries, what the service can do, and what is
//! answered in time. The end of the trouble is pulled in the picture.

use leptos::prelude::*;

use super::Run;
use crate::retry_storm::params::{self, STEP, TENTH, TROUBLE};
use crate::retry_storm::{Params, Tally};
use hb_kit::controls::drag_handle::{DragHandle, DragRange, FIGURE_WIDTH};
use hb_kit::draw::axis::{WIDE_SPACING, time_axis};
use hb_kit::draw::drawing::push_command;
use hb_kit::draw::overlay::view_box;
use hb_kit::draw::playhead::RevealedDrawing;
use hb_kit::draw::scale::{Scale, TimeScale, ratio};
use hb_kit::draw::shape::svg;
use hb_kit::player::playback::Playback;
use hb_kit::reactive::shared::Shared;
use hb_sim::Micros;
use hb_sim::prose::format_thousands;

const TOP: f64 = 30.0;
const BOTTOM: f64 = 190.0;
const SIZE: (f64, f64) = (FIGURE_WIDTH, BOTTOM + 26.0);
const LEFT: f64 = 12.0;
const RIGHT: f64 = 252.0;
/// From the name of one line to the next, at the least.
const LINE: f64 = 16.0;
/// A tenth of a second, in microseconds.
const POINT: i64 = (TENTH * STEP.0).cast_signed();

/// All that is drawn of a run.
#[derive(Debug)]
struct Chart {
    params: Params,
    tenths: Vec<Tally>,
    axis: TimeScale,
    /// The value at the top.
    most: u64,
}

/// One line of the chart, in requests a second.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
enum Line {
    Arrive,
    Possible,
    Meant,
    InTime,
}

/// The order in which they are drawn: what arrives lies over all others.
const LINES: [Line; 4] = [Line::InTime, Line::Meant, Line::Possible, Line::Arrive];

impl Line {
    /// Its name at its end, behind the number.
    fn name(self) -> &'static str {
        match self {
            Self::Arrive => "total",
            Self::Possible => "capacity",
            Self::Meant => "new",
            Self::InTime => "goodput",
        }
    }

    fn class(self) -> &'static str {
        match self {
            Self::Arrive => "load-arrive",
            Self::Possible => "load-possible",
            Self::Meant => "load-meant",
            Self::InTime => "load-in-time",
        }
    }
}

impl Chart {
    fn of(params: &Params, tenths: &[Tally]) -> Self {
        let mut chart = Self {
            params: params.clone(),
            tenths: tenths.to_vec(),
            axis: Scale::linear(
                (Micros::ZERO, Micros(params.length * STEP.0)),
                (LEFT, RIGHT),
            ),
            most: 1,
        };
        let places = 0..tenths.len();
        let values = places.flat_map(|place| LINES.map(|line| chart.value(line, place)));
        chart.most = values.max().unwrap_or_default().max(1);
        chart
    }

    /// What a line says of a tenth of a second, by its place from 0.
    fn value(&self, line: Line, place: usize) -> u64 {
        let tenth = self.tenths.get(place).copied().unwrap_or_default();
        let step = u64::try_from(place).unwrap_or_default() * TENTH;
        match line {
            Line::Arrive => tenth.arrived * 10,
            Line::Meant => tenth.meant * 10,
            Line::InTime => tenth.in_time * 10,
            Line::Possible if self.params.is_trouble(step) => 0,
            Line::Possible => self.params.can,
        }
    }

    fn y(&self, value: u64) -> f64 {
        let share = ratio(value.cast_signed(), self.most.cast_signed());
        BOTTOM - (BOTTOM - TOP) * share
    }

    /// A line in steps, one for each tenth of a second.
    fn path(&self, line: Line) -> String {
        let mut path = String::new();
        for place in 0..self.tenths.len() {
            let from = POINT * i64::try_from(place).unwrap_or_default();
            let x = |at| self.axis.map(Micros::from_signed(at));
            let (left, right) = (x(from), x(from + POINT));
            let y = self.y(self.value(line, place));
            let begins = if place == 0 { 'M' } else { 'L' };
            push_command(&mut path, begins, &[left, y]);
            push_command(&mut path, 'H', &[right]);
        }
        if line == Line::InTime && !path.is_empty() {
            path.push_str(&format!("V{BOTTOM}H{LEFT}z"));
        }
        path
    }

    /// The chart for those who cannot see it.
    fn in_words(&self) -> String {
        let seconds = self.tenths.chunks(10).map(|tenths| {
            let all = tenths.iter().copied();
            all.fold(Tally::default(), Tally::and)
        });
        let listed = |value: fn(&Tally) -> u64| {
            let values = seconds
                .clone()
                .map(|second| format_thousands(value(&second)));
            values.collect::<Vec<_>>().join(", ")
        };
        format!(
            "Requests per second. Capacity is {}, and the fault lasts from 1 s to {}. New: {}. Total: {}. Goodput: {}.",
            format_thousands(self.params.can),
            Micros(self.params.over() * STEP.0),
            listed(|second| second.meant),
            listed(|second| second.arrived),
            listed(|second| second.in_time),
        )
    }
}

/// The figure.
#[component]
pub fn Load(
    /// The run on the page.
    player: Run,
) -> impl IntoView {
    let playback = player.playback;
    let chart = Memo::new(move |_| {
        player.history.with(|history| {
            let world = history.last();
            Shared::new(Chart::of(world.params(), world.tenths()))
        })
    });
    // The tenth of a second that the reader looks at: the numbers beside the lines are its own.
    let place = Memo::new(move |_| {
        let passed = playback.at().signed() / POINT;
        let last = chart.with(|chart| chart.tenths.len()).saturating_sub(1);
        usize::try_from(passed - 1).unwrap_or_default().min(last)
    });
    let x = move |at| chart.with(|chart| chart.axis.map(at));
    let past = svg! { <g class="load">{move || chart.with(|chart| lines(chart))}</g> };
    view! {
        <figure class="panel">
            <RevealedDrawing playback size=SIZE x past=past.into_any()>
                <svg translate="no" class="load" role="group" aria-label=move || chart.with(|chart| chart.in_words()) viewBox=view_box(SIZE.into())>
                    {move || chart.with(|chart| time_axis(&chart.axis, BOTTOM, WIDE_SPACING))}
                    <text class="tick-label" x=RIGHT - 12.0 y=TOP + 14.0 text-anchor="end">
                        {move || chart.with(|chart| format!("up to {} per second", format_thousands(chart.most)))}
                    </text>
                    {move || chart.with(|chart| names(chart, place.get()))}
                    <Trouble playback chart />
                </svg>
            </RevealedDrawing>
        </figure>
    }
}

fn lines(chart: &Chart) -> impl IntoView + use<> {
    let line = |line: Line| svg! { <path class={line.class()} d={chart.path(line)} /> };
    LINES.map(line).collect_view()
}

/// What each line says at a moment, at its height.
fn names(chart: &Chart, place: usize) -> impl IntoView + use<> {
    let values = LINES.map(|line| chart.value(line, place));
    let ends = values.map(|value| chart.y(value));
    let names = LINES.into_iter().zip(values).zip(apart(ends));
    names
        .map(|((line, value), y)| {
            svg! {
                <text class={format!("load-name {}-name", line.class())} x={RIGHT + 6.0} y={format!("{:.1}", y + 4.0)}>
                    <tspan class="load-value">{format_thousands(value)}</tspan>
                    " "
                    {line.name()}
                </text>
            }
        })
        .collect_view()
}

/// Where the names of the lines stand: at their ends, as far as no name stands on another.
fn apart(ends: [f64; 4]) -> [f64; 4] {
    let mut order = [0, 1, 2, 3].map(|place| (place, ends.get(place).copied().unwrap_or(BOTTOM)));
    order.sort_by(|(_, a), (_, b)| a.total_cmp(b));
    let mut free = f64::NEG_INFINITY;
    for (_, y) in &mut order {
        *y = y.max(free);
        free = *y + LINE;
    }
    let mut free = BOTTOM;
    for (_, y) in order.iter_mut().rev() {
        *y = y.min(free);
        free = *y - LINE;
    }
    order.sort_by_key(|(place, _)| *place);
    order.map(|(_, y)| y)
}

/// The stretch in which the service is in trouble, and what pulls its end.
#[component]
fn Trouble(playback: Playback, chart: Memo<Shared<Chart>>) -> impl IntoView {
    let ends = Memo::new(move |_| {
        chart.with(|chart| {
            let x = |step: u64| chart.axis.map(Micros(step * STEP.0)).min(RIGHT);
            (x(TROUBLE), x(chart.params.over()))
        })
    });
    let rail = Signal::derive(move || {
        chart.with(|chart| DragRange {
            range: (0, 10_000_000),
            step: POINT,
            stride: chart.axis.map(Micros::from_signed(POINT)) - LEFT,
        })
    });
    let at = Signal::derive(move || (ends.get().1, TOP - 12.0));
    let band = move || {
        let (from, to) = ends.get();
        format!("M{from:.1} {}H{to:.1}V{BOTTOM}H{from:.1}z", TOP - 12.0)
    };
    let words = move || {
        let length = chart.with(|chart| Micros(chart.params.trouble * STEP.0));
        match length {
            Micros::ZERO => "no fault".to_owned(),
            length => format!("{length} fault"),
        }
    };
    // Where there is no room behind the grip, the words stand before it.
    let is_right = move || ends.get().1 > FIGURE_WIDTH / 2.0;
    view! {
        <path class="load-trouble" d=band />
        <text
            class="load-trouble-name"
            x=move || format!("{:.1}", ends.get().1 + if is_right() { -14.0 } else { 14.0 })
            y=TOP - 8.0
            text-anchor=move || if is_right() { "end" } else { "start" }
        >
            {words}
        </text>
        <DragHandle playback parameter=params::FAULT_DURATION label="Fault duration" drag_range=rail at>
            <g class="load-grip">
                <circle class="handle-mark" r="9" />
                <path d="M-2 -4L-5 0L-2 4M2 -4L5 0L2 4" />
            </g>
        </DragHandle>
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::retry_storm::{LAB, RetryStorm};
    use hb_sim::{History, Run};

    fn chart() -> Chart {
        let history = History::<RetryStorm>::simulate(&Run::new(&LAB));
        Chart::of(history.last().params(), history.last().tenths())
    }

    #[test]
    fn the_highest_line_reaches_the_top_and_nothing_stands_above_it() {
        let chart = chart();
        assert!((chart.y(chart.most) - TOP).abs() < 1e-9);
        assert_eq!(chart.value(Line::Possible, 0), 1_000);
        assert_eq!(chart.value(Line::Possible, 15), 0);
        assert_eq!(chart.value(Line::Arrive, 99), 2_100);
    }

    #[test]
    fn names_stand_at_their_lines_as_far_as_there_is_room() {
        let (top, low) = (TOP, BOTTOM - 2.0);
        let names = apart([low, top, BOTTOM, BOTTOM]);
        let expected = [BOTTOM - 2.0 * LINE, top, BOTTOM - LINE, BOTTOM];
        let mut pairs = names.iter().zip(expected);
        assert!(
            pairs.all(|(name, at)| (name - at).abs() < 1e-9),
            "{names:?}"
        );
    }

    #[test]
    fn the_chart_is_told_second_by_second() {
        let words = chart().in_words();
        assert!(words.contains("fault lasts from 1 s to 2 s"), "{words}");
        assert!(words.contains("Total: 700, 1,050, 2,100"), "{words}");
        assert!(words.contains("Goodput: 700, 0, 0"), "{words}");
    }
}
