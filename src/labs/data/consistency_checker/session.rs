//! The four session guarantees (Terry et al., *Session Guarantees for Weakly Consistent Replicated
//! Data*, PDIS 1994), with one session per client.
//!
//! The definitions refer to the writes that a replica holds, but a history has only results. So
//! each guarantee is checked by its anomaly: a read that misses a write the guarantee obliges it to
//! reflect. Monotonic writes and writes follow reads show only in another client's successive
//! reads, which are assumed not to go back in time.

use super::operation::{CLIENTS, OpSet, Operation};
use super::order::Model;

/// A read that violates a session guarantee.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Anomaly {
    guarantee: Model,
    /// The read whose result shows the violation.
    pub read: Operation,
    /// The earlier operation in the same session that constrains it.
    earlier: Operation,
    /// The write that it misses or sees out of order.
    write: Operation,
}

impl Anomaly {
    /// Finds a violation of a session guarantee among the operations in `subset`. Returns `None`
    /// for a model that isn't a session guarantee.
    pub fn find(guarantee: Model, ops: &[Operation], subset: OpSet) -> Option<Self> {
        let ops: Vec<Operation> = subset.indices().map(|index| ops[index]).collect();
        ops.iter().filter(|op| !op.is_write).find_map(|&read| {
            session_before(&ops, read).find_map(|earlier| {
                let writes = ops.iter().filter(|op| op.is_write && op.object == read.object);
                writes
                    .map(|&write| Self { guarantee, read, earlier, write })
                    .find(|candidate| candidate.occurs_in(&ops))
            })
        })
    }

    /// Returns whether this combination of operations violates the guarantee.
    fn occurs_in(&self, ops: &[Operation]) -> bool {
        let Self { guarantee, read, earlier, write } = *self;

        // Whether `earlier` saw another client's write that depends on `write`, and `read` then
        // shows that `write` is absent or was applied second.
        let breaks_dependency = |depends: &dyn Fn(Operation) -> bool| {
            let seen = ops.iter().find(|op| op.is_read_by(&earlier) && op.client != read.client);
            seen.is_some_and(|seen| {
                let was_applied_second = seen.object == write.object && write.is_read_by(&read);
                depends(*seen) && (self.misses_write(ops) || was_applied_second)
            })
        };

        match guarantee {
            Model::ReadYourWrites => earlier == write && self.misses_write(ops),
            Model::MonotonicReads => write.is_read_by(&earlier) && self.misses_write(ops),
            Model::MonotonicWrites => {
                breaks_dependency(&|seen| write.precedes_in_program_order(&seen))
            }
            Model::WritesFollowReads => {
                breaks_dependency(&|seen| session_before(ops, seen).any(|op| write.is_read_by(&op)))
            }
            Model::Linearizable | Model::Sequential | Model::Causal | Model::Pram => false,
        }
    }

    /// Returns whether the read's value is provably older than the write: it's the initial value,
    /// the writer wrote it first, or the reader's session already saw the write replace it.
    fn misses_write(&self, ops: &[Operation]) -> bool {
        let Self { read, write, .. } = *self;
        let saw_replacement = || {
            session_before(ops, read)
                .filter(|op| op.has_same_value(&write))
                .any(|new| session_before(ops, new).any(|old| old.has_same_value(&read)))
        };

        read.value != write.value
            && (read.value == 0
                || session_before(ops, write).any(|op| op.is_read_by(&read))
                || saw_replacement())
    }

    /// Explains the anomaly in a clause.
    pub fn describe(&self) -> String {
        let Self { guarantee, read, earlier, write } = self;
        let value = |op: &Operation| format!("{} = {}", op.object_name(), op.value);
        let client = CLIENTS[read.client];
        let first = value(earlier);
        let second = value(read);

        let cause = match guarantee {
            Model::ReadYourWrites => {
                return format!("{client} writes {first} and then reads the older {second}");
            }
            Model::MonotonicReads => {
                return format!("{client} reads {first} and then the older {second}");
            }
            Model::MonotonicWrites => "written",
            // `find` reports only session guarantees, which leaves writes follow reads.
            _ => "read",
        };
        format!(
            "{client} reads {first}, whose writer had already {cause} {}, and then reads {second}",
            value(write)
        )
    }
}

/// Returns the operations that precede `op` in its session.
fn session_before(ops: &[Operation], op: Operation) -> impl Iterator<Item = Operation> {
    ops.iter().copied().filter(move |other| other.precedes_in_program_order(&op))
}
