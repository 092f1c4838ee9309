//! The Paxos node types, messages, and event dispatch.

use serde::Serialize;

use super::acceptor::Acceptor;
use super::declaration::LAB;
use super::learner::Learner;
use super::narration::Note;
use super::outcome::Outcome;
use super::params::Params;
use super::proposer::{Phase, Proposer};
use super::{Ballot, Metric, Proposal, Proposals, Slot, invariants, metrics, names, offers};
use hb_sim::protocol::{Cluster, Context, Label, NodeId, Protocol};
use hb_sim::{
    ActionTarget, Config, Explanation, Fact, History, Lab, Micros, Offer, Property, Random, Run,
};

/// The Paxos protocol and its parameters.
#[derive(Clone, Debug, PartialEq)]
pub struct Paxos(Params);

/// The state of a node.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum Node {
    /// A proposer, which tries to get a value chosen.
    Proposer(Proposer),
    /// An acceptor, which promises ballots and accepts proposals.
    Acceptor(Acceptor),
    /// A learner, which finds out what was chosen.
    Learner(Learner),
}

/// A message between nodes.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize)]
pub enum Message {
    /// Phase 1a: a request to promise this ballot.
    Prepare(Ballot),
    /// Phase 1b: a promise, with the proposals accepted so far.
    Promise(Ballot, Proposals),
    /// Phase 2a: a request to accept this proposal.
    Accept(Slot, Proposal),
    /// Phase 2b: a notification that the proposal was accepted.
    Accepted(Slot, Proposal),
    /// A rejection of the first ballot, because the second, higher one was promised.
    Nack(Ballot, Ballot),
}

/// A proposer's timers.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize)]
pub enum Timer {
    /// The start delay or retry backoff.
    Backoff,
    /// The timeout for hearing from a majority.
    Timeout,
}

impl Paxos {
    /// Returns the parameters of the run.
    pub fn params(&self) -> &Params {
        &self.0
    }
}

impl Protocol for Paxos {
    type Node = Node;
    type Message = Message;
    type Timer = Timer;
    type Note = Note;
    type Metric = Metric;

    const FACTS: &[Fact<Cluster<Self>>] = metrics::FACTS;

    fn lab() -> &'static Lab {
        &LAB
    }

    fn new(config: &Config) -> Self {
        Self(Params::from_config(config))
    }

    fn nodes(&self) -> Vec<Node> {
        let proposers = (0..self.params().proposers).map(|_| Node::Proposer(Proposer::default()));
        let acceptors = (0..self.params().acceptors).map(|_| Node::Acceptor(Acceptor::default()));
        let learners = (0..self.params().learners).map(|_| Node::Learner(Learner::default()));
        proposers.chain(acceptors).chain(learners).collect()
    }

    fn on_start(&self, node: &mut Node, ctx: &mut Context<'_, Self>) {
        if let Node::Proposer(proposer) = node {
            self.start_proposer(proposer, ctx);
        }
    }

    fn on_message(
        &self,
        node: &mut Node,
        from: NodeId,
        message: Message,
        ctx: &mut Context<'_, Self>,
    ) {
        match (node, message) {
            (Node::Acceptor(acceptor), Message::Prepare(ballot)) => {
                self.on_prepare(acceptor, from, ballot, ctx);
            }
            (Node::Acceptor(acceptor), Message::Accept(slot, proposal)) => {
                self.on_accept(acceptor, from, slot, proposal, ctx);
            }
            (Node::Proposer(proposer), Message::Promise(ballot, reported)) => {
                self.on_promise(proposer, from, ballot, reported, ctx);
            }
            (Node::Proposer(proposer), Message::Accepted(slot, proposal)) => {
                self.on_proposal_accepted(proposer, from, slot, proposal, ctx);
            }
            (Node::Proposer(proposer), Message::Nack(ballot, promised)) => {
                self.on_rejected(proposer, ballot, promised, ctx);
            }
            (Node::Learner(learner), Message::Accepted(slot, proposal)) => {
                self.on_accepted(learner, from, slot, proposal, ctx);
            }
            _ => {}
        }
    }

    fn on_timer(&self, node: &mut Node, _timer: Timer, ctx: &mut Context<'_, Self>) {
        if let Node::Proposer(proposer) = node {
            self.prepare(proposer, None, ctx);
        }
    }

    fn on_crash(&self, node: &mut Node) {
        match node {
            Node::Proposer(proposer) => {
                proposer.phase = Phase::Waiting;
                proposer.chosen.clear();
            }
            Node::Acceptor(acceptor) if !self.params().durable => acceptor.clear_state(),
            Node::Acceptor(_) => {}
            Node::Learner(learner) => *learner = Learner::default(),
        }
    }

    fn label(&self, message: &Message) -> Label {
        match message {
            Message::Prepare(ballot) => Label::request(format!("prepare {ballot}")),
            Message::Promise(ballot, reported) if reported.is_empty() => {
                Label::reply(format!("promise {ballot}"))
            }
            Message::Promise(ballot, reported) => {
                let reported = names::format_proposals(self.params(), reported);
                Label::reply(format!("promise {ballot}, {reported}"))
            }
            Message::Accept(slot, proposal) => Label::request(format!(
                "accept {}",
                names::format_proposal(self.params(), *slot, *proposal)
            )),
            Message::Accepted(slot, proposal) => Label::reply(format!(
                "accepted {}",
                names::format_proposal(self.params(), *slot, *proposal)
            )),
            Message::Nack(ballot, promised) => {
                Label::reply(format!("rejected {ballot}, promised {promised}"))
            }
        }
    }

    fn describe(&self, note: &Note) -> String {
        self.describe_note(note)
    }

    fn is_milestone(&self, note: &Note) -> bool {
        matches!(note, Note::Learned(..) | Note::GaveUp(..))
    }

    fn name(&self, node: NodeId) -> String {
        names::node_name(self.params(), node)
    }

    fn timer_label(&self, timer: Timer) -> Option<String> {
        let label = match timer {
            Timer::Backoff => "its wait timer",
            Timer::Timeout => "its ballot timer",
        };
        Some(label.to_owned())
    }

    fn state_label(&self, node: &Node) -> Option<String> {
        Some(names::describe_node(self.params(), node))
    }

    /// Promises and acceptances are persisted before they are sent.
    fn delay(
        &self,
        _from: NodeId,
        _to: NodeId,
        message: &Message,
        random: &mut Random,
    ) -> Option<Micros> {
        let needs_disk_write = matches!(message, Message::Promise(..) | Message::Accepted(..));
        (needs_disk_write && self.params().disk_latency > Micros::ZERO)
            .then(|| self.params().delay_with_disk_write(random))
    }

    fn offers(world: &Cluster<Self>, run: &Run, selection: ActionTarget) -> Vec<Offer> {
        offers::offers(world, run, selection)
    }

    fn properties() -> &'static [Property<Cluster<Self>>] {
        invariants::ALL
    }

    fn explain(history: &History<Cluster<Self>>, at: Micros) -> Option<Explanation> {
        Some(Outcome::at(history, at).explain(history.start().protocol().params()))
    }

    fn metric(history: &History<Cluster<Self>>, metric: Metric) -> Option<f64> {
        metrics::metric(history, metric)
    }
}
