//! Divides the ring into arcs, and groups them by server.

use std::collections::BTreeMap;

use hb_theory::hashing::Ring;

use crate::hash_ring::explanation::moment::turns;
use crate::hash_ring::model::HashRing;
use crate::hash_ring::model::movement::cuts;

/// A ring that starts with more points than this is sampled, which keeps the page small.
const MAX_EXACT_POINTS: usize = 500;
/// How many times larger such a ring can grow before it's sampled after all.
const MAX_GROWTH: usize = 4;
/// The number of equal slices in a sampled ring.
const SLICES: u64 = 240;

/// The start and end of each server's arcs, in turns. An arc that crosses the top starts below
/// zero.
pub(super) type Arcs = BTreeMap<u16, Vec<[f64; 2]>>;

/// Cuts the circle at the points of `rings`, and gives each piece to the server that `server_at`
/// returns for a hash in it, if any. Neighboring pieces of one server are merged.
pub(super) fn by_server(
    world: &HashRing,
    rings: &[&Ring],
    server_at: impl Fn(u64) -> Option<u16>,
) -> Arcs {
    let cuts = if is_sampled(world) { slices() } else { cuts(rings.iter().copied()) };
    let mut arcs = Arcs::new();
    let mut start = cuts.last().map_or(0.0, |last| turns(*last) - 1.0);
    let mut previous_server = None;

    for cut in cuts {
        let end = turns(cut);
        let server = server_at(cut);
        if let Some(id) = server {
            let spans = arcs.entry(id).or_default();
            match spans.last_mut() {
                Some([_, last_end]) if server == previous_server => *last_end = end,
                _ => spans.push([start, end]),
            }
        }
        start = end;
        previous_server = server;
    }
    arcs
}

/// Returns whether the ring has too many points to draw each arc.
pub(super) fn is_sampled(world: &HashRing) -> bool {
    let points = world.ring().points().len();
    initial_points(world) > MAX_EXACT_POINTS || points > MAX_GROWTH * MAX_EXACT_POINTS
}

/// Returns the number of points at the start of the run. It decides how the ring is drawn, so that
/// the drawing keeps its style when a server joins.
pub(super) fn initial_points(world: &HashRing) -> usize {
    let params = world.params();
    usize::from(params.nodes) * params.virtual_nodes as usize
}

fn slices() -> Vec<u64> {
    (1..=SLICES).map(|slice| slice * (u64::MAX / SLICES)).collect()
}
