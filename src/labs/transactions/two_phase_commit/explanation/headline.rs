//! The words for each outcome.

use hb_sim::protocol::{NodeId, Status};
use hb_sim::{Explanation, capitalize};

use super::moment::Blocker;
use super::narration::decision_label;
use super::outcome::{Cause, GuessSource, Outcome, Phase, Standing};
use crate::two_phase_commit::model::invariants::{ATOMICITY, NON_BLOCKING};
use crate::two_phase_commit::model::params::InDoubtPolicy;
use crate::two_phase_commit::model::{Decision, Params};

impl Outcome {
    /// Says where the order stands, with the cause in the callout.
    pub fn explain(&self, params: &Params) -> Explanation {
        let mut headline = headline(self, params);
        if let Standing::Finished(_) = self.standing
            && let Some(caveat) = caveat(self.cause.as_ref(), params)
        {
            headline = format!("{headline} {caveat}");
        }

        Explanation {
            headline,
            callout: self.cause.as_ref().map(|cause| callout(cause, self.has_unsent_vote, params)),
            // Once the order has ended well, the page reports earlier blocking separately.
            violations: match self.standing {
                Standing::Split { .. } => &[ATOMICITY],
                Standing::InDoubt { was_blocked: true, .. } => &[NON_BLOCKING],
                _ => &[],
            },
        }
    }
}

/// Says what an order that ended well depended on, unless the callout does.
fn caveat(cause: Option<&Cause>, params: &Params) -> Option<&'static str> {
    let guesses_on_timeout = matches!(params.in_doubt_policy, InDoubtPolicy::Heuristic(_));
    match cause {
        Some(Cause::TookOver(_)) => Some("3PC doesn’t guarantee that if the network partitions."),
        Some(Cause::Guess { .. }) => None,
        _ if !guesses_on_timeout => None,
        Some(Cause::Recovered(_)) => {
            Some("Checkout happened to return before a database timed out and guessed.")
        }
        _ => Some("No database had to guess this time, but a wrong guess splits the order."),
    }
}

fn headline(outcome: &Outcome, params: &Params) -> String {
    match &outcome.standing {
        Standing::Split { committed, aborted } => format!(
            "Split outcome: committed at {}, rolled back at {}.",
            params.names(committed),
            params.names(aborted)
        ),
        Standing::InDoubt { databases, is_coordinator_down, .. } => {
            let names = params.names(databases);
            let lead = if *is_coordinator_down { "The coordinator is down" } else { "In doubt" };
            let step = if outcome.has_unsent_vote { "prepared" } else { "voted yes" };
            match databases.len() {
                1 => format!("{lead}: {names} has {step} and can’t decide. Its row stays locked."),
                _ => {
                    format!("{lead}: {names} have {step} and can’t decide. Their rows stay locked.")
                }
            }
        }
        Standing::Stopped(databases, status) => {
            let end = if *status == Status::Paused { "the pause ends" } else { "restart" };
            format!("The order’s rows in {} are unavailable until {end}.", params.names(databases))
        }
        Standing::NothingWritten => {
            "All databases only read, so nothing changed and no row is locked.".to_owned()
        }
        Standing::Finished(decision) if outcome.has_read_only_vote => {
            format!(
                "All databases with changes {}, and all locks are released.",
                past_tense(*decision)
            )
        }
        Standing::Finished(decision) => {
            format!("{} everywhere, and all locks are released.", capitalize(past_tense(*decision)))
        }
        Standing::Unblocked { decision, locked_ms, was_coordinator_down } => {
            let verb = past_tense(*decision);
            let reason =
                if *was_coordinator_down { " because the coordinator was down" } else { "" };
            let scope = if outcome.has_read_only_vote { " with changes" } else { "" };
            format!("All databases{scope} {verb}. Rows were locked for {locked_ms} ms{reason}.")
        }
        Standing::Voting(databases) => {
            format!("{} can still vote no.", capitalize(&params.names(databases)))
        }
        Standing::Logging => "The outcome is decided and being logged.".to_owned(),
        Standing::Unfinished => "The order hasn’t finished yet.".to_owned(),
    }
}

const fn past_tense(decision: Decision) -> &'static str {
    match decision {
        Decision::Commit => "committed",
        Decision::Abort => "rolled back",
    }
}

