//! The logical clocks lab's editor: a diagram of events and messages, and practice with their
//! timestamps.

mod compare;
mod curve;
mod diagram;
mod editor;
mod form;
mod geometry;
mod practice;
mod signals;

use hb_components::layout::figure::FullLabOnly;
use hb_components::player::playback::Player;
use hb_labs::logical_clocks::{EDITOR_VIEW, PRACTICE_VIEW};
use leptos::prelude::*;

use self::compare::{PairComparison, describe_selection};
use self::editor::Editor;
use self::form::{AddForm, EditError, SelectionControls};
use self::practice::Practice;
use self::signals::EditorState;
use crate::{Host, Pane};

/// Returns the editor's pane and the practice pane, which share a selection and answers.
pub fn open(host: Host) -> Vec<Pane> {
    let state = EditorState::new(Player::new(host.playback), EDITOR_VIEW);
    let practice = EditorState { pane: PRACTICE_VIEW, ..state };
    let summary = move || Some(describe_selection(state)?.relation);

    vec![
        Pane::new(EDITOR_VIEW, move || view! { <DiagramPanel state /> }.into_any())
            .with_summary(summary),
        Pane::new(PRACTICE_VIEW, move || view! { <PracticePanel state=practice /> }.into_any())
            .with_summary(summary),
    ]
}

/// The answers, with the diagram that they are worked out from.
#[component]
fn PracticePanel(state: EditorState) -> impl IntoView {
    view! {
        <section
            class="panel clock-practice"
            data-filling=move || state.practice_mode.get().to_string()
        >
            <div>
                <Editor state />
                <EditError state />
            </div>
            <div>
                <Practice state />
            </div>
        </section>
    }
}

/// The diagram editor and details of the selected events.
#[component]
fn DiagramPanel(state: EditorState) -> impl IntoView {
    view! {
        <figure class="panel">
            <Editor state />
            <figcaption class="needs-wasm">
                "Select a spot on a line to add an event. Drag from one line to another to "
                "send a message. Drag an event along its line to move it."
            </figcaption>
            <PairComparison state />
            <FullLabOnly>
                <div>
                    <SelectionControls state />
                    <AddForm state />
                </div>
            </FullLabOnly>
        </figure>
    }
}
