//! Summary of one write and one read: the members of each quorum, and why the read is fresh or
//! stale.

use super::invariants::{newest_acked_write, newest_read_before, stored_on_quorum};
use super::metrics::{Freshness, clients, freshness};
use super::nodes::{Client, Node, Operation, PendingOperation, Response};
use super::{Params, Quorum, price};
use hb_sim::join_names;
use hb_sim::protocol::{Cluster, NodeId, Status};

/// A summary of one write and one read.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct QuorumSummary {
    /// The replicas, starting with A, followed by the spares.
    pub nodes: Vec<NodeSummary>,
    /// The write relevant to the read, or the last write if there is no read.
    pub write: Option<WriteSummary>,
    /// The freshness of the read, once it has completed.
    pub freshness: Option<Freshness>,
    /// A short explanation of the outcome.
    pub explanation: String,
}

/// A summary of a write.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct WriteSummary {
    /// The version written.
    pub version: u32,
    /// Whether the write has reached its quorum.
    pub is_acknowledged: bool,
}

/// A summary of a replica or spare.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct NodeSummary {
    /// The node's number in the cluster.
    pub id: NodeId,
    /// The node's name, such as `A` or `S1`.
    pub name: String,
    /// For a spare, the replicas it holds hints for.
    pub hints_for: Option<Vec<u8>>,
    /// The newest version stored, or 0 if there is none.
    pub version: u32,
    /// Whether the node is up, paused, or crashed.
    pub status: Status,
    /// Whether the node's ack counts toward the write quorum.
    pub in_write_quorum: bool,
    /// The version the node responded with, if its response counts toward the read quorum.
    pub read_version: Option<u32>,
}

impl NodeSummary {
    /// Returns the price that the node stores, which a spare without hints doesn't have.
    pub(super) fn value(&self) -> Option<String> {
        let is_empty_spare = self.hints_for.as_ref().is_some_and(Vec::is_empty);
        (!is_empty_spare).then(|| price(self.version))
    }
}

/// An operation and the client that issued it.
#[derive(Clone, Copy)]
pub(super) struct ClientOperation<'a> {
    /// The client's node ID.
    pub(super) node: NodeId,
    client: &'a Client,
    operation: &'a Operation,
}

impl<'a> ClientOperation<'a> {
    /// Returns the operation's progress, if its client is still working on it.
    fn pending(self) -> Option<&'a PendingOperation> {
        let is_latest = self.client.log.last() == Some(self.operation);
        self.client.pending.as_ref().filter(|_| is_latest)
    }

    /// Returns the operation's quorum, or the responses received so far if it is pending.
    fn responses(self) -> &'a [Response] {
        match self.pending() {
            Some(pending) => &pending.responses,
            None => &self.operation.quorum,
        }
    }
}

/// The read and write that a summary describes.
pub(super) struct Focus<'a> {
    /// The most recently started read.
    pub(super) read: Option<ClientOperation<'a>>,
    /// The write relevant to that read, or the last write if there is no read.
    pub(super) write: Option<ClientOperation<'a>>,
    /// The freshness of the read, once it has completed.
    pub(super) freshness: Option<Freshness>,
}

/// Returns the last read and the write it should have observed. If a write started after the read
/// completed, the focus moves to that write, since the read says nothing about it.
pub(super) fn focus(world: &Cluster<Quorum>) -> Focus<'_> {
    let last_write_start = writes(world).map(|write| write.operation.invoked_at).max();
    let last_read = reads(world).max_by_key(|read| read.operation.invoked_at);
    let read = last_read.filter(|read| {
        let returned_at = read.operation.returned_at;
        returned_at.is_none() || returned_at >= last_write_start
    });

    let finished = read.filter(|read| read.operation.returned_at.is_some());
    let freshness = finished.map(|read| freshness(world, read.operation));

    let version = read.and_then(|read| relevant_version(world, read.operation, freshness));
    let write = writes(world)
        .filter(|write| version.is_none_or(|version| write.operation.version == version))
        .max_by_key(|write| write.operation.invoked_at);
    Focus { read, write, freshness }
}

