//! Queries and metrics for a run: node summaries, chosen values, and each acceptor's responses per
//! ballot.

use std::collections::{BTreeMap, BTreeSet};

use super::acceptor::Acceptor;
use super::note::Note;
use super::params::Params;
use super::proposer::Phase;
use super::protocol::{Node, Paxos};
use super::{Ballot, FIRST_SLOT, Metric, NO_BALLOT, Proposal, Proposals, Slot, Value};
use hb_sim::prose::machine_letter;
use hb_sim::protocol::{Cluster, Event, NodeId, Status};
use hb_sim::{Entry, History, Micros, choices};

/// Iterates over the acceptors in order.
pub fn acceptors(world: &Cluster<Paxos>) -> impl Iterator<Item = &Acceptor> + Clone {
    world.members().iter().filter_map(|member| match &member.state {
        Node::Acceptor(acceptor) => Some(acceptor),
        _ => None,
    })
}

/// Returns the values chosen in a slot. There is at most one unless a rule is broken.
pub fn chosen_values(world: &Cluster<Paxos>, slot: Slot) -> BTreeSet<Value> {
    let chosen = votes(world, slot).into_iter().filter(|(_, votes)| votes.is_majority);
    chosen.map(|(proposal, _)| proposal.value).collect()
}

/// The acceptors that have ever accepted one proposal.
#[derive(Debug, Default)]
pub(super) struct Votes {
    pub voters: Vec<NodeId>,
    pub is_majority: bool,
}

/// Counts every vote that has been cast in a slot.
pub(super) fn votes(world: &Cluster<Paxos>, slot: Slot) -> BTreeMap<Proposal, Votes> {
    let params = world.protocol().params();
    let mut all: BTreeMap<Proposal, Votes> = BTreeMap::new();

    for (node, acceptor) in params.acceptor_ids().zip(acceptors(world)) {
        for (_, proposal) in acceptor.accept_history.iter().filter(|(other, _)| *other == slot) {
            let votes = all.entry(*proposal).or_default();
            votes.voters.push(node);
            votes.is_majority = votes.voters.len() >= params.majority();
        }
    }
    all
}

/// A ballot and its result in the first slot.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct BallotSummary {
    /// The ballot number.
    pub ballot: Ballot,
    /// The proposer that owns the ballot.
    pub proposer: NodeId,
    /// The proposed value, if any.
    pub value: Option<Value>,
    /// Each acceptor's responses, in order.
    pub responses: Vec<AcceptorResponses>,
    /// Whether a majority has accepted the proposal.
    pub is_chosen: bool,
}

/// An acceptor's responses in one ballot. A field is `None` until the request arrives.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct AcceptorResponses {
    /// The response to the prepare: a rejection, or a promise with the previously accepted
    /// proposal.
    pub prepare: Option<Result<Option<Proposal>, Rejected>>,
    /// The response to the accept request.
    pub accept: Option<Result<(), Rejected>>,
}

/// A rejection of a ballot below the acceptor's promise.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Rejected;

impl BallotSummary {
    fn new(params: &Params, ballot: Ballot) -> Self {
        Self {
            ballot,
            proposer: params.owner(ballot),
            value: None,
            responses: vec![AcceptorResponses::default(); params.acceptors.into()],
            is_chosen: false,
        }
    }

    /// Records an acceptor's responses. The first response to a prepare stands.
    fn record(&mut self, index: usize, responses: AcceptorResponses, majority: usize) {
        if let Some(existing) = self.responses.get_mut(index) {
            existing.prepare = existing.prepare.or(responses.prepare);
            // An acceptance stands even if a duplicate of its request is rejected later.
            existing.accept = match existing.accept {
                Some(Ok(())) => existing.accept,
                _ => responses.accept.or(existing.accept),
            };
        }

        let accepted = |responses: &&AcceptorResponses| responses.accept == Some(Ok(()));
        self.is_chosen = self.responses.iter().filter(accepted).count() >= majority;
    }
}

/// Summarizes every ballot in `entries`, in ascending order.
pub fn ballot_summaries(params: &Params, entries: &[Entry<Event<Paxos>>]) -> Vec<BallotSummary> {
    let mut summaries: BTreeMap<Ballot, BallotSummary> = BTreeMap::new();
    let first_acceptor = params.proposers.saturating_add(1);

    for entry in entries {
        let Some(update) = entry.event.note.as_ref().and_then(ballot_update) else { continue };
        let BallotUpdate { ballot, value, responses } = update;

        let summary = summaries.entry(ballot).or_insert_with(|| BallotSummary::new(params, ballot));
        summary.value = summary.value.or(value);
        if let Some(index) = entry.event.node.checked_sub(first_acceptor) {
            summary.record(index.into(), responses, params.majority());
        }
    }
    summaries.into_values().collect()
}

