//! Results of a run: its operations and the freshness of its reads.

use super::invariants::{newest_acked_write, newest_read_before};
use super::message::{Message, Note, price};
use super::nodes::{Client, Node, Operation, Phase};
use super::params::Params;
use super::{Metric, Quorum};
use hb_sim::History;
use hb_sim::protocol::{Cluster, EventKind, NodeId};
use hb_theory::histories::{self, OperationResult, register};

/// Returns the clients and their node IDs.
pub fn clients(world: &Cluster<Quorum>) -> impl Iterator<Item = (NodeId, &Client)> {
    (1..).zip(world.states()).filter_map(|(node, state)| match state {
        Node::Client(client) => Some((node, client)),
        _ => None,
    })
}

/// Returns the version on each replica, starting with A.
pub fn replica_versions(world: &Cluster<Quorum>) -> impl Iterator<Item = u32> {
    world.states().filter_map(|state| match state {
        Node::Replica(version) => Some(*version),
        _ => None,
    })
}

/// Returns how many replicas never received a message.
fn unreached_replicas(history: &History<Cluster<Quorum>>) -> usize {
    let was_reached = |node: NodeId| {
        let mut events = history.entries().iter().map(|entry| &entry.event);
        events.any(|event| event.node == node && matches!(event.kind, EventKind::Received(_)))
    };

    let nodes = (1..).zip(history.last().states());
    nodes.filter(|(node, state)| matches!(state, Node::Replica(_)) && !was_reached(*node)).count()
}

/// Describes a client's state in one line.
pub(super) fn describe_client(client: &Client, params: &Params) -> String {
    let (w, r) = (params.w, params.r);
    match (&client.pending, client.log.last()) {
        (Some(pending), _) => match &pending.phase {
            Phase::Acks(version) => {
                format!("writing {}: {} of {w} acks", price(*version), pending.responses.len())
            }
            Phase::Responses => format!("reading: {} of {r} responses", pending.responses.len()),
            Phase::WriteBack(version, up_to_date) => {
                format!("write-back {}: {} of {w}", price(*version), up_to_date.len())
            }
        },
        (None, None) => "idle".to_owned(),
        (None, Some(last)) => match (last.is_write, last.returned_at) {
            (true, Some(_)) => format!("wrote {}", price(last.version)),
            (false, Some(_)) => format!("read {}", price(last.version)),
            (_, None) => "gave up".to_owned(),
        },
    }
}

/// The freshness of a completed read.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Freshness {
    /// The read returned the newest version acknowledged before it started, or a newer one.
    Fresh,
    /// The read missed a version acknowledged before it started.
    Stale,
    /// The read missed no acknowledged version, but returned an older version than a read that
    /// completed before it started.
    NonMonotonic,
}

/// Classifies the freshness of a completed read.
pub fn freshness(world: &Cluster<Quorum>, read: &Operation) -> Freshness {
    let acknowledged = newest_acked_write(world, read).map_or(0, |write| write.version);
    let previously_read = newest_read_before(world, read).map_or(0, |(_, earlier)| earlier.version);
    if read.version < acknowledged {
        Freshness::Stale
    } else if read.version < previously_read {
        Freshness::NonMonotonic
    } else {
        Freshness::Fresh
    }
}

/// Returns the operations as a history for the linearizability checker. Version k has value k.
pub fn operations(
    world: &Cluster<Quorum>,
) -> Option<histories::History<register::Input, register::Output>> {
    let operations = clients(world).flat_map(|(node, client)| {
        client.log.iter().map(move |operation| {
            let value = i64::from(operation.version);
            let output = if operation.is_write {
                register::Output::Written
            } else {
                register::Output::Value((value > 0).then_some(value))
            };
            histories::Operation {
                process: node.into(),
                key: None,
                call: operation.start_time(),
                input: if operation.is_write {
                    register::Input::Write(value)
                } else {
                    register::Input::Read
                },
                returned: operation.end_time().map(|at| OperationResult { at, output }),
            }
        })
    });
    histories::History::new(operations.collect()).ok()
}

/// Returns the value of the named metric at the end of a run.
pub(super) fn metric(history: &History<Cluster<Quorum>>, metric: Metric) -> Option<f64> {
    let world = history.last();
    let completed = |is_write: bool| {
        let all = clients(world).flat_map(|(_, client)| &client.log);
        all.filter(move |operation| {
            operation.is_write == is_write && operation.returned_at.is_some()
        })
    };
    let count_reads = |predicate: &dyn Fn(&Operation) -> bool| {
        completed(false).filter(|read| predicate(read)).count()
    };
    let latency = |is_write| {
        let first = completed(is_write).min_by_key(|operation| operation.invoked_at)?;
        Some(first.end_time()?.minus(first.start_time()).signed())
    };
    let versions_behind = |read: &Operation| {
        let newest = newest_acked_write(world, read).map_or(0, |write| write.version);
        i64::from(newest.saturating_sub(read.version))
    };
    let is_non_monotonic = |read: &Operation| {
        newest_read_before(world, read).is_some_and(|(_, earlier)| earlier.version > read.version)
    };
    Some(match metric {
        Metric::FreshReads => count_reads(&|read| versions_behind(read) == 0) as f64,
        Metric::StaleReads => count_reads(&|read| versions_behind(read) > 0) as f64,
        Metric::VersionsBehind => completed(false).map(versions_behind).max().unwrap_or(0) as f64,
        Metric::NonMonotonicReads => count_reads(&is_non_monotonic) as f64,
        Metric::LastRead => {
            let last = completed(false).max_by_key(|read| read.returned_at);
            last.map_or(0.0, |read| read.version.into())
        }
        Metric::AcknowledgedWrites => completed(true).count() as f64,
        // Drills need a single number: 0 = neither, 1 = only writes, 2 = only reads, 3 = both.
        Metric::AvailableOperations => {
            let succeeded = |is_write| i64::from(completed(is_write).next().is_some());
            (succeeded(true) + 2 * succeeded(false)) as f64
        }
        Metric::WriteLatencyUs => latency(true)? as f64,
        Metric::ReadLatencyUs => latency(false)? as f64,
        Metric::Repairs => count_events(
            history,
            |kind, _| matches!(kind, EventKind::Received(arrival) if matches!(arrival.message, Message::Repair { .. })),
        ) as f64,
        Metric::Hints => {
            count_events(history, |_, note| matches!(note, Some(Note::HintStored(..)))) as f64
        }
        Metric::StaleReplicas => {
            let newest = completed(true).map(|write| write.version).max().unwrap_or(0);
            replica_versions(world).filter(|version| *version < newest).count() as f64
        }
        Metric::UnreachedReplicas => unreached_replicas(history) as f64,
        Metric::Overlap => {
            let params = world.protocol().params();
            (params.w + params.r).saturating_sub(params.n).into()
        }
    })
}

fn count_events(
    history: &History<Cluster<Quorum>>,
    predicate: impl Fn(&EventKind<Quorum>, Option<&Note>) -> bool,
) -> usize {
    let events = history.entries().iter();
    events.filter(|entry| predicate(&entry.event.kind, entry.event.note.as_ref())).count()
}
