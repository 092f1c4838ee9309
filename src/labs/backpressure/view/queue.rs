//! The queue: who waits at the reader's moment as a row before the workers, and below it how many waited
//! over the whole run.

use std::sync::Arc;

use leptos::prelude::*;

use super::Run;
use crate::backpressure::{Backpressure, Fate, Request};
use hb_kit::controls::drag_handle::FIGURE_WIDTH;
use hb_kit::draw::axis::{WIDE_SPACING, time_axis};
use hb_kit::draw::overlay::view_box;
use hb_kit::draw::playhead::RevealedDrawing;
use hb_kit::draw::scale::{Scale, TimeScale, ratio};
use hb_kit::draw::shape::svg;
use hb_kit::reactive::shared::Shared;
use hb_sim::Micros;
use hb_sim::prose::format_thousands;

const TOP: f64 = 84.0;
const BOTTOM: f64 = 196.0;
const SIZE: (f64, f64) = (FIGURE_WIDTH, BOTTOM + 26.0);
const LEFT: f64 = 16.0;
const RIGHT: f64 = 342.0;
/// So many columns has the chart.
const COLUMNS: u64 = 172;
/// The chart is at least so many requests high.
const LEAST: u64 = 10;
/// So many requests of the queue are drawn one by one.
const DRAWN: u32 = 20;

/// All that is drawn of a run.
#[derive(Debug)]
struct Chart {
    requests: Arc<[Request]>,
    /// How many waited, and how many were refused, by columns.
    columns: Vec<(u64, u64)>,
    axis: TimeScale,
    /// The most that ever waited.
    most: u64,
}

/// The queue at a moment.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
struct Now {
    waiting: u64,
    /// How long the one has waited who came first.
    longest: Micros,
}

impl Chart {
    fn of(world: &Backpressure) -> Self {
        let (requests, length) = (Arc::clone(world.requests()), world.params().length);
        let columns = columns(&requests, length);
        let most = columns.iter().map(|(waiting, _)| *waiting).max();
        Self {
            requests,
            most: most.unwrap_or_default(),
            columns,
            axis: Scale::linear((Micros::ZERO, length), (LEFT, RIGHT)),
        }
    }

    fn now(&self, at: Micros) -> Now {
        let came = self
            .requests
            .partition_point(|request| request.arrival <= at);
        let mut waiting = self
            .requests
            .iter()
            .take(came)
            .filter(|one| one.is_waiting(at));
        let first = waiting.next();
        Now {
            waiting: u64::from(first.is_some()) + waiting.map(|_| 1).sum::<u64>(),
            longest: first.map_or(Micros::ZERO, |first| at.minus(first.arrival)),
        }
    }

    /// Where a column begins.
    fn x(&self, place: usize) -> f64 {
        let all = i64::try_from(self.columns.len()).unwrap_or(i64::MAX);
        LEFT + (RIGHT - LEFT) * ratio(i64::try_from(place).unwrap_or_default(), all)
    }

    /// How many waited, as an area.
    fn area(&self) -> String {
        let top = self.most.max(LEAST).cast_signed();
        let mut path = format!("M{LEFT} {BOTTOM}");
        for (place, (waiting, _)) in self.columns.iter().enumerate() {
            let share = ratio(waiting.cast_signed(), top);
            let y = BOTTOM - (BOTTOM - TOP) * share;
            path.push_str(&format!("V{y:.1}H{:.1}", self.x(place + 1)));
        }
        path + &format!("V{BOTTOM}z")
    }

    /// When somebody was refused: a mark above the area.
    fn refusals(&self) -> String {
        let columns = self.columns.iter().enumerate();
        let refused = columns.filter(|(_, (_, refused))| *refused > 0);
        refused
            .map(|(place, _)| format!("M{:.1} {}v5", self.x(place) + 1.0, TOP - 9.0))
            .collect()
    }

    /// The picture for those who cannot see it.
    fn in_words(&self, now: Now) -> String {
        let refused: u64 = self.columns.iter().map(|(_, refused)| refused).sum();
        format!(
            "{} Over the whole run, the queue peaked at {}, with {} rejected.",
            said(now),
            format_thousands(self.most),
            format_thousands(refused)
        )
    }
}

/// How many waited at the most, and how many were refused, in each column.
fn columns(requests: &[Request], length: Micros) -> Vec<(u64, u64)> {
    #[derive(Default)]
    struct Column {
        came: u64,
        left: u64,
        refused: u64,
        /// The longest queue that one of those who came has seen.
        most: usize,
    }
    let width = length.0 / COLUMNS + 1;
    let place = |at: Micros| usize::try_from(at.0.saturating_sub(1) / width).unwrap_or(usize::MAX);
    let mut all: Vec<Column> = (0..COLUMNS).map(|_| Column::default()).collect();
    for one in requests {
        if let Some(column) = all.get_mut(place(one.arrival)) {
            column.came += 1;
            column.most = column.most.max(one.queue);
        }
        if let Some(column) = all.get_mut(place(one.left())) {
            column.left += 1;
            column.refused += u64::from(matches!(one.fate, Fate::Refused(_)));
        }
    }
    let mut waiting = 0;
    let counts = |column: &Column| {
        let most = (column.most as u64).max(waiting);
        waiting = waiting + column.came - column.left;
        (most, column.refused)
    };
    all.iter().map(counts).collect()
}

