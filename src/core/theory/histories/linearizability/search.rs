//! The search for a linearization of one object's operations.

use std::collections::{BTreeMap, BTreeSet};
use std::rc::Rc;

use super::timeline::Timeline;
use super::{MAX_ATTEMPTS, PartialLinearization, SearchLimits};
use crate::histories::operation::{HistoryEvent, Operation};
use crate::histories::specification::Specification;

/// The approximate size in bytes of a configuration and its node, excluding the state and the
/// `ahead` list.
const CONFIGURATION_BYTES: usize = 160;
/// The number of states between progress reports.
const PROGRESS_INTERVAL: u64 = 4_096;
/// The number of earlier pending operations to compare each one with.
const TWIN_LOOKBACK: usize = 256;

/// The result of a search. Operations are identified by their index in the history.
#[derive(Clone, Debug)]
pub(super) enum Outcome<State> {
    /// A valid linearization.
    Found(Vec<usize>),
    /// No linearization exists.
    NotLinearizable {
        /// The operation that cannot be linearized.
        operation: usize,
        /// The longest valid orders.
        attempts: Vec<PartialLinearization<State>>,
    },
    /// The search limit was reached.
    LimitExceeded,
}

/// A depth-first search for a linearization.
///
/// Linearized operations are removed from the timeline. Any operation called before the earliest
/// remaining return may be linearized next. On reaching that return, the search backtracks: it
/// restores the last linearized operation and tries the next candidate.
///
/// A pending operation is never linearized where it would leave the state unchanged or make no
/// difference to the next operation, because anything that could follow it can also follow
/// without it.
pub(super) struct Search<'a, S: Specification> {
    specification: &'a S,
    limits: SearchLimits,
    candidates: Vec<Candidate<'a, S>>,
    /// The candidates that returned, in order of return.
    returns: Vec<usize>,
    timeline: Timeline,
    /// Whether each candidate is in the current order.
    linearized: Vec<bool>,
    /// The length of the longest prefix of `returns` that is fully linearized.
    front: usize,
    /// The other linearized candidates, sorted. Together with `front`, this identifies the
    /// linearized set in space proportional to the number of concurrent operations.
    ahead: Vec<usize>,
    /// The configurations visited so far.
    visited: BTreeSet<Configuration<S::State>>,
    /// One node per configuration, in order of discovery.
    nodes: Vec<Node<S::State>>,
    /// The index of the node that the search is at.
    current: usize,
    /// The dead-end nodes with the largest `front`, keyed by state.
    dead_ends: BTreeMap<Rc<S::State>, usize>,
    /// The `front` of the nodes in `dead_ends`.
    dead_end_front: usize,
    /// The number of states computed so far.
    states: u64,
    /// The approximate memory used so far, in bytes.
    bytes: usize,
}

/// A linearized set and the state it leads to, which together determine the rest of the search.
#[derive(PartialEq, Eq, PartialOrd, Ord)]
struct Configuration<State> {
    front: usize,
    ahead: Box<[usize]>,
    state: Rc<State>,
}

/// An operation on the object being checked.
struct Candidate<'a, S: Specification> {
    /// Its index in the history.
    operation: usize,
    input: &'a S::Input,
    output: Option<&'a S::Output>,
    /// The timeline positions of its call and return.
    call: usize,
    returned: Option<usize>,
    /// If it is pending, an earlier pending candidate with the same input. The two are
    /// interchangeable, so they're only tried in call order.
    twin: Option<usize>,
}

/// Records how a configuration was first reached.
struct Node<State> {
    /// The step that led here, or `None` for the root.
    step: Option<Step>,
    /// The number of linearized operations.
    depth: usize,
    front: usize,
    state: Rc<State>,
}

/// An edge of the search tree.
#[derive(Clone, Copy)]
struct Step {
    /// The index of the node that the step starts from.
    parent: usize,
    /// The candidate that the step linearizes.
    candidate: usize,
}

