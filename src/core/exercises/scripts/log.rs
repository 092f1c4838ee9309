//! Scripts for log replication and commitment.

use serde_json::json;

use super::Script;
use super::election::{
    CURRENT_LEADER_RULE, HIGHER_TERM_RULE, REPEAT_INTERVAL, TERM_GAP, TIMEOUT_RULE,
};
use super::peers::{
    ALL, Call, Entry, Filter, LOG_START, NONE, ONE_HEARTBEAT, PROGRESS_TIMEOUT, Peers,
    REPLY_TIMEOUT, ROUND_TRIP, Rpc, append, ensure, forbid, heartbeat, violation, vote,
};
use crate::failure::Result;
use crate::workload::command;

/// The scripts for the second stage, in the order that they run.
pub const SCRIPTS: &[Script] = &[
    Script::new("a follower applies what is committed", 3, follower_applies),
    Script::new("the log check", 3, log_check),
    Script::new("a conflicting entry", 3, conflicting_entry),
    Script::new("a late request", 3, late_request),
    Script::new("a commit index beyond the match", 3, commit_beyond_match),
    Script::new("who gets a vote", 3, who_gets_a_vote),
    Script::new("a hopeless candidate", 3, hopeless_candidate),
    Script::new("a commit needs a majority", 5, commit_needs_majority),
    Script::new("a follower catches up", 3, follower_catches_up),
    Script::new("several refusals at once", 3, several_refusals),
    Script::new("a reply to an earlier request", 3, reply_to_earlier_request),
    Script::new("a reply from an earlier term", 3, reply_from_earlier_term),
    Script::new("an entry from an old term", 3, entry_from_old_term),
    Script::new("a second term as leader", 5, second_term_as_leader),
    Script::new("a former leader gets a proposal", 3, former_leader_gets_proposal),
    Script::new("a former leader gets a refusal", 3, former_leader_gets_refusal),
];

const APPLY_RULE: &str =
    "A node applies each entry up to its commit index, in order, and reports it.";
const COMMIT_RULE: &str =
    "A leader commits an entry of its own term once a majority has it, counting itself.";
const MATCH_RULE: &str = "Its log matches at prev_log_index.";
const NO_ENTRY_RULE: &str = "It has no entry at prev_log_index.";
pub const STEP_DOWN_RULE: &str =
    "A leader that hears from the leader of a higher term becomes its follower.";
pub const EMPTY_LOG_RULE: &str = "n3’s log is empty, and its own isn’t.";

/// How many milliseconds a leader gets to send its entries to a peer that answers.
const SEND_TIME: u64 = 120;
/// How many milliseconds a leader gets to replicate an entry, and to commit it too early.
const COMMIT_TIME: u64 = 200;
/// The same for an entry from an old term, for which it may first have to find where logs match.
const OLD_ENTRY_COMMIT_TIME: u64 = 250;
/// How many milliseconds it takes for several unanswered heartbeats to pile up.
const PILE_UP_TIME: u64 = 180;
/// How many milliseconds to wait for a second request while the first is unanswered.
const PIPELINE_TIME: u64 = 80;

fn follower_applies(peers: &mut Peers<'_>) -> Result {
    peers.fill(1, &[(1, 1), (1, 2), (1, 3)])?;
    let proposal = peers.propose(9);

    let rule = "Nothing is committed yet. A follower applies an entry only once leader_commit \
        reaches it.";
    peers.expect_applied(&[], NONE, rule)?;
    ensure(
        peers.is_refused(proposal),
        "n1 didn’t refuse a proposal, although it’s a follower.",
        r#"Only the leader accepts commands. The others return { error: "not leader" }."#,
    )?;

    peers.expect_accept(
        2,
        &append(1, (3, 1), &[], 2),
        "It has an entry from term 1 at index 3.",
    )?;
    peers.expect_applied(&[1, 2], NONE, APPLY_RULE)
}

