//! The event queue, ordered by simulated time.

use std::collections::VecDeque;
use std::mem;

use hb_theory::time::Micros;

/// Queues up to this size use a linear scan. Larger ones use binary search and a memory move, which
/// in WebAssembly is a call into the runtime.
const LINEAR_SCAN_LIMIT: usize = 32;

/// A world's pending events and its current time.
///
/// Every event gets a unique microsecond. A cursor therefore identifies exactly one state, and an
/// event's time doubles as its handle for cancellation.
///
/// Foreground events keep the run alive until they are handled. Background events, such as
/// heartbeats and polls, could recur forever and don't keep it alive.
#[derive(Clone, Debug)]
pub struct Queue<E> {
    /// Sorted latest first, so the next event is popped from the back. The queue usually holds tens
    /// of events and rarely thousands, so shifting entries is cheaper than a tree as long as large
    /// payloads are stored out of line. A deque is used because in a message storm each new event
    /// goes behind thousands of others.
    entries: VecDeque<Entry<E>>,
    /// The first microsecond that has not yet elapsed.
    next_free: Micros,
    /// The time of the last foreground event.
    last_foreground: Micros,
}

/// A scheduled event.
#[derive(Clone, Copy, Debug)]
pub struct Entry<E> {
    /// The time it is due.
    pub at: Micros,
    /// What happens.
    pub event: E,
    /// Whether it keeps the run alive.
    pub class: EventClass,
}

/// Whether an event keeps the run alive.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum EventClass {
    /// The run continues until the event is handled.
    Foreground,
    /// The event is handled only if something else keeps the run alive.
    Background,
}

impl<E> Default for Queue<E> {
    fn default() -> Self {
        Self { entries: VecDeque::new(), next_free: Micros::ZERO, last_foreground: Micros::ZERO }
    }
}

impl<E> Queue<E> {
    /// Creates an empty queue at time zero.
    pub fn new() -> Self {
        Self::default()
    }

    /// Returns the current time: that of the last event, or zero before the first.
    pub fn now(&self) -> Micros {
        self.next_free.minus(Micros(1))
    }

    /// Schedules a foreground event for the first free microsecond at or after `at` that has not
    /// yet elapsed. Returns that time.
    pub fn schedule(&mut self, at: Micros, event: E) -> Micros {
        self.schedule_as(at, event, EventClass::Foreground)
    }

    /// Like [`Self::schedule`], but for a background event.
    pub fn schedule_background(&mut self, at: Micros, event: E) -> Micros {
        self.schedule_as(at, event, EventClass::Background)
    }

    /// Like [`Self::schedule`], but for an event of either class.
    #[inline]
    pub fn schedule_as(&mut self, at: Micros, event: E, class: EventClass) -> Micros {
        let (index, at) = self.first_free(at.max(self.next_free));
        self.insert(index, Entry { at, event, class });
        if class == EventClass::Foreground {
            self.last_foreground = self.last_foreground.max(at);
        }
        at
    }

    /// Returns the insertion index and time of the first free microsecond at or after `at`.
    #[inline]
    fn first_free(&self, mut at: Micros) -> (usize, Micros) {
        let mut index = self.count_from(at);

        // A message storm can fill thousands of consecutive microseconds, so use a galloping
        // search.
        let mut stride = 1;
        while stride > 0 {
            let last = self.entries.get(index.wrapping_sub(stride));
            let after = at.plus(Micros(stride as u64));
            if last.is_some_and(|last| last.at.next() == after) {
                index -= stride;
                at = after;
                stride *= 2;
            } else {
                stride /= 2;
            }
        }
        (index, at)
    }

    /// Returns the number of events scheduled at or after `at`.
    #[inline]
    fn count_from(&self, at: Micros) -> usize {
        if self.entries.len() > LINEAR_SCAN_LIMIT {
            return self.entries.partition_point(|entry| entry.at >= at);
        }
        let last = self.entries.iter().rposition(|entry| entry.at >= at);
        last.map_or(0, |last| last + 1)
    }

