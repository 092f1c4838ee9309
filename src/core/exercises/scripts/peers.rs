//! What a script can do: call n1, answer its calls as a correct follower would, and let time pass.

use hb_theory::Micros;
use serde::{Deserialize, Serialize};
use serde_json::{Value, json};

use crate::failure::{Result, excerpt};
use crate::recording::{CLIENT, summarize};
use crate::simulator::{Network, Simulator};
use crate::workload::command;
use crate::{Check, EventKind, Failure, Lane, MessageId, Program};

/// The lane of the node that runs the reader's code.
pub const N1: Lane = 1;
/// Short enough for a dozen calls within the shortest election timeout, which is 150 ms.
const LATENCY: Micros = Micros::from_millis(4);
/// The seed of every script, which decides n1's election timeouts.
const SEED: u64 = 1;

/// How many milliseconds are enough for a message and its reply.
pub const ROUND_TRIP: u64 = 10;
/// How many milliseconds are enough for a heartbeat, which is due every 50, but not for an election
/// timeout.
pub const ONE_HEARTBEAT: u64 = 60;
/// How many milliseconds n1 gets for a reply that doesn't have to wait for anything.
pub const REPLY_TIMEOUT: u64 = 100;
/// How many milliseconds n1 gets for something that can take several timeouts.
pub const PROGRESS_TIMEOUT: u64 = 1_500;

/// A position in a log, as its index and its term.
pub type Position = (usize, u64);
/// The position before a log's first entry, which is where an empty log ends.
pub const LOG_START: Position = (0, 0);

/// An entry in a Raft log.
#[derive(Clone, Serialize, Deserialize)]
pub struct Entry {
    pub term: u64,
    pub command: Value,
}

/// One of Raft's two requests, in the format that the exercise specifies.
#[derive(Clone, Serialize, Deserialize)]
#[serde(tag = "type", rename_all = "snake_case")]
pub enum Rpc {
    RequestVote {
        term: u64,
        last_log_index: usize,
        last_log_term: u64,
    },
    AppendEntries {
        term: u64,
        prev_log_index: usize,
        prev_log_term: u64,
        entries: Vec<Entry>,
        leader_commit: usize,
    },
}

/// Returns a `request_vote` from a candidate whose log ends at a position.
pub const fn vote(term: u64, (last_log_index, last_log_term): Position) -> Rpc {
    Rpc::RequestVote { term, last_log_index, last_log_term }
}

/// Returns an `append_entries`. Each entry is a term and a command's ID.
pub fn append(
    term: u64,
    (prev_log_index, prev_log_term): Position,
    entries: &[(u64, u64)],
    leader_commit: usize,
) -> Rpc {
    let entries = entries.iter().map(|&(term, id)| Entry { term, command: command(id) }).collect();
    Rpc::AppendEntries { term, prev_log_index, prev_log_term, entries, leader_commit }
}

/// Returns an `append_entries` without entries, which every log matches.
pub fn heartbeat(term: u64) -> Rpc {
    append(term, LOG_START, &[], 0)
}

/// A request from n1 to a peer.
#[derive(Clone)]
pub struct Call {
    pub id: MessageId,
    pub to: Lane,
    pub arrived: Micros,
    pub rpc: Rpc,
}

impl Call {
    pub const fn term(&self) -> u64 {
        let (Rpc::RequestVote { term, .. } | Rpc::AppendEntries { term, .. }) = self.rpc;
        term
    }

    pub const fn is_vote(&self) -> bool {
        matches!(self.rpc, Rpc::RequestVote { .. })
    }

    /// Returns the entries that it carries, of which a request for a vote has none.
    pub fn entries(&self) -> &[Entry] {
        if let Rpc::AppendEntries { entries, .. } = &self.rpc { entries } else { &[] }
    }
}

/// Chooses the calls that the peers answer. The others are ignored.
pub type Filter<'a> = &'a dyn Fn(&Call) -> bool;
/// The peers answer every call.
pub const ALL: Filter<'_> = &|_| true;
/// The peers answer no call.
pub const NONE: Filter<'_> = &|_| false;

/// Returns the failure for breaking a rule. `rule` says what n1 should have done.
pub fn violation(headline: impl Into<String>, rule: &str) -> Failure {
    Failure::new(Check::RaftRules, headline, rule)
}

