//! The lab's invariants, checked either when an operation completes or after every event.

use super::Quorum;
use super::message::price;
use super::metrics::{clients, replica_versions};
use super::nodes::{Node, Operation, WRITER};
use hb_sim::protocol::{Cluster, NodeId};
use hb_sim::{Property, Violation};

/// The invariants that the lab checks.
pub(super) const ALL: &[Property<Cluster<Quorum>>] = &[
    Property::new("read-your-latest", "Reads are fresh")
        .description(
            "A read that starts after a write is acknowledged returns that write or a newer one.",
        )
        .check(read_your_latest),
    Property::new("monotonic-reads", "Reads are monotonic")
        .description(
            "No read returns an older version than any client’s read that completed before it \
             started.",
        )
        .check(monotonic_reads),
    Property::new("kept-by-quorum", "Acked writes are on W replicas")
        .description(
            "The latest acknowledged version, or a newer one, is stored on at least W of the N \
             replicas.",
        )
        .check(stored_on_quorum),
];

/// Returns the read completed by the last event, along with its client.
fn just_completed_read(world: &Cluster<Quorum>) -> Option<(NodeId, &Operation)> {
    let node = world.last_event()?.node;
    let (_, client) = clients(world).find(|(id, _)| *id == node)?;
    let last = client.log.last().filter(|last| !last.is_write)?;
    (last.end_time() == Some(world.now())).then_some((node, last))
}

/// Checks that a read that just completed missed no write acknowledged before it started.
fn read_your_latest(world: &Cluster<Quorum>) -> Result<(), Violation> {
    let Some((reader, read)) = just_completed_read(world) else {
        return Ok(());
    };
    let missed = newest_acked_write(world, read).filter(|write| write.version > read.version);
    let Some((write, acked_at)) = missed.zip(missed.and_then(Operation::end_time)) else {
        return Ok(());
    };

    Err(Violation {
        sentence: format!(
            "{} read {}, although {} was acknowledged at {acked_at}, {} before the read started",
            world.protocol().node_name(reader),
            price(read.version),
            price(write.version),
            read.start_time().minus(acked_at)
        ),
        entries: vec![write.version, read.version],
    })
}

/// Returns the newest write acknowledged before `read` started.
pub(super) fn newest_acked_write<'a>(
    world: &'a Cluster<Quorum>,
    read: &Operation,
) -> Option<&'a Operation> {
    let writes = clients(world).filter(|(node, _)| *node == WRITER);
    writes
        .flat_map(|(_, client)| &client.log)
        .filter(|write| {
            write.is_write && write.end_time().is_some_and(|end| end < read.start_time())
        })
        .max_by_key(|write| write.version)
}

/// Checks that a read that just completed is no older than any read that preceded it.
fn monotonic_reads(world: &Cluster<Quorum>) -> Result<(), Violation> {
    let Some((reader, read)) = just_completed_read(world) else {
        return Ok(());
    };
    let Some((earlier_reader, earlier)) =
        newest_read_before(world, read).filter(|(_, earlier)| earlier.version > read.version)
    else {
        return Ok(());
    };

    let name = |node| world.protocol().node_name(node);
    Err(Violation {
        sentence: format!(
            "{} read {}, although {} had already read {} before this read started",
            name(reader),
            price(read.version),
            name(earlier_reader),
            price(earlier.version)
        ),
        entries: vec![earlier.version, read.version],
    })
}

/// Returns the read with the newest version among those that completed before `read` started.
pub(super) fn newest_read_before<'a>(
    world: &'a Cluster<Quorum>,
    read: &Operation,
) -> Option<(NodeId, &'a Operation)> {
    let reads = clients(world)
        .flat_map(|(node, client)| client.log.iter().map(move |operation| (node, operation)));
    reads
        .filter(|(_, other)| {
            !other.is_write && other.end_time().is_some_and(|end| end < read.start_time())
        })
        .max_by_key(|(_, other)| other.version)
}

/// Checks that W replicas store the latest acknowledged version, or a newer one.
///
/// # Errors
///
/// Returns a violation if fewer do. Hints on spares don't count.
pub(super) fn stored_on_quorum(world: &Cluster<Quorum>) -> Result<(), Violation> {
    let operations = clients(world).flat_map(|(_, client)| &client.log);
    let acked_writes =
        operations.filter(|operation| operation.is_write && operation.returned_at.is_some());
    let Some(newest) = acked_writes.map(|write| write.version).max() else {
        return Ok(());
    };

    let params = world.protocol().params();
    let copies = replica_versions(world).filter(|version| *version >= newest).count();
    if copies >= usize::from(params.w) {
        return Ok(());
    }

    let spares = match count_hints(world, newest) {
        0 => String::new(),
        1 => ", plus a hint on a fallback node".to_owned(),
        count => format!(", plus {count} hints on fallback nodes"),
    };
    Err(Violation {
        sentence: format!(
            "{} is acknowledged but stored on only {copies} of N = {} replicas{spares}; W = {}",
            price(newest),
            params.n,
            params.w
        ),
        entries: vec![newest],
    })
}

/// Returns how many hints on spares hold `version` or a newer one.
fn count_hints(world: &Cluster<Quorum>, version: u32) -> usize {
    let spares = world.states().filter_map(|node| match node {
        Node::Spare(spare) => Some(spare),
        _ => None,
    });
    spares.flat_map(|spare| spare.hints.values()).filter(|hinted| **hinted >= version).count()
}
