//! Each row's versions, its locks, and the version that each transaction sees.

use leptos::prelude::*;

use super::Current;
use crate::isolation::database::{Database, Version};
use crate::isolation::narration::{format_tables, format_value, join};
use crate::isolation::sql::LockMode;
use hb_components::draw::shape::html;

/// Lists every row that has existed, table by table.
#[component]
pub(super) fn Versions(current: Current) -> impl IntoView {
    let rows = move || {
        let current = current.get();
        let database = current.world.database();
        first_versions(database).iter().map(|first| row(database, &first.name)).collect::<Vec<_>>()
    };
    view! {
        <div class="isolation-rows" role="group" aria-label="Row versions">
            {rows}
        </div>
    }
}

/// Returns the oldest version with each row name, sorted by table.
fn first_versions(database: &Database) -> Vec<&Version> {
    let mut firsts: Vec<&Version> = Vec::new();
    for version in database.versions() {
        if firsts.iter().all(|first| first.name != version.name) {
            firsts.push(version);
        }
    }

    firsts.sort_by_key(|version| version.table);
    firsts
}

/// Contrasts the committed rows with what each running transaction sees.
pub(super) fn summary(database: &Database) -> String {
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
    text
}

/// Renders a row's name, its locks, and its versions.
fn row(database: &Database, name: &str) -> AnyView {
    let versions = database.versions().iter().filter(|version| *version.name == *name);

    let locks: Vec<_> =
        versions.clone().flat_map(|version| database.lock_holders(version)).collect();
    let exclusive =
        locks.iter().find(|(_, mode)| *mode > LockMode::Share).map(|(holder, _)| holder);
    let latest = versions.clone().find(|version| database.is_current(version));
    let mut shared = latest
        .map(|version| database.shared_lock_holders(version.table, &version.row))
        .unwrap_or_default();
    shared.extend(locks.iter().map(|(holder, _)| holder));
    let lock = match exclusive {
        Some(holder) => format!("locked by {holder}"),
        None if shared.is_empty() => "unlocked".to_owned(),
        None => format!("shared: {}", join(shared, ", ")),
    };

    let chips: Vec<_> = versions.map(|version| chip(database, version)).collect();
    html! {
        <div class="isolation-row">
            <p><strong>{format!("Row {name} ")}</strong><small>{lock}</small></p>
            <ol>{chips}</ol>
        </div>
    }
    .into_any()
}

/// Renders a version: its values, its writer, and who sees it.
fn chip(database: &Database, version: &Version) -> AnyView {
    let state = match (version.created_by, version.deleted_by) {
        (Some(creator), _) if database.is_undone(creator) => "rolled back",
        (Some(creator), _) if database.is_active(creator) => "uncommitted",
        (_, Some(deleter)) if database.is_committed(deleter) => {
            if version.next.is_some() {
                "replaced"
            } else {
                "deleted"
            }
        }
        _ => "current",
    };

    let readers: Vec<_> =
        database.transactions().filter(|txn| database.is_visible_to(*txn, version)).collect();
    let note = if readers.is_empty() {
        state.to_owned()
    } else {
        format!("seen by {}", join(readers, ", "))
    };

    let values = format_values(database, version);
    let origin = version.created_by.map_or(" initial ".to_owned(), |txn| format!(" from {txn} "));
    let session = version.created_by.map(|txn| txn.session.to_string());
    html! {
        <li data-state=state title=state data-txn=session>
            <strong>{values}</strong>
            <span>{origin}</span>
            <small>{note}</small>
        </li>
    }
    .into_any()
}

/// Formats a version's values. The key is left to the row's name, unless it has changed or is all
/// there is.
fn format_values(database: &Database, version: &Version) -> String {
    let key = database.tables()[version.table].key();
    let is_named = |column: usize| {
        key.contains(&column)
            && key.len() < version.row.len()
            && version.name.contains(&version.row[column].to_string())
    };

    let columns = (0..version.row.len()).filter(|&column| !is_named(column));
    join(columns.map(|column| format_value(&version.row[column])), ", ")
}
