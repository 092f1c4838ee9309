//! Text descriptions of the cluster diagram, for the list below it and for screen readers.

use hb_sim::Micros;
use hb_sim::protocol::{MessageView, NodeId, NodeView, Status};
use hb_theory::time::span;

/// The maximum number of cut links to list individually.
const MAX_LISTED_LINKS: usize = 6;

/// Returns a node's display name.
pub fn node_name(nodes: &[NodeView], node: NodeId) -> String {
    let found = nodes.iter().find(|view| view.node == node);
    found.map_or_else(|| format!("n{node}"), |view| view.name.clone())
}

/// Describes an in-flight message: `m7 write x = 7 from n1 to n3, arrives at 34 ms (in 4 ms)`.
pub fn describe_message(nodes: &[NodeView], message: &MessageView, now: Micros) -> String {
    let attempt = match message.label.attempt {
        0 | 1 => String::new(),
        attempt => format!(", attempt {attempt}"),
    };
    let copy = if message.is_duplicate { " (duplicate)" } else { "" };
    let outcome = if message.lost { "is lost" } else { "arrives" };
    let remaining = span(message.arrives_at.minus(now).signed());

    format!(
        "m{} {}{attempt}{copy} from {} to {}, {outcome} at {} (in {remaining})",
        message.id,
        message.label.text,
        node_name(nodes, message.from),
        node_name(nodes, message.to),
        message.arrives_at,
    )
}

/// Describes a node and its state: `n2, leader: term 3; paused, 2 events queued`.
pub fn describe_node(view: &NodeView) -> String {
    let role = view.role.map_or_else(String::new, |role| format!(", {role}"));
    let state = if view.state.is_empty() { String::new() } else { format!(": {}", view.state) };
    let status = match (view.status, view.waiting) {
        (Status::Up, _) => String::new(),
        (Status::Crashed, _) => "; down".to_owned(),
        (Status::Paused, 0) => "; paused".to_owned(),
        (Status::Paused, 1) => "; paused, 1 event queued".to_owned(),
        (Status::Paused, count) => format!("; paused, {count} events queued"),
    };
    let clock =
        view.clock.as_ref().map_or_else(String::new, |clock| format!("; its clock reads {clock}"));

    format!("{}{role}{state}{status}{clock}", view.name)
}

/// A network partition into two sets of nodes.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Partition {
    /// The side that cannot send to the other.
    pub from: Vec<NodeId>,
    /// The other side.
    pub to: Vec<NodeId>,
    /// Whether messages still pass in the reverse direction.
    pub one_way: bool,
}

/// Returns the two-sided partition that the cuts form, if any.
///
/// Every link from one side to the other must be cut, along with all or none of the reverse links,
/// and no link within a side.
pub fn find_partition(count: usize, cuts: &[(NodeId, NodeId)]) -> Option<Partition> {
    let is_cut = |from: NodeId, to: NodeId| cuts.contains(&(from, to));

    // In a partition, the far side is exactly the nodes that any one sender can't reach.
    let (first, _) = *cuts.first()?;
    let nodes = || (1..).take(count);
    let (to, from): (Vec<NodeId>, Vec<NodeId>) = nodes().partition(|node| is_cut(first, *node));

    let link_count = from.len() * to.len();
    let count_cuts = |sources: &[NodeId], targets: &[NodeId]| {
        let pairs = sources.iter().flat_map(|from| targets.iter().map(move |to| (*from, *to)));
        pairs.filter(|(from, to)| is_cut(*from, *to)).count()
    };
    let forward = count_cuts(&from, &to);
    let back = count_cuts(&to, &from);

    let is_complete =
        forward == link_count && (back == 0 || back == link_count) && cuts.len() == forward + back;
    is_complete.then_some(Partition { from, to, one_way: back == 0 })
}

/// Returns the nodes that can neither send nor receive. In a two-node cluster, neither node counts
/// as isolated.
pub fn isolated_nodes(count: usize, cuts: &[(NodeId, NodeId)]) -> Vec<NodeId> {
    let is_isolated = |node: &NodeId| {
        let incident = cuts.iter().filter(|(from, to)| from == node || to == node);
        count > 2 && incident.count() == 2 * (count - 1)
    };
    (1..).take(count).filter(is_isolated).collect()
}

/// Describes the blocked links in one sentence, or returns `None` if there are none.
pub fn describe_cuts(nodes: &[NodeView], cuts: &[(NodeId, NodeId)]) -> Option<String> {
    if cuts.is_empty() {
        return None;
    }

    let list = |side: &[NodeId]| {
        let names: Vec<String> = side.iter().map(|node| node_name(nodes, *node)).collect();
        names.join(", ")
    };
    Some(match find_partition(nodes.len(), cuts) {
        Some(Partition { from, to, one_way }) => {
            let from = list(&from);
            let to = list(&to);
            if one_way {
                format!("Messages from {from} to {to} are blocked; the reverse direction works.")
            } else {
                format!("Messages between {{{from}}} and {{{to}}} are blocked.")
            }
        }
        None => describe_irregular_cuts(nodes, cuts),
    })
}

