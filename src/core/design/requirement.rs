//! What a design must achieve. Except for cost, everything is measured from requests.

use hb_service_sim::duration;
use hb_theory::Micros;
use serde::{Deserialize, Serialize};

use crate::dollars;

/// A [`Check`] of some of a stage's requests.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct Requirement {
    /// What must hold, such as “No seat sold twice.” Parsing fills in a default.
    #[serde(default)]
    pub label: String,
    /// What is measured.
    pub check: Check,
    /// Only requests from this client.
    pub client: Option<String>,
    /// Only requests from the client endpoints with this name.
    pub endpoint: Option<String>,
    /// Only requests from the traffic source with this index.
    pub source: Option<usize>,
    /// Only requests that start at or after this time.
    #[serde(default, with = "duration::option")]
    pub from: Option<Micros>,
    /// Only requests that start before this time.
    #[serde(default, with = "duration::option")]
    pub until: Option<Micros>,
    /// The percentage of requests that may violate a data check.
    #[serde(default)]
    pub tolerance: f64,
    /// What a data check counts, in the singular. The default is “request.”
    pub unit: Option<String>,
    /// The headline's clause if this fails. `{value}` is the measured value, and `{were}` agrees
    /// with it: `{value} {were} sold twice`. `{outcome}` says how a read or a write went wrong.
    pub failure: Option<String>,
}

/// A measurement and its limit. A `store` is a database in the starting design.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
#[serde(rename_all = "kebab-case", deny_unknown_fields)]
pub enum Check {
    /// A percentile of the latency of each client endpoint's requests, other than those that failed
    /// or were turned down.
    Latency {
        /// From 1 to 100.
        percentile: f64,
        /// The exclusive limit.
        #[serde(with = "duration")]
        under: Micros,
    },
    /// The share of each client endpoint's requests that succeed. A request that never finishes
    /// has failed.
    Availability {
        /// The lowest percentage that passes.
        percent: f64,
        /// Whether a response that relied on a fallback is a success.
        #[serde(default)]
        allow_degraded: bool,
        /// Whether a conflict is a valid response, like “that seat is taken.”
        #[serde(default)]
        allow_conflicts: bool,
    },
    /// The most dollars per month.
    Cost(u64),
    /// Every successful request read its key from a store, directly or through caches.
    Reads {
        /// The name of the database to read from.
        store: String,
        /// How many consecutive keys it must read, 1 by default.
        keys: Option<u32>,
        /// How long before the request a write that it missed may have been acknowledged.
        #[serde(default, with = "duration::option")]
        staleness: Option<Micros>,
        /// Whether it must see its own session's writes.
        #[serde(default)]
        own_writes: bool,
        /// Whether it must also leave the store unchanged.
        #[serde(default)]
        read_only: bool,
    },
    /// Every successful request's write reached a store, and was never rolled back.
    Stored {
        /// The name of the database that is written to.
        store: String,
        /// How many consecutive keys it must write, 1 by default.
        keys: Option<u32>,
        /// How long after the response that can take. By default, until the end of the run.
        #[serde(default, with = "duration::option")]
        within: Option<Micros>,
        /// Whether a request may instead be turned down, by `stop-unless` or a conflict, if its
        /// key has been taken. A request that is only queued is pending until a consumer decides.
        #[serde(default)]
        unless_taken: bool,
        /// Whether the write may be exposed to loss, in a write-behind cache or behind a call whose
        /// failures are ignored. Actual losses still count.
        #[serde(default)]
        best_effort: bool,
    },
    /// A request that changed one store also wrote to another, whatever its client was told.
    Recorded {
        /// The database that was changed. An `undo` step reverses the change.
        effect: String,
        /// The database that must have a record of it.
        store: String,
        /// Whether a record also needs its effect.
        #[serde(default)]
        both_ways: bool,
    },
    /// A request that left copies under other keys, in any database, also wrote to this store,
    /// whatever its client was told.
    SavedIfCopied(String),
    /// No request writes to this store.
    LeavesAlone(String),
    /// No request that failed has changed this store.
    AllOrNothing(String),
    /// No read of this store lacks a write that reached it before the request started, whatever the
    /// writer was told.
    Converges(String),
    /// For each key, at most one request is confirmed.
    ClaimedOnce(String),
    /// No request changes a key in this store more than once.
    AppliedOnce(String),
    /// No request changes a key in any store more than once.
    NoDuplicates,
    /// No request keeps calling a component that fails.
    FailedCalls {
        /// The component that fails. In a challenge's file, it must be a required one.
        to: String,
        /// The most failed attempts for one request, including those for its messages.
        at_most: u32,
    },
    /// No request has some work done over and over.
    Repeats {
        /// As for [`Self::Runs`].
        work: String,
        /// The most times that the work is completed for one request.
        at_most: usize,
    },
    /// Every write to this store adds to the one before it, instead of overwriting it.
    NoLostUpdates(String),
    /// Both [`Self::AppliedOnce`] and [`Self::NoLostUpdates`]: each request adds exactly one to its
    /// key.
    AddsUp(String),
    /// Each key's writes reach this store in the order of their requests.
    InOrder(String),
    /// No write replaces that of a much later request, even if its own was still being retried.
    NoStaleWrites {
        /// The name of the database that is written to.
        store: String,
        /// How much later the other request may have started.
        #[serde(with = "duration")]
        margin: Micros,
    },
    /// No request writes to a store until some work has been completed for it.
    WrittenAfter {
        /// The name of the database that is written to.
        store: String,
        /// As for [`Self::Runs`].
        work: String,
    },
    /// Every successful request is a post that reaches all of its followers.
    FanOut(FanOut),
    /// Every successful request caused some work to be completed.
    Runs {
        /// One of the [tasks](crate::Rules::tasks), or a required `service` or `service.endpoint`.
        work: String,
        /// How long after the response that can take. By default, until the end of the run.
        #[serde(default, with = "duration::option")]
        within: Option<Micros>,
    },
}

