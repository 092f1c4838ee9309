//! Explains why a call was slow or failed.

use hb_service_sim::{
    Change, ComponentId, ComponentKind, Database, Failure, LimiterAlgorithm, Node, ReadRouting,
};
use hb_theory::Micros;

use super::{
    Cause, Traced,
    critical_path::{Phase, Segment},
    load::SATURATED,
    scene::ROOT,
};
use crate::{
    Action, CacheAction, CallAction, DatabaseAction, RECOVERY, Topic,
    text::{count, time},
};

/// A response that is missing for this long was held up, because no network here is that slow.
const HELD_UP: Micros = Micros::from_millis(100);

impl Traced<'_> {
    /// Explains where most of the request's time went.
    pub(super) fn why_slow(self) -> Option<Cause> {
        let outcome = match self.span(ROOT).end {
            Some(_) => "this request took",
            None => "this request was still unfinished after",
        };
        Some(
            self.time_spent(ROOT)?
                .introduced_by(&format!("{outcome} {}, and ", self.duration(ROOT))),
        )
    }

    /// Explains why the request failed, got a degraded response, or took too long to count.
    pub(super) fn why_failed(self) -> Option<Cause> {
        let root = self.span(ROOT);
        let is_degraded = self.audit().is_some_and(|audit| audit.degraded);

        match (root.end, root.failure) {
            (Some(_), Some(_)) => {
                Some(self.failure(ROOT)?.introduced_by("this request failed because "))
            }
            (Some(_), None) if is_degraded => {
                let cause = self.hidden_failure(None)?;
                Some(cause.leading_to("this request got only a degraded response"))
            }
            _ => self.why_slow(),
        }
    }

    /// Replaces a database's overload with the consumer that caused it, if one did. This applies
    /// only to what a client waited for: slowing a consumer down can't help its own messages.
    pub(super) fn blame_background_work(self, cause: Cause) -> Cause {
        let is_load = matches!(
            cause.topic,
            Topic::ReadLoad
                | Topic::WriteLoad
                | Topic::HotKey
                | Topic::HotShard
                | Topic::NoisyNeighbor
        );
        let store = cause.component.filter(|_| is_load);

        let period = self.span(ROOT).start..self.end(ROOT);
        match store.and_then(|store| self.scene.unpaced_consumer(store, &period)) {
            Some(consumer) => consumer.behind(cause),
            None => cause,
        }
    }

    /// Explains the failed call that a fallback replaced. With a `target`, the call must lead to
    /// work there that the request had promised.
    pub(super) fn hidden_failure(self, target: Option<ComponentId>) -> Option<Cause> {
        let hidden = self.spans().rfind(|&index| {
            let callee = self.callee(index);
            self.is_hidden(index) && target.is_none_or(|target| self.scene.reaches(callee, target))
        })?;
        let caller = self.caller(hidden)?;
        let origin = self.origin(hidden);
        let prefix = format!("{} used a fallback, because ", self.scene.name(caller));
        let cause = self.reason(origin)?.introduced_by(&prefix);

        // Had the failure been reported, the work could have been retried or refused.
        let is_recoverable = matches!(
            cause.topic,
            Topic::Bulkheads | Topic::Breakers | Topic::Retries | Topic::Timeouts | Topic::Races
        );
        if is_recoverable && target.is_some() {
            return Some(cause.about(Topic::Fallbacks).fixed_at(caller));
        }

        // Removing the fallback wouldn't fix the failure that it hid.
        let is_brief = cause.topic == Topic::Retries
            && self.span(origin).failure != Some(Failure::Unavailable);
        if is_brief {
            return Some(cause.fixed_at(caller).or_try(self.on_call(hidden, CallAction::Retry)));
        }
        Some(cause)
    }

    /// Returns whether a call's last attempt failed, but the caller that waited for it didn't.
    fn is_hidden(self, index: usize) -> bool {
        let span = self.span(index);
        let has_failed = span.failure.is_some_and(|failure| failure != Failure::Canceled);

        let last = self.siblings(index).next_back();
        let is_last_attempt = last.is_some_and(|last| self.span(last).attempt == span.attempt);
        let caller_went_on = span.parent.is_some_and(|parent| {
            self.span(parent).failure.is_none() && !self.scene.defers(self.callee(parent))
        });
        has_failed && is_last_attempt && caller_went_on
    }

    /// Formats how long a span's caller waited for it.
    pub(super) fn duration(self, index: usize) -> String {
        time(self.end(index).minus(self.span(index).start))
    }

    /// Describes where most of a span's time went, as a predicate.
    pub(super) fn time_spent(self, index: usize) -> Option<Cause> {
        let scene = self.scene;
        let Segment { span: slowest, phase, length } = self.longest_wait(index)?;
        let callee = self.callee(slowest);
        let name = scene.name(callee);
        let spent = format!("spent {} of that", time(length));

        // A call that a cache made on the way means that the cache missed.
        let calls = self.ancestry(slowest).take_while(|&call| call != index);
        let callers = calls.filter_map(|call| self.caller(call));
        let missed_cache = callers.filter(|&id| scene.cache(id).is_some()).last();

        Some(match (phase, missed_cache) {
            (Phase::Backoff, _) => {
                self.backoff(slowest)?.introduced_by(&format!("{spent} waiting to retry, because "))
            }
            (Phase::Queue, _) => {
                self.queueing(slowest)?.leading_to(&format!("{spent} in the queue of {name}"))
            }
            (Phase::Work, _) if scene.kind(callee) == ComponentKind::Cache => {
                self.shared_wait(slowest, &spent)?
            }
            (Phase::Work, _) if scene.is_broker(callee) => {
                let broker = self.callee_with_fault(slowest);
                let clause = format!("{spent} waiting for room or an acknowledgment from {broker}");
                Cause::new(Topic::ConsumerLag, callee, clause)
            }
            (_, Some(cache)) => {
                let place = if phase == Phase::Work { "in" } else { "on the network to and from" };
                let clause =
                    format!("{spent} {place} {name}, after a miss in {}", scene.name(cache));
                Cause::new(Topic::HitRatio, cache, clause)
            }
            (Phase::Work, None) => {
                let clause = format!("{spent} waiting for {}", self.callee_with_fault(slowest));
                // Someone else's service can't be made faster, but a response needn't wait for it.
                let defer =
                    self.on_call(slowest, CallAction::Defer).filter(|_| scene.is_external(callee));
                Cause::new(Topic::SlowDependency, callee, clause)
                    .fixed_at(self.caller(slowest))
                    .or_try(defer)
            }
            (Phase::Network, None) => {
                let clause = format!("{spent} on the network to and from {name}");
                Cause::new(Topic::Timeouts, callee, clause).fixed_at(self.caller(slowest))
            }
        })
    }

    /// Names a span's callee, with any fault that its instance had when the call arrived.
    fn callee_with_fault(self, index: usize) -> String {
        let span = self.span(index);
        let name = self.scene.name(self.callee(index));
        let arrived = span.arrived.unwrap_or(span.start);

        match span.node.and_then(|node| self.scene.fault(node, arrived)) {
            Some(state) => format!("{name}, which was {state}"),
            None => name,
        }
    }

    /// Explains the failure of an attempt that its caller then waited to retry.
    fn backoff(self, attempt: usize) -> Option<Cause> {
        let cause = self.reason(self.origin(attempt))?;
        let retrier = self.caller(attempt)?;
        Some(if cause.topic == Topic::Retries { cause.fixed_at(retrier) } else { cause })
    }

    /// Explains the time `spent` in a cache that was already fetching the key for another request.
    fn shared_wait(self, index: usize, spent: &str) -> Option<Cause> {
        let scene = self.scene;
        let cache = self.callee(index);
        let origin = scene.origin_of(cache)?;
        let period = self.span(index).start..self.end(index);

        let name = scene.name(cache);
        let clause =
            format!("{spent} in {name}, waiting for a fetch that another request had started");
        Some(match scene.bottleneck_behind(cache, &period) {
            Some(node) => scene.overload(node, &period).leading_to(&clause),
            None => Cause::new(Topic::HitRatio, origin, clause).fixed_at(cache),
        })
    }

    /// Explains the queue that a span waited in or was rejected from.
    fn queueing(self, index: usize) -> Option<Cause> {
        let scene = self.scene;
        let span = self.span(index);
        let node = span.node?;
        let left_queue = span.served.or(span.finished).unwrap_or(Micros::END);
        let period = span.arrived?..left_queue.min(self.end(index));

        let limiter = scene.service(node.component).and_then(|service| service.rate_limit);
        let has_leaky_bucket =
            limiter.is_some_and(|limiter| limiter.algorithm == LimiterAlgorithm::LeakyBucket);
        if has_leaky_bucket && scene.utilization(node, &period) < SATURATED {
            let clause = format!(
                "the leaky bucket of {} was holding requests back to its rate limit",
                scene.name(node.component)
            );
            return Some(Cause::new(Topic::RateLimits, node.component, clause));
        }

        Some(scene.congestion(node, &period, self.callee(ROOT)))
    }

    /// Returns the innermost span whose failure a failed span passed on.
    pub(super) fn origin(self, index: usize) -> usize {
        let span = self.span(index);
        let passed_on = |&child: &usize| {
            let child = self.span(child);
            span.finished.is_some_and(|at| Some(at) <= span.end && child.end == Some(at))
                && child.failure == span.failure
                && !span.response_lost
        };
        self.children(index).rfind(passed_on).map_or(index, |child| self.origin(child))
    }

    /// Explains a failed span, and whether it was retried.
    pub(super) fn failure(self, index: usize) -> Option<Cause> {
        let origin = self.origin(index);
        let cause = self.reason(origin)?;
        if !matches!(cause.topic, Topic::Retries | Topic::Timeouts) {
            return Some(cause);
        }
        let is_temporary = cause.topic == Topic::Retries;

        // These are the calls from the origin up to this span, innermost first.
        let parent = self.span(index).parent;
        let calls = self.ancestry(origin).take_while(|&call| Some(call) != parent && call != ROOT);
        let Some(retried) = calls.clone().filter(|&call| self.span(call).attempt > 1).last() else {
            // Only a caller that outlives the failure can retry it, and the client always does.
            let is_brief = matches!(self.span(origin).failure?, Failure::Error | Failure::Timeout);
            let call = if is_brief { origin } else { calls.last()? };
            let retry = self.on_call(call, CallAction::Retry).filter(|_| is_temporary);
            let cause = cause.with_detail("nothing retried the call");
            return Some(cause.fixed_at(self.caller(call)).or_try(retry));
        };

        let first = self.siblings(retried).next()?;
        let caller = self.caller(retried)?;
        let attempts = count(self.span(retried).attempt as usize, "attempt");
        let elapsed = time(self.end(retried).minus(self.span(first).start));
        let note = format!("{} gave up after {attempts} in {elapsed}", self.scene.name(caller));

        let retry = self.on_call(retried, CallAction::RetryLonger).filter(|_| is_temporary);
        Some(cause.with_detail(&note).fixed_at(caller).or_try(retry))
    }

    /// Says why the span that a failure started in failed.
    pub(super) fn reason(self, index: usize) -> Option<Cause> {
        let scene = self.scene;
        let span = self.span(index);
        let callee = self.callee(index);
        let caller = self.caller(index);
        let name = scene.name(callee);

        // A failure comes either from the callee itself or from a policy of the caller.
        let own = |topic, clause| Cause::new(topic, callee, clause);
        let policy = |topic, clause| Cause::new(topic, caller, clause);

        Some(match span.failure? {
            Failure::Reset if span.response_lost => {
                own(Topic::Retries, format!("{name} did the work, but its response was lost"))
            }
            _ if self.shared_a_fetch(index) => self.shared_failure(index)?,
            Failure::Timeout | Failure::Expired => self.timeout(index)?,
            Failure::QueueFull if scene.is_broker(callee) => {
                own(Topic::ConsumerLag, format!("{name} was at its backlog limit"))
            }
            Failure::QueueFull => {
                self.queueing(index)?.leading_to(&format!("the queue of {name} was full"))
            }
            Failure::Shed => {
                self.queueing(index)?.leading_to(&format!("{name} shed it from its queue"))
            }
            Failure::RateLimited => {
                let limit = scene.service(callee)?.rate_limit?;
                let rate = format!("{} requests per {}", limit.limit, limit.window);
                own(Topic::RateLimits, format!("it was over the rate limit of {name}, {rate}"))
            }
            Failure::Throttled => {
                policy(Topic::Breakers, format!("calls to {name} were being throttled"))
            }
            Failure::BreakerOpen => {
                policy(Topic::Breakers, format!("the circuit breaker for {name} was open"))
            }
            Failure::BulkheadFull => {
                let name = scene.name_with_fault(callee, span.start);
                policy(Topic::Bulkheads, format!("the bulkhead was full on the call to {name}"))
            }
            Failure::Unavailable if caller.is_some_and(|id| scene.is_broker(id)) => {
                let clause = format!("the instance of {name} that had the message was down");
                own(Topic::Redelivery, clause)
            }
            Failure::Unavailable => {
                self.unavailable(callee, span.node, span.arrived.unwrap_or(span.start))
            }
            Failure::Reset => {
                own(Topic::Retries, format!("an instance of {name} crashed while handling it"))
            }
            Failure::Canceled => policy(Topic::Retries, format!("the caller of {name} crashed")),
            Failure::Error => own(Topic::Retries, format!("{name} returned an error")),
            Failure::Conflict => {
                let key = scene.key;
                let clause =
                    format!("its conditional write to {name} found that the {key} had changed");
                policy(Topic::Races, clause)
            }
            Failure::Exists => {
                let key = scene.key;
                let clause = format!(
                    "its conditional write to {name} had no read to compare with, and the {key} \
                     already had a value"
                );
                policy(Topic::Races, clause)
            }
        })
    }

    /// Returns whether a span failed along with another request's fetch, which has no span here.
    fn shared_a_fetch(self, index: usize) -> bool {
        let span = self.span(index);
        let Some((node, finished)) = span.node.zip(span.finished) else { return false };
        self.scene.cache(node.component).is_some_and(|cache| cache.coalesce)
            && self.scene.fault(node, finished).is_none()
            && span.served.is_some()
            && span.finished <= span.end
    }

    /// Explains a span that [shared a fetch](Self::shared_a_fetch) that failed.
    fn shared_failure(self, index: usize) -> Option<Cause> {
        let scene = self.scene;
        let cache = self.callee(index);
        let origin = scene.origin_of(cache)?;
        let period = self.span(index).start..self.end(index);

        let name = scene.name_with_fault(origin, period.start);
        let clause = format!("it shared another request’s failed fetch from {name}");
        Some(match scene.bottleneck_behind(cache, &period) {
            Some(node) => scene.overload(node, &period).leading_to(&clause),
            None => Cause::new(Topic::Retries, origin, clause),
        })
    }

    /// Explains a span that ran out of time.
    fn timeout(self, index: usize) -> Option<Cause> {
        let span = self.span(index);
        let callee = self.callee(index);
        let caller = self.caller(index);
        let name = self.scene.name(callee);
        let limit = self.duration(index);

        if index == ROOT {
            return Some(Cause::new(Topic::Timeouts, caller, "its deadline passed".to_owned()));
        }

        let is_held_up = span.finished.is_some_and(|at| self.end(index).minus(at) > HELD_UP);
        if span.failure == Some(Failure::Timeout) && is_held_up {
            let clause =
                format!("{name} finished, but its response was delayed past the {limit} timeout");
            return Some(Cause::new(Topic::Timeouts, callee, clause).fixed_at(caller));
        }

        // If the time went to a healthy component's own work, the timeout is too short for it.
        let mut cause = self.time_spent(index)?;
        let is_healthy = cause.component.is_some_and(|id| !self.scene.has_fault(id, span.start));
        let is_work = self.longest_wait(index)?.phase == Phase::Work;
        let is_too_short = cause.topic == Topic::SlowDependency && is_healthy && is_work;
        if cause.topic == Topic::Timeouts || is_too_short {
            cause = cause.about(Topic::Timeouts).fixed_at(caller);
        }
        Some(cause.introduced_by(&format!("the call to {name} timed out after {limit}, and ")))
    }

    /// Returns whether requests to this one's endpoint only ever read a database.
    fn only_reads(self, store: ComponentId) -> bool {
        let Some(audit) = self.audit() else { return false };

        let requests = self.scene.audits.iter();
        let mut alike = requests
            .filter(|other| other.client == audit.client && other.endpoint == audit.endpoint);
        alike.clone().any(|other| other.reads.iter().any(|read| read.store == store))
            && alike.all(|other| other.writes.iter().all(|write| write.store != store))
    }

    /// Explains a call that found a primary down. `brief` describes the outage if it was short.
    fn primary_down(
        self,
        id: ComponentId,
        config: &Database,
        at: Micros,
        brief: Option<&str>,
    ) -> Cause {
        let name = self.scene.name(id);
        let down = format!("the primary of {name} was down");

        let mut events = self.scene.report.events.iter();
        let promotion = events.find(|event| {
            event.change == Change::Promoted && event.node.component == id && event.at >= at
        });
        let is_prompt = config.failover.is_some_and(|delay| delay < RECOVERY);
        let promotion = promotion.filter(|_| is_prompt);

        let temporary = match (brief, promotion) {
            (Some(period), _) => Some(format!("{down}{period}")),
            (_, Some(event)) => {
                Some(format!("{down}, and a replica didn’t take over until {}", event.at))
            }
            _ => None,
        };
        if let Some(clause) = temporary {
            // A write has to wait for a primary, but a read can go to a replica right away.
            let has_idle_replica = config.replicas > 0 && config.read_from == ReadRouting::Primary;
            if has_idle_replica && self.only_reads(id) {
                return self.scene.reads_without_primary(id);
            }
            return Cause::new(Topic::Retries, id, clause);
        }

        let reason = match config.failover {
            _ if config.replicas == 0 => "it has no replica to take over".to_owned(),
            Some(delay) => format!("failover waits {delay}"),
            None => "no replica took over because failover is off".to_owned(),
        };
        Cause::new(Topic::Failover, id, format!("{down}, and {reason}"))
            .try_at(id, Action::Database(DatabaseAction::FailOver))
    }

    /// Explains a call that found an instance down. Retries can cover only a short outage.
    fn unavailable(self, id: ComponentId, node: Option<Node>, at: Micros) -> Cause {
        let scene = self.scene;
        let outage = node
            .and_then(|node| scene.outages(node).into_iter().find(|outage| outage.contains(&at)));
        let is_brief =
            outage.as_ref().is_some_and(|outage| outage.end.minus(outage.start) < RECOVERY);
        let period = match &outage {
            Some(outage) if outage.end < Micros::END => {
                format!(" from {} to {}", outage.start, outage.end)
            }
            _ => String::new(),
        };

        if let Some(config) = scene.database(id) {
            return self.primary_down(id, config, at, is_brief.then_some(period.as_str()));
        }

        let name = scene.name(id);
        let any_up = scene.live_instances(id, at).next().is_some();
        let cause = |topic, clause| Cause::new(topic, id, clause);

        if scene.kind(id) == ComponentKind::Cache {
            let subject = if any_up {
                format!("the instance of {name} that has this {}", scene.key)
            } else {
                name
            };
            let clause = format!("{subject} was down{period}, and calls to it don’t fail open");
            cause(Topic::CacheOutage, clause).try_at(id, Action::Cache(CacheAction::FailOpen))
        } else if any_up && node.is_none() {
            let clause =
                format!("the load balancer had taken every instance of {name} out of rotation");
            cause(Topic::Redundancy, clause)
        } else if any_up {
            let clause =
                format!("the load balancer sent the call to an instance of {name} that was down");
            cause(Topic::Retries, clause)
        } else if is_brief {
            cause(Topic::Retries, format!("{name} was down{period}"))
        } else if scene.info(id).instances == 1 {
            cause(Topic::Redundancy, format!("the only instance of {name} was down"))
                .try_at(id, Action::AddInstances)
        } else {
            cause(Topic::Redundancy, format!("every instance of {name} was down"))
        }
    }
}
