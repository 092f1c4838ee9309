//! Small tests that every final stage gets, derived from the design and the challenge's
//! requirements.
//!
//! A stage's traffic and hazards are about its subject. A probe sends a few requests to every
//! endpoint, and looks for damage that no design should do.

use std::collections::BTreeSet;

use hb_service_sim::{
    Arrivals, BrokerKind, Condition, Design, Experiment, Fault, FaultKind, Keys, Replication, Step,
    Traffic, Workload,
};
use hb_theory::Micros;

use crate::{
    Challenge, Check, Requirement, Tier,
    grade::run::Conditions,
    hazard::{self, HazardRun},
    text,
    timers::{self, LONGEST_TIMER},
    walk::{self, Component, component_of},
};

const SECOND: Micros = Micros::from_secs(1);
/// When a probe's failure starts.
const ONSET: Micros = Micros::from_secs(2);
/// Requests per second to each endpoint.
const RATE: u32 = 20;
/// The outages in which failed calls are counted.
const FLOOD_LIMITS: [FloodLimit; 2] = [
    // A few immediate attempts, at no more than two layers.
    FloodLimit { outage: Micros::from_millis(100), failed_calls: 20 },
    // Five immediate attempts for each of a job's ten scans.
    FloodLimit { outage: SECOND, failed_calls: 60 },
];
/// The percentage of requests that may call an external service more than once when nothing
/// fails. This allows a hedge for the slowest calls.
const HEDGED_PERCENT: f64 = 25.0;
/// The most calls to an external service for any request when nothing fails.
const MOST_EXTERNAL_CALLS: usize = 3;
/// How late a slow component's responses are.
const SLOWNESS: Micros = Micros::from_millis(300);
/// The longest that users will wait for a hold to expire or a cache to catch up. A longer TTL
/// counts as none.
const LONGEST_USEFUL_TTL: Micros = Micros::from_secs(15 * 60);
/// The highest `stop-unless` limit in the probe of a busy key, which therefore reaches every limit.
const HIGHEST_LIMIT: u32 = 3;
/// Requests per second for a busy key. Each request finishes before the next one starts.
const BUSY_KEY_RATE: f64 = 1.0;
/// The outage that accepted work must survive. A broker may dead-letter a message after that.
const LONG_OUTAGE: Micros = Micros::from_secs(60);
/// The time between requests for most of a long outage.
const STRIDE: Micros = Micros::from_secs(10);
/// Requests per second to each endpoint as a long outage ends.
const RECOVERY_RATE: f64 = 2.0;
/// The most timers that get outages of their own, which bounds the time that grading takes.
const MOST_TIMERS: usize = 6;
/// The shortest time between a log's redeliveries in a probe. Only one message of each partition is
/// retried, so its default of no delay doesn't multiply the traffic.
const LOG_PACE: Micros = Micros::from_millis(100);
/// How long before a failure requests start or are held up, so that it hits them between two
/// steps.
const LEAD: Micros = Micros::from_millis(300);
/// When a probe interrupts the requests that started at [`ONSET`].
const INTERRUPTION: Micros = Micros(ONSET.0 + SECOND.0 / 2);

/// The most failed calls to a component for one request, in an outage of some length.
#[derive(Clone, Copy)]
struct FloodLimit {
    outage: Micros,
    failed_calls: u32,
}

/// A run, and what must hold in it.
type ProbeRun = (HazardRun, Vec<Requirement>);

/// One kind of damage, and the runs that look for it.
pub(crate) struct Probe {
    /// What a design must do, in a few words.
    pub label: String,
    /// The runs. There are none if the damage can't happen to the design.
    pub runs: Vec<ProbeRun>,
}

/// Lists the probes for a design that has had the challenge's rules applied.
pub(crate) fn probes(challenge: &Challenge, design: &Design) -> Vec<Probe> {
    let planner = Planner::new(challenge, design);
    let probe = |label: &str, runs| Probe { label: label.to_owned(), runs };
    vec![
        probe("Makes no stray writes or calls", planner.side_effects()),
        probe("Keeps working as data grows", planner.busy_key()),
        probe("Doesn’t flood a failing component", planner.storms()),
        probe("Data survives a slow component", planner.slow_components()),
        probe("Accepted work survives a long outage", planner.long_outages()),
        probe("Accepted writes survive a failover", planner.failovers()),
        probe("An abandoned request leaves nothing locked", planner.abandoned_claims()),
        probe("A failed request claims nothing", planner.failed_claims()),
        probe("Undo steps survive an outage", planner.failed_undos()),
        probe("Caches catch up with the data", planner.outdated_caches()),
    ]
}

