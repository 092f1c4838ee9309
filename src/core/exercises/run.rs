//! A random run: it plays the clients and the bank, and injects a plan's faults.

use std::collections::BTreeMap;
use std::ops::RangeInclusive;

use hb_sim::Queue;
use hb_theory::Micros;
use serde_json::{Value, json};

use crate::failure::Result;
use crate::plan::{NodeFaultKind, Victim};
use crate::recording::CLIENT;
use crate::simulator::{Guarantee, Link, Network, Simulator};
use crate::workload::{bad_bank_request, mentions};
use crate::{Event, EventKind, Lane, MessageId, Plan, Program, Tests};

/// The one-way latency of a message without a fault.
const LATENCY: Micros = Micros::from_millis(15);
/// How long a client that retries waits for a reply.
const RETRY_TIMEOUT: Micros = Micros::from_millis(200);

/// A client's request, and what came of it.
pub struct Operation {
    /// The node that it was last sent to.
    pub node: Lane,
    pub body: Value,
    /// When it was first sent.
    pub sent: Micros,
    /// Each message that carried it.
    pub attempts: Vec<MessageId>,
    /// The first reply that isn't an error, and when it arrived.
    pub reply: Option<(MessageId, Micros)>,
}

/// A time in which some nodes were down or cut off.
pub struct Outage {
    pub nodes: Vec<Lane>,
    pub is_crash: bool,
    pub from: Micros,
    pub to: Micros,
}

/// Something that the tests have to do at a certain time.
enum Alarm {
    /// Send the plan's request with this index.
    Request(usize),
    /// Retry an operation, whose attempt has taken too long.
    Timeout { operation: usize, attempt: MessageId },
    /// Choose the victim of the plan's fault with this index, or start to wait for one.
    Fault(usize),
    /// Inject a fault that had been waiting for its victim.
    Strike { fault: usize, victim: Lane },
    /// End the outage with this index.
    Recovery(usize),
}

/// One run of a [`Plan`], and what its clients have seen.
pub struct Execution<'a> {
    pub simulator: Simulator<'a>,
    pub operations: Vec<Operation>,
    pub outages: Vec<Outage>,
    /// The requests that the bank has charged for, in order. A charge's number is its position
    /// from 1.
    pub charges: Vec<MessageId>,
    pub tests: &'a Tests,
    pub plan: &'a Plan,
    /// The bank's lane, if the workload has a bank.
    bank: Option<Lane>,
    alarms: Queue<Alarm>,
    /// The indices of the plan's faults that are waiting for their victim.
    armed: Vec<usize>,
    /// The index of the operation that each of the clients' messages is for.
    attempts: BTreeMap<MessageId, usize>,
}

impl<'a> Execution<'a> {
    pub fn new(program: &'a mut dyn Program, tests: &'a Tests, plan: &'a Plan) -> Self {
        let bank = tests.workload.has_bank().then_some(plan.nodes + 1);
        let network = Network {
            seed: plan.seed,
            latency: LATENCY,
            rates: plan.rates.clone(),
            planned: plan.message_faults.clone(),
            guarantees: link_guarantees(tests, plan.nodes, bank),
            ..Network::default()
        };

        let mut simulator = Simulator::new(program, plan.nodes, plan.seed, network);
        if bank.is_some() {
            simulator.recording.lanes.push("bank".to_owned());
        }

        Self {
            simulator,
            operations: Vec::new(),
            outages: Vec::new(),
            charges: Vec::new(),
            tests,
            plan,
            bank,
            alarms: Queue::new(),
            armed: Vec::new(),
            attempts: BTreeMap::new(),
        }
    }

    /// Runs the plan, and then the workload's checks on a network without faults.
    ///
    /// # Errors
    /// Returns the first failure of the program or of a check.
    pub fn execute(&mut self) -> Result {
        for (index, fault) in self.plan.faults.iter().enumerate() {
            self.alarms.schedule(fault.at, Alarm::Fault(index));
        }
        for (index, request) in self.plan.requests.iter().enumerate() {
            self.alarms.schedule(request.at, Alarm::Request(index));
        }
        for node in self.nodes() {
            self.simulator.start(node)?;
        }

        // Alarms that are due at the same time are a microsecond apart, so some ring after the end.
        self.run_for(self.plan.end.plus(Micros::from_millis(1)), |_| false)?;

        self.armed.clear();
        self.simulator.network.rates.clear();
        self.simulator.network.planned.clear();
        self.simulator.waiting_since = self.now();
        self.tests.workload.check(self)
    }

