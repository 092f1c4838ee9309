//! A linearizability checker. A history is linearizable if each operation can be assigned a point
//! between its call and return such that executing the operations in that order produces the
//! observed results (Herlihy and Wing, TOPLAS 1990).
//!
//! The search is Wing and Gong's (*Testing and Verifying Concurrent Objects*, JPDC 1993) with
//! Lowe's memoization of dead-end configurations (*Testing for Linearizability*, CCPE 2017), as in
//! Porcupine (`checker.go`). Objects are checked independently, since a history is linearizable if
//! and only if each per-object subhistory is (Herlihy and Wing, theorem 1; Horn and Kroening,
//! *Faster Linearizability Checking via P-Compositionality*, FORTE 2015). Memory and time are
//! bounded.

mod search;
mod timeline;

use std::collections::BTreeMap;

use serde::Serialize;

use self::search::{Outcome, Search};
use super::operation::{History, HistoryEvent, Operation};
use super::specification::Specification;
use crate::time::Micros;

/// The per-object limits at which a search gives up.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
pub struct SearchLimits {
    /// The maximum number of states to compute. A repeated state counts every time.
    pub states: u64,
    /// The approximate memory limit, in bytes.
    pub bytes: usize,
}

impl Default for SearchLimits {
    /// Allows 10 million states and 256 MB, which takes a few seconds.
    fn default() -> Self {
        Self { states: 10_000_000, bytes: 256_000_000 }
    }
}

/// A verdict and the work it took to reach it.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
pub struct CheckResult<State> {
    /// Whether the history is linearizable.
    pub verdict: Verdict<State>,
    /// The number of states computed.
    pub states: u64,
}

/// Whether a history is linearizable. Operations are identified by their index in the history.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
pub enum Verdict<State> {
    /// The history is linearizable in this order. An operation that never returned is omitted if it
    /// need not have taken effect.
    Linearizable(Vec<LinearizationPoint>),
    /// The history is not linearizable.
    NotLinearizable(Counterexample<State>),
    /// The search limit was reached for this key, and no other key had a violation.
    Unknown(Option<String>),
}

/// A time at which an operation may have taken effect.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
pub struct LinearizationPoint {
    /// The index of the operation.
    pub operation: usize,
    /// The time, between the operation's call and return inclusive. Operations with the same time
    /// take effect in list order.
    pub at: Micros,
}

/// Evidence that a history is not linearizable: no valid order extends past the return of one
/// operation.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
pub struct Counterexample<State> {
    /// The key of the object with the violation.
    pub key: Option<String>,
    /// The operation that cannot be linearized. Valid orders exist for everything that returned
    /// before it, but none of them can include it.
    pub operation: usize,
    /// The longest valid orders, one per resulting state, up to [`MAX_ATTEMPTS`].
    pub attempts: Vec<PartialLinearization<State>>,
}

/// The maximum number of orders in a counterexample.
pub const MAX_ATTEMPTS: usize = 8;

/// A valid order that cannot be extended.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
pub struct PartialLinearization<State> {
    /// The linearized operations, in order.
    pub order: Vec<usize>,
    /// The object's state after those operations.
    pub state: State,
}

/// Checks whether a history is linearizable, treating each key as a separate instance of
/// `specification`. The verdict and the state count are deterministic.
pub fn check<S: Specification>(
    specification: &S,
    history: &History<S::Input, S::Output>,
    limits: SearchLimits,
) -> CheckResult<S::State> {
    check_with_progress(specification, history, limits, &mut |_| {})
}

/// Like [`check`], but periodically reports an estimate of the fraction that is done, from 0 to 1.
pub fn check_with_progress<S: Specification>(
    specification: &S,
    history: &History<S::Input, S::Output>,
    limits: SearchLimits,
    progress: &mut dyn FnMut(f64),
) -> CheckResult<S::State> {
    let operations = history.operations();
    let objects = events_by_key(history);
    let count = objects.len() as f64;

    let mut states = 0;
    let mut points = Vec::new();
    let mut unknown = None;
    for (done, (key, events)) in objects.into_iter().enumerate() {
        let search = Search::new(specification, operations, &events, limits);
        let (outcome, explored) =
            search.run(&mut |fraction| progress((done as f64 + fraction) / count));
        states += explored;

        match outcome {
            Outcome::Found(order) => points.extend(linearization_points(operations, order)),
            Outcome::NotLinearizable { operation, attempts } => {
                let key = key.map(str::to_owned);
                let counterexample = Counterexample { key, operation, attempts };
                let verdict = Verdict::NotLinearizable(counterexample);
                return CheckResult { verdict, states };
            }
            // Keep going, because a violation on a later key would still decide the verdict.
            Outcome::LimitExceeded => unknown = unknown.or(Some(key.map(str::to_owned))),
        }
    }

    // The sort is stable, which preserves the order found for each object.
    points.sort_by_key(|point| point.at);
    let verdict = unknown.map_or(Verdict::Linearizable(points), Verdict::Unknown);
    CheckResult { verdict, states }
}

/// Groups calls and returns by key.
fn events_by_key<I, O>(history: &History<I, O>) -> BTreeMap<Option<&str>, Vec<HistoryEvent>> {
    let operations = history.operations();
    let mut objects: BTreeMap<Option<&str>, Vec<HistoryEvent>> = BTreeMap::new();
    for event in history.events() {
        let (HistoryEvent::Call(index) | HistoryEvent::Return(index)) = event;
        let key = operations[index].key.as_deref();
        objects.entry(key).or_default().push(event);
    }
    objects
}

/// Assigns each operation in `order` its earliest linearization point: the time by which it and all
/// its predecessors have been called. In a valid order, it cannot have returned before then.
fn linearization_points<I, O>(
    operations: &[Operation<I, O>],
    order: Vec<usize>,
) -> Vec<LinearizationPoint> {
    let mut at = Micros::ZERO;
    let mut points = Vec::with_capacity(order.len());
    for operation in order {
        at = at.max(operations[operation].call);
        points.push(LinearizationPoint { operation, at });
    }
    points
}

#[cfg(test)]
mod tests;
