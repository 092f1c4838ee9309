//! Scripts for persistence, and for the key-value store.

use serde_json::{Value, json};

use super::Script;
use super::election::{NEW_LEADER_RULE, TIMEOUT_RULE};
use super::log::{EMPTY_LOG_RULE, STEP_DOWN_RULE};
use super::peers::{
    ALL, LOG_START, NONE, ONE_HEARTBEAT, PROGRESS_TIMEOUT, Peers, ROUND_TRIP, append, ensure,
    heartbeat, violation, vote,
};
use crate::MessageId;
use crate::failure::{Result, excerpt};
use crate::workload::command;

/// The scripts for the third stage, in the order that they run.
pub const CRASH_SCRIPTS: &[Script] = &[
    Script::new("the term survives", 3, term_survives),
    Script::new("a vote survives", 5, vote_survives),
    Script::new("a candidate’s vote survives", 3, own_vote_survives),
    Script::new("a follower’s log survives", 3, follower_log_survives),
    Script::new("a leader’s no-op survives", 3, no_op_survives),
    Script::new("a leader’s log survives", 3, leader_log_survives),
];

/// The scripts for the last stage, in the order that they run.
pub const SCRIPTS: &[Script] = &[
    Script::new("a retry", 3, retry),
    Script::new("a leader without a majority", 5, leader_without_majority),
    Script::new("a new leader’s first read", 3, first_read),
    Script::new("a command is overwritten", 3, command_is_overwritten),
];

/// How many milliseconds a client waits for a result before it sends its command again.
const RETRY_TIMEOUT: u64 = 200;
/// How many milliseconds a new leader gets to commit its no-op, if it adds one.
const NO_OP_COMMIT_TIME: u64 = 150;
/// How many milliseconds a leader without a majority is watched for a result.
const PREMATURE_RESULT_TIME: u64 = 120;

fn term_survives(peers: &mut Peers<'_>) -> Result {
    peers.expect_accept(2, &heartbeat(5), NEW_LEADER_RULE)?;
    peers.restart()?;

    let rule = "It had seen term 5 before it crashed. The term goes to disk whenever it changes.";
    peers.expect_refuse(3, &heartbeat(4), rule)?;
    Ok(())
}

fn vote_survives(peers: &mut Peers<'_>) -> Result {
    peers.fill(1, &[(1, 1)])?;

    // The term changes first, so that saving it doesn't also save the vote.
    peers.expect_refuse(3, &vote(2, LOG_START), EMPTY_LOG_RULE)?;
    peers.expect_accept(4, &vote(2, (1, 1)), "It hasn’t voted in term 2.")?;
    peers.restart()?;

    let rule = "It voted for n4 in this term before it crashed. The vote goes to disk whenever it \
        changes.";
    peers.expect_refuse(5, &vote(2, (1, 1)), rule)?;
    Ok(())
}

fn own_vote_survives(peers: &mut Peers<'_>) -> Result {
    let term = peers.await_election(0, TIMEOUT_RULE)?.term();
    peers.restart()?;

    let rule = "It voted for itself in this term before it crashed. A candidate’s term and vote go \
        to disk too.";
    peers.expect_refuse(2, &vote(term, LOG_START), rule)?;
    Ok(())
}

fn follower_log_survives(peers: &mut Peers<'_>) -> Result {
    let append_rule = "It had acknowledged these entries before it crashed. The log goes to disk \
        whenever it changes.";
    let truncate_rule =
        "It had deleted the entry at index 3 before it crashed. A truncation goes to disk too.";
    let replace_rule = "It had replaced the entry at index 3 before it crashed. The log can change \
        without changing its length.";

    // The log grows. The term changes first, so that saving it doesn't also save the log.
    peers.expect_accept(2, &heartbeat(1), NEW_LEADER_RULE)?;
    peers.fill(1, &[(1, 1), (1, 2), (1, 3)])?;
    peers.restart()?;
    peers.expect_accept(3, &append(2, (3, 1), &[], 0), append_rule)?;

    // The log shrinks.
    peers.expect_accept(3, &append(2, (1, 1), &[(2, 4)], 2), append_rule)?;
    peers.restart()?;
    peers.expect_refuse(3, &append(2, (3, 1), &[], 0), truncate_rule)?;

    // The log's last entry is replaced.
    peers.expect_accept(3, &append(2, (2, 2), &[(2, 5)], 2), append_rule)?;
    peers.expect_accept(2, &append(3, (2, 2), &[(3, 6)], 2), append_rule)?;
    peers.restart()?;
    peers.expect_accept(2, &append(3, (3, 3), &[], 2), replace_rule)?;

    let rule = "After a restart, a node applies its committed entries again from index 1.";
    peers.expect_applied(&[1, 4], NONE, rule)
}

fn no_op_survives(peers: &mut Peers<'_>) -> Result {
    let term = peers.elect()?;
    peers.run(NO_OP_COMMIT_TIME, ALL)?;
    peers.restart()?;

    // A leader doesn't have to add a no-op.
    let applied = peers.simulator.reports.log.len();
    let last = if applied == 0 { LOG_START } else { (applied, term) };
    let rule =
        "It committed a no-op as leader, counting its own copy. That entry goes to disk too.";
    peers.expect_accept(2, &append(term + 1, last, &[], 0), rule)?;
    Ok(())
}

