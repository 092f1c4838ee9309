//! Reads what the scene is about at one moment: the event in focus, and the messages.

use std::collections::BTreeSet;
use std::ops::Range;

use crate::logical_clocks::{LogicalClocks, ProcessEvent};

/// What the scene explains. Events are indices in time order.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Focus {
    /// Nothing has happened yet.
    Start,
    /// How the latest event got its timestamp.
    Latest(usize),
    /// The selected event, which a path connects to every other one shown.
    Ordered(usize),
    /// The selected event, and the latest one shown that is concurrent with it.
    Concurrent { earlier: usize, later: usize },
}

impl Focus {
    /// Follows the latest event until the one that the reader selected has happened.
    pub(super) fn of(world: &LogicalClocks, shown: Range<usize>) -> Self {
        let events = world.events();
        let Some(selected) = world.chosen_event() else {
            return events.len().checked_sub(1).map_or(Self::Start, Self::Latest);
        };

        let mut others = shown.rev().filter(|other| *other < events.len());
        match others.find(|other| are_concurrent(events, selected, *other)) {
            Some(other) => {
                Self::Concurrent { earlier: selected.min(other), later: selected.max(other) }
            }
            None => Self::Ordered(selected),
        }
    }

    /// Returns the event that `event` is being compared with, if any.
    pub(super) const fn counterpart(self, event: usize) -> Option<usize> {
        match self {
            Self::Concurrent { earlier, later } if event == earlier => Some(later),
            Self::Concurrent { earlier, later } if event == later => Some(earlier),
            _ => None,
        }
    }
}

/// Returns whether no path connects two events, which vector timestamps capture exactly.
pub(super) fn are_concurrent(events: &[ProcessEvent], first: usize, second: usize) -> bool {
    events[first].timestamps.vector.partial_cmp(&events[second].timestamps.vector).is_none()
}

/// The two ends of a message.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(super) struct Hop {
    /// The index of the send.
    pub from: usize,
    /// The index of the receive.
    pub to: usize,
}

/// Returns the messages that have been received in `world`.
pub(super) fn messages(world: &LogicalClocks) -> BTreeSet<Hop> {
    let received_by = |(to, event): (usize, &ProcessEvent)| -> Vec<Hop> {
        let senders = event.receives.iter().filter_map(|message| world.sender(*message));
        senders.map(|from| Hop { from, to }).collect()
    };
    world.events().iter().enumerate().flat_map(received_by).collect()
}
