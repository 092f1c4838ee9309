//! The scene's text. The examples have everyday names, and the reader's own SQL has plain ones.

use hb_diagram::scene::{Canvas, Tone};
use hb_sim::capitalize;

use super::moment::{Client, Moment};
use crate::isolation::database::{Anomaly, DependencyKind, Failure, Response, RowName, Status};
use crate::isolation::narration::{self, format_rows, format_value, join};
use crate::isolation::params::Example;
use crate::isolation::sql::{Row, Session, TxnId, Value, Variables};

/// Returns the name of a row.
pub(super) fn row_name(example: Option<Example>, row: &RowName) -> String {
    let noun = match example {
        None => "Row",
        Some(Example::Recheck) => "Item",
        Some(Example::Phantom) => "Booking",
        Some(_) => "Account",
    };
    format!("{noun} {row}")
}

/// Formats a row by its last column, which is the one that the examples change.
pub(super) fn contents(example: Option<Example>, row: &Row) -> String {
    let value = row.last().map(format_value).unwrap_or_default();
    match example {
        None => value,
        Some(Example::Recheck) => format!("{value} left"),
        Some(Example::Phantom) => format!("Room {value}"),
        Some(_) => match value.strip_prefix('−') {
            Some(debt) => format!("−€{debt}"),
            None => format!("€{value}"),
        },
    }
}

/// Formats the sum of some rows.
pub(super) fn total(example: Option<Example>, rows: &[Row]) -> String {
    contents(example, &vec![Value::Number(Variables::of(rows).sum)])
}

/// Returns a transaction's name, with what it's trying to do.
pub(super) fn task(example: Option<Example>, txn: TxnId) -> String {
    let Some(example) = example else { return txn.to_string() };
    let task = match (example, txn.session) {
        (Example::WriteSkew, _) => "withdraw €150",
        (Example::DirtyRead, Session::T1) => "deposit €900",
        (Example::DirtyRead, _) => "get the balance",
        (Example::ReadSkew, Session::T1) => "add up both",
        (Example::ReadSkew, _) => "transfer €40",
        (Example::LostUpdate, Session::T1) => "deposit €10",
        (Example::LostUpdate, _) | (Example::ReadOnly, Session::T2) => "deposit €20",
        (Example::Recheck, _) => "buy one",
        (Example::Phantom, _) => "book room 7",
        (Example::Deadlock, Session::T1) => "transfer €10",
        (Example::Deadlock, _) => "transfer €20",
        (Example::ReadOnly, Session::T1) => "charge a fee",
        (Example::ReadOnly, Session::T3) => "report",
    };
    format!("{txn}: {task}")
}

/// Returns ways to say what a client has read, longest first.
pub(super) fn reading(example: Option<Example>, rows: &[Row]) -> Vec<String> {
    match (example, rows) {
        (Some(Example::Phantom), []) => vec!["Saw no booking".to_owned()],
        (Some(Example::Phantom), _) => vec!["Saw a booking".to_owned()],
        (None, _) => {
            let noun = if rows.len() == 1 { "row" } else { "rows" };
            vec![format!("Read {}", format_rows(rows)), format!("Read {} {noun}", rows.len())]
        }
        (Some(_), [row]) => vec![format!("Read {}", contents(example, row))],
        (Some(_), _) => {
            let terms = join(rows.iter().map(|row| contents(example, row)), " + ");
            let sum = total(example, rows);
            vec![
                format!("Read {terms} = {sum}"),
                format!("Read a total of {sum}"),
                format!("Read {sum}"),
            ]
        }
    }
}

/// Returns labels for a write of these contents, or for a delete, longest first.
pub(super) fn write(canvas: Canvas, example: Option<Example>, row: Option<&Row>) -> Vec<String> {
    let Some(row) = row else { return vec!["Delete".to_owned()] };
    let value = contents(example, row);
    let label = match (example, canvas) {
        // These have more arrows, which a long label would cover.
        (
            None | Some(Example::Deadlock | Example::ReadSkew | Example::ReadOnly),
            Canvas::Narrow,
        ) => {
            return vec![value];
        }
        (None, _) => format!("Write {value}"),
        (Some(Example::Phantom), _) => "Insert".to_owned(),
        (Some(_), _) => format!("Set to {value}"),
    };
    vec![label, value]
}

/// Returns a client's status and its color.
pub(super) fn status(moment: &Moment<'_>, client: &Client<'_>) -> (String, Tone) {
    // Committing isn't green, because an anomaly is made of transactions that committed.
    let own_tone = super::tone_of(client.txn);
    if let Some(holder) = moment.first_blocker(client.txn) {
        return (format!("Waits for {holder}"), Tone::Ink);
    }
    let (text, tone) = match moment.database.status(client.txn) {
        Status::Aborted(_) => ("✗ Aborted", Tone::Red),
        _ if client.has_declined() => ("Declined", Tone::Ink),
        Status::RolledBack => ("Rolled back", Tone::Gray),
        Status::Committed(_) => ("Committed", own_tone),
        Status::Active if client.steps.is_empty() => ("Not started", Tone::Gray),
        Status::Active => ("In progress", own_tone),
    };
    (text.to_owned(), tone)
}

