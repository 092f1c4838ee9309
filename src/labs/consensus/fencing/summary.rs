//! A run's lock intervals, and the result of each write.

use std::collections::BTreeMap;

use super::account::{PerAccount, WriteResult};
use super::narration::Note;
use super::protocol::Fencing;
use hb_sim::protocol::{Event, EventKind, NodeId};
use hb_sim::{Entry, Micros};

/// A slice of history entries.
type Entries = [Entry<Event<Fencing>>];

/// An interval during which a client held the lock.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct LockInterval {
    /// The lock holder.
    pub client: NodeId,
    /// The holder's token.
    pub token: u32,
    /// When the lock was acquired.
    pub from: Micros,
    /// When the lock was released or expired.
    pub to: Micros,
}

/// A write that reached the accounts.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct WriteRecord {
    /// The writer.
    pub client: NodeId,
    /// The writer's token.
    pub token: u32,
    /// When the write arrived.
    pub arrived_at: Micros,
    /// Each account's response.
    pub results: PerAccount<Option<WriteResult>>,
}

/// Returns the lock intervals up to `now`. With Redlock, a client holds the lock from when it has a
/// majority until the lock expires by its own clock.
pub fn lock_intervals(entries: &Entries, now: Micros) -> Vec<LockInterval> {
    let mut intervals: Vec<LockInterval> = Vec::new();
    let mut open: BTreeMap<u32, Vec<usize>> = BTreeMap::new();
    for entry in entries {
        let (client, token, to) = match &entry.event.note {
            Some(Note::LockGranted(client, token)) => (*client, *token, now),
            Some(Note::RedlockAcquired { value, validity: remaining, .. }) => {
                let to = entry.at.plus(Micros::from_signed(*remaining));
                (entry.event.node, *value, to.min(now))
            }
            Some(
                Note::LockExpired(_, token)
                | Note::LockReleased(_, token)
                | Note::UnlockSent(token, _),
            ) => {
                for index in open.remove(token).unwrap_or_default() {
                    if let Some(interval) = intervals.get_mut(index) {
                        interval.to = interval.to.min(entry.at);
                    }
                }
                continue;
            }
            _ => continue,
        };
        open.entry(token).or_default().push(intervals.len());
        intervals.push(LockInterval { client, token, from: entry.at, to });
    }
    intervals
}

/// Returns the writes that reached the accounts, in order.
pub fn write_records(entries: &Entries) -> Vec<WriteRecord> {
    let records = entries.iter().filter_map(|entry| match (&entry.event.kind, &entry.event.note) {
        (EventKind::Received(arrival), Some(Note::WriteProcessed(token, results))) => {
            Some(WriteRecord {
                client: arrival.from,
                token: *token,
                arrived_at: entry.at,
                results: *results,
            })
        }
        _ => None,
    });
    records.collect()
}
