//! Simulation in which operations return one at a time, and the history so far is checked after
//! each.

use std::sync::Arc;

use serde::Serialize;

use super::conflict::Conflict;
use super::declaration::{LAB, LINEARIZABLE_RUN};
use super::explanation::verdict;
use super::operation::{self, OpSet, Operation};
use super::order::Model;
use super::outcome::Outcome;
use super::session::Anomaly;
use super::{Metric, facts, invariants, params};
use hb_sim::{
    Config, EventClass, Explanation, Fact, History, Importance, Lab, MS, Micros, Property, Queue,
    World, join_names,
};

/// A history and how much of it has completed.
#[derive(Clone, Debug)]
pub struct Checker {
    operations: Arc<[Operation]>,
    /// The model that the store claims to provide.
    pub model: Model,
    /// The client whose order is shown, in per-client models.
    pub shown_client: usize,
    /// The operations that have returned.
    pub returned: OpSet,
    /// The models that allow the history so far, strongest first.
    satisfied: Vec<Model>,
    queue: Queue<usize>,
}

/// The completion of an operation.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
pub struct Event {
    /// The operation's index.
    pub operation: usize,
    /// The models that its result is the first to violate.
    pub violated: Vec<Model>,
    /// The strongest model in [`Model::HIERARCHY`] that still holds.
    pub strongest: Option<Model>,
}

impl Checker {
    /// Returns all operations, including future ones.
    pub fn operations(&self) -> &[Operation] {
        &self.operations
    }

    /// Returns the operations currently being checked: those that have returned, plus pending
    /// writes that have been read.
    pub fn checked_operations(&self) -> OpSet {
        self.returned.with_sources(&self.operations)
    }

    /// Returns whether a read has returned that could have violated `model`. For the models that
    /// are defined by an order, any read counts.
    pub fn has_tested(&self, model: Model) -> bool {
        if model.is_session_guarantee() {
            Anomaly::constrains_a_read(model, &self.operations, self.checked_operations())
        } else {
            self.returned.indices().any(|index| !self.operations[index].is_write)
        }
    }

    /// Returns whether `model` allows the history so far.
    pub fn satisfies(&self, model: Model) -> bool {
        self.satisfied.contains(&model)
    }

    /// Returns the conflict that violates the selected model, if any.
    pub fn conflict(&self) -> Option<Conflict> {
        Conflict::find(self.model, &self.operations, self.checked_operations())
    }

    /// Says whether `model` allows the history so far, and why.
    pub(super) fn verdict(&self, model: Model) -> String {
        verdict(model, &self.operations, self.checked_operations(), self.shown_client)
    }
}

impl World for Checker {
    /// The index of the operation that returns.
    type Scheduled = usize;
    type Event = Event;
    type Metric = Metric;

    const FACTS: &[Fact<Self>] = facts::FACTS;

    fn lab() -> &'static Lab {
        &LAB
    }

    fn start(config: &Config, _seed: u64) -> Self {
        // The lab's `validate_input` has already rejected a malformed history.
        let input = operation::parse(config.input()).unwrap_or_default();
        let operations = operation::delay_reads(&input, config.get(params::READ_WAIT) / MS);

        let mut queue = Queue::new();
        for (index, op) in operations.iter().enumerate() {
            queue.schedule(Micros::from_signed(op.end * MS), index);
        }

        Self {
            operations: operations.into(),
            model: config.get(params::MODEL),
            shown_client: config.get(params::CLIENT) as usize,
            returned: OpSet(0),
            satisfied: Model::ALL.into(),
            queue,
        }
    }

    fn queue(&self) -> &Queue<usize> {
        &self.queue
    }

    fn queue_mut(&mut self) -> &mut Queue<usize> {
        &mut self.queue
    }

    fn handle(&mut self, operation: usize, _class: EventClass) -> Option<Event> {
        self.returned = self.returned.with(operation);
        let checked = self.checked_operations();

        // Once a model rejects the history, no later operation can change that.
        let mut violated = Vec::new();
        for model in std::mem::take(&mut self.satisfied) {
            let is_implied = self.satisfied.iter().any(|stronger| stronger.implies(model));
            if is_implied || model.allows(&self.operations, checked) {
                self.satisfied.push(model);
            } else {
                violated.push(model);
            }
        }

        let strongest = Model::HIERARCHY.into_iter().find(|model| self.satisfies(*model));
        Some(Event { operation, violated, strongest })
    }

    fn describe(&self, event: &Event) -> String {
        // Every event of this run refers to one of its operations.
        let Some(op) = self.operations.get(event.operation) else {
            return String::new();
        };

        let violated: Vec<_> = event.violated.iter().map(|model| model.name()).collect();
        let status = match (violated.as_slice(), event.strongest) {
            ([], Some(model)) => format!("the history is still {}", model.name()),
            ([], None) => "the history already violates all four models".to_owned(),
            ([only], _) => format!("the {only} check now fails"),
            (names, _) => format!("the {} checks now fail", join_names(names)),
        };
        format!("{}, invoked at {} ms, returns: {status}.", op.name(), op.start)
    }

    fn importance(&self, event: &Event) -> Importance {
        if event.violated.is_empty() { Importance::Normal } else { Importance::Setback }
    }

    fn explain(history: &History<Self>, at: Micros) -> Option<Explanation> {
        let world = history.world_at(at);
        Some(Outcome::at(history, at).explain(&world))
    }

    fn properties() -> &'static [Property<Self>] {
        invariants::ALL
    }

    fn metric(history: &History<Self>, metric: Metric) -> Option<f64> {
        let world = history.last();
        Some(match metric {
            Metric::Models => {
                Model::HIERARCHY.into_iter().filter(|model| world.satisfies(*model)).count() as f64
            }
            Metric::ConflictingOperations => {
                world.conflict().map_or(0.0, |conflict| conflict.operations.count().into())
            }
            Metric::ViolatedGuarantees => {
                let violated = Model::ALL.into_iter().filter(|model| !world.satisfies(*model));
                violated.filter(|model| model.is_session_guarantee()).count() as f64
            }
            Metric::ChangedOperations => {
                let example = LINEARIZABLE_RUN.strip_prefix("input=")?;
                let original = operation::parse(example).ok()?;
                operation::count_changes(&original, &world.operations) as f64
            }
        })
    }
}