impl<'a, S: Specification> Search<'a, S> {
    /// Creates a search over the operations whose calls and returns are in `events`.
    pub(super) fn new(
        specification: &'a S,
        operations: &'a [Operation<S::Input, S::Output>],
        events: &[HistoryEvent],
        limits: SearchLimits,
    ) -> Self {
        let mut candidates: Vec<Candidate<'a, S>> = Vec::new();
        let mut pending: Vec<usize> = Vec::new();
        let mut returns = Vec::new();
        let mut candidate_ids = BTreeMap::new();
        let mut local_events = Vec::new();

        for (position, event) in (1..).zip(events) {
            match *event {
                HistoryEvent::Call(operation) => {
                    let Operation { input, returned, .. } = &operations[operation];
                    let id = candidates.len();
                    candidate_ids.insert(operation, id);
                    local_events.push(HistoryEvent::Call(id));

                    let mut twin = None;
                    if returned.is_none() {
                        let mut recent = pending.iter().copied().rev().take(TWIN_LOOKBACK);
                        twin = recent.find(|earlier| candidates[*earlier].input == input);
                        pending.push(id);
                    }

                    candidates.push(Candidate {
                        operation,
                        input,
                        output: returned.as_ref().map(|returned| &returned.output),
                        call: position,
                        returned: None,
                        twin,
                    });
                }
                HistoryEvent::Return(operation) => {
                    let id = candidate_ids[&operation];
                    candidates[id].returned = Some(position);
                    local_events.push(HistoryEvent::Return(id));
                    returns.push(id);
                }
            }
        }

        let root = Node { step: None, depth: 0, front: 0, state: Rc::new(specification.init()) };
        Self {
            specification,
            limits,
            linearized: vec![false; candidates.len()],
            candidates,
            visited: BTreeSet::new(),
            returns,
            timeline: Timeline::new(local_events),
            front: 0,
            ahead: Vec::new(),
            nodes: vec![root],
            current: 0,
            dead_ends: BTreeMap::new(),
            dead_end_front: 0,
            states: 0,
            bytes: 0,
        }
    }

    /// Runs the search and returns the outcome with the number of states computed.
    pub(super) fn run(mut self, progress: &mut dyn FnMut(f64)) -> (Outcome<S::State>, u64) {
        let mut position = self.timeline.first();
        while self.front < self.returns.len() {
            let next = match self.timeline.get(position) {
                Some(HistoryEvent::Call(candidate)) => {
                    if self.states == self.limits.states || self.bytes > self.limits.bytes {
                        return (Outcome::LimitExceeded, self.states);
                    }
                    if self.states.is_multiple_of(PROGRESS_INTERVAL) {
                        progress(self.fraction_done());
                    }

                    let advanced = self.try_linearize(candidate);
                    if advanced {
                        Some(self.timeline.first())
                    } else {
                        Some(self.timeline.after(position))
                    }
                }
                Some(HistoryEvent::Return(_)) | None => {
                    self.record_dead_end();
                    self.backtrack()
                }
            };

            match next {
                Some(next) => position = next,
                None => return (self.counterexample(), self.states),
            }
        }

        (Outcome::Found(self.order(self.current)), self.states)
    }

    /// Returns how close the search is to the end of the history or to a limit, from 0 to 1.
    fn fraction_done(&self) -> f64 {
        let linearized = self.front.max(self.dead_end_front) as f64 / self.returns.len() as f64;
        linearized
            .max(self.states as f64 / self.limits.states as f64)
            .max(self.bytes as f64 / self.limits.bytes as f64)
    }

    /// Linearizes a candidate next if that is legal and leads to an unvisited configuration.
    /// Returns whether it did.
    fn try_linearize(&mut self, id: usize) -> bool {
        let candidate = &self.candidates[id];
        let Node { state, depth, .. } = &self.nodes[self.current];
        let old_state = Rc::clone(state);
        let depth = depth + 1;
        self.states += 1;

        if candidate.twin.is_some_and(|twin| !self.linearized[twin]) {
            return false;
        }
        let new_state = self.specification.step(&old_state, candidate.input, candidate.output);
        let Some(new_state) = new_state else {
            return false;
        };

        let unchanged = new_state == *old_state;
        let is_pending = candidate.output.is_none();
        if (unchanged && is_pending) || self.wastes_pending(candidate, &new_state) {
            return false;
        }

        // Lowe's memoization: a configuration that another order reached has nothing new to try.
        let state = if unchanged { old_state } else { Rc::new(new_state) };
        let old_front = self.front;
        self.advance(id);
        let is_new = self.visited.insert(Configuration {
            front: self.front,
            ahead: self.ahead.as_slice().into(),
            state: Rc::clone(&state),
        });
        if !is_new {
            self.retreat(id, old_front);
            return false;
        }

        // An unchanged state is shared with the parent node, so it takes no more memory.
        self.bytes += CONFIGURATION_BYTES + size_of_val(self.ahead.as_slice());
        if !unchanged {
            self.bytes += self.specification.size(&state);
        }

        let step = Some(Step { parent: self.current, candidate: id });
        self.nodes.push(Node { step, depth, front: self.front, state });
        self.current = self.nodes.len() - 1;
        self.lift(id);
        true
    }

