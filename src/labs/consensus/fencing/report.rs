//! Run results as metrics and text: node states and balances.

use super::Metric;
use super::account::{Account, Accounts, PerAccount, Snapshot, WritePolicy, WriteResult};
use super::client::{Phase, client_name};
use super::params::Params;
use super::protocol::{Fencing, LOCK, Node};
use super::summary::{WriteRecord, lock_intervals, write_records};
use hb_sim::protocol::{Cluster, NodeId};
use hb_sim::{History, join_names};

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

/// Returns the value of the named metric at the end of the run.
pub(super) fn metric(history: &History<Cluster<Fencing>>, metric: Metric) -> Option<f64> {
    let world = history.last();
    Some(match metric {
        Metric::Unfenced => account(world, WritePolicy::Unfenced)?.balance as f64,
        Metric::Fenced => account(world, WritePolicy::Fenced)?.balance as f64,
        Metric::Versioned => account(world, WritePolicy::Versioned)?.balance as f64,
        Metric::Lost => {
            let unfenced = account(world, WritePolicy::Unfenced)?;
            (unfenced.expected_balance() - unfenced.balance) as f64
        }
        Metric::WritesAfterExpiry => writes_after_expiry(history) as f64,
    })
}

/// Counts the writes that any account accepted after the writer's lock had expired.
fn writes_after_expiry(history: &History<Cluster<Fencing>>) -> usize {
    let locks = lock_intervals(history.entries(), history.end());
    let is_late = |write: &WriteRecord| {
        let writer_lock = locks.iter().find(|lock| lock.token == write.token);
        writer_lock.is_some_and(|lock| lock.to < write.arrived_at)
    };
    let is_accepted = |write: &WriteRecord| {
        write.results.iter().any(|result| matches!(result, Some(WriteResult::Accepted(_))))
    };

    let writes = write_records(history.entries());
    writes.iter().filter(|write| is_late(write) && is_accepted(write)).count()
}

/// Returns the letter that names a Redis instance.
pub(super) fn instance_name(node: NodeId) -> String {
    let letters = ["A", "B", "C", "D", "E"];
    let letter = letters.get(usize::from(node.saturating_sub(LOCK)));
    letter.map_or_else(|| format!("n{node}"), |letter| (*letter).to_owned())
}

/// Formats the balances that were read: a single amount such as `$100` if they are equal, and a
/// list otherwise.
pub(super) fn format_balances(snapshots: &PerAccount<Option<Snapshot>>) -> String {
    amounts(snapshots.map(|seen| seen.map(|seen| seen.balance)))
}

/// Formats the balances that result from adding `amount` to each snapshot.
pub(super) fn format_new_balances(snapshots: &PerAccount<Option<Snapshot>>, amount: i64) -> String {
    amounts(snapshots.map(|seen| seen.map(|seen| seen.balance.saturating_add(amount))))
}

/// Formats amounts in dollars, skipping accounts that have none.
fn amounts(amounts: PerAccount<Option<i64>>) -> String {
    let mut known: Vec<i64> = amounts.into_iter().flatten().collect();
    if known.iter().all(|amount| Some(amount) == known.first()) {
        known.truncate(1);
    }

    let formatted: Vec<String> = known.iter().map(|amount| format!("${amount}")).collect();
    if formatted.is_empty() { "nothing".to_owned() } else { join_names(&formatted) }
}

/// Returns a short label for the results of a write.
pub(super) fn format_results(results: &PerAccount<Option<WriteResult>>) -> String {
    let responses = results.iter().flatten();
    match responses.filter(|result| result.is_rejected()).count() {
        0 => "written".to_owned(),
        rejected => format!("{rejected} rejected"),
    }
}

/// Returns a one-line description of a node's state.
pub(super) fn state(params: &Params, node: &Node) -> String {
    match node {
        Node::Client(client) => match client.phase {
            Phase::NotStarted => String::new(),
            Phase::Waiting => "waiting".to_owned(),
            Phase::Acquiring => "acquiring".to_owned(),
            Phase::AcquiringRedlock { grants, .. } => format!("{} of 5", grants.count_ones()),
            Phase::Acquired(token)
            | Phase::Reading(token)
            | Phase::Computing(token, _)
            | Phase::Writing(token)
            | Phase::Releasing(token) => format!("token {}", params.token(token)),
            Phase::Idle if client.pending.contains(&true) => "gave up".to_owned(),
            Phase::Idle => "done".to_owned(),
        },
        Node::Accounts(accounts) => {
            let balances = accounts.all.each_ref().map(|account| Some(account.balance));
            amounts(balances)
        }
        Node::Lock(lock) => match lock.holder {
            Some((client, token)) => format!("{}, {}", client_name(client), params.token(token)),
            None => "free".to_owned(),
        },
        Node::Instance(instance) => match instance.key {
            Some((value, _)) => params.token(value),
            None => "no key".to_owned(),
        },
    }
}
