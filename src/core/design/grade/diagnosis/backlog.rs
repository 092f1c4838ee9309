//! Explains what held up the work that a request left to a broker, a job, or a write-behind cache.

use std::ops::Range;

use hb_service_sim::{
    Ack, Broker, BrokerKind, Change, ComponentId, ComponentKind, ConsumerGroup, EdgeId, Failure,
    Node, PartitionBy, Scope, WritePolicy,
};
use hb_theory::Micros;

use super::{Cause, Scene, Traced, load::SATURATED, scene::ROOT};
use crate::{
    Action, GroupAction, Topic,
    text::{count, time},
};

/// A handoff that is processed within this time is less to blame than a write-behind cache.
const PROMPT_HANDOFF: Micros = Micros::from_millis(100);
/// A delivery that succeeds in less time than this can't be why work was late.
const SLOW_DELIVERY: Micros = Micros::from_secs(1);
/// The shortest wait before a redelivery that is a cause in itself.
const SLOW_REDELIVERY: Micros = Micros::from_secs(2);

/// A message or a row that a request left for later. Handoffs sort by their delay.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
struct Handoff {
    /// The time until it was processed, or else until the run ended.
    delay: Micros,
    /// The span that stored it.
    span: usize,
    /// The edge that delivers it.
    edge: EdgeId,
}

/// What happened to a handoff after it was stored.
struct Deliveries {
    /// The broker or the database that stored it.
    source: ComponentId,
    /// The edge that delivers it.
    edge: EdgeId,
    /// The spans of the deliveries that failed before any succeeded.
    failures: Vec<usize>,
    /// The span of the first delivery that didn't fail.
    success: Option<usize>,
    /// From when it was stored to its first delivery, or else to the end of the run.
    queued: Range<Micros>,
    /// The part of `queued` after the response.
    waited: Micros,
    /// The time from the first delivery to the end of the successful one, or else of the run.
    processing: Micros,
}

