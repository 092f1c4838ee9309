//! Event descriptions.

use super::plan::{CommitLevel, Failure, INITIAL_LEADER, NAMES, Node};
use super::reads::Page;
use super::record::{Event, Stage, WriteSet};
use super::store::Store;
use crate::{Micros, capitalize, join_names};

/// The text for a write that isn't in the plan. No event has one, because every write in the log
/// comes from the script.
const UNKNOWN: &str = "(unknown)";

/// Returns the time between two events, rounded to milliseconds to hide the microsecond offsets
/// that keep events distinct.
pub fn rounded_interval(from: Micros, to: Micros) -> Micros {
    Micros::from_millis(to.minus(from).plus(Micros(500)).0 / 1_000)
}

/// Lists the contents of some writes: `“Hello” and “Lunch?”`.
pub fn quote_writes(store: &Store, writes: WriteSet) -> String {
    let texts: Vec<_> = writes.indices().map(|write| quote_write(store, write)).collect();
    if texts.is_empty() { "nothing".to_owned() } else { join_names(&texts) }
}

impl Store {
    /// Formats the log position after a write, either as `entry 120` or as a PostgreSQL-style byte
    /// offset such as `0/5001400`.
    pub fn format_position(&self, write: usize) -> String {
        let Some((_, position)) = self.plan.post(write) else {
            return UNKNOWN.to_owned();
        };
        match self.plan.bytes_per_write {
            Some(_) => format!("0/{position:X}"),
            None => format!("entry {position}"),
        }
    }
}

/// Describes an event in one sentence. Only the plan is used, so `store` can be from any point in
/// the run.
pub(super) fn describe(store: &Store, event: &Event) -> String {
    match *event {
        Event::Posted(write) => format!(
            "{} sends {}, advancing the leader’s log to {}.",
            store.plan.post(write).map_or(UNKNOWN, |(post, _)| post.author.name),
            quote_write(store, write),
            store.format_position(write)
        ),
        Event::Reached(write, node, stage) => {
            let name = capitalize(NAMES[node]);
            let text = quote_write(store, write);
            match stage {
                Stage::Memory => format!("{name} receives {text} and buffers it in memory."),
                Stage::Disk => format!("{name} flushes {text} to disk."),
                Stage::Applied => format!("{name} applies {text}, making it visible to reads."),
            }
        }
        Event::Acknowledged(write, level) => describe_ack(store, write, level),
        // The leader only times out if the plan has a timeout.
        Event::AckTimedOut(write) => format!(
            "No follower has responded in {}. The leader times out and acknowledges {} anyway.",
            store.plan.timeout.unwrap_or_default(),
            quote_write(store, write)
        ),
        Event::Backlog([first, second]) => format!(
            "Writes from other users create a backlog of unapplied entries: {first} on Follower A \
             and {second} on Follower B."
        ),
        Event::ReadBlocked(request, write) => format!(
            "{} reads from {} with a token for {}. The follower hasn’t caught up, so it \
             blocks the read.",
            request.user.name,
            NAMES[request.routed_to],
            store.format_position(write)
        ),
        Event::ReadServed(page) => describe_read(store, &page),
        Event::Unpinned => "The load balancer restarts and loses its sticky sessions.".to_owned(),
        Event::Partitioned => "A partition separates the leader from its followers.".to_owned(),
        Event::Failed(failure) => describe_failure(failure).to_owned(),
        Event::Promoted(node, surviving, lost) => describe_failover(store, node, surviving, lost),
    }
}

fn quote_write(store: &Store, write: usize) -> String {
    format!("“{}”", store.plan.post(write).map_or(UNKNOWN, |(post, _)| post.text))
}

fn describe_ack(store: &Store, write: usize, level: CommitLevel) -> String {
    let condition = match level {
        CommitLevel::Off => "immediately",
        CommitLevel::Local => "after flushing it to its own disk",
        CommitLevel::Remote(Stage::Memory) => "now that a follower has it in memory",
        CommitLevel::Remote(Stage::Disk) => "now that a follower has it on disk",
        CommitLevel::Remote(Stage::Applied) => "now that a follower has applied it",
    };
    format!("The leader acknowledges {} {condition}.", quote_write(store, write))
}

fn describe_read(store: &Store, page: &Page) -> String {
    let waited = match page.waited() {
        Micros::ZERO => String::new(),
        waited => format!(" after waiting {waited}"),
    };
    let missing = match page.missing() {
        missing if missing.is_empty() => String::new(),
        missing => format!(" Missing: {}.", quote_writes(store, missing)),
    };

    format!(
        "{} loads the page from {}{waited}. It shows {}.{missing}",
        page.request.user.name,
        NAMES[page.from],
        quote_writes(store, page.shown)
    )
}

fn describe_failure(failure: Failure) -> &'static str {
    match failure {
        Failure::Restart => "The leader loses power. Anything that was only in memory is lost.",
        Failure::Crash => "The leader dies. Writes that haven’t reached a follower never will.",
        Failure::PowerOutage => {
            "All three servers lose power, along with anything that was only in memory. The leader \
             never comes back. The followers will apply what is on their disks as they start up."
        }
    }
}

fn describe_failover(store: &Store, node: Node, surviving: WriteSet, lost: WriteSet) -> String {
    let verb = if node == INITIAL_LEADER { "restarts" } else { "is promoted" };
    let log = match surviving.indices().last() {
        Some(write) => format!("its log ends at {}", store.format_position(write)),
        None => "it has none of the writes".to_owned(),
    };
    let name = capitalize(NAMES[node]);
    format!("{name} {verb}; {log}. Acknowledged but lost: {}.", quote_writes(store, lost))
}
