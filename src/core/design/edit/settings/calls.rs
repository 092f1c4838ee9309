//! The settings of steps, calls, and consumer groups.

use hb_service_sim::{
    Ack, Assignor, BreakerConfig, BrokerKind, Call, ComponentKind, Condition, ConsumerGroup,
    Design, Failure, Jitter, PeriodicJob, RetryConfig, Step, Transaction, display_name,
};
use hb_theory::Micros;

use super::millis;
use crate::edit::{
    Draft, SettingId, Site, describe,
    form::{Form, Level},
    graph,
    offers::MAX_CANDIDATES,
};

/// The attempts that adaptive throttling allows for each success, when it's first switched on.
const INITIAL_THROTTLE: f64 = 2.0;
/// The retries that a new retry budget allows per call.
const INITIAL_RETRY_BUDGET: f64 = 0.1;

/// Declares the settings of a step, a consumer group, or a job, and then those of its call.
pub(super) fn visit_site(form: &mut Form<'_>, draft: Draft<'_>, design: &mut Design, site: &Site) {
    match site {
        Site::Step(id) => {
            if let Some(step) = id.get_mut(design) {
                visit_step(form, draft, step);
            }
        }
        Site::Consumer(name, index) => {
            if let Some(broker) = graph::broker_mut(design, name)
                && let Some(group) = broker.groups.get_mut(*index)
            {
                visit_consumer_group(form, broker.kind, group);
            }
        }
        Site::Job(name, index) => {
            if let Some(table) = graph::table_mut(design, name, *index)
                && let Some(job) = &mut table.job
            {
                visit_job(form, job);
            }
        }
        Site::Branch(..) | Site::Origin(_) => {}
    }

    visit_target(form, design, site);
    visit_transaction(form, design, site);

    let calls_database = graph::call_at(design, site)
        .is_some_and(|caller| graph::database(design, &caller.call.to).is_some());
    let Some(call) = site.call_mut(design) else {
        return;
    };
    visit_policies(form, call);

    form.level = Level::Physics;
    form.time(SettingId::NetworkDelay, "The delay in each direction.", &mut call.latency);
    if calls_database {
        form.optional(
            SettingId::ValueSize,
            "A large value holds a connection for 10 ms per megabyte.",
            &mut call.megabytes,
            1..=1_000,
        );
    }
}

fn visit_job(form: &mut Form<'_>, job: &mut PeriodicJob) {
    form.number(
        SettingId::RunEvery,
        "The time between scans of the table.",
        &mut job.every,
        millis(10, 60_000),
    );
    form.number(
        SettingId::MinimumAge,
        "Leave newer rows to the requests that wrote them.",
        &mut job.min_age,
        millis(0, 60_000),
    );
}

fn visit_step(form: &mut Form<'_>, draft: Draft<'_>, step: &mut Step) {
    match step {
        Step::Compute(time) => {
            if draft.challenge.is_some() {
                form.level = Level::Physics;
            }
            form.time(SettingId::ComputeTime, "How long this step holds a worker.", time);
        }
        Step::StopUnless(condition) => visit_condition(form, condition),
        Step::Read(call)
        | Step::Write(call)
        | Step::ConditionalWrite(call)
        | Step::Increment(call) => {
            let operations = [
                (Step::Read(call.clone()), "Read"),
                (Step::Write(call.clone()), "Write"),
                (Step::ConditionalWrite(call.clone()), "Conditional write"),
                (Step::Increment(call.clone()), "Atomic increment"),
            ];
            form.variant(SettingId::Operation, describe::step_help(step), step, &operations);
        }
        Step::Call(_) | Step::Parallel(_) | Step::Publish(_) | Step::Undo(_) | Step::Purge(_) => {}
    }
}

fn visit_condition(form: &mut Form<'_>, condition: &mut Condition) {
    let (Condition::AtMost(limit) | Condition::AtLeast(limit)) = *condition;
    let tests = [(Condition::AtMost(limit), "At most"), (Condition::AtLeast(limit), "At least")];
    form.variant(
        SettingId::Condition,
        "Tests the last value that was read or written.",
        condition,
        &tests,
    );

    let (Condition::AtMost(limit) | Condition::AtLeast(limit)) = condition;
    form.number(
        SettingId::ConditionLimit,
        "A key’s value is 0 until its first write.",
        limit,
        0..=1_000,
    );
}

