//! A shelf with so many places, and the policies by which a book has to go when another one comes.

use std::cmp::Reverse;

use hb_sim::choices;
use serde::Serialize;

choices! {
    /// Who has to go.
    #[derive(Serialize)]
    pub enum Policy {
        /// Evicts the least recently used key.
        Lru = ("lru", "LRU"),
        /// Evicts the key with the fewest requests since it was inserted.
        Lfu = ("lfu", "LFU"),
        /// Evicts the oldest key.
        Fifo = ("fifo", "FIFO"),
        /// A hit marks a key as visited. A hand moves from oldest to newest, clearing marks, and
        /// evicts the first unmarked key.
        Sieve = ("sieve", "SIEVE"),
        /// Like SIEVE, but the hand cycles through fixed slots, so new keys are mixed in with old
        /// ones.
        Clock = ("clock", "CLOCK"),
        /// Evicts the key whose next request is furthest away. This requires knowing the future, so
        /// it’s an upper bound on the hit ratio.
        Belady = ("belady", "Belady (optimal)"),
    }
}

impl Policy {
    /// Its name on the page.
    pub const fn name(self) -> &'static str {
        match self {
            Self::Lru => "LRU",
            Self::Lfu => "LFU",
            Self::Fifo => "FIFO",
            Self::Sieve => "SIEVE",
            Self::Clock => "CLOCK",
            Self::Belady => "Belady",
        }
    }
}

/// A book on the shelf. Requests are numbered from 1.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
pub struct Book {
    /// Which one.
    pub key: u32,
    /// The request that brought it.
    pub since: u32,
    /// The last request for it.
    pub used: u32,
    /// How many requests there were for it since it came, the first included.
    pub uses: u32,
    /// Whether it was asked for again after the hand of SIEVE or CLOCK has passed.
    pub marked: bool,
}

/// What became of a request.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
pub enum Turn {
    /// The book was there.
    Hit,
    /// It was not, and there was a free place for it.
    Placed,
    /// It was not, and this one had to go.
    Replaced(Book),
}

/// The books in their places. Who comes takes the place of who goes.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Shelf {
    policy: Policy,
    room: usize,
    books: Vec<Book>,
    /// Where the hand of SIEVE and CLOCK goes on: from this rank, see [`Self::by_hand`].
    hand: u32,
    asked: u32,
    hits: u32,
}

impl Shelf {
    /// An empty shelf with so many places, at least one.
    pub fn new(policy: Policy, room: usize) -> Self {
        Self {
            policy,
            room: room.max(1),
            books: Vec::new(),
            hand: 0,
            asked: 0,
            hits: 0,
        }
    }

    /// Who has to go.
    pub fn policy(&self) -> Policy {
        self.policy
    }

    /// How many places there are.
    pub fn room(&self) -> usize {
        self.room
    }

    /// The books, place by place.
    pub fn books(&self) -> &[Book] {
        &self.books
    }

    /// How many requests there were.
    pub fn asked(&self) -> u32 {
        self.asked
    }

    /// How many of them found their book.
    pub fn hits(&self) -> u32 {
        self.hits
    }

    /// Somebody asks for a book. `ahead` is what will be asked for after it; only Belady's rule looks.
    pub fn ask(&mut self, key: u32, ahead: &[u32]) -> Turn {
        self.asked += 1;
        let now = self.asked;
        if let Some(book) = self.books.iter_mut().find(|book| book.key == key) {
            book.used = now;
            book.uses += 1;
            book.marked = true;
            self.hits += 1;
            return Turn::Hit;
        }
        let new = Book {
            key,
            since: now,
            used: now,
            uses: 1,
            marked: false,
        };
        let goes = self.chosen(ahead);
        match goes.and_then(|place| self.books.get_mut(place)) {
            Some(book) => Turn::Replaced(std::mem::replace(book, new)),
            None => {
                self.books.push(new);
                Turn::Placed
            }
        }
    }

    /// The place of the book that would have to go now; nothing while there is a free one.
    pub fn next_out(&self, ahead: &[u32]) -> Option<usize> {
        self.clone().chosen(ahead)
    }

    fn chosen(&mut self, ahead: &[u32]) -> Option<usize> {
        if self.books.len() < self.room {
            return None;
        }
        match self.policy {
            Policy::Lru => self.least(|book| book.used),
            Policy::Lfu => self.least(|book| (book.uses, book.used)),
            Policy::Fifo => self.least(|book| book.since),
            Policy::Sieve | Policy::Clock => self.by_hand(),
            Policy::Belady => self.least(|book| {
                let next = ahead.iter().position(|key| *key == book.key);
                (Reverse(next.unwrap_or(usize::MAX)), book.used)
            }),
        }
    }

    fn least<K: Ord>(&self, rank: impl Fn(&Book) -> K) -> Option<usize> {
        let books = self.books.iter().enumerate();
        let least = books.min_by_key(|(_, book)| rank(book));
        least.map(|(place, _)| place)
    }

    /// The first book without a mark, from the hand on; marks on the way are wiped. SIEVE ranks books by
    /// their coming, CLOCK by their places.
    fn by_hand(&mut self) -> Option<usize> {
        let is_sieve = self.policy == Policy::Sieve;
        let books = (0_u32..).zip(self.books.iter().enumerate());
        let ranks = books.map(|(rank, (place, book))| {
            let rank = if is_sieve { book.since } else { rank };
            (rank, place)
        });
        let mut order: Vec<(u32, usize)> = ranks.collect();
        order.sort_unstable();
        let passed = order.partition_point(|(rank, _)| *rank < self.hand);
        order.rotate_left(passed);
        // Where all have a mark, the hand comes round to the first, which has lost its own by then.
        let mut found = order.first().copied();
        for one in &order {
            let book = self.books.get_mut(one.1);
            if book.is_some_and(|book| !std::mem::take(&mut book.marked)) {
                found = Some(*one);
                break;
            }
        }
        let (rank, place) = found?;
        let after = order.iter().map(|(other, _)| *other);
        self.hand = after.filter(|other| *other > rank).min().unwrap_or(0);
        Some(place)
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    /// The misses of a policy, one letter a request.
    fn misses(policy: Policy, room: usize, requests: &str) -> u32 {
        let keys: Vec<u32> = requests.bytes().map(u32::from).collect();
        let mut shelf = Shelf::new(policy, room);
        for (place, key) in keys.iter().enumerate() {
            shelf.ask(*key, &keys[place + 1..]);
        }
        shelf.asked() - shelf.hits()
    }

    #[test]
    fn the_exercise_of_the_chapter_comes_out_as_by_hand() {
        let misses = |policy| misses(policy, 3, "ABACDABDEDCE");
        let found = [Policy::Lru, Policy::Lfu, Policy::Belady].map(misses);
        assert_eq!(found, [7, 8, 6]);
    }

    #[test]
    fn a_mark_saves_a_book_once_and_clock_then_takes_it_for_a_new_one() {
        // A is marked. D: the hand wipes A's mark and takes B. E: it goes on to C, and F comes.
        let left = |policy| {
            let mut shelf = Shelf::new(policy, 3);
            for key in "ABCADEF".bytes() {
                shelf.ask(u32::from(key), &[]);
            }
            let books = shelf.books().iter();
            let keys = books.filter_map(|book| char::from_u32(book.key));
            keys.collect::<String>()
        };
        // After C, SIEVE goes on to D, the next to have come; CLOCK comes round to A's place.
        assert_eq!(left(Policy::Sieve), "AFE");
        assert_eq!(left(Policy::Clock), "FDE");
    }
}
