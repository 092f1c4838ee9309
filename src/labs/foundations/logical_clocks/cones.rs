//! The causal past and future of an event, and the events concurrent with it.

use super::analysis::computation;
use super::event::event_name;
use super::world::LogicalClocks;
use hb_theory::causality::{EventId, Relation};

/// The maximum number of concurrent events to list by name. Above this, only the count is given.
const MAX_NAMED: usize = 4;

/// The causal relation of every event to the selected one.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Cones {
    /// The 0-based index of the selected event, in time order.
    event: usize,
    /// The relation of each event so far to the selected one, by event index.
    relations: Vec<Relation>,
}

impl Cones {
    /// Computes the cones of the run's selected event, or `None` if there are no events yet.
    pub fn for_selected(world: &LogicalClocks) -> Option<Self> {
        let selected = world.selected_event()?;
        let computation = computation(world)?;
        let relation = |id| computation.relation(id, EventId(selected));
        Some(Self { event: selected, relations: computation.ids().filter_map(relation).collect() })
    }

    /// Returns the events that have `relation` to the selected event.
    fn events_with(&self, relation: Relation) -> Vec<usize> {
        let relations = self.relations.iter().enumerate();
        relations.filter_map(|(event, actual)| (*actual == relation).then_some(event)).collect()
    }

    /// Summarizes the cones in one sentence, such as `2 events happened before d and 1 after it; b
    /// and e are concurrent with it.`
    pub fn describe(&self) -> String {
        let name = event_name(self.event);
        let past = self.events_with(Relation::Before).len();
        let future = self.events_with(Relation::After).len();

        let before = match past {
            0 => "Nothing".to_owned(),
            past => format_count(past),
        };
        let after = match (past, future) {
            (_, 0) => "nothing".to_owned(),
            (0, future) => format_count(future),
            (_, future) => future.to_string(),
        };
        let concurrent = concurrent_clause(&self.events_with(Relation::Concurrent));

        format!(
            "{before} happened before {name} and {after} after it; {concurrent} concurrent with it."
        )
    }
}

fn format_count(count: usize) -> String {
    match count {
        1 => "1 event".to_owned(),
        count => format!("{count} events"),
    }
}

/// Formats the concurrent events with a matching verb, such as `b and e are`.
fn concurrent_clause(events: &[usize]) -> String {
    let names: Vec<String> = events.iter().copied().map(event_name).collect();
    match names.as_slice() {
        [] => "nothing is".to_owned(),
        [only] => format!("{only} is"),
        [first @ .., last] if names.len() <= MAX_NAMED => {
            format!("{} and {last} are", first.join(", "))
        }
        names => format!("{} others are", names.len()),
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use hb_sim::Micros;

    hb_test_support::lab_helpers!(LogicalClocks);

    #[test]
    fn later_event_without_path_is_concurrent() {
        let cones = Cones::for_selected(simulate("scenario=past-and-future").last()).unwrap();

        assert_eq!(cones.event, 4);
        assert_eq!(cones.events_with(Relation::Before), [0, 2]);
        assert_eq!(cones.events_with(Relation::After), [6, 7, 8, 9]);
        assert_eq!(cones.events_with(Relation::Concurrent), [1, 3, 5]);
    }

    #[test]
    fn falls_back_to_latest_event() {
        let history = simulate("scenario=three-processes");
        let check = |millis, expected| {
            let world = history.world_at(Micros::from_millis(millis));
            assert_eq!(Cones::for_selected(&world).map(|cones| cones.event), expected);
        };

        check(5, None);
        check(12, Some(0));
        check(40, Some(2));
        check(60, Some(3));
        check(200, Some(3));
    }
}
