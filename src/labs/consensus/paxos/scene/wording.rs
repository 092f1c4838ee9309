//! The scene's text: states, message labels, the callout, and the description.

use std::collections::BTreeMap;

use hb_diagram::scene::Tone;
use hb_sim::protocol::{Cluster, NodeId, Status};
use hb_sim::{Micros, capitalize};

use super::{proposer_tone, value_tone};
use crate::paxos::acceptor::Acceptor;
use crate::paxos::proposer::{Phase, Proposer};
use crate::paxos::protocol::{Message, Node};
use crate::paxos::report::node_name;
use crate::paxos::story::{Attempt, Breach, Duel, Exchange, Outcome, Story, Transit};
use crate::paxos::{FIRST_SLOT, NO_BALLOT, Params, Paxos, Proposal, Slot, Value};

/// Returns what a proposer is doing, and the color to say it in.
pub(super) fn proposer_state(
    world: &Cluster<Paxos>,
    story: &Story,
    node: NodeId,
    proposer: &Proposer,
) -> (String, Tone) {
    let params = world.protocol().params();
    let ignored = story
        .attempt
        .filter(|attempt| params.owner(attempt.ballot) == node)
        .and_then(Attempt::ignored_report);
    if let Some(report) = ignored.filter(|_| story.has_conflict()) {
        return (format!("✗ ignored {}", node_name(params, report.acceptor)), Tone::Red);
    }

    match (world.status(node), &proposer.phase) {
        (Status::Crashed, _) => ("crashed".to_owned(), Tone::Red),
        (Status::Paused, _) => ("paused".to_owned(), Tone::Gray),
        (_, Phase::Waiting) if proposer.attempts > 0 => ("backing off".to_owned(), Tone::Gray),
        (_, Phase::GaveUp) => ("gave up".to_owned(), Tone::Gray),
        (_, Phase::Done) => knowledge(params, &proposer.chosen),
        _ => (format!("wants {}", params.value_name(Value::Proposer(node))), proposer_tone(node)),
    }
}

/// Returns what a proposer or a learner knows to be chosen, and the color to say it in.
pub(super) fn knowledge(params: &Params, known: &BTreeMap<Slot, Value>) -> (String, Tone) {
    match known.values().next() {
        None => ("waiting".to_owned(), Tone::Gray),
        Some(_) if params.slots > 1 => {
            (format!("knows {} of {}", known.len(), params.slots), Tone::Gray)
        }
        Some(value) => (format!("saw {} win", params.value_name(*value)), value_tone(*value)),
    }
}

/// Returns the label of a message, and its color.
pub(super) fn exchange(params: &Params, exchange: &Exchange) -> (String, Tone) {
    if exchange.transit == Transit::Lost {
        return ("lost".to_owned(), Tone::Red);
    }

    let ballot_tone = |ballot| proposer_tone(params.owner(ballot));
    match &exchange.message {
        Message::Prepare(ballot) => ("prepare to vote".to_owned(), ballot_tone(*ballot)),
        Message::Promise(ballot, reported) => {
            match reported.get(&FIRST_SLOT).filter(|_| params.slots == 1) {
                Some(vote) => {
                    (format!("voted {}", params.value_name(vote.value)), value_tone(vote.value))
                }
                None => ("promise".to_owned(), ballot_tone(*ballot)),
            }
        }
        Message::Accept(_, Proposal { value, .. }) => {
            (format!("vote {}", params.value_name(*value)), value_tone(*value))
        }
        Message::Accepted(_, proposal) => ("accepted".to_owned(), value_tone(proposal.value)),
        Message::Nack(..) => ("✗ rejected".to_owned(), Tone::Red),
    }
}

/// Explains the state of a single decision.
pub(super) fn callout(world: &Cluster<Paxos>, story: &Story) -> Option<String> {
    let params = world.protocol().params();
    if story.has_conflict() {
        return story.breach.map(|breach| explain_breach(params, breach));
    }
    if let Some(text) = story.duel.and_then(|duel| explain_duel(params, story, duel)) {
        return Some(text);
    }
    story.attempt.map(|attempt| explain_attempt(params, story, attempt))
}

