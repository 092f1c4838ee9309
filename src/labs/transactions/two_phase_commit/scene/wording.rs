//! The scene's words and colors: statuses, the callout, and the text equivalent.

use hb_diagram::scene::{Canvas, Tone};
use hb_sim::capitalize;
use hb_sim::protocol::{NodeId, Status};

use super::moment::{Database, Fate, Moment, Stage};
use super::{ABORT, COMMIT, COORDINATION, LOCKED};
use crate::two_phase_commit::node::TxnState;
use crate::two_phase_commit::params::FIRST_DATABASE;
use crate::two_phase_commit::report::{self, GlobalOutcome};
use crate::two_phase_commit::{COORDINATOR, Decision, Message};

/// What committing and rolling back mean in each database, in the order of their IDs.
const EFFECTS: [(&str, &str); 5] = [
    ("item sold", "item still in stock"),
    ("card charged", "card not charged"),
    ("package shipped", "nothing shipped"),
    ("points added", "no points added"),
    ("invoice issued", "no invoice"),
];

/// Returns a node's name, capitalized.
pub fn name(moment: &Moment, node: NodeId) -> String {
    capitalize(&moment.params().name(node))
}

/// Returns the color of an outcome.
pub const fn outcome_tone(outcome: Decision) -> Tone {
    match outcome {
        Decision::Commit => COMMIT,
        Decision::Abort => ABORT,
    }
}

/// Returns the label and the color of a message, or `None` if the scene doesn't draw its kind.
pub fn message(message: Message, canvas: Canvas) -> Option<(&'static str, Tone)> {
    Some(match message {
        Message::Prepare => ("prepare", COORDINATION),
        Message::PreCommit => ("pre-commit", COORDINATION),
        Message::Vote(TxnState::Aborted) => (canvas.pick("no", "vote: no"), ABORT),
        Message::Vote(TxnState::ReadOnly) => ("read-only", Tone::Gray),
        Message::Vote(_) => (canvas.pick("yes", "vote: yes"), LOCKED),
        Message::Decide(outcome) => (outcome.label(), outcome_tone(outcome)),
        Message::Ack(_) | Message::Inquiry | Message::StateRequest | Message::StateResponse(_) => {
            return None;
        }
    })
}

/// Returns what has happened to the coordinator, if anything.
pub fn coordinator_status(moment: &Moment) -> Option<(&'static str, Tone)> {
    match moment.world.status(COORDINATOR) {
        Status::Crashed => Some(("crashed", Tone::Red)),
        Status::Paused => Some(("paused", Tone::Gray)),
        Status::Up => moment.coordinator.was_down.then_some(("restarted", COORDINATION)),
    }
}

/// Returns the line in the coordinator's log.
pub fn log_record(moment: &Moment) -> (String, Tone) {
    match moment.logged_decision() {
        Some(outcome) if moment.is_coordinator_down() && !moment.is_announced() => {
            (format!("{}, not sent", outcome.label()), outcome_tone(outcome))
        }
        Some(outcome) => (outcome.label().to_owned(), outcome_tone(outcome)),
        None if moment.coordinator.pending_write.is_some() => ("writing…".to_owned(), Tone::Gray),
        None => ("empty".to_owned(), Tone::Gray),
    }
}

/// Returns a database's status, a shorter form of it for a narrow column, and its color.
pub fn status(moment: &Moment, database: &Database) -> ([&'static str; 2], Tone) {
    if database.status == Status::Crashed {
        return (["crashed", "crashed"], Tone::Red);
    }

    let dissents = moment.dissents(database);
    match database.stage {
        Stage::Working => (["not voted", "no vote"], Tone::Gray),
        Stage::Preparing => (["preparing", "locked"], LOCKED),
        Stage::InDoubt => (["in doubt", "in doubt"], LOCKED),
        Stage::PreCommitted => (["pre-committed", "in doubt"], LOCKED),
        Stage::TakingOver => (["taking over", "leading"], COORDINATION),
        Stage::Blocked => (["✗ blocked", "blocked"], Tone::Red),
        Stage::Finishing(Decision::Commit) => (["committing", "saving"], COMMIT),
        Stage::Finishing(Decision::Abort) => (["rolling back", "undoing"], ABORT),
        Stage::Finished(Decision::Commit) if dissents => (["✗ committed", "committed"], Tone::Red),
        Stage::Finished(Decision::Abort) if dissents => (["✗ rolled back", "aborted"], Tone::Red),
        Stage::Finished(Decision::Commit) => (["✓ committed", "committed"], COMMIT),
        Stage::Finished(Decision::Abort) => (["rolled back", "aborted"], ABORT),
        Stage::ReadOnly => (["read-only", "read-only"], Tone::Gray),
    }
}

/// Returns what a database's stage means for the store.
pub fn effect(database: &Database) -> Option<&'static str> {
    let (kept, undone) = EFFECTS.get(usize::from(database.id.checked_sub(FIRST_DATABASE)?))?;
    match database.stage {
        Stage::Finished(Decision::Commit) => Some(kept),
        Stage::Finished(Decision::Abort) => Some(undone),
        _ => database.is_locked.then_some("row locked"),
    }
}

/// Returns the sentence that explains this moment.
pub fn callout(moment: &Moment) -> String {
    if report::outcome(&moment.world) == GlobalOutcome::Split {
        return why_split(moment);
    }
    if let Some(reason) = why_waiting(moment) {
        return reason.to_owned();
    }
    why_decided(moment).unwrap_or_else(|| phase(moment).to_owned())
}