/// What one note says about a ballot in the first slot.
struct BallotUpdate {
    ballot: Ballot,
    value: Option<Value>,
    responses: AcceptorResponses,
}

impl BallotUpdate {
    fn from_proposer(ballot: Ballot, value: Option<Value>) -> Self {
        Self { ballot, value, responses: AcceptorResponses::default() }
    }

    fn from_prepare(ballot: Ballot, response: Result<Option<Proposal>, Rejected>) -> Self {
        let responses = AcceptorResponses { prepare: Some(response), accept: None };
        Self { ballot, value: None, responses }
    }

    fn from_accept(proposal: Proposal, response: Result<(), Rejected>) -> Self {
        let responses = AcceptorResponses { prepare: None, accept: Some(response) };
        Self { ballot: proposal.ballot, value: Some(proposal.value), responses }
    }
}

/// Returns what a note says about a ballot, if anything.
fn ballot_update(note: &Note) -> Option<BallotUpdate> {
    Some(match note {
        Note::BallotStarted(ballot, _) => BallotUpdate::from_proposer(*ballot, None),
        Note::Proposed { ballot, plan, .. } => {
            BallotUpdate::from_proposer(*ballot, plan.get(&FIRST_SLOT).copied())
        }
        Note::Promised(ballot, reported) => {
            BallotUpdate::from_prepare(*ballot, Ok(reported.get(&FIRST_SLOT).copied()))
        }
        Note::PrepareRejected(ballot, _) => BallotUpdate::from_prepare(*ballot, Err(Rejected)),
        Note::Accepted(FIRST_SLOT, proposal, _) => BallotUpdate::from_accept(*proposal, Ok(())),
        Note::AcceptRejected(FIRST_SLOT, proposal, _) => {
            BallotUpdate::from_accept(*proposal, Err(Rejected))
        }
        _ => return None,
    })
}

choices! {
    /// What was chosen in the first slot. Metrics report it as the variant's position.
    pub enum Chosen {
        /// No proposer's value.
        Nothing = ("nothing", "nothing"),
        /// Proposer 1's value.
        Gold = ("gold", "gold"),
        /// Proposer 2's value.
        Blue = ("blue", "blue"),
        /// Proposer 3's value.
        Purple = ("purple", "purple"),
        /// More than one value, which violates agreement.
        Several = ("several", "several values"),
    }
}

fn chosen(world: &Cluster<Paxos>) -> Chosen {
    let values = chosen_values(world, FIRST_SLOT);
    if values.len() > 1 {
        return Chosen::Several;
    }

    match values.first().and_then(|value| value.proposer()) {
        None => Chosen::Nothing,
        Some(1) => Chosen::Gold,
        Some(2) => Chosen::Blue,
        Some(_) => Chosen::Purple,
    }
}

/// Returns the value of the named metric at the end of a run.
pub(super) fn metric(history: &History<Cluster<Paxos>>, metric: Metric) -> Option<f64> {
    let world = history.last();
    let params = world.protocol().params();
    Some(match metric {
        Metric::Chosen => f64::from(chosen(world) as u8),
        Metric::DecisionTime => (decision_time(params, history.entries())?.0 / 1_000) as f64,
        Metric::Ballots => ballot_summaries(params, history.entries()).len() as f64,
        Metric::DecidedSlots => decided_slots(world) as f64,
        Metric::Informed => informed_count(world) as f64,
        Metric::Messages => world.messages_sent().into(),
    })
}

/// Returns the time at which a value was chosen in the first slot.
pub fn decision_time(params: &Params, entries: &[Entry<Event<Paxos>>]) -> Option<Micros> {
    let majority = params.majority();
    let mut acceptances: BTreeMap<Proposal, BTreeSet<NodeId>> = BTreeMap::new();

    for entry in entries {
        let Some(Note::Accepted(FIRST_SLOT, proposal, _)) = entry.event.note else { continue };
        let acceptor_ids = acceptances.entry(proposal).or_default();
        acceptor_ids.insert(entry.event.node);
        if acceptor_ids.len() >= majority {
            return Some(entry.at);
        }
    }
    None
}

