//! What the reader sets: the case, the looks that are paid for, and the accusation. None of it names the fault.

use super::evidence::Spans;
use hb_sim::{Parameter, choices, parameters};

/// What belongs to the search in one case, and not to the next.
#[cfg(feature = "views")]
pub(super) const SEARCH: [&Parameter; 7] = [
    SERVICE.untyped(),
    FAULT.untyped(),
    ACCUSE.untyped(),
    CHARTS.untyped(),
    SPLIT.untyped(),
    LOGS.untyped(),
    TOLD.untyped(),
];

parameters! {
    SERVICE: SuspectedService = Parameter::choice("service", "Service", SuspectedService::Open.as_default())
        .help("The service that has the fault.")
        .group("Diagnosis");
    FAULT: SuspectedFault = Parameter::choice("fault", "Fault", SuspectedFault::Open.as_default()).help("What’s wrong with the service.");
    ACCUSE: bool = Parameter::switch("accuse", "Submit diagnosis", false)
        .help("Ends the investigation and reveals the root cause.");
    PERCENTILE: usize = Parameter::count("percentile", "Percentile", (1, 100), 95)
        .help("Which checkout to show: 1 is among the fastest, and 100 is the slowest.")
        .group("Evidence");
    CHARTS: bool = Parameter::switch("charts", "Charts", false)
        .help("Request rate, p99 span duration, and utilization for each service. Takes 1 minute.");
    SPLIT: bool = Parameter::switch("split", "Split", false)
        .help("Slow and failed checkouts by region, version, and shard. Takes 2 minutes.");
    LOGS: bool = Parameter::switch("logs", "Logs", false)
        .help("Each service’s log lines for a checkout. Takes 3 minutes.");
    TOLD: bool = Parameter::switch("told", "Answer revealed", false).help("Set by a wrong diagnosis. Correcting it afterward doesn’t count as solving the incident.");
    CASE: Incident = Parameter::choice("case", "Incident", Incident::Random.as_default())
        .help("Which incident to investigate.")
        .group("System");
    SPANS: Spans = Parameter::choice("spans", "Span start", Spans::Work.as_default())
        .help("When the tracing library starts a service’s span.");
}

choices! {
    /// The options for “Service”.
    pub enum SuspectedService {
        /// No diagnosis yet.
        Open = ("open", "not selected"),
        /// The cart service is the cause.
        Cart = ("cart", "cart"),
        /// The price service is the cause.
        Price = ("price", "price"),
        /// The stock service is the cause.
        Stock = ("stock", "stock"),
        /// The payment service is the cause.
        Payment = ("payment", "payment"),
        /// The order service is the cause.
        Order = ("order", "order"),
    }

    /// The options for “Fault”.
    pub enum SuspectedFault {
        /// No diagnosis yet.
        Open = ("open", "not selected"),
        /// One shard gets more load than it can handle.
        HotKey = ("hot-key", "a hot key"),
        /// A batch job overloads all shards.
        Flood = ("flood", "a traffic flood"),
        /// The service’s processes stall periodically.
        Pauses = ("pauses", "process pauses"),
        /// The network path to the service drops packets in one region.
        Packets = ("packets", "packet loss"),
        /// Every call waits on the service’s database.
        Query = ("query", "a slow query"),
        /// The new version, running on half of the machines, is slow.
        Version = ("version", "a bad deploy"),
        /// Calls that miss the cache wait on the database.
        Cache = ("cache", "a cold cache"),
        /// Calls fail and are retried.
        Retries = ("retries", "retries"),
        /// One call per item instead of a single batched call.
        Chatty = ("chatty", "N+1 calls"),
    }

    /// The options for “Incident”.
    pub enum Incident {
        /// Each seed gives a different incident.
        Random = ("drawn", "random"),
        /// The 14:03 incident.
        Chapter = ("chapter", "from the chapter"),
    }
}
