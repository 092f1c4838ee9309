//! Measures a finished run against a requirement.

use std::collections::{BTreeMap, BTreeSet};

use hb_service_sim::{Audit, Distribution, Failure};
use hb_theory::Micros;

use super::diagnosis::{Cause, Inquiry, Problem, Scene};
use crate::{
    Bill, Check, HAZARD_LATENCY_LIMIT, Requirement, Topic, dollars,
    text::{PERCENT_RESOLUTION, count, list, percent, time},
};

/// What went wrong in a run, which decides the requests that each requirement covers.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Conditions {
    /// The stage's faults. Requirements cover the periods that they name.
    Scripted,
    /// Nothing. Requirements cover the whole run.
    Calm,
    /// A hazard. Latency isn't measured, and other percentages are measured only after recovery.
    Hazard { recovered: Micros },
    /// A hazard that only the data must survive. Nothing has a deadline or a percentage target.
    DataOnly,
    /// An outage that outlasts any client. Only successful requests count, with no deadlines.
    AcceptedOnly,
}

impl Conditions {
    /// Returns whether requests may fail and work may be late.
    pub const fn is_data_only(self) -> bool {
        matches!(self, Self::DataOnly | Self::AcceptedOnly)
    }
}

/// A finished run, with everything that is needed to measure it.
pub(crate) struct FinishedRun<'a> {
    /// The kinds of work that a requirement can name, besides services.
    pub tasks: &'a BTreeMap<String, Distribution>,
    pub bill: Bill,
    /// Requests that start before this don't count toward latency or availability.
    pub warmup: Micros,
    pub conditions: Conditions,
    pub scene: Scene<'a>,
}

/// How a run did on one requirement.
#[derive(Default)]
pub(crate) struct Finding<'a> {
    /// The measured value, or `None` if there was nothing to measure.
    pub value: Option<String>,
    amount: Amount,
    /// The failure as part of a headline, if there is a `problem`.
    pub clause: String,
    /// The requests that a latency or an availability is about.
    pub subject: String,
    /// An example of the failure, if the requirement wasn't met.
    pub problem: Option<Problem<'a>>,
}

impl Finding<'_> {
    /// Creates the failure of a run that was too large to measure.
    fn too_much_work(reason: &str) -> Self {
        let cause = Cause::new(Topic::Incomplete, None, reason.to_owned());
        Self {
            clause: "this design created more work than the simulator can run".to_owned(),
            problem: Some(Problem::new(&[], cause)),
            ..Self::default()
        }
    }
}

/// The measured values that change the words around them in a sentence.
#[derive(Clone, Copy, Default, PartialEq, Eq)]
enum Amount {
    /// A share that rounds down to 0%, which can't follow “only.”
    ZeroPercent,
    /// A count of one, which takes a singular verb.
    One,
    #[default]
    Other,
}

/// How one client endpoint did on a requirement.
struct EndpointResult<'a> {
    /// Ranks the endpoints within one requirement. Higher is worse.
    badness: u64,
    /// In its clause, `{requests}` stands for the endpoint's requests.
    finding: Finding<'a>,
}

impl<'a> FinishedRun<'a> {
    /// Measures the requests that a requirement covers, and finds an example if it wasn't met.
    pub fn measure(&self, requirement: &Requirement) -> Finding<'a> {
        let requests = self.select(requirement);
        let mut finding = match (&requirement.check, &self.scene.report.halt) {
            (&Check::Cost(limit), _) => self.cost(limit),
            (_, Some(halt)) => {
                return Finding::too_much_work(halt.to_string().trim_end_matches('.'));
            }
            _ if self.scene.audits.is_empty() => {
                let reason = "there were too many reads and writes to check. Lower the fan-out";
                return Finding::too_much_work(reason);
            }
            _ if requests.is_empty() => Finding::default(),
            (&Check::Latency { percentile, under }, _) => {
                self.worst_endpoint(&requests, |group| self.latency(group, percentile, under))
            }
            (&Check::Availability { percent, allow_degraded, allow_conflicts }, _) => {
                let is_good =
                    |request: &Audit| self.is_available(request, allow_degraded, allow_conflicts);
                self.worst_endpoint(&requests, |group| Some(availability(group, percent, is_good)))
            }
            _ => return self.data(requirement, &requests),
        };