fn leader_log_survives(peers: &mut Peers<'_>) -> Result {
    let term = peers.elect()?;
    peers.propose(1);
    let rule = "A leader commits an entry of its own term once a majority has it.";
    peers.expect_applied(&[1], ALL, rule)?;
    peers.restart()?;

    let log = &peers.simulator.reports.log;
    let no_ops = log.iter().take_while(|entry| entry.command.is_null()).count();
    let rule = "It committed this entry as leader, counting its own copy. A leader’s new entries \
        go to disk too.";
    peers.expect_accept(2, &append(term + 1, (no_ops + 1, term), &[], 0), rule)?;
    Ok(())
}

/// Returns a command that reads the key `x`.
fn get(id: u64) -> Value {
    json!({ "id": id, "op": "get", "key": "x" })
}

/// Returns the reply to a request, unless it's an error.
fn result<'a>(peers: &'a Peers<'_>, request: MessageId) -> Option<&'a Value> {
    peers.reply_to(request).filter(|reply| reply["error"].is_null())
}

/// Sends a command until it has a result, as a client would, and returns the result's value.
fn execute(peers: &mut Peers<'_>, command: &Value) -> Result<Value> {
    let start = peers.simulator.now();
    for _ in 0..PROGRESS_TIMEOUT / RETRY_TIMEOUT {
        let request = peers.submit("execute", command);
        let is_in_time =
            peers.run_until(RETRY_TIMEOUT, ALL, |peers| result(peers, request).is_some())?;
        if is_in_time && let Some(reply) = result(peers, request) {
            return Ok(reply["value"].clone());
        }
    }

    peers.simulator.waiting_since = start;
    let rule = "It’s the leader, and its followers answer. Every command needs a result, including \
        a new leader’s first get, and a retry of one that is already applied.";
    Err(violation(format!("n1 gave no result for command {}.", command["id"]), rule))
}

/// Executes a get with this ID, and checks the value that it returns.
fn expect_value(peers: &mut Peers<'_>, id: u64, expected: &str, rule: &str) -> Result {
    let value = execute(peers, &get(id))?;
    ensure(
        value == expected,
        format!("A get returned {}, but should have returned \"{expected}\".", excerpt(value)),
        rule,
    )
}

fn retry(peers: &mut Peers<'_>) -> Result {
    peers.elect()?;
    let rule = "The reply to a get is { value }, and a new key’s value is the empty string.";
    expect_value(peers, 9, "", rule)?;

    // The client retries once while the command is in progress, and once after it has finished.
    peers.submit("execute", &command(1));
    execute(peers, &command(1))?;
    execute(peers, &command(1))?;

    let rule = "The client retried command 1, and got a result. A result means that it’s committed \
        and applied. It has to be applied only once, although it can be in the log more than once.";
    expect_value(peers, 2, "1,", rule)
}

fn leader_without_majority(peers: &mut Peers<'_>) -> Result {
    peers.elect()?;
    execute(peers, &command(1))?;

    let rule = "Another leader may have been elected, and changed the value. A read has to go \
        through the log too, or be confirmed by a majority.";
    expect_no_result(peers, "get", &get(2), rule)?;

    let rule =
        "The entry isn’t committed, and may yet be overwritten. Reply only once it’s applied.";
    expect_no_result(peers, "append", &command(3), rule)
}

/// Checks that a command gets no result while only n2 answers. The headline calls it `name`.
fn expect_no_result(peers: &mut Peers<'_>, name: &str, command: &Value, rule: &str) -> Result {
    // The answers that are already in flight mustn't count for this command.
    peers.run(ROUND_TRIP, NONE)?;

    let request = peers.submit("execute", command);
    let is_done = |peers: &Peers<'_>| result(peers, request).is_some();
    let has_result = peers.run_until(PREMATURE_RESULT_TIME, &|call| call.to == 2, is_done)?;

    let headline = format!(
        "n1 returned a result for its {name} although only one of its four followers answered."
    );
    ensure(!has_result, headline, rule)
}

fn first_read(peers: &mut Peers<'_>) -> Result {
    peers.fill(1, &[(1, 1)])?;
    peers.elect()?;

    let rule = "The old leader may have committed command 1. A new leader knows what is committed \
        only once it has committed an entry of its own.";
    expect_value(peers, 2, "1,", rule)
}

fn command_is_overwritten(peers: &mut Peers<'_>) -> Result {
    let next_term = peers.elect()? + 1;
    let request = peers.submit("execute", &command(1));
    peers.run(ROUND_TRIP, NONE)?;

    // Two entries cover the command's index, whether or not a no-op comes before it.
    let overwrite = append(next_term, LOG_START, &[(next_term, 2), (next_term, 3)], 2);
    peers.expect_accept(3, &overwrite, STEP_DOWN_RULE)?;
    peers.run_until(ONE_HEARTBEAT, NONE, |peers| result(peers, request).is_some())?;

    ensure(
        result(peers, request).is_none(),
        "n1 told the client that command 1 succeeded, but it was overwritten.",
        "Another leader’s command took that index. Return a result only when the client’s own \
         command is applied, and not for its index or on stepping down.",
    )
}
