//! The page's client for the Web Worker that executes batch runs.
//!
//! The worker is loaded when the first job starts. If it can't be loaded, the runs execute on the
//! main thread, in slices short enough to keep the UI responsive.

use std::time::Duration;

use leptos::prelude::*;
use leptos::task::spawn_local;

use crate::dom::browser;
use crate::dom::worker_handle::{WORKER_META, WorkerHandle};
use crate::reactive::shared::Shared;
use crate::site::release::{LoadFailure, diagnose_failure};
use hb_sim::Lab;
use hb_sim::batch::{BatchResults, Job, JobKind, JobRunner, Report, Request};

/// The length of a main-thread time slice, in milliseconds. Several fit in a frame.
const MAIN_THREAD_SLICE_MS: f64 = 4.0;

/// The reason given when the worker crashes during a job.
const WORKER_CRASH_MESSAGE: &str = "The batch stopped because of an internal error. \
    Try again with fewer seeds or different settings.";

/// The lifecycle state of a job.
#[derive(Clone, Debug, PartialEq)]
pub enum JobPhase {
    /// No job has been started.
    Idle,
    /// The job is running.
    Running,
    /// The job was canceled and is about to restart with new parameters.
    Restarting,
    /// All runs have completed.
    Finished,
    /// The user canceled the job.
    Canceled,
    /// The job failed. The message gives the cause and a remedy.
    Failed(String),
}

/// Runs a lab's batch jobs, one at a time.
#[derive(Clone, Copy, Debug)]
pub struct Jobs {
    lab: &'static Lab,
    /// The state of the latest job.
    pub phase: RwSignal<JobPhase>,
    /// The number of runs as `(completed, total)`.
    pub progress: RwSignal<Option<(u64, u64)>>,
    /// The results so far. Holds the previous job's results until the first new ones arrive.
    pub results: RwSignal<Option<Shared<BatchResults>>>,
    /// Why the worker didn't load, while runs use the main thread.
    load_failure: RwSignal<Option<LoadFailure>>,
    state: StoredValue<JobState, LocalStorage>,
}

/// The non-reactive job state.
#[derive(Debug, Default)]
struct JobState {
    /// The ID of the latest job.
    last_id: u64,
    /// The running job.
    current: Option<Job>,
    backend: Backend,
}

/// Where runs execute.
#[derive(Debug, Default)]
enum Backend {
    /// No job has been requested yet.
    #[default]
    Uninitialized,
    /// In the Web Worker.
    Worker(WorkerBackend),
    /// On the main thread, because no worker is available.
    MainThread {
        runner: JobRunner,
        /// Whether a timer for the next slice is pending.
        is_scheduled: bool,
    },
}

/// The Web Worker and its readiness.
#[derive(Debug)]
struct WorkerBackend {
    handle: WorkerHandle,
    /// Whether the worker is listening. Earlier messages are lost.
    ready: bool,
}

impl Jobs {
    /// Creates an idle instance without loading the worker.
    #[must_use]
    pub fn new(lab: &'static Lab) -> Self {
        Self {
            lab,
            phase: RwSignal::new(JobPhase::Idle),
            progress: RwSignal::new(None),
            results: RwSignal::new(None),
            load_failure: RwSignal::new(None),
            state: StoredValue::new_local(JobState::default()),
        }
    }

    /// Starts a job based on `run`, a link that includes the lab ID. Any running job is abandoned.
    pub fn start(&self, run: String, kind: JobKind) {
        let job = self.state.try_update_value(|state| {
            state.last_id += 1;
            let id = state.last_id;
            let job = Job { id, run, kind };
            state.current = Some(job.clone());
            job
        });
        let Some(job) = job else { return };

        self.progress.set(None);
        self.phase.set(JobPhase::Running);
        self.send(Request::Start(job));
    }

    /// Cancels the running job and keeps its partial results.
    pub fn cancel(&self) {
        self.abort(JobPhase::Canceled);
    }

    /// Cancels the running job because another is about to replace it.
    pub fn cancel_for_restart(&self) {
        self.abort(JobPhase::Restarting);
    }

    /// Renders the notice for a worker that failed to load, if it did.
    pub fn load_notice(self) -> Option<AnyView> {
        let failure = self.load_failure.get()?;
        Some(failure.notice("the worker, so runs are slower", move || self.retry_worker()))
    }

    /// Leaves the main thread, and restarts any running job in a new worker.
    fn retry_worker(&self) {
        self.load_failure.set(None);
        let job = self.state.try_update_value(|state| {
            state.backend = Backend::Uninitialized;
            state.current.clone()
        });
        if let Some(job) = job.flatten() {
            self.send(Request::Start(job));
        }
    }

