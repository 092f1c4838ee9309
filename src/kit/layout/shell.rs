//! The workbench: the UI that surrounds a lab's visualizations. A lab supplies only the
//! visualizations, which also appear as inline figures ([`super::figure`]).

use hb_sim::{Basis, Reference, capitalize};
use leptos::prelude::*;

use super::figure;
use super::print::PrintFooter;
#[cfg(feature = "ssr")]
use super::print::{self, PrintOnly};
use crate::controls::actions::UndoButton;
use crate::controls::fault_palette::FaultPalette;
use crate::controls::parameters::{MainControls, Parameters};
use crate::controls::selection::ActionBar;
use crate::controls::targets::Targets;
use crate::dom::browser;
use crate::dom::scroll_anchor::anchor_controls;
use crate::dom::viewport;
use crate::hydrate::hydration::defer;
use crate::hydrate::hydration_boundary::HydrationBoundary;
use crate::panels::action_list::ActionList;
use crate::panels::batch_panel::BatchPanel;
use crate::panels::challenges::Challenges;
use crate::panels::compare::Compare;
use crate::panels::event_log::EventLog;
use crate::panels::export::ExportPanel;
use crate::panels::invariant_list::{InvariantList, count_violated};
use crate::panels::last_run::LastRunButton;
use crate::panels::model_check_panel::ModelCheckPanel;
use crate::panels::predictions::{ActiveQuestion, Predictions};
use crate::panels::share::{CopyLink, Note, Notices, open_requested_runs};
use crate::player::announcer::Announcer;
use crate::player::figure_config::Figure;
use crate::player::playback::{ComparisonRun, Playback};
use crate::player::playback_driver;
use crate::player::player_bar::PlayerBar;
use crate::player::shortcuts::{KeyboardShortcuts, handle_key};
use crate::reactive::memo::distinct_memo;
use crate::site::full_screen::{FullScreen, FullScreenButton, PresentationButtons};
use crate::widgets::collapsible::SIDE_PANEL_GROUP;
use crate::widgets::data_table::DataTable;
use crate::widgets::inspector::Inspector;
use crate::widgets::outcome::OutcomeLine;
use crate::widgets::visualizations::{
    Visualization, VisualizationOnly, VisualizationTabs, find_or_first,
};

/// Renders a lab in the form that the context requests.
#[component]
pub fn Shell(
    /// The playback state.
    playback: Playback,
    /// A suggestion for what to try first.
    caption: AnyView,
    /// The lab's visualizations. The first is the default.
    visualizations: Vec<Visualization>,
) -> impl IntoView {
    if use_context::<ComparisonRun>().is_some() {
        let selected = move || {
            playback
                .visualization
                .with(|id| find_or_first(&visualizations, id).cloned())
        };
        return (move || selected().as_ref().map(Visualization::draw)).into_any();
    }
    if use_context::<VisualizationOnly>().is_some() {
        return visualizations.first().map(Visualization::draw).into_any();
    }
    #[cfg(feature = "ssr")]
    if use_context::<PrintOnly>().is_some() {
        return print::figure(playback, caption, &visualizations);
    }
    // Simulating the run is enough work for one task, so give it its own.
    defer(move || {
        playback
            .history_handle
            .try_with_untracked(|_| ())
            .unwrap_or_default();
    });
    match use_context::<Figure>() {
        Some(figure) => figure::view(&figure, playback, caption, &visualizations),
        None => use_context::<WorkbenchRenderer>()
            .map(|WorkbenchRenderer(draw)| draw(playback, caption, visualizations))
            .into_any(),
    }
}

/// Context: the function that renders the full workbench. It is injected because figures don't need
/// it, and the browser loads it as a separate chunk.
#[derive(Clone, Copy, Debug)]
pub struct WorkbenchRenderer(pub fn(Playback, AnyView, Vec<Visualization>) -> AnyView);

/// The standard workbench renderer.
pub const WORKBENCH: WorkbenchRenderer = WorkbenchRenderer(|playback, caption, visualizations| {
    view! { <Workbench playback caption visualizations /> }.into_any()
});