/// Checks that something holds.
///
/// # Errors
/// Returns a [`violation`] if it doesn't.
pub fn ensure(holds: bool, headline: impl Into<String>, rule: &str) -> Result {
    if holds { Ok(()) } else { Err(violation(headline, rule)) }
}

/// Checks that something never happened. `at` is its time, if it did.
///
/// # Errors
/// Returns a [`violation`] at that time.
pub fn forbid(at: Option<Micros>, headline: impl Into<String>, rule: &str) -> Result {
    match at {
        Some(at) => Err(violation(headline, rule).at(at)),
        None => Ok(()),
    }
}

/// The nodes other than n1, which a script controls.
///
/// Any method that lets time pass also fails if n1 does, for example with an exception.
pub struct Peers<'a> {
    pub simulator: Simulator<'a>,
    /// Every call that has arrived from n1, unless the script has cleared them.
    pub calls: Vec<Call>,
    /// Each peer's log, by lane.
    pub logs: Vec<Vec<Entry>>,
}

impl<'a> Peers<'a> {
    pub fn new(program: &'a mut dyn Program, nodes: usize) -> Self {
        let network = Network { latency: LATENCY, ..Network::default() };
        Self {
            simulator: Simulator::new(program, nodes, SEED, network),
            calls: Vec::new(),
            logs: vec![Vec::new(); nodes + 1],
        }
    }

    /// Lets up to `millis` pass, until `is_done` holds. Returns whether it does.
    ///
    /// # Errors
    /// Returns a failure if n1 makes a malformed call.
    pub fn run_until(
        &mut self,
        millis: u64,
        answers: Filter<'_>,
        is_done: impl Fn(&Self) -> bool,
    ) -> Result<bool> {
        self.simulator.waiting_since = self.simulator.now();
        let end = self.simulator.now().plus(Micros::from_millis(millis));

        while !is_done(self) {
            let Some(new_events) = self.simulator.step(end)? else { return Ok(false) };

            // An arrival at a peer is the only event of its step.
            if let Some(event) = self.simulator.recording.events[new_events].first()
                && event.lane > N1
                && let EventKind::Received(id) = event.kind
                && self.simulator.message(id).reply_to.is_none()
            {
                let call = self.parse_call(id)?;
                if answers(&call) {
                    self.answer(&call);
                }
                self.calls.push(call);
            }
        }
        Ok(true)
    }

    /// Lets `millis` pass.
    ///
    /// # Errors
    /// Returns a failure if n1 makes a malformed call.
    pub fn run(&mut self, millis: u64, answers: Filter<'_>) -> Result {
        self.run_until(millis, answers, |_| false)?;
        Ok(())
    }

    /// Reads a message from n1 that has just arrived at a peer.
    fn parse_call(&self, id: MessageId) -> Result<Call> {
        let message = self.simulator.message(id);
        let body = &message.body;
        ensure(
            self.simulator.is_request(id),
            format!("n1 sent {} without waiting for a reply.", summarize(body)),
            "Send Raft’s requests with node.rpc, since the other nodes answer by returning a \
             reply.",
        )?;

        let rpc = Rpc::deserialize(body).map_err(|error| {
            let rule = format!("That isn’t in the task’s format: {}.", excerpt(error));
            violation(format!("n1 sent {}.", summarize(body)), &rule)
        })?;
        Ok(Call { id, to: message.to, arrived: self.simulator.now(), rpc })
    }

    /// Answers as a follower that grants every vote, and never has a higher term.
    pub fn answer(&mut self, call: &Call) {
        let reply = match &call.rpc {
            Rpc::RequestVote { term, .. } => json!({ "term": term, "vote_granted": true }),
            Rpc::AppendEntries { term, prev_log_index, prev_log_term, entries, .. } => {
                let previous = (*prev_log_index, *prev_log_term);
                let success = append_to_log(&mut self.logs[call.to], previous, entries);
                json!({ "term": term, "success": success })
            }
        };
        self.simulator.reply(call.id, reply);
    }

    /// Returns the reply to a request, if it has arrived.
    pub fn reply_to(&self, request: MessageId) -> Option<&Value> {
        let later_messages = &self.simulator.recording.messages[request..];
        let reply = later_messages.iter().find(|message| message.reply_to == Some(request))?;

        let has_arrived = reply.sent.plus(LATENCY) <= self.simulator.now();
        has_arrived.then_some(&reply.body)
    }

