//! A discrete-event simulator of requests flowing through services. The load labs, the design
//! challenges, and `lab simulate` use it. See `docs/services.md`.
//!
//! A `Simulation` runs a `Design` under a `Workload` and a schedule of `Fault`s, and produces a
//! `Report`.
//!
//! # Example
//!
//! A `DesignFile` holds all three inputs, and can be read from TOML. Here, one worker
//! that takes 5 ms per request keeps up with 100 requests per second:
//!
//! ```
//! use hb_service_sim::{DesignFile, Scope};
//!
//! let file = r#"
//!     [design]
//!     clients = [{ name = "users", steps = [{ call = "api" }] }]
//!     services = [{ name = "api", workers = 1, steps = [{ compute = "5ms" }] }]
//!
//!     [workload]
//!     duration = "10s"
//!     traffic = [{ client = "users", arrivals.constant = 100 }]
//! "#;
//! let no_traces = |path: &str| Err(format!("can't read {path}"));
//! let design_file = DesignFile::from_toml(file, &no_traces)?;
//!
//! let seed = 1;
//! let stats = design_file.start(seed)?.run().total(Scope::Overall);
//!
//! assert_eq!(stats.failed(), 0);
//! assert!(stats.goodput() > 99.0);
//! # Ok::<(), hb_service_sim::Error>(())
//! ```
//!
//! # Code map
//!
//! - `schema/` has the inputs, which are plain data.
//! - `engine/` has the event loop and what all components share. Its `builder.rs` validates a
//!   design and resolves its names, `calls.rs` is the caller's side of a request, and `pool.rs` is
//!   the callee's.
//! - A `Component` (`engine/component.rs`) decides what to do with a request once it has a worker.
//!   Clients and services run steps (`service.rs`). The other components are in `cache/`,
//!   `database/`, and `broker/`.
//! - `policy/` has balancers, breakers, retries, rate limiters, and queues, as state machines that
//!   know nothing about the event loop.
//! - `report/` has counters and histograms for each interval. A report doesn't store spans:
//!   `Simulation::replay` recovers them by repeating the run.
//! - `data/` has the audit, which records what each request read, wrote, and was told. On a long
//!   run, it checks and forgets the oldest requests.
//!
//! # Invariants
//!
//! - The same inputs and seed give the same report on every platform.
//! - Every request is counted as succeeded, failed with a reason, or in flight.
//! - Pausing, cloning, or tracing a simulation never changes its results, and an injected fault
//!   behaves exactly like a scheduled one.
//! - The sandbox, the labs, `lab simulate`, and grading all get their findings about data from the
//!   audit. A check that can't apply is reported as not checked.

mod broker;
mod cache;
mod data;
mod database;
mod diagram;
pub mod duration;
mod engine;
mod error;
mod file;
mod key_map;
pub mod key_trace;
pub mod limits;
pub mod policy;
mod report;
mod schema;
mod service;
#[cfg(test)]
mod tests;

pub use self::duration::parse_duration;
pub use self::{
    broker::{Ack, Assignor, Broker, BrokerKind, ConsumerGroup, PartitionBy, WhenFull, partition},
    cache::{Cache, Invalidation, WritePolicy, eviction},
    data::Operation,
    database::{
        Database, DatabaseKind, PeriodicJob, Placement, ReadRouting, Replication, Sharding,
        TableConfig,
    },
    engine::{Drain, Simulation, zipf},
    error::{Error, Field},
    file::parse_toml,
    policy::{
        balancer::{BalancerConfig, BalancerPolicy, HealthCheck, OutlierEjection},
        breaker::{BreakerConfig, BreakerState},
        limiter::{LimiterAlgorithm, LimiterConfig},
        queue::{Discipline, QueueConfig},
        retry::{Jitter, RetryConfig},
    },
    report::*,
    schema::*,
};
