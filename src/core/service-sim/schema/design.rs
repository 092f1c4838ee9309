//! Components and the steps that they run.

use std::collections::BTreeMap;

use hb_theory::Micros;
use serde::{Deserialize, Serialize};

use super::{Call, Distribution, is_default};
use crate::{BalancerConfig, Broker, Cache, Database, LimiterConfig, QueueConfig};

/// A system to simulate. Components refer to each other by name.
#[derive(Clone, Debug, Default, PartialEq, Serialize, Deserialize)]
#[serde(default, deny_unknown_fields)]
pub struct Design {
    /// The number of zones, 1 by default. Instance `i` of each component is in zone `i % zones`,
    /// except that clients are outside all zones.
    pub zones: Option<usize>,
    /// What renamed endpoints used to be called, by their current names. A call's random numbers
    /// depend on its address, so this keeps a new name from changing the results.
    #[serde(skip_serializing_if = "BTreeMap::is_empty")]
    pub former_names: BTreeMap<String, String>,
    /// Where requests start.
    pub clients: Vec<Client>,
    /// The stateless services.
    #[serde(skip_serializing_if = "Vec::is_empty")]
    pub services: Vec<Service>,
    /// The caches, each in front of a database, a service, or another cache.
    #[serde(skip_serializing_if = "Vec::is_empty")]
    pub caches: Vec<Cache>,
    /// The databases, which own the keys that steps read and write.
    #[serde(skip_serializing_if = "Vec::is_empty")]
    pub databases: Vec<Database>,
    /// The message brokers.
    #[serde(skip_serializing_if = "Vec::is_empty")]
    pub brokers: Vec<Broker>,
}

/// Runs steps for each request in the workload, with unlimited concurrency.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
#[serde(default, deny_unknown_fields)]
pub struct Client {
    /// A unique name, without periods.
    pub name: String,
    /// The number of client processes. Sessions are divided among them in turn.
    pub instances: usize,
    /// Whether it's a program, such as a batch job. Diagrams then draw a server, not a person.
    #[serde(skip_serializing_if = "is_default")]
    pub automated: bool,
    /// The steps of its only endpoint.
    #[serde(skip_serializing_if = "Vec::is_empty")]
    pub steps: Vec<Step>,
    /// Several kinds of requests, instead of `steps`.
    #[serde(skip_serializing_if = "Vec::is_empty")]
    pub endpoints: Vec<Endpoint>,
}

impl Client {
    /// Creates a client with one instance and one endpoint.
    pub fn new(name: &str, steps: Vec<Step>) -> Self {
        Self { name: name.to_owned(), instances: 1, automated: false, steps, endpoints: Vec::new() }
    }
}

impl Default for Client {
    fn default() -> Self {
        Self::new("", Vec::new())
    }
}

/// Identical instances behind a load balancer. A request holds a worker for all of its steps,
/// including the time that it waits for calls.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
#[serde(default, deny_unknown_fields)]
pub struct Service {
    /// A unique name, without periods.
    pub name: String,
    /// The number of instances, 1 by default.
    pub instances: usize,
    /// How many of the last instances start outside the endpoint list, until a fault registers
    /// them.
    #[serde(skip_serializing_if = "is_default")]
    pub standby: usize,
    /// Workers per instance, 1 by default.
    pub workers: Option<u32>,
    /// Each instance's queue.
    #[serde(skip_serializing_if = "is_default")]
    pub queue: QueueConfig,
    /// Whether workers skip requests whose propagated deadline has passed.
    #[serde(skip_serializing_if = "is_default")]
    pub drop_expired: bool,
    /// How requests are spread over the instances.
    #[serde(skip_serializing_if = "is_default")]
    pub balancer: BalancerConfig,
    /// Whether each calling instance has its own balancer. Their refreshes are evenly staggered.
    #[serde(skip_serializing_if = "is_default")]
    pub client_side_balancing: bool,
    /// A rate limit in front of the queue.
    pub rate_limit: Option<LimiterConfig>,
    /// Which requests count toward the same rate limit.
    #[serde(skip_serializing_if = "is_default")]
    pub rate_limit_scope: LimitScope,
    /// Longer service times under load.
    pub slowdown: Option<Slowdown>,
    /// Longer service times after a restart.
    pub warmup: Option<Warmup>,
    /// The steps of its only endpoint.
    #[serde(skip_serializing_if = "Vec::is_empty")]
    pub steps: Vec<Step>,
    /// Several endpoints, instead of `steps`.
    #[serde(skip_serializing_if = "Vec::is_empty")]
    pub endpoints: Vec<Endpoint>,
}

