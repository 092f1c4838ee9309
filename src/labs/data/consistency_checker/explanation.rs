//! The words for a verdict and its [`Outcome`].

use super::conflict::{Conflict, EdgeKind};
use super::operation::{CLIENTS, OpSet, Operation};
use super::order::Model;
use super::outcome::Outcome;
use super::session::Anomaly;
use super::{Checker, invariants};
use hb_sim::prose::as_sentence;
use hb_sim::{Explanation, capitalize, join_names};

impl Outcome {
    /// Words the outcome, given the world that it was read from.
    pub(super) fn explain(&self, world: &Checker) -> Explanation {
        if world.operations().is_empty() {
            return Explanation::new("The history is empty. Add a write and a read.")
                .with_callout("The history is empty.");
        }
        if world.returned.is_empty() {
            return Explanation::new("No operation has returned yet.")
                .with_callout("No request has been answered yet.");
        }

        let verdict = Explanation::new(world.verdict(world.model));
        match self.impossible.first() {
            Some(&read) => {
                verdict.with_callout(violation(world, self, read)).violating(invariants::IDS)
            }
            None => verdict.with_callout(why_allowed(world, self)),
        }
    }
}

/// Says why the model allows the history. A line break marks where a phone wraps it.
fn why_allowed(world: &Checker, outcome: &Outcome) -> String {
    if world.model.is_session_guarantee() {
        let verb = if world.has_tested(world.model) { "breaks" } else { "has tested" };
        return format!("No read {verb} this guarantee.");
    }

    match (outcome.moved(world.operations()), outcome.client) {
        (_, Some(client)) => {
            format!("Each client has its own order. This is {}’s.", CLIENTS[client])
        }
        (Some(moved), None) => format!(
            "Real time is ignored, so {}’s {}\ncan take effect outside its bar.",
            CLIENTS[moved.client],
            if moved.is_write { "write" } else { "read" },
        ),
        (None, None) => match outcome.reordered_reads(world.operations()) {
            Some([first, second]) => format!(
                "The reads overlap in time, so one copy\ncan give {} {} first, and then {} {}.",
                CLIENTS[first.client], first.value, CLIENTS[second.client], second.value,
            ),
            None => "A single copy could give all these results.".to_owned(),
        },
    }
}

/// Says why a read can't have its result.
fn violation(world: &Checker, outcome: &Outcome, index: usize) -> String {
    let operations = world.operations();
    if let Some(anomaly) = Anomaly::find(world.model, operations, outcome.allowed.with(index)) {
        return as_sentence(&anomaly.describe());
    }

    let read = &operations[index];
    let reader = CLIENTS[read.client];
    let result = read.equation();
    let source = operations.iter().find(|write| write.is_read_by(read));
    let is_timed = world.model == Model::Linearizable;

    match (source, outcome.newer_than(read, operations)) {
        (None, _) if read.value != 0 => format!("Nobody wrote {result}."),
        (Some(write), _) if is_timed && read.end < write.start => {
            format!("{reader} read {result} before {} wrote it.", CLIENTS[write.client])
        }
        (_, Some(newer)) if is_timed => format!(
            "{} had already {} {},\nyet {reader} then got the old {}.",
            CLIENTS[newer.client],
            if newer.is_write { "written" } else { "read" },
            newer.equation(),
            read.value,
        ),
        _ => format!("No order that explains the earlier results\nlets {reader} read {result}."),
    }
}

/// Describes the model's verdict on `subset`. For per-client models, includes the order of client
/// `client`.
pub(super) fn verdict(model: Model, ops: &[Operation], subset: OpSet, client: usize) -> String {
    let conflict = Conflict::find(model, ops, subset);
    if model.is_session_guarantee() {
        return match conflict.and_then(|conflict| Anomaly::find(model, ops, conflict.operations)) {
            Some(anomaly) => format!("Violates {}: {}.", model.name(), anomaly.describe()),
            None => format!("No read shows a violation of {}.", model.name()),
        };
    }
    if let Some(conflict) = conflict {
        return format!("Not {}: {}.", model.name(), explain_conflict(model, ops, &conflict));
    }

    let explanation = if model.is_per_client() {
        // With no conflict, the model allows the history, so every client has an order.
        let order = model.find_order(ops, subset, client).unwrap_or_default();
        let steps: Vec<_> = order.iter().map(|index| ops[*index].notation()).collect();
        let order = if steps.is_empty() { "empty".to_owned() } else { steps.join(", ") };
        format!(
            "each client has an order that explains its reads. {}’s is {order}",
            CLIENTS[client]
        )
    } else if Model::Linearizable.allows(ops, subset) {
        "every operation has a linearization point inside its bar, and that order explains every \
         read"
            .to_owned()
    } else {
        "one order explains every read and preserves program order, but it violates real time"
            .to_owned()
    };
    format!("{}: {explanation}.", capitalize(model.name()))
}

/// Explains a conflict in a clause: one edge of its cycle, and what contradicts that edge.
fn explain_conflict(model: Model, ops: &[Operation], conflict: &Conflict) -> String {
    let cycle = &conflict.cycle;
    let inferred = cycle.iter().rev().find(|edge| edge.kind != EdgeKind::Direct);
    // Describe a read from the future starting at its write, whichever of the two is drawn higher.
    let read = cycle.iter().find(|edge| ops[edge.from].is_read_by(&ops[edge.to]));
    let Some(edge) = inferred.or(read).or(cycle.first()) else {
        let names: Vec<_> = conflict.operations.indices().map(|index| ops[index].name()).collect();
        return match names.as_slice() {
            [only] => format!("{only} returns a value that was never written"),
            _ => format!("no order explains {}", join_names(&names)),
        };
    };

    let from = &ops[edge.from];
    let to = &ops[edge.to];
    let contradiction = if cycle.len() == 2 && to.precedes_in_program_order(from) {
        format!("but {} issued them in the opposite order", CLIENTS[to.client])
    } else if cycle.len() == 2 && model == Model::Linearizable && to.end < from.start {
        format!("but starts {} ms after the latter completes", from.start - to.end)
    } else if let [first, last] = cycle[..]
        && let (EdgeKind::Overwritten(read), EdgeKind::Overwritten(_)) = (first.kind, last.kind)
    {
        format!("but to explain {}, the order must be reversed", ops[read].name())
    } else if cycle.len() == 2 {
        "but must also follow it".to_owned()
    } else {
        format!("but a chain of {} dependencies orders it later", cycle.len() - 1)
    };

    let reason = match edge.kind {
        EdgeKind::Overwritten(read) => format!("to explain {}, ", ops[read].name()),
        EdgeKind::Direct | EdgeKind::MissedWrite => String::new(),
    };
    format!("{reason}{} must precede {}, {contradiction}", from.name(), to.name())
}
