//! Describes a design as an architecture diagram.

use hb_diagram::{Component, Connection, Diagram, Kind};
use hb_theory::prose::count;

use crate::{
    Broker, BrokerKind, Cache, Call, Database, DatabaseKind, Design, Replication, Service, Step,
    display_name,
};

/// The verb of a call that changes a value.
const WRITE: &str = "write";

/// The most verbs that a label lists. With more, it counts the calls instead.
const MAX_VERBS: usize = 2;

/// A call that a component makes.
#[derive(Clone, Copy, PartialEq)]
struct Use<'a> {
    caller: &'a str,
    /// What it does, in one word.
    verb: &'a str,
    call: &'a Call,
    /// Whether it's the path around a cache that fails open, which no step takes by itself.
    is_bypass: bool,
}

impl<'a> Use<'a> {
    const fn new(caller: &'a str, verb: &'a str, call: &'a Call) -> Self {
        Self { caller, verb, call, is_bypass: false }
    }

    /// Returns the call that `caller` makes to a cache's origin while the cache is down.
    const fn bypass(caller: &'a str, cache: &'a Cache) -> Self {
        Self { caller, verb: "bypass", call: &cache.origin, is_bypass: true }
    }

    /// Returns the name of the component that is called, without the endpoint.
    fn callee(self) -> &'a str {
        let address = self.call.to.as_str();
        address.split_once('.').map_or(address, |(component, _)| component)
    }
}

impl Design {
    /// Returns a diagram whose components are indexed by their [`ComponentId`](crate::ComponentId).
    /// It has one connection for all the calls from one component to another.
    pub fn diagram(&self) -> Diagram {
        let connections = self.connections();
        Diagram { components: self.components(&connections), connections }
    }

    /// Returns the caller and the callee of each connection in the [diagram](Self::diagram) that is
    /// only a path around a cache that fails open.
    pub fn bypasses(&self) -> Vec<(String, String)> {
        let mut bypasses = Vec::new();
        let mut direct = Vec::new();
        for usage in self.uses() {
            let pairs = if usage.is_bypass { &mut bypasses } else { &mut direct };
            pairs.push((usage.caller.to_owned(), usage.callee().to_owned()));
        }
        unique(bypasses.into_iter().filter(|pair| !direct.contains(pair)))
    }

    fn connections(&self) -> Vec<Connection> {
        let uses = self.uses();
        let pairs = unique(uses.iter().map(|usage| (usage.caller, usage.callee())));

        let mut connections = Vec::new();
        for (from, to) in pairs {
            let calls: Vec<_> = uses
                .iter()
                .copied()
                .filter(|usage| usage.caller == from && usage.callee() == to)
                .collect();
            let asynchronous = self.brokers.iter().any(|broker| broker.name == from)
                || self.databases.iter().any(|database| database.name == from);
            connections.push(Connection {
                from: from.to_owned(),
                to: to.to_owned(),
                label: label(&calls),
                asynchronous,
            });
        }
        connections
    }

    fn components(&self, connections: &[Connection]) -> Vec<Component> {
        let clients = self.clients.iter().map(|client| {
            let kind = if client.automated { Kind::Service } else { Kind::Client };
            component(&client.name, kind, 1, String::new())
        });
        let services = self.services.iter().map(|service| service_component(service, connections));
        let caches = self.caches.iter().map(|cache| self.cache_component(cache, connections));
        let databases = self.databases.iter().map(database_component);
        let brokers = self.brokers.iter().map(broker_component);
        clients.chain(services).chain(caches).chain(databases).chain(brokers).collect()
    }

    /// Draws a cache, which is a CDN if it's local and a client calls it.
    fn cache_component(&self, cache: &Cache, connections: &[Connection]) -> Component {
        let mut incoming = connections.iter().filter(|call| call.to == cache.name);
        let faces_clients =
            incoming.any(|call| self.clients.iter().any(|client| client.name == call.from));
        let kind = if cache.local && faces_clients { Kind::Cdn } else { Kind::Cache };
        component(&cache.name, kind, cache.instances, String::new())
    }

    /// Lists every call that a component can make.
    fn uses(&self) -> Vec<Use<'_>> {
        let mut uses = self.step_uses();
        self.add_cache_uses(&mut uses);

        for database in &self.databases {
            for table in &database.tables {
                if let Some(job) = &table.job {
                    uses.push(Use::new(&database.name, &table.name, &job.run));
                }
            }
        }
        for broker in &self.brokers {
            for group in &broker.groups {
                uses.push(Use::new(&broker.name, "deliver", &group.consumer));
            }
        }
        uses
    }

    /// Lists the calls in the steps of clients and services.
    fn step_uses(&self) -> Vec<Use<'_>> {
        let clients =
            self.clients.iter().map(|client| (&client.name, &client.steps, &client.endpoints));
        let services =
            self.services.iter().map(|service| (&service.name, &service.steps, &service.endpoints));

        let mut uses = Vec::new();
        for (caller, steps, endpoints) in clients.chain(services) {
            let endpoint_steps = endpoints.iter().flat_map(|endpoint| &endpoint.steps);
            for step in steps.iter().chain(endpoint_steps) {
                for call in step.calls() {
                    uses.push(Use::new(caller, verb(step, call), call));
                }
            }
        }
        uses
    }

    /// Adds the misses, writes, and bypasses that reach each cache's origin.
    fn add_cache_uses<'a>(&'a self, uses: &mut Vec<Use<'a>>) {
        for cache in &self.caches {
            uses.push(Use::new(&cache.name, "miss", &cache.origin));
        }

        // Each round follows writes through one more cache.
        for _round in 0..self.caches.len() {
            for cache in &self.caches {
                let is_written =
                    uses.iter().any(|usage| usage.verb == WRITE && usage.callee() == cache.name);
                let write = Use::new(&cache.name, WRITE, &cache.origin);
                if is_written && !uses.contains(&write) {
                    uses.push(write);
                }
            }
        }

        for cache in self.caches.iter().filter(|cache| cache.fail_open) {
            let bypasses: Vec<_> = uses
                .iter()
                .filter(|usage| usage.callee() == cache.name)
                .map(|usage| Use::bypass(usage.caller, cache))
                .collect();
            uses.extend(bypasses);
        }
    }
}