/// A kind of request: a client, and its endpoint if it has several.
#[derive(Clone, Copy)]
struct Entry<'a> {
    client: &'a str,
    endpoint: Option<&'a str>,
}

impl Entry<'_> {
    fn is_covered_by(self, requirement: &Requirement) -> bool {
        requirement.client.as_deref().is_none_or(|client| client == self.client)
            && requirement.endpoint.as_deref().is_none_or(|name| Some(name) == self.endpoint)
    }

    /// Sends `rate` requests per second, for keys that count up from 0.
    fn traffic(self, rate: f64, start: Micros, stop: Micros) -> Traffic {
        Traffic {
            mix: self.endpoint.map(|name| (name.to_owned(), 1.0)).into_iter().collect(),
            start,
            stop: Some(stop),
            ..Traffic::new(self.client, Arrivals::Constant(rate))
        }
    }

    /// Returns a requirement that covers only this kind of request.
    fn require(self, label: String, check: Check, failure: String) -> Requirement {
        Requirement {
            client: Some(self.client.to_owned()),
            endpoint: self.endpoint.map(str::to_owned),
            ..require(label, check, failure)
        }
    }
}

/// Returns a requirement that covers every request, and tolerates no violations.
fn require(label: String, check: Check, failure: String) -> Requirement {
    Requirement {
        label,
        check,
        client: None,
        endpoint: None,
        source: None,
        from: None,
        until: None,
        tolerance: 0.0,
        unit: None,
        failure: Some(failure),
    }
}

/// Returns an experiment that ends with its traffic.
fn experiment(design: Design, traffic: Vec<Traffic>, faults: Vec<Fault>) -> Experiment {
    let end = traffic.iter().filter_map(|source| source.stop).max().unwrap_or(ONSET);
    Experiment { design, workload: Workload::new(end.plus(SECOND), traffic), faults }
}

/// Raises the redelivery delay of every log's consumer groups to at least [`LOG_PACE`].
fn pace_logs(mut design: Design) -> Design {
    let brokers = design.brokers.iter_mut();
    let logs = brokers.filter(|broker| matches!(broker.kind, BrokerKind::Log { .. }));
    for group in logs.flat_map(|log| &mut log.groups) {
        group.redelivery_delay = group.redelivery_delay.max(Some(LOG_PACE));
    }
    design
}

/// Builds the runs of each probe for one design.
struct Planner<'a> {
    challenge: &'a Challenge,
    design: &'a Design,
    /// Every kind of request that the challenge's clients send.
    entries: Vec<Entry<'a>>,
    /// The requirements of all stages.
    requirements: Vec<&'a Requirement>,
}

impl<'a> Planner<'a> {
    fn new(challenge: &'a Challenge, design: &'a Design) -> Self {
        let mut entries = Vec::new();
        for client in &challenge.design.clients {
            let names = client.endpoints.iter().map(|endpoint| Some(endpoint.name.as_str()));
            let names = names.chain(client.endpoints.is_empty().then_some(None));
            entries.extend(names.map(|endpoint| Entry { client: &client.name, endpoint }));
        }

        let mut requirements = Vec::new();
        for requirement in challenge.stages.iter().rev().flat_map(|stage| &stage.requirements) {
            if !requirements.contains(&requirement) {
                requirements.push(requirement);
            }
        }
        Self { challenge, design, entries, requirements }
    }

    /// Returns the checks of the requirements that cover a kind of request.
    fn checks_of(&self, entry: Entry<'a>) -> impl Iterator<Item = &'a Check> {
        let requirements = self.requirements.iter().copied();
        requirements
            .filter(move |requirement| entry.is_covered_by(requirement))
            .map(|requirement| &requirement.check)
    }

    /// Returns the components that can have an outage, except those behind an external one.
    fn targets(&self) -> impl Iterator<Item = Component<'a>> {
        walk::components(self.design).filter(|target| {
            let is_private = walk::components(self.design)
                .any(|owner| self.challenge.is_external(owner.name) && owner.uses(target.name));
            self.challenge.can_fail(self.design, target.name)
                || (self.challenge.is_external(target.name) && !is_private)
        })
    }

