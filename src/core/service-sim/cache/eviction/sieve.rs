//! SIEVE (Zhang et al., NSDI 2024).

use super::list::List;

/// A FIFO queue, and a hand that moves from its oldest key to its newest.
#[derive(Clone, Debug, Default)]
pub(super) struct Sieve {
    /// In insertion order. The counter is the visited bit.
    pub keys: List,
    /// The next key to examine, or `None` to start at the oldest.
    hand: Option<u64>,
}

impl Sieve {
    /// Removes and returns the next unvisited key, and clears the visited bits on the way to it.
    pub fn evict(&mut self) -> Option<u64> {
        loop {
            let key = self.hand.or(self.keys.front())?;
            self.hand = self.keys.next(key);
            let was_visited = self.keys.take_count(key)? != 0;
            if !was_visited {
                return self.keys.remove(key).map(|_| key);
            }
        }
    }

    /// Removes a key and returns its visited bit.
    pub fn remove(&mut self, key: u64) -> Option<u64> {
        if self.hand == Some(key) {
            self.hand = self.keys.next(key);
        }
        self.keys.remove(key)
    }
}
