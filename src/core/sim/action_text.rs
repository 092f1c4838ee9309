//! Human-readable descriptions of actions and their targets.

use crate::{Action, ActionKind, ActionTarget, Run, join_names};

/// Describes an action, such as `Skew clock: n2, +50 ms`.
pub fn describe_action(run: &Run, action: &Action) -> String {
    let kind = run.lab.action(action.kind);

    // If the protocol chooses the acting node, the target may have no part in the action.
    let is_rerouted = kind.is_some_and(|kind| kind.auto_routed && kind.recipients.is_none());

    let mut details = Vec::new();
    if action.on != ActionTarget::World && !is_rerouted {
        details.push(describe_target(run, action.on));
    }
    details.extend(kind.and_then(|kind| describe_amount(run, kind, action.amount)));

    let label = kind.map_or(action.kind, |kind| kind.label);
    if let Some(servers) = kind.and_then(|kind| kind.recipients) {
        let preposition = if action.on.node() < servers.first { "by" } else { servers.preposition };
        return format!("{label} {preposition} {}", details.join(", "));
    }
    if details.is_empty() { label.to_owned() } else { format!("{label}: {}", details.join(", ")) }
}

fn describe_amount(run: &Run, kind: &ActionKind, value: i64) -> Option<String> {
    let amount = kind.amount?;
    if let Some(digits) = kind.node_digits {
        return Some(describe_nodes(run, &digits.nodes(value, u16::MAX)));
    }

    let text = amount.display(value);
    if !kind.is_amount_optional {
        return Some(text);
    }
    (value != amount.default_value())
        .then(|| format!("{} {text}", amount.label.to_ascii_lowercase()))
}

fn describe_nodes(run: &Run, nodes: &[u16]) -> String {
    let names = nodes.iter().map(|node| (run.lab.node_name)(&run.config, *node));
    join_names(&names.collect::<Vec<_>>())
}

/// Describes an action target, such as `n2`, `n1 to n3`, `n1, n2`, `m7`, or `the whole system`.
pub fn describe_target(run: &Run, on: ActionTarget) -> String {
    let name = |node| (run.lab.node_name)(&run.config, node);
    match on {
        ActionTarget::World => "the whole system".to_owned(),
        ActionTarget::Node(node) => name(node),
        ActionTarget::Link(from, to) => format!("{} to {}", name(from), name(to)),
        ActionTarget::Nodes(mask) => {
            // Bit 0 of the 64-bit mask stands for node 1.
            let nodes = (1..=64_u16).filter(|node| (mask >> (node - 1)) & 1 == 1);
            nodes.map(name).collect::<Vec<_>>().join(", ")
        }
        ActionTarget::Message(message) => format!("m{message}"),
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::protocol::sample::LAB;

    #[test]
    fn an_optional_amount_is_omitted_or_named() {
        let run = Run::new(&LAB);
        let fire = |amount| Action { amount, ..Action::on_node(5, "fire", 3) };
        assert_eq!(describe_action(&run, &fire(1)), "Fire timer: node 3");
        assert_eq!(describe_action(&run, &fire(2)), "Fire timer: node 3, timer 2");
    }
}
