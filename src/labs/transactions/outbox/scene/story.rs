//! Where one order is at one time, read from the run.

use std::collections::BTreeSet;

use hb_sim::protocol::{Cluster, EventKind, NodeId};
use hb_sim::{History, Micros};

use crate::outbox::note::{LineResult, Note};
use crate::outbox::report::{OrderStatus, order_statuses};
use crate::outbox::state::{Node, Process};
use crate::outbox::{Outbox, Params};

/// The first order, before it arrives.
const EXPECTED: OrderStatus =
    OrderStatus { order: 1, is_committed: false, messages: 0, shipments: 0, is_pending: true };

/// The state of the system at one time.
pub struct Story {
    pub at: Micros,
    pub world: Cluster<Outbox>,
    /// The order that the scene follows.
    pub order: OrderStatus,
    /// How many orders the database has.
    pub saved_orders: usize,
    /// The nodes that have crashed so far, even if they have restarted.
    pub crashed: BTreeSet<NodeId>,
    /// Whether the inbox has caught a duplicate of the order's message.
    pub has_skipped: bool,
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

        // Follow an order that ran into trouble. A scheduled crash hits the first one.
        let orders = order_statuses(&world);
        let wrong = orders.iter().find(|status| status.is_wrong());
        let repeated = orders.iter().find(|status| Some(status.order) == skipped);
        let usual = if crashed.is_empty() { orders.last() } else { orders.first() };
        let order = *wrong.or(repeated).or(usual).unwrap_or(&EXPECTED);

        let saved_orders = orders.iter().filter(|status| status.is_committed).count();
        let has_skipped = skipped == Some(order.order);
        Self { at, world, order, saved_orders, crashed, has_skipped }
    }

    /// Returns the run's parameters.
    pub fn params(&self) -> &Params {
        self.world.protocol().params()
    }

    /// Returns the process that runs on a node, if one does.
    pub fn process(&self, node: NodeId) -> Option<&Process> {
        self.world.states().nth(usize::from(node).checked_sub(1)?)?.process()
    }

    /// Returns whether a node's process is working on the order.
    pub fn is_working(&self, node: NodeId) -> bool {
        self.process(node).is_some_and(|process| process.order == self.order.order)
    }

    /// Returns whether the relay or the connector has recorded that it published the order.
    pub fn is_marked_as_sent(&self) -> bool {
        let order = self.order.order;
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

    /// Returns whether the database refused to commit the order.
    pub fn is_rejected(&self) -> bool {
        self.world.states().any(|node| match node {
            Node::Database { rejected, .. } => rejected.contains(&self.order.order),
            _ => false,
        })
    }
}
