//! Assigns keys to nodes incrementally, so that a page can place a million keys without freezing.

use super::bounded::BoundedRing;
use super::load_stats::LoadStats;
use super::node::{NodeFilter, serving_ids};
use super::rendezvous::Rendezvous;
use super::ring::Ring;
use super::{jump, modulo};
use crate::cast;

/// A scheme for assigning keys to nodes.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Scheme {
    /// Consistent hashing on a ring.
    Ring,
    /// The hash modulo the number of nodes ([`modulo`]).
    Modulo,
    /// Highest random weight hashing ([`Rendezvous`]).
    Rendezvous,
    /// Jump consistent hash ([`jump`]).
    Jump,
    /// Consistent hashing with bounded loads ([`BoundedRing`]).
    Bounded {
        /// The spare capacity of each node (ε), in percent.
        slack: u32,
    },
}

/// The distribution of requests over keys. Key 0 has rank 1 and is the most popular.
#[derive(Clone, Copy, Debug, PartialEq)]
pub enum Popularity {
    /// All keys are equally popular.
    Uniform,
    /// Popularity is proportional to 1/rankˢ (Zipf's law).
    Zipf {
        /// The exponent s. A value that is zero, negative, or NaN behaves like
        /// [`Popularity::Uniform`].
        exponent: f64,
    },
}

impl Popularity {
    /// Returns the request rate of the key with the given one-based rank, relative to rank 1.
    pub fn weight(self, rank: u32) -> f64 {
        match self {
            Self::Zipf { exponent } if exponent > 0.0 => {
                libm::pow(f64::from(rank.max(1)), -exponent)
            }
            _ => 1.0,
        }
    }
}

/// An assignment of keys to nodes. Either every key has an owner or, if no node could take keys,
/// none does.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct Placement {
    /// The sorted node IDs, including nodes that serve no keys.
    pub nodes: Vec<u16>,
    /// The owner of each key. Empty if no node could take keys.
    pub owners: Vec<u16>,
    /// The number of keys on each node, in the order of `nodes`.
    pub keys: Vec<u64>,
    /// The request rate of each node, relative to that of the most popular key.
    pub requests: Vec<f64>,
}

impl Placement {
    /// Returns the owner of a key.
    pub fn owner(&self, key: usize) -> Option<u16> {
        self.owners.get(key).copied()
    }

    /// Returns statistics on keys per node for the nodes selected by `include`, such as those that
    /// are up.
    pub fn key_stats(&self, include: impl Fn(u16) -> bool) -> LoadStats {
        let loads: Vec<f64> = self.keys.iter().map(|keys| *keys as f64).collect();
        self.load_stats(&loads, include)
    }

    /// Returns statistics on requests per node for the nodes selected by `include`.
    pub fn request_stats(&self, include: impl Fn(u16) -> bool) -> LoadStats {
        self.load_stats(&self.requests, include)
    }

    fn load_stats(&self, loads: &[f64], include: impl Fn(u16) -> bool) -> LoadStats {
        let nodes = self.nodes.iter().zip(loads);
        let selected: Vec<f64> =
            nodes.filter(|(id, _)| include(**id)).map(|(_, load)| *load).collect();
        LoadStats::from_loads(&selected)
    }
}

/// An in-progress placement of keys 0 to K − 1, in order.
#[derive(Clone, Debug)]
pub struct Placer {
    ring: Ring,
    state: SchemeState,
    /// The total number of keys to place.
    keys: u32,
    /// The next key to place.
    next: u32,
    popularity: Popularity,
    /// Maps a node ID to its index in the placement's lists.
    index_by_id: Vec<u16>,
    placement: Placement,
}

/// The per-scheme state. The ring itself is stored in [`Placer`].
#[derive(Clone, Debug)]
enum SchemeState {
    Ring,
    Modulo(Vec<u16>),
    Rendezvous(Rendezvous),
    Jump(Vec<u16>),
    Bounded(BoundedRing),
}

impl Placer {
    /// Starts placing `keys` keys under `scheme`. For every scheme, `ring` supplies the nodes with
    /// their weights and status, and the same key hashes.
    pub fn new(scheme: Scheme, ring: &Ring, keys: u32, popularity: Popularity) -> Self {
        let state = match scheme {
            Scheme::Ring => SchemeState::Ring,
            Scheme::Modulo => SchemeState::Modulo(serving_ids(ring.nodes())),
            Scheme::Rendezvous => {
                SchemeState::Rendezvous(Rendezvous::new(ring.nodes(), ring.seed()))
            }
            Scheme::Jump => SchemeState::Jump(serving_ids(ring.nodes())),
            Scheme::Bounded { slack } => {
                SchemeState::Bounded(BoundedRing::new(ring.clone(), keys, slack))
            }
        };

        let nodes: Vec<u16> = ring.nodes().iter().map(|node| node.id).collect();
        Self {
            ring: ring.clone(),
            state,
            keys,
            next: 0,
            popularity,
            index_by_id: index_table(&nodes),
            placement: Placement {
                owners: Vec::new(),
                keys: vec![0; nodes.len()],
                requests: vec![0.0; nodes.len()],
                nodes,
            },
        }
    }

    /// Places up to `budget` more keys. Returns `true` once all keys are placed.
    pub fn advance(&mut self, budget: usize) -> bool {
        let remaining = cast::<usize>(self.keys - self.next);
        let batch_size = budget.min(remaining);
        self.placement.owners.reserve(batch_size);

        for _ in 0..batch_size {
            let hash = self.ring.hash(u64::from(self.next));
            let Some(owner) = self.assign(hash) else {
                // If no node can take this key, no node can take any key.
                self.next = self.keys;
                break;
            };

            let rank = self.next + 1;
            let index = usize::from(self.index_by_id[usize::from(owner)]);
            self.placement.owners.push(owner);
            self.placement.keys[index] += 1;
            self.placement.requests[index] += self.popularity.weight(rank);
            self.next += 1;
        }

        self.next == self.keys
    }

    /// Returns the fraction of keys placed, from 0 to 1.
    pub fn progress(&self) -> f64 {
        if self.keys == 0 {
            return 1.0;
        }
        f64::from(self.next) / f64::from(self.keys)
    }

    /// Returns the placement so far.
    pub fn placement(&self) -> &Placement {
        &self.placement
    }

    /// Places all remaining keys without yielding.
    pub fn finish(mut self) -> Placement {
        while !self.advance(usize::MAX) {}
        self.placement
    }

    /// Picks the owner of the next key. With bounded loads, this uses up some of its capacity.
    fn assign(&mut self, hash: u64) -> Option<u16> {
        match &mut self.state {
            SchemeState::Ring => self.ring.owner(hash, NodeFilter::Up),
            SchemeState::Modulo(nodes) => modulo::owner(hash, nodes),
            SchemeState::Rendezvous(rendezvous) => rendezvous.owner(hash),
            SchemeState::Jump(nodes) => jump::owner(hash, nodes),
            SchemeState::Bounded(bounded) => bounded.place(hash),
        }
    }
}

/// Builds a table from ID to index in the sorted list `ids`. A table is worthwhile because it is
/// consulted for every key.
pub(super) fn index_table(ids: &[u16]) -> Vec<u16> {
    let length = ids.last().map_or(0, |last| usize::from(*last) + 1);
    let mut table = vec![0; length];
    for (index, id) in (0..=u16::MAX).zip(ids) {
        table[usize::from(*id)] = index;
    }
    table
}

#[cfg(test)]
mod tests;