fn visit_target(form: &mut Form<'_>, design: &mut Design, site: &Site) {
    let Some(mut to) = site.call_mut(design).map(|call| call.to.clone()) else {
        return;
    };

    let mut addresses = graph::addresses(design);
    // Keep a service's write from silently turning into a call, or its call into a read.
    if graph::kind(design, site.owner()) == Some(ComponentKind::Service) {
        let calls_store = graph::is_store(design, &to);
        addresses.retain(|address| graph::is_store(design, address) == calls_store);
    }
    addresses.truncate(MAX_CANDIDATES);

    let name = |address: &String| describe::address(address);
    let help = "The component that handles this.";
    let changed = form.menu(SettingId::SendTo, help, &mut to, addresses, &name);
    if changed {
        site.retarget(design, &to);
    }
}

/// Declares the other tables that a write changes. Returns `None` unless it writes to a database.
fn visit_transaction(form: &mut Form<'_>, design: &mut Design, site: &Site) -> Option<()> {
    let caller = graph::call_at(design, site)?;
    if !matches!(caller.step?, Step::Write(_) | Step::ConditionalWrite(_) | Step::Increment(_)) {
        return None;
    }

    let tables = graph::database(design, &caller.call.to)?.tables.iter();
    let options: Vec<_> =
        [None].into_iter().chain(tables.map(|table| Some(table.name.clone()))).collect();
    let name =
        |table: &Option<String>| table.as_deref().map_or("No other table".to_owned(), display_name);

    let Transaction { insert, delete } = &mut site.call_mut(design)?.transaction;
    let help = "In the same transaction as this write.";
    form.menu(SettingId::AlsoInsert, help, insert, options.clone(), &name);
    form.menu(SettingId::AlsoDelete, help, delete, options, &name);
    Some(())
}

fn visit_consumer_group(form: &mut Form<'_>, kind: BrokerKind, group: &mut ConsumerGroup) {
    form.number(
        SettingId::Prefetch,
        "The most messages in flight to each consumer instance.",
        &mut group.credits,
        1..=500,
    );

    if kind != BrokerKind::PubSub {
        form.variant(
            SettingId::Acknowledge,
            "If a consumer crashes, acknowledging after processing can duplicate a message, \
             and acknowledging before can lose it.",
            &mut group.ack,
            &[(Ack::After, "After processing"), (Ack::Before, "Before processing")],
        );
        form.optional(
            SettingId::RedeliveryDelay,
            "Redeliver a failed message after this long.",
            &mut group.redelivery_delay,
            millis(10, 30_000),
        );
        form.optional(
            SettingId::DeadLetterAfter,
            "Give up on a message after this many deliveries.",
            &mut group.dead_letter_after,
            1..=50,
        );
    }

    form.level = Level::More;
    match kind {
        BrokerKind::Queue => {
            form.number(
                SettingId::VisibilityTimeout,
                "Redeliver a message that is unacknowledged this long.",
                &mut group.visibility_timeout,
                millis(100, 60_000),
            );
        }
        BrokerKind::Log { .. } => visit_log_consumers(form, group),
        BrokerKind::PubSub => {}
    }
}

/// Declares the settings that only the consumers of a partitioned log have.
fn visit_log_consumers(form: &mut Form<'_>, group: &mut ConsumerGroup) {
    form.level = Level::Main;
    let changed = form.number(
        SettingId::SessionTimeout,
        "Reassign a silent consumer’s partitions after this long.",
        &mut group.session_timeout,
        millis(500, 60_000),
    );
    if changed {
        group.heartbeat = group.heartbeat.min(group.session_timeout);
    }

    form.optional(
        SettingId::BatchSize,
        "Process this many waiting messages together, which makes each much cheaper.",
        &mut group.batch,
        2..=1_000,
    );

    form.level = Level::More;
    form.number(
        SettingId::HeartbeatInterval,
        "How often a consumer reports that it’s alive.",
        &mut group.heartbeat,
        millis(100, 10_000),
    );

    let assignors = [
        (Assignor::Range, "Range"),
        (Assignor::RoundRobin, "Round robin"),
        (Assignor::Sticky, "Sticky"),
    ];
    form.variant(
        SettingId::PartitionAssignor,
        "Sticky moves the fewest partitions in a rebalance.",
        &mut group.assignor,
        &assignors,
    );
}

