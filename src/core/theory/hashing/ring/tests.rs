//! Example and property tests for the hash ring.

#![cfg(test)]

use proptest::prelude::*;

use super::super::expected;
use super::super::load_stats::LoadStats;
use super::*;

fn ring(nodes: u16, virtual_nodes: u32) -> Ring {
    let nodes: Vec<Node> = (0..nodes).map(Node::new).collect();
    Ring::new(&nodes, virtual_nodes, 1)
}

fn hashes(count: u64) -> impl Iterator<Item = u64> {
    (0..count).map(|n| splitmix::nth(99, n))
}

/// Generates rings of up to twelve nodes with arbitrary weights, some of them failed.
fn any_ring() -> impl Strategy<Value = Ring> {
    let node = (0..40_u16, 0..300_u32, any::<bool>());
    let nodes = proptest::collection::vec(node, 0..12);
    (nodes, 1..20_u32, any::<u64>()).prop_map(|(nodes, virtual_nodes, seed)| {
        let nodes: Vec<Node> =
            nodes.into_iter().map(|(id, weight, up)| Node { id, weight, up }).collect();
        Ring::new(&nodes, virtual_nodes, seed)
    })
}

#[test]
fn empty_ring_has_no_owner() {
    let ring = ring(0, 10);
    assert_eq!(ring.owner(5, NodeFilter::All), None);
    assert!(ring.owners(5, 3, NodeFilter::All).is_empty());
    assert!(ring.shares(NodeFilter::All).is_empty());
}

#[test]
fn no_live_owner_when_all_nodes_fail() {
    let mut ring = ring(2, 10);
    ring.set_up(0, false);
    ring.set_up(1, false);

    assert_eq!(ring.owner(5, NodeFilter::Up), None);
    assert!(ring.owner(5, NodeFilter::All).is_some());
    assert_eq!(ring.shares(NodeFilter::Up), [0.0, 0.0]);
}

#[test]
fn single_node_owns_whole_circle() {
    for virtual_nodes in [1, 2, 100] {
        let ring = ring(1, virtual_nodes);
        assert_eq!(ring.arcs(NodeFilter::All), [1 << 64]);
        assert_eq!(ring.owner(u64::MAX, NodeFilter::All), Some(0));
    }
}

#[test]
fn point_count_scales_with_weight() {
    let weights = [(0, 0), (1, 1), (50, 40), (100, 80), (250, 200), (u32::MAX, MAX_POINTS)];
    for (weight, points) in weights {
        let node = Node { weight, ..Node::new(3) };
        assert_eq!(Ring::new(&[node], 80, 1).points().len(), points as usize);
    }
}

#[test]
fn join_moves_only_new_nodes_share() {
    let before = ring(10, 100);
    let mut after = before.clone();
    after.add(Node::new(10));

    let mut moved = 0;
    for hash in hashes(50_000) {
        if before.owner(hash, NodeFilter::All) != after.owner(hash, NodeFilter::All) {
            assert_eq!(after.owner(hash, NodeFilter::All), Some(10));
            moved += 1;
        }
    }

    let share = after.share(10, NodeFilter::All).unwrap();
    // Four standard errors for a proportion of 50,000 keys are at most 0.009.
    assert!((f64::from(moved) / 50_000.0 - share).abs() < 0.009);
}

#[test]
fn join_moves_one_in_n_plus_one_on_average() {
    // On one ring, a share's standard deviation is 0.97/√100 of its mean. The mean of 200 rings is
    // therefore within 4 · 9.7%/√200 = 2.7% in all but 1 of 10,000 cases.
    let total: f64 = (0..200)
        .map(|seed| {
            let nodes: Vec<Node> = (0..=10).map(Node::new).collect();
            let after = Ring::new(&nodes, 100, seed);
            after.share(10, NodeFilter::All).unwrap()
        })
        .sum();

    let mean = total / 200.0;
    let expected = 1.0 / 11.0;
    assert!((mean / expected - 1.0).abs() < 0.027, "{mean}");
}

#[test]
fn share_matches_owned_keys() {
    let ring = ring(5, 3);
    let share = ring.share(2, NodeFilter::All).unwrap();
    let owned = hashes(50_000).filter(|hash| ring.owner(*hash, NodeFilter::All) == Some(2)).count();
    // Four standard errors for a proportion of 50,000 keys are at most 0.009.
    assert!((owned as f64 / 50_000.0 - share).abs() < 0.009);
}