/// Explains the most important thing that has happened so far.
pub(super) fn callout(moment: &Moment<'_>) -> String {
    if let Some(anomaly) = &moment.anomaly {
        return format!("{}: {}.", capitalize(anomaly.name), cause(anomaly));
    }
    let mut clients = moment.clients.iter();
    clients
        .find_map(|client| setback(moment, client))
        .or_else(|| progress(moment))
        .unwrap_or_else(|| moment.world.schedule().title.clone())
}

fn cause(anomaly: &Anomaly) -> String {
    use DependencyKind::{Phantom, ReadWrite, WriteRead, WriteWrite};

    let mut edges = anomaly.edges.clone();
    edges.sort_by_key(|edge| edge.kind);
    match &edges[..] {
        [read] => format!("{} saw a write that {} never committed", read.to, read.from),
        [first, second] => match (first.kind, second.kind) {
            (WriteWrite, ReadWrite) => {
                format!("{} never saw {}’s write", first.to, first.from)
            }
            (WriteRead, ReadWrite | Phantom) => {
                format!("{} read before and after {}’s write", first.to, first.from)
            }
            (ReadWrite | Phantom, _) => "both checked before either wrote".to_owned(),
            _ => "each one depends on the other’s write".to_owned(),
        },
        _ => "no serial order gives this".to_owned(),
    }
}

/// Explains why a client can't go on, if it can't.
fn setback(moment: &Moment<'_>, client: &Client<'_>) -> Option<String> {
    let txn = client.txn;
    if let Some(holder) = moment.first_blocker(txn) {
        return Some(format!("{txn} has to wait until {holder} releases its lock."));
    }
    if let Status::Aborted(failure) = moment.database.status(txn) {
        return Some(abort(txn, failure));
    }
    if client.steps.iter().any(|step| step.resumed && step.response == Response::Changed(0)) {
        return Some(format!("{txn} waited, checked the row again, and changed nothing."));
    }
    if !client.has_declined() {
        return None;
    }

    let example = moment.world.example();
    let left = total(example, client.read.as_deref().unwrap_or_default());
    Some(match example {
        Some(Example::WriteSkew) if client.has_waited() => {
            format!("Locks made {txn} wait its turn. It saw only {left} left.")
        }
        Some(Example::WriteSkew) => format!("{txn} saw only {left} left, so it withdrew nothing."),
        _ => format!("{txn}’s check was false, so it skipped its write."),
    })
}

fn abort(txn: TxnId, failure: &Failure) -> String {
    match failure {
        Failure::ConcurrentUpdate(winner, _) => {
            format!("{winner} changed the row first, so {txn} is aborted.")
        }
        Failure::DangerousStructure([first, _, last]) if first == last => {
            format!("Each missed the other’s write, so {txn} is aborted.")
        }
        Failure::DangerousStructure(_) => {
            format!("{txn} is aborted to rule out an anomaly.")
        }
        Failure::Deadlock(_) => {
            format!("Deadlock: each needed another’s lock. {txn} aborts.")
        }
        _ => format!("{txn} was aborted because {failure}."),
    }
}

/// Comments on the latest statement, if there is something to say.
fn progress(moment: &Moment<'_>) -> Option<String> {
    let example = moment.world.example();
    let step = moment.world.steps().last()?;
    let txn = step.txn;

    if moment.has_ended() {
        return Some("Same result as one transaction at a time.".to_owned());
    }

    match &step.response {
        Response::Rows(rows) if example == Some(Example::WriteSkew) => {
            Some(format!("Before it withdraws, {txn} checks the total: {}.", total(example, rows)))
        }
        Response::Changed(1..) if moment.database.is_active(txn) => {
            Some(format!("{txn}’s write isn’t permanent until it commits."))
        }
        Response::Committed => Some(format!("{txn} has committed, and holds no locks.")),
        _ => None,
    }
}

/// Returns the scene's text equivalent.
pub(super) fn description(moment: &Moment<'_>) -> String {
    let database = moment.database;
    let rows = narration::format_tables(database.tables(), &database.rows());
    let mut sentences = vec![format!("The database has committed {rows}.")];

    for client in &moment.clients {
        let txn = client.txn;
        if let Some(read) = &client.read {
            sentences.push(format!("{txn} has read {}.", format_rows(read)));
        }
        let state = match database.status(txn) {
            Status::Active if client.steps.is_empty() => "hasn’t started",
            Status::Active => "is in progress",
            Status::Committed(_) => "has committed",
            Status::RolledBack => "has rolled back",
            Status::Aborted(_) => "was aborted",
        };
        sentences.push(format!("{txn} {state}."));
    }

    sentences.push(callout(moment));
    sentences.join(" ")
}
