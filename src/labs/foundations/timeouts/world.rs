//! The simulation. All calls are computed up front and reported in 20 intervals.

use std::sync::Arc;

use serde::Serialize;

use super::calls::{self, INTERVALS};
use super::declaration::LAB;
use super::outcome::Outcome;
use super::params::Params;
use super::stats::{Stats, TAIL_THRESHOLD};
use super::{Metric, invariants, offers};
use hb_sim::prose::{count_of, format_thousands};
use hb_sim::{
    ActionTarget, Config, EventClass, Explanation, History, Lab, Micros, Offer, Property, Queue,
    Run, World,
};
use hb_theory::stats::percent;

/// The simulation state of the `timeouts` lab.
#[derive(Clone, Debug)]
pub struct Timeouts {
    params: Params,
    /// The cumulative statistics at the end of each interval, including those still to come.
    snapshots: Arc<[Stats]>,
    completed_intervals: usize,
    queue: Queue<IntervalEnd>,
}

/// Marks the end of a reporting interval.
#[derive(Clone, Copy, Debug)]
pub struct IntervalEnd;

/// The results of the calls in one interval.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
pub struct Event {
    /// The number of calls.
    pub calls: u64,
    /// The number of first requests that got a response after the timeout.
    pub late: u64,
    /// The number of first requests that never got a response.
    pub lost: u64,
    /// The number of retries and hedged requests.
    pub extra: u64,
    /// The number of pages that failed for any reason.
    pub failed: u64,
}

impl Timeouts {
    /// Returns the run's parameters.
    pub fn params(&self) -> &Params {
        &self.params
    }

    /// Returns the cumulative statistics so far.
    pub fn stats(&self) -> Stats {
        let last = self.snapshots.iter().take(self.completed_intervals).next_back();
        last.cloned().unwrap_or_default()
    }
}

impl World for Timeouts {
    type Scheduled = IntervalEnd;
    type Event = Event;
    type Metric = Metric;

    fn lab() -> &'static Lab {
        &LAB
    }

    fn start(config: &Config, seed: u64) -> Self {
        let params = Params::from_config(config);
        let mut queue = Queue::new();
        for interval in 1..=INTERVALS {
            queue.schedule(Micros(params.duration.0 / INTERVALS * interval), IntervalEnd);
        }

        Self {
            snapshots: calls::simulate_run(&params, seed).into(),
            params,
            completed_intervals: 0,
            queue,
        }
    }

    fn queue(&self) -> &Queue<IntervalEnd> {
        &self.queue
    }

    fn queue_mut(&mut self) -> &mut Queue<IntervalEnd> {
        &mut self.queue
    }

    fn handle(&mut self, _scheduled: IntervalEnd, _class: EventClass) -> Option<Event> {
        let before = self.stats();
        self.completed_intervals += 1;
        let after = self.stats();

        Some(Event {
            calls: after.calls - before.calls,
            late: after.late_responses - before.late_responses,
            lost: after.first_latencies.unanswered - before.first_latencies.unanswered,
            extra: after.extra_requests - before.extra_requests,
            failed: after.observed.unanswered - before.observed.unanswered,
        })
    }

    fn describe(&self, event: &Event) -> String {
        let lost = match event.lost {
            0 => String::new(),
            count => format!(", and {count} got none"),
        };
        let extra = match event.extra {
            0 => String::new(),
            count => format!(" The client sent {}.", count_of(count, "extra request")),
        };

        format!(
            "Of {} first attempts, {} got a response after the {} timeout{lost}.{extra} Failed \
             {}: {}.",
            format_thousands(event.calls),
            format_thousands(event.late),
            self.params.timeout,
            self.params.unit_name(),
            format_thousands(event.failed)
        )
    }

    fn explain(history: &History<Self>, at: Micros) -> Option<Explanation> {
        Some(Outcome::at(history, at).explain(history.start().params()))
    }

    fn offers(&self, run: &Run, selection: ActionTarget) -> Vec<Offer> {
        offers::of(run, selection)
    }

    fn properties() -> &'static [Property<Self>] {
        invariants::ALL
    }

    fn metric(history: &History<Self>, metric: Metric) -> Option<f64> {
        let params = history.last().params;
        let stats = history.last().stats();

        Some(match metric {
            Metric::FalseTimeouts => percent(stats.false_timeouts, stats.pages)?,
            Metric::FalseTimeoutCount => stats.false_timeouts as f64,
            Metric::ExtraRequests => percent(stats.extra_requests, stats.calls)?,
            Metric::Waiting => {
                // The metric is per 10,000, so it's 100 times the percentage.
                100.0 * percent(stats.observed.count_above(TAIL_THRESHOLD), stats.pages)?
            }
            Metric::HeldConnections => params.connections_held() as f64,
            Metric::SlowCallSucceeds => f64::from(stats.slow_call?.succeeds()),
        })
    }
}
