//! Type-erased views of nodes and messages for rendering.

use super::{Cluster, NodeId, Protocol, Status};
use hb_theory::time::Micros;

/// A short description of a message.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Label {
    /// The text, such as "write x = 7".
    pub text: String,
    /// Whether the message is a reply. Replies are drawn hollow.
    pub reply: bool,
    /// The attempt number, starting at 1, or 0 if the sender doesn't retry.
    pub attempt: u32,
    /// An abbreviation for when the text doesn't fit on the marker.
    pub short_text: Option<String>,
}

impl Label {
    /// Creates a label for a request or notification.
    pub fn request(text: impl Into<String>) -> Self {
        Self { text: text.into(), ..Self::default() }
    }

    /// Creates a label for a reply.
    pub fn reply(text: impl Into<String>) -> Self {
        Self { text: text.into(), reply: true, ..Self::default() }
    }

    /// Sets the attempt number.
    #[must_use]
    pub fn attempt(self, attempt: u32) -> Self {
        Self { attempt, ..self }
    }
}

/// The fields of a node or message, named as in the protocol's original description.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct InspectorFields {
    /// The type name, if the original has one, such as "AppendEntries".
    pub title: &'static str,
    /// The field names and values.
    pub fields: Vec<(&'static str, String)>,
}

/// Indicators drawn on a node in addition to its text.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct NodeDecorations {
    /// A countdown for an important timer, as (deadline, maximum duration).
    pub timer: Option<(Micros, Micros)>,
    /// The response from each node asked to vote, or `None` if it hasn't responded.
    pub votes: Vec<Option<bool>>,
    /// The node's relationship to the cluster, if unusual, such as not being a member.
    pub membership: Option<&'static str>,
}

/// How nodes are arranged in a visualization.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Layout {
    /// Clockwise around a circle, starting at the top. Two nodes are placed side by side, and large
    /// clusters in rows.
    Circle,
    /// A ring in the given order.
    Ring(Vec<NodeId>),
    /// Rows, from top to bottom.
    Rows(Vec<Vec<NodeId>>),
}

/// The display state of a node.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct NodeView {
    /// The node ID.
    pub node: NodeId,
    /// The display name.
    pub name: String,
    /// The line of text drawn for its state, which may be blank.
    pub state: String,
    /// Its role, if it is a leader or coordinator.
    pub role: Option<&'static str>,
    /// Whether it is running.
    pub status: Status,
    /// Its formatted clock reading, if clocks differ.
    pub clock: Option<String>,
    /// The number of messages and timers waiting while it is paused.
    pub waiting: usize,
}

/// The display state of an in-flight message.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct MessageView {
    /// The message ID.
    pub id: u32,
    /// The sender.
    pub from: NodeId,
    /// The recipient.
    pub to: NodeId,
    /// The label.
    pub label: Label,
    /// Whether it is a duplicate.
    pub is_duplicate: bool,
    /// The time it was sent.
    pub sent: Micros,
    /// The time it will arrive or be lost.
    pub arrives_at: Micros,
    /// Whether it will be lost.
    pub lost: bool,
}

impl<P: Protocol> Cluster<P> {
    /// Returns a view of each node, starting with n1.
    pub fn node_views(&self) -> Vec<NodeView> {
        let clocks_differ = self.members().iter().any(|member| member.clock.error(self.now()) != 0);
        (1..)
            .zip(self.members())
            .map(|(node, member)| NodeView {
                node,
                name: self.protocol().name(node),
                state: self.protocol().state_label(&member.state).unwrap_or_default(),
                role: self.protocol().role(&member.state),
                status: member.status,
                clock: clocks_differ.then(|| member.clock.reading(self.now()).to_string()),
                waiting: self.waiting_for(node),
            })
            .collect()
    }

    /// Returns a view of each in-flight message, in send order.
    pub fn message_views(&self) -> Vec<MessageView> {
        let mut views: Vec<MessageView> = self
            .in_flight()
            .map(|(arrives_at, envelope)| MessageView {
                id: envelope.id,
                from: envelope.from,
                to: envelope.to,
                label: Label {
                    short_text: self.protocol().short_label(&envelope.message),
                    ..self.protocol().label(&envelope.message)
                },
                is_duplicate: envelope.is_duplicate,
                sent: envelope.sent,
                arrives_at,
                lost: envelope.lost.is_some(),
            })
            .collect();
        views.sort_unstable_by_key(|view| view.id);
        views
    }

    /// Returns the ID and description of each in-flight message, such as
    /// "m7, n1 to n2: write x = 7".
    pub fn describe_messages(&self) -> Vec<(u32, String)> {
        let describe = |view: MessageView| {
            let from = self.protocol().name(view.from);
            let to = self.protocol().name(view.to);
            let suffix = if view.is_duplicate { " (duplicate)" } else { "" };
            (view.id, format!("m{}, {from} to {to}: {}{suffix}", view.id, view.label.text))
        };
        self.message_views().into_iter().map(describe).collect()
    }

    /// Returns the blocked links as (from, to) pairs.
    pub fn blocked_links(&self) -> Vec<(NodeId, NodeId)> {
        self.network().blocked_links()
    }
}

#[cfg(test)]
mod tests {
    use crate::link;
    use crate::protocol::sample::Greeting;
    use crate::protocol::{Cluster, Protocol as _};
    use crate::{DynHistory, History};
    use hb_theory::time::Micros;

    #[test]
    fn lists_messages_only_while_in_flight() {
        let decoded =
            link::decode(Greeting::lab(), "do=5ms:greet:n1,6ms:duplicate:m1,6001us:drop:m2;at=end");
        assert_eq!(decoded.notices, []);

        let history = History::<Cluster<Greeting>>::simulate(&decoded.run);
        let at = |millis| history.messages_at(Micros::from_millis(millis));

        let hello = |prefix: &str| format!("{prefix}: hello from n1");
        let first = (1, hello("m1, node 1 to node 2"));
        let second = (2, hello("m2, node 1 to node 3"));
        let copy = (3, hello("m3, node 1 to node 2") + " (duplicate)");
        assert_eq!(at(4), []);
        assert_eq!(at(5), [first.clone(), second]);
        assert_eq!(at(7), [first, copy]);
        assert_eq!(history.messages_at(Micros::END), []);
    }
}
