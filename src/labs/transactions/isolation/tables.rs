//! The tables of row versions and locks.

use hb_lab_views::{Frame, Table};

use super::narration::format_tables;
use super::{Isolation, versions};

/// Lists every version of every row, and then the locks if there are any.
pub(super) fn versions(frame: &Frame<'_, Isolation>) -> Vec<Table> {
    let rows = versions::rows(&frame.world());
    let lines = rows.iter().flat_map(|row| {
        row.versions.iter().map(|version| {
            let origin = version.writer.map(|txn| format!(" from {txn}")).unwrap_or_default();
            [
                row.name.clone(),
                format!("{}{origin}", version.values),
                version.status.label().to_owned(),
                version.readers.clone().unwrap_or_else(|| "nobody".to_owned()),
            ]
        })
    });
    let columns = ["Row", "Value", "Status", "Seen by"];
    let mut tables = vec![Table::new("Each row’s versions, oldest first", columns, lines)];

    let locks = Vec::from_iter(rows.into_iter().filter_map(|row| Some([row.name, row.lock?])));
    if !locks.is_empty() {
        tables.push(Table::new("Locks", ["Row", "Lock"], locks));
    }
    tables
}

/// Contrasts the committed rows with what each running transaction sees.
pub(super) fn summary(frame: &Frame<'_, Isolation>) -> Option<String> {
    let world = frame.world();
    let database = world.database();
    if database.versions().is_empty() {
        return None;
    }

    let mut text = format!(
        "The latest committed data is {}.",
        format_tables(database.tables(), &database.rows())
    );
    for txn in database.transactions() {
        let rows = database.rows_where(|version| database.is_visible_to(txn, version));
        if !rows.concat().is_empty() {
            text += &format!(" {txn} sees {}.", format_tables(database.tables(), &rows));
        }
    }
    Some(text)
}