fn explain_breach(params: &Params, breach: Breach) -> String {
    let name = |node| node_name(params, node);
    let cause = match breach {
        Breach::IgnoredReport(proposer) => format!("{} ignored an earlier vote", name(proposer)),
        Breach::BrokenPromise(acceptor) => format!("{} broke its promise", name(acceptor)),
        Breach::LostState(acceptor) => format!("{} crashed and forgot its state", name(acceptor)),
    };
    format!("✗ Only one color may win, but {cause}, so two did.")
}

/// Says why a duel goes on or how it ended, unless it ended by luck.
fn explain_duel(params: &Params, story: &Story, duel: Duel) -> Option<String> {
    let Duel { rejected, promised, quitter } = duel;
    let loser = node_name(params, params.owner(rejected));
    let rival = node_name(params, params.owner(promised));

    let Some(choice) = story.first(Outcome::Chosen) else {
        return Some(format!("{rival} outbid {loser} with ballot {promised}. Nothing is chosen."));
    };
    let has_rival_won = choice.ballot == promised;

    match quitter {
        Some(quitter) => Some(format!(
            "The duel took {} ballots, until {} gave up.",
            story.ballot_count,
            node_name(params, quitter)
        )),
        None if params.max_backoff > Micros::ZERO && has_rival_won => {
            Some(format!("{loser} backed off, so {rival} had time to finish."))
        }
        None => None,
    }
}

fn explain_attempt(params: &Params, story: &Story, attempt: Attempt) -> String {
    let owner = params.owner(attempt.ballot);
    let proposer = node_name(params, owner);
    let own = params.value_name(Value::Proposer(owner));
    let majority = params.majority();

    let Some(value) = attempt.value else {
        return if story.tallies.is_empty() {
            let total = params.acceptors;
            format!(
                "The servers must agree on one color. It takes {majority} of the {total} votes."
            )
        } else {
            format!("{proposer} first asks the acceptors how they last voted.")
        };
    };

    if let Some(report) = attempt.ignored_report() {
        let reported = params.value_name(report.value);
        return format!("{proposer} ignores the reported vote for {reported}.");
    }

    let name = params.value_name(value);
    let votes = story.tallies.get(&attempt.ballot).map_or(0, |tally| tally.voters.len());
    if attempt.report.is_some() && value != Value::Proposer(owner) {
        format!(
            "{proposer} hears that {name} may have won already, so it drops {own} and proposes \
             {name}."
        )
    } else if votes >= majority {
        format!("A majority accepted {name}, so it’s chosen.")
    } else {
        format!("{} has {votes} of the {majority} votes that it needs.", capitalize(name))
    }
}

/// Describes every node, and then the callout.
pub(super) fn description(world: &Cluster<Paxos>, callout: Option<&str>) -> String {
    let params = world.protocol().params();
    let describe = |(node, state): (NodeId, &Node)| {
        let name = node_name(params, node);
        if world.status(node) == Status::Crashed {
            return format!("{name} is down.");
        }

        match state {
            Node::Acceptor(acceptor) => {
                format!("Acceptor {name} {}.", describe_acceptor(params, acceptor))
            }
            Node::Proposer(proposer) if proposer.phase == Phase::GaveUp => {
                format!("Proposer {name} gave up.")
            }
            Node::Proposer(proposer) if proposer.attempts == 0 => {
                format!("Proposer {name} hasn’t started.")
            }
            Node::Proposer(proposer) if proposer.phase != Phase::Done => {
                format!("Proposer {name} has reached ballot {}.", proposer.ballot)
            }
            Node::Proposer(proposer) => {
                format!("Proposer {name} has learned {}.", list(params, proposer.chosen.values()))
            }
            Node::Learner(learner) => {
                format!("Learner {name} has learned {}.", list(params, learner.learned.values()))
            }
        }
    };

    let sentences = (1..).zip(world.states()).map(describe).chain(callout.map(String::from));
    sentences.collect::<Vec<_>>().join(" ")
}

fn describe_acceptor(params: &Params, acceptor: &Acceptor) -> String {
    let values = list(params, acceptor.accepted.values().map(|proposal| &proposal.value));
    match acceptor.promised {
        NO_BALLOT => "has promised nothing".to_owned(),
        ballot => format!("has promised ballot {ballot} and accepted {values}"),
    }
}

fn list<'a>(params: &Params, values: impl Iterator<Item = &'a Value>) -> String {
    let names: Vec<&str> = values.map(|value| params.value_name(*value)).collect();
    if names.is_empty() { "nothing".to_owned() } else { names.join(", ") }
}
