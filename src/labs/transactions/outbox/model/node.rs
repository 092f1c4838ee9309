//! Node state, messages, and timers.
//!
//! States are hashed and messages are serialized, so both keep plain numbers, in which a reserved
//! value stands for "none." [`NO_ORDER`] and the methods of [`Process`] interpret those values.

use std::collections::{BTreeMap, BTreeSet};

use serde::Serialize;

use hb_sim::Micros;
use hb_sim::protocol::NodeId;

/// The order service's node ID.
pub const ORDERS: NodeId = 1;
/// The node ID of the order service's database.
pub const DATABASE: NodeId = 2;
/// The message broker's node ID.
pub const BROKER: NodeId = 3;
/// The node ID of the consumer, which creates a shipment for each message.
pub const SHIPPING: NodeId = 4;
/// The node ID of the relay or the change data capture connector, if there is one.
pub const RELAY: NodeId = 5;

/// A 1-based order ID.
pub type OrderId = u8;

/// The ID that no order has. It stands for "none" in a hashed or serialized field.
pub const NO_ORDER: OrderId = 0;

/// A process that runs code line by line. The default is an idle process that has never crashed.
#[derive(Clone, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct Process {
    /// The order being processed, or [`NO_ORDER`] if the process is idle or still fetching one.
    pub order: OrderId,
    /// The current 1-based line, or [`Self::NO_LINE`] when idle.
    line: u8,
    /// The number of times the current request has timed out.
    pub attempt: u8,
    /// The line after which the configured crash happened, or [`Self::NO_LINE`] until it does.
    crashed_after: u8,
    /// Whether the current line has finished, and the configured crash is about to happen.
    is_crashing: bool,
}

impl Process {
    /// The number that no line has, because lines count from 1.
    const NO_LINE: u8 = 0;

    /// Returns the 1-based line that is running, or `None` if the process is idle.
    pub fn line(&self) -> Option<u8> {
        (self.line != Self::NO_LINE).then_some(self.line)
    }

    /// Returns whether the process is running a line.
    pub fn is_busy(&self) -> bool {
        self.line().is_some()
    }

    /// Returns the line after which the configured crash happened, if it has. It happens only once.
    pub fn crashed_after(&self) -> Option<u8> {
        (self.crashed_after != Self::NO_LINE).then_some(self.crashed_after)
    }

    /// Returns whether the current line has finished, and only the configured crash follows.
    pub fn is_crashing(&self) -> bool {
        self.is_crashing
    }

    /// Moves to the first attempt at a 1-based line.
    pub fn go_to(&mut self, line: u8) {
        self.line = line;
        self.attempt = 0;
        self.is_crashing = false;
    }

    /// Records that the configured crash happens after the current line.
    pub fn record_crash(&mut self) {
        self.crashed_after = self.line;
        self.is_crashing = true;
    }

    /// Drops the current order and becomes idle. The record of a crash remains.
    pub fn reset(&mut self) {
        *self = Self { crashed_after: self.crashed_after, ..Self::default() };
    }
}

/// A node's state.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum Node {
    /// The order service.
    Orders {
        /// The service's process.
        process: Process,
        /// The number of orders received.
        received: OrderId,
        /// The commits and publishes that it has sent. Only the invariants read this.
        writes: BTreeSet<Message>,
    },
    /// The order service's database.
    Database {
        /// Committed orders in commit order. Serves as both the table and the log.
        committed: Vec<OrderId>,
        /// Orders whose outbox row is marked as sent.
        sent: BTreeSet<OrderId>,
        /// Orders the database rejected.
        rejected: BTreeSet<OrderId>,
    },
    /// The message broker.
    Broker {
        /// The order ID of each stored message, in arrival order.
        topic: Vec<OrderId>,
        /// The number of messages the consumer has acknowledged.
        acknowledged: u16,
        /// The number of times the next message has been redelivered.
        attempt: u8,
    },
    /// The consumer.
    Shipping {
        /// The consumer's process.
        process: Process,
        /// The topic offset of the current message.
        offset: u16,
        /// Whether the current message was found in the inbox.
        is_duplicate: bool,
        /// The number of shipments for each order.
        shipments: BTreeMap<OrderId, u8>,
    },
    /// The relay or the change data capture connector.
    Relay {
        /// The relay's process.
        process: Process,
        /// The durable log position: the number of commits fully processed.
        position: u8,
    },
}

impl Node {
    /// Returns the node's process, if it has one.
    pub fn process(&self) -> Option<&Process> {
        match self {
            Self::Orders { process, .. }
            | Self::Shipping { process, .. }
            | Self::Relay { process, .. } => Some(process),
            Self::Database { .. } | Self::Broker { .. } => None,
        }
    }

    /// Returns the node's process for updating, if it has one.
    pub fn process_mut(&mut self) -> Option<&mut Process> {
        match self {
            Self::Orders { process, .. }
            | Self::Shipping { process, .. }
            | Self::Relay { process, .. } => Some(process),
            Self::Database { .. } | Self::Broker { .. } => None,
        }
    }
}

/// A message between nodes. `Publish` and `Deliver` carry the order messages that the lab is about.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize)]
pub enum Message {
    /// The order service's request to commit an order.
    Commit(OrderId),
    /// The database's response: `true` if the order committed, `false` if it was rejected.
    Committed(OrderId, bool),
    /// A notification to the relay that the database has a new commit.
    Wake,
    /// The relay's query for the next message: the first unsent row, or the commit at this log
    /// position.
    Next(u8),
    /// The position in the query, and the next order to publish, or [`NO_ORDER`] if there is none.
    Row(u8, OrderId),
    /// The relay's request to mark a row as sent.
    Mark(OrderId),
    /// Confirmation that the row is marked.
    Marked(OrderId),
    /// A message about an order, to append to the topic.
    Publish(OrderId),
    /// Confirmation that the broker persisted the message.
    Stored(OrderId),
    /// Delivery of the message at this topic offset to the consumer.
    Deliver(u16, OrderId),
    /// The consumer's acknowledgment of the message at this offset.
    Acknowledge(u16),
}

/// A node's timer.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize)]
pub enum Timer {
    /// The next order arrives.
    Request,
    /// The current line of code has finished.
    Line,
    /// This attempt timed out.
    Timeout(u8),
    /// The relay should poll again.
    Poll,
}

impl Timer {
    /// The first attempt whose timeout no longer keeps the run alive.
    const BACKGROUND_ATTEMPT: u8 = 4;
    /// The value at which the attempt counter saturates, so that [`backoff`] can't overflow.
    const MAX_ATTEMPT: u8 = 16;

    /// Returns whether this is a background timer, which may repeat indefinitely.
    pub const fn is_background(self) -> bool {
        matches!(self, Self::Poll | Self::Timeout(Self::BACKGROUND_ATTEMPT..))
    }

    /// Returns the next attempt number, saturating at the maximum.
    pub fn next_attempt(attempt: u8) -> u8 {
        attempt.saturating_add(1).min(Self::MAX_ATTEMPT)
    }
}

/// Returns an attempt's timeout, which starts at the given value and doubles with each attempt.
pub fn backoff(initial: Micros, attempt: u8) -> Micros {
    Micros(initial.0 << attempt.min(Timer::MAX_ATTEMPT))
}
