//! Results of a run: its operations and the freshness of its reads.

use super::invariants::{newest_acked_write, newest_read_before};
use super::message::{Message, Note, price};
use super::nodes::{Client, Node, Operation, Phase};
use super::params::Params;
use super::{Metric, Quorum};
use hb_sim::protocol::{Cluster, EventKind, NodeId};
use hb_sim::{History, Micros};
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
    let Params { w, r, .. } = *params;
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
        client.log.iter().map(move |operation| register_operation(node, operation))
    });
    histories::History::new(operations.collect()).ok()
}

/// Converts a client's operation to one on a register, which is empty at version 0.
fn register_operation(
    client: NodeId,
    operation: &Operation,
) -> histories::Operation<register::Input, register::Output> {
    let value = i64::from(operation.version);
    let (input, output) = if operation.is_write {
        (register::Input::Write(value), register::Output::Written)
    } else {
        (register::Input::Read, register::Output::Value((value > 0).then_some(value)))
    };

    histories::Operation {
        process: client.into(),
        key: None,
        call: operation.start_time(),
        input,
        returned: operation.end_time().map(|at| OperationResult { at, output }),
    }
}

/// Returns the value of the named metric at the end of a run.
pub(super) fn metric(history: &History<Cluster<Quorum>>, metric: Metric) -> Option<f64> {
    let world = history.last();
    let writes = || completed_operations(world).filter(|operation| operation.is_write);
    let reads = || completed_operations(world).filter(|operation| !operation.is_write);
    let versions_behind = || reads().map(|read| versions_missed(world, read));
    let events = || history.entries().iter().map(|entry| &entry.event);

    Some(match metric {
        Metric::FreshReads => versions_behind().filter(|missed| *missed == 0).count() as f64,
        Metric::StaleReads => versions_behind().filter(|missed| *missed > 0).count() as f64,
        Metric::VersionsBehind => f64::from(versions_behind().max().unwrap_or(0)),
        Metric::NonMonotonicReads => {
            reads().filter(|read| is_non_monotonic(world, read)).count() as f64
        }
        Metric::LastRead => {
            let last = reads().max_by_key(|read| read.returned_at);
            last.map_or(0.0, |read| read.version.into())
        }
        Metric::AcknowledgedWrites => writes().count() as f64,
        // Drills need a single number: 0 = neither, 1 = only writes, 2 = only reads, 3 = both.
        Metric::AvailableOperations => {
            let can_write = writes().next().is_some();
            let can_read = reads().next().is_some();
            f64::from(u8::from(can_write) + 2 * u8::from(can_read))
        }
        Metric::WriteLatencyUs => first_latency(writes())?.signed() as f64,
        Metric::ReadLatencyUs => first_latency(reads())?.signed() as f64,
        Metric::Repairs => events().filter(|event| delivers_repair(&event.kind)).count() as f64,
        Metric::Hints => {
            events().filter(|event| matches!(event.note, Some(Note::HintStored(..)))).count() as f64
        }
        Metric::StaleReplicas => {
            let newest = writes().map(|write| write.version).max().unwrap_or(0);
            replica_versions(world).filter(|version| *version < newest).count() as f64
        }
        Metric::UnreachedReplicas => unreached_replicas(history) as f64,
        Metric::Overlap => {
            let params = world.protocol().params();
            (params.w + params.r).saturating_sub(params.n).into()
        }
    })
}

/// Returns every client's completed operations.
fn completed_operations(world: &Cluster<Quorum>) -> impl Iterator<Item = &Operation> {
    let operations = clients(world).flat_map(|(_, client)| &client.log);
    operations.filter(|operation| operation.returned_at.is_some())
}

/// Returns the latency of the operation that started first.
fn first_latency<'a>(operations: impl Iterator<Item = &'a Operation>) -> Option<Micros> {
    let first = operations.min_by_key(|operation| operation.invoked_at)?;
    Some(first.end_time()?.minus(first.start_time()))
}

/// Returns by how many versions `read` trails the newest write acknowledged before it started.
fn versions_missed(world: &Cluster<Quorum>, read: &Operation) -> u32 {
    let newest = newest_acked_write(world, read).map_or(0, |write| write.version);
    newest.saturating_sub(read.version)
}

/// Returns whether a read that completed before `read` started returned a newer version.
fn is_non_monotonic(world: &Cluster<Quorum>, read: &Operation) -> bool {
    newest_read_before(world, read).is_some_and(|(_, earlier)| earlier.version > read.version)
}

/// Returns whether an event is the arrival of a read repair.
fn delivers_repair(kind: &EventKind<Quorum>) -> bool {
    let EventKind::Received(arrival) = kind else { return false };
    matches!(arrival.message, Message::Repair { .. })
}
