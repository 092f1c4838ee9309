//! The traffic that a design receives.

use std::collections::BTreeMap;

use hb_theory::Micros;
use serde::{Deserialize, Serialize};

use super::{Distribution, is_default};
use crate::duration;

/// The length of a run and its traffic.
#[derive(Clone, Debug, Default, PartialEq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct Workload {
    /// How long to simulate. Requests that are unfinished by then are reported as in flight.
    #[serde(with = "duration")]
    pub duration: Micros,
    /// The length of a reporting interval. The default divides the run into 120 or fewer.
    #[serde(default, with = "duration::option")]
    pub interval: Option<Micros>,
    /// A success that takes longer than this counts as [late](crate::Stats::late).
    #[serde(default, with = "duration::option", skip_serializing_if = "is_default")]
    pub latency_target: Option<Micros>,
    /// Independent sources of requests.
    pub traffic: Vec<Traffic>,
}

impl Workload {
    /// Creates a workload with the default reporting interval.
    pub fn new(duration: Micros, traffic: Vec<Traffic>) -> Self {
        Self { duration, interval: None, latency_target: None, traffic }
    }
}

/// A source of requests.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct Traffic {
    /// The name of the [`Client`](super::Client) that sends them.
    pub client: String,
    /// When they start.
    pub arrivals: Arrivals,
    /// Relative weights of the client's endpoints. By default, all are equally likely.
    #[serde(default, skip_serializing_if = "is_default")]
    pub mix: BTreeMap<String, f64>,
    /// Which keys they use.
    #[serde(default, skip_serializing_if = "is_default")]
    pub keys: Keys,
    /// The number of sessions that open-loop requests are drawn from. By default, each request is
    /// its own session. In a closed loop, each user is a session.
    pub sessions: Option<u32>,
    /// Their rank in priority queues. Higher is more important.
    #[serde(default, skip_serializing_if = "is_default")]
    pub priority: u8,
    /// When the source starts.
    #[serde(default, with = "duration", skip_serializing_if = "is_default")]
    pub start: Micros,
    /// When the source stops. The default is the end of the run.
    #[serde(default, with = "duration::option")]
    pub stop: Option<Micros>,
    /// The most requests to send.
    pub limit: Option<u64>,
    /// Credit-based flow control for an open loop: the source pauses while this many of its
    /// requests are in flight, which delays all later ones.
    pub credits: Option<u32>,
}

impl Traffic {
    /// Creates a source that lasts for the whole run.
    pub fn new(client: &str, arrivals: Arrivals) -> Self {
        Self {
            client: client.to_owned(),
            arrivals,
            mix: BTreeMap::new(),
            keys: Keys::default(),
            sessions: None,
            priority: 0,
            start: Micros::ZERO,
            stop: None,
            limit: None,
            credits: None,
        }
    }
}

/// An arrival process. Rates are in requests per second.
#[derive(Clone, Copy, Debug, PartialEq, Serialize, Deserialize)]
#[serde(rename_all = "kebab-case", deny_unknown_fields)]
pub enum Arrivals {
    /// Evenly spaced, beginning when the source starts.
    Constant(f64),
    /// A Poisson process.
    Poisson(f64),
    /// A Poisson process whose rate changes linearly.
    Ramp {
        /// The rate when the source starts.
        from: f64,
        /// The rate when it stops.
        to: f64,
    },
    /// Simultaneous requests when the source starts.
    Burst {
        /// The number of requests.
        size: u32,
        /// The time between bursts. By default, there is only one.
        #[serde(default, with = "duration::option")]
        every: Option<Micros>,
    },
    /// A closed loop: each user waits for a response before sending another request.
    Closed {
        /// The number of users.
        users: u32,
        /// The wait before each request.
        #[serde(default)]
        think: Distribution,
    },
}

/// A distribution of keys, which count from 0.
#[derive(Clone, Debug, Default, PartialEq, Serialize, Deserialize)]
#[serde(rename_all = "kebab-case", deny_unknown_fields)]
pub enum Keys {
    /// A new key for each of the source's requests, in increasing order.
    #[default]
    Sequential,
    /// Each session has its own key.
    Session,
    /// This many equally popular keys.
    Uniform(u32),
    /// The popularity of key `k` is proportional to `1 / (k + 1)^exponent`.
    Zipf {
        /// The number of keys.
        keys: u32,
        /// The skew, from 0 to 10.
        exponent: f64,
    },
    /// Key 0 is hot, and the others are equally popular.
    Hot {
        /// The number of keys.
        keys: u32,
        /// The fraction of requests for key 0.
        share: f64,
    },
    /// These keys in order, repeated as needed.
    Trace(Vec<u64>),
    /// The path of a trace file. The simulator does no I/O, so the caller must replace this with
    /// [`Keys::Trace`].
    File(String),
}
