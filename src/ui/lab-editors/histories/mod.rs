//! Visualizations for the `consistency-checker` lab: its scene, an editable timeline, and the
//! report on a recorded history.

mod controls;
mod drawing;
mod hit_areas;
mod points;
mod recorded;
mod shapes;
mod timeline;

use leptos::prelude::*;

use super::edit::Edit;
use super::operation::CLIENTS;
use super::{Checker, scene};
use controls::{Editor, Toolbar, Verdicts};
use hb_components::diagrams::scene::{Binding, SceneView};
use hb_components::hydrate::control_group::ControlGroup;
use hb_components::layout::shell::{ExtraControls, Shell, is_in_lesson};
use hb_components::player::figure_config::Figure;
use hb_components::player::playback::{ComparisonRun, Player};
use hb_components::widgets::outcome::OutcomeOverride;
use hb_components::widgets::visualizations::{Visualization, VisualizationOnly, is_shown};
use hb_sim::{ActionTarget, Micros};
use recorded::{Importer, OpenHistory, RecordedHistory};
use timeline::Timeline;

/// The ID of the editable timeline's visualization.
const TIMELINE: &str = "bars";
/// The ID of the recorded history's visualization.
const RECORDED: &str = "file";

/// Renders the lab with the given run.
#[must_use]
pub fn view(run: &str, caption: AnyView) -> AnyView {
    let player = Player::<Checker>::open(run);
    let playback = player.playback;
    let editor = Editor::new(player);
    let importer = Importer::new(playback);

    let is_thumbnail = use_context::<VisualizationOnly>().is_some();
    let is_workbench = !is_thumbnail
        && use_context::<Figure>().is_none()
        && use_context::<ComparisonRun>().is_none();
    if is_workbench {
        Effect::new(move |_| untrack(|| importer.open_handoff()));
    }

    let shows_report = is_shown(playback, RECORDED);
    provide_context(OutcomeOverride(Memo::new(move |_| {
        shows_report.get().then(|| importer.summary())
    })));

    let can_edit = can_change_results(player);
    if can_edit && is_in_lesson() {
        provide_context(ExtraControls(Callback::new(move |()| result_buttons(editor))));
    }

    let timeline = move || {
        let toolbar = move || {
            view! {
                <div class="consistency-checker-toolbar">
                    <Toolbar editor />
                    <OpenHistory importer />
                </div>
            }
        };
        view! {
            <Verdicts editor />
            <Timeline editor shows_selection=is_workbench />
            {is_workbench.then(toolbar)}
        }
        .into_any()
    };
    let recorded = move || view! { <RecordedHistory importer editor /> }.into_any();
    let visualizations = vec![
        Visualization::new("scene", "One copy", move || scene_view(editor, can_edit))
            .with_hint(
                "Select a read to change its result. To move or add bars, open the Editor view.",
            )
            .unmount_when_hidden(),
        Visualization::new(TIMELINE, "Editor", timeline).with_legend(timeline_legend),
        Visualization::new(RECORDED, "Recorded history", recorded).with_legend(recorded_legend),
    ];
    view! { <Shell playback caption visualizations /> }.into_any()
}

/// Returns whether the reader can change what reads return. A lesson's step is about fixed results
/// if it stops partway through the history, or has controls of its own.
fn can_change_results(player: Player<Checker>) -> bool {
    let opens_at_end = untrack(|| player.playback.initial_run()).cursor == Micros::END;
    let has_controls = use_context::<Figure>().is_some_and(|figure| !figure.controls.is_empty());
    !is_in_lesson() || (opens_at_end && !has_controls)
}

/// Renders the scene, whose targets are reads, numbered from 1. Selecting one edits the history
/// instead of acting on a system, so the workbench has no menu for it.
fn scene_view(editor: Editor, can_edit: bool) -> AnyView {
    let Player { playback, history } = editor.player;
    let draw = Callback::new(move |canvas| scene::draw(&history.get(), playback.at(), canvas));
    let stats = Memo::new(move |_| scene::stats(&history.get(), playback.at()));

    let select = Callback::new(move |read: ActionTarget| {
        change_result(editor, read.node().saturating_sub(1).into());
    });
    let binding =
        Some(Binding { verb: "Change", accepts: Callback::new(move |_| can_edit), select });
    view! { <SceneView playback draw stats binding /> }.into_any()
}

/// Renders a button for each read, which does the same as selecting it in the scene.
fn result_buttons(editor: Editor) -> AnyView {
    let operations = untrack(|| editor.operations()).into_iter().enumerate();
    let buttons = operations.filter(|(_, operation)| !operation.is_write).map(|(index, read)| {
        let label = format!("Change {}’s result", CLIENTS[read.client]);
        view! {
            <button type="button" on:click=move |_| change_result(editor, index)>
                {label}
            </button>
        }
    });
    let buttons = buttons.collect_view();
    view! {
        <ControlGroup class="lesson-actions" label="Actions">
            {buttons}
        </ControlGroup>
    }
    .into_any()
}

fn change_result(editor: Editor, read: usize) {
    editor.apply(Edit::CycleResult(read));
}

fn timeline_legend() -> AnyView {
    view! {
        <ul>
            <li>
                <b>"W(x,1)"</b>
                " writes 1 to x. "
                <b>"R(x) = 0"</b>
                " is a read that returns 0. Select it to change the result."
            </li>
            <li>
                <b>"A bar"</b>
                " spans an operation from invocation to response. Drag the bar to move it or its \
                 handle to resize it. Bars that touch count as concurrent."
            </li>
            <li>
                <b>"A filled label"</b>
                " marks the selected operation, which the result menu and Remove apply to."
            </li>
            <li>
                <b>"A dashed bar"</b>
                " is not part of the order or cycle shown."
            </li>
            <li>
                <b>"Arrows"</b>
                " form a cycle, which means no valid order exists."
            </li>
            <li>
                <b>"PRAM"</b>
                " (pipelined RAM) preserves only each writer’s program order."
            </li>
            <li>
                <b>"A session guarantee"</b>
                " fails when a read shows its anomaly. Each client is one session."
            </li>
        </ul>
    }
    .into_any()
}

fn recorded_legend() -> AnyView {
    view! {
        <ul>
            <li>
                <b>"Files"</b>
                " can be EDN, JSON, or a Jepsen log, with read, write, and cas, or get, put, and \
                 append. They never leave your device, and links don’t include them."
            </li>
            <li>
                <b>"A violation"</b>
                " lists results that no order explains, with every write that could have produced \
                 them."
            </li>
            <li>
                <b>"Bars"</b>
                " show the order of invocations and responses, not durations."
            </li>
            <li>
                <b>"A dashed bar"</b>
                " got no response (:info), so it may take effect at any later time or never. \
                 Failed operations (:fail) are left out."
            </li>
        </ul>
    }
    .into_any()
}
