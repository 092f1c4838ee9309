//! How nodes, slots, and proposals are written.

use std::collections::BTreeMap;

use hb_sim::prose::machine_letter;
use hb_sim::protocol::NodeId;

use super::proposer::Phase;
use super::protocol::Node;
use super::{FIRST_SLOT, NO_BALLOT, Params, Proposal, Proposals, Slot, Value};

/// Returns a node's display name.
pub(super) fn node_name(params: &Params, node: NodeId) -> String {
    let (role, tag) = role_and_tag(params, node);
    format!("{role} {tag}")
}

/// Returns the two parts of a node's name. A proposer's number is also its first ballot.
pub(super) fn role_and_tag(params: &Params, node: NodeId) -> (&'static str, String) {
    let acceptor = node.saturating_sub(params.proposers);
    let learner = acceptor.saturating_sub(params.acceptors);
    match (acceptor, learner) {
        (0, _) => ("Proposer", node.to_string()),
        (_, 0) => ("Acceptor", machine_letter(usize::from(acceptor - 1))),
        _ => ("Learner", machine_letter(usize::from(learner - 1))),
    }
}

/// Returns a phrase that names the slot, or an empty string for single-decree Paxos.
pub(super) fn slot_suffix(params: &Params, slot: Slot) -> String {
    match params.slots {
        1 => String::new(),
        _ => format!(" in slot {slot}"),
    }
}

/// Formats a proposal as `1 gold`, or as `#3: 1 gold` if there are multiple slots.
pub(super) fn format_proposal(params: &Params, slot: Slot, proposal: Proposal) -> String {
    let value_name = params.value_name(proposal.value);
    match params.slots {
        1 => format!("{} {value_name}", proposal.ballot),
        _ => format!("#{slot}: {} {value_name}", proposal.ballot),
    }
}

/// Formats proposals in slot order.
pub(super) fn format_proposals(params: &Params, proposals: &Proposals) -> String {
    let parts = proposals.iter().map(|(slot, proposal)| format_proposal(params, *slot, *proposal));
    parts.collect::<Vec<_>>().join(", ")
}

/// Summarizes a node's state in one line. Acceptors use the chapter's notation: promised /
/// accepted.
pub(super) fn describe_node(params: &Params, node: &Node) -> String {
    let describe_known =
        |chosen: &BTreeMap<Slot, Value>| match (params.slots, chosen.get(&FIRST_SLOT)) {
            (1, Some(value)) => format!("knows {}", params.value_name(*value)),
            (1, None) => String::new(),
            (slots, _) => format!("knows {} of {slots}", chosen.len()),
        };

    match node {
        Node::Proposer(proposer) => match &proposer.phase {
            Phase::Waiting => "waiting".to_owned(),
            Phase::Preparing(_) | Phase::Proposing { .. } => format!("ballot {}", proposer.ballot),
            Phase::Done => describe_known(&proposer.chosen),
            Phase::GaveUp => "gave up".to_owned(),
        },
        Node::Acceptor(acceptor) => {
            let promised = match acceptor.promised {
                NO_BALLOT => "–".to_owned(),
                ballot => ballot.to_string(),
            };
            let accepted = match (params.slots, acceptor.accepted.get(&FIRST_SLOT)) {
                (1, Some(proposal)) => format_proposal(params, FIRST_SLOT, *proposal),
                (1, None) => "–".to_owned(),
                _ => format!("{} accepted", acceptor.accepted.len()),
            };
            format!("{promised} / {accepted}")
        }
        Node::Learner(learner) => describe_known(&learner.learned),
    }
}
