//! What a ring promises, on rings of any shape.

#![cfg(test)]

use proptest::prelude::*;

use super::super::expected;
use super::super::spread::Spread;
use super::*;

fn ring(nodes: u16, virtual_nodes: u32) -> Ring {
    let nodes: Vec<Node> = (0..nodes).map(Node::new).collect();
    Ring::new(&nodes, virtual_nodes, 1)
}

fn hashes(count: u64) -> impl Iterator<Item = u64> {
    (0..count).map(|n| splitmix::nth(99, n))
}

/// Up to twelve nodes of any weight, some of which have failed.
fn any_ring() -> impl Strategy<Value = Ring> {
    let node = (0..40_u16, 0..300_u32, any::<bool>());
    let nodes = proptest::collection::vec(node, 0..12);
    (nodes, 1..20_u32, any::<u64>()).prop_map(|(nodes, virtual_nodes, seed)| {
        let nodes: Vec<Node> = nodes
            .into_iter()
            .map(|(id, weight, up)| Node { id, weight, up })
            .collect();
        Ring::new(&nodes, virtual_nodes, seed)
    })
}

#[test]
fn nobody_owns_a_key_of_a_ring_without_nodes() {
    let ring = ring(0, 10);
    assert_eq!(ring.owner(5, Among::All), None);
    assert!(ring.owners(5, 3, Among::All).is_empty());
    assert!(ring.shares(Among::All).is_empty());
}

#[test]
fn nobody_serves_a_key_when_all_nodes_have_failed() {
    let mut ring = ring(2, 10);
    ring.set_up(0, false);
    ring.set_up(1, false);
    assert_eq!(ring.owner(5, Among::Up), None);
    assert!(ring.owner(5, Among::All).is_some());
    assert_eq!(ring.shares(Among::Up), [0.0, 0.0]);
}

#[test]
fn a_node_alone_has_the_whole_circle_even_with_one_point() {
    for virtual_nodes in [1, 2, 100] {
        let ring = ring(1, virtual_nodes);
        assert_eq!(ring.arcs(Among::All), [1 << 64]);
        assert_eq!(ring.owner(u64::MAX, Among::All), Some(0));
    }
}

#[test]
fn points_follow_the_weight() {
    let weights = [
        (0, 0),
        (1, 1),
        (50, 40),
        (100, 80),
        (250, 200),
        (u32::MAX, MAX_POINTS),
    ];
    for (weight, points) in weights {
        let node = Node {
            weight,
            ..Node::new(3)
        };
        assert_eq!(Ring::new(&[node], 80, 1).points().len(), points as usize);
    }
}

#[test]
fn a_node_that_joins_takes_its_share_of_keys_and_no_other_key_moves() {
    let before = ring(10, 100);
    let mut after = before.clone();
    after.add(Node::new(10));
    let mut moved = 0;
    for hash in hashes(50_000) {
        if before.owner(hash, Among::All) != after.owner(hash, Among::All) {
            assert_eq!(after.owner(hash, Among::All), Some(10));
            moved += 1;
        }
    }
    let share = after.share(10, Among::All).unwrap();
    // Four standard errors of a share of 50,000 keys are at most 0.009.
    assert!((f64::from(moved) / 50_000.0 - share).abs() < 0.009);
}

#[test]
fn keys_moved_by_a_join_are_one_in_n_plus_one_on_average() {
    // A share has the standard deviation of the arcs, 0.97/√100 of the mean, on one ring; the mean
    // of 200 rings is within 4 · 9.7 %/√200 = 2.7 % in all but one of 10,000 cases.
    let total: f64 = (0..200)
        .map(|seed| {
            let nodes: Vec<Node> = (0..=10).map(Node::new).collect();
            let after = Ring::new(&nodes, 100, seed);
            after.share(10, Among::All).unwrap()
        })
        .sum();
    let (mean, expected) = (total / 200.0, expected::moved_by_join(10));
    assert!((mean / expected - 1.0).abs() < 0.027, "{mean}");
}

#[test]
fn the_share_of_a_node_matches_the_keys_it_gets() {
    let ring = ring(5, 3);
    let share = ring.share(2, Among::All).unwrap();
    let got = hashes(50_000)
        .filter(|hash| ring.owner(*hash, Among::All) == Some(2))
        .count();
    // Four standard errors of a share of 50,000 keys are at most 0.009.
    assert!((got as f64 / 50_000.0 - share).abs() < 0.009);
}

/// Root mean square of the variation over rings with different seeds: the mean of its square is
/// what the formula gives exactly. One ring's variation deviates by about 4.5 % (one point a node:
/// shares are exponential) or 2.3 % (many: nearly normal), so 64 and 24 rings have a standard error
/// of 0.6 % and 0.5 %, and 8 rings (a million points each) of 0.8 %: the 3 % asked for is more than
/// three of them.
fn check_variation(virtual_nodes: u32, rings: u32) {
    let nodes: Vec<Node> = (0..1_000).map(Node::new).collect();
    let squares: f64 = (0..rings)
        .map(|seed| {
            let ring = Ring::new(&nodes, virtual_nodes, u64::from(seed));
            let spread = Spread::of(&ring.shares(Among::All));
            spread.variation * spread.variation
        })
        .sum();
    let found = libm::sqrt(squares / f64::from(rings));
    let expected = expected::variation_of_arcs(1_000, virtual_nodes);
    assert!(
        (found / expected - 1.0).abs() < 0.03,
        "{found}, not {expected}"
    );
}

