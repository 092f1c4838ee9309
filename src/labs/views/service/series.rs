//! Time series of a service's recordings, apart from how they're drawn.

use std::ops::Range;

use hb_service_lab::{Recording, format};
use hb_service_sim::{Change, Event, FaultKind};
use hb_sim::Micros;

/// What a chart's values measure.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Unit {
    /// Events per second.
    Rate,
    /// Milliseconds.
    Millis,
    /// A number of things.
    Count,
    /// A fraction from 0 to 1.
    Percent,
}

impl Unit {
    /// Formats a value with its unit.
    #[expect(clippy::cast_possible_truncation, reason = "fractions of a microsecond aren't shown")]
    pub fn format(self, value: f64) -> String {
        match self {
            Self::Rate => format!("{}/s", format::number(value)),
            Self::Millis => format::duration(Micros((value * 1e3) as u64)),
            Self::Count => format::number(value),
            Self::Percent => format::percent(value),
        }
    }
}

/// A line's meaning, which sets its color and dash pattern.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Role {
    /// The main measurement.
    Primary,
    /// Context for another line.
    Muted,
    /// Useful work.
    Good,
    /// Failures or waste.
    Bad,
    /// Queued work.
    Waiting,
    /// A capacity or threshold.
    Limit,
    /// One of several designs, by its index.
    Design(usize),
}

/// Returns the value in the interval with this index, or `None` to leave a gap.
pub type Measure = fn(&Recording, usize) -> Option<f64>;

/// One line of a chart.
#[derive(Clone, Copy, Debug)]
pub struct Series {
    label: &'static str,
    role: Role,
    measure: Measure,
}

impl Series {
    /// Creates a series with a short, lowercase label.
    pub const fn new(label: &'static str, role: Role, measure: Measure) -> Self {
        Self { label, role, measure }
    }
}

/// What a chart shows. With several designs, it shows only its first series, once for each.
#[derive(Clone, Copy, Debug)]
pub struct ChartSpec {
    /// Its name.
    pub title: &'static str,
    /// What all of its series measure.
    pub unit: Unit,
    series: &'static [Series],
}

impl ChartSpec {
    /// Creates a chart whose series all have the same unit.
    pub const fn new(title: &'static str, unit: Unit, series: &'static [Series]) -> Self {
        Self { title, unit, series }
    }

    /// Returns the title, which names the series if the lines are named for designs.
    pub fn heading(self, designs: usize) -> String {
        match self.series {
            [first, _, ..] if designs > 1 => format!("{} ({})", self.title, first.label),
            _ => self.title.to_owned(),
        }
    }

    /// Measures its lines over the whole run.
    pub fn lines(self, recordings: &[Recording]) -> Vec<Line> {
        match (recordings, self.series) {
            ([only], all) => all.iter().map(|series| Line::new(series, only)).collect(),
            (all, [first, ..]) => {
                let line = |(index, recording): (usize, &Recording)| Line {
                    label: recording.setup.label.clone(),
                    role: Role::Design(index),
                    ..Line::new(first, recording)
                };
                all.iter().enumerate().map(line).collect()
            }
            _ => Vec::new(),
        }
    }
}

/// One series, measured on one design.
#[derive(Clone, Debug, PartialEq)]
pub struct Line {
    /// The name of its series or its design.
    pub label: String,
    /// What it means.
    pub role: Role,
    /// Each interval's end and value.
    points: Vec<(Micros, Option<f64>)>,
}

impl Line {
    fn new(series: &Series, recording: &Recording) -> Self {
        let value = |index| (series.measure)(recording, index).filter(|value| value.is_finite());
        let intervals = recording.report.intervals.iter().enumerate();
        Self {
            label: series.label.to_owned(),
            role: series.role,
            points: intervals.map(|(index, interval)| (interval.end, value(index))).collect(),
        }
    }

    /// Returns its highest value in the whole run.
    pub fn peak(&self) -> f64 {
        self.points.iter().filter_map(|(_, value)| *value).fold(0.0, f64::max)
    }

    /// Formats the value of the last interval that has ended by `at`.
    pub fn reading(&self, at: Micros, unit: Unit) -> String {
        let latest = self.points.iter().rfind(|(end, _)| *end <= at);
        latest
            .and_then(|(_, value)| *value)
            .map_or_else(|| "none".to_owned(), |value| unit.format(value))
    }

    /// Returns SVG path data for the intervals that have ended by `until`, with a level step for an
    /// isolated value. `place` gives the coordinates of a time and a value.
    pub fn path_data(&self, until: Micros, place: impl Fn(Micros, f64) -> (f64, f64)) -> String {
        let step = |command, (x, y): (f64, f64)| format!("{command}{x:.1} {y:.1}");
        let mut path = String::new();
        let mut start = Micros::ZERO;
        let mut is_after_gap = true;

        for &(end, value) in self.points.iter().take_while(|(end, _)| *end <= until) {
            if let Some(value) = value {
                if is_after_gap {
                    path += &step('M', place(start, value));
                }
                path += &step('L', place(end, value));
            }
            start = end;
            is_after_gap = value.is_none();
        }
        path
    }
}

/// Returns the period that each fault is in effect, up to `until`. A fault that is there from the
/// start is part of the scenario, and would only tint the whole chart.
pub fn fault_periods(recording: &Recording, until: Micros) -> Vec<Range<Micros>> {
    let events = recording.events_until(until);
    let last = until.min(recording.setup.workload.duration);

    let period = |(index, start): (usize, &Event)| {
        let Change::Fault(kind) = start.change else { return None };
        // Deregistering an instance, and then stopping it, is a planned shutdown.
        if recording.active_faults(start.node, start.at).contains(&FaultKind::Drain) {
            return None;
        }

        let recovery = (start.node, Change::Fault(kind.recovery()?));
        let end = events.iter().skip(index).find(|event| (event.node, event.change) == recovery);
        (start.at > Micros::ZERO).then(|| start.at..end.map_or(last, |event| event.at))
    };
    events.iter().enumerate().filter_map(period).collect()
}

/// Returns the time of each cache flush, which has no duration to shade.
pub fn flush_times(recording: &Recording) -> impl Iterator<Item = Micros> {
    let faults = recording.setup.faults.iter();
    faults.filter(|fault| fault.kind == FaultKind::Flush).map(|flush| flush.at)
}

#[cfg(test)]
mod tests {
    use super::*;

    fn line() -> Line {
        let points = vec![(Micros(1), Some(1.0)), (Micros(2), None), (Micros(4), Some(2.0))];
        Line { label: String::new(), role: Role::Primary, points }
    }

    fn place(at: Micros, value: f64) -> (f64, f64) {
        (at.0 as f64, value)
    }

    #[test]
    fn missing_values_leave_a_gap() {
        assert_eq!(line().path_data(Micros::END, place), "M0.0 1.0L1.0 1.0M2.0 2.0L4.0 2.0");
        assert_eq!(line().reading(Micros(3), Unit::Count), "none");
    }

    #[test]
    fn an_unfinished_interval_is_not_drawn() {
        assert_eq!(line().path_data(Micros(3), place), "M0.0 1.0L1.0 1.0");
    }
}
