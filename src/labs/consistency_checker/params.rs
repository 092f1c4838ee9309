//! The lab's parameters: the model, and the kind and timing of each of the eight operations.

use super::order::Model;
use hb_sim::{Micros, Param, Parameter, choices, inherit_groups};

/// The client names, from top to bottom.
pub(super) const CLIENTS: [&str; 4] = ["Ann", "Ben", "Cleo", "Dora"];
/// The time by which all operations have returned, in milliseconds.
pub(super) const END_MS: i64 = 120;
/// The minimum and maximum operation duration, in milliseconds. Two of the longest fit on a
/// client's timeline.
pub(super) const DURATION_RANGE: (i64, i64) = (8, 58);
/// The drag step for bars in milliseconds, and the minimum gap between a client's operations.
pub(super) const STEP_MS: i64 = 2;

/// The parameters of one operation. Each client has two slots.
#[derive(Clone, Copy, Debug)]
pub(super) struct Slot {
    /// The kind of operation and its result.
    pub kind: Param<OperationKind>,
    /// The invocation time.
    pub start: Param<Micros>,
    /// The duration.
    pub duration: Param<Micros>,
}

macro_rules! slot {
    ($id:literal, $name:literal, $which:literal, $kind:ident, $at:literal, $duration:literal) => {
        Slot {
            kind: Param::new(&Parameter::choice($id, concat!($name, "’s ", $which, " operation"), OperationKind::$kind.as_default())
                .group($name)
                .help("The operation and, for a read, its result. Writes to each object use the values 1, 2, 3, from top to bottom.")),
            start: Param::new(&Parameter::time(concat!($id, "-at"), concat!($name, "’s ", $which, " start"), (0, END_MS - DURATION_RANGE.0), $at, STEP_MS)
                .help("When the operation is invoked. A client’s operations can’t overlap, and all must end by 120 ms.")),
            duration: Param::new(&Parameter::time(concat!($id, "-duration"), concat!($name, "’s ", $which, " duration"), DURATION_RANGE, $duration, STEP_MS)
                .help("Time from invocation to response.")),
        }
    };
}

/// The operation slots. The defaults are the chapter's six operations, with read results 1, 0, 0,
/// 1.
pub(super) const SLOTS: [Slot; 8] = [
    slot!("ann1", "Ann", "first", WriteX, 0, 20),
    slot!("ann2", "Ann", "second", ReadY0, 60, 30),
    slot!("ben1", "Ben", "first", ReadX1, 30, 10),
    slot!("ben2", "Ben", "second", WriteY, 50, 20),
    slot!("cleo1", "Cleo", "first", ReadY0, 80, 10),
    slot!("cleo2", "Cleo", "second", ReadX1, 100, 10),
    slot!("dora1", "Dora", "first", None, 70, 10),
    slot!("dora2", "Dora", "second", None, 100, 10),
];

/// All parameters, in display order.
pub(super) const PARAMETERS: &[Parameter] = &inherit_groups(build_parameters());

choices! {
    /// The options for “Order shown”.
    pub enum Client {
        /// Ann’s operations, plus all writes.
        Ann = ("ann", "Ann’s"),
        /// Ben’s operations, plus all writes.
        Ben = ("ben", "Ben’s"),
        /// Cleo’s operations, plus all writes.
        Cleo = ("cleo", "Cleo’s"),
        /// Dora’s operations, if any, plus all writes.
        Dora = ("dora", "Dora’s"),
    }

    /// An operation and, for a read, its result.
    pub enum OperationKind {
        /// No operation.
        None = ("none", "none"),
        /// Writes a unique value to x.
        WriteX = ("write-x", "writes x"),
        /// Writes a unique value to y.
        WriteY = ("write-y", "writes y"),
        /// The initial value of x.
        ReadX0 = ("x0", "reads x = 0"),
        /// The value of the first write to x.
        ReadX1 = ("x1", "reads x = 1"),
        /// The value of the second write to x.
        ReadX2 = ("x2", "reads x = 2"),
        /// The initial value of y.
        ReadY0 = ("y0", "reads y = 0"),
        /// The value of the first write to y.
        ReadY1 = ("y1", "reads y = 1"),
        /// The value of the second write to y.
        ReadY2 = ("y2", "reads y = 2"),
    }
}

/// The consistency model to check.
pub const MODEL: Param<Model> = Param::new(
    &Parameter::choice(
        "model",
        "Consistency model",
        Model::Linearizable.as_default(),
    )
    .group("Checker")
    .help("The model that the store claims to provide."),
);
/// The client whose order is shown.
pub const CLIENT: Param<Client> = Param::new(&Parameter::choice("client", "Order shown", Client::Cleo.as_default())
        .help("Under causal consistency and PRAM, each client has its own order. Choose which one to show."));

const fn build_parameters() -> [Parameter; 2 + 3 * SLOTS.len()] {
    let mut parameters = [*MODEL.untyped(); 2 + 3 * SLOTS.len()];
    parameters[1] = *CLIENT.untyped();
    let mut slot = 0;
    while slot < SLOTS.len() {
        parameters[2 + 3 * slot] = *SLOTS[slot].kind.untyped();
        parameters[3 + 3 * slot] = *SLOTS[slot].start.untyped();
        parameters[4 + 3 * slot] = *SLOTS[slot].duration.untyped();
        slot += 1;
    }
    parameters
}

/// The index of the first read in [`OperationKind`].
pub const FIRST_READ: i64 = OperationKind::ReadX0 as i64;
/// The number of possible read results per object.
pub const VALUES_PER_OBJECT: i64 = 3;
