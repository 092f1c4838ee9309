//! The moments of a run that its timeline marks.

use crate::action_text::describe_action;
use crate::prose::{as_sentence, capitalize};
use crate::protocol::faults;
use crate::{Action, ActionTarget, DynHistory, Importance, Micros, Run};

/// How long after its requested time an action can run, because no two events share a timestamp.
const ACTION_SLACK: Micros = Micros(50);
/// The most milestones that can be told apart on a timeline. A run with more has none marked.
const MAX_MILESTONES: usize = 16;

/// Why a moment is marked.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum MarkKind {
    /// A fault or an action, by the reader or the scenario.
    Intervention,
    /// The first violation of an invariant.
    Violation,
    /// A decisive event.
    Milestone,
}

/// A moment that stands out.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Mark {
    /// Its time.
    pub at: Micros,
    /// Why it is marked.
    pub kind: MarkKind,
    /// A few words for the timeline, if it has a short name.
    pub label: Option<String>,
    /// What happened.
    pub sentence: String,
}

/// Returns a run's marks in time order.
pub fn marks(run: &Run, history: &dyn DynHistory) -> Vec<Mark> {
    let events = |wanted: &'static [Importance]| {
        (0..history.event_count()).filter(move |index| wanted.contains(&history.importance(*index)))
    };
    let event_mark = |index, kind| {
        let sentence = as_sentence(&history.describe(index)?);
        // `as_sentence` leaves one letter alone, since it can be a variable.
        let sentence = if sentence.starts_with("a ") { capitalize(&sentence) } else { sentence };
        Some(Mark { at: history.event_time(index)?, kind, label: None, sentence })
    };

    let faults = events(&[Importance::Fault]);
    let mut marks =
        Vec::from_iter(faults.filter_map(|index| event_mark(index, MarkKind::Intervention)));
    for actions in run.actions.chunk_by(|first, second| second.at <= first.at.plus(ACTION_SLACK)) {
        if !actions.iter().all(|action| is_futile_fault(history, action)) {
            add_actions(&mut marks, run, history, actions);
        }
    }

    let milestones = Vec::from_iter(events(&[Importance::Milestone, Importance::Setback]));
    if milestones.len() <= MAX_MILESTONES {
        marks.extend(
            milestones.into_iter().filter_map(|index| event_mark(index, MarkKind::Milestone)),
        );
    }

    let verdicts = history.verdicts().iter().filter(|verdict| verdict.applies);
    for (at, violation) in verdicts.filter_map(|verdict| verdict.violation.as_ref()) {
        let label = Some("Violation".to_owned());
        let sentence = as_sentence(&violation.sentence);
        marks.push(Mark { at: *at, kind: MarkKind::Violation, label, sentence });
    }

    marks.sort_by_key(|mark| mark.at);
    marks
}

/// Returns whether the action is a fault that changes nothing, such as a restart of a running
/// node after another action was undone.
fn is_futile_fault(history: &dyn DynHistory, action: &Action) -> bool {
    let first = history.count_until(action.at.minus(Micros(1)));
    let mut events = first..history.count_until(action.at.plus(ACTION_SLACK));

    faults::is_fault(action.kind)
        && action.at > Micros::ZERO
        && events.all(|index| history.importance(index) != Importance::Fault)
        && history.can_apply(action.at.minus(Micros(1)), std::slice::from_ref(action)) == [false]
}

/// Marks actions that happen at about the same time, unless each has a fault's mark already.
fn add_actions(marks: &mut Vec<Mark>, run: &Run, history: &dyn DynHistory, actions: &[Action]) {
    let Some((first, last)) = actions.first().zip(actions.last()) else { return };
    let period = first.at..=last.at.plus(ACTION_SLACK);
    let mut faults = Vec::from_iter(marks.extract_if(.., |mark| period.contains(&mark.at)));
    let own_marks = actions.iter().map(|action| action_mark(run, history, action));

    // Nothing says which action caused which fault, so it's all of one list or all of the other.
    if faults.len() < actions.len() {
        return marks.extend(own_marks);
    }
    if faults.len() == actions.len() {
        for (fault, own) in faults.iter_mut().zip(own_marks) {
            fault.label = own.label;
        }
    }
    marks.append(&mut faults);
}

fn action_mark(run: &Run, history: &dyn DynHistory, action: &Action) -> Mark {
    let description = describe_action(run, action);
    let sentence = as_sentence(&name_message(&description, history, action));
    let label = match (action.on, run.lab.action(action.kind)) {
        (ActionTarget::Node(_), _) | (_, None) => description,
        (_, Some(kind)) => kind.label.to_owned(),
    };
    Mark { at: action.at, kind: MarkKind::Intervention, label: Some(label), sentence }
}

/// Adds a message's route and contents to its number in the description of an action on it.
fn name_message(description: &str, history: &dyn DynHistory, action: &Action) -> String {
    let ActionTarget::Message(target) = action.on else { return description.to_owned() };

    let in_flight = history.messages_at(action.at.minus(Micros(1)));
    match in_flight.iter().find(|(id, _)| *id == target) {
        Some((_, name)) => description.replacen(&format!(": m{target}"), &format!(" {name}"), 1),
        None => description.to_owned(),
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::link;
    use crate::protocol::sample::LAB;

    #[test]
    fn a_dropped_message_is_named() {
        let run = link::decode_strict(&LAB, "do=5ms:greet:n1,6ms:drop:m1,6ms:greet:n2").unwrap();
        let marks = marks(&run, (LAB.engine.history)(&run).as_ref());
        let drop = marks.iter().find(|mark| mark.sentence.starts_with("Drop")).unwrap();
        assert_eq!(drop.sentence, "Drop m1, node 1 to node 2: hello from n1.");
    }

    #[test]
    fn each_action_is_marked_once_even_after_its_fault_has_ended() {
        let run = link::decode_strict(&LAB, "do=5ms:crash:n2,7ms:greet:n1,9ms:restart:n2").unwrap();
        let mut marks = marks(&run, (LAB.engine.history)(&run).as_ref());
        marks.retain(|mark| mark.kind == MarkKind::Intervention);

        let times = Vec::from_iter(marks.iter().map(|mark| mark.at));
        assert_eq!(times, [5, 7, 9].map(Micros::from_millis));
        assert!(marks[0].label.as_ref().unwrap().starts_with("Crash"));
    }

    #[test]
    fn a_fault_without_an_effect_is_not_listed() {
        let run = link::decode_strict(&LAB, "do=5ms:restart:n2,7ms:partition:n1").unwrap();
        let mut marks = marks(&run, (LAB.engine.history)(&run).as_ref());
        marks.retain(|mark| mark.kind == MarkKind::Intervention);

        assert_eq!(marks.len(), 1);
        assert!(marks[0].sentence.starts_with(char::is_uppercase));
    }

    #[test]
    fn simultaneous_faults_without_an_effect_are_not_listed() {
        let run = link::decode_strict(&LAB, "do=5ms:drop:m8,5ms:drop:m9").unwrap();
        let marks = marks(&run, (LAB.engine.history)(&run).as_ref());
        assert!(marks.iter().all(|mark| mark.kind != MarkKind::Intervention), "{marks:?}");
    }

    #[test]
    fn an_action_does_not_take_the_fault_of_the_next() {
        let run = link::decode_strict(&LAB, "do=5000us:greet:n1,5001us:crash:n2").unwrap();
        let marks = marks(&run, (LAB.engine.history)(&run).as_ref());
        let crashes = marks.iter().filter(|mark| mark.sentence.to_lowercase().contains("crash"));
        assert_eq!(crashes.count(), 1);
    }
}