/// Checks the root mean square of the variation over differently seeded rings, which the formula
/// gives exactly.
///
/// One ring's variation deviates by about 4.5% with one point per node (exponential shares) and
/// 2.3% with many (nearly normal). The standard error is thus 0.6% for 64 rings, 0.5% for 24, and
/// 0.8% for 8 (a million points each). The 3% tolerance is more than three standard errors.
fn check_variation(virtual_nodes: u32, rings: u32) {
    let nodes: Vec<Node> = (0..1_000).map(Node::new).collect();
    let squares: f64 = (0..rings)
        .map(|seed| {
            let ring = Ring::new(&nodes, virtual_nodes, u64::from(seed));
            let stats = LoadStats::from_loads(&ring.shares(NodeFilter::All));
            stats.variation * stats.variation
        })
        .sum();

    let actual = libm::sqrt(squares / f64::from(rings));
    let expected = expected::arc_variation(1_000, virtual_nodes);
    assert!((actual / expected - 1.0).abs() < 0.03, "{actual}, not {expected}");
}

#[test]
fn variation_matches_theory_with_1_point() {
    check_variation(1, 64);
}

#[test]
fn variation_matches_theory_with_10_points() {
    check_variation(10, 64);
}

#[test]
fn variation_matches_theory_with_100_points() {
    check_variation(100, 24);
}

#[test]
fn variation_matches_theory_with_1000_points() {
    check_variation(1_000, 8);
}

proptest! {
    #[test]
    fn lookup_finds_successor_point(ring in any_ring(), hash: u64) {
        let points: Vec<(u64, u16)> = ring.points().collect();
        let probes = points.iter().flat_map(|&(position, _)| {
            [position.wrapping_sub(1), position, position.wrapping_add(1)]
        });

        for hash in probes.chain([hash, 0, u64::MAX]) {
            let first = points.iter().find(|(position, _)| *position >= hash).or(points.first());
            prop_assert_eq!(ring.owner(hash, NodeFilter::All), first.map(|(_, id)| *id));
        }
    }

    #[test]
    fn replicas_are_distinct_and_start_with_owner(
        ring in any_ring(), hash: u64, replicas in 0..8_usize,
    ) {
        for filter in [NodeFilter::All, NodeFilter::Up] {
            let owners = ring.owners(hash, replicas, filter);
            if replicas > 0 {
                prop_assert_eq!(owners.first().copied(), ring.owner(hash, filter));
            }

            let mut distinct = owners.clone();
            distinct.sort_unstable();
            distinct.dedup();
            prop_assert_eq!(distinct.len(), owners.len());

            let is_eligible =
                |node: &&Node| node.weight > 0 && (node.up || filter == NodeFilter::All);
            let eligible = ring.nodes().iter().filter(is_eligible).count();
            prop_assert_eq!(owners.len(), replicas.min(eligible));
        }
    }

    #[test]
    fn failed_nodes_keys_move_clockwise(ring in any_ring(), hash: u64) {
        let all = ring.owners(hash, usize::MAX, NodeFilter::All);
        let up = |id: &&u16| ring.nodes().iter().any(|node| node.id == **id && node.up);
        prop_assert_eq!(ring.owner(hash, NodeFilter::Up), all.iter().find(up).copied());
    }

    #[test]
    fn removal_moves_only_removed_nodes_keys(ring in any_ring(), id in 0..40_u16) {
        let mut after = ring.clone();
        prop_assert_eq!(after.remove(id), ring.nodes().iter().any(|node| node.id == id));
        for hash in hashes(200) {
            let before = ring.owner(hash, NodeFilter::All);
            if before != Some(id) {
                prop_assert_eq!(after.owner(hash, NodeFilter::All), before);
            }
        }
    }

    #[test]
    fn remove_then_add_restores_ring(ring in any_ring()) {
        if let Some(node) = ring.nodes().first() {
            let mut after = ring.clone();
            after.remove(node.id);
            after.add(*node);
            prop_assert!(after.points().eq(ring.points()));
            prop_assert_eq!(after.arcs(NodeFilter::Up), ring.arcs(NodeFilter::Up));
        }
    }

    #[test]
    fn a_node_stores_the_arcs_that_it_is_a_replica_of(ring in any_ring(), replicas in 0..8_usize) {
        let mut expected = vec![0; ring.nodes().len()];
        for (point, (hash, _)) in ring.points().enumerate() {
            for id in ring.owners(hash, replicas, NodeFilter::All) {
                expected[ring.find(id).unwrap()] += ring.arc_before(point);
            }
        }
        prop_assert_eq!(ring.stored_arcs(replicas), expected);
    }

    #[test]
    fn arcs_cover_the_circle_exactly(ring in any_ring()) {
        for filter in [NodeFilter::All, NodeFilter::Up] {
            let total: u128 = ring.arcs(filter).iter().sum();
            let expected = if ring.owner(0, filter).is_some() { 1 << 64 } else { 0 };
            prop_assert_eq!(total, expected);
        }
    }
}

#[test]
fn bucket_sort_matches_std_sort() {
    for count in [0, 1, 2, 3, 64, 5_000] {
        let point = |n: u16| (splitmix::nth(7, u64::from(n % 4_000)), n);
        let mut points: Vec<_> = (0..count).map(point).collect();
        let bucket_sorted = bucket_sort(&points);
        points.sort_unstable();
        assert_eq!(bucket_sorted, points);
    }
}
