//! The partition experiment: isolate the leader, write to it, let the others elect a new one, and
//! heal. Each step is an ordinary action whose target depends on the state of the cluster.

use std::cmp::Reverse;

use super::declaration::{TIMEOUT, WRITE};
use super::reachability::{are_connected, is_isolated};
use super::report::{clients, find_server, is_up, leader, leaders, servers};
use super::roster::{READER, node_name};
use super::{Raft, Server};
use hb_sim::protocol::{Cluster, NodeId, faults};
use hb_sim::{ActionTarget, QuickAction};

/// The reason that a step aimed at the leader is unavailable.
const NO_LEADER: &str = "There is no leader yet. Play the run, or select “Time out.”";

/// Returns the steps of the experiment, in order.
pub fn steps(world: &Cluster<Raft>) -> Vec<QuickAction> {
    // Once a leader is isolated, the steps keep referring to it instead of its successor.
    let isolated = leaders(world).find(|leader| is_isolated(world, *leader));
    let subject = isolated.or_else(|| leader(world)).map(|(node, _)| node);
    let name = subject.map_or_else(|| "leader".to_owned(), node_name);
    let subject = subject.ok_or(NO_LEADER);

    let has_uncommitted =
        isolated.is_some_and(|(_, server)| server.log.last().index > server.commit_index);
    let is_partitioned = !world.network().blocked_links().is_empty();
    let isolation_target = if is_partitioned {
        Err("The network is already partitioned. Heal it first.")
    } else {
        subject.map(|node| partition_side(world, node))
    };

    vec![
        QuickAction {
            kind: &faults::PARTITION,
            label: format!("Isolate {name}"),
            target: isolation_target,
            is_suggested: !is_partitioned,
        },
        QuickAction {
            kind: &WRITE,
            label: subject.map_or_else(|_| "Write".to_owned(), |_| format!("Write to {name}")),
            target: subject.and_then(|node| write_target(world, node)),
            is_suggested: isolated.is_some() && !has_uncommitted,
        },
        QuickAction {
            kind: &TIMEOUT,
            label: TIMEOUT.label.to_owned(),
            target: best_candidate(world)
                .map(ActionTarget::Node)
                .ok_or("No running follower can reach a majority, so none could win an election."),
            is_suggested: false,
        },
        QuickAction {
            kind: &faults::HEAL,
            label: faults::HEAL.label.to_owned(),
            target: is_partitioned
                .then_some(ActionTarget::World)
                .ok_or("There is no partition to heal. Isolate a server first."),
            is_suggested: has_uncommitted && leaders(world).count() > 1,
        },
    ]
}

/// Returns the nodes to isolate or rejoin along with `node`. Ben stays with a leader, so that
/// both sides of the partition can receive writes.
pub fn partition_side(world: &Cluster<Raft>, node: NodeId) -> ActionTarget {
    let reachable = || servers(world).filter(|(server, _)| are_connected(world, READER, *server));
    let reaches_all = reachable().count() == servers(world).count();
    let takes_client = if reaches_all {
        find_server(world, node).is_some_and(Server::is_leader)
    } else {
        reachable().map(|(server, _)| server).eq([node])
    };

    // In the bitmask, the lowest bit stands for node 1.
    let side = [node].into_iter().chain(takes_client.then_some(READER));
    let bits = side.filter_map(|node| 1_u64.checked_shl(node.checked_sub(1)?.into()));
    ActionTarget::Nodes(bits.sum())
}

/// Checks that an idle client can reach `server`.
fn write_target(world: &Cluster<Raft>, server: NodeId) -> Result<ActionTarget, &'static str> {
    let mut connected = clients(world)
        .filter(|(node, _)| is_up(world, *node) && are_connected(world, *node, server))
        .peekable();

    if connected.peek().is_none() {
        Err("No running client can reach this leader. Heal the network or restart a client.")
    } else if connected.all(|(_, client)| client.attempt.is_some()) {
        Err("Every client that can reach this leader is still waiting for a response.")
    } else {
        Ok(ActionTarget::Node(server))
    }
}

/// Returns the follower with the most up-to-date log among those that can reach a majority.
fn best_candidate(world: &Cluster<Raft>) -> Option<NodeId> {
    servers(world)
        .filter(|(node, server)| !server.is_leader() && server.members.all().contains(*node))
        .filter(|&(node, server)| is_up(world, node) && !is_isolated(world, (node, server)))
        .min_by_key(|(_, server)| Reverse(server.log.last()))
        .map(|(node, _)| node)
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::raft::LAB;
    use crate::raft::overwrite::overwrites;
    use crate::raft::roster::S1;
    use hb_sim::{Action, History, Micros, Run, World};

    hb_test_support::lab_helpers!(Cluster<Raft>);

    #[test]
    fn suggested_steps_overwrite_the_write_at_any_pace() {
        for pause in [1, 40, 250, 800].map(Micros::from_millis) {
            let mut run = Run::initial(&LAB);
            let mut at = run.cursor;

            for kind in ["partition", "write", "heal"] {
                let history = History::<Cluster<Raft>>::simulate(&run);
                let step = loop {
                    at = at.plus(pause);
                    assert!(at <= history.end(), "{kind} is never suggested");
                    let mut steps = steps(&history.world_at(at)).into_iter();
                    if let Some(step) = steps.find(|step| step.is_suggested && step.target.is_ok())
                    {
                        break step;
                    }
                };

                assert_eq!(step.kind.id, kind);
                run.add_action(Action { at, kind, on: step.target.unwrap(), amount: 0 });
            }

            let history = History::<Cluster<Raft>>::simulate(&run);
            assert_eq!(
                Cluster::explain(&history, history.end()).unwrap().headline,
                "The new leader overwrote x = 101 on S1 because it was never committed. The \
                 client’s retry is entry 4."
            );
        }
    }

    #[test]
    fn preset_pauses_after_both_minority_servers_are_overwritten() {
        let pause = LAB.scenario("partition").unwrap().pause_at.unwrap();
        let all = overwrites(&simulate("scenario=partition"));

        let found: Vec<_> = all.iter().map(|old| (old.node, old.index, old.at <= pause)).collect();
        assert_eq!(found, [(S1, 3, true), (S1 + 1, 3, true)]);
    }

    #[test]
    fn client_is_isolated_and_rejoined_with_the_leader_only() {
        for partition in ["", ",100ms:partition:n2.n3"] {
            let history = simulate(&format!("scenario=isolate;do=10ms:timeout:n3{partition}"));
            let sides = [S1, S1 + 1].map(|node| partition_side(history.last(), node));
            assert_eq!(sides, [0b110, 0b1000].map(ActionTarget::Nodes));
        }
    }

    #[test]
    fn unavailable_write_gives_the_reason() {
        for (actions, reason) in [
            ("100ms:partition:n3", "No running client"),
            ("100ms:partition:n2.n3,110ms:write:n3", "still waiting"),
            ("100ms:crash:n3", "no leader"),
        ] {
            let history = simulate(&format!("scenario=isolate;do=10ms:timeout:n3,{actions}"));
            let write = &steps(&history.world_at(Micros::from_millis(120)))[1];
            assert!(write.target.unwrap_err().contains(reason), "{write:?}");
        }
    }
}