    /// Returns whether the reply to a request has arrived, and is an error.
    pub fn is_refused(&self, request: MessageId) -> bool {
        self.reply_to(request).is_some_and(|reply| !reply["error"].is_null())
    }

    /// Sends n1 a request that it has to accept. Returns the term in its reply.
    ///
    /// # Errors
    /// Returns a failure if the reply is missing, malformed, or a refusal.
    pub fn expect_accept(&mut self, from: Lane, rpc: &Rpc, rule: &str) -> Result<u64> {
        self.expect_answer(from, rpc, true, rule)
    }

    /// Sends n1 a request that it has to refuse. Returns the term in its reply.
    ///
    /// # Errors
    /// Returns a failure if the reply is missing, malformed, or not a refusal.
    pub fn expect_refuse(&mut self, from: Lane, rpc: &Rpc, rule: &str) -> Result<u64> {
        self.expect_answer(from, rpc, false, rule)
    }

    /// Sends n1 a request, and checks whether it accepts. Returns the term in its reply.
    ///
    /// # Errors
    /// Returns a failure if the reply is missing, malformed, or the opposite of `should_accept`.
    pub fn expect_answer(
        &mut self,
        from: Lane,
        rpc: &Rpc,
        should_accept: bool,
        rule: &str,
    ) -> Result<u64> {
        let (name, field) = match rpc {
            Rpc::RequestVote { .. } => ("request_vote", "vote_granted"),
            Rpc::AppendEntries { .. } => ("append_entries", "success"),
        };

        let request = self.simulator.request(from, N1, json!(rpc));
        let is_in_time =
            self.run_until(REPLY_TIMEOUT, NONE, |peers| peers.reply_to(request).is_some())?;
        let Some(reply) = self.reply_to(request).filter(|_| is_in_time) else {
            let rule = "The handler has to return its reply without waiting for anything.";
            return Err(violation(format!("n1 didn’t reply to {name}."), rule));
        };

        let Some((term, accepts)) = reply["term"].as_u64().zip(reply[field].as_bool()) else {
            let rule = format!("The reply needs n1’s term, and true or false in {field}.");
            return Err(violation(format!("n1 replied to {name} with {}.", excerpt(reply)), &rule));
        };

        if accepts != should_accept {
            let verb = if accepts { "accepted" } else { "refused" };
            let headline = format!("n1 {verb} n{from}’s {name}.");
            return Err(violation(headline, rule).at(self.simulator.now()));
        }
        Ok(term)
    }

    /// Gives n1 its first entries, from n2 as the leader of `term`.
    ///
    /// # Errors
    /// Returns a failure if n1 doesn't accept them.
    pub fn fill(&mut self, term: u64, entries: &[(u64, u64)]) -> Result {
        let rule =
            "Every log matches at index 0, so a follower accepts this from a current leader.";
        self.expect_accept(2, &append(term, LOG_START, entries, 0), rule)?;
        Ok(())
    }

    /// Waits for n1 to ask n2 for a vote in a term above `term`, and returns that call.
    ///
    /// # Errors
    /// Returns a failure if it doesn't within [`PROGRESS_TIMEOUT`].
    pub fn await_election(&mut self, term: u64, rule: &str) -> Result<Call> {
        let is_wanted = |call: &Call| call.is_vote() && call.to == 2 && call.term() > term;
        self.run_until(PROGRESS_TIMEOUT, NONE, |peers| peers.calls.iter().any(is_wanted))?;

        let call = self.calls.iter().find(|call| is_wanted(call)).cloned();
        call.ok_or_else(|| violation("n1 didn’t start a new election.", rule))
    }

    /// Votes for n1 until it leads a new term, and returns that term.
    ///
    /// # Errors
    /// Returns a failure if it doesn't win within [`PROGRESS_TIMEOUT`].
    pub fn elect(&mut self) -> Result<u64> {
        let earlier_wins = self.simulator.reports.leaders.len();
        let has_won = self.run_until(PROGRESS_TIMEOUT, &Call::is_vote, |peers| {
            peers.simulator.reports.leaders.len() > earlier_wins
        })?;

        let latest_term = self.simulator.reports.leaders.keys().next_back().copied();
        let Some(term) = latest_term.filter(|_| has_won) else {
            let rule = "Every node would vote for it. A candidate with a majority, counting its \
                own vote, calls node.report({ type: \"leader\", term }).";
            return Err(violation("n1 didn’t become leader.", rule));
        };

        self.calls.clear();
        Ok(term)
    }

