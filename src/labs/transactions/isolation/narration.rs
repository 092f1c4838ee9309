//! Narration of statements, anomalies, and outcomes.

use super::database::{Anomaly, Database, Dependency, DependencyKind, Response, Status};
use super::sql::{Row, Schedule, Table, Value};
use super::world::{Event, Isolation, Step};
use hb_sim::{capitalize, join_names};

/// Narrates a turn, with a sentence for each statement that ran.
pub(super) fn describe_event(schedule: &Schedule, event: &Event) -> String {
    if event.steps.is_empty() {
        return format!("{} sends nothing, because it is blocked or has ended.", event.session);
    }

    let describe = |step: &Step| {
        let txn = step.txn;
        let sql = &schedule.lines[step.statement].text;
        let result = describe_response(&step.response);
        match step.response {
            Response::Committed
            | Response::RolledBack
            | Response::Skipped
            | Response::NoTransaction => {
                format!("{txn} {result}.")
            }
            _ if step.resumed => format!("{txn} resumes and {result}."),
            _ => format!("{txn} runs “{sql}” and {result}."),
        }
    };
    event.steps.iter().map(describe).collect::<Vec<_>>().join(" ")
}

/// Reports the most important fact so far: an anomaly, an abort, the result, or the last statement.
pub(super) fn outcome(world: &Isolation) -> String {
    let database = world.database();
    let contents = describe_contents(database);
    if let Some(anomaly) = database.anomaly() {
        return format!("{}. {contents}", capitalize(&describe_anomaly(&anomaly)));
    }

    let has_ended = database.transactions().all(|txn| !database.is_active(txn));
    let verdict = if has_ended { "No anomaly: " } else { "" };
    for txn in database.transactions() {
        if let Status::Aborted(failure) = database.status(txn) {
            let retry = if failure.is_transient() { ", so it must retry" } else { "" };
            return format!("{verdict}{txn} was aborted because {failure}{retry}. {contents}");
        }
    }

    if !has_ended {
        let Some(Step { txn, response, .. }) = world.steps().last() else { return advice(world) };
        return format!("{txn} {}. {}", describe_response(response), advice(world));
    }

    match &database.serial_order()[..] {
        [] => format!("Nothing committed. {contents}"),
        [only] => format!("{verdict}only {only} committed. {contents}"),
        _ if ran_serially(world) => format!(
            "{verdict}the transactions never overlapped. Start over and alternate between them."
        ),
        order => format!(
            "{verdict}the result is the same as running {}. {contents}",
            join(order, ", then ")
        ),
    }
}

/// Returns a sentence that lists the committed rows.
fn describe_contents(database: &Database) -> String {
    match &database.rows()[..] {
        [only] => format!("The table has {}.", format_rows(only)),
        all => format!("The tables have {}.", format_tables(database.tables(), all)),
    }
}

/// Returns whether each session has one transaction, and each of those ran without interruption.
fn ran_serially(world: &Isolation) -> bool {
    let transaction_count = world.database().transactions().count();
    let run_count = world.steps().chunk_by(|step, next| step.txn == next.txn).count();

    run_count == transaction_count
        && world.steps().iter().all(|step| !step.resumed)
        && world.schedule().sessions().len() == transaction_count
}

/// Suggests what to run next in an unfinished schedule.
fn advice(world: &Isolation) -> String {
    let mut ready = world.schedule().sessions();
    ready.retain(|session| world.next_statement(*session).is_some());

    let (started, unstarted): (Vec<&_>, Vec<_>) =
        ready.iter().partition(|session| world.turns().contains(session));
    match (&started[..], &unstarted[..]) {
        ([], []) => "The schedule ends with a transaction still open.".to_owned(),
        ([open], [next, ..]) => {
            format!("Run {next}’s first statement now, so that it overlaps with {open}.")
        }
        _ => format!("Run the next statement of {}.", join(&ready, " or ")),
    }
}

/// Names an anomaly and lists its dependencies, without a capital or a final period.
pub(super) fn describe_anomaly(Anomaly { name, edges }: &Anomaly) -> String {
    let clauses: Vec<_> = edges.iter().map(describe_dependency).collect();
    match &clauses[..] {
        [read] => format!("{name}: {read}, which was rolled back. PostgreSQL never allows this"),
        [first, second] => format!("{name}: {first}, and {second}"),
        _ => format!("{name}: {}", join_names(&clauses)),
    }
}

/// Describes a dependency as a clause.
pub(super) fn describe_dependency(Dependency { from, to, kind, row }: &Dependency) -> String {
    match kind {
        DependencyKind::WriteWrite => format!("{to} overwrote {from}’s row {row}"),
        DependencyKind::WriteRead => format!("{to} saw {from}’s write to row {row}"),
        DependencyKind::ReadWrite => format!("{from} missed {to}’s write to row {row}"),
        DependencyKind::Phantom => format!("{from} missed {to}’s new row {row}"),
    }
}

/// Describes a response as a verb phrase, whose subject is the transaction.
fn describe_response(response: &Response) -> String {
    match response {
        Response::Rows(rows) => format!("reads {}", format_rows(rows)),
        Response::Changed(1) => "changes 1 row".to_owned(),
        Response::Changed(count) => format!("changes {count} rows"),
        Response::Waiting(holders) => {
            format!("waits for a lock held by {}", join(holders, " and "))
        }
        Response::Committed => "commits".to_owned(),
        Response::RolledBack => "rolls back".to_owned(),
        Response::Failed(failure) => {
            format!("fails with SQLSTATE {} because {failure}", failure.sqlstate())
        }
        Response::Ignored => {
            "gets error 25P02, because its transaction has already failed".to_owned()
        }
        Response::NoTransaction => {
            "has no transaction to end: a statement outside BEGIN commits by itself".to_owned()
        }
        Response::Skipped => "skips its write, because the IF is false".to_owned(),
    }
}

/// Formats a value, with a true minus sign if it's a number.
pub(super) fn format_value(value: &Value) -> String {
    value.number().map_or_else(|| value.to_string(), |number| number.to_string().replace('-', "−"))
}

/// Formats rows as SQL tuples, such as `(1, 100), (2, −50)`.
pub(super) fn format_rows(rows: &[Row]) -> String {
    if rows.is_empty() {
        return "no rows".to_owned();
    }

    let tuple = |row: &Row| format!("({})", join(row.iter().map(format_value), ", "));
    join(rows.iter().map(tuple), ", ")
}

/// Formats each table's rows, with its name if there are several.
pub(super) fn format_tables(tables: &[Table], rows: &[Vec<Row>]) -> String {
    match rows {
        [] => format_rows(&[]),
        [only] => format_rows(only),
        _ => {
            let tables = tables.iter().zip(rows);
            join(
                tables.map(|(table, rows)| format!("{} in {}", format_rows(rows), table.name)),
                "; ",
            )
        }
    }
}

/// Formats items with a separator between them.
pub(super) fn join(items: impl IntoIterator<Item: ToString>, separator: &str) -> String {
    let items: Vec<_> = items.into_iter().map(|item| item.to_string()).collect();
    items.join(separator)
}
