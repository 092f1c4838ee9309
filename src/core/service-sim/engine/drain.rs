//! Lets the requests that are in flight at the end of a run finish.

use hb_theory::Micros;

use super::Simulation;
use crate::{Scope, Stats};

/// A run that goes on past its end, without new arrivals.
///
/// Otherwise, an overloaded design looks faster than it is, because its slowest requests are still
/// in flight. The result doesn't depend on how the work is divided into calls.
#[derive(Clone, Debug)]
pub struct Drain {
    simulation: Simulation,
    /// The rest of the budget, or zero once nothing more can happen.
    events_left: u64,
}

impl Simulation {
    /// Runs to the end, and prepares to go on until all requests have finished, or for about
    /// `events` more events.
    pub fn drain(mut self, events: u64) -> Drain {
        self.run();
        self.stop_arrivals_at_end();
        Drain { simulation: self, events_left: events }
    }
}

impl Drain {
    /// Returns whether nothing is left to run.
    pub fn is_finished(&self) -> bool {
        let cx = &self.simulation.cx;
        self.events_left == 0 || cx.jobs.is_empty() || cx.report.halt.is_some()
    }

    /// Runs about this many events. Simultaneous events are never split.
    pub fn advance_by(&mut self, events: u64) {
        let pause_at = self.events_left.saturating_sub(events);
        while self.events_left > pause_at && !self.is_finished() {
            let simulation = &mut self.simulation;
            simulation.apply_faults();
            self.events_left = self.events_left.saturating_sub(simulation.run_instant());

            match simulation.cx.agenda.next_time().min(simulation.schedule.next_time()) {
                // The remaining requests wait for something that will never happen.
                Micros::END => self.events_left = 0,
                next => simulation.cx.agenda.now = next,
            }
        }
    }

    /// Runs the rest, and returns what clients saw over the whole run.
    pub fn finish(mut self) -> Stats {
        self.advance_by(u64::MAX);
        self.simulation.cx.close_interval();
        self.simulation.report().total(Scope::Overall)
    }
}