        if let Some(template) = &requirement.failure
            && let Some(value) = &finding.value
        {
            finding.clause = fill(template, value, finding.amount);
        }
        finding
    }

    /// Returns whether a request counts toward availability.
    fn is_available(&self, request: &Audit, allow_degraded: bool, allow_conflicts: bool) -> bool {
        if let Some(failure) = request.failure {
            return allow_conflicts && failure.is_refusal();
        }

        // Without a limit, enough retries would hide an outage of any length.
        let is_hazard = matches!(self.conditions, Conditions::Hazard { .. });
        let is_in_time =
            request.latency().is_some_and(|latency| !is_hazard || latency <= HAZARD_LATENCY_LIMIT);
        is_in_time && (allow_degraded || !request.degraded)
    }

    /// Returns the heading for the evidence of a failed check.
    pub fn title(&self, check: &Check, finding: &Finding<'_>) -> String {
        let subject = &finding.subject;
        let example = finding.problem.as_ref().and_then(|problem| problem.requests.last());

        match (check, example) {
            (Check::Cost(_), _) => "Where the money goes".to_owned(),
            (_, None) => "Why there is no measurement".to_owned(),
            (Check::Latency { .. }, _) => format!("Why {subject} were slow"),
            (Check::Availability { .. }, _) => format!("Why {subject} failed"),
            (Check::Runs { .. } | Check::Repeats { .. } | Check::FailedCalls { .. }, _) => {
                "What happened to one request".to_owned()
            }
            (_, Some(request)) => format!("What happened to {}", self.scene.key(request.key)),
        }
    }

    /// Returns the requests that a requirement covers.
    pub fn select(&self, requirement: &Requirement) -> Vec<&'a Audit> {
        let Requirement { check, from, until, tolerance, .. } = requirement;
        let warmup = if check.is_per_endpoint() { self.warmup } else { Micros::ZERO };
        let has_percentage_target = check.is_per_endpoint() || *tolerance > 0.0;

        let period = match self.conditions {
            Conditions::Scripted => from.unwrap_or(warmup)..until.unwrap_or(Micros::END),
            Conditions::Hazard { .. } if matches!(check, Check::Latency { .. }) => {
                return Vec::new();
            }
            Conditions::Hazard { recovered } if has_percentage_target => {
                recovered.max(warmup)..Micros::END
            }
            Conditions::DataOnly if has_percentage_target => {
                return Vec::new();
            }
            Conditions::Calm
            | Conditions::Hazard { .. }
            | Conditions::DataOnly
            | Conditions::AcceptedOnly => warmup..Micros::END,
        };

        let is_covered = |request: &&Audit| {
            let client = self.scene.info(request.client);
            let endpoint = requirement.endpoint.as_ref();
            period.contains(&request.start)
                && (self.conditions != Conditions::AcceptedOnly || request.succeeded())
                && requirement.source.is_none_or(|source| source == request.source)
                && requirement.client.as_ref().is_none_or(|name| *name == client.name)
                && endpoint.is_none_or(|name| *name == client.endpoints[request.endpoint])
        };
        self.scene.audits.iter().filter(is_covered).collect()
    }

    /// Measures a requirement about what requests read, stored, or ran.
    fn data(&self, requirement: &Requirement, requests: &[&'a Audit]) -> Finding<'a> {
        let mut problems = if self.conditions.is_data_only() {
            self.violations(&requirement.check.without_deadline(), requests)
        } else {
            self.violations(&requirement.check, requests)
        };
        let violations = problems.len();
        let share = percent(requests.len().saturating_sub(violations), requests.len());
        let unit = requirement.unit.as_deref().unwrap_or("request");

        if 100.0 * violations as f64 > requirement.tolerance * requests.len() as f64 {
            let value = count(violations, unit);
            return Finding {
                clause: violation_clause(requirement, &problems, &value),
                value: Some(if requirement.tolerance > 0.0 { share } else { value }),
                problem: Some(problems.swap_remove(violations / 2)),
                ..Finding::default()
            };
        }

        // An actual loss is better evidence, so look for possible ones only if there was none.
        let mut exposed = self.exposures(&requirement.check, requests);
        if !exposed.is_empty() {
            let value = count(exposed.len(), unit);
            return Finding {
                clause: format!("a failure at the wrong moment could have lost any of {value}"),
                value: Some(format!("{value} at risk")),
                problem: Some(exposed.swap_remove(exposed.len() / 2)),
                ..Finding::default()
            };
        }

        let value = if violations == 0 { count(0, "violation") } else { share };
        Finding { value: Some(value), ..Finding::default() }
    }

    /// Compares the bill with a budget in dollars per month, and blames the largest item.
    fn cost(&self, limit: u64) -> Finding<'a> {
        let bill = &self.bill;
        let largest = bill.lines.iter().max_by_key(|line| line.cost);
        let problem = largest.filter(|_| bill.total() > limit).map(|line| {
            let clause = format!(
                "the design is {} over budget, and its largest item is “{}” at {} for {}",
                dollars(bill.total() - limit),
                line.component,
                dollars(line.cost),
                line.quantity
            );
            let component = self.scene.report.topology.component(&line.component);
            Problem::new(&[], Cause::new(Topic::Cost, component, clause))
        });

        let value = dollars(bill.total());
        Finding {
            clause: format!("over budget: this design costs {value} a month"),
            value: Some(value),
            problem,
            ..Finding::default()
        }
    }

    /// Measures each client endpoint separately, so that a busy one can't hide another.
    fn worst_endpoint(
        &self,
        requests: &[&'a Audit],
        measure: impl Fn(&[&'a Audit]) -> Option<EndpointResult<'a>>,
    ) -> Finding<'a> {
        let mut groups = BTreeMap::<_, Vec<_>>::new();
        for &request in requests {
            groups.entry((request.client, request.endpoint)).or_default().push(request);
        }

        let results = groups.iter().filter_map(|(&id, group)| Some((id, measure(group)?)));
        let worst = results.max_by_key(|(_, result)| result.badness);
        let Some(((client, endpoint), EndpointResult { finding, .. })) = worst else {
            return Finding::default();
        };

        let info = self.scene.info(client);
        let subject = match (info.endpoints.len(), self.scene.design.clients.len()) {
            (1, 1) => "requests".to_owned(),
            (1, _) => format!("requests from {}", info.name),
            _ => format!("“{}” requests", info.endpoints[endpoint]),
        };
        Finding { clause: finding.clause.replace("{requests}", &subject), subject, ..finding }
    }

    /// Finds the exact percentile, by nearest rank. An unfinished request counts as the slowest.
    fn latency(
        &self,
        requests: &[&'a Audit],
        percentile: f64,
        limit: Micros,
    ) -> Option<EndpointResult<'a>> {
        let served =
            requests.iter().filter(|request| request.failure.is_none() && !request.stopped);
        let mut latencies: Vec<_> =
            served.map(|&request| (request.latency().unwrap_or(Micros::END), request)).collect();

        let total = latencies.len();
        let rank = (1..=total).find(|&rank| 100.0 * rank as f64 >= percentile * total as f64)?;
        let (_, &mut (latency, request), _) = latencies
            .select_nth_unstable_by_key(rank - 1, |(latency, request)| (*latency, request.id));

        let value = match request.end {
            Some(_) => time(latency),
            None => format!("over {}", time(self.scene.end().minus(request.start))),
        };
        let finding = Finding {
            clause: format!("the p{percentile} latency of {{requests}} was {value}"),
            problem: (latency >= limit).then(|| Problem::open(&[request], Inquiry::Slow)),
            value: Some(value),
            ..Finding::default()
        };
        Some(EndpointResult { badness: latency.0, finding })
    }
}

/// Compares the share of good requests with a `target` percentage. The example of a miss is a
/// request with the most common kind of failure.
fn availability<'a>(
    requests: &[&'a Audit],
    target: f64,
    is_good: impl Fn(&Audit) -> bool,
) -> EndpointResult<'a> {
    let mut failures = BTreeMap::<(Option<Failure>, bool), Vec<_>>::new();
    for &request in requests.iter().filter(|request| !is_good(request)) {
        failures.entry((request.failure, request.degraded)).or_default().push(request);
    }

    let total = requests.len();
    let bad = failures.values().map(Vec::len).sum::<usize>();
    let good = total - bad;
    let is_missed = 100.0 * good as f64 / (total as f64) < target;
    let most_common = failures.into_values().max_by_key(Vec::len).filter(|_| is_missed);

    let value = percent(good, total);
    let rounds_to_zero = good as u64 * PERCENT_RESOLUTION < total as u64;
    let finding = Finding {
        clause: match good {
            0 => "all {requests} failed".to_owned(),
            _ => format!("only {value} of {{requests}} succeeded"),
        },
        problem: most_common.map(|group| Problem::open(&[group[group.len() / 2]], Inquiry::Failed)),
        value: Some(value),
        amount: if rounds_to_zero { Amount::ZeroPercent } else { Amount::Other },
        ..Finding::default()
    };

    // This is the share that failed, as a fixed-point number with 32 fractional bits.
    let badness = ((bad as u64) << 32) / total as u64;
    EndpointResult { badness, finding }
}

/// Describes the violations of a data check for a headline. `value` counts them.
fn violation_clause(requirement: &Requirement, problems: &[Problem<'_>], value: &str) -> String {
    let fallback = format!("{{value}} violated “{}”", requirement.label);
    let template = requirement.failure.as_ref().unwrap_or(&fallback);
    let amount = if problems.len() == 1 { Amount::One } else { Amount::Other };

    let outcomes: BTreeSet<_> = problems.iter().map(|problem| problem.outcome).collect();
    fill(template, value, amount).replace("{outcome}", &list(&Vec::from_iter(outcomes), "or"))
}

/// Fills in a requirement's [`failure`](Requirement::failure) template.
fn fill(template: &str, value: &str, amount: Amount) -> String {
    let only_value = if amount == Amount::ZeroPercent { "{value}" } else { "only {value}" };
    let verb = if amount == Amount::One { "was" } else { "were" };
    template.replace("only {value}", only_value).replace("{value}", value).replace("{were}", verb)
}
