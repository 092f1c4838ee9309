//! Visualizations for the `isolation` lab: its scene, the statements, the row versions, and the
//! dependency graph.

mod editor;
mod graph;
mod sessions;
mod statements;
mod versions;

use leptos::prelude::*;

use super::Isolation;
use super::database::{Database, Status};
use super::offers::obstacle;
use super::sql::{Session, TxnId};
use super::world::with_turns;
use graph::Graph;
use hb_components::layout::shell::{ExtraControls, Shell, is_in_lesson};
use hb_components::player::playback::{Playback, Player};
use hb_components::player::snapshot::{WorldSnapshot, current_snapshot};
use hb_components::reactive::shared::Shared;
use hb_components::widgets::visualizations::Visualization;
use hb_sim::Micros;
use statements::Statements;
use versions::Versions;

/// The world at the cursor.
type Current = Memo<Shared<WorldSnapshot<Isolation>>>;

/// Renders the lab with the given run.
#[must_use]
pub fn view(run: &str, caption: AnyView) -> AnyView {
    let player = Player::<Isolation>::open(run);
    let playback = player.playback;
    let current = current_snapshot(player);

    // In the workbench, the scene's buttons go with the other controls.
    if !is_in_lesson() {
        let shows_scene =
            Memo::new(move |_| matches!(playback.visualization.read().as_str(), "" | "scene"));
        let buttons =
            move || shows_scene.get().then(|| view! { <sessions::Buttons playback current /> });
        provide_context(ExtraControls(Callback::new(move |()| buttons.into_any())));
    }

    let visualizations = vec![
        Visualization::new("scene", "Transactions", move || sessions::view(player, current))
            .with_hint("Select a transaction to run it, or to move it first or last.")
            .unmount_when_hidden(),
        Visualization::new("statements", "Statements", move || {
            view! { <Statements playback current /> }.into_any()
        })
        .with_legend(statements_legend)
        .with_companion("dependencies"),
        Visualization::new("dependencies", "Dependencies", move || {
            view! { <Graph current /> }.into_any()
        })
        .with_legend(graph_legend),
        Visualization::new("versions", "Row versions", move || {
            view! { <div class="panel isolation"><Versions current /></div> }.into_any()
        })
        .with_summary(move || versions::summary(current.get().world.database())),
    ];
    view! { <Shell playback caption visualizations /> }.into_any()
}

/// Replaces the run's interleaving and shows the result.
fn interleave(playback: Playback, turns: &[Session]) {
    playback.playing.set(false);
    playback.edit(with_turns(&playback.whole_run_untracked(), turns), false);
    playback.seek(Micros::END);
}

/// Runs a session's next statement at the cursor, if it has one, and discards any later turns.
fn run_next(playback: Playback, current: Current, session: Session) {
    let world = &current.get_untracked().world;
    match obstacle(world, session) {
        Some(reason) => playback.reject(reason),
        None => interleave(playback, &[world.turns(), &[session]].concat()),
    }
}

fn statements_legend() -> AnyView {
    view! {
        <ul>
            <li>
                "Numbers give the order in which statements were sent. A row’s columns are in \
                 parentheses."
            </li>
            <li>
                "IF is a check in the application. :sum and :count refer to the rows from its \
                 last SELECT."
            </li>
            <li>
                "A statement outside BEGIN commits by itself. A session’s second transaction is \
                 named like T1.2."
            </li>
            <li>"Each row’s versions appear oldest first. A dashed version is uncommitted."</li>
        </ul>
    }
    .into_any()
}

fn graph_legend() -> AnyView {
    view! {
        <ul>
            <li>
                "An arrow from T1 to T2 means that T1 missed T2’s write (rw), T2 read T1’s write \
                 (wr), or T2 overwrote it (ww)."
            </li>
            <li>
                "Thick arrows form an anomaly or a deadlock. Dashed arrows involve a transaction \
                 that didn’t commit."
            </li>
        </ul>
    }
    .into_any()
}

/// Returns a transaction's status in a word or two.
fn status_label(database: &Database, txn: TxnId) -> &'static str {
    match database.status(txn) {
        Status::Active if database.blockers(txn).is_some() => "blocked",
        Status::Active => "open",
        Status::Committed(_) => "committed",
        Status::RolledBack => "rolled back",
        Status::Aborted(_) => "aborted",
    }
}