    /// Sends [`RATE`] requests per second to every endpoint.
    fn steady_traffic(&self, start: Micros, stop: Micros) -> Vec<Traffic> {
        self.entries.iter().map(|entry| entry.traffic(RATE.into(), start, stop)).collect()
    }

    /// Returns the requirements that make sense with any traffic and any failure.
    fn promises(&self) -> impl Iterator<Item = Requirement> {
        let is_promise = |requirement: &&Requirement| match requirement.check {
            _ if requirement.source.is_some() => false,
            Check::Stored { .. } | Check::Runs { .. } | Check::FanOut(_) => true,
            Check::Latency { .. }
            | Check::Availability { .. }
            | Check::Cost(_)
            | Check::FailedCalls { .. }
            | Check::Repeats { .. } => false,
            _ => requirement.tolerance == 0.0,
        };
        let promises = self.requirements.iter().copied().filter(is_promise);
        promises.cloned().chain(self.no_stray_writes())
    }

    /// Forbids each endpoint to change the starting databases that no requirement has it write to.
    fn no_stray_writes(&self) -> Vec<Requirement> {
        let mut requirements = Vec::new();
        for &entry in &self.entries {
            for database in &self.challenge.design.databases {
                let may_write = self.checks_of(entry).any(|check| match check {
                    Check::Reads { .. } | Check::SavedIfCopied(_) => false,
                    Check::FanOut(_) => true,
                    Check::Recorded { effect, .. } if *effect == database.name => true,
                    Check::Runs { work, .. } => self.calls(component_of(work), &database.name),
                    _ => check.store() == Some(&database.name),
                });
                if !may_write {
                    let store = text::component(&database.name, Tier::Database.label());
                    requirements.push(entry.require(
                        format!("Only requests that need to may change {store}"),
                        Check::LeavesAlone(database.name.clone()),
                        format!("{{value}} changed {store} for no reason"),
                    ));
                }
            }
        }
        requirements
    }

    /// Returns whether one component calls another in the starting design.
    fn calls(&self, caller: &str, callee: &str) -> bool {
        walk::components(&self.challenge.design)
            .any(|component| component.name == caller && component.uses(callee))
    }

    /// Limits the calls to an external service, to none unless a requirement needs them.
    fn no_stray_calls(&self, service: &Component<'_>, entry: Entry<'a>) -> Vec<Requirement> {
        let is_needed = self.checks_of(entry).any(|check| match check {
            Check::Runs { work, .. } | Check::WrittenAfter { work, .. } => {
                component_of(work) == service.name
            }
            _ => check.store().is_some_and(|store| service.uses(store)),
        });

        let callee = service.phrase();
        let limit = |at_most| {
            entry.require(
                format!("At most {} to {callee} per request", text::count(at_most, "call")),
                Check::Repeats { work: service.name.to_owned(), at_most },
                format!("{{value}} made needless calls to {callee}"),
            )
        };

        if is_needed {
            vec![Requirement { tolerance: HEDGED_PERCENT, ..limit(1) }, limit(MOST_EXTERNAL_CALLS)]
        } else {
            vec![limit(0)]
        }
    }

    /// Sends light traffic without faults, and looks for writes and calls that nothing requires.
    fn side_effects(&self) -> Vec<ProbeRun> {
        let mut requirements = self.no_stray_writes();
        for service in self.targets() {
            if service.tier == Tier::Service && self.challenge.is_external(service.name) {
                let entries = self.entries.iter();
                requirements
                    .extend(entries.flat_map(|&entry| self.no_stray_calls(&service, entry)));
            }
        }

        let traffic = self.steady_traffic(Micros::ZERO, ONSET);
        let hazard_run = HazardRun {
            situation: "every endpoint had light traffic".to_owned(),
            experiment: timers::wait_for_all(experiment(self.design.clone(), traffic, Vec::new())),
            conditions: Conditions::Calm,
        };
        vec![(hazard_run, requirements)]
    }

