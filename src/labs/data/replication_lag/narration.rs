//! The lab's invariants and descriptions of what happened to Ana's writes.

use super::Metric;
use super::declaration::LAB;
use super::params::{self, LAST_WRITE, WRITE_BYTES};
use crate::follower_scene::followers_with;
use hb_sim::leader_follower::{
    LeaderFollower, LeaderFollowerLab, NAMES, Node, Page, Plan, Stage, Store, Write, WriteSet,
    quote_writes, rounded_interval,
};
use hb_sim::prose::format_thousands;
use hb_sim::{Config, Lab, Micros, Property, Violation, violated};

/// The lab's plan, invariants, and narration for the leader-follower model.
#[derive(Clone, Copy, Debug)]
pub struct ReplicationLag;

impl LeaderFollowerLab for ReplicationLag {
    type Metric = Metric;

    fn lab() -> &'static Lab {
        &LAB
    }

    fn invariants() -> &'static [Property<LeaderFollower<Self>>] {
        INVARIANTS
    }

    fn plan(config: &Config) -> Plan {
        params::build_plan(config)
    }

    fn outcome(store: &Store) -> String {
        let Some(last) = store.log.get(LAST_WRITE) else {
            return "Ana is still writing.".to_owned();
        };
        let Some(acked_at) = last.acked_at else {
            let text = if store.is_partitioned {
                "The last commit hangs because no follower responds. Ana never sees “saved.”"
            } else {
                "Ana is waiting for her last write to be acknowledged."
            };
            return text.to_owned();
        };

        let latency = rounded_interval(last.sent_at, acked_at);
        match (store.new_leader(), store.pages.first()) {
            (Some(leader), _) => describe_failure(store, leader, latency),
            (None, Some(page)) => describe_reload(store, page, last, latency),
            (None, None) if store.outage.is_some() => "There is no leader.".to_owned(),
            (None, None) => format!("Ana saw “saved” {}.", format_commit_latency(latency)),
        }
    }

    fn explained_violations(store: &Store) -> &'static [&'static str] {
        let missing = store.lost().union(missing_on_reload(store));
        if missing.is_empty() { &[] } else { &["nothing-lost", "read-your-writes"] }
    }

    fn metric(store: &Store, metric: Metric) -> Option<f64> {
        let last = store.log.get(LAST_WRITE)?;
        Some(match metric {
            Metric::Missing => count(missing_on_reload(store)) as f64,
            Metric::Lost => count(store.lost()) as f64,
            Metric::LostBytes => (count(store.lost()) * WRITE_BYTES) as f64,
            Metric::CommitLatency => {
                let latency_ms = rounded_interval(last.sent_at, last.acked_at?).0 / 1_000;
                latency_ms as f64
            }
            Metric::FollowersCaughtUp => followers_with(last, store.pages.first()?) as f64,
            Metric::Unacknowledged => {
                store.log.iter().filter(|write| write.acked_at.is_none()).count() as f64
            }
        })
    }
}

type LagProperty = Property<LeaderFollower<ReplicationLag>>;

const INVARIANTS: &[LagProperty] = &[
    LagProperty::new("read-your-writes", "Read your writes")
        .description("Ana’s reload shows every write that was acknowledged to her.")
        .check(|world| {
            require_none_missing(&world.store, missing_on_reload(&world.store), "Ana’s page")
        }),
    LagProperty::new("nothing-lost", "Acknowledged writes survive")
        .description("After a failure, the leader has every acknowledged write.")
        .check(|world| require_none_missing(&world.store, world.store.lost(), "the leader")),
];

/// Reports a violation if `subject` is missing any writes.
fn require_none_missing(store: &Store, missing: WriteSet, subject: &str) -> Result<(), Violation> {
    if missing.is_empty() {
        return Ok(());
    }
    violated(format!("{subject} is missing {}", quote_writes(store, missing)))
}

/// Returns the writes that Ana's page lacks. None are missing before it loads.
fn missing_on_reload(store: &Store) -> WriteSet {
    store.pages.first().map(Page::missing).unwrap_or_default()
}

fn count(writes: WriteSet) -> u64 {
    writes.indices().map(|_| 1).sum()
}

/// Formats how long Ana waited for the acknowledgment.
fn format_commit_latency(latency: Micros) -> String {
    match latency {
        Micros::ZERO => "immediately".to_owned(),
        latency => format!("after {latency}"),
    }
}

/// Describes Ana's reloaded page, and why it lacks her `last` write if it does.
fn describe_reload(store: &Store, page: &Page, last: &Write, latency: Micros) -> String {
    let name = NAMES[page.from];
    if page.missing().is_empty() {
        return format!(
            "{name} shows all of Ana’s comments. She saw “saved” {}.",
            format_commit_latency(latency)
        );
    }

    let reason = match last.stage(page.from, page.responded_at) {
        None => "hasn’t received it",
        Some(_) => "received it but hasn’t applied it",
    };
    let detail = match last.reached_at(page.from, Stage::Applied) {
        Some(applied) => {
            format!(" The reload came {} too early.", rounded_interval(page.responded_at, applied))
        }
        None if store.is_partitioned => " It’s partitioned.".to_owned(),
        None => String::new(),
    };
    format!("Ana’s last comment is saved but missing on her phone: {name} {reason}.{detail}")
}

/// Describes which acknowledged writes the `leader` has after a failure.
fn describe_failure(store: &Store, leader: Node, latency: Micros) -> String {
    let name = NAMES[leader];
    let lost = store.lost();
    if lost.is_empty() {
        return format!(
            "{name} is leader and has all three orders. Ana saw “saved” {}.",
            format_commit_latency(latency)
        );
    }

    format!(
        "{name} is leader but is missing {}: {} acknowledged log bytes are lost.",
        quote_writes(store, lost),
        format_thousands(count(lost) * WRITE_BYTES)
    )
}
