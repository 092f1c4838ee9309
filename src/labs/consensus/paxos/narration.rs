//! Records of what each handler did and why, including the values it based its decision on.

use std::collections::BTreeMap;

use serde::Serialize;

use super::protocol::Paxos;
use super::{Ballot, NO_BALLOT, Proposal, Proposals, Slot, Value, names};
use hb_sim::Micros;

/// The decision a handler made.
#[derive(Clone, Debug, PartialEq, Serialize)]
pub enum Note {
    /// A proposer started a ballot. The second field is the ballot that preempted it, or 0.
    BallotStarted(Ballot, Ballot),
    /// A proposer has this many promises, which is not yet a majority.
    PromiseCounted(usize),
    /// A proposer has promises from a majority and started phase 2.
    Proposed {
        /// The proposer's ballot.
        ballot: Ballot,
        /// The highest-ballot proposal reported for each slot.
        reported: Proposals,
        /// The values it is proposing now or will propose later.
        plan: BTreeMap<Slot, Value>,
    },
    /// A proposer was preempted by this ballot and backs off for this long.
    Preempted(Ballot, Micros),
    /// A proposer gave up after this many ballots. The second field is the ballot that last
    /// preempted it, or 0.
    GaveUp(u32, Ballot),
    /// An acceptor promised a ballot and reported its accepted proposals.
    Promised(Ballot, Proposals),
    /// An acceptor rejected a prepare for the first ballot because it promised the second.
    PrepareRejected(Ballot, Ballot),
    /// An acceptor accepted a proposal. The last field is the ballot it had promised before.
    Accepted(Slot, Proposal, Ballot),
    /// An acceptor rejected a proposal because it promised this higher ballot.
    AcceptRejected(Slot, Proposal, Ballot),
    /// This many acceptors have accepted the proposal, which is not yet a majority.
    AcceptanceCounted(Slot, Proposal, usize),
    /// A proposer ignored an acceptance for a ballot it has abandoned.
    StaleAcceptance(Ballot),
    /// A node learned that a majority has accepted the proposal.
    Learned(Slot, Proposal),
}

impl Paxos {
    /// Describes a note for [`Protocol::describe`](hb_sim::protocol::Protocol::describe).
    pub(super) fn describe_note(&self, note: &Note) -> String {
        let params = self.params();
        let majority = params.majority();

        match note {
            Note::BallotStarted(ballot, NO_BALLOT) => {
                format!("sends prepare for ballot {ballot} to all acceptors")
            }
            Note::BallotStarted(ballot, promised) => format!(
                "ballot {promised} has been promised, so its own may be preempted; retries \
                 immediately with ballot {ballot}"
            ),
            Note::PromiseCounted(count) => {
                format!("has {count} of {majority} required promises")
            }
            Note::Proposed { ballot, reported, plan } if params.slots > 1 => {
                self.describe_log_proposal(*ballot, reported, plan)
            }
            Note::Proposed { ballot, reported, plan } => {
                self.describe_proposal(*ballot, reported, plan)
            }
            Note::Preempted(promised, backoff) => format!(
                "ballot {promised} has been promised, so its own may be preempted; backs off for \
                 {backoff} before retrying with a higher ballot"
            ),
            Note::GaveUp(1, _) => "gives up at its limit of 1 ballot".to_owned(),
            Note::GaveUp(attempts, _) => format!("gives up at its limit of {attempts} ballots"),
            Note::Promised(ballot, reported) if reported.is_empty() => {
                format!("promises ballot {ballot}; it hasn’t accepted anything yet")
            }
            Note::Promised(ballot, reported) => format!(
                "promises ballot {ballot} and reports what it has accepted: {}",
                names::format_proposals(params, reported)
            ),
            Note::PrepareRejected(ballot, promised) => {
                format!("rejects ballot {ballot}: it already promised the higher ballot {promised}")
            }
            Note::Accepted(slot, proposal, promised) if proposal.ballot < *promised => format!(
                "accepts {} even though it promised ballot {promised}",
                names::format_proposal(params, *slot, *proposal)
            ),
            Note::Accepted(slot, proposal, _) => format!(
                "accepts {}; it hasn’t promised a higher ballot",
                names::format_proposal(params, *slot, *proposal)
            ),
            Note::AcceptRejected(slot, proposal, promised) => format!(
                "rejects {}: it already promised ballot {promised}",
                names::format_proposal(params, *slot, *proposal)
            ),
            Note::AcceptanceCounted(slot, proposal, count) => format!(
                "{} has {count} of {majority} required votes",
                names::format_proposal(params, *slot, *proposal)
            ),
            Note::StaleAcceptance(ballot) => {
                format!("has abandoned ballot {ballot} and ignores its votes")
            }
            Note::Learned(slot, proposal) => format!(
                "a majority has accepted {}, so it is chosen",
                names::format_proposal(params, *slot, *proposal)
            ),
        }
    }

    /// Describes what a proposer proposes for a log, given the promises it received.
    fn describe_log_proposal(
        &self,
        ballot: Ballot,
        reported: &Proposals,
        plan: &BTreeMap<Slot, Value>,
    ) -> String {
        let params = self.params();
        let values: Vec<String> = plan
            .iter()
            .map(|(slot, value)| format!("#{slot} {}", params.value_name(*value)))
            .collect();
        let reports = if reported.is_empty() {
            "no values were reported".to_owned()
        } else {
            format!("acceptors reported {}", names::format_proposals(params, reported))
        };

        format!(
            "has a majority for the whole log, and {reports}; in ballot {ballot} it proposes {}",
            values.join(", ")
        )
    }

    /// Describes what a proposer proposes for a single slot, given the promises it received.
    fn describe_proposal(
        &self,
        ballot: Ballot,
        reported: &Proposals,
        plan: &BTreeMap<Slot, Value>,
    ) -> String {
        let params = self.params();
        // A proposer that knows the only slot's value starts no ballot, so the plan isn't empty.
        let value = plan.values().next().copied().unwrap_or(Value::Noop);
        let value_name = params.value_name(value);

        match reported.values().next() {
            None => format!(
                "has a majority, and no value was reported, so it proposes its own value, \
                 {value_name}, in ballot {ballot}"
            ),
            Some(proposal) if proposal.value == value => format!(
                "has a majority; the highest reported ballot is {} ({value_name}), so it proposes \
                 {value_name} in ballot {ballot}",
                proposal.ballot
            ),
            Some(proposal) => format!(
                "has a majority; the highest reported ballot is {} ({}), but it proposes \
                 {value_name} in ballot {ballot} anyway",
                proposal.ballot,
                params.value_name(proposal.value)
            ),
        }
    }
}