impl Service {
    /// Creates a service with one endpoint, round robin, and unbounded FIFO queues.
    pub fn new(name: &str, instances: usize, workers: u32, steps: Vec<Step>) -> Self {
        Self {
            name: name.to_owned(),
            instances,
            workers: Some(workers),
            queue: QueueConfig::default(),
            standby: 0,
            drop_expired: false,
            balancer: BalancerConfig::default(),
            client_side_balancing: false,
            rate_limit: None,
            rate_limit_scope: LimitScope::default(),
            slowdown: None,
            warmup: None,
            steps,
            endpoints: Vec::new(),
        }
    }
}

impl Default for Service {
    fn default() -> Self {
        let one_instance = Self::new("", 1, 1, Vec::new());
        Self { workers: None, ..one_instance }
    }
}

/// Which requests count toward the same rate limit.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "kebab-case")]
pub enum LimitScope {
    /// Those that reach the same instance.
    #[default]
    Instance,
    /// All of them.
    Shared,
    /// Those from the same traffic source, across all instances.
    Tenant,
}

/// Contention or garbage collection that grows with the requests on an instance, queued or not.
#[derive(Clone, Copy, Debug, PartialEq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct Slowdown {
    /// The number of requests that the instance holds without slowing down.
    #[serde(default)]
    pub above: u32,
    /// What each further request adds to service times: 0.01 adds 1%.
    pub per_request: f64,
}

/// A cold start.
#[derive(Clone, Copy, Debug, PartialEq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct Warmup {
    /// The multiplier on service times right after a restart, at least 1.
    pub factor: f64,
    /// How long the multiplier takes to fall linearly to 1.
    #[serde(with = "crate::duration")]
    pub duration: Micros,
}

/// One kind of request that a client sends or a service handles.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct Endpoint {
    /// A name that is unique within the component.
    pub name: String,
    /// The steps, in order. The request fails as soon as one does.
    pub steps: Vec<Step>,
}

impl Endpoint {
    /// Creates an endpoint.
    pub fn new(name: &str, steps: Vec<Step>) -> Self {
        Self { name: name.to_owned(), steps }
    }
}

/// One step in handling a request.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
#[serde(rename_all = "kebab-case")]
pub enum Step {
    /// Works for some time.
    Compute(Distribution),
    /// Calls a service and waits for its response.
    Call(Call),
    /// Calls several services at the same time and waits for all of them.
    Parallel(Vec<Call>),
    /// Reads the request's key from a cache or database. In this and the following steps, a fan-out
    /// of `n` addresses `n` consecutive keys and returns no value.
    Read(Call),
    /// Stores one more than the value that this endpoint last read from this store, or 1 without a
    /// read.
    Write(Call),
    /// Like `Write`, but fails with a conflict if the key has changed since the read. Without a
    /// read, the key must be new.
    ConditionalWrite(Call),
    /// Atomically adds 1 to the value, and returns the result.
    Increment(Call),
    /// Sends a message with the request's key to a broker.
    Publish(Call),
    /// Reverses the request's writes to a table, or those that a service made for it. This deletes
    /// a row, releases a hold, or refunds a charge. Repeating it has no further effect.
    Undo(Call),
    /// Removes the key from every instance of a cache.
    Purge(Call),
    /// Succeeds without running the remaining steps, unless the last value returned (or 0, if there
    /// is none) meets a condition. A retry with an idempotency key doesn't count its own write.
    StopUnless(Condition),
}

impl Step {
    /// Returns the calls that it makes.
    pub fn calls(&self) -> &[Call] {
        match self {
            Self::Compute(_) | Self::StopUnless(_) => &[],
            Self::Parallel(calls) => calls,
            Self::Call(call)
            | Self::Read(call)
            | Self::Write(call)
            | Self::ConditionalWrite(call)
            | Self::Increment(call)
            | Self::Undo(call)
            | Self::Purge(call)
            | Self::Publish(call) => std::slice::from_ref(call),
        }
    }
}

/// A test of a value.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "kebab-case")]
pub enum Condition {
    /// The value is at most this.
    AtMost(u32),
    /// The value is at least this.
    AtLeast(u32),
}

impl Condition {
    pub(crate) fn holds(self, value: u32) -> bool {
        match self {
            Self::AtMost(limit) => value <= limit,
            Self::AtLeast(limit) => value >= limit,
        }
    }
}