    /// Inserts an entry. A small queue shifts by swapping; see [`LINEAR_SCAN_LIMIT`].
    #[inline]
    fn insert(&mut self, index: usize, mut entry: Entry<E>) {
        if self.entries.len() > LINEAR_SCAN_LIMIT {
            return self.entries.insert(index, entry);
        }
        for earlier in self.entries.iter_mut().skip(index) {
            mem::swap(earlier, &mut entry);
        }
        self.entries.push_back(entry);
    }

    /// Moves the background event at `from` to `at`, as if it were canceled and scheduled again.
    /// This is a fast path for frequently reset timers, which barely move in the queue.
    ///
    /// Returns `None` and does nothing unless the event is a background event, it matches the
    /// predicate, and the queue is small.
    pub fn reschedule_background(
        &mut self,
        from: Micros,
        at: Micros,
        predicate: impl FnOnce(&E) -> bool,
    ) -> Option<Micros> {
        if self.entries.len() > LINEAR_SCAN_LIMIT {
            return None;
        }

        let mut entries = self.entries.iter().enumerate();
        let (index, entry) = entries.find(|(_, entry)| entry.at == from)?;
        if entry.class == EventClass::Foreground || !predicate(&entry.event) {
            return None;
        }
        Some(self.move_entry(index, at))
    }

    /// Moves an entry to the first free microsecond at or after `at`, keeping the queue sorted.
    fn move_entry(&mut self, mut index: usize, at: Micros) -> Micros {
        let mut at = at.max(self.next_free);
        let entries = self.entries.make_contiguous();

        // Move toward the back, past the events that are no longer earlier.
        while entries.get(index + 1).is_some_and(|next| next.at >= at) {
            entries.swap(index, index + 1);
            index += 1;
        }

        // Move toward the front, past the events that are now earlier or hold the microsecond.
        while let Some(later) = entries.get(index.wrapping_sub(1))
            && later.at <= at
        {
            at = at.max(later.at.next());
            entries.swap(index - 1, index);
            index -= 1;
        }

        if let Some(entry) = entries.get_mut(index) {
            entry.at = at;
        }
        at
    }

    /// Removes and returns the event scheduled at `at`, if there is one.
    pub fn cancel(&mut self, at: Micros) -> Option<(E, EventClass)> {
        self.cancel_if(at, |_| true)
    }

    /// Like [`Self::cancel`], but only if the event matches the predicate.
    pub fn cancel_if(
        &mut self,
        at: Micros,
        predicate: impl FnOnce(&E) -> bool,
    ) -> Option<(E, EventClass)> {
        let index = self.count_from(at).checked_sub(1)?;
        let found = self.entries.get(index)?;
        if found.at != at || !predicate(&found.event) {
            return None;
        }

        let Entry { event, class, .. } = self.entries.remove(index)?;
        if at == self.last_foreground {
            let foreground =
                self.entries.iter().find(|entry| entry.class == EventClass::Foreground);
            self.last_foreground = foreground.map_or(self.now(), |entry| entry.at);
        }
        Some((event, class))
    }

    /// Removes the next event and advances the current time to it.
    pub fn pop(&mut self) -> Option<Entry<E>> {
        let entry = self.entries.pop_back()?;
        self.advance_to(entry.at);
        Some(entry)
    }

    /// Advances the current time to `at` for an event that didn't come from the queue. Anything
    /// scheduled afterward comes later.
    pub fn advance_to(&mut self, at: Micros) {
        self.next_free = self.next_free.max(at.next());
    }

    /// Returns the number of pending events.
    pub fn count(&self) -> usize {
        self.entries.len()
    }

    /// Returns the time of the next event.
    pub fn next_at(&self) -> Option<Micros> {
        self.entries.back().map(|entry| entry.at)
    }

