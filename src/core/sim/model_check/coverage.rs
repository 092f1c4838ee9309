//! What a search covered, and what it left out.

use serde::{Deserialize, Serialize};

use super::Limits;
use crate::prose::{count_of, join_names};
use crate::protocol::{Cluster, Protocol};

/// A protocol's limit on a quantity that could otherwise grow forever. The search skips the states
/// that exceed it, and then names it in its [`Coverage`].
#[derive(Clone, Debug)]
pub struct StateBound<P: Protocol> {
    quantity: &'static str,
    max: usize,
    measure: fn(&Cluster<P>) -> usize,
}

impl<P: Protocol> StateBound<P> {
    /// Creates a bound. `quantity` tells the reader what `measure` returns, such as “lock
    /// attempts.”
    pub fn new(quantity: &'static str, max: usize, measure: fn(&Cluster<P>) -> usize) -> Self {
        Self { quantity, max, measure }
    }

    /// Creates a bound that lets a quantity grow by `growth` from its value in `start`.
    pub fn relative(
        quantity: &'static str,
        start: &Cluster<P>,
        growth: usize,
        measure: fn(&Cluster<P>) -> usize,
    ) -> Self {
        Self::new(quantity, measure(start) + growth, measure)
    }

    /// Creates a bound on the number of messages in flight.
    pub fn messages_in_flight(max: usize) -> Self {
        Self::new("messages in flight", max, |cluster| cluster.in_flight().count())
    }

    /// Returns whether a state is within the bound.
    pub fn contains(&self, cluster: &Cluster<P>) -> bool {
        (self.measure)(cluster) <= self.max
    }

    /// Raises the bound, if necessary, so that it contains `start`.
    pub(super) fn including(self, start: &Cluster<P>) -> Self {
        Self { max: self.max.max((self.measure)(start)), ..self }
    }

    pub(super) fn describe(&self) -> String {
        format!("{} ≤ {}", self.quantity, self.max)
    }
}

/// The extent of a search. If it found no violation, this is all that it shows.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Coverage {
    /// The IDs of the invariants that at least one state tested.
    pub tested: Vec<String>,
    /// The IDs of the other selected invariants that apply to the run's settings. They include
    /// those that are checked only at the end of a run.
    pub untested: Vec<String>,
    /// The limits in effect, which allow no fault that the lab doesn't offer.
    pub limits: Limits,
    /// Everything that kept the search from a state, other than its budget of faults and requests.
    pub bounds: Vec<String>,
    /// The depth up to which every state within the bounds has been checked.
    pub depth: usize,
    /// Why the search is inconclusive, if it is.
    pub gap: Option<Gap>,
}

/// The reason that a search is inconclusive.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "kebab-case")]
pub enum Gap {
    /// It reached [`Limits::states`].
    StateLimit,
    /// It never left its first state.
    NoSteps,
    /// No state tested any of the selected invariants.
    NothingTested,
    /// The run that it started from goes on to violate an invariant, outside the bounds.
    MissedViolation,
    /// It found a violation that it couldn't replay.
    Unreproduced,
    /// The checker has a bug.
    InternalError,
}

impl Gap {
    const fn describe(self) -> &'static str {
        match self {
            Self::StateLimit => "the search reached its limit on states",
            Self::NoSteps => "no step within the bounds leads to another state",
            Self::NothingTested => "the search tested no invariant",
            Self::MissedViolation => "this run goes on to a violation that the search can’t reach",
            Self::Unreproduced => "the search found a violation that it couldn’t replay",
            Self::InternalError => "the search stopped because of an internal error",
        }
    }
}

impl Coverage {
    /// Describes a finished search that found no counterexample, in a few sentences. `name` formats
    /// an invariant's ID.
    pub fn sentences(&self, name: impl Fn(&str) -> String) -> Vec<String> {
        let names = |ids: &[String]| join_names(&Vec::from_iter(ids.iter().map(|id| name(id))));

        let mut sentences = vec![match self.gap {
            None => "There is no counterexample within the bounds.".to_owned(),
            Some(gap) => format!("Inconclusive: {}.", gap.describe()),
        }];
        if self.gap == Some(Gap::StateLimit) && !self.tested.is_empty() {
            let steps = count_of(self.depth as u64, "step");
            sentences.push(format!("There is no counterexample within the bounds and {steps}."));
        }

        for (label, ids) in [("Tested", &self.tested), ("Not tested", &self.untested)] {
            if !ids.is_empty() {
                sentences.push(format!("{label}: {}.", names(ids)));
            }
        }

        sentences.push(format!("Bounds: {}.", self.all_bounds().join(", ")));
        sentences
    }

    /// Returns the budget of faults and requests, followed by the other bounds.
    fn all_bounds(&self) -> Vec<String> {
        let Limits { drops, duplicates, crashes, requests, redelivery, .. } = self.limits;
        let budget = [
            Some(format!("lost messages ≤ {drops}")),
            (!redelivery).then(|| format!("duplicates ≤ {duplicates}")),
            Some(format!("crashes ≤ {crashes}")),
            Some(format!("requests ≤ {requests}")),
        ];
        budget.into_iter().flatten().chain(self.bounds.iter().cloned()).collect()
    }
}
