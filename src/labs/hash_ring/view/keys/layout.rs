//! Layout of the twelve keys around the ring and in buckets. Lengths are in SVG units, in a figure
//! 360 wide.

use crate::hash_ring::TrackedKeys;
use crate::hash_ring::tracked_keys::TrackedKey;
use crate::hash_ring::view::geometry;
use hb_theory::hashing::Node;

/// The radius of a key.
pub const KEY_RADIUS: f64 = 8.0;
/// The distance between the centers of adjacent keys.
const KEY_PITCH: f64 = 2.0 * KEY_RADIUS + 1.0;
/// The distance from the ring's center to the keys around it.
pub const KEY_ORBIT_RADIUS: f64 = 75.0;
/// The bounds of the bucket area.
const LEFT: f64 = 184.0;
const RIGHT: f64 = 358.0;
const TOP: f64 = 24.0;
const BOTTOM: f64 = 200.0;
/// The gap between buckets.
const GAP: f64 = 3.0;
/// The heights of a bucket's header (node name) and footer (action label).
pub const HEADER_HEIGHT: f64 = 20.0;
const FOOTER_HEIGHT: f64 = 14.0;
/// With more buckets than this, two rows are used.
const MAX_PER_ROW: usize = 6;

/// A node's bucket and its bounds.
#[derive(Clone, Copy, Debug, PartialEq)]
pub struct Bucket {
    /// The node this bucket represents.
    pub node: Node,
    /// The left edge.
    pub x: f64,
    /// The top edge.
    pub y: f64,
    /// The width.
    pub width: f64,
    /// The height.
    pub height: f64,
}

/// Lays out the nodes as buckets of equal width, widening any whose keys need more room.
pub fn buckets(nodes: &[Node], changed: u16, tracked: &TrackedKeys) -> Vec<Bucket> {
    let visible = visible_nodes(nodes, changed, tracked);
    let rows = if visible.len() > MAX_PER_ROW { 2 } else { 1 };
    let per_row = visible.len().div_ceil(rows).max(1);
    let size = |available: f64, count: usize| (available + GAP) / to_f64(count) - GAP;
    let (even_width, height) = (size(RIGHT - LEFT, per_row), size(BOTTOM - TOP, rows));
    let extra_width = |node: &Node| {
        let columns = key_count(*node, tracked)
            .div_ceil(keys_fitting(height - HEADER_HEIGHT - FOOTER_HEIGHT));
        Some(to_f64(columns) * KEY_PITCH + 2.0).filter(|needed| *needed > even_width)
    };
    let mut buckets = Vec::new();
    for (row, nodes) in visible.chunks(per_row).enumerate() {
        let wide = nodes.iter().filter_map(extra_width);
        let taken: f64 = wide.clone().map(|width| width + GAP).sum();
        let default_width = size(RIGHT - LEFT - taken, per_row - wide.count());
        let (mut x, y) = (LEFT, TOP + to_f64(row) * (height + GAP));
        for node in nodes {
            let width = extra_width(node).unwrap_or(default_width);
            buckets.push(Bucket {
                node: *node,
                x,
                y,
                width,
                height,
            });
            x += width + GAP;
        }
    }
    buckets
}

/// Selects the nodes to show. If there are too many, keeps the last changed node, the nodes with
/// keys, and as many failed nodes as fit.
fn visible_nodes(nodes: &[Node], changed: u16, tracked: &TrackedKeys) -> Vec<Node> {
    let max_buckets = 2 * MAX_PER_ROW;
    let is_relevant = |node: &&Node| {
        nodes.len() <= max_buckets || node.id == changed || key_count(**node, tracked) > 0
    };
    let spare_slots = max_buckets.saturating_sub(nodes.iter().filter(is_relevant).count());
    let failed = nodes.iter().filter(|node| !node.up && !is_relevant(node));
    let failed: Vec<&Node> = failed.take(spare_slots).collect();
    let visible = nodes
        .iter()
        .filter(|node| is_relevant(node) || failed.contains(node));
    visible.copied().collect()
}

fn key_count(node: Node, tracked: &TrackedKeys) -> usize {
    let keys = tracked.keys.iter();
    keys.filter(|key| key.by_modulo.after == Some(node.id))
        .count()
}