/// Explains why some nodes committed and others rolled back.
fn why_split(moment: &Moment) -> String {
    let dissenters = moment.databases.iter().filter(|database| moment.dissents(database));
    let guessers: Vec<(NodeId, Decision)> =
        dissenters.filter_map(|database| Some((database.id, database.past.guess?))).collect();

    let (who, guess) = match guessers[..] {
        [] if moment.databases.iter().any(|database| database.past.took_over) => {
            return "Each side assumed that the other had crashed, and decided alone.".to_owned();
        }
        [] => return "The order committed in one place, and rolled back in another.".to_owned(),
        [(node, guess)] => (name(moment, node), guess),
        [(_, guess), ..] => (format!("{} databases", guessers.len()), guess),
    };
    format!("{who} stopped waiting and guessed “{}.” The guess was wrong.", guess.label())
}

/// Explains why rows are still locked, unless the protocol is just taking its course.
fn why_waiting(moment: &Moment) -> Option<&'static str> {
    let is_stranded = |database: &Database| {
        let exchange = database.past.exchange;
        let expects_message = exchange.is_some_and(|exchange| {
            !exchange.is_vote() && matches!(exchange.fate, Fate::InFlight(_))
        });
        let is_waiting =
            matches!(database.stage, Stage::InDoubt | Stage::PreCommitted | Stage::Blocked);
        let is_abandoned = moment.is_coordinator_down() || moment.is_cut(COORDINATOR, database.id);
        is_waiting && is_abandoned && !expects_message
    };
    let is_locked_while_down =
        |database: &Database| database.is_locked && database.status == Status::Crashed;
    let is_three_phase = moment.params().is_three_phase();

    if moment.any_at(Stage::TakingOver) && !moment.any_at(Stage::Blocked) {
        Some("Checkout is silent, so a database takes over.")
    } else if moment.databases.iter().any(is_stranded) {
        Some(match (is_three_phase, moment.any_at(Stage::Blocked)) {
            (true, true) => "Without a majority, they can’t decide. The rows stay locked.",
            (false, true) => "They voted yes, but only checkout can decide. The rows stay locked.",
            (_, false) => "They voted yes, and now checkout is silent.",
        })
    } else if moment.databases.iter().any(is_locked_while_down) {
        Some("A yes vote survives a crash. The row stays locked until recovery.")
    } else {
        None
    }
}

/// Explains an outcome that didn't simply come from the votes.
fn why_decided(moment: &Moment) -> Option<String> {
    let pasts = || moment.databases.iter().map(|database| (database.id, &database.past));

    if let Some((node, _)) = pasts().find(|(_, past)| past.took_over) {
        return Some(format!("{} took over from checkout, and decided.", name(moment, node)));
    }
    if let Some((node, _)) = pasts().find_map(|(_, past)| past.informant) {
        return Some(format!("{} knew the outcome, and told the others.", name(moment, node)));
    }
    if let Some((node, _)) = pasts().find(|(_, past)| past.voted_no) {
        return Some(format!("{} voted no, so every database rolls back.", name(moment, node)));
    }
    if let Some(guess) = pasts().find_map(|(_, past)| past.guess) {
        let is_confirmed =
            !moment.is_coordinator_down() && moment.coordinator.state.outcome() == Some(guess);
        let risk = if is_confirmed {
            "This time, checkout agrees."
        } else {
            "Checkout’s log may disagree."
        };
        return Some(format!("“{}” was only a guess. {risk}", capitalize(guess.label())));
    }

    let has_restarted = moment.coordinator.was_down && !moment.is_coordinator_down();
    let decision = moment.coordinator.state.outcome().filter(|_| has_restarted)?;
    let reason = match decision {
        Decision::Commit => "Checkout is back. Its log says “commit,” so the order can finish.",
        Decision::Abort => "Checkout is back. Its log has no “commit,” so the order aborts.",
    };
    Some(reason.to_owned())
}

/// Says where a run without trouble is.
fn phase(moment: &Moment) -> &'static str {
    let has_begun = moment.databases.iter().any(|database| database.stage != Stage::Working);
    let is_finished = moment.databases.iter().all(|database| !database.is_locked);

    match moment.coordinator.state {
        TxnState::Committed if is_finished => "Every vote was yes, so every database commits.",
        TxnState::Committed => "Phase 2: checkout has logged “commit,” and announces it.",
        TxnState::Aborted => "A vote didn’t arrive in time, so the order aborts.",
        TxnState::PreCommitted => "Before any commit, each database learns that all voted yes.",
        _ if moment.coordinator.outcome() == Some(Decision::Commit) => {
            "Every vote is yes, so checkout writes “commit” to its log."
        }
        _ if has_begun => "Phase 1: each database locks its row, and votes.",
        _ => "Phase 1: checkout asks each database to prepare.",
    }
}

/// Returns the scene's text equivalent.
pub fn description(moment: &Moment) -> String {
    let condition = if moment.is_coordinator_down() { "is down" } else { "is up" };
    let log = moment.logged_decision().map_or("no decision", Decision::label);

    let mut sentences =
        vec![format!("Checkout, the coordinator, {condition}, and its log says “{log}.”")];
    for database in &moment.databases {
        let ([status, _], _) = status(moment, database);
        let status = status.trim_start_matches(['✓', '✗', ' ']);
        sentences.push(format!("{}’s status is “{status}.”", name(moment, database.id)));
    }
    sentences.push(callout(moment));
    sentences.join(" ")
}
