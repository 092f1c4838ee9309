//! The actions currently available for the selected node, message, or link.

use leptos::prelude::*;

use crate::player::playback::Playback;
use hb_sim::protocol::faults;
use hb_sim::{Action, ActionKind, ActionTarget, Lab, Micros, TargetKind};

/// The most common faults for a node.
const NODE_FAULTS: &[&str] = &["crash", "restart", "pause", "resume", "slow", "restore"];
/// The most common faults for an in-flight message.
const MESSAGE_FAULTS: &[&str] = &["deliver", "drop"];
/// The most common faults for a link.
const LINK_FAULTS: &[&str] = &["cut", "mend"];

/// An action offered for the current selection.
#[derive(Clone, Copy, Debug)]
pub struct ContextAction {
    /// The kind of action.
    pub kind: &'static ActionKind,
    /// The target: the selection, or the node that acts on its behalf.
    pub target: ActionTarget,
    /// The button label.
    pub label: &'static str,
    /// Whether the action would have an effect. If not, its button only holds its position in the
    /// row.
    pub is_enabled: bool,
}

impl PartialEq for ContextAction {
    fn eq(&self, other: &Self) -> bool {
        (self.kind.id, self.target, self.label, self.is_enabled)
            == (other.kind.id, other.target, other.label, other.is_enabled)
    }
}

impl ContextAction {
    /// Creates an enabled entry with the action's default label.
    pub const fn new(kind: &'static ActionKind, target: ActionTarget) -> Self {
        Self { kind, target, label: kind.label, is_enabled: true }
    }

    /// Returns the action to apply, with its time set to zero.
    pub const fn action(&self) -> Action {
        Action { at: Micros::ZERO, kind: self.kind.id, on: self.target, amount: 0 }
    }
}

/// Returns the actions available for `target` in a cluster of `nodes` nodes.
///
/// `can_apply` reports which actions would have an effect. `side`, if given, is isolated or
/// rejoined in place of a single node.
pub fn context_actions(
    lab: &'static Lab,
    target: ActionTarget,
    side: Option<ActionTarget>,
    nodes: u16,
    can_apply: impl Fn(&[Action]) -> Vec<bool>,
) -> Vec<ContextAction> {
    let applicable_faults = |ids: &[&str]| {
        let kinds = ids.iter().filter_map(|id| lab.action(id));
        let candidates = kinds.map(|kind| ContextAction::new(kind, target));
        applicable(candidates.collect(), &can_apply)
    };

    match target {
        ActionTarget::World | ActionTarget::Nodes(_) => Vec::new(),
        ActionTarget::Message(_) => applicable_faults(MESSAGE_FAULTS),
        ActionTarget::Link(..) => applicable_faults(LINK_FAULTS),
        ActionTarget::Node(node) => {
            let mut actions = applicable_faults(NODE_FAULTS);
            if actions.is_empty() {
                return actions;
            }

            actions.extend(applicable(partition_actions(lab, node, side), &can_apply));
            for kind in lab_node_actions(lab).filter(|kind| kind.amount.is_none()) {
                actions.extend(with_capable_actor(kind, target, nodes, &can_apply));
            }
            actions
        }
    }
}

/// Returns the candidates that would have an effect.
fn applicable(
    candidates: Vec<ContextAction>,
    can_apply: &impl Fn(&[Action]) -> Vec<bool>,
) -> Vec<ContextAction> {
    let actions: Vec<Action> = candidates.iter().map(ContextAction::action).collect();
    let checked = candidates.into_iter().zip(can_apply(&actions));
    checked.filter_map(|(entry, applies)| applies.then_some(entry)).collect()
}

/// Returns the action on `selected` if it would have an effect there. An action that needs a client
/// falls back to the first node that can perform it.
fn with_capable_actor(
    kind: &'static ActionKind,
    selected: ActionTarget,
    nodes: u16,
    can_apply: &impl Fn(&[Action]) -> Vec<bool>,
) -> Option<ContextAction> {
    let mut actors = vec![selected];
    if kind.by_client && !kind.auto_routed {
        actors.extend((1..=nodes).map(ActionTarget::Node));
    }

    let candidates = actors.into_iter().map(|actor| ContextAction::new(kind, actor));
    applicable(candidates.collect(), can_apply).first().copied()
}