    /// Returns the lanes of the cluster's nodes.
    pub fn nodes(&self) -> RangeInclusive<Lane> {
        1..=self.plan.nodes
    }

    pub fn now(&self) -> Micros {
        self.simulator.now()
    }

    /// Returns the reply to an operation, and when it arrived.
    pub fn reply(&self, operation: &Operation) -> Option<(&Value, Micros)> {
        operation.reply.map(|(id, at)| (&self.simulator.message(id).body, at))
    }

    /// Iterates over the operations with a type.
    pub fn operations_of(&self, kind: &str) -> impl Iterator<Item = &Operation> + Clone {
        self.operations.iter().filter(move |operation| operation.body["type"] == kind)
    }

    /// Sends a client's request.
    pub fn request(&mut self, node: Lane, body: Value) {
        self.operations.push(Operation {
            node,
            body,
            sent: self.now(),
            attempts: Vec::new(),
            reply: None,
        });
        self.attempt(self.operations.len() - 1);
    }

    /// Runs for `duration`, or until `is_done` holds. Returns whether it does.
    ///
    /// # Errors
    /// Returns a failure if the program fails, or sends the bank a malformed request.
    pub fn run_for(&mut self, duration: Micros, is_done: impl Fn(&Self) -> bool) -> Result<bool> {
        let end = self.now().plus(duration);
        while !is_done(self) {
            let next_alarm = self.alarms.next_at().filter(|at| *at <= end);
            if let Some(new_events) = self.simulator.step(next_alarm.unwrap_or(end))? {
                for index in new_events {
                    let event = self.simulator.recording.events[index].clone();
                    self.observe(&event)?;
                }
            } else if next_alarm.is_some() {
                self.ring_next_alarm()?;
            } else {
                return Ok(false);
            }
        }
        Ok(true)
    }

    /// Sends the request of the operation with this index to its current node.
    fn attempt(&mut self, index: usize) {
        let operation = &mut self.operations[index];
        let id = self.simulator.request(CLIENT, operation.node, operation.body.clone());
        operation.attempts.push(id);
        self.attempts.insert(id, index);

        if self.tests.workload.retries() {
            let deadline = self.now().plus(RETRY_TIMEOUT);
            self.alarms.schedule(deadline, Alarm::Timeout { operation: index, attempt: id });
        }
    }

    /// Tries the next node, unless the operation has moved on since this attempt.
    fn retry(&mut self, index: usize, attempt: MessageId) {
        let operation = &mut self.operations[index];
        let is_current = operation.reply.is_none() && operation.attempts.last() == Some(&attempt);
        if is_current && self.tests.workload.retries() {
            operation.node = operation.node % self.plan.nodes + 1;
            self.attempt(index);
        }
    }

    fn ring_next_alarm(&mut self) -> Result {
        let Some(alarm) = self.alarms.pop().map(|entry| entry.event) else { return Ok(()) };
        match alarm {
            Alarm::Request(index) => {
                let request = self.plan.requests[index].clone();
                self.request(request.node, request.body);
            }
            Alarm::Timeout { operation, attempt } => self.retry(operation, attempt),
            Alarm::Fault(index) => self.choose_victim(index),
            Alarm::Strike { fault, victim } => self.inject(fault, victim),
            Alarm::Recovery(index) => self.recover(index)?,
        }
        Ok(())
    }

    /// Injects the plan's fault with this index, or arms it if it has to wait for its victim.
    fn choose_victim(&mut self, index: usize) {
        match self.plan.faults[index].victim {
            Victim::Node(node) => self.inject(index, node),
            Victim::Leader => {
                if let Some(leader) = self.simulator.reports.leader {
                    self.inject(index, leader);
                }
            }
            Victim::NextTo(_) | Victim::Sending { .. } => self.armed.push(index),
        }
    }

    /// Starts the outage of the plan's fault with this index, and schedules its end.
    fn inject(&mut self, index: usize, victim: Lane) {
        let fault = &self.plan.faults[index];
        let from = self.now();
        if from >= self.plan.end || !self.simulator.is_up(victim) {
            return;
        }

        let nodes = match fault.kind {
            NodeFaultKind::Crash => {
                self.simulator.crash(victim);
                vec![victim]
            }
            NodeFaultKind::Partition(size) => {
                let group: Vec<_> =
                    (0..size).map(|offset| (victim - 1 + offset) % self.plan.nodes + 1).collect();
                for &node in &group {
                    self.simulator.record(node, EventKind::CutOff);
                }
                self.simulator.network.partitions.push(group.clone());
                group
            }
        };

        let end = from.plus(fault.duration).min(self.plan.end);
        let to = self.alarms.schedule(end, Alarm::Recovery(self.outages.len()));
        self.outages.push(Outage { nodes, is_crash: fault.kind == NodeFaultKind::Crash, from, to });
    }

