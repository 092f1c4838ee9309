//! The kinds of failure that a stage must survive, and the faults that they mean for a design.

use hb_service_sim::{Arrivals, Design, Experiment, Fault, FaultKind, Keys, Traffic};
use hb_theory::Micros;
use serde::{Deserialize, Serialize};

use crate::{
    DesignChallenge, Tier,
    grade::run::Conditions,
    text,
    timers::{self, LONGEST_TIMER},
    walk::{self, Component},
};

/// How long after a hazard starts its percentage targets apply again.
pub const RECOVERY: Micros = Micros::from_secs(4);
/// The longest that a request can take from then on, and still count as available.
pub const HAZARD_LATENCY_LIMIT: Micros = Micros::from_secs(3);
/// How long a hazard that ends by itself lasts, and how long it takes to notice a crash.
const DURATION: Micros = Micros::from_secs(2);
/// How long an outage or a stall in replication lasts.
const SHORT: Micros = Micros::from_secs(1);
/// How long it takes to replace a service's instance.
const REPLACEMENT: Micros = Micros::from_secs(8);
/// The replication lag during a stall. It outlasts the stall, so the primary crashes first.
const STALLED_LAG: Micros = Micros::from_secs(8);
/// The percentage of responses that [`HazardKind::LostResponses`] loses.
const LOST_PERCENT: f64 = 5.0;
/// The percentage of responses that [`HazardKind::LateResponses`] delays.
const LATE_PERCENT: f64 = 2.0;
/// How long it delays them.
const LATENESS: Micros = Micros::from_secs(4);
/// How long uneven delays hold a response, and the longest that reordering holds a message.
const JITTER: Micros = Micros::from_millis(300);
/// How long services are down when they all restart at once.
const RESTART_TIME: Micros = Micros::from_millis(5);
/// How long an instance is slow before it crashes.
const SLOWDOWN_TIME: Micros = Micros::from_millis(100);
/// How many times longer its work takes during that time.
const SLOWDOWN_FACTOR: f64 = 20.0;
/// The number of zones that each shard's instances are spread over.
const ZONES: usize = 3;
/// The factor by which request rates drop in a run that isn't a test of load.
const TRAFFIC_REDUCTION: f64 = 10.0;
/// How many keys are in use in a quiet period.
const QUIET_KEYS: u32 = 40;
/// The conditions of a run in which percentage targets never apply again.
const WITHOUT_PERCENTAGES: Conditions = Conditions::Hazard { recovered: Micros::END };

/// A kind of failure that a design must survive, wherever it can happen in that design.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct Hazard {
    /// What happens.
    pub failure: HazardKind,
    /// The kinds of the reader's components that it can happen to.
    #[serde(default)]
    pub every: Vec<Tier>,
    /// A [required](DesignChallenge::is_required) component that it can also happen to.
    pub component: Option<String>,
    /// The kind of that component, which parsing fills in.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub(crate) tier: Option<Tier>,
    /// Whether requests may fail and work may be late, as long as the data is right in the end.
    #[serde(default)]
    pub data_only: bool,
}

/// What happens in a [`Hazard`]. [`Hazard::describe`] has the details.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "kebab-case")]
pub enum HazardKind {
    /// One instance crashes, in each component in turn.
    Crash,
    /// A third of the instances crash, in all components at once.
    Zone,
    /// One instance restarts, in each component in turn.
    Restart,
    /// Replication stalls and then the primary crashes, in each database in turn.
    StalledReplication,
    /// Every request fails for a moment, in each component in turn.
    Outage,
    /// The same, and all services restart halfway through, which ends the retries in their memory.
    RestartDuringOutage,
    /// Some responses are lost after the work is done.
    LostResponses,
    /// Some responses are late.
    LateResponses,
    /// Many responses are a little late, which widens the gaps between a request's steps.
    UnevenDelays,
    /// Brokers deliver out of order, unless they guarantee an order.
    Reordering,
    /// Traffic is so light that caches evict nothing.
    Quiet,
    /// The traffic is repeated once every hold has expired and every job has run.
    Expiry,
}

