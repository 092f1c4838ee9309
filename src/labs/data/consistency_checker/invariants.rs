//! The consistency models and session guarantees, as invariants.

use hb_sim::{Property, Violation, violated};

use super::{Checker, Model, Operation};

const LINEARIZABLE: &str = "linearizable";
const SEQUENTIAL: &str = "sequential";
const CAUSAL: &str = "causal";
const PRAM: &str = "pram";
const SESSION: &str = "session";
pub(super) const IDS: &[&str] = &[LINEARIZABLE, SEQUENTIAL, CAUSAL, PRAM, SESSION];

const NO_READ: &str = "No read has returned.";

/// The models as invariants. Only the selected model and those it implies are checked.
pub(super) const ALL: &[Property<Checker>] = &[
    Property::new(LINEARIZABLE, "Linearizable")
        .description(
            "Every operation takes effect at a single point between its invocation and its \
             response.",
        )
        .check(|world| check(world, Model::Linearizable))
        .applies_when(|world| world.model.implies(Model::Linearizable))
        .tested_when(has_read, NO_READ),
    Property::new(SEQUENTIAL, "Sequentially consistent")
        .description(
            "A single order of all operations explains every read and preserves each client’s \
             program order.",
        )
        .check(|world| check(world, Model::Sequential))
        .applies_when(|world| world.model.implies(Model::Sequential))
        .tested_when(has_read, NO_READ),
    Property::new(CAUSAL, "Causally consistent")
        .description(
            "Each client’s reads are explained by an order in which causes precede their effects.",
        )
        .check(|world| check(world, Model::Causal))
        .applies_when(|world| world.model.implies(Model::Causal))
        .tested_when(has_read, NO_READ),
    Property::new(PRAM, "PRAM (pipelined RAM)")
        .description(
            "Each client’s reads are explained by an order that preserves each writer’s program \
             order.",
        )
        .check(|world| check(world, Model::Pram))
        .applies_when(|world| world.model.implies(Model::Pram))
        .tested_when(has_read, NO_READ),
    Property::new(SESSION, "Session guarantees")
        .description("No read violates a session guarantee that the selected model includes.")
        .check(check_session_guarantees)
        .tested_when(has_read_in_session, "No client has read after another operation of its own."),
];

fn check(world: &Checker, model: Model) -> Result<(), Violation> {
    if world.satisfies(model) { Ok(()) } else { violated(world.verdict(model)) }
}

fn check_session_guarantees(world: &Checker) -> Result<(), Violation> {
    let is_promised = |model: &Model| model.is_session_guarantee() && world.model.implies(*model);
    Model::ALL.into_iter().filter(is_promised).try_for_each(|guarantee| check(world, guarantee))
}

fn returned_reads(world: &Checker) -> impl Iterator<Item = &Operation> {
    let returned = world.returned.indices().map(|index| &world.operations()[index]);
    returned.filter(|operation| !operation.is_write)
}

fn has_read(world: &Checker) -> bool {
    returned_reads(world).next().is_some()
}

fn has_read_in_session(world: &Checker) -> bool {
    returned_reads(world).any(|read| {
        world.operations().iter().any(|earlier| earlier.precedes_in_program_order(read))
    })
}