    /// Checks that n1 has never been the leader.
    ///
    /// # Errors
    /// Returns a failure at the time of its first win.
    pub fn expect_no_leader(&self, rule: &str) -> Result {
        forbid(self.first_win(), "n1 became leader without a majority.", rule)
    }

    /// Returns when n1 first became leader.
    pub fn first_win(&self) -> Option<Micros> {
        self.simulator.recording.first_report(|report| report["type"] == "leader")
    }

    /// Returns when the first of `calls` that passes the filter arrived.
    pub fn first_call(&self, filter: Filter<'_>) -> Option<Micros> {
        self.calls.iter().find(|call| filter(call)).map(|call| call.arrived)
    }

    /// Sends a client's request with a command.
    pub fn submit(&mut self, kind: &str, command: &Value) -> MessageId {
        self.simulator.request(CLIENT, N1, json!({ "type": kind, "command": command }))
    }

    /// Proposes the command with this ID, as a client.
    pub fn propose(&mut self, id: u64) -> MessageId {
        self.submit("propose", &command(id))
    }

    /// Checks the IDs of all commands that n1 applies, which it gets some time to do.
    ///
    /// # Errors
    /// Returns a failure if they differ from `expected`.
    pub fn expect_applied(&mut self, expected: &[u64], answers: Filter<'_>, rule: &str) -> Result {
        // Wait for the expected commands, and then a little longer for one too many.
        let start = self.simulator.now();
        self.run_until(PROGRESS_TIMEOUT, answers, |peers| {
            peers.applied_ids().len() >= expected.len()
        })?;
        self.run_until(ONE_HEARTBEAT, answers, |peers| peers.applied_ids().len() > expected.len())?;
        self.simulator.waiting_since = start;

        let ids = self.applied_ids();
        if ids == expected {
            return Ok(());
        }

        // If a command is wrong, rather than missing, the replay ends where n1 applied it.
        let is_wrong =
            |&(position, id): &(usize, &Value)| expected.get(position).copied() != id.as_u64();
        let at = ids.iter().enumerate().find(is_wrong).and_then(|(_, id)| {
            self.simulator.recording.first_report(|report| report["command"]["id"] == *id)
        });
        let headline = format!(
            "n1 applied {}, but should have applied {}.",
            describe_commands(&ids),
            describe_commands(expected)
        );
        Err(Failure { at, ..violation(headline, rule) })
    }

    /// Returns the IDs of the commands that n1 has applied since it started.
    fn applied_ids(&self) -> Vec<Value> {
        self.simulator.reports.applied_by(N1).map(|command| command["id"].clone()).collect()
    }

    /// Crashes n1, and starts it again once the messages in flight are gone.
    ///
    /// # Errors
    /// Returns a failure if n1 fails to start.
    pub fn restart(&mut self) -> Result {
        self.simulator.crash(N1);
        self.run(ROUND_TRIP, NONE)?;
        self.simulator.start(N1)
    }
}

/// Follows steps 2 to 4 of `AppendEntries` in figure 2. Returns whether the log matched.
fn append_to_log(
    log: &mut Vec<Entry>,
    (prev_log_index, prev_log_term): Position,
    entries: &[Entry],
) -> bool {
    // Raft's indexes start at 1, and every log matches at index 0.
    let matches = prev_log_index == 0
        || log.get(prev_log_index - 1).is_some_and(|entry| entry.term == prev_log_term);
    if !matches {
        return false;
    }

    for (position, entry) in (prev_log_index..).zip(entries) {
        if log.get(position).is_none_or(|existing| existing.term != entry.term) {
            log.truncate(position);
            log.push(entry.clone());
        }
    }
    true
}

/// Names some commands by their IDs, for use in a sentence.
fn describe_commands<T: Serialize>(ids: &[T]) -> String {
    if ids.is_empty() {
        "no commands".to_owned()
    } else {
        format!("the commands with the IDs {}", excerpt(json!(ids)))
    }
}
