//! A bounded queue with a choice of disciplines.

use std::collections::VecDeque;

use hb_theory::Micros;
use serde::{Deserialize, Serialize};

/// Which request a queue serves next, and which it sheds.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "kebab-case")]
pub enum Discipline {
    /// Serves the oldest request. When full, sheds the newest.
    #[default]
    Fifo,
    /// Serves the newest request. When full, sheds the oldest.
    Lifo,
    /// Serves the oldest request of the highest priority. When full, sheds the newest of the
    /// lowest.
    Priority,
    /// FIFO with controlled delay, as adapted for servers (Maurer, "Fail at Scale," 2015). A
    /// request may wait for `interval`, or only for `target` if it joins a standing queue: one that
    /// hasn't been empty within the last `interval`.
    Codel,
}

/// A queue's size and discipline.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(default, deny_unknown_fields)]
pub struct QueueConfig {
    /// The maximum number of waiting requests, or `None` for an unbounded queue.
    pub limit: Option<u32>,
    /// The order of service.
    pub discipline: Discipline,
    /// CoDel's longest wait in a standing queue.
    #[serde(with = "crate::duration")]
    pub target: Micros,
    /// CoDel's longest wait during a burst.
    #[serde(with = "crate::duration")]
    pub interval: Micros,
}

impl Default for QueueConfig {
    fn default() -> Self {
        Self {
            limit: None,
            discipline: Discipline::Fifo,
            target: Micros::from_millis(5),
            interval: Micros::from_millis(100),
        }
    }
}

/// An item that has left a queue.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Dequeued<T> {
    /// The item to serve next.
    Serve(T),
    /// An item that waited too long. The caller should reject it and pop again.
    Shed(T),
}

/// A queue of items waiting for a worker.
#[derive(Clone, Debug)]
pub struct Queue<T> {
    config: QueueConfig,
    /// Items and their expiry times in arrival order, indexed by priority.
    lanes: Vec<VecDeque<(T, Micros)>>,
    len: usize,
    last_empty: Micros,
}

impl<T> Queue<T> {
    /// Creates an empty queue.
    pub fn new(config: QueueConfig) -> Self {
        Self { config, lanes: Vec::new(), len: 0, last_empty: Micros::ZERO }
    }

    /// Returns the number of waiting items.
    pub fn len(&self) -> usize {
        self.len
    }

    /// Returns whether no items are waiting.
    pub fn is_empty(&self) -> bool {
        self.len == 0
    }

    /// Adds an item. If that exceeds the limit, returns the item to shed, which may be a different
    /// one. A higher `priority` is more important.
    #[must_use]
    pub fn push(&mut self, now: Micros, priority: u8, item: T) -> Option<T> {
        let QueueConfig { limit, discipline, target, interval } = self.config;
        if self.is_empty() {
            self.last_empty = now;
        }

        let (lane, max_wait) = match discipline {
            Discipline::Fifo | Discipline::Lifo => (0, Micros::END),
            Discipline::Priority => (usize::from(priority), Micros::END),
            Discipline::Codel if now.minus(self.last_empty) > interval => (0, target),
            Discipline::Codel => (0, interval),
        };
        if self.lanes.len() <= lane {
            self.lanes.resize_with(lane + 1, VecDeque::new);
        }
        self.lanes[lane].push_back((item, now.plus(max_wait)));

        if limit.is_none_or(|limit| self.len < limit as usize) {
            self.len += 1;
            return None;
        }

        // Shed from the lowest priority that has any items.
        let shed = self.lanes.iter_mut().find_map(|lane| match discipline {
            Discipline::Lifo => lane.pop_front(),
            _ => lane.pop_back(),
        });
        shed.map(|(item, _)| item)
    }

    /// Removes the next item.
    pub fn pop(&mut self, now: Micros) -> Option<Dequeued<T>> {
        // Serve from the highest priority that has any items.
        let mut lanes = self.lanes.iter_mut().rev();
        let (item, expiry) = lanes.find_map(|lane| match self.config.discipline {
            Discipline::Lifo => lane.pop_back(),
            _ => lane.pop_front(),
        })?;
        self.len -= 1;

        Some(if now > expiry { Dequeued::Shed(item) } else { Dequeued::Serve(item) })
    }

    /// Removes all items.
    pub fn drain(&mut self) -> impl Iterator<Item = T> + use<T> {
        self.len = 0;
        let lanes = std::mem::take(&mut self.lanes);
        lanes.into_iter().flatten().map(|(item, _)| item)
    }
}

#[cfg(test)]
mod tests {
    use super::Dequeued::{Serve, Shed};
    use super::*;
    use crate::policy::ms;

    #[test]
    fn discipline_decides_what_is_served_and_shed() {
        for (discipline, served, shed) in [
            (Discipline::Fifo, ['a', 'B', 'c'], 'D'),
            (Discipline::Lifo, ['D', 'c', 'B'], 'a'),
            (Discipline::Priority, ['B', 'D', 'a'], 'c'),
        ] {
            let mut queue =
                Queue::new(QueueConfig { limit: Some(3), discipline, ..QueueConfig::default() });

            let pushed = ['a', 'B', 'c', 'D']
                .map(|item| queue.push(ms(0), item.is_uppercase().into(), item));
            assert_eq!(pushed, [None, None, None, Some(shed)]);

            for item in served {
                assert_eq!(queue.pop(ms(900)), Some(Serve(item)));
            }
            assert!(queue.is_empty());
        }
    }

    #[test]
    fn codel_absorbs_a_burst_but_not_a_standing_queue() {
        let mut queue =
            Queue::new(QueueConfig { discipline: Discipline::Codel, ..QueueConfig::default() });
        for at in [0, 50, 110, 118] {
            assert_eq!(queue.push(ms(at), 0, at), None);
        }

        for expected in [Shed(0), Serve(50), Shed(110), Serve(118)] {
            assert_eq!(queue.pop(ms(120)), Some(expected));
        }

        // The queue has been empty, so the longer wait applies again.
        assert_eq!(queue.push(ms(130), 0, 130), None);
        assert_eq!(queue.pop(ms(200)), Some(Serve(130)));
    }
}
