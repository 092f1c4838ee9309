//! The four consistency models, and the search for an order that explains every read.
//!
//! The models differ only in their ordering constraints and in whether all clients share one order,
//! so a single search handles them all: that of Wing and Gong (*Testing and Verifying Concurrent
//! Objects*, 1993).

use super::operation::{OpSet, Operation};
use super::params::{CLIENTS, SLOTS};
use hb_sim::choices;

choices! {
    /// A consistency model. Each allows every history that the preceding ones allow.
    #[derive(PartialOrd, Ord)]
    pub enum Model {
        /// A single total order that respects real time: an operation that completes before another
        /// starts comes first.
        Linearizable = ("linearizable", "linearizable"),
        /// A single total order that preserves each client’s program order. Real time doesn’t
        /// matter.
        Sequential = ("sequential", "sequential"),
        /// One order per client, in which causes always precede their effects.
        Causal = ("causal", "causal"),
        /// Pipelined RAM: one order per client, which only has to preserve each writer’s program
        /// order.
        Pram = ("pram", "PRAM"),
    }
}

/// For each operation, the set of operations that must precede it.
pub type Predecessors = [OpSet; SLOTS.len()];

impl Model {
    /// Returns the adjective for a history that the model allows.
    pub fn adjective(self) -> &'static str {
        match self {
            Self::Linearizable => "linearizable",
            Self::Sequential => "sequential",
            Self::Causal => "causal",
            Self::Pram => "PRAM",
        }
    }

    /// Returns whether each client may have its own order.
    pub fn is_per_client(self) -> bool {
        self >= Self::Causal
    }

    /// Returns whether the model allows the operations in `subset`.
    pub fn allows(self, ops: &[Operation], subset: OpSet) -> bool {
        self.client_without_order(ops, subset).is_none()
    }

    /// Returns the first client that has no valid order. In single-order models, a failure is
    /// reported as client 0.
    pub fn client_without_order(self, ops: &[Operation], subset: OpSet) -> Option<usize> {
        let predecessors = self.predecessors(ops, subset);
        let clients = if self.is_per_client() {
            CLIENTS.len()
        } else {
            1
        };
        (0..clients).find(|client| {
            search(ops, self.visible_to(ops, subset, *client), &predecessors).is_none()
        })
    }

    /// Returns an order that explains what `client` observed. It comes from the strongest model
    /// that has one, so it contradicts real time or other clients' orders only when necessary.
    pub fn find_order(self, ops: &[Operation], subset: OpSet, client: usize) -> Option<Vec<usize>> {
        let mut models = Self::ALL.into_iter().filter(|model| *model <= self);
        let model = models.find(|model| model.allows(ops, subset))?;
        let mut order = search(
            ops,
            model.visible_to(ops, subset, client),
            &model.predecessors(ops, subset),
        )?;
        let visible = self.visible_to(ops, subset, client);
        order.retain(|index| visible.contains(*index));
        Some(order)
    }

    /// Returns the operations that appear in a client's order.
    pub fn visible_to(self, ops: &[Operation], subset: OpSet, client: usize) -> OpSet {
        let visible =
            |op: &Operation| !self.is_per_client() || op.is_write || op.client() == client;
        OpSet(subset.0 & OpSet::matching(ops, visible).0)
    }

    /// Returns whether the model directly orders `first` before `second`. Intervals that touch
    /// count as concurrent.
    pub fn must_precede(self, first: &Operation, second: &Operation) -> bool {
        match self {
            Self::Linearizable => first.end < second.start,
            Self::Sequential | Self::Pram => first.precedes_in_program_order(second),
            Self::Causal => first.precedes_in_program_order(second) || first.is_read_by(second),
        }
    }

    fn predecessors(self, ops: &[Operation], subset: OpSet) -> Predecessors {
        let mut predecessors = Predecessors::default();
        for index in subset.indices() {
            predecessors[index] =
                OpSet(subset.0 & OpSet::matching(ops, |op| self.must_precede(op, &ops[index])).0);
        }
        transitive_closure(predecessors)
    }
}

/// Computes the transitive closure using Warshall's algorithm.
pub fn transitive_closure(mut predecessors: Predecessors) -> Predecessors {
    for via in 0..predecessors.len() {
        let earlier = predecessors[via];
        for set in predecessors.iter_mut().filter(|set| set.contains(via)) {
            set.0 |= earlier.0;
        }
    }
    predecessors
}

/// Searches for an order of `remaining` in which every read returns the most recent write.
fn search(ops: &[Operation], remaining: OpSet, predecessors: &Predecessors) -> Option<Vec<usize>> {
    // Try operations in invocation order, so the result stays close to real time.
    let mut by_start: Vec<usize> = remaining.indices().collect();
    by_start.sort_by_key(|index| ops[*index].start);
    let mut order = Search {
        ops,
        predecessors,
        by_start,
    }
    .extend(remaining, [0, 0])?;
    order.reverse();
    Some(order)
}

struct Search<'a> {
    ops: &'a [Operation],
    predecessors: &'a Predecessors,
    by_start: Vec<usize>,
}

impl Search<'_> {
    /// Returns an order of the operations in `remaining`, in reverse, given the objects' current values.
    fn extend(&self, remaining: OpSet, values: [i64; 2]) -> Option<Vec<usize>> {
        if remaining.0 == 0 {
            return Some(Vec::new());
        }
        let is_ready = |index: &usize| {
            remaining.contains(*index) && self.predecessors[*index].0 & remaining.0 == 0
        };
        self.by_start
            .iter()
            .copied()
            .filter(is_ready)
            .find_map(|index| {
                let op = &self.ops[index];
                let reads_current = |read: &Operation| {
                    !read.is_write && read.object == op.object && read.value == values[op.object]
                };
                // Values are unique, so a write must wait for every read of the value it
                // overwrites.
                let is_legal = match op.is_write {
                    true => OpSet::matching(self.ops, reads_current).0 & remaining.0 == 0,
                    false => reads_current(op),
                };
                if !is_legal {
                    return None;
                }
                let mut values = values;
                values[op.object] = op.value;
                let mut order = self.extend(OpSet(remaining.0 & !(1 << index)), values)?;
                order.push(index);
                Some(order)
            })
    }
}
