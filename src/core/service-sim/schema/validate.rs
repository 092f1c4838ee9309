//! Checks of individual settings. References between components are checked as they're resolved.

use hb_theory::Micros;

use super::{Arrivals, Call, Distribution, Keys, Service, Slowdown, Traffic};
use crate::{Error, duration::seconds, error::Field, limits, policy::breaker::Window};

/// The largest count of attempts, choices, probes, or failures in a policy.
const MAX_COUNT: u32 = 1_000;
/// The largest value that a call can carry, in megabytes.
const MAX_MEGABYTES: u32 = 100_000;
/// The largest limit or burst of a rate limiter, in requests.
const MAX_RATE_LIMIT: u32 = 1_000_000;
/// The longest time window of a circuit breaker, which keeps every result in its window.
const MAX_BREAKER_WINDOW: Micros = Micros::from_secs(600);
/// The lowest share of failed calls that can open a circuit breaker. At 0, it would always be open.
const MIN_BREAKER_THRESHOLD: f64 = 0.001;
/// The most attempts that adaptive throttling can allow for each success.
const MAX_THROTTLE: f64 = 100.0;
/// The largest retry budget, in retries per call.
const MAX_RETRY_BUDGET: f64 = 100.0;
/// The most that one request can add to service times, as a multiple of them.
const MAX_SLOWDOWN_PER_REQUEST: f64 = 100.0;
/// How many times slower an instance can be right after it starts.
const MAX_WARMUP_FACTOR: f64 = 1_000.0;
/// The largest Zipf exponent, at which one key already gets 99.9% of the requests.
const MAX_ZIPF_EXPONENT: f64 = 10.0;

impl Distribution {
    pub(crate) fn validate(&self, field: &Field) -> Result<(), Error> {
        match *self {
            Self::Constant(_) | Self::Exponential(_) | Self::Normal { .. } => Ok(()),
            Self::Uniform { min, max } => field.range("uniform.max", max, min..=Micros::LATEST),
            Self::LogNormal { median, p99 } => {
                field.positive("log-normal.median", median)?;
                field.range("log-normal.p99", p99, median..=Micros::LATEST)
            }
            Self::Bimodal { slow_share, .. } => {
                field.range("bimodal.slow_share", slow_share, 0.0..=1.0)
            }
        }
    }
}

impl Call {
    pub(crate) fn validate(&self, field: &Field) -> Result<(), Error> {
        self.latency.validate(&field.key("latency"))?;
        field.range("fan_out", self.fan_out, 1..=limits::FAN_OUT)?;
        field.range("one_in", self.one_in, 1..=u32::MAX)?;
        field.range("megabytes", self.megabytes, 1..=MAX_MEGABYTES)?;

        field.positive("timeout", self.timeout)?;
        field.positive("deadline", self.deadline)?;
        field.range("bulkhead", self.bulkhead, 1..=limits::CONCURRENCY)?;
        field.range("throttle", self.throttle, 1.0..=MAX_THROTTLE)?;

        if let Some(retry) = self.retry {
            field.range("retry.attempts", retry.attempts, 1..=MAX_COUNT)?;
            field.range("retry.budget", retry.budget, 0.0..=MAX_RETRY_BUDGET)?;
        }

        if let Some(breaker) = self.breaker {
            field.range("breaker.threshold", breaker.threshold, MIN_BREAKER_THRESHOLD..=1.0)?;
            field.range("breaker.trial_calls", breaker.trial_calls, 1..=limits::CONCURRENCY)?;
            match breaker.window {
                Window::Calls(calls) => {
                    field.range("breaker.window.calls", calls, 1..=limits::CONCURRENCY)?;
                }
                Window::Time(time) => {
                    field.range("breaker.window.time", time, Micros(1)..=MAX_BREAKER_WINDOW)?;
                }
            }
        }
        Ok(())
    }
}

