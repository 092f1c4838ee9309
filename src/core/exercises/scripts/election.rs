//! Scripts for terms, votes, and heartbeats.

use serde_json::json;

use super::Script;
use super::peers::{
    ALL, Call, LOG_START, NONE, ONE_HEARTBEAT, Peers, ensure, forbid, heartbeat, violation, vote,
};
use crate::Lane;
use crate::failure::Result;

/// The scripts for the first stage, in the order that they run.
pub const SCRIPTS: &[Script] = &[
    Script::new("one vote per term", 3, one_vote_per_term),
    Script::new("old terms are refused", 3, old_terms_are_refused),
    Script::new("a candidate tries again", 3, candidate_tries_again),
    Script::new("a leader sends heartbeats", 3, leader_sends_heartbeats),
    Script::new("heartbeats prevent elections", 3, heartbeats_prevent_elections),
    Script::new("a vote postpones an election", 3, vote_postpones_election),
    Script::new("two of five isn’t a majority", 5, two_of_five),
    Script::new("a late vote", 3, late_vote),
    Script::new("a candidate loses", 5, candidate_loses),
    Script::new("a reply with a higher term", 3, reply_with_higher_term),
    Script::new("a leader is replaced", 3, leader_is_replaced),
    Script::new("each election counts its own votes", 5, votes_do_not_carry_over),
];

pub const TIMEOUT_RULE: &str = "A follower that hears from no leader for an election timeout \
    increments its term, and asks every peer for a vote.";
pub const HIGHER_TERM_RULE: &str = "A node that sees a higher term, in any request or reply, takes \
    that term and becomes a follower.";
pub const NEW_LEADER_RULE: &str =
    "A follower accepts a heartbeat from the leader of a higher term.";
pub const CURRENT_LEADER_RULE: &str = "A follower accepts heartbeats from the leader of its term.";

/// How many milliseconds are enough for two heartbeats, but not for an election timeout.
const TWO_HEARTBEATS: u64 = 140;
/// The milliseconds between requests that would prevent an election if they reset n1's timer.
pub const REPEAT_INTERVAL: u64 = 80;
/// The difference between a peer's terms, so that an election of n1's own can't get ahead of them.
pub const TERM_GAP: u64 = 10;
/// How many milliseconds a reply gets to reach n1.
const DELIVERY_TIME: u64 = 20;
/// How many milliseconds n1 gets to count a vote, and to report a win if it believes that it won.
const COUNTING_TIME: u64 = 30;
/// How many milliseconds the heartbeats that are in flight get to arrive.
const DRAIN_TIME: u64 = 15;
/// How many milliseconds a former leader is watched, in which it would have sent two heartbeats.
const SILENCE_TIME: u64 = 110;

fn one_vote_per_term(peers: &mut Peers<'_>) -> Result {
    let rule = "n1 hasn’t voted in term 1, and n2’s log is as up to date as its own.";
    let term = peers.expect_accept(2, &vote(1, LOG_START), rule)?;
    let headline = format!("n1 replied with term {term} to a request for term 1.");
    ensure(term == 1, headline, HIGHER_TERM_RULE)?;

    let rule = "It had already voted for n2 in term 1, and a node has one vote per term.";
    peers.expect_refuse(3, &vote(1, LOG_START), rule)?;

    let rule = "A candidate whose reply was lost may ask again, and gets the same vote.";
    peers.expect_accept(2, &vote(1, LOG_START), rule)?;

    let rule = "Its vote for n2 was in term 1. A new term starts without a vote.";
    peers.expect_accept(3, &vote(2, LOG_START), rule)?;

    peers.expect_accept(2, &heartbeat(3), HIGHER_TERM_RULE)?;
    let rule = "Its vote for n3 was in term 2. A new term starts without a vote.";
    peers.expect_accept(2, &vote(4, LOG_START), rule)?;
    Ok(())
}

fn old_terms_are_refused(peers: &mut Peers<'_>) -> Result {
    peers.expect_accept(2, &heartbeat(3), NEW_LEADER_RULE)?;

    for stale in [vote(2, LOG_START), heartbeat(2)] {
        let rule =
            "It was for term 2, and n1 had seen term 3. A request from an old term is refused.";
        let term = peers.expect_refuse(3, &stale, rule)?;
        ensure(
            term == 3,
            format!("n1 replied with term {term}, although it had seen term 3."),
            "A reply has the node’s own term, which is how the sender learns that it’s behind.",
        )?;
    }
    Ok(())
}