    /// Sends each endpoint enough requests for one key to pass every `stop-unless` limit.
    fn busy_key(&self) -> Vec<ProbeRun> {
        let mut design = self.design.clone();
        for step in walk::programs_of_design_mut(&mut design).flatten() {
            if let Step::StopUnless(Condition::AtMost(limit) | Condition::AtLeast(limit)) = step {
                *limit = HIGHEST_LIMIT.min(*limit);
            }
        }
        // The stage's own traffic reaches a limit that is this low.
        if design == *self.design {
            return Vec::new();
        }

        let stop = Micros::from_secs(2 * u64::from(HIGHEST_LIMIT));
        let traffic = self.entries.iter().map(|entry| Traffic {
            keys: Keys::Uniform(1),
            ..entry.traffic(BUSY_KEY_RATE, Micros::ZERO, stop)
        });

        let key = &self.challenge.key;
        let hazard_run = HazardRun {
            situation: format!("one {key} passed a stop-unless limit (lowered to {HIGHEST_LIMIT})"),
            experiment: timers::wait_for_all(experiment(design, traffic.collect(), Vec::new())),
            conditions: Conditions::AcceptedOnly,
        };
        vec![(hazard_run, self.promises().collect())]
    }

    /// Fails each component briefly, and counts the calls that it gets in that time.
    fn storms(&self) -> Vec<ProbeRun> {
        // Without fan-outs, every call after a request's first is a retry.
        let mut design = pace_logs(self.design.clone());
        for (call, _) in walk::all_calls_mut(&mut design) {
            call.fan_out = None;
        }

        let mut runs = Vec::new();
        for target in self.targets() {
            for limit in FLOOD_LIMITS {
                runs.extend(self.flood_runs(&design, &target, limit));
            }
        }
        runs
    }

    /// Returns one run for each way that a target can fail, because a call can retry one kind of
    /// failure and not the other.
    fn flood_runs(
        &self,
        design: &Design,
        target: &Component<'_>,
        limit: FloodLimit,
    ) -> [ProbeRun; 2] {
        let FloodLimit { outage, failed_calls } = limit;

        // Endpoints use different keys, so that none fills a cache for another.
        let mut traffic = self.steady_traffic(ONSET, ONSET.plus(outage));
        for (source, first) in traffic.iter_mut().zip((0..).step_by(RATE as usize)) {
            source.keys = Keys::Trace((first..first + u64::from(RATE)).collect());
        }

        let callee = target.phrase();
        let requirement = require(
            format!("At most {failed_calls} failed calls to {callee} per request"),
            Check::FailedCalls { to: target.name.to_owned(), at_most: failed_calls },
            "{value} kept calling it with too little backoff".to_owned(),
        );

        let failures =
            [(FaultKind::ErrorRate(1.0), "returned errors"), (FaultKind::Crash, "was down")];
        failures.map(|(kind, event)| {
            let fault = Fault::new(ONSET, kind, target.name).lasting(outage);
            let hazard_run = HazardRun {
                situation: format!("{callee} {event} for {outage}"),
                experiment: experiment(design.clone(), traffic.clone(), vec![fault]),
                conditions: Conditions::DataOnly,
            };
            (hazard_run, vec![requirement.clone()])
        })
    }

