//! A list that is cheap to clone however long it is: clones share what they have in common. The
//! engine clones whole worlds for its checkpoints, and a log may have a hundred thousand entries.

use std::sync::Arc;

/// So many things lie in one block.
const BLOCK: usize = 64;

/// A list in blocks. All but the last are full and none is empty, so that equal lists are equal
/// block by block.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct Blocks<T>(Vec<Arc<Vec<T>>>);

impl<T> Default for Blocks<T> {
    fn default() -> Self {
        Self(Vec::new())
    }
}

impl<T: Clone> Blocks<T> {
    /// How many there are.
    pub fn len(&self) -> usize {
        let full = self.0.len().saturating_sub(1) * BLOCK;
        full + self.0.last().map_or(0, |block| block.len())
    }

    /// Whether there is none.
    pub fn is_empty(&self) -> bool {
        self.0.is_empty()
    }

    /// The one at a place, from 0.
    pub fn get(&self, place: usize) -> Option<&T> {
        self.0.get(place / BLOCK)?.get(place % BLOCK)
    }

    /// The last one.
    pub fn last(&self) -> Option<&T> {
        self.0.last()?.last()
    }

    /// The last one, to be changed.
    pub fn last_mut(&mut self) -> Option<&mut T> {
        Arc::make_mut(self.0.last_mut()?).last_mut()
    }

    /// All of them in order; from the end as well.
    pub fn iter(&self) -> impl DoubleEndedIterator<Item = &T> {
        self.0.iter().flat_map(|block| block.iter())
    }

    /// Adds one at the end.
    pub fn push(&mut self, item: T) {
        match self.0.last_mut() {
            Some(block) if block.len() < BLOCK => Arc::make_mut(block).push(item),
            last => {
                // Most lists stay short; one that has filled a block is going to fill the next.
                let mut block = Vec::with_capacity(last.map_or(1, |_| BLOCK));
                block.push(item);
                self.0.push(Arc::new(block));
            }
        }
    }

    /// Keeps the first `count` only.
    pub fn truncate(&mut self, count: usize) {
        if count >= self.len() {
            return;
        }
        self.0.truncate(count.div_ceil(BLOCK));
        if let (Some(last), rest @ 1..) = (self.0.last_mut(), count % BLOCK) {
            Arc::make_mut(last).truncate(rest);
        }
    }
}

impl<T: Clone> FromIterator<T> for Blocks<T> {
    fn from_iter<I: IntoIterator<Item = T>>(items: I) -> Self {
        let mut blocks = Self::default();
        for item in items {
            blocks.push(item);
        }
        blocks
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn counted(count: usize) -> Blocks<usize> {
        (0..count).collect()
    }

    #[test]
    fn a_list_that_is_cut_equals_one_that_was_never_longer() {
        for (long, short) in [
            (200, 130),
            (200, 128),
            (129, 128),
            (64, 63),
            (5, 0),
            (100, 130),
        ] {
            let mut cut = counted(long);
            cut.truncate(short);
            assert_eq!(cut, counted(long.min(short)), "{long} cut to {short}");
            assert_eq!(cut.len(), long.min(short));
            assert_eq!(cut.last().copied(), long.min(short).checked_sub(1));
        }
    }

    #[test]
    fn a_clone_shares_all_but_the_last_block() {
        let first = counted(200);
        let mut second = first.clone();
        second.push(200);
        let shared = first.0.iter().zip(&second.0);
        let count = shared
            .filter(|(one, other)| Arc::ptr_eq(one, other))
            .count();
        assert_eq!((count, first.0.len()), (3, 4));
        assert_eq!((first.len(), second.get(200)), (200, Some(&200)));
    }
}
