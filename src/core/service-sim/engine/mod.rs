//! The event loop.

mod agenda;
mod balancing;
mod builder;
mod calls;
mod component;
mod drain;
mod faults;
mod guards;
mod meters;
mod pool;
mod source;
mod tracer;

use std::sync::Arc;

use hb_theory::Micros;
use hb_theory::prose::format_thousands;

use self::{agenda::AgendaTask, faults::Schedule};
pub(crate) use self::{
    builder::*,
    calls::TransactionTables,
    component::*,
    pool::JobId,
    source::{ANONYMOUS, wrap},
};
pub use self::{drain::Drain, source::zipf};
use crate::{
    Anomalies, Audit, Design, Error, Fault, Report, RequestId, Sampling, Trace, Workload,
    data::Auditor, error::Field, limits,
};

/// The most reporting intervals in a run whose workload doesn't set their length.
const DEFAULT_INTERVALS: u64 = 120;

/// A run in progress. Results don't depend on how it's divided into calls, and a clone is a
/// checkpoint that continues identically.
#[derive(Clone, Debug)]
pub struct Simulation {
    cx: Context,
    components: Vec<Box<dyn Component>>,
    schedule: Schedule,
    end: Micros,
    interval: Micros,
    work_limit: Option<u64>,
    /// The state at time zero, with every fault injected since.
    initial: Option<Arc<Self>>,
}

impl Simulation {
    /// Creates a simulation at time zero.
    ///
    /// # Errors
    ///
    /// Returns the first invalid setting, unknown name, call cycle, or exceeded [limit](limits).
    pub fn new(
        design: &Design,
        workload: &Workload,
        faults: &[Fault],
        seed: u64,
    ) -> Result<Self, Error> {
        let field = Field::new("workload");
        let end = workload.duration;
        field.positive("duration", end)?;
        Field::new("design").range("zones", design.zones, 1..=limits::ITEMS)?;
        let (cx, components) = build(design, workload, seed)?;

        // Each interval stores the statistics of every meter, so there can only be so many.
        let max_intervals = limits::STATISTICS / cx.meters.len() as u64;
        let shortest = Micros(end.0.div_ceil(max_intervals));
        field.range("interval", workload.interval, shortest..=Micros::LATEST)?;
        let interval = workload
            .interval
            .unwrap_or_else(|| round_up(shortest.0.max(end.0.div_ceil(DEFAULT_INTERVALS))));

        let mut schedule = Schedule::new(design.zones.unwrap_or(1));
        for fault in faults {
            schedule.add(fault, &cx.report.topology)?;
        }

        let initial =
            Self { cx, components, schedule, end, interval, work_limit: None, initial: None };
        Ok(Self { initial: Some(Arc::new(initial.clone())), ..initial })
    }

    /// Returns the current time. Everything before it has happened, and nothing at it has.
    pub fn now(&self) -> Micros {
        self.cx.now()
    }

    /// Returns when the workload ends.
    pub fn end(&self) -> Micros {
        self.end
    }

    /// Returns the length of a reporting interval.
    pub fn interval(&self) -> Micros {
        self.interval
    }

    /// Returns whether the run has reached its end or [halted](Report::halt).
    pub fn is_finished(&self) -> bool {
        self.now() >= self.end || self.cx.report.halt.is_some()
    }

    /// Returns the results of the intervals completed so far.
    pub fn report(&self) -> &Report {
        &self.cx.report
    }

    /// Runs to the end.
    pub fn run(&mut self) -> &Report {
        self.advance_to(self.end);
        self.report()
    }

    /// Returns whether a finished, [audited](Self::audit) run left work undone: a call in progress,
    /// a message or a row that is waiting, or a write that a cache hasn't saved.
    pub fn has_work_left(&self) -> bool {
        let is_waiting = |request: &Audit| {
            let mut writes = request.writes.iter();
            request.backlog > 0 || writes.any(|write| write.is_kept() && write.durable_at.is_none())
        };
        let is_busy = !self.cx.jobs.is_empty() || !self.cx.calls.is_empty();

        self.cx.report.halt.is_none()
            && self.audit().is_some_and(|audits| is_busy || audits.iter().any(is_waiting))
    }

    /// Continues a finished, [audited](Self::audit) run until `end`, without new arrivals. The
    /// extra time is one reporting interval. This does nothing if the run is unfinished, unaudited,
    /// or halted, or if it already ends at `end` or later.
    pub fn extend_to(&mut self, end: Micros) {
        if self.audit().is_none() || self.cx.report.halt.is_some() || end <= self.end {
            return;
        }

        self.stop_arrivals_at_end();
        // Every request is checked again at the new end.
        self.cx.report.anomalies = Anomalies::default();
        self.interval = end.minus(self.end);
        self.end = end;
        self.run();
    }

