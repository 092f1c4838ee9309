//! Type-erased snapshots and traces of a cluster, so rendering code is compiled once for all
//! protocols.

use std::collections::BTreeMap;

use super::event::{DropReason, EventKind};
use super::{
    Cluster, Envelope, Event, Label, Layout, MessageView, NodeDecorations, NodeId, NodeView,
    Protocol,
};
use crate::history::{Entry, History};
use hb_theory::cast;
use hb_theory::time::Micros;

/// A snapshot of a cluster.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct ClusterView {
    /// How the nodes are arranged.
    pub layout: Layout,
    /// The nodes, starting with n1.
    pub nodes: Vec<NodeView>,
    /// The extra indicators for each node.
    pub decorations: Vec<NodeDecorations>,
    /// The in-flight messages, in send order.
    pub messages: Vec<MessageView>,
    /// The blocked links, as (from, to) pairs.
    pub blocked_links: Vec<(NodeId, NodeId)>,
    /// The node at which the last event occurred.
    pub active_node: Option<NodeId>,
}

impl<P: Protocol> Cluster<P> {
    /// Returns a snapshot of the cluster's current state.
    pub fn view(&self) -> ClusterView {
        let nodes = (1..).take(self.members().len());

        ClusterView {
            layout: self.protocol().layout(),
            nodes: self.node_views(),
            decorations: nodes.map(|node| P::decorations(self, node)).collect(),
            messages: self.message_views(),
            blocked_links: self.blocked_links(),
            active_node: self.last_event().and_then(Event::active_node),
        }
    }
}

/// A lost message.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Loss {
    /// The time it was lost.
    pub at: Micros,
    /// The message just before it was lost.
    pub message: MessageView,
}

/// Returns up to eight of the most recent messages lost in the interval `(after, until]`.
pub fn losses<P: Protocol>(
    history: &History<Cluster<P>>,
    after: Micros,
    until: Micros,
) -> Vec<Loss> {
    const MAX_LOSSES: usize = 8;

    let past = history.entries().get(..history.count_until(until)).unwrap_or_default();
    let newest_first = past.iter().rev().take_while(|entry| entry.at > after);
    let lost = newest_first.filter_map(|entry| match &entry.event.kind {
        EventKind::Lost(envelope, _) => Some((entry.at, envelope.id)),
        _ => None,
    });

    let to_loss = |(at, id): (Micros, u32)| {
        let before = history.world_at(at.minus(Micros(1)));
        let message = before.message_views().into_iter().find(|message| message.id == id)?;
        Some(Loss { at, message })
    };
    let mut losses: Vec<Loss> = lost.take(MAX_LOSSES).filter_map(to_loss).collect();
    losses.reverse();
    losses
}

/// A drawable trace of a whole run.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Trace {
    /// The node names, starting with n1.
    pub names: Vec<String>,
    /// The steps in order, one per history entry.
    pub steps: Vec<Step>,
    /// The messages still in flight at the end of the run.
    pub in_flight: Vec<MessageView>,
    /// The end time of the run.
    pub end: Micros,
}

/// An event in a trace.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Step {
    /// The time of the event.
    pub at: Micros,
    /// The node involved, or 0 if the event doesn't belong to a single node.
    pub node: NodeId,
    /// The kind of event.
    pub kind: StepKind,
}

/// The kinds of events that visualizations distinguish.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum StepKind {
    /// A message arrived.
    Received(MessageInfo),
    /// A message was lost.
    Lost(MessageInfo, DropReason),
    /// The node acted on its own or at the user's request.
    Acted,
    /// The node crashed.
    Crashed,
    /// The node restarted.
    Restarted,
    /// The node paused.
    Paused,
    /// The node resumed.
    Resumed,
    /// Some links were blocked.
    Partitioned,
    /// The network became fully connected.
    Healed,
    /// Any other event.
    Other,
}

/// A message in a trace.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct MessageInfo {
    /// The sender.
    pub from: NodeId,
    /// The time it was sent.
    pub sent: Micros,
    /// Whether it is a duplicate.
    pub is_duplicate: bool,
    /// The message's label or, for a delivered message, its result if the protocol provides one.
    pub label: Label,
}

impl Trace {
    /// Builds the trace of a history.
    pub fn from_history<P: Protocol>(history: &History<Cluster<P>>) -> Self {
        let protocol = history.start().protocol();
        let count = cast::<NodeId>(history.start().members().len());
        let step = |entry: &Entry<Event<P>>| Step {
            at: entry.at,
            node: entry.event.node,
            kind: step_kind(protocol, &entry.event),
        };

        Self {
            names: (1..=count).map(|node| protocol.name(node)).collect(),
            steps: history.entries().iter().map(step).collect(),
            in_flight: history.last().message_views(),
            end: history.end(),
        }
    }

    /// Returns each pair of nodes that ever exchange a message, lower ID first, with the time the
    /// first message was sent.
    pub fn links(&self) -> BTreeMap<(NodeId, NodeId), Micros> {
        let completed = self.steps.iter().filter_map(|step| match &step.kind {
            StepKind::Received(info) | StepKind::Lost(info, _) => {
                Some((info.from, step.node, info.sent))
            }
            _ => None,
        });
        let in_flight = self.in_flight.iter();
        let in_flight = in_flight.map(|message| (message.from, message.to, message.sent));

        let mut links = BTreeMap::new();
        for (from, to, sent) in completed.chain(in_flight) {
            let first = links.entry((from.min(to), from.max(to))).or_insert(sent);
            *first = sent.min(*first);
        }
        links
    }

    /// Returns the node and time of each restart.
    pub fn restarts(&self) -> Vec<(NodeId, Micros)> {
        let restarted = self.steps.iter().filter(|step| step.kind == StepKind::Restarted);
        restarted.map(|step| (step.node, step.at)).collect()
    }
}

fn step_kind<P: Protocol>(protocol: &P, event: &Event<P>) -> StepKind {
    let info = |envelope: &Envelope<P>| MessageInfo {
        from: envelope.from,
        sent: envelope.sent,
        is_duplicate: envelope.is_duplicate,
        label: protocol.label(&envelope.message),
    };

    match &event.kind {
        EventKind::Received(envelope) => {
            let info = info(envelope);
            // For a retried request, the result is more informative than the attempt number.
            let label = match protocol.delivery_label(&envelope.message, event.note.as_ref()) {
                Some(text) => Label { text, attempt: 0, ..info.label },
                None => info.label,
            };
            StepKind::Received(MessageInfo { label, ..info })
        }
        EventKind::Lost(envelope, reason) => StepKind::Lost(info(envelope), *reason),
        EventKind::Started | EventKind::Timer(_) | EventKind::Action(_) => StepKind::Acted,
        EventKind::Crashed { .. } => StepKind::Crashed,
        EventKind::Restarted => StepKind::Restarted,
        EventKind::Paused => StepKind::Paused,
        EventKind::Resumed(_) => StepKind::Resumed,
        EventKind::Partitioned { .. } | EventKind::LinkBlocked(..) => StepKind::Partitioned,
        EventKind::Healed
        | EventKind::LinkRestored { is_healed: true, .. }
        | EventKind::Rejoined { is_healed: true, .. } => StepKind::Healed,
        EventKind::LinkRestored { .. }
        | EventKind::Rejoined { .. }
        | EventKind::Skewed(_)
        | EventKind::Delayed(..)
        | EventKind::Duplicated(..)
        | EventKind::Reordered(..)
        | EventKind::Held
        | EventKind::Released
        | EventKind::Rejected(_) => StepKind::Other,
    }
}