/// A post can be pulled from its own database, or pushed to any database that every feed reads.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct FanOut {
    /// The database that holds the posts.
    pub store: String,
    /// The client endpoint that loads a feed.
    pub readers: String,
    /// To push, a post writes this many keys.
    pub followers: usize,
    /// To pull, a post writes one key, and every feed reads this many.
    pub following: usize,
    /// How long after the response the writes can take, and feeds can lack them.
    #[serde(with = "duration")]
    pub within: Micros,
}

impl Check {
    /// Orders failures for the reader. The most serious has the lowest rank.
    pub(crate) const fn rank(&self) -> u8 {
        match self {
            Self::Availability { .. } => 0,
            Self::Latency { .. } => 2,
            Self::Cost(_) => 3,
            _ => 1,
        }
    }

    /// Returns whether it's measured separately for each client endpoint.
    pub const fn is_per_endpoint(&self) -> bool {
        matches!(self, Self::Latency { .. } | Self::Availability { .. })
    }

    /// Returns whether work that is done after the `end` of a run can still satisfy this.
    pub(crate) fn can_wait_past(&self, end: Micros) -> bool {
        match self {
            Self::Recorded { .. } | Self::SavedIfCopied(_) => true,
            Self::Stored { within, .. } | Self::Runs { within, .. } => {
                within.is_none_or(|limit| limit >= end)
            }
            Self::FanOut(rule) => rule.within >= end,
            _ => false,
        }
    }

    /// Returns the same check, but with no limit on how late work or how stale a read can be.
    pub(crate) fn without_deadline(&self) -> Self {
        let mut check = self.clone();
        match &mut check {
            Self::Stored { within, .. } | Self::Runs { within, .. } => *within = None,
            Self::Reads { staleness, .. } => *staleness = None,
            Self::FanOut(rule) => rule.within = Micros::END,
            _ => {}
        }
        check
    }

    /// Returns the database that this checks.
    pub fn store(&self) -> Option<&str> {
        match self {
            Self::Reads { store, .. }
            | Self::Stored { store, .. }
            | Self::Recorded { store, .. }
            | Self::NoStaleWrites { store, .. }
            | Self::WrittenAfter { store, .. }
            | Self::FanOut(FanOut { store, .. })
            | Self::SavedIfCopied(store)
            | Self::LeavesAlone(store)
            | Self::AllOrNothing(store)
            | Self::Converges(store)
            | Self::ClaimedOnce(store)
            | Self::AppliedOnce(store)
            | Self::NoLostUpdates(store)
            | Self::AddsUp(store)
            | Self::InOrder(store) => Some(store),
            Self::Latency { .. }
            | Self::Availability { .. }
            | Self::Cost(_)
            | Self::NoDuplicates
            | Self::FailedCalls { .. }
            | Self::Repeats { .. }
            | Self::Runs { .. } => None,
        }
    }

    /// Returns the label of a requirement that doesn't set one. Data checks have no default,
    /// because their meaning depends on the challenge.
    pub(crate) fn default_label(&self) -> Option<String> {
        match self {
            Self::Latency { percentile, under } => {
                Some(format!("p{percentile} latency under {under}"))
            }
            Self::Availability { percent, .. } => Some(format!("Availability at least {percent}%")),
            Self::Cost(limit) => Some(format!("Cost at most {} a month", dollars(*limit))),
            _ => None,
        }
    }
}
