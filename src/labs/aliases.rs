//! The former IDs of renamed parameters and options. Old links depend on these, so never remove or
//! reuse one.

use hb_sim::Aliases;

pub const BYZANTINE_GENERALS: Aliases = Aliases {
    parameters: &[("doubt", "tiebreaker")],
    options: &[("believe", "trust-commander")],
};

pub const CAP_PARTITION: Aliases = Aliases {
    parameters: &[
        ("writes", "write-quorum"),
        ("reads", "read-quorum"),
        ("trip", "rtt"),
        ("pause", "request-interval"),
        ("second", "east-pays"),
    ],
    options: &[
        ("here", "local"),
        ("try", "best-effort"),
        ("whole", "up"),
        ("cut", "down"),
        ("newest", "lww"),
        ("payments", "union"),
    ],
};

pub const CAPACITY: Aliases = Aliases {
    parameters: &[
        ("fleet", "servers-per-zone"),
        ("line", "bandwidth"),
        ("restore", "restore-time"),
        ("active", "active-links"),
        ("people", "daily-users"),
        ("opens", "feed-views"),
        ("star", "celebrity-followers"),
        ("wait", "queue-time"),
        ("history", "retention"),
        ("report", "update-interval"),
        ("position-size", "location-size"),
        ("quality", "bitrate"),
        ("save", "save-interval"),
        ("film", "session-length"),
    ],
    options: &[],
};

pub const CLOCK_SKEW: Aliases = Aliases {
    parameters: &[
        ("gap", "write-interval"),
        ("react", "follow-ups"),
        ("wait", "commit-wait"),
    ],
    options: &[],
};

pub const CONSISTENCY_CHECKER: Aliases = Aliases {
    parameters: &[
        ("whose", "client"),
        ("ann1-takes", "ann1-duration"),
        ("ann2-takes", "ann2-duration"),
        ("ben1-takes", "ben1-duration"),
        ("ben2-takes", "ben2-duration"),
        ("cleo1-takes", "cleo1-duration"),
        ("cleo2-takes", "cleo2-duration"),
        ("dora1-takes", "dora1-duration"),
        ("dora2-takes", "dora2-duration"),
    ],
    options: &[],
};

pub const CRDT: Aliases = Aliases {
    parameters: &[],
    options: &[
        ("later", "lww"),
        ("larger", "max"),
        ("add", "sum"),
        ("incoming", "overwrite"),
    ],
};

pub const ELECTION: Aliases = Aliases {
    parameters: &[
        ("notices", "first-detector"),
        ("answer", "response-timeout"),
        ("silence", "leader-timeout"),
        ("result", "coordinator-timeout"),
        ("mend", "ring-repair"),
        ("votes", "quorum"),
        ("disk", "durable-votes"),
        ("slow", "clock-slowdown"),
    ],
    options: &[
        ("nobody", "none"),
        ("rising", "ascending"),
        ("falling", "descending"),
    ],
};

pub const FENCING: Aliases = Aliases {
    parameters: &[
        ("when", "pause-point"),
        ("second", "c2-start"),
        ("pace", "c2-step"),
        ("look", "check-expiry"),
        ("raise", "fence-on-read"),
    ],
    options: &[("one", "single")],
};

pub const GOSSIP: Aliases = Aliases {
    parameters: &[
        ("way", "mode"),
        ("stop", "redundant-limit"),
        ("calls", "fanout"),
        ("repair", "anti-entropy"),
    ],
    options: &[],
};

pub const HASH_RING: Aliases = Aliases {
    parameters: &[("copies", "replicas")],
    options: &[],
};

pub const IDEMPOTENCY: Aliases = Aliases {
    parameters: &[
        ("lost", "lost-responses"),
        ("patience", "timeout"),
        ("other-amount", "change-amount"),
        ("compares", "check-payload"),
        ("kept", "retention"),
        ("blindly", "fail-open"),
    ],
    options: &[("together", "atomic")],
};

pub const LOGICAL_CLOCKS: Aliases = Aliases {
    parameters: &[("stamp", "clock")],
    options: &[],
};

