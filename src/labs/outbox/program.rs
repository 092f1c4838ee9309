//! The code that the processes run, as displayed on the page.

use serde::Serialize;

use hb_sim::{Micros, choices};

choices! {
    /// How the order service publishes an order.
    pub enum PublishStrategy {
        /// The service commits the order, then sends the message.
        DatabaseFirst = ("database-first", "dual write, database first"),
        /// The service sends the message, then commits the order.
        BrokerFirst = ("broker-first", "dual write, broker first"),
        /// The message is written as a row in the same transaction, and a relay publishes it.
        Outbox = ("outbox", "outbox and relay"),
        /// A connector tails the database log and publishes committed changes.
        ChangeDataCapture = ("cdc", "change data capture"),
    }
}

impl PublishStrategy {
    /// Returns the eight lines that store an order and publish its message.
    pub const fn lines(self) -> &'static [Line] {
        match self {
            Self::DatabaseFirst => DATABASE_FIRST,
            Self::BrokerFirst => BROKER_FIRST,
            Self::Outbox => OUTBOX,
            Self::ChangeDataCapture => CAPTURE,
        }
    }

    /// Returns the number of lines the order service runs. The relay runs the rest.
    pub const fn service_lines(self) -> u8 {
        match self {
            Self::DatabaseFirst | Self::BrokerFirst => 8,
            Self::Outbox | Self::ChangeDataCapture => 5,
        }
    }

    /// Returns whether a separate process publishes the messages.
    pub const fn has_relay(self) -> bool {
        self.service_lines() < 8
    }
}

/// What a line of code does.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize)]
pub enum LineKind {
    /// Local computation that takes negligible time and has no visible effect.
    Think,
    /// A statement in an open transaction, invisible to others until it commits.
    State,
    /// Commits the transaction and waits for the database's response.
    Commit,
    /// Sends the message without waiting.
    Send,
    /// Waits for the broker to confirm that it stored the message.
    Confirm,
    /// Sends the message and waits for the broker's confirmation.
    Publish,
    /// Queries the database for the next message to publish.
    Next,
    /// Marks an outbox row as sent.
    Mark,
    /// Saves the connector's log position.
    Remember,
    /// Checks the consumer's inbox for a duplicate.
    Look,
    /// Commits the consumer's local transaction.
    Finish,
    /// Acknowledges the delivery to the broker.
    Acknowledge,
}

impl LineKind {
    /// Returns the line's duration, or `None` if it waits for another node. Together with the
    /// network delays, these give the timings in chapter 13: a commit at 5 ms, and an
    /// acknowledgment 10 ms after sending.
    pub const fn duration(self) -> Option<Micros> {
        match self {
            Self::Think | Self::Send | Self::Acknowledge => Some(Micros::ZERO),
            Self::State | Self::Look | Self::Remember | Self::Finish => {
                Some(Micros::from_millis(1))
            }
            Self::Commit | Self::Confirm | Self::Publish | Self::Next | Self::Mark => None,
        }
    }
}

/// A line of code.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Line {
    /// The source text shown on the page.
    pub code: &'static str,
    /// What the line does.
    pub kind: LineKind,
}

const fn line(code: &'static str, kind: LineKind) -> Line {
    Line { code, kind }
}

const DATABASE_FIRST: &[Line] = &[
    line("let order = request.read();", LineKind::Think),
    line("db.begin();", LineKind::State),
    line("db.insert(order);", LineKind::State),
    line("db.commit();", LineKind::Commit),
    line("let message = placed(order);", LineKind::Think),
    line("broker.send(message);", LineKind::Send),
    line("broker.wait_until_stored();", LineKind::Confirm),
    line("request.answer(\"placed\");", LineKind::Think),
];

const BROKER_FIRST: &[Line] = &[
    line("let order = request.read();", LineKind::Think),
    line("let message = placed(order);", LineKind::Think),
    line("broker.send(message);", LineKind::Send),
    line("broker.wait_until_stored();", LineKind::Confirm),
    line("db.begin();", LineKind::State),
    line("db.insert(order);", LineKind::State),
    line("db.commit();", LineKind::Commit),
    line("request.answer(\"placed\");", LineKind::Think),
];

const OUTBOX: &[Line] = &[
    line("db.begin();", LineKind::State),
    line("db.insert(order);", LineKind::State),
    line("outbox.insert(placed(order));", LineKind::State),
    line("db.commit();", LineKind::Commit),
    line("request.answer(\"placed\");", LineKind::Think),
    line("let row = outbox.next_unsent();", LineKind::Next),
    line("broker.publish(row);", LineKind::Publish),
    line("outbox.mark_as_sent(row);", LineKind::Mark),
];

const CAPTURE: &[Line] = &[
    line("let order = request.read();", LineKind::Think),
    line("db.begin();", LineKind::State),
    line("db.insert(order);", LineKind::State),
    line("db.commit();", LineKind::Commit),
    line("request.answer(\"placed\");", LineKind::Think),
    line("let change = log.after(position);", LineKind::Next),
    line("broker.publish(change);", LineKind::Publish),
    line("position = change.position;", LineKind::Remember),
];

/// The consumer's code. The third line is skipped when there is no inbox.
pub const CONSUMER: &[Line] = &[
    line("let message = broker.receive();", LineKind::Think),
    line("db.begin();", LineKind::State),
    line("if !inbox.insert(message) { skip }", LineKind::Look),
    line("shipments.create(message.order);", LineKind::State),
    line("db.commit();", LineKind::Finish),
    line("broker.acknowledge(message);", LineKind::Acknowledge),
];

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn every_strategy_has_eight_lines() {
        for strategy in PublishStrategy::ALL {
            assert_eq!(strategy.lines().len(), 8, "{strategy:?}");
        }
    }
}