/// Returns how many keys fit in `length`, with a minimum of one.
fn keys_fitting(length: f64) -> usize {
    let counts = (1..=12).take_while(|count| to_f64(*count) * KEY_PITCH <= length);
    counts.last().unwrap_or(1)
}

/// Returns each key's position in its bucket. Keys with no owner are placed in a row of their own.
pub fn bucket_key_positions(buckets: &[Bucket], tracked: &TrackedKeys) -> Vec<(f64, f64)> {
    let position_of = |(index, key): (usize, &TrackedKey)| {
        let node = key.by_modulo.after;
        let bucket = buckets
            .iter()
            .find(|candidate| Some(candidate.node.id) == node);
        let Some(bucket) = bucket else {
            let spacing = (RIGHT - LEFT - 2.0 * KEY_RADIUS) / to_f64(tracked.keys.len().max(2) - 1);
            return (
                LEFT + KEY_RADIUS + spacing * to_f64(index),
                f64::midpoint(TOP, BOTTOM),
            );
        };
        let in_same_bucket = |other: &&TrackedKey| other.by_modulo.after == node;
        let earlier = tracked
            .keys
            .iter()
            .take(index)
            .filter(in_same_bucket)
            .count();
        bucket.place(earlier, tracked.keys.iter().filter(in_same_bucket).count())
    };
    tracked.keys.iter().enumerate().map(position_of).collect()
}

impl Bucket {
    /// Returns the position of the key at a zero-based index in a bucket holding `total` keys.
    fn place(&self, place: usize, total: usize) -> (f64, f64) {
        let columns = keys_fitting(self.width).min(total);
        let column_offset = to_f64(place % columns) - to_f64(columns - 1) / 2.0;
        (
            self.x + self.width / 2.0 + column_offset * KEY_PITCH,
            self.y + HEADER_HEIGHT + KEY_RADIUS + 2.0 + to_f64(place / columns) * KEY_PITCH,
        )
    }
}

/// Returns each key's position around the ring, in turns: at its hash, or nudged aside to avoid
/// overlap.
pub fn ring_key_positions(tracked: &TrackedKeys) -> Vec<f64> {
    let min_spacing = KEY_PITCH / (std::f64::consts::TAU * KEY_ORBIT_RADIUS);
    let hashes: Vec<f64> = tracked
        .keys
        .iter()
        .map(|key| geometry::hash_to_turns(key.hash))
        .collect();
    spread_apart(&hashes, min_spacing)
}

/// Moves positions on a circle apart until neighbors are separated by at least `min_spacing`. All
/// values are in turns.
fn spread_apart(targets: &[f64], min_spacing: f64) -> Vec<f64> {
    let mut order: Vec<(usize, f64)> = targets.iter().copied().enumerate().collect();
    order.sort_by(|a, b| a.1.total_cmp(&b.1));
    // Cut the circle at the widest gap so that nothing gets pushed across the cut.
    let next = order.iter().cycle().skip(1);
    let gaps = order
        .iter()
        .zip(next)
        .map(|(current, next)| (next.1 - current.1).rem_euclid(1.0));
    let widest = gaps.enumerate().max_by(|a, b| a.1.total_cmp(&b.1));
    let start = widest.map_or(0, |(index, _)| index + 1);
    let first = order
        .get(start % order.len().max(1))
        .map_or(0.0, |first| first.1);
    for (_, at) in &mut order {
        *at = first + (*at - first).rem_euclid(1.0);
    }
    order.sort_by(|one, other| one.1.total_cmp(&other.1));
    // Push positions apart once left to right and once right to left. The midpoints of the two
    // passes keep the spacing and stay close to the targets.
    let mut last = f64::NEG_INFINITY;
    let right: Vec<f64> = order
        .iter()
        .map(|(_, at)| {
            last = at.max(last + min_spacing);
            last
        })
        .collect();
    let mut next = f64::INFINITY;
    let mut positions = vec![0.0; targets.len()];
    for ((key, at), right) in order.iter().zip(right).rev() {
        next = at.min(next - min_spacing);
        if let Some(position) = positions.get_mut(*key) {
            *position = f64::midpoint(next, right);
        }
    }
    positions
}

