//! The world state at the cursor, recomputed only when the cursor crosses an event.

use leptos::prelude::*;

use hb_components::player::playback::Player;
use hb_components::reactive::shared::Shared;
use hb_sim::{History, Micros, World};

/// A world state and the time interval in which it is valid.
#[derive(Debug)]
pub struct WorldSnapshot<W: World> {
    /// The world state.
    pub world: W,
    /// The time of the previous event.
    pub from: Micros,
    /// The time of the next event, if there is one.
    until: Option<Micros>,
    history: Shared<History<W>>,
}

impl<W: World> WorldSnapshot<W> {
    fn at(history: Shared<History<W>>, at: Micros) -> Self {
        let world = history.world_at(at);
        let next_scheduled = world.queue().next_at();
        let next = history.next_after(at);
        Self {
            // Steps that produced no event count too, because they may change the in-flight
            // messages.
            from: world.queue().now().min(at),
            until: next_scheduled.into_iter().chain(next).min(),
            world,
            history,
        }
    }

    fn is_valid_at(&self, history: &Shared<History<W>>, at: Micros) -> bool {
        self.history == *history && self.from <= at && self.until.is_none_or(|until| at < until)
    }
}

/// Returns a memo of the world at the cursor. Views derived from it re-render only on events.
#[must_use]
pub fn current_snapshot<W: World>(player: Player<W>) -> Memo<Shared<WorldSnapshot<W>>> {
    Memo::new(move |previous: Option<&Shared<WorldSnapshot<W>>>| {
        let history = player.history.get();
        let at = player.playback.at();
        match previous {
            Some(previous) if previous.is_valid_at(&history, at) => previous.clone(),
            _ => Shared::new(WorldSnapshot::at(history, at)),
        }
    })
}
