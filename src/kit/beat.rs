//! The reader's moment for all that does not move.
//!
//! A frame in which nothing on the page changes costs the browser next to nothing; one in which a single
//! word changes costs it a layout and a look at the whole page. So while a run plays, only what moves is
//! moved with every frame. Words, numbers and all that changes with events follow together, a few frames
//! later: nobody reads faster.

use leptos::prelude::*;

use super::shared::Shared;
use super::tape::Tape;
use crate::sim::Micros;

/// So many milliseconds of the reader's time pass from one beat to the next: six frames.
const BEAT: f64 = 95.0;

/// A moment that follows the cursor by beats while the run plays.
#[derive(Clone, Copy, Debug)]
pub(super) struct Beat {
    cursor: RwSignal<Micros>,
    playing: RwSignal<bool>,
    /// Where the cursor was at the last beat. Set, and not worked out from the cursor: what follows a signal
    /// is asked with each change whether it has to do anything, and here that is half of the page.
    heard: RwSignal<Micros>,
    /// When that was, in the page's milliseconds.
    since: StoredValue<f64>,
    at: Memo<Micros>,
    happened: Memo<usize>,
}

impl Beat {
    /// Follows the cursor in a run.
    pub(super) fn of(
        cursor: RwSignal<Micros>,
        playing: RwSignal<bool>,
        tape: Memo<Shared<Tape>>,
    ) -> Self {
        let heard = RwSignal::new(cursor.get_untracked());
        Self::with(cursor, playing, heard, StoredValue::new(0.0), tape)
    }

    /// Follows the same cursor in another run.
    pub(super) fn beside(self, tape: Memo<Shared<Tape>>) -> Self {
        Self::with(self.cursor, self.playing, self.heard, self.since, tape)
    }

    fn with(
        cursor: RwSignal<Micros>,
        playing: RwSignal<bool>,
        heard: RwSignal<Micros>,
        since: StoredValue<f64>,
        tape: Memo<Shared<Tape>>,
    ) -> Self {
        let at = Memo::new(move |_| {
            let at = if playing.get() { heard } else { cursor };
            at.get().min(tape.with(|tape| tape.end))
        });
        let happened = Memo::new(move |_| tape.with(|tape| tape.count_until(at.get())));
        Self {
            cursor,
            playing,
            heard,
            since,
            at,
            happened,
        }
    }

    /// Hears that the cursor has moved. `now` is in the page's milliseconds, while the run plays.
    pub(super) fn hear(self, at: Micros, now: Option<f64>) {
        let is_between = now.is_some_and(|now| now - self.since.get_value() < BEAT);
        // Backwards goes only who was sent there.
        if !is_between || at < self.heard.get_untracked() {
            self.since.set_value(now.unwrap_or_default());
            self.heard.set(at);
        }
    }

    /// The moment.
    pub(super) fn at(self) -> Micros {
        self.at.get()
    }

    /// The moment, for who wants to be done anew only when an event has come or gone.
    pub(super) fn at_events(self) -> Micros {
        // Read, and not only tracked: a memo that nobody has read follows nothing.
        let _ = self.happened.get();
        self.at.get_untracked()
    }

    /// How many events have happened by then.
    pub(super) fn count(self) -> usize {
        self.happened.get()
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::kit::deck::Player;
    use crate::labs::clock_skew::ClockSkew;

    #[test]
    fn while_a_run_plays_words_follow_by_beats_and_when_it_stops_at_once() {
        Owner::new().with(|| {
            let deck = Player::<ClockSkew>::open("at=0ms").deck;
            let cursor = RwSignal::new(Micros::ZERO);
            let beat = Beat::of(cursor, deck.playing, deck.tape);
            deck.playing.set(true);
            let mut seen = Vec::new();
            for (at, now) in [(10, 1_000.0), (20, 1_016.0), (30, 1_100.0), (5, 1_101.0)] {
                cursor.set(Micros(at));
                beat.hear(Micros(at), Some(now));
                seen.push(beat.at().0);
            }
            assert_eq!(seen, [10, 10, 30, 5]);
            cursor.set(Micros(40));
            beat.hear(Micros(40), Some(1_110.0));
            assert_eq!(beat.at(), Micros(5));
            deck.playing.set(false);
            assert_eq!(beat.at(), Micros(40));
        });
    }
}
