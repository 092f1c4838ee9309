//! Raft's liveness, and the linearizability of a store on it. The simulator checks its safety as it
//! runs.

use hb_theory::histories::kv;
use hb_theory::{Micros, Random};
use serde_json::{Value, json};

use super::register::{StoreCall, find_violation};
use crate::failure::{Result, excerpt};
use crate::run::{Execution, Operation};
use crate::{Check, Failure, Lane, Message};

/// How long the cluster has to recover once the faults end. The headlines say "four seconds".
const RECOVERY_TIME: Micros = Micros::from_secs(4);
/// How long a leader has to last. It's longer than any election timeout.
const STABLE_TIME: Micros = Micros::from_millis(350);
/// How recent an election has to be to explain a lack of progress.
const RECENT_TIME: Micros = Micros::from_secs(1);
/// The IDs of the commands that the checks add start here.
const FINAL_ID: u64 = 1_001;
/// The chance that a request to the store is for the key `x` rather than `y`, in percent.
const FIRST_KEY_PERCENT: i64 = 75;
/// Describes the value in a get's reply to the reader.
const VALUE_TYPE: &str = "a string, which is empty for a new key";

/// Returns the command with this ID, which appends the ID to the key `x`.
pub fn command(id: u64) -> Value {
    json!({ "id": id, "op": "append", "key": "x", "value": format!("{id},") })
}

/// Returns a request to add the command with this ID to the log.
pub fn proposal(id: u64) -> Value {
    json!({ "type": "propose", "command": command(id) })
}

/// Returns a request to get or append to a random key.
pub fn random_store_request(random: &mut Random, id: u64, is_read: bool) -> Value {
    let key = if random.chance(FIRST_KEY_PERCENT) { "x" } else { "y" };
    if is_read { get_request(id, key) } else { append_request(id, key) }
}

fn get_request(id: u64, key: &str) -> Value {
    json!({ "type": "execute", "command": { "id": id, "op": "get", "key": key } })
}

fn append_request(id: u64, key: &str) -> Value {
    let mut command = command(id);
    command["key"] = key.into();
    json!({ "type": "execute", "command": command })
}

/// Returns the node that the checks send their requests to: the leader, or else n1.
fn likely_leader(run: &Execution<'_>) -> Lane {
    run.simulator.reports.leader.unwrap_or(1)
}

fn is_vote_request(message: &Message) -> bool {
    message.body["type"] == "request_vote"
}

/// Checks that the cluster settles on a leader.
///
/// # Errors
/// Returns a failure if no leader lasts for [`STABLE_TIME`] without an election.
pub fn check_election(run: &mut Execution<'_>) -> Result {
    let deadline = run.now().plus(RECOVERY_TIME);
    while run.now() < deadline {
        let first_new = run.simulator.recording.messages.len();
        run.run_for(STABLE_TIME, |_| false)?;

        let new_messages = &run.simulator.recording.messages[first_new..];
        if run.simulator.reports.leader.is_some() && !new_messages.iter().any(is_vote_request) {
            return Ok(());
        }
    }
    Err(no_stable_leader(run))
}

fn no_stable_leader(run: &Execution<'_>) -> Failure {
    if run.simulator.reports.leaders.is_empty() {
        let detail = "If the candidates keep splitting the vote, their election timeouts aren’t \
            random enough.";
        return Failure::new(Check::Progress, "No node ever became leader.", detail);
    }

    let headline = "The elections didn’t settle within four seconds of the last fault.";
    let detail = "A leader has to send heartbeats until it sees a higher term, and each election \
        timeout has to be random.";
    Failure::new(Check::Progress, headline, detail)
}

/// Returns the failure for a lack of progress, which blames the elections if there was one lately.
fn no_progress(run: &Execution<'_>, headline: String, detail: &str) -> Failure {
    let is_recent_vote =
        |message: &Message| is_vote_request(message) && run.now().minus(message.sent) < RECENT_TIME;

    if run.simulator.recording.messages.iter().any(is_recent_vote) {
        no_stable_leader(run)
    } else {
        Failure::new(Check::Progress, headline, detail)
    }
}

/// Checks that every node applies a new command.
///
/// # Errors
/// Returns a failure if a node doesn't in time, or has applied a command that no client sent.
pub fn check_replication(run: &mut Execution<'_>) -> Result {
    // A leader that is about to be replaced can accept a command and lose it, so keep proposing.
    let deadline = run.now().plus(RECOVERY_TIME);
    for id in FINAL_ID.. {
        let leader = likely_leader(run);
        run.request(leader, proposal(id));

        let is_replicated =
            run.run_for(STABLE_TIME, |run| run.nodes().all(|node| has_caught_up(run, node)))?;
        if is_replicated || run.now() > deadline {
            break;
        }
    }

    if let Some(node) = run.nodes().find(|&node| !has_caught_up(run, node)) {
        let headline =
            format!("n{node} didn’t apply a new command within four seconds of the last fault.");
        let detail = if run.nodes().any(|other| has_caught_up(run, other)) {
            "Other nodes did. The leader has to find where this node’s log matches its own, send \
             the rest, and pass on its commit index."
        } else {
            "No node did. Check that a leader lasts, that it sends entries again after a loss, and \
             that it advances its commit index."
        };
        return Err(no_progress(run, headline, detail));
    }
    check_commands(run)
}