fn callout(cause: &Cause, has_unsent_vote: bool, params: &Params) -> String {
    let name = |node: &NodeId| capitalize(&params.name(*node));
    match cause {
        Cause::WrongGuess(_, guess, GuessSource::Operator) => {
            format!("An operator guessed “{}.” The guess was wrong.", decision_label(*guess))
        }
        Cause::WrongGuess(_, guess, GuessSource::Both) => {
            format!(
                "An operator and a timeout each chose “{}.” Both were wrong.",
                decision_label(*guess)
            )
        }
        Cause::WrongGuess(databases, guess, GuessSource::Timeout) => {
            let who = match &databases[..] {
                [only] => name(only),
                _ => format!("{} databases", databases.len()),
            };
            format!(
                "{who} stopped waiting and guessed “{}.” The guess was wrong.",
                decision_label(*guess)
            )
        }
        Cause::BothSidesDecided => {
            "Each side assumed that the other had crashed, and decided alone.".to_owned()
        }
        Cause::TakingOver => "Checkout is silent, so a database takes over.".to_owned(),
        Cause::Blocked(Blocker::NobodyKnows) | Cause::Silence if has_unsent_vote => {
            "A prepared database must wait for checkout. Its row stays locked.".to_owned()
        }
        Cause::LockSurvives if has_unsent_vote => {
            "“Prepared” survives a crash. The row stays locked until recovery.".to_owned()
        }
        Cause::Blocked(blocker) => format!("{} The rows stay locked.", describe_blocker(*blocker)),
        Cause::LeftBehind(node) => {
            format!("{} hasn’t learned an outcome, so its row stays locked.", name(node))
        }
        Cause::Silence => {
            "After a yes vote, a database waits for checkout, which is silent.".to_owned()
        }
        Cause::LockSurvives => {
            "A yes vote survives a crash. The row stays locked until recovery.".to_owned()
        }
        Cause::TookOver(databases) => match databases.as_slice() {
            [only] => format!("{} took over from checkout, and decided.", name(only)),
            _ => format!("{} databases each took over, and decided separately.", databases.len()),
        },
        Cause::Guess { decision, is_confirmed } => {
            let risk = if *is_confirmed {
                "This time, checkout agrees."
            } else {
                "A wrong guess splits the order."
            };
            format!("“{}” was only a guess. {risk}", capitalize(decision_label(*decision)))
        }
        // On a phone, a second line would cover the arrow between the outer databases.
        Cause::Informant(node) => format!("Luckily, {} knew the outcome.", params.name(*node)),
        Cause::NoYesVote(node) => format!("{} never voted yes, so the order aborts.", name(node)),
        Cause::VotedNo(node) => format!("{} voted no, so the order aborts.", name(node)),
        Cause::Recovered(Decision::Commit) => {
            "Checkout is back. Its log says “commit,” so it tells the databases.".to_owned()
        }
        Cause::Recovered(Decision::Abort) => {
            "Checkout is back. Its log has no “commit,” so the order aborts.".to_owned()
        }
        Cause::MissingVote => "A vote didn’t arrive in time, so the order aborts.".to_owned(),
        Cause::AllReadOnly => "No database wrote anything, so there is no phase 2.".to_owned(),
        Cause::SomeReadOnly => {
            "A read-only database has nothing to commit, so it skips phase 2.".to_owned()
        }
        Cause::Phase(phase) => describe_phase(*phase).to_owned(),
    }
}

const fn describe_blocker(blocker: Blocker) -> &'static str {
    match blocker {
        Blocker::NobodyKnows => "After a yes vote, only checkout can decide.",
        Blocker::NoMajority => "A database needs a majority to decide.",
        Blocker::NoSurvivor => "A restarted database can’t decide alone.",
    }
}

const fn describe_phase(phase: Phase) -> &'static str {
    match phase {
        Phase::Asking => "Phase 1: checkout asks each database to prepare.",
        Phase::Voting => "Phase 1: each database locks its row, and votes.",
        Phase::PreCommitting => "Before any commit, each database learns that all voted yes.",
        Phase::Logging => "Every vote is yes, so checkout writes “commit” to its log.",
        Phase::Announcing => "Phase 2: checkout has logged “commit,” and announces it.",
        Phase::Done => "Every vote was yes, so every database commits.",
    }
}