    /// Delays every response from each component, for longer than any client retries. A timeout
    /// that leaves no margin then hides the outcome of every attempt.
    fn slow_components(&self) -> Vec<ProbeRun> {
        // Nothing is lost or restarted, so even approximate totals must add up.
        let is_total = |requirement: &&Requirement| matches!(requirement.check, Check::AddsUp(_));
        let totals = self.requirements.iter().copied().filter(is_total).cloned();

        let mut requirements: Vec<_> = self.promises().chain(totals).collect();
        for requirement in &mut requirements {
            requirement.check = requirement.check.without_deadline();
        }

        let run = |target: Component<'_>| {
            let traffic = self.steady_traffic(ONSET, ONSET.plus(LEAD));
            let late = FaultKind::LateResponses { share: 1.0, delay: SLOWNESS };
            let fault = Fault::new(ONSET, late, target.name).lasting(LONG_OUTAGE);

            let mut experiment = experiment(pace_logs(self.design.clone()), traffic, vec![fault]);
            experiment.workload.duration = ONSET.plus(LONG_OUTAGE);
            let hazard_run = HazardRun {
                situation: format!("{} took {SLOWNESS} longer to respond", target.phrase()),
                experiment: timers::wait_for_all(experiment),
                conditions: Conditions::Calm,
            };
            (hazard_run, requirements.clone())
        };
        self.targets().map(run).collect()
    }

    /// Fails each component for [`LONG_OUTAGE`], and then for just longer than each table's timers.
    fn long_outages(&self) -> Vec<ProbeRun> {
        let mut design = pace_logs(self.design.clone());
        timers::shorten(&mut design);
        self.shrink_lossy_brokers(&mut design);
        let mut runs = self.outages(&design, LONG_OUTAGE);

        // A timer that refunds or releases something can race with retries that outlast it.
        let tables = design.databases.iter().flat_map(|database| &database.tables);
        let delays = tables.flat_map(|table| {
            [table.ttl, table.job.as_ref().map(|job| job.min_age.plus(job.every))]
        });
        let lengths: BTreeSet<_> = delays
            .flatten()
            .filter(|&delay| delay >= SECOND)
            .map(|delay| delay.plus(SECOND))
            .collect();
        for length in lengths.into_iter().take(MOST_TIMERS) {
            // A broker may dead-letter a message by then, which this run shouldn't count as damage.
            if length > LONG_OUTAGE {
                for group in design.brokers.iter_mut().flat_map(|broker| &mut broker.groups) {
                    group.dead_letter_after = None;
                }
            }
            runs.extend(self.outages(&design, length));
        }
        runs
    }

    /// Makes a probe's light traffic fill each broker that the stage's traffic would fill in a
    /// [`LONG_OUTAGE`], if its publishers ignore failures.
    fn shrink_lossy_brokers(&self, design: &mut Design) {
        let stage = self.challenge.stages.last();
        let sources = stage.iter().flat_map(|stage| &stage.workload.traffic);
        let rates = sources.filter_map(|source| match source.arrivals {
            Arrivals::Constant(rate) | Arrivals::Poisson(rate) if source.start == Micros::ZERO => {
                Some(rate)
            }
            _ => None,
        });
        let backlog = rates.sum::<f64>() * (LONG_OUTAGE.0 / SECOND.0) as f64;

        let calls = walk::all_steps(self.design).flat_map(Step::calls);
        let lossy: BTreeSet<_> =
            calls.filter(|call| call.fallback).map(|call| component_of(&call.to)).collect();

        for broker in &mut design.brokers {
            let would_fill = broker.capacity.is_some_and(|capacity| (capacity as f64) < backlog);
            if would_fill && lossy.contains(broker.name.as_str()) {
                broker.capacity = Some(1);
            }
        }
    }

    /// Returns one run for each target, in which every call to it fails for `length`.
    fn outages(&self, design: &Design, length: Micros) -> Vec<ProbeRun> {
        // The outage starts in the middle of some requests. When it ends, others of every age are
        // waiting.
        let end = ONSET.plus(length);
        let sources = |entry: &Entry<'_>| {
            let sparse = SECOND.0 as f64 / STRIDE.0 as f64;
            [
                entry.traffic(RATE.into(), ONSET.minus(LEAD), ONSET),
                entry.traffic(sparse, ONSET, end),
                entry.traffic(RECOVERY_RATE, end.minus(STRIDE).max(ONSET), end.plus(SECOND)),
            ]
        };
        let traffic: Vec<_> = self.entries.iter().flat_map(sources).collect();

        let run = |target: Component<'_>| {
            let outage = Fault::new(ONSET, FaultKind::ErrorRate(1.0), target.name).lasting(length);
            let experiment = experiment(design.clone(), traffic.clone(), vec![outage]);
            let hazard_run = HazardRun {
                situation: format!("{} had an outage of {length}", target.phrase()),
                experiment: timers::wait_for_all(experiment),
                conditions: Conditions::AcceptedOnly,
            };

            // Best-effort data has nowhere to wait if its buffer is what fails.
            let is_buffer = matches!(target.tier, Tier::Broker | Tier::Cache);
            let applies = |requirement: &Requirement| {
                !(is_buffer && matches!(requirement.check, Check::Stored { best_effort: true, .. }))
            };
            (hazard_run, self.promises().filter(applies).collect())
        };
        self.targets().map(run).collect()
    }

    /// Crashes the primary of each database that fails over to an asynchronous replica.
    fn failovers(&self) -> Vec<ProbeRun> {
        let can_lose_writes = |target: &Component<'_>| {
            self.design.databases.iter().any(|database| {
                database.name == target.name
                    && database.failover.is_some()
                    && database.replication == Replication::Async
            })
        };

        let run = |target: Component<'_>| {
            let traffic = self.steady_traffic(Micros::ZERO, ONSET.plus(SECOND));
            let faults = hazard::lose_primary_while_lagging(&target, ONSET);
            let experiment = experiment(pace_logs(self.design.clone()), traffic, faults);
            let hazard_run = HazardRun {
                situation: format!(
                    "the primary of {} crashed while replicas lagged",
                    target.phrase()
                ),
                experiment: timers::wait_for_all(experiment),
                conditions: Conditions::DataOnly,
            };
            (hazard_run, self.promises().collect())
        };
        self.targets().filter(can_lose_writes).map(run).collect()
    }

    /// Restarts the services at [`INTERRUPTION`]. Late responses from the `delayed` components
    /// keep requests in progress until then.
    fn interrupt_calls_to<'n>(&self, delayed: impl IntoIterator<Item = &'n str>) -> Vec<Fault> {
        let late = FaultKind::LateResponses { share: 1.0, delay: LEAD };
        let delay = |name| Fault::new(INTERRUPTION.minus(LEAD), late, name).lasting(LEAD);

        let restarts = hazard::restart_services(self.challenge, self.design, INTERRUPTION);
        delayed.into_iter().map(delay).chain(restarts).collect()
    }

    /// Restarts the services in the middle of their calls to the databases.
    fn interruption(&self) -> Vec<Fault> {
        self.interrupt_calls_to(self.design.databases.iter().map(|database| database.name.as_str()))
    }

    /// Returns the design as it behaves when its users give up after one failure.
    fn without_client_retries(&self) -> Design {
        let mut design = pace_logs(self.design.clone());
        for (call, _) in walk::all_calls_mut(&mut design).filter(|&(_, is_client)| is_client) {
            call.retry = None;
        }
        design
    }

    /// Interrupts requests, and then fails each component that a job has to undo work in.
    fn failed_undos(&self) -> Vec<ProbeRun> {
        let mut design = self.without_client_retries();
        let first_attempts = timers::shorten(&mut design);

        let mut tables = design.databases.iter().flat_map(|database| &database.tables);
        if tables.all(|table| table.job.is_none()) {
            return Vec::new();
        }
        let is_undone = |target: &Component<'_>| {
            walk::all_steps(self.design).any(
                |step| matches!(step, Step::Undo(call) if component_of(&call.to) == target.name),
            )
        };

        let run = |target: Component<'_>| {
            let outage = Fault::new(INTERRUPTION, FaultKind::ErrorRate(1.0), target.name);
            let mut faults = self.interrupt_calls_to([target.name]);
            faults.push(outage.lasting(first_attempts));

            let traffic = self.steady_traffic(ONSET, INTERRUPTION);
            let mut experiment = experiment(design.clone(), traffic, faults);
            experiment.workload.duration = INTERRUPTION.plus(first_attempts);

            let callee = target.phrase();
            let hazard_run = HazardRun {
                situation: format!("services restarted, and then {callee} had an outage"),
                experiment: timers::wait_for_all(experiment),
                conditions: Conditions::DataOnly,
            };
            (hazard_run, self.promises().collect())
        };
        self.targets().filter(is_undone).map(run).collect()
    }

    /// Interrupts requests that compete for keys, and asks for the same keys after every timer.
    fn abandoned_claims(&self) -> Vec<ProbeRun> {
        let mut design = self.without_client_retries();
        let tables = design.databases.iter_mut().flat_map(|database| &mut database.tables);
        for table in tables {
            table.ttl = table.ttl.filter(|&ttl| ttl <= LONGEST_USEFUL_TTL);
        }
        let later = ONSET.plus(SECOND).plus(timers::shorten(&mut design));

        let mut runs = Vec::new();
        for &entry in &self.entries {
            let is_claim =
                |check: &&Check| matches!(check, Check::Stored { unless_taken: true, .. });
            let Some(claim) = self.checks_of(entry).find(is_claim) else { continue };

            let key = &self.challenge.key;
            let requirement = entry.require(
                format!("Each {key} that nobody got is still available"),
                claim.without_deadline(),
                "{value} {were} {outcome}".to_owned(),
            );

            let rounds = [ONSET, later];
            let traffic = rounds.map(|start| entry.traffic(RATE.into(), start, start.plus(SECOND)));
            let experiment = experiment(design.clone(), traffic.into(), self.interruption());
            let hazard_run = HazardRun {
                situation: "users gave up after a restart, and others came much later".to_owned(),
                experiment: timers::wait_for_all(experiment),
                conditions: Conditions::Calm,
            };
            runs.push((hazard_run, vec![requirement]));
        }
        runs
    }

    /// Sends requests that compete for keys during an outage of each component. One that fails
    /// must not keep its key from others.
    fn failed_claims(&self) -> Vec<ProbeRun> {
        let mut traffic = Vec::new();
        let mut requirements = Vec::new();
        for &entry in &self.entries {
            let claim = self.checks_of(entry).find(|check| matches!(check, Check::ClaimedOnce(_)));
            let Some(store) = claim.and_then(Check::store) else { continue };

            let key = &self.challenge.key;
            traffic.push(entry.traffic(RATE.into(), ONSET, ONSET.plus(LEAD)));
            requirements.push(entry.require(
                format!("No {key} is taken by a request that failed"),
                Check::AllOrNothing(store.to_owned()),
                format!("{{value}} failed after taking a {key}"),
            ));
        }
        if requirements.is_empty() {
            return Vec::new();
        }

        let run = |target: Component<'_>| {
            let outage = Fault::new(ONSET, FaultKind::ErrorRate(1.0), target.name);
            let faults = vec![outage.lasting(SECOND)];
            let experiment = experiment(self.without_client_retries(), traffic.clone(), faults);
            let hazard_run = HazardRun {
                situation: format!("{} had an outage, and users gave up", target.phrase()),
                experiment: timers::wait_for_all(experiment),
                conditions: Conditions::DataOnly,
            };
            (hazard_run, requirements.clone())
        };
        self.targets().map(run).collect()
    }

    /// Checks that caches notice writes: soon if nothing fails, and in the end after a restart.
    fn outdated_caches(&self) -> Vec<ProbeRun> {
        if self.design.caches.is_empty() {
            return Vec::new();
        }

        let staleness = self.staleness_limit();
        let wait = staleness.map_or(LONGEST_TIMER, |limit| limit.plus(SECOND));
        let situation = format!("data was read again {wait} after it changed");
        let calm = self.reread(self.design.clone(), wait, Vec::new(), &situation);

        let mut design = self.design.clone();
        if staleness.is_some() {
            for cache in &mut design.caches {
                cache.ttl = cache.ttl.filter(|&ttl| ttl <= LONGEST_USEFUL_TTL);
            }
        }
        let timer_wait = timers::shorten(&mut design);
        let ttl_wait = timers::shorten_ttls(&mut design);
        let restart = self.reread(
            design,
            timer_wait.plus(ttl_wait),
            self.interruption(),
            "data was read long after a restart had interrupted some writes",
        );
        calm.into_iter().chain(restart).collect()
    }

    /// Returns the most staleness that any requirement allows, if one limits it.
    fn staleness_limit(&self) -> Option<Micros> {
        let limits = self.requirements.iter().filter_map(|requirement| match requirement.check {
            Check::Reads { staleness, .. } => staleness,
            _ => None,
        });
        limits.max()
    }

    /// Fills the caches, writes to the same keys, and reads them again after `wait`. Returns `None`
    /// if no endpoint has to read anything.
    fn reread(
        &self,
        design: Design,
        wait: Micros,
        faults: Vec<Fault>,
        situation: &str,
    ) -> Option<ProbeRun> {
        let later = ONSET.plus(SECOND).plus(wait);

        let mut traffic = Vec::new();
        let mut requirements = Vec::new();
        for &entry in &self.entries {
            let read = self.checks_of(entry).find(|check| matches!(check, Check::Reads { .. }));
            let Some(store) = read.and_then(Check::store) else {
                traffic.push(entry.traffic(RATE.into(), ONSET, ONSET.plus(SECOND)));
                continue;
            };

            // One session keeps returning to the same instance of a local cache.
            traffic.extend([Micros::ZERO, later].map(|start| Traffic {
                sessions: Some(1),
                ..entry.traffic(RATE.into(), start, start.plus(SECOND))
            }));
            let requirement = entry.require(
                "Every saved change becomes visible".to_owned(),
                Check::Converges(store.to_owned()),
                "{value} still got an old value".to_owned(),
            );
            requirements.push(Requirement { source: Some(traffic.len() - 1), ..requirement });
        }

        let hazard_run = HazardRun {
            situation: situation.to_owned(),
            experiment: experiment(design, traffic, faults),
            conditions: Conditions::DataOnly,
        };
        (!requirements.is_empty()).then_some((hazard_run, requirements))
    }
}
