//! What has happened so far in a run, as far as the scene shows it.

use std::collections::BTreeMap;

use hb_sim::protocol::{Cluster, Envelope, Event, EventKind, NodeId};
use hb_sim::{Entry, Micros};

use super::protocol::{Message, Node};
use super::{Ballot, FIRST_SLOT, Note, Params, Paxos, Proposal, Value};

/// The ballots and messages up to one moment. Values are those of the first slot.
#[derive(Debug, Default)]
pub(super) struct Story {
    /// The last message that mattered between each proposer and acceptor.
    pub exchanges: BTreeMap<(NodeId, NodeId), Exchange>,
    /// How many ballots have started.
    pub ballot_count: usize,
    /// The highest ballot.
    pub attempt: Option<Attempt>,
    /// The votes in each ballot that has any.
    pub tallies: BTreeMap<Ballot, Tally>,
    /// The competition between proposers before any value was chosen.
    pub duel: Option<Duel>,
    /// The last time that a node broke a rule.
    pub breach: Option<Breach>,
    /// The first acceptor whose promise for a ballot reported a vote.
    reporters: BTreeMap<(Ballot, Proposal), NodeId>,
}

/// The last message between a proposer and an acceptor. An acceptance that has arrived leaves the
/// request that it answers in place, because that names the value.
#[derive(Clone, Debug)]
pub(super) struct Exchange {
    pub message: Message,
    pub transit: Transit,
}

/// Where a message is.
#[derive(Clone, Copy, Debug, PartialEq)]
pub(super) enum Transit {
    /// It has covered this share of the way.
    InFlight(f64),
    Arrived,
    Lost,
}

/// How far a ballot has come.
#[derive(Clone, Copy, Debug)]
pub(super) struct Attempt {
    pub ballot: Ballot,
    /// The report with the highest ballot, once a majority has promised.
    pub report: Option<Report>,
    /// The proposed value, once a majority has promised.
    pub value: Option<Value>,
}

impl Attempt {
    /// Returns the report whose value the proposer should have adopted, if it didn't.
    pub fn ignored_report(self) -> Option<Report> {
        self.report.filter(|report| Some(report.value) != self.value)
    }
}

/// An earlier vote that an acceptor reported with its promise.
#[derive(Clone, Copy, Debug)]
pub(super) struct Report {
    pub acceptor: NodeId,
    pub value: Value,
}

/// The votes in one ballot.
#[derive(Clone, Debug)]
pub(super) struct Tally {
    pub value: Value,
    pub voters: Vec<NodeId>,
    pub outcome: Outcome,
}

/// What the votes in a ballot or a slot amount to.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Outcome {
    /// It has this many votes, and has chosen nothing.
    Open(usize),
    /// It chose the first value.
    Chosen,
    /// It chose that value again.
    Repeated,
    /// It chose a different value.
    Conflict,
}

impl Outcome {
    /// Returns whether it chose the first value, or contradicted it.
    pub const fn is_new_choice(self) -> bool {
        matches!(self, Self::Chosen | Self::Conflict)
    }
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
    /// The proposer didn't adopt the value that was reported with the highest ballot.
    IgnoredReport(NodeId),
    /// The acceptor accepted a ballot below its promise.
    BrokenPromise(NodeId),
    /// The acceptor lost its state in a crash.
    LostState(NodeId),
}

impl Story {
    /// Reads the events that led to `world`, which is the cluster as of `at`.
    pub fn read(world: &Cluster<Paxos>, past: &[Entry<Event<Paxos>>], at: Micros) -> Self {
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

        let mut flights: Vec<_> = world.in_flight().collect();
        flights.sort_by_key(|(_, envelope)| envelope.id);
        for (arrives_at, envelope) in flights {
            story.record_message(
                envelope,
                Transit::InFlight(at.progress(envelope.sent, arrives_at)),
            );
        }

        story.tallies = tallies(world);
        story
    }

    /// Returns the first ballot with this outcome, and its value.
    pub fn first(&self, outcome: Outcome) -> Option<Proposal> {
        let (ballot, tally) = self.tallies.iter().find(|(_, tally)| tally.outcome == outcome)?;
        Some(Proposal { ballot: *ballot, value: tally.value })
    }

    /// Returns whether two different values have been chosen.
    pub fn has_conflict(&self) -> bool {
        self.first(Outcome::Conflict).is_some()
    }

    fn record_message(&mut self, envelope: &Envelope<Paxos>, transit: Transit) {
        // Proposers have lower IDs than acceptors.
        let link = (envelope.from.min(envelope.to), envelope.from.max(envelope.to));
        self.exchanges.insert(link, Exchange { message: envelope.message.clone(), transit });

        if let Message::Promise(ballot, reported) = &envelope.message
            && let Some(vote) = reported.get(&FIRST_SLOT).filter(|_| transit == Transit::Arrived)
        {
            self.reporters.entry((*ballot, *vote)).or_insert(envelope.from);
        }
    }

    fn record_event(&mut self, params: &Params, event: &Event<Paxos>) {
        match &event.kind {
            EventKind::Received(envelope) | EventKind::Lost(envelope, _)
                if matches!(envelope.message, Message::Accepted(..)) => {}
            EventKind::Received(envelope) => self.record_message(envelope, Transit::Arrived),
            EventKind::Lost(envelope, _) => self.record_message(envelope, Transit::Lost),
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
                self.record_attempt(Attempt { ballot: *ballot, report: None, value: None });
            }
            Note::Proposed { ballot, reported, plan } => {
                let report = reported.get(&FIRST_SLOT).and_then(|vote| {
                    let acceptor = *self.reporters.get(&(*ballot, *vote))?;
                    Some(Report { acceptor, value: vote.value })
                });
                let value = plan.get(&FIRST_SLOT).copied();
                let attempt = Attempt { ballot: *ballot, report, value };
                self.record_attempt(attempt);

                if attempt.ignored_report().is_some() {
                    self.breach = Some(Breach::IgnoredReport(node));
                }
            }
            Note::Accepted(_, proposal, promised) if proposal.ballot < *promised => {
                self.breach = Some(Breach::BrokenPromise(node));
            }
            _ => {}
        }
    }

    fn record_attempt(&mut self, attempt: Attempt) {
        if self.attempt.is_none_or(|highest| highest.ballot <= attempt.ballot) {
            self.attempt = Some(attempt);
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

/// Counts every vote that has ever been cast for the first slot.
fn tallies(world: &Cluster<Paxos>) -> BTreeMap<Ballot, Tally> {
    let mut voters: BTreeMap<Proposal, Vec<NodeId>> = BTreeMap::new();
    for (node, state) in (1..).zip(world.states()) {
        let Node::Acceptor(acceptor) = state else { continue };
        for (_, proposal) in acceptor.accept_history.iter().filter(|(slot, _)| *slot == FIRST_SLOT)
        {
            voters.entry(*proposal).or_default().push(node);
        }
    }

    let majority = world.protocol().params().majority();
    let mut first_choice = None;
    let mut tallies = BTreeMap::new();
    for (Proposal { ballot, value }, voters) in voters {
        let outcome = match first_choice {
            _ if voters.len() < majority => Outcome::Open(voters.len()),
            Some(first) if first == value => Outcome::Repeated,
            Some(_) => Outcome::Conflict,
            None => {
                first_choice = Some(value);
                Outcome::Chosen
            }
        };
        tallies.insert(ballot, Tally { value, voters, outcome });
    }
    tallies
}
