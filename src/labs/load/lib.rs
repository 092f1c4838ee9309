//! The labs on load, queues, caches, and running services.

pub mod backpressure;
pub mod cache;
pub mod capacity;
pub mod circuit_breaker;
pub mod discovery;
pub mod hot_shard;
pub mod load_balancer;
pub mod presence;
pub mod queue_vs_log;
pub mod rate_limiter;
pub mod retry_storm;
pub mod trace_detective;
pub mod windows;