fn log_check(peers: &mut Peers<'_>) -> Result {
    peers.fill(1, &[(1, 1)])?;

    peers.expect_refuse(3, &append(3, (3, 1), &[(3, 2)], 0), NO_ENTRY_RULE)?;
    let rule = "Its entry at prev_log_index is from term 1, and prev_log_term is 2.";
    peers.expect_refuse(3, &append(3, (1, 2), &[(3, 2)], 0), rule)?;

    let rule = "Its log doesn’t match at prev_log_index. A heartbeat gets the same log check as \
        any other append_entries.";
    for previous in [(3, 1), (1, 2)] {
        peers.expect_refuse(3, &append(3, previous, &[], 1), rule)?;
    }
    let rule = "A request that fails the log check doesn’t change the commit index.";
    peers.expect_applied(&[], NONE, rule)?;

    // The refusals go on for longer than any election timeout.
    for _ in 0..6 {
        peers.expect_refuse(3, &append(3, (5, 2), &[], 0), NO_ENTRY_RULE)?;
        peers.run(ONE_HEARTBEAT, NONE)?;
        forbid(
            peers.first_call(ALL),
            "n1 started an election while it was hearing from a leader.",
            "A request from the current leader restarts the election timer, even if it fails the \
             log check.",
        )?;
    }
    Ok(())
}

fn conflicting_entry(peers: &mut Peers<'_>) -> Result {
    let rule = "An entry with the same index and another term is deleted, with all that follow it.";
    peers.fill(1, &[(1, 1), (1, 2), (1, 3)])?;
    peers.expect_accept(3, &append(2, (1, 1), &[(2, 4)], 0), MATCH_RULE)?;

    let deletion_rule = format!("It should no longer have an entry at index 3. {rule}");
    peers.expect_refuse(3, &append(2, (3, 1), &[], 0), &deletion_rule)?;

    peers.expect_accept(3, &append(2, (2, 2), &[], 2), rule)?;
    peers.expect_applied(&[1, 4], NONE, rule)
}

fn late_request(peers: &mut Peers<'_>) -> Result {
    // The leader's requests arrive in reverse order.
    peers.fill(1, &[(1, 1), (1, 2), (1, 3)])?;
    peers.fill(1, &[(1, 1)])?;
    peers.fill(1, &[])?;

    let rule = "It should have three entries. One that is already in the log isn’t added again.";
    peers.expect_refuse(2, &append(1, (4, 1), &[], 0), rule)?;

    let rule = "It had acknowledged three entries, and then an older request arrived. Truncate the \
        log only where an entry’s term conflicts.";
    peers.expect_accept(2, &append(1, (3, 1), &[], 3), rule)?;
    peers.expect_applied(&[1, 2, 3], NONE, APPLY_RULE)
}

fn commit_beyond_match(peers: &mut Peers<'_>) -> Result {
    peers.fill(1, &[(1, 1), (1, 2)])?;
    peers.expect_accept(3, &append(2, (1, 1), &[], 2), MATCH_RULE)?;

    let rule = "The request vouches for the log only up to index 1. The commit index is at most \
        prev_log_index plus the number of entries sent.";
    peers.expect_applied(&[1], NONE, rule)
}

fn who_gets_a_vote(peers: &mut Peers<'_>) -> Result {
    let rule = "The log whose last entry has the higher term is more up to date. Length matters \
        only if those terms are equal.";
    peers.fill(2, &[(1, 1), (2, 2)])?;

    // n3's log is longer but older, then shorter, then the same, and then shorter but newer.
    let candidates = [((5, 1), false), ((1, 2), false), ((2, 2), true), ((1, 5), true)];
    for (term, (last, is_granted)) in (3..).zip(candidates) {
        let (last_index, last_term) = last;
        let comparison = format!(
            "Its own log ends at index 2 in term 2, and n3’s at index {last_index} in term \
             {last_term}. {rule}"
        );
        let reply_term = peers.expect_answer(3, &vote(term, last), is_granted, &comparison)?;
        ensure(
            reply_term == term,
            format!("n1 replied with term {reply_term} to a request for term {term}."),
            "A node takes a higher term even if it refuses the vote.",
        )?;
    }

    let request = peers.await_election(6, TIMEOUT_RULE)?;
    ensure(
        matches!(request.rpc, Rpc::RequestVote { last_log_index: 2, last_log_term: 2, .. }),
        "n1’s request_vote misstates its log.",
        "Its last entry is at index 2 and from term 2. Indexes start at 1.",
    )
}

fn hopeless_candidate(peers: &mut Peers<'_>) -> Result {
    peers.fill(1, &[(1, 1)])?;

    // n3 asks again in a much higher term, always before n1's election timeout can have passed.
    for round in 2..14 {
        peers.expect_refuse(3, &vote(TERM_GAP * round, LOG_START), EMPTY_LOG_RULE)?;
        let has_started_election =
            peers.run_until(REPEAT_INTERVAL, NONE, |peers| !peers.calls.is_empty())?;
        if has_started_election {
            return Ok(());
        }
    }
    Err(violation(
        "n1 never started an election, while n3 kept losing its own.",
        "Restart the election timer when you grant a vote, not when you refuse one or take a \
         higher term.",
    ))
}

