//! Counters, gauges, and latencies for one scope over one period.

use hb_theory::Micros;
use serde::{Deserialize, Serialize};

use super::{Histogram, RequestId};
use crate::duration;

/// Declares an enum whose variants index an array of counts.
macro_rules! labeled {
    (
        $(#[$doc:meta])*
        $name:ident {
            $($(#[$variant_doc:meta])* $variant:ident = $label:literal,)*
        }
    ) => {
        $(#[$doc])*
        #[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
        #[serde(rename_all = "kebab-case")]
        pub enum $name {
            $($(#[$variant_doc])* $variant,)*
        }

        impl $name {
            /// Every variant, in order.
            pub const ALL: [Self; [$($label),*].len()] = [$(Self::$variant),*];

            /// Returns a short lowercase name.
            pub const fn label(self) -> &'static str {
                match self {
                    $(Self::$variant => $label,)*
                }
            }
        }
    };
}

pub(super) use labeled;

labeled! {
    /// Why a request failed. A service passes a dependency's failure on unchanged.
    Failure {
        /// The caller's timeout or deadline passed.
        Timeout = "timeout",
        /// The queue was at its limit.
        QueueFull = "queue full",
        /// The queue dropped it for waiting too long.
        Shed = "shed",
        /// The callee dropped it because its deadline had passed.
        Expired = "expired",
        /// A rate limiter rejected it.
        RateLimited = "rate limited",
        /// The caller's adaptive throttle rejected it.
        Throttled = "throttled",
        /// The caller's circuit breaker rejected it.
        BreakerOpen = "breaker open",
        /// The caller's bulkhead rejected it.
        BulkheadFull = "bulkhead full",
        /// The instance was down, or there was none to send it to.
        Unavailable = "unavailable",
        /// The instance crashed after receiving the request, or its response was lost.
        Reset = "connection reset",
        /// The instance returned an error.
        Error = "error",
        /// A conditional write lost a race.
        Conflict = "conflict",
        /// The caller stopped waiting because another attempt won, or because it crashed.
        Canceled = "canceled",
        /// A conditional write without a read found the key taken. Trying again can't help.
        Exists = "already exists",
    }
}

impl Failure {
    /// Returns whether a healthy store turned the request down because of the data that it holds.
    pub const fn is_refusal(self) -> bool {
        matches!(self, Self::Conflict | Self::Exists)
    }
}

labeled! {
    /// Occurrences that are counted besides requests.
    Counter {
        /// Attempts after the first, on an edge.
        Retries = "retries",
        /// Retries that the budget denied, on an edge.
        RetriesDenied = "retries denied",
        /// Hedged requests, on an edge.
        Hedges = "hedges",
        /// Failed calls that a fallback replaced, on an edge.
        Fallbacks = "fallbacks",
        /// Successes that relied on a fallback.
        Degraded = "degraded",
        /// Successes that the caller was no longer waiting for, on an instance or component.
        Wasted = "wasted",
        /// Requests that found every worker busy, on an instance or component.
        Waited = "waited",
        /// Requests that a `stop-unless` step ended, on a client or service.
        Stopped = "stopped",
        /// Reads that a cache served from memory.
        Hits = "hits",
        /// The hits that stale-while-revalidate allowed.
        ExpiredHits = "expired hits",
        /// Reads that found no usable entry in a cache.
        Misses = "misses",
        /// The misses that found an expired entry.
        ExpiredMisses = "expired misses",
        /// The misses that shared another request's fetch.
        Coalesced = "coalesced",
        /// Reads that XFetch sent to the origin. They are neither hits nor misses.
        EarlyRefreshes = "early refreshes",
        /// Entries that a cache removed to make room.
        Evictions = "evictions",
        /// The queries that a database started that were reads.
        Reads = "reads",
        /// Requests for a database's watched keys.
        Watched = "watched",
        /// Messages that a consumer group finished, on a broker.
        Consumed = "consumed",
        /// Deliveries after a message's first, on a broker.
        Redeliveries = "redeliveries",
        /// Messages that a broker moved to its dead-letter queue.
        DeadLetters = "dead letters",
        /// At-most-once deliveries that failed, on a broker.
        Dropped = "dropped",
    }
}

/// A level that changes over time, such as queue depth.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct Gauge {
    /// The level at the end of the period.
    pub last: u64,
    /// The highest level. For several instances, this is the sum of their peaks in an interval.
    pub peak: u64,
    /// The level's integral over time, in microseconds.
    pub area: u64,
}

/// Requests worth tracing, among those that finished in a period.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct Exemplars {
    /// The first success.
    pub succeeded: Option<RequestId>,
    /// The slowest success, with its latency.
    pub slowest: Option<(Micros, RequestId)>,
    /// The first failure.
    pub failed: Option<RequestId>,
}

/// What happened in one [`Scope`](super::Scope) over one period. Outcomes belong to the period in
/// which a request finished. Over a whole run, `started = succeeded + failed() + in_flight.last`.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct Stats {
    /// The length of the period.
    pub duration: Micros,
    /// The number of requests that started.
    pub started: u64,
    /// The number of requests that succeeded.
    pub succeeded: u64,
    /// Successes that missed the workload's latency target. Unlike the histogram, it's exact.
    pub late: u64,
    /// The latency of successes. Always show it with the failures and the requests in flight.
    pub latency: Histogram,
    /// The time that failures took.
    pub failure_latency: Histogram,
    /// Requests that have started but not finished.
    pub in_flight: Gauge,
    /// Requests waiting in a queue, for an instance, a component, or all components (`Overall`).
    pub queued: Gauge,
    /// Busy workers, for an instance or component.
    pub busy: Gauge,
    /// Requests worth tracing.
    pub exemplars: Exemplars,
    pub(crate) failures: [u64; Failure::ALL.len()],
    pub(crate) counters: [u64; Counter::ALL.len()],
}

impl Stats {
    /// Returns the number of requests that failed.
    pub fn failed(&self) -> u64 {
        self.failures.iter().sum()
    }

    /// Returns the number of requests that failed for this reason.
    pub fn failed_with(&self, failure: Failure) -> u64 {
        self.failures[failure as usize]
    }

    /// Returns a counter's value.
    pub fn count(&self, counter: Counter) -> u64 {
        self.counters[counter as usize]
    }

    /// Converts a count over this period to a rate per second.
    pub fn rate(&self, count: u64) -> f64 {
        count as f64 / duration::seconds(self.duration.max(Micros(1)))
    }

    /// Returns the requests started per second.
    pub fn offered(&self) -> f64 {
        self.rate(self.started)
    }

    /// Returns the successes per second that a caller was still waiting for.
    pub fn goodput(&self) -> f64 {
        self.rate(self.succeeded - self.count(Counter::Wasted))
    }

    /// Returns the fraction of finished requests that failed, or `None` if none finished.
    pub fn error_rate(&self) -> Option<f64> {
        let finished = self.succeeded + self.failed();
        (finished > 0).then(|| self.failed() as f64 / finished as f64)
    }

    /// Returns the time average of one of this period's gauges.
    pub fn average(&self, gauge: Gauge) -> f64 {
        gauge.area as f64 / self.duration.0.max(1) as f64
    }

    /// Adds the next period of the same scope.
    pub fn append(&mut self, next: &Self) {
        self.duration = self.duration.plus(next.duration);
        self.combine(next, |ours, next| Gauge {
            last: next.last,
            peak: ours.peak.max(next.peak),
            area: ours.area + next.area,
        });
    }

    /// Adds another scope over the same period.
    pub fn merge(&mut self, other: &Self) {
        self.duration = other.duration;
        self.combine(other, Gauge::plus);
    }

    /// Adds everything but the duration, using `gauges` to combine each pair of gauges.
    fn combine(&mut self, other: &Self, gauges: fn(Gauge, Gauge) -> Gauge) {
        self.started += other.started;
        self.succeeded += other.succeeded;
        self.late += other.late;
        self.latency.merge(&other.latency);
        self.failure_latency.merge(&other.failure_latency);

        self.in_flight = gauges(self.in_flight, other.in_flight);
        self.queued = gauges(self.queued, other.queued);
        self.busy = gauges(self.busy, other.busy);

        self.exemplars = Exemplars {
            succeeded: self.exemplars.succeeded.or(other.exemplars.succeeded),
            slowest: self.exemplars.slowest.max(other.exemplars.slowest),
            failed: self.exemplars.failed.or(other.exemplars.failed),
        };

        let counts = self.failures.iter_mut().chain(&mut self.counters);
        for (ours, theirs) in counts.zip(other.failures.iter().chain(&other.counters)) {
            *ours += theirs;
        }
    }
}

impl Gauge {
    pub(crate) fn plus(self, other: Self) -> Self {
        Self {
            last: self.last + other.last,
            peak: self.peak + other.peak,
            area: self.area + other.area,
        }
    }
}