/// Returns `current`, keeping lab-specific actions from `previous` in position as disabled entries.
/// Otherwise the button just pressed would disappear and the next one would slide under the
/// pointer.
pub fn merge_stable(
    lab: &'static Lab,
    previous: &[ContextAction],
    current: Vec<ContextAction>,
) -> Vec<ContextAction> {
    let find =
        |entries: &[ContextAction], id| entries.iter().find(|entry| entry.kind.id == id).copied();
    let is_lab_action =
        |entry: &ContextAction| lab_node_actions(lab).any(|kind| kind.id == entry.kind.id);

    let retained = lab_node_actions(lab).filter_map(|kind| {
        let disabled =
            find(previous, kind.id).map(|entry| ContextAction { is_enabled: false, ..entry });
        find(&current, kind.id).or(disabled)
    });
    let faults = current.iter().copied().filter(|entry| !is_lab_action(entry));
    faults.chain(retained).collect()
}

/// Returns the actions that isolate `node` and reconnect it.
fn partition_actions(
    lab: &'static Lab,
    node: u16,
    side: Option<ActionTarget>,
) -> Vec<ContextAction> {
    let alone = node.checked_sub(1).and_then(|index| 1_u64.checked_shl(u32::from(index)));
    let side = side.or(alone.map(ActionTarget::Nodes));

    let for_node = |(id, label)| {
        let (kind, side) = lab.action(id).zip(side)?;
        Some(ContextAction { label, ..ContextAction::new(kind, side) })
    };
    let both = [("partition", "Isolate"), ("rejoin", "Rejoin")];
    both.into_iter().filter_map(for_node).collect()
}

/// Returns the lab-specific actions that target a node, excluding faults.
fn lab_node_actions(lab: &'static Lab) -> impl Iterator<Item = &'static ActionKind> {
    let all = lab.actions.iter();
    all.filter(|kind| kind.target == TargetKind::Node && !faults::is_fault(kind.id))
}

impl Playback {
    /// Returns the actions available for the selection at time `at`. See [`context_actions`].
    #[must_use]
    pub fn context_actions(&self, at: Micros, side: Option<ActionTarget>) -> Vec<ContextAction> {
        let can_apply =
            |actions: &[Action]| self.history_handle.with(|history| history.can_apply(at, actions));
        let mut entries =
            context_actions(self.lab, self.selection.get(), side, self.node_count(), can_apply);

        let config = self.spec().config;
        for entry in &mut entries {
            entry.label = (self.lab.action_label)(&config, &entry.action()).unwrap_or(entry.label);
        }
        entries
    }

    /// Returns the nodes on which the action would currently have an effect.
    #[must_use]
    pub fn capable_nodes(&self, kind: &'static ActionKind, amount: i64) -> Vec<u16> {
        let action =
            |node| Action { amount, ..ContextAction::new(kind, ActionTarget::Node(node)).action() };
        let actions: Vec<Action> = (1..=self.node_count()).map(action).collect();

        let checked = self.history_handle.with(|history| history.can_apply(self.at(), &actions));
        let capable = (1..).zip(checked).filter(|(_, applies)| *applies);
        capable.map(|(node, _)| node).collect()
    }

    /// Returns the node that should perform a lab-specific action, normally `selected`.
    ///
    /// If a server is asked to perform a client-only action or vice versa, the first capable node
    /// is used instead. If only one node is capable, that node is used.
    #[must_use]
    pub fn resolve_actor(
        &self,
        kind: &'static ActionKind,
        selected: ActionTarget,
        amount: i64,
    ) -> ActionTarget {
        let at = self.at();
        let can_apply =
            |actions: &[Action]| self.history_handle.with(|history| history.can_apply(at, actions));

        resolve_actor(self.lab, kind, selected, self.node_count(), |kind, actors| {
            let action = |actor: &ActionTarget| Action {
                amount,
                ..ContextAction::new(kind, *actor).action()
            };
            let actions: Vec<Action> = actors.iter().map(action).collect();
            can_apply(&actions)
        })
    }
}

/// Returns the node that should perform `kind` when the user selected `selected`, which may be
/// unable to.
pub fn resolve_actor(
    lab: &'static Lab,
    kind: &'static ActionKind,
    selected: ActionTarget,
    nodes: u16,
    can_apply: impl Fn(&'static ActionKind, &[ActionTarget]) -> Vec<bool>,
) -> ActionTarget {
    let can_perform = |kind: &'static ActionKind| can_apply(kind, &[selected]).contains(&true);
    let is_client = || lab_node_actions(lab).any(|kind| kind.by_client && can_perform(kind));
    let is_lab_action = kind.target == TargetKind::Node && !faults::is_fault(kind.id);
    if !is_lab_action || kind.auto_routed || can_perform(kind) {
        return selected;
    }

    let all: Vec<ActionTarget> = (1..=nodes).map(ActionTarget::Node).collect();
    let checked = all.iter().zip(can_apply(kind, &all));
    let capable: Vec<ActionTarget> =
        checked.filter_map(|(target, applies)| applies.then_some(*target)).collect();
    match capable[..] {
        [only] => only,
        [first, ..] if kind.by_client || is_client() => first,
        _ => selected,
    }
}