/// Returns the version of the write that explains a read's freshness.
fn relevant_version(
    world: &Cluster<Quorum>,
    read: &Operation,
    freshness: Option<Freshness>,
) -> Option<u32> {
    match freshness {
        Some(Freshness::NonMonotonic) => {
            newest_read_before(world, read).map(|(_, earlier)| earlier.version)
        }
        // The read may return a version newer than any acknowledged write.
        Some(Freshness::Fresh) if read.version > 0 => Some(read.version),
        Some(Freshness::Fresh | Freshness::Stale) => {
            newest_acked_write(world, read).map(|write| write.version)
        }
        // The relevant write isn't known yet, so keep showing the current one.
        None => {
            let started =
                writes(world).filter(|write| write.operation.invoked_at <= read.invoked_at);
            started.map(|write| write.operation.version).max()
        }
    }
}

/// Returns every operation that a client has started.
fn operations(world: &Cluster<Quorum>) -> impl Iterator<Item = ClientOperation<'_>> {
    clients(world).flat_map(|(node, client)| {
        client.log.iter().map(move |operation| ClientOperation { node, client, operation })
    })
}

fn writes(world: &Cluster<Quorum>) -> impl Iterator<Item = ClientOperation<'_>> {
    operations(world).filter(|started| started.operation.is_write)
}

fn reads(world: &Cluster<Quorum>) -> impl Iterator<Item = ClientOperation<'_>> {
    operations(world).filter(|started| !started.operation.is_write)
}

/// Summarizes the most recently started read and its relevant write, or the last write if there is
/// no read.
pub fn summarize(world: &Cluster<Quorum>) -> QuorumSummary {
    let Focus { read, write, freshness } = focus(world);

    let write_quorum = write.map(ClientOperation::responses).unwrap_or_default();
    let read_quorum = read.map(ClientOperation::responses).unwrap_or_default();
    let nodes = summarize_nodes(world, write_quorum, read_quorum);

    let explanation = match (read, freshness) {
        (None, _) => describe_write(world, write),
        (Some(read), None) => describe_incomplete_read(world, read),
        (Some(read), Some(_)) => explain_freshness(world, read, &nodes),
    };
    let write = write.map(|write| WriteSummary {
        version: write.operation.version,
        is_acknowledged: write.operation.returned_at.is_some(),
    });
    QuorumSummary { nodes, write, freshness, explanation }
}

/// Summarizes each replica and spare, including its part in the two quorums.
fn summarize_nodes(
    world: &Cluster<Quorum>,
    write_quorum: &[Response],
    read_quorum: &[Response],
) -> Vec<NodeSummary> {
    let members = (1..).zip(world.members());
    members
        .filter_map(|(node, member)| {
            let (version, hints_for) = match &member.state {
                Node::Client(_) => return None,
                Node::Replica(version) => (*version, None),
                Node::Spare(spare) => (
                    spare.hints.values().copied().max().unwrap_or(0),
                    Some(spare.hints.keys().copied().collect()),
                ),
            };

            Some(NodeSummary {
                id: node,
                name: world.protocol().node_name(node),
                hints_for,
                version,
                status: member.status,
                in_write_quorum: response_from(write_quorum, node).is_some(),
                read_version: response_from(read_quorum, node).map(|response| response.version),
            })
        })
        .collect()
}

fn response_from(responses: &[Response], node: NodeId) -> Option<&Response> {
    responses.iter().find(|response| response.from == node)
}

/// Describes the progress of a write that no read has followed yet.
fn describe_write(world: &Cluster<Quorum>, write: Option<ClientOperation<'_>>) -> String {
    let params = world.protocol().params();
    let Some(write) = write else {
        return format!(
            "No writes yet. A write goes to all N = {} replicas and waits for W = {} acks. A read \
             queries all of them and uses the first R = {} responses.",
            params.n, params.w, params.r
        );
    };

    let value = price(write.operation.version);
    if write.operation.returned_at.is_some() {
        return format!("{value} is acknowledged but hasn’t been read yet.");
    }

    let acks = format!("{} of W = {} acks", write.responses().len(), params.w);
    if write.client.pending.is_some() {
        format!("{value} is in flight, with {acks}.")
    } else {
        format!("Ana gave up with {acks}, but {value} may still take effect.")
    }
}

/// Describes a read that is still pending, or that its client gave up on.
fn describe_incomplete_read(world: &Cluster<Quorum>, read: ClientOperation<'_>) -> String {
    let reader = world.protocol().node_name(read.node);
    let Some(pending) = read.pending() else {
        return format!("{reader} gave up without a result.");
    };

    let r = world.protocol().params().r;
    let responses = pending.responses.len();
    if responses < usize::from(r) {
        format!("{reader} has received {responses} of R = {r} responses.")
    } else {
        format!("{reader} has a quorum and is writing back the latest value before returning.")
    }
}

