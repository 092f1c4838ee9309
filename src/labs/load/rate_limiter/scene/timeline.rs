//! Every request so far on a time axis, with a bracket over the busiest second.

use std::collections::BTreeMap;

use hb_diagram::scene::{Align, Label, Mark, Point, Rect, Scene, Tone};
use hb_service_views::scene::{crosses, crowd};
use hb_sim::Micros;

use super::state::{self, State};
use super::wording;
use crate::rate_limiter::params::Algorithm;
use crate::rate_limiter::world::WINDOW;

/// The periods that a column of requests can stand for. Each divides a window evenly.
const COLUMN_PERIODS: [Micros; 2] = [Micros::from_millis(50), Micros::from_millis(100)];

/// The scales of the timeline, which are fixed for a run.
#[derive(Clone, Copy)]
struct Plot {
    bounds: Rect,
    duration: Micros,
    /// The time that one column stands for.
    period: Micros,
    /// The room for one request.
    pitch: f64,
}

impl Plot {
    /// Chooses the columns that let the requests be largest, and trims the plot to the tallest.
    fn new(bounds: Rect, state: &State<'_>) -> Self {
        let recording = state.snapshot.recording;
        let duration = recording.setup.workload.duration;
        let [fine, coarse] = COLUMN_PERIODS.map(|period| {
            let mut heights = BTreeMap::<u64, u32>::new();
            for request in state::requests(recording) {
                *heights.entry(request.left.0 / period.0).or_default() += 1;
            }
            let tallest = heights.into_values().max().unwrap_or(1);
            let width = bounds.width() * period.progress(Micros::ZERO, duration);
            let pitch = width.min(bounds.height() / f64::from(tallest));
            let top = bounds.bottom - pitch * f64::from(tallest);
            Self { bounds: Rect { top, ..bounds }, duration, period, pitch }
        });
        if fine.pitch > coarse.pitch { fine } else { coarse }
    }

    fn x(self, time: Micros) -> f64 {
        self.bounds.left + self.bounds.width() * time.progress(Micros::ZERO, self.duration)
    }

    /// Returns the start of the column that contains `time`.
    fn column(self, time: Micros) -> Micros {
        Micros(time.0 - time.0 % self.period.0)
    }
}

/// Adds the timeline, in `bounds`.
pub(super) fn draw(scene: &mut Scene, bounds: Rect, state: &State<'_>) {
    let plot = Plot::new(bounds, state);
    axis(scene, plot, state);
    requests(scene, plot, state);
    peak(scene, plot, state);
}

/// Adds the axis, which is thicker up to the present, and the boundaries of the windows if the algorithm has any.
fn axis(scene: &mut Scene, plot: Plot, state: &State<'_>) {
    let Rect { left, top, right, bottom } = plot.bounds;
    let baseline = [Point::new(left, bottom), Point::new(right, bottom)];
    scene.add("timeline/axis", Mark::lines([baseline], Tone::Gray).width(1.0));
    let past =
        [Point::new(left, bottom + 1.0), Point::new(plot.x(state.snapshot.at), bottom + 1.0)];
    scene.add("timeline/past", Mark::lines([past], Tone::Gray).width(3.0));

    let has_windows = matches!(state.algorithm, Algorithm::FixedWindow | Algorithm::SlidingCounter);
    for second in 0..=plot.duration.0 / WINDOW.0 {
        let foot = Point::new(plot.x(Micros::from_secs(second)), bottom);
        let is_boundary = has_windows && second > 0;
        let tick = if is_boundary {
            Mark::lines([[Point::new(foot.x, top), foot.offset(0.0, 4.0)]], super::LIMITER)
        } else {
            Mark::lines([[foot, foot.offset(0.0, 4.0)]], Tone::Gray).width(1.0)
        };
        scene.add(format!("timeline/tick/{second}"), tick);

        let anchor = foot.offset(0.0, 12.0);
        let reset = Label::new(format!("{second} s: reset"), anchor, super::LIMITER);
        let reset = (is_boundary && state.algorithm == Algorithm::FixedWindow).then_some(reset);
        let plain = Label::note(format!("{second} s"), anchor);
        scene.add_first_that_fits(format!("timeline/{second}"), reset.into_iter().chain([plain]));
    }
}

/// Stacks the requests in columns: a dot for each that got through, then a cross for each rejected.
fn requests(scene: &mut Scene, plot: Plot, state: &State<'_>) {
    let mut heights = BTreeMap::<Micros, f64>::new();
    let mut stack = |time| {
        let start = plot.column(time);
        let height = heights.entry(start).or_default();
        *height += plot.pitch;
        let x = plot.x(start).midpoint(plot.x(start.plus(plot.period)));
        Point::new(x, plot.bounds.bottom - *height + plot.pitch / 2.0)
    };

    let radius = 0.43 * plot.pitch;
    scene.add("timeline/allowed", crowd(state.departures().map(&mut stack), radius, Tone::Green));

    let rejected = state.requests.iter().filter(|request| !request.is_allowed);
    let centers = rejected.map(|request| stack(request.arrived));
    scene.add("timeline/rejected", crosses(centers, radius, Tone::Red));
}

/// Adds a bracket over the most requests that have got through within a second.
fn peak(scene: &mut Scene, plot: Plot, state: &State<'_>) {
    let label_y = plot.bounds.top - 18.0;
    let Some(last) = state.peak_departures().max() else {
        let title = Label::note("Requests over time", Point::new(plot.bounds.left, label_y + 6.0));
        return scene.add("timeline/peak", title.align(Align::Start));
    };

    let left = plot.x(plot.column(state.peak.start));
    let right = plot.x(plot.column(last).plus(plot.period));
    let (mark, tone) = wording::verdict(state);
    let bracket = format!("M{left:.1} {:.1}v-5H{right:.1}v5", plot.bounds.top - 2.0);
    scene.add("timeline/bracket", Mark::path(bracket, tone));

    let length = wording::seconds(last.minus(state.peak.start).next());
    let text = format!("{mark}{} allowed in {length}", state.peak.requests);
    let label = |x, align| Label::new(&text, Point::new(x, label_y), tone).align(align);
    let places = [(left.midpoint(right), Align::Middle), (left, Align::Start), (right, Align::End)];
    scene.add_first_that_fits("timeline/peak", places.map(|(x, align)| label(x, align)));
}