fn to_f64(count: usize) -> f64 {
    f64::from(u32::try_from(count).unwrap_or(u32::MAX))
}

#[cfg(test)]
mod tests {
    use super::*;
    use hb_theory::hashing::Ring;

    fn fixture(nodes: u16, seed: u64) -> (Vec<Node>, TrackedKeys) {
        let nodes: Vec<Node> = (1..=nodes).map(Node::new).collect();
        let tracked = TrackedKeys::new(None, &Ring::new(&nodes, 3, seed));
        (nodes, tracked)
    }

    #[test]
    fn keys_fit_in_buckets_without_overlap() {
        for count in (1..=14).chain([20, 200]) {
            for seed in (0..200).chain([1_645]) {
                let (nodes, tracked) = fixture(count, seed);
                let buckets = buckets(&nodes, 0, &tracked);
                assert!(buckets.len() <= 12 && buckets.iter().all(|bucket| bucket.width > 21.0));
                let positions = bucket_key_positions(&buckets, &tracked);
                assert!(
                    buckets
                        .iter()
                        .all(|bucket| bucket.x + bucket.width < RIGHT + 0.1)
                );
                for (index, (x, y)) in positions.iter().enumerate() {
                    let is_apart = |other: &(f64, f64)| {
                        (x - other.0).abs().max((y - other.1).abs()) > 2.0 * KEY_RADIUS
                    };
                    assert!(positions[..index].iter().all(is_apart), "{count}, {seed}");
                }
                for (key, (x, y)) in tracked.keys.iter().zip(positions) {
                    let mut all = buckets.iter();
                    let home = all
                        .find(|bucket| Some(bucket.node.id) == key.by_modulo.after)
                        .unwrap();
                    assert!(
                        x - KEY_RADIUS >= home.x && x + KEY_RADIUS <= home.x + home.width,
                        "{count}"
                    );
                    assert!(
                        y - KEY_RADIUS >= home.y + HEADER_HEIGHT,
                        "{count} nodes, {seed}"
                    );
                    assert!(
                        y + KEY_RADIUS <= home.y + home.height - FOOTER_HEIGHT,
                        "{count} nodes, {seed}"
                    );
                }
            }
        }
    }

    #[test]
    fn unowned_keys_stay_in_bounds() {
        let (_, tracked) = fixture(0, 1);
        let positions = bucket_key_positions(&buckets(&[], 0, &tracked), &tracked);
        assert_eq!(positions.len(), 12);
        assert!(positions.iter().all(|(x, _)| (LEFT..=RIGHT).contains(x)));
    }

    #[test]
    fn ring_keys_are_spaced_and_near_their_hash() {
        for seed in 0..200 {
            let (_, tracked) = fixture(5, seed);
            let mut positions = ring_key_positions(&tracked);
            for (key, position) in tracked.keys.iter().zip(&positions) {
                let offset = (position - geometry::hash_to_turns(key.hash)).rem_euclid(1.0);
                assert!(offset.min(1.0 - offset) < 0.2, "{seed}: {offset}");
            }
            positions
                .iter_mut()
                .for_each(|position| *position = position.rem_euclid(1.0));
            positions.sort_by(f64::total_cmp);
            let next = positions.iter().cycle().skip(1);
            for (current, next) in positions.iter().zip(next) {
                let spacing =
                    (next - current).rem_euclid(1.0) * std::f64::consts::TAU * KEY_ORBIT_RADIUS;
                assert!(spacing > 2.0 * KEY_RADIUS, "{seed}: {spacing}");
            }
        }
    }

    #[test]
    fn last_failed_node_always_has_bucket() {
        for (count, down) in [(20, 3), (200, 100)] {
            let node = |id| Node {
                up: id > down,
                ..Node::new(id)
            };
            let nodes: Vec<Node> = (1..=count).map(node).collect();
            let buckets = buckets(
                &nodes,
                down,
                &TrackedKeys::new(None, &Ring::new(&nodes, 3, 1)),
            );
            assert!(buckets.len() <= 13 && buckets.iter().any(|bucket| bucket.node.id == down));
        }
    }
}
