//! Which shard owns each key.

use std::collections::{BTreeMap, VecDeque};

use hb_theory::hashing::splitmix;

use super::{Database, Sharding};

/// How many recent requests guide a split or a move.
const SAMPLES: usize = 2_048;

/// The assignment of a database's keys to its shards.
#[derive(Clone, Debug)]
pub struct Placement {
    sharding: Sharding,
    shards: usize,
    /// The first position in each range, and the shard that owns the range.
    ranges: BTreeMap<u64, usize>,
    /// The positions of recent requests.
    samples: VecDeque<u64>,
}

impl Placement {
    /// Creates the assignment that a database starts with.
    pub fn new(config: &Database) -> Self {
        let Database { sharding, shards, .. } = *config;
        let count = shards as u64;
        let start = |shard: u64| match sharding {
            Sharding::Hash => u64::MAX / count * shard,
            Sharding::Range(keys) => keys / count * shard + shard.min(keys % count),
        };
        let ranges = (0..shards).map(|shard| (start(shard as u64), shard)).collect();
        let mut placement = Self { sharding, shards, ranges, samples: VecDeque::new() };

        // Each directory entry is a range of one position.
        for &(key, shard) in &config.directory {
            let position = placement.position(key);
            placement.add_boundary(position.saturating_add(1));
            placement.ranges.insert(position, shard);
        }
        placement
    }

    /// Returns the shard that owns `key`.
    pub fn shard(&self, key: u64) -> usize {
        self.owner(self.position(key))
    }

    /// Records a request, and returns its shard.
    pub(super) fn route(&mut self, key: u64) -> usize {
        if self.samples.len() == SAMPLES {
            self.samples.pop_front();
        }
        self.samples.push_back(self.position(key));
        self.shard(key)
    }

    /// Returns the median position of a shard's recent requests, if it had any.
    pub(super) fn median(&self, shard: usize) -> Option<u64> {
        let mut positions: Vec<_> = self
            .samples
            .iter()
            .copied()
            .filter(|&position| self.owner(position) == shard)
            .collect();
        positions.sort_unstable();
        positions.get(positions.len() / 2).copied()
    }

    /// Gives a shard's positions from `start` up to the least loaded other shard, and returns that.
    pub(super) fn migrate(&mut self, from: usize, start: u64) -> Option<usize> {
        let mut loads = vec![0_usize; self.shards];
        for &position in &self.samples {
            loads[self.owner(position)] += 1;
        }
        let to =
            (0..self.shards).filter(|&shard| shard != from).min_by_key(|&shard| loads[shard])?;

        self.add_boundary(start);
        for (_, owner) in self.ranges.range_mut(start..).filter(|(_, owner)| **owner == from) {
            *owner = to;
        }
        Some(to)
    }

    /// Returns where a key falls in the space that the ranges divide.
    fn position(&self, key: u64) -> u64 {
        match self.sharding {
            Sharding::Hash => splitmix::nth(key, 1),
            Sharding::Range(_) => key,
        }
    }

    fn owner(&self, position: u64) -> usize {
        // The first range starts at 0, so every position is in one.
        self.ranges.range(..=position).next_back().map_or(0, |(_, &shard)| shard)
    }

    /// Starts a new range at `position`, without changing any owner.
    fn add_boundary(&mut self, position: u64) {
        self.ranges.insert(position, self.owner(position));
    }
}
