//! Measures how keys move when the set of nodes changes.

use std::cmp::Reverse;
use std::collections::BTreeMap;
use std::sync::{Arc, OnceLock};

use serde::Serialize;

use super::event::EventKind;
use super::params::Params;
use super::share::{Fraction, Share};
use super::theory;
use hb_sim::cast;
use hb_theory::hashing::{
    Node, NodeFilter, Placement, Placer, Popularity, Rendezvous, Ring, Scheme, bounded, jump,
    modulo, moved,
};

/// The maximum number of keys sampled for narration. The page counts all keys.
pub const SAMPLE_SIZE: u32 = 10_000;

/// The key movement caused by a change to one node.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
pub struct Effect {
    /// The share of keys that changed owner. For the ring, this is the exact share of the circle.
    /// For other schemes, it is measured on the first keys, up to [`SAMPLE_SIZE`].
    pub moved: Share,
    /// The share of keys that moved between two nodes other than the changed one.
    pub collateral: Share,
    /// The number of other nodes that exchanged keys with the changed node.
    pub others: u16,
    /// The other node's ID, if there is exactly one.
    pub other: Option<u16>,
    /// The theoretical value of `moved`, if known.
    pub theory: Option<Fraction>,
}

/// A ring and the placement of a sample of keys under the configured scheme.
#[derive(Debug)]
pub struct SampledRing {
    /// The underlying ring.
    pub ring: Arc<Ring>,
    params: Params,
    keys: OnceLock<Placement>,
    weighted_keys: OnceLock<Placement>,
}

impl SampledRing {
    /// Wraps `ring`. Keys are placed lazily, since arc lengths answer most questions about the ring
    /// scheme.
    pub fn new(params: Params, ring: Ring) -> Self {
        Self { ring: Arc::new(ring), params, keys: OnceLock::new(), weighted_keys: OnceLock::new() }
    }

    /// Returns the placement of the first keys, up to [`SAMPLE_SIZE`].
    pub fn keys(&self) -> &Placement {
        self.keys.get_or_init(|| self.place(Popularity::Uniform))
    }

    /// Returns the owner of the key with this index.
    pub fn owner(&self, index: u64) -> Option<u16> {
        let sampled = usize::try_from(index).ok().and_then(|index| self.keys().owner(index));
        sampled.or_else(|| owner_of(index, self.params.scheme, &self.ring, self.keys()))
    }

    /// Like [`Self::keys`], with the requests for all keys under the configured popularity.
    pub fn weighted_keys(&self) -> &Placement {
        self.weighted_keys.get_or_init(|| {
            let mut placement = self.place(self.params.popularity);

            // No unsampled key is hot, so their requests spread like the keys themselves.
            let per_sampled_key = self.unsampled_requests() / f64::from(SAMPLE_SIZE);
            for (requests, keys) in placement.requests.iter_mut().zip(&placement.keys) {
                *requests += per_sampled_key * *keys as f64;
            }
            placement
        })
    }

    /// Returns the request rate of all the keys beyond the sample, relative to the hottest key's.
    fn unsampled_requests(&self) -> f64 {
        let power = match self.params.popularity {
            Popularity::Uniform => 1.0,
            Popularity::Zipf { exponent } => 1.0 - exponent,
        };

        // This far out, an integral matches the sum of 1/rankˢ. No option has s = 1.
        let integral = |rank: u32| libm::pow(f64::from(rank) + 0.5, power) / power;
        integral(self.params.keys.max(SAMPLE_SIZE)) - integral(SAMPLE_SIZE)
    }

    /// Returns the nodes with the weights that take effect. On the ring, those are their numbers of
    /// points, which are rounded.
    fn effective_nodes(&self) -> Vec<Node> {
        if self.params.scheme != Scheme::Ring {
            return self.ring.nodes().to_vec();
        }

        let weight_of = |node: &Node| self.ring.point_count(*node);
        self.ring.nodes().iter().map(|node| Node { weight: weight_of(node), ..*node }).collect()
    }

    fn place(&self, popularity: Popularity) -> Placement {
        let keys = self.params.keys.min(SAMPLE_SIZE);
        Placer::new(self.params.scheme, &self.ring, keys, popularity).finish()
    }
}

