//! What has happened so far in a run, as far as the scene shows it.

use std::collections::BTreeMap;

use hb_sim::Entry;
use hb_sim::protocol::{Cluster, Event, EventKind, NodeId};

use crate::paxos::protocol::{Message, Node};
use crate::paxos::{Ballot, Note, Params, Paxos, Proposal, Value};

/// The ballots and messages up to one moment. Values are those of the first slot.
#[derive(Debug, Default)]
pub(super) struct Story {
    /// The last message that mattered between each proposer and acceptor.
    pub exchanges: BTreeMap<(NodeId, NodeId), Exchange>,
    /// How many ballots have started.
    pub ballot_count: usize,
    /// The ballot that started last.
    pub attempt: Option<Attempt>,
    /// The chosen values, in the order of their ballots.
    pub choices: Vec<Choice>,
    /// The competition between proposers before any value was chosen.
    pub duel: Option<Duel>,
    /// The last time that a node broke a rule.
    pub breach: Option<Breach>,
}

/// The last message between a proposer and an acceptor. An acceptance leaves the request that it
/// answers in place, because that names the value.
#[derive(Clone, Debug)]
pub(super) struct Exchange {
    pub message: Message,
    pub is_lost: bool,
}

/// How far a ballot has come.
#[derive(Clone, Copy, Debug)]
pub(super) struct Attempt {
    pub ballot: Ballot,
    /// The report with the highest ballot.
    pub report: Option<Proposal>,
    /// The proposed value, once a majority has promised.
    pub value: Option<Value>,
}

/// A chosen value, and the majority that first accepted it.
#[derive(Clone, Debug)]
pub(super) struct Choice {
    pub proposal: Proposal,
    pub voters: Vec<NodeId>,
}

/// A competition in which acceptors rejected one ballot because of another.
#[derive(Clone, Copy, Debug)]
pub(super) struct Duel {
    /// The last ballot that was rejected.
    pub rejected: Ballot,
    /// The higher ballot that had been promised.
    pub promised: Ballot,
    /// The proposer that gave up, if one did.
    pub quitter: Option<NodeId>,
}

/// A broken rule, which can get a second value chosen.
#[derive(Clone, Copy, Debug)]
pub(super) enum Breach {
    /// The proposer didn't adopt this value, which was reported with the highest ballot.
    IgnoredReport(NodeId, Value),
    /// The acceptor accepted a ballot below its promise.
    BrokenPromise(NodeId),
    /// The acceptor lost its state in a crash.
    LostState(NodeId),
}

impl Story {
    /// Reads the events that led to `world`.
    pub fn read(world: &Cluster<Paxos>, past: &[Entry<Event<Paxos>>]) -> Self {
        let params = world.protocol().params();
        let mut story = Self::default();
        let mut is_decided = false;

        for Entry { event, .. } in past {
            story.record_event(params, event);

            let Some(note) = &event.note else { continue };
            story.record_ballot(event.node, note);
            is_decided |= matches!(note, Note::Learned(..));
            if !is_decided {
                story.record_duel(event.node, note);
            }
        }

        story.choices = choices(world);
        story
    }

    fn record_event(&mut self, params: &Params, event: &Event<Paxos>) {
        match &event.kind {
            EventKind::Received(envelope) | EventKind::Lost(envelope, _)
                if !matches!(envelope.message, Message::Accepted(..)) =>
            {
                // Proposers have lower IDs than acceptors.
                let link = (envelope.from.min(event.node), envelope.from.max(event.node));
                let is_lost = matches!(event.kind, EventKind::Lost(..));
                self.exchanges
                    .insert(link, Exchange { message: envelope.message.clone(), is_lost });
            }
            EventKind::Crashed { kept_memory: false }
                if !params.durable && params.acceptor_ids().any(|node| node == event.node) =>
            {
                self.breach = Some(Breach::LostState(event.node));
            }
            _ => {}
        }
    }

    fn record_ballot(&mut self, node: NodeId, note: &Note) {
        match note {
            Note::BallotStarted(ballot, _) => {
                self.ballot_count += 1;
                self.attempt = Some(Attempt { ballot: *ballot, report: None, value: None });
            }
            Note::Promised(ballot, reported) => {
                if let Some(attempt) = &mut self.attempt
                    && attempt.ballot == *ballot
                    && attempt.value.is_none()
                {
                    attempt.report = attempt.report.max(reported.get(&1).copied());
                }
            }
            Note::Proposed { ballot, reported, plan } => {
                let report = reported.get(&1).copied();
                let value = plan.get(&1).copied();
                self.attempt = Some(Attempt { ballot: *ballot, report, value });

                if let Some(report) = report.filter(|report| Some(report.value) != value) {
                    self.breach = Some(Breach::IgnoredReport(node, report.value));
                }
            }
            Note::Accepted(_, proposal, promised) if proposal.ballot < *promised => {
                self.breach = Some(Breach::BrokenPromise(node));
            }
            _ => {}
        }
    }

    fn record_duel(&mut self, node: NodeId, note: &Note) {
        match *note {
            Note::PrepareRejected(rejected, promised)
            | Note::AcceptRejected(_, Proposal { ballot: rejected, .. }, promised) => {
                let quitter = self.duel.and_then(|duel| duel.quitter);
                self.duel = Some(Duel { rejected, promised, quitter });
            }
            Note::GaveUp(..) => {
                self.duel = self.duel.map(|duel| Duel { quitter: Some(node), ..duel });
            }
            _ => {}
        }
    }
}

/// Returns the acceptors that have ever accepted each proposal for the first slot.
pub(super) fn voters(world: &Cluster<Paxos>) -> BTreeMap<Proposal, Vec<NodeId>> {
    let mut voters: BTreeMap<Proposal, Vec<NodeId>> = BTreeMap::new();
    for (node, state) in (1..).zip(world.states()) {
        let Node::Acceptor(acceptor) = state else { continue };
        for (_, proposal) in acceptor.accept_history.iter().filter(|(slot, _)| *slot == 1) {
            voters.entry(*proposal).or_default().push(node);
        }
    }
    voters
}

fn choices(world: &Cluster<Paxos>) -> Vec<Choice> {
    let majority = world.protocol().params().majority();
    let mut choices: Vec<Choice> = Vec::new();
    for (proposal, voters) in voters(world) {
        let is_new = choices.iter().all(|choice| choice.proposal.value != proposal.value);
        if is_new && voters.len() >= majority {
            choices.push(Choice { proposal, voters });
        }
    }
    choices
}