fn candidate_tries_again(peers: &mut Peers<'_>) -> Result {
    let term = peers.await_election(0, TIMEOUT_RULE)?.term();
    let rule = "A candidate has already voted for itself in its term.";
    peers.expect_refuse(3, &vote(term, LOG_START), rule)?;

    let rule = "Nobody answered its first one. A candidate’s election timer runs too, and starts \
        another election in a higher term.";
    peers.await_election(term, rule)?;
    peers.expect_no_leader("Nobody voted for it. A request that times out isn’t a vote.")
}

fn leader_sends_heartbeats(peers: &mut Peers<'_>) -> Result {
    let term = peers.elect()?;

    // n1 leads for longer than any election timeout.
    for _ in 0..5 {
        // A peer that doesn't answer mustn't hold up the other.
        peers.calls.clear();
        peers.run(TWO_HEARTBEATS, &|call| call.to == 3)?;

        forbid(
            peers.first_call(&|call| call.term() != term),
            "n1 started an election while it was the leader.",
            "A leader’s election timer doesn’t run.",
        )?;
        ensure(
            peers.calls.iter().any(|call| call.to == 3 && !call.is_vote()),
            format!("n3 got no heartbeat for {TWO_HEARTBEATS} ms."),
            "A leader sends append_entries to every peer every 50 ms, even if another peer doesn’t \
             reply.",
        )?;
    }
    Ok(())
}

fn heartbeats_prevent_elections(peers: &mut Peers<'_>) -> Result {
    // n2 leads for longer than any election timeout.
    for _ in 0..8 {
        forbid(
            peers.first_call(ALL),
            "n1 started an election while it was hearing from a leader.",
            "Each append_entries from the current leader restarts the election timer.",
        )?;
        peers.expect_accept(2, &heartbeat(2), CURRENT_LEADER_RULE)?;
        peers.run(ONE_HEARTBEAT, NONE)?;
    }

    // Then only a former leader is left, whose heartbeats are frequent enough to reset the timer.
    for _ in 0..12 {
        peers.expect_refuse(3, &heartbeat(1), "A request from an old term is refused.")?;
        let has_started_election =
            peers.run_until(REPEAT_INTERVAL, NONE, |peers| !peers.calls.is_empty())?;
        if has_started_election {
            return Ok(());
        }
    }
    Err(violation(
        "n1 didn’t start an election after its leader went silent.",
        "Only the current leader restarts the election timer. A request from an old term doesn’t.",
    ))
}

fn vote_postpones_election(peers: &mut Peers<'_>) -> Result {
    // n2 keeps asking for votes for longer than any election timeout.
    for round in 1..8 {
        let term = TERM_GAP * round;
        peers.expect_accept(2, &vote(term, LOG_START), "A new term starts without a vote.")?;
        peers.run(ONE_HEARTBEAT, NONE)?;

        forbid(
            peers.first_call(ALL),
            "n1 started an election right after it had voted for n2.",
            "Granting a vote restarts the election timer, which gives the candidate time to win.",
        )?;
    }
    Ok(())
}

fn two_of_five(peers: &mut Peers<'_>) -> Result {
    let rule = "Only n2 voted for it, and it needs three votes of five. Count each voter once, and \
        only in the term of its vote.";
    peers.await_election(0, TIMEOUT_RULE)?;

    // Over several elections, n2 always grants its vote, n3 refuses, and the others are silent.
    for _ in 0..40 {
        for call in std::mem::take(&mut peers.calls) {
            if call.to <= 3 {
                let reply = json!({ "term": call.term(), "vote_granted": call.to == 2 });
                peers.simulator.reply(call.id, reply);
            }
        }
        peers.run(DELIVERY_TIME, NONE)?;
        peers.expect_no_leader(rule)?;
    }
    Ok(())
}

fn late_vote(peers: &mut Peers<'_>) -> Result {
    let first = peers.await_election(0, TIMEOUT_RULE)?;
    peers.await_election(first.term(), TIMEOUT_RULE)?;

    peers.answer(&first);
    peers.run(COUNTING_TIME, NONE)?;

    peers.expect_no_leader(
        "n2’s vote was for the election before. When a reply arrives, check that the term is still \
         the one in the request.",
    )
}

