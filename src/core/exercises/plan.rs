//! Generates the requests and faults of a random run.

use std::ops::RangeInclusive;

use hb_theory::{Micros, Random, cast};
use serde::{Deserialize, Serialize};
use serde_json::Value;

use crate::recording::millis;
use crate::simulator::{MessageFault, MessageFaultKind};
use crate::{FaultKind, Lane, Tests};

/// When the first request or fault can come.
pub(crate) const START: Micros = Micros::from_millis(20);
/// How long before a plan's end its last crash or partition can come.
const END_MARGIN: Micros = Micros::from_millis(20);
/// How long the smallest run lasts, in milliseconds.
const BASE_MILLIS: u64 = 500;
/// How much longer a run lasts for each percent of its size, in milliseconds.
const MILLIS_PER_PERCENT: u64 = 15;

/// The fewest requests in a run, if the tests allow that many.
const MIN_REQUESTS: u64 = 3;
/// The most by which a request follows one that it should overlap, in milliseconds.
const MAX_OVERLAP_GAP: u64 = 80;
/// The percentages of reads, of which each run picks one.
const READ_PERCENTAGES: [i64; 3] = [50, 50, 85];

/// The chances of a message fault, in percent, of which each run picks one for each kind.
const FAULT_RATES: [i64; 4] = [0, 5, 15, 35];
/// The chance that a crash or a partition ignores the workload's targets, in percent.
const UNTARGETED_PERCENT: i64 = 40;
/// The lags of a fault that waits for its victim, in milliseconds. They put it between the steps of
/// whatever the victim does next.
const LAGS: [u64; 5] = [0, 0, 20, 35, 35];
/// How long a short crash lasts, in milliseconds. It ends within a round trip, while messages are
/// still in flight.
const SHORT_CRASH_MILLIS: RangeInclusive<u64> = 5..=30;
/// The chance that a crash is short, in percent.
const SHORT_CRASH_PERCENT: i64 = 50;
/// How long any other crash lasts, in milliseconds.
const LONG_CRASH_MILLIS: RangeInclusive<u64> = 30..=400;
/// How long a partition lasts, in milliseconds.
const PARTITION_MILLIS: RangeInclusive<u64> = 60..=1_500;

/// Everything that decides a run, besides the reader's code.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
pub struct Plan {
    pub(crate) seed: u64,
    /// The size of the cluster.
    pub(crate) nodes: usize,
    /// When the requests and all faults end.
    pub(crate) end: Micros,
    pub(crate) requests: Vec<Request>,
    /// The crashes and partitions to cause.
    pub(crate) faults: Vec<NodeFault>,
    /// The chance of each kind of message fault, in percent.
    pub(crate) rates: Vec<(MessageFaultKind, i64)>,
    /// The message faults to cause, besides the random ones. Saved recordings use the other name.
    #[serde(rename = "incidents")]
    pub(crate) message_faults: Vec<MessageFault>,
}

/// A request that a client sends to a node.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
pub(crate) struct Request {
    pub at: Micros,
    pub node: Lane,
    pub body: Value,
}

/// A crash or a partition.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
pub(crate) struct NodeFault {
    /// When it strikes, or starts to wait for its victim.
    pub at: Micros,
    /// How long after its victim is known it strikes.
    pub lag: Micros,
    pub duration: Micros,
    pub kind: NodeFaultKind,
    pub victim: Victim,
}

/// What a [`NodeFault`] does to its victim.
#[derive(Clone, Copy, Debug, PartialEq, Serialize, Deserialize)]
pub(crate) enum NodeFaultKind {
    /// Stops the victim, which loses everything but its disk.
    Crash,
    /// Cuts off this many nodes: the victim, and those after it.
    Partition(usize),
}

/// How a [`NodeFault`] chooses its node.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
pub(crate) enum Victim {
    /// This node, whatever it is doing.
    Node(Lane),
    /// The latest leader, if it's still up.
    Leader,
    /// The next node to handle a message, or make a report, of this type. The fault waits for it.
    NextTo(String),
    /// This node, as soon as it sends this number to anyone else. The fault waits for that.
    Sending { node: Lane, value: u64 },
}

impl Plan {
    /// Generates the run with this index, from 0.
    pub(crate) fn generate(tests: &Tests, index: u32) -> Self {
        let random = &mut Random::from_seed(index.into());
        let size_percent = random_size(random, tests, index);
        let is_in_first_fifth = index < tests.runs / 5;
        let nodes = if is_in_first_fifth { tests.nodes[0] } else { pick(random, &tests.nodes) };

        let mut plan = Self {
            seed: index.into(),
            nodes,
            end: Micros::from_millis(BASE_MILLIS + MILLIS_PER_PERCENT * size_percent),
            requests: Vec::new(),
            faults: Vec::new(),
            rates: Vec::new(),
            message_faults: Vec::new(),
        };
        plan.add_requests(random, tests, size_percent);
        for &kind in &tests.faults {
            plan.add_faults(random, tests, kind, size_percent);
        }
        plan
    }