/// Returns whether a node has applied one of the commands that the checks add.
fn has_caught_up(run: &Execution<'_>, node: Lane) -> bool {
    let is_final = |command: &Value| command["id"].as_u64().is_some_and(|id| id >= FINAL_ID);
    run.simulator.reports.applied_by(node).any(is_final)
}

/// Checks that every applied command is a client's, or a no-op.
fn check_commands(run: &Execution<'_>) -> Result {
    for entry in &run.simulator.reports.log {
        let command = &entry.command;
        let was_sent = run.operations.iter().any(|operation| operation.body["command"] == *command);
        if was_sent || command.is_null() {
            continue;
        }

        let headline =
            format!("n{} applied {}, which no client sent.", entry.node, excerpt(command));
        let rule = "Report the client’s command as it is, or null for a no-op.";
        let at = run.simulator.recording.first_report(|report| report["command"] == *command);
        return Err(Failure { at, ..Failure::new(Check::StateMachineSafety, headline, rule) });
    }
    Ok(())
}

/// Checks that every command gets a result, and that the results are linearizable.
///
/// # Errors
/// Returns a failure if they aren't, or if a node has applied a command that no client sent.
pub fn check_store(run: &mut Execution<'_>) -> Result {
    await_results(run)?;

    // A last get of each key shows any append that was lost or repeated.
    let leader = likely_leader(run);
    run.request(leader, get_request(FINAL_ID, "x"));
    run.request(leader, get_request(FINAL_ID + 1, "y"));
    await_results(run)?;

    check_commands(run)?;
    check_linearizability(run)
}

/// Waits until every command so far has a result, and fails if one doesn't get one in time.
fn await_results(run: &mut Execution<'_>) -> Result {
    run.simulator.waiting_since = run.now();
    run.run_for(RECOVERY_TIME, |run| first_unanswered(run).is_none())?;
    let Some(stuck) = first_unanswered(run) else { return Ok(()) };

    let id = &stuck.body["command"]["id"];
    let headline = format!("Command {id} got no result within four seconds of the last fault.");
    let detail = "The client kept retrying. A retry needs a result too, whether the first attempt \
        was applied or lost. Look for state that is left over from that attempt.";
    Err(no_progress(run, headline, detail))
}

fn first_unanswered<'a>(run: &'a Execution<'_>) -> Option<&'a Operation> {
    run.operations.iter().find(|operation| operation.reply.is_none())
}

fn check_linearizability(run: &Execution<'_>) -> Result {
    let mut calls = Vec::new();
    for operation in &run.operations {
        calls.push(store_call(run, operation)?);
    }
    let Some((get, expected)) = find_violation(run, calls)? else { return Ok(()) };

    let value: String = run.field(get, "value", VALUE_TYPE)?;
    let headline = format!(
        "A get of {} returned “{}”, which no order of the commands explains.",
        get.body["command"]["key"],
        excerpt(&value)
    );
    let detail = explain_get(run, get, &value, &expected);
    Err(get.failure(Check::Linearizability, headline, &detail))
}

/// Translates an operation for the linearizability checker.
fn store_call(run: &Execution<'_>, operation: &Operation) -> Result<StoreCall> {
    if let Some(appended) = operation.body["command"]["value"].as_str() {
        let input = kv::Input::Append(appended.to_owned());
        return Ok(StoreCall { input, output: Some(kv::Output::Done) });
    }

    let value = run.field_if_answered::<String>(operation, "value", VALUE_TYPE)?;
    Ok(StoreCall { input: kv::Input::Get, output: value.map(kv::Output::Text) })
}

/// Explains a get that returned `value` where the operations before it call for `expected`.
fn explain_get(run: &Execution<'_>, get: &Operation, value: &str, expected: &str) -> String {
    let key = &get.body["command"]["key"];
    for append in run.operations.iter().filter(|other| other.body["command"]["key"] == *key) {
        let command = &append.body["command"];
        let Some(text) = command["value"].as_str() else { continue };

        let occurrences = value.split_inclusive(',').filter(|part| *part == text).count();
        let had_finished = append.finished() < get.sent;
        let is_in_log = run.simulator.reports.log.iter().any(|entry| entry.command == *command);
        let cause = match occurrences {
            2.. => {
                "took effect twice. A retry can put a command in the log again, so every node has \
                 to skip an ID that it has applied."
            }
            0 if had_finished && is_in_log => {
                "had finished before the get began. Either the node that answered was behind or \
                 had been replaced as leader, or it didn’t rebuild its state after a restart."
            }
            0 if had_finished => {
                "got a successful reply, but was never applied. Another leader’s entry can take \
                 its place in the log."
            }
            _ => continue,
        };
        return format!("Command {} {cause}", command["id"]);
    }

    format!("The replies before it show that the value was already “{}”.", excerpt(expected))
}