fn commit_needs_majority(peers: &mut Peers<'_>) -> Result {
    peers.elect()?;
    peers.propose(1);

    peers.run(COMMIT_TIME, &|call| call.to == 2)?;
    let rule = format!("Only n1 and n2 have the entry, which is two of five. {COMMIT_RULE}");
    peers.expect_applied(&[], NONE, &rule)?;

    let rule = format!("n1, n2, and n3 can have the entry, if it’s sent again. {COMMIT_RULE}");
    peers.expect_applied(&[1], &|call| call.to <= 3, &rule)?;

    let is_announced =
        |call: &Call| matches!(call.rpc, Rpc::AppendEntries { leader_commit: 1.., .. });
    let has_announced =
        peers.run_until(PROGRESS_TIMEOUT, ALL, |peers| peers.calls.iter().any(is_announced))?;
    ensure(
        has_announced,
        "n1 never told its followers of the commit.",
        "Each append_entries has the leader’s commit index in leader_commit.",
    )
}

fn follower_catches_up(peers: &mut Peers<'_>) -> Result {
    // n2's log is empty, and n3's conflicts with n1's after the first entry.
    peers.fill(3, &[(1, 1), (3, 2), (3, 3)])?;
    peers.logs[3] = [(1, 1), (2, 7), (2, 8), (2, 9)]
        .map(|(term, id)| Entry { term, command: command(id) })
        .into();
    peers.elect()?;
    peers.propose(4);

    let rule = "When a follower refuses append_entries, the leader lowers that follower’s next \
        index and sends again. Only a success changes the match index.";
    for peer in [2, 3] {
        let has_caught_up = peers.run_until(PROGRESS_TIMEOUT, ALL, |peers| {
            command_ids(&peers.logs[peer]) == [1, 2, 3, 4]
        })?;
        ensure(has_caught_up, format!("n{peer}’s log never came to match n1’s."), rule)?;
    }
    peers.expect_applied(&[1, 2, 3, 4], ALL, COMMIT_RULE)
}

/// Returns the IDs of the commands in a log, without the no-ops.
fn command_ids(log: &[Entry]) -> Vec<u64> {
    log.iter().filter_map(|entry| entry.command["id"].as_u64()).collect()
}

fn several_refusals(peers: &mut Peers<'_>) -> Result {
    peers.fill(1, &[(1, 1)])?;
    peers.elect()?;

    // The followers' logs are empty, so they refuse every heartbeat that has piled up.
    peers.run(PILE_UP_TIME, NONE)?;
    for call in peers.calls.clone() {
        peers.answer(&call);
    }

    peers.propose(2);
    let rule =
        "The followers refused the same request several times. The next index never goes below 1.";
    peers.expect_applied(&[1, 2], ALL, rule)
}

/// Returns whether a call has an entry for the command with this ID.
fn carries(call: &Call, id: u64) -> bool {
    call.entries().iter().any(|entry| entry.command["id"] == id)
}

/// Waits for the first request to n2 that carries a command, and returns it unanswered.
fn intercept(
    peers: &mut Peers<'_>,
    id: u64,
    answers: Filter<'_>,
    millis: u64,
) -> Result<Option<Call>> {
    let is_wanted = |call: &Call| call.to == 2 && carries(call, id);
    peers.run_until(millis, answers, |peers| peers.calls.iter().any(is_wanted))?;
    Ok(peers.calls.iter().find(|call| is_wanted(call)).cloned())
}

fn reply_to_earlier_request(peers: &mut Peers<'_>) -> Result {
    peers.elect()?;
    peers.propose(1);
    let Some(held) = intercept(peers, 1, &|call| !carries(call, 1), PROGRESS_TIMEOUT)? else {
        return Err(violation(
            "n1 never sent its new entry to n2.",
            "A leader sends each follower the entries from its next index on. A reply moves that \
             index past only the entries that its request had.",
        ));
    };

    // n1's log grows before n2 answers.
    peers.propose(2);
    peers.run(ROUND_TRIP, NONE)?;
    peers.answer(&held);

    let rule = "n2 acknowledged only the first command. Its match index comes from the request \
        that it answered, not from the log as it is now.";
    peers.expect_applied(&[1], NONE, rule)
}

