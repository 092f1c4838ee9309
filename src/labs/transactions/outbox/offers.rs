//! What the reader can do. The crashes that matter are hard to time, so each has a replay.

use hb_sim::{ActionTarget, Offer, Run, offer};

use super::node::{DATABASE, ORDERS, RELAY, SHIPPING};
use super::params::{CONSUMER_CRASH_LINE, CRASH_LINE, INBOX, NO_CRASH, REJECT_FIRST};

/// The line that completes the order service's first write, in every strategy.
const FIRST_WRITE_LINE: u8 = 4;
/// The line on which the relay or the connector publishes.
const PUBLISH_LINE: u8 = 7;
/// The line on which the consumer commits a shipment.
const SHIPMENT_LINE: u8 = 5;

/// Returns the offers for a selection.
pub(super) fn for_selection(run: &Run, selection: ActionTarget) -> Vec<Offer> {
    let crash = |label, line| Offer::rerun(CRASH_LINE.id(), label, run.with(CRASH_LINE, line));

    let mut offers = offer::standard(run, selection);
    match selection {
        ActionTarget::World => {
            let healthy = run.with(CRASH_LINE, NO_CRASH).with(CONSUMER_CRASH_LINE, NO_CRASH);
            offers.push(Offer::rerun(CRASH_LINE.id(), "Replay with no scheduled crash", healthy));
        }
        ActionTarget::Node(ORDERS) => {
            offers.push(crash("Replay, crashing after one write", FIRST_WRITE_LINE));
        }
        ActionTarget::Node(RELAY) => {
            offers.push(crash("Replay, crashing after it publishes", PUBLISH_LINE));
        }
        ActionTarget::Node(SHIPPING) => {
            let crashing = run.with(CONSUMER_CRASH_LINE, SHIPMENT_LINE);
            let label = "Replay, crashing before its ack";
            offers.push(Offer::rerun(CONSUMER_CRASH_LINE.id(), label, crashing));

            let has_inbox = run.config.get(INBOX);
            let label = if has_inbox { "Replay without an inbox" } else { "Replay with an inbox" };
            offers.push(Offer::rerun(INBOX.id(), label, run.with(INBOX, !has_inbox)));
        }
        ActionTarget::Node(DATABASE) => {
            let rejects = run.config.get(REJECT_FIRST);
            let verb = if rejects { "accepting" } else { "rejecting" };
            let label = format!("Replay, {verb} the first order");
            offers.push(Offer::rerun(REJECT_FIRST.id(), label, run.with(REJECT_FIRST, !rejects)));
        }
        _ => {}
    }
    offers
}