impl Service {
    pub(crate) fn validate(&self, field: &Field) -> Result<(), Error> {
        field.range("instances", self.instances, 1..=limits::INSTANCES)?;
        field.range("standby", self.standby, 0..=self.instances)?;
        field.range("workers", self.workers, 1..=limits::CONCURRENCY)?;

        field.range("balancer.choices", self.balancer.choices, 1..=MAX_COUNT)?;
        if let Some(check) = self.balancer.health_check {
            let field = field.key("balancer.health_check");
            field.range("interval", check.interval, Micros::from_millis(1)..=Micros::LATEST)?;
            field.range("unhealthy_after", check.unhealthy_after, 1..=MAX_COUNT)?;
            field.range("healthy_after", check.healthy_after, 1..=MAX_COUNT)?;
        }
        if let Some(ejection) = self.balancer.outlier_ejection {
            let field = field.key("balancer.outlier_ejection");
            field.range("failures", ejection.failures, 1..=MAX_COUNT)?;
            field.range("max_percent", ejection.max_percent, 0..=100)?;
        }

        if let Some(limiter) = self.rate_limit {
            field.range("rate_limit.limit", limiter.limit, 1..=MAX_RATE_LIMIT)?;
            field.range("rate_limit.burst", limiter.burst, 1..=MAX_RATE_LIMIT)?;
            field.positive("rate_limit.window", limiter.window)?;
        }

        if let Some(slowdown) = self.slowdown {
            slowdown.validate(&field.key("slowdown"))?;
        }
        if let Some(warmup) = self.warmup {
            field.range("warmup.factor", warmup.factor, 1.0..=MAX_WARMUP_FACTOR)?;
            field.positive("warmup.duration", warmup.duration)?;
        }
        Ok(())
    }
}

impl Slowdown {
    pub(crate) fn validate(&self, field: &Field) -> Result<(), Error> {
        field.range("per_request", self.per_request, 0.0..=MAX_SLOWDOWN_PER_REQUEST)
    }
}

impl Traffic {
    /// Checks a source in a run that lasts until `end`.
    pub(crate) fn validate(&self, field: &Field, end: Micros) -> Result<(), Error> {
        field.range("sessions", self.sessions, 1..=u32::MAX)?;
        field.range("credits", self.credits, 1..=limits::CONCURRENCY)?;
        let is_closed = matches!(self.arrivals, Arrivals::Closed { .. });
        field.key("credits").ensure(
            !is_closed || self.credits.is_none(),
            "a closed loop already limits its requests in flight; set `users` instead",
        )?;

        field.range("start", self.start, Micros::ZERO..=end)?;
        field.range("stop", self.stop, self.start..=Micros::LATEST)?;
        self.keys.validate(&field.key("keys"))?;

        let field = field.key("arrivals");
        let Some(rate) = self.arrivals.validate(&field)? else { return Ok(()) };
        let stop = self.stop.unwrap_or(end).min(end);
        let expected = rate * seconds(stop.minus(self.start));
        let requests = expected.min(self.limit.unwrap_or(u64::MAX) as f64);
        field.ensure(
            requests <= limits::REQUESTS,
            &format!(
                "this would send more than {} requests; lower the rate or shorten the run",
                limits::REQUESTS
            ),
        )
    }
}

impl Arrivals {
    /// Checks the settings, and returns the mean rate if it's known in advance.
    fn validate(&self, field: &Field) -> Result<Option<f64>, Error> {
        let check =
            |key, rate: f64| field.range(key, rate, 0.0..=limits::RATE).map(|()| Some(rate));
        match *self {
            Self::Constant(rate) => check("constant", rate),
            Self::Poisson(rate) => check("poisson", rate),
            Self::Ramp { from, to } => {
                check("ramp.from", from)?;
                check("ramp.to", to)?;
                Ok(Some(from.midpoint(to)))
            }
            Self::Burst { size, every } => {
                field.range("burst.size", size, 1..=limits::CONCURRENCY)?;
                field.positive("burst.every", every)?;
                Ok(every.map(|every| f64::from(size) / seconds(every)))
            }
            Self::Closed { users, think } => {
                field.range("closed.users", users, 1..=limits::CONCURRENCY)?;
                think.validate(&field.key("closed.think"))?;
                Ok(None)
            }
        }
    }
}

impl Keys {
    fn validate(&self, field: &Field) -> Result<(), Error> {
        match *self {
            Self::Sequential | Self::Session => Ok(()),
            Self::Uniform(keys) => field.range("uniform", keys, 1..=u32::MAX),
            Self::Zipf { keys, exponent } => {
                field.range("zipf.keys", keys, 1..=u32::MAX)?;
                field.range("zipf.exponent", exponent, 0.0..=MAX_ZIPF_EXPONENT)
            }
            Self::Hot { keys, share } => {
                field.range("hot.keys", keys, 2..=u32::MAX)?;
                field.range("hot.share", share, 0.0..=1.0)
            }
            Self::Trace(ref keys) => {
                field.ensure(!keys.is_empty(), "the trace is empty; add at least one key")
            }
            Self::File(_) => {
                Err(field.error("files can't be read here; list the keys with `trace`"))
            }
        }
    }
}