    /// Runs until `time` or the end, whichever comes first.
    pub fn advance_to(&mut self, time: Micros) {
        self.advance(time.min(self.end), u64::MAX);
    }

    /// Runs about this many events, for progress reports and cancellation. A request takes a few
    /// events per hop. Simultaneous events are never split.
    pub fn advance_by(&mut self, events: u64) {
        self.advance(self.end, events);
    }

    /// Adds a fault, with the same result as if it had been scheduled from the start. A fault in
    /// the past starts now.
    ///
    /// # Errors
    ///
    /// Fails if the fault is invalid or its target doesn't exist.
    pub fn inject(&mut self, fault: &Fault) -> Result<(), Error> {
        let fault = Fault { at: fault.at.max(self.now()), ..fault.clone() };
        self.schedule.add(&fault, &self.cx.report.topology)?;

        // A replay must have the same faults.
        if let Some(initial) = &mut self.initial {
            Arc::make_mut(initial).inject(&fault)?;
        }
        Ok(())
    }

    /// Replaces the default [work limit](limits::WORK): the run halts after about this many events.
    pub fn limit_work(&mut self, events: u64) {
        self.work_limit = Some(events);
    }

    /// Keeps an [`Audit`] of every request even if the design stores nothing. This has no effect
    /// once a request has started.
    pub fn enable_audit(&mut self) {
        if self.cx.requests_started == 0 {
            self.cx.auditor = Some(Auditor::default());
        }
    }

    /// Returns the audits of a finished run's requests, in order of ID. Returns `None` if the run
    /// wasn't [audited](Self::enable_audit), or if it outgrew [`limits::AUDIT`].
    pub fn audit(&self) -> Option<&[Audit]> {
        self.cx.auditor.as_ref().filter(|_| self.is_finished())?.audits()
    }

    /// Ends the run now, unless it has finished. `reason` says why, and what to do about it.
    pub fn halt(&mut self, reason: String) {
        if !self.is_finished() {
            self.cx.halt(reason);
            self.cx.check_audit();
        }
    }

    /// Chooses which of the requests that start from now on to trace, up to [`limits::SPANS`].
    pub fn sample(&mut self, sampling: Sampling) {
        self.cx.tracer.sampling = sampling;
    }

    /// Returns the traces of the sampled requests so far, in order of ID.
    pub fn traces(&self) -> &[Trace] {
        &self.cx.tracer.traces
    }

    /// Recovers the traces of any requests, in order of ID, by repeating the run up to now.
    pub fn replay(&self, requests: &[RequestId]) -> Vec<Trace> {
        let mut replay = self.initial.as_deref().unwrap_or(self).clone();
        replay.sample(Sampling::Only(requests.to_vec()));
        replay.advance_to(self.now());
        replay.cx.tracer.traces
    }

    /// Keeps the sources from starting requests if the run continues past its current end.
    fn stop_arrivals_at_end(&mut self) {
        for source in &mut self.cx.sources {
            source.stop = source.stop.min(self.end);
        }
    }

    /// Runs until `until`, or for about `budget` events, whichever comes first.
    fn advance(&mut self, until: Micros, mut budget: u64) {
        while self.now() < until && budget > 0 && !self.is_finished() {
            self.apply_faults();

            // Tasks run without interruption until the next fault or the end of the interval.
            let interval_end = self.cx.interval_start().plus(self.interval).min(self.end);
            let stop = until.min(interval_end).min(self.schedule.next_time());
            while self.now() < stop && budget > 0 {
                let before = self.cx.spent;
                self.run_instant();
                budget = budget.saturating_sub(self.cx.spent - before);

                if self.cx.report.halt.is_some() {
                    // An interval excludes its end, and the last one must include this instant.
                    self.cx.agenda.now = self.now().next();
                    self.cx.check_audit();
                    return self.cx.close_interval();
                }
                self.cx.agenda.now = self.cx.agenda.next_time().min(stop);
            }

            if self.now() == interval_end {
                self.cx.close_interval();
            }
            if self.is_finished() {
                self.cx.check_audit();
            }
        }
    }

    /// Starts and ends the faults that are due now.
    fn apply_faults(&mut self) {
        let due = self.schedule.pending.partition_point(|next| next.at <= self.now());
        for transition in self.schedule.pending.drain(..due) {
            for &node in transition.nodes.iter() {
                if self.cx.is_futile(transition.kind, node) {
                    continue;
                }

                self.cx.apply(&transition, node);
                for component in &mut self.components {
                    component.fault(&mut self.cx, node, transition.kind);
                }
            }
        }
    }

