//! Reads what the scene is about at one moment: the event in focus, and the messages.

use std::cmp::Ordering;
use std::collections::BTreeSet;
use std::ops::Range;

use hb_theory::causality::Relation;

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
    Concurrent { selected: usize, other: usize },
}

impl Focus {
    /// Follows the latest event until the one that the reader selected has happened.
    pub(super) fn of(world: &LogicalClocks, shown: Range<usize>) -> Self {
        let events = world.events();
        let Some(selected) = world.chosen_event() else {
            return events.len().checked_sub(1).map_or(Self::Start, Self::Latest);
        };

        let relation_of = |index: usize| Some(relation(events.get(index)?, &events[selected]));
        match shown.rev().find(|other| relation_of(*other) == Some(Relation::Concurrent)) {
            Some(other) => Self::Concurrent { selected, other },
            None => Self::Ordered(selected),
        }
    }

    /// Returns the event that the reader selected, if it has happened.
    pub(super) const fn selected(self) -> Option<usize> {
        match self {
            Self::Ordered(selected) | Self::Concurrent { selected, .. } => Some(selected),
            Self::Start | Self::Latest(_) => None,
        }
    }

    /// Returns the event that `event` is being compared with, if any.
    pub(super) const fn counterpart(self, event: usize) -> Option<usize> {
        match self {
            Self::Concurrent { selected, other } if event == selected => Some(other),
            Self::Concurrent { selected, other } if event == other => Some(selected),
            _ => None,
        }
    }
}

/// Returns the causal relation of `event` to `other`, which vector timestamps capture exactly.
pub(super) fn relation(event: &ProcessEvent, other: &ProcessEvent) -> Relation {
    match event.stamps.vector.partial_cmp(&other.stamps.vector) {
        Some(Ordering::Less) => Relation::Before,
        Some(Ordering::Greater) => Relation::After,
        Some(Ordering::Equal) => Relation::Same,
        None => Relation::Concurrent,
    }
}

/// A step of a causal path: a message, or one process going from an event to its next.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(super) struct Hop {
    /// The index of the earlier event.
    pub from: usize,
    /// The index of the later event.
    pub to: usize,
}

impl Hop {
    /// Returns whether both of its events have happened, on a path into or out of `selected`.
    pub(super) fn is_on_path_through(self, selected: usize, events: &[ProcessEvent]) -> bool {
        let relation_of = |index| Some(relation(events.get(index)?, events.get(selected)?));
        matches!(
            (relation_of(self.from), relation_of(self.to)),
            (_, Some(Relation::Before | Relation::Same))
                | (Some(Relation::Same | Relation::After), Some(_))
        )
    }
}

/// Returns the messages that have been received in `world`.
pub(super) fn messages(world: &LogicalClocks) -> BTreeSet<Hop> {
    let received_by = |(to, event): (usize, &ProcessEvent)| -> Vec<Hop> {
        let senders = event.receives.iter().filter_map(|message| world.sender(*message));
        senders.map(|from| Hop { from, to }).collect()
    };
    world.events().iter().enumerate().flat_map(received_by).collect()
}
