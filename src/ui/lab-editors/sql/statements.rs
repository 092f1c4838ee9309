//! The sessions side by side. The reader interleaves them by selecting their next statements.

use leptos::prelude::*;

use super::editor::Editor;
use super::versions::Versions;
use super::{Current, interleave, run_next, status_label};
use crate::isolation::Isolation;
use crate::isolation::database::{Failure, Response};
use crate::isolation::narration::{format_rows, join};
use crate::isolation::sql::Session;
use crate::isolation::world::Step;
use hb_components::dom::storage;
use hb_components::draw::shape::html;
use hb_components::hydrate::control_group::ControlGroup;
use hb_components::layout::figure::FullLabOnly;
use hb_components::player::figure_config::Figure;
use hb_components::player::playback::Playback;

/// The client's variables, each with what it holds.
const VARIABLES: [(&str, &str); 2] =
    [(":sum", "total of the last column"), (":count", "number of rows")];

/// Shows each session's statements and their results, or else the editor.
#[component]
pub(super) fn Statements(playback: Playback, current: Current) -> impl IntoView {
    let is_editing = RwSignal::new(false);
    let is_workbench = use_context::<Figure>().is_none();
    let edits = if is_workbench { storage::draft("sql") } else { RwSignal::default() };
    // Reopen the editor if there is a saved draft.
    Effect::new(move |_| is_editing.set(!edits.read_untracked().is_empty()));

    let edit_button = NodeRef::<leptos::html::Button>::new();
    let on_close = Callback::new(move |()| {
        is_editing.set(false);
        edits.set(String::new());
        if let Some(button) = edit_button.get_untracked() {
            let _ = button.focus();
        }
    });
    let toggle_editor = move |_| is_editing.update(|open| *open = !*open);
    let start_over = move |_| interleave(playback, &[]);

    let sessions = Memo::new(move |_| current.get().world.schedule().sessions());
    let column = move |session| view! { <Column playback current session /> };
    let notes = move || glossary(&current.get().world);

    view! {
        <div class="panel isolation">
            <div class="isolation-head">
                <p>{move || current.get().world.schedule().title.clone()}</p>
                <ControlGroup class="isolation-buttons" label="Schedule">
                    <button
                        type="button"
                        data-command="start-over"
                        hidden=move || is_editing.get()
                        on:click=start_over
                    >
                        "Start over"
                    </button>
                    <FullLabOnly>
                        <button
                            type="button"
                            data-command="edit-sql"
                            node_ref=edit_button
                            aria-expanded=move || is_editing.get().to_string()
                            on:click=toggle_editor
                        >
                            "Edit SQL"
                        </button>
                    </FullLabOnly>
                </ControlGroup>
            </div>
            {move || is_editing.get().then(|| view! { <Editor playback edits on_close /> })}
            <div hidden=move || is_editing.get()>
                <div class="isolation-columns">
                    {move || sessions.get().into_iter().map(column).collect_view()}
                </div>
                <FullLabOnly>{notes}<Versions current /></FullLabOnly>
            </div>
        </div>
    }
}

/// Explains each variable that the schedule uses.
fn glossary(world: &Isolation) -> Vec<AnyView> {
    let mut notes = Vec::new();
    for (name, meaning) in VARIABLES {
        if world.schedule().lines.iter().any(|line| line.text.contains(name)) {
            let note = format!("{name} is the {meaning} from the last SELECT.");
            notes.push(html! { <p class="isolation-note">{note}</p> }.into_any());
        }
    }
    notes
}

