//! A doubly linked list indexed by key.

use crate::key_map::KeyMap;

/// A queue of distinct keys, each with a counter. Every operation takes constant time.
#[derive(Clone, Debug, Default)]
pub(super) struct List {
    nodes: KeyMap<Node>,
    front: Option<u64>,
    back: Option<u64>,
}

#[derive(Clone, Copy, Debug)]
struct Node {
    previous: Option<u64>,
    next: Option<u64>,
    count: u64,
}

impl List {
    pub fn len(&self) -> usize {
        self.nodes.len()
    }

    pub fn front(&self) -> Option<u64> {
        self.front
    }

    pub fn next(&self, key: u64) -> Option<u64> {
        self.nodes.get(key)?.next
    }

    pub fn previous(&self, key: u64) -> Option<u64> {
        self.nodes.get(key)?.previous
    }

    pub fn count(&self, key: u64) -> Option<u64> {
        self.nodes.get(key).map(|node| node.count)
    }

    /// Increments a key's counter, up to `limit`. Returns whether the key is present.
    pub fn increment(&mut self, key: u64, limit: u64) -> bool {
        let Some(node) = self.nodes.get_mut(key) else {
            return false;
        };
        node.count = limit.min(node.count + 1);
        true
    }

    /// Resets a key's counter and returns its old value, if the key is present.
    pub fn take_count(&mut self, key: u64) -> Option<u64> {
        self.nodes.get_mut(key).map(|node| std::mem::take(&mut node.count))
    }

    /// Inserts an absent key after `previous`, or at the front.
    pub fn insert_after(&mut self, previous: Option<u64>, key: u64, count: u64) {
        let next = self.forward_link(previous).replace(key);
        *self.backward_link(next) = Some(key);
        self.nodes.insert(key, Node { previous, next, count });
    }

    pub fn push_back(&mut self, key: u64, count: u64) {
        self.insert_after(self.back, key, count);
    }

    /// Removes a key and returns its counter.
    pub fn remove(&mut self, key: u64) -> Option<u64> {
        let node = self.nodes.remove(key)?;
        *self.forward_link(node.previous) = node.next;
        *self.backward_link(node.next) = node.previous;
        Some(node.count)
    }

    pub fn pop_front(&mut self) -> Option<u64> {
        let key = self.front?;
        self.remove(key).map(|_| key)
    }

    /// Removes the first key whose counter is zero. Keys ahead of it are decremented and requeued.
    pub fn pop_unreferenced(&mut self) -> Option<u64> {
        loop {
            let key = self.front?;
            match self.remove(key)? {
                0 => return Some(key),
                count => self.push_back(key, count - 1),
            }
        }
    }

    /// Moves a key to the back of the queue. Returns whether the key is present.
    pub fn move_to_back(&mut self, key: u64) -> bool {
        let Some(count) = self.remove(key) else {
            return false;
        };
        self.push_back(key, count);
        true
    }

    /// Returns the link to the key after `from`, which is `front` if `from` is `None`.
    fn forward_link(&mut self, from: Option<u64>) -> &mut Option<u64> {
        let node = from.and_then(|key| self.nodes.get_mut(key));
        node.map_or(&mut self.front, |node| &mut node.next)
    }

    /// Returns the link to the key before `from`, which is `back` if `from` is `None`.
    fn backward_link(&mut self, from: Option<u64>) -> &mut Option<u64> {
        let node = from.and_then(|key| self.nodes.get_mut(key));
        node.map_or(&mut self.back, |node| &mut node.previous)
    }
}