/// One way in which a [`Hazard`] can hit a design.
#[derive(Debug)]
pub(crate) struct HazardRun {
    /// What happened, as a clause in the past tense.
    pub situation: String,
    /// The design, with the traffic and faults that make it happen.
    pub experiment: Experiment,
    /// Which requirements apply, and from when.
    pub conditions: Conditions,
}

/// The word that introduces the kinds of component in a description.
#[derive(Clone, Copy)]
enum Quantifier {
    Any,
    Each,
    Every,
}

impl Quantifier {
    const fn word(self) -> &'static str {
        match self {
            Self::Any => "any",
            Self::Each => "each",
            Self::Every => "every",
        }
    }

    /// Returns the word that joins the list that follows.
    const fn conjunction(self) -> &'static str {
        match self {
            Self::Any => "or",
            Self::Each | Self::Every => "and",
        }
    }
}

impl Hazard {
    /// Returns what a design must do, in a few words.
    pub fn label(&self) -> String {
        let targets = self.targets(Quantifier::Any);
        let event = match self.failure {
            HazardKind::Crash => format!("losing an instance of {targets}"),
            HazardKind::Zone => "losing a zone".to_owned(),
            HazardKind::Restart => format!("a restart of {targets}"),
            HazardKind::StalledReplication => "a crash while replicas lag".to_owned(),
            HazardKind::Outage => format!("an outage of {targets}"),
            HazardKind::RestartDuringOutage => format!("a restart during an outage of {targets}"),
            HazardKind::LostResponses => "lost responses".to_owned(),
            HazardKind::LateResponses => format!("late responses from {targets}"),
            HazardKind::UnevenDelays => "uneven network delays".to_owned(),
            HazardKind::Reordering => "reordered messages".to_owned(),
            HazardKind::Quiet => return "Stays fresh when caches evict nothing".to_owned(),
            HazardKind::Expiry => return "Stays correct after holds expire".to_owned(),
        };

        if self.data_only { format!("Data survives {event}") } else { format!("Survives {event}") }
    }

    /// Describes what the tests do.
    pub fn describe(&self) -> String {
        let event = self.describe_event();
        if self.data_only {
            format!(
                "{event} Here, requests may fail and work may be late, \
                 but the data must be right in the end."
            )
        } else {
            event
        }
    }

    fn describe_event(&self) -> String {
        let each = self.targets(Quantifier::Each);
        let every = self.targets(Quantifier::Every);
        let removal = format!(
            "Callers stop using a crashed instance after {DURATION}, \
             and a service’s is replaced after {REPLACEMENT}."
        );

        match self.failure {
            HazardKind::Crash => {
                format!("One instance of {each} crashes, one at a time. {removal}")
            }
            HazardKind::Zone => format!(
                "A zone goes down with a third of the instances of {every}, rounded up. {removal}"
            ),
            HazardKind::Restart => format!(
                "One instance of {each} is down for {DURATION}, one at a time. \
                 Only what was in memory is lost."
            ),
            HazardKind::StalledReplication => format!(
                "In {each} in turn, asynchronous replication stalls for {SHORT}, \
                 and then a primary crashes."
            ),
            HazardKind::Outage => format!("For {SHORT}, every call to {each} fails."),
            HazardKind::RestartDuringOutage => format!(
                "For {SHORT}, every call to {each} fails. \
                 Halfway through, all of your services restart."
            ),
            HazardKind::LostResponses => format!(
                "For {DURATION}, {every} loses {LOST_PERCENT}% of its responses \
                 after doing the work. The caller sees a connection reset."
            ),
            HazardKind::LateResponses => format!(
                "For {DURATION}, {LATE_PERCENT}% of the responses from {every} \
                 arrive {LATENESS} late."
            ),
            HazardKind::UnevenDelays => format!(
                "For {DURATION}, half of the responses from {every} arrive {JITTER} late. \
                 This tests for races, so percentage targets don’t apply."
            ),
            HazardKind::Reordering => format!(
                "For {DURATION}, queues and pub/sub hold each message for up to {JITTER}. \
                 A log’s partitions stay in order."
            ),
            HazardKind::Quiet => format!(
                "Traffic drops to a tenth and uses only {QUIET_KEYS} keys, so caches evict nothing."
            ),
            HazardKind::Expiry => format!(
                "Once every hold has expired and every job has run, \
                 new requests ask for the same keys. \
                 Longer timers are shortened to {LONGEST_TIMER}."
            ),
        }
    }

