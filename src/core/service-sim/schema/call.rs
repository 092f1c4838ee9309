//! Calls and the policies that protect them.

use std::fmt;

use hb_theory::Micros;
use serde::{Deserialize, Deserializer, Serialize, Serializer, de};

use super::{Distribution, is_default};
use crate::{BreakerConfig, Failure, RetryConfig, duration};

/// A call to another component. In a file, a plain string is a call with no policies.
///
/// From the outside in, the policies are fallback, deadline, retry, hedge, bulkhead, throttle,
/// breaker, and timeout. Each calling instance keeps its own state for them.
#[derive(Clone, Debug, Default, PartialEq, Serialize, Deserialize)]
#[serde(remote = "Self", default, deny_unknown_fields)]
pub struct Call {
    /// The callee, as `component` or `component.endpoint`.
    pub to: String,
    /// The network delay in each direction.
    #[serde(skip_serializing_if = "is_default")]
    pub latency: Distribution,
    /// How many of these calls a step makes in parallel. The default is 1.
    pub fan_out: Option<u32>,
    /// Skips a call to a service unless the request's key is a multiple of this.
    pub one_in: Option<u32>,
    /// The time limit for each attempt. The callee keeps working after it passes.
    #[serde(with = "duration::option")]
    pub timeout: Option<Micros>,
    /// The time limit for all attempts together.
    #[serde(with = "duration::option")]
    pub deadline: Option<Micros>,
    /// Whether to tell the callee when the caller will give up. That bounds the callee's own calls.
    #[serde(skip_serializing_if = "is_default")]
    pub propagate_deadline: bool,
    /// Retries after a failed attempt. A rejection by this call's own policies is never retried.
    pub retry: Option<RetryConfig>,
    /// The failures to retry. By default, all but [`Failure::Exists`].
    pub retry_on: Option<Vec<Failure>>,
    /// Whether a retry avoids the service instance that just failed.
    #[serde(skip_serializing_if = "is_default")]
    pub retry_elsewhere: bool,
    /// How long to wait before duplicating an attempt on another instance. The first success wins.
    #[serde(with = "duration::option")]
    pub hedge: Option<Micros>,
    /// The most attempts in flight.
    pub bulkhead: Option<u32>,
    /// Adaptive throttling: the most attempts to send for each one that succeeds, at least 1.
    pub throttle: Option<f64>,
    /// A circuit breaker.
    pub breaker: Option<BreakerConfig>,
    /// Whether to continue with a degraded response if the call fails.
    #[serde(skip_serializing_if = "is_default")]
    pub fallback: bool,
    /// Whether all attempts carry the same idempotency key, which callees pass on. The steps of one
    /// run of an endpoint share a key.
    #[serde(skip_serializing_if = "is_default")]
    pub idempotency_key: bool,
    /// What a write to a database changes in its other tables, atomically.
    #[serde(skip_serializing_if = "is_default")]
    pub transaction: Transaction,
    /// The size of the value, in a call to a database. It adds to the query time.
    pub megabytes: Option<u32>,
}

/// Changes that commit together with a write, or not at all.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(default, deny_unknown_fields)]
pub struct Transaction {
    /// A table in which to insert a row for the request.
    pub insert: Option<String>,
    /// A table from which to delete the request's row.
    pub delete: Option<String>,
}

impl Call {
    /// Creates a call with no policies and no network delay.
    pub fn to(callee: &str) -> Self {
        Self { to: callee.to_owned(), ..Self::default() }
    }

    /// Sets the time limit for each attempt.
    #[must_use]
    pub fn timeout(self, timeout: Micros) -> Self {
        Self { timeout: Some(timeout), ..self }
    }

    /// Names the policies that a summary lists after the timeout and retries. It omits the deadline
    /// and the throttle.
    pub fn safeguards(&self) -> impl Iterator<Item = &'static str> + use<> {
        let flags = [
            (self.idempotency_key, "idempotent"),
            (self.transaction != Transaction::default(), "transaction"),
            (self.breaker.is_some(), "breaker"),
            (self.bulkhead.is_some(), "bulkhead"),
            (self.hedge.is_some(), "hedged"),
            (self.fallback, "fallback"),
        ];
        flags.into_iter().filter_map(|(is_on, name)| is_on.then_some(name))
    }

    /// Retries immediately, up to this many attempts in all.
    #[must_use]
    pub fn attempts(self, attempts: u32) -> Self {
        Self { retry: Some(RetryConfig { attempts, ..RetryConfig::default() }), ..self }
    }
}

// `remote = "Self"` makes the derived code inherent methods, which these impls use for tables.
impl Serialize for Call {
    fn serialize<S: Serializer>(&self, serializer: S) -> Result<S::Ok, S::Error> {
        if *self == Self::to(&self.to) {
            serializer.serialize_str(&self.to)
        } else {
            Self::serialize(self, serializer)
        }
    }
}

impl<'de> Deserialize<'de> for Call {
    fn deserialize<D: Deserializer<'de>>(deserializer: D) -> Result<Self, D::Error> {
        struct NameOrTable;

        impl<'de> de::Visitor<'de> for NameOrTable {
            type Value = Call;

            fn expecting(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
                f.write_str(
                    "a component's name, or a table such as { to = \"api\", timeout = \"1s\" }",
                )
            }

            fn visit_str<E: de::Error>(self, name: &str) -> Result<Call, E> {
                Ok(Call::to(name))
            }

            fn visit_map<A: de::MapAccess<'de>>(self, map: A) -> Result<Call, A::Error> {
                Call::deserialize(de::value::MapAccessDeserializer::new(map))
            }
        }

        deserializer.deserialize_any(NameOrTable)
    }
}
