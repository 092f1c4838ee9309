//! The reads that each response was built from.

use std::{collections::VecDeque, num::NonZeroU32};

use super::Record;
use crate::{AuditedRead, ComponentId, limits};

/// The most nodes to remember: a `Read` and a `Concat` for each read that an audit can hold.
const MAX_NODES: usize = 2 * limits::AUDIT;

/// The reads behind a response, or `None` if there are none. It travels with the response,
/// including into caches, so it's only the 1-based position of a [`Node`].
pub(crate) type Lineage = Option<NonZeroU32>;

/// A node of a binary tree whose leaves are reads, in the order they happened. Responses share
/// subtrees, so combining two lineages takes constant time.
#[derive(Clone, Copy, Debug)]
enum Node {
    /// A read of `key` that the component `via` answered with `record`.
    Read { via: ComponentId, key: u64, record: Record },
    /// All the reads under `earlier`, followed by all those under `later`.
    Concat { earlier: NonZeroU32, later: NonZeroU32 },
}

/// The most recent nodes of all lineages.
#[derive(Clone, Debug, Default)]
pub(crate) struct Lineages {
    nodes: VecDeque<Node>,
    /// How many older nodes were dropped to bound memory.
    forgotten: usize,
}

impl Lineages {
    /// Appends a read to `lineage`.
    pub fn read(&mut self, lineage: &mut Lineage, via: ComponentId, key: u64, record: Record) {
        let read = self.add(Node::Read { via, key, record });
        self.extend(lineage, read);
    }

    /// Appends the reads of `later` to `lineage`.
    pub fn extend(&mut self, lineage: &mut Lineage, later: Lineage) {
        *lineage = match (*lineage, later) {
            (Some(earlier), Some(later)) => self.add(Node::Concat { earlier, later }),
            (earlier, later) => earlier.or(later),
        };
    }

    /// Stores a node, and returns the lineage whose root it is.
    fn add(&mut self, node: Node) -> Lineage {
        if self.nodes.len() == MAX_NODES {
            self.nodes.pop_front();
            self.forgotten = self.forgotten.saturating_add(1);
        }
        self.nodes.push_back(node);

        let position = self.forgotten.checked_add(self.nodes.len())?;
        NonZeroU32::new(position.try_into().ok()?)
    }

    /// Returns each key's latest read, and the number of nodes that it took to find them.
    pub fn reads(&self, lineage: Lineage) -> (Vec<AuditedRead>, usize) {
        let mut reads = Vec::new();
        let mut visited = 0;

        // The root stays out of `pending`, so that a single read doesn't allocate a stack.
        let mut root = lineage;
        let mut pending = Vec::new();
        while let Some(position) = root.take().or_else(|| pending.pop()) {
            visited += 1;
            let index = (position.get() as usize - 1).checked_sub(self.forgotten);
            match index.and_then(|index| self.nodes.get(index)) {
                Some(&Node::Concat { earlier, later }) => pending.extend([earlier, later]),
                Some(&Node::Read { via, key, record }) => reads.push(AuditedRead {
                    store: record.table.store(),
                    table: record.table.index,
                    via,
                    key,
                    value: record.value,
                    version: record.version,
                    ..AuditedRead::default()
                }),
                // The node was forgotten, so its reads go unchecked.
                None => {}
            }
        }

        // The traversal found the latest read first, and the sort is stable.
        reads.sort_by_key(|read| (read.store, read.table, read.key));
        reads.dedup_by_key(|read| (read.store, read.table, read.key));
        reads.shrink_to_fit();
        (reads, visited)
    }
}
