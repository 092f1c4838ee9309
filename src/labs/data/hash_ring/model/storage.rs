//! Which servers store each key, as its owner or as another replica.

use std::collections::BTreeMap;
use std::sync::Arc;

use hb_theory::hashing::{NodeFilter, Ring};

use super::movement::is_lost;
use super::params::MAX_NODES;
use super::share::Share;

/// Where the plain ring keeps its replicas. A server that is down still has its own.
#[derive(Clone, Debug)]
pub struct Storage {
    /// The current ring.
    pub(super) ring: Arc<Ring>,
    /// Earlier rings, which still place the keys that had no live replica to copy.
    pub(super) stranded: Vec<Arc<Ring>>,
    /// The number of servers that store each key.
    pub(super) replicas: usize,
}

impl Storage {
    /// Returns the servers that store a hash.
    pub fn holders(&self, hash: u64) -> Vec<u16> {
        self.ring_of(hash).owners(hash, self.replicas, NodeFilter::All)
    }

    /// Returns the ring that places a hash.
    fn ring_of(&self, hash: u64) -> &Ring {
        let stranded = self.stranded.iter().find(|ring| is_lost(ring, hash, self.replicas));
        stranded.unwrap_or(&self.ring)
    }

    /// Returns the share of the circle that each server stores, if it stores any.
    pub fn shares(&self) -> BTreeMap<u16, Share> {
        let points = self.stranded.iter().chain([&self.ring]).flat_map(|ring| ring.points());
        let mut cuts = Vec::from_iter(points.map(|(cut, _)| cut));
        cuts.sort_unstable();
        cuts.dedup();

        // There can be 200,000 arcs, so nothing is allocated or looked up in a map for each.
        let mut lengths = [0_u128; MAX_NODES as usize + 1];
        let mut holders = Vec::new();
        for (start, end) in cuts.last().into_iter().chain(&cuts).zip(&cuts) {
            // An arc that ends where it starts is the whole circle.
            let length = u128::from(end.wrapping_sub(*start).wrapping_sub(1)) + 1;
            self.ring_of(*end).owners_into(&mut holders, *end, self.replicas, NodeFilter::All);
            for server in &holders {
                if let Some(stored) = lengths.get_mut(usize::from(*server)) {
                    *stored += length;
                }
            }
        }

        let stored = (0..).zip(lengths).filter(|(_, length)| *length > 0);
        stored.map(|(server, length)| (server, Share::of_ring(length))).collect()
    }
}