/// The full lab layout: parameters on one side, the visualizations and player in the middle, and
/// one panel at a time on the other side (events, invariants, faults, tasks, or batch runs).
#[component]
fn Workbench(
    playback: Playback,
    caption: AnyView,
    visualizations: Vec<Visualization>,
) -> impl IntoView {
    playback_driver::drive(playback);
    let full_screen = FullScreen::new();
    open_requested_runs(playback, Some(full_screen));
    provide_context(ActiveQuestion::default());
    anchor_controls(full_screen.element);
    let lab = playback.lab;
    let targets = Targets::new(playback);
    let controls = lab
        .key_parameters
        .iter()
        .map(|id| (*id).to_owned())
        .collect();
    let control_visualizations = visualizations.clone();
    view! {
        <section
            class="lab workbench"
            class:playback-first=lab.playback_first
            class:lab-fullscreen=move || full_screen.is_active()
            class:is-presenting=move || full_screen.is_minimal()
            node_ref=full_screen.element
            id=format!("lab-{}", lab.id)
            data-lab=lab.id
            aria-labelledby=title_id(playback)
            on:keydown=move |event| handle_key(playback, full_screen, &event, true)
            on:focusout=move |event| full_screen.trap_focus(&event)
        >
            <HydrationBoundary><Header playback full_screen /></HydrationBoundary>
            <HydrationBoundary>
                <Notices playback />
                <Note playback />
                <ScenarioPicker playback />
            </HydrationBoundary>
            <div class="lab-main">
                <HydrationBoundary><VisualizationTabs playback visualizations /></HydrationBoundary>
                <HydrationBoundary>
                    <OutcomeLine playback />
                    <ActionBar playback targets />
                    <Inspector />
                </HydrationBoundary>
                <HydrationBoundary><MainControls playback ids=controls visualizations=control_visualizations /></HydrationBoundary>
                <HydrationBoundary><PlayerBar playback /></HydrationBoundary>
                <HydrationBoundary><PrintFooter playback /></HydrationBoundary>
            </div>
            <SidePanels playback targets />
            <HydrationBoundary><Parameters playback /></HydrationBoundary>
            <HydrationBoundary>
                <p class="lab-caption">{caption}</p>
                <Announcer playback />
                <KeyboardShortcuts playback full_screen />
            </HydrationBoundary>
        </section>
    }
}

/// The lab's title and the actions that apply to the whole run.
#[component]
fn Header(playback: Playback, full_screen: FullScreen) -> impl IntoView {
    view! {
        <header class="lab-head">
            <h1 class="lab-title" id=title_id(playback) tabindex="-1">{playback.lab.title}</h1>
            <div class="lab-tools needs-wasm">
                <LastRunButton playback />
                <UndoButton playback />
                <button type="button" data-command="reset" on:click=move |_| playback.reset()>"Reset"</button>
                <CopyLink playback />
                <PresentationButtons full_screen />
                <FullScreenButton full_screen />
            </div>
        </header>
    }
}

fn title_id(playback: Playback) -> String {
    format!("lab-{}-title", playback.lab.id)
}

/// The side panels, of which only one is open at a time.
#[component]
fn SidePanels(playback: Playback, targets: Targets) -> impl IntoView {
    let side = NodeRef::<leptos::html::Div>::new();
    let is_being_read = RwSignal::new(false);
    Effect::new(move |_| {
        if let Some(side) = side.get() {
            viewport::track_visibility(&side, READING_LINE_MARGIN, is_being_read);
        }
    });
    view! {
        <div class="lab-side" class:is-read-only=move || is_being_read.get() node_ref=side on:click=|event| center_clicked_tab(&event)>
            <details class="lab-collapsible lab-events" name=SIDE_PANEL_GROUP open>
                <summary>"Events"</summary>
                <HydrationBoundary><EventLog playback /></HydrationBoundary>
            </details>
            <HydrationBoundary><InvariantsPanel playback /></HydrationBoundary>
            <HydrationBoundary>
                <FaultPalette playback targets />
                <ActionList playback />
            </HydrationBoundary>
            <HydrationBoundary>
                <Challenges playback />
                <Predictions playback />
                <Compare playback />
            </HydrationBoundary>
            <HydrationBoundary>
                <BatchPanel playback />
                <ModelCheckPanel playback />
                <ExportPanel playback />
            </HydrationBoundary>
        </div>
    }
}

/// A root margin that leaves a line just below the middle of the window. Content on that line
/// counts as being read, and on a phone the visualization then stops being sticky.
const READING_LINE_MARGIN: &str = "-60% 0px -39% 0px";

/// Centers the clicked panel tab when the tabs form a scrolling row.
fn center_clicked_tab(event: &leptos::ev::MouseEvent) {
    let clicked = browser::target(event)
        .and_then(|target| browser::closest(&target, ".lab-side > details > summary"));
    let row = |tab: &web_sys::Element| browser::closest(tab, ".lab-side");
    if let Some((tab, row)) = clicked.and_then(|tab| row(&tab).map(|row| (tab, row))) {
        browser::center_horizontally(&row, &tab);
    }
}

