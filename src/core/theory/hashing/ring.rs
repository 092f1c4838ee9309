//! Consistent hashing (Karger et al. 1997) with virtual nodes. Each node has many points on a
//! circle of 2⁶⁴ positions, and a key belongs to the first point at or after its hash.

use super::node::{Node, NodeFilter};
use super::splitmix;
use crate::cast;

/// The maximum number of points per node, so that a large weight cannot exhaust memory.
pub const MAX_POINTS: u32 = 1 << 16;

/// The ID of the random stream used to hash keys. Each node uses its own ID as its stream.
const KEY_STREAM: u64 = 1 << 32;

/// A consistent hash ring.
#[derive(Clone, Debug)]
pub struct Ring {
    seed: u64,
    key_seed: u64,
    virtual_nodes: u32,
    /// The nodes, sorted by ID and without duplicates.
    nodes: Vec<Node>,
    /// The positions of the points, in ascending order.
    positions: Vec<u64>,
    /// The index of the node that owns each point.
    point_owners: Vec<u16>,
    /// The index of the node that serves each point: the first live node clockwise from it. Empty
    /// if no node is up.
    serving: Vec<u16>,
    index: BucketIndex,
}

impl Ring {
    /// Creates a ring with `virtual_nodes` points per node of weight 100.
    ///
    /// Other weights get a proportional number of points, rounded, with at least one for a nonzero
    /// weight and at most [`MAX_POINTS`]. Positions are derived from the seed and the node IDs. If
    /// an ID is repeated, the first node with it is used.
    pub fn new(nodes: &[Node], virtual_nodes: u32, seed: u64) -> Self {
        let mut nodes = nodes.to_vec();
        nodes.sort_by_key(|node| node.id);
        nodes.dedup_by_key(|node| node.id);

        let mut ring = Self {
            seed,
            key_seed: splitmix::nth(seed, KEY_STREAM),
            virtual_nodes: virtual_nodes.clamp(1, MAX_POINTS),
            nodes,
            positions: Vec::new(),
            point_owners: Vec::new(),
            serving: Vec::new(),
            index: BucketIndex::new(&[]),
        };
        ring.build();
        ring
    }

    /// Returns the nodes, sorted by ID.
    pub fn nodes(&self) -> &[Node] {
        &self.nodes
    }

    /// Returns the number of points for a node of weight 100.
    pub fn virtual_nodes(&self) -> u32 {
        self.virtual_nodes
    }

    /// Returns the seed that determines point positions and key hashes.
    pub fn seed(&self) -> u64 {
        self.seed
    }

    /// Adds a node, replacing any node with the same ID.
    pub fn add(&mut self, node: Node) {
        match self.find(node.id) {
            Ok(index) => self.nodes[index] = node,
            Err(index) => self.nodes.insert(index, node),
        }
        self.build();
    }

    /// Removes a node. Returns whether it was on the ring.
    pub fn remove(&mut self, id: u16) -> bool {
        let Ok(index) = self.find(id) else {
            return false;
        };
        self.nodes.remove(index);
        self.build();
        true
    }

    /// Marks a node as up or failed, keeping its points. Returns whether the node is on the ring.
    pub fn set_up(&mut self, id: u16, up: bool) -> bool {
        let Ok(index) = self.find(id) else {
            return false;
        };
        self.nodes[index].up = up;
        self.serving = serving_nodes(&self.point_owners, &self.nodes);
        true
    }

    /// Hashes an integer key.
    pub fn hash(&self, key: u64) -> u64 {
        splitmix::nth(self.key_seed, key)
    }

    /// Returns the node that owns a hash, or `None` if no eligible node has a point.
    pub fn owner(&self, hash: u64, filter: NodeFilter) -> Option<u16> {
        let node = self.owner_indices(filter).get(self.successor(hash))?;
        Some(self.nodes[usize::from(*node)].id)
    }

    /// Returns up to `replicas` distinct nodes clockwise from a hash, starting with the owner.
    pub fn owners(&self, hash: u64, replicas: usize, filter: NodeFilter) -> Vec<u16> {
        let is_eligible = |node: &Node| node.weight > 0 && (node.up || filter == NodeFilter::All);
        let target = self.nodes.iter().filter(|node| is_eligible(node)).take(replicas).count();
        let mut owners = Vec::new();
        if target == 0 {
            return owners;
        }

        self.clockwise_until(hash, |index| {
            let node = &self.nodes[index];
            if is_eligible(node) && !owners.contains(&node.id) {
                owners.push(node.id);
            }
            owners.len() == target
        });
        owners
    }

