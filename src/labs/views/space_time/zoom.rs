//! Picks the period of a run that a diagram shows.

use std::iter;
use std::ops::RangeInclusive;

use hb_diagram::scene::Canvas;
use hb_sim::Micros;

use super::Diagram;

/// The shortest readable window, in one-way trips. It fits a request and its reply.
const MIN_TRIPS: u64 = 4;
/// A new page keeps one part in this many for what came before.
const CONTEXT_DIVISOR: u64 = 3;
/// The last page keeps one part in this many clear, after the last event.
const MARGIN_DIVISOR: u64 = 12;

/// How much of a run is shown at once.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Zoom {
    /// As much as leaves single messages readable.
    Messages,
    /// All of it.
    WholeRun,
    /// One part in this many.
    Times(u64),
}

impl Zoom {
    const LEVELS: [Self; 5] =
        [Self::Messages, Self::WholeRun, Self::Times(4), Self::Times(16), Self::Times(64)];

    fn menu(self) -> impl Iterator<Item = Self> {
        iter::once(self).chain(Self::LEVELS.into_iter().filter(move |level| *level != self))
    }

    /// Returns the items of a menu that starts with this level.
    pub fn menu_labels(self) -> Vec<String> {
        let label = |level| match level {
            Self::Messages => "Single messages".to_owned(),
            Self::WholeRun => "Whole run".to_owned(),
            Self::Times(factor) => format!("{factor}×"),
        };
        self.menu().map(label).collect()
    }

    /// Returns the level at a position in that menu.
    #[must_use]
    pub fn menu_item(self, position: usize) -> Self {
        self.menu().nth(position).unwrap_or(self)
    }

    /// Returns the period to show. It turns like a page when something happens beyond it, so labels
    /// hold still, and a quiet stretch leaves the last messages in view.
    pub(super) fn window(
        self,
        timing: &Timing,
        at: Micros,
        canvas: Canvas,
    ) -> RangeInclusive<Micros> {
        let end = timing.end.0.max(1);
        let times = &timing.changes;
        let last = times.last().map_or(end, |time| time.0);
        let length = match self {
            Self::Messages => {
                // A run that nearly fits on one page is easier to follow whole.
                let whole = last + last / MARGIN_DIVISOR;
                let nearly_whole = whole - whole / CONTEXT_DIVISOR;
                canvas
                    .pick(timing.narrow_length, timing.wide_length)
                    .filter(|length| *length < nearly_whole)
                    .unwrap_or(whole)
            }
            Self::WholeRun => end,
            Self::Times(factor) => end / factor.max(1),
        };
        let length = length.clamp(1, end);

        let mut start = 0;
        for time in times.iter().take_while(|time| **time <= at) {
            if time.0 > start + length {
                start = time.0 - length / CONTEXT_DIVISOR;
            }
        }

        let last_start = (last + length / MARGIN_DIVISOR).min(end).saturating_sub(length);
        let start = start.min(last_start);
        Micros(start)..=Micros(start + length)
    }
}

/// What choosing a window needs to know about the whole run.
pub(super) struct Timing {
    end: Micros,
    changes: Vec<Micros>,
    narrow_length: Option<u64>,
    wide_length: Option<u64>,
}

impl Timing {
    pub(super) fn of(diagram: &Diagram) -> Self {
        Self {
            end: diagram.end,
            changes: times_of_changes(diagram),
            narrow_length: readable_length(diagram, Canvas::Narrow),
            wide_length: readable_length(diagram, Canvas::Wide),
        }
    }
}

/// Returns when a message, a fault, or a labeled event starts or ends, in order.
fn times_of_changes(diagram: &Diagram) -> Vec<Micros> {
    let arrows = diagram.arrows.iter().map(|arrow| [arrow.from.at, arrow.to.at]);
    let outages = diagram.outages.iter().map(|outage| [outage.from, outage.until]);
    let labeled = diagram.events.iter().filter(|event| !event.label.is_empty());
    let events = labeled.map(|event| [event.start.at, event.until]);

    let mut times = Vec::from_iter(arrows.chain(outages).chain(events).flatten());
    times.retain(|time| *time <= diagram.end);
    times.sort_unstable();
    times
}

/// Returns the longest window, in microseconds, in which a typical message has a visible slope and
/// few neighbors. Returns `None` if there are no messages.
fn readable_length(diagram: &Diagram, canvas: Canvas) -> Option<u64> {
    let max_trips = canvas.pick(12, 24);
    let max_messages = canvas.pick(16, 32);

    let trips = diagram.arrows.iter().map(|arrow| arrow.to.at.minus(arrow.from.at));
    let trip = median(trips.collect())?.0;

    let mut sends = Vec::from_iter(diagram.arrows.iter().map(|arrow| arrow.from.at));
    sends.sort_unstable();
    let batches = sends.iter().zip(sends.iter().skip(max_messages));
    let batch = median(batches.map(|(first, last)| last.minus(*first)).collect());

    let uncrowded = batch.unwrap_or(Micros::END).0;
    Some(uncrowded.clamp(trip.saturating_mul(MIN_TRIPS), trip.saturating_mul(max_trips)))
}

fn median(mut durations: Vec<Micros>) -> Option<Micros> {
    durations.sort_unstable();
    durations.get(durations.len() / 2).copied()
}