fn component(name: &str, kind: Kind, instances: usize, note: String) -> Component {
    Component { title: Some(display_name(name)), instances, note, ..Component::new(name, kind) }
}

fn service_component(service: &Service, connections: &[Connection]) -> Component {
    let note = match service.rate_limit {
        Some(_) => "Rate limited".to_owned(),
        None => count(service.instances, "instance"),
    };

    // Consumers pull their own work, so they need no load balancer.
    let is_called = connections.iter().any(|call| call.to == service.name && !call.asynchronous);
    let balanced = service.instances > 1 && !service.client_side_balancing && is_called;
    Component { balanced, ..component(&service.name, Kind::Service, service.instances, note) }
}

fn database_component(database: &Database) -> Component {
    let note = match (database.shards, database.replicas, database.replication) {
        (1, 0, _) if database.tables.is_empty() => String::new(),
        (1, 0, _) => count(1 + database.tables.len(), "table"),
        (1, replicas, Replication::Sync) => count(replicas, "sync replica"),
        (1, replicas, Replication::Async) => count(replicas, "async replica"),
        (shards, ..) => count(shards, "shard"),
    };
    let kind = match database.kind {
        DatabaseKind::Transactional => Kind::Database,
        DatabaseKind::ObjectStorage => Kind::ObjectStorage,
    };
    Component {
        replicas: database.replicas,
        ..component(&database.name, kind, database.shards, note)
    }
}

fn broker_component(broker: &Broker) -> Component {
    let (kind, note) = match broker.kind {
        BrokerKind::Queue => (Kind::Queue, "Work queue".to_owned()),
        BrokerKind::PubSub => (Kind::Queue, "Pub/sub".to_owned()),
        BrokerKind::Log { partitions } => (Kind::Log, count(partitions, "partition")),
    };
    component(&broker.name, kind, 1, note)
}

/// Says what a step's call does, in one word.
fn verb<'a>(step: &Step, call: &'a Call) -> &'a str {
    match step {
        Step::Undo(_) => "undo",
        Step::Purge(_) => "purge",
        Step::Read(_) => "read",
        Step::Publish(_) => "publish",
        Step::Write(_) | Step::ConditionalWrite(_) | Step::Increment(_) => WRITE,
        _ => call.to.split_once('.').map_or("call", |(_, endpoint)| endpoint),
    }
}

/// Says what some calls do, and then lists their timeouts, retries, and other policies.
fn label(uses: &[Use<'_>]) -> String {
    let verbs = unique(uses.iter().map(|usage| usage.verb));
    let action = if verbs.len() > MAX_VERBS { count(uses.len(), "call") } else { verbs.join(", ") };
    let safeguards = unique(uses.iter().flat_map(|usage| usage.call.safeguards()));

    let mut lines = vec![action];
    lines.extend(describe_timeouts(uses));
    lines.extend(describe_retries(uses));
    lines.extend(safeguards.into_iter().map(str::to_owned));
    lines.join("\n")
}

fn describe_timeouts(uses: &[Use<'_>]) -> Option<String> {
    let timeouts = unique(uses.iter().map(|usage| usage.call.timeout));
    match timeouts.as_slice() {
        [shared] => shared.map(|timeout| format!("{timeout} timeout")),
        _ if timeouts.contains(&None) => Some("timeout on some calls".to_owned()),
        _ => timeouts.iter().flatten().max().map(|most| format!("timeouts up to {most}")),
    }
}

fn describe_retries(uses: &[Use<'_>]) -> Option<String> {
    let retries_of = |call: &Call| call.retry.map_or(0, |retry| retry.attempts.saturating_sub(1));
    let retries = unique(uses.iter().map(|usage| retries_of(usage.call)));

    let prefix = if retries.len() > 1 { "up to " } else { "" };
    match retries.into_iter().max() {
        None | Some(0) => None,
        Some(1) => Some(format!("{prefix}1 retry")),
        Some(most) => Some(format!("{prefix}{most} retries")),
    }
}

/// Returns the distinct values, in order of first appearance.
fn unique<T: PartialEq>(values: impl Iterator<Item = T>) -> Vec<T> {
    let mut unique = Vec::new();
    for value in values {
        if !unique.contains(&value) {
            unique.push(value);
        }
    }
    unique
}
