//! Kafka's mapping of keys to partitions, and of partitions to consumers.

use hb_theory::cast;
use serde::{Deserialize, Serialize};

/// Returns the partition that Kafka's default partitioner picks for a serialized key. A count of
/// zero `partitions` is treated as one.
pub fn partition(key: &[u8], partitions: usize) -> usize {
    (murmur2(key) & 0x7fff_ffff) as usize % partitions.max(1)
}

/// Appleby's MurmurHash2, with Kafka's seed.
fn murmur2(bytes: &[u8]) -> u32 {
    const SEED: u32 = 0x9747_b28c;
    const M: u32 = 0x5bd1_e995;

    let (words, tail) = bytes.as_chunks();
    let mut hash = SEED ^ cast::<u32>(bytes.len());
    for &word in words {
        let word = u32::from_le_bytes(word).wrapping_mul(M);
        hash = hash.wrapping_mul(M) ^ (word ^ (word >> 24)).wrapping_mul(M);
    }
    if !tail.is_empty() {
        let word = tail.iter().rfold(0, |word, &byte| (word << 8) | u32::from(byte));
        hash = (hash ^ word).wrapping_mul(M);
    }

    hash = (hash ^ (hash >> 13)).wrapping_mul(M);
    hash ^ (hash >> 15)
}

/// How a consumer group divides partitions among members that all subscribe to the same topics.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "kebab-case")]
pub enum Assignor {
    /// Splits each topic into contiguous ranges. The first members get any extra partitions.
    #[default]
    Range,
    /// Deals out the partitions of all topics in order.
    RoundRobin,
    /// Balances like round robin, but moves as few partitions as possible (KIP-54).
    Sticky,
}

impl Assignor {
    /// Reassigns partitions to `members`.
    ///
    /// `owners` has the current owner of each partition, topic by topic, and every topic has
    /// `partitions` partitions. If there are no members, no partition gets an owner.
    pub fn assign(self, owners: &mut [Option<usize>], partitions: usize, members: &[usize]) {
        if members.is_empty() {
            return owners.fill(None);
        }

        let share =
            |total: usize, rank| total / members.len() + usize::from(rank < total % members.len());
        let pattern: Vec<usize> = match self {
            Self::RoundRobin => members.to_vec(),
            Self::Range => (0..)
                .zip(members)
                .flat_map(|(rank, &member)| std::iter::repeat_n(member, share(partitions, rank)))
                .collect(),
            Self::Sticky => return assign_sticky(owners, members),
        };

        for (owner, &member) in owners.iter_mut().zip(pattern.iter().cycle()) {
            *owner = Some(member);
        }
    }
}

/// Balances the partitions among `members`, which must not be empty, with the fewest moves.
fn assign_sticky(owners: &mut [Option<usize>], members: &[usize]) {
    let quota = owners.len() / members.len();
    let mut extras = owners.len() % members.len();
    let mut counts = vec![0; members.len()];

    // A member keeps its partitions up to the quota, and one more while there are extras.
    for owner in owners.iter_mut() {
        match members.iter().position(|&member| Some(member) == *owner) {
            Some(rank) if counts[rank] < quota + extras.min(1) => {
                extras -= usize::from(counts[rank] == quota);
                counts[rank] += 1;
            }
            _ => *owner = None,
        }
    }

    // Each remaining partition goes to the member with the fewest.
    for owner in owners.iter_mut().filter(|owner| owner.is_none()) {
        if let Some((count, &member)) = counts.iter_mut().zip(members).min() {
            *count += 1;
            *owner = Some(member);
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn murmur2_matches_kafkas_test_vectors() {
        let hashes = ["21", "foobar", "abc"].map(|key| murmur2(key.as_bytes()).cast_signed());
        assert_eq!(hashes, [-973_932_308, -790_332_482, 479_470_107]);
    }

    #[test]
    fn range_and_round_robin_match_kafkas_documentation() {
        let mut owners = [None; 6];
        Assignor::Range.assign(&mut owners, 3, &[0, 1]);
        assert_eq!(owners, [0, 0, 1, 0, 0, 1].map(Some));

        Assignor::RoundRobin.assign(&mut owners, 3, &[0, 1]);
        assert_eq!(owners, [0, 1, 0, 1, 0, 1].map(Some));
    }

    #[test]
    fn sticky_matches_kafkas_documentation() {
        let mut owners = [None; 8];
        Assignor::Sticky.assign(&mut owners, 2, &[0, 1, 2]);
        assert_eq!(owners, [0, 1, 2, 0, 1, 2, 0, 1].map(Some));

        Assignor::Sticky.assign(&mut owners, 2, &[0, 2]);
        assert_eq!(owners, [0, 2, 2, 0, 0, 2, 0, 2].map(Some));
    }

    #[test]
    fn sticky_moves_only_what_a_new_member_needs() {
        let mut owners = [0, 0, 0, 0, 1, 1, 1, 1].map(Some);
        Assignor::Sticky.assign(&mut owners, 8, &[0, 1, 2]);
        assert_eq!(owners, [0, 0, 0, 2, 1, 1, 1, 2].map(Some));
    }
}