impl Traced<'_> {
    /// Explains why work at `target` was late or never happened.
    pub(super) fn why_late(self, target: ComponentId) -> Option<Cause> {
        let buffer = self.scene.buffer(target).filter(|&cache| self.caller_of(cache).is_some());
        let buffered = buffer.and_then(|cache| self.scene.flush_delay(cache, self.end(ROOT)));

        match self.slowest_handoff(target) {
            Some(handoff) if handoff.delay > PROMPT_HANDOFF || buffered.is_none() => {
                self.why_undelivered(&self.deliveries(handoff))
            }
            _ => buffered
                .or_else(|| self.hidden_failure(Some(target)))
                .or_else(|| self.why_skipped()),
        }
    }

    /// Explains why acknowledged work at `target` was never done.
    pub(super) fn why_missing(self, target: ComponentId) -> Option<Cause> {
        if let Some(cause) = self.hidden_failure(Some(target)).or_else(|| self.cached_call(target))
        {
            return Some(cause);
        }

        if self.audit()?.deferred {
            self.why_late(target)
        } else {
            self.hidden_failure(None).or_else(|| self.why_skipped())
        }
    }

    /// Finds a cache that answered in place of a service that the request had to call.
    fn cached_call(self, service: ComponentId) -> Option<Cause> {
        let scene = self.scene;
        if scene.service(service).is_none() || self.caller_of(service).is_some() {
            return None;
        }

        let hit = self.spans().find(|&index| {
            let callee = self.callee(index);
            let is_in_front = scene.cache(callee).is_some() && scene.reaches(callee, service);
            is_in_front
                && self.span(index).failure.is_none()
                && self.children(index).next().is_none()
        })?;

        let cache = self.callee(hit);
        let clause = format!(
            "{} reused the response to another request instead of calling {}",
            scene.name(cache),
            scene.name(service)
        );
        let cause = Cause::new(Topic::Incomplete, cache, clause)
            .with_detail("a call that must happen for every request can’t go through a cache");
        Some(cause.fixed_at(self.caller(hit)))
    }

    /// Explains why a request that changed something else never reached `target`.
    pub(super) fn why_abandoned(self, target: ComponentId) -> Option<Cause> {
        if self.span(ROOT).failure.is_none() || self.slowest_handoff(target).is_some() {
            return self.why_late(target);
        }

        let cause = self.failure(ROOT)?.introduced_by("this request failed partway, because ");
        Some(if cause.topic == Topic::Timeouts { cause } else { cause.about(Topic::DualWrite) })
    }

    /// Among the messages and rows that lead to `target`, finds the one that took the longest.
    fn slowest_handoff(self, target: ComponentId) -> Option<Handoff> {
        let scene = self.scene;
        let mut handoffs = Vec::new();
        for index in self.spans().filter(|&index| self.leaves_work(index)) {
            let edges = scene.edges_from(self.callee(index));
            let toward_target = edges.filter(|&edge| scene.reaches(scene.edge(edge).to, target));
            handoffs.extend(toward_target.map(|edge| self.handoff(index, edge)));
        }
        handoffs.into_iter().max()
    }

    /// Returns whether a span stored a message, or a row that a job picked up.
    fn leaves_work(self, index: usize) -> bool {
        let span = self.span(index);
        let callee = self.callee(index);

        let has_effect = span.served.is_some() && (span.failure.is_none() || span.response_lost);
        let is_published = has_effect && self.scene.kind(callee) == ComponentKind::Broker;
        let is_picked_up = self.scene.defers(callee) && self.children(index).next().is_some();
        is_published || is_picked_up
    }

    /// Measures how long one edge took to process what a span stored.
    fn handoff(self, stored: usize, edge: EdgeId) -> Handoff {
        let deliveries = self.spans().filter(|&index| self.span(index).edge == Some(edge));

        // A duplicate that the broker discarded has no deliveries of its own.
        let original = deliveries.clone().next().and_then(|first| self.span(first).parent);
        let span = original.unwrap_or(stored);

        let successes = deliveries.filter(|&index| self.span(index).failure.is_none());
        let done = successes.map(|index| self.end(index)).min().unwrap_or(self.scene.end());
        Handoff { delay: done.minus(self.span(span).start), span, edge }
    }

    fn deliveries(self, Handoff { span, edge, .. }: Handoff) -> Deliveries {
        let all = self.children(span).filter(|&index| self.span(index).edge == Some(edge));
        let has_failed = |index: usize| self.span(index).failure.is_some();
        let failures = all.clone().take_while(|&index| has_failed(index)).collect();
        let success = all.clone().find(|&index| !has_failed(index));

        let run_end = self.scene.end();
        let stored = self.span(span).finished.unwrap_or(self.span(span).start);
        let delivered = all.clone().next().map_or(run_end, |first| self.span(first).start);
        let processed = success.map_or(run_end, |index| self.end(index));

        // The delay that is being explained counts from the response.
        let response = self.span(ROOT).end.filter(|&at| at < delivered);
        let waiting_since = response.map_or(stored, |at| at.max(stored));

        Deliveries {
            source: self.callee(span),
            edge,
            failures,
            success,
            queued: stored..delivered,
            waited: delivered.minus(waiting_since),
            processing: processed.minus(delivered),
        }
    }

    /// Explains why a message or a row was processed late or never.
    fn why_undelivered(self, deliveries: &Deliveries) -> Option<Cause> {
        let scene = self.scene;
        let Some((broker, group)) = scene.group(deliveries.edge) else {
            return self.late_job(deliveries);
        };

        let source = deliveries.source;
        let name = scene.name(source);
        let was_dropped = broker.kind == BrokerKind::PubSub
            && self.audit().is_some_and(|audit| audit.dropped.is_some());
        let is_final = is_at_most_once(broker, group) || self.is_dead_lettered();
        let mostly_processing = deliveries.processing > deliveries.waited;

        match (deliveries.failures.last(), deliveries.success) {
            (None, None) if was_dropped => {
                let clause = format!(
                    "{name} is pub/sub, which drops the messages of a consumer that is down"
                );
                Some(Cause::new(Topic::Redelivery, source, clause))
            }
            (Some(&failed), success) if mostly_processing || (success.is_none() && is_final) => {
                self.failed_delivery(deliveries, failed)
            }
            (_, Some(success)) if mostly_processing => {
                if self.span(success).end.is_some() && deliveries.processing < SLOW_DELIVERY {
                    return self.hidden_failure(None).or_else(|| self.why_skipped());
                }

                let duration = self.duration(success);
                let prefix =
                    format!("the delivery of this request’s message took {duration}, and ");
                Some(self.time_spent(success)?.introduced_by(&prefix))
            }
            _ => {
                let effect = format!("its message waited {} in {name}", time(deliveries.waited));
                Some(scene.consumer_lag(deliveries.edge, &deliveries.queued)?.leading_to(&effect))
            }
        }
    }

    /// Explains a row that a database's periodic job processed late or never.
    fn late_job(self, deliveries: &Deliveries) -> Option<Cause> {
        let database = deliveries.source;
        let name = self.scene.name(database);
        if let Some(&failed) = deliveries.failures.last() {
            let prefix = format!("the job of {name} failed because ");
            return Some(self.failure(failed)?.introduced_by(&prefix));
        }

        let waited = time(deliveries.waited);
        let clause = format!("this request’s row waited {waited} for the job of {name}");
        Some(Cause::new(Topic::DualWrite, database, clause))
    }

    /// Explains why a message's delivery `failed`, and why the next one didn't follow sooner.
    fn failed_delivery(self, deliveries: &Deliveries, failed: usize) -> Option<Cause> {
        let scene = self.scene;
        if deliveries.success.is_none()
            && let Some(cause) = self.refused_insert(failed)
        {
            return Some(cause);
        }

        // The call to the consumer can also have retries of its own.
        let failures = deliveries.failures.iter().map(|&index| self.span(index));
        let attempts = failures.filter(|span| span.attempt == 1 && !span.hedge).count();
        let subject = if attempts == 1 {
            "the delivery of this request’s message".to_owned()
        } else {
            format!("the last of {attempts} deliveries")
        };
        let reason =
            self.reason(self.origin(failed))?.introduced_by(&format!("{subject} failed because "));

        if let Some(policy) = self.redelivery_policy(deliveries, attempts) {
            return Some(policy.behind(reason));
        }

        // If most of the time went to waiting for a redelivery, the consumers were behind.
        let redelivered = deliveries.success.map_or(scene.end(), |index| self.span(index).start);
        let gap = self.end(failed)..redelivered;
        if gap.end.minus(gap.start).0 > deliveries.processing.0 / 2 {
            return Some(scene.consumer_lag(deliveries.edge, &gap)?.behind(reason));
        }
        Some(reason)
    }

    /// Finds a delivery that failed because its key already had a value, which no broker setting
    /// can fix.
    fn refused_insert(self, delivery: usize) -> Option<Cause> {
        let scene = self.scene;
        let write = self.origin(delivery);
        if self.span(write).failure != Some(Failure::Exists) {
            return None;
        }

        let writer = self.author(write)?;
        let clause = format!(
            "{} makes a conditional write without a read, which can only insert, and {} already \
             had a value",
            scene.name(writer),
            scene.key(self.trace.key)
        );
        let advice = "to replace a value, use a plain write, or read the value first";
        Some(Cause::new(Topic::Races, writer, clause).with_detail(advice))
    }

    /// Finds a broker setting that prevented or delayed a redelivery after `attempts` failures.
    fn redelivery_policy(self, deliveries: &Deliveries, attempts: usize) -> Option<Cause> {
        let scene = self.scene;
        let &Deliveries { source, edge, .. } = deliveries;
        let (broker, group) = scene.group(edge)?;
        let is_pub_sub = broker.kind == BrokerKind::PubSub;
        let at_most_once = is_at_most_once(broker, group);
        let is_dead = self.is_dead_lettered();
        let out_of_attempts = group.dead_letter_after.is_some_and(|max| attempts >= max as usize);

        let policy = if is_pub_sub {
            "is pub/sub and delivers at most once, so the message was gone".to_owned()
        } else if at_most_once {
            format!(
                "delivers to {} at most once, because it acknowledges before processing, so the \
                 message was gone",
                scene.name(scene.edge(edge).to)
            )
        } else if is_dead || out_of_attempts {
            format!("gave up on the message after {}", count(attempts, "attempt"))
        } else {
            let timeout = (broker.kind == BrokerKind::Queue).then_some(group.visibility_timeout);
            let wait =
                group.redelivery_delay.or(timeout).filter(|&wait| wait >= SLOW_REDELIVERY)?;
            format!("waits {wait} before it redelivers a message")
        };
        let name = scene.name(source);
        let cause = Cause::new(Topic::Redelivery, source, format!("{name} {policy}"));

        // Neither setting brings back a message that was dropped or given up on.
        let can_help = !is_pub_sub && !is_dead;
        let action =
            if at_most_once { GroupAction::AcknowledgeAfter } else { GroupAction::RedeliverSooner };
        Some(cause.or_try(scene.on_group(edge, action).filter(|_| can_help)))
    }

    fn is_dead_lettered(self) -> bool {
        let mut events = self.scene.report.events.iter();
        events.any(|event| event.change == Change::DeadLettered(self.trace.id))
    }
}