/// One session. Its only button moves to cover the next statement, so it keeps the focus.
#[component]
fn Column(playback: Playback, current: Current, session: Session) -> impl IntoView {
    let status = move || {
        let world = &current.get().world;
        status_label(world.database(), world.current_transaction(session))
    };
    let next = Memo::new(move |_| {
        let world = &current.get().world;
        let (row, line) = grid_rows(world, session)
            .find(|(_, line)| Some(*line) == world.next_statement(session))?;
        Some((row, world.schedule().lines[line].text.clone()))
    });

    let cards = move || {
        let world = &current.get().world;
        grid_rows(world, session).map(|(row, line)| card(world, row, line)).collect::<Vec<_>>()
    };
    let label = move || match next.get() {
        Some((_, sql)) => format!("Run {session}: {sql}"),
        None => format!("Run {session}: unavailable, {}", status()),
    };

    view! {
        <div
            class="isolation-column"
            role="group"
            aria-label=session.to_string()
            data-txn=session.to_string()
        >
            <p class="isolation-name" data-status=status>
                <strong>{session.to_string()}</strong>
                " "
                {status}
            </p>
            {cards}
            <button
                type="button"
                class="isolation-run needs-wasm"
                style=move || format!("grid-row:{}", next.get().map_or(1, |(row, _)| row))
                aria-label=label
                aria-disabled=move || next.get().is_none().then_some("true")
                on:click=move |_| run_next(playback, current, session)
            >
                <span>"Run"</span>
            </button>
        </div>
    }
}

/// Pairs each of a session's lines with its CSS grid row. The heading is in row 1.
fn grid_rows(world: &Isolation, session: Session) -> impl Iterator<Item = (usize, usize)> {
    (2..).zip(world.schedule().lines_of(session))
}

/// Renders the schedule's line at `index` in a grid row, with its result if it has been sent.
fn card(world: &Isolation, row: usize, index: usize) -> AnyView {
    let line = &world.schedule().lines[index];
    let sent = (1_usize..).zip(world.steps()).find(|(_, step)| step.statement == index);

    // After a failure, the transaction's `IF` isn't the reason that matters.
    let is_failure =
        |step: &Step| step.txn == line.txn && matches!(step.response, Response::Failed(_));
    let is_skipped = sent.is_some_and(|(_, step)| matches!(step.response, Response::Skipped));
    let (state, result) = match sent {
        Some((order, _)) if is_skipped && world.steps().iter().take(order).any(is_failure) => {
            ("done", "skipped: already failed".to_owned())
        }
        Some((_, step)) => result(step),
        None => ("pending", String::new()),
    };

    // A session's later transactions start with their names.
    let is_first = world.schedule().lines[..index].iter().all(|other| other.txn != line.txn);
    let name = (is_first && line.txn.index > 0).then(|| format!("-- {}", line.txn));
    let preamble = name.into_iter().chain(line.preamble.iter().map(|text| format!("{text};")));
    let preamble: Vec<_> =
        preamble.map(|text| html! { <small>{text}</small> }.into_any()).collect();

    // No-break spaces keep the most common condition on one line.
    let sql = line.text.replace("WHERE id = ", "WHERE\u{a0}id\u{a0}=\u{a0}");
    let order = sent.map(|(order, _)| html! { <b>{format!("{order} ")}</b> });
    html! {
        <div class="isolation-statement" data-state=state style={format!("grid-row:{row}")}>
            <code translate="no">{preamble}<span>{sql}</span></code>
            <p>{order}<span>{result}</span></p>
        </div>
    }
    .into_any()
}

/// Returns a statement's CSS state and a short form of its result.
fn result(step: &Step) -> (&'static str, String) {
    let (state, text) = match &step.response {
        Response::Waiting(holders) => {
            return ("waiting", format!("waiting for {}", join(holders, ", ")));
        }
        Response::Rows(rows) => ("done", format_rows(rows)),
        Response::Changed(1) => ("done", "1 row".to_owned()),
        Response::Changed(count) => ("done", format!("{count} rows")),
        Response::Committed => ("done", "committed".to_owned()),
        Response::RolledBack => ("done", "rolled back".to_owned()),
        Response::Ignored => ("done", "ignored: already failed".to_owned()),
        Response::NoTransaction => ("done", "no transaction to end".to_owned()),
        Response::Skipped => ("done", "skipped: IF is false".to_owned()),
        Response::Failed(Failure::Deadlock(_)) => ("failed", "deadlock detected".to_owned()),
        Response::Failed(failure) => ("failed", format!("error {}", failure.sqlstate())),
    };

    let prefix = if step.resumed { "waited; " } else { "" };
    (state, format!("{prefix}{text}"))
}
