//! Random numbers that many runs have in common.
//!
//! While a slider is pulled the settings change and the seed does not, so each run begins by drawing what the one
//! before has drawn: with 100,000 requests that is half of its time. [`Draws`] keeps the numbers of the last seed.
//! They are those of [`Random::stream`], whatever was asked for before.

use std::mem;
use std::sync::Mutex;

use super::random::Random;

/// One purpose's stream of any seed, as a `static`.
#[derive(Debug)]
pub struct Draws<T> {
    purpose: u64,
    draw: fn(&mut Random) -> T,
    last: Mutex<Option<Drawn<T>>>,
}

/// The stream of one seed, read from its beginning.
#[derive(Debug)]
pub struct Stream<'a, T> {
    of: &'a Draws<T>,
    drawn: Drawn<T>,
    read: usize,
}

/// The first numbers of a seed, and the generator that goes on behind them.
#[derive(Debug)]
struct Drawn<T> {
    seed: u64,
    numbers: Vec<T>,
    random: Random,
}

impl<T> Draws<T> {
    /// What `draw` makes of the stream of that purpose, again and again.
    pub const fn new(purpose: u64, draw: fn(&mut Random) -> T) -> Self {
        Self {
            purpose,
            draw,
            last: Mutex::new(None),
        }
    }

    /// Those of a seed.
    pub fn of(&self, seed: u64) -> Stream<'_, T> {
        let last = self.last.try_lock().ok().and_then(|mut last| last.take());
        let same = last.filter(|last| last.seed == seed);
        Stream {
            of: self,
            drawn: same.unwrap_or_else(|| Drawn {
                seed,
                numbers: Vec::new(),
                random: Random::stream(seed, self.purpose),
            }),
            read: 0,
        }
    }
}

impl<T: Copy> Stream<'_, T> {
    /// The next one.
    pub fn draw(&mut self) -> T {
        self.read += 1;
        if let Some(number) = self.drawn.numbers.get(self.read - 1) {
            return *number;
        }
        let number = (self.of.draw)(&mut self.drawn.random);
        self.drawn.numbers.push(number);
        number
    }
}

impl<T> Drop for Stream<'_, T> {
    fn drop(&mut self) {
        if let Ok(mut last) = self.of.last.try_lock() {
            *last = Some(Drawn {
                seed: self.drawn.seed,
                numbers: mem::take(&mut self.drawn.numbers),
                random: self.drawn.random.clone(),
            });
        }
    }
}

#[cfg(test)]
mod tests {
    use std::sync::atomic::{AtomicUsize, Ordering};

    use super::*;

    #[test]
    fn the_numbers_are_those_of_the_seed_whatever_was_read_before() {
        let draws = Draws::new(3, Random::next_u64);
        for (seed, count) in [(1, 5), (1, 2), (1, 9), (2, 4), (1, 12)] {
            let (mut one, mut beside) = (draws.of(seed), draws.of(seed));
            let mut random = Random::stream(seed, 3);
            for _ in 0..count {
                assert_eq!([one.draw(), beside.draw()], [random.next_u64(); 2]);
            }
        }
    }

    #[test]
    fn what_the_last_seed_has_drawn_is_not_drawn_again() {
        static DRAWN: AtomicUsize = AtomicUsize::new(0);
        let draws = Draws::new(1, |_| DRAWN.fetch_add(1, Ordering::Relaxed));
        for seed in [7, 7, 8] {
            draws.of(seed).draw();
        }
        assert_eq!(DRAWN.load(Ordering::Relaxed), 2);
    }
}
