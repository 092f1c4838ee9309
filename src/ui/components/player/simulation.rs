//! Simulates a run without keeping the page from painting or handling input.

use std::sync::Arc;

use hb_sim::{DynHistory, Run, Slices};

use crate::dom::timing;
use crate::hydrate::hydration::yield_to_browser;

/// A run of more slices than this is heavy on any device.
const MAX_LIGHT_SLICES: u32 = 60;
/// So is one that takes more milliseconds than this, on a slow device or with costly events.
const MAX_LIGHT_MS: f64 = 80.0;
/// The milliseconds of a light run after which the browser can paint. A drag has to fit a frame.
const LIGHT_TASK_MS: f64 = 5.0;
/// The same for a heavy run, which would otherwise spend half its time waiting for timers.
const HEAVY_TASK_MS: f64 = 20.0;

/// A run that is being simulated.
pub(crate) struct Simulation {
    slices: Slices<Arc<dyn DynHistory>>,
    slice_count: u32,
    /// The time that the slices have taken.
    spent_ms: f64,
    /// The result, once the last slice has run.
    history: Option<Arc<dyn DynHistory>>,
}

impl Simulation {
    /// Starts a run, unless its lab simulates every run in one piece.
    pub fn in_slices(run: &Run) -> Option<Self> {
        (run.lab.engine.history_in_slices)(run).map(Self::of)
    }

    /// Starts a run of any lab.
    pub fn new(run: &Run) -> Self {
        Self::in_slices(run).unwrap_or_else(|| {
            let run = run.clone();
            Self::of(Box::new(move || Some((run.lab.engine.history)(&run))))
        })
    }

    fn of(slices: Slices<Arc<dyn DynHistory>>) -> Self {
        Self { slices, slice_count: 0, spent_ms: 0.0, history: None }
    }

    /// Returns whether the run has taken too long to hold up the page for.
    pub const fn is_heavy(&self) -> bool {
        self.slice_count > MAX_LIGHT_SLICES || self.spent_ms > MAX_LIGHT_MS
    }

    /// Simulates until the run ends, or turns out to be heavy. A heavy run's result is kept for
    /// [`Self::finish`] even if it has ended, so that it's drawn in another task.
    pub fn finish_if_light(&mut self) -> Option<Arc<dyn DynHistory>> {
        while self.history.is_none() && !self.is_heavy() {
            self.advance();
        }
        if self.is_heavy() { None } else { self.history.take() }
    }

    /// Simulates the rest in later tasks. Returns `None` as soon as `is_wanted` says no, which it's
    /// asked at the start of each.
    pub async fn finish(
        mut self,
        mut is_wanted: impl FnMut(&Self) -> bool,
    ) -> Option<Arc<dyn DynHistory>> {
        loop {
            yield_to_browser().await;
            if !is_wanted(&self) {
                return None;
            }

            let task_ms = if self.is_heavy() { HEAVY_TASK_MS } else { LIGHT_TASK_MS };
            let deadline = timing::now_ms() + task_ms;
            let was_finished = self.history.is_some();
            while self.history.is_none() && timing::now_ms() < deadline {
                self.advance();
            }

            // Drawing a heavy run is enough work for a task of its own.
            if self.history.is_some() && (was_finished || !self.is_heavy()) {
                return self.history;
            }
        }
    }

    fn advance(&mut self) {
        let start = timing::now_ms();
        self.history = (self.slices)();
        self.slice_count += 1;
        self.spent_ms += timing::now_ms() - start;
    }
}
