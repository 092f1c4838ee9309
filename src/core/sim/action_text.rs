//! Human-readable descriptions of actions and their targets.

use crate::{Action, ActionTarget, Run, join_names};

/// Describes an action, such as `Skew clock: n2, +50 ms`.
pub fn describe_action(run: &Run, action: &Action) -> String {
    let kind = run.lab.action(action.kind);

    let mut details = Vec::new();
    if action.on != ActionTarget::World {
        details.push(describe_target(run, action.on));
    }
    if let Some(amount) = kind.and_then(|kind| kind.amount) {
        details.push(match kind.and_then(|kind| kind.node_digits) {
            Some(names) => describe_nodes(run, &names.nodes(action.amount, u16::MAX)),
            None => amount.display(action.amount),
        });
    }

    let label = kind.map_or(action.kind, |kind| kind.label);
    if let Some(servers) = kind.and_then(|kind| kind.recipients) {
        let preposition = if action.on.node() < servers.first { "by" } else { servers.preposition };
        return format!("{label} {preposition} {}", details.join(", "));
    }
    if details.is_empty() { label.to_owned() } else { format!("{label}: {}", details.join(", ")) }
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