    fn abort(&self, phase: JobPhase) {
        let job = self.state.try_update_value(|state| state.current.take());
        if let Some(job) = job.flatten() {
            self.send(Request::Cancel(job.id));
        }
        self.phase.set(phase);
    }

    /// Sends a request to the active backend.
    fn send(&self, request: Request) {
        let rejection = self.state.try_update_value(|state| {
            if matches!(state.backend, Backend::Uninitialized) {
                state.backend = self.spawn_worker();
            }

            match &mut state.backend {
                // If the worker isn't ready, the current job is sent once it is.
                Backend::Worker(worker) if worker.ready => {
                    worker.handle.send(&request.to_json());
                    None
                }
                Backend::MainThread { runner, .. } => {
                    runner.handle_request(request, &browser::now_ms).err()
                }
                Backend::Worker(_) | Backend::Uninitialized => None,
            }
        });

        if let Some(report) = rejection.flatten() {
            self.handle_report(report);
        }
        self.schedule_slice();
    }

    /// Starts loading the worker, which is named after the lab and contains only that lab.
    fn spawn_worker(&self) -> Backend {
        let jobs = *self;
        let on_message = move |text: &str| {
            if let Some(report) = Report::from_json(text) {
                jobs.handle_report(report);
            }
        };
        let on_error = move || jobs.handle_worker_error();

        match WorkerHandle::spawn(WORKER_META, self.lab.id, on_message, on_error) {
            Some(handle) => Backend::Worker(WorkerBackend { handle, ready: false }),
            None => self.fall_back_to_main_thread(),
        }
    }

    fn fall_back_to_main_thread(&self) -> Backend {
        let failure = self.load_failure;
        spawn_local(async move {
            failure.try_set(Some(diagnose_failure().await));
        });

        let runner = JobRunner::new(&[self.lab], MAIN_THREAD_SLICE_MS);
        Backend::MainThread { runner, is_scheduled: false }
    }

    /// Handles a worker error, either during loading or in the middle of a job.
    fn handle_worker_error(&self) {
        let interrupted = self.state.try_update_value(|state| {
            let was_ready = matches!(&state.backend, Backend::Worker(worker) if worker.ready);
            let job = if was_ready {
                state.backend = Backend::Uninitialized;
                state.current.take()
            } else {
                state.backend = self.fall_back_to_main_thread();
                state.current.clone()
            };
            (was_ready, job)
        });
        let Some((was_ready, Some(job))) = interrupted else { return };

        // A job that crashed the worker isn't retried, because it could crash the page too.
        if was_ready {
            self.phase.set(JobPhase::Failed(WORKER_CRASH_MESSAGE.to_owned()));
        } else {
            self.send(Request::Start(job));
        }
    }

    /// Handles a report, ignoring those for jobs that are no longer current.
    fn handle_report(&self, report: Report) {
        if report == Report::Ready {
            self.on_worker_ready();
            return;
        }

        let current =
            self.state.try_with_value(|state| state.current.as_ref().map(|job| job.id)).flatten();
        if current.is_none() || report.job_id().is_some_and(|id| Some(id) != current) {
            return;
        }

        match report {
            Report::Ready => {}
            Report::Progress { done, total, .. } => self.progress.set(Some((done, total))),
            Report::Results { results, .. } => self.results.set(Some(Shared::new(results))),
            Report::Finished(_) => self.finish(JobPhase::Finished),
            Report::Failed { reason, .. } => self.finish(JobPhase::Failed(reason)),
        }
    }

    fn finish(&self, phase: JobPhase) {
        self.state.try_update_value(|state| state.current = None);
        self.phase.set(phase);
    }

    /// Marks the worker as ready and sends it the pending job.
    fn on_worker_ready(&self) {
        let pending = self.state.try_update_value(|state| {
            if let Backend::Worker(worker) = &mut state.backend {
                worker.ready = true;
            }
            state.current.clone()
        });
        if let Some(job) = pending.flatten() {
            self.send(Request::Start(job));
        }
    }

    /// Schedules the next main-thread slice after the browser's pending tasks.
    fn schedule_slice(&self) {
        let due = self.state.try_update_value(|state| match &mut state.backend {
            Backend::MainThread { runner, is_scheduled } if runner.is_busy() && !*is_scheduled => {
                *is_scheduled = true;
                true
            }
            _ => false,
        });

        if due == Some(true) {
            let jobs = *self;
            set_timeout(move || jobs.run_slice(), Duration::ZERO);
        }
    }

    fn run_slice(&self) {
        // The lab may have been unmounted by now.
        let reports = self.state.try_update_value(|state| match &mut state.backend {
            Backend::MainThread { runner, is_scheduled } => {
                *is_scheduled = false;
                runner.run_slice(&browser::now_ms)
            }
            _ => Vec::new(),
        });

        for report in reports.unwrap_or_default() {
            self.handle_report(report);
        }
        self.schedule_slice();
    }
}