/// Counts the log slots that have a chosen value.
pub(super) fn decided_slots(world: &Cluster<Paxos>) -> usize {
    let slots = 1..=world.protocol().params().slots;
    slots.filter(|slot| !chosen_values(world, *slot).is_empty()).count()
}

/// Counts the nodes that have learned the value of the first slot.
pub(super) fn informed_count(world: &Cluster<Paxos>) -> usize {
    let has_learned = |node: &&Node| match node {
        Node::Proposer(proposer) => proposer.chosen.contains_key(&FIRST_SLOT),
        Node::Learner(learner) => learner.learned.contains_key(&FIRST_SLOT),
        Node::Acceptor(_) => false,
    };
    world.states().filter(has_learned).count()
}

/// Returns whether a proposer is running, and hasn't given up.
pub(super) fn is_trying(world: &Cluster<Paxos>, node: NodeId) -> bool {
    let state = world.states().nth(usize::from(node).saturating_sub(1));
    world.status(node) == Status::Up
        && matches!(state, Some(Node::Proposer(proposer)) if proposer.phase != Phase::GaveUp)
}

/// Returns a node's display name.
pub(super) fn node_name(params: &Params, node: NodeId) -> String {
    let (role, tag) = role_and_tag(params, node);
    format!("{role} {tag}")
}

/// Returns the two parts of a node's name. A proposer's number is also its first ballot.
pub(super) fn role_and_tag(params: &Params, node: NodeId) -> (&'static str, String) {
    let acceptor = node.saturating_sub(params.proposers);
    let learner = acceptor.saturating_sub(params.acceptors);
    match (acceptor, learner) {
        (0, _) => ("Proposer", node.to_string()),
        (_, 0) => ("Acceptor", machine_letter(usize::from(acceptor - 1))),
        _ => ("Learner", machine_letter(usize::from(learner - 1))),
    }
}

/// Returns a phrase that names the slot, or an empty string for single-decree Paxos.
pub(super) fn slot_suffix(params: &Params, slot: Slot) -> String {
    match params.slots {
        1 => String::new(),
        _ => format!(" in slot {slot}"),
    }
}

/// Formats a proposal as `1 gold`, or as `#3: 1 gold` if there are multiple slots.
pub(super) fn format_proposal(params: &Params, slot: Slot, proposal: Proposal) -> String {
    let value_name = params.value_name(proposal.value);
    match params.slots {
        1 => format!("{} {value_name}", proposal.ballot),
        _ => format!("#{slot}: {} {value_name}", proposal.ballot),
    }
}

/// Formats proposals in slot order.
pub(super) fn format_proposals(params: &Params, proposals: &Proposals) -> String {
    let parts = proposals.iter().map(|(slot, proposal)| format_proposal(params, *slot, *proposal));
    parts.collect::<Vec<_>>().join(", ")
}

/// Summarizes a node's state in one line. Acceptors use the chapter's notation: promised /
/// accepted.
pub(super) fn describe_node(params: &Params, node: &Node) -> String {
    let describe_known =
        |chosen: &BTreeMap<Slot, Value>| match (params.slots, chosen.get(&FIRST_SLOT)) {
            (1, Some(value)) => format!("knows {}", params.value_name(*value)),
            (1, None) => String::new(),
            (slots, _) => format!("knows {} of {slots}", chosen.len()),
        };

    match node {
        Node::Proposer(proposer) => match &proposer.phase {
            Phase::Waiting => "waiting".to_owned(),
            Phase::Preparing(_) | Phase::Proposing { .. } => format!("ballot {}", proposer.ballot),
            Phase::Done => describe_known(&proposer.chosen),
            Phase::GaveUp => "gave up".to_owned(),
        },
        Node::Acceptor(acceptor) => {
            let promised = match acceptor.promised {
                NO_BALLOT => "–".to_owned(),
                ballot => ballot.to_string(),
            };
            let accepted = match (params.slots, acceptor.accepted.get(&FIRST_SLOT)) {
                (1, Some(proposal)) => format_proposal(params, FIRST_SLOT, *proposal),
                (1, None) => "–".to_owned(),
                _ => format!("{} accepted", acceptor.accepted.len()),
            };
            format!("{promised} / {accepted}")
        }
        Node::Learner(learner) => describe_known(&learner.learned),
    }
}
