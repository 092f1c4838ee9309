//! Undo records for the user's changes to a run.

use hb_sim::{Action, Run};

/// A change that can be undone.
#[derive(Clone, Debug)]
pub(crate) enum UndoEntry {
    /// An action was added.
    ActionAdded(Action),
    /// The run was edited.
    Edited(Box<Change>),
    /// The named parameter or the seed was set.
    ParameterSet(String, Box<Change>),
}

/// A run before and after a change.
#[derive(Clone, Debug)]
pub(crate) struct Change {
    pub before: Run,
    pub after: Run,
}

impl UndoEntry {
    /// Returns whether this entry added `action`.
    pub fn is_action(&self, action: &Action) -> bool {
        matches!(self, Self::ActionAdded(added) if added == action)
    }

    /// Returns whether the run still contains anything for this entry to undo.
    pub fn applies_to(&self, run: &Run) -> bool {
        match self {
            Self::ActionAdded(action) => run.actions.contains(action),
            Self::Edited(_) | Self::ParameterSet(..) => true,
        }
    }

    /// Returns whether this is an action or an edit, as opposed to a parameter change.
    pub fn is_action_or_edit(&self) -> bool {
        !matches!(self, Self::ParameterSet(..))
    }

    /// Returns the runs before and after, unless this only added an action.
    pub fn change(&self) -> Option<&Change> {
        match self {
            Self::ActionAdded(_) => None,
            Self::Edited(change) | Self::ParameterSet(_, change) => Some(change),
        }
    }

    /// Reverts the change.
    pub fn undo(&self, current: &mut Run) {
        match self {
            Self::ActionAdded(last) => {
                if let Some(index) = current.actions.iter().rposition(|action| action == last) {
                    current.actions.remove(index);
                }
            }
            Self::Edited(change) => undo_edit(current, &change.before, &change.after),
            Self::ParameterSet(_, change) => {
                undo_parameter_change(current, &change.before, &change.after);
            }
        }
    }
}

/// Records a parameter change.
///
/// Consecutive changes to one parameter, such as from a slider drag, merge into one entry. The
/// entry is dropped if the value returns to where it started.
pub(crate) fn record_parameter_change(
    stack: &mut Vec<UndoEntry>,
    parameter: &str,
    before: Run,
    after: &Run,
) {
    if before == *after {
        return;
    }

    match stack.last_mut() {
        Some(UndoEntry::ParameterSet(last, change)) if last == parameter => {
            change.after = after.clone();
        }
        _ => {
            let change = Change { before, after: after.clone() };
            stack.push(UndoEntry::ParameterSet(parameter.to_owned(), Box::new(change)));
        }
    }

    if let Some(UndoEntry::ParameterSet(_, change)) = stack.last()
        && change.before == change.after
    {
        stack.pop();
    }
}

/// Reverts a parameter change and restores the actions that were removed along with their nodes.
fn undo_parameter_change(current: &mut Run, before: &Run, after: &Run) {
    let mut run = revert_values(current, before, after);
    if run.seed == after.seed {
        run.seed = before.seed;
    }

    let removed = before.actions.iter().filter(|action| !after.actions.contains(action));
    for action in removed {
        // These actions fit within the limit before, so they fit now.
        let _has_room = run.add_action(*action);
    }

    *current = run;
}

/// Reverts an edit's input, actions, and parameters, keeping any parameters the user has set since.
fn undo_edit(current: &mut Run, before: &Run, after: &Run) {
    let mut run = revert_values(current, before, after);

    run.actions.clone_from(&before.actions);
    let nodes = (run.lab.nodes)(&run.config);
    run.actions.retain(|action| action.on.is_within(nodes));

    // If the lab now rejects the old input, keep the current one and undo the rest.
    *current = run.with_input(before.config.input()).unwrap_or(run);
}

/// Returns the run with each changed parameter reverted, unless it has been changed again since.
fn revert_values(current: &Run, before: &Run, after: &Run) -> Run {
    let mut run = current.clone();
    let values = before.config.iter().zip(after.config.iter());
    for ((parameter, old), (_, new)) in values {
        if old != new && run.config.get(parameter) == new {
            run = run.with(parameter, old);
        }
    }
    run
}

#[cfg(test)]
mod tests {
    use super::*;
    use hb_sim::protocol::sample;
    use hb_sim::{Lab, Parameter};

    hb_sim::parameters! {
        MACHINES: u16 = Parameter::count("machines", "Machines", (2, 5), 2);
        WRITES: u8 = Parameter::count("writes", "Writes", (0, 9), 0);
        DELAY: u32 = Parameter::count("delay", "Delay", (0, 9), 0);
    }

    static LAB: Lab =
        Lab { parameters: PARAMETERS, nodes: |config| config.get(MACHINES), ..sample::LAB };

    #[test]
    fn undoing_edit_keeps_later_parameter_changes() {
        let mut before = Run::new(&LAB);
        before.add_action(Action::on_node(150, "greet", 1));
        let mut after = before.with(WRITES, 9);
        after.actions.clear();
        let mut current = after.with(DELAY, 7);

        undo_edit(&mut current, &before, &after);

        assert_eq!(current, before.with(DELAY, 7));
    }

    #[test]
    fn slider_drag_is_one_undo_step() {
        let before = Run::new(&LAB);
        let mut stack = Vec::new();
        let mut current = before.clone();

        for machines in [4, 5, 3] {
            let after = current.with(MACHINES, machines);
            record_parameter_change(&mut stack, "machines", current, &after);
            current = after;
        }
        assert_eq!(stack.len(), 1);

        stack[0].undo(&mut current);
        assert_eq!(current, before);
    }

    #[test]
    fn drag_back_to_start_leaves_no_entry() {
        let before = Run::new(&LAB);
        let after = before.with(DELAY, 1);
        let mut stack = Vec::new();

        record_parameter_change(&mut stack, "delay", before.clone(), &after);
        assert_eq!(stack.len(), 1);

        record_parameter_change(&mut stack, "delay", after, &before);
        assert_eq!(stack.len(), 0);
    }

    #[test]
    fn undo_restores_actions_of_removed_nodes() {
        let mut before = Run::new(&LAB).with(MACHINES, 3);
        before.add_action(Action::on_node(150, "greet", 3));
        let mut current = before.with(MACHINES, 2);
        assert!(current.actions.len() < before.actions.len());

        let mut stack = Vec::new();
        record_parameter_change(&mut stack, "machines", before.clone(), &current);
        stack[0].undo(&mut current);
        assert_eq!(current, before);
    }

    #[test]
    fn undoing_edit_drops_actions_on_missing_nodes() {
        let mut before = Run::new(&LAB).with(MACHINES, 3);
        before.add_action(Action::on_node(150, "greet", 3));
        let mut current = before.with(MACHINES, 2);

        undo_edit(&mut current, &before, &before);

        assert_eq!(current.actions.len(), before.actions.len() - 1);
    }
}
