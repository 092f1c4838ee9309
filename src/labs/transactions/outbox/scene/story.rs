//! Where the orders are at one time, read from the run.

use std::collections::BTreeSet;

use hb_sim::protocol::{Cluster, EventKind, NodeId};
use hb_sim::{History, Micros};

use crate::outbox::note::{LineResult, Note};
use crate::outbox::program::LineKind;
use crate::outbox::report::{OrderStatus, order_statuses};
use crate::outbox::state::{Node, OrderId, Process};
use crate::outbox::{Outbox, Params};

/// The most orders that the scene shows at once.
pub const MAX_ORDERS: usize = 2;

/// The state of the system at one time.
pub struct Story {
    pub at: Micros,
    pub world: Cluster<Outbox>,
    /// The orders to show, oldest first: any that the story is about, and then the latest.
    pub orders: Vec<OrderStatus>,
    /// The nodes that have crashed so far, even if they have restarted.
    pub crashed: BTreeSet<NodeId>,
    /// The last order whose duplicate message the inbox caught.
    pub skipped: Option<OrderId>,
}

impl Story {
    /// Reads the run up to `at`.
    pub fn at(history: &History<Cluster<Outbox>>, at: Micros) -> Self {
        let at = at.min(history.end());
        let world = history.world_at(at);

        let mut crashed = BTreeSet::new();
        let mut skipped = None;
        for entry in history.entries().iter().take(history.count_until(at)) {
            if matches!(entry.event.kind, EventKind::Crashed { .. }) {
                crashed.insert(entry.event.node);
            }
            if let Some(Note::LineFinished(_, _, order, LineResult::InInbox(true))) =
                entry.event.note
            {
                skipped = Some(order);
            }
        }

        let mut orders = order_statuses(&world);
        let subject = orders.iter().find(|status| status.is_wrong()).map(|status| status.order);
        let subject = subject.or(skipped);
        orders.sort_by_key(|status| (Some(status.order) == subject, status.order));
        orders.drain(..orders.len().saturating_sub(MAX_ORDERS));
        orders.sort_by_key(|status| status.order);

        Self { at, world, orders, crashed, skipped }
    }

    /// Returns the run's parameters.
    pub fn params(&self) -> &Params {
        self.world.protocol().params()
    }

    /// Returns whether any order that is shown satisfies `predicate`.
    pub fn any(&self, predicate: impl Fn(&OrderStatus) -> bool) -> bool {
        self.orders.iter().any(predicate)
    }

    /// Returns the process that runs on a node, if one does.
    pub fn process(&self, node: NodeId) -> Option<&Process> {
        self.world.states().nth(usize::from(node).checked_sub(1)?)?.process()
    }

    /// Returns the broker's messages about the orders that are shown, oldest first.
    pub fn messages(&self) -> Vec<OrderId> {
        let topic = self.world.states().flat_map(|node| match node {
            Node::Broker { topic, .. } => topic.as_slice(),
            _ => &[],
        });
        topic.copied().filter(|order| self.any(|status| status.order == *order)).collect()
    }

    /// Returns whether the relay or the connector has recorded that it published an order.
    pub fn is_marked_as_sent(&self, order: OrderId) -> bool {
        let position = self.world.states().find_map(|node| match node {
            Node::Relay { position, .. } => Some(usize::from(*position)),
            _ => None,
        });
        self.world.states().any(|node| {
            let Node::Database { committed, sent, .. } = node else { return false };
            let mut passed = committed.iter().take(position.unwrap_or_default());
            sent.contains(&order) || passed.any(|other| *other == order)
        })
    }

    /// Returns whether the database refused to commit an order.
    pub fn is_rejected(&self, order: OrderId) -> bool {
        let mut nodes = self.world.states();
        nodes.any(
            |node| matches!(node, Node::Database { rejected, .. } if rejected.contains(&order)),
        )
    }

    /// Returns the lines that a process had run when its scheduled crash came, if that has come.
    pub fn lines_before_crash(&self, node: NodeId) -> Option<Vec<LineKind>> {
        let last =
            self.process(node).map(|process| process.crashed_after).filter(|line| *line > 0)?;
        let (first, _) = self.params().line_range(node);
        let lines = (first..=last).filter_map(|number| self.params().line(node, number));
        Some(lines.map(|line| line.kind).collect())
    }
}