    /// Returns the time of the last foreground event. If none is pending, the result is no later
    /// than the current time.
    pub fn last_foreground(&self) -> Micros {
        self.last_foreground
    }

    /// Iterates over the pending events in time order.
    pub fn iter(&self) -> impl DoubleEndedIterator<Item = (Micros, &E)> + Clone {
        let entries = self.entries.iter().rev();
        entries.map(|entry| (entry.at, &entry.event))
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn simultaneous_events_keep_insertion_order() {
        let mut queue = Queue::new();
        assert_eq!(queue.schedule(Micros(5), 'a'), Micros(5));
        assert_eq!(queue.schedule(Micros(6), 'b'), Micros(6));
        assert_eq!(queue.schedule(Micros(5), 'c'), Micros(7));

        let entries: Vec<char> =
            std::iter::from_fn(|| queue.pop()).map(|entry| entry.event).collect();
        assert_eq!(entries, ['a', 'b', 'c']);
    }

    #[test]
    fn reschedule_matches_cancel_then_schedule() {
        let mut queue = Queue::new();
        for (at, event) in [(3, 'a'), (4, 'b'), (5, 'c'), (8, 'd'), (9, 'e')] {
            queue.schedule_background(Micros(at), event);
        }

        for (from, at) in [3, 5, 9].into_iter().flat_map(|from| (0..12).map(move |at| (from, at))) {
            let from = Micros(from);
            let at = Micros(at);
            let mut expected = queue.clone();
            let (event, _) = expected.cancel(from).unwrap();
            let free = expected.schedule_background(at, event);

            let mut rescheduled = queue.clone();
            assert_eq!(rescheduled.reschedule_background(from, at, |_| true), Some(free));
            assert!(rescheduled.iter().eq(expected.iter()), "from {from} to {at}");
        }
    }

    #[test]
    fn large_queue_preserves_order() {
        let mut queue = Queue::new();
        for event in 0..100 {
            queue.schedule(Micros(100 * (event % 2)), event);
        }

        assert_eq!(queue.cancel(Micros(149)), Some((99, EventClass::Foreground)));
        let even = (0..100).step_by(2);
        let odd = (1..99).step_by(2);
        assert!(queue.iter().map(|(_, event)| *event).eq(even.chain(odd)));
    }

    #[test]
    fn assigns_first_free_microsecond() {
        let mut queue = Queue::new();
        let mut taken = std::collections::BTreeSet::<u64>::new();

        // Cycle through 11 start times, 40 µs apart, until each one's events reach the next.
        for requested in (0..600).map(|count| count * 37 % 11 * 40) {
            let free = (requested..).find(|at| !taken.contains(at)).unwrap();
            taken.insert(free);
            assert_eq!(queue.schedule(Micros(requested), ()), Micros(free));
        }

        assert!(queue.iter().map(|(at, ())| at.0).eq(taken));
    }

    #[test]
    fn never_schedules_in_the_past() {
        let mut queue = Queue::new();
        queue.schedule(Micros(5), 'a');
        queue.pop();
        assert_eq!(queue.schedule(Micros(2), 'b'), Micros(6));

        queue.advance_to(Micros(9));
        assert_eq!(queue.schedule(Micros(2), 'c'), Micros(10));

        assert_eq!(queue.cancel(Micros(6)), Some(('b', EventClass::Foreground)));
        assert_eq!(queue.next_at(), Some(Micros(10)));
    }

    #[test]
    fn only_foreground_events_extend_run() {
        let mut queue = Queue::new();
        queue.schedule(Micros(5), 'a');
        queue.schedule(Micros(9), 'b');
        queue.schedule_background(Micros(20), 'r');
        assert_eq!(queue.last_foreground(), Micros(9));

        queue.cancel(Micros(9));
        assert_eq!(queue.last_foreground(), Micros(5));

        queue.pop();
        assert_eq!(queue.now(), Micros(5));
        assert!(queue.last_foreground() <= queue.now());
    }
}
