//! The identity of each setting, and the label that readers see for it.

use std::fmt;

/// Declares [`SettingId`] from the settings whose labels are fixed.
macro_rules! setting_ids {
    ($($variant:ident = $label:literal,)+) => {
        /// Identifies a setting within a selection. It displays as the setting's label.
        #[derive(Clone, Debug, PartialEq, Eq)]
        pub enum SettingId {
            $(#[doc = $label] $variant,)+
            /// The share of traffic for the endpoint with this name.
            Weight(String),
            /// The shape of the distribution whose typical value is this other setting.
            Distribution(Box<Self>),
        }

        impl fmt::Display for SettingId {
            fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
                let label = match self {
                    $(Self::$variant => $label,)+
                    Self::Weight(endpoint) => &format!("Weight of {endpoint}"),
                    Self::Distribution(time) => &format!("{time} distribution"),
                };
                f.write_str(label)
            }
        }
    };
}

setting_ids! {
    // Components and tables
    TimePerRequest = "Time per request",
    Processes = "Processes",
    Instances = "Instances",
    DropExpiredRequests = "Drop expired requests",
    WorkersPerInstance = "Workers per instance",
    HealthChecks = "Health checks",
    HealthCheckInterval = "Health check interval",
    UnhealthyAfter = "Unhealthy after",
    HealthyAfter = "Healthy after",
    ColdStart = "Cold start",
    ColdStartFactor = "Cold start factor",
    WarmupTime = "Warmup time",
    RateLimit = "Rate limit",
    RateLimitScope = "Limit applies to",
    RateLimiter = "Rate limiter",
    RateLimitWindow = "Rate limit window",
    BurstSize = "Burst size",
    LoadBalancing = "Load balancing",
    OutlierEjection = "Outlier ejection",
    EjectAfter = "Eject after",
    EjectFor = "Eject for",
    SlowStart = "Slow start",
    QueueLimit = "Queue limit",
    QueueOrder = "Queue order",
    SlowdownUnderLoad = "Slowdown under load",
    SlowdownThreshold = "Slowdown threshold",
    SlowdownPerRequest = "Slowdown per request",
    EntriesPerInstance = "Entries per instance",
    Ttl = "TTL",
    CoalesceMisses = "Coalesce misses",
    FailOpen = "Fail open",
    RouteBySession = "Route by session",
    ConcurrentLookups = "Concurrent lookups",
    LookupTime = "Lookup time",
    WritePolicy = "Write policy",
    Invalidation = "Invalidation",
    WriteDelay = "Write delay",
    TtlJitter = "TTL jitter",
    StaleWhileRevalidate = "Stale while revalidate",
    EarlyRefresh = "Early refresh",
    Eviction = "Eviction",
    Replicas = "Replicas",
    Shards = "Shards",
    ReadFrom = "Read from",
    StayOnPrimaryFor = "Stay on primary for",
    Replication = "Replication",
    Failover = "Failover",
    ShardBy = "Shard by",
    Connections = "Connections",
    ReadTime = "Read time",
    WriteTime = "Write time",
    ReplicationLag = "Replication lag",
    BrokerType = "Type",
    Partitions = "Partitions",
    PartitionBy = "Partition by",
    BacklogLimit = "Backlog limit",
    WhenFull = "When full",
    PublishTime = "Publish time",
    RowTtl = "Rows expire after",

    // Steps, calls, and consumer groups
    NetworkDelay = "Network delay",
    ValueSize = "Value size in MB",
    RunEvery = "Run every",
    MinimumAge = "Minimum age",
    ComputeTime = "Time",
    Operation = "Operation",
    Condition = "Continue if the value is",
    ConditionLimit = "Limit",
    SendTo = "Send to",
    AlsoInsert = "Also insert a row in",
    AlsoDelete = "Also delete its row from",
    Prefetch = "Prefetch",
    Acknowledge = "Acknowledge",
    RedeliveryDelay = "Redelivery delay",
    DeadLetterAfter = "Dead-letter after",
    VisibilityTimeout = "Visibility timeout",
    SessionTimeout = "Session timeout",
    BatchSize = "Batch size",
    HeartbeatInterval = "Heartbeat interval",
    PartitionAssignor = "Partition assignor",
    Timeout = "Timeout",
    IdempotencyKey = "Idempotency key",
    Fallback = "Fallback",
    Bulkhead = "Bulkhead",
    HedgeAfter = "Hedge after",
    Deadline = "Deadline",
    PropagateDeadline = "Propagate deadline",
    AdaptiveThrottling = "Adaptive throttling",
    FanOut = "Fan-out",
    CircuitBreaker = "Circuit breaker",
    FailureThreshold = "Failure threshold",
    StayOpenFor = "Stay open for",
    Retries = "Retries",
    RetryBudget = "Retry budget",
    BudgetSize = "Budget size",
    RetryOnAnotherInstance = "Retry on another instance",
    Backoff = "Backoff",
    Jitter = "Jitter",
    MaximumBackoff = "Maximum backoff",
    RetryOn = "Retry on",

    // Traffic and faults
    Duration = "Duration",
    Zones = "Zones",
    Client = "Client",
    Stop = "Stop",
    Sessions = "Sessions",
    Priority = "Priority",
    Start = "Start",
    Arrivals = "Arrivals",
    Rate = "Rate",
    InitialRate = "Initial rate",
    FinalRate = "Final rate",
    RepeatEvery = "Repeat every",
    Users = "Users",
    ThinkTime = "Think time",
    Keys = "Keys",
    NumberOfKeys = "Number of keys",
    Skew = "Skew",
    HotKeyShare = "Hot key’s share",
    RecoverAfter = "Recover after",
    Fault = "Fault",
    SlowdownFactor = "Factor",
    Delay = "Delay",
    ErrorRate = "Error rate",
    ShareLost = "Share lost",
    ShareLate = "Share late",
    Component = "Component",
    Instance = "Instance",
    Zone = "Zone",
}