/// Describes cuts that don't form a two-sided partition: isolated nodes first, then the remaining
/// links.
fn describe_irregular_cuts(nodes: &[NodeView], cuts: &[(NodeId, NodeId)]) -> String {
    let count = nodes.len();
    if cuts.len() == count * count.saturating_sub(1) {
        return "All links are down.".to_owned();
    }

    let isolated = isolated_nodes(count, cuts);
    let others =
        cuts.iter().filter(|(from, to)| !isolated.contains(from) && !isolated.contains(to));
    let others: Vec<String> = others
        .map(|(from, to)| format!("from {} to {}", node_name(nodes, *from), node_name(nodes, *to)))
        .collect();
    let omitted = others.len().saturating_sub(MAX_LISTED_LINKS);

    let mut parts = Vec::new();
    if !isolated.is_empty() {
        let names: Vec<String> = isolated.iter().map(|node| node_name(nodes, *node)).collect();
        parts.push(format!("to or from {}", names.join(", ")));
    }
    parts.extend(others.into_iter().take(MAX_LISTED_LINKS));
    if omitted > 0 {
        let noun = if omitted == 1 { "link" } else { "links" };
        parts.push(format!("on {omitted} more {noun}"));
    }
    format!("Messages are blocked {}.", parts.join(", "))
}

/// Truncates `text` to `max_chars` characters, ending with an ellipsis if anything was removed.
pub fn truncate(text: &str, max_chars: usize) -> String {
    if text.chars().count() <= max_chars {
        return text.to_owned();
    }
    let prefix: String = text.chars().take(max_chars.saturating_sub(1)).collect();
    format!("{}…", prefix.trim_end())
}

/// Like [`truncate`], but first tries to save room by removing the spaces around `=`, as in `x=5`.
pub fn abbreviate(text: &str, max_chars: usize) -> String {
    if text.chars().count() <= max_chars {
        return text.to_owned();
    }
    truncate(&text.replace(" = ", "="), max_chars)
}

#[cfg(test)]
mod tests {
    use super::*;
    use hb_sim::protocol::Label;

    fn nodes() -> Vec<NodeView> {
        let view = |node: NodeId| NodeView {
            node,
            name: format!("n{node}"),
            state: String::new(),
            role: None,
            status: Status::Up,
            clock: None,
            waiting: 0,
        };
        (1..=3).map(view).collect()
    }

    fn check_cuts(links: &[(NodeId, NodeId)], expected: &str) {
        assert_eq!(describe_cuts(&nodes(), links).as_deref(), Some(expected));
    }

    #[test]
    fn describes_message() {
        let view = MessageView {
            id: 7,
            from: 1,
            to: 3,
            label: Label::request("write x = 7").attempt(2),
            is_duplicate: true,
            sent: Micros(0),
            arrives_at: Micros(34_000),
            lost: false,
        };

        let expected = "m7 write x = 7, attempt 2 (duplicate) from n1 to n3, arrives at 34 ms";
        let now = Micros(30_000);
        assert_eq!(describe_message(&nodes(), &view, now), format!("{expected} (in 4 ms)"));
    }

    #[test]
    fn describes_node_role_state_and_status() {
        let view = NodeView {
            state: "term 3".to_owned(),
            role: Some("leader"),
            status: Status::Paused,
            waiting: 2,
            ..nodes().remove(1)
        };
        assert_eq!(describe_node(&view), "n2, leader: term 3; paused, 2 events queued");
    }

    #[test]
    fn describes_two_sided_cuts_as_partition() {
        check_cuts(
            &[(1, 2), (1, 3), (2, 1), (3, 1)],
            "Messages between {n1} and {n2, n3} are blocked.",
        );
        check_cuts(
            &[(2, 1), (3, 1)],
            "Messages from n2, n3 to n1 are blocked; the reverse direction works.",
        );
    }

    #[test]
    fn lists_other_cuts_individually() {
        check_cuts(&[(1, 2), (2, 3)], "Messages are blocked from n1 to n2, from n2 to n3.");
        assert_eq!(describe_cuts(&nodes(), &[]), None);
    }

    #[test]
    fn summarizes_isolated_nodes_and_total_outage() {
        let all = [(1, 2), (1, 3), (2, 1), (2, 3), (3, 1), (3, 2)];
        check_cuts(&all, "All links are down.");
        check_cuts(
            &[(1, 2), (1, 3), (2, 1), (2, 3), (3, 1)],
            "Messages are blocked to or from n1, from n2 to n3.",
        );
    }

    #[test]
    fn truncates_with_ellipsis() {
        assert_eq!(truncate("write x = 7", 11), "write x = 7");
        assert_eq!(truncate("write x = 7", 7), "write…");
    }
}
