//! Which servers store each key, as its owner or as another replica.

use std::collections::BTreeMap;
use std::sync::Arc;

use hb_theory::hashing::{NodeFilter, Ring};

use super::movement::{cuts, is_lost};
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
        let ring = self.stranded_ring(hash).unwrap_or(&self.ring);
        ring.owners(hash, self.replicas, NodeFilter::All)
    }

    /// Returns the earlier ring that still places a hash, if there is one.
    fn stranded_ring(&self, hash: u64) -> Option<&Arc<Ring>> {
        self.stranded.iter().find(|ring| is_lost(ring, hash, self.replicas))
    }

    /// Returns the share of the circle that each server stores, if it stores any.
    pub fn shares(&self) -> BTreeMap<u16, Share> {
        let servers = self.ring.nodes().iter().map(|server| server.id);
        let mut lengths = BTreeMap::from_iter(servers.zip(self.ring.stored_arcs(self.replicas)));

        // Stranded keys are still on their old servers, and not on those of the current ring.
        for (hash, length) in self.stranded_arcs() {
            for server in self.ring.owners(hash, self.replicas, NodeFilter::All) {
                *lengths.entry(server).or_default() -= length;
            }
            for server in self.holders(hash) {
                *lengths.entry(server).or_default() += length;
            }
        }

        let stored = lengths.into_iter().filter(|(_, length)| *length > 0);
        stored.map(|(server, length)| (server, Share::of_ring(length))).collect()
    }

    /// Returns the last hash and the length of each arc that an earlier ring places.
    fn stranded_arcs(&self) -> Vec<(u64, u128)> {
        if self.stranded.is_empty() {
            return Vec::new();
        }

        let cuts = cuts(self.stranded.iter().chain([&self.ring]).map(Arc::as_ref));
        let arcs = cuts.last().into_iter().chain(&cuts).zip(&cuts);
        arcs.filter(|(_, end)| self.stranded_ring(**end).is_some())
            // An arc that ends where it starts is the whole circle.
            .map(|(start, end)| (*end, u128::from(end.wrapping_sub(*start).wrapping_sub(1)) + 1))
            .collect()
    }
}

#[cfg(test)]
mod tests {
    use hb_theory::hashing::Node;

    use super::*;

    #[test]
    fn stranded_keys_count_at_their_old_servers() {
        let mut old = Ring::new(&[1, 2, 3].map(Node::new), 4, 7);
        old.set_up(1, false);
        old.set_up(2, false);
        let mut ring = old.clone();
        ring.add(Node::new(4));
        let storage = Storage { ring: Arc::new(ring), stranded: vec![Arc::new(old)], replicas: 2 };

        let cuts = cuts([&*storage.ring].into_iter());
        let mut lengths = BTreeMap::<u16, u128>::new();
        for (start, end) in cuts.last().into_iter().chain(&cuts).zip(&cuts) {
            for server in storage.holders(*end) {
                *lengths.entry(server).or_default() += u128::from(end.wrapping_sub(*start));
            }
        }

        let expected = lengths.into_iter().map(|(server, length)| (server, Share::of_ring(length)));
        assert_eq!(storage.shares(), BTreeMap::from_iter(expected));
        assert_ne!(storage.shares(), Storage { stranded: Vec::new(), ..storage.clone() }.shares());
    }
}
