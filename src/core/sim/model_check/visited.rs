//! The set of visited states.

use super::fingerprint::Fingerprint;

/// A hash set of fingerprints with linear probing (Knuth, *The Art of Computer Programming*,
/// section 6.4). It handles millions of lookups, so each should cost a single memory access.
#[derive(Debug)]
pub(super) struct VisitedSet {
    /// The table, whose length is a power of two. All-zero slots are empty.
    slots: Vec<Fingerprint>,
    count: usize,
}

/// The contents of an unused slot.
const EMPTY: Fingerprint = Fingerprint::new(0, 0);
/// The size of a new table. It must be a power of two.
const INITIAL_SLOTS: usize = 1_024;

impl VisitedSet {
    pub(super) fn new() -> Self {
        Self { slots: vec![EMPTY; INITIAL_SLOTS], count: 0 }
    }

    pub(super) fn len(&self) -> usize {
        self.count
    }

    /// Returns the contents of the first slot probed for `state`. Calling this for many states
    /// before using the results overlaps their cache misses.
    pub(super) fn first_slot(&self, state: Fingerprint) -> Fingerprint {
        let index = state.bucket(self.slots.len());
        // A bucket is always in range, and an empty slot only makes the caller do a full lookup.
        self.slots.get(index).copied().unwrap_or(EMPTY)
    }

    pub(super) fn contains(&self, state: Fingerprint) -> bool {
        let (before, after) = self.slots.split_at(state.bucket(self.slots.len()));
        let mut slots = after.iter().chain(before);
        slots.find(|slot| **slot == state || **slot == EMPTY) == Some(&state)
    }

    /// Inserts a state, which must not already be present.
    pub(super) fn insert(&mut self, state: Fingerprint) {
        // Probe sequences get long in a table that is more than three-fifths full.
        if self.count * 5 > self.slots.len() * 3 {
            self.grow();
        }

        insert_into(&mut self.slots, state);
        self.count += 1;
    }

    /// Inserts a state unless it is present. Returns whether it was inserted.
    pub(super) fn insert_if_new(&mut self, state: Fingerprint) -> bool {
        let is_new = !self.contains(state);
        if is_new {
            self.insert(state);
        }
        is_new
    }

    fn grow(&mut self) {
        let mut slots = vec![EMPTY; self.slots.len() * 2];
        for state in self.slots.iter().filter(|state| **state != EMPTY) {
            insert_into(&mut slots, *state);
        }
        self.slots = slots;
    }
}

/// Stores a state in the first empty slot at or after its bucket, wrapping around.
fn insert_into(slots: &mut [Fingerprint], state: Fingerprint) {
    let (before, after) = slots.split_at_mut(state.bucket(slots.len()));
    let mut slots = after.iter_mut().chain(before);
    if let Some(slot) = slots.find(|slot| **slot == EMPTY) {
        *slot = state;
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn finds_all_states_despite_collisions() {
        let mut visited = VisitedSet::new();
        // Force collisions so most states miss their first slot.
        let states: Vec<Fingerprint> =
            (1..5_000).map(|number| Fingerprint::new(number / 7 * 1_024, number)).collect();

        for state in &states {
            assert!(!visited.contains(*state));
            visited.insert(*state);
        }

        assert!(states.iter().all(|state| visited.contains(*state)));
        assert_eq!(visited.len(), states.len());
    }
}