    /// Ends the outage with this index.
    fn recover(&mut self, index: usize) -> Result {
        let Outage { nodes, is_crash, .. } = &self.outages[index];
        if *is_crash {
            return self.simulator.start(nodes[0]);
        }

        let partitions = &mut self.simulator.network.partitions;
        if let Some(position) = partitions.iter().position(|group| group == nodes) {
            partitions.remove(position);
        }
        for &node in nodes {
            self.simulator.record(node, EventKind::Reconnected);
        }
        Ok(())
    }

    /// Lets the clients, the bank, and the armed faults react to an event.
    fn observe(&mut self, event: &Event) -> Result {
        match event.kind {
            EventKind::Received(id) if event.lane == CLIENT => self.receive_reply(id, event.at),
            EventKind::Received(id) if Some(event.lane) == self.bank => self.serve_bank(id)?,
            _ => self.trigger_fault(event),
        }
        Ok(())
    }

    /// Schedules the first fault that has been waiting for this event, if there is one.
    fn trigger_fault(&mut self, event: &Event) {
        let is_triggered = |&index: &usize| match (&self.plan.faults[index].victim, &event.kind) {
            (Victim::NextTo(topic), EventKind::Received(id)) => {
                self.simulator.message(*id).body["type"] == *topic
            }
            (Victim::NextTo(topic), EventKind::Reported(report)) => report["type"] == *topic,
            (Victim::Sending { node, value }, EventKind::Sent(id)) => {
                let message = self.simulator.message(*id);
                message.from == *node
                    && message.to != *node
                    && mentions(&message.body, &json!(value))
            }
            _ => false,
        };
        let Some(position) = self.armed.iter().position(is_triggered) else { return };

        let index = self.armed.remove(position);
        let at = event.at.plus(self.plan.faults[index].lag);
        self.alarms.schedule(at, Alarm::Strike { fault: index, victim: event.lane });
    }

    fn receive_reply(&mut self, id: MessageId, at: Micros) {
        let message = self.simulator.message(id);
        let Some(attempt) = message.reply_to else { return };
        let Some(&index) = self.attempts.get(&attempt) else { return };

        if message.body["error"].is_null() {
            self.operations[index].reply.get_or_insert((id, at));
        } else {
            self.retry(index, attempt);
        }
    }

    /// Returns the position in `charges` of the bank's first charge with a reference.
    pub fn first_charge(&self, reference: &Value) -> Option<usize> {
        let has_reference =
            |&charge: &MessageId| self.simulator.message(charge).body["reference"] == *reference;
        self.charges.iter().position(has_reference)
    }

    fn serve_bank(&mut self, id: MessageId) -> Result {
        let body = &self.simulator.message(id).body;
        let number = match (body["type"].as_str(), &body["reference"]) {
            (Some("charge"), Value::String(_)) if body["amount"].is_u64() => {
                self.charges.push(id);
                Some(self.charges.len())
            }
            (Some("find"), reference @ Value::String(_)) => {
                self.first_charge(reference).map(|position| position + 1)
            }
            _ => return Err(bad_bank_request(body).at(self.now())),
        };

        if self.simulator.is_request(id) {
            self.simulator.reply(id, json!({ "charge": number }));
        }
        Ok(())
    }
}

/// Returns the links that are safe from some or all random faults.
fn link_guarantees(tests: &Tests, nodes: usize, bank: Option<Lane>) -> BTreeMap<Link, Guarantee> {
    let mut guarantees = BTreeMap::new();
    for node in 1..=nodes {
        // A client that doesn't retry couldn't recover from a fault.
        if !tests.workload.retries() {
            guarantees.insert((CLIENT, node), Guarantee::Perfect);
            guarantees.insert((node, CLIENT), Guarantee::Perfect);
        }

        // The bank gets its requests in order and exactly once, but can be slow to reply.
        if let Some(bank) = bank {
            guarantees.insert((node, bank), Guarantee::Perfect);
            guarantees.insert((bank, node), Guarantee::ExactlyOnce);
        }
    }
    guarantees
}
