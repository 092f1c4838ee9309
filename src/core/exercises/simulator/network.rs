//! Decides when each message arrives, if it does.
//!
//! Latency is constant unless a message has a [`MessageFault`]. A shrunk run is therefore orderly
//! except where its failure needs disorder.

use std::collections::BTreeMap;

use hb_theory::{Micros, Random};
use serde::{Deserialize, Serialize};

use super::LANE_BITS;
use crate::recording::CLIENT;
use crate::{Lane, Loss, Message};

/// The longest extra delay, in milliseconds.
const MAX_DELAY: u64 = 200;
/// The latency of a message that a node sends to itself.
const LOOPBACK_LATENCY: Micros = Micros(1);

/// One direction between two participants, as the sender and then the receiver.
pub type Link = (Lane, Lane);

/// A fault that affects one message.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct MessageFault {
    /// The link that the message is on.
    pub link: Link,
    /// How many messages went that way before it.
    pub position: u64,
    /// What happens to the message. Saved recordings use the other name.
    #[serde(rename = "mishap")]
    pub kind: MessageFaultKind,
    /// How late the message or its copy is, unless it's lost.
    pub delay: Micros,
}

/// What the network can do to one message.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum MessageFaultKind {
    /// The message never arrives.
    Loss,
    /// The message arrives on time, and a copy arrives late.
    Duplicate,
    /// The message arrives late.
    Delay,
}

/// A limit on the random faults that a link can have.
#[derive(Clone, Copy)]
pub enum Guarantee {
    /// Each message arrives once, but can be late.
    ExactlyOnce,
    /// Each message arrives once and on time.
    Perfect,
}

/// What becomes of one copy of a message.
#[derive(Clone, Copy)]
pub struct Delivery {
    /// How long after it's sent it arrives, or would have.
    pub delay: Micros,
    /// Why it doesn't arrive, if it doesn't.
    pub loss: Option<Loss>,
}

/// The links between the participants.
#[derive(Default)]
pub struct Network {
    /// The run's seed, which decides the random faults.
    pub seed: u64,
    /// The one-way latency of a message without a fault.
    pub latency: Micros,
    /// The chance of each kind of fault, in percent.
    pub rates: Vec<(MessageFaultKind, i64)>,
    /// The faults to cause, besides the random ones.
    pub planned: Vec<MessageFault>,
    /// The faults that have happened so far.
    pub faults: Vec<MessageFault>,
    /// The links that have a guarantee. The others can have any fault.
    pub guarantees: BTreeMap<Link, Guarantee>,
    /// The groups of nodes that are cut off from the other nodes. Clients reach every node.
    pub partitions: Vec<Vec<Lane>>,
    /// The number of messages so far on each link.
    pub counts: BTreeMap<Link, u64>,
}

impl Network {
    /// Returns [`Loss::Partition`] if a partition currently separates two participants.
    pub fn partition_between(&self, from: Lane, to: Lane) -> Option<Loss> {
        let is_cut = from != CLIENT
            && to != CLIENT
            && self.partitions.iter().any(|group| group.contains(&from) != group.contains(&to));
        is_cut.then_some(Loss::Partition)
    }

    /// Sends a message, and returns what becomes of each of its copies.
    pub fn transmit(&mut self, &Message { from, to, .. }: &Message) -> Vec<Delivery> {
        if from == to {
            return vec![Delivery { delay: LOOPBACK_LATENCY, loss: None }];
        }

        let link = (from, to);
        let position = self.take_position(link);

        // Shrinking replays a subset of a run's faults, so planned faults take precedence.
        let fault =
            self.planned_fault(link, position).or_else(|| self.random_fault(link, position));

        let on_time = Delivery { delay: self.latency, loss: self.partition_between(from, to) };
        let Some(fault) = fault else {
            return vec![on_time];
        };
        self.faults.push(fault);

        let late = Delivery { delay: self.latency.plus(fault.delay), ..on_time };
        match fault.kind {
            MessageFaultKind::Loss => vec![on_time.dropped()],
            MessageFaultKind::Duplicate => vec![on_time, late],
            MessageFaultKind::Delay => vec![late],
        }
    }

    /// Counts a new message on a link, and returns how many came before it.
    fn take_position(&mut self, link: Link) -> u64 {
        let count = self.counts.entry(link).or_default();
        let position = *count;
        *count += 1;
        position
    }

    fn planned_fault(&self, link: Link, position: u64) -> Option<MessageFault> {
        self.planned.iter().find(|fault| fault.link == link && fault.position == position).copied()
    }

    /// Draws for each kind of fault in turn, and returns the first that occurs and is allowed.
    fn random_fault(&self, link: Link, position: u64) -> Option<MessageFault> {
        let mut random = self.random_stream(link, position);
        let delay = Micros::from_millis(1 + random.below(MAX_DELAY));

        for &(kind, rate) in &self.rates {
            let occurs = random.chance(rate);
            if occurs && self.allows(link, kind) {
                return Some(MessageFault { link, position, kind, delay });
            }
        }
        None
    }

    /// Returns a message's own random numbers, so that traffic on other links can't change them.
    fn random_stream(&self, (from, to): Link, position: u64) -> Random {
        // The position, the sender, and the receiver each have their own bits of the ID.
        let link_id = ((from << LANE_BITS) | to) as u64;
        let stream_id = (position << (2 * LANE_BITS)) | link_id;

        // The nodes' streams use the seed itself, and their IDs overlap with these.
        Random::stream(!self.seed, stream_id)
    }

    fn allows(&self, link: Link, kind: MessageFaultKind) -> bool {
        match self.guarantees.get(&link) {
            None => true,
            Some(Guarantee::ExactlyOnce) => kind == MessageFaultKind::Delay,
            Some(Guarantee::Perfect) => false,
        }
    }
}

impl Delivery {
    /// Marks it as dropped, unless a partition has already lost it.
    fn dropped(self) -> Self {
        Self { loss: self.loss.or(Some(Loss::Dropped)), ..self }
    }
}