fn candidate_loses(peers: &mut Peers<'_>) -> Result {
    let term = peers.await_election(0, TIMEOUT_RULE)?.term();
    let rule = "A candidate that hears from the leader of its own term becomes a follower.";
    peers.expect_accept(2, &heartbeat(term), rule)?;

    let rule = "It voted for itself in this term. Becoming a follower in the same term doesn’t \
        clear the vote.";
    peers.expect_refuse(3, &vote(term, LOG_START), rule)?;

    // The votes of n4 and n5 would make a majority, if n1 were still counting.
    for call in std::mem::take(&mut peers.calls) {
        if call.to > 3 {
            peers.answer(&call);
        }
    }
    peers.run(COUNTING_TIME, NONE)?;

    forbid(
        peers.first_win(),
        format!("n1 became leader of term {term} after it had heard from that term’s leader."),
        "A candidate that hears from the leader of its own term becomes a follower, and stops \
         counting votes.",
    )
}

fn reply_with_higher_term(peers: &mut Peers<'_>) -> Result {
    // First, n1 gets such a reply as a candidate.
    let request = peers.await_election(0, TIMEOUT_RULE)?;
    peers.simulator.reply(request.id, json!({ "term": 9, "vote_granted": false }));
    peers.run(DELIVERY_TIME, NONE)?;
    let rule = format!("n2’s reply had told it of term 9. {HIGHER_TERM_RULE}");
    peers.expect_refuse(3, &heartbeat(5), &rule)?;

    // Then it gets one as the leader.
    let term = peers.elect()?;
    peers
        .run_until(TWO_HEARTBEATS, NONE, |peers| peers.calls.iter().any(|call| !call.is_vote()))?;
    for call in peers.calls.iter().filter(|call| !call.is_vote()) {
        peers.simulator.reply(call.id, json!({ "term": term + 5, "success": false }));
    }
    expect_step_down(peers)
}

fn leader_is_replaced(peers: &mut Peers<'_>) -> Result {
    let term = peers.elect()?;
    peers.run(ONE_HEARTBEAT, ALL)?;

    peers.expect_accept(2, &vote(term + 1, (9, term)), HIGHER_TERM_RULE)?;
    expect_step_down(peers)
}

/// Ends n1's elections in every way, because its code may clear the votes in only some of them.
fn votes_do_not_carry_over(peers: &mut Peers<'_>) -> Result {
    // The first one times out.
    let term = grant_one_vote(peers, 2, 0)?;
    let term = grant_one_vote(peers, 3, term)?;

    // n5 wins the second.
    peers.expect_accept(5, &heartbeat(term), CURRENT_LEADER_RULE)?;
    let term = grant_one_vote(peers, 4, term)?;

    // A higher term ends the third.
    peers.expect_accept(5, &heartbeat(term + 1), NEW_LEADER_RULE)?;
    grant_one_vote(peers, 2, term)?;

    // n1 wins a later one, and is then replaced.
    let term = peers.elect()?;
    peers.expect_accept(5, &heartbeat(term + 1), HIGHER_TERM_RULE)?;
    grant_one_vote(peers, 4, term)?;
    Ok(())
}

/// Lets only `voter` answer n1's first election after `previous_term`, and checks that n1 doesn't
/// win. Returns the election's term.
fn grant_one_vote(peers: &mut Peers<'_>, voter: Lane, previous_term: u64) -> Result<u64> {
    let term = peers.await_election(previous_term, TIMEOUT_RULE)?.term();

    // The voter's request may have arrived already, or still be in flight.
    let is_granted = |call: &Call| call.is_vote() && call.to == voter && call.term() == term;
    for call in std::mem::take(&mut peers.calls).into_iter().filter(is_granted) {
        peers.answer(&call);
    }
    peers.run(COUNTING_TIME, &is_granted)?;

    let recording = &peers.simulator.recording;
    forbid(
        recording.first_report(|report| report["type"] == "leader" && report["term"] == term),
        format!("n1 became leader of term {term} without a majority."),
        &format!(
            "Only n{voter} voted for it in that term, and it needs three votes of five. Votes from \
             earlier terms don’t count, so start each election with only the candidate’s own."
        ),
    )?;
    Ok(term)
}

/// Checks that n1 stops sending heartbeats, and later starts an election as a follower would.
fn expect_step_down(peers: &mut Peers<'_>) -> Result {
    // The heartbeats that are already in flight don't count.
    peers.run(DRAIN_TIME, NONE)?;
    peers.calls.clear();

    peers.run(SILENCE_TIME, NONE)?;
    forbid(
        peers.first_call(&|call| !call.is_vote()),
        "n1 still sends heartbeats after it saw a higher term.",
        HIGHER_TERM_RULE,
    )?;

    let rule = "A leader that steps down is a follower again, so its election timer has to run.";
    peers.await_election(0, rule)?;
    Ok(())
}