fn reply_from_earlier_term(peers: &mut Peers<'_>) -> Result {
    let term = peers.elect()?;
    peers.propose(1);
    peers.propose(2);

    // A leader with one request in flight at a time has nothing to intercept.
    let Some(held) = intercept(peers, 2, NONE, PIPELINE_TIME)? else { return Ok(()) };

    // n3 overwrites both entries, and n1 leads again before n2 answers.
    peers.expect_accept(3, &append(term + 1, LOG_START, &[(term + 1, 3)], 0), STEP_DOWN_RULE)?;
    peers.elect()?;
    peers.propose(4);
    peers.run(ROUND_TRIP, NONE)?;
    peers.answer(&held);

    let rule = "n2’s reply was about entries that n1 has since replaced. Ignore a reply if the \
        term has changed since the request.";
    peers.expect_applied(&[], NONE, rule)
}

fn entry_from_old_term(peers: &mut Peers<'_>) -> Result {
    peers.fill(1, &[(1, 1)])?;
    peers.logs[2].push(Entry { term: 1, command: command(1) });
    let term = peers.elect()?;

    // A majority has the old entry, but no entry of the new term gets through.
    peers
        .run(OLD_ENTRY_COMMIT_TIME, &|call| call.entries().iter().all(|entry| entry.term < term))?;
    let rule = "A leader counts replicas only for an entry of its own term. An older entry can \
        still be overwritten (figure 8), and is committed only along with a newer one.";
    peers.expect_applied(&[], NONE, rule)?;

    peers.propose(2);
    peers.expect_applied(&[1, 2], ALL, "Committing an entry also commits those before it.")
}

fn second_term_as_leader(peers: &mut Peers<'_>) -> Result {
    // In n1's first term, only n2 gets its entries.
    let term = peers.elect()?;
    for id in [1, 2, 3] {
        peers.propose(id);
    }
    peers.run(SEND_TIME, &|call| call.to == 2)?;

    // n3 overwrites them. In n1's second term, only n4 gets its entries.
    peers.expect_accept(3, &append(term + 1, LOG_START, &[(term + 1, 4)], 0), STEP_DOWN_RULE)?;
    peers.elect()?;
    peers.propose(5);
    peers.run(COMMIT_TIME, &|call| call.to == 4)?;

    let rule = "Only n1 and n4 have the new entries. What n2 had in the earlier term doesn’t \
        count, so a new leader resets every match index to 0.";
    peers.expect_applied(&[], NONE, rule)
}

fn former_leader_gets_proposal(peers: &mut Peers<'_>) -> Result {
    let term = peers.elect()?;
    peers.expect_accept(2, &vote(term + 1, (9, term)), HIGHER_TERM_RULE)?;

    let proposal = peers.propose(1);
    peers.run_until(REPLY_TIMEOUT, NONE, |peers| peers.reply_to(proposal).is_some())?;
    ensure(
        peers.is_refused(proposal),
        "n1 didn’t refuse a proposal, although it had seen a higher term.",
        HIGHER_TERM_RULE,
    )
}

fn former_leader_gets_refusal(peers: &mut Peers<'_>) -> Result {
    peers.fill(1, &[(1, 1)])?;
    let term = peers.elect()?;
    peers.run(ONE_HEARTBEAT, NONE)?;
    peers.expect_accept(3, &heartbeat(term + 1), HIGHER_TERM_RULE)?;
    peers.run(ROUND_TRIP, NONE)?;

    // n2's refusals arrive late, and the requests to n3 time out.
    for call in std::mem::take(&mut peers.calls) {
        if call.to == 2 && !call.is_vote() {
            peers.simulator.reply(call.id, json!({ "term": term, "success": false }));
        }
    }

    // n3 leads for long enough that any retry of n1's would show.
    for _ in 0..10 {
        peers.run(ONE_HEARTBEAT, NONE)?;
        forbid(
            peers.first_call(&|call| !call.is_vote()),
            "n1 sent append_entries after it had stepped down.",
            "After a refusal or a timeout, check that the node still leads the request’s term \
             before it sends again.",
        )?;
        peers.expect_accept(3, &heartbeat(term + 1), CURRENT_LEADER_RULE)?;
    }
    Ok(())
}
