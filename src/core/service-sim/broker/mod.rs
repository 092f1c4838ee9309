//! A message broker: a work queue, a partitioned log, or plain pub/sub.

mod assignment;
mod config;
mod group;

use std::{
    collections::{BTreeMap, VecDeque},
    sync::Arc,
};

use hb_theory::Micros;
use hb_theory::prose::format_thousands;

use self::group::Group;
pub use self::{
    assignment::{Assignor, partition},
    config::*,
};
use crate::{
    ComponentId, ComponentKind, Counter, Error, Failure, FaultKind, Node, Service,
    data::pair,
    duration,
    engine::{Builder, Component, Context, JobId, Reply, Request, Response, wrap},
    error::Field,
    key_map::RecentMap,
    limits,
};

/// A published request, as one group holds it.
#[derive(Clone, Copy, Debug)]
struct Message {
    request: Request,
    /// Its position among all published messages, from 0.
    sequence: u64,
    /// Its partition in a log, counting across topics. Otherwise 0.
    partition: usize,
    poison: bool,
    deliveries: u32,
}

/// The state of a [`Broker`] during a run.
#[derive(Clone, Debug)]
pub(crate) struct BrokerState {
    node: Node,
    config: Arc<Broker>,
    groups: Vec<Group>,
    published: u64,
    /// A log's latest messages, for replay.
    retained: VecDeque<Message>,
    /// Publishers that are waiting for a credit.
    blocked: VecDeque<JobId>,
    idempotency_keys: RecentMap<(), { limits::HISTORY }>,
    /// The longest time for which a fault holds a new message.
    reorder: Micros,
    /// The messages that it's holding, by the token of the timer that releases them.
    held: BTreeMap<u64, Message>,
}

impl BrokerState {
    /// Creates an empty broker, and connects it to its consumers.
    ///
    /// # Errors
    ///
    /// Fails if a group's call is invalid or doesn't name a service.
    pub fn new(
        builder: &mut Builder,
        field: &Field,
        id: ComponentId,
        config: &Broker,
        services: &[Service],
    ) -> Result<Self, Error> {
        let mut groups = Vec::new();
        for (field, group) in field.key("groups").items(&config.groups) {
            let edge = builder.connect(
                &field.key("consumer"),
                id,
                None,
                &group.consumer,
                &[ComponentKind::Service],
            )?;

            let topology = &builder.topology;
            let is_consumer = |service: &&Service| {
                topology.component(&service.name) == Some(topology.edges[edge.0].to)
            };
            let standby = services.iter().find(is_consumer).map_or(0, |service| service.standby);
            groups.push(Group::new(topology, edge, config, group, standby));
        }

        builder.cx.set_timer(id, Micros::ZERO, Group::REBALANCE);
        Ok(Self {
            node: Node { component: id, instance: 0 },
            config: Arc::new(config.clone()),
            groups,
            published: 0,
            retained: VecDeque::new(),
            blocked: VecDeque::new(),
            idempotency_keys: RecentMap::default(),
            reorder: Micros::ZERO,
            held: BTreeMap::new(),
        })
    }

    fn is_full(&self) -> bool {
        self.config
            .capacity
            .is_some_and(|capacity| self.groups.iter().any(|group| group.backlog >= capacity))
    }

    /// Acknowledges a publisher, and gives its message to every group unless it's a duplicate.
    fn publish(&mut self, cx: &mut Context, id: JobId) {
        let Some(job) = cx.jobs.get(id) else { return };
        let request = job.request;
        let topic = job.endpoint;
        cx.respond(id, Ok(Response::default()));

        if let Some(key) = request.idempotency_key {
            let key = pair(pair(key, request.key), topic as u64);
            if self.idempotency_keys.get(key).is_some() {
                return;
            }
            self.idempotency_keys.insert(key, ());
        }

        let sequence = self.published;
        self.published += 1;
        let mut message = Message {
            request,
            sequence,
            partition: 0,
            poison: self.config.poison.contains(&sequence),
            deliveries: 0,
        };

        if let BrokerKind::Log { partitions } = self.config.kind {
            let partition = match self.config.partition_by {
                PartitionBy::Key => partition(request.key.to_string().as_bytes(), partitions),
                PartitionBy::RoundRobin => wrap(sequence, partitions),
            };
            message.partition = topic * partitions + partition;

            self.retained.push_back(message);
            if self.retained.len() > self.config.retention {
                self.retained.pop_front();
            }
        } else if self.reorder > Micros::ZERO {
            let delay = duration::scale(self.reorder, cx.random(self.node.component).unit());
            // Counting down keeps these tokens apart from the groups'.
            let token = u64::MAX - sequence;
            self.held.insert(token, message);
            return cx.set_timer(self.node.component, delay, token);
        }

        for group in &mut self.groups {
            group.push(cx, message);
        }
    }

    /// Admits blocked publishers and delivers what it can.
    fn dispatch(&mut self, cx: &mut Context) {
        while !self.is_full()
            && let Some(job) = self.blocked.pop_front()
        {
            self.publish(cx, job);
        }
        for group in &mut self.groups {
            group.dispatch(cx);
        }

        let backlog: usize = self.groups.iter().map(|group| group.backlog).sum();
        if backlog > limits::BACKLOG {
            cx.halt(format!(
                "{} holds more than {} messages. \
                 Set its capacity, add consumers, or lower the load.",
                self.config.name,
                format_thousands(limits::BACKLOG as u64)
            ));
        }
    }
}

impl Component for BrokerState {
    fn serve(&mut self, cx: &mut Context, job: JobId) {
        cx.work(job, &self.config.publish_time);
    }

    fn worked(&mut self, cx: &mut Context, job: JobId) {
        if self.is_full() {
            match self.config.when_full {
                WhenFull::Reject => return cx.respond(job, Err(Failure::QueueFull)),
                WhenFull::Block => cx.count(self.node, Counter::Waited),
            }
        }

        self.blocked.push_back(job);
        self.dispatch(cx);
    }

    fn completed(&mut self, cx: &mut Context, token: u64, reply: Reply) {
        for group in &mut self.groups {
            group.completed(cx, token, reply);
        }
        self.dispatch(cx);
    }

    fn timer(&mut self, cx: &mut Context, token: u64) {
        let released = self.held.remove(&token);
        for group in &mut self.groups {
            if let Some(message) = released {
                group.push(cx, message);
            } else if token == Group::REBALANCE {
                group.rebalance(cx);
            } else {
                group.time_out(cx, token);
            }
        }
        self.dispatch(cx);
    }

    fn fault(&mut self, cx: &mut Context, node: Node, kind: FaultKind) {
        if let FaultKind::Reorder(delay) = kind
            && node == self.node
        {
            self.reorder = delay;
        }

        for group in &mut self.groups {
            group.fault(cx, node, kind);
            if node == self.node && kind == FaultKind::Replay {
                for &message in &self.retained {
                    group.replay(cx, message);
                }
            }
        }

        // Waiting lets simultaneous faults cause a single rebalance.
        cx.set_timer(self.node.component, Micros::ZERO, Group::REBALANCE);
    }

    fn clone_box(&self) -> Box<dyn Component> {
        Box::new(self.clone())
    }
}