    /// Runs the tasks that are due now, and returns how many there were.
    fn run_instant(&mut self) -> u64 {
        let default_limit = limits::WORK + limits::WORK_PER_REQUEST * self.cx.requests_started;
        let work_limit = self.work_limit.unwrap_or(default_limit);

        let mut count = 0;
        while let Some(task) = self.cx.agenda.pop() {
            self.execute(&task);
            self.cx.trim_audit();
            count += 1;
            self.cx.spent += 1;

            if let Some(reason) = self.exceeded_limit(work_limit, count) {
                self.cx.halt(reason);
                break;
            }
        }
        count
    }

    /// Describes the limit that the run has exceeded, if any.
    #[inline]
    fn exceeded_limit(&self, work_limit: u64, events_this_instant: u64) -> Option<String> {
        if self.cx.spent > work_limit {
            Some(format!(
                "the design needs more than {} events to simulate. Lower the fan-out, or \
                 wait longer between retries, redeliveries, and health checks.",
                format_thousands(work_limit)
            ))
        } else if self.cx.jobs.len().max(self.cx.calls.len()) > limits::IN_FLIGHT {
            Some(self.describe_overload())
        } else if self.cx.agenda.len() > limits::TIMERS {
            Some(format!(
                "more than {} events were pending. Shorten the longest delays, or lower the load \
                 or fan-out.",
                format_thousands(limits::TIMERS as u64)
            ))
        } else if events_this_instant > limits::EVENTS_PER_INSTANT {
            Some(format!(
                "more than {} events happened with no time passing. Add backoff to retries, or \
                 latency to calls.",
                format_thousands(limits::EVENTS_PER_INSTANT)
            ))
        } else {
            None
        }
    }

    #[cold]
    fn describe_overload(&self) -> String {
        let pools = self.cx.pools.iter().zip(&self.cx.report.topology.components);
        let queues = pools.flat_map(|(pool, info)| {
            pool.instances.iter().map(|instance| (instance.queue.len(), &info.name))
        });

        let advice = match queues.max() {
            Some((1.., name)) => format!(
                "The longest queue is at {name}. Limit that queue, add capacity, or lower the load."
            ),
            _ => "Add timeouts or lower the load.".to_owned(),
        };
        let limit = format_thousands(limits::IN_FLIGHT as u64);
        format!("more than {limit} requests were in flight, counting each hop. {advice}")
    }

    /// Runs a task. Returns `None` if it was skipped because its job, call, or attempt has ended,
    /// or deferred because its instance is paused.
    #[inline]
    fn execute(&mut self, task: &AgendaTask) -> Option<()> {
        let Self { cx, components, .. } = self;

        // Returns the index of a job's component, if the task can run now.
        let runnable = |cx: &mut Context, job| {
            let node = cx.jobs.get(job)?.node;
            let is_deferred = cx.defer_if_paused(node, task);
            (!is_deferred).then_some(node.component.0)
        };
        let mut attempt = |cx: &mut Context, call, hedge| {
            let node = cx.calls.get(call)?.from;
            let is_deferred = cx.defer_if_paused(node, task);
            if is_deferred {
                return None;
            }
            cx.attempt(call, hedge, components);
            Some(())
        };

        match *task {
            AgendaTask::Generate { source, user } => cx.generate(source, user),
            AgendaTask::Attempt(call) => attempt(cx, call, false)?,
            AgendaTask::Hedge(original) => {
                let call = cx.attempts.get(original)?.call;
                attempt(cx, call, true)?;
            }
            AgendaTask::Arrive(job) => cx.arrive(job),
            AgendaTask::Admit(job) => cx.admit(job),
            AgendaTask::Serve(job) => components[runnable(cx, job)?].serve(cx, job),
            AgendaTask::Worked(job) => components[runnable(cx, job)?].worked(cx, job),
            AgendaTask::Settle(attempt, reply) => cx.settle(attempt, reply),
            AgendaTask::Expire(edge) => cx.expire(edge),
            AgendaTask::Returned(job, reply) => {
                components[runnable(cx, job)?].returned(cx, job, reply);
            }
            AgendaTask::Completed(component, token, reply) => {
                components[component.0].completed(cx, token, reply);
            }
            AgendaTask::Timer(component, token) => components[component.0].timer(cx, token),
            AgendaTask::HealthCheck(component) => cx.check_health(component),
            AgendaTask::Dispatch(queue) => cx.dispatch(queue),
        }
        Some(())
    }
}

/// Rounds microseconds up to 1, 2.5, or 5 times a power of ten.
fn round_up(micros: u64) -> Micros {
    let power = 10_u64.pow(micros.max(1).ilog10());
    let steps = [power, power * 5 / 2, power * 5];
    Micros(steps.into_iter().find(|&step| step >= micros).unwrap_or(power * 10))
}