#[test]
fn one_point_a_node_spreads_shares_as_theory_says() {
    check_variation(1, 64);
}

#[test]
fn ten_points_a_node_spread_shares_as_theory_says() {
    check_variation(10, 64);
}

#[test]
fn a_hundred_points_a_node_spread_shares_as_theory_says() {
    check_variation(100, 24);
}

#[test]
fn a_thousand_points_a_node_spread_shares_as_theory_says() {
    check_variation(1_000, 8);
}

proptest! {
    #[test]
    fn a_look_up_finds_the_first_point_at_or_after_the_hash(ring in any_ring(), hash: u64) {
        let points: Vec<(u64, u16)> = ring.points().collect();
        let near = points.iter().map(|point| point.0);
        let asked = near.flat_map(|at| [at.wrapping_sub(1), at, at.wrapping_add(1)]);
        for hash in asked.chain([hash, 0, u64::MAX]) {
            let first = points.iter().find(|point| point.0 >= hash).or(points.first());
            prop_assert_eq!(ring.owner(hash, Among::All), first.map(|point| point.1));
        }
    }

    #[test]
    fn replicas_are_different_nodes_and_begin_with_the_owner(
        ring in any_ring(), hash: u64, replicas in 0..8_usize,
    ) {
        for among in [Among::All, Among::Up] {
            let owners = ring.owners(hash, replicas, among);
            if replicas > 0 {
                prop_assert_eq!(owners.first().copied(), ring.owner(hash, among));
            }
            let mut distinct = owners.clone();
            distinct.sort_unstable();
            distinct.dedup();
            prop_assert_eq!(distinct.len(), owners.len());
            let counts = |node: &&Node| node.weight > 0 && (node.up || among == Among::All);
            let able = ring.nodes().iter().filter(counts).count();
            prop_assert_eq!(owners.len(), replicas.min(able));
        }
    }

    #[test]
    fn a_failed_node_gives_its_keys_to_the_next_node_clockwise(ring in any_ring(), hash: u64) {
        let all = ring.owners(hash, usize::MAX, Among::All);
        let up = |id: &&u16| ring.nodes().iter().any(|node| node.id == **id && node.up);
        prop_assert_eq!(ring.owner(hash, Among::Up), all.iter().find(up).copied());
    }

    #[test]
    fn a_node_that_leaves_moves_its_own_keys_only(ring in any_ring(), id in 0..40_u16) {
        let mut after = ring.clone();
        prop_assert_eq!(after.remove(id), ring.nodes().iter().any(|node| node.id == id));
        for hash in hashes(200) {
            let before = ring.owner(hash, Among::All);
            if before != Some(id) {
                prop_assert_eq!(after.owner(hash, Among::All), before);
            }
        }
    }

    #[test]
    fn a_node_that_leaves_and_joins_again_finds_everything_as_it_was(ring in any_ring()) {
        if let Some(node) = ring.nodes().first() {
            let mut after = ring.clone();
            after.remove(node.id);
            after.add(*node);
            prop_assert!(after.points().eq(ring.points()));
            prop_assert_eq!(after.arcs(Among::Up), ring.arcs(Among::Up));
        }
    }

    #[test]
    fn arcs_cover_the_circle_exactly(ring in any_ring()) {
        for among in [Among::All, Among::Up] {
            let total: u128 = ring.arcs(among).iter().sum();
            let expected = if ring.owner(0, among).is_some() { 1 << 64 } else { 0 };
            prop_assert_eq!(total, expected);
        }
    }
}

#[test]
fn points_that_are_dealt_out_are_in_the_order_of_any_sort() {
    for count in [0, 1, 2, 3, 64, 5_000] {
        let point = |n: u16| (splitmix::nth(7, u64::from(n % 4_000)), n);
        let mut points: Vec<_> = (0..count).map(point).collect();
        let dealt = sorted(&points);
        points.sort_unstable();
        assert_eq!(dealt, points);
    }
}

#[test]
fn a_key_is_without_a_copy_when_all_of_its_owners_are_down() {
    let mut ring = Ring::new(&[1, 2, 3, 4].map(Node::new), 10, 1);
    for down in 1..=4 {
        ring.set_up(down, false);
        for copies in 1..=5 {
            let owners = (0..500).map(|key| ring.owners(ring.hash(key), copies, Among::All));
            let lost = owners.filter(|owners| owners.iter().all(|id| *id <= down));
            assert_eq!(ring.without_copy(500, copies), lost.count());
        }
    }
}