/// Who waits now, in a sentence.
fn said(now: Now) -> String {
    match now.waiting {
        0 => "The queue is empty.".to_owned(),
        1 => format!("1 request queued for {}.", now.longest.rounded()),
        count => format!(
            "{} queued, the oldest for {}.",
            format_thousands(count),
            now.longest.rounded()
        ),
    }
}

/// The figure.
#[component]
pub fn Queue(
    /// The run on the page.
    player: Run,
) -> impl IntoView {
    let playback = player.playback;
    let chart = Memo::new(move |_| {
        player
            .history
            .with(|history| Shared::new(Chart::of(history.last())))
    });
    let now = Memo::new(move |_| chart.with(|chart| chart.now(playback.at())));
    let x = move |at| chart.with(|chart| chart.axis.map(at));
    let past = view! {
        <g class="busy">
            <path class="busy-area" d=move || chart.with(|chart| chart.area()) />
            <path class="busy-refused" d=move || chart.with(|chart| chart.refusals()) />
        </g>
    };
    view! {
        <figure class="panel">
            <RevealedDrawing playback size=SIZE x past=past.into_any()>
                <svg translate="no" class="busy" role="img" aria-label=move || chart.with(|chart| chart.in_words(now.get())) viewBox=view_box(SIZE.into())>
                    <text class="busy-value" x=LEFT y="16">{move || said(now.get())}</text>
                    {move || row(now.get())}
                    <text class="tick-label" x=LEFT y=TOP + 12.0>
                        {move || chart.with(|chart| format!("peak: {} queued", format_thousands(chart.most)))}
                    </text>
                    {move || chart.with(|chart| time_axis(&chart.axis, BOTTOM, WIDE_SPACING))}
                </svg>
            </RevealedDrawing>
            <figcaption>
                "Top: the worker and the requests queued right now. Bottom: queue length over time, with red marks where requests were rejected."
            </figcaption>
        </figure>
    }
}

/// The requests that wait, one by one as far as there is room.
fn row(now: Now) -> impl IntoView {
    let count = u32::try_from(now.waiting).unwrap_or(u32::MAX);
    let dots = (0..count.min(DRAWN)).map(|place| {
        svg! { <circle class="busy-waits" cx={LEFT + 36.0 + 14.0 * f64::from(place)} cy="40" r="5" /> }
    });
    let more = count.checked_sub(DRAWN).filter(|more| *more > 0);
    svg! {
        <rect class="busy-worker" x=LEFT y="29" width="22" height="22" rx="3" />
        {dots.collect_view()}
        {more.map(|_| svg! { <text x=RIGHT y="45" text-anchor="end">"…"</text> })}
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::backpressure::LAB;
    use crate::backpressure::params;
    use hb_sim::{History, Run};

    #[test]
    fn the_queue_is_as_long_as_the_requests_that_wait() {
        let run = Run::scenario(&LAB, "overload").unwrap();
        let history = History::<Backpressure>::simulate(&run);
        let chart = Chart::of(history.last());
        let now = chart.now(history.last().params().length);
        assert_eq!(now.waiting, history.last().tally().waiting);
        let (last, _) = chart.columns.last().unwrap();
        assert!(last.abs_diff(now.waiting) < 100, "{last}, {now:?}");
    }

    #[test]
    fn a_column_is_as_high_as_the_most_that_waited_in_it() {
        let run = Run::new(&LAB)
            .with(params::LOAD, 110)
            .with(params::LENGTH, Micros::from_secs(60));
        let history = History::<Backpressure>::simulate(&run);
        let (requests, length) = (history.last().requests(), history.last().params().length);
        let waiting = |at| requests.iter().filter(|one| one.is_waiting(at)).count() as u64;
        let width = length.0 / COLUMNS + 1;
        for (place, (most, _)) in (0..).zip(columns(requests, length)).step_by(20) {
            let (from, to) = (Micros(width * place), Micros(width * (place + 1)));
            let came = requests.iter().map(|one| one.arrival);
            let moments = came.filter(|at| (from..=to).contains(at)).chain([from]);
            assert_eq!(Some(most), moments.map(waiting).max(), "column {place}");
        }
    }

    #[test]
    fn a_full_queue_has_its_refusals_marked() {
        let run = Run::scenario(&LAB, "bounded").unwrap();
        let history = History::<Backpressure>::simulate(&run);
        let chart = Chart::of(history.last());
        assert!(chart.most == 50 && !chart.refusals().is_empty());
        let words = chart.in_words(chart.now(Micros::from_secs(60)));
        assert!(
            words.contains("Over the whole run, the queue peaked at"),
            "{words}"
        );
    }
}