fn visit_policies(form: &mut Form<'_>, call: &mut Call) {
    form.optional(
        SettingId::Timeout,
        "Give up on an attempt after this long. The callee keeps working.",
        &mut call.timeout,
        millis(5, 30_000),
    );
    visit_retries(form, call);

    form.level = Level::Main;
    form.switch(
        SettingId::IdempotencyKey,
        "A repeated attempt’s writes are applied only once.",
        &mut call.idempotency_key,
    );

    form.level = Level::More;
    visit_breaker(form, call);
    form.switch(
        SettingId::Fallback,
        "If this fails, continue with a degraded response.",
        &mut call.fallback,
    );
    form.optional(
        SettingId::Bulkhead,
        "The most attempts in flight from each instance.",
        &mut call.bulkhead,
        1..=1_000,
    );
    form.optional(
        SettingId::HedgeAfter,
        "Send a duplicate if there’s no response by then.",
        &mut call.hedge,
        millis(1, 5_000),
    );
    form.optional(
        SettingId::Deadline,
        "The time limit for all attempts together.",
        &mut call.deadline,
        millis(10, 60_000),
    );
    form.switch(
        SettingId::PropagateDeadline,
        "Tell the callee when the caller will give up.",
        &mut call.propagate_deadline,
    );
    form.feature(
        SettingId::AdaptiveThrottling,
        "Send fewer requests while few of them succeed.",
        &mut call.throttle,
        INITIAL_THROTTLE,
    );
    form.optional(
        SettingId::FanOut,
        "Make this many calls, or access this many keys, in parallel.",
        &mut call.fan_out,
        2..=5_000,
    );
}

fn visit_breaker(form: &mut Form<'_>, call: &mut Call) {
    let breaker = form.feature(
        SettingId::CircuitBreaker,
        "Fail fast while the callee keeps failing.",
        &mut call.breaker,
        BreakerConfig::default(),
    );
    let Some(breaker) = breaker else {
        return;
    };

    form.percent(
        SettingId::FailureThreshold,
        "The share of recent calls that must fail to open it.",
        &mut breaker.threshold,
    );
    form.number(
        SettingId::StayOpenFor,
        "The wait before it allows trial calls.",
        &mut breaker.open_for,
        millis(100, 60_000),
    );
}

fn visit_retries(form: &mut Form<'_>, call: &mut Call) {
    // The simulator counts attempts, which include the first.
    let mut retries = call.retry.map_or(0, |retry| retry.attempts.saturating_sub(1) as usize);
    let changed = form.count(
        SettingId::Retries,
        "How many more attempts to make after a failure.",
        &mut retries,
        0..=20,
    );
    if changed {
        let attempts = u32::try_from(retries + 1).ok().filter(|&attempts| attempts > 1);
        let config = call.retry.unwrap_or_default();
        call.retry = attempts.map(|attempts| RetryConfig { attempts, ..config });
    }

    let Some(retry) = &mut call.retry else {
        return;
    };
    visit_backoff(form, retry);

    form.level = Level::More;
    let budget = form.feature(
        SettingId::RetryBudget,
        "Limit retries to a share of all calls.",
        &mut retry.budget,
        INITIAL_RETRY_BUDGET,
    );
    if let Some(budget) = budget {
        form.percent(SettingId::BudgetSize, "10% allows one retry per ten calls.", budget);
    }

    visit_retry_filter(form, call);
    form.switch(
        SettingId::RetryOnAnotherInstance,
        "Avoid the service instance that just failed.",
        &mut call.retry_elsewhere,
    );
}

fn visit_backoff(form: &mut Form<'_>, retry: &mut RetryConfig) {
    let mut backoff = (retry.backoff > Micros::ZERO).then_some(retry.backoff);
    form.optional(
        SettingId::Backoff,
        "The wait before the first retry. It doubles each time.",
        &mut backoff,
        millis(1, 10_000),
    );
    retry.backoff = backoff.unwrap_or(Micros::ZERO);
    if backoff.is_none() {
        return;
    }

    let jitters = [
        (Jitter::None, "None"),
        (Jitter::Full, "Full"),
        (Jitter::Equal, "Equal"),
        (Jitter::Decorrelated, "Decorrelated"),
    ];
    form.variant(
        SettingId::Jitter,
        "Randomize the wait so that callers don’t retry together.",
        &mut retry.jitter,
        &jitters,
    );

    form.level = Level::More;
    form.number(
        SettingId::MaximumBackoff,
        "The wait stops doubling here.",
        &mut retry.max_backoff,
        millis(10, 60_000),
    );
}

/// Declares which failures a call retries.
fn visit_retry_filter(form: &mut Form<'_>, call: &mut Call) {
    let outages = vec![Failure::Unavailable, Failure::Reset];
    let transient = vec![Failure::Timeout, Failure::Unavailable, Failure::Reset];
    let filters = vec![
        None,
        Some(vec![Failure::Conflict]),
        Some(vec![Failure::Unavailable]),
        Some(outages),
        Some(transient),
    ];
    let name = |filter: &Option<Vec<Failure>>| match filter {
        Some(failures) => describe::list(failures.iter().map(|failure| failure.label().to_owned())),
        None => "Any temporary failure".to_owned(),
    };

    let help = "Other failures are returned immediately.";
    form.menu(SettingId::RetryOn, help, &mut call.retry_on, filters, &name);
}
