//! Node ID permutations for symmetry reduction, which merges states that differ only in node IDs.

use super::NodeId;

/// A permutation of node IDs.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Permutation(Vec<NodeId>);

impl Permutation {
    /// The maximum number of nodes to permute. Five nodes have 120 permutations, and six have 720.
    const MAX_NODES: usize = 5;

    /// Returns all permutations of the symmetric nodes in a cluster of `count` nodes. The first is
    /// the identity. To bound their number, only the first five symmetric nodes are permuted.
    pub fn all(count: usize, symmetric: &[NodeId]) -> Vec<Self> {
        let mut all = vec![Self((1..).take(count).collect())];
        let symmetric = symmetric.get(..Self::MAX_NODES).unwrap_or(symmetric);

        for (index, last) in symmetric.iter().enumerate() {
            // Extend each permutation so far: the new node either keeps its ID or swaps with an
            // earlier node.
            let others = symmetric.iter().take(index);
            let swaps: Vec<Self> = others
                .flat_map(|other| all.iter().map(|permutation| permutation.swapped(*last, *other)))
                .collect();
            all.extend(swaps);
        }
        all
    }

    /// Returns this permutation followed by a swap of two IDs.
    fn swapped(&self, a: NodeId, b: NodeId) -> Self {
        let ids = self.0.iter().map(|id| match *id {
            id if id == a => b,
            id if id == b => a,
            id => id,
        });
        Self(ids.collect())
    }

    /// Returns the ID that `node` maps to.
    pub fn apply(&self, node: NodeId) -> NodeId {
        let index = usize::from(node).checked_sub(1);
        let id = index.and_then(|index| self.0.get(index));
        id.copied().unwrap_or(node)
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn generates_each_permutation_once() {
        let all = Permutation::all(5, &[2, 3, 5]);

        let mut orders: Vec<Vec<NodeId>> =
            all.iter().map(|permutation| permutation.0.clone()).collect();
        assert_eq!(orders[0], [1, 2, 3, 4, 5]);

        orders.sort();
        orders.dedup();
        assert_eq!(orders.len(), 6);
        assert!(orders.iter().all(|order| (order[0], order[3]) == (1, 4)));
    }
}