    /// Returns the number of points that a node has on this ring, which is its weight, rounded.
    pub fn point_count(&self, node: Node) -> u32 {
        point_count(node, self.virtual_nodes)
    }

    /// Returns the position and node ID of each point, in ascending order.
    pub fn points(&self) -> impl ExactSizeIterator<Item = (u64, u16)> {
        let point_owners = self.point_owners.iter().map(|owner| self.nodes[usize::from(*owner)].id);
        self.positions.iter().copied().zip(point_owners)
    }

    /// Returns the exact number of the 2⁶⁴ positions that each node owns, in the order of
    /// [`Ring::nodes`].
    pub fn arcs(&self, filter: NodeFilter) -> Vec<u128> {
        let mut arcs = vec![0; self.nodes.len()];
        for (point, owner) in self.owner_indices(filter).iter().enumerate() {
            arcs[usize::from(*owner)] += self.arc_before(point);
        }
        arcs
    }

    /// Like [`Ring::arcs`], for the positions that each node stores if a key has this many
    /// replicas. A node that is down still has its own.
    pub fn stored_arcs(&self, replicas: usize) -> Vec<u128> {
        let replicas = self.nodes.iter().filter(|node| node.weight > 0).take(replicas).count();
        let mut stored = vec![0; self.nodes.len()];

        // Remembering each node's last arc is faster than listing each arc's nodes.
        let mut last_arcs = vec![None; self.nodes.len()];
        for start in 0..self.positions.len() {
            let length = self.arc_before(start);
            let mut point = start;
            let mut missing = replicas;
            while missing > 0 {
                let node = usize::from(self.point_owners[point]);
                if last_arcs[node] != Some(start) {
                    last_arcs[node] = Some(start);
                    stored[node] += length;
                    missing -= 1;
                }
                point = self.next_point(point);
            }
        }
        stored
    }

    /// Returns each node's share of the circle, from 0 to 1, in the order of [`Ring::nodes`].
    pub fn shares(&self, filter: NodeFilter) -> Vec<f64> {
        let circle = (1_u128 << 64) as f64;
        let arcs = self.arcs(filter);
        arcs.into_iter().map(|arc| arc as f64 / circle).collect()
    }

    /// Returns a node's share of the circle, or `None` if it is not on the ring.
    pub fn share(&self, id: u16, filter: NodeFilter) -> Option<f64> {
        let index = self.find(id).ok()?;
        self.shares(filter).get(index).copied()
    }

    /// Walks at most one lap clockwise from a hash and returns the first node index that satisfies
    /// `predicate`. This is a plain loop because it runs for every key in a build optimized for
    /// size.
    pub(super) fn clockwise_until(
        &self,
        hash: u64,
        mut predicate: impl FnMut(usize) -> bool,
    ) -> Option<usize> {
        let start = self.successor(hash);
        let mut point = start;
        loop {
            let index = usize::from(*self.point_owners.get(point)?);
            if predicate(index) {
                return Some(index);
            }

            point = self.next_point(point);
            if point == start {
                return None;
            }
        }
    }

    /// Returns the index of the next point clockwise.
    fn next_point(&self, point: usize) -> usize {
        if point + 1 == self.positions.len() { 0 } else { point + 1 }
    }

    /// Returns the length of the arc that ends at a point. A lone point's is the whole circle.
    fn arc_before(&self, point: usize) -> u128 {
        let end = self.positions[point];
        match point.checked_sub(1) {
            Some(previous) => u128::from(end - self.positions[previous]),
            None => (1 << 64) - u128::from(self.positions[self.positions.len() - 1] - end),
        }
    }

    /// Returns the index of the first point at or after a hash, wrapping around. Returns 0 for an
    /// empty ring.
    fn successor(&self, hash: u64) -> usize {
        let point = self.index.search(&self.positions, hash);
        if point == self.positions.len() { 0 } else { point }
    }

    /// Returns the index of the node that each point maps to under `filter`.
    fn owner_indices(&self, filter: NodeFilter) -> &[u16] {
        match filter {
            NodeFilter::All => &self.point_owners,
            NodeFilter::Up => &self.serving,
        }
    }

    /// Returns the index of a node, or the index at which to insert it.
    fn find(&self, id: u16) -> Result<usize, usize> {
        self.nodes.binary_search_by_key(&id, |node| node.id)
    }

