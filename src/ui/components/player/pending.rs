//! Settings that the reader has changed, and that the run gets once it has been simulated with them.
//!
//! Until then, the controls show the new values and the picture shows the last result.

use std::sync::Arc;

use hb_sim::{DynHistory, Parameter, Run};
use leptos::prelude::*;
use leptos::task::spawn_local;

use super::playback::Playback;
use super::simulation::Simulation;

/// A new value for one setting.
#[derive(Clone, Copy, Debug)]
pub(crate) struct Request {
    pub parameter: &'static Parameter,
    pub value: i64,
    /// Whether it continues a drag, and so is part of the same step to undo.
    pub continues: bool,
    /// Whether a pointer is dragging the control, which is then painted before any work.
    pub follows_pointer: bool,
}

/// The requests that a run doesn't have yet.
#[derive(Clone, Copy, Debug, Default)]
pub(super) struct Pending {
    /// In the order that they were made.
    requests: RwSignal<Vec<Request>>,
    /// How often the requests have been dropped, which ends the task that was serving them.
    drop_count: StoredValue<u32>,
    /// Whether they wait for a heavy run.
    is_heavy: RwSignal<bool>,
    /// A history that was simulated ahead of time, and the run that it belongs to.
    prepared: StoredValue<Option<(Run, Arc<dyn DynHistory>)>>,
}

impl Pending {
    /// Returns a run's history, which is simulated unless it has just been prepared.
    pub fn history_of(self, run: &Run) -> Arc<dyn DynHistory> {
        match self.prepared.write_value().take() {
            Some((prepared_run, history)) if prepared_run == *run => history,
            _ => (run.lab.engine.history)(run),
        }
    }

    pub fn is_empty(self) -> bool {
        self.requests.read().is_empty()
    }

    /// Drops the requests.
    pub fn cancel(self) {
        if !untrack(|| self.is_empty()) {
            self.requests.write().clear();
            *self.drop_count.write_value() += 1;
            self.set_heavy(false);
        }
    }

    fn set_heavy(self, is_heavy: bool) {
        self.is_heavy.maybe_update(|old| std::mem::replace(old, is_heavy) != is_heavy);
    }
}

impl Playback {
    /// Returns whether the picture is waiting for a heavy run.
    #[must_use]
    pub fn is_simulating(&self) -> bool {
        self.pending.is_heavy.get()
    }

    /// Returns the value that a setting is about to get.
    pub(crate) fn pending_value(&self, parameter: &Parameter) -> Option<i64> {
        let requests = self.pending.requests.read();
        let latest = requests.iter().rfind(|request| request.parameter.id == parameter.id);
        latest.map(|request| request.value)
    }

    /// Returns `run` with the settings that it's about to get, for a link or a record of it.
    pub(crate) fn with_pending(self, run: Run) -> Run {
        with_requests(run, &self.pending.requests.read_untracked())
    }

    /// Applies the requests without waiting, so that another kind of edit comes after them.
    pub(super) fn apply_pending(self) {
        let requests = self.pending.requests.get_untracked();
        if requests.is_empty() {
            return;
        }

        // Undo goes straight back to the run on screen.
        self.keep_history();
        self.pending.cancel();
        self.apply(&requests);
    }

    /// Changes a setting: at once if the run is light, and otherwise once it has been simulated.
    pub(crate) fn request(self, request: Request) {
        if !untrack(|| self.pending.is_empty()) {
            return self.pending.requests.write().push(request);
        }

        let run = with_requests(self.spec.get_untracked(), &[request]);
        if run == *self.spec.read_untracked() {
            self.keep_history();
            return self.apply(&[request]);
        }

        let Some(mut simulation) = Simulation::in_slices(&run) else {
            return self.apply(&[request]);
        };
        if !request.follows_pointer
            && let Some(history) = simulation.finish_if_light()
        {
            self.pending.prepared.set_value(Some((run, history)));
            return self.apply(&[request]);
        }

        self.pending.requests.write().push(request);
        self.pending.set_heavy(simulation.is_heavy());
        let attempt = self.attempt(run, simulation);
        spawn_local(self.catch_up(attempt));
    }

    /// Applies the requests as their runs finish, until none is left.
    async fn catch_up(self, mut attempt: Attempt) {
        let pending = self.pending;
        loop {
            let Attempt { before, run, simulation, request_count, drop_count } = attempt;
            let is_current = move || pending.drop_count.try_get_value() == Some(drop_count);

            // A light run finishes first, or a steady drag would never show a result.
            let history = simulation.finish(|simulation| {
                if !is_current() {
                    return false;
                }
                if simulation.is_heavy() {
                    pending.set_heavy(true);
                }
                let is_outdated = pending.requests.read_untracked().len() > request_count;
                *self.spec.read_untracked() == before && !(is_outdated && simulation.is_heavy())
            });
            let history = history.await;
            if !is_current() {
                return;
            }

            if let Some(history) = history {
                pending.prepared.set_value(Some((run, history)));
                let served = Vec::from_iter(pending.requests.write().drain(..request_count));
                self.apply(&served);
                pending.set_heavy(false);
            }

            if untrack(|| pending.is_empty()) {
                return;
            }
            let run = self.with_pending(self.spec.get_untracked());
            attempt = self.attempt(run.clone(), Simulation::new(&run));
        }
    }

    fn attempt(self, run: Run, simulation: Simulation) -> Attempt {
        Attempt {
            before: self.spec.get_untracked(),
            run,
            simulation,
            request_count: self.pending.requests.read_untracked().len(),
            drop_count: self.pending.drop_count.get_value(),
        }
    }

    /// Lets the run on screen be set again without being simulated.
    fn keep_history(self) {
        let shown = Arc::clone(&self.history_handle.read_untracked().inner);
        self.pending.prepared.set_value(Some((self.spec.get_untracked(), shown)));
    }

    fn apply(self, requests: &[Request]) {
        for request in requests {
            self.set_raw(request.parameter, request.value, request.continues);
        }
    }
}

fn with_requests(run: Run, requests: &[Request]) -> Run {
    requests.iter().fold(run, |run, request| run.with_effective(request.parameter, request.value))
}

/// A simulation of the first few requests.
struct Attempt {
    /// The run without them. If the lab adjusts it meanwhile, the attempt is useless.
    before: Run,
    run: Run,
    simulation: Simulation,
    request_count: usize,
    drop_count: u32,
}