/// Returns the owner of any key, whether or not it's in the sample.
pub(crate) fn owner_of(index: u64, scheme: Scheme, ring: &Ring, sample: &Placement) -> Option<u16> {
    let hash = ring.hash(index);
    match scheme {
        Scheme::Ring => ring.owner(hash, NodeFilter::Up),
        Scheme::Modulo => modulo::owner(hash, &serving(ring)),
        Scheme::Jump => jump::owner(hash, &serving(ring)),
        Scheme::Rendezvous => Rendezvous::new(ring.nodes(), ring.seed()).owner(hash),
        // The owner depends on the keys placed earlier, so an unsampled key gets its first choice.
        Scheme::Bounded { .. } => {
            let placed = usize::try_from(index).ok().and_then(|index| sample.owner(index));
            placed.or_else(|| ring.owner(hash, NodeFilter::Up))
        }
    }
}

/// Returns the share of sampled keys that change owner under `hash mod n`. Most summaries cite this
/// figure, whatever the scheme.
pub fn moved_by_modulo(params: &Params, before: &Ring, after: &Ring) -> Share {
    let old_ids = serving(before);
    let new_ids = serving(after);
    let has_moved = |hash: &u64| modulo::owner(*hash, &old_ids) != modulo::owner(*hash, &new_ids);

    let keys = params.keys.min(SAMPLE_SIZE);
    let moved = (0..keys).map(|key| after.hash(key.into())).filter(has_moved);
    Share::from_ratio(moved.count() as u128, keys.into())
}

/// Returns the IDs of the serving nodes in ascending order.
pub(crate) fn serving(ring: &Ring) -> Vec<u16> {
    let nodes = ring.nodes().iter().filter(|node| node.is_serving());
    nodes.map(|node| node.id).collect()
}

impl Effect {
    /// Returns whether any key moved between two nodes other than the changed one.
    pub fn has_collateral(self) -> bool {
        self.collateral > Share::NONE
    }

    /// Measures the key movement caused by applying the change `kind` to `node`.
    pub fn between(before: &SampledRing, after: &SampledRing, node: u16, kind: EventKind) -> Self {
        let scheme = after.params.scheme;
        let flows = Flows::between(before, after, node);
        let theory =
            theory::moved(scheme, &before.effective_nodes(), &after.effective_nodes(), node, kind);

        Self {
            moved: flows.moved,
            collateral: flows.collateral,
            others: cast::<u16>(flows.others.len()),
            other: match flows.others.as_slice() {
                [only] => Some(*only),
                _ => None,
            },
            theory,
        }
    }
}

/// Returns the nodes that exchanged keys with the changed `node`, in ascending order.
pub(super) fn partners(before: &SampledRing, after: &SampledRing, node: u16) -> Vec<u16> {
    Flows::between(before, after, node).others
}

/// A summary of the key transfers between nodes.
struct Flows {
    moved: Share,
    collateral: Share,
    /// The nodes that exchanged keys with the changed node, in ascending order.
    others: Vec<u16>,
}

impl Flows {
    fn between(before: &SampledRing, after: &SampledRing, node: u16) -> Self {
        match after.params.scheme {
            Scheme::Ring => Self::from_arcs(&before.ring, &after.ring, node),
            _ => Self::from_keys(before.keys(), after.keys(), node),
        }
    }

    /// Computes exact flows from the differences in arc length. This works because, on a ring, keys
    /// move only to or only from the changed node, as the lab's tests and those of [`Ring`] verify.
    fn from_arcs(before: &Ring, after: &Ring, node: u16) -> Self {
        let old_lengths = arc_lengths(before);
        let new_lengths = arc_lengths(after);

        // A node that isn't on a ring owns none of it.
        let old_length = |id: u16| old_lengths.get(&id).copied().unwrap_or(0);
        let new_length = |id: u16| new_lengths.get(&id).copied().unwrap_or(0);

        let others = old_lengths
            .keys()
            .copied()
            .filter(|&id| id != node && old_length(id) != new_length(id));
        Self {
            moved: Share::of_ring(old_length(node).abs_diff(new_length(node))),
            collateral: Share::NONE,
            others: others.collect(),
        }
    }

