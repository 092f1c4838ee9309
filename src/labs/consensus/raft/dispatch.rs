//! Routes user actions to nodes: clients send reads and writes, and the leader reconfigures the
//! cluster.

use std::cmp::Reverse;

use super::Raft;
use super::client::Client;
use super::declaration::{MEMBERS_ACTION, READ_ACTION, TRANSFER_ACTION, WRITE_ACTION};
use super::queries::{clients, is_up, leader};
use super::reachability::are_connected;
use super::roster::S1;
use hb_sim::Action;
use hb_sim::protocol::{Cluster, NodeId};

/// Returns the node that performs `action`. Leader-only actions aimed at a client go to the leader.
pub(super) fn route_action(world: &Cluster<Raft>, action: &Action) -> NodeId {
    let target = action.on.node();
    match action.kind {
        WRITE_ACTION | READ_ACTION if target >= S1 => client_for(world, target),
        MEMBERS_ACTION | TRANSFER_ACTION if target < S1 => {
            leader(world).map_or(target, |(node, _)| node)
        }
        _ => target,
    }
}

/// Picks the client that sends a request to `server`: the first idle one that can reach it, or else
/// the next best.
pub(super) fn client_for(world: &Cluster<Raft>, server: NodeId) -> NodeId {
    let rank = |(node, client): &(NodeId, &Client)| {
        let is_idle = is_up(world, *node) && client.attempt.is_none();
        (is_idle, are_connected(world, *node, server))
    };

    let best = clients(world).min_by_key(|client| Reverse(rank(client)));
    best.map_or(server, |(node, _)| node)
}