/// Explains the freshness of a completed read.
fn explain_freshness(
    world: &Cluster<Quorum>,
    ClientOperation { node, operation: read, .. }: ClientOperation<'_>,
    nodes: &[NodeSummary],
) -> String {
    let reader = world.protocol().node_name(node);
    let read_value = price(read.version);

    let acked_write = newest_acked_write(world, read);
    if let Some(write) = acked_write.filter(|write| write.version > read.version) {
        return format!(
            "Stale: {} was acknowledged but didn’t reach {} in time.",
            price(write.version),
            join_names(&names_where(nodes, |summary| summary.read_version.is_some()))
        );
    }

    if let Some((other, earlier)) = newest_read_before(world, read)
        && earlier.version > read.version
    {
        return format!(
            "Non-monotonic read: {reader} got {read_value} after {} read {}. That write wasn’t \
             acknowledged yet, so a read quorum could miss it.",
            world.protocol().node_name(other),
            price(earlier.version)
        );
    }

    if let Some(write) = concurrent_write(world, read) {
        return explain_concurrent_read(world, &reader, read, write);
    }
    if acked_write.is_none() {
        return format!(
            "{reader} got {read_value}. No write was acknowledged before the read started, so it \
             couldn’t be stale."
        );
    }
    explain_fresh_read(world, &reader, read, nodes)
}

/// Explains a fresh read that overlapped `write` in time.
fn explain_concurrent_read(
    world: &Cluster<Quorum>,
    reader: &str,
    read: &Operation,
    write: &Operation,
) -> String {
    let read_value = price(read.version);
    match newest_read_before(world, read) {
        Some((other, earlier)) if earlier.version >= write.version => {
            let other = world.protocol().node_name(other);
            format!("Fresh and monotonic: {reader} got {read_value}, as {other} did earlier.")
        }
        _ => format!(
            "Old or new, either is valid: the read started before the write of {} completed. It \
             got {read_value}.",
            price(write.version)
        ),
    }
}

/// Explains why a read saw the last acknowledged write, and whether that was guaranteed.
fn explain_fresh_read(
    world: &Cluster<Quorum>,
    reader: &str,
    read: &Operation,
    nodes: &[NodeSummary],
) -> String {
    let read_value = price(read.version);
    let intersection =
        names_where(nodes, |summary| summary.in_write_quorum && summary.read_version.is_some());

    if intersection.is_empty() {
        let has_anti_entropy = world.protocol().params().anti_entropy.is_some();
        let qualifier = if has_anti_entropy { "anyway" } else { "by luck" };
        let up_to_date = names_where(nodes, |summary| summary.read_version == Some(read.version));
        return format!(
            "Fresh {qualifier}: the quorums don’t overlap, but {read_value} reached {} in time.",
            join_names(&up_to_date)
        );
    }

    let are = if intersection.len() == 1 { "is" } else { "are" };
    let intersection = join_names(&intersection);
    match overlap_guarantee(world) {
        Some(inequality) => format!(
            "Fresh, because {inequality}: every read reaches a replica with the latest write, in \
             this case {intersection}."
        ),
        None => format!(
            "Fresh this time: {intersection} {are} in both quorums, so {reader} got {read_value}."
        ),
    }
}

/// Returns the names of the nodes that satisfy `predicate`.
fn names_where(nodes: &[NodeSummary], predicate: impl Fn(&NodeSummary) -> bool) -> Vec<&str> {
    let matching = nodes.iter().filter(|summary| predicate(summary));
    matching.map(|summary| summary.name.as_str()).collect()
}

/// Returns the newest write concurrent with `read`.
fn concurrent_write<'a>(world: &'a Cluster<Quorum>, read: &Operation) -> Option<&'a Operation> {
    let concurrent = writes(world).map(|write| write.operation).filter(|write| {
        Some(write.start_time()) < read.end_time()
            && write.end_time().is_none_or(|end| end >= read.start_time())
    });
    concurrent.max_by_key(|write| write.version)
}

/// Returns an inequality such as `2 + 2 > 3` if it guarantees that no read misses an acknowledged
/// write. This requires strict quorums and that no replica has lost an acknowledged write.
pub(super) fn overlap_guarantee(world: &Cluster<Quorum>) -> Option<String> {
    let Params { n, w, r, .. } = *world.protocol().params();
    let has_spares = world.states().any(|node| matches!(node, Node::Spare(_)));
    let holds = w + r > n && !has_spares && stored_on_quorum(world).is_ok();
    holds.then(|| format!("{w} + {r} > {n}"))
}
