//! UI for the `logical-clocks` lab: its scene, the diagram editor, pair comparison, timestamp
//! accuracy, and practice mode.

mod compare;
mod curve;
mod diagram;
mod editor;
mod form;
mod geometry;
mod practice;
mod signals;

use leptos::prelude::*;

use crate::logical_clocks::{LogicalClocks, params, scene};
use compare::{AccuracyTable, PairComparison, describe_selection};
use editor::Editor;
use form::{AddForm, SelectionControls};
use hb_components::diagrams::scene::{Binding, SceneView};
use hb_components::layout::figure::FullLabOnly;
use hb_components::layout::shell::Shell;
use hb_components::player::figure_config::Figure;
use hb_components::player::playback::Player;
use hb_components::widgets::outcome::OutcomeOverride;
use hb_components::widgets::visualizations::{Visualization, is_shown};
use practice::Practice;
use signals::EditorState;

/// The ID of the editor's visualization.
const EDITOR: &str = "events";

/// Renders the lab, starting with `run`.
#[must_use]
pub fn view(run: &str, caption: AnyView) -> AnyView {
    let state = EditorState::new(Player::<LogicalClocks>::open(run));

    // While the editor is shown, the outcome describes the events that are selected in it.
    let shows_editor = is_shown(state.playback(), EDITOR);
    provide_context(OutcomeOverride(Memo::new(move |_| {
        let text = describe_selection(state).filter(|_| shows_editor.get())?;
        Some(text.relation)
    })));

    let visualizations = vec![
        Visualization::new("scene", "Timelines", move || scene_view(state.player))
            .with_hint("Select an event to compare it, or a server to add an event or a message.")
            .unmount_when_hidden(),
        Visualization::new(EDITOR, "Editor", move || view! { <DiagramPanel state /> }.into_any()),
        Visualization::new("timestamps", "Timestamps", move || {
            view! {
                <section class="panel">
                    <p class="panel-title">"How each kind of timestamp classifies event pairs"</p>
                    <AccuracyTable state />
                </section>
            }
            .into_any()
        }),
        Visualization::new("practice", "Practice", move || {
            view! { <section class="panel"><Practice state /></section> }.into_any()
        })
        .with_companion(EDITOR),
    ];

    view! { <Shell playback=state.playback() caption visualizations /> }.into_any()
}

/// Renders the scene. Selecting an event compares it, and selecting a server opens its menu.
fn scene_view(player: Player<LogicalClocks>) -> AnyView {
    let Player { playback, history } = player;
    let draw = Callback::new(move |canvas| scene::draw(&history.get(), playback.at(), canvas));
    let stats = Memo::new(move |_| scene::stats(&history.get(), playback.at()));

    // A figure or a lesson's step is about one event, unless it has the control that changes it.
    let can_select = use_context::<Figure>()
        .is_none_or(|figure| figure.controls.iter().any(|control| control == params::EVENT.id));
    let is_workbench = use_context::<Figure>().is_none();

    let binding = can_select.then(|| Binding {
        verb: "Select",
        accepts: Callback::new(move |target| {
            is_workbench || scene::event_of_target(target).is_some()
        }),
        select: Callback::new(move |target| match scene::event_of_target(target) {
            Some(event) => playback.set(params::EVENT, event),
            None => playback.toggle_selection(target),
        }),
    });
    view! { <SceneView playback draw stats binding /> }.into_any()
}

/// The diagram editor and details of the selected events.
#[component]
fn DiagramPanel(state: EditorState) -> impl IntoView {
    view! {
        <figure class="panel" data-filling=move || state.practice_mode.get().to_string()>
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