impl Scene<'_> {
    /// Returns a write-behind cache in front of a database.
    pub fn buffer(self, store: ComponentId) -> Option<ComponentId> {
        let is_buffer = |&id: &ComponentId| {
            self.cache(id).is_some_and(|cache| matches!(cache.writes, WritePolicy::WriteBehind(_)))
        };
        self.edges_to(store).map(|edge| self.edge(edge).from).find(is_buffer)
    }

    /// Explains how long a write-behind cache took to save a write that it got at some time.
    pub(super) fn flush_delay(self, cache: ComponentId, at: Micros) -> Option<Cause> {
        let WritePolicy::WriteBehind(delay) = self.cache(cache)?.writes else { return None };
        let store = self.origin_of(cache)?;
        let period = at..at.plus(delay).min(self.end());
        let held = format!("{} holds a write for {delay} before saving it", self.name(cache));

        if self.failing_dependency(cache, &period).is_some() {
            let store_name = self.name_with_fault(store, period.end);
            let clause = format!("{held}, and its saves were failing at {store_name}");
            return Some(Cause::new(Topic::Failover, store, clause));
        }

        let stats = self.stats(Scope::Component(store), &period);
        let mostly_queued = stats.queued.area > stats.in_flight.area / 2;
        if mostly_queued {
            let load = |node: Node| self.utilization(node, &period);
            let busiest = self.instances(store).max_by(|&a, &b| load(a).total_cmp(&load(b)))?;
            return Some(self.overload(busiest, &period).leading_to(&held));
        }

        Some(Cause::new(Topic::WriteBehind, cache, held))
    }

    /// Says why a consumer group didn't get to a message during a period.
    fn consumer_lag(self, edge: EdgeId, period: &Range<Micros>) -> Option<Cause> {
        let cause = self.consumer_bottleneck(edge, period)?;
        if !(cause.topic.is_overload() || cause.topic == Topic::ConsumerLag) {
            return Some(cause);
        }

        // Whatever limits a consumer, a wide fan-out is why each message takes so long.
        let mut callees = self.edges_from(self.edge(edge).to).map(|call| self.edge(call).to);
        let fan_out = callees.find_map(|callee| self.wide_fan_out(callee));
        Some(fan_out.unwrap_or_else(|| cause.or_try(self.on_group(edge, GroupAction::Batch))))
    }

    /// Finds what limited a consumer group during a period.
    fn consumer_bottleneck(self, edge: EdgeId, period: &Range<Micros>) -> Option<Cause> {
        let consumer = self.edge(edge).to;
        self.consumer_outage(consumer, period)
            .or_else(|| self.slow_rebalance(edge, period))
            .or_else(|| self.undivided_work(edge))
            .or_else(|| self.failing_messages(edge, period))
            .or_else(|| self.busy_consumers(consumer, period))
            .or_else(|| self.prefetch_limit(edge, period))
            .or_else(|| self.partition_limit(edge, period))
    }

    /// Finds that all of a consumer's instances were down for most of a period.
    fn consumer_outage(self, consumer: ComponentId, period: &Range<Micros>) -> Option<Cause> {
        let was_down =
            |node: Node| self.outages(node).iter().any(|outage| covers_most(outage, period));
        if !self.instances(consumer).all(was_down) {
            return None;
        }

        let is_alone = self.info(consumer).instances == 1;
        let subject = if is_alone { "the only instance" } else { "every instance" };
        let clause = format!("{subject} of {} was down", self.name(consumer));
        let cause = Cause::new(Topic::Redundancy, consumer, clause);
        Some(cause.or_try(is_alone.then_some((consumer, Action::AddInstances))))
    }

    /// Finds a crashed consumer that kept its partitions of a log for most of a period.
    fn slow_rebalance(self, edge: EdgeId, period: &Range<Micros>) -> Option<Cause> {
        let (broker, group) = self.group(edge)?;
        let timeout = group.session_timeout;

        let is_log = matches!(broker.kind, BrokerKind::Log { .. });
        let mut outages = self.instances(self.edge(edge).to).flat_map(|node| self.outages(node));
        let kept_partitions = |outage: Range<Micros>| {
            let released = outage.end.min(outage.start.plus(timeout));
            covers_most(&(outage.start..released), period)
        };
        if !(is_log && outages.any(kept_partitions)) {
            return None;
        }

        let source = self.edge(edge).from;
        let clause = format!(
            "a consumer of {} had crashed, and it keeps its partitions until its {timeout} \
             session timeout",
            self.name(source)
        );
        let cause = Cause::new(Topic::Rebalancing, source, clause);
        Some(cause.or_try(self.on_group(edge, GroupAction::RebalanceSooner)))
    }

    /// Finds several instances of a consumer that each get every message.
    fn undivided_work(self, edge: EdgeId) -> Option<Cause> {
        let (broker, _) = self.group(edge)?;
        let source = self.edge(edge).from;
        let consumer = self.edge(edge).to;
        if broker.kind != BrokerKind::PubSub || self.info(consumer).instances <= 1 {
            return None;
        }

        let clause = format!(
            "{} is pub/sub, which sends every message to every instance of {}, so adding \
             instances doesn’t divide the work",
            self.name(source),
            self.name(consumer)
        );
        Some(Cause::new(Topic::ConsumerLag, source, clause))
    }

    /// Finds a dependency of a consumer at which earlier messages kept failing.
    fn failing_messages(self, edge: EdgeId, period: &Range<Micros>) -> Option<Cause> {
        let dependency = self.failing_dependency(self.edge(edge).to, period)?;
        let deliveries = self.stats(Scope::Edge(edge), period);
        let mostly_conflicts = deliveries.failed_with(Failure::Conflict) > deliveries.succeeded;

        let subject = if mostly_conflicts {
            self.name(dependency)
        } else {
            self.name_with_fault(dependency, period.start)
        };
        let name = self.name(self.edge(edge).from);
        let clause = format!("earlier messages in {name} kept failing at {subject}");

        let is_database_fault = self.database(dependency).is_some() && !mostly_conflicts;
        let topic = if is_database_fault { Topic::Failover } else { Topic::Redelivery };
        Some(Cause::new(topic, dependency, clause))
    }

    /// Finds an overloaded instance of a consumer, or of something that it calls.
    fn busy_consumers(self, consumer: ComponentId, period: &Range<Micros>) -> Option<Cause> {
        if let Some(node) = self.bottleneck_behind(consumer, period) {
            let effect =
                format!("its consumers were tied up waiting for {}", self.name(node.component));
            return Some(self.overload(node, period).leading_to(&effect));
        }

        let is_saturated = |&node: &Node| self.utilization(node, period) >= SATURATED;
        if let Some(node) = self.live_instances(consumer, period.start).find(is_saturated) {
            return Some(self.overload(node, period));
        }

        // A larger prefetch would only lengthen the queue at a dependency that is already busy.
        let callees = self.edges_from(consumer).map(|edge| self.edge(edge).to);
        let awaited = callees.filter(|&id| !self.is_broker(id));
        let node = awaited.flat_map(|id| self.instances(id)).find(is_saturated)?;
        let effect = format!("its consumers were waiting for {}", self.name(node.component));
        Some(self.overload(node, period).leading_to(&effect))
    }

    /// Finds consumers that had as many messages in flight as their prefetch allows.
    fn prefetch_limit(self, edge: EdgeId, period: &Range<Micros>) -> Option<Cause> {
        let (broker, group) = self.group(edge)?;
        let source = self.edge(edge).from;
        let consumer = self.edge(edge).to;

        let live = self.live_instances(consumer, period.start).count();
        let deliveries = self.stats(Scope::Edge(edge), period);
        let in_flight = deliveries.average(deliveries.in_flight);
        if in_flight < SATURATED * f64::from(group.credits) * live as f64 {
            return None;
        }

        let clause = format!(
            "{} had idle workers, because {} sends each instance only {} at a time (its prefetch)",
            self.name(consumer),
            self.name(source),
            count(group.credits as usize, "message")
        );
        let cause = Cause::new(Topic::ConsumerLag, source, clause);

        // Each partition of a log delivers one message or batch at a time, whatever the prefetch.
        let has_idle_partitions = match broker.kind {
            BrokerKind::Log { partitions } => partitions > group.credits as usize * live,
            _ => true,
        };
        let raise = self.on_group(edge, GroupAction::RaisePrefetch).filter(|_| has_idle_partitions);
        Some(cause.or_try(self.on_group(edge, GroupAction::Batch)).or_try(raise))
    }

    /// Explains lag that has no other cause. In a log, the limit is then a single partition.
    fn partition_limit(self, edge: EdgeId, period: &Range<Micros>) -> Option<Cause> {
        let (broker, group) = self.group(edge)?;
        let source = self.edge(edge).from;
        let BrokerKind::Log { partitions } = broker.kind else {
            let clause = format!("{} fell behind", self.name(self.edge(edge).to));
            return Some(Cause::new(Topic::ConsumerLag, source, clause));
        };

        let name = self.name(source);
        let unit = if group.batch.is_some() { "batch" } else { "message" };
        let serial = format!("each partition of {name} delivers one {unit} at a time");
        let has_failures = self.stats(Scope::Edge(edge), period).failed() > 0;

        Some(match (self.hot_key(period), group.redelivery_delay) {
            (Some(hot), _) if broker.partition_by == PartitionBy::Key => {
                let clause = format!("{serial}, and {hot}, which all go to one partition");
                Cause::new(Topic::HotKey, source, clause)
            }
            (_, Some(delay)) if has_failures => {
                let clause =
                    format!("{serial}, and a failed message blocks its partition for {delay}");
                Cause::new(Topic::Redelivery, source, clause)
                    .or_try(self.on_group(edge, GroupAction::RedeliverSooner))
            }
            _ => {
                let clause = format!(
                    "{serial}, and this message’s partition, one of {partitions}, got more than \
                     it could handle"
                );
                Cause::new(Topic::ConsumerLag, source, clause)
            }
        })
    }
}

/// Returns whether a broker never repeats a failed delivery to a group.
pub(crate) fn is_at_most_once(broker: &Broker, group: &ConsumerGroup) -> bool {
    broker.kind == BrokerKind::PubSub || group.ack == Ack::Before
}

/// Returns whether `part` overlaps more than half of `period`.
fn covers_most(part: &Range<Micros>, period: &Range<Micros>) -> bool {
    let overlap = part.end.min(period.end).minus(part.start.max(period.start));
    overlap.0 > period.end.minus(period.start).0 / 2
}