    /// Recomputes the points and lookup tables from the nodes.
    fn build(&mut self) {
        let mut points = Vec::new();
        for (index, node) in (0..=u16::MAX).zip(&self.nodes) {
            let node_seed = splitmix::nth(self.seed, u64::from(node.id));
            let count = point_count(*node, self.virtual_nodes);
            points.extend((0..count).map(|n| (splitmix::nth(node_seed, u64::from(n)), index)));
        }

        (self.positions, self.point_owners) = bucket_sort(&points).into_iter().unzip();
        self.index = BucketIndex::new(&self.positions);
        self.serving = serving_nodes(&self.point_owners, &self.nodes);
    }
}

/// A lookup table into the sorted positions. The circle is divided into two to four equal buckets
/// per point, so the first point examined is nearly always the answer. With 16,000 points, this is
/// twice as fast as binary search in size-optimized WebAssembly.
#[derive(Clone, Debug)]
struct BucketIndex {
    /// The right shift that turns a hash into its bucket number.
    shift: u32,
    /// The index of the first point in or after each bucket.
    bucket_starts: Vec<u32>,
}

impl BucketIndex {
    fn new(positions: &[u64]) -> Self {
        let bits = 1 + positions.len().next_power_of_two().ilog2();
        let shift = u64::BITS - bits;

        let mut bucket_starts = Vec::with_capacity(1 << bits);
        for (i, position) in (0..).zip(positions) {
            while bucket_starts.len() <= bucket(*position, shift) {
                bucket_starts.push(i);
            }
        }

        let end = cast::<u32>(positions.len());
        bucket_starts.resize(1 << bits, end);
        Self { shift, bucket_starts }
    }

    /// Returns the index of the first position at or after a hash, or the number of positions if
    /// there is none.
    fn search(&self, positions: &[u64], hash: u64) -> usize {
        let mut i = self.bucket_starts[bucket(hash, self.shift)] as usize;
        while i < positions.len() && positions[i] < hash {
            i += 1;
        }
        i
    }
}

/// Returns the number of the bucket that contains a hash.
#[expect(clippy::cast_possible_truncation, reason = "the bucket index is below 2^32")]
fn bucket(hash: u64, shift: u32) -> usize {
    (hash >> shift) as usize
}

/// Sorts points by position. Hashes are evenly distributed, so after bucketing by the high bits,
/// each point is within a step or two of its final index.
fn bucket_sort(points: &[(u64, u16)]) -> Vec<(u64, u16)> {
    let bits = 1 + points.len().max(1).ilog2();
    let shift = u64::BITS - bits;

    // Counting sort by bucket: find where each bucket ends, and then fill it backward.
    let mut ends = vec![0; 1 << bits];
    for (position, _) in points {
        ends[bucket(*position, shift)] += 1;
    }
    let mut sum = 0;
    for end in &mut ends {
        sum += *end;
        *end = sum;
    }

    let mut sorted = points.to_vec();
    for &(position, owner) in points {
        let end = &mut ends[bucket(position, shift)];
        *end -= 1;
        sorted[*end] = (position, owner);
    }

    // Insertion sort orders the few points within each bucket.
    for mut i in 1..sorted.len() {
        while i > 0 && sorted[i] < sorted[i - 1] {
            sorted.swap(i, i - 1);
            i -= 1;
        }
    }
    sorted
}

/// Returns the number of points for a node.
fn point_count(node: Node, virtual_nodes: u32) -> u32 {
    if node.weight == 0 {
        return 0;
    }

    // The weight is a percentage. Round to the nearest point.
    let points = (u64::from(virtual_nodes) * u64::from(node.weight) + 50) / 100;
    u32::try_from(points).unwrap_or(MAX_POINTS).clamp(1, MAX_POINTS)
}

/// Returns the first live node clockwise from each point, or an empty list if no node is up.
fn serving_nodes(point_owners: &[u16], nodes: &[Node]) -> Vec<u16> {
    let up = |owner: &u16| nodes[usize::from(*owner)].up;
    let Some(first) = point_owners.iter().copied().find(up) else {
        return Vec::new();
    };

    // Walk counterclockwise. The last points wrap around to the first live node.
    let mut serving = point_owners.to_vec();
    let mut next = first;
    for owner in serving.iter_mut().rev() {
        if up(owner) {
            next = *owner;
        } else {
            *owner = next;
        }
    }
    serving
}

#[cfg(test)]
mod tests;