    fn add_requests(&mut self, random: &mut Random, tests: &Tests, size_percent: u64) {
        let most = tests.requests as u64;
        let count = (most * size_percent / 100).max(MIN_REQUESTS).min(most);
        let read_percent = pick(random, &READ_PERCENTAGES);

        for number in 1..=count {
            let any_time = random_millis(random, millis(START)..=millis(self.end));
            let any_node = self.random_node(random);

            // Races need requests that overlap, so most come with or soon after the one before.
            let (at, node) = match (self.requests.last(), random.below(5)) {
                (Some(last), 0) => (last.at, last.node),
                (Some(last), 1 | 2) => {
                    let gap = random_millis(random, 0..=MAX_OVERLAP_GAP);
                    (last.at.plus(gap).min(self.end), any_node)
                }
                _ => (any_time, any_node),
            };

            let body = tests.workload.request(random, number, read_percent);
            let node = tests.workload.receiver(&body).unwrap_or(node);
            self.requests.push(Request { at, node, body });
        }
    }

    /// Adds a random amount of one kind of fault. The amount can be zero, because leaving out some
    /// kinds in each run finds more bugs (Groce and others, *Swarm Testing*, 2012).
    fn add_faults(
        &mut self,
        random: &mut Random,
        tests: &Tests,
        kind: FaultKind,
        size_percent: u64,
    ) {
        let rate = pick(random, &FAULT_RATES);
        // The smallest runs have up to two, and the largest up to four.
        let count = random.below(3 + size_percent / 40);
        let largest_minority = ((self.nodes - 1) / 2).max(1);
        let minority = 1 + cast::<usize>(random.below(largest_minority as u64));

        match kind {
            FaultKind::Loss => self.rates.push((MessageFaultKind::Loss, rate)),
            FaultKind::Duplicates => self.rates.push((MessageFaultKind::Duplicate, rate)),
            FaultKind::Delays => self.rates.push((MessageFaultKind::Delay, rate * 3 / 2)),
            FaultKind::Partitions => {
                for _ in 0..count {
                    self.add_node_fault(random, tests, NodeFaultKind::Partition(minority));
                }
            }
            FaultKind::Crashes => {
                for _ in 0..count * 3 / 2 {
                    self.add_node_fault(random, tests, NodeFaultKind::Crash);
                }
            }
        }
    }

    fn add_node_fault(&mut self, random: &mut Random, tests: &Tests, kind: NodeFaultKind) {
        let targets = tests.workload.targets();
        let victim = if targets.is_empty() || random.chance(UNTARGETED_PERCENT) {
            Victim::Node(self.random_node(random))
        } else {
            pick(random, &targets)
        };

        let lag = match victim {
            Victim::NextTo(_) => Micros::from_millis(pick(random, &LAGS)),
            _ => Micros::ZERO,
        };
        let durations = match kind {
            NodeFaultKind::Crash => {
                let is_short = random.chance(SHORT_CRASH_PERCENT);
                if is_short { SHORT_CRASH_MILLIS } else { LONG_CRASH_MILLIS }
            }
            NodeFaultKind::Partition(_) => PARTITION_MILLIS,
        };
        let duration = random_millis(random, durations);
        let at = random_millis(random, millis(START)..=millis(self.end.minus(END_MARGIN)));

        self.faults.push(NodeFault { at, lag, duration, kind, victim });
    }

    fn random_node(&self, random: &mut Random) -> Lane {
        1 + cast::<usize>(random.below(self.nodes as u64))
    }
}

/// Returns a run's size, as a percentage of the largest that the tests allow.
fn random_size(random: &mut Random, tests: &Tests, index: u32) -> u64 {
    // The runs grow over the first half, so that an easy bug fails a small one.
    let grown = (200 * u64::from(index + 1) / u64::from(tests.runs)).min(100);

    // Some bugs need a quiet run, in which nothing overwrites the evidence.
    let is_busy = random.chance(50);
    if is_busy { grown } else { grown.min(5 + random.below(20)) }
}

/// Returns a whole number of milliseconds in a range, which must not be empty.
fn random_millis(random: &mut Random, range: RangeInclusive<u64>) -> Micros {
    let (low, high) = range.into_inner();
    Micros::from_millis(low + random.below(high - low + 1))
}

/// Returns one of the items, of which there has to be at least one.
pub(crate) fn pick<T: Clone>(random: &mut Random, items: &[T]) -> T {
    items[cast::<usize>(random.below(items.len() as u64))].clone()
}
