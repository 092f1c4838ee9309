//! The simulation. All calls are computed up front and reported in 20 intervals.

use std::sync::Arc;

use serde::Serialize;

use super::Metric;
use super::calls::{self, INTERVALS};
use super::declaration::LAB;
use super::params::Params;
use super::stats::{Stats, TAIL_THRESHOLD, format_percent};
use hb_sim::prose::format_thousands;
use hb_sim::{
    Config, EventClass, History, Lab, Micros, Property, Queue, Violation, World, violated,
};
use hb_theory::stats::percent;

/// The ID of the invariant that false timeouts are rare.
const RARE_FALSE_TIMEOUTS: &str = "few-needless";
/// The ID of the invariant that the pool survives a hung server.
const POOL_SURVIVES: &str = "pool-lasts";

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
            1 => " The client sent 1 extra request.".to_owned(),
            count => format!(" The client sent {} extra requests.", format_thousands(count)),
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

    fn outcome(&self) -> Option<String> {
        Some(describe_outcome(&self.params, &self.stats()))
    }

    fn properties() -> &'static [Property<Self>] {
        INVARIANTS
    }

    fn explained_violations(history: &History<Self>, at: Micros) -> &'static [&'static str] {
        let is_violated =
            history.verdicts().iter().any(|verdict| verdict.violation_by(at).is_some());
        if is_violated { &[RARE_FALSE_TIMEOUTS, POOL_SURVIVES] } else { &[] }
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

/// The lab's invariants. With a pool of 100, no timeout value alone satisfies both.
const INVARIANTS: &[Property<Timeouts>] = &[
    Property::new(RARE_FALSE_TIMEOUTS, "False timeouts are rare")
        .description(
            "Over the whole run, at most 1 in 1,000 calls (or pages, with fan-out) times out when \
             the server would have responded.",
        )
        .check(false_timeouts_are_rare),
    Property::new(POOL_SURVIVES, "The pool survives a hung server")
        .description(
            "If the server stopped responding, the pending calls would still fit in the \
             connection pool.",
        )
        .check(pool_survives_hang),
];

fn false_timeouts_are_rare(world: &Timeouts) -> Result<(), Violation> {
    let stats = world.stats();
    // Only check at the end, since a few consecutive slow calls could skew the rate earlier.
    if world.completed_intervals < world.snapshots.len() || stats.false_timeouts_are_rare() {
        return Ok(());
    }
    violated(describe_false_timeouts(&world.params, &stats))
}

fn pool_survives_hang(world: &Timeouts) -> Result<(), Violation> {
    if world.params.hang_exhausts_pool() {
        return violated(describe_hang(&world.params));
    }
    Ok(())
}

fn describe_false_timeouts(params: &Params, stats: &Stats) -> String {
    format!(
        "{} of {} fail with a false timeout (a late response)",
        format_percent(stats.false_timeouts, stats.pages),
        params.unit_name()
    )
}

fn describe_hang(params: &Params) -> String {
    let held = format_thousands(params.connections_held());
    let pool = params.pool_size;

    if params.hang_exhausts_pool() {
        format!("A hung server would tie up {held} connections; the pool has {pool}")
    } else {
        format!("A hung server would tie up {held} of {pool} connections")
    }
}

/// Summarizes the outcome in one or two sentences.
fn describe_outcome(params: &Params, stats: &Stats) -> String {
    if stats.pages == 0 {
        return "Waiting for the first responses.".to_owned();
    }

    let false_timeouts = describe_false_timeouts(params, stats);
    let Some(mitigation) = params.mitigation() else {
        return format!("{false_timeouts}. {}.", describe_hang(params));
    };

    let extra = format_percent(stats.extra_requests, stats.calls);
    let pool = if params.hang_exhausts_pool() { " A hang would exhaust the pool." } else { "" };
    format!("With {mitigation} ({extra} more requests), {false_timeouts}.{pool}")
}