    /// Lists the targets, as in “any service or cache.”
    fn targets(&self, quantifier: Quantifier) -> String {
        let conjunction = quantifier.conjunction();
        let mut targets = Vec::new();

        if let Some(name) = &self.component {
            targets.push(text::component(name, self.tier.map_or("component", Tier::label)));
        }
        if !self.every.is_empty() {
            let tiers: Vec<_> = self.every.iter().map(|tier| tier.label()).collect();
            targets.push(format!("{} {}", quantifier.word(), text::list(&tiers, conjunction)));
        }

        text::list(&targets, conjunction)
    }

    /// Lists the ways in which this can hit the design of `calm`, starting at `at`.
    pub(crate) fn runs(
        &self,
        challenge: &DesignChallenge,
        calm: &Experiment,
        at: Micros,
    ) -> Vec<HazardRun> {
        let is_target = |component: &Component<'_>| {
            self.component.as_deref() == Some(component.name)
                || (self.every.contains(&component.tier)
                    && challenge.can_fail(&calm.design, component.name))
        };
        let targets = walk::components(&calm.design).filter(is_target).collect();
        let placement = Placement { challenge, calm, targets, at };

        let runs = placement.runs(self.failure);
        if !self.data_only {
            return runs;
        }

        let without_deadlines = |run: HazardRun| HazardRun {
            experiment: timers::wait_for_all(run.experiment),
            conditions: Conditions::DataOnly,
            ..run
        };
        runs.into_iter().map(without_deadlines).collect()
    }
}

/// Where and when a [`Hazard`] happens in one design.
struct Placement<'a> {
    challenge: &'a DesignChallenge,
    /// The stage's experiment, without any faults.
    calm: &'a Experiment,
    /// The components that it can happen to.
    targets: Vec<Component<'a>>,
    /// When it starts.
    at: Micros,
}