pub const MERKLE_SYNC: Aliases = Aliases {
    parameters: &[("lie", "distribution")],
    options: &[("together", "contiguous")],
};

pub const OUTBOX: Aliases = Aliases {
    parameters: &[
        ("way", "strategy"),
        ("line", "crash-line"),
        ("consumer-line", "consumer-crash-line"),
        ("down", "restart-delay"),
        ("refuses", "reject-first"),
    ],
    options: &[("capture", "cdc")],
};

pub const PAXOS: Aliases = Aliases {
    parameters: &[
        ("adopts", "value-rule"),
        ("keeps", "keep-promises"),
        ("second", "p2-start"),
        ("wait", "backoff"),
        ("patience", "timeout"),
        ("tries", "max-ballots"),
        ("positions", "slots"),
        ("disk", "disk-latency"),
    ],
    options: &[],
};

pub const PRESENCE: Aliases = Aliases {
    parameters: &[("window", "jitter"), ("patience", "login-timeout")],
    options: &[],
};

pub const QUORUM: Aliases = Aliases {
    parameters: &[
        ("gap", "write-interval"),
        ("after", "read-delay"),
        ("patience", "fallback-timeout"),
        ("hand-off", "handoff"),
    ],
    options: &[],
};

pub const RAFT: Aliases = Aliases {
    parameters: &[
        ("change", "conf-change"),
        ("spread", "timeout-jitter"),
        ("check", "check-quorum"),
        ("skip", "fast-backtrack"),
        ("patience", "client-timeout"),
        ("keep-vote", "durable-votes"),
        ("settle", "commit-before-reconfig"),
    ],
    options: &[
        ("one", "single"),
        ("memory", "local"),
        ("beats", "heartbeat-lease"),
    ],
};

pub const REPLICATION_LAG: Aliases = Aliases {
    parameters: &[
        ("after", "delay"),
        ("then", "next-event"),
        ("asks", "read-from"),
        ("cut", "partition"),
        ("ship", "r1-delay"),
        ("further", "r2-extra-delay"),
    ],
    options: &[
        ("death", "crash"),
        ("blackout", "power-outage"),
        ("furthest", "most-recent"),
    ],
};

pub const SAGA: Aliases = Aliases {
    parameters: &[("second", "second-order"), ("refuses", "rejected-step")],
    options: &[
        ("works", "succeeds"),
        ("refuses", "rejects"),
        ("refuses-first", "rejects-first"),
    ],
};

pub const SESSION_GUARANTEES: Aliases = Aliases {
    parameters: &[
        ("cure", "strategy"),
        ("behind", "lag"),
        ("after", "delay"),
        ("asks", "read-from"),
        ("device", "switch-device"),
    ],
    options: &[],
};

pub const TIMEOUTS: Aliases = Aliases {
    parameters: &[("slower", "slowdown"), ("alike", "correlation")],
    options: &[],
};

pub const TWO_GENERALS: Aliases = Aliases {
    parameters: &[
        ("way", "protocol"),
        ("taken", "lost"),
        ("copies", "messengers"),
    ],
    options: &[],
};

pub const TWO_PHASE_COMMIT: Aliases = Aliases {
    parameters: &[
        ("who", "crash-node"),
        ("moment", "crash-at"),
        ("back", "restart-at"),
        ("torn", "write-survives"),
        ("no", "no-voter"),
        ("readers", "read-only"),
        ("doubt", "in-doubt-policy"),
        ("patience", "timeout"),
        ("disk", "disk-latency"),
    ],
    options: &[
        ("nobody", "none"),
        ("ask", "ask-all"),
        ("checkout", "ask-coordinator"),
    ],
};

pub const WINDOWS: Aliases = Aliases {
    parameters: &[
        ("allowance", "watermark-delay"),
        ("offline", "arrival-delay"),
        ("gives", "accumulation"),
    ],
    options: &[
        ("guessed", "heuristic"),
        ("sum", "accumulating"),
        ("difference", "discarding"),
        ("retraction", "retracting"),
    ],
};