    /// Returns whether the last step was a pending operation, without which `next` would still lead
    /// to `state`.
    fn wastes_pending(&self, next: &Candidate<'_, S>, state: &S::State) -> bool {
        self.nodes[self.current].step.is_some_and(|Step { parent, candidate: last }| {
            let before = &self.nodes[parent].state;
            self.candidates[last].output.is_none()
                && self.specification.step(before, next.input, next.output).as_ref() == Some(state)
        })
    }

    /// Undoes the last step and returns the timeline position to resume from, or `None` at the
    /// root.
    fn backtrack(&mut self) -> Option<usize> {
        let Step { parent, candidate: id } = self.nodes[self.current].step?;
        self.unlift(id);
        self.retreat(id, self.nodes[parent].front);
        self.current = parent;
        Some(self.timeline.after(self.candidates[id].call))
    }

    /// Records the current node as a dead end unless another order got further.
    fn record_dead_end(&mut self) {
        if self.front > self.dead_end_front {
            self.dead_ends.clear();
            self.dead_end_front = self.front;
        }

        let Node { state, depth, .. } = &self.nodes[self.current];
        let has_room = self.dead_ends.len() < MAX_ATTEMPTS || self.dead_ends.contains_key(state);
        if self.front < self.dead_end_front || !has_room {
            return;
        }

        let longest = self.dead_ends.entry(Rc::clone(state)).or_insert(self.current);
        if self.nodes[*longest].depth < *depth {
            *longest = self.current;
        }
    }

    /// Returns the outcome of an exhausted search: the first return that no order got past.
    fn counterexample(&self) -> Outcome<S::State> {
        let id = self.returns[self.dead_end_front];
        let attempts = self.dead_ends.iter().map(|(state, node)| PartialLinearization {
            order: self.order(*node),
            state: S::State::clone(state),
        });
        Outcome::NotLinearizable {
            operation: self.candidates[id].operation,
            attempts: attempts.collect(),
        }
    }

    /// Returns the operations linearized at a node, in order.
    fn order(&self, node: usize) -> Vec<usize> {
        let mut order = Vec::new();
        let mut node = &self.nodes[node];
        while let Some(Step { parent, candidate: id }) = node.step {
            order.push(self.candidates[id].operation);
            node = &self.nodes[parent];
        }
        order.reverse();
        order
    }

    /// Adds a candidate to the linearized set.
    fn advance(&mut self, id: usize) {
        self.linearized[id] = true;
        self.add_ahead(id);
        while let Some(next) = self.returns.get(self.front).copied() {
            if !self.linearized[next] {
                return;
            }
            self.remove_ahead(next);
            self.front += 1;
        }
    }

    /// Undoes [`Self::advance`], restoring the given `front`.
    fn retreat(&mut self, id: usize, front: usize) {
        while self.front > front {
            self.front -= 1;
            self.add_ahead(self.returns[self.front]);
        }
        self.remove_ahead(id);
        self.linearized[id] = false;
    }

    fn add_ahead(&mut self, id: usize) {
        if let Err(index) = self.ahead.binary_search(&id) {
            self.ahead.insert(index, id);
        }
    }

    fn remove_ahead(&mut self, id: usize) {
        if let Ok(index) = self.ahead.binary_search(&id) {
            self.ahead.remove(index);
        }
    }

    /// Removes a candidate's call and return from the timeline.
    fn lift(&mut self, id: usize) {
        let Candidate { call, returned, .. } = self.candidates[id];
        self.timeline.unlink(call);
        if let Some(returned) = returned {
            self.timeline.unlink(returned);
        }
    }

    /// Undoes [`Self::lift`].
    fn unlift(&mut self, id: usize) {
        let Candidate { call, returned, .. } = self.candidates[id];
        if let Some(returned) = returned {
            self.timeline.relink(returned);
        }
        self.timeline.relink(call);
    }
}