impl Placement<'_> {
    /// Turns a failure into faults or traffic, for each place where it can happen.
    fn runs(&self, failure: HazardKind) -> Vec<HazardRun> {
        let at = self.at;

        match failure {
            HazardKind::Crash => self.in_turn(
                |name| format!("an instance of {name} crashed"),
                |target| lose(target, 0, at),
            ),
            HazardKind::Zone => self.at_once("a zone went down", |target| lose_zone(target, at)),
            HazardKind::Restart => self.in_turn(
                |name| format!("{name} restarted"),
                |target| crash(target, 0, at, Some(DURATION)),
            ),
            HazardKind::StalledReplication => self.in_turn(
                |name| format!("the primary of {name} crashed while replicas lagged"),
                |target| lose_primary_while_lagging(target, at),
            ),
            HazardKind::Outage => {
                self.in_turn(|name| format!("{name} had an outage"), |target| outage(target, at))
            }
            HazardKind::RestartDuringOutage => {
                let halfway = at.plus(Micros(SHORT.0 / 2));
                let restarts = restart_services(self.challenge, &self.calm.design, halfway);
                self.in_turn(
                    |name| format!("services restarted during an outage of {name}"),
                    |target| [outage(target, at), restarts.clone()].concat(),
                )
            }
            HazardKind::LostResponses => {
                self.degrade("responses were lost", FaultKind::LostResponses(LOST_PERCENT / 100.0))
            }
            HazardKind::LateResponses => {
                let share = LATE_PERCENT / 100.0;
                let kind = FaultKind::LateResponses { share, delay: LATENESS };
                self.degrade("responses were late", kind)
            }
            HazardKind::UnevenDelays => self.uneven_delays(),
            HazardKind::Reordering => {
                self.degrade("messages were reordered", FaultKind::Reorder(JITTER))
            }
            HazardKind::Quiet => self.quiet_period(),
            HazardKind::Expiry => self.after_expiry(),
        }
    }

    /// Returns one run for each target. `situation` is given the target's name in a sentence.
    fn in_turn(
        &self,
        situation: impl Fn(&str) -> String,
        faults: impl Fn(&Component<'_>) -> Vec<Fault>,
    ) -> Vec<HazardRun> {
        self.targets
            .iter()
            .map(|target| self.run(situation(&target.phrase()), faults(target)))
            .collect()
    }

    /// Returns one run with the faults of all targets, or none if there are no faults.
    fn at_once(
        &self,
        situation: &str,
        faults: impl Fn(&Component<'_>) -> Vec<Fault>,
    ) -> Vec<HazardRun> {
        let faults: Vec<_> = self.targets.iter().flat_map(faults).collect();
        if faults.is_empty() { Vec::new() } else { vec![self.run(situation.to_owned(), faults)] }
    }

    /// Gives all targets the same fault for [`DURATION`].
    fn degrade(&self, situation: &str, kind: FaultKind) -> Vec<HazardRun> {
        self.at_once(situation, |target| {
            vec![Fault::new(self.at, kind, target.name).lasting(DURATION)]
        })
    }

    fn run(&self, situation: String, faults: Vec<Fault>) -> HazardRun {
        HazardRun {
            situation,
            experiment: Experiment { faults, ..self.calm.clone() },
            conditions: Conditions::Hazard { recovered: self.at.plus(RECOVERY) },
        }
    }

    fn uneven_delays(&self) -> Vec<HazardRun> {
        let kind = FaultKind::LateResponses { share: 0.5, delay: JITTER };
        let mut runs = self.degrade("network delays were uneven", kind);

        // This looks for races. The backlog that it also causes isn't part of the test.
        for run in &mut runs {
            run.conditions = WITHOUT_PERCENTAGES;
        }
        runs
    }

    /// Returns a run with light traffic, or none if the design has no caches.
    fn quiet_period(&self) -> Vec<HazardRun> {
        if self.calm.design.caches.is_empty() {
            return Vec::new();
        }

        vec![HazardRun {
            situation: "caches evicted nothing".to_owned(),
            experiment: quiet(self.calm.clone()),
            conditions: Conditions::Hazard { recovered: Micros::ZERO },
        }]
    }

    /// Returns a run that repeats the traffic later, or none if no table has a TTL or a job.
    fn after_expiry(&self) -> Vec<HazardRun> {
        let mut tables = self.calm.design.databases.iter().flat_map(|database| &database.tables);
        let can_expire = tables.any(|table| table.ttl.is_some() || table.job.is_some());
        if !can_expire {
            return Vec::new();
        }

        vec![HazardRun {
            situation: "requests came after every hold had expired".to_owned(),
            experiment: repeat_later(self.calm.clone()),
            conditions: WITHOUT_PERCENTAGES,
        }]
    }
}

/// Makes every call to a component fail for a moment.
fn outage(target: &Component<'_>, at: Micros) -> Vec<Fault> {
    vec![Fault::new(at, FaultKind::ErrorRate(1.0), target.name).lasting(SHORT)]
}

/// Crashes an instance. It slows down first, so that it's in the middle of some requests.
fn crash(
    target: &Component<'_>,
    instance: usize,
    at: Micros,
    duration: Option<Micros>,
) -> Vec<Fault> {
    let slow = Fault::new(at.minus(SLOWDOWN_TIME), FaultKind::Slow(SLOWDOWN_FACTOR), target.name)
        .lasting(SLOWDOWN_TIME);
    let crash = Fault { duration, ..Fault::new(at, FaultKind::Crash, target.name) };
    vec![slow.on_instance(instance), crash.on_instance(instance)]
}

/// Crashes an instance, and does what a hosting platform would do about it.
fn lose(target: &Component<'_>, instance: usize, at: Micros) -> Vec<Fault> {
    let downtime = match target.tier {
        Tier::Service => Some(REPLACEMENT),
        Tier::Cache | Tier::Database => None,
        // A broker stands for a cluster, which elects a new leader.
        Tier::Broker => Some(DURATION),
    };
    let mut faults = crash(target, instance, at, downtime);

    // Once the crash is noticed, callers stop using the instance.
    let drain = Fault::new(at.plus(DURATION), FaultKind::Drain, target.name).on_instance(instance);
    match target.tier {
        Tier::Service => faults.push(drain.lasting(REPLACEMENT.minus(DURATION))),
        Tier::Cache => faults.push(drain),
        Tier::Database | Tier::Broker => {}
    }
    faults
}

/// Crashes a component's instances in the first zone, which has the first instance of each shard.
fn lose_zone(target: &Component<'_>, at: Micros) -> Vec<Fault> {
    let instances =
        (0..target.instances()).filter(|index| (index % target.shard_size).is_multiple_of(ZONES));
    instances.flat_map(|instance| lose(target, instance, at)).collect()
}

/// Stalls a database's asynchronous replication, and then crashes its first primary.
pub(crate) fn lose_primary_while_lagging(target: &Component<'_>, at: Micros) -> Vec<Fault> {
    let stall = Fault::new(at.minus(SHORT), FaultKind::Lag(STALLED_LAG), target.name);
    [stall.lasting(SHORT)].into_iter().chain(lose(target, 0, at)).collect()
}

/// Restarts every instance of the reader's services.
pub(crate) fn restart_services(
    challenge: &DesignChallenge,
    design: &Design,
    at: Micros,
) -> Vec<Fault> {
    let services = design.services.iter();
    services
        .filter(|service| !challenge.is_external(&service.name))
        .map(|service| Fault::new(at, FaultKind::Crash, &service.name).lasting(RESTART_TIME))
        .collect()
}

/// Sends the traffic again after every timer has fired.
fn repeat_later(calm: Experiment) -> Experiment {
    let round = calm.workload.duration;
    let mut experiment = timers::wait_for_all(calm);
    let workload = &mut experiment.workload;

    // This isn't a test of load. Evenly spaced sources keep their rates, which set up their races.
    for source in &mut workload.traffic {
        if let Arrivals::Poisson(rate) = &mut source.arrivals {
            *rate /= TRAFFIC_REDUCTION;
        }
    }

    let delay = workload.duration;
    let repeat = |source: &Traffic| Traffic {
        start: source.start.plus(delay),
        stop: source.stop.map(|stop| stop.plus(delay)),
        ..source.clone()
    };
    let second_round: Vec<_> = workload.traffic.iter().map(repeat).collect();
    workload.traffic.extend(second_round);
    workload.duration = delay.plus(round);
    experiment
}

/// Gives the sources that pick keys at random fewer keys and less traffic.
fn quiet(mut experiment: Experiment) -> Experiment {
    for source in &mut experiment.workload.traffic {
        if let Keys::Uniform(_) | Keys::Zipf { .. } = source.keys {
            source.keys = Keys::Uniform(QUIET_KEYS);
            if let Arrivals::Constant(rate) | Arrivals::Poisson(rate) = &mut source.arrivals {
                *rate /= TRAFFIC_REDUCTION;
            }
        }
    }
    experiment
}
