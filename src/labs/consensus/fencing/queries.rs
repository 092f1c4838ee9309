//! Finds the clients and the accounts in the cluster.

use hb_sim::protocol::{Cluster, NodeId};

use super::account::{Account, Accounts, PerAccount, WritePolicy};
use super::protocol::{Fencing, Node};

/// Returns the clients and their IDs.
pub(super) fn clients(world: &Cluster<Fencing>) -> impl Iterator<Item = (NodeId, &super::Client)> {
    (1..).zip(world.states()).filter_map(|(id, node)| match node {
        Node::Client(client) => Some((id, client)),
        _ => None,
    })
}

/// Returns the three accounts.
pub fn accounts(world: &Cluster<Fencing>) -> Option<&PerAccount<Account>> {
    world.states().find_map(|node| match node {
        Node::Accounts(Accounts { all, .. }) => Some(all),
        _ => None,
    })
}

/// Returns the account that validates writes with `policy`.
pub(super) fn account(world: &Cluster<Fencing>, policy: WritePolicy) -> Option<&Account> {
    accounts(world)?.iter().find(|account| account.policy == policy)
}