    /// Measures flows by comparing the owners of the sampled keys.
    fn from_keys(before: &Placement, after: &Placement, node: u16) -> Self {
        let moves = moved(before, after);
        let keys = before.owners.len().max(after.owners.len()) as u128;

        let mut collateral = 0_u128;
        let mut others = Vec::new();
        for (from, to, count) in moves.iter() {
            if from == node || to == node {
                others.push(if from == node { to } else { from });
            } else {
                collateral += u128::from(count);
            }
        }
        others.sort_unstable();
        others.dedup();

        Self {
            moved: Share::from_ratio(moves.moved() as u128, keys),
            collateral: Share::from_ratio(collateral, keys),
            others,
        }
    }
}

/// Returns the total length of each node's arcs, by node ID.
fn arc_lengths(ring: &Ring) -> BTreeMap<u16, u128> {
    let ids = ring.nodes().iter().map(|node| node.id);
    ids.zip(ring.arcs(NodeFilter::Up)).collect()
}

/// Returns the hashes of the rings' points, in ascending order.
pub(crate) fn cuts<'a>(rings: impl Iterator<Item = &'a Ring>) -> Vec<u64> {
    let mut cuts = Vec::from_iter(rings.flat_map(Ring::points).map(|(hash, _)| hash));
    cuts.sort_unstable();
    cuts.dedup();
    cuts
}

/// Returns whether every replica of a hash is down.
pub(crate) fn is_lost(ring: &Ring, hash: u64, replicas: usize) -> bool {
    let Some(owner) = ring.owner(hash, NodeFilter::Up) else { return true };

    // Most hashes have a live first replica, which is much cheaper to find than all of them.
    ring.owner(hash, NodeFilter::All) != Some(owner)
        && !ring.owners(hash, replicas, NodeFilter::All).contains(&owner)
}

/// Returns the share of the circle that has no live replica on one of `rings`, or zero if none of
/// the keys is there. Measuring arcs, as [`Effect::moved`] does, gives the same keys one number.
pub fn unavailable_share(rings: &[&Ring], keys: u32, replicas: usize) -> Share {
    let rings = Vec::from_iter(rings.iter().filter(|ring| can_lose_keys(ring, replicas)));
    let Some(first_ring) = rings.first() else { return Share::NONE };
    let is_unavailable = |hash| rings.iter().any(|ring| is_lost(ring, hash, replicas));

    let cuts = cuts(rings.iter().map(|ring| **ring));
    if cuts.iter().all(|cut| is_unavailable(*cut)) {
        return Share::ALL;
    }

    let starts = cuts.last().into_iter().chain(&cuts);
    let lost_arcs = starts.zip(&cuts).filter(|(_, end)| is_unavailable(**end));
    let length: u128 = lost_arcs.map(|(start, end)| u128::from(end.wrapping_sub(*start))).sum();
    let has_lost_key =
        length > 0 && (0..keys).any(|key| is_unavailable(first_ring.hash(key.into())));

    // A tiny arc must not round down to no loss.
    if has_lost_key { Share::of_ring(length).max(Share(1)) } else { Share::NONE }
}

/// No key can be lost while fewer nodes are down than each key has copies.
fn can_lose_keys(ring: &Ring, replicas: usize) -> bool {
    let weighted = ring.nodes().iter().filter(|node| node.weight > 0);
    let down = weighted.clone().filter(|node| !node.up).count();
    down >= replicas.min(weighted.count())
}

/// A node that holds more keys than bounded loads would allow.
#[derive(Clone, Copy, Debug)]
pub struct BoundViolation {
    /// The ID of the overloaded node.
    pub node: u16,
    /// The number of keys that it holds.
    pub load: u64,
    /// The most that it may hold: ⌈(1 + ε) · its fair share of keys⌉.
    pub bound: u64,
}

/// Returns the node that most exceeds its bound, or `None` if all nodes are within bounds. Ties go
/// to the lowest ID.
pub fn worst_bound_violation(
    ring: &Ring,
    placement: &Placement,
    slack: u32,
) -> Option<BoundViolation> {
    let keys = cast::<u32>(placement.owners.len());
    let serving_nodes = ring.nodes().iter().filter(|node| node.is_serving());
    let total_weight = serving_nodes.map(|node| u64::from(node.weight)).sum();

    let loads = ring.nodes().iter().zip(&placement.keys).filter(|(node, _)| node.is_serving());
    let violations = loads.filter_map(|(node, &load)| {
        let bound = bounded::capacity(keys, node.weight, total_weight, slack);
        (load > bound).then_some(BoundViolation { node: node.id, load, bound })
    });
    violations.max_by_key(|violation| (violation.load - violation.bound, Reverse(violation.node)))
}