/// The invariants, their status, and the results that the lab is validated against.
#[component]
fn InvariantsPanel(playback: Playback) -> impl IntoView {
    let violated = Memo::new(move |_| count_violated(playback));
    let count = move || match violated.get() {
        0 => String::new(),
        count => format!(" {count} violated"),
    };
    view! {
        <details class="lab-collapsible lab-invariants" name=SIDE_PANEL_GROUP>
            <summary>"Invariants" <strong class="lab-violation-badge">{count}</strong></summary>
            <InvariantList playback />
            <ValidationTable playback />
        </details>
    }
}

/// The tip for a run that came from a link or a file, or that the user built.
const CUSTOM_RUN_TIP: &str = "This run uses custom settings. Play it, or choose a scenario.";

/// The scenario menu and the tip for the current scenario.
#[component]
fn ScenarioPicker(playback: Playback) -> impl IntoView {
    // Finding the current scenario decodes all of them, so do it once per change instead of once
    // per option.
    let current = distinct_memo(move || playback.scenario());
    let items = playback
        .lab
        .scenarios
        .iter()
        .map(|scenario| {
            let is_current = move || current.get() == Some(scenario.id);
            view! {
                <option value=scenario.id selected=untrack(is_current) prop:selected=is_current>
                    {scenario.name}
                </option>
            }
        })
        .collect_view();
    let is_custom = move || current.get().is_none();
    // Keep the tip after the run is modified, because the tip often asks for that change.
    let base_id = Memo::new(move |_| {
        current
            .get()
            .or_else(|| playback.initial_run().scenario_id())
    });
    let base_scenario = move || base_id.get().and_then(|id| playback.lab.scenario(id));
    let tip = move || base_scenario().map_or(CUSTOM_RUN_TIP, |scenario| scenario.prompt);
    let custom_label = move || {
        let changed = base_scenario().filter(|_| is_custom());
        changed.map_or("Custom".to_owned(), |scenario| {
            format!("Modified: {}", scenario.name)
        })
    };
    let tip_label = move || match base_scenario().is_some() && is_custom() {
        true => "Initially:",
        false => "Tip:",
    };
    view! {
        <div class="lab-scenario">
            <label class="needs-wasm">
                "Scenario "
                <select data-set="scenario" on:change=move |event| playback.open_scenario(&event_target_value(&event))>
                    {items}
                    <option value="" disabled selected=untrack(is_custom) prop:selected=is_custom>{custom_label}</option>
                </select>
            </label>
            <p class="lab-prompt" data-when=tip_label>{tip}</p>
        </div>
    }
}

/// The table of results that the lab is validated against.
#[component]
fn ValidationTable(playback: Playback) -> impl IntoView {
    let rows = playback
        .lab
        .references
        .iter()
        .map(|reference| {
            view! {
                <tr>
                    <th scope="row">{reference.quantity}</th>
                    <td>{capitalize(reference.basis.name())}</td>
                    <td>{reference.expected}</td>
                    <td>{reference.measured}</td>
                    <td>{reference.tolerance}</td>
                    <td>{reference.source}</td>
                </tr>
            }
        })
        .collect_view();
    (!playback.lab.references.is_empty()).then(|| view! {
        <details class="lab-references">
            <summary>{validation_summary(playback.lab.references)}</summary>
            <p class="muted">
                "Published values come from other people’s work, and analytic values from a formula. "
                "Internal checks compare the lab only with this book."
            </p>
            <DataTable
                label="Validation"
                columns=&["Quantity", "Basis", "Expected", "This lab", "Tolerance", "Source"]
            >
                {rows}
            </DataTable>
        </details>
    })
}

/// Counts the checks by basis: `Validation: 2 published, 1 internal`.
fn validation_summary(references: &[Reference]) -> String {
    let counts = Basis::ALL.into_iter().filter_map(|basis| {
        let count = references
            .iter()
            .filter(|reference| reference.basis == basis)
            .count();
        (count > 0).then(|| format!("{count} {}", basis.name()))
    });
    format!("Validation: {}", counts.collect::<Vec<_>>().join(", "))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn internal_checks_are_not_counted_as_published() {
        let bases = [Basis::Internal, Basis::Published, Basis::Internal];
        assert_eq!(
            validation_summary(&bases.map(|basis| Reference::new(basis, ""))),
            "Validation: 1 published, 2 internal"
        );
    }
}
