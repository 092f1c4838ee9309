//! The scene's words.

use hb_diagram::scene::Canvas;
use hb_sim::protocol::{NodeId, Status};

use super::story::Story;
use crate::outbox::order_number;
use crate::outbox::program::{LineKind, PublishStrategy};
use crate::outbox::report::{self, OrderStatus};
use crate::outbox::state::{BROKER, DATABASE, ORDERS, RELAY, SHIPPING};

/// The part of the scene that a callout is about.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Subject {
    Database,
    Outbox,
    Shipments,
}

/// Returns a node's name.
pub fn name(story: &Story, node: NodeId) -> &'static str {
    match node {
        ORDERS => "Order service",
        DATABASE => "Database",
        BROKER => "Message broker",
        SHIPPING => "Shipping",
        _ if story.params().strategy == PublishStrategy::ChangeDataCapture => "Connector",
        _ => "Relay",
    }
}

/// Returns the labels of the write to the database and of the write to the broker.
pub fn writes(story: &Story, canvas: Canvas) -> [&'static str; 2] {
    let is_repeated = story.any(|status| status.messages > 1);
    let relayed = if is_repeated { canvas.pick("publish ×2", "publish twice") } else { "publish" };
    match story.params().strategy {
        PublishStrategy::DatabaseFirst => ["1. save", "2. publish"],
        PublishStrategy::BrokerFirst => ["2. save", "1. publish"],
        PublishStrategy::Outbox => {
            [canvas.pick("save both", "save both in one transaction"), relayed]
        }
        PublishStrategy::ChangeDataCapture => ["save", relayed],
    }
}

/// Says how far a process had come when its scheduled crash came, such as "after saving".
pub fn crash_point(story: &Story, node: NodeId) -> Option<&'static str> {
    let lines = story.lines_before_crash(node)?;
    let last_effect = lines.iter().rev().find_map(|kind| match kind {
        LineKind::Commit => Some("after saving"),
        LineKind::Send | LineKind::Confirm | LineKind::Publish => Some("after publishing"),
        LineKind::FetchNext => Some("after reading"),
        LineKind::MarkSent | LineKind::SavePosition => Some("after finishing"),
        LineKind::CommitLocal => Some("after shipping"),
        LineKind::Acknowledge => Some("after its ack"),
        LineKind::Compute | LineKind::Statement | LineKind::CheckInbox => None,
    });
    last_effect.or(Some(if node == SHIPPING { "before shipping" } else { "before saving" }))
}

/// Explains the moment, and names the part that shows it, if one does.
pub fn callout(story: &Story) -> Option<(String, Option<Subject>)> {
    if let Some(status) = story.orders.iter().find(|status| status.is_wrong()) {
        let (text, subject) = failure(story, status);
        return Some((text, Some(subject)));
    }
    if let Some(order) = story.skipped.map(order_number) {
        let text = format!("The inbox has {order}, so shipping skips the copy.");
        return Some((text, Some(Subject::Shipments)));
    }

    let is_waiting = story.any(|status| status.messages > 0 && status.shipments == 0);
    if is_waiting && story.world.status(SHIPPING) == Status::Crashed {
        return Some(("The message waits until shipping is back.".to_owned(), None));
    }
    after_crash(story).map(|(text, subject)| (text.to_owned(), subject))
}

/// Says why an order went wrong.
fn failure(story: &Story, status: &OrderStatus) -> (String, Subject) {
    let order = order_number(status.order);
    if status.is_lost() {
        return (format!("Order {order} is saved but never published."), Subject::Shipments);
    }
    if status.is_phantom() {
        return (format!("Order {order} is published but never saved."), Subject::Database);
    }

    let text = match story.params().strategy {
        _ if status.messages == 1 => format!("The broker got no ack, so {order} ships twice."),
        PublishStrategy::Outbox => format!("The relay resent the row, so {order} ships twice."),
        _ => format!("Order {order} is published twice, and ships twice."),
    };
    (text, Subject::Shipments)
}

/// Says why a crash did no harm.
fn after_crash(story: &Story) -> Option<(&'static str, Option<Subject>)> {
    let first = story.orders.first()?;
    let has_crashed = |node| story.crashed.contains(&node);

    if has_crashed(ORDERS) && first.is_absent() {
        return Some(("Nothing was saved, so nothing needs to ship.", None));
    }
    if has_crashed(ORDERS) && first.is_committed && story.params().strategy.has_relay() {
        return Some(("The saved message survives the crash.", Some(Subject::Outbox)));
    }
    if has_crashed(RELAY) && first.messages > 0 && !story.is_marked_as_sent(first.order) {
        return Some(("Published, but not yet marked as sent.", Some(Subject::Outbox)));
    }
    if has_crashed(SHIPPING) && first.shipments == 1 && story.process(SHIPPING)?.crashed_after == 0
    {
        return Some(("The message waited, so the order still ships.", Some(Subject::Shipments)));
    }
    None
}

/// Returns the scene's text equivalent.
pub fn description(story: &Story) -> String {
    let design = match story.params().strategy {
        PublishStrategy::DatabaseFirst => "saves each order, and then publishes a message",
        PublishStrategy::BrokerFirst => "publishes a message, and then saves each order",
        PublishStrategy::Outbox => "saves each order with a message, which a relay publishes",
        PublishStrategy::ChangeDataCapture => "saves each order, and a connector publishes it",
    };
    let mut sentences =
        vec![format!("The order service {design}. A broker delivers the messages to shipping.")];

    for node in &story.crashed {
        let point = crash_point(story, *node).map(|point| format!(" {point}"));
        sentences.push(format!("{} crashed{}.", name(story, *node), point.unwrap_or_default()));
    }
    sentences.push(report::summarize(&story.world));
    sentences.extend(callout(story).map(|(text, _)| text));
    sentences.join(" ")
}
