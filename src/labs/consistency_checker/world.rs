//! Simulation in which operations return one at a time, and the history so far is checked after
//! each.

use std::sync::Arc;

use serde::Serialize;

use super::conflict::Conflict;
use super::declaration::LAB;
use super::narration::verdict;
use super::operation::{OpSet, Operation};
use super::order::Model;
use super::{Metric, params};
use hb_sim::{
    Config, EventClass, History, Importance, Lab, MS, Micros, Property, Queue, Violation, World,
    join_names, violated,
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
    /// The number of models that reject the history so far. These are always the strongest ones.
    violated_models: usize,
    queue: Queue<usize>,
}

/// The completion of an operation.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
pub struct Event {
    /// The operation's index.
    pub operation: usize,
    /// The number of models that rejected the history before and after this event.
    #[serde(rename = "refusals")]
    pub violated_counts: (usize, usize),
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

    /// Returns whether `model` allows the history so far.
    pub fn satisfies(&self, model: Model) -> bool {
        !Model::ALL[..self.violated_models].contains(&model)
    }

    /// Returns the conflict that violates the selected model, if any.
    pub fn conflict(&self) -> Option<Conflict> {
        Conflict::find(self.model, &self.operations, self.checked_operations())
    }

    fn verdict(&self, model: Model) -> String {
        verdict(
            model,
            &self.operations,
            self.checked_operations(),
            self.shown_client,
        )
    }

    fn check(&self, model: Model) -> Result<(), Violation> {
        match self.satisfies(model) || model < self.model {
            true => Ok(()),
            false => violated(self.verdict(model)),
        }
    }

    fn skip_reason(&self, model: Model) -> Option<&'static str> {
        (model < self.model).then_some("The selected model doesn’t guarantee this.")
    }
}

impl World for Checker {
    /// The index of the operation that returns.
    type Scheduled = usize;
    type Event = Event;
    type Metric = Metric;

    fn lab() -> &'static Lab {
        &LAB
    }

    fn start(config: &Config, _seed: u64) -> Self {
        let operations = Operation::from_config(config);
        let mut queue = Queue::new();
        for (index, op) in operations.iter().enumerate() {
            queue.schedule(Micros::from_signed(op.end * MS), index);
        }
        Self {
            operations: operations.into(),
            model: config.get(params::MODEL),
            shown_client: config.get(params::CLIENT) as usize,
            returned: OpSet(0),
            violated_models: 0,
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
        let (before, checked_operations) = (self.violated_models, self.checked_operations());
        // Once a model rejects the history, no later operation can change that.
        let remaining = Model::ALL.into_iter().skip(before);
        self.violated_models += remaining
            .take_while(|model| !model.allows(&self.operations, checked_operations))
            .count();
        Some(Event {
            operation,
            violated_counts: (before, self.violated_models),
        })
    }

    fn describe(&self, event: &Event) -> String {
        let Some(op) = self.operations.get(event.operation) else {
            return String::new();
        };
        let (before, now) = event.violated_counts;
        let newly_violated = Model::ALL.into_iter().take(now).skip(before);
        let newly_violated: Vec<_> = newly_violated.map(Model::adjective).collect();
        let status = match (newly_violated.as_slice(), Model::ALL.get(now)) {
            ([], Some(model)) => format!("the history is still {}", model.adjective()),
            ([], None) => "the history already violates all four models".to_owned(),
            (newly_violated, _) => {
                format!("the history stops being {}", join_names(newly_violated))
            }
        };
        format!(
            "{}, invoked at {} ms, returns: {status}.",
            op.name(),
            op.start
        )
    }

    fn importance(&self, event: &Event) -> Importance {
        match event.violated_counts.0 == event.violated_counts.1 {
            true => Importance::Normal,
            false => Importance::Setback,
        }
    }

    fn outcome(&self) -> Option<String> {
        Some(match self.returned {
            OpSet(0) => "No operation has returned yet.".to_owned(),
            _ => self.verdict(self.model),
        })
    }

    fn properties() -> &'static [Property<Self>] {
        INVARIANTS
    }

    fn explained_violations(history: &History<Self>, at: Micros) -> &'static [&'static str] {
        let world = history.world_at(at);
        match world.satisfies(world.model) {
            true => &[],
            false => &["linearizable", "sequential", "causal", "pram"],
        }
    }

    fn metric(history: &History<Self>, metric: Metric) -> Option<f64> {
        let world = history.last();
        Some(match metric {
            Metric::Models => (Model::ALL.len() - world.violated_models) as f64,
            Metric::ConflictingOperations => world
                .conflict()
                .map_or(0.0, |conflict| conflict.operations.0.count_ones().into()),
        })
    }
}

/// The models as invariants. Only the selected model and those it implies are checked.
const INVARIANTS: &[Property<Checker>] = &[
    Property::new("linearizable", "Linearizable")
        .description("Every operation takes effect at a single point between its invocation and its response.")
        .check(|world: &Checker| world.check(Model::Linearizable))
        .skip_reason(|world| world.skip_reason(Model::Linearizable)),
    Property::new("sequential", "Sequentially consistent")
        .description("A single order of all operations explains every read and preserves each client’s program order.")
        .check(|world: &Checker| world.check(Model::Sequential))
        .skip_reason(|world| world.skip_reason(Model::Sequential)),
    Property::new("causal", "Causally consistent")
        .description("Each client’s reads are explained by an order in which causes precede their effects.")
        .check(|world: &Checker| world.check(Model::Causal))
        .skip_reason(|world| world.skip_reason(Model::Causal)),
    Property::new("pram", "PRAM (pipelined RAM)")
        .description("Each client’s reads are explained by an order that preserves each writer’s program order.")
        .check(|world: &Checker| world.check(Model::Pram)),
];
