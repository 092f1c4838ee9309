//! Review drill on how many shipments result when a process crashes between two lines.

use super::Metric;
use hb_sim::{Draw, Drill};

pub(super) const ALL: &[Drill] = &[Drill::new("how-many-parcels", Metric::Shipments.id())
    .question("{way} It crashes right after {line}, then restarts. Shipping {inbox}. How many shipments go out for this order?")
    .run("strategy={set};crash-line={number};inbox={on};orders=1")
    .draws(&[
        Draw::new(
            &["way", "set", "number", "line", "so"],
            &[
                &[DATABASE_FIRST, "database-first", "4", "the commit", "The order is committed, but nothing will ever send its message."],
                &[OUTBOX, "outbox", "7", "sending, before marking the row as sent", WHY_RESENT],
                &[BROKER_FIRST, "broker-first", "3", "sending", "The message is published and processed even though the order was never committed."],
                &[CAPTURE, "cdc", "7", "sending, before saving its log position", WHY_RESENT],
                &[DATABASE_FIRST, "database-first", "6", "sending", "A message in flight still arrives after its sender crashes."],
            ],
        ),
        Draw::new(
            &["inbox", "on"],
            &[
                &["doesn’t deduplicate messages", "off"],
                &["records each message and skips duplicates", "on"],
                &["doesn’t deduplicate messages", "off"],
            ],
        ),
    ])
    .answers(&[("0", "None", "{so}"), ("1", "One", "{so}"), ("2", "Two", "{so}")])
    .explanation("You can’t write to two systems atomically. An outbox or change data capture ensures that the message is sent at least once, and an inbox ensures that it takes effect only once.")];

const DATABASE_FIRST: &str = "A service commits an order, then sends its message.";
const BROKER_FIRST: &str = "A service sends an order’s message, then commits the order.";
const OUTBOX: &str =
    "A relay sends the message that a service wrote to its outbox along with an order.";
const CAPTURE: &str =
    "A connector reads a committed order from the database log and sends its message.";
const WHY_RESENT: &str = "After restarting, the sender doesn’t know it already sent the message, so it sends it again. Only deduplication at the consumer catches that.";
