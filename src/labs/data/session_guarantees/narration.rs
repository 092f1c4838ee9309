//! The four guarantees, checked against the pages served in a run.

use super::declaration::LAB;
use super::{Metric, params};
use crate::follower_scene::followers_with;
use hb_sim::leader_follower::{
    Guarantee, LeaderFollower, LeaderFollowerLab, Page, Plan, Store, quote_writes,
};
use hb_sim::{Config, Lab, Micros, Property, Violation, join_names, violated};

/// The guarantees and their names, in example order.
pub const GUARANTEES: [(Guarantee, &str); 4] = [
    (Guarantee::ReadYourWrites, "read your writes"),
    (Guarantee::MonotonicReads, "monotonic reads"),
    (Guarantee::MonotonicWrites, "monotonic writes"),
    (Guarantee::WritesFollowReads, "writes follow reads"),
];

/// The lab's plan, invariants, and narration for the leader-follower model.
#[derive(Clone, Copy, Debug)]
pub struct SessionGuarantees;

impl LeaderFollowerLab for SessionGuarantees {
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
        let names = violated_names(store);
        let has_all_pages =
            (0..GUARANTEES.len()).all(|example| last_page(store, example).is_some());

        match names.len() {
            0 if !has_all_pages => "No anomalies so far.".to_owned(),
            0 => match longest_wait(store) {
                Micros::ZERO => "All four hold in this run, and no read blocks.".to_owned(),
                wait => format!("All four hold, but reads block for up to {wait}."),
            },
            count if count == GUARANTEES.len() => {
                "Each of the four pages is missing a write and violates a different guarantee."
                    .to_owned()
            }
            _ if store.pages.first().is_some_and(misses_write_from_other_device) => {
                format!(
                    "Violated: {}. Ana’s other device is a new session, so no guarantee applies.",
                    join_names(&names)
                )
            }
            _ => format!("Violated: {}.", join_names(&names)),
        }
    }

    fn explained_violations(store: &Store) -> &'static [&'static str] {
        if violated_names(store).is_empty() {
            &[]
        } else {
            &["read-your-writes", "monotonic-reads", "monotonic-writes", "writes-follow-reads"]
        }
    }

    fn metric(store: &Store, metric: Metric) -> Option<f64> {
        Some(match metric {
            Metric::Violated => violated_names(store).len() as f64,
            Metric::ReadWait => (store.pages.first()?.waited().0 / 1_000) as f64,
            Metric::FollowersCaughtUp => {
                followers_with(store.log.first()?, store.pages.first()?) as f64
            }
        })
    }
}

/// Returns the final page of an example, once it has been served.
pub fn last_page(store: &Store, example: usize) -> Option<&Page> {
    let (guarantee, _) = GUARANTEES.get(example)?;
    let earlier_reads = match guarantee {
        Guarantee::ReadYourWrites | Guarantee::MonotonicWrites => 0,
        Guarantee::MonotonicReads | Guarantee::WritesFollowReads => 1,
    };

    let mut pages = store.pages.iter().filter(|page| page.request.topic == example);
    pages.nth(earlier_reads)
}

type SessionProperty = Property<LeaderFollower<SessionGuarantees>>;

const INVARIANTS: &[SessionProperty] = &[
    SessionProperty::new("read-your-writes", "Read your writes")
        .description(
            "A page includes its reader’s own writes. This lab checks that per user; a real store \
             guarantees it only per session.",
        )
        .check(|world| check(&world.store, Guarantee::ReadYourWrites, "her own write")),
    SessionProperty::new("monotonic-reads", "Monotonic reads")
        .description("A page includes everything its reader has already seen.")
        .check(|world| {
            check(&world.store, Guarantee::MonotonicReads, "which she has already seen")
        }),
    SessionProperty::new("monotonic-writes", "Monotonic writes")
        .description("A page that shows a write also shows that author’s earlier writes.")
        .check(|world| {
            check(
                &world.store,
                Guarantee::MonotonicWrites,
                "but shows the same author’s next write",
            )
        }),
    SessionProperty::new("writes-follow-reads", "Writes follow reads")
        .description(
            "A page that shows a write also shows what the author had read before writing it.",
        )
        .check(|world| {
            check(&world.store, Guarantee::WritesFollowReads, "but shows the reply to it")
        }),
];

/// Reports the first page that violates `guarantee`. `detail` completes the sentence about it.
fn check(store: &Store, guarantee: Guarantee, detail: &str) -> Result<(), Violation> {
    let Some(page) = first_violation(store, guarantee) else {
        return Ok(());
    };

    let reader = page.request.user.name;
    let missing = quote_writes(store, page.missing_for(guarantee));
    violated(format!("{reader}’s page is missing {missing}, {detail}"))
}

/// Returns the first page that violates `guarantee`.
fn first_violation(store: &Store, guarantee: Guarantee) -> Option<&Page> {
    store.pages.iter().find(|page| !page.missing_for(guarantee).is_empty())
}

/// Returns the names of the guarantees that any page has violated.
pub fn violated_names(store: &Store) -> Vec<&'static str> {
    GUARANTEES
        .into_iter()
        .filter(|(guarantee, _)| first_violation(store, *guarantee).is_some())
        .map(|(_, name)| name)
        .collect()
}

/// Returns whether a page is missing a write that its reader made on another device.
fn misses_write_from_other_device(page: &Page) -> bool {
    page.request.user.device > 0 && !page.missing().is_empty()
}

/// Returns the longest time that any read has blocked.
fn longest_wait(store: &Store) -> Micros {
    store.pages.iter().map(Page::waited).max().unwrap_or_default()
}
