//! The scene's words.

use hb_diagram::scene::Tone;
use hb_sim::protocol::{NodeId, Status};

use super::story::Story;
use crate::outbox::program::PublishStrategy;
use crate::outbox::report::{self, OrderStatus};
use crate::outbox::state::{BROKER, DATABASE, ORDERS, RELAY, SHIPPING};

/// Returns a node's name.
pub fn name(story: &Story, node: NodeId) -> String {
    match node {
        ORDERS => "Order service".to_owned(),
        DATABASE if story.saved_orders > 1 => format!("Database: {} orders", story.saved_orders),
        DATABASE => "Database".to_owned(),
        BROKER => "Message broker".to_owned(),
        _ => hb_sim::prose::capitalize(&story.params().name(node)),
    }
}

/// Says that a node is down, or has been.
pub fn status(story: &Story, node: NodeId) -> Option<(&'static str, Tone)> {
    match story.world.status(node) {
        Status::Crashed => Some(("crashed", Tone::Red)),
        Status::Paused => Some(("paused", Tone::Gray)),
        Status::Up => story.crashed.contains(&node).then_some(("restarted", Tone::Gray)),
    }
}

/// Returns the labels of the write to the database and of the write to the broker.
pub const fn writes(strategy: PublishStrategy) -> [&'static str; 2] {
    match strategy {
        PublishStrategy::DatabaseFirst => ["1. save", "2. publish"],
        PublishStrategy::BrokerFirst => ["2. save", "1. publish"],
        PublishStrategy::Outbox => ["1. save both", "3. publish"],
        PublishStrategy::ChangeDataCapture => ["1. save", "3. publish"],
    }
}

/// Says whether an order has shipped as it should, once that is known.
pub fn verdict(order: &OrderStatus) -> Option<(&'static str, Tone)> {
    match order.shipments {
        0 => order.is_lost().then_some(("✗ Never ships", Tone::Red)),
        1 if order.is_committed => Some(("✓ Shipped", Tone::Green)),
        1 if order.is_phantom() => Some(("✗ Shipped", Tone::Red)),
        1 => Some(("Shipped", Tone::Gray)),
        2 => Some(("✗ Shipped twice", Tone::Red)),
        _ => Some(("✗ Shipped again", Tone::Red)),
    }
}

/// Explains the moment.
pub fn callout(story: &Story) -> Option<&'static str> {
    let order = story.order;
    if order.is_wrong() {
        return Some(failure(story));
    }

    let is_down = |node| story.world.status(node) == Status::Crashed;
    let is_published = order.messages > 0;
    let is_relayed = order.is_committed && story.params().strategy.has_relay();

    Some(if story.has_skipped {
        "Shipping has seen this order, so it skips the copy."
    } else if is_published && order.shipments == 0 && is_down(SHIPPING) {
        "The message waits until Shipping is back."
    } else if order.is_absent() {
        "Nothing was saved, so nothing needs to ship."
    } else if is_relayed && is_published && is_down(RELAY) && !story.is_marked_as_sent() {
        "Published, but not yet marked as sent."
    } else if is_relayed && story.crashed.contains(&ORDERS) {
        "The saved message survives the service’s crash."
    } else if order.is_committed && order.shipments == 1 {
        "The order is saved, published, and shipped once."
    } else {
        return None;
    })
}

/// Says why the order went wrong.
fn failure(story: &Story) -> &'static str {
    let order = story.order;
    if order.is_lost() {
        "Saved, then a crash: Shipping is never told."
    } else if order.is_phantom() && story.is_rejected() {
        "The order is rejected after its message has left."
    } else if order.is_phantom() {
        "Published, then a crash: the order is lost."
    } else if order.messages == 1 {
        "The broker got no ack, so it delivered again."
    } else if story.params().strategy.has_relay() {
        "Not yet marked as sent, it was published again."
    } else {
        "The message was published more than once."
    }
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
        sentences.push(format!("The {} node crashed.", story.params().name(*node)));
    }
    sentences.push(report::summarize(&story.world));
    sentences.extend(callout(story).map(str::to_owned));
    sentences.join(" ")
}
