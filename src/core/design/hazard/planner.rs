//! Small tests that every final stage gets, derived from the design and the challenge's
//! requirements.
//!
//! A stage's traffic and hazards are about its subject. A probe sends a few requests to every
//! endpoint, and looks for damage that no design should do.

mod caches;
mod floods;
mod healthy;
mod interruptions;
mod outages;

use hb_service_sim::{Arrivals, BrokerKind, Design, Experiment, Fault, Traffic, Workload};
use hb_theory::Micros;

use crate::{
    Check, DesignChallenge, Requirement,
    hazard::HazardRun,
    walk::{self, Component},
};

const SECOND: Micros = Micros::from_secs(1);
/// When a probe's failure starts.
const ONSET: Micros = Micros::from_secs(2);
/// Requests per second to each endpoint.
const RATE: u32 = 20;
/// The longest that users will wait for a hold to expire or a cache to catch up. A longer TTL
/// counts as none.
const LONGEST_USEFUL_TTL: Micros = Micros::from_secs(15 * 60);
/// The shortest time between a log's redeliveries in a probe. Only one message of each partition is
/// retried, so its default of no delay doesn't multiply the traffic.
const LOG_PACE: Micros = Micros::from_millis(100);
/// How long before a failure requests start or are held up, so that it hits them between two
/// steps.
const LEAD: Micros = Micros::from_millis(300);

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
pub(crate) fn probes(challenge: &DesignChallenge, design: &Design) -> Vec<Probe> {
    let planner = Planner::new(challenge, design);
    let probe = |label: &str, runs| Probe { label: label.to_owned(), runs };
    vec![
        probe("Makes no stray writes or calls", planner.side_effects()),
        probe("Keeps working as data grows", planner.busy_key()),
        probe("Doesn’t flood a failing component", planner.floods()),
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

/// Returns an experiment that ends a second after its traffic, or after [`ONSET`] if it has none.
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
    challenge: &'a DesignChallenge,
    design: &'a Design,
    /// Every kind of request that the challenge's clients send.
    entries: Vec<Entry<'a>>,
    /// The requirements of all stages.
    requirements: Vec<&'a Requirement>,
}

impl<'a> Planner<'a> {
    fn new(challenge: &'a DesignChallenge, design: &'a Design) -> Self {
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
}
